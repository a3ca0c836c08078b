//! Path matching. Applications and proxies disagree about escapes, doubled slashes, parameters and case, so a path can
//! look public to one and lead to an admin page in another.
//!
//! Instead of predicting how a path will be normalised, this module detects unambiguous paths, in linear time.

use std::borrow::Cow;

use derive_more::Display;
use percent_encoding::percent_decode_str;
use serde::{Deserialize, Serialize};

/// Path delimiters, followed by the Unicode compatibility forms of those delimiters and of `.`.
const DELIMITERS: &str = "%/\\;?#\u{2024}\u{2025}\u{fe30}\u{fe52}\u{ff0e}\u{ff0f}\u{fe68}\u{ff3c}\
                          \u{fe6a}\u{ff05}\u{37e}\u{fe54}\u{ff1b}\u{fe56}\u{ff1f}\u{fe5f}\u{ff03}";

/// A path prefix that matches whole segments: `/admin` covers `/admin` and `/admin/users`, not `/administrator`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, Display)]
#[display("/{}", _0.join("/"))]
pub struct PathPrefix(Vec<String>);

/// Error returned when the input is not a literal, canonical path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidPrefix {
    /// The prefix is not a canonical path.
    #[error("expected a path such as /admin, without escapes, parameters, double slashes or trailing dots")]
    Malformed,
    /// The prefix looks like a glob, regular expression, route template or list.
    #[error("patterns are not supported")]
    Pattern,
}

impl PathPrefix {
    /// The prefix `/`.
    pub const ROOT: Self = Self(Vec::new());

    /// Parses a path such as `/admin`. A slash at its end makes no difference.
    ///
    /// # Errors
    /// Fails if the text is not a canonical absolute path.
    pub fn parse(text: &str) -> Result<Self, InvalidPrefix> {
        let has_operator = text.contains(|c| "*^|,()[]{}<>".contains(c)) || text.ends_with('$');
        if has_operator || text.contains("/:") || text.contains(".+") {
            return Err(InvalidPrefix::Pattern);
        }
        let names = text.strip_prefix('/').ok_or(InvalidPrefix::Malformed)?.split_terminator('/');
        let parse = |name: &str| (is_single_segment(name) && !name.ends_with(['.', ' '])).then(|| name.to_owned());
        names.map(parse).collect::<Option<_>>().map(Self).ok_or(InvalidPrefix::Malformed)
    }

    /// Returns whether `self` is a prefix of `other`.
    pub fn covers_all_of(&self, other: &Self) -> bool {
        other.0.starts_with(&self.0)
    }

    /// Returns whether the prefix is `/`, which covers every path.
    pub const fn is_root(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the number of segments.
    pub(super) fn depth(&self) -> usize {
        self.0.len()
    }
}

/// A path that all proxies and applications split into the same segments.
pub(super) struct CanonicalPath<'a>(Vec<Segment<'a>>);

impl<'a> CanonicalPath<'a> {
    /// Returns `None` if the path is not canonical.
    pub(super) fn parse(path: &'a str) -> Option<Self> {
        path.strip_prefix('/')?.split_terminator('/').map(Segment::parse).collect::<Option<_>>().map(Self)
    }

    /// Returns whether the path begins with `prefix`, spelled exactly as a browser sends it.
    pub(super) fn is_inside(&self, prefix: &PathPrefix) -> bool {
        prefix.depth() <= self.0.len() && self.0.iter().zip(&prefix.0).all(|(segment, name)| segment.equals(name))
    }

