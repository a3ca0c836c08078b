//! The settings of an application as administrators enter them, and their validation. The admin console, the admin API,
//! the command line and the configuration file all use the same fields.

use std::ops::RangeInclusive;
use std::time::Duration;

use crate::rules::{HostPattern, Member, Method, PathPrefix, Requirement, Rule, Rules};
use data_encoding::BASE64URL_NOPAD;
use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::typed_text::display_name;
use postern_core::model::{Secret, TimeZone, Timestamp};
use postern_core::rules::level::{PASSKEY, SECOND_FACTOR};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use utoipa::ToSchema;

use crate::algorithm::Algorithm;
use crate::application::{Application, Connection, Source, UpcomingLevel};
use crate::custom_claims::CustomClaim;
use crate::invalid_field::InvalidField;
use crate::lists::list;
use crate::openid::{DEFAULT_REFRESH_LIFETIME, OpenIdConnection, SecretHash, is_redirect_uri, is_web_url};
use crate::proxy::{PathAccess, PathRule, ProxyConnection, RemoteUser};
use crate::radius::{GroupAttribute, RADIUS_LEVEL, RadiusConnection, parse_client};
use crate::recipe::RecipeChoice;
use crate::scope::{Scope, Scopes};
use crate::sent_groups::SentGroups;
use postern_identity::accounts::checked_name;
use postern_identity::audit::AuditValue;
use postern_identity::import::{non_blank, quoted};

/// The level that an application requires if its settings give none. Level 2 needs a second factor.
pub const DEFAULT_LEVEL: u8 = 2;
const MAX_DESCRIPTION_CHARS: usize = 200;
/// The maximum number of entries in one `who` list.
pub const MAX_MEMBERS: usize = 50;
/// The maximum number of entries in each of these lists: an application's hosts, its redirect URIs, its post-logout
/// redirect URIs, and the HTTP methods of a path rule.
pub const MAX_ENTRIES: usize = 10;
const MAX_RADIUS_CLIENTS: usize = 50;
const MIN_RADIUS_SECRET_BYTES: usize = 32;
const MAX_PATH_RULES: usize = 20;
const MAX_PATH_BYTES: usize = 256;
const FRESHNESS: RangeInclusive<Duration> = Duration::from_secs(30)..=Duration::from_hours(30 * 24);
const REFRESH_LIFETIMES: RangeInclusive<Duration> = Duration::from_hours(1)..=Duration::from_hours(365 * 24);

