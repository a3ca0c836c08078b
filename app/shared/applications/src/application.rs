//! An application: something that Postern protects.

use std::collections::BTreeSet;

use crate::rules::{Member, Requirement, Rules};
use itertools::Itertools as _;
use postern_core::model::{FactorLevel, GroupName, Timestamp};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::openid::OpenIdConnection;
use crate::proxy::{PathAccess, ProxyConnection};
use crate::radius::RadiusConnection;
use crate::restriction::Restriction;
use crate::scope::{Scope, Scopes};
use crate::sent_groups::SentGroups;
use postern_identity::audit::AuditedApplication;

/// An application. `G` identifies a group: by name, and in the store by id. `C` is the connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Application<G = GroupName, C = Connection<G>> {
    /// Never changes. For OpenID Connect, this is the client id.
    pub id: String,
    /// Where the application is declared, and therefore where it can be changed.
    pub source: Source,
    /// The name of the application, as people see it.
    pub name: String,
    /// What the application is for, in an administrator's words.
    pub description: Option<String>,
    /// Identifies the uploaded icon in its URL. It is random, and new for each upload.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub icon_id: Option<String>,
    /// Where people open the application, if that does not follow from its connection.
    pub url: Option<String>,
    /// Who is admitted, at which level and with how fresh a proof. Path rules can differ.
    pub requirement: Requirement<G>,
    /// A scheduled increase of the required level.
    pub upcoming_level: Option<UpcomingLevel>,
    /// Oldest first. Only stored applications that use OpenID Connect have any.
    #[serde(default = "Vec::new", skip_serializing_if = "Vec::is_empty")]
    pub restrictions: Vec<Restriction<G>>,
    /// Which of a person's groups the application learns.
    #[serde(default = "SentGroups::default", skip_serializing_if = "SentGroups::is_all")]
    pub sent_groups: SentGroups<G>,
    /// The protocol and its settings.
    pub connection: C,
}

/// An application that signs people in with OpenID Connect.
pub type OpenIdApplication = Application<GroupName, OpenIdConnection>;

/// How an application asks Postern about a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Connection<G = GroupName> {
    /// As a relying party of OpenID Connect.
    OpenId(OpenIdConnection),
    /// Through the forward auth of its reverse proxy.
    ReverseProxy(ProxyConnection<G>),
    /// As a RADIUS client (RFC 2865).
    Radius(RadiusConnection),
}

impl<G> Connection<G> {
    /// Returns whether the application authenticates with a secret.
    pub const fn has_secret(&self) -> bool {
        match self {
            Self::OpenId(openid) => !openid.is_public(),
            Self::ReverseProxy(_) => false,
            Self::Radius(_) => true,
        }
    }
}

/// Where an application is defined. Only those in the store can be changed while Postern runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = ApplicationSource)]
pub enum Source {
    /// In the store, by the console, the admin API or a command.
    Store,
    /// By `[[apps]]` in the configuration file.
    ConfigFile,
    /// By the rules that `gate.rules_file` has for one host.
    RulesFile,
}

/// A stricter level that replaces an application's level at a certain time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpcomingLevel {
    /// The new level, 2 or 3.
    pub level: u8,
    /// When the new level begins to apply.
    pub from: Timestamp,
}

impl UpcomingLevel {
    /// Returns whether only a passkey or a security key reaches the level.
    pub const fn needs_passkey(self) -> bool {
        self.level >= FactorLevel::Passkey.number()
    }
}

impl<G, C> Application<G, C> {
    /// Returns the name under which the audit log lists the application. No two stored applications share it.
    pub fn audit_name(&self) -> String {
        self.name.to_lowercase()
    }

    /// Returns what an audit event records of the application.
    pub fn audited(&self) -> AuditedApplication {
        AuditedApplication { id: Some(self.id.clone()), name: self.audit_name() }
    }

    /// Returns the epoch of the last restriction.
    pub fn epoch(&self) -> u64 {
        self.restrictions.last().map_or(0, |restriction| restriction.epoch)
    }

    /// Returns the restrictions that came after an epoch.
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
            url: self.url.clone(),
            requirement: self.requirement.map_groups(convert),
            upcoming_level: self.upcoming_level,
            restrictions: self.restrictions.iter().map(|restriction| restriction.map_groups(convert)).collect(),
            sent_groups: self.sent_groups.map_groups(convert),
            connection,
        }
    }
}

