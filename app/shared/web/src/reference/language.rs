//! The programming language of the examples, which the reference's links pass on from page to page.

use http::Uri;

use crate::ui::path::parameter;

/// A language in which the examples can be shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Language {
    #[default]
    Curl,
    JavaScript,
    Python,
}

impl Language {
    pub const ALL: [Self; 3] = [Self::Curl, Self::JavaScript, Self::Python];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Curl => "curl",
            Self::JavaScript => "JavaScript",
            Self::Python => "Python",
        }
    }

    /// Returns the language that the query parameter `language` names, or else the default.
    pub fn from_uri(uri: &Uri) -> Self {
        let name = parameter(uri.query().unwrap_or_default(), "language").unwrap_or_default();
        Self::ALL.into_iter().find(|language| language.name().eq_ignore_ascii_case(&name)).unwrap_or_default()
    }

    /// Returns the URL of a page of the reference, with the query that shows its examples in this language.
    pub fn link(self, url: &str) -> String {
        if self == Self::default() {
            return url.to_owned();
        }
        let (path, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
        format!("{path}?language={}{fragment}", self.name().to_lowercase())
    }
}