/// The settings of an application.
///
/// Give exactly one of `hosts` (forward auth), `redirect_uris` (OpenID Connect), `radius_clients` (RADIUS) and
/// `totp_secret` (a shared account). When you create an application, a field that is missing or null gets its default.
/// When you change an application, such a field keeps its value, and an empty string or list removes the setting.
/// Unknown fields are refused.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ApplicationSettings, example = json!({
    "name": "Wiki",
    "redirect_uris": ["https://wiki.example.org/callback"],
    "who": ["@example.org"],
}))]
pub struct ApplicationFields {
    /// The name that people see, up to 40 characters.
    pub name: Option<String>,
    /// What the application is for, up to 200 characters.
    pub description: Option<String>,
    /// Where people open the application. Default: the root of its first host or redirect URI.
    pub url: Option<String>,
    /// Who is admitted. Each entry is `group:name`, `account:id`, `@domain` or `everyone`. You can also give an email
    /// address, which is stored as the id of the account that has it. Default: nobody.
    pub who: Option<Vec<String>>,
    /// The minimum level, 1 to 3. Default: 2, or 3 for a shared account.
    pub level: Option<u8>,
    /// The day (in `portal.time_zone`) or the time at which a higher `level` takes effect. Without this field, `level`
    /// applies at once. To cancel a scheduled increase, send an empty string and leave out `level`.
    pub level_from: Option<String>,
    /// How recently, in seconds, a person must have verified a sign-in method. Default: 0, which sets no limit.
    pub fresh: Option<u64>,
    /// The groups that are sent to the application. `GROUP` sends a group under its own name, `GROUP=NAME` sends it
    /// as `NAME`, and `*=NAME` sends `NAME` for everyone. Default: all of a person's groups.
    pub send_groups: Option<Vec<String>>,
    /// Reverse proxy: the hosts, without wildcards.
    pub hosts: Option<Vec<String>>,
    /// Reverse proxy: rules for paths that need different access from the rest of the application. The first rule that
    /// matches applies.
    pub paths: Option<Vec<PathRuleFields>>,
    /// Reverse proxy: whether app passwords are accepted even where level 3 is required. Default: false.
    pub allow_app_passwords: Option<bool>,
    /// Reverse proxy: what the `Remote-User` header contains, which is `id`, `email` or `username`. Default: the value
    /// of `gate.remote_user`.
    pub remote_user: Option<String>,
    /// OpenID Connect: whether the client has no secret. This cannot be changed.
    pub public: Option<bool>,
    /// OpenID Connect: where people return after signing in.
    pub redirect_uris: Option<Vec<String>>,
    /// OpenID Connect: where people may return after signing out.
    pub post_logout_redirect_uris: Option<Vec<String>>,
    /// OpenID Connect: where the application is told that a session has ended.
    pub backchannel_logout_uri: Option<String>,
    /// OpenID Connect: the algorithm that signs ID tokens, `RS256` (the default) or `ES256`.
    pub algorithm: Option<String>,
    /// OpenID Connect: the scopes that the application always gets, even if it does not request them. Default:
    /// those of `profile`, `email` and `groups` that are allowed.
    pub scopes: Option<Vec<String>>,
    /// OpenID Connect: the scopes that can be granted in addition to `openid`. An empty list allows only `openid`.
    /// Without `offline_access`, the application gets no refresh tokens. Default: all scopes.
    pub allowed_scopes: Option<Vec<String>>,
    /// OpenID Connect: further claims for the ID token and userinfo, each as `NAME=JSON` or `GROUP:NAME=JSON`. For each
    /// name, a person gets the value of the first row that fits them.
    pub claims: Option<Vec<String>>,
    /// OpenID Connect: for how many seconds a refresh token works after its last use. Default: 30 days.
    pub refresh_lifetime: Option<u64>,
    /// OpenID Connect: whether redirect URIs may use http on a private network.
    pub allow_http: Option<bool>,
    /// OpenID Connect: the recipe (the built-in settings for a known product) that the application was added with. This
    /// cannot be changed.
    pub recipe: Option<RecipeChoice>,
    /// RADIUS: up to 50 addresses from which the application sends requests, each an IP address or a CIDR range. A
    /// RADIUS application always has level 2.
    pub radius_clients: Option<Vec<String>>,
    /// RADIUS: whether requests without a Message-Authenticator are dropped. Default: true.
    pub require_message_authenticator: Option<bool>,
    /// RADIUS: the attribute that carries the groups, `class` or `filter-id`. Default: none.
    pub radius_groups: Option<String>,
    /// Shared account: the other site's TOTP secret, as a key or an `otpauth://` link. No response contains it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, write_only)]
    pub totp_secret: Option<Secret<String>>,
}

/// An access rule for one path of an application. If you leave out `who`, `level` or `fresh`, the rule uses the
/// application's value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = PathRule)]
pub struct PathRuleFields {
    /// The path that the rule covers, with everything below it. Only whole segments match, so `/admin` covers
    /// `/admin/users` but not `/administration`.
    #[schema(example = "/admin")]
    pub path: String,
    /// The HTTP methods that the rule matches. Default: all.
    #[serde(default)]
    pub methods: Vec<String>,
    /// Whether anybody can open the path without signing in. A public path cannot have `who`, `level` or `fresh`.
    #[serde(default)]
    pub public: bool,
    /// Who may open the path. This list replaces the application's `who`.
    pub who: Option<Vec<String>>,
    /// The minimum level, 1 to 3.
    pub level: Option<u8>,
    /// How recently, in seconds, a person must have verified a sign-in method.
    pub fresh: Option<u64>,
}

