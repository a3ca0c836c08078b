//! The catalog, which is an in-memory snapshot of all applications and groups, with indexes for the lookups that
//! requests need.
//!
//! A *stored* application is kept in the store and can be edited while Postern runs. A *declared* application comes
//! from the configuration file or from the rules file of forward auth. The catalog combines both.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::net::IpAddr;
use std::sync::{Arc, OnceLock};

use crate::rules::{HostPattern, Method, Requirement, Rules, Unmatched};
use data_encoding::HEXLOWER;
use ipnet::IpNet;
use postern_core::engine::InternalError;
use postern_core::model::Target;
use postern_core::model::{GroupId, RadiusFailures, Timestamp, UserId};
use postern_core::port::Revision;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use crate::application::{Application, OpenIdApplication, Source};
use crate::declarations::{Declarations, GateSettings, host_id};
use crate::groups::Groups;
use crate::openid::with_any_port;
use crate::radius::RadiusConnection;
use crate::rule_index::RuleIndex;
use crate::tables::DeclaredApplications;
use postern_identity::Settings;
use postern_identity::search::fold;

/// The groups and applications that were read from the store.
#[derive(Default)]
pub(super) struct StoredRecords {
    /// The revision of the marker record, which changes with every change to applications or groups. It was read before
    /// the other records.
    pub revision: Option<Revision>,
    pub groups: Arc<Groups>,
    pub applications: Vec<Application<GroupId>>,
    /// The ids of the applications whose records are corrupt, each with a description of the problem.
    pub unreadable: BTreeMap<String, String>,
    /// The applications in files, as they were last audited. `None` if the files have never had any.
    pub declared: Option<DeclaredApplications>,
}

/// A snapshot of all groups, and of all applications from both the store and the configuration files.
pub struct Catalog {
    pub(super) declarations: Arc<Declarations>,
    pub(super) stored: Arc<StoredRecords>,
    portal_host: String,
    /// All applications, ordered by name. If names are equal, a stored application comes first.
    applications: Vec<Arc<Application>>,
    by_id: HashMap<String, Arc<Application>>,
    clients: HashMap<String, Arc<OpenIdApplication>>,
    /// The id of each icon, by the name of its application. No two stored applications have the same name.
    icon_ids: HashMap<String, String>,
    stored_hosts: HashMap<String, StoredHost>,
    /// The source ranges of all RADIUS clients, narrowest first.
    radius_clients: Vec<(IpNet, Arc<Application>)>,
    rule_index: RuleIndex,
    token_rules_hash: OnceLock<String>,
    client_origins: OnceLock<HashSet<String>>,
    /// When the most recent scheduled level increase in this catalog took effect. If the clock goes back before this
    /// time, the catalog has to be rebuilt.
    pub valid_from: Option<Timestamp>,
    /// Like `valid_from`, for the most recent end of a previous secret.
    pub(super) last_secret_end: Option<Timestamp>,
    /// When the next scheduled level takes effect, or the next previous secret ends. The catalog has to be rebuilt at
    /// that time.
    pub(super) valid_until: Option<Timestamp>,
}

struct StoredHost {
    application: Arc<Application>,
    /// The rules for the host. They are empty, and so admit nobody, if the rules file or another application also
    /// claims the host.
    rules: Arc<Rules>,
}

/// Why a stored application is not allowed to use a host name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HostProblem {
    /// The host is the portal's own. If the portal were behind its own forward auth, nobody could sign in.
    OfPortal,
    /// `gate.rules_file` has rules for the host.
    InRulesFile,
    /// Another stored application, whose name is given, already has the host.
    Taken(String),
}

impl HostProblem {
    /// Explains the problem in the current language.
    pub fn describe(&self, host: &str) -> String {
        match self {
            Self::OfPortal => t!("application-host-of-portal", host = host),
            Self::InRulesFile => t!("application-host-in-rules-file", host = host),
            Self::Taken(name) => t!("application-host-taken", host = host, name = name),
        }
    }
}

impl Catalog {
    /// Builds a catalog from the configuration alone, as if the store were empty.
    pub fn of_declarations(declarations: Declarations, settings: &Settings, now: Timestamp) -> Self {
        Self::new(Arc::new(declarations), Arc::default(), settings, now)
    }

