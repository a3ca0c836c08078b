//! Records that are stored alongside accounts: index entries, delivery results, jobs and the contents of links.

use std::collections::{BTreeMap, BTreeSet};

use postern_core::model::{
    ChangeNumber, DeviceHandle, EmailAddress, EmailKind, FactorId, GrantId, RecoveryLink, SessionHandle, Timestamp,
    User, UserId,
};
use postern_core::rules::limits;
use serde::{Deserialize, Serialize};

use crate::audit::Actor;
use crate::email::{DepartureNotice, ProgramCredentials};

/// An entry in the index of email addresses. It names the account that has the address now, can still restore it, or
/// keeps it reserved.
#[derive(Serialize, Deserialize)]
pub struct AddressEntry {
    /// The id of that account.
    pub user: UserId,
    /// Whether the address is reserved: the account no longer uses it, but nobody else can take it until the owner or
    /// an admin releases it.
    pub is_reserved: bool,
}

/// An entry in the index of passkeys. It names the account that has the passkey, or had it until recently.
#[derive(Serialize, Deserialize)]
pub struct CredentialEntry {
    /// The id of that account.
    pub user: UserId,
    /// Whether the passkey was removed. The entry then stays as a tombstone, so that a removed passkey can be told
    /// apart from one that the store has never seen.
    pub is_removed: bool,
}

/// The delivery status of an email to an account. The email's content is not stored here.
#[derive(Serialize, Deserialize)]
pub struct EmailRecord {
    /// The recipient, which need not be the account's current address.
    pub to: EmailAddress,
    /// What the email was for.
    pub kind: EmailKind,
    /// When the email was created, not when it was delivered.
    pub created_at: Timestamp,
    /// When the email is dropped if it is still waiting.
    pub expires_at: Timestamp,
    /// The result of the delivery so far.
    pub outcome: EmailOutcome,
    /// When the email first had this outcome.
    pub at: Timestamp,
    /// Set if this email is an invitation that the mail server rejected, and the server has since accepted another
    /// email to the account.
    pub is_outdated: bool,
}

/// The result of delivering an email. The strings hold the mail server's reply, or the reason why it did not reply.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub enum EmailOutcome {
    /// The mail server accepted the email.
    Sent,
    /// The email is still in the queue. This holds the last error, or `None` before the first attempt.
    Waiting(Option<String>),
    /// The mail server refused the email permanently.
    Rejected(String),
    /// The portal has no mail server, and holds the email for the operator.
    Held,
}

/// A background job that updates other features' records after a change to an account, for example by ending its OpenID
/// Connect grants.
#[derive(Serialize, Deserialize)]
pub struct FollowUp {
    /// The account that has changed.
    pub account: UserId,
    /// Whether the change may have ended some of the account's OpenID Connect grants.
    pub ends_grants: bool,
    /// Each pair is an existing session and a factor that the session has just verified for the first time. If that
    /// factor is removed later, the session's OpenID Connect grants end too.
    pub new_proofs: Vec<(SessionHandle, FactorId)>,
    /// Whether every application is told to end all sessions of the account.
    pub logs_out_everywhere: bool,
    /// Whether invitations that the account has sent may have become invalid.
    pub withdraws_invitations: bool,
    /// The work for the account's API keys.
    pub api_keys: ApiKeyFollowUp,
    /// Set if the account was disabled, and the administrators may have to be told. It counts what the account had.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub departure: Option<ProgramCredentials>,
}

impl FollowUp {
    pub(super) fn has_work(&self) -> bool {
        self.ends_grants
            || self.withdraws_invitations
            || self.departure.is_some()
            || self.api_keys != ApiKeyFollowUp::default()
    }
}

/// The departures for the next email to the administrators.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct WaitingNotices {
    pub named: Vec<DepartureNotice>,
    /// How many further notices did not fit.
    pub others: usize,
    pub last_sent_at: Option<Timestamp>,
}

