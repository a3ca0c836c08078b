//! Read-only admin operations: listing accounts and showing their details.

use futures::stream::{self, BoxStream, StreamExt as _};
use postern_applications::{Catalog, Groups};
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::{passkey, recovery_codes};
use postern_core::model::Permission::ReadAccounts;
use postern_core::model::{Account, Event, FactorRecord, SessionOrigin, Timestamp, User, UserId};
use postern_core::rules::{SessionTimeouts, level};
use postern_identity::Device;
use postern_identity::accounts::FoundAccount;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_identity::people::{AccountFilter, AccountSort, StatusFilter};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::views::{AccountPage, AccountSummary, AccountView, DisabledBy, EventView, FactorView, SessionView};
use crate::admin::Admin;
use crate::error::{AdminRefusal, Result, read_optional};
use crate::field::Field;
use crate::targets::{AccountRef, second_factors};
use crate::views::PAGE_SIZE;

/// The maximum number of words in a search for accounts. The limit keeps searches fast, because each word is compared
/// with every account.
const MAX_SEARCH_WORDS: usize = 6;

/// The maximum number of events in the details of an account.
const MAX_EVENTS: usize = 30;

/// A filter for accounts. Blank parameters are ignored.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct AccountQuery {
    /// An account's id, or up to 6 words. Each word must occur in the account's name, its user name, or a current or
    /// former address.
    pub search: Option<String>,
    /// The name of a group.
    pub group: Option<String>,
    /// One of `invited`, `invitation-expired`, `invitation-revoked`, `active`, `not-enrolled`, `disabled`, `has-role`,
    /// `key-waiting`, `ending-soon` or `rejected`. `invited` matches only invitations that are still valid, and
    /// `rejected` matches invitations that the mail server has rejected.
    pub status: Option<String>,
    /// `1`, `2` or `3`. Lists only the active accounts whose strongest factor has this level.
    pub level: Option<String>,
    /// `newest` (the default), `name`, `address`, `last-sign-in`, `status` or `level`. A `-` before it reverses the order.
    pub sort: Option<String>,
}

impl AccountQuery {
    pub(super) fn parse(&self, groups: &Groups) -> Result<AccountFilter, AdminRefusal> {
        let group = read_optional(self.group.as_ref(), Field::Group, |name| name.parse().ok())?;
        if self.search.as_ref().is_some_and(|text| text.split_whitespace().count() > MAX_SEARCH_WORDS) {
            return Err(AdminRefusal::Invalid(Field::Search));
        }

        let level = |text: &str| text.parse().ok().filter(|level| (level::EMAIL_CODE..=level::PASSKEY).contains(level));
        let status = |name: &str| StatusFilter::ALL.into_iter().find(|status| status.name() == name);
        let group_id = |name| {
            groups.find(&name).map(|group| group.id).ok_or(AdminRefusal::UnknownGroup { field: Field::Group, name })
        };
        Ok(AccountFilter {
            level: read_optional(self.level.as_ref(), Field::Level, level)?,
            search: self.search.clone(),
            group: group.map(group_id).transpose()?,
            status: read_optional(self.status.as_ref(), Field::Status, status)?,
            has_invitation: false,
        })
    }

    pub fn parse_sort(&self) -> Result<AccountSort, AdminRefusal> {
        Ok(read_optional(self.sort.as_ref(), Field::Sort, AccountSort::parse)?.unwrap_or_default())
    }
}

/// Lists and shows accounts, and changes nothing.
#[derive(Clone)]
pub struct InspectionService {
    admin: Admin,
}

impl Admin {
    /// Returns the use cases for listing and showing accounts.
    pub fn inspection(&self) -> InspectionService {
        InspectionService { admin: self.clone() }
    }
}

