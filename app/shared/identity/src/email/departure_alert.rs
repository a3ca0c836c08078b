//! The email that tells administrators what people's departures have ended, or are about to end.

use postern_core::model::{Email, EmailAddress, Timestamp};
use serde::{Deserialize, Serialize};

use super::layout::{Content, Envelope, Item, Panel, Sender};
use super::person::without_url;
use crate::i18n;

/// Why somebody's departure is announced.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DepartureCause {
    /// The account was disabled.
    Disabled,
    /// The account was deleted.
    Deleted,
    /// The account's access is going to end at this time.
    EndDate(Timestamp),
}

/// How many credentials that programs use an account has. Disabling the account erases them, so they are counted in
/// that commit.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub struct ProgramCredentials {
    /// The number of app passwords that were used lately.
    pub app_passwords: usize,
    /// The number of admin tokens that have not expired.
    pub admin_tokens: usize,
}

/// What one person's departure ends. It has counts and no names, because a member could write a lure into a name.
#[derive(Clone, Serialize, Deserialize)]
pub struct DepartureNotice {
    /// The person's address.
    pub address: EmailAddress,
    /// What has happened, or will happen, to their account.
    pub cause: DepartureCause,
    /// The number of their MFA API keys.
    pub api_keys: usize,
    /// The numbers of their app passwords and admin tokens.
    pub credentials: ProgramCredentials,
    /// The number of open invitations that they have sent.
    pub invitations: usize,
    /// The number of people whom they have invited, and who are disabled with them.
    pub enrolling: usize,
    /// The number of shared accounts whose password or secret they may know.
    pub shared_accounts: usize,
}

impl DepartureNotice {
    /// Returns a line for each count that is not zero. There are none if the departure ends only sessions.
    pub fn facts(&self) -> Vec<String> {
        let fact = |count: usize, label: String| {
            (count > 0).then(|| t!("mail-departures", "fact", label = label, number = i18n::number(count)))
        };
        let facts = [
            fact(self.api_keys, t!("mail-departures", "api-keys")),
            fact(self.credentials.app_passwords, t!("mail-departures", "app-passwords")),
            fact(self.credentials.admin_tokens, t!("mail-departures", "admin-tokens")),
            fact(self.invitations, t!("mail-departures", "invitations")),
            fact(self.enrolling, t!("mail-departures", "enrolling")),
            fact(self.shared_accounts, t!("mail-departures", "shared-accounts")),
        ];
        facts.into_iter().flatten().collect()
    }

    fn item(&self, from: Sender<'_>) -> Item {
        let address = without_url(self.address.to_punycode());
        let name = match self.cause {
            DepartureCause::Disabled => t!("mail-departures", "disabled", address = address),
            DepartureCause::Deleted => t!("mail-departures", "deleted", address = address),
            DepartureCause::EndDate(at) => {
                t!("mail-departures", "end-date", address = address, day = from.day(at.just_before()))
            }
        };
        Item { name, description: self.facts().join(" · ") }
    }
}

/// Renders the email in the current language. `others` is the number of further departures, which it does not name.
pub(crate) fn departure_alert(
    from: Sender<'_>,
    to: EmailAddress,
    notices: &[DepartureNotice],
    others: usize,
    now: Timestamp,
) -> Email {
    let items = notices.iter().map(|notice| notice.item(from)).collect();
    let details = Vec::from_iter((others > 0).then(|| t_count!("mail-departures", "others", count = others)));

    Content {
        heading: t!("mail-departures"),
        text: t!("mail-departures", "text"),
        panel: Panel { items, details, ..Panel::default() },
        button: Some(from.link(t!("mail-departures", "button"), "/admin/people")),
        notes: vec![t!("mail-departures", "advice")],
        ..Content::default()
    }
    .render(from, Envelope::notification(to, now))
}