/// What must be done to an account's API keys after its address has changed. The default value does nothing.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiKeyFollowUp {
    /// Set if a change of address was undone. It holds the number of that change, and API keys that were issued since
    /// the change are suspended.
    pub restored_since: Option<ChangeNumber>,
    /// Whether the account's end date must be copied to the API keys of its addresses.
    pub copies_end_date: bool,
    /// A former address that has just dropped out of the account's history. Its API keys are suspended now, because
    /// disabling the account later would no longer find them.
    pub forgotten_address: Option<EmailAddress>,
}

/// Lists an account's OpenID Connect grants whose authorisation code has been redeemed. An expired grant stays in the
/// list until something tries to load it.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GrantIndex {
    /// The grants by device and client id.
    devices: BTreeMap<DeviceHandle, BTreeMap<String, Vec<GrantId>>>,
    /// Every application that the account has ever signed in to.
    pub client_ids: BTreeSet<String>,
}

impl GrantIndex {
    pub(crate) fn has_device(&self, device: DeviceHandle) -> bool {
        self.devices.contains_key(&device)
    }

    /// Returns the grants on `device` for the application `client_id`. Pass `None` to select all devices or all
    /// applications.
    pub fn select(&self, device: Option<DeviceHandle>, client_id: Option<&str>) -> Vec<GrantId> {
        let devices = self.devices.iter().filter(|(handle, _)| device.is_none_or(|device| device == **handle));
        let applications = devices.flat_map(|(_, applications)| applications);
        let selected = applications.filter(|(id, _)| client_id.is_none_or(|client_id| client_id == *id));
        selected.flat_map(|(_, grants)| grants).copied().collect()
    }

    /// Records that an OpenID client has received `grant` on `device`.
    pub fn insert(&mut self, device: DeviceHandle, client_id: &str, grant: GrantId) {
        self.devices.entry(device).or_default().entry(client_id.to_owned()).or_default().push(grant);
        self.client_ids.insert(client_id.to_owned());
    }

    /// Removes the grants for which `is_kept` returns false. Their applications stay in `client_ids`.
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
    /// The invited account.
    pub user: UserId,
    /// A random value that must equal the nonce stored in the account's invitation. Sending a new invitation changes
    /// the stored nonce, so older links stop working.
    pub nonce: [u8; 16],
}

/// The link that creates the first administrator.
#[derive(Serialize, Deserialize)]
pub struct SetupLink {
    /// The keyed hash of the random ticket in the link.
    pub hash: String,
    /// The start of the link's lifetime.
    pub issued_at: Timestamp,
    /// Who asked for the link, for the audit log.
    pub issuer: Actor,
}

/// The contents of a recovery link.
#[derive(Serialize, Deserialize)]
pub struct RecoveryTicket {
    /// The account to recover.
    pub user: UserId,
    /// Identifies this link. The link works only while the account's record holds the same value.
    pub link: RecoveryLink,
}

impl RecoveryTicket {
    /// Returns whether this is the account's current, unexpired recovery link. The caller must also check that the
    /// admin who issued the link still backs it.
    pub fn is_current(&self, user: &User, now: Timestamp) -> bool {
        let issued_at = self.link.issued_at;
        let is_live = now.is_within(issued_at, limits::RECOVERY_LINK_LIFETIME);
        is_live
            && !user.has_ended(now)
            && user.account.as_ref().is_some_and(|account| account.recovery_link == Some(self.link))
    }
}

/// Returns when an account's record was last written.
pub fn last_written(user: &User) -> Option<Timestamp> {
    user.account.as_ref().map(|account| account.last_active_at)
}

/// Returns when a session or an app password of an account was last used, even if it has ended since. Times after
/// `latest` are ignored, because a wrong clock has written them.
pub fn last_seen(user: &User, latest: Timestamp) -> Option<Timestamp> {
    let account = user.account.as_ref()?;
    let sessions = user.sessions.iter().filter_map(|session| Some(session.origin.as_ref()?.seen_at));
    let passwords = account.organisation.app_passwords.iter().filter_map(|it| Some(it.last_use.as_ref()?.at));
    sessions.chain(passwords).chain(account.last_seen_at).filter(|at| !at.is_ahead_of(latest)).max()
}