    /// Returns whether the path would be inside `prefix` without a suffix such as `.json` on the prefix's last segment.
    /// Rails and other frameworks serve `/admin.json` as another format of `/admin`.
    pub(super) fn is_format_of(&self, prefix: &PathPrefix) -> bool {
        let Some((name, parents)) = prefix.0.split_last() else { return false };
        let has_suffix = |segment: &Segment<'_>| {
            segment.decoded.to_lowercase().strip_prefix(&name.to_lowercase()).is_some_and(|rest| rest.starts_with('.'))
        };
        self.0.get(parents.len()).is_some_and(has_suffix)
            && self.0.iter().zip(parents).all(|(segment, name)| segment.equals(name))
    }

    /// Returns whether the path is certain to be outside `prefix`, no matter how an application normalises it. The
    /// first `configured` segments of the path are known to match a configured rule, so special characters in those
    /// segments are trusted.
    pub(super) fn is_outside(&self, prefix: &PathPrefix, configured: usize) -> bool {
        let mut pairs = self.0.iter().zip(&prefix.0).enumerate();
        let Some((index, (segment, name))) = pairs.find(|(_, (segment, name))| !segment.equals(name)) else {
            return self.0.len() < prefix.depth();
        };
        if index < configured || segment.raw.bytes().all(is_unreserved_or_at) {
            // Some applications ignore case, and Windows ignores trailing dots.
            let letters = segment.decoded.trim_end_matches('.').chars().flat_map(char::to_lowercase);
            return letters.ne(name.chars().flat_map(char::to_lowercase));
        }

        // Special characters may be decoded, case-folded or truncated, so compare only up to the first one.
        let mut plain = segment
            .raw
            .bytes()
            .zip(name.bytes())
            .take_while(|(a, b)| is_unreserved_or_at(*a) && is_unreserved_or_at(*b));
        plain.any(|(a, b)| !a.eq_ignore_ascii_case(&b))
    }
}

struct Segment<'a> {
    raw: &'a str,
    decoded: Cow<'a, str>,
}

impl<'a> Segment<'a> {
    fn parse(raw: &'a str) -> Option<Self> {
        let decoded = percent_decode_str(raw).decode_utf8().ok()?;
        (raw.is_ascii() && is_single_segment(&decoded)).then_some(Self { raw, decoded })
    }

    /// Returns whether the segment equals `name` and has no unnecessary percent-encoding.
    fn equals(&self, name: &str) -> bool {
        let encoded_len = |byte: u8| if byte.is_ascii_graphic() { 1 } else { 3 };
        self.decoded == name && self.raw.len() == name.bytes().map(encoded_len).sum::<usize>()
    }
}

/// Returns whether a decoded path segment stays one ordinary segment when a server normalises the path. It must not be
/// split, dropped or treated as `..`.
fn is_single_segment(name: &str) -> bool {
    name.contains(|c: char| !c.is_whitespace() && !matches!(c, '.' | '+' | '\u{feff}'))
        && !name.starts_with("..")
        && !name.contains(|c: char| c.is_control() || DELIMITERS.contains(c))
}

/// Returns whether a byte is unreserved (RFC 3986 §2.3) or `@`.
fn is_unreserved_or_at(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"-._~@".contains(&byte)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn non_canonical_prefix_is_rejected() {
        for text in [
            "", "admin", "/a//b", "//", "/a/../b", "/./a", "/a%20b", "/a?b", "/a#b", "/a;b", "/a\\b", "/a\nb", "/a.",
            "/a /b",
        ] {
            assert_eq!(PathPrefix::parse(text), Err(InvalidPrefix::Malformed), "{text:?}");
        }
    }

    #[test]
    fn pattern_is_rejected_as_prefix() {
        for text in ["/admin/*", "/*.php", "^/a", "/a$", "/a/.+", "/(a|b)", "/[ab]", "/a/{id}", "/a/:id", "/a,/b"] {
            assert_eq!(PathPrefix::parse(text), Err(InvalidPrefix::Pattern), "{text:?}");
        }
    }

    #[test]
    fn nested_escapes_are_rejected_instead_of_decoded_repeatedly() {
        assert!(CanonicalPath::parse(&format!("/%{}", "25".repeat(15_000))).is_none());
    }
}