    pub(super) fn new(
        declarations: Arc<Declarations>,
        stored: Arc<StoredRecords>,
        settings: &Settings,
        now: Timestamp,
    ) -> Self {
        let mut by_id = HashMap::new();
        let by_name =
            |application: &Application<GroupId>| application.map_groups(&|id| stored.groups.name(*id).cloned());
        // If a declared application and a stored one have the same client id, the declared one is used.
        for mut application in stored.applications.iter().map(by_name).chain(declarations.to_applications()) {
            application.start_upcoming_level(now);
            if application.previous_secret_ends_at.is_some_and(|end| end <= now) {
                application.remove_previous_secret();
            }
            by_id.insert(application.id.clone(), Arc::new(application));
        }

        let mut applications: Vec<Arc<Application>> = by_id.values().cloned().collect();
        applications.sort_by_cached_key(|it| (fold(&it.name).into_owned(), it.source, it.id.clone()));
        let clients = applications.iter().filter_map(|it| Some((it.id.clone(), Arc::new(it.to_openid()?)))).collect();
        let origin = format!("{}/", settings.origin).parse::<Target>();
        let level_starts = stored.applications.iter().filter_map(|it| Some(it.upcoming_level?.from));
        let secret_ends = stored.applications.iter().filter_map(|it| it.previous_secret_ends_at);
        let changes =
            applications.iter().flat_map(|it| [it.upcoming_level.map(|level| level.from), it.previous_secret_ends_at]);

        Self {
            portal_host: origin.map_or_default(|origin| origin.host().to_owned()),
            icon_ids: applications.iter().filter_map(|it| Some((it.name.clone(), it.icon_id.clone()?))).collect(),
            stored_hosts: stored_hosts(&applications, &declarations.gate.rules),
            radius_clients: radius_clients(&applications),
            rule_index: RuleIndex::new(&applications),
            token_rules_hash: OnceLock::new(),
            client_origins: OnceLock::new(),
            valid_from: level_starts.filter(|from| *from <= now).max(),
            last_secret_end: secret_ends.filter(|end| *end <= now).max(),
            valid_until: changes.flatten().min(),
            declarations,
            stored,
            applications,
            by_id,
            clients,
        }
    }

    /// Returns what the configuration files declared when the catalog was built.
    pub fn declarations(&self) -> &Declarations {
        &self.declarations
    }

    /// Returns the declared settings of forward auth.
    pub fn gate(&self) -> &GateSettings {
        &self.declarations.gate
    }

    /// Returns all stored groups.
    pub fn groups(&self) -> &Arc<Groups> {
        &self.stored.groups
    }

    /// Returns the host of the public origin.
    pub fn portal_host(&self) -> &str {
        &self.portal_host
    }

    /// Returns all applications, ordered by name.
    pub fn applications(&self) -> impl Iterator<Item = &Application> {
        self.applications.iter().map(Arc::as_ref)
    }

    /// Returns the application whose id is `text`, or else the one whose name is `text`, ignoring case.
    pub fn find(&self, text: &str) -> Option<&Application> {
        let name = text.to_lowercase();
        self.by_id.get(text).map(Arc::as_ref).or_else(|| self.applications().find(|it| it.audit_name() == name))
    }

    /// Returns the id of the icon of the application with exactly this name.
    pub fn icon_id(&self, name: &str) -> Option<&str> {
        self.icon_ids.get(name).map(String::as_str)
    }

    /// Returns the application with this client id, which is untrusted input.
    ///
    /// # Errors
    /// Fails if its record is corrupt.
    pub fn client(&self, client_id: &str) -> Result<Option<Arc<OpenIdApplication>>, InternalError> {
        match (self.clients.get(client_id), self.stored.unreadable.get(client_id)) {
            (None, Some(reason)) => {
                Err(InternalError::Unreadable { name: "application".into(), reason: reason.clone() })
            }
            (client, _) => Ok(client.cloned()),
        }
    }