impl ApplicationFields {
    /// Returns a hash of the settings. The edit form includes this hash, so that Postern can tell whether somebody else
    /// changed the settings while the form was open.
    pub fn version(&self) -> String {
        BASE64URL_NOPAD.encode(&Sha256::digest(serde_json::json!(self).to_string())[..12])
    }

    /// Returns the entries of `who`, including those of the path rules.
    pub fn who_entries_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let of_paths = self.paths.iter_mut().flatten().flat_map(|rule| &mut rule.who);
        self.who.iter_mut().chain(of_paths).flatten()
    }

    /// Builds a new application from these fields. `secret` is the client secret of a confidential OpenID Connect
    /// client, or the shared secret of a RADIUS client.
    ///
    /// # Errors
    /// Names the first invalid field.
    pub fn create(&self, id: String, source: Source, secret: Option<&str>) -> Result<Application, InvalidField> {
        if non_blank(self.level_from.as_ref()).is_some() {
            return Err(InvalidField::LevelFrom);
        }
        let connection = if let Some(text) = &self.totp_secret {
            Connection::SharedAccount(self.shared_account(parse_totp_secret(text)?)?)
        } else if self.hosts.is_some() {
            Connection::ReverseProxy(self.proxy()?)
        } else if self.radius_clients.is_some() {
            let secret = secret.filter(|it| it.len() >= MIN_RADIUS_SECRET_BYTES).ok_or(InvalidField::RadiusSecret)?;
            Connection::Radius(self.radius(Secret::new(secret.to_owned()), None)?)
        } else {
            Connection::OpenId(self.openid(secret.map(SecretHash::of), None)?)
        };

        let application = self.application(id, source, connection)?;
        check_order(&application, None)?;
        Ok(application)
    }

    /// Returns a copy of `current` with these fields applied. If `level_from` is a date, it is interpreted in `zone`.
    ///
    /// # Errors
    /// Names the first invalid field. The kind of connection cannot be changed.
    pub fn change(&self, current: &Application, now: Timestamp, zone: &TimeZone) -> Result<Application, InvalidField> {
        let (level, upcoming_level) = self.levels(current, now, zone)?;
        let fields = Self { level: Some(level), ..self.clone() }.or(current.into());
        let connection = match &current.connection {
            Connection::OpenId(openid) => {
                let mut changed = fields.changed_openid(openid)?;
                if self.scopes.is_none() {
                    changed.scopes = openid.scopes_within(&changed.allowed_scopes);
                }
                Connection::OpenId(changed)
            }
            Connection::ReverseProxy(_) => Connection::ReverseProxy(fields.proxy()?),
            Connection::Radius(_) if upcoming_level.is_some() => return Err(InvalidField::RadiusLevel),
            Connection::Radius(radius) => {
                Connection::Radius(fields.radius(radius.secret.clone(), radius.previous_secret.clone())?)
            }
            Connection::SharedAccount(saved) => {
                let new = fields.totp_secret.as_ref().map(parse_totp_secret).transpose()?;
                Connection::SharedAccount(fields.shared_account(new.unwrap_or_else(|| saved.clone()))?)
            }
        };

        let mut changed = Application {
            upcoming_level,
            icon_id: current.icon_id.clone(),
            previous_secret_ends_at: current.previous_secret_ends_at,
            secret_entered_by: current.secret_entered_by,
            restrictions: current.restrictions.clone(),
            ..fields.application(current.id.clone(), current.source, connection)?
        };
        check_order(&changed, Some(current))?;

        if changed.restricts_tokens_of(current) {
            let removed_redirect_uris = changed.redirect_uris_removed_since(current);
            changed.record_restriction(removed_redirect_uris);
        }
        Ok(changed)
    }

    /// Returns the level that applies right after the change, and the higher level that is scheduled for later, if any.
    fn levels(
        &self,
        current: &Application,
        now: Timestamp,
        zone: &TimeZone,
    ) -> Result<(u8, Option<UpcomingLevel>), InvalidField> {
        let present = current.requirement.level;
        let given = optional(self.level, level, InvalidField::Level)?;
        match (given, self.level_from.as_deref().map(str::trim)) {
            (None, None) => Ok((present, current.upcoming_level)),
            (given, None | Some("")) => Ok((given.unwrap_or(present), None)),
            (given, Some(from)) => {
                let level = given.or(current.upcoming_level.map(|upcoming| upcoming.level));
                let level = level.filter(|level| *level > present).ok_or(InvalidField::LevelFrom)?;
                let from = zone.parse_start(from).ok().filter(|from| now < *from);
                Ok((present, Some(UpcomingLevel { level, from: from.ok_or(InvalidField::LevelFrom)? })))
            }
        }
    }

    /// Fills in every field that is `None` with the value from `other`.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        Self {
            name: self.name.or(other.name),
            description: self.description.or(other.description),
            url: self.url.or(other.url),
            who: self.who.or(other.who),
            level: self.level.or(other.level),
            level_from: self.level_from.or(other.level_from),
            fresh: self.fresh.or(other.fresh),
            send_groups: self.send_groups.or(other.send_groups),
            hosts: self.hosts.or(other.hosts),
            paths: self.paths.or(other.paths),
            allow_app_passwords: self.allow_app_passwords.or(other.allow_app_passwords),
            remote_user: self.remote_user.or(other.remote_user),
            public: self.public.or(other.public),
            redirect_uris: self.redirect_uris.or(other.redirect_uris),
            post_logout_redirect_uris: self.post_logout_redirect_uris.or(other.post_logout_redirect_uris),
            backchannel_logout_uri: self.backchannel_logout_uri.or(other.backchannel_logout_uri),
            algorithm: self.algorithm.or(other.algorithm),
            scopes: self.scopes.or(other.scopes),
            allowed_scopes: self.allowed_scopes.or(other.allowed_scopes),
            claims: self.claims.or(other.claims),
            refresh_lifetime: self.refresh_lifetime.or(other.refresh_lifetime),
            allow_http: self.allow_http.or(other.allow_http),
            recipe: self.recipe.or(other.recipe),
            radius_clients: self.radius_clients.or(other.radius_clients),
            require_message_authenticator: self.require_message_authenticator.or(other.require_message_authenticator),
            radius_groups: self.radius_groups.or(other.radius_groups),
            totp_secret: self.totp_secret.or(other.totp_secret),
        }
    }

    fn application(&self, id: String, source: Source, connection: Connection) -> Result<Application, InvalidField> {
        let fresh = self.fresh.filter(|secs| *secs > 0);
        let is_shared_account = matches!(connection, Connection::SharedAccount(_));
        refuse_given(&[("totp_secret", self.totp_secret.is_some() && !is_shared_account)])?;
        let default_level = if is_shared_account { PASSKEY } else { DEFAULT_LEVEL };
        let application = Application {
            id,
            source,
            name: checked_name(self.name.as_deref().unwrap_or_default()).map_err(|_| InvalidField::Name)?,
            description: optional(
                non_blank(self.description.as_ref()),
                checked_description,
                InvalidField::Description,
            )?,
            url: optional(non_blank(self.url.as_ref()), web_url, InvalidField::Url)?,
            requirement: Requirement {
                level: optional(self.level, level, InvalidField::Level)?.unwrap_or(default_level),
                max_age: optional(fresh, max_age, InvalidField::Fresh)?,
                members: optional(self.who.as_deref(), members, InvalidField::Who)?.unwrap_or_default(),
                allows_app_passwords: self.allow_app_passwords.unwrap_or_default(),
                otherwise: None,
            },
            icon_id: None,
            previous_secret_ends_at: None,
            secret_entered_by: None,
            upcoming_level: None,
            restrictions: Vec::new(),
            sent_groups: optional(self.send_groups.as_deref(), SentGroups::parse, InvalidField::SendGroups)?
                .unwrap_or_default(),
            claims: CustomClaim::parse_all(self.claims.as_deref().unwrap_or_default()).map_err(InvalidField::Claims)?,
            connection,
        };

        check_reachable(&application.rules().unwrap_or_default())?;
        check_allowed_scopes(&application)?;
        Ok(application)
    }

    fn proxy(&self) -> Result<ProxyConnection, InvalidField> {
        self.refuse_openid_settings()?;
        self.refuse_radius_settings()?;
        let exact = |text: &str| HostPattern::parse(text).ok().filter(|host| matches!(host, HostPattern::Exact(_)));
        let hosts = list(self.hosts.as_deref().unwrap_or_default(), MAX_ENTRIES, exact);
        let paths = self.paths.as_deref().unwrap_or_default();
        if paths.len() > MAX_PATH_RULES {
            return Err(InvalidField::Paths);
        }
        let parse = |rule: &PathRuleFields| rule.parse().ok_or_else(|| InvalidField::PathRule(quoted(&rule.path)));
        Ok(ProxyConnection {
            hosts: hosts.filter(|hosts| !hosts.is_empty()).ok_or(InvalidField::Hosts)?,
            paths: paths.iter().map(parse).collect::<Result<_, _>>()?,
            remote_user: optional(
                non_blank(self.remote_user.as_ref()),
                RemoteUser::from_name,
                InvalidField::RemoteUser,
            )?,
        })
    }

    fn openid(
        &self,
        secret: Option<SecretHash>,
        previous_secret: Option<SecretHash>,
    ) -> Result<OpenIdConnection, InvalidField> {
        self.refuse_proxy_settings()?;
        self.refuse_radius_settings()?;
        if self.public.unwrap_or_default() != secret.is_none() {
            return Err(InvalidField::Public);
        }

        let allows_http = self.allow_http.unwrap_or_default();
        let redirect_uris = |uris: &Option<Vec<String>>| {
            let parse = |uri: &str| is_redirect_uri(uri, allows_http).then(|| uri.to_owned());
            list(uris.as_deref().unwrap_or_default(), MAX_ENTRIES, parse)
        };
        let allowed_scopes = self.allowed_scopes()?;
        let lifetime = |secs| Some(Duration::from_secs(secs)).filter(|it| REFRESH_LIFETIMES.contains(it));

        Ok(OpenIdConnection {
            secret,
            previous_secret,
            redirect_uris: redirect_uris(&self.redirect_uris)
                .filter(|uris| !uris.is_empty())
                .ok_or(InvalidField::RedirectUris)?,
            post_logout_redirect_uris: redirect_uris(&self.post_logout_redirect_uris)
                .ok_or(InvalidField::PostLogoutRedirectUris)?,
            backchannel_logout_uri: optional(
                non_blank(self.backchannel_logout_uri.as_ref()),
                web_url,
                InvalidField::BackchannelLogoutUri,
            )?,
            algorithm: optional(non_blank(self.algorithm.as_ref()), Algorithm::from_name, InvalidField::Algorithm)?
                .unwrap_or_default(),
            scopes: optional(self.scopes.as_deref(), scopes, InvalidField::Scopes)?
                .unwrap_or_else(|| &allowed_scopes & &Scope::identity()),
            allowed_scopes,
            refresh_lifetime: optional(self.refresh_lifetime, lifetime, InvalidField::RefreshLifetime)?
                .unwrap_or(DEFAULT_REFRESH_LIFETIME),
            allows_http,
            recipe: self.recipe.clone(),
        })
    }

    fn allowed_scopes(&self) -> Result<Scopes, InvalidField> {
        let given = optional(self.allowed_scopes.as_deref(), scopes, InvalidField::AllowedScopes)?;
        Ok(given.map_or_else(Scope::optional, |allowed| &allowed & &Scope::optional()))
    }

    /// Returns the [identity scopes](Scope::identity) that these fields allow, by name.
    pub fn identity_scopes(&self) -> Vec<String> {
        scope_names(&(&self.allowed_scopes().unwrap_or_default() & &Scope::identity()))
    }

    fn changed_openid(&self, current: &OpenIdConnection) -> Result<OpenIdConnection, InvalidField> {
        let [given, saved] = [&self.recipe, &current.recipe].map(|recipe| recipe.as_ref().map(|it| (&it.id, &it.url)));
        if given != saved {
            return Err(InvalidField::Recipe);
        }

        let mut changed = self.openid(current.secret, current.previous_secret)?;
        changed.recipe = current
            .recipe
            .clone()
            .filter(|recipe| !recipe.is_outdated_by(&current.redirect_uris, &changed.redirect_uris));
        Ok(changed)
    }

    fn radius(
        &self,
        secret: Secret<String>,
        previous_secret: Option<Secret<String>>,
    ) -> Result<RadiusConnection, InvalidField> {
        self.refuse_openid_settings()?;
        self.refuse_proxy_settings()?;
        // RADIUS applications cannot set `fresh`. It would have no effect, because every RADIUS login verifies a new
        // code.
        refuse_given(&[("fresh", self.fresh.is_some_and(|secs| secs > 0))])?;
        if self.level.is_some_and(|level| level != RADIUS_LEVEL) {
            return Err(InvalidField::RadiusLevel);
        }

        let clients = list(self.radius_clients.as_deref().unwrap_or_default(), MAX_RADIUS_CLIENTS, parse_client);
        Ok(RadiusConnection {
            clients: clients.filter(|clients| !clients.is_empty()).ok_or(InvalidField::RadiusClients)?,
            secret,
            previous_secret,
            requires_message_authenticator: self.require_message_authenticator.unwrap_or(true),
            group_attribute: optional(
                non_blank(self.radius_groups.as_ref()),
                GroupAttribute::from_name,
                InvalidField::RadiusGroups,
            )?,
        })
    }

    /// Returns `secret` if the other settings fit a shared account.
    fn shared_account(&self, secret: SharedSecret) -> Result<SharedSecret, InvalidField> {
        self.refuse_openid_settings()?;
        self.refuse_proxy_settings()?;
        self.refuse_radius_settings()?;
        refuse_given(&[("send_groups", self.send_groups.as_ref().is_some_and(|groups| !groups.is_empty()))])?;
        if self.level.is_some_and(|level| level < SECOND_FACTOR) {
            return Err(InvalidField::SharedAccountLevel);
        }
        Ok(secret)
    }

    fn refuse_openid_settings(&self) -> Result<(), InvalidField> {
        refuse_given(&[
            ("redirect_uris", self.redirect_uris.is_some()),
            ("public", self.public.is_some()),
            ("post_logout_redirect_uris", self.post_logout_redirect_uris.is_some()),
            ("backchannel_logout_uri", self.backchannel_logout_uri.is_some()),
            ("algorithm", self.algorithm.is_some()),
            ("scopes", self.scopes.is_some()),
            ("allowed_scopes", self.allowed_scopes.is_some()),
            ("claims", self.claims.is_some()),
            ("refresh_lifetime", self.refresh_lifetime.is_some()),
            ("allow_http", self.allow_http.is_some()),
            ("recipe", self.recipe.is_some()),
        ])
    }

    fn refuse_proxy_settings(&self) -> Result<(), InvalidField> {
        refuse_given(&[
            ("hosts", self.hosts.is_some()),
            ("paths", self.paths.is_some()),
            ("allow_app_passwords", self.allow_app_passwords.is_some()),
            ("remote_user", self.remote_user.is_some()),
        ])
    }

    fn refuse_radius_settings(&self) -> Result<(), InvalidField> {
        refuse_given(&[
            ("radius_clients", self.radius_clients.is_some()),
            ("require_message_authenticator", self.require_message_authenticator.is_some()),
            ("radius_groups", self.radius_groups.is_some()),
        ])
    }
}

