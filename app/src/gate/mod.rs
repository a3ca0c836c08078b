//! The gate: decides for other applications which requests are let through. A reverse proxy asks it about each request.
//! A browser proves by a cookie that it has a session of an account, and is led to the portal if it has none.
//!
//! | file | contents |
//! |---|---|
//! | `errors` | why a request is not let through |
//! | `hand_over` | how hosts outside the portal's own domain get the cookie |
//! | `keys` | the places that passes and return addresses are sealed for |
//! | `limits` | how long they are valid |
//! | `pass` | the cookie, which names a session and grants nothing but the gate |
//! | `programs` | app passwords, by which the gate recognises programs |
//! | `return_address` | where a browser goes back to after signing in |

mod app_password_page;
mod app_passwords;
pub mod cookies;
mod errors;
mod hand_over;
mod keys;
mod limits;
mod pass;
mod programs;
mod return_address;

use std::cmp::Reverse;
use std::sync::{Arc, PoisonError, RwLock};

use crate::backend::Backend;
use crate::holders::{Holders, RecordCache, VisitState};
use pass::Pass;
use postern_core::model::{GroupName, MailAddress, Network, Timestamp};
use postern_core::rules::gate::{Method, Requirement, Rules, SessionProofs, Target, Unmatched, is_within};
use postern_core::rules::level::Level;
use postern_core::rules::limits::CLOCK_SKEW;

pub use errors::{Answer, GateRefusal, ProgramRefusal, UseCaseError};
pub use hand_over::{HAND_OVER, START_COOKIE};
pub use limits::{LOOP_PERIOD, RETURN_ADDRESS_LIFETIME};
pub use pass::{COOKIE, PassCookie};
pub use programs::{OfferedHost, ProgramAccess};
pub use return_address::{PassState, ReturnAddress};

/// The settings of the gate.
#[derive(Clone, Debug, Default)]
pub struct GateSettings {
    pub rules: Rules,
    /// The domains whose hosts get the cookie, in lower case.
    pub cookie_domains: Vec<String>,
    pub remote_user: RemoteUser,
}

/// What applications get as the name of a user.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RemoteUser {
    /// The id of the account, which never changes.
    #[default]
    Id,
    /// The address of the account.
    Email,
}

/// The use cases of the gate.
#[derive(Clone)]
pub struct Gate {
    backend: Arc<Backend>,
    holders: Holders,
    settings: Arc<RwLock<Arc<GateSettings>>>,
    /// The host of the portal.
    own_host: Arc<str>,
    pass_cache: Arc<RecordCache<Pass>>,
}

/// A request to an application, as a reverse proxy reports it.
#[derive(Clone, Copy, Debug)]
pub struct GateRequest<'a> {
    pub target: &'a Target,
    pub method: &'a Method,
    /// The values of all cookies with the name [`COOKIE`].
    pub passes: &'a [&'a str],
    /// The network of the client.
    pub network: Network,
}

/// Who sends a request that is let through, for the application. All texts are printable ASCII, and empty if the request
/// is public.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// What the setting [`RemoteUser`] chooses.
    pub user: String,
    /// The address, in the form in which no two accounts have the same.
    pub email: String,
    /// The address as it was typed. Accounts have no other name.
    pub name: String,
    pub groups: Vec<GroupName>,
    pub level: u8,
}

/// Checks each requirement separately. A refusal that no step-up can lift takes precedence over the others.
fn check_each<T>(requirements: &[&Requirement], check: impl Fn(&Requirement) -> Answer<T>) -> Answer<T> {
    let worst = requirements.iter().copied().map(check).min_by_key(|result| match result {
        Ok(_) => 2,
        Err(UseCaseError::Refused(refusal)) if refusal.can_be_met() => 1,
        Err(_) => 0,
    });
    worst.ok_or(GateRefusal::Unmatched(Unmatched::NoRule))?
}

impl Gate {
    pub fn new(holders: Holders, settings: GateSettings) -> Self {
        let own = format!("{}/", holders.backend.settings.origin).parse::<Target>();
        let own_host = own.map_or_else(|_| Arc::from(""), |own| own.host().into());
        Self {
            backend: Arc::clone(&holders.backend),
            holders,
            settings: Arc::new(RwLock::new(Arc::new(settings))),
            own_host,
            pass_cache: Arc::default(),
        }
    }

    /// Replaces the settings of this gate and its clones. Requests in progress keep the old rules.
    pub fn replace_settings(&self, settings: GateSettings) {
        *self.settings.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(settings);
    }

