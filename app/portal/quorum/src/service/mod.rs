//! The quorum service. One custodian starts a session to request TOTP codes or a new set of shares (a "redeal"). The
//! others approve by submitting their shares, which are stored encrypted to the session's public key.

mod answers;
mod audit;
mod drills;
mod limits;
mod progress;
mod quota;
mod redeal;
mod requester;
mod retirement;

use std::sync::Arc;
use std::time::Duration;

use age::secrecy::ExposeSecret as _;
use age::x25519::Identity;
use postern_core::model::{Network, QuorumId, Secret, Timestamp};
use postern_core::port::{WorkOrder, WorkPriority};
use postern_identity::Backend;
use postern_identity::audit::{Action, AuditLog};

use self::audit::AuditFacts;
use self::limits::{DAILY_REDEAL_LIMIT, NEW_SESSION_LIMIT, REQUEST_FORM_LIMIT, SHARE_SESSION_LIMIT, SPLIT_LIMIT};
use super::deal::{Deal, ShareSet, parse_label};
use super::error::{QuorumRefusal, Result};
use super::participant::{Access, Participant};
use super::records::{Redeal, Sender, Session};
use super::share::{Group, Share};
use super::tables;

pub use answers::{ShareStatus, SubmittedShare};
pub(crate) use drills::{DrillAnswer, DrillRequest};
pub use progress::Progress;
pub use redeal::RedealRequest;
pub use requester::Code;

/// The longest time for which a request can be open.
pub(crate) const MAX_LIFETIME: Duration = Duration::from_hours(24);
/// The default limit on the number of shares per secret. The share format allows 255, but searching that many shares
/// for forgeries would be slow.
pub const MAX_SHARES: u8 = 32;
/// How long Postern remembers a session after it has ended. During this time, a request for the session is told that it
/// has ended. Afterwards, the session is reported as unknown.
const ENDED_SESSION_RETENTION: Duration = Duration::from_hours(24);

/// Parameters for starting a quorum session.
#[derive(Clone, Copy, Debug)]
pub struct QuorumSessionRequest<'a> {
    /// The account that starts the session, or `None` for an anonymous visitor.
    pub requester: Option<&'a Participant>,
    /// The requester's own share, as `PREFIX$INDEX$DATA`.
    pub share: &'a str,
    /// The duration of the session in seconds, 60 to 86,400.
    pub ttl_secs: u64,
    /// The reason for the request, for the other custodians and the audit log. At most 200 characters.
    pub reason: &'a str,
    /// The threshold and the number of shares that the caller expects. If given, they must match the values in `share`.
    pub threshold_and_size: (Option<u64>, Option<u64>),
}

/// A newly created quorum session, including its private key, which is never stored.
#[derive(Debug)]
pub struct NewQuorumSession {
    /// The random ID in the session's link, which the other custodians need to submit their shares.
    pub id: QuorumId,
    /// The session's private key (`AGE-SECRET-KEY-1…`). The requester needs it to get codes and to end the session.
    pub private_key: Secret<String>,
    /// The threshold, share count and other metadata, as read from the requester's share.
    pub group: Group,
    /// The session's public key. A custodian can encrypt their share with it before submitting the share.
    pub public_key: String,
    /// When the session ends and its shares are deleted.
    pub expires_at: Timestamp,
}

/// Service for splitting secrets and running quorum sessions and drills.
#[derive(Clone)]
pub struct Quorum {
    pub(super) backend: Arc<Backend>,
    audit: AuditLog,
    max_shares: u8,
    max_bytes: u64,
}

impl Quorum {
    /// Creates the service. By default, a secret can be split into at most [`MAX_SHARES`] shares.
    pub const fn new(backend: Arc<Backend>, audit: AuditLog) -> Self {
        Self { backend, audit, max_shares: MAX_SHARES, max_bytes: quota::DEFAULT_MAX_BYTES }
    }

    /// Sets the maximum number of shares into which a secret can be split.
    #[must_use]
    pub fn with_max_shares(self, max_shares: u8) -> Self {
        Self { max_shares, ..self }
    }

    /// Sets the storage quota for all drills and new shares together.
    #[must_use]
    pub fn with_max_bytes(self, max_bytes: u64) -> Self {
        Self { max_bytes, ..self }
    }

    pub(crate) const fn max_shares(&self) -> u8 {
        self.max_shares
    }

    fn check_size(&self, size: usize) -> Result<(), QuorumRefusal> {
        let limit = self.max_shares;
        if size > limit.into() { Err(QuorumRefusal::TooManyShares { limit }) } else { Ok(()) }
    }

    fn now(&self) -> Timestamp {
        self.backend.clock.now()
    }

    /// Splits a secret among custodians.
    ///
    /// # Errors
    ///
    /// Fails if the parameters are invalid or the network is rate limited.
    pub async fn deal(&self, network: Network, requester: Option<&Participant>, deal: Deal) -> Result<ShareSet> {
        self.check_network_limit(&SPLIT_LIMIT, network).await?;
        // Enforce the configured maximum number of shares. A number above 255 is left for `Deal::split` to reject.
        self.check_size(u8::try_from(deal.size).unwrap_or_default().into())?;

        let purpose = deal.purpose.clone();
        let entropy = Arc::clone(&self.backend.entropy);
        let order = WorkOrder::new(WorkPriority::Creation, network);
        let shares = self.backend.blocking_pool.execute(order, move || deal.split(&*entropy)).await??;

        let facts =
            AuditFacts { actor: requester, prefix: shares.prefix.clone(), purpose: &purpose, ..AuditFacts::default() };
        self.record(Action::QuorumDealt, network, facts).await?;
        Ok(shares)
    }

