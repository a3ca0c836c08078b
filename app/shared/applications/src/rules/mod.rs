//! Access rules of forward auth.

mod order;
mod path;
mod requirement;
#[cfg(test)]
mod tests;

use std::fmt;

use derive_more::Display;
use postern_core::model::Target;
use postern_core::model::host::{host_name, is_subdomain, is_within};
use serde::{Deserialize, Serialize};

pub use order::OpenedPath;
pub use path::{InvalidPrefix, PathPrefix};
pub use requirement::{Candidate, InvalidMember, MAX_MAILBOX_PROOF_AGE, Member, Requirement, SessionProofs, Shortfall};

use path::CanonicalPath;

/// The access rules in configuration order. The first match wins.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rules(Vec<Rule>);

/// A rule: the requests that it matches, and who may send them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The host patterns. Never empty.
    pub hosts: Vec<HostPattern>,
    /// The path prefixes. Empty matches every path.
    pub paths: Vec<PathPrefix>,
    /// The HTTP methods. Empty matches every method.
    pub methods: Vec<Method>,
    /// Who may send these requests.
    pub access: Access,
}

/// Who may send a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Access {
    /// No sign-in is required.
    Public,
    /// The request needs a session that meets this requirement.
    Restricted(Requirement),
}

/// An exact host name or a subdomain wildcard.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum HostPattern {
    /// A single host, such as `wiki.example.org`.
    Exact(String),
    /// All subdomains of a domain, such as `*.example.org`. This does not cover `example.org` itself.
    Wildcard(String),
}

/// Error returned when parsing a [`HostPattern`] fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected a host such as wiki.example.org or *.example.org")]
pub struct InvalidHost;

impl HostPattern {
    /// Parses a case-insensitive host name with an optional `*.` prefix.
    ///
    /// # Errors
    /// Fails if the input is malformed.
    pub fn parse(text: &str) -> Result<Self, InvalidHost> {
        let name = |text| host_name(text).ok_or(InvalidHost);
        match text.strip_prefix("*.") {
            Some(domain) => name(domain).map(Self::Wildcard),
            None => name(text).map(Self::Exact),
        }
    }

    /// Returns the host name without any `*.` prefix.
    pub fn name(&self) -> &str {
        let (Self::Exact(name) | Self::Wildcard(name)) = self;
        name
    }

    /// Returns whether the pattern covers `host`, which must be in lower case.
    pub fn covers(&self, host: &str) -> bool {
        match self {
            Self::Exact(name) => name == host,
            Self::Wildcard(domain) => is_subdomain(host, domain),
        }
    }

    /// Returns whether the pattern covers every host that `other` does.
    pub fn covers_all_of(&self, other: &Self) -> bool {
        match other {
            Self::Exact(name) => self.covers(name),
            Self::Wildcard(domain) => {
                matches!(self, Self::Wildcard(pattern) if is_within(domain, pattern))
            }
        }
    }
}

impl fmt::Display for HostPattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Exact(name) => f.write_str(name),
            Self::Wildcard(domain) => write!(f, "*.{domain}"),
        }
    }
}

/// An upper-case HTTP method (RFC 9110 §9.1).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, Display)]
pub struct Method(String);

/// Error returned when parsing an HTTP method fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected an uppercase HTTP method such as GET")]
pub struct InvalidMethod;

impl Method {
    /// Returns the `GET` method.
    pub fn get() -> Self {
        Self("GET".to_owned())
    }

    /// Returns the `POST` method.
    pub fn post() -> Self {
        Self("POST".to_owned())
    }

    /// Returns a made-up method that stands for all the methods that the rules do not mention.
    pub fn any_other() -> Self {
        Self("ANY-OTHER".to_owned())
    }

    /// Parses a method of 1 to 32 capital letters and dashes.
    ///
    /// # Errors
    /// Fails if the input is malformed.
    pub fn parse(text: &str) -> Result<Self, InvalidMethod> {
        let is_method = (1..=32).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_uppercase() || b == b'-');
        if is_method { Ok(Self(text.to_owned())) } else { Err(InvalidMethod) }
    }

    /// Returns whether this is `GET`, the only method that can be repeated after a sign-in redirect.
    pub fn is_get(&self) -> bool {
        self.0 == "GET"
    }

    /// Returns whether a rule for this method applies to `other`. `GET` also matches `HEAD`.
    fn covers(&self, other: &Self) -> bool {
        self == other || (self.is_get() && other.0 == "HEAD")
    }
}

/// The reason a request matched no rule and is denied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unmatched {
    /// No rule matches the request.
    NoRule,
    /// The path is not canonical, so it could lead anywhere on the host, and some paths on that host have no rule.
    AmbiguousPath,
}

impl Rules {
    /// Creates a rule set from rules in priority order.
    pub const fn new(rules: Vec<Rule>) -> Self {
        Self(rules)
    }

    /// Returns the rules in their order.
    pub fn iter(&self) -> impl Iterator<Item = &Rule> {
        self.0.iter()
    }

    /// Returns whether any rule covers `host`, by name or with a wildcard. The host must be in lower case.
    pub fn covers(&self, host: &str) -> bool {
        self.0.iter().flat_map(|rule| &rule.hosts).any(|pattern| pattern.covers(host))
    }

