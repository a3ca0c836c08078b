//! Emails with codes, API keys and invitations. `notifications.rs` has those that report what happened to an account.

mod de;
mod en;

use super::language::select;

/// The texts of one email. The templates add its code, its details and its link.
#[derive(Clone, Debug)]
pub struct EmailText {
    /// What happened, for the subject line.
    pub subject: String,
    pub heading: String,
    pub text: String,
    /// Shown before the button.
    pub question: Option<&'static str>,
    pub button: &'static str,
    /// Paragraphs below the button.
    pub notes: Vec<String>,
}

/// The purpose of a code.
pub struct CodeText {
    pub heading: &'static str,
    pub text: &'static str,
}

pub struct Words {
    /// The last line of every email.
    pub sender: fn(portal: &str, origin: &str) -> String,

    pub confirm_address: CodeText,
    pub sign_in: CodeText,
    pub step_up: CodeText,
    pub change_address: CodeText,
    pub api_keys: CodeText,
    pub disable_api_key: CodeText,
    pub email_code: fn(what_for: &CodeText, code: &str, minutes: u64) -> EmailText,

    pub api_key: fn(hours: u64) -> EmailText,
    pub invitation: fn(portal: &str, days: u64) -> EmailText,
    /// Tells an owner that the portal was restored from a backup of the time `as_of`.
    pub restored: fn(as_of: &str) -> EmailText,
    /// The email with which an operator tests the delivery of emails.
    pub test: fn() -> EmailText,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}
