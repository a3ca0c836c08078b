//! The use cases of visitors and accounts: one method each on [`Portal`], called by pages and by the JSON API.
//!
//! Verifying a second factor takes two round trips to the store: one counts the attempt and loads the holder; the other
//! is a conditional write that burns the answer, records the proof, resets the count and appends the event.

mod account;
mod addresses;
mod authorization;
mod backup;
mod certificate;
mod check;
mod demo;
mod digest;
mod email_code;
mod holders;
pub(crate) mod keys;
mod log_filter;
mod mail_queue;
mod master_keys;
mod notes;
mod notifications;
mod opening;
pub mod operator;
mod readiness;
mod record_cache;
mod restore;
mod send_limits;
mod session_seal;
mod submissions;
mod verification;
mod visit;
mod visit_state;

use std::sync::Arc;
use std::time::Duration;

use crate::backend::Backend;
use crate::letter;
use postern_core::factor::Factors;
use postern_core::figures;
use postern_core::model::{FactorKind, Holder, Timestamp, Visit};
use postern_core::port::{BlockingPool, Clock, Entropy, Store};
use postern_core::rules::sign_up::SignUp;

pub use account::{
    Choice, ClaimableFactor, Export, PasskeyDetails, PendingSignInState, ReportEffects, RestoreRequirement, SignIn,
    SignedIn, TicketDetails,
};
pub use backup::{BackupSealer, is_account_key, undo_move};
pub use certificate::{AuthorityAccount, OrderedCertificate};
pub use check::{Checked, check, seal_canary};
pub use demo::{Moves, PhoneCode};
pub use email_code::{EmailCode, Sent};
pub use holders::{NAME_MEMBER, checked_name};
pub use log_filter::LogFilter;
pub use master_keys::{OLDER_KEYS_LAST, Resealed};
pub use opening::OpenError;
pub use postern_core::engine::{Answer, InternalError, UseCaseError};
pub use readiness::NotReady;
pub use restore::{RestorePlan, RestoreReport, Restorer, SAME_STORE, Snapshot};
pub use submissions::{
    Begun, LARGEST_OUTCOME, Lease, OUTCOME_LASTS, Submission, SubmissionToken, Submitter, TOKEN_LASTS,
};
pub use verification::{FactorAnswer, FactorMethod, Passed, VerificationRequest};
pub use visit_state::VisitState;

pub(crate) use account::{Found as FoundAccount, NewAppPassword, UniqueKey};
pub(crate) use notifications::Notifications;
pub(crate) use postern_core::assurance::AccountAction;
pub(crate) use record_cache::RecordCache;
pub(crate) use visit_state::Privileges;

/// The services that the portal gets from the process.
#[derive(Clone)]
pub struct PortalServices {
    pub store: Arc<dyn Store>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    pub heavy: Arc<dyn BlockingPool>,
    /// Called after an email was queued, so that the worker does not wait for its next poll.
    pub on_email_queued: Arc<dyn Fn() + Send + Sync>,
}

/// The settings of the portal.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The portal's name in emails and authenticator apps.
    pub name: String,
    /// `scheme://host[:port]`, for links in emails.
    pub origin: String,
    /// Whom people can contact for help, in the operator's words.
    pub support: Option<String>,
    pub sign_up: SignUp,
    /// Whether an account without a second factor may do nothing but add one.
    pub require_second_factor: bool,
    /// For how long an owner can trust a browser, in which an email code is then enough; `None`: not at all.
    pub browser_trust: Option<Duration>,
    /// How long an account's activity is kept.
    pub activity_lasts: Duration,
    /// How long an unused account is kept; `None`: forever.
    pub unused_lasts: Option<Duration>,
    /// The identity of the store that was in use before, if known. Any other store is refused, and so is an empty one.
    pub expected_store: Option<String>,
    /// The maximum number of emails that one network may request per hour.
    pub emails_per_network: u32,
    /// The maximum number of emails sent per hour; `None`: no limit. Browsers that signed in before are exempt.
    pub emails_per_hour: Option<u32>,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            name: "Postern".to_owned(),
            origin: "http://localhost:3000".to_owned(),
            support: None,
            sign_up: SignUp::Open,
            require_second_factor: false,
            browser_trust: Some(Duration::from_hours(30 * 24)),
            activity_lasts: Duration::from_hours(90 * 24),
            unused_lasts: None,
            expected_store: None,
            emails_per_network: 20,
            emails_per_hour: Some(10_000),
        }
    }
}

/// The use cases with everything that they need.
pub struct Portal {
    pub(crate) backend: Arc<Backend>,
    pub(crate) settings: Settings,
    on_email_queued: Arc<dyn Fn() + Send + Sync>,
    methods: Vec<Arc<dyn FactorMethod>>,
    /// The rules of `methods`, for the verification engine.
    pub(crate) factors: Factors,
    pub(crate) identity: readiness::StoreIdentity,
    account_cache: RecordCache<Holder>,
    /// Set for some minutes after the store was restored from a backup.
    restored_at: Option<Timestamp>,
}

impl Portal {
    /// Returns the services that all products share.
    pub fn backend(&self) -> Arc<Backend> {
        Arc::clone(&self.backend)
    }

    pub(crate) fn letter_sender(&self) -> letter::LetterSender<'_> {
        letter::LetterSender { portal: &self.settings.name, origin: &self.settings.origin }
    }
}

/// Logs an authentication event of a visit: the holder, the kind of factor, the result and the network.
pub(crate) fn log(visit: &Visit, factor: &FactorKind, result: &str) {
    log_outcome(visit, factor, result, None);
}

/// As `log`. `problem` is the type of the refusal, if the event is one.
fn log_outcome(visit: &Visit, factor: &FactorKind, result: &str, problem: Option<&str>) {
    let (holder, network) = (&visit.session.holder, visit.network);
    tracing::info!(target: "postern::auth", %holder, %factor, result, problem, %network);
}

/// Results that are logged but are not attempts at a factor.
const NOT_ATTEMPTS: [&str; 2] = ["asked", "kept in an account"];

/// Logs the outcome of a use case: `done` if it succeeded, else the refusal. Internal errors are logged where the
/// request is answered, with a reference. Counts the outcome as an attempt unless `done` is one of `NOT_ATTEMPTS`.
pub(crate) fn logged<T>(visit: &Visit, factor: &FactorKind, done: &str, outcome: Answer<T>) -> Answer<T> {
    match &outcome {
        Ok(_) => log(visit, factor, done),
        Err(UseCaseError::Refused(refusal)) => {
            log_outcome(visit, factor, figures::of_refusal(refusal), Some(refusal.code()));
        }
        Err(UseCaseError::InternalError(_)) => {}
    }
    if !NOT_ATTEMPTS.contains(&done) {
        figure(factor, &outcome);
    }
    outcome
}

/// Counts an attempt in the metrics, by its result.
fn figure<T>(factor: &FactorKind, outcome: &Answer<T>) {
    let result = match outcome {
        Ok(_) => figures::PASSED,
        Err(UseCaseError::Refused(refusal)) => figures::of_refusal(refusal),
        Err(UseCaseError::InternalError(_)) => figures::FAULT,
    };
    figures::count_attempt(factor, result);
}
