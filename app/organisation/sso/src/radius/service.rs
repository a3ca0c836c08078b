//! The RADIUS service, which takes a UDP datagram and returns the response to send.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use postern_applications::{Application, Catalog, GroupAttribute, Monitor, RefusedRequest, Registry};
use postern_core::engine::InternalError;
use postern_core::model::{GroupName, Network, Timestamp, UserId};
use postern_identity::IdentityServices;
use sha2::{Digest as _, Sha256};

use super::packet::{Packet, attribute, code};
use super::recent::{Recent, RecentKeys};
use super::request::{Discard, Query, Request};
use super::tables;

/// Counter: RADIUS datagrams, by `result`.
pub const REQUESTS_METRIC: &str = "postern_radius_requests_total";

/// For this long, a retransmitted request gets the same response as the original request (RFC 5080 §2.2.2).
const RETRANSMISSION_PERIOD: Duration = Duration::from_secs(30);
/// The time to answer an Access-Challenge. It is the default `LoginGraceTime` of sshd.
const CHALLENGE_LIFETIME: Duration = Duration::from_mins(2);
/// After a problem has been logged or added to an account's activity, repeats of it are not recorded for this long.
const REPETITION_PERIOD: Duration = Duration::from_mins(1);
/// For how long an instance remembers an account's logins, to limit their rate.
pub(super) const LOGIN_PERIOD: Duration = Duration::from_mins(1);
/// The maximum number of entries in each of the maps in `Memory`.
const MAX_REMEMBERED: usize = 16_384;

/// The Reply-Message of an Access-Challenge. It is not translated, because a prompt in the account's language would
/// reveal that the account exists.
const PROMPT: &str = "Code: ";

/// Answers RADIUS requests. Clones share their state.
#[derive(Clone)]
pub struct Radius {
    pub(super) identity: IdentityServices,
    pub(super) registry: Registry,
    pub(super) monitor: Monitor,
    pub(super) memory: Arc<Memory>,
}

/// The short-lived state that each instance keeps in its own memory.
pub(super) struct Memory {
    requests_with_codes: RecentRequests,
    /// Recent requests that carry no one-time code. Anybody can forge these if the Message-Authenticator is optional,
    /// so they have their own map, where a flood cannot evict the requests with codes.
    other_requests: RecentRequests,
    /// The times of each account's recent logins.
    pub logins: Recent<UserId, Vec<Timestamp>>,
    /// The State values of the challenges that have been answered.
    used_states: RecentKeys<Vec<u8>>,
    /// The problems that were logged recently, by the application's id (if there is one) and the problem's name.
    logged_problems: RecentKeys<(Option<String>, &'static str)>,
    /// The refusals that were recently added to an account's activity, by the account, the application's id and the
    /// refusal's name.
    pub recorded_refusals: RecentKeys<(UserId, String, &'static str)>,
}

/// The progress of recent requests, by their source address and the SHA-256 hash of the packet.
type RecentRequests = Recent<(SocketAddr, [u8; 32]), Progress>;

/// A login attempt: who is logging in to which application, and from where.
pub(super) struct Login<'a> {
    pub catalog: &'a Catalog,
    pub application: &'a Application,
    /// The address of the RADIUS client.
    pub client: IpAddr,
    /// The person's network if the client reports it, and otherwise the client's.
    pub network: Network,
    /// The name that the client has sent, which is untrusted input.
    pub user_name: &'a str,
    pub now: Timestamp,
}

/// How far a request has been processed, so that its retransmissions can be handled.
#[derive(Clone, Default)]
enum Progress {
    /// The request is new, or an earlier attempt failed because of the store.
    #[default]
    Open,
    Deciding,
    Decided(Decision),
}

#[derive(Clone)]
enum Decision {
    /// Accepts the login, with these attributes as pairs of type and value.
    Accept(Vec<(u8, String)>),
    Reject,
    Challenge {
        state: Vec<u8>,
    },
    Acknowledge,
}

/// A RADIUS response, to be sent back to the address that the request came from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    pub datagram: Vec<u8>,
    /// Whether this is an Access-Reject. The time taken to reject a request depends on the reason, so the code that
    /// sends the response must hide that timing.
    pub is_reject: bool,
}

