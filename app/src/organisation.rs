//! Constructs the services of single sign-on, the directory, the console and the demo's sample company.

use std::sync::Arc;

use postern_admin::Admin;
use postern_admin::admin::Identity;
use postern_applications::{Monitor, Registry};
use postern_directory::DirectorySync;
use postern_identity::IdentityServices;
use postern_identity::audit::{ActorKind, AuditLog};
use postern_identity::email::EmailQueue;
use postern_identity::factor_method::FactorMethod;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_maintenance::StoreIdentity;
use postern_management::Management;
use postern_sample_company::{SampleCompany, UseCases};
use postern_setup::Setup;
use postern_sso::forward_auth::ForwardAuth;
use postern_sso::oidc::Provider;
use postern_sso::radius::Radius;

use crate::Services;

/// The services that only an organisation needs.
pub struct Organisation {
    pub forward_auth: ForwardAuth,
    pub oidc: Provider,
    pub radius: Radius,
    /// The directory sync, which is off until the server [connects](DirectorySync::connect) a directory.
    pub directory: DirectorySync,
    pub management: Management,
    pub setup: Setup,
    pub sample_company: SampleCompany,
}

/// Returns the OpenID provider, which implements `Grants`. The portal's services need it, so it is constructed before
/// them.
pub(crate) fn grants(identity: &IdentityServices, registry: &Registry, monitor: &Monitor) -> Arc<Provider> {
    Arc::new(Provider::new(identity, registry.clone(), monitor.clone()))
}

impl Organisation {
    pub(crate) fn new(
        identity: &IdentityServices,
        admin: &Admin,
        oidc: &Provider,
        store_identity: &Arc<StoreIdentity>,
        methods: &[Arc<dyn FactorMethod>],
    ) -> Self {
        let registry = &admin.registry;
        let monitor = &admin.monitor;
        let directory = DirectorySync::new(identity.backend.clone());

        Self {
            forward_auth: ForwardAuth::new(identity, registry.clone(), monitor.clone()),
            oidc: oidc.clone(),
            radius: Radius::new(identity, registry.clone(), monitor.clone()),
            management: Management::new(admin.clone(), oidc.clone(), directory.clone(), HardwareTokens::new(identity)),
            directory,
            setup: Setup::new(identity),
            sample_company: sample_company(identity, registry.clone(), Arc::clone(store_identity), methods.to_vec()),
        }
    }
}

/// Builds the demo's sample company. It runs a second set of the services on its own backend, but shares the registry
/// of applications and the kinds of factor.
fn sample_company(
    identity: &IdentityServices,
    registry: Registry,
    store_identity: Arc<StoreIdentity>,
    methods: Vec<Arc<dyn FactorMethod>>,
) -> SampleCompany {
    SampleCompany::new(identity.backend.clone(), registry.clone(), identity.audit.clone(), move |backend| {
        let audit = AuditLog::new(backend.clone());
        let emails = EmailQueue::new(backend.clone(), Arc::new(|_| ()));
        let services = Services::new(backend, store_identity.clone(), audit, registry.clone(), emails, methods.clone());

        let admin = services.admin.acting_as(Identity::unrestricted(ActorKind::Demo, None));

        UseCases {
            admin: services.organisation.management.for_admin(admin.clone()),
            identity: services.identity,
            accounts: services.accounts,
            mfa_api: services.mfa_api,
            email_codes: services.email_codes,
            sign_in: services.sign_in,
            totp: services.totp,
            hardware_tokens: services.hardware_tokens,
            passkeys: services.passkeys,
            provider: services.organisation.oidc,
            monitor: services.monitor,
            upkeep: admin.upkeep(),
        }
    })
}
