//! Works out what a departure ends.

use std::collections::BTreeSet;

use postern_applications::Catalog;
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::model::Permission::ReadAccounts;
use postern_core::model::{Account, Issuer, PendingInvitation, UserId};
use postern_identity::Device;
use postern_identity::accounts::{FoundAccount, address_of, app_passwords_in_use};
use postern_identity::admission::depends_on_inviter;

use super::departure::{Departure, Ending};
use crate::admin::Admin;
use crate::error::Result;
use crate::targets::AccountRef;
use crate::views::PAGE_SIZE;

/// Lists what departures end, and announces those that nobody has confirmed.
#[derive(Clone)]
pub struct Departures {
    pub(super) admin: Admin,
}

impl Departures {
    pub fn new(admin: &Admin) -> Self {
        Self { admin: admin.clone() }
    }

    /// Returns what `ending` would end for these people together.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn of(&self, people: &[UserId], ending: Ending) -> Result<Departure> {
        self.admin.require(ReadAccounts)?;
        Ok(self.list(&self.admin.repository.load_accounts(people).await?, ending).await?)
    }

    /// Like [`Self::of`], for the one person whom `account` names.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or no single account matches.
    pub async fn of_account(&self, account: AccountRef<'_>, ending: Ending) -> Result<Departure> {
        self.admin.require(ReadAccounts)?;
        Ok(self.list(&[self.admin.targets().find_account(account).await?], ending).await?)
    }

    pub(super) async fn list(&self, leavers: &[FoundAccount], ending: Ending) -> Result<Departure, InternalError> {
        let catalog = self.admin.registry.current().await?;
        let now = self.admin.now();
        let mut departure = Departure::default();

        for leaver @ FoundAccount { id, user } in leavers {
            let Some(account) = &user.account else { continue };
            if matches!(ending, Ending::Account | Ending::Role | Ending::AllAdminTokens) {
                departure.admin_tokens.extend(assurance::valid_admin_tokens(user, now).map(|it| it.name.clone()));
            }
            match ending {
                Ending::Account => {
                    departure.sessions += Device::of_sessions(&self.admin.backend, user, |_| Vec::new()).len();
                    departure.app_passwords.extend(app_passwords_in_use(user, now).map(|it| it.name.clone()));
                    departure.api_keys.extend(self.admin.api_keys().depending_on(leaver).await?);
                    let signed_in = self.admin.grants.applications_without_logout(*id, user).await?;
                    departure.applications_without_logout.extend(signed_in);
                    self.add_applications(&mut departure, leaver, account, &catalog);
                }
                Ending::Invitation => {
                    let organisation = &account.organisation;
                    let given = organisation.groups.iter().filter(|id| !organisation.has_group_from_directory(**id));
                    departure.groups.extend(given.filter_map(|id| catalog.groups().name(*id)).map(ToString::to_string));
                }
                Ending::Role | Ending::FormerRole | Ending::AllAdminTokens | Ending::AdminToken(_) => {}
            }
        }

        // Somebody without a role has issued nothing that still works.
        let issuers: Vec<_> = leavers.iter().filter(|leaver| leaver.user.role().is_some()).collect();
        departure.ends_recovery_links =
            !issuers.is_empty() && !matches!(ending, Ending::Invitation | Ending::AllAdminTokens);
        self.add_invited_people(&mut departure, &issuers, ending).await?;
        Ok(departure)
    }

    fn add_applications(&self, departure: &mut Departure, leaver: &FoundAccount, account: &Account, catalog: &Catalog) {
        // A damaged address or group must not keep an admin from disabling somebody.
        let Ok(principal) = self.admin.targets().principal(leaver, catalog) else { return };

        for access in catalog.explain_applications(&principal, self.admin.now()) {
            let is_admitted = access.admitted_as.is_some();
            if is_admitted && access.verdict.is_allowed() {
                departure.applications.insert(access.name.clone());
            }

            let Some(shared) = catalog.find(&access.id).filter(|it| it.shared_account().is_some()) else { continue };
            let knows_secret = shared.secret_entered_by == Some(leaver.id);
            let has_seen_code = account.organisation.last_accesses.get(&access.id).is_some();
            if knows_secret {
                departure.shared_secrets.insert(access.name.clone());
            }
            if knows_secret || has_seen_code || (is_admitted && !leaver.user.is_invited()) {
                departure.shared_accounts.insert(access.name);
            }
        }
    }

    async fn add_invited_people(
        &self,
        departure: &mut Departure,
        issuers: &[&FoundAccount],
        ending: Ending,
    ) -> Result<(), InternalError> {
        let mut ids = BTreeSet::new();
        for issuer in issuers {
            ids.extend(self.admin.people.with_link_from(issuer.id).await?);
        }
        let is_withdrawn = |invitation: PendingInvitation| {
            let is_leaving =
                |by: Issuer| issuers.iter().any(|it| it.id == by.account && ending.withdraws(&it.user, by));
            invitation.issuers().any(is_leaving)
        };

        let now = self.admin.now();
        for ids in Vec::from_iter(ids).chunks(PAGE_SIZE) {
            for FoundAccount { user, .. } in self.admin.repository.load_accounts(ids).await? {
                let Some(account) = user.account.as_ref().filter(|_| !user.is_disabled()) else { continue };
                if account.invitation.is_some_and(|it| it.is_open(now) && is_withdrawn(it)) {
                    departure.invitations += 1;
                }
                if let Some(&invitation) = account.accepted_invitation.as_deref()
                    && is_withdrawn(invitation)
                    && depends_on_inviter(&self.admin.backend, &user, invitation, now)
                {
                    let address = address_of(&user).ok().flatten();
                    departure.enrolling.extend(address.map(|address| address.to_punycode()));
                }
            }
        }
        Ok(())
    }
}
