//! What an administrator can get from a shared account without being admitted to it. The admin API offers neither.

use postern_admin::AdminRefusal;
use postern_applications::{InvalidField, SharedCode};
use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::Permission::ManageApplications;
use postern_core::model::Secret;
use postern_identity::audit::Action;

use super::service::ApplicationService;
use crate::error::{ManagementRefusal, Result};

impl ApplicationService {
    /// Returns the current code of a shared account, with which an admin finishes the set-up at the other site. Returns
    /// `None` unless `entered` is the saved secret, so nobody gets a code here who could not compute it.
    ///
    /// # Errors
    /// Fails if the admin may not manage applications, or there is no such application.
    pub async fn set_up_code(&self, application: &str, entered: &Secret<String>) -> Result<Option<SharedCode>> {
        self.admin.require(ManageApplications)?;
        let catalog = self.admin.registry.refresh().await?;
        let application = catalog.find(application).ok_or(ManagementRefusal::NoApplication)?;
        let entered: Option<SharedSecret> = entered.expose().parse().ok();
        let Some(secret) = entered.filter(|secret| application.shared_account() == Some(secret)) else {
            return Ok(None);
        };
        let event = self.admin.event(Action::ApplicationCodeShown);
        Ok(Some(self.admin.registry.show_code(application, &secret, event).await?))
    }

    /// Returns the secret of a shared account, after recording that in the audit log.
    ///
    /// # Errors
    /// Fails if the admin is not on the command line, or there is no such shared account.
    pub async fn totp_secret(&self, application: &str) -> Result<Secret<String>> {
        if !self.admin.is_command_line() {
            return Err(AdminRefusal::Forbidden.into());
        }
        let catalog = self.admin.registry.refresh().await?;
        let application = catalog.find(application).ok_or(ManagementRefusal::NoApplication)?;
        let other_kind =
            || ManagementRefusal::InvalidApplication(InvalidField::OfOtherConnection("totp_secret".to_owned()));
        let secret = application.shared_account().ok_or_else(other_kind)?;
        let event = self.admin.event(Action::ApplicationSecretShown).application(application.audited());
        self.admin.audit_log.record(event).await?;
        Ok(secret.to_text(&application.name))
    }
}
