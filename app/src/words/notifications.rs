//! Emails that report what happened to an account.

mod de;
mod en;

use super::language::select;
use super::when;
use postern_core::model::{EventKind, Timestamp};

/// Replaces the network in events that an operator of the portal caused, including stored events.
pub const OPERATOR: &str = "an operator of the portal";

/// One kind of event.
pub struct Event {
    /// Contains no text that a user entered, because it is also the subject of the email.
    pub title: &'static str,
    /// `name` is what changed, such as the name of a factor or a partly hidden email address.
    pub text: fn(name: &str) -> String,
}

pub struct Words {
    pub enrolled: Event,
    pub renamed: Event,
    pub removed: Event,
    pub cloned: Event,
    pub became_synced: Event,
    pub account_made: Event,
    pub signed_in: Event,
    pub codes_renewed: Event,
    /// `name` is the number of codes left.
    pub recovery_used: Event,
    pub address_changed: Event,
    /// The same change, in the email to the old address.
    pub address_replaced: Event,
    pub address_restored: Event,
    pub wrong_answers: Event,
    pub factor_locked: Event,
    pub sessions_ended: Event,
    pub exported: Event,
    pub deleted: Event,
    /// `name` is the list of what was done, and what to do next.
    pub disowned: Event,
    pub key_approved: Event,
    pub recovery_link_issued: Event,
    pub recovery_link_redeemed: Event,
    pub address_released: Event,
    pub reset: Event,
    pub unblocked: Event,
    pub app_password_created: Event,
    pub app_password_removed: Event,
    /// Events that are not reported by email.
    pub used: Event,

    /// For several events in one email.
    pub digest: Event,
    pub occurrences: fn(title: &str, count: u32) -> String,

    pub when: &'static str,
    pub period: fn(since: &str, until: &str) -> String,
    pub from: &'static str,
    pub operator: &'static str,
    /// `name` is a browser, as in `Firefox on Linux`.
    pub browser: fn(name: &str) -> String,
    pub and_others: fn(networks: &str) -> String,

    pub was_it_you: &'static str,
    pub not_me: &'static str,
    pub sign_in: &'static str,
    pub not_me_effect: fn(days: u64) -> String,
    pub can_restore: &'static str,
    pub contact_support: fn(support: Option<&str>) -> String,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// Returns the texts for an event.
pub fn event(what: EventKind) -> &'static Event {
    let words = words();
    match what {
        EventKind::Enrolled => &words.enrolled,
        EventKind::Renamed => &words.renamed,
        EventKind::Removed => &words.removed,
        EventKind::Cloned => &words.cloned,
        EventKind::BecameSynced => &words.became_synced,
        EventKind::AccountMade => &words.account_made,
        EventKind::SignedIn => &words.signed_in,
        EventKind::CodesRenewed => &words.codes_renewed,
        EventKind::RecoveryUsed => &words.recovery_used,
        EventKind::AddressChanged => &words.address_changed,
        EventKind::AddressReplaced => &words.address_replaced,
        EventKind::AddressRestored => &words.address_restored,
        EventKind::WrongAnswers => &words.wrong_answers,
        EventKind::FactorLocked => &words.factor_locked,
        EventKind::SessionsEnded => &words.sessions_ended,
        EventKind::Exported => &words.exported,
        EventKind::Deleted => &words.deleted,
        EventKind::Disowned => &words.disowned,
        EventKind::KeyApproved => &words.key_approved,
        EventKind::RecoveryLinkIssued => &words.recovery_link_issued,
        EventKind::RecoveryLinkRedeemed => &words.recovery_link_redeemed,
        EventKind::AddressReleased => &words.address_released,
        EventKind::Reset => &words.reset,
        EventKind::Unblocked => &words.unblocked,
        EventKind::AppPasswordCreated => &words.app_password_created,
        EventKind::AppPasswordRemoved => &words.app_password_removed,
        EventKind::Passed | EventKind::SignedOut | EventKind::CountNotRisen => &words.used,
    }
}

/// Returns the name of a network for display.
pub fn network(network: &str) -> &str {
    if network == OPERATOR { words().operator } else { network }
}

/// Returns day and time, as in `15 January 2027, 08:00 UTC`.
pub fn moment(at: Timestamp) -> String {
    format!("{}, {} UTC", when::day(at), at.time_of_day())
}
