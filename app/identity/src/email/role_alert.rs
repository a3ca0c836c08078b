//! The email that tells administrators that somebody has gained the use of a role.

use postern_core::model::{Email, EmailAddress, Role, Timestamp, UserId};
use postern_core::rules::limits::NOTIFICATION_LIFETIME;

use super::template::{Content, Envelope, Sender};
use crate::i18n;

/// What an account with a role has gained.
#[derive(Clone, Copy)]
pub(crate) enum RoleGain {
    Granted,
    KeyConfirmed,
    Enabled,
    /// Its end date was moved to a later day, or removed.
    Extended,
}

pub(crate) struct RoleAlert<'a> {
    pub gain: RoleGain,
    pub account: UserId,
    pub address: &'a EmailAddress,
    pub role: Role,
    /// The user name of whoever made the change, or the Unix user of a command.
    pub actor: Option<&'a str>,
    pub at: Timestamp,
}

/// Renders the email in the current language.
pub(crate) fn role_alert(from: Sender<'_>, to: EmailAddress, alert: &RoleAlert<'_>) -> Email {
    let address = alert.address.to_punycode();
    let text = match alert.gain {
        RoleGain::Granted => t!("mail-role-alert", "granted", address = address),
        RoleGain::KeyConfirmed => t!("mail-role-alert", "key", address = address),
        RoleGain::Enabled => t!("mail-role-alert", "enabled", address = address),
        RoleGain::Extended => t!("mail-role-alert", "extended", address = address),
    };

    let mut details = vec![
        (t!("mail-role-alert", "role"), i18n::role(alert.role)),
        (t!("notification-when"), from.day_and_time(alert.at)),
    ];
    details.extend(alert.actor.map(|name| (t!("mail-role-alert", "actor"), name.to_owned())));

    Content {
        subject: t!("mail-role-alert"),
        heading: t!("mail-role-alert"),
        text,
        details,
        button: t!("mail-role-alert", "button"),
        link: Some(format!("{}/admin/people/person?id={}", from.origin, alert.account)),
        notes: vec![t!("mail-role-alert", "note")],
        ..Content::default()
    }
    .render(from, Envelope { to, created_at: alert.at, ttl: NOTIFICATION_LIFETIME, requested_by: None })
}
