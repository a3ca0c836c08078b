//! Reads the rules of the gate from a file of their own. Every mistake is named with its line.

use std::path::Path;
use std::time::Duration;

use postern_core::rules::gate::{
    Access, HostPattern, InvalidPrefix, Member, Method, PathPrefix, Requirement, Rule, Rules,
};
use postern_core::rules::sign_up::AllowListEntry;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::mistake::{InvalidValue, Mistake, Source};
use super::toml_file::decimal;

/// The members of a rule, for the message about any other.
const MEMBERS: &str = "A rule has hosts, paths and methods, then allow = \"public\" or level, fresh and who";

/// Returns the rules in a file; `None` if there is a mistake in it.
pub fn read_rules(path: &Path, mistakes: &mut Vec<Mistake>) -> Option<Rules> {
    let before = mistakes.len();
    let text = match std::fs::read_to_string(path) {
        Ok(text) => text,
        Err(error) => {
            let wrong = InvalidValue::new(format!("cannot be read: {error}"), "Name a TOML file in UTF-8");
            mistakes.push(Mistake { key: "gate.rules_file".to_owned(), source: Source::Default, wrong });
            return None;
        }
    };
    let (table, errors) = DeTable::parse_recoverable(&text);
    let mut reader = RulesReader { path, text: &text, mistakes };
    for error in &errors {
        let at = error.span().map_or(0, |span| span.start);
        reader.wrong("syntax", at, InvalidValue::new(error.message(), "TOML is described at https://toml.io"));
    }
    // After a syntax error the remaining content is unreliable.
    let rules = if errors.is_empty() { reader.rules(table.get_ref()) } else { Vec::new() };
    (mistakes.len() == before).then(|| Rules::new(rules))
}

struct RulesReader<'r> {
    path: &'r Path,
    text: &'r str,
    mistakes: &'r mut Vec<Mistake>,
}

/// The members of a rule that were read so far.
#[derive(Default)]
struct Draft {
    hosts: Vec<HostPattern>,
    paths: Vec<PathPrefix>,
    methods: Vec<Method>,
    is_public: bool,
    level: Option<u8>,
    fresh: Option<Duration>,
    who: Vec<Member>,
}

impl RulesReader<'_> {
    fn wrong(&mut self, key: &str, at: usize, wrong: InvalidValue) {
        let line = 1 + self.text.get(..at).unwrap_or_default().matches('\n').count();
        let source = Source::File { path: self.path.to_owned(), line };
        self.mistakes.push(Mistake { key: key.to_owned(), source, wrong });
    }

    fn rules(&mut self, table: &DeTable<'_>) -> Vec<Rule> {
        let (mut rules, mut places) = (Vec::new(), Vec::new());
        for (key, value) in table {
            let (DeValue::Array(items), "rule") = (value.get_ref(), key.get_ref().as_ref()) else {
                let what = "is not a rule";
                self.wrong(key.get_ref(), key.span().start, InvalidValue::new(what, "Begin each rule with [[rule]]"));
                continue;
            };
            for item in items {
                match item.get_ref() {
                    DeValue::Table(members) => {
                        rules.extend(self.rule(members, item.span().start));
                        places.push(item.span().start);
                    }
                    _ => self.wrong("rule", item.span().start, InvalidValue::new("is not a table", MEMBERS)),
                }
            }
        }
        // Their positions are right only if no rule was left out.
        if rules.len() == places.len() {
            for (at, earlier) in Rules::new(rules.clone()).unreachable() {
                let what =
                    format!("is shadowed: rule {} before it covers all of it or makes part of it public", earlier + 1);
                let right = "Put special rules before general ones";
                self.wrong(&format!("rule {}", at + 1), places[at], InvalidValue::new(what, right));
            }
        }
        rules
    }

    fn rule(&mut self, members: &DeTable<'_>, at: usize) -> Option<Rule> {
        let mut draft = Draft::default();
        for (key, value) in members {
            self.member(&mut draft, key.get_ref(), value);
        }
        let has = |name: &str| members.keys().any(|key| key.get_ref() == name);
        if !has("hosts") {
            self.wrong("hosts", at, InvalidValue::new("is missing", "Give the hosts of an application"));
        }
        let restricts = has("level") || has("fresh") || has("who");
        if has("allow") == restricts {
            let what = if restricts { "stands beside a level, fresh or who" } else { "and level are both missing" };
            let right = "Give allow = \"public\" for everybody, or the level of the sessions that are let through";
            self.wrong("allow", at, InvalidValue::new(what, right));
        } else if restricts && !has("level") {
            self.wrong("level", at, InvalidValue::new("is missing", "Give 1, 2 or 3"));
        }
        let Draft { hosts, paths, methods, is_public, level, fresh, who } = draft;
        let access =
            if is_public { Access::Public } else { Access::Restricted(Requirement { level: level?, fresh, who }) };
        Some(Rule { hosts, paths, methods, access })
    }

    fn member(&mut self, draft: &mut Draft, name: &str, value: &Spanned<DeValue<'_>>) {
        match name {
            "hosts" => draft.hosts = self.list(name, value, host),
            "paths" => draft.paths = self.list(name, value, path),
            "methods" => draft.methods = self.list(name, value, method),
            "who" => draft.who = self.list(name, value, member),
            "allow" => draft.is_public = self.one(name, value, public).is_some(),
            "level" => draft.level = self.one(name, value, level),
            "fresh" => draft.fresh = self.one(name, value, span),
            _ => self.wrong(name, value.span().start, InvalidValue::new("is no member of a rule", MEMBERS)),
        }
    }

    fn one<T>(
        &mut self,
        name: &str,
        value: &Spanned<DeValue<'_>>,
        parse: fn(&str) -> Result<T, InvalidValue>,
    ) -> Option<T> {
        let text = match value.get_ref() {
            DeValue::String(text) => parse(text),
            DeValue::Integer(number) => decimal(number).and_then(|text| parse(&text)),
            other => Err(InvalidValue::new(format!("is of type {}", other.type_str()), MEMBERS)),
        };
        text.map_err(|wrong| self.wrong(name, value.span().start, wrong)).ok()
    }

    fn list<T>(
        &mut self,
        name: &str,
        value: &Spanned<DeValue<'_>>,
        parse: fn(&str) -> Result<T, InvalidValue>,
    ) -> Vec<T> {
        let DeValue::Array(items) = value.get_ref() else { return self.one(name, value, parse).into_iter().collect() };
        // An empty list would mean "all", which is seldom meant.
        if items.is_empty() {
            self.wrong(name, value.span().start, InvalidValue::new("is empty", "Name one at least, or leave it out"));
        }
        items.iter().filter_map(|item| self.one(name, item, parse)).collect()
    }
}

