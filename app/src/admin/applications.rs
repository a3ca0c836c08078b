//! Registering, changing and inspecting applications.

use data_encoding::{BASE32_NOPAD, HEXLOWER};
use postern_core::engine::Transaction;
use postern_core::model::Permission::{ManageAccounts, ReadAccounts};
use postern_core::model::{GroupId, GroupName, Secret, Timestamp};
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use super::digest::plan_digest;
use super::error::{AdminRefusal, MAX_APPLICATIONS, Result};
use super::impact::Impact;
use super::service::{AccountRef, AdminService};
use crate::applications::{
    AccessVerdict, Application, ApplicationFields, Catalog, Connection, RefusedRequest, SecretHash, Source,
    UpcomingLevel, Warning,
};
use crate::audit::{Action, AuditEvent, detail};
use crate::oidc::{Claims, Provider};

/// How an application asks Postern about a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub enum ConnectionKind {
    #[serde(rename = "openid-connect")]
    OpenId,
    #[serde(rename = "reverse-proxy")]
    ReverseProxy,
    #[serde(rename = "radius")]
    Radius,
}

/// An application, without its secret.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Application)]
pub struct ApplicationView {
    /// The id, which never changes.
    pub id: String,
    /// The name.
    pub name: String,
    /// The client id. Null unless the application uses OpenID Connect.
    pub client_id: Option<String>,
    pub connection: ConnectionKind,
    pub source: Source,
    /// The level that applies now. It is below that of the settings until their `level_from`.
    pub level: u8,
    /// When the application last reached Postern. A request to another instance shows within a minute.
    pub last_request_at: Option<String>,
    /// What may not be meant. Each has a `warning`, such as `admits-strangers` or `unknown-group`.
    #[schema(value_type = Vec<Object>)]
    pub warnings: Vec<Warning>,
    pub settings: ApplicationFields,
}

impl ApplicationView {
    /// Returns the stricter level that has been announced.
    pub fn upcoming_level(&self) -> Option<UpcomingLevel> {
        let from = Timestamp::parse_day_or_time(self.settings.level_from.as_deref()?).ok()?;
        Some(UpcomingLevel { level: self.settings.level?, from })
    }
}

/// An application, and its last refusals.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ApplicationDetails {
    #[serde(flatten)]
    pub application: ApplicationView,
    /// The last refusals within 30 days, newest first. Repetitions within 10 minutes are left out.
    pub refusals: Vec<RefusalView>,
}

/// A refused request, or a back-channel logout that failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = Refusal)]
pub struct RefusalView {
    /// When it happened.
    pub at: String,
    /// The user name of the account. Null if the request itself was at fault.
    pub account: Option<String>,
    /// The reason, such as `not_allowed` or `level_too_low`, or OAuth's error code.
    pub error: String,
    /// The reason in English.
    pub description: String,
    /// The level that was needed, if the reason is `level_too_low`.
    pub level: Option<u8>,
    /// What was refused, such as a path or a redirect URI. Anybody may have sent it.
    pub value: Option<String>,
}

impl From<RefusedRequest> for RefusalView {
    fn from(RefusedRequest { at, account, error, description, level, value }: RefusedRequest) -> Self {
        Self { at: at.rfc3339(), account, error, description, level, value }
    }
}

/// A change to an application, which was made or only previewed.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ApplicationChange {
    pub application: ApplicationView,
    pub impact: Impact,
    /// Whether the change was made.
    pub saved: bool,
    /// Identifies whom the changed application admits, for [`AdminService::change_application_as_previewed`].
    #[serde(skip)]
    pub digest: String,
}

/// What a new application is configured with.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct ApplicationCredentials {
    /// The id of the application.
    pub id: String,
    /// The issuer. Null unless the application uses OpenID Connect.
    pub issuer: Option<String>,
    /// The client id. Null unless the application uses OpenID Connect.
    pub client_id: Option<String>,
    /// The secret of a confidential client. It is not shown again.
    #[schema(value_type = Option<String>)]
    pub client_secret: Option<Secret<String>>,
    /// The shared secret of RADIUS. It is not shown again.
    #[schema(value_type = Option<String>)]
    pub secret: Option<Secret<String>>,
    /// What may not be meant. Each has a `warning`.
    #[schema(value_type = Vec<Object>)]
    pub warnings: Vec<Warning>,
}

impl AdminService {
    /// Returns all applications, ordered by name.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts.
    pub async fn applications(&self) -> Result<Vec<ApplicationView>> {
        self.require(ReadAccounts)?;
        let catalog = self.registry.refresh().await?;
        let ids: Vec<&str> = catalog.applications().map(|application| application.id.as_str()).collect();
        let last_requests = self.monitor.last_requests(&ids).await?;
        Ok(catalog.applications().zip(last_requests).map(|(it, at)| self.view(&catalog, it, at)).collect())
    }