impl Radius {
    pub fn new(identity: &IdentityServices, registry: Registry, monitor: Monitor) -> Self {
        let memory = Memory {
            requests_with_codes: Recent::new(MAX_REMEMBERED, RETRANSMISSION_PERIOD),
            other_requests: Recent::new(MAX_REMEMBERED, RETRANSMISSION_PERIOD),
            logins: Recent::new(MAX_REMEMBERED, LOGIN_PERIOD),
            used_states: Recent::new(MAX_REMEMBERED, CHALLENGE_LIFETIME),
            logged_problems: Recent::new(MAX_REMEMBERED, REPETITION_PERIOD),
            recorded_refusals: Recent::new(MAX_REMEMBERED, REPETITION_PERIOD),
        };

        Self { identity: identity.clone(), registry, monitor, memory: Arc::new(memory) }
    }

    /// Returns the response to a datagram. Returns `None` for an unknown source, an invalid packet, or a retransmission
    /// of a request that is still being processed. Also returns `None` while the store is unavailable, so that the
    /// client tries its next server.
    pub async fn respond(&self, source: SocketAddr, datagram: &[u8]) -> Option<Response> {
        self.try_respond(source, datagram).await.unwrap_or_else(|error| {
            count(postern_core::metrics::INTERNAL_ERROR);
            if self.memory.logged_problems.insert((None, "internal error"), self.identity.now()) {
                tracing::error!(target: "postern::radius", %error, "left a request unanswered");
            }
            None
        })
    }

    async fn try_respond(&self, source: SocketAddr, datagram: &[u8]) -> Result<Option<Response>, InternalError> {
        let client = source.ip().to_canonical();
        let catalog = self.registry.current().await?;
        let Some((application, connection)) = catalog.radius_application(client) else {
            self.discard(None, client, Discard::UnknownClient).await;
            return Ok(None);
        };

        let packet = Packet::parse(datagram);
        let request = packet.as_ref().ok_or(Discard::Malformed).and_then(|it| Request::authenticate(it, connection));
        let request = match request {
            Ok(request) => request,
            Err(reason) => {
                self.discard(Some(application), client, reason).await;
                return Ok(None);
            }
        };
        self.monitor.note_request(&application.id);
        if request.proves_secret() {
            self.registry.note_secret_use(&application.id, request.secret).await;
        }

        let login = Login {
            catalog: &catalog,
            application,
            client,
            network: request.calling_station().unwrap_or(client).into(),
            user_name: request.user_name(),
            now: self.identity.now(),
        };
        let decision = self.decide_once(source, &request, &login).await?;
        Ok(decision.and_then(|decision| encode(&request, &decision)))
    }

    /// Decides a request, unless it is a retransmission, which gets the original request's decision. Returns `None` if
    /// the original is still being decided.
    async fn decide_once(
        &self,
        source: SocketAddr,
        request: &Request<'_>,
        login: &Login<'_>,
    ) -> Result<Option<Decision>, InternalError> {
        let key = (source, Sha256::digest(request.packet.as_bytes()).into());
        let requests = match request.query {
            Query::Verify(_) => &self.memory.requests_with_codes,
            _ => &self.memory.other_requests,
        };
        let claim = |progress: &mut Progress| match progress {
            Progress::Open => std::mem::replace(progress, Progress::Deciding),
            Progress::Deciding | Progress::Decided(_) => progress.clone(),
        };

        let first_decision = match requests.update(key, login.now, claim) {
            Progress::Open => {
                let outcome = self.decide(request, login).await;
                let progress = outcome.as_ref().map_or(Progress::Open, |it| Progress::Decided(it.clone()));
                requests.update(key, login.now, |stored| *stored = progress);
                return outcome.map(Some);
            }
            Progress::Deciding => None,
            Progress::Decided(decision) => Some(decision),
        };

        count("retransmission");
        Ok(first_decision)
    }

    async fn decide(&self, request: &Request<'_>, login: &Login<'_>) -> Result<Decision, InternalError> {
        let reject = |error: &'static str, description: &'static str| async move {
            self.report(Some(login.application), login.client, error, description).await;
            (Decision::Reject, error)
        };

        let state = request.packet.attribute(attribute::STATE);

        let (decision, result) = match (&request.query, state) {
            (Query::Status, _) => {
                self.identity.backend.ping().await?;
                (Decision::Accept(Vec::new()), "status")
            }
            (Query::Accounting, _) => (Decision::Acknowledge, "accounting"),
            (Query::OtherMethod, _) => {
                let description = "CHAP, MS-CHAP and EAP cannot carry a code: use PAP";
                reject("not_pap", description).await
            }
            (Query::Prompt, None) => (Decision::Challenge { state: self.new_state(login)? }, "challenged"),
            (Query::Prompt | Query::NotACode, _) => {
                let description = "the password must be a code of 6 or 8 digits and nothing else";
                reject("not_a_code", description).await
            }
            (Query::Verify(_), Some(state)) if !self.use_state(login, state) => {
                let description = "the challenge has expired, was used before, or was made for somebody else";
                reject("invalid_state", description).await
            }
            (Query::Verify(code), _) => {
                match self.log_in(login, code).await.inspect_err(|_| self.release_state(login, state))? {
                    Ok(groups) => (Decision::Accept(group_attributes(login.application, groups)), "accepted"),
                    Err(rejection) => (Decision::Reject, rejection.name()),
                }
            }
        };

        count(result);
        Ok(decision)
    }

