//! Notifications: what happened to an account, when, from where, and what to do if it was not the owner. They contain
//! nothing that can be used to sign in.

use super::{Email, EmailText, Envelope, LetterSender};
use crate::i18n::{Message, support_contact, time};
use postern_core::model::{EventKind, Language, Letter, MailAddress, SessionHandle, Timestamp};
use postern_core::rules::limits::{NOTIFICATION_LIFETIME, REPORT_LINK_LIFETIME};

/// An event to be reported.
#[derive(Clone, Copy, Debug)]
pub struct News<'a> {
    pub what: EventKind,
    /// What changed: the name of a factor, a masked address, or the number of codes left.
    pub name: &'a str,
    pub at: Timestamp,
    pub browser: &'a str,
    pub network: &'a str,
    /// The link "This wasn't me".
    pub link: Option<&'a str>,
    /// Whom to contact if there is no link.
    pub support: Option<&'a str>,
}

/// A notification email, with the data that is needed to merge it into a digest.
#[derive(Clone, Debug)]
pub struct Notification {
    pub what: EventKind,
    pub network: String,
    pub link: Option<String>,
    pub language: Language,
    pub letter: Letter,
}

/// Writes the notification to the owner of an account.
pub fn news(from: LetterSender<'_>, to: MailAddress, news: &News<'_>, asked_by: Option<SessionHandle>) -> Letter {
    let cover = Envelope { to, written_at: news.at, lasts: NOTIFICATION_LIFETIME, asked_by };
    let mut email = match news.what {
        EventKind::Disowned => report_confirmation(from, news.name),
        what => report(from, event(what, news.name), news.link, what == EventKind::AddressReplaced),
    };
    if email.link.is_none() {
        email.text.notes.push(t!("notification-contact-support", contact = support_contact(news.support)));
    }
    Email { details: details(time::full(news.at), event_source(news)), ..email }.put(cover)
}

/// Returns an email with the link "This wasn't me", if there is one. `restores`: whether the link can also restore the
/// recipient's address.
pub(super) fn report<'a>(from: LetterSender<'a>, event: Message, link: Option<&str>, restores: bool) -> Email<'a> {
    let effect = t!("notification-not-me-effect", days = REPORT_LINK_LIFETIME.as_secs() / 86_400);
    let notes = [Some(effect), restores.then(|| t!("notification-can-restore"))];
    let text = EmailText {
        subject: event.title.clone(),
        heading: event.title,
        text: event.text,
        question: Some(t!("notification-was-it-you")),
        button: t!("notification-not-me"),
        notes: notes.into_iter().flatten().filter(|_| link.is_some()).collect(),
    };
    Email::new(from, text, link.map(str::to_owned))
}

/// Returns the email after "This wasn't me" was used. Its button leads to the sign-in page.
fn report_confirmation<'a>(from: LetterSender<'a>, done: &str) -> Email<'a> {
    let email = report(from, event(EventKind::Disowned, done), None, false);
    let text = EmailText { question: None, button: t!("notification-sign-in"), ..email.text };
    Email::new(from, text, Some(format!("{}/sign-in", from.origin)))
}

pub(super) fn details(when: String, event_source: String) -> Vec<(String, String)> {
    vec![(t!("notification-when"), when), (t!("notification-from"), event_source)]
}

fn event_source(news: &News<'_>) -> String {
    match (news.browser, network(news.network)) {
        ("", network) => network,
        (browser, network) => format!(
            "{}, {network}",
            browser.split_once(" on ").map_or_else(
                || browser.to_owned(),
                |(browser, system)| t!("notification-browser", browser = browser, system = system)
            )
        ),
    }
}

/// Replaces the network in events that an operator of the portal caused, including stored events.
pub const OPERATOR: &str = "an operator of the portal";