    /// Returns an application. Here and below, `application` is an id or a name.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts, or there is no such application.
    pub async fn application(&self, application: &str) -> Result<ApplicationDetails> {
        self.require(ReadAccounts)?;
        let catalog = self.registry.refresh().await?;
        let application = catalog.find(application).ok_or(AdminRefusal::NoApplication)?;
        let refusals = self.monitor.refusals(&application.id).await?.into_iter().map(Into::into).collect();
        Ok(ApplicationDetails { application: self.load_view(&catalog, application).await?, refusals })
    }

    /// Returns whether an account can use an application, and the claims about it with all scopes. There are none unless
    /// the application uses OpenID Connect.
    ///
    /// # Errors
    /// Fails if the operator may not read accounts, or there is no such application or account.
    pub async fn preview_claims(&self, application: &str, account: AccountRef<'_>) -> Result<(AccessVerdict, Claims)> {
        self.require(ReadAccounts)?;
        let catalog = self.registry.refresh().await?;
        let application = catalog.find(application).ok_or(AdminRefusal::NoApplication)?;
        let found = self.find_account(account).await?;
        let verdict = self.principal(&found.user, &catalog)?.explain_application(application, self.backend.now());
        let claims = match application.connection {
            Connection::OpenId(_) => Provider::preview_claims(found.id, &found.user, catalog.groups())?,
            Connection::ReverseProxy(_) | Connection::Radius(_) => Claims::default(),
        };
        Ok((verdict, claims))
    }

    /// Registers an application under a new id.
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts, a field is invalid, a group is unknown, or the name or a host is
    /// not available.
    pub async fn register_application(&self, fields: &ApplicationFields) -> Result<ApplicationCredentials> {
        self.require(ManageAccounts)?;
        let id = HEXLOWER.encode(&self.backend.entropy.id::<[u8; 16]>());
        let secret = if fields.radius_clients.is_some() {
            Some(self.new_shared_secret())
        } else {
            (fields.hosts.is_none() && fields.public != Some(true)).then(|| self.new_client_secret())
        };
        let application = fields.create(id, Source::Store, secret.as_ref().map(|it| it.expose().as_str()));
        let application = application.map_err(AdminRefusal::InvalidApplication)?;
        let mut tx = self.backend.begin();
        loop {
            let catalog = self.registry.read(&mut tx).await?;
            if catalog.applications().filter(|other| other.source == Source::Store).count() >= MAX_APPLICATIONS {
                return Err(AdminRefusal::TooManyApplications.into());
            }
            let stored = self.check_application(&catalog, &application, None)?;
            let event = self.application_event(Action::ApplicationRegistered, &application);
            self.stage_application(&mut tx, &stored, event).await?;
            if tx.commit().await?.is_done() {
                return Ok(self.credentials(&catalog, &application, secret));
            }
        }
    }

    /// Says what [`Self::change_application`] would do, and changes nothing.
    ///
    /// # Errors
    /// Fails as that does, except that reading accounts is permission enough.
    pub async fn preview_change(&self, application: &str, fields: &ApplicationFields) -> Result<ApplicationChange> {
        self.require(ReadAccounts)?;
        let catalog = self.registry.refresh().await?;
        let current = find_stored(&catalog, application)?;
        let changed = fields.change(current, self.backend.now()).map_err(AdminRefusal::InvalidApplication)?;
        self.check_application(&catalog, &changed, Some(current))?;
        self.describe_change(&catalog, current, &changed).await
    }

    /// Changes those settings of an application that `fields` gives. They apply to sessions and tokens with their next
    /// use.
    ///
    /// # Errors
    /// Fails as [`Self::register_application`] does, or if the application is not in the store.
    pub async fn change_application(&self, application: &str, fields: &ApplicationFields) -> Result<ApplicationChange> {
        self.commit_change(application, None, None, fields).await
    }

    /// Like [`Self::change_application`], for a form that has shown this [version](ApplicationFields::version) of the
    /// settings, and would undo a later one.
    ///
    /// # Errors
    /// Also `ApplicationChangedMeanwhile`, if the settings have another version.
    pub async fn change_application_version(
        &self,
        application: &str,
        version: &str,
        fields: &ApplicationFields,
    ) -> Result<ApplicationChange> {
        self.commit_change(application, Some(version), None, fields).await
    }

    /// Like [`Self::change_application_version`], after a preview that had this [digest](ApplicationChange::digest).
    ///
    /// # Errors
    /// Also `ChangedSincePreview`, if the change would admit other groups or addresses than in the preview.
    pub async fn change_application_as_previewed(
        &self,
        application: &str,
        version: &str,
        digest: &str,
        fields: &ApplicationFields,
    ) -> Result<ApplicationChange> {
        self.commit_change(application, Some(version), Some(digest), fields).await
    }

