//! The applications and forward auth rules that the configuration files declare. They can be reloaded while Postern
//! runs.

use std::collections::BTreeSet;

use crate::rules::{HostPattern, PathPrefix, Requirement, Rule, Rules};
use postern_core::model::host::is_within;
use postern_core::rules::level;

use crate::application::{Application, Connection, Source};
use crate::proxy::{PathAccess, PathRule, ProxyConnection, RemoteUser};
use crate::sent_groups::SentGroups;

/// The applications and rules that come from files instead of the store.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Declarations {
    /// The `[gate]` section and its rules file.
    pub gate: GateSettings,
    /// The `[[apps]]` of the configuration file.
    pub applications: Vec<Application>,
}

/// The settings of forward auth that all applications share.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GateSettings {
    /// The rules of `gate.rules_file`.
    pub rules: Rules,
    /// The `send_groups` entries of the rules file, in the order in which the file lists them.
    pub sent_groups: Vec<(HostPattern, SentGroups)>,
    /// The domains, in lower case, whose hosts share one gate cookie. A shared cookie is never enough for level 3.
    pub cookie_domains: Vec<String>,
    /// Which of a person's identifiers the `Remote-User` header contains, unless the application has its own setting.
    pub remote_user: RemoteUser,
}

impl GateSettings {
    /// Decides whether a request to `host` can use a gate cookie that a whole domain shares, and returns the most
    /// specific such domain. Returns `None` if the host needs its own cookie, either because it is in none of the
    /// `cookie_domains` or because one of the requirements asks for level 3.
    pub fn shared_domain(&self, host: &str, requirements: &[&Requirement]) -> Option<&str> {
        if requirements.iter().flat_map(|it| it.alternatives()).any(|it| it.level == level::PASSKEY) {
            return None;
        }

        let domains = self.cookie_domains.iter().map(String::as_str);
        domains.filter(|domain| is_within(host, domain)).max_by_key(|domain| domain.len())
    }

    /// Returns a warning for the operator, in English, about what a shared gate cookie allows. Returns `None` if no
    /// domain shares a cookie.
    pub fn sharing_warning(&self) -> Option<String> {
        let domains = self.cookie_domains.join(", ");
        (!domains.is_empty()).then(|| {
            format!(
                "every host in {domains} receives a cookie that opens the domain's applications below level 3; remove \
                 gate.cookie_domains to give each host its own"
            )
        })
    }
}

impl Declarations {
    /// Returns the `[[apps]]`, and an application for each host or wildcard of the rules file.
    pub(super) fn to_applications(&self) -> Vec<Application> {
        let hosts: BTreeSet<&HostPattern> = self.gate.rules.iter().flat_map(|rule| &rule.hosts).collect();
        let of_rules = hosts.into_iter().map(|host| describe_host(&self.gate, host));
        self.applications.iter().cloned().chain(of_rules).collect()
    }
}

/// Returns the id of the application that represents a host of the rules file. The id contains a colon, which no client
/// id does, so the two cannot collide.
pub(super) fn host_id(host: &HostPattern) -> String {
    format!("host:{host}")
}

/// Describes the rules file's rules for one host as an application, so that they can be shown like any other
/// application. Requests are still checked against the original rules.
fn describe_host(gate: &GateSettings, host: &HostPattern) -> Application {
    let mut paths = Vec::new();
    let mut requirement = Requirement::NOBODY;

    for rule in gate.rules.iter().filter(|rule| rule.covers_host(host)) {
        let matches_all = rule.methods.is_empty() && rule.covers_path(&PathPrefix::ROOT);
        if !matches_all {
            paths.extend(path_rules(rule, &rule.paths));
            continue;
        }

        paths.extend(path_rules(rule, &[]));
        // This rule matches every request to the host. Its last alternative (the final fallback in `otherwise`) is
        // shown as the application's own requirement instead of as a path rule.
        if let Some(last) = rule.requirement().and_then(|first| first.alternatives().last()) {
            paths.pop();
            requirement = last.clone();
        }
        break;
    }

    let sent_groups = gate.sent_groups.iter().find(|(pattern, _)| pattern.covers_all_of(host));
    Application {
        id: host_id(host),
        source: Source::RulesFile,
        name: host.to_string(),
        description: None,
        url: None,
        requirement,
        icon_id: None,
        previous_secret_ends_at: None,
        secret_entered_by: None,
        upcoming_level: None,
        restrictions: Vec::new(),
        sent_groups: sent_groups.map_or_default(|(_, list)| list.clone()),
        claims: Vec::new(),
        connection: Connection::ReverseProxy(ProxyConnection { hosts: vec![host.clone()], paths, remote_user: None }),
    }
}

/// Converts a rule of the rules file into path rules, one for each combination of a path and an alternative
/// requirement. If `paths` is empty, the root path is used.
fn path_rules(rule: &Rule, paths: &[PathPrefix]) -> Vec<PathRule> {
    let restricted = |requirement: &Requirement| PathAccess::Restricted {
        members: Some(requirement.members.clone()),
        level: Some(requirement.level),
        max_age: requirement.max_age,
    };
    let alternatives = rule.requirement().map(|first| first.alternatives().map(restricted).collect());
    let alternatives: Vec<PathAccess> = alternatives.unwrap_or_else(|| vec![PathAccess::Public]);

    let mut path_rules = Vec::new();
    let root = [PathPrefix::ROOT];
    for path in if paths.is_empty() { &root } else { paths } {
        for access in &alternatives {
            path_rules.push(PathRule { path: path.clone(), methods: rule.methods.clone(), access: access.clone() });
        }
    }
    path_rules
}
