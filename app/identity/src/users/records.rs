//! The records that accompany accounts.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use postern_core::assurance;
use postern_core::factor::email_code::{self, address_of};
use postern_core::factor::has_second_factor;
use postern_core::model::{
    ChangeNumber, DeviceHandle, EmailAddress, EmailKind, FactorId, FactorRecord, FactorStrength, GrantId, GroupId,
    PendingInvitation, RecoveryLink, SessionHandle, SourceEntry, Timestamp, User, UserId,
};
use postern_core::rules::limits;
use serde::{Deserialize, Serialize};

use super::account_state::{AccountStatus, LifecycleState, Standing};
use super::expiring::ExpiringCredential;
use crate::audit::Actor;

const MILLIS_PER_DAY: i64 = 24 * 60 * 60 * 1_000;

/// The account that has an address, can restore it, or reserves it.
#[derive(Serialize, Deserialize)]
pub struct AddressEntry {
    pub user: UserId,
    /// Whether the account has given the address up, and it stays taken until the owner or an operator releases it.
    pub is_reserved: bool,
}

/// The account that has or had a security key.
#[derive(Serialize, Deserialize)]
pub struct CredentialEntry {
    pub user: UserId,
    /// Whether the key was removed. Such a tombstone tells a removed passkey from one that the store has never seen.
    pub is_removed: bool,
}

/// What an account is searched, filtered and sorted by. Texts are in lower case.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts to filter by")]
pub struct PersonRow {
    pub display_name: Option<String>,
    pub user_name: String,
    pub address: String,
    /// The current and former addresses, normalised.
    pub addresses: Vec<String>,
    pub groups: Vec<GroupId>,
    pub standing: Standing,
    /// The end date. `standing` follows it only once the upkeep has disabled the account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Timestamp>,
    pub has_role: bool,
    /// Whether a security key is waiting for approval.
    #[serde(default)]
    pub has_unapproved_key: bool,
    /// Whether the account has an invitation that was neither accepted nor revoked.
    pub has_invitation: bool,
    /// When that invitation expires, if it was sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invitation_expires_at: Option<Timestamp>,
    /// Whether the mail server has rejected that invitation.
    #[serde(default)]
    pub is_rejected: bool,
    /// The accounts that have issued and resent that invitation, and the [`User::enrolment_issuers`].
    #[serde(rename = "invited_by")]
    pub link_issuers: Vec<UserId>,
    /// The periods in which the expiry of an app password or an admin token may need to be announced.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notice_periods: Vec<Range<Timestamp>>,
    pub created_at: Timestamp,
    /// The start of the day (UTC) of the last sign-in, so that further sign-ins leave the row as it is.
    pub last_sign_in: Timestamp,
    /// See [`has_unverified_address`].
    #[serde(default)]
    pub has_unverified_address: bool,
    /// Whether its entry is back, and no operator has enabled or disabled the account.
    #[serde(default)]
    pub has_undecided_return: bool,
    /// The entry of the directory that the account follows. Its texts keep their case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entry: Option<Box<SourceEntry>>,
    /// The login name that the directory gives.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub login_name: Option<String>,
    /// The principal name that the directory gives.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub principal_name: Option<String>,
}

