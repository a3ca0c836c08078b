//! Forward auth settings and the access rules file.

use std::collections::BTreeMap;
use std::time::Duration;

use postern_applications::rules::{
    Access, HostPattern, InvalidPrefix, Member, Method, OpenedPath, PathPrefix, Requirement, Rule, Rules,
};
use postern_applications::{GateSettings, InvalidField, RemoteUser, SentGroups};
use postern_identity::settings;
use postern_identity::settings::parse::duration_with_unit;
use postern_identity::settings::{Field, ParseResult, Reader, expected, list, max_session_lifetime, optional, setting};
use toml::de::{DeTable, DeValue};

use super::table::{Value, ValueReader, WHO_IS_REQUIRED};
use crate::copy;
use crate::files::TomlFile;
use crate::origin::public_origin;
use crate::parse;

settings! {
    struct GateSection {
        /// TOML file with access rules for forward auth, in addition to the applications that you add in the console or
        /// with commands. Forward auth denies any host that neither this file nor an application covers.
        file: Option<TomlFile> = optional("gate.rules_file", |path| TomlFile::read(&parse::file(path)?)),
        /// Domains whose hosts all share one gate cookie (the session cookie of forward auth), except at level 3. List
        /// a domain only if you trust all of its hosts, because each host can use a visitor's cookie to open the other
        /// hosts as that visitor.
        cookie_domains: Vec<String> = list("gate.cookie_domains", parse::host_name),
        /// How the `Remote-User` header identifies a person: `id` (the account's id), `email` or `username`. An
        /// application can override this setting.
        remote_user: RemoteUser = setting(
            "gate.remote_user",
            "id",
            parse::one_of([RemoteUser::Id, RemoteUser::Email, RemoteUser::UserName].map(|value| (value.name(), value)))
        ),
    }
}

pub(super) fn section() -> Field<GateSettings> {
    GateSection::section().validate(|GateSection { file, cookie_domains, remote_user }, reader| {
        let session_lifetime = max_session_lifetime(reader);
        let mut sent_groups = Vec::new();
        let rules = file.and_then(|file| {
            let values = ValueReader { file: &file, errors: &mut reader.errors };
            RulesParser { values, session_lifetime, sent_groups: &mut sent_groups }.parse()
        });
        let settings = GateSettings { rules: rules.unwrap_or_default(), sent_groups, cookie_domains, remote_user };
        validate_cookie_scope(&settings, reader);
        Some(settings)
    })
}

/// Checks that browsers will accept the gate cookies.
fn validate_cookie_scope(GateSettings { rules, cookie_domains, .. }: &GateSettings, reader: &mut Reader) {
    // A restored copy runs on localhost, and no proxy asks it.
    let needs_cookie = !copy::is_copy(reader) && rules.iter().any(|rule| matches!(rule.access, Access::Restricted(_)));
    if needs_cookie && public_origin(reader).is_some_and(|origin| !origin.is_https()) {
        reader.error(
            "public_origin",
            "must be https for the gate cookie; for development, see `postern dev-cert --help`",
        );
    }
    for domain in cookie_domains.iter().filter(|domain| !domain.contains('.')) {
        let message =
            format!("{domain:?} is a top-level domain, whose cookies browsers reject; use one such as example.org");
        reader.error("gate.cookie_domains", message);
    }
}

/// Parses the rules file and reports every error with its line.
struct RulesParser<'a> {
    values: ValueReader<'a>,
    /// The value of `session.max_lifetime`, which limits a rule's `fresh` value. `None` if that setting is invalid.
    session_lifetime: Option<Duration>,
    sent_groups: &'a mut Vec<(HostPattern, SentGroups)>,
}

