//! The console's list of people, and its export.

use std::cmp::Reverse;

use crate::error::Result;
use futures::stream::{self, BoxStream, StreamExt as _};
use postern_core::engine::InternalError;
use postern_core::model::Permission::ReadAccounts;
use postern_core::model::{GroupName, Role, Timestamp, UserId};
use postern_identity::accounts::FoundAccount;
use postern_identity::people::{AccountOrder, StatusCounts, strongest_factor};

use super::service::PeopleService;
use postern_admin::AccountAction;
use postern_admin::PAGE_SIZE;
use postern_admin::spreadsheet::csv_lines;
use postern_admin::{AccountQuery, AccountSummary};

/// The number of accounts that an export holds in memory.
const EXPORT_BATCH: usize = 500;

const EXPORT_COLUMNS: [&str; 10] =
    ["email", "name", "username", "groups", "status", "level", "role", "last_sign_in", "created_at", "ends_at"];

/// A page of the list.
#[derive(Clone, Debug, Default)]
pub struct PeopleList {
    pub people: Vec<ListedPerson>,
    /// The cursor of the next page, or `None` at the end.
    pub next: Option<String>,
    /// How many people match, on all pages.
    pub total: usize,
    /// How many matching people are on earlier pages.
    pub offset: usize,
    pub counts: StatusCounts,
}

#[derive(Clone, Debug)]
pub struct ListedPerson {
    pub account: AccountSummary,
    /// The level that the best factor gives, 1 to 3. `None` if the person has never signed in.
    pub level: Option<u8>,
    pub last_sign_in: Option<Timestamp>,
    /// When the person's invitation expires. `None` if it was accepted or revoked.
    pub invitation_expires_at: Option<Timestamp>,
    /// What the admin can do to this person.
    pub actions: Vec<AccountAction>,
}

impl PeopleService {
    /// Returns a page of the people who match `query`, together with the total and the number of people in each status.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or a member of the query is invalid.
    pub async fn list(&self, query: &AccountQuery, cursor: Option<String>) -> Result<PeopleList> {
        self.admin.require(ReadAccounts)?;
        let page = self.admin.summaries().find_people(query, cursor, PAGE_SIZE).await?;
        let mut people = self.load_people(&page.ids).await?;
        // The index records only the day of each sign-in, but the list shows the time as well, so sort the page again
        // by the exact time.
        match query.parse_sort()? {
            sort if sort.order != AccountOrder::LastSignIn => {}
            sort if sort.is_reversed => people.sort_by_key(|person| person.last_sign_in),
            _ => people.sort_by_key(|person| Reverse(person.last_sign_in)),
        }
        Ok(PeopleList { people, next: page.next, total: page.total, offset: page.offset, counts: page.counts })
    }

    /// Streams all matching people as CSV (RFC 4180), with a header. Times are RFC 3339.
    ///
    /// # Errors
    ///
    /// As [`Self::list`].
    pub async fn export(&self, query: &AccountQuery) -> Result<BoxStream<'static, Result<String, InternalError>>> {
        self.admin.require(ReadAccounts)?;
        let ids = self.admin.summaries().find_people(query, None, usize::MAX).await?.ids;
        let service = self.clone();
        let batches = stream::iter(ids).chunks(EXPORT_BATCH).then(move |ids| {
            let service = service.clone();
            async move { Ok(csv_lines(service.load_people(&ids).await?.into_iter().map(cells))) }
        });
        Ok(stream::iter([Ok(csv_lines([EXPORT_COLUMNS]))]).chain(batches).boxed())
    }

    async fn load_people(&self, ids: &[UserId]) -> Result<Vec<ListedPerson>, InternalError> {
        let accounts = self.admin.summaries().load_with_summaries(ids).await?.into_iter();
        Ok(accounts
            .map(|(found, summary)| ListedPerson::new(summary, &found, self.applicable_actions(&found)))
            .collect())
    }
}

impl ListedPerson {
    fn new(account: AccountSummary, FoundAccount { user, .. }: &FoundAccount, mut actions: Vec<AccountAction>) -> Self {
        let can_leave_a_group = account.groups.iter().any(|group| !account.has_group_from_directory(group));
        actions.retain(|action| *action != AccountAction::RemoveGroup || can_leave_a_group);
        let active = user.account.as_ref().filter(|_| !user.is_invited());
        Self {
            account,
            level: active.map(|_| strongest_factor(user).number()),
            last_sign_in: active.map(|account| account.last_sign_in),
            invitation_expires_at: user.invitation().filter(|it| !it.is_revoked).map(|it| it.expires_at),
            actions,
        }
    }
}

fn cells(ListedPerson { account, level, last_sign_in, .. }: ListedPerson) -> [String; EXPORT_COLUMNS.len()] {
    let groups: Vec<&str> = account.groups.iter().map(GroupName::as_str).collect();
    [
        account.address.address,
        account.display_name.unwrap_or_default(),
        account.user_name,
        groups.join(";"),
        account.status.name().to_owned(),
        level.map_or_default(|level| level.to_string()),
        account.role.map_or_default(Role::name).to_owned(),
        last_sign_in.map_or_default(|at| at.to_string()),
        account.created_at.to_string(),
        account.ends_at.map_or_default(String::from),
    ]
}
