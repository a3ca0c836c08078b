//! Constructs the shared services of a portal and connects them to each other. Both the server and the tests use this.
//!
//! This crate may depend on every other crate in `app/`, and none of them depends on it. The server itself sets up the
//! console, the vault and the quorum. Only the module `organisation` refers to the crates in `app/organisation`.
//!
//! The crates in `app/` do no I/O and read no clock themselves. They use the traits in [`postern_core::port`] instead.
//! See `docs/develop/architecture.md` for their dependency graph.
//!
//! Tests are in `app/tests`.

#[cfg_attr(not(feature = "organisation"), path = "no_organisation.rs")]
mod organisation;

use std::sync::Arc;

use postern_admin::Admin;
use postern_admin::upkeep::Upkeep;
use postern_applications::{Monitor, Registry};
use postern_backup::Backups;
use postern_core::factor::{Factor, Factors};
use postern_core::model::FactorLevel;
use postern_core::port::StoreError;
use postern_core::seal::MasterBytes;
use postern_identity::accounts::UserRepository;
use postern_identity::audit::AuditLog;
use postern_identity::email::EmailQueue;
use postern_identity::factor_method::FactorMethod;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_identity::{AccountDeletion, Adapters, ApiKeys, Backend, IdentityServices, Settings};
use postern_maintenance::{Maintenance, OpenError, Recount, StoreIdentity, open_store};
use postern_mfa_api::MfaApi;
use postern_self_service::{Accounts, Reports};
use postern_sign_in::SignIn;
use postern_sign_in::factors::email::EmailCodes;
use postern_sign_in::factors::hotp::HotpService;
use postern_sign_in::factors::passkey::PasskeyService;
use postern_sign_in::factors::recovery::RecoveryCodeService;
use postern_sign_in::factors::totp::TotpService;
use postern_walkthrough::devices::DemoDevices;
use postern_web::session::{Notes, Submissions};

pub use self::organisation::Organisation;

/// The services of one portal, for the code that wires the process together. No feature depends on this type.
pub struct Services {
    pub backend: Arc<Backend>,
    pub audit: AuditLog,
    pub emails: EmailQueue,
    pub identity: IdentityServices,
    pub repository: UserRepository,
    pub notes: Notes,
    pub submissions: Submissions,
    pub email_codes: EmailCodes,
    pub totp: TotpService,
    pub hotp: HotpService,
    pub passkeys: PasskeyService,
    pub recovery_codes: RecoveryCodeService,
    pub sign_in: SignIn,
    pub accounts: Accounts,
    pub reports: Reports,
    pub demo: DemoDevices,
    pub admin: Admin,
    pub upkeep: Upkeep,
    pub maintenance: Maintenance,
    pub backups: Backups,
    pub mfa_api: MfaApi,
    /// The registry of applications. At first it holds only the applications in the store. The server then
    /// [declares](Registry::declare) the applications from its configuration.
    pub applications: Registry,
    pub monitor: Monitor,
    pub hardware_tokens: HardwareTokens,
    pub organisation: Organisation,
}

impl Services {
    /// Opens the store, initialising it if it is empty. `methods` are the factor kinds to offer.
    ///
    /// # Errors
    ///
    /// Fails if the store is unavailable, has another version or identity, or cannot be decrypted with `masters`.
    pub async fn open(
        adapters: Adapters,
        masters: &[MasterBytes],
        settings: Settings,
        methods: Vec<Arc<dyn FactorMethod>>,
    ) -> Result<Self, OpenError> {
        let on_email_queued = Arc::clone(&adapters.on_email_queued);
        let (backend, store_identity) = open_store(adapters, masters, settings).await?;
        let backend = Arc::new(backend);
        let audit = AuditLog::new(backend.clone());
        if store_identity.is_new {
            audit.begin().await.map_err(|error| StoreError::Unavailable(error.to_string()))?;
        }
        let registry = Registry::open(backend.clone(), audit.clone())
            .await
            .map_err(|error| StoreError::Unavailable(error.to_string()))?;
        let emails = EmailQueue::new(backend.clone(), on_email_queued);
        Ok(Self::new(backend, Arc::new(store_identity), audit, registry, emails, methods))
    }

    fn new(
        backend: Arc<Backend>,
        store_identity: Arc<StoreIdentity>,
        audit: AuditLog,
        registry: Registry,
        emails: EmailQueue,
        methods: Vec<Arc<dyn FactorMethod>>,
    ) -> Self {
        let rules = Arc::new(registry.clone());
        let identity =
            IdentityServices::new(backend.clone(), audit.clone(), emails.clone(), second_factors(&methods), rules);

        let notes = Notes::new(backend.clone());
        let email_codes = EmailCodes::new(&identity);
        let mfa_api = MfaApi::new(&identity);
        let monitor = Monitor::new(backend.clone());
        let grants = organisation::grants(&identity, &registry, &monitor);
        let hardware_tokens = HardwareTokens::new(&identity);

        let api_keys: Arc<dyn ApiKeys> = mfa_api.ownership.clone();
        let deletion = AccountDeletion {
            editor: identity.editor.clone(),
            sessions: identity.sessions.clone(),
            api_keys: api_keys.clone(),
        };
        let admin = Admin::new(&identity, registry.clone(), monitor.clone(), grants.clone(), deletion.clone());
        let organisation = Organisation::new(&identity, &admin, &grants, &store_identity, &methods);
        let counted = mfa_api.clone();
        let recount: Recount = Arc::new(move || {
            let mfa_api = counted.clone();
            Box::pin(async move { mfa_api.recount_users().await })
        });
        let maintenance = Maintenance::new(&identity, hardware_tokens.clone(), recount, store_identity);

        Self {
            organisation,
            backups: Backups::new(&identity, maintenance.clone()),
            maintenance,
            submissions: Submissions::new(backend.clone()),
            totp: TotpService::new(&identity),
            hotp: HotpService::new(&identity),
            passkeys: PasskeyService::new(&identity),
            recovery_codes: RecoveryCodeService::new(&identity),
            sign_in: SignIn::new(
                identity.clone(),
                api_keys.clone(),
                email_codes.clone(),
                notes.clone(),
                methods.into(),
            ),
            accounts: Accounts::new(&identity, deletion, grants.clone(), registry.clone()),
            reports: Reports::new(&identity, api_keys),
            demo: DemoDevices::new(backend.clone(), identity.repository.clone()),
            repository: identity.repository.clone(),
            upkeep: admin.upkeep(),
            admin,
            hardware_tokens,
            mfa_api,
            applications: registry,
            monitor,
            backend,
            audit,
            emails,
            identity,
            notes,
            email_codes,
        }
    }
}

/// Returns the kinds of factor that the verification engine handles. Email codes are left out, because a pending email
/// code is stored with the session and not with the factor.
fn second_factors(methods: &[Arc<dyn FactorMethod>]) -> Factors {
    let stronger = methods.iter().filter(|method| method.level() > FactorLevel::Mail);
    Factors::new(stronger.map(|method| Arc::clone(method) as Arc<dyn Factor>))
}
