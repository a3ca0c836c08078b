//! Runs the portal's use cases on behalf of a sample person, who reads their emails and types their codes.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use postern_admin::upkeep::Upkeep;
use postern_applications::Monitor;
use postern_core::engine::{InternalError, Records, Result};
use postern_core::factor::{hotp, totp};
use postern_core::model::{Code, Email, EmailAddress, FactorRecord, Refusal, Session, SessionContext, Timestamp, User};
use postern_core::port::{Clock, JobId, LeasedJob, NewJob, Store};
use postern_core::rules::AllowListEntry;
use postern_identity::email::CodeForm;
use postern_identity::factor_method::FactorAnswer;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_identity::sessions::CompletedSignIn;
use postern_identity::{Backend, IdentityServices, Settings};
use postern_management::Management;
use postern_mfa_api::MfaApi;
use postern_self_service::Accounts;
use postern_sign_in::factors::email::EmailCodes;
use postern_sign_in::factors::passkey::PasskeyService;
use postern_sign_in::factors::totp::TotpService;
use postern_sign_in::{SignIn, SignInOutcome};
use postern_sso::oidc::Provider;
use postern_walkthrough::devices::authenticator::DemoCode;
use postern_walkthrough::devices::mailbox::code_in;

use super::company::DOMAIN;
use super::offline_store::OfflineStore;

/// The services that a simulation calls.
pub struct UseCases {
    /// Acts as the demo's administrator, with all permissions.
    pub admin: Management,
    pub identity: IdentityServices,
    pub accounts: Accounts,
    pub mfa_api: MfaApi,
    pub email_codes: EmailCodes,
    pub sign_in: SignIn,
    pub totp: TotpService,
    pub hardware_tokens: HardwareTokens,
    pub passkeys: PasskeyService,
    pub provider: Provider,
    pub monitor: Monitor,
    pub upkeep: Upkeep,
}

/// Constructs the use cases on a backend.
pub(super) type Factory = dyn Fn(Arc<Backend>) -> UseCases + Send + Sync;

/// A clock that moves only when it is told to.
pub(super) struct SimulatedClock(AtomicI64);

impl SimulatedClock {
    pub const fn new(now: Timestamp) -> Self {
        Self(AtomicI64::new(now.as_millis()))
    }

    pub fn set(&self, now: Timestamp) {
        self.0.store(now.as_millis(), Ordering::Relaxed);
    }

    pub fn advance(&self, duration: Duration) {
        self.set(self.now() + duration);
    }
}

impl Clock for SimulatedClock {
    fn now(&self) -> Timestamp {
        Timestamp::from_millis(self.0.load(Ordering::Relaxed))
    }
}

/// The portal's use cases, set up so that their emails are captured instead of sent. A simulation keeps only the last
/// email, so it can act for only one person at a time.
pub(super) struct Simulation {
    pub backend: Arc<Backend>,
    pub use_cases: UseCases,
    store: Arc<OfflineStore>,
}

impl Simulation {
    /// Returns a simulation with the settings of `portal`, but with the given `origin`, `store` and `clock`.
    pub fn new(
        portal: &Backend,
        factory: &Factory,
        origin: &str,
        store: Arc<dyn Store>,
        clock: Arc<dyn Clock>,
    ) -> Self {
        let store = Arc::new(OfflineStore::new(store));
        let records = Records {
            store: store.clone(),
            sealer: Arc::clone(&portal.records.sealer),
            entropy: Arc::clone(&portal.entropy),
        };
        let backend = Arc::new(Backend {
            settings: Settings {
                origin: origin.to_owned(),
                // Do not run as a demo, because a demo bypasses the email queue, and that is where `OfflineStore`
                // captures the emails.
                is_demo: false,
                // Some sample people sign in for weeks without a second factor.
                require_second_factor: false,
                // Make the company's domain the portal's own. Otherwise the sample people would count as guests, and
                // get random user names.
                domains: vec![AllowListEntry::Domain(DOMAIN.to_owned())],
                ..portal.settings.clone()
            },
            store: store.clone(),
            session_records: Arc::clone(&portal.session_records),
            clock,
            entropy: Arc::clone(&portal.entropy),
            blocking_pool: Arc::clone(&portal.blocking_pool),
            records,
            lookup: portal.lookup.clone(),
            restored_at: None,
        });
        Self { use_cases: factory(Arc::clone(&backend)), backend, store }
    }

    /// Returns an anonymous session that begins now.
    pub fn new_session(&self) -> Session {
        self.use_cases.identity.sessions.visitor_session(self.backend.now())
    }

    /// Takes the most recently captured email. Returns `None` if there is none, or if it has already been taken.
    pub async fn read_email(&self) -> Result<Option<Email>, InternalError> {
        let Some(NewJob { lane, value, expires_at, .. }) = self.store.take_email() else { return Ok(None) };
        let job = LeasedJob { id: JobId { lane, number: 0 }, value, lease_count: 1, has_more: false, expires_at };
        self.use_cases.identity.emails.open_job(&job).await
    }

    /// Requests a code for a sign-in, and reads it from the email.
    pub async fn request_code(&self, context: &SessionContext, address: &EmailAddress) -> Result<Code> {
        self.use_cases.email_codes.send(context, CodeForm::SignIn, &address.to_string()).await?;
        let email = self.read_email().await?;
        let code = email.as_ref().and_then(code_in).and_then(|code| code.parse().ok());
        Ok(code.ok_or(Refusal::NoPendingCode)?)
    }

    /// Signs in with an email code and, if the portal asks for it, with the account's token or app.
    pub async fn sign_in_with_codes(&self, context: &SessionContext, email_code: &Code) -> Result<CompletedSignIn> {
        let UseCases { sign_in, identity, .. } = &self.use_cases;
        let session = match sign_in.verify_email_code(context, email_code).await? {
            SignInOutcome::SignedIn(signed_in) => return Ok(signed_in),
            SignInOutcome::SecondFactorRequired(session) => session,
        };
        let context = SessionContext { session, ..context.clone() };
        let (user, _) = identity.sessions.account_of_pending_sign_in(&context).await?;
        let factor = code_generator(&user).ok_or(Refusal::NotEnrolled)?;
        let answer = FactorAnswer::new(factor.kind.clone(), self.current_code(factor)?.digits());
        sign_in.verify_second_factor(&context, &answer).await
    }

    /// Returns the code that an app or a token shows now.
    pub fn current_code(&self, factor: &FactorRecord) -> Result<Code> {
        let entry = DemoCode::new(factor, 0, self.backend.now())?.ok_or(Refusal::NotEnrolled)?;
        Ok(entry.code().expose().parse()?)
    }
}

/// Returns the hardware token of an account, or else its authenticator app.
fn code_generator(user: &User) -> Option<&FactorRecord> {
    user.find_by_kind(&hotp::KIND).or_else(|| user.find_by_kind(&totp::KIND))
}
