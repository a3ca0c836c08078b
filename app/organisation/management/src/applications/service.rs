//! Registering, changing and inspecting applications.

use std::sync::Arc;

use crate::error::{ManagementRefusal, Result};
use data_encoding::{BASE32_NOPAD, HEXLOWER};
use itertools::Itertools;
use postern_applications::{
    AccessVerdict, Application, ApplicationFields, Catalog, Connection, Groups, IconImage, InvalidField, SecretHash,
    Source, changed_values, is_local_url, tables,
};
use postern_core::engine::Transaction;
use postern_core::model::Permission::{ManageApplications, ReadAccounts};
use postern_core::model::{GroupId, GroupName, Secret, Timestamp};
use postern_core::rules::limits::MAX_APPLICATIONS;
use postern_identity::audit::{Action, AuditEvent, AuditValue, detail};
use postern_sso::oidc::{Claims, Provider};
use serde_json::json;

use super::administrators::ApplicationAdmins;
use super::named_accounts::{Addresses, load_named_account_addresses, named_addresses, resolve_addresses};
use super::views::{ApplicationChange, ApplicationCredentials, ApplicationDetails, ApplicationView, ConnectionKind};
use crate::management::Management;
use crate::recipes::{Recipe, RegisteredClient, apply_recipe};
use postern_admin::AccountRef;
use postern_admin::Admin;
use postern_admin::AdminRefusal;
use postern_admin::Field;
use postern_admin::digest::plan_digest;

/// Registers, changes and shows applications.
#[derive(Clone)]
pub struct ApplicationService {
    pub(super) admin: Admin,
    pub(super) management: Management,
}

impl Management {
    /// Returns the use cases for applications.
    pub fn applications(&self) -> ApplicationService {
        ApplicationService { admin: self.admin.clone(), management: self.clone() }
    }
}

impl ApplicationService {
    /// Returns all applications, ordered by name.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts.
    pub async fn list(&self) -> Result<Vec<ApplicationView>> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.refresh().await?;
        let applications: Vec<&Application> = catalog.applications().collect();
        let ids: Vec<&str> = applications.iter().map(|application| application.id.as_str()).collect();
        let last_requests = self.admin.monitor.last_requests(&ids).await?;
        let addresses = load_named_account_addresses(&self.admin.repository, &applications).await?;

