//! Merges defaults, the configuration file, the environment, flags and secret files into raw values.

use std::cmp::Ordering;
use std::net::IpAddr;
use std::path::{Path, PathBuf};

use postern_core::model::Secret;
use postern_identity::settings::{ParseResult, Reader, Secrecy, Setting, Source, VARIABLE_PREFIX};
use toml::de::{DeTable, DeValue};

use super::files::{TomlFile, decimal, read_secret};
use super::parse::NEVER;
use super::{SETTINGS, copy, demo, missing_feature, organisation, origin};

/// Default configuration file, relative to the working directory.
pub const DEFAULT_FILE: &str = "postern.toml";
pub const FILE_VARIABLE: &str = "POSTERN_CONFIG";

/// The sources of the configuration, unparsed. Not `Debug`, since they may hold secrets.
#[derive(Clone, Default)]
pub struct ConfigSources {
    /// The value of `--config`.
    pub file: Option<PathBuf>,
    /// Environment variables. Only those that begin with `POSTERN_` are read.
    pub variables: Vec<(String, String)>,
    /// Names of `POSTERN_` variables whose value is not UTF-8.
    pub non_utf8_variables: Vec<String>,
    /// Settings that were given as flags, by name.
    pub flags: Vec<(&'static str, String)>,
    /// The value of `--port`, which replaces the port of `address`.
    pub port: Option<u16>,
    /// Set for `postern demo`: the token that it requires if other machines can reach it.
    pub demo_token: Option<Secret<String>>,
}

impl ConfigSources {
    /// Collects the process environment and combines it with the parsed CLI arguments.
    pub fn from_process(file: Option<PathBuf>, flags: Vec<(&'static str, String)>) -> Self {
        let mut variables = Vec::new();
        let mut non_utf8_variables = Vec::new();
        let environment = std::env::vars_os().map(|(name, value)| (name.to_string_lossy().into_owned(), value));
        for (name, value) in environment.filter(|(name, _)| name.starts_with(VARIABLE_PREFIX)) {
            match value.into_string() {
                Ok(value) => variables.push((name, value)),
                Err(_) => non_utf8_variables.push(name),
            }
        }
        Self { file, variables, non_utf8_variables, flags, ..Self::default() }
    }

    /// Returns the path of the configuration file: `--config`, or else `POSTERN_CONFIG`, or else `postern.toml` if it
    /// exists. `postern demo` does not use `postern.toml` by default, because that file configures a real portal.
    pub fn file(&self) -> Option<(PathBuf, Source)> {
        let default = Path::new(DEFAULT_FILE);
        let uses_default = self.demo_token.is_none() && default.exists();
        self.explicit_file().or_else(|| uses_default.then(|| (default.to_owned(), Source::Default)))
    }

    /// Returns the file that `--config` or else `POSTERN_CONFIG` names.
    pub fn explicit_file(&self) -> Option<(PathBuf, Source)> {
        if let Some(path) = &self.file {
            return Some((path.clone(), Source::Flag("config".into())));
        }
        let (name, value) = self.variables.iter().find(|(name, value)| name == FILE_VARIABLE && !value.is_empty())?;
        Some((value.into(), Source::Variable(name.clone())))
    }
}

/// Merges the sources: flags override the environment, which overrides the file, which overrides the defaults. Also
/// returns the file, for its tables that are not settings.
pub(super) fn merge(sources: &ConfigSources) -> (Reader, Option<TomlFile>) {
    let mut merger = Merger { reader: Reader::default() };
    for setting in SETTINGS.iter() {
        if let Some(default) = setting.default {
            merger.set(setting, default, Source::Default);
        }
    }

    let mut config_file = None;
    if let Some((path, source)) = sources.file() {
        match TomlFile::read(&path) {
            Ok(file) => {
                let table = file.parse(&mut merger.reader.errors);
                merger.add_table(&file, "", &table);
                drop(table);
                config_file = Some(file);
            }
            Err(message) => merger.reader.errors.add("config", &source, message),
        }
    }

    for (name, value) in sources.variables.iter().filter(|(name, _)| name.starts_with(VARIABLE_PREFIX)) {
        merger.add_variable(name, value);
    }
    for (name, value) in &sources.flags {
        if let Some(setting) = SETTINGS.iter().find(|setting| setting.name == *name) {
            merger.set(setting, value, Source::Flag(setting.flag().unwrap_or_default()));
        }
    }
    if copy::is_copy(&merger.reader) {
        copy::isolate(&mut merger.reader);
    }
    if let Some((mut address, port)) = origin::listen_address(&merger.reader).zip(sources.port) {
        address.set_port(port);
        merger.reader.values.insert("address", (address.to_string().into(), Source::Flag("port".into())));
    }

    if sources.demo_token.is_some() {
        merger.reader.is_demo_command = true;
        demo::reset_ignored_settings(&mut merger.reader);
        demo::choose_data_dir(&mut merger.reader, Path::new(DEFAULT_FILE));
    }
    merger.read_secret_files();

    let mut reader = merger.reader;
    for name in &sources.non_utf8_variables {
        reader.errors.add(name, &Source::Variable(name.clone()), "value is not UTF-8");
    }
    // If `public_origin` is not set, default to localhost with the port of the listen address.
    let address = origin::listen_address(&reader);
    if let Some(address) = address.filter(|address| address.port() != 0 && !reader.is_set("public_origin")) {
        let origin = format!("http://localhost:{}", address.port());
        reader.values.insert("public_origin", (origin.into(), Source::Default));
    }

    let is_local = origin::public_origin(&reader).is_some_and(|origin| demo::is_local(&origin, &reader));
    if is_local || reader.is_demo_command {
        postern_identity::settings::open_sign_up_by_default(&mut reader);
        if !reader.is_set("portal.front") {
            reader.values.insert("portal.front", ("walkthrough".to_owned().into(), Source::Default));
        }
    }
    if reader.is_demo_command && !is_local {
        demo::quieten_log(&mut reader);
    }
    (reader, config_file)
}

struct Merger {
    reader: Reader,
}

impl Merger {
    /// Overrides the value of a setting. An empty variable or flag counts as unset, because shells and Compose turn an
    /// undefined variable into an empty one. An empty secret or an empty single value in the file is an error, because
    /// it is probably a placeholder that was not filled in.
    fn set(&mut self, setting: &'static Setting, text: &str, source: Source) {
        let is_empty = text.trim().is_empty();
        let is_in_file = matches!(source, Source::File { .. });
        let is_secret = setting.secrecy == Secrecy::Secret || setting.file_for.is_some();
        if is_empty && (is_secret || (is_in_file && !setting.is_list)) {
            self.reader.errors.add(&setting.name, &source, "value is empty; set one or remove the setting");
        } else if !is_empty || is_in_file {
            self.reader.values.insert(&setting.name, (text.to_owned().into(), source));
        }
    }

