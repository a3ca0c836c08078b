//! The texts about recovery codes, on the page that shows them and in challenges.

mod de;
mod en;

use crate::words::Message;
use crate::words::labels::FactorLabel;
use crate::words::language::select;
use crate::words::note::NoteText;
use crate::words::refusals::Wording;
use postern_core::model::Hint;

pub struct Words {
    pub label: FactorLabel,
    pub code_hint: &'static str,

    pub title: &'static str,
    pub heading: &'static str,
    pub lede: &'static str,
    /// If they are created after a second factor was added.
    pub lede_after_setup: fn(factor: &str) -> String,
    /// If they replace older codes.
    pub old_ones_work: &'static str,
    pub list: &'static str,
    pub copy: &'static str,
    pub copied: &'static str,
    pub not_copied: &'static str,
    pub download: &'static str,
    pub file: &'static str,
    pub print: &'static str,
    pub saved: &'static str,

    /// On the printed sheet and in the downloaded file.
    pub sheet_title: fn(portal: &str) -> String,
    pub of_account: fn(address: &str) -> String,
    pub purpose: &'static str,

    pub missing: Message,
    pub malformed: Message,
    pub wrong: Message,
    pub used: Message,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// The messages for refused recovery codes.
pub struct RecoveryWording;

impl Wording for RecoveryWording {
    fn missing(&self) -> Message {
        words().missing.clone()
    }

    fn malformed(&self) -> Message {
        words().malformed.clone()
    }

    fn wrong(&self, _hint: Option<&Hint>) -> Message {
        words().wrong.clone()
    }

    fn used(&self, _fresh_in_secs: Option<u64>) -> NoteText {
        words().used.clone().into()
    }
}
