//! The values of one entry. People may be able to edit their own, so what is kept of them is bounded.

use std::collections::HashMap;

use ldap3::{ResultEntry, SearchEntry};
use postern_core::model::Language;

/// Longer than any valid name or address, so that a value that was cut off is still rejected.
const MAX_VALUE_CHARS: usize = 320;
const MAX_ADDRESSES: usize = 16;

/// An entry whose attributes are found without regard to case, because servers answer in their own spelling.
pub(super) struct Attributes(SearchEntry);

impl Attributes {
    /// Panics if the entry is malformed.
    pub fn new(entry: ResultEntry) -> Self {
        Self(SearchEntry::construct(entry))
    }

    pub fn dn(&self) -> &str {
        &self.0.dn
    }

    pub fn all(&self, name: &str) -> &[String] {
        values(&self.0.attrs, name)
    }

    pub fn first(&self, name: &str) -> Option<&str> {
        self.all(name).first().map(String::as_str)
    }

    pub fn integer(&self, name: &str) -> Option<i64> {
        self.first(name)?.parse().ok()
    }

    /// Returns whether any value is `true`. Tools write it in either case.
    pub fn is_true(&self, name: &str) -> bool {
        self.all(name).iter().any(|value| value.eq_ignore_ascii_case("true"))
    }

    /// Returns the first value of a binary attribute, which `ldap3` files as text if it happens to be UTF-8.
    pub fn bytes(&self, name: &str) -> Option<&[u8]> {
        let binary = values(&self.0.bin_attrs, name).first().map(Vec::as_slice);
        binary.or_else(|| self.first(name).map(str::as_bytes))
    }

    /// Returns the first value, cut off at a length that is safe to keep.
    pub fn text(&self, name: &str) -> Option<String> {
        self.first(name).map(bounded)
    }

    pub fn display_name(&self) -> Option<String> {
        self.text("displayName").or_else(|| self.text("cn"))
    }

    /// Returns the best supported `preferredLanguage`, which has the syntax of `Accept-Language` (RFC 2798, section 2.7).
    pub fn language(&self) -> Option<Language> {
        Language::negotiate(self.first("preferredLanguage")?)
    }

    pub fn addresses(&self) -> Vec<String> {
        self.all("mail").iter().take(MAX_ADDRESSES).map(|address| bounded(address)).collect()
    }
}

fn values<'a, T>(attributes: &'a HashMap<String, Vec<T>>, name: &str) -> &'a [T] {
    let found = attributes.iter().find(|(known, _)| known.eq_ignore_ascii_case(name));
    found.map_or(&[], |(_, values)| values)
}

fn bounded(value: &str) -> String {
    value.chars().take(MAX_VALUE_CHARS).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn binary_value_is_found_in_any_spelling_even_if_it_is_valid_text() {
        let attrs = HashMap::from([("OBJECTguid".to_owned(), vec!["0123456789abcdef".to_owned()])]);
        let entry = Attributes(SearchEntry { dn: String::new(), attrs, bin_attrs: HashMap::new() });
        assert_eq!(entry.bytes("objectGUID"), Some(&b"0123456789abcdef"[..]));
    }
}
