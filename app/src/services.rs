//! Constructs the services of all features.

use std::sync::Arc;

use postern_admin::upkeep::Upkeep;
use postern_admin::{Administration, Dependencies};
use postern_applications::{Monitor, Registry};
use postern_backup::{Maintenance, OpenError, StoreIdentity, open_store};
use postern_core::factor::{Factor, Factors};
use postern_core::model::FactorLevel;
use postern_core::port::StoreError;
use postern_core::seal::MasterBytes;
use postern_directory::DirectorySync;
use postern_identity::accounts::UserRepository;
use postern_identity::audit::AuditLog;
use postern_identity::email::EmailQueue;
use postern_identity::factor_method::FactorMethod;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_identity::{AccountDeletion, Adapters, ApiKeys, Backend, IdentityServices, Settings};
use postern_mfa_api::MfaApi;
use postern_sample_company::{SampleCompany, UseCases};
use postern_self_service::{Accounts, Reports};
use postern_setup::Setup;
use postern_sign_in::SignIn;
use postern_sign_in::factors::email::EmailCodes;
use postern_sign_in::factors::hotp::HotpService;
use postern_sign_in::factors::recovery::RecoveryCodeService;
use postern_sign_in::factors::totp::TotpService;
use postern_sign_in::factors::webauthn::SecurityKeys;
use postern_sso::gate::Gate;
use postern_sso::oidc::Provider;
use postern_sso::radius::Radius;
use postern_walkthrough::devices::DemoDevices;
use postern_web::session::{Notes, Submissions};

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
    pub security_keys: SecurityKeys,
    pub recovery_codes: RecoveryCodeService,
    pub sign_in: SignIn,
    pub accounts: Accounts,
    pub reports: Reports,
    pub demo: DemoDevices,
    pub sample_company: SampleCompany,
    pub admin: Administration,
    pub setup: Setup,
    pub upkeep: Upkeep,
    pub maintenance: Maintenance,
    pub mfa_api: MfaApi,
    /// Has only stored applications until the server [declares](Registry::declare) those of its configuration.
    pub applications: Registry,
    pub monitor: Monitor,
    pub gate: Gate,
    pub oidc: Provider,
    pub radius: Radius,
    pub hardware_tokens: HardwareTokens,
    /// Is off until the server [connects](DirectorySync::connect) a directory.
    pub directory: DirectorySync,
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
        let oidc = Provider::new(&identity, registry.clone(), monitor.clone());
        let hardware_tokens = HardwareTokens::new(&identity);

        let api_keys: Arc<dyn ApiKeys> = mfa_api.ownership.clone();
        let deletion = AccountDeletion {
            editor: identity.editor.clone(),
            sessions: identity.sessions.clone(),
            api_keys: api_keys.clone(),
        };
        let upkeep = Upkeep {
            backend: backend.clone(),
            editor: identity.editor.clone(),
            policy: identity.policy.clone(),
            emails: emails.clone(),
            repository: identity.repository.clone(),
            people: identity.people.clone(),
            audit: audit.clone(),
            api_keys: api_keys.clone(),
            grants: Arc::new(oidc.clone()),
            monitor: monitor.clone(),
            registry: registry.clone(),
            deletion: deletion.clone(),
        };

        let directory = DirectorySync::new(backend.clone());
        let admin = administration(&identity, &upkeep, oidc.clone(), &directory, &hardware_tokens);
        let sample_company = Self::sample_company(&backend, &store_identity, &audit, &registry, &methods);

        Self {
            maintenance: Maintenance::new(&identity, hardware_tokens.clone(), store_identity),
            setup: Setup::new(&identity),
            gate: Gate::new(&identity, registry.clone(), monitor.clone()),
            radius: Radius::new(&identity, registry.clone(), monitor.clone()),
            submissions: Submissions::new(backend.clone()),
            totp: TotpService::new(&identity),
            hotp: HotpService::new(&identity),
            security_keys: SecurityKeys::new(&identity),
            recovery_codes: RecoveryCodeService::new(&identity),
            sign_in: SignIn::new(
                identity.clone(),
                api_keys.clone(),
                email_codes.clone(),
                notes.clone(),
                methods.into(),
            ),
            accounts: Accounts::new(&identity, deletion, Arc::new(oidc.clone()), registry.clone()),
            reports: Reports::new(&identity, api_keys),
            demo: DemoDevices::new(backend.clone(), identity.repository.clone()),
            repository: identity.repository.clone(),
            directory,
            admin,
            sample_company,
            upkeep,
            hardware_tokens,
            mfa_api,
            applications: registry,
            monitor,
            oidc,
            backend,
            audit,
            emails,
            identity,
            notes,
            email_codes,
        }
    }

    /// The sample company runs a second set of the services on a backend of its own, with the same catalog.
    fn sample_company(
        backend: &Arc<Backend>,
        store_identity: &Arc<StoreIdentity>,
        audit: &AuditLog,
        registry: &Registry,
        methods: &[Arc<dyn FactorMethod>],
    ) -> SampleCompany {
        let store_identity = Arc::clone(store_identity);
        let shared_registry = registry.clone();
        let methods = methods.to_vec();

        SampleCompany::new(backend.clone(), registry.clone(), audit.clone(), move |backend| {
            let audit = AuditLog::new(backend.clone());
            let emails = EmailQueue::new(backend.clone(), Arc::new(|_| ()));
            let services =
                Self::new(backend, store_identity.clone(), audit, shared_registry.clone(), emails, methods.clone());
            UseCases {
                deletion: services.upkeep.deletion.clone(),
                admin: services.admin.for_sample_company(),
                identity: services.identity,
                accounts: services.accounts,
                mfa_api: services.mfa_api,
                email_codes: services.email_codes,
                sign_in: services.sign_in,
                totp: services.totp,
                hardware_tokens: services.hardware_tokens,
                security_keys: services.security_keys,
                provider: services.oidc,
                monitor: services.monitor,
                upkeep: services.upkeep,
            }
        })
    }
}

fn administration(
    identity: &IdentityServices,
    upkeep: &Upkeep,
    provider: Provider,
    directory: &DirectorySync,
    hardware_tokens: &HardwareTokens,
) -> Administration {
    let Upkeep {
        backend,
        editor,
        policy,
        emails,
        repository,
        people,
        audit,
        api_keys,
        grants: _,
        monitor,
        registry,
        deletion,
    } = upkeep.clone();
    Administration::new(Dependencies {
        sessions: identity.sessions.clone(),
        verifier: identity.verifier.clone(),
        factors: identity.factors.clone(),
        activity: identity.activity.clone(),
        directory: directory.clone(),
        hardware_tokens: hardware_tokens.clone(),
        upkeep: upkeep.clone(),
        registry,
        backend,
        editor,
        policy,
        emails,
        repository,
        people,
        audit,
        monitor,
        provider,
        api_keys,
        deletion,
    })
}

/// Returns the factors that the engine verifies. Email codes are not among them, because they belong to a session.
fn second_factors(methods: &[Arc<dyn FactorMethod>]) -> Factors {
    let stronger = methods.iter().filter(|method| method.level() > FactorLevel::Mail);
    Factors::new(stronger.map(|method| Arc::clone(method) as Arc<dyn Factor>))
}