impl InspectionService {
    /// Returns a page of accounts, skipping corrupt records.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn accounts(&self, query: &AccountQuery, cursor: Option<String>) -> Result<AccountPage> {
        self.admin.require(ReadAccounts)?;
        let page = self.admin.summaries().find_people(query, cursor, PAGE_SIZE).await?;
        let items = self.admin.summaries().load_summaries(&page.ids).await?;
        Ok(AccountPage { items, next: page.next, total: page.total })
    }

    /// Streams all matching accounts in batches. Unlike paging, it searches the list of people only once.
    ///
    /// # Errors
    ///
    /// As [`Self::accounts`].
    pub async fn all_accounts(
        &self,
        query: &AccountQuery,
    ) -> Result<BoxStream<'_, Result<Vec<AccountSummary>, InternalError>>> {
        self.admin.require(ReadAccounts)?;
        let ids = self.admin.summaries().find_people(query, None, usize::MAX).await?.ids;
        let batches = stream::iter(ids).chunks(PAGE_SIZE);
        Ok(batches.then(move |ids| async move { self.admin.summaries().load_summaries(&ids).await }).boxed())
    }

    /// Returns a summary of each account in `ids`. Ids that match no account are skipped.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn account_summaries(&self, ids: &[String]) -> Result<Vec<AccountSummary>> {
        self.admin.require(ReadAccounts)?;
        let ids: Vec<UserId> = ids.iter().filter_map(|id| id.parse().ok()).collect();
        Ok(self.admin.summaries().load_summaries(&ids).await?)
    }

    /// Returns the details of an account.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or if no account or more than one matches.
    pub async fn account(&self, account: AccountRef<'_>) -> Result<AccountView> {
        self.admin.require(ReadAccounts)?;
        let found = self.admin.targets().find_account(account).await?;
        let (activity, devices) = self.load_activity_and_devices(&found).await?;
        self.account_view(&found, &activity, &devices).await
    }

    /// Loads an account's activity and its devices. If the devices cannot be read, they are left out. The caller must
    /// check the admin's permission.
    pub(crate) async fn load_activity_and_devices(
        &self,
        found: &FoundAccount,
    ) -> Result<(Vec<Event>, Vec<Device>), InternalError> {
        let activity = self.admin.activity.list(found.id, self.admin.now()).await?;
        let devices = InternalError::skip_unreadable(self.admin.grants.devices(found.id, &found.user).await)?;
        Ok((activity, devices))
    }

    /// Returns the details of an account that is loaded already. The caller checks the admin's permission.
    pub(crate) async fn account_view(
        &self,
        found: &FoundAccount,
        activity: &[Event],
        devices: &[Device],
    ) -> Result<AccountView> {
        let now = self.admin.now();
        let catalog = self.admin.registry.refresh().await?;
        let last_email = self.admin.repository.last_emails(std::slice::from_ref(found)).await?.pop().flatten();
        let summary =
            self.admin.summaries().summarize(found, last_email, catalog.groups())?.ok_or(AdminRefusal::NoAccount)?;
        let user = &found.user;

        let factors = second_factors(user)
            .chain(user.suspended())
            .map(|record| factor(user, record, self.admin.is_command_line()));
        let factors = factors.collect::<Result<_, InternalError>>()?;
        let history = user.account.iter().flat_map(Account::address_history);

        Ok(AccountView {
            id: summary.id,
            user_name: summary.user_name,
            state: summary.state,
            status: summary.status,
            display_name: summary.display_name,
            former_addresses: history.map(ToString::to_string).filter(|it| *it != summary.address.address).collect(),
            address: summary.address,
            created_at: summary.created_at,
            last_used_at: summary.last_used_at,
            ends_at: summary.ends_at,
            disabled_at: summary.disabled_at,
            role: summary.role,
            groups: summary.groups,
            last_email: summary.last_email,
            disabled_by: user.account.iter().flat_map(|account| DisabledBy::of(account, now)).collect(),
            directory: summary.directory,
            has_unsent_invitation: summary.has_unsent_invitation,
            factors,
            unconfirmed_tokens: HardwareTokens::unconfirmed(user).map(|token| token.serial.clone()).collect(),
            sessions: sessions(user, self.admin.backend.settings.session_timeouts, now)
                .into_iter()
                .map(session)
                .collect(),
            devices: devices.iter().cloned().map(Into::into).collect(),
            app_passwords: summary.app_passwords,
            locked_applications: locked_applications(user, &catalog),
            admin_tokens: assurance::valid_admin_tokens(user, now).map(Into::into).collect(),
            older_events: activity.len().saturating_sub(MAX_EVENTS),
            activity: activity.iter().take(MAX_EVENTS).map(event).collect(),
        })
    }
}

fn locked_applications(user: &User, catalog: &Catalog) -> Vec<String> {
    user.account.as_ref().map_or_default(|account| catalog.locked_names(&account.organisation.radius_failures))
}

pub(super) fn sessions(user: &User, timeouts: SessionTimeouts, now: Timestamp) -> Vec<&SessionOrigin> {
    let origins = user.sessions.iter().filter_map(|session| session.origin.as_ref());
    let mut listed: Vec<_> = origins.filter(|origin| timeouts.is_live(origin, now)).collect();
    listed.sort_by_key(|origin| std::cmp::Reverse(origin.seen_at));
    listed
}

fn factor(user: &User, record: &FactorRecord, shows_approval_code: bool) -> Result<FactorView, InternalError> {
    let is_recovery_codes = record.kind == recovery_codes::KIND;
    let left = is_recovery_codes.then(|| recovery_codes::State::read(&record.state)).transpose()?;
    Ok(FactorView {
        id: record.id.to_string(),
        kind: record.kind.to_string(),
        name: record.name.clone(),
        provider: passkey::State::of(record).and_then(|key| key.provider()).map(str::to_owned),
        added_at: record.added_at.rfc3339(),
        added_in: record.added_in.clone(),
        last_used_at: record.last_used_at.map(Timestamp::rfc3339),
        last_used_in: record.last_used_in.clone(),
        left: left.map(|codes| codes.remaining()),
        approval_code: passkey::approval_code(record).filter(|_| shows_approval_code),
        needs_approval: record.provenance.needs_approval,
        confirmed_for_role: user.role().is_some_and(|grant| grant.is_confirmed(record.id)),
        suspended: user.factor(record.id).is_none(),
        opens_vault: passkey::opens_vault(record),
    })
}

fn session(origin: &SessionOrigin) -> SessionView {
    SessionView {
        browser: origin.browser.to_string(),
        network: origin.network.clone(),
        begun_at: origin.at.rfc3339(),
        last_seen_at: origin.seen_at.rfc3339(),
    }
}

fn event(event: &Event) -> EventView {
    EventView {
        at: event.at.rfc3339(),
        what: event.kind.to_string(),
        factor: event.factor.to_string(),
        network: event.source.to_string(),
        application: event.application.clone(),
        reason: event.refusal.map(|refusal| refusal.name().to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use postern_core::model::FactorState;

    use super::*;

    #[test]
    fn corrupt_key_is_listed_without_provider() {
        let id = [1; 16].into();
        let state = FactorState::new(Vec::new());
        let key =
            FactorRecord::confirmed(id, passkey::KIND, "Key".to_owned(), state, Timestamp::from_secs(1_790_000_000));
        let view = factor(&User::default(), &key, true).expect("a view");
        assert_eq!((view.name.as_str(), view.provider), ("Key", None));
    }
}