    fn settings(&self) -> Arc<GateSettings> {
        Arc::clone(&self.settings.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Decides whether a request is let through. Reads the store at most once, and writes at most once a minute for each
    /// session that it is used.
    pub async fn check(&self, request: GateRequest<'_>) -> Answer<Identity> {
        let settings = self.settings();
        let Some((requirements, domain)) = self.requirements(&settings, request.target, request.method)? else {
            return Ok(Identity::default());
        };
        let pass = self.open_pass(domain, request.passes).map_err(GateRefusal::SignIn)?;
        let ended = GateRefusal::SignIn(PassState::Invalid);
        let admitted = self.holders.admit(&pass.visit(request.network)).await;
        let state = admitted.map_err(|error| error.map_refusal(|_| ended))?.ok_or(ended)?;
        // A pass is worth what the session had proved when it was issued, so that one that was stolen gains nothing.
        let level = state.level.min(pass.level);
        let address = check_each(&requirements, |it| check_session(it, &state, level, pass.issued_at))?;
        Ok(self.identity(&state, level, &address))
    }

    /// Returns a pass for a session that may open the page at `target`; `None` if everybody may.
    pub fn enter(&self, target: &Target, state: &VisitState) -> Answer<Option<PassCookie>> {
        let settings = self.settings();
        let Some((requirements, domain)) = self.requirements(&settings, target, &Method::get())? else {
            return Ok(None);
        };
        check_each(&requirements, |it| check_session(it, state, state.level, state.now))?;
        Ok(Some(self.issue_pass(domain, state)?))
    }

    /// Returns whether a `Host` header names the portal itself.
    pub fn is_portal(&self, host: &str) -> bool {
        Target::new("https", host, "/").is_ok_and(|named| named.host() == &*self.own_host)
    }

    /// Returns what a session needs for a request, and the domain whose cookie names the session; `None` if the request
    /// is public.
    fn requirements<'s>(
        &self,
        settings: &'s GateSettings,
        target: &Target,
        method: &Method,
    ) -> Answer<Option<(Vec<&'s Requirement>, &'s str)>> {
        let mut requirements = settings.rules.requirements(target, method).map_err(GateRefusal::Unmatched)?;
        if requirements.is_empty() {
            return Ok(None);
        }
        // A step-up to the highest level also meets the lower ones.
        requirements.sort_by_key(|requirement| Reverse(requirement.level));
        // The portal cannot lead a browser to itself through a gate that is closed.
        let domain = settings.cookie_domain(target.host()).filter(|_| target.host() != &*self.own_host);
        Ok(Some((requirements, domain.ok_or(GateRefusal::Unmatched(Unmatched::NoRule))?)))
    }

    fn identity(&self, state: &VisitState, level: Level, address: &MailAddress) -> Identity {
        let email = address.lookup_form();
        let user = match self.settings().remote_user {
            RemoteUser::Id => state.session.holder.to_string(),
            RemoteUser::Email => email.clone(),
        };
        let groups = state.account().map(|account| account.groups.clone()).unwrap_or_default();
        Identity { user, email, name: address.wire_form(), groups, level: level.number() }
    }
}

impl GateSettings {
    /// Returns the domain whose cookie a host gets: the longest one that contains the host.
    fn cookie_domain(&self, host: &str) -> Option<&str> {
        let domains = self.cookie_domains.iter().map(String::as_str);
        domains.filter(|domain| is_within(host, domain)).max_by_key(|domain| domain.len())
    }
}

/// Checks whether a session meets a requirement, and returns the address of its account. Factors that it passed after
/// `until` do not count as fresh.
fn check_session(requirement: &Requirement, state: &VisitState, level: Level, until: Timestamp) -> Answer<MailAddress> {
    let account = state.account().ok_or(GateRefusal::SignIn(PassState::Invalid))?;
    let address = state.address()?.ok_or(GateRefusal::SignIn(PassState::Invalid))?;
    let mut proofs = state.holder().proofs(state.session.handle).to_vec();
    // The clocks of two instances may differ.
    proofs.retain(|proof| proof.at <= until + CLOCK_SKEW);
    let session = SessionProofs {
        address: &address,
        groups: &account.groups,
        has_second_factor: state.has_second_factor(),
        level,
        proofs: &proofs,
    };
    requirement.check(&session, state.now).map_err(GateRefusal::Session)?;
    if state.must_enrol { Err(GateRefusal::SecondFactorNeeded.into()) } else { Ok(address) }
}

/// Returns the gate's routes.
pub fn routes(gate: Gate) -> crate::ui::Routes {
    app_password_page::routes().provide(gate)
}

#[cfg(test)]
pub(crate) use app_password_page::samples;
