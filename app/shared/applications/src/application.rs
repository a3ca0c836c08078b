//! The model of an application, which is a website or service that people open with their Postern account.
//!
//! An application has a *requirement*, which says who is admitted and at which level. It also has a *connection*, which
//! is the protocol that it uses to talk to Postern: OpenID Connect, forward auth or RADIUS. A shared account is a site
//! that never talks to Postern, and whose codes Postern shows to the people who are admitted.

use std::collections::BTreeSet;

use crate::rules::{Member, Requirement, Rules};
use itertools::Itertools as _;
use postern_core::factor::shared_secret::SharedSecret;
use postern_core::model::{FactorLevel, GroupName, Timestamp, UserId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::custom_claims::CustomClaim;
use crate::openid::OpenIdConnection;
use crate::proxy::{PathAccess, ProxyConnection};
use crate::radius::RadiusConnection;
use crate::restriction::Restriction;
use crate::scope::{Scope, Scopes};
use crate::sent_groups::SentGroups;
use postern_identity::audit::AuditedApplication;

/// An application that Postern protects.
///
/// `G` is the type that identifies a group: its name in memory, and its id in the store. `C` is the type of the
/// connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Application<G = GroupName, C = Connection<G>> {
    /// The id of the application, which never changes. For OpenID Connect, this is the client id.
    pub id: String,
    /// Where the application is declared, and therefore where it can be changed.
    pub source: Source,
    /// The name of the application, as people see it.
    pub name: String,
    /// What the application is for, in an administrator's words.
    pub description: Option<String>,
    /// The id of the uploaded icon, which is part of the icon's URL. Each upload gets a new random id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub icon_id: Option<String>,
    /// The URL at which people open the application. If `None`, the URL is derived from the connection.
    pub url: Option<String>,
    /// Who is admitted, at which level, and how recently they must have verified a factor. A path rule can override
    /// this for its path.
    pub requirement: Requirement<G>,
    /// A scheduled increase of the required level.
    pub upcoming_level: Option<UpcomingLevel>,
    /// A history of the changes that made the application stricter, oldest first. A token that was issued before such a
    /// change must still satisfy it, even if the change was undone later. Only stored applications that use OpenID
    /// Connect keep this history.
    #[serde(default = "Vec::new", skip_serializing_if = "Vec::is_empty")]
    pub restrictions: Vec<Restriction<G>>,
    /// Which of a person's groups are sent to the application.
    #[serde(default = "SentGroups::default", skip_serializing_if = "SentGroups::is_all")]
    pub sent_groups: SentGroups<G>,
    /// The custom claims of an application that uses OpenID Connect.
    #[serde(default = "Vec::new", skip_serializing_if = "Vec::is_empty")]
    pub claims: Vec<CustomClaim<G>>,
    /// When the secret that was replaced stops working. `None` until the new secret has been used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous_secret_ends_at: Option<Timestamp>,
    /// The administrator who entered the secret of a shared account. `None` if it was entered on the command line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub secret_entered_by: Option<UserId>,
    /// The protocol and its settings.
    pub connection: C,
}

/// An application that signs people in with OpenID Connect.
pub type OpenIdApplication = Application<GroupName, OpenIdConnection>;

/// The protocol that an application uses to authenticate people with Postern, and its settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Connection<G = GroupName> {
    /// The application is an OpenID Connect client (a relying party).
    OpenId(OpenIdConnection),
    /// The application is behind a reverse proxy, which asks Postern about each request (forward auth).
    ReverseProxy(ProxyConnection<G>),
    /// The application is a RADIUS client (RFC 2865).
    Radius(RadiusConnection),
    /// The application is an account at another site, with this TOTP secret.
    SharedAccount(SharedSecret),
}

impl<G> Connection<G> {
    /// Returns whether the application authenticates with a secret.
    pub const fn has_secret(&self) -> bool {
        match self {
            Self::OpenId(openid) => !openid.is_public(),
            Self::ReverseProxy(_) | Self::SharedAccount(_) => false,
            Self::Radius(_) => true,
        }
    }
}

/// Where an application is defined. Only applications in the store can be changed while Postern runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = ApplicationSource)]
pub enum Source {
    /// The application is in the store. It was added in the admin console, through the admin API or with a command.
    Store,
    /// The application is an `[[apps]]` entry in the configuration file.
    ConfigFile,
    /// The application is derived from the rules for one host in `gate.rules_file`.
    RulesFile,
}

/// A stricter level that replaces an application's level at a certain time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpcomingLevel {
    /// The new level, 2 or 3.
    pub level: u8,
    /// When the new level takes effect.
    pub from: Timestamp,
}

impl UpcomingLevel {
    /// Returns whether a passkey is needed to reach the new level.
    pub const fn needs_passkey(self) -> bool {
        self.level >= FactorLevel::Passkey.number()
    }
}

impl<G, C> Application<G, C> {
    /// Returns the application's name in lower case, as the audit log records it. It is unique among stored
    /// applications.
    pub fn audit_name(&self) -> String {
        self.name.to_lowercase()
    }

