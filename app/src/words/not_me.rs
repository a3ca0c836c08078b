//! "This wasn't me": the page to which the link in an email leads.

mod de;
mod en;

use super::language::select;
use super::{Message, recovery};

pub struct Words {
    /// Used instead of the name of a factor, which only the email contains.
    pub a_factor: &'static str,

    pub title: &'static str,
    pub heading: &'static str,
    pub lede: &'static str,
    pub what: &'static str,
    pub at: &'static str,
    pub from: &'static str,

    pub consequence: &'static str,
    /// If the account has app passwords.
    pub removes_app_passwords: &'static str,
    pub not_me: &'static str,

    pub done_heading: &'static str,
    pub done_lede: &'static str,
    pub done_title: &'static str,
    pub sessions_ended: fn(sessions: usize) -> String,
    pub app_passwords_removed: fn(passwords: usize) -> String,

    pub next_title: &'static str,
    pub secure_mailbox: &'static str,
    pub ask_support: fn(support: Option<&str>) -> String,
    pub sign_in: &'static str,

    pub used: DeadLink,
    pub expired: DeadLink,
    pub ends_sessions: &'static str,
    pub will_suspend: fn(name: &str) -> String,
    pub will_need_recovery: &'static str,
    pub factor_suspended: fn(name: &str) -> String,
    pub check_account: &'static str,
}

/// The texts for a link that was used or has expired.
pub struct DeadLink {
    pub heading: &'static str,
    pub reason: &'static str,
    pub next: &'static str,
}

impl DeadLink {
    pub const fn message(&self) -> Message {
        Message::fixed(self.heading, self.reason)
    }
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// Lists what the report did.
pub fn done(sessions: usize, suspended: &[String], app_passwords: usize) -> Vec<String> {
    let words = words();
    let mut done = vec![(words.sessions_ended)(sessions)];
    done.extend(suspended.iter().map(|name| (words.factor_suspended)(name)));
    done.extend((app_passwords > 0).then(|| (words.app_passwords_removed)(app_passwords)));
    done
}

/// Lists what to do next, in this order.
pub fn steps(needs_recovery: bool, support: Option<&str>) -> Vec<String> {
    let words = words();
    if needs_recovery {
        return vec![words.secure_mailbox.to_owned(), (recovery::words().ask_for_link)(support)];
    }
    vec![words.secure_mailbox.to_owned(), words.check_account.to_owned(), (words.ask_support)(support)]
}
