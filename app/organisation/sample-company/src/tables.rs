//! The records that the sample company keeps about itself. They are stored as identity data, so that they can be
//! written in the same commits as the accounts, groups and applications that they describe.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use std::collections::BTreeMap;

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::{EmailAddress, GroupId, GroupName, Timestamp, UserId, UserName};
use postern_core::port::{IndexRange, Key, Order};
use serde::{Deserialize, Serialize};

const RECORDS: &str = "sample-record";

#[derive(Serialize, Deserialize)]
pub(super) enum State {
    /// An instance is creating the company, or has died while doing so.
    Creating {
        lease_ends_at: Timestamp,
    },
    Ready(Company),
}

/// A sample company that was created completely.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Company {
    pub created_at: Timestamp,
    /// The portal's public origin when the company was created. It is part of the applications' URLs.
    pub origin: String,
    /// The employee of the first visitor.
    pub employee: UserId,
    /// The employees that were added for later visitors, in their order.
    pub added_employees: Vec<UserId>,
    /// The index in [`Self::employees`] of the employee for the next visitor. That employee may not have been created
    /// yet.
    pub next_employee: usize,
    /// The groups that a new employee joins.
    pub employee_groups: Vec<GroupName>,
    /// The id of each application, by its slug.
    pub applications: BTreeMap<String, String>,
}

impl Company {
    /// Returns the ids of all the employee accounts that visitors use.
    pub fn employees(&self) -> impl Iterator<Item = UserId> {
        std::iter::once(self.employee).chain(self.added_employees.iter().copied())
    }

    pub fn is_employee(&self, account: UserId) -> bool {
        self.employees().any(|id| id == account)
    }
}

/// Something that was created for the sample company, and that a reset removes.
#[derive(Serialize, Deserialize)]
pub(super) enum SampleRecord {
    /// An account, with the address and the user name that it was given. They are recorded here because deleting the
    /// account leaves both reserved, and a reset has to release them.
    Account {
        id: UserId,
        address: EmailAddress,
        user_name: UserName,
    },
    Group(GroupId),
    Application(String),
    /// A hardware token, by its serial number.
    Token(String),
}

fn slot() -> String {
    Key::identity_slot("sample-company")
}

pub(super) fn state() -> RecordKey<State> {
    RecordKey::new(slot(), "sample-company", 8 * KIB)
}

/// The key of the entry that marks `record` as part of the sample company. The commit that creates the record also
/// writes this entry.
pub(super) fn entry(record: &SampleRecord) -> RecordKey<SampleRecord> {
    let id = match record {
        SampleRecord::Account { id, .. } => id.to_string(),
        SampleRecord::Group(id) => id.to_string(),
        SampleRecord::Application(id) | SampleRecord::Token(id) => id.clone(),
    };
    RecordKey::ordered(slot(), RECORDS, id, KIB)
}

/// The index range that lists every sample record. It covers the current company, and groups from before a reset that
/// visitors still use. The list always fits on one page.
pub(super) fn entries() -> IndexRange {
    IndexRange { slot: slot(), index: RECORDS.to_owned(), order: Order::Ascending, after: None, limit: 1_000 }
}