impl PersonRow {
    /// Returns `None` unless the user is an account.
    pub fn of(user: &User) -> Option<Self> {
        let account = user.account.as_ref()?;
        // An account with an unreadable address is still listed.
        let address = address_of(user).ok().flatten();
        let invitation = account.invitation.filter(|invitation| !invitation.is_revoked);
        let last_sign_in = account.last_sign_in.as_millis();

        Some(Self {
            display_name: account.display_name.as_deref().map(str::to_lowercase),
            user_name: account.user_name.to_string(),
            address: address.as_ref().map(|address| address.to_string().to_lowercase()).unwrap_or_default(),
            addresses: address.iter().chain(account.address_history()).map(EmailAddress::normalized).collect(),
            groups: account.groups.clone(),
            standing: standing(user),
            ends_at: account.ends_at,
            has_role: account.role.is_some(),
            has_unapproved_key: user.has_unapproved_key(),
            has_invitation: invitation.is_some(),
            invitation_expires_at: invitation.filter(|it| !it.is_unsent).map(|it| it.expires_at),
            is_rejected: invitation.is_some_and(|invitation| invitation.is_rejected),
            link_issuers: invitation
                .into_iter()
                .flat_map(PendingInvitation::issuers)
                .chain(user.enrolment_issuers())
                .map(|it| it.account)
                .collect(),
            notice_periods: ExpiringCredential::all_of(user).map(|it| it.notice_period).collect(),
            created_at: account.created_at,
            last_sign_in: Timestamp::from_millis(last_sign_in - last_sign_in.rem_euclid(MILLIS_PER_DAY)),
            has_unverified_address: has_unverified_address(user),
            has_undecided_return: account.awaits_enabling() && account.disabled_at.is_none(),
            entry: account.source_entry().cloned().map(Box::new),
            login_name: account.directory_login_name().map(str::to_owned),
            principal_name: account.principal_name().map(str::to_owned),
        })
    }

    /// Returns the same as [`AccountStatus::of`] for the row's account.
    pub fn status(&self, now: Timestamp) -> AccountStatus {
        let is_valid = |expires_at| now.is_within_last(limits::INVITATION_LIFETIME, expires_at);
        match self.standing.state {
            _ if self.has_ended(now) => AccountStatus::Disabled,
            LifecycleState::Active => AccountStatus::Active,
            LifecycleState::Disabled => AccountStatus::Disabled,
            LifecycleState::Invited if !self.has_invitation => AccountStatus::InvitationRevoked,
            LifecycleState::Invited if self.invitation_expires_at.is_none_or(is_valid) => AccountStatus::Invited,
            LifecycleState::Invited => AccountStatus::InvitationExpired,
        }
    }

    /// Returns whether the account's end date has passed.
    pub fn has_ended(&self, now: Timestamp) -> bool {
        now.has_reached(self.ends_at)
    }
}

/// Returns whether somebody uses the account who has not shown that they can read its mailbox. Nobody uses an invited one.
pub fn has_unverified_address(user: &User) -> bool {
    let is_unverified = |factor: &FactorRecord| factor.kind == email_code::KIND && factor.last_used_at.is_none();
    !user.is_invited() && user.factors.iter().any(is_unverified)
}

fn standing(user: &User) -> Standing {
    let state = LifecycleState::of(user);
    let strongest = if state == LifecycleState::Active { strongest_factor(user) } else { FactorStrength::Mail };
    Standing { state, strongest }
}

/// Returns the strength of the best factor that the account can use.
pub fn strongest_factor(user: &User) -> FactorStrength {
    if !assurance::kinds_with_strength(user, FactorStrength::Key).is_empty() {
        FactorStrength::Key
    } else if has_second_factor(user) {
        FactorStrength::Code
    } else {
        FactorStrength::Mail
    }
}

/// A position in a sorted list of people: the sort key of the last row of a page.
#[derive(Serialize, Deserialize)]
pub struct PeopleCursor {
    pub number: i64,
    pub text: String,
    pub id: UserId,
}

/// An email to an account, without its content, and what became of it.
#[derive(Serialize, Deserialize)]
pub struct EmailRecord {
    pub to: EmailAddress,
    pub kind: EmailKind,
    pub created_at: Timestamp,
    /// When the email is dropped if it is still waiting.
    pub expires_at: Timestamp,
    pub outcome: EmailOutcome,
    /// When it first had this outcome.
    pub at: Timestamp,
    /// Whether this is a rejected invitation, and the mail server has accepted another email since.
    #[serde(default)]
    pub is_outdated: bool,
}

/// The texts are the mail server's reply, or why there was none.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub enum EmailOutcome {
    Sent,
    /// Has no text before the first attempt.
    Waiting(Option<String>),
    Rejected(String),
}