    /// Returns the application's id and name, for use in an audit event.
    pub fn audited(&self) -> AuditedApplication {
        AuditedApplication { id: Some(self.id.clone()), name: self.audit_name() }
    }

    /// Returns the epoch (the sequence number) of the latest restriction, or 0 if there is none.
    pub fn epoch(&self) -> u64 {
        self.restrictions.last().map_or(0, |restriction| restriction.epoch)
    }

    /// Returns the restrictions that were recorded after the one with this epoch.
    pub fn restrictions_after(&self, epoch: u64) -> &[Restriction<G>] {
        &self.restrictions[self.restrictions.partition_point(|restriction| restriction.epoch <= epoch)..]
    }

    fn with<H, D>(&self, convert: &impl Fn(&G) -> Option<H>, connection: D) -> Application<H, D> {
        Application {
            id: self.id.clone(),
            source: self.source,
            name: self.name.clone(),
            description: self.description.clone(),
            icon_id: self.icon_id.clone(),
            previous_secret_ends_at: self.previous_secret_ends_at,
            secret_entered_by: self.secret_entered_by,
            url: self.url.clone(),
            requirement: self.requirement.map_groups(convert),
            upcoming_level: self.upcoming_level,
            restrictions: self.restrictions.iter().map(|restriction| restriction.map_groups(convert)).collect(),
            sent_groups: self.sent_groups.map_groups(convert),
            claims: self.claims.iter().filter_map(|claim| claim.map_group(convert)).collect(),
            connection,
        }
    }
}

impl<G> Application<G> {
    /// Converts every reference to a group, for example from a name to an id. A group for which `convert` returns
    /// `None` is dropped, so it no longer admits anybody.
    pub fn map_groups<H>(&self, convert: &impl Fn(&G) -> Option<H>) -> Application<H> {
        let connection = match &self.connection {
            Connection::OpenId(openid) => Connection::OpenId(openid.clone()),
            Connection::ReverseProxy(proxy) => Connection::ReverseProxy(proxy.map_groups(convert)),
            Connection::Radius(radius) => Connection::Radius(radius.clone()),
            Connection::SharedAccount(secret) => Connection::SharedAccount(secret.clone()),
        };
        self.with(convert, connection)
    }

    /// Returns the connection if it is OpenID Connect.
    pub const fn openid(&self) -> Option<&OpenIdConnection> {
        if let Connection::OpenId(openid) = &self.connection { Some(openid) } else { None }
    }

    /// Returns the connection if it is forward auth.
    pub const fn proxy(&self) -> Option<&ProxyConnection<G>> {
        if let Connection::ReverseProxy(proxy) = &self.connection { Some(proxy) } else { None }
    }

    /// Returns the connection if it is RADIUS.
    pub const fn radius(&self) -> Option<&RadiusConnection> {
        if let Connection::Radius(radius) = &self.connection { Some(radius) } else { None }
    }

    /// Returns the TOTP secret if the application is a shared account.
    pub const fn shared_account(&self) -> Option<&SharedSecret> {
        if let Connection::SharedAccount(secret) = &self.connection { Some(secret) } else { None }
    }
}

impl Application {
    /// Returns whether a text can be a client id: up to 64 letters, digits, dots, dashes and underscores.
    pub fn is_client_id(text: &str) -> bool {
        (1..=64).contains(&text.len())
            && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
    }

    /// Returns the URL at which people open the application. Returns `None` if no URL is set and none can be derived,
    /// as for a native application or a wildcard host.
    pub fn start_page(&self) -> Option<String> {
        self.url.clone().or_else(|| match &self.connection {
            Connection::OpenId(openid) => openid.origin(),
            Connection::ReverseProxy(proxy) => proxy.urls().first().map(ToString::to_string),
            Connection::Radius(_) | Connection::SharedAccount(_) => None,
        })
    }

    /// Returns a copy of the application in which the scheduled level increase has already taken effect.
    #[must_use]
    pub fn with_upcoming_level(&self) -> Self {
        let mut application = self.clone();
        if let Some(upcoming) = self.upcoming_level {
            application.requirement.level = upcoming.level;
        }
        application
    }

    /// Applies the scheduled level increase, if its start time has been reached.
    pub(crate) fn start_upcoming_level(&mut self, now: Timestamp) {
        if let Some(upcoming) = self.upcoming_level.take_if(|upcoming| upcoming.from <= now) {
            self.requirement.level = upcoming.level;
            self.record_restriction(Vec::new());
        }
    }

    /// Returns whether these settings are stricter than `other` in any way that could invalidate an existing OpenID
    /// Connect token.
    pub(super) fn restricts_tokens_of(&self, other: &Self) -> bool {
        self.epoch() > other.epoch()
            || !self.redirect_uris_removed_since(other).is_empty()
            || self.to_restriction().zip(other.to_restriction()).is_some_and(|(own, other)| own.exceeds(&other))
    }

    /// Returns the redirect URIs that `earlier` has and these settings lack.
    pub fn redirect_uris_removed_since(&self, earlier: &Self) -> Vec<String> {
        let Some((present, earlier)) = self.openid().zip(earlier.openid()) else { return Vec::new() };
        earlier.redirect_uris.iter().filter(|uri| !present.redirect_uris.contains(uri)).cloned().collect()
    }