    async fn commit_change(
        &self,
        application: &str,
        version: Option<&str>,
        digest: Option<&str>,
        fields: &ApplicationFields,
    ) -> Result<ApplicationChange> {
        self.require(ManageAccounts)?;
        let mut tx = self.backend.begin();
        loop {
            let catalog = self.registry.read(&mut tx).await?;
            let current = find_stored(&catalog, application)?;
            if version.is_some_and(|shown| shown != ApplicationFields::from(current).version()) {
                return Err(AdminRefusal::ApplicationChangedMeanwhile.into());
            }
            let changed = fields.change(current, tx.now).map_err(AdminRefusal::InvalidApplication)?;
            let stored = self.check_application(&catalog, &changed, Some(current))?;
            let change = ApplicationChange { saved: true, ..self.describe_change(&catalog, current, &changed).await? };
            if digest.is_some_and(|shown| shown != change.digest) {
                return Err(AdminRefusal::ChangedSincePreview.into());
            }
            if changed == *current {
                return Ok(change);
            }
            let event = self.application_event(Action::ApplicationChanged, &changed);
            self.stage_application(&mut tx, &stored, event.detail(changed_settings(current, &changed))).await?;
            if tx.commit().await?.is_done() {
                return Ok(change);
            }
        }
    }

    /// Gives an application a new secret. The previous one works until it is [removed](Self::remove_previous_secret).
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts, or the application is not in the store, has no secret, or still
    /// has a previous one.
    pub async fn replace_application_secret(&self, application: &str) -> Result<ApplicationCredentials> {
        let replace = |connection: &mut Connection| match connection {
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
            _ => Err(AdminRefusal::PreviousSecretExists),
        };
        let (changed, secret) = self.change_secrets(application, Action::ApplicationSecretReplaced, replace).await?;
        Ok(self.credentials(&self.registry.last_known(), &changed, Some(secret)))
    }

    /// Ends the secret that an application had before its current one.
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts, or the application is not in the store or has no such secret.
    pub async fn remove_previous_secret(&self, application: &str) -> Result<()> {
        let remove = |connection: &mut Connection| {
            let removed = match connection {
                Connection::OpenId(openid) => openid.previous_secret.take().map(drop),
                Connection::Radius(radius) => radius.previous_secret.take().map(drop),
                Connection::ReverseProxy(_) => None,
            };
            removed.ok_or(AdminRefusal::NoPreviousSecret)
        };
        self.change_secrets(application, Action::ApplicationSecretRemoved, remove).await.map(drop)
    }

    async fn change_secrets<T>(
        &self,
        application: &str,
        action: Action,
        change: impl Fn(&mut Connection) -> Result<T, AdminRefusal>,
    ) -> Result<(Application, T)> {
        self.require(ManageAccounts)?;
        let mut tx = self.backend.begin();
        loop {
            let catalog = self.registry.read(&mut tx).await?;
            let mut changed = find_stored(&catalog, application)?.clone();
            if !changed.connection.has_secret() {
                return Err(AdminRefusal::NoSecret.into());
            }
            let outcome = change(&mut changed.connection)?;
            let event = self.application_event(action, &changed);
            self.stage_application(&mut tx, &with_group_ids(&catalog, &changed)?, event).await?;
            if tx.commit().await?.is_done() {
                return Ok((changed, outcome));
            }
        }
    }

