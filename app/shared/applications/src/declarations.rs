//! What the configuration files declare. It can be reloaded while Postern runs.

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
    /// The `send_groups` of that file, in its order.
    pub sent_groups: Vec<(HostPattern, SentGroups)>,
    /// Lower-case domains whose hosts share a gate cookie below level 3.
    pub cookie_domains: Vec<String>,
    /// What identifies a person in the `Remote-User` header, unless the application chooses.
    pub remote_user: RemoteUser,
}

impl GateSettings {
    /// Returns the most specific domain whose shared cookie can meet these requirements at `host`. Returns `None` if
    /// only the host's own cookie can.
    pub fn shared_domain(&self, host: &str, requirements: &[&Requirement]) -> Option<&str> {
        if requirements.iter().flat_map(|it| it.alternatives()).any(|it| it.level == level::PASSKEY) {
            return None;
        }

        let domains = self.cookie_domains.iter().map(String::as_str);
        domains.filter(|domain| is_within(host, domain)).max_by_key(|domain| domain.len())
    }

    /// Tells the operator, in English, what a shared cookie allows. Returns `None` if there is none.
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

/// Returns the id of the application that stands for a host of the rules file. No client id has a colon.
pub(super) fn host_id(host: &HostPattern) -> String {
    format!("host:{host}")
}

/// Presents the rules for a host as an application. Access is decided by the rules themselves.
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
        // The last alternative is the application's own requirement.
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
        upcoming_level: None,
        restrictions: Vec::new(),
        sent_groups: sent_groups.map(|(_, list)| list.clone()).unwrap_or_default(),
        connection: Connection::ReverseProxy(ProxyConnection { hosts: vec![host.clone()], paths, remote_user: None }),
    }
}

/// Returns a path rule for each of `paths`, or else for the root, and for each alternative of the rule.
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