    /// Returns the *registration* of an application in a file, or `None` for any other id.
    ///
    /// The id of such an application can be used again after it was removed. The registration is a number that changes
    /// whenever the id is added to the files, but not when its settings change. Tokens and app passwords record it, and
    /// so never open a later application. A portal's first applications have the registration 0.
    pub fn registration(&self, id: &str) -> Option<u64> {
        /// The registration of an application that is not audited yet, or that another instance has already removed.
        const UNKNOWN: u64 = u64::MAX;

        self.by_id.get(id).filter(|application| application.source != Source::Store)?;
        let Some(declared) = &self.stored.declared else { return Some(0) };
        Some(declared.get(id).map_or(UNKNOWN, |it| it.registration))
    }

    /// Returns whether any application uses OpenID Connect.
    pub fn has_clients(&self) -> bool {
        !self.clients.is_empty() || !self.stored.unreadable.is_empty()
    }

    /// Returns whether any application has a redirect URI at `origin`, which is the value of a request's `Origin`
    /// header.
    pub fn has_redirect_uri_at(&self, origin: &str) -> bool {
        let origins = self
            .client_origins
            .get_or_init(|| self.clients.values().flat_map(|client| client.connection.script_origins()).collect());
        origins.contains(origin) || with_any_port(origin).is_some_and(|pattern| origins.contains(&pattern))
    }

    /// Returns a hash of the settings that decide which OpenID Connect tokens are accepted. It changes whenever an
    /// application gets stricter.
    pub fn token_rules_hash(&self) -> &str {
        self.token_rules_hash.get_or_init(|| {
            let rules = self.applications().filter_map(|it| {
                Some((&it.id, self.registration(&it.id), it.to_restriction()?, &it.openid()?.redirect_uris))
            });
            let text = serde_json::json!(rules.collect::<Vec<_>>()).to_string();
            HEXLOWER.encode(&Sha256::digest(text))
        })
    }

    /// Returns the application that forward auth protects at `host`, which must be in lower case.
    pub fn application_at(&self, host: &str) -> Option<&Application> {
        if let Some(stored) = self.stored_hosts.get(host) {
            return Some(&stored.application);
        }
        let patterns = self.gate().rules.iter().flat_map(|rule| &rule.hosts).filter(|pattern| pattern.covers(host));
        let closest = patterns.max_by_key(|pattern| pattern.name().len())?;
        self.by_id.get(&host_id(closest)).map(Arc::as_ref)
    }

    /// Returns the id of the stored application at `host`, which must be in lower case.
    pub(super) fn stored_application_id(&self, host: &str) -> Option<&str> {
        self.stored_hosts.get(host).map(|stored| stored.application.id.as_str())
    }

    /// Returns the RADIUS application that a request from `source` belongs to. If several address ranges contain
    /// `source`, the narrowest is used. If two applications have that same range, which can happen after a restore, the
    /// result is `None`.
    pub fn radius_application(&self, source: IpAddr) -> Option<(&Application, &RadiusConnection)> {
        let mut matches = self.radius_clients.iter().filter(|(range, _)| range.contains(&source));
        let (range, application) = matches.next()?;
        let is_contested = matches.next().is_some_and(|(next, _)| next == range);
        (!is_contested).then_some((application, application.radius()?))
    }

    /// Checks whether another application uses one of this application's RADIUS address ranges. If so, returns the
    /// range and the other application's name.
    pub fn contested_radius_client(&self, application: &Application) -> Option<(String, String)> {
        let clients = &application.radius()?.clients;
        let mut others = self.radius_clients.iter().filter(|(_, other)| other.id != application.id);
        let (range, other) = others.find(|(range, _)| clients.contains(range))?;
        Some((range.to_string(), other.name.clone()))
    }

    /// Returns the names of the applications that are locked for an account because of its failed RADIUS attempts.
    pub fn locked_names(&self, failures: &RadiusFailures) -> Vec<String> {
        let locked = self.applications().filter(|application| failures.is_locked(&application.id));
        locked.map(|application| application.name.clone()).collect()
    }

