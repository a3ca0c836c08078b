//! The list of what a departure ends, and its sentences.

use std::collections::BTreeSet;

use postern_core::model::{AdminTokenId, Issuer, User};
use serde::Serialize;

use crate::account_action::AccountAction;
use crate::api_keys::{ApiKeyStatus, ApiKeyView};
use crate::import_report::first_entries;

/// What is taken away from somebody.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// Their account is disabled or deleted.
    Account,
    /// Their own invitation is revoked.
    Invitation,
    Role,
    /// They get another role, which is not that of an administrator.
    FormerRole,
    AllAdminTokens,
    AdminToken(AdminTokenId),
}

impl Ending {
    /// Returns what an action takes away, or `None` if the action is no departure of any kind.
    pub const fn of(action: AccountAction) -> Option<Self> {
        match action {
            AccountAction::Disable | AccountAction::Delete => Some(Self::Account),
            AccountAction::RevokeInvitation => Some(Self::Invitation),
            AccountAction::RevokeRole => Some(Self::Role),
            AccountAction::EndSessions | AccountAction::ResetFactors | AccountAction::SetAddress => {
                Some(Self::AllAdminTokens)
            }
            _ => None,
        }
    }

    /// Returns whether this withdraws an invitation of `issuer`, whose record is `user`.
    pub(super) fn withdraws(self, user: &User, issuer: Issuer) -> bool {
        match self {
            Self::Account | Self::Role | Self::FormerRole => true,
            Self::Invitation => false,
            Self::AllAdminTokens => user.admin_tokens().iter().any(|token| issuer.token == Some(token.id)),
            Self::AdminToken(id) => issuer.token == Some(id),
        }
    }
}

/// What an [`Ending`] ends or leaves behind, for one person or for several together. The sets hold names.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Departure {
    pub sessions: usize,
    /// The applications that they can open.
    pub applications: BTreeSet<String>,
    /// The applications that they have signed in to, and that do not accept back-channel logouts.
    pub applications_without_logout: BTreeSet<String>,
    /// The app passwords that were used lately.
    pub app_passwords: Vec<String>,
    pub admin_tokens: Vec<String>,
    /// The number of invitations that they have sent, and that could still be accepted.
    pub invitations: usize,
    /// The addresses of the people who have accepted such an invitation, and are disabled because they have no second
    /// factor yet.
    pub enrolling: BTreeSet<String>,
    /// The shared accounts whose passwords they may know.
    pub shared_accounts: BTreeSet<String>,
    /// The shared accounts whose TOTP secret they have entered.
    pub shared_secrets: BTreeSet<String>,
    /// The MFA API keys that work for as long as their owner is enabled.
    #[serde(skip)]
    pub api_keys: Vec<ApiKeyView>,
    /// The groups that a revoked invitation takes back.
    #[serde(skip)]
    pub groups: BTreeSet<String>,
    /// Whether they may have issued recovery links, which stop working. Those cannot be listed.
    #[serde(skip)]
    pub ends_recovery_links: bool,
}

impl Departure {
    /// Returns the MFA API keys that have not been stopped yet.
    pub fn working_api_keys(&self) -> Vec<ApiKeyView> {
        self.api_keys.iter().filter(|key| key.status != ApiKeyStatus::OwnerDisabled).cloned().collect()
    }

    /// Returns a sentence for each entry, except the MFA API keys. `people` is the number of people who leave. Lists of
    /// what merely ends are cut after `max_listed` names, but those that need work by hand are complete.
    pub fn describe(&self, people: usize, max_listed: usize) -> Vec<String> {
        let sentences = [
            (self.sessions > 0).then(|| t_count!("departure-sessions", count = self.sessions)),
            list(&self.groups, max_listed).map(|names| t!("departure-groups", names = names, people = people)),
            list(&self.applications, max_listed)
                .map(|names| t!("departure-applications", names = names, people = people)),
            list(&self.applications_without_logout, usize::MAX)
                .map(|names| t!("departure-stays-signed-in", names = names, people = people)),
            list(&self.app_passwords, usize::MAX).map(|names| t!("departure-app-passwords", names = names)),
            list(&self.admin_tokens, usize::MAX).map(|names| t!("departure-admin-tokens", names = names)),
        ];
        let sentences = sentences.into_iter().flatten().collect();
        [sentences, self.describe_issued(max_listed), self.describe_shared_accounts(people)].concat()
    }

    /// Returns the sentences about the invitations and recovery links that they have issued.
    pub fn describe_issued(&self, max_listed: usize) -> Vec<String> {
        let sentences = [
            (self.invitations > 0).then(|| t_count!("departure-invitations", count = self.invitations)),
            list(&self.enrolling, max_listed).map(|names| t!("departure-enrolling", names = names)),
            self.ends_recovery_links.then(|| t!("departure-recovery-links")),
        ];
        sentences.into_iter().flatten().collect()
    }

    /// Returns the sentences about shared accounts, which stay true after the departure.
    pub fn describe_shared_accounts(&self, people: usize) -> Vec<String> {
        let passwords = list(&self.shared_accounts, usize::MAX)
            .map(|names| t!("departure-knows-passwords", names = names, people = people));
        let secrets = list(&self.shared_secrets, usize::MAX).map(|names| t!("departure-knows-secrets", names = names));
        passwords.into_iter().chain(secrets).collect()
    }
}

fn list<'a>(names: impl IntoIterator<Item = &'a String, IntoIter: ExactSizeIterator>, max: usize) -> Option<String> {
    let names = first_entries(names.into_iter().cloned(), max);
    (!names.is_empty()).then(|| names.join(", "))
}
