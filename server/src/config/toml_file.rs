//! Reads `postern.toml`: the text and the line of each setting, and a mistake for everything unknown.

use std::path::Path;

use toml::de::{DeInteger, DeTable, DeValue};

use super::mistake::{InvalidValue, Mistake, Source, did_you_mean};
use super::setting::{SETTINGS, Setting};

type Put<'p> = &'p mut dyn FnMut(&'static Setting, String, Source);

/// Passes every setting of the file to `put`. An unreadable file is recorded as a mistake.
pub fn read(path: &Path, named_by: &Source, put: Put<'_>, mistakes: &mut Vec<Mistake>) {
    let text = match std::fs::read_to_string(path) {
        Ok(text) => text,
        Err(error) => {
            let what = format!("{} cannot be read: {error}", path.display());
            let wrong = InvalidValue::new(what, "Name a TOML file in UTF-8 that this user may read");
            return mistakes.push(Mistake { key: "config".into(), source: named_by.clone(), wrong });
        }
    };
    let (table, errors) = DeTable::parse_recoverable(&text);
    let mut reader = Reader { path, text: &text, put, mistakes };
    for error in &errors {
        let at = error.span().map_or(0, |span| span.start);
        reader.wrong("syntax", at, InvalidValue::new(error.message(), "TOML is described at https://toml.io"));
    }
    // After a syntax error the remaining content is unreliable.
    if errors.is_empty() {
        reader.table("", table.get_ref());
    }
}

struct Reader<'r> {
    path: &'r Path,
    text: &'r str,
    put: Put<'r>,
    mistakes: &'r mut Vec<Mistake>,
}

impl Reader<'_> {
    fn source(&self, at: usize) -> Source {
        let line = 1 + self.text.get(..at).unwrap_or_default().matches('\n').count();
        Source::File { path: self.path.to_owned(), line }
    }

    fn wrong(&mut self, key: &str, at: usize, wrong: InvalidValue) {
        let source = self.source(at);
        self.mistakes.push(Mistake { key: key.to_owned(), source, wrong });
    }

    fn table(&mut self, path: &str, table: &DeTable<'_>) {
        let mut entries: Vec<_> = table.iter().collect();
        let name_of = |key: &str| if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") };
        // Older names come first, so that the current name wins where both are given.
        entries.sort_by_key(|(key, _)| {
            let name = name_of(key.get_ref());
            Setting::by_name(&name).is_none_or(|setting| setting.name == name)
        });
        for (key, value) in entries {
            let name = name_of(key.get_ref());
            self.entry(&name, key.span().start, value.get_ref());
        }
    }

    fn entry(&mut self, name: &str, at: usize, value: &DeValue<'_>) {
        let section = SETTINGS.iter().any(|s| s.name.strip_prefix(name).is_some_and(|rest| rest.starts_with('.')));
        match (Setting::by_name(name), value) {
            (Some(setting), _) => self.setting(setting, at, value),
            // Each setting of a misspelt section gets a suggestion.
            (None, DeValue::Table(inner)) if section || !inner.is_empty() => self.table(name, inner),
            (None, _) if section => {
                let right = format!("Write a section: [{name}] and its settings below");
                self.wrong(name, at, InvalidValue::new("is a section, not a setting", right));
            }
            (None, _) => {
                let right = did_you_mean(name, |setting| setting.name.to_owned());
                self.wrong(name, at, InvalidValue::new("is no setting", right));
            }
        }
    }

    fn setting(&mut self, setting: &'static Setting, at: usize, value: &DeValue<'_>) {
        match text_of(setting, value) {
            Ok(text) => {
                let source = self.source(at);
                (self.put)(setting, text, source);
            }
            Err(wrong) => self.wrong(setting.name, at, wrong),
        }
    }
}

/// Converts a value to the syntax of environment variables without changing its meaning. Every setting accepts a
/// string; integers and booleans are accepted where the default is one.
fn text_of(setting: &Setting, value: &DeValue<'_>) -> Result<String, InvalidValue> {
    let default = setting.default.unwrap_or_default();
    let (is_number, is_boolean) = (default.parse::<u64>().is_ok(), default.parse::<bool>().is_ok());
    let expected = match value {
        DeValue::String(text) => return Ok(text.to_string()),
        DeValue::Integer(number) if is_number => return decimal(number),
        DeValue::Boolean(truth) if is_boolean => return Ok(truth.to_string()),
        DeValue::Array(items) if setting.is_list => {
            let texts = items.iter().map(|item| text_of(setting, item.get_ref()));
            let list = texts.collect::<Result<Vec<_>, _>>()?.join(",");
            if setting.name == "sign_up" && list.trim() == "open" {
                return Err(InvalidValue::new("has a keyword in a list", "Give \"open\" without brackets"));
            }
            return Ok(list);
        }
        _ if is_number => "Give an integer",
        _ if is_boolean => "Give true or false",
        _ if setting.is_list => "Give a string in quotes, or an array of strings",
        _ => "Give a string in quotes",
    };
    Err(InvalidValue::new(format!("is of type {}", value.type_str()), expected))
}

/// Returns an integer of any base in decimal notation.
pub fn decimal(number: &DeInteger<'_>) -> Result<String, InvalidValue> {
    let value = i64::from_str_radix(number.as_str(), number.radix());
    value.map(|value| value.to_string()).map_err(|_| InvalidValue::new("is out of range", "Give a 64-bit integer"))
}