        let rows = applications.into_iter().zip(last_requests);
        Ok(rows.map(|(application, last_request)| self.view(&catalog, application, last_request, &addresses)).collect())
    }

    /// Returns an application and its recent refusals. In this and the following methods, `application` is an id or a
    /// name.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts, or there is no such application.
    pub async fn get(&self, application: &str) -> Result<ApplicationDetails> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.refresh().await?;
        let application = catalog.find(application).ok_or(ManagementRefusal::NoApplication)?;
        let refusals = self.admin.monitor.refusals(&application.id).await?.into_iter().map(Into::into).collect();
        Ok(ApplicationDetails { application: self.load_view(&catalog, application).await?, refusals })
    }

    /// Returns whether an account can use an application, and the claims that the application would receive about the
    /// account if it requested all scopes. The claims are empty unless the application uses OpenID Connect.
    ///
    /// # Errors
    /// Fails if the admin may not read accounts, or there is no such application or account.
    pub async fn preview_claims(&self, application: &str, account: AccountRef<'_>) -> Result<(AccessVerdict, Claims)> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.refresh().await?;
        let application = catalog.find(application).ok_or(ManagementRefusal::NoApplication)?;
        let found = self.admin.targets().find_account(account).await?;
        let verdict =
            self.admin.targets().principal(&found, &catalog)?.explain_application(application, self.admin.now());
        let claims = match application.connection {
            Connection::OpenId(_) => Provider::preview_claims(found.id, &found.user, &catalog, &application.id)?,
            Connection::ReverseProxy(_) | Connection::Radius(_) | Connection::SharedAccount(_) => Claims::default(),
        };
        Ok((verdict, claims))
    }

    /// Registers an application under a new id. If `fields` names a recipe, the recipe supplies the settings that
    /// `fields` leaves out.
    ///
    /// # Errors
    /// Fails if the admin may not manage applications, a field is invalid, a group or an address is unknown, or the
    /// name or a host is not available.
    pub async fn register(&self, fields: &ApplicationFields) -> Result<ApplicationCredentials> {
        self.register_with(fields, None).await
    }

    /// Registers an application like [`Self::register`]. In the same commit, admits the `administrators` and gives them
    /// the admin role that the application's recipe names.
    ///
    /// # Errors
    /// Also fails with `NoAdminRole` if there is no recipe with an admin role. If `administrators` is an account, also
    /// fails in the same cases as [`add_member`](crate::GroupService::add_member).
    pub async fn register_with(
        &self,
        fields: &ApplicationFields,
        administrators: Option<&ApplicationAdmins>,
    ) -> Result<ApplicationCredentials> {
        self.admin.require(ManageApplications)?;
        let fields = resolve_addresses(&self.admin.repository, fields, self.admin.now()).await?;
        let fields = apply_recipe(fields, &self.admin.backend.settings.name, self.admin.is_command_line())
            .map_err(ManagementRefusal::InvalidApplication)?;
        let id = HEXLOWER.encode(&self.admin.backend.entropy.id::<[u8; 16]>());
        let secret = if fields.radius_clients.is_some() {
            Some(self.new_shared_secret())
        } else {
            (fields.hosts.is_none() && fields.totp_secret.is_none() && fields.public != Some(true))
                .then(|| self.new_client_secret())
        };

        self.admin
            .transact(async |tx| {
                let catalog = self.admin.registry.read(tx).await?;
                if catalog.applications().filter(|other| other.source == Source::Store).count() >= MAX_APPLICATIONS {
                    return Err(ManagementRefusal::TooManyApplications.into());
                }

                let mut fields = fields.clone();
                let (admin_group, groups) = match administrators {
                    Some(chosen) => {
                        let (group, all) =
                            Box::pin(chosen.stage(tx, &self.management.groups(), &catalog, &mut fields)).await?;
                        (Some(group), all)
                    }
                    None => (None, Arc::clone(catalog.groups())),
                };

                let application =
                    fields.create(id.clone(), Source::Store, secret.as_ref().map(|it| it.expose().as_str()));
                let application = application.map_err(ManagementRefusal::InvalidApplication)?;
                let mut stored = self.check_application(&catalog, &groups, &application, None)?;
                stored.secret_entered_by = application.shared_account().and(self.admin.actor().id);
                let need_passkey = self.need_passkey(&application, &groups).await?;

                let mut event = self.application_event(Action::ApplicationRegistered, &application);
                event.values = changed_values(None, Some(&application));
                self.stage_application(tx, &stored, event).await?;

                let credentials = self.credentials(&catalog, &application, secret.clone());
                Ok(ApplicationCredentials { need_passkey, admin_group, ..credentials })
            })
            .await
    }

    /// Returns what [`Self::change`] would do, without changing anything.
    ///
    /// # Errors
    /// Fails in the same cases as `change`, except that the admin only needs permission to read accounts.
    pub async fn preview_change(&self, application: &str, fields: &ApplicationFields) -> Result<ApplicationChange> {
        self.admin.require(ReadAccounts)?;
        let catalog = self.admin.registry.refresh().await?;
        let current = find_stored(&catalog, application)?;
        let fields = resolve_addresses(&self.admin.repository, fields, self.admin.now()).await?;
        let zone = &self.admin.backend.settings.time_zone;
        let changed = fields.change(current, self.admin.now(), zone).map_err(ManagementRefusal::InvalidApplication)?;
        self.check_application(&catalog, catalog.groups(), &changed, Some(current))?;
        self.describe_change(&catalog, current, &changed).await
    }

    /// Changes the settings that are present in `fields`, and keeps the others. Existing sessions and tokens are
    /// checked against the new settings the next time they are used.
    ///
    /// # Errors
    /// Fails as [`Self::register`] does, or if the application is not in the store.
    pub async fn change(&self, application: &str, fields: &ApplicationFields) -> Result<ApplicationChange> {
        self.commit_change(application, None, None, fields).await
    }

    /// Changes an application like [`Self::change`], but only if its settings still have this
    /// [version](ApplicationFields::version). A form passes the version that it showed, so that saving it cannot undo
    /// somebody else's later change.
    ///
    /// # Errors
    /// Also fails with `ApplicationChanged` if the settings have a different version.
    pub async fn change_version(
        &self,
        application: &str,
        version: &str,
        fields: &ApplicationFields,
    ) -> Result<ApplicationChange> {
        self.commit_change(application, Some(version), None, fields).await
    }

    /// Changes an application like [`Self::change_version`]. If `digest` is given, it must match the change's
    /// [digest](ApplicationChange::digest), which shows that the change is the one that was previewed.
    ///
    /// # Errors
    /// Also fails with `ChangedSincePreview` if the change would admit different groups or accounts from those in the
    /// preview.
    pub(super) async fn commit_change(
        &self,
        application: &str,
        version: Option<&str>,
        digest: Option<&str>,
        fields: &ApplicationFields,
    ) -> Result<ApplicationChange> {
        self.admin.require(ManageApplications)?;

        self.admin
            .transact(async |tx| {
                let catalog = self.admin.registry.read(tx).await?;
                let current = find_stored(&catalog, application)?;
                if version.is_some_and(|shown| shown != ApplicationFields::from(current).version()) {
                    return Err(ManagementRefusal::ApplicationChanged.into());
                }

                let fields = resolve_addresses(&self.admin.repository, fields, self.admin.now()).await?;
                let zone = &self.admin.backend.settings.time_zone;
                let changed = fields.change(current, tx.now, zone).map_err(ManagementRefusal::InvalidApplication)?;
                let mut stored = self.check_application(&catalog, catalog.groups(), &changed, Some(current))?;
                if changed.shared_account() != current.shared_account() {
                    stored.secret_entered_by = self.admin.actor().id;
                }

                let change =
                    ApplicationChange { saved: true, ..self.describe_change(&catalog, current, &changed).await? };
                if digest.is_some_and(|shown| shown != change.digest) {
                    return Err(AdminRefusal::ChangedSincePreview.into());
                }
                if changed == *current {
                    return tx.rollback_with(change);
                }

                let mut event = self.application_event(Action::ApplicationChanged, &changed);
                event.values = changed_values(Some(current), Some(&changed));
                self.stage_application(tx, &stored, event.detail(changed_settings(current, &changed))).await?;
                Ok(change)
            })
            .await
    }

    /// Sets the icon of an application, or removes it.
    ///
    /// # Errors
    /// Fails if the admin may not manage applications, the file cannot be an icon, or the application is not in the
    /// store.
    pub async fn set_icon(&self, application: &str, file: Option<Vec<u8>>) -> Result<()> {
        self.admin.require(ManageApplications)?;
        let image = file.map(IconImage::new).transpose().map_err(ManagementRefusal::InvalidIcon)?;
        let icon_id = image.is_some().then(|| HEXLOWER.encode(&self.admin.backend.entropy.id::<[u8; 16]>()));

        self.admin
            .transact(async |tx| {
                let catalog = self.admin.registry.read(tx).await?;
                let current = find_stored(&catalog, application)?;
                if current.icon_id == icon_id {
                    return tx.rollback_with(());
                }

                let key = tables::icon(&current.id);
                match &image {
                    Some(image) => tx.put(&key, image, None)?,
                    None => tx.delete(&key),
                }

                let changed = Application { icon_id: icon_id.clone(), ..current.clone() };
                let mut event = self.application_event(Action::ApplicationChanged, &changed).detail("icon");
                event.values = vec![AuditValue::change("icon", current.icon_id.as_deref(), icon_id.as_deref())];
                self.stage_application(tx, &with_group_ids(catalog.groups(), &changed)?, event).await?;
                Ok(())
            })
            .await
    }

    /// Gives an application a new secret. The previous one works until 7 days after the first use of the new one, or
    /// until it is [removed](Self::remove_previous_secret).
    ///
    /// # Errors
    /// Fails if the admin may not manage applications, or the application is not in the store, has no secret, or
    /// still has a previous one.
    pub async fn replace_secret(&self, application: &str) -> Result<ApplicationCredentials> {
        let replace = |application: &mut Application| match &mut application.connection {
            Connection::OpenId(openid) if !openid.is_public() && openid.previous_secret.is_none() => {
                let secret = self.new_client_secret();
                openid.previous_secret = openid.secret.replace(SecretHash::of(secret.expose()));
                Ok(secret)
            }
            Connection::Radius(radius) if radius.previous_secret.is_none() => {
                let secret = self.new_shared_secret();
                radius.previous_secret = Some(std::mem::replace(&mut radius.secret, secret.clone()));
                Ok(secret)
            }
            _ => Err(ManagementRefusal::PreviousSecretExists),
        };

        let (changed, secret) = self.change_secrets(application, Action::ApplicationSecretReplaced, replace).await?;
        Ok(self.credentials(&self.admin.registry.last_known(), &changed, Some(secret)))
    }

    /// Removes an application's previous secret, so that only the current secret works.
    ///
    /// # Errors
    /// Fails if the admin may not manage applications, or the application is not in the store or has no such secret.
    pub async fn remove_previous_secret(&self, application: &str) -> Result<()> {
        let remove = |application: &mut Application| {
            let removed = application.has_previous_secret().then(|| application.remove_previous_secret());
            removed.ok_or(ManagementRefusal::NoPreviousSecret)
        };
        self.change_secrets(application, Action::ApplicationSecretRemoved, remove).await.map(drop)
    }

    async fn change_secrets<T: Send>(
        &self,
        application: &str,
        action: Action,
        change: impl Fn(&mut Application) -> Result<T, ManagementRefusal> + Sync,
    ) -> Result<(Application, T)> {
        self.admin.require(ManageApplications)?;

        self.admin
            .transact(async |tx| {
                let catalog = self.admin.registry.read(tx).await?;
                let mut changed = find_stored(&catalog, application)?.clone();
                if !changed.connection.has_secret() {
                    return Err(ManagementRefusal::NoSecret.into());
                }
                let outcome = change(&mut changed)?;
                let event = self.application_event(action, &changed);
                self.stage_application(tx, &with_group_ids(catalog.groups(), &changed)?, event).await?;
                Ok((changed, outcome))
            })
            .await
    }

    /// Removes an application. Its OpenID Connect tokens stop working, and its rules no longer apply to its hosts.
    ///
    /// # Errors
    /// Fails if the admin may not manage applications, or the application is not in the store.
    pub async fn remove(&self, application: &str) -> Result<()> {
        self.admin.require(ManageApplications)?;

        self.admin
            .transact(async |tx| {
                self.admin.authorise_again(tx).await?;
                let catalog = self.admin.registry.read(tx).await?;
                let application = find_stored(&catalog, application)?;
                self.admin.registry.delete_application(tx, &application.id)?;
                let mut event = self.application_event(Action::ApplicationRemoved, application);
                event.values = changed_values(Some(application), None);
                self.admin.audit_log.stage(tx, event)?;
                Ok(())
            })
            .await
    }

    /// Publishes new signing keys, and returns the time from which they are used. Normally that is a day later, so that
    /// applications can fetch the keys first and no sign-in fails. With `drop_old`, the new keys are used at once and
    /// all older keys are withdrawn.
    ///
    /// # Errors
    /// Fails if the admin may not manage applications.
    pub async fn rotate_signing_keys(&self, drop_old: bool) -> Result<Timestamp> {
        self.admin.require(ManageApplications)?;
        self.admin.require_assertion_if_needed()?;
        Ok(self.management.provider.rotate_keys(drop_old, self.admin.event(Action::SigningKeysRotated)).await?)
    }

    /// Checks an application against the other applications, the groups and the configuration, and returns it in the
    /// form that is stored.
    ///
    /// Values that are unchanged from `current` are not checked again. Otherwise a conflict that a new configuration
    /// file has introduced would block unrelated changes to the application.
    fn check_application(
        &self,
        catalog: &Catalog,
        groups: &Groups,
        application: &Application,
        current: Option<&Application>,
    ) -> Result<Application<GroupId>, ManagementRefusal> {
        let name = application.audit_name();
        let keeps_name = current.is_some_and(|current| current.audit_name() == name);
        if !keeps_name && catalog.applications().any(|other| other.audit_name() == name) {
            return Err(ManagementRefusal::ApplicationNameTaken);
        }

        let known_problems = current.map_or_default(|current| catalog.host_problems(current));
        if let Some((host, problem)) =
            catalog.host_problems(application).into_iter().find(|it| !known_problems.contains(it))
        {
            return Err(ManagementRefusal::InvalidHost { host, problem });
        }

        let was_contested = current.and_then(|current| catalog.contested_radius_client(current));
        if let Some((client, name)) =
            catalog.contested_radius_client(application).filter(|it| Some(it) != was_contested.as_ref())
        {
            return Err(ManagementRefusal::RadiusClientTaken { client, name });
        }

        if current.is_none()
            && application.proxy().is_some()
            && !self.admin.backend.settings.origin.starts_with("https:")
        {
            return Err(ManagementRefusal::ForwardAuthNeedsHttps);
        }
        // Only the command line may set a local back-channel logout URI. Otherwise an admin could make the portal send
        // POST requests to a service that trusts connections from this machine.
        let new_uri = logout_uri(application).filter(|uri| Some(*uri) != current.and_then(logout_uri));
        if new_uri.is_some_and(is_local_url) && !self.admin.is_command_line() {
            return Err(ManagementRefusal::InvalidApplication(InvalidField::LocalBackchannelLogoutUri));
        }

        with_group_ids(groups, application)
    }

    async fn stage_application(
        &self,
        tx: &mut Transaction<'_>,
        application: &Application<GroupId>,
        event: AuditEvent,
    ) -> Result<()> {
        self.admin.authorise_again(tx).await?;
        self.admin.registry.put_application(tx, application)?;
        Ok(self.admin.audit_log.stage(tx, event)?)
    }

    async fn describe_change(
        &self,
        catalog: &Catalog,
        current: &Application,
        changed: &Application,
    ) -> Result<ApplicationChange> {
        let impact = self.impact(current, changed, catalog.groups()).await?;
        let application = self.load_view(catalog, changed).await?;
        let admitted = json!([application.settings.who, application.settings.paths]);
        let digest = plan_digest(&admitted, changed.groups(), catalog.groups());
        Ok(ApplicationChange { application, impact, saved: false, digest })
    }

    async fn load_view(&self, catalog: &Catalog, application: &Application) -> Result<ApplicationView> {
        let last_request = self.admin.monitor.last_requests(&[&application.id]).await?.pop().flatten();
        let addresses = load_named_account_addresses(&self.admin.repository, &[application]).await?;
        Ok(self.view(catalog, application, last_request, &addresses))
    }

    fn view(
        &self,
        catalog: &Catalog,
        application: &Application,
        last_request: Option<Timestamp>,
        addresses: &Addresses,
    ) -> ApplicationView {
        ApplicationView {
            id: application.id.clone(),
            name: application.name.clone(),
            client_id: application.openid().map(|_| application.id.clone()),
            connection: match application.connection {
                Connection::OpenId(_) => ConnectionKind::OpenId,
                Connection::ReverseProxy(_) => ConnectionKind::ReverseProxy,
                Connection::Radius(_) => ConnectionKind::Radius,
                Connection::SharedAccount(_) => ConnectionKind::SharedAccount,
            },
            source: application.source,
            level: application.requirement.level,
            last_request_at: last_request.map(Timestamp::rfc3339),
            warnings: catalog.warnings(application, &self.admin.backend.settings),
            settings: application.into(),
            addresses: named_addresses(application, addresses),
        }
    }

    fn application_event(&self, action: Action, application: &Application) -> AuditEvent {
        self.admin.event(action).application(application.audited()).detail(&application.id)
    }

    /// Returns a new client secret: 256 random bits in hexadecimal. It has only letters and digits, so that no client
    /// escapes or alters it.
    fn new_client_secret(&self) -> Secret<String> {
        let bytes = Secret::new([(); 2].map(|()| self.admin.backend.entropy.id::<[u8; 16]>()).concat());
        Secret::new(HEXLOWER.encode(bytes.expose()))
    }

    /// Returns a new RADIUS shared secret: 160 random bits as 32 letters and digits. Some RADIUS clients do not accept
    /// a longer secret.
    fn new_shared_secret(&self) -> Secret<String> {
        let mut bytes = zeroize::Zeroizing::new([0; 20]);
        self.admin.backend.entropy.fill(&mut *bytes);
        Secret::new(BASE32_NOPAD.encode(&*bytes))
    }

    fn credentials(
        &self,
        catalog: &Catalog,
        application: &Application,
        secret: Option<Secret<String>>,
    ) -> ApplicationCredentials {
        let (client_secret, secret) = if application.radius().is_some() { (None, secret) } else { (secret, None) };
        let client = RegisteredClient {
            issuer: self.management.provider.issuer(),
            id: &application.id,
            secret: client_secret.as_ref(),
        };
        let choice = application.openid().and_then(|openid| openid.recipe.as_ref());
        let recipe = choice.and_then(|choice| Recipe::find(&choice.id));
        let setup =
            recipe.and_then(|recipe| recipe.setup(&application.into(), &self.admin.backend.settings.name, client));

        ApplicationCredentials {
            id: application.id.clone(),
            issuer: application.openid().map(|_| self.management.provider.issuer().to_owned()),
            client_id: application.openid().map(|_| application.id.clone()),
            client_secret,
            secret,
            need_passkey: None,
            admin_group: None,
            setup,
            warnings: catalog.warnings(application, &self.admin.backend.settings),
        }
    }
}