    /// Begins a session with the requester's own share.
    ///
    /// # Errors
    ///
    /// Fails if the request is invalid, the share has been replaced, or the network is rate limited.
    pub async fn begin_session(&self, network: Network, request: QuorumSessionRequest<'_>) -> Result<NewQuorumSession> {
        self.check_network_limit(&REQUEST_FORM_LIMIT, network).await?;
        self.begin(network, request, None).await
    }

    async fn begin(
        &self,
        network: Network,
        request: QuorumSessionRequest<'_>,
        redeal: Option<Redeal>,
    ) -> Result<NewQuorumSession> {
        let QuorumSessionRequest { requester, share, ttl_secs, reason, threshold_and_size } = request;
        let share: Share = share.parse().map_err(QuorumRefusal::from)?;
        let Group { threshold, size, .. } = share.group;

        self.check_size(size.into())?;
        let differs =
            |expected: Option<u64>, actual: u8| expected.is_some_and(|expected| expected != u64::from(actual));
        if differs(threshold_and_size.0, threshold) || differs(threshold_and_size.1, size) {
            return Err(QuorumRefusal::ParameterMismatch { threshold, size }.into());
        }
        if !(60..=MAX_LIFETIME.as_secs()).contains(&ttl_secs) {
            return Err(QuorumRefusal::InvalidDuration.into());
        }
        let reason = parse_label(reason, 200).ok_or(QuorumRefusal::InvalidReason)?;
        self.check_not_retired(share.group.set_id()).await?;
        self.check_network_limit(&NEW_SESSION_LIMIT, network).await?;
        if redeal.is_some() {
            self.check_network_limit(&DAILY_REDEAL_LIMIT, network).await?;
        } else {
            self.check_session_limit(&SHARE_SESSION_LIMIT, &self.hash_share(&share)).await?;
        }

        let now = self.now();
        #[expect(deprecated, reason = "age deprecates X25519, but older age programs have no post-quantum keys")]
        let identity = Identity::generate();
        let id: QuorumId = self.backend.entropy.id();
        let public_key = identity.to_public();
        let expires_at = now + Duration::from_secs(ttl_secs);
        let sender =
            Sender { network: self.hash_network(&id, network), responder: self.responder(&id, requester.into()) };
        let mut session = Session::begin(&share, sender, &public_key, reason, now..expires_at)?;
        session.requester = requester.cloned();
        session.redeal = redeal;

        let facts = AuditFacts { share_indexes: vec![share.index], ..AuditFacts::of(&session) };
        self.record(Action::QuorumRequested, network, facts).await?;
        self.backend.records.create(&tables::session(&id), &session, Some(expires_at), now).await?;
        self.write_tombstone(&id, expires_at).await?;

        let private_key = Secret::new(identity.to_string().expose_secret().to_owned());
        Ok(NewQuorumSession { id, private_key, group: share.group, public_key: session.public_key, expires_at })
    }

    async fn find(&self, id: &QuorumId) -> Result<Session> {
        let now = self.now();
        let found = self.backend.get(&tables::session(id)).await?;
        self.require_session(id, found, now).await
    }

    /// Checks a session that was loaded from the store (`found`), and returns it if it is still open or has replaced
    /// the shares. Fails with `Retired` if another session has replaced its shares.
    async fn require_session(&self, id: &QuorumId, found: Option<Session>, now: Timestamp) -> Result<Session> {
        let session = self.require_record(id, found).await?;
        match self.retired_by(session.group.set_id()).await? {
            Some(replacement) if replacement == *id => Ok(session),
            Some(_) => Err(QuorumRefusal::Retired.into()),
            None if session.started_at.is_ahead_of(now) => Err(QuorumRefusal::SessionEnded.into()),
            // The store keeps a replacement that was interrupted after creating its shares.
            None if now >= session.expires_at => Err(QuorumRefusal::SessionEnded.into()),
            None => self.check_requester(&session).await.map(|()| session),
        }
    }

    /// Fails with `SessionEnded` if the session ended recently, and with `NoSession` if it is unknown.
    async fn require_record(&self, id: &QuorumId, found: Option<Session>) -> Result<Session> {
        if let Some(session) = found {
            return Ok(session);
        }
        let has_ended = self.backend.exists(&tables::tombstone(id)).await?;
        Err(if has_ended { QuorumRefusal::SessionEnded } else { QuorumRefusal::NoSession }.into())
    }

    /// Fails with `SessionEnded` if the requester's account has lost access since the session started.
    async fn check_requester(&self, session: &Session) -> Result<()> {
        let is_revoked = self.requesters_access(session).await? == Access::Revoked;
        if is_revoked { Err(QuorumRefusal::SessionEnded.into()) } else { Ok(()) }
    }

    async fn requesters_access(&self, session: &Session) -> Result<Access> {
        let Some(requester) = &session.requester else { return Ok(Access::SignedIn) };
        Ok(requester.access(&self.backend, self.now()).await?)
    }

    async fn update_session<T>(&self, id: &QuorumId, change: impl Fn(&mut Session) -> Result<T>) -> Result<T> {
        let now = self.now();
        let key = tables::session(id);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut session = self.require_session(id, update.load().await?, now).await?;
            let outcome = change(&mut session)?;
            if update.write(&session, session.stored_until()).await?.is_done() {
                return Ok(outcome);
            }
        }
    }

    /// Writes a marker so that, for a day after `expires_at`, the session is reported as ended rather than unknown.
    async fn write_tombstone(&self, id: &QuorumId, expires_at: Timestamp) -> Result<()> {
        Ok(self.backend.put_marker(tables::tombstone(id), expires_at + ENDED_SESSION_RETENTION).await?)
    }
}
