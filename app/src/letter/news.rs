//! Notifications: what happened to an account, when, from where, and what to do if it was not the owner. They contain
//! nothing that can be used to sign in.

use super::{Email, Envelope, LetterSender};
use crate::words::emails::EmailText;
use crate::words::notifications::{Event, event, moment, network, words};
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
        what => report(from, event(what), news.name, news.link, what == EventKind::AddressReplaced),
    };
    if email.link.is_none() {
        email.text.notes.push((words().contact_support)(news.support));
    }
    Email { details: details(moment(news.at), event_source(news)), ..email }.put(cover)
}

/// Returns an email with the link "This wasn't me", if there is one. `restores`: whether the link can also restore the
/// recipient's address.
pub(super) fn report<'a>(
    from: LetterSender<'a>,
    event: &Event,
    name: &str,
    link: Option<&str>,
    restores: bool,
) -> Email<'a> {
    let words = words();
    let effect = (words.not_me_effect)(REPORT_LINK_LIFETIME.as_secs() / 86_400);
    let notes = [Some(effect), restores.then(|| words.can_restore.to_owned())];
    let text = EmailText {
        subject: event.title.to_owned(),
        heading: event.title.to_owned(),
        text: (event.text)(name),
        question: Some(words.was_it_you),
        button: words.not_me,
        notes: notes.into_iter().flatten().filter(|_| link.is_some()).collect(),
    };
    Email::new(from, text, link.map(str::to_owned))
}

/// Returns the email after "This wasn't me" was used. Its button leads to the sign-in page.
fn report_confirmation<'a>(from: LetterSender<'a>, done: &str) -> Email<'a> {
    let email = report(from, event(EventKind::Disowned), done, None, false);
    let text = EmailText { question: None, button: words().sign_in, ..email.text };
    Email::new(from, text, Some(format!("{}/sign-in", from.origin)))
}

pub(super) fn details(when: String, event_source: String) -> Vec<(&'static str, String)> {
    vec![(words().when, when), (words().from, event_source)]
}

fn event_source(news: &News<'_>) -> String {
    match (news.browser, network(news.network)) {
        ("", network) => network.to_owned(),
        (browser, network) => format!("{}, {network}", (words().browser)(browser)),
    }
}