fn host(text: &str) -> Result<HostPattern, InvalidValue> {
    let right = "Give names without scheme and port, like wiki.example.org or *.example.org";
    HostPattern::read(text).map_err(|_| InvalidValue::new(format!("{text:?} is no host"), right))
}

fn path(text: &str) -> Result<PathPrefix, InvalidValue> {
    let right =
        "Give beginnings of paths like /admin, without escapes, parameters, doubled slashes and dots at the end";
    PathPrefix::read(text).map_err(|error| match error {
        InvalidPrefix::Malformed => InvalidValue::new(format!("{text:?} is not the beginning of a path"), right),
        InvalidPrefix::Pattern => InvalidValue::new(
            format!("{text:?} looks like a pattern, and patterns are not supported"),
            "Give literal prefixes: /admin covers everything below it",
        ),
    })
}

fn method(text: &str) -> Result<Method, InvalidValue> {
    let right = "Give methods in capitals, like GET, OPTIONS";
    Method::read(text).map_err(|_| InvalidValue::new(format!("{text:?} is no method"), right))
}

fn member(text: &str) -> Result<Member, InvalidValue> {
    let right = "Give an address, a domain like @example.org, or a group like group:staff";
    let read = match text.strip_prefix("group:") {
        Some(name) => name.parse().ok().map(Member::Group),
        None if text.contains('@') => AllowListEntry::read(text).ok().map(Member::Listed),
        None => None,
    };
    read.ok_or_else(|| InvalidValue::new(format!("{text:?} names nobody"), right))
}

fn public(text: &str) -> Result<(), InvalidValue> {
    let right = "Give \"public\", or level instead";
    if text == "public" { Ok(()) } else { Err(InvalidValue::new(format!("{text:?} is not known"), right)) }
}

fn level(text: &str) -> Result<u8, InvalidValue> {
    let right = "Give 1 for any account, 2 for a second factor, 3 for a security key";
    let level = text.parse().ok().filter(|level| (1..=3).contains(level));
    level.ok_or_else(|| InvalidValue::new(format!("{text} is no level"), right))
}

/// Parses a time such as `90s`, `10m` or `2h`, up to the 12 hours that a session lasts.
fn span(text: &str) -> Result<Duration, InvalidValue> {
    let read = || {
        let unit = text.chars().last()?;
        let number: u64 = text.strip_suffix(unit)?.parse().ok()?;
        let secs = match unit {
            's' => Some(number),
            'm' => number.checked_mul(60),
            'h' => number.checked_mul(3600),
            _ => None,
        };
        secs.filter(|secs| (30..=12 * 3600).contains(secs)).map(Duration::from_secs)
    };
    let right = "Give a time from 30s to 12h, like 10m";
    read().ok_or_else(|| InvalidValue::new(format!("{text:?} is no such time"), right))
}
