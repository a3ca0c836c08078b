//! The catalogue of all texts on pages and in emails, in every language, with one submodule for each page. Texts are
//! plain and short, and address the user directly. [`language`] selects the language.
//!
//! The message for a refusal says what happened, then what to do. Numbers and names are parameters, so that no other
//! module assembles sentences from pieces.

pub mod account;
pub mod activity;
pub mod app_password;
pub mod challenge;
pub mod change_address;
pub mod clients;
pub mod delete_account;
pub mod email_code;
pub mod emails;
pub mod end_sessions;
pub mod front;
pub mod gate;
pub mod keep;
pub mod labels;
pub mod language;
pub mod level;
pub mod message;
pub mod not_me;
pub mod note;
pub mod notifications;
pub mod outbox;
pub mod outcome;
pub mod overview;
pub mod phone;
pub mod protection;
pub mod quorum;
pub mod recovery;
pub mod reference;
pub mod refusals;
pub mod remove_factor;
pub mod session;
pub mod shell;
pub mod sign_in;
pub mod span;
pub mod step_up;
pub mod vault;
pub mod when;

use std::borrow::Cow;

/// The text of a note: what happened, then what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub title: Cow<'static, str>,
    pub text: Cow<'static, str>,
}

impl Message {
    pub fn new(title: impl Into<Cow<'static, str>>, text: impl Into<Cow<'static, str>>) -> Self {
        Self { title: title.into(), text: text.into() }
    }

    /// A message without parameters, for constants.
    pub const fn fixed(title: &'static str, text: &'static str) -> Self {
        Self { title: Cow::Borrowed(title), text: Cow::Borrowed(text) }
    }
}

impl From<(&'static str, &'static str)> for Message {
    fn from((title, text): (&'static str, &'static str)) -> Self {
        Self::new(title, text)
    }
}

/// The text of a note with a countdown: what happened, then how long to wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    pub title: &'static str,
    pub text: Counting,
    pub secs: u64,
}

/// A sentence with a countdown, and the sentence that replaces it at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counting {
    pub before: &'static str,
    pub after: &'static str,
    pub over: &'static str,
}
