//! The type for the portal's pages. Forms and return addresses can only lead to a page that is declared in the code,
//! which prevents open redirects.

use axum::Router;
use axum::handler::Handler;
use axum::routing::get;
use derive_more::Display;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

/// Declares a [`Page`] constant for each `NAME = "/path";`.
#[macro_export]
macro_rules! pages {
    (impl Page; $($(#[$doc:meta])* $name:ident = $path:literal;)+) => {
        impl Page {
            $($(#[$doc])* pub const $name: Self = Self::declared($path);)+
        }
        $($crate::inventory::submit!(Page::$name);)+
    };
    ($($(#[$doc:meta])* $name:ident = $path:literal;)+) => {
        $($(#[$doc])* pub const $name: $crate::ui::path::Page = $crate::ui::path::Page::declared($path);)+
        $($crate::inventory::submit!($name);)+
    };
}

/// A page that some crate has declared with [`pages!`](crate::pages). It is stored as its path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Display)]
#[serde(transparent)]
pub struct Page(&'static str);

inventory::collect!(Page);

impl Page {
    /// Creates a page. Only the `pages!` macro may call this, because the macro also registers the page.
    #[doc(hidden)]
    pub const fn declared(path: &'static str) -> Self {
        assert!(matches!(path.as_bytes(), [b'/'] | [b'/', b'a'..=b'z', ..]), "a page has a local path");
        Self(path)
    }

    /// Returns the declared page that has this path.
    pub fn find(path: &str) -> Option<Self> {
        inventory::iter::<Self>().find(|page| page.path() == path).copied()
    }

    /// Returns the path, which begins with `/` and has no query string.
    pub const fn path(self) -> &'static str {
        self.0
    }

    /// Returns a router that shows this page with `handler`.
    pub fn router<T: 'static, S: Clone + Send + Sync + 'static>(self, handler: impl Handler<T, S>) -> Router<S> {
        Router::new().route(self.0, get(handler))
    }

    /// Returns the path with a query string, which must be encoded and may be empty.
    pub fn with_query(self, query: &str) -> String {
        if query.is_empty() { self.to_string() } else { format!("{self}?{query}") }
    }
}

impl<'de> Deserialize<'de> for Page {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let path = String::deserialize(deserializer)?;
        Self::find(&path).ok_or_else(|| D::Error::custom("no page has this path"))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::Page;

    pages! {
        EXAMPLE = "/example";
    }

    #[test]
    fn only_declared_pages_are_read_back() {
        for page in [Page::ACCOUNT, EXAMPLE] {
            assert_eq!(from_value(json!(page)).ok(), Some(page));
        }
        for path in ["/undeclared", "//example.org", "https://example.org/account"] {
            assert!(from_value::<Page>(json!(path)).is_err(), "{path}");
        }
    }
}
