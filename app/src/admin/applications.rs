//! Registering and changing the applications that sign people in with OpenID Connect.

use std::sync::Arc;

use data_encoding::HEXLOWER;
use postern_core::engine::{InternalError, Transaction};
use postern_core::model::Permission::{ManageAccounts, ReadAccounts};
use postern_core::model::{Secret, Timestamp};
use postern_core::port::Expect;
use serde::{Deserialize, Serialize};

use super::error::{AdminRefusal, Result};
use super::service::{AccountRef, AdminService};
use crate::audit::{Action, AuditEvent};
use crate::gate::AccessVerdict;
use crate::oidc::{
    Application, ApplicationFields, ApplicationSettings, Claims, MAX_APPLICATIONS, Provider, RefusedRequest, Source,
    tables,
};

/// An application, without its secret.
#[derive(Clone, Debug, Serialize)]
pub struct ApplicationView {
    pub client_id: String,
    /// Whether it has no secret.
    pub public: bool,
    pub source: Source,
    #[serde(flatten)]
    pub fields: ApplicationFields,
}

impl From<&Application> for ApplicationView {
    fn from(application: &Application) -> Self {
        let client_id = application.client_id.clone();
        let fields = application.settings.clone().into();
        Self { client_id, public: application.is_public(), source: application.source, fields }
    }
}

/// What an application is configured with. The secret is not stored.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ApplicationCredentials {
    pub issuer: String,
    pub client_id: String,
    /// `None` for a public client.
    pub client_secret: Option<Secret<String>>,
}

impl AdminService {
    /// Returns all applications, ordered by name.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts.
    pub async fn applications(&self) -> Result<Vec<ApplicationView>> {
        self.require(ReadAccounts)?;
        Ok(self.provider.registry.list().await?.iter().map(|application| application.as_ref().into()).collect())
    }

    /// Returns an application, and its last refused requests, newest first. Here and below, `application` is a client id
    /// or a name.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts, or there is no such application.
    pub async fn application(&self, application: &str) -> Result<(ApplicationView, Vec<RefusedRequest>)> {
        self.require(ReadAccounts)?;
        let application = self.find_application(application).await?;
        Ok((application.as_ref().into(), self.provider.registry.refusals(&application.client_id).await?))
    }

    /// Returns whether an account can use an application, and the claims about it with all scopes.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts, or there is no such application or account.
    pub async fn preview_claims(&self, application: &str, account: AccountRef<'_>) -> Result<(AccessVerdict, Claims)> {
        self.require(ReadAccounts)?;
        let application = self.find_application(application).await?;
        let found = self.find_account(account).await?;
        Ok((self.provider.explain(&application, &found.user), Provider::preview_claims(found.id, &found.user)?))
    }

    /// Registers an application under a new client id.
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts, a field is invalid, or the name is taken.
    pub async fn register_application(
        &self,
        fields: &ApplicationFields,
        is_public: bool,
    ) -> Result<ApplicationCredentials> {
        self.require(ManageAccounts)?;
        let client_id = HEXLOWER.encode(&self.backend.entropy.id::<[u8; 16]>());
        let settings = self.validate_application(&client_id, fields).await?;
        let secret = (!is_public).then(|| self.new_secret());
        let application =
            Application::new(client_id, secret.as_ref().map(|it| it.expose().as_str()), Source::Store, settings);
        let key = tables::application(&application.client_id);
        let mut tx = Transaction::new(&self.backend.records, self.backend.now());
        tx.expect(&key, Expect::Absent);
        tx.put(&key, &application, None)?;
        self.audit.stage(&mut tx, self.application_event(Action::ApplicationRegistered, &application))?;
        if !tx.commit().await? {
            return Err(InternalError::Contended.into());
        }
        Ok(self.credentials(application, secret))
    }

    /// Replaces the settings of an application. They apply to its tokens with their next use.
    ///
    /// # Errors
    /// Fails as [`Self::register_application`] does, or if the application is not in the store.
    pub async fn change_application(&self, application: &str, fields: &ApplicationFields) -> Result<()> {
        let client_id = self.find_stored_application(application).await?.client_id.clone();
        let settings = self.validate_application(&client_id, fields).await?;
        let change = |application: &mut Application| application.settings = settings.clone();
        self.update_application(&client_id, Action::ApplicationChanged, change).await.map(drop)
    }

