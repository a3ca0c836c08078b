//! Reads the values of TOML tables that are not settings: gate rules and applications.

use std::fmt::Display;

use postern_identity::settings::{ConfigErrors, ParseResult};
use toml::Spanned;
use toml::de::DeValue;

use crate::files::{TomlFile, decimal};

pub(super) type Value<'a> = Spanned<DeValue<'a>>;

/// The error for a table that does not say whom it admits.
pub(super) const WHO_IS_REQUIRED: &str = "required; below this line, add the line who = [\"everyone\"] to admit every \
                                          account, or a line such as who = [\"group:staff\"] to admit only some";

/// Parses values, and reports every error with its line.
pub(super) struct ValueReader<'a> {
    pub file: &'a TomlFile,
    pub errors: &'a mut ConfigErrors,
}

impl ValueReader<'_> {
    pub fn error(&mut self, key: &str, offset: usize, message: impl Display) {
        self.errors.add(key, &self.file.source(offset), message);
    }

    pub fn scalar<T>(&mut self, key: &str, value: &Value<'_>, parse: impl Fn(&str) -> ParseResult<T>) -> Option<T> {
        let parsed = match value.get_ref() {
            DeValue::String(text) => parse(text),
            DeValue::Integer(number) => decimal(number).and_then(|text| parse(&text)),
            other => Err(format!("expected a string or an integer, got type {}", other.type_str())),
        };
        parsed.map_err(|message| self.error(key, value.span().start, message)).ok()
    }

    pub fn boolean(&mut self, key: &str, value: &Value<'_>) -> Option<bool> {
        let boolean = value.get_ref().as_bool();
        if boolean.is_none() {
            self.error(key, value.span().start, "expected true or false");
        }
        boolean
    }

    pub fn list<T>(&mut self, key: &str, value: &Value<'_>, parse: fn(&str) -> ParseResult<T>) -> Vec<T> {
        let DeValue::Array(items) = value.get_ref() else { return Vec::from_iter(self.scalar(key, value, parse)) };
        // Reject an empty list. It would match everything, which is rarely what the operator means.
        if items.is_empty() {
            self.error(key, value.span().start, "list is empty; add an item or remove the key");
        }
        items.iter().filter_map(|item| self.scalar(key, item, parse)).collect()
    }
}
