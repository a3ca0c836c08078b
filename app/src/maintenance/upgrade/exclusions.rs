//! Finds the accounts that rules of this version exclude, and those of version 0.1.0 did not.

use std::collections::BTreeMap;

use postern_core::engine::InternalError;
use postern_core::model::{EmailAddress, GroupName, User};
use postern_core::port::Scope;
use postern_core::rules::gate::{Member, Requirement};
use postern_core::rules::sign_up::AllowListEntry;
use serde::Serialize;

use crate::backend::Backend;
use crate::oidc::Application;
use crate::users::address_of;
use crate::users::tables::USER;

/// An enabled account that loses access.
#[derive(Debug, Serialize)]
pub struct ExcludedAccount {
    pub address: String,
    /// Whether an operator has set the address. It opens no application until its owner has entered an email code.
    pub has_unproved_address: bool,
    /// The settings, hosts and applications that admitted the account by its domain, although it is a subaddress.
    pub no_longer_matches: Vec<String>,
}

/// Returns the excluded accounts, ordered by address. `configured` are the requirements in the configuration, each with
/// the name of what it protects; those of the stored applications are added. Reads the whole store.
///
/// # Errors
///
/// Fails if the store is unavailable.
pub async fn excluded_accounts(
    backend: &Backend,
    configured: Vec<(String, Requirement)>,
) -> Result<Vec<ExcludedAccount>, InternalError> {
    let mut requirements: BTreeMap<String, Vec<Requirement>> = BTreeMap::new();
    for (name, requirement) in configured {
        requirements.entry(name).or_default().push(requirement);
    }
    let mut candidates = BTreeMap::<String, Candidate>::new();
    let mut scan = backend.store.scan(Scope::Everything, backend.now()).await?;
    while let Some(values) = scan.next().await? {
        for value in values {
            if value.key.name() == USER {
                let user = backend.records.decrypt_scanned::<User>(&value)?;
                candidates.extend(user.and_then(Candidate::of).map(|found| (found.address.normalized(), found)));
            } else if value.key.name().starts_with("oidc-application/")
                && let Some(Application { settings, .. }) = backend.records.decrypt_scanned(&value)?
            {
                requirements.entry(settings.name).or_default().push(settings.requirement);
            }
        }
    }
    let excluded = candidates.into_iter().filter_map(|(address, candidate)| {
        let lost = requirements.iter().filter(|(_, list)| list.iter().any(|requirement| candidate.loses(requirement)));
        let no_longer_matches: Vec<String> = lost.map(|(name, _)| name.clone()).collect();
        let has_unproved_address = candidate.has_unproved_address;
        let is_excluded = has_unproved_address || !no_longer_matches.is_empty();
        is_excluded.then_some(ExcludedAccount { address, has_unproved_address, no_longer_matches })
    });
    Ok(excluded.collect())
}

/// An enabled account with a subaddress or an unproved address.
struct Candidate {
    address: EmailAddress,
    groups: Vec<GroupName>,
    has_unproved_address: bool,
}

impl Candidate {
    fn of(user: User) -> Option<Self> {
        let address = address_of(&user).ok()??;
        let has_unproved_address = !user.is_invited() && !user.has_proved_address();
        let is_candidate = !user.is_disabled() && (has_unproved_address || address.normalized().contains('+'));
        let groups = user.account?.groups;
        is_candidate.then_some(Self { address, groups, has_unproved_address })
    }

    /// Returns whether an alternative lists the account's domain, and comes before any that admits it now.
    fn loses(&self, requirement: &Requirement) -> bool {
        let address = self.address.normalized();
        let domain = address.rsplit_once('@').map_or("", |(_, domain)| domain);
        let by_domain = Member::Listed(AllowListEntry::Domain(domain.to_owned()));
        let admitting = requirement.for_account(&self.address, &self.groups);
        let mut skipped = requirement.alternatives().take_while(|alternative| Some(*alternative) != admitting);
        skipped.any(|alternative| alternative.members.contains(&by_domain))
    }
}