    /// Gives an application a new secret. The old one stops working at once.
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts, or the application is public or not in the store.
    pub async fn replace_application_secret(&self, application: &str) -> Result<ApplicationCredentials> {
        let found = self.find_stored_application(application).await?;
        let secret = self.new_secret();
        if found.is_public() {
            return Err(AdminRefusal::invalid("client_id").into());
        }
        let change = |application: &mut Application| application.set_secret(secret.expose());
        let changed = self.update_application(&found.client_id, Action::ApplicationSecretReplaced, change).await?;
        Ok(self.credentials(changed, Some(secret)))
    }

    /// Removes an application, which ends its tokens.
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts, or the application is not in the store.
    pub async fn remove_application(&self, application: &str) -> Result<()> {
        let key = tables::application(&self.find_stored_application(application).await?.client_id);
        let mut tx = Transaction::new(&self.backend.records, self.backend.now());
        loop {
            let application = tx.get(&key).await?.ok_or(AdminRefusal::NoApplication)?;
            tx.delete(&key);
            self.audit.stage(&mut tx, self.application_event(Action::ApplicationRemoved, &application))?;
            if tx.commit().await? {
                return Ok(());
            }
        }
    }

    /// Publishes new signing keys, and returns when they begin to sign: after a day, so that no sign-in fails. With
    /// `drop_old`, they sign at once and all others are withdrawn.
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts.
    pub async fn rotate_signing_keys(&self, drop_old: bool) -> Result<Timestamp> {
        self.require(ManageAccounts)?;
        Ok(self.provider.rotate_keys(drop_old, self.event(Action::SigningKeysRotated)).await?)
    }

    async fn find_application(&self, text: &str) -> Result<Arc<Application>> {
        if let Some(application) = self.provider.registry.find(text).await? {
            return Ok(application);
        }
        let named = self.provider.registry.list().await?.into_iter().find(|it| it.audit_name() == text.to_lowercase());
        Ok(named.ok_or(AdminRefusal::NoApplication)?)
    }

    /// Finds an application that the operator may change.
    async fn find_stored_application(&self, text: &str) -> Result<Arc<Application>> {
        self.require(ManageAccounts)?;
        let application = self.find_application(text).await?;
        if application.source == Source::Store {
            Ok(application)
        } else {
            Err(AdminRefusal::ApplicationReadOnly.into())
        }
    }

    async fn validate_application(&self, client_id: &str, fields: &ApplicationFields) -> Result<ApplicationSettings> {
        let settings = fields.validate().map_err(AdminRefusal::InvalidApplication)?;
        let mut others = self.provider.registry.list().await?;
        others.retain(|other| other.client_id != client_id);
        if others.iter().any(|other| other.audit_name() == settings.name.to_lowercase()) {
            return Err(AdminRefusal::ApplicationNameTaken.into());
        }
        let stored = others.iter().filter(|other| other.source == Source::Store).count();
        if stored < MAX_APPLICATIONS { Ok(settings) } else { Err(AdminRefusal::TooManyApplications.into()) }
    }

    async fn update_application(
        &self,
        client_id: &str,
        action: Action,
        change: impl Fn(&mut Application),
    ) -> Result<Application> {
        let key = tables::application(client_id);
        let mut tx = Transaction::new(&self.backend.records, self.backend.now());
        loop {
            let mut application = tx.get(&key).await?.ok_or(AdminRefusal::NoApplication)?;
            change(&mut application);
            tx.put(&key, &application, None)?;
            self.audit.stage(&mut tx, self.application_event(action, &application))?;
            if tx.commit().await? {
                return Ok(application);
            }
        }
    }

    fn application_event(&self, action: Action, application: &Application) -> AuditEvent {
        AuditEvent { application: Some(application.audit_name()), ..self.event(action) }.detail(&application.client_id)
    }

    /// Returns 256 random bits in letters and digits, which every client sends unchanged.
    fn new_secret(&self) -> Secret<String> {
        let bytes = Secret::new([(); 2].map(|()| self.backend.entropy.id::<[u8; 16]>()).concat());
        Secret::new(HEXLOWER.encode(bytes.expose()))
    }

    fn credentials(&self, application: Application, client_secret: Option<Secret<String>>) -> ApplicationCredentials {
        ApplicationCredentials {
            issuer: self.provider.issuer().to_owned(),
            client_id: application.client_id,
            client_secret,
        }
    }
}