    /// Returns the State attribute for a new challenge. It is encrypted rather than stored, so every instance can check
    /// it, and strangers cannot fill the store by asking for challenges.
    fn new_state(&self, login: &Login<'_>) -> Result<Vec<u8>, InternalError> {
        let purpose = tables::challenge(&login.application.id, login.user_name);
        self.identity.backend.records.seal(&purpose, &(login.now + CHALLENGE_LIFETIME))
    }

    /// Returns whether the State attribute of a challenge is valid for this login, and marks it as used. Only this
    /// instance remembers the use. That is enough, because a State grants nothing without a code.
    fn use_state(&self, login: &Login<'_>, state: &[u8]) -> bool {
        let purpose = tables::challenge(&login.application.id, login.user_name);
        let is_live = self
            .identity
            .backend
            .records
            .open(&purpose, state)
            .is_ok_and(|expiry: Timestamp| login.now.is_within_last(CHALLENGE_LIFETIME, expiry));
        is_live && self.memory.used_states.insert(state.to_vec(), login.now)
    }

    /// Makes a State usable again after its request has failed because of the store, since the client will send the
    /// request again.
    fn release_state(&self, login: &Login<'_>, state: Option<&[u8]>) {
        if let Some(state) = state {
            self.memory.used_states.update(state.to_vec(), login.now, |is_used| *is_used = false);
        }
    }

    async fn discard(&self, application: Option<&Application>, client: IpAddr, reason: Discard) {
        count(reason.name());
        self.report(application, client, reason.name(), reason.description()).await;
    }

    /// Logs a problem with a client, and records it for admins. Each problem is reported at most once a minute, because
    /// anybody can cause one by forging the source address.
    async fn report(&self, application: Option<&Application>, client: IpAddr, error: &'static str, description: &str) {
        let at = self.identity.now();
        if !self.memory.logged_problems.insert((application.map(|it| it.id.clone()), error), at) {
            return;
        }

        let name = application.map(|application| application.name.as_str());
        tracing::warn!(target: "postern::radius", application = name, %client, error, description, "refused a request");

        if let Some(application) = application {
            let refusal = RefusedRequest {
                at,
                account: None,
                error: error.to_owned(),
                description: description.to_owned(),
                level: None,
                value: Some(client.to_string()),
            };
            self.monitor.record_refusal(&application.id, refusal, client.into()).await;
        }
    }
}

/// Returns the RADIUS attributes that tell the application about a person's `groups`, with one attribute for each group
/// name that is sent.
fn group_attributes(application: &Application, groups: Vec<GroupName>) -> Vec<(u8, String)> {
    let kind = match application.radius().and_then(|radius| radius.group_attribute) {
        Some(GroupAttribute::Class) => attribute::CLASS,
        Some(GroupAttribute::FilterId) => attribute::FILTER_ID,
        None => return Vec::new(),
    };
    application.sent_names(groups).into_iter().map(|name| (kind, name)).collect()
}

/// Encodes the response to a request. Returns `None` if the request's Proxy-States, which the response must repeat,
/// leave no room for the challenge or the groups.
fn encode(request: &Request<'_>, decision: &Decision) -> Option<Response> {
    let Request { packet, secret, .. } = request;
    let datagram = match decision {
        Decision::Accept(attributes) => {
            let attributes: Vec<_> = attributes.iter().map(|(kind, value)| (*kind, value.as_bytes())).collect();
            packet.respond(code::ACCESS_ACCEPT, &attributes, secret)
        }
        Decision::Acknowledge => packet.acknowledge(secret),
        Decision::Reject => packet.respond(code::ACCESS_REJECT, &[], secret),
        Decision::Challenge { state } => {
            let attributes = [(attribute::REPLY_MESSAGE, PROMPT.as_bytes()), (attribute::STATE, state.as_slice())];
            packet.respond(code::ACCESS_CHALLENGE, &attributes, secret)
        }
    };
    Some(Response { datagram: datagram?, is_reject: matches!(decision, Decision::Reject) })
}

fn count(result: &'static str) {
    metrics::counter!(REQUESTS_METRIC, "result" => result).increment(1);
}
