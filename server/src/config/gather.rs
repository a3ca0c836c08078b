//! Merges file, environment and flags: the text of each setting, and where it came from.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::{Path, PathBuf};

use postern_core::model::Secret;

use super::mistake::{InvalidValue, Mistake, Source, did_you_mean};
use super::setting::{FILE_VARIABLE, PREFIX, SETTINGS, Secrecy, Setting};
use super::{secret_file, toml_file};

/// The settings file in the working directory, read when no other is named.
pub const DEFAULT_FILE: &str = "postern.toml";

/// The sources of the configuration, unparsed. Not `Debug`, since they may hold secrets.
#[derive(Clone, Default)]
pub struct ConfigSources {
    /// The value of `--config`.
    pub file: Option<PathBuf>,
    /// Environment variables. Only those that begin with `POSTERN_` are read.
    pub variables: Vec<(String, String)>,
    /// Names of `POSTERN_` variables whose value is not UTF-8.
    pub not_utf8: Vec<String>,
    /// Settings that were given as flags, by name.
    pub flags: Vec<(&'static str, String)>,
}

impl ConfigSources {
    /// Combines the environment of this process with the arguments of its command line.
    pub fn by_process(file: Option<PathBuf>, flags: Vec<(&'static str, String)>) -> Self {
        let (mut variables, mut not_utf8) = (Vec::new(), Vec::new());
        let named = std::env::vars_os().map(|(name, value)| (name.to_string_lossy().into_owned(), value));
        for (name, value) in named.filter(|(name, _)| name.starts_with(PREFIX)) {
            match value.into_string() {
                Ok(value) => variables.push((name, value)),
                Err(_) => not_utf8.push(name),
            }
        }
        Self { file, variables, not_utf8, flags }
    }

    /// Returns the settings file: named by the flag, else by the variable, else the usual one if it exists.
    fn file(&self) -> Option<(PathBuf, Source)> {
        if let Some(path) = &self.file {
            return Some((path.clone(), Source::Flag("config".into())));
        }
        let named = self.variables.iter().find(|(name, value)| name == FILE_VARIABLE && !value.is_empty());
        if let Some((name, value)) = named {
            return Some((value.into(), Source::Variable(name.clone())));
        }
        let usual = Path::new(DEFAULT_FILE);
        usual.exists().then(|| (usual.to_owned(), Source::Default))
    }
}

/// The text of each setting and its source. All texts are treated as secrets, since some are.
pub type Values = BTreeMap<&'static str, (Secret<String>, Source)>;

/// Merges the sources: flags override the environment, which overrides the file, which overrides defaults. An empty
/// variable or flag counts as unset, because shells and Compose produce one from an undefined variable.
pub fn gather(given: &ConfigSources, mistakes: &mut Vec<Mistake>) -> Values {
    let mut values: Values = SETTINGS
        .iter()
        .filter_map(|setting| Some((setting.name, (setting.default?.to_owned().into(), Source::Default))))
        .collect();
    let mut empty = Vec::new();
    let mut put = |setting: &'static Setting, text: String, source: Source| {
        let is_in_file = matches!(source, Source::File { .. });
        if !text.trim().is_empty() {
            values.insert(setting.name, (text.into(), source));
        } else if setting.secrecy == Secrecy::Is || setting.file_of.is_some() || (is_in_file && !setting.is_list) {
            empty.push((setting, source));
        } else if is_in_file {
            values.insert(setting.name, (String::new().into(), source));
        }
    };
    if let Some((path, named_by)) = given.file() {
        toml_file::read(&path, &named_by, &mut put, mistakes);
    }
    let mut variables: Vec<_> = given.variables.iter().filter(|(name, _)| name.starts_with(PREFIX)).collect();
    // Older names come first, so that the current name wins where both are given.
    variables.sort_by_key(|(name, _)| Setting::by_variable(name).is_none_or(|(_, is_alias)| !is_alias));
    for (name, value) in variables {
        match Setting::by_variable(name) {
            Some((setting, _)) => put(setting, value.clone(), Source::Variable(name.clone())),
            None if name == FILE_VARIABLE || is_of_a_neighbour(name, value) => {}
            None => mistakes.push(Mistake {
                key: name.clone(),
                source: Source::Variable(name.clone()),
                wrong: InvalidValue::new("is no setting", did_you_mean(name, Setting::variable)),
            }),
        }
    }
    for (name, value) in &given.flags {
        if let Some(setting) = Setting::by_name(name) {
            put(setting, value.clone(), Source::Flag(setting.flag().unwrap_or_default()));
        }
    }
    // An empty value is more likely a placeholder that nobody filled in than a deliberate choice.
    mistakes.extend(empty.into_iter().map(|(setting, source)| Mistake {
        key: setting.name.to_owned(),
        source,
        wrong: InvalidValue::new("is empty", "Give a value, or leave the setting out"),
    }));
    mistakes.extend(given.not_utf8.iter().map(|name| Mistake {
        key: SETTINGS.iter().find(|setting| setting.variable() == *name).map_or(name.as_str(), |s| s.name).to_owned(),
        source: Source::Variable(name.clone()),
        wrong: InvalidValue::new("is not UTF-8", "Give text in UTF-8"),
    }));
    secret_file::read_all(&mut values, mistakes);
    values
}

/// Returns the variables that were ignored because they describe neighbouring services.
pub fn neighbours(given: &ConfigSources) -> Vec<String> {
    let is_setting = |name: &str| name == FILE_VARIABLE || Setting::by_variable(name).is_some();
    let of_neighbours = given
        .variables
        .iter()
        .filter(|(name, value)| name.starts_with(PREFIX) && !is_setting(name) && is_of_a_neighbour(name, value));
    of_neighbours.map(|(name, _)| name.clone()).collect()
}

/// Whether a variable describes a neighbouring service. Kubernetes and Docker links set such variables in every
/// container: a service called "postern-redis" appears as `POSTERN_REDIS_SERVICE_HOST`,
/// `POSTERN_REDIS_SERVICE_PORT_TCP`, `POSTERN_REDIS_PORT` and `POSTERN_REDIS_PORT_6379_TCP_ADDR`. The values are
/// addresses, numbers, names of protocols and `tcp://…`. Docker adds the names of both containers as
/// `POSTERN_REDIS_NAME`, and the variables of the other one after `POSTERN_REDIS_ENV_`.
fn is_of_a_neighbour(name: &str, value: &str) -> bool {
    let value = value.trim();
    if name.contains("_ENV_") || (name.ends_with("_NAME") && value.starts_with('/')) {
        return true;
    }
    let is_number = value.parse::<u16>().is_ok();
    let is_address = value.parse::<IpAddr>().is_ok();
    let is_protocol = |text: &str| ["tcp", "udp", "sctp"].contains(&text);
    let is_url = value.split_once("://").is_some_and(|(protocol, _)| is_protocol(protocol));
    if name == "POSTERN_PORT" {
        // A number is more likely a mistaken attempt to set `POSTERN_ADDRESS`.
        return is_url;
    }
    let named = name.ends_with("_SERVICE_HOST")
        || name.contains("_SERVICE_PORT")
        || name.ends_with("_PORT")
        || name.contains("_PORT_");
    named && (is_number || is_address || is_url || is_protocol(value))
}
