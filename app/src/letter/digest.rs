//! The email that summarizes repeated events of an account.

use super::news::{details, event, network, report};
use super::{Email, Envelope, LetterSender};
use crate::i18n::time;
use postern_core::model::{EventKind, Letter, MailAddress, SessionHandle, Timestamp};
use postern_core::rules::limits::NOTIFICATION_LIFETIME;

/// Events that are reported together instead of one by one.
#[derive(Clone, Copy, Debug)]
pub struct Repeated<'a> {
    pub counts: &'a [(EventKind, u32)],
    pub since: Timestamp,
    pub until: Timestamp,
    pub written_at: Timestamp,
    /// The networks that the events came from.
    pub networks: &'a [String],
    /// Whether there are more networks than these.
    pub has_more_networks: bool,
    /// The link "This wasn't me".
    pub link: Option<&'a str>,
}

/// Writes the digest to the owner of an account.
pub fn digest(
    from: LetterSender<'_>,
    to: MailAddress,
    repeated: &Repeated<'_>,
    asked_by: Option<SessionHandle>,
) -> Letter {
    let occurrences = |(what, count): &(EventKind, u32)| {
        t!("notification-occurrences", count = *count, title = event(*what, "").title)
    };
    let email = Email {
        list: repeated.counts.iter().map(occurrences).collect(),
        details: details(when(repeated), event_source(repeated)),
        ..report(from, message!("notification-digest"), repeated.link, false)
    };
    email.put(Envelope { to, written_at: repeated.written_at, lasts: NOTIFICATION_LIFETIME, asked_by })
}

fn when(repeated: &Repeated<'_>) -> String {
    let (since, until) = (time::full(repeated.since), time::full(repeated.until));
    if since == until { since } else { t!("notification-period", since = &since, until = &until) }
}

fn event_source(repeated: &Repeated<'_>) -> String {
    let networks: Vec<String> = repeated.networks.iter().map(|name| network(name)).collect();
    let networks = networks.join(", ");
    if repeated.has_more_networks { t!("notification-and-others", networks = &networks) } else { networks }
}