    fn add_variable(&mut self, name: &str, value: &str) {
        let source = Source::Variable(name.to_owned());
        match SETTINGS.iter().find(|setting| setting.variable() == name) {
            Some(setting) => self.set(setting, value, source),
            None if name == FILE_VARIABLE => {}
            None if is_service_link(name, value) => self.reader.ignored_variables.push(name.to_owned()),
            None => {
                let message = unknown_setting(name, SETTINGS.iter().map(Setting::variable));
                self.reader.errors.add(name, &source, message);
            }
        }
    }

    fn add_table(&mut self, file: &TomlFile, prefix: &str, table: &DeTable<'_>) {
        for (key, value) in table {
            let name = format!("{prefix}{}", key.get_ref());
            let source = file.source(key.span().start);
            let section = format!("{name}.");
            let is_section = SETTINGS.iter().any(|setting| setting.name.starts_with(&section));

            match (SETTINGS.iter().find(|setting| setting.name == name), value.get_ref()) {
                (Some(setting), value) => match toml_to_text(setting, value) {
                    Ok(text) => self.set(setting, &text, source),
                    Err(message) => self.reader.errors.add(&name, &source, message),
                },
                (None, _) if organisation::TABLES.contains(&name.as_str()) => {}
                // Also descends into a misspelt section, so that each of its settings gets a suggestion.
                (None, DeValue::Table(inner)) if is_section || !inner.is_empty() => {
                    self.add_table(file, &section, inner);
                }
                (None, _) if is_section => self.reader.errors.add(&name, &source, "expected a table"),
                (None, _) => {
                    let known = SETTINGS.iter().map(|setting| setting.name.clone());
                    let message = misplaced_setting(&name).unwrap_or_else(|| unknown_setting(&name, known));
                    self.reader.errors.add(&name, &source, message);
                }
            }
        }
    }

