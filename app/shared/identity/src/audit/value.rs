//! The values that an event records: what a change has set, or what a refused request has asked for.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

/// Texts longer than this many bytes are truncated. Every valid name, address and URI is shorter.
const MAX_TEXT_BYTES: usize = 1_000;

/// The maximum total size of the values in one event, in bytes.
const MAX_BYTES_PER_EVENT: usize = 2_500;

/// An upper bound for what the encoding adds to the texts of a value, in bytes.
const FRAMING_BYTES: usize = 10;

/// The old and the new value of a setting or parameter. If the setting is a list, each entry that was added or removed
/// appears as a separate value.
// Stored by position, so the order of the fields must not change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AuditValue {
    /// The setting or parameter, such as `level`.
    pub name: String,
    /// The value that was replaced or removed.
    pub old: Option<String>,
    /// The value that was set, added or asked for.
    pub new: Option<String>,
}

impl AuditValue {
    /// Records that `name` was set to `value`, without an old value.
    pub fn new(name: &str, value: &str) -> Self {
        Self::change(name, None, Some(value))
    }

    /// Records that the value `name` went from `old` to `new`. `None` means unset, and long texts are shortened.
    pub fn change(name: &str, old: Option<&str>, new: Option<&str>) -> Self {
        Self { name: name.to_owned(), old: old.map(shorten), new: new.map(shorten) }
    }

    /// Compares two JSON objects, and returns a value for each difference between their members. Null is treated as an
    /// empty object. Long texts stay whole until the event is staged.
    pub fn differences(before: &Value, after: &Value) -> Vec<Self> {
        let objects = [before, after].into_iter().filter_map(Value::as_object);
        let names: BTreeSet<&String> = objects.flat_map(serde_json::Map::keys).collect();
        names.into_iter().flat_map(|name| compare(name, &before[name], &after[name])).collect()
    }

    pub(super) fn shorten(&mut self) {
        *self = Self::change(&self.name, self.old.as_deref(), self.new.as_deref());
    }

    /// Returns the old and the new text, skipping either if it is unset.
    pub(super) fn texts(&self) -> impl Iterator<Item = &String> {
        self.old.iter().chain(&self.new)
    }

    /// Returns how many of `values`, counted from the start, fit into one event. The first value always counts as
    /// fitting.
    pub fn count_fitting(values: &[Self]) -> usize {
        let mut bytes = 0;
        let first_excess = values.iter().position(|value| {
            bytes += FRAMING_BYTES + value.name.len() + value.texts().map(String::len).sum::<usize>();
            bytes > MAX_BYTES_PER_EVENT
        });
        first_excess.map_or(values.len(), |count| count.max(1))
    }
}

/// Compares two JSON values. Lists of strings are compared as sets. Lists of objects are compared by position, because
/// they hold access rules, whose order matters.
fn compare(name: &str, old: &Value, new: &Value) -> Vec<AuditValue> {
    let change = |old: &Value, new: &Value| AuditValue { name: name.to_owned(), old: text(old), new: text(new) };
    if old == new {
        return Vec::new();
    }
    if !old.is_array() && !new.is_array() {
        return vec![change(old, new)];
    }

    let before = old.as_array().map_or_default(Vec::as_slice);
    let after = new.as_array().map_or_default(Vec::as_slice);
    if before.iter().chain(after).any(Value::is_object) {
        let indexes = 0..before.len().max(after.len());
        return indexes.flat_map(|index| compare(&format!("{name}[{index}]"), &old[index], &new[index])).collect();
    }

    let removed = before.iter().filter(|entry| !after.contains(entry)).map(|entry| change(entry, &Value::Null));
    let added = after.iter().filter(|entry| !before.contains(entry)).map(|entry| change(&Value::Null, entry));
    removed.chain(added).collect()
}

fn text(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::String(text) => Some(text.clone()),
        Value::Object(members) => {
            let mut members = members.clone();
            members.retain(|_, member| !member.is_null());
            Some(Value::Object(members).to_string())
        }
        other => Some(other.to_string()),
    }
}

fn shorten(text: &str) -> String {
    if text.len() <= MAX_TEXT_BYTES {
        return text.to_owned();
    }
    format!("{}…", &text[..text.floor_char_boundary(MAX_TEXT_BYTES)])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn order_counts_for_rules_but_not_for_texts() {
        let before = json!({ "who": ["a", "b"], "paths": [{ "path": "/a" }, { "path": "/b" }] });
        let after = json!({ "who": ["b", "a"], "paths": [{ "path": "/b" }, { "path": "/a" }] });

        let [a, b] = [Some(r#"{"path":"/a"}"#), Some(r#"{"path":"/b"}"#)];
        let expected = [AuditValue::change("paths[0]", a, b), AuditValue::change("paths[1]", b, a)];
        assert_eq!(AuditValue::differences(&before, &after), expected);
    }

    #[test]
    fn long_text_is_cut_between_characters_and_marked() {
        assert_eq!(shorten(&"€".repeat(400)), "€".repeat(333) + "…");
    }
}
