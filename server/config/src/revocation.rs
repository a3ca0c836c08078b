//! Loads a configuration that has mistakes, for the commands that take access away.
//!
//! A typo in the mail settings must not delay locking a thief out. But a typo in the store's settings must stop the
//! command, because it could otherwise change the wrong store and report success.

use postern_identity::settings::{Reader, Source, VARIABLE_PREFIX};

use super::organisation::Tables;
use super::sources::{self, similar_name};
use super::{Config, ConfigSources, SETTINGS};

/// A setting concerns the store if its name contains one of these words. Such settings locate the store, decrypt it, or
/// help to detect lost data.
const STORE_SETTINGS: [&str; 4] = ["data_dir", "redis", "master_key", "backup_dir"];

/// The values that replace invalid mail settings. Without any mail settings, a real portal would be mistaken for a
/// demo. The values are never used to send, because commands only queue emails, which the portal then sends with its
/// own settings.
const PLACEHOLDER_MAIL: [(&str, &str); 2] = [("smtp.url", "smtp://localhost"), ("mail.from", "postern@example.org")];

impl Config {
    /// Like [`Self::load`], but ignores unknown settings, and uses the defaults instead of invalid ones. The result
    /// must not be used to serve or to grant access.
    ///
    /// Returns `None` if a mistake may concern the store.
    pub fn load_for_revocation(sources: &ConfigSources) -> Option<Self> {
        let (mut reader, file) = sources::merge(sources);
        if !reader.errors.keys().all(is_clearly_about_something_else) {
            return None;
        }
        let tables = file.map_or_default(|file| Tables::read(&file, &mut reader.errors));

        loop {
            let config = Self::section().read(&mut reader);
            if reader.errors.keys().any(may_concern_store) {
                return None;
            }
            if let Some(config) = config {
                return Some(Self { organisation: config.organisation.with_tables(tables), ..config });
            }

            let before = reader.values.clone();
            reset_invalid_sections(&mut reader);
            if reader.values == before {
                return None;
            }
        }
    }
}

/// Returns whether the error about the setting `key` can safely be ignored, because it has nothing to do with the
/// store. An example is `smtp.ulr`: it resembles a setting that is not about the store, and is in that setting's
/// section. Either sign is enough.
///
/// Any other name could be a mistaken attempt to choose the store, such as `data` for `data_dir`. The result is also
/// `false` for the errors `config` and `syntax`, which mean that the file could not be read at all.
fn is_clearly_about_something_else(key: &str) -> bool {
    let name = normalize(key);
    if let Some(intended) = similar_name(&name, SETTINGS.iter().map(|setting| normalize(&setting.name))) {
        return !is_store_setting(&intended);
    }

    let mut sections = SETTINGS.iter().filter_map(|setting| Some(setting.name.split_once('.')?.0));
    let in_section = sections.find_map(|section| name.strip_prefix(section)?.strip_prefix('_'));
    // Do not ignore a name that would also be valid in `[redis]`. If the operator forgot that header, a Redis setting
    // such as `url` ends up in the previous section.
    in_section.is_some_and(|rest| SETTINGS.iter().all(|setting| setting.name != format!("redis.{rest}")))
}

/// Returns whether an error is about a setting of the store, which may be misspelt or in the wrong section.
fn may_concern_store(key: &str) -> bool {
    let name = normalize(key);
    let intended = similar_name(&name, SETTINGS.iter().map(|setting| normalize(&setting.name)));
    is_store_setting(&name) || intended.is_some_and(|name| is_store_setting(&name))
}

fn is_store_setting(name: &str) -> bool {
    STORE_SETTINGS.iter().any(|part| normalize(name).contains(part))
}

/// Normalises a setting's name for comparison. For example, both `redis.url` and `POSTERN_REDIS_URL` become
/// `redis_url`.
fn normalize(key: &str) -> String {
    key.trim_start_matches(VARIABLE_PREFIX).to_lowercase().replace(['.', '-'], "_")
}

/// Restores the defaults of every section that has an error. The whole section is reset, because its settings depend on
/// each other. Settings of the store are never reset.
fn reset_invalid_sections(reader: &mut Reader) {
    // Always reset the section `gate`. Errors in the rules file are reported under that file's own keys, so they would
    // not match the section, and no command that revokes access needs those rules.
    let invalid: Vec<&str> = reader.errors.keys().map(section_of).chain(["gate"]).collect();
    let is_reset = |name: &str| invalid.contains(&section_of(name)) && !is_store_setting(name);

    for setting in SETTINGS.iter().filter(|setting| is_reset(&setting.name)) {
        match setting.default {
            Some(default) => reader.values.insert(&setting.name, (default.to_owned().into(), Source::Default)),
            None => reader.values.remove(setting.name.as_str()),
        };
    }
    if PLACEHOLDER_MAIL.iter().any(|(name, _)| is_reset(name)) {
        for (name, value) in PLACEHOLDER_MAIL {
            reader.values.insert(name, (value.to_owned().into(), Source::Flag(name.to_owned())));
        }
    }
}

fn section_of(name: &str) -> &str {
    name.split_once('.').map_or(name, |(section, _)| section)
}