    /// Sets each confidential setting `x` to the contents of the file that `x_file` names. If both are set, the
    /// source with the higher precedence wins.
    fn read_secret_files(&mut self) {
        for Setting { name, file_for, .. } in SETTINGS.iter() {
            let (Some(secret), Some((path, source))) = (file_for, self.reader.values.get(name.as_str()).cloned())
            else {
                continue;
            };
            let inline_source = self.reader.values.get(&**secret).map_or(&Source::Default, |(_, source)| source);

            match precedence(&source).cmp(&precedence(inline_source)) {
                Ordering::Less => drop(self.reader.values.remove(name.as_str())),
                Ordering::Equal => self.reader.error(secret, format!("conflicts with {name}")),
                Ordering::Greater => match read_secret(path.expose().trim()) {
                    Ok(text) => drop(self.reader.values.insert(secret, (text, source))),
                    Err(error) => self.reader.error(name, format!("cannot read {}: {error}", path.expose())),
                },
            }
        }
    }
}

const fn precedence(source: &Source) -> u8 {
    match source {
        Source::Default => 0,
        Source::File { .. } => 1,
        Source::Variable(_) => 2,
        Source::Flag(_) => 3,
    }
}

/// Builds the error for a setting that was accidentally written below a `[section]` header. For example, `data_dir`
/// below `[smtp]` is read as `smtp.data_dir`. Returns `None` if `name` does not look like such a mistake.
fn misplaced_setting(name: &str) -> Option<String> {
    let names = || SETTINGS.iter().map(|setting| setting.name.as_str());
    name.match_indices('.').find_map(|(dot, _)| {
        let (prefix, key) = name.split_at(dot + 1);
        let is_misplaced = names().any(|known| known.starts_with(prefix)) && names().any(|known| known == key);
        is_misplaced.then(|| format!("unknown setting in [{}]; move {key} above the first [section]", &name[..dot]))
    })
}

/// Formats the error for an unknown name, and suggests a similar known one.
fn unknown_setting(name: &str, known: impl Iterator<Item = String>) -> String {
    missing_feature(name).unwrap_or_else(|| match similar_name(name, known) {
        Some(known) => format!("unknown setting; did you mean {known}?"),
        None => "unknown setting; see `postern serve --help`".to_owned(),
    })
}

/// Finds the known name that is closest to a misspelt `name`. Returns `None` if none is close enough.
pub(super) fn similar_name(name: &str, known: impl Iterator<Item = String>) -> Option<String> {
    let (distance, closest) = known.map(|known| (strsim::damerau_levenshtein(name, &known), known)).min()?;
    (distance * 3 <= closest.trim_start_matches(VARIABLE_PREFIX).len()).then_some(closest)
}

/// Returns whether a variable was set by Kubernetes service links or Docker links. A service called "postern-redis"
/// appears as `POSTERN_REDIS_SERVICE_HOST`, `POSTERN_REDIS_PORT_6379_TCP_ADDR` and so on. Docker adds
/// `POSTERN_REDIS_NAME` and `POSTERN_REDIS_ENV_*`.
fn is_service_link(name: &str, value: &str) -> bool {
    let value = value.trim();
    if name.contains("_ENV_") || (name.ends_with("_NAME") && value.starts_with('/')) {
        return true;
    }

    let is_number = value.parse::<u16>().is_ok();
    let is_address = value.parse::<IpAddr>().is_ok();
    let is_protocol = |text: &str| ["tcp", "udp", "sctp"].contains(&text);
    let is_url = value.split_once("://").is_some_and(|(protocol, _)| is_protocol(protocol));

    if name == "POSTERN_PORT" {
        // Kubernetes sets this variable to a URL. A plain number is more likely somebody's attempt to choose the port,
        // so it is reported as an unknown setting.
        return is_url;
    }
    let has_link_name = name.ends_with("_SERVICE_HOST")
        || name.contains("_SERVICE_PORT")
        || name.ends_with("_PORT")
        || name.contains("_PORT_");
    has_link_name && (is_number || is_address || is_url || is_protocol(value))
}

/// Converts a TOML value to the text that the same setting would have in an environment variable. Every setting accepts
/// a string. An integer is accepted only for a number or a duration, and a boolean only for a boolean setting.
fn toml_to_text(setting: &Setting, value: &DeValue<'_>) -> ParseResult<String> {
    let default = setting.default.unwrap_or_default();
    let is_duration = default == NEVER || humantime::parse_duration(default).is_ok();
    let is_number = setting.is_integer || is_duration || default.parse::<u64>().is_ok();
    let is_boolean = setting.is_boolean || default.parse::<bool>().is_ok();

    let expected = match value {
        DeValue::String(text) => return Ok(text.to_string()),
        DeValue::Integer(number) if is_number => return decimal(number),
        DeValue::Boolean(value) if is_boolean => return Ok(value.to_string()),
        DeValue::Array(items) if setting.is_list => {
            let texts = items.iter().map(|item| toml_to_text(setting, item.get_ref()));
            let list = texts.collect::<ParseResult<Vec<_>>>()?.join(",");
            if setting.name == "sign_up" && list.trim() == "open" {
                return Err("unexpected keyword in a list; write \"open\" without brackets".to_owned());
            }
            return Ok(list);
        }
        DeValue::Table(table) if setting.is_table => return inline_table(table),
        _ if setting.is_table => "a table",
        _ if is_number => "an integer or a string",
        _ if is_boolean => "true or false",
        _ if setting.is_list => "a string or an array of strings",
        _ => "a string in quotes",
    };

    let example = setting.default.map_or_default(|default| format!("; the default is {default:?}"));
    Err(format!("expected {expected}, got type {}{example}", value.type_str()))
}

/// Formats a table of strings on one line.
fn inline_table(table: &DeTable<'_>) -> ParseResult<String> {
    // A JSON string is also a valid TOML string, because TOML supports the same escapes.
    let quoted = |text: &str| serde_json::Value::from(text).to_string();
    let pairs = table.iter().map(|(key, value)| match value.get_ref() {
        DeValue::String(text) => Ok(format!("{} = {}", quoted(key.get_ref()), quoted(text))),
        _ => Err(format!("expected a string for {}; a name with a dot needs quotes", key.get_ref())),
    });
    Ok(format!("{{ {} }}", pairs.collect::<ParseResult<Vec<_>>>()?.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typo_suggestion_ignores_common_variable_prefix() {
        let message = |name| unknown_setting(name, ["POSTERN_SMTP_URL", "POSTERN_LOG"].map(String::from).into_iter());
        assert!(message("POSTERN_SMPT_URL").contains("POSTERN_SMTP_URL?"));
        assert!(!message("POSTERN_PORT").contains("did you mean"));
    }
}