impl PathRuleFields {
    fn parse(&self) -> Option<PathRule> {
        let is_restricted = self.who.is_some() || self.level.is_some() || self.fresh.is_some();
        let access = match (self.public, is_restricted) {
            (true, true) => return None,
            (true, false) => PathAccess::Public,
            (false, _) => PathAccess::Restricted {
                members: optional(self.who.as_deref(), members, ()).ok()?,
                level: optional(self.level, level, ()).ok()?,
                max_age: optional(self.fresh, max_age, ()).ok()?,
            },
        };
        Some(PathRule {
            path: PathPrefix::parse(&self.path).ok().filter(|_| self.path.len() <= MAX_PATH_BYTES)?,
            methods: list(&self.methods, MAX_ENTRIES, |method| Method::parse(method).ok())?,
            access,
        })
    }
}

/// Lists the settings that differ between two versions of an application, for the audit log. Secrets are never
/// included.
pub fn changed_values(before: Option<&Application>, after: Option<&Application>) -> Vec<AuditValue> {
    let [old_secret, new_secret] = [before, after].map(|it| it.and_then(Application::shared_account));
    let [before, after] = [before, after].map(|it| it.map_or_default(audited_settings));
    let mut values = AuditValue::differences(&before, &after);
    if new_secret.is_some() && new_secret != old_secret {
        values.push(AuditValue::change("totp_secret", None, Some("(hidden)")));
    }
    values
}