impl RulesParser<'_> {
    fn parse(mut self) -> Option<Rules> {
        let earlier_errors = self.values.errors.0.len();
        // For error messages, `origins` records each rule's number and its byte offset in the file.
        let mut rules = Vec::<Option<Rule>>::new();
        let mut origins = Vec::new();
        let mut number = 0;

        for (key, value) in &self.values.file.parse(self.values.errors) {
            let (DeValue::Array(items), "rule") = (value.get_ref(), key.get_ref().as_ref()) else {
                self.values.error(key.get_ref(), key.span().start, "expected [[rule]]");
                continue;
            };

            for item in items {
                let DeValue::Table(table) = item.get_ref() else {
                    self.values.error("rule", item.span().start, "expected a table");
                    continue;
                };

                let rule = self.rule(table, item.span().start);
                let previous = rules.last_mut().and_then(Option::as_mut);
                number += 1;
                if !previous.zip(rule.as_ref()).is_some_and(|(previous, rule)| previous.absorb(rule)) {
                    rules.push(rule);
                    origins.push((number, item.span().start));
                }
            }
        }

        let rules = Rules::new(rules.into_iter().collect::<Option<_>>()?);
        self.check_order(&rules, &origins);
        (self.values.errors.0.len() == earlier_errors).then_some(rules)
    }

    /// Reports rules that an earlier rule overrides, either wholly or for some path. For example, the earlier rule may
    /// open a path that the later rule restricts. Each rule is reported at most once.
    fn check_order(&mut self, rules: &Rules, origins: &[(usize, usize)]) {
        let mut defeated = BTreeMap::new();
        for OpenedPath { rule, earlier, path } in rules.opened_paths() {
            defeated.insert(rule, (earlier, format!("opens {path} to people whom this rule refuses")));
        }
        for (rule, earlier) in rules.unreachable() {
            defeated.insert(
                rule,
                (earlier, "covers everything that this rule matches, or makes part of it public".to_owned()),
            );
        }

        for (rule, (earlier, effect)) in defeated {
            let (number, offset) = origins[rule];
            let message =
                format!("shadowed: the earlier rule {} {effect}; put specific rules first", origins[earlier].0);
            self.values.error(&format!("rule {number}"), offset, message);
        }
    }

    fn rule(&mut self, table: &DeTable<'_>, offset: usize) -> Option<Rule> {
        let mut rule = Rule { hosts: Vec::new(), paths: Vec::new(), methods: Vec::new(), access: Access::Public };
        let mut is_public = false;
        let mut level = None;
        let mut fresh = None;
        let mut allows_app_passwords = false;
        let mut members = None;
        let mut send_groups = None;

        for (key, value) in table {
            let key = key.get_ref().as_ref();
            match key {
                "hosts" => rule.hosts = self.values.list(key, value, host),
                "paths" => rule.paths = self.values.list(key, value, path),
                "methods" => rule.methods = self.values.list(key, value, method),
                "allow" => is_public = self.values.scalar(key, value, parse::one_of([("public", ())])).is_some(),
                "level" => level = self.values.scalar(key, value, parse::integer(1..=3)),
                "fresh" => fresh = self.values.scalar(key, value, max_age(self.session_lifetime)),
                "who" => members = Some(self.values.list(key, value, member)),
                "send_groups" => send_groups = Some(value),
                "allow_app_passwords" => allows_app_passwords = self.values.boolean(key, value) == Some(true),
                _ => {
                    let message = "unknown key; expected hosts, paths, methods, allow, level, fresh, who, send_groups \
                                   or allow_app_passwords";
                    self.values.error(key, value.span().start, message);
                }
            }
        }

        if let Some(value) = send_groups {
            self.send_groups(&rule.hosts, value);
        }

        let has_key = |name: &str| table.keys().any(|key| key.get_ref() == name);
        if !has_key("hosts") {
            self.values.error("hosts", offset, "required");
        }
        match (has_key("allow"), has_key("level") || has_key("fresh") || has_key("who")) {
            (true, true) => self.values.error("allow", offset, "conflicts with level, fresh and who"),
            (false, false) => self.values.error("allow", offset, "either allow = \"public\" or level is required"),
            (false, true) if !has_key("level") => {
                self.values.error("level", offset, "required in a rule that has fresh or who");
            }
            _ => {}
        }
        if !has_key("allow") && !has_key("who") {
            self.values.error("who", offset, WHO_IS_REQUIRED);
        }

        if !is_public {
            rule.access = Access::Restricted(Requirement {
                max_age: fresh,
                members: members?,
                allows_app_passwords,
                ..Requirement::level(level?)
            });
        }
        Some(rule)
    }

    /// Reads a rule's `send_groups`, the groups that are passed on to the application. The list applies to all paths of
    /// the rule's `hosts`, because an application remembers the groups from its last request, whatever the path was.
    fn send_groups(&mut self, hosts: &[HostPattern], value: &Value<'_>) {
        const KEY: &str = "send_groups";
        let offset = value.span().start;
        let Some(list) = SentGroups::parse(&self.values.list(KEY, value, |text| Ok(text.to_owned()))) else {
            self.values.error(KEY, offset, format!("invalid. {}", InvalidField::SendGroups.expectation()));
            return;
        };

        for host in hosts {
            let earlier = self.sent_groups.iter().find(|(pattern, _)| pattern.covers_all_of(host));
            if earlier.is_some_and(|(_, other)| *other != list) {
                self.values.error(
                    KEY,
                    offset,
                    format!(
                        "an earlier rule has another list for {host}; all rules for a host must send the same groups"
                    ),
                );
            }
            self.sent_groups.push((host.clone(), list.clone()));
        }
    }
}

fn host(text: &str) -> ParseResult<HostPattern> {
    HostPattern::parse(text).map_err(|_| expected("a host such as wiki.example.org or *.example.org", text))
}

fn path(text: &str) -> ParseResult<PathPrefix> {
    PathPrefix::parse(text).map_err(|error| match error {
        InvalidPrefix::Malformed => expected("a normalised path prefix such as /admin", text),
        InvalidPrefix::Pattern => format!("{text:?} looks like a pattern; use a literal prefix such as /admin"),
    })
}

fn method(text: &str) -> ParseResult<Method> {
    Method::parse(text).map_err(|_| expected("an HTTP method in upper case, such as GET", text))
}

fn member(text: &str) -> ParseResult<Member> {
    text.parse().map_err(|_| expected("an email address, @domain, group:name or everyone", text))
}

/// Parses a rule's `fresh` value, the maximum authentication age. The upper bound is the session lifetime.
fn max_age(session_lifetime: Option<Duration>) -> impl Fn(&str) -> ParseResult<Duration> {
    let range = Duration::from_secs(30)..=session_lifetime.unwrap_or(Duration::MAX);
    duration_with_unit(range, "from 30s to session.max_lifetime")
}
