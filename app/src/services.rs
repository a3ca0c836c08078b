//! Constructs the services of all features.

use std::sync::Arc;

use crate::account::{Accounts, Reports};
use crate::admin::AdminService;
use crate::backend::{Adapters, Backend, Settings};
use crate::clients::Clients;
use crate::email::EmailQueue;
use crate::factors::email::EmailCodes;
use crate::factors::hotp::HotpService;
use crate::factors::recovery::RecoveryCodeService;
use crate::factors::totp::TotpService;
use crate::factors::webauthn::SecurityKeys;
use crate::gate::{Gate, GateSettings};
use crate::hardware_tokens::HardwareTokens;
use crate::maintenance::{Certificates, Maintenance, OpenError, open_store};
use crate::oidc::Provider;
use crate::session::{Notes, Submissions};
use crate::sign_in::SignIn;
use crate::users::{FactorMethod, Users};
use crate::walkthrough::Demo;
use postern_core::factor::{Factor, Factors};
use postern_core::model::FactorStrength;
use postern_core::seal::MasterBytes;

/// The services of one portal, for the code that wires the process together. No feature depends on this type.
pub struct Services {
    pub backend: Arc<Backend>,
    pub emails: EmailQueue,
    pub users: Users,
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
    pub demo: Demo,
    pub admin: AdminService,
    pub maintenance: Maintenance,
    pub certificates: Certificates,
    pub clients: Clients,
    /// Has no rules until the server [replaces its settings](Gate::replace_settings).
    pub gate: Gate,
    pub oidc: Provider,
    pub hardware_tokens: HardwareTokens,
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
        let (backend, identity) = open_store(adapters, masters, settings).await?;
        let backend = Arc::new(backend);
        // Email codes belong to a session, so the engine does not verify them.
        let second_factors = methods.iter().filter(|method| method.strength() > FactorStrength::Mail);
        let factors = Factors::new(second_factors.map(|method| Arc::clone(method) as Arc<dyn Factor>));
        let emails = EmailQueue::new(backend.clone(), on_email_queued);
        let users = Users::new(backend.clone(), factors, emails.clone());
        let notes = Notes::new(backend.clone());
        let email_codes = EmailCodes::new(users.clone());
        let clients = Clients::new(users.clone(), emails.clone());
        let gate = Gate::new(users.clone(), GateSettings::default());
        let oidc = Provider::new(users.clone());
        Ok(Self {
            submissions: Submissions::new(backend.clone()),
            totp: TotpService::new(users.clone()),
            hotp: HotpService::new(users.clone()),
            security_keys: SecurityKeys::new(users.clone()),
            recovery_codes: RecoveryCodeService::new(users.clone()),
            sign_in: SignIn::new(users.clone(), email_codes.clone(), notes.clone(), methods.into()),
            accounts: Accounts::new(users.clone(), email_codes.clone()),
            reports: Reports::new(users.clone()),
            demo: Demo::new(users.clone()),
            admin: AdminService::new(users.clone(), email_codes.clone(), clients.clone(), gate.clone(), oidc.clone()),
            hardware_tokens: HardwareTokens::new(users.clone()),
            maintenance: Maintenance::new(users.clone(), emails.clone(), Arc::new(identity)),
            certificates: Certificates::new(backend.clone()),
            clients,
            gate,
            oidc,
            backend,
            emails,
            users,
            notes,
            email_codes,
        })
    }
}