/// Returns the settings as JSON. Each custom claim is a setting of its own, because their order matters.
fn audited_settings(application: &Application) -> serde_json::Value {
    let mut settings = serde_json::json!(ApplicationFields { claims: None, ..application.into() });
    for (index, claim) in application.claims.iter().enumerate() {
        settings[format!("claims[{index}]")] = claim.to_string().into();
    }
    settings
}

impl From<&Application> for ApplicationFields {
    fn from(application: &Application) -> Self {
        let Application { requirement, upcoming_level, .. } = application;
        let openid = application.openid();
        let proxy = application.proxy();
        let radius = application.radius();

        Self {
            name: Some(application.name.clone()),
            description: application.description.clone(),
            url: application.url.clone(),
            who: Some(texts(&requirement.members)),
            level: Some(upcoming_level.map_or(requirement.level, |upcoming| upcoming.level)),
            level_from: upcoming_level.map(|upcoming| upcoming.from.to_string()),
            fresh: requirement.max_age.map(|age| age.as_secs()),
            send_groups: Some(application.sent_groups.to_texts()),
            hosts: proxy.map(|proxy| texts(&proxy.hosts)),
            paths: proxy.map(|proxy| proxy.paths.iter().map(Into::into).collect()),
            allow_app_passwords: proxy.map(|_| requirement.allows_app_passwords),
            remote_user: proxy.and_then(|proxy| proxy.remote_user).map(|it| it.name().to_owned()),
            public: openid.map(OpenIdConnection::is_public),
            redirect_uris: openid.map(|openid| openid.redirect_uris.clone()),
            post_logout_redirect_uris: openid.map(|openid| openid.post_logout_redirect_uris.clone()),
            backchannel_logout_uri: openid.and_then(|openid| openid.backchannel_logout_uri.clone()),
            algorithm: openid.map(|openid| openid.algorithm.name().to_owned()),
            scopes: openid.map(|openid| scope_names(&openid.scopes)),
            allowed_scopes: openid.map(|openid| scope_names(&openid.allowed_scopes)),
            claims: openid.map(|_| texts(&application.claims)),
            refresh_lifetime: openid.map(|openid| openid.refresh_lifetime.as_secs()),
            allow_http: openid.map(|openid| openid.allows_http),
            recipe: openid.and_then(|openid| openid.recipe.clone()),
            radius_clients: radius.map(|radius| texts(&radius.clients)),
            require_message_authenticator: radius.map(|radius| radius.requires_message_authenticator),
            radius_groups: radius.and_then(|radius| radius.group_attribute).map(|it| it.name().to_owned()),
            totp_secret: None,
        }
    }
}

