//! What an administrator can get from a shared account without being admitted to it. The admin API offers neither.

use postern_admin::AdminRefusal;
use postern_applications::{InvalidField, SharedCode};
use postern_core::model::Permission::ManageApplications;
use postern_core::model::Secret;
use postern_identity::audit::Action;

use super::service::ApplicationService;
use crate::error::{ManagementRefusal, Result};

impl ApplicationService {
    /// Returns the current code of a shared account, with which whoever has just saved its secret finishes the set-up
    /// at the other site.
    ///
    /// # Errors
    /// Fails if the admin may not manage applications or uses a token, or there is no such shared account.
    pub async fn set_up_code(&self, application: &str) -> Result<SharedCode> {
        self.admin.require(ManageApplications)?;
        if self.admin.actor().token.is_some() {
            return Err(AdminRefusal::Forbidden.into());
        }
        let catalog = self.admin.registry.refresh().await?;
        let application = catalog.find(application).ok_or(ManagementRefusal::NoApplication)?;
        let secret = application.shared_account().ok_or_else(other_connection)?;
        Ok(self.admin.registry.show_code(application, secret, self.admin.event(Action::ApplicationCodeShown)).await?)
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
        let secret = application.shared_account().ok_or_else(other_connection)?;
        let event = self.admin.event(Action::ApplicationSecretShown).application(application.audited());
        self.admin.audit_log.record(event).await?;
        Ok(secret.to_text(&application.name))
    }
}

fn other_connection() -> ManagementRefusal {
    ManagementRefusal::InvalidApplication(InvalidField::OfOtherConnection("totp_secret".to_owned()))
}
