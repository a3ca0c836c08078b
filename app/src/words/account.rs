//! The account page.

mod de;
mod en;

use super::Message;
use super::language::select;
use super::outcome::Outcome;
use super::{app_password, recovery, step_up};

pub struct Words {
    pub title: &'static str,
    pub heading: &'static str,
    pub contents: &'static str,

    pub address: &'static str,
    pub level: &'static str,
    /// What the level of the session means for the account, for levels 1 to 3.
    pub level_meaning: fn(level: u8) -> &'static str,
    pub created: &'static str,

    pub factors: &'static str,
    pub factors_text: &'static str,
    pub no_factors: &'static str,
    pub add: &'static str,
    pub add_first: &'static str,
    /// Shown before the date.
    pub added: &'static str,
    /// Shown before how long ago it was.
    pub used: &'static str,
    pub not_used: &'static str,
    pub change: &'static str,
    pub new_name: &'static str,
    pub save_name: &'static str,
    /// The accessible name of the same button.
    pub save_name_of: fn(name: &str) -> String,
    pub remove: &'static str,
    pub remove_of: fn(name: &str) -> String,

    pub codes: &'static str,
    pub codes_text: &'static str,
    pub no_codes: &'static str,
    /// Recovery codes need a second factor.
    pub codes_later: &'static str,
    pub get_codes: &'static str,
    pub renew: &'static str,
    pub renew_text: &'static str,
    pub renew_now: &'static str,
    /// Shown before the date.
    pub codes_made: &'static str,
    pub codes_left: fn(left: usize, of: usize) -> String,
    pub few_codes: &'static str,

    pub sessions: &'static str,
    pub sessions_text: &'static str,
    pub this_session: &'static str,
    /// Shown before how long ago it was.
    pub begun: &'static str,
    pub seen: &'static str,
    pub end: &'static str,
    pub end_of: fn(browser: &str, network: &str) -> String,
    pub end_others: &'static str,
    pub from: fn(network: &str) -> String,

    pub trusted: &'static str,
    pub trusted_text: &'static str,
    /// Shown before the date.
    pub trusted_until: &'static str,
    pub distrust: &'static str,
    pub distrust_of: fn(browser: &str) -> String,
    pub distrust_all: &'static str,

    pub activity: &'static str,
    pub activity_text: &'static str,
    pub older: fn(n: usize) -> String,

    pub data: &'static str,
    pub data_text: &'static str,
    pub export: &'static str,
    pub change_address: &'static str,
    pub delete: &'static str,

    pub offer_factor: Message,
    pub offer_codes: Message,

    /// If the portal requires a second factor and the account has none.
    pub required_heading: &'static str,
    pub required_lede: &'static str,

    pub fixed_name: Message,
    /// For recovery codes without a second factor, and for removing a second factor that the portal requires.
    pub second_factor_needed: Message,
    pub factor_gone: Message,
    pub codes_not_replaced: Message,
    pub already_signed_in: Message,
    /// After signing in with a recovery code. `left` is the number of codes left.
    pub recovery_used: fn(left: usize) -> Message,
    pub too_many_renewals: fn(wait_secs: u64) -> Message,

    pub account_created: Message,
    pub renamed: Message,
    pub codes_renewed: Message,
    pub session_ended: Message,
    pub others_ended: Message,
    pub trust_ended: Message,
    pub factor_added: fn(name: &str) -> Message,
    pub factor_removed: fn(name: &str) -> Message,
    pub address_changed: fn(address: &str) -> Message,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// Returns the message after a successful form. `name` is the name of the factor, or the new address.
pub fn outcome(outcome: Outcome, name: &str) -> Option<Message> {
    let words = words();
    Some(match outcome {
        Outcome::AccountMade => words.account_created.clone(),
        Outcome::AlreadySignedIn => words.already_signed_in.clone(),
        Outcome::SteppedUp => step_up::words().confirmed.clone(),
        Outcome::Renamed => words.renamed.clone(),
        Outcome::CodesRenewed => words.codes_renewed.clone(),
        Outcome::SessionEnded => words.session_ended.clone(),
        Outcome::OthersEnded => words.others_ended.clone(),
        Outcome::TrustEnded => words.trust_ended.clone(),
        Outcome::AppPasswordRemoved => app_password::words().removed.clone(),
        Outcome::KeyApproved => recovery::words().approved.clone(),
        Outcome::AddressReleased => recovery::words().address_released.clone(),
        Outcome::FactorAdded => (words.factor_added)(name),
        Outcome::Removed => (words.factor_removed)(name),
        Outcome::AddressChanged => (words.address_changed)(name),
        _ => return None,
    })
}