impl From<&PathRule> for PathRuleFields {
    fn from(rule: &PathRule) -> Self {
        let fields = Self { path: rule.path.to_string(), methods: texts(&rule.methods), ..Self::default() };
        match &rule.access {
            PathAccess::Public => Self { public: true, ..fields },
            PathAccess::Restricted { members, level, max_age } => Self {
                who: members.as_deref().map(texts),
                level: *level,
                fresh: max_age.map(|age| age.as_secs()),
                ..fields
            },
        }
    }
}

/// Validates and normalises the description of an application or a group: up to 200 characters on one line.
pub fn checked_description(text: &str) -> Option<String> {
    display_name(text, MAX_DESCRIPTION_CHARS).ok()
}

/// Checks that every rule can be reached. It refuses a path rule if an earlier rule would always match first. It also
/// refuses a path rule that covers all paths, because the application's own settings would then never apply.
fn check_reachable(rules: &Rules) -> Result<(), InvalidField> {
    let list: Vec<&Rule> = rules.iter().collect();
    let is_restricted = |rule: &&Rule| rule.requirement().is_some();
    for (shadowed, earlier) in rules.unreachable() {
        match list[shadowed].paths.first() {
            Some(path) => return Err(InvalidField::ShadowedPath(path.to_string())),
            // A final rule that makes `/` public is allowed. It is the way to protect only the paths that are listed
            // before it.
            None if !is_restricted(&list[earlier]) && list[..earlier].iter().any(is_restricted) => {}
            None => return Err(InvalidField::RuleForAllPaths),
        }
    }
    Ok(())
}

