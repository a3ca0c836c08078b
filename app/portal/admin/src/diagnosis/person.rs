//! Gathers what the console shows about one person.

use std::net::IpAddr;

use postern_applications::ApplicationAccess;
use postern_core::assurance;
use postern_core::model::Permission::{self, ReadAccounts};
use postern_core::model::{Event, EventKind, EventSource, Network};
use postern_identity::Device;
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

impl DiagnosisService {
    /// Loads everything that the console shows about a person. To find out whether a rate limit blocks them, this
    /// assumes that they are on the network of their last sign-in. If this process cannot send email, pass the reason
    /// as `mail_failure`.
    ///
    /// # Errors
    ///
    /// Fails if the admin may not read accounts, or no single account matches.
    pub async fn person(&self, account: AccountRef<'_>, mail_failure: Option<String>) -> Result<Person> {
        self.admin.require(ReadAccounts)?;
        let found = self.admin.targets().find_account(account).await?;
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
            applications: catalog.explain_applications(&self.admin.targets().principal(&found, &catalog)?, now),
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