fn logout_uri(application: &Application) -> Option<&str> {
    application.openid()?.backchannel_logout_uri.as_deref()
}

fn find_stored<'c>(catalog: &'c Catalog, text: &str) -> Result<&'c Application, ManagementRefusal> {
    let application = catalog.find(text).ok_or(ManagementRefusal::NoApplication)?;
    if application.source == Source::Store { Ok(application) } else { Err(ManagementRefusal::ApplicationReadOnly) }
}

fn with_group_ids(groups: &Groups, application: &Application) -> Result<Application<GroupId>, ManagementRefusal> {
    let id = |name: &GroupName| groups.find(name).map(|group| group.id);
    match application.groups().into_iter().find(|name| id(name).is_none()) {
        Some(name) => {
            let field = if application.admits_group(&name) {
                Field::Who
            } else if application.sent_groups.groups().contains(&name) {
                Field::SendGroups
            } else {
                Field::Claims
            };
            Err(AdminRefusal::UnknownGroup { field, name }.into())
        }
        None => Ok(application.map_groups(&id)),
    }
}

/// Returns the names of the settings that differ, for the process log. Only the level is logged with its value, because
/// other settings can contain email addresses.
fn changed_settings(before: &Application, after: &Application) -> String {
    let secret = (before.shared_account() != after.shared_account()).then(|| "totp_secret".to_owned());
    let before = json!(ApplicationFields::from(before));
    let settings = ApplicationFields::from(after);
    let after = json!(settings);
    let changed = after.as_object().into_iter().flatten().filter(|(name, value)| before[name] != **value);
    let names = changed.map(|(name, _)| match settings.level {
        Some(level) if name == "level" => detail::new_level(level),
        _ => name.clone(),
    });
    names.chain(secret).join(", ")
}