/// Refuses a path rule that is defeated by an earlier, more permissive rule.
///
/// If the saved application (`current`) already has this problem at the same path, it is tolerated and only causes a
/// warning. An existing mistake must never prevent an administrator from saving a change that takes somebody's access
/// away.
fn check_order(application: &Application, current: Option<&Application>) -> Result<(), InvalidField> {
    let known = current.map_or_default(Application::opened_paths);
    let opened = application.opened_paths().into_iter().find(|path| !known.contains(path));
    opened.map_or(Ok(()), |path| Err(InvalidField::ShadowedPath(path)))
}

/// Checks that `allowed_scopes` agrees with the other settings. It must include every scope in `scopes`, which are
/// always granted. If the application has a list of groups to send, it must also include `groups`.
fn check_allowed_scopes(application: &Application) -> Result<(), InvalidField> {
    let Some(OpenIdConnection { scopes, allowed_scopes, .. }) = application.openid() else { return Ok(()) };
    if let Some(scope) = scopes.iter().find(|scope| !scope.is_allowed_by(allowed_scopes)) {
        return Err(InvalidField::GrantedScopeNotAllowed(scope.name().to_owned()));
    }
    if !application.sent_groups.is_all() && !allowed_scopes.contains(&Scope::Groups) {
        return Err(InvalidField::SentGroupsNotAllowed);
    }
    Ok(())
}