    /// Removes an application. Its OpenID Connect tokens end, and no rule of its own covers its hosts any more.
    ///
    /// # Errors
    /// Fails if the operator may not manage accounts, or the application is not in the store.
    pub async fn remove_application(&self, application: &str) -> Result<()> {
        self.require(ManageAccounts)?;
        let mut tx = self.backend.begin();
        loop {
            self.authorise_again(&mut tx).await?;
            let catalog = self.registry.read(&mut tx).await?;
            let application = find_stored(&catalog, application)?;
            self.registry.delete_application(&mut tx, &application.id)?;
            self.audit.stage(&mut tx, self.application_event(Action::ApplicationRemoved, application))?;
            if tx.commit().await?.is_done() {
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

    /// Checks an application against the others, the groups and the configuration, and returns its stored form. What it
    /// keeps of `current` is not checked again, so that a new file never stands in the way of another change.
    fn check_application(
        &self,
        catalog: &Catalog,
        application: &Application,
        current: Option<&Application>,
    ) -> Result<Application<GroupId>, AdminRefusal> {
        let name = application.audit_name();
        let keeps_name = current.is_some_and(|current| current.audit_name() == name);
        if !keeps_name && catalog.applications().any(|other| other.audit_name() == name) {
            return Err(AdminRefusal::ApplicationNameTaken);
        }
        let known_problems = current.map(|current| catalog.host_problems(current)).unwrap_or_default();
        if let Some((host, problem)) =
            catalog.host_problems(application).into_iter().find(|it| !known_problems.contains(it))
        {
            return Err(AdminRefusal::InvalidHost { host, problem });
        }
        let was_contested = current.and_then(|current| catalog.contested_radius_client(current));
        if let Some((client, name)) =
            catalog.contested_radius_client(application).filter(|it| Some(it) != was_contested.as_ref())
        {
            return Err(AdminRefusal::RadiusClientTaken { client, name });
        }
        if current.is_none() && application.proxy().is_some() && !self.backend.settings.origin.starts_with("https:") {
            return Err(AdminRefusal::GateNeedsHttps);
        }
        with_group_ids(catalog, application)
    }

    async fn stage_application(
        &self,
        tx: &mut Transaction<'_>,
        application: &Application<GroupId>,
        event: AuditEvent,
    ) -> Result<()> {
        self.authorise_again(tx).await?;
        self.registry.put_application(tx, application)?;
        Ok(self.audit.stage(tx, event)?)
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
        let last_request = self.monitor.last_requests(&[&application.id]).await?.pop().flatten();
        Ok(self.view(catalog, application, last_request))
    }

    fn view(&self, catalog: &Catalog, application: &Application, last_request: Option<Timestamp>) -> ApplicationView {
        ApplicationView {
            id: application.id.clone(),
            name: application.name.clone(),
            client_id: application.openid().map(|_| application.id.clone()),
            connection: match application.connection {
                Connection::OpenId(_) => ConnectionKind::OpenId,
                Connection::ReverseProxy(_) => ConnectionKind::ReverseProxy,
                Connection::Radius(_) => ConnectionKind::Radius,
            },
            source: application.source,
            level: application.requirement.level,
            last_request_at: last_request.map(Timestamp::rfc3339),
            warnings: catalog.warnings(application, &self.backend.settings),
            settings: application.into(),
        }
    }

    fn application_event(&self, action: Action, application: &Application) -> AuditEvent {
        self.event(action).application(application.audited()).detail(&application.id)
    }

    /// Returns 256 random bits in letters and digits, which every client sends unchanged.
    fn new_client_secret(&self) -> Secret<String> {
        let bytes = Secret::new([(); 2].map(|()| self.backend.entropy.id::<[u8; 16]>()).concat());
        Secret::new(HEXLOWER.encode(bytes.expose()))
    }

    /// Returns 160 random bits in 32 letters and digits. Some RADIUS clients take no more characters.
    fn new_shared_secret(&self) -> Secret<String> {
        let mut bytes = zeroize::Zeroizing::new([0; 20]);
        self.backend.entropy.fill(&mut *bytes);
        Secret::new(BASE32_NOPAD.encode(&*bytes))
    }

    fn credentials(
        &self,
        catalog: &Catalog,
        application: &Application,
        secret: Option<Secret<String>>,
    ) -> ApplicationCredentials {
        let (client_secret, secret) = if application.radius().is_some() { (None, secret) } else { (secret, None) };
        ApplicationCredentials {
            id: application.id.clone(),
            issuer: application.openid().map(|_| self.provider.issuer().to_owned()),
            client_id: application.openid().map(|_| application.id.clone()),
            client_secret,
            secret,
            warnings: catalog.warnings(application, &self.backend.settings),
        }
    }
}

fn find_stored<'c>(catalog: &'c Catalog, text: &str) -> Result<&'c Application, AdminRefusal> {
    let application = catalog.find(text).ok_or(AdminRefusal::NoApplication)?;
    if application.source == Source::Store { Ok(application) } else { Err(AdminRefusal::ApplicationReadOnly) }
}

fn with_group_ids(catalog: &Catalog, application: &Application) -> Result<Application<GroupId>, AdminRefusal> {
    let id = |name: &GroupName| catalog.groups().find(name).map(|group| group.id);
    match application.groups().into_iter().find(|name| id(name).is_none()) {
        Some(unknown) => Err(AdminRefusal::UnknownGroup { field: "who".into(), name: unknown }),
        None => Ok(application.map_groups(&id)),
    }
}

/// Names the settings that differ, for the audit log. Only the level comes with its value, because others hold addresses.
fn changed_settings(before: &Application, after: &Application) -> String {
    let before = json!(ApplicationFields::from(before));
    let settings = ApplicationFields::from(after);
    let after = json!(settings);
    let changed = after.as_object().into_iter().flatten().filter(|(name, value)| before[name] != **value);
    let names = changed.map(|(name, _)| match settings.level {
        Some(level) if name == "level" => detail::new_level(level),
        _ => name.clone(),
    });
    names.collect::<Vec<_>>().join(", ")
}
