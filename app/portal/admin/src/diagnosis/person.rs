//! Gathers what the console shows about one person.

use std::collections::BTreeSet;
use std::net::IpAddr;

use postern_applications::ApplicationAccess;
use postern_core::assurance;
use postern_core::model::Permission::{self, ReadAccounts};
use postern_core::model::{Event, EventKind, EventSource, Network, UserId};
use postern_identity::Device;
use postern_identity::accounts::FoundAccount;
use postern_identity::admission::inviter_name;

use super::service::{Circumstances, DiagnosisService, Findings};
use crate::error::Result;
use crate::inspection::AccountView;
use crate::invitations::has_administrators_grants;
use crate::privileges::permissions_to_enable;
use crate::targets::AccountRef;

/// Everything about one person.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Person {
    pub account: AccountView,
    pub sign_in: Findings,
    /// All applications, ordered by name.
    pub applications: Vec<ApplicationAccess>,
    /// What the person would lose with their account or their invitation.
    pub losses: Losses,
    /// The devices on which the person is signed in, most recently used first.
    pub devices: Vec<Device>,
    /// The person's own activity log, newest first.
    pub activity: Vec<Event>,
    /// The ids of the factors that are hardware tokens from the inventory.
    pub token_factors: Vec<String>,
    /// The name of whoever sent the invitation, if it has not been accepted yet.
    pub inviter: Option<String>,
    /// Whether only an administrator, and not the help desk, may revoke or replace the person's invitation.
    pub has_administrators_grants: bool,
    /// The permissions that an admin needs in order to enable the account.
    pub permissions_to_enable: Vec<Permission>,
    /// Whether the person needs a second factor, in addition to an email code, to sign in.
    pub requires_second_factor: bool,
    /// Whether the portal requires a second factor, and the person has missed the deadline for adding one.
    pub has_missed_enrolment: bool,
    /// Whether this is the admin's own account.
    pub is_own_account: bool,
}

/// What one or several people lose if their accounts are disabled or their invitations are revoked.
#[derive(Clone, Debug, Default)]
pub struct Losses {
    /// The names of the applications that any of them can open.
    pub applications: BTreeSet<String>,
    /// The names of the applications that any of them has signed in to and that do not accept back-channel logouts.
    pub applications_without_logout: BTreeSet<String>,
    /// The names of the shared accounts that admit any of them or that they have used, whose passwords they may know.
    pub shared_accounts: BTreeSet<String>,
    /// The names of the groups that administrators have put any of them into.
    pub groups: BTreeSet<String>,
}

impl DiagnosisService {
    /// Returns what these people would lose.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts.
    pub async fn losses(&self, people: &[UserId]) -> Result<Losses> {
        self.admin.require(ReadAccounts)?;
        self.losses_of(&self.admin.repository.load_accounts(people).await?).await
    }

    async fn losses_of(&self, accounts: &[FoundAccount]) -> Result<Losses> {
        let catalog = self.admin.registry.current().await?;
        let mut losses = Losses::default();
        for found in accounts {
            let open_sessions = self.admin.grants.applications_without_logout(found.id, &found.user).await?;
            losses.applications_without_logout.extend(open_sessions);

            // A damaged address or group must not keep an admin from disabling somebody.
            let Some((account, principal)) =
                found.user.account.as_ref().zip(self.admin.principal(found, &catalog).ok())
            else {
                continue;
            };
            let access = catalog.explain_applications(&principal, self.admin.now());
            let open = access.iter().filter(|it| it.admitted_as.is_some() && it.verdict.is_allowed());
            losses.applications.extend(open.map(|it| it.name.clone()));

            let shared = access
                .iter()
                .filter(|it| it.admitted_as.is_some() || account.organisation.last_accesses.get(&it.id).is_some())
                .filter(|it| catalog.find(&it.id).is_some_and(|application| application.shared_account().is_some()));
            losses.shared_accounts.extend(shared.map(|it| it.name.clone()));

            let given =
                account.organisation.groups.iter().filter(|id| !account.organisation.has_group_from_directory(**id));
            losses.groups.extend(given.filter_map(|id| catalog.groups().name(*id)).map(ToString::to_string));
        }
        Ok(losses)
    }

    /// Like [`Self::losses`], for the one person whom `account` names.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or no single account matches.
    pub async fn losses_of_account(&self, account: AccountRef<'_>) -> Result<Losses> {
        self.admin.require(ReadAccounts)?;
        self.losses_of(&[self.admin.find_account(account).await?]).await
    }

    /// Loads everything that the console shows about a person. To find out whether a rate limit blocks them, this
    /// assumes that they are on the network of their last sign-in. If this process cannot send email, pass the reason
    /// as `mail_failure`.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or no single account matches.
    pub async fn person(&self, account: AccountRef<'_>, mail_failure: Option<String>) -> Result<Person> {
        self.admin.require(ReadAccounts)?;
        let found = self.admin.find_account(account).await?;
        let user = &found.user;
        let now = self.admin.now();

        let (activity, devices) = self.admin.inspection().load_activity_and_devices(&found).await?;
        let account = self.admin.inspection().account_view(&found, &activity, &devices).await?;
        let circumstances = Circumstances { network: last_network(&activity), mail_failure };
        let catalog = self.admin.registry.current().await?;

        let inviter = match user.invitation() {
            Some(invitation) => inviter_name(&mut self.admin.backend.begin(), *invitation).await?,
            None => None,
        };
        let tokens = user.account.iter().flat_map(|account| &account.organisation.hardware_tokens);

        Ok(Person {
            account,
            sign_in: self.examine_account(&found, &circumstances).await?,
            applications: catalog.explain_applications(&self.admin.principal(&found, &catalog)?, now),
            losses: self.losses_of(std::slice::from_ref(&found)).await?,
            devices,
            activity,
            token_factors: tokens.map(|token| token.factor.to_string()).collect(),
            inviter,
            has_administrators_grants: has_administrators_grants(user),
            permissions_to_enable: permissions_to_enable(&self.admin.backend, &catalog, found.id, user),
            requires_second_factor: assurance::requires_second_factor(user),
            has_missed_enrolment: self.admin.policy.has_missed_enrolment(user, now),
            is_own_account: self.admin.actor().id == Some(found.id),
        })
    }
}

fn last_network(activity: &[Event]) -> Option<Network> {
    let sign_in = activity.iter().find(|event| matches!(event.kind, EventKind::SignedIn | EventKind::AccountMade))?;
    let EventSource::Network(network) = &sign_in.source else { return None };
    network.split('/').next()?.parse::<IpAddr>().ok().map(Network::from)
}
