//! The email that tells administrators that a directory run is holding changes.

use postern_core::model::{Email, EmailAddress, Timestamp};

use super::layout::{Content, Envelope, Panel, Sender};
use crate::i18n;

/// Renders the email in the current language. `waiting` is the number of held changes. The email names nobody, because
/// people may be able to edit their own entry in the directory.
pub fn directory_alert(from: Sender<'_>, to: EmailAddress, waiting: usize, now: Timestamp) -> Email {
    let details = vec![t!("mail-directory-alert", "waiting", number = i18n::number(waiting))];

    Content {
        heading: t!("mail-directory-alert"),
        text: t!("mail-directory-alert", "text"),
        panel: Panel { details, ..Panel::default() },
        button: Some(from.link(t!("mail-directory-alert", "button"), "/admin/directory")),
        notes: vec![t!("mail-directory-alert", "reminder")],
        ..Content::default()
    }
    .render(from, Envelope::notification(to, now))
}
