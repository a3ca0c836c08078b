//! The individual accounts that an application's rules name. Admins enter and see email addresses, but the store keeps
//! account ids, because an address can later belong to somebody else.

use std::collections::{BTreeMap, BTreeSet};

use crate::error::{ManagementRefusal, Result};
use postern_applications::rules::Member;
use postern_applications::{Application, ApplicationFields, InvalidField};
use postern_core::engine::InternalError;
use postern_core::model::{EmailAddress, Timestamp, UserId};
use postern_core::rules::AllowListEntry;
use postern_identity::accounts::{UserRepository, address_of};

const ACCOUNTS_PER_READ: usize = 500;

pub(super) type Addresses = BTreeMap<UserId, String>;

/// Returns a copy of `fields` in which each email address in `who` is replaced by the id of the account that has it
/// now.
pub(super) async fn resolve_addresses(
    repository: &UserRepository,
    fields: &ApplicationFields,
    now: Timestamp,
) -> Result<ApplicationFields> {
    let mut fields = fields.clone();
    let entries: Vec<&mut String> = fields.who_entries_mut().collect();

    for entry in entries {
        let Ok(Member::Listed(AllowListEntry::Address(text))) = entry.parse::<Member>() else { continue };
        let address = EmailAddress::parse_existing(&text)
            .map_err(|_| ManagementRefusal::InvalidApplication(InvalidField::Who))?;
        let found = repository.find_by_address(&address, now).await?;
        let account: Member = Member::Account(found.ok_or(ManagementRefusal::UnknownAddress(text))?.id);
        *entry = account.to_string();
    }
    Ok(fields)
}

/// Returns the current address of each account that the applications name, by id. Deleted accounts are left out.
pub(super) async fn load_named_account_addresses(
    repository: &UserRepository,
    applications: &[&Application],
) -> Result<Addresses, InternalError> {
    let ids: BTreeSet<UserId> = applications.iter().copied().flat_map(named_accounts).collect();
    let ids = Vec::from_iter(ids);

    let mut addresses = Addresses::new();
    for batch in ids.chunks(ACCOUNTS_PER_READ) {
        for found in repository.load_accounts(batch).await? {
            let address = address_of(&found.user).ok().flatten();
            addresses.extend(address.map(|address| (found.id, address.normalized())));
        }
    }
    Ok(addresses)
}

/// Filters `addresses` down to the accounts that are named in the application's access rules.
pub(super) fn named_addresses(application: &Application, addresses: &Addresses) -> Addresses {
    named_accounts(application).into_iter().filter_map(|id| Some((id, addresses.get(&id)?.clone()))).collect()
}

fn named_accounts(application: &Application) -> BTreeSet<UserId> {
    let members = application.requirements().into_iter().flat_map(|requirement| requirement.members);
    members.filter_map(|member| if let Member::Account(id) = member { Some(id) } else { None }).collect()
}