/// A job for what a change to an account means for the records of other features.
#[derive(Serialize, Deserialize)]
pub struct FollowUp {
    pub account: UserId,
    /// Whether OpenID Connect grants may have ended.
    pub ends_grants: bool,
    /// The factors that sessions have proved for the first time. Their grants depend on these from now on.
    #[serde(default)]
    pub new_proofs: Vec<(SessionHandle, FactorId)>,
    /// Whether every application is told to end all sessions of the account.
    #[serde(default)]
    pub logs_out_everywhere: bool,
    /// Whether invitations that the account has sent may have become void.
    pub withdraws_invitations: bool,
    /// Flattened, because migrations do not reach the jobs that version 0.2.0 has queued.
    #[serde(flatten)]
    pub api_keys: ApiKeyFollowUp,
}

impl FollowUp {
    pub(super) fn has_work(&self) -> bool {
        self.ends_grants || self.withdraws_invitations || self.api_keys != ApiKeyFollowUp::default()
    }
}

/// What a change of an account's address means for API keys. The default is nothing.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiKeyFollowUp {
    /// Set if a change of address was reverted, which suspends the API keys that were issued since.
    pub restored_since: Option<ChangeNumber>,
    /// Whether the account has gained an address whose API keys may lack its end date.
    #[serde(default)]
    pub copies_end_date: bool,
    /// A former address that has dropped out of the account's history, so that disabling would miss its API keys.
    #[serde(default)]
    pub forgotten_address: Option<EmailAddress>,
}

/// Lists the redeemed OpenID Connect grants of an account. One that has expired stays listed until it is looked for.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GrantIndex {
    /// The grants by device and client id.
    devices: BTreeMap<DeviceHandle, BTreeMap<String, Vec<GrantId>>>,
    /// Every application that the account has ever signed in to.
    pub client_ids: BTreeSet<String>,
}

impl GrantIndex {
    pub fn has_device(&self, device: DeviceHandle) -> bool {
        self.devices.contains_key(&device)
    }

    /// Returns the grants of one device or of all, for one application or for all.
    pub fn select(&self, device: Option<DeviceHandle>, client_id: Option<&str>) -> Vec<GrantId> {
        let devices = self.devices.iter().filter(|(handle, _)| device.is_none_or(|device| device == **handle));
        let applications = devices.flat_map(|(_, applications)| applications);
        let selected = applications.filter(|(id, _)| client_id.is_none_or(|client_id| client_id == *id));
        selected.flat_map(|(_, grants)| grants).copied().collect()
    }

    pub fn insert(&mut self, device: DeviceHandle, client_id: &str, grant: GrantId) {
        self.devices.entry(device).or_default().entry(client_id.to_owned()).or_default().push(grant);
        self.client_ids.insert(client_id.to_owned());
    }

    /// Removes the grants that `is_kept` does not select. Their applications are still remembered.
    pub fn retain(&mut self, is_kept: impl Fn(&GrantId) -> bool) {
        self.devices.retain(|_, applications| {
            applications.retain(|_, grants| {
                grants.retain(&is_kept);
                !grants.is_empty()
            });
            !applications.is_empty()
        });
    }
}

/// The contents of the link in an invitation.
#[derive(Serialize, Deserialize)]
pub struct InvitationTicket {
    pub user: UserId,
    pub nonce: [u8; 16],
}

/// The link that creates the first administrator.
#[derive(Serialize, Deserialize)]
pub struct SetupLink {
    /// The keyed hash of the random ticket in the link.
    pub hash: String,
    pub issued_at: Timestamp,
    pub issuer: Actor,
}

/// The contents of a recovery link.
#[derive(Serialize, Deserialize)]
pub struct RecoveryTicket {
    pub user: UserId,
    pub link: RecoveryLink,
}

impl RecoveryTicket {
    /// Returns whether this is the account's current, unexpired link. Its issuer must be checked too.
    pub fn is_current(&self, user: &User, now: Timestamp) -> bool {
        let issued_at = self.link.issued_at;
        let is_live = now.is_within(issued_at, limits::RECOVERY_LINK_LIFETIME);
        is_live
            && !user.has_ended(now)
            && user.account.as_ref().is_some_and(|account| account.recovery_link == Some(self.link))
    }
}
