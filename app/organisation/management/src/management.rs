//! The use cases as pages and API routes get them.

use http::request::Parts;
use postern_admin::{
    AccountService, Admin, AdminRefusal, ApiKeyService, Attempt, AuditService, Departures, DiagnosisService,
    InspectionService, InvitationService,
};
use postern_core::model::{FactorId, Permission, TimeZone};
use postern_directory::DirectorySync;
use postern_identity::audit::{Actor, Trial};
use postern_identity::hardware_tokens::HardwareTokens;
use postern_sso::oidc::Provider;

/// Gives one admin access to the services of the portal and of the organisation. It never hands out its [`Admin`], so
/// its holder can neither bypass the services' permission checks nor become another admin. Each module of this crate
/// adds the method that returns its own service.
#[derive(Clone)]
pub struct Management {
    pub(crate) admin: Admin,
    pub(crate) provider: Provider,
    pub(crate) sync: DirectorySync,
    pub(crate) inventory: HardwareTokens,
}

impl Management {
    pub const fn new(admin: Admin, provider: Provider, sync: DirectorySync, inventory: HardwareTokens) -> Self {
        Self { admin, provider, sync, inventory }
    }

    /// Returns the same services for another admin.
    #[must_use]
    pub fn for_admin(&self, admin: Admin) -> Self {
        Self { admin, ..self.clone() }
    }

    /// Remembers the request, so that the audit log can record what the admin was attempting if they are refused.
    pub fn note_request(&mut self, request: &Parts) {
        *self.admin.attempt_mut() = Attempt::of(request);
    }

    /// Remembers more parameters of the request. Only those that name an action or its target are kept.
    pub fn note_parameters(&mut self, parameters: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>) {
        for (name, value) in parameters {
            self.admin.attempt_mut().add(name.as_ref(), value.as_ref());
        }
    }

    /// See [`Admin::note_assertion`].
    pub fn note_assertion(&mut self, factor: FactorId, changes: &[String]) {
        self.admin.note_assertion(factor, changes);
    }

    /// Turns the request into a [trial](Admin::for_trial).
    pub fn begin_trial(&mut self, trial: Trial) {
        self.admin = self.admin.for_trial(trial);
    }

    pub fn actor(&self) -> &Actor {
        self.admin.actor()
    }

    /// See [`Admin::has`].
    pub fn has(&self, permission: Permission) -> bool {
        self.admin.has(permission)
    }

    /// See [`Admin::require`].
    pub fn require(&self, permission: Permission) -> Result<(), AdminRefusal> {
        self.admin.require(permission)
    }

    /// Returns the portal's time zone, which applies to the dates that admins enter.
    pub fn time_zone(&self) -> &TimeZone {
        &self.admin.backend.settings.time_zone
    }

    pub fn accounts(&self) -> AccountService {
        self.admin.accounts()
    }

    pub fn api_keys(&self) -> ApiKeyService {
        self.admin.api_keys()
    }

    pub fn audit(&self) -> AuditService {
        self.admin.audit()
    }

    pub fn departures(&self) -> Departures {
        Departures::new(&self.admin)
    }

    pub fn diagnosis(&self) -> DiagnosisService {
        self.admin.diagnosis()
    }

    pub fn inspection(&self) -> InspectionService {
        self.admin.inspection()
    }

    pub fn invitations(&self) -> InvitationService {
        self.admin.invitations()
    }
}
