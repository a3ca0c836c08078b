//! Decides when the owner of an app password or an admin token is warned that it is about to expire.

use std::ops::Range;
use std::time::Duration;

use postern_core::assurance;
use postern_core::model::{AdminToken, AppPassword, Timestamp, User};

use super::template::ExpiringKind;

/// How long before an app password or admin token expires its owner is warned. If a quarter of the credential's
/// lifetime is shorter than this, that quarter is used instead.
const NOTICE_PERIOD: Duration = Duration::from_hours(14 * 24);

/// How long a credential counts as being in use after its last use. This is long enough for a job that runs only every
/// three months.
const IN_USE_PERIOD: Duration = Duration::from_hours(100 * 24);

/// An app password or admin token that has been used, and whose owner has not yet been warned about its expiry.
pub(crate) struct ExpiringCredential {
    pub kind: ExpiringKind,
    /// The bytes of the id of the app password or the admin token.
    pub id: [u8; 16],
    pub name: String,
    /// The period in which the warning is sent. It ends when the credential expires.
    pub notice_period: Range<Timestamp>,
    /// When the credential was last used.
    last_used_at: Timestamp,
}

impl ExpiringCredential {
    pub(crate) fn all_of(user: &User) -> impl Iterator<Item = Self> {
        let passwords = user.account.iter().flat_map(|account| &account.organisation.app_passwords);
        let passwords = passwords.filter(|password| !password.is_expiry_announced);

        let tokens = user.admin_tokens().iter().filter(|token| !token.is_expiry_announced);
        let tokens = tokens.filter(|token| assurance::is_console_passkey(user, token.key));

        passwords.filter_map(Self::of_app_password).chain(tokens.filter_map(Self::of_admin_token))
    }

    fn of_app_password(password: &AppPassword) -> Option<Self> {
        let expires_at = password.expires_at?;
        let last_use = password.last_use.as_ref()?;

        Some(Self {
            kind: ExpiringKind::AppPassword,
            id: *password.id.as_bytes(),
            name: password.name.clone(),
            notice_period: notice_period(password.created_at, expires_at),
            last_used_at: last_use.at,
        })
    }

    fn of_admin_token(token: &AdminToken) -> Option<Self> {
        Some(Self {
            kind: ExpiringKind::AdminToken,
            id: *token.id.as_bytes(),
            name: token.name.clone(),
            notice_period: notice_period(token.created_at, token.expires_at),
            last_used_at: token.last_used_at?,
        })
    }

    pub(crate) fn needs_notice(&self, now: Timestamp) -> bool {
        self.notice_period.contains(&now) && now < self.last_used_at + IN_USE_PERIOD
    }
}

fn notice_period(created_at: Timestamp, expires_at: Timestamp) -> Range<Timestamp> {
    let length = NOTICE_PERIOD.min(created_at.until(expires_at) / 4);
    expires_at - length..expires_at
}