    /// Returns all requirements that the request must meet. The list is empty for public requests.
    ///
    /// For a canonical path, the first matching rule wins. A path such as `/admin.json` must also meet the rule for
    /// `/admin`, unless the matching rule names it. A non-canonical path could be routed anywhere, so it must meet the
    /// requirements of every path on the host.
    ///
    /// # Errors
    /// Fails if no rule covers the request.
    pub fn requirements(&self, target: &Target, method: &Method) -> Result<Vec<&Requirement>, Unmatched> {
        let rules = self.0.iter().filter(|rule| rule.applies_to(target.host(), method));
        if let Some(path) = CanonicalPath::parse(target.path()) {
            let first =
                rules.clone().enumerate().find_map(|(index, rule)| Some((index, rule, rule.matched_depth(&path)?)));
            let (index, rule, depth) = first.ok_or(Unmatched::NoRule)?;
            let mut earlier = rules.clone().take(index);
            if earlier.clone().flat_map(|it| &it.paths).all(|prefix| path.is_outside(prefix, depth)) {
                let is_same_page = |prefix: &PathPrefix| prefix.depth() > depth && path.is_format_of(prefix);
                let without_suffix = earlier.find(|it| it.paths.iter().any(is_same_page));
                return Ok(without_suffix.into_iter().chain([rule]).filter_map(Rule::requirement).collect());
            }
        }

        let mut requirements = Vec::new();
        let mut covered = Vec::<&PathPrefix>::new();
        for rule in rules {
            if rule.covers_path(&PathPrefix::ROOT) {
                requirements.extend(rule.requirement());
                return Ok(requirements);
            }
            if !rule.paths.iter().all(|prefix| covered.iter().any(|earlier| earlier.covers_all_of(prefix))) {
                requirements.extend(rule.requirement());
            }
            covered.extend(&rule.paths);
        }
        Err(if covered.is_empty() { Unmatched::NoRule } else { Unmatched::AmbiguousPath })
    }

    /// Finds the rules that an earlier rule overrides, and returns pairs of indexes `(overridden, earlier)`. An earlier
    /// rule overrides a later rule if it matches all of the same requests, or if it makes some of them public.
    pub fn unreachable(&self) -> Vec<(usize, usize)> {
        let covering = |(index, rule): (usize, &Rule)| {
            let earlier = self.0[..index].iter().position(|earlier| earlier.shadows(rule));
            earlier.map(|earlier| (index, earlier))
        };
        self.0.iter().enumerate().filter_map(covering).collect()
    }
}

impl Rule {
    /// Merges `next` into this rule, so that it applies to the accounts that this rule does not list. Returns whether
    /// the rules were merged.
    ///
    /// Rules are merged only if they match exactly the same requests. Otherwise a general rule would admit people to a
    /// path that a more specific rule restricts.
    pub fn absorb(&mut self, next: &Self) -> bool {
        let is_same = (&self.hosts, &self.paths, &self.methods) == (&next.hosts, &next.paths, &next.methods);
        let (Access::Restricted(first), Some(next), true) = (&mut self.access, next.requirement(), is_same) else {
            return false;
        };

        if first.alternatives().any(|it| it.includes_members_of(next)) {
            return false;
        }

        let mut last = &mut first.otherwise;
        while let Some(requirement) = last {
            last = &mut requirement.otherwise;
        }
        *last = Some(Box::new(next.clone()));
        true
    }

    /// Returns what the rule requires, or `None` if it is public.
    pub const fn requirement(&self) -> Option<&Requirement> {
        match &self.access {
            Access::Public => None,
            Access::Restricted(requirement) => Some(requirement),
        }
    }

    /// Returns whether the rule applies to every host that `host` matches.
    pub fn covers_host(&self, host: &HostPattern) -> bool {
        self.hosts.iter().any(|pattern| pattern.covers_all_of(host))
    }

    /// Returns whether the rule applies to `path` and everything below it.
    pub fn covers_path(&self, path: &PathPrefix) -> bool {
        self.paths.is_empty() || self.paths.iter().any(|prefix| prefix.covers_all_of(path))
    }

    /// Returns whether the rule applies to a method. Pass `None` to ask about the methods that no rule mentions.
    fn covers_method(&self, method: Option<&Method>) -> bool {
        self.methods.is_empty() || method.is_some_and(|method| self.methods.iter().any(|own| own.covers(method)))
    }

    /// Returns the segment count of the longest matching path prefix, or `None` if none matches.
    fn matched_depth(&self, path: &CanonicalPath<'_>) -> Option<usize> {
        let depths = self.paths.iter().filter(|prefix| path.is_inside(prefix)).map(PathPrefix::depth);
        if self.paths.is_empty() { Some(0) } else { depths.max() }
    }

    fn applies_to(&self, host: &str, method: &Method) -> bool {
        self.hosts.iter().any(|pattern| pattern.covers(host)) && self.covers_method(Some(method))
    }

    fn shadows(&self, later: &Self) -> bool {
        // An earlier rule that overlaps the later one only in part also counts as overriding it, if it would make a
        // restricted host or path public.
        let makes_public = self.requirement().is_none() && later.requirement().is_some();
        let is_shadowed = |covered: usize, total: usize| covered > 0 && (makes_public || covered == total);
        let hosts = later.hosts.iter().filter(|host| self.covers_host(host));
        let paths = later.paths.iter().filter(|path| self.covers_path(path));
        let methods = later.methods.iter().filter(|method| self.covers_method(Some(method)));
        let has_all_paths = self.covers_path(&PathPrefix::ROOT);
        is_shadowed(hosts.count(), later.hosts.len())
            && (has_all_paths || is_shadowed(paths.count(), later.paths.len()))
            && (self.methods.is_empty() || is_shadowed(methods.count(), later.methods.len()))
    }
}
