//! Finds accounts for a list, and summarises them.

use postern_applications::{Groups, LinkView};
use postern_core::engine::InternalError;
use postern_core::model::{Timestamp, UserId};
use postern_identity::accounts::records::EmailRecord;
use postern_identity::accounts::{FoundAccount, address_of, last_seen};
use postern_identity::people::{AccountStatus, LifecycleState, PeopleCursor, PeoplePage};

use super::last_email::LastEmail;
use super::service::{AccountQuery, sessions};
use super::views::AccountSummary;
use crate::admin::Admin;
use crate::error::{AdminRefusal, Result};
use crate::field::Field;
use crate::targets::second_factors;

/// Builds the rows of lists of people. It checks no permission.
#[derive(Clone, Copy)]
pub struct Summaries<'a> {
    admin: &'a Admin,
}

impl Admin {
    /// Returns the steps from which a list of people is built.
    pub const fn summaries(&self) -> Summaries<'_> {
        Summaries { admin: self }
    }
}

impl Summaries<'_> {
    /// Decrypts the cursor of a list of people. An empty cursor counts as none, and a forged one is refused.
    pub fn open_cursor(self, cursor: Option<String>) -> Result<Option<PeopleCursor>, AdminRefusal> {
        let open = |text: String| self.admin.people.open_cursor(&text).ok_or(AdminRefusal::Invalid(Field::Cursor));
        cursor.filter(|text| !text.is_empty()).map(open).transpose()
    }

    /// Loads the summaries of the accounts with these ids, skipping missing and corrupt accounts.
    pub async fn load_summaries(self, ids: &[UserId]) -> Result<Vec<AccountSummary>, InternalError> {
        Ok(self.load_with_summaries(ids).await?.into_iter().map(|(_, summary)| summary).collect())
    }

    /// Returns each account with its summary, skipping missing and corrupt ones.
    pub async fn load_with_summaries(
        self,
        ids: &[UserId],
    ) -> Result<Vec<(FoundAccount, AccountSummary)>, InternalError> {
        let catalog = self.admin.registry.current().await?;
        let accounts = self.admin.repository.load_accounts(ids).await?;
        let last_emails = self.admin.repository.last_emails(&accounts).await?;
        let mut items = Vec::new();
        for (found, last_email) in accounts.into_iter().zip(last_emails) {
            let summary = InternalError::skip_unreadable(self.summarize(&found, last_email, catalog.groups()))?;
            items.extend(summary.map(|summary| (found, summary)));
        }
        Ok(items)
    }

    /// Returns the ids of up to `limit` matching accounts.
    pub async fn find_people(self, query: &AccountQuery, cursor: Option<String>, limit: usize) -> Result<PeoplePage> {
        let filter = query.parse(self.admin.registry.current().await?.groups())?;
        Ok(self.admin.people.page(&filter, query.parse_sort()?, self.open_cursor(cursor)?, limit).await?)
    }

    /// Returns the summary of an account, or `None` if the record belongs to a visitor who has no account.
    pub(super) fn summarize(
        self,
        FoundAccount { id, user }: &FoundAccount,
        last_email: Option<EmailRecord>,
        groups: &Groups,
    ) -> Result<Option<AccountSummary>, InternalError> {
        let (Some(account), Some(address)) = (&user.account, address_of(user)?) else { return Ok(None) };
        let sessions = sessions(user, self.admin.backend.settings.session_timeouts, self.admin.backend.now());
        let last_seen = last_seen(user, self.admin.backend.time_bounds().latest);
        let last_used_at = last_seen.unwrap_or(account.last_sign_in).max(account.last_sign_in);

        Ok(Some(AccountSummary {
            id: id.to_string(),
            user_name: account.user_name.to_string(),
            state: LifecycleState::of(user),
            status: AccountStatus::of(user, self.admin.backend.now()),
            display_name: account.display_name.clone(),
            address: (&address).into(),
            created_at: account.created_at.rfc3339(),
            last_used_at: (!user.is_invited()).then(|| last_used_at.rfc3339()),
            ends_at: account.ends_at.map(Timestamp::rfc3339),
            disabled_at: account.disabled_since().map(Timestamp::rfc3339),
            role: user.role().map(|grant| grant.role),
            factors: second_factors(user).map(|record| record.kind.to_string()).collect(),
            sessions: sessions.len(),
            app_passwords: account.organisation.app_passwords.len(),
            groups: groups.names(&account.organisation.groups),
            last_email: last_email.map(|record| LastEmail::new(record, self.admin.backend.now())),
            directory: LinkView::of(user, groups),
            has_unsent_invitation: account.has_unsent_invitation(),
        }))
    }
}