fn parse_totp_secret(text: &Secret<String>) -> Result<SharedSecret, InvalidField> {
    text.expose().parse().map_err(InvalidField::TotpSecret)
}

fn scopes(names: &[String]) -> Option<Scopes> {
    list(names, MAX_ENTRIES, Scope::from_name).map(Scopes::from_iter)
}

fn scope_names(scopes: &Scopes) -> Vec<String> {
    scopes.iter().map(|scope| scope.name().to_owned()).collect()
}

fn web_url(text: &str) -> Option<String> {
    is_web_url(text).then(|| text.to_owned())
}

fn level(level: u8) -> Option<u8> {
    (1..=3).contains(&level).then_some(level)
}

fn max_age(secs: u64) -> Option<Duration> {
    Some(Duration::from_secs(secs)).filter(|age| FRESHNESS.contains(age))
}

fn members(texts: &[String]) -> Option<Vec<Member>> {
    list(texts, MAX_MEMBERS, |text| text.parse().ok())
}

/// Parses a value, if there is one.
fn optional<V, T, E>(value: Option<V>, parse: impl Fn(V) -> Option<T>, error: E) -> Result<Option<T>, E> {
    value.map(|value| parse(value).ok_or(error)).transpose()
}

fn texts(items: &[impl ToString]) -> Vec<String> {
    items.iter().map(ToString::to_string).collect()
}

/// Refuses settings that belong to another kind of connection. Each pair holds a setting's name and whether the
/// administrator supplied it. The error names the first setting that was supplied.
fn refuse_given(settings: &[(&str, bool)]) -> Result<(), InvalidField> {
    let given = settings.iter().find(|(_, is_given)| *is_given);
    given.map_or(Ok(()), |(name, _)| Err(InvalidField::OfOtherConnection((*name).to_owned())))
}