    /// Records the current settings and the removed redirect URIs as a restriction. Existing grants remain subject to
    /// the restriction even if an administrator undoes the change later.
    pub(super) fn record_restriction(&mut self, removed_redirect_uris: Vec<String>) {
        if let Some(restriction) = self.to_restriction() {
            Restriction { removed_redirect_uris, ..restriction }.append_to(&mut self.restrictions);
        }
    }

    pub(super) fn to_restriction(&self) -> Option<Restriction> {
        Some(Restriction {
            epoch: self.epoch() + 1,
            requirement: self.requirement.clone(),
            refresh_lifetime: self.openid()?.refresh_lifetime,
            allowed_scopes: self.openid()?.allowed_scopes.clone(),
            removed_redirect_uris: Vec::new(),
        })
    }

    pub(super) fn to_openid(&self) -> Option<OpenIdApplication> {
        Some(self.with(&|name: &GroupName| Some(name.clone()), self.openid()?.clone()))
    }

    /// Returns the application's rules for forward auth, or `None` if it has another kind of connection.
    pub fn rules(&self) -> Option<Rules> {
        Some(self.proxy()?.rules(&self.requirement))
    }

    /// Returns the paths that are less protected than intended, because a more permissive rule comes before their own
    /// rule (see [`Rules::opened_paths`]). Both the current level and the scheduled level are checked.
    pub(super) fn opened_paths(&self) -> BTreeSet<String> {
        let Some(proxy) = self.proxy() else { return BTreeSet::new() };

        let mut opened = proxy.rules(&self.requirement).opened_paths();
        if let Some(UpcomingLevel { level, .. }) = self.upcoming_level {
            opened.extend(proxy.rules(&Requirement { level, ..self.requirement.clone() }).opened_paths());
        }
        opened.into_iter().map(|it| it.path).collect()
    }

    /// Returns the requirements of the path rules, followed by the application's own requirement.
    pub fn requirements(&self) -> Vec<Requirement> {
        let paths = self.proxy().into_iter().flat_map(|proxy| &proxy.paths);
        paths.filter_map(|rule| rule.requirement(&self.requirement)).chain([self.requirement.clone()]).collect()
    }

    /// Returns the groups that the application or one of its path rules admits. A group can appear more than once.
    fn admitted_groups(&self) -> impl Iterator<Item = &GroupName> {
        let paths = self.proxy().into_iter().flat_map(|proxy| &proxy.paths);
        let of_paths = paths.filter_map(|rule| match &rule.access {
            PathAccess::Restricted { members, .. } => members.as_ref(),
            PathAccess::Public => None,
        });
        self.requirement.groups().chain(of_paths.flatten().filter_map(Member::group))
    }

    /// Returns whether the application or one of its path rules admits a group by its name.
    pub fn admits_group(&self, group: &GroupName) -> bool {
        self.admitted_groups().any(|admitted| admitted == group)
    }

    /// Returns the group names that the application receives when a member of `groups` signs in.
    pub fn sent_names(&self, groups: Vec<GroupName>) -> Vec<String> {
        let mut names = self.sent_groups.names(groups);

        // An empty list is replaced by a placeholder name, except over RADIUS. A RADIUS client may treat the name as a
        // filter, and refuse the login because it does not know that filter.
        if names.is_empty() && !self.sent_groups.is_all() && self.radius().is_none() {
            names.push(SentGroups::PLACEHOLDER.to_owned());
        }
        names
    }

    /// Returns the groups that the application admits, but that are missing from its list of groups to send.
    pub(super) fn unsent_groups(&self) -> BTreeSet<GroupName> {
        self.admitted_groups().filter(|group| self.sent_groups.omits(group)).cloned().collect()
    }

    /// Returns every group that the application's settings mention: to admit its members, to send its name or to give
    /// its members a claim. The list is sorted.
    pub fn groups(&self) -> Vec<GroupName> {
        let of_claims = self.claims.iter().filter_map(|claim| claim.group.as_ref());
        self.admitted_groups().chain(self.sent_groups.groups()).chain(of_claims).cloned().sorted().dedup().collect()
    }
}

impl OpenIdApplication {
    /// Returns the scopes that are granted when the application asks for `requested`. A scope that is not allowed is
    /// left out instead of failing the request (RFC 6749 §3.3), because many applications always send the same list.
    pub fn granted_scopes(&self, requested: &Scopes) -> Scopes {
        let mut scopes = requested | &self.connection.scopes;
        scopes.retain(|scope| scope.is_allowed_by(&self.connection.allowed_scopes));
        // An application that requires a recently verified factor gets no refresh token. With a refresh token, it could
        // keep its access although the person never verifies a factor again.
        if self.requirement.max_age.is_some() {
            scopes.remove(&Scope::OfflineAccess);
        }
        scopes
    }

    /// Returns the URL at which people open the application. Returns `None` for a native application without a
    /// configured URL.
    pub fn start_url(&self) -> Option<String> {
        self.url.clone().or_else(|| self.connection.origin())
    }
}
