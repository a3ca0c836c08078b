//! Finds the accounts that rules of this version exclude, and those of version 0.1.0 did not.

use std::collections::BTreeMap;

use postern_core::engine::InternalError;
use postern_core::model::{EmailAddress, GroupName, User};
use postern_core::port::Scope;
use postern_core::rules::gate::{Member, Requirement};
use postern_core::rules::sign_up::{AllowListEntry, SignUp};
use serde::Serialize;

use crate::applications::{Catalog, Groups};
use crate::backend::Backend;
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

/// Returns the excluded accounts, ordered by address. Reads all accounts.
///
/// # Errors
///
/// Fails if the store is unavailable.
pub async fn excluded_accounts(backend: &Backend, catalog: &Catalog) -> Result<Vec<ExcludedAccount>, InternalError> {
    let requirements = requirements(catalog, &backend.settings.sign_up);
    let mut candidates = BTreeMap::<String, Candidate>::new();
    let mut scan = backend.store.scan(Scope::Named(USER.to_owned()), backend.now()).await?;
    while let Some(values) = scan.next().await? {
        for value in values {
            let user = backend.records.decrypt_scanned::<User>(&value)?;
            let candidate = user.and_then(|user| Candidate::of(user, catalog.groups()));
            candidates.extend(candidate.map(|found| (found.address.normalized(), found)));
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

/// Returns what restricts something to certain accounts, by the name of that.
fn requirements(catalog: &Catalog, sign_up: &SignUp) -> BTreeMap<String, Vec<Requirement>> {
    let mut requirements = BTreeMap::<String, Vec<Requirement>>::new();
    if let SignUp::Listed(entries) = sign_up {
        let members = entries.iter().cloned().map(Member::Listed).collect();
        requirements.insert("sign_up".to_owned(), vec![Requirement { members, ..Requirement::level(1) }]);
    }
    for rule in catalog.gate().rules.iter() {
        for host in &rule.hosts {
            requirements.entry(host.to_string()).or_default().extend(rule.requirement().cloned());
        }
    }
    for application in catalog.applications().filter(|application| application.openid().is_some()) {
        requirements.entry(application.name.clone()).or_default().push(application.requirement.clone());
    }
    requirements
}

/// An enabled account with a subaddress or an unproved address.
struct Candidate {
    address: EmailAddress,
    groups: Vec<GroupName>,
    has_unproved_address: bool,
}

impl Candidate {
    fn of(user: User, groups: &Groups) -> Option<Self> {
        let address = address_of(&user).ok()??;
        let has_unproved_address = !user.is_invited() && !user.has_proved_address();
        let is_candidate = !user.is_disabled() && (has_unproved_address || address.normalized().contains('+'));
        let groups = groups.names(&user.account?.groups);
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