impl<G> Application<G> {
    /// Identifies the groups in another way. Those for which `convert` returns `None` admit nobody any more.
    pub fn map_groups<H>(&self, convert: &impl Fn(&G) -> Option<H>) -> Application<H> {
        let connection = match &self.connection {
            Connection::OpenId(openid) => Connection::OpenId(openid.clone()),
            Connection::ReverseProxy(proxy) => Connection::ReverseProxy(proxy.map_groups(convert)),
            Connection::Radius(radius) => Connection::Radius(radius.clone()),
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

    /// Returns whether a secret that was replaced is still accepted.
    pub fn has_previous_secret(&self) -> bool {
        self.openid().is_some_and(|it| it.previous_secret.is_some())
            || self.radius().is_some_and(|it| it.previous_secret.is_some())
    }

    /// Returns the connection if it is RADIUS.
    pub const fn radius(&self) -> Option<&RadiusConnection> {
        if let Connection::Radius(radius) = &self.connection { Some(radius) } else { None }
    }
}

impl Application {
    /// Returns whether a text can be a client id: up to 64 letters, digits, dots, dashes and underscores.
    pub fn is_client_id(text: &str) -> bool {
        (1..=64).contains(&text.len())
            && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
    }

    /// Returns the page at which people open the application. A native application and a wildcard host have none.
    pub fn start_page(&self) -> Option<String> {
        self.url.clone().or_else(|| match &self.connection {
            Connection::OpenId(openid) => openid.origin(),
            Connection::ReverseProxy(proxy) => proxy.urls().first().map(ToString::to_string),
            Connection::Radius(_) => None,
        })
    }

    /// Returns the application as if its upcoming level applied already.
    #[must_use]
    pub fn with_upcoming_level(&self) -> Self {
        let mut application = self.clone();
        if let Some(upcoming) = self.upcoming_level {
            application.requirement.level = upcoming.level;
        }
        application
    }

    /// Makes the upcoming level the application's level, if it has started by `now`.
    pub(crate) fn start_upcoming_level(&mut self, now: Timestamp) {
        if let Some(upcoming) = self.upcoming_level.take_if(|upcoming| upcoming.from <= now) {
            self.requirement.level = upcoming.level;
            self.record_restriction(Vec::new());
        }
    }

    /// Returns whether these settings may refuse an OpenID Connect token that `other` accepts.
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

    /// Makes the present settings, and the removal of redirect URIs, apply to existing grants even if they are undone.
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

    /// Returns the rules for forward auth, unless the application has another connection.
    pub fn rules(&self) -> Option<Rules> {
        Some(self.proxy()?.rules(&self.requirement))
    }

    /// Returns the [paths that a wider rule opens](Rules::opened_paths), now or once the upcoming level has started.
    pub(super) fn opened_paths(&self) -> BTreeSet<String> {
        let Some(proxy) = self.proxy() else { return BTreeSet::new() };

        let mut opened = proxy.rules(&self.requirement).opened_paths();
        if let Some(UpcomingLevel { level, .. }) = self.upcoming_level {
            opened.extend(proxy.rules(&Requirement { level, ..self.requirement.clone() }).opened_paths());
        }
        opened.into_iter().map(|it| it.path).collect()
    }

    /// Returns what the path rules require, followed by what the application requires otherwise.
    pub fn requirements(&self) -> Vec<Requirement> {
        let paths = self.proxy().into_iter().flat_map(|proxy| &proxy.paths);
        paths.filter_map(|rule| rule.requirement(&self.requirement)).chain([self.requirement.clone()]).collect()
    }

    /// Returns the groups that the application or one of its path rules admits, with repetitions.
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

    /// Returns the names that the application receives for a member of `groups`.
    pub fn sent_names(&self, groups: Vec<GroupName>) -> Vec<String> {
        let mut names = self.sent_groups.names(groups);

        // A RADIUS client may refuse a login for a filter that it does not know.
        if names.is_empty() && !self.sent_groups.is_all() && self.radius().is_none() {
            names.push(SentGroups::PLACEHOLDER.to_owned());
        }
        names
    }

    /// Returns the groups that the application admits, but that its list omits.
    pub(super) fn unsent_groups(&self) -> BTreeSet<GroupName> {
        self.admitted_groups().filter(|group| self.sent_groups.omits(group)).cloned().collect()
    }

    /// Returns the groups that the application admits or lists as sent, sorted.
    pub fn groups(&self) -> Vec<GroupName> {
        self.admitted_groups().chain(self.sent_groups.groups()).cloned().sorted().dedup().collect()
    }
}

impl OpenIdApplication {
    /// Returns the scopes that a request for `requested` gets. One that is not allowed is left out rather than refused
    /// (RFC 6749 §3.3), because many applications send a fixed list.
    pub fn granted_scopes(&self, requested: &Scopes) -> Scopes {
        let mut scopes = requested | &self.connection.scopes;
        scopes.retain(|scope| scope.is_allowed_by(&self.connection.allowed_scopes));
        // A refresh token would let the application go on without the fresh factor that it needs.
        if self.requirement.max_age.is_some() {
            scopes.remove(&Scope::OfflineAccess);
        }
        scopes
    }

    /// Returns the page at which people open the application. A native application has none.
    pub fn start_url(&self) -> Option<String> {
        self.url.clone().or_else(|| self.connection.origin())
    }
}
