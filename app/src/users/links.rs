//! "This wasn't me" and recovery links. Each carries an encrypted token that is validated against the account record.

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::backend::Backend;
use crate::email::{ChangeOrigin, ReportEffects};
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::model::{
    ChangeNumber, EventKind, EventSource, FactorRecord, FactorStrength, FormerAddress, RecoveryLink, Refusal,
    ReportScope, Timestamp, User, UserId,
};
use postern_core::port::Key;
use postern_core::rules::limits;
use postern_core::rules::session_timeouts::SessionTimeouts;

/// Maximum link token length in characters. Typical tokens have about 350.
const MAX_TICKET_LEN: usize = 800;

/// URL path of recovery links. Also names the session note that holds the token until the email code is verified.
pub(crate) const RECOVER: &str = "/recover";

/// Token payload of a "This wasn't me" link.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct ReportTicket {
    #[serde(rename = "holder")]
    pub user: UserId,
    pub kind: EventKind,
    pub at: Timestamp,
    pub source: EventSource,
    pub scope: ReportScope,
    pub expires_at: Timestamp,
}

impl ReportTicket {
    /// Returns the address that received the link, if it was replaced and can be restored.
    pub fn former_address<'h>(&self, user: &'h User, now: Timestamp) -> Option<&'h FormerAddress> {
        user.account
            .as_ref()
            .filter(|account| !account.changes.is_void(self.scope))?
            .former_address(self.scope.address, now)
    }

    pub fn first_reportable_change(&self, user: &User) -> ChangeNumber {
        user.account.as_ref().map_or(self.scope.since, |account| account.changes.first_reportable(self.scope))
    }

    /// Previews the effects of the "This wasn't me" link. Fails if the link is used or invalidated.
    pub fn effects(&self, user: &User, timeouts: SessionTimeouts, now: Timestamp) -> Result<ReportEffects, Refusal> {
        let account = user.account.as_ref().ok_or(Refusal::LinkExpired)?;
        let is_address_gone = user.factor(self.scope.address).is_none() && self.former_address(user, now).is_none();
        if is_address_gone || account.changes.is_void(self.scope) {
            return Err(Refusal::LinkExpired);
        }
        if account.changes.is_reported(self.scope) {
            return Err(Refusal::LinkUsed);
        }
        let (suspect, older): (Vec<&FactorRecord>, _) =
            user.factors.iter().partition(|factor| assurance::is_suspect(factor, self.first_reportable_change(user)));
        let has_older_factor = older
            .iter()
            .any(|factor| factor.confirmed_at.is_some() && assurance::strength(factor) > FactorStrength::Mail);
        let sessions = user.sessions.iter().filter_map(|session| session.origin.as_ref());
        Ok(ReportEffects {
            sessions_ended: sessions.filter(|origin| timeouts.is_listed(origin, now)).count(),
            suspended: suspect.into_iter().map(|factor| factor.name.clone()).collect(),
            app_passwords: account.app_passwords.len(),
            admin_tokens: assurance::valid_admin_tokens(user, now).count(),
            needs_recovery: assurance::requires_second_factor(user) && !has_older_factor,
        })
    }
}

/// Token payload of a recovery link.
#[derive(Serialize, Deserialize)]
pub(crate) struct RecoveryTicket {
    #[serde(rename = "holder")]
    pub user: UserId,
    link: RecoveryLink,
}

impl RecoveryTicket {
    /// Returns whether this is the account's current, unexpired link.
    pub fn is_valid(&self, user: &User, now: Timestamp) -> bool {
        let issued_at = self.link.issued_at;
        let is_live = issued_at <= now + limits::CLOCK_SKEW && now < issued_at + limits::RECOVERY_LINK_LIFETIME;
        is_live && user.account.as_ref().is_some_and(|account| account.recovery_link == Some(self.link))
    }
}

/// Encrypts and decrypts the tokens in "This wasn't me" and recovery links.
#[derive(Clone)]
pub struct Links {
    backend: Arc<Backend>,
}

impl Links {
    pub(crate) fn new(backend: Arc<Backend>) -> Self {
        Self { backend }
    }

    /// Builds a "This wasn't me" link for the current email address. `user` is the state after the change.
    pub(super) fn report_link(
        &self,
        user: &User,
        id: UserId,
        origin: &ChangeOrigin,
        kind: EventKind,
    ) -> Result<Option<String>, InternalError> {
        let (Some(account), Some(email)) = (&user.account, user.find_by_kind(&EMAIL)) else { return Ok(None) };
        let issued = account.changes.latest();
        let since = if kind.adds_factor() { issued } else { account.changes.upcoming() };
        let ticket = ReportTicket {
            user: id,
            kind,
            at: origin.at,
            source: origin.source.clone(),
            scope: ReportScope { address: email.id, since, issued },
            expires_at: origin.at + limits::REPORT_LINK_LIFETIME,
        };
        self.seal_link("/not-me", &report_ticket_key(), &ticket).map(Some)
    }

    /// Merges two "This wasn't me" links into one that covers both, for a digest.
    pub(super) fn merge_report_links(&self, first: &str, second: &str) -> Result<String, InternalError> {
        let open = |link: &str| self.open_ticket::<ReportTicket>(&report_ticket_key(), link.rsplit_once('=')?.1);
        match (open(first), open(second)) {
            (Some(first), Some(second)) if first.scope.address == second.scope.address => {
                let scope = ReportScope {
                    since: first.scope.since.min(second.scope.since),
                    issued: first.scope.issued.max(second.scope.issued),
                    ..second.scope
                };
                self.seal_link("/not-me", &report_ticket_key(), &ReportTicket { scope, ..second })
            }
            _ => Ok(second.to_owned()),
        }
    }

    /// Builds a URL with an encrypted token bound to the store key `key`.
    fn seal_link(&self, path: &str, key: &Key, ticket: &impl Serialize) -> Result<String, InternalError> {
        let ticket = BASE64URL_NOPAD.encode(&self.backend.records.seal(key, ticket)?);
        Ok(format!("{}{path}?ticket={ticket}", self.backend.settings.origin))
    }

    /// Decrypts a link token created by [`Self::seal_link`].
    pub(crate) fn open_ticket<T: DeserializeOwned>(&self, key: &Key, text: &str) -> Option<T> {
        if text.len() > MAX_TICKET_LEN {
            return None;
        }
        self.backend.records.open(key, &BASE64URL_NOPAD.decode(text.as_bytes()).ok()?).ok()
    }

    pub(crate) fn recovery_url(&self, user: UserId, link: RecoveryLink) -> Result<String, InternalError> {
        self.seal_link(RECOVER, &recovery_ticket_key(), &RecoveryTicket { user, link })
    }
}

pub(crate) fn report_ticket_key() -> Key {
    Key::new("letters", "this-was-not-me")
}

pub(crate) fn recovery_ticket_key() -> Key {
    Key::new("links", "recovery-link")
}