/// Returns the texts for an event.
pub fn event(what: EventKind, name: &str) -> Message {
    match what {
        EventKind::Enrolled => {
            Message::new(t!("notification-enrolled"), t!("notification-enrolled", "text", name = name))
        }
        EventKind::Renamed => Message::new(t!("notification-renamed"), t!("notification-renamed", "text", name = name)),
        EventKind::Removed => Message::new(t!("notification-removed"), t!("notification-removed", "text", name = name)),
        EventKind::Cloned => Message::new(t!("notification-cloned"), t!("notification-cloned", "text", name = name)),
        EventKind::BecameSynced => {
            Message::new(t!("notification-became-synced"), t!("notification-became-synced", "text", name = name))
        }
        EventKind::AccountMade => message!("notification-account-created"),
        EventKind::SignedIn => message!("notification-signed-in"),
        EventKind::CodesRenewed => message!("notification-codes-renewed"),
        EventKind::RecoveryUsed => Message::new(
            t!("notification-recovery-used"),
            t!("notification-recovery-used", "text", count = name.parse::<usize>().unwrap_or_default()),
        ),
        EventKind::AddressChanged => {
            Message::new(t!("notification-address-changed"), t!("notification-address-changed", "text", address = name))
        }
        EventKind::AddressReplaced => Message::new(
            t!("notification-address-replaced"),
            t!("notification-address-replaced", "text", address = name),
        ),
        EventKind::AddressRestored => Message::new(
            t!("notification-address-restored"),
            t!("notification-address-restored", "text", address = name),
        ),
        EventKind::WrongAnswers => {
            Message::new(t!("notification-wrong-answers"), t!("notification-wrong-answers", "text", name = name))
        }
        EventKind::FactorLocked => {
            Message::new(t!("notification-factor-locked"), t!("notification-factor-locked", "text", name = name))
        }
        EventKind::SessionsEnded => message!("notification-sessions-ended"),
        EventKind::Exported => message!("notification-exported"),
        EventKind::Deleted => message!("notification-deleted"),
        EventKind::Disowned => {
            Message::new(t!("notification-reported"), t!("notification-reported", "text", done = name))
        }
        EventKind::KeyApproved => {
            Message::new(t!("notification-key-approved"), t!("notification-key-approved", "text", name = name))
        }
        EventKind::RecoveryLinkIssued => message!("notification-recovery-link-issued"),
        EventKind::RecoveryLinkRedeemed => message!("notification-recovery-link-redeemed"),
        EventKind::AddressReleased => {
            Message::new(t!("notification-address-released"), t!("notification-address-released", "text", name = name))
        }
        EventKind::Reset => message!("notification-reset"),
        EventKind::Unblocked => message!("notification-unblocked"),
        EventKind::AppPasswordCreated => Message::new(
            t!("notification-app-password-created"),
            t!("notification-app-password-created", "text", name = name),
        ),
        EventKind::AppPasswordRemoved => Message::new(
            t!("notification-app-password-removed"),
            t!("notification-app-password-removed", "text", name = name),
        ),
        EventKind::Passed | EventKind::SignedOut | EventKind::CountNotRisen => {
            Message::new(t!("notification-used"), "")
        }
    }
}

/// Returns the name of a network for display.
pub fn network(network: &str) -> String {
    if network == OPERATOR { t!("notification-operator") } else { network.to_owned() }
}

/// Lists what the report did.
pub fn report_effects(sessions: usize, suspended: &[String], app_passwords: usize) -> Vec<String> {
    let mut done = vec![t!("report-sessions-ended", count = sessions)];
    done.extend(suspended.iter().map(|name| t!("report-factor-suspended", name = name)));
    done.extend((app_passwords > 0).then(|| t!("report-app-passwords-removed", count = app_passwords)));
    done
}

/// Lists what to do next, in this order.
pub fn report_next_steps(needs_recovery: bool, support: Option<&str>) -> Vec<String> {
    if needs_recovery {
        return vec![t!("report-secure-mailbox"), t!("recovery-ask-for-link", contact = support_contact(support))];
    }
    vec![
        t!("report-secure-mailbox"),
        t!("report-check-account"),
        t!("report-ask-support", contact = support_contact(support)),
    ]
}