    /// Returns the rules of the rules file, and those of each stored application.
    pub fn all_rules(&self) -> Vec<Rules> {
        let stored = self.applications().filter(|it| it.source == Source::Store).filter_map(Application::rules);
        std::iter::once(self.gate().rules.clone()).chain(stored).collect()
    }

    /// Returns the requirements, among those of all applications, that ask for level 3.
    pub(super) fn level_3_rules(&self) -> &[Requirement] {
        &self.rule_index.level_3
    }

    /// Returns whether any rule might list this account individually, by its id or by its normalised address. This is
    /// always true while an application's record is corrupt, because that record could list anybody, and its rules
    /// apply again once it is repaired.
    pub fn may_name(&self, id: UserId, address: Option<&str>) -> bool {
        !self.stored.unreadable.is_empty()
            || self.rule_index.named_ids.contains(&id)
            || address.is_some_and(|it| self.rule_index.named_addresses.contains(it))
    }

    /// Returns the requirements that a request through forward auth must meet, with the highest level first. Returns
    /// `None` if the request is public.
    ///
    /// # Errors
    /// Fails if no rule covers the request, its path is ambiguous, or it is for the portal.
    pub fn requirements(&self, target: &Target, method: &Method) -> Result<Option<Vec<&Requirement>>, Unmatched> {
        let host = target.host();
        let rules = self.stored_hosts.get(host).map_or(&self.gate().rules, |stored| &stored.rules);
        let mut requirements = rules.requirements(target, method)?;
        if requirements.is_empty() {
            return Ok(None);
        }
        if host == self.portal_host {
            return Err(Unmatched::NoRule);
        }

        // The highest level comes first, so that a single step-up satisfies all the requirements.
        requirements.sort_by_key(|requirement| std::cmp::Reverse(requirement.level));
        Ok(Some(requirements))
    }

    /// Checks whether the configuration reserves `host`, so that no stored application may use it, and returns the
    /// reason if so. The host must be in lower case.
    pub fn configuration_problem(&self, host: &str) -> Option<HostProblem> {
        if host == self.portal_host {
            Some(HostProblem::OfPortal)
        } else {
            self.gate().rules.covers(host).then_some(HostProblem::InRulesFile)
        }
    }

    /// Returns each of a stored application's hosts that is already taken by the portal, the rules file or another
    /// application, with the reason.
    pub fn host_problems(&self, application: &Application) -> Vec<(String, HostProblem)> {
        let problem = |host: &str| {
            let owner = self.stored_hosts.get(host).filter(|stored| stored.application.id != application.id);
            self.configuration_problem(host).or_else(|| Some(HostProblem::Taken(owner?.application.name.clone())))
        };
        let proxy = application.proxy().filter(|_| application.source == Source::Store);
        let hosts = proxy.into_iter().flat_map(|proxy| &proxy.hosts).map(HostPattern::name);
        hosts.filter_map(|host| Some((host.to_owned(), problem(host)?))).collect()
    }
}

fn radius_clients(applications: &[Arc<Application>]) -> Vec<(IpNet, Arc<Application>)> {
    let mut clients = Vec::new();
    for application in applications {
        let ranges = application.radius().into_iter().flat_map(|radius| &radius.clients);
        clients.extend(ranges.map(|range| (*range, Arc::clone(application))));
    }
    clients.sort_unstable_by_key(|(range, _)| std::cmp::Reverse(range.prefix_len()));
    clients
}

fn stored_hosts(applications: &[Arc<Application>], file: &Rules) -> HashMap<String, StoredHost> {
    let mut hosts = HashMap::new();
    for application in applications.iter().filter(|it| it.source == Source::Store) {
        let (Some(proxy), Some(rules)) = (application.proxy(), application.rules()) else { continue };
        let rules = Arc::new(rules);
        for host in proxy.hosts.iter().map(HostPattern::name) {
            // Two applications can end up with the same host after a restore. Such a host gets no rules, and so admits
            // nobody.
            let is_contested = file.covers(host) || hosts.contains_key(host);
            let rules = if is_contested { Arc::default() } else { Arc::clone(&rules) };
            hosts.insert(host.to_owned(), StoredHost { application: Arc::clone(application), rules });
        }
    }
    hosts
}
