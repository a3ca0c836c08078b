//! The data that an account has but a visitor does not, such as known browsers, suspended factors and former email
//! addresses.

use std::ops::Range;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use super::{
    ActionCounts, BrowserId, ChangeHistory, ChangeNumber, DeviceHandle, EmailAddress, EnrolmentWindow, FactorId,
    FactorLevel, FactorRecord, Issuer, Language, OrganisationData, PendingInvitation, TimeBounds, Timestamp, UserName,
};

/// The maximum number of returning browsers per account. The least recently seen is evicted first.
const MAX_BROWSERS: usize = 20;

/// The maximum number of former email addresses per account. Old entries are not evicted, so an attacker cannot push
/// out the owner's address with repeated changes.
const MAX_FORMER_ADDRESSES: usize = 8;

/// How many former addresses are kept so that a search for one of them still finds the account. When the history is
/// full, the entry in the middle is dropped, so that the oldest and the newest addresses are kept.
const MAX_ADDRESS_HISTORY: usize = 16;

/// How many removed passkeys an account remembers. The oldest is evicted first.
const MAX_REMOVED_CREDENTIALS: usize = 20;

/// How long an email address change can be undone.
pub const ADDRESS_RESTORE_PERIOD: Duration = Duration::from_hours(7 * 24);

/// The account-specific data of a [`User`](super::User). The account's address is its email factor.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Account {
    /// The account's unique user name. It never changes after the first sign-in.
    pub user_name: UserName,
    /// The name of the person.
    pub display_name: Option<String>,
    /// The invitation, if the account was invited and has not signed in yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invitation: Option<PendingInvitation>,
    /// The invitation after it has been accepted, kept until the account has a second factor. Until then, the account
    /// can still lose its access if the inviter's invitations are withdrawn.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accepted_invitation: Option<Box<PendingInvitation>>,
    /// The period in which the account can add its first second factor, and its first passkey, without an
    /// administrator.
    pub enrolment_window: EnrolmentWindow,
    /// When the setting `require_second_factor` was switched on, if the account had no second factor at that time. The
    /// account then has 7 days to add one. Unlike an enrolment window, this period does not let a passkey skip
    /// approval.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub second_factor_required_at: Option<Timestamp>,
    /// When the account was disabled by an administrator or by its end date. See also [`Self::disabled_since`].
    pub disabled_at: Option<Timestamp>,
    /// The end date: the first instant at which the account has no access.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Timestamp>,
    /// The addresses that the account had before, oldest first. Unlike `former_addresses`, they do not expire.
    address_history: Vec<EmailAddress>,
    /// When the account was created.
    pub created_at: Timestamp,
    /// When the last sign-in took place; initially the time of creation.
    pub last_sign_in: Timestamp,
    /// The last use of any of the account's sessions and app passwords, as of the last change to the record. It is kept
    /// here because those lose their own times when they end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_seen_at: Option<Timestamp>,
    /// When the account was last used, which is when its record was last written.
    pub last_active_at: Timestamp,
    /// The language of the account's pages and emails.
    pub language: Language,
    /// The highest assurance level the account has reached, unless the owner lowered it.
    #[serde(rename = "required_strength")]
    pub(crate) required_level: FactorLevel,
    /// Whether the account has ever had a second factor.
    pub has_had_second_factor: bool,
    /// Whether a passkey has been offered after a sign-in, which happens only once.
    pub was_offered_passkey: bool,
    /// When the owner last selected "Not now" on the suggestion to add a passkey or another device.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub passkey_suggestion_dismissed_at: Option<Timestamp>,
    /// Factors suspended through a "This wasn't me" link. Stored separately, so that they cannot be used.
    pub suspended: Vec<FactorRecord>,
    /// The credential IDs of the most recently removed passkeys, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    removed_credentials: Vec<ByteBuf>,
    /// The latest admin-issued recovery link. Cleared when redeemed.
    pub recovery_link: Option<RecoveryLink>,
    /// Incremented to invalidate all pending sign-ins and OpenID Connect grants.
    pub sign_in_epoch: u64,
    /// Sequence numbers for account changes and "This wasn't me" reports.
    pub changes: ChangeHistory,
    /// How often the account's sessions have performed each action within the current hour, for rate limiting.
    #[serde(default, skip_serializing_if = "ActionCounts::is_empty")]
    pub actions: ActionCounts,
    /// Replaced addresses, oldest first.
    former_addresses: Vec<FormerAddress>,
    /// Browsers that signed in before, the least recently seen first.
    #[serde(rename = "devices")]
    browsers: Vec<BrowserId>,
    /// The account's data for single sign-on, the directory and the admin console.
    pub organisation: OrganisationData,
}

impl BrowserId {
    /// The bytes that a browser's id shares with its [`DeviceHandle`].
    pub const DEVICE_PART: Range<usize> = 4..8;
}

/// A previous email address of the account.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FormerAddress {
    /// The email factor at the time of replacement.
    pub record: FactorRecord,
    /// When the email address was replaced.
    pub replaced_at: Timestamp,
    /// The sequence number of the address change.
    pub replaced_by: ChangeNumber,
    /// The assurance level of the session that changed the address.
    pub authorized_by: FactorLevel,
}

/// The payload that is encrypted into a recovery link token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecoveryLink {
    /// Random bytes that make the link unique. They are secret, because the link's [`AccessCode`](super::AccessCode) is
    /// derived from them.
    pub nonce: [u8; 16],
    /// When the link was issued.
    pub issued_at: Timestamp,
    /// Who issued the link. `None` if the issuer has no account, as on the command line.
    pub issuer: Option<Issuer>,
}

impl FormerAddress {
    /// Returns the time from which the address can no longer be restored.
    pub fn restorable_until(&self) -> Timestamp {
        self.replaced_at + ADDRESS_RESTORE_PERIOD
    }
}

impl Account {
    /// Creates an account, with `now` as both its creation and last sign-in time, and an open enrolment window.
    pub fn new(user_name: UserName, language: Language, now: Timestamp) -> Self {
        Self {
            user_name,
            display_name: None,
            invitation: None,
            accepted_invitation: None,
            enrolment_window: EnrolmentWindow::starting_at(now),
            second_factor_required_at: None,
            disabled_at: None,
            ends_at: None,
            address_history: Vec::new(),
            created_at: now,
            last_sign_in: now,
            last_seen_at: None,
            last_active_at: now,
            language,
            required_level: FactorLevel::Mail,
            has_had_second_factor: false,
            was_offered_passkey: false,
            passkey_suggestion_dismissed_at: None,
            suspended: Vec::new(),
            removed_credentials: Vec::new(),
            recovery_link: None,
            sign_in_epoch: 0,
            changes: ChangeHistory::default(),
            actions: ActionCounts::default(),
            former_addresses: Vec::new(),
            browsers: Vec::new(),
            organisation: OrganisationData::new(now),
        }
    }

    /// Returns the display name, or else the user name.
    pub fn name(&self) -> &str {
        self.display_name.as_deref().unwrap_or(self.user_name.as_str())
    }

    /// Returns whether the account is exempt from expiry when it goes unused. Its addresses then stay reserved.
    ///
    /// An account is permanent if it is disabled, has a role, or is linked to the directory. It is also permanent if it
    /// has an end date and has signed in, because its owner could otherwise get rid of the end date by letting the
    /// account expire and signing up again.
    pub const fn is_permanent(&self) -> bool {
        let has_signed_in = self.invitation.is_none();
        self.disabled_at.is_some()
            || self.organisation.role.is_some()
            || self.organisation.directory.is_some()
            || (self.ends_at.is_some() && has_signed_in)
    }

    /// Returns when an admin or the directory disabled the account, whichever was first.
    pub fn disabled_since(&self) -> Option<Timestamp> {
        self.disabled_at.into_iter().chain(self.organisation.disabled_by_directory_at()).min()
    }

    /// Returns whether the account was created from the directory and has never been sent its invitation.
    pub fn has_unsent_invitation(&self) -> bool {
        self.invitation.is_some_and(|invitation| !invitation.is_revoked && invitation.is_unsent)
    }

    /// Returns the addresses that the account had before, oldest first.
    pub fn address_history(&self) -> &[EmailAddress] {
        &self.address_history
    }

    /// Adds a replaced address to the history.
    pub fn add_to_address_history(&mut self, address: EmailAddress) {
        if self.address_history.iter().all(|known| known.normalized() != address.normalized()) {
            if self.address_history.len() == MAX_ADDRESS_HISTORY {
                self.address_history.remove(MAX_ADDRESS_HISTORY / 2);
            }
            self.address_history.push(address);
        }
    }

    /// Returns the credential IDs of the most recently removed passkeys, oldest first. Browsers can be told to delete
    /// these passkeys.
    ///
    /// Removed passkeys are listed explicitly, because it is not safe to tell a browser to delete every passkey that
    /// the account lacks. After a restore from a backup, the account may lack passkeys that its owner never removed.
    pub fn removed_credentials(&self) -> impl Iterator<Item = &[u8]> {
        self.removed_credentials.iter().map(|id| id.as_slice())
    }

    /// Records the removal of a passkey.
    pub(crate) fn remember_removed_credential(&mut self, id: Vec<u8>) {
        if self.removed_credentials.len() >= MAX_REMOVED_CREDENTIALS {
            self.removed_credentials.remove(0);
        }
        self.removed_credentials.push(id.into());
    }

    /// Forgets that a passkey was removed, because it has been registered again.
    pub(crate) fn forget_removed_credential(&mut self, id: &[u8]) {
        self.removed_credentials.retain(|removed| removed.as_slice() != id);
    }

    /// Returns the browsers that the account remembers.
    pub fn known_browsers(&self) -> &[BrowserId] {
        &self.browsers
    }

    /// Returns whether the account remembers this browser.
    pub fn is_known_browser(&self, browser: BrowserId) -> bool {
        self.browsers.contains(&browser)
    }

    /// Gives a browser a new id at sign-in: its old ids, `cookie_ids`, are replaced with `new_id`. Returns whether the
    /// account did not know the browser before.
    pub fn renew_browser(&mut self, cookie_ids: &[BrowserId], new_id: BrowserId) -> bool {
        let known = cookie_ids.iter().any(|browser| self.is_known_browser(*browser));
        self.browsers.retain(|browser| !cookie_ids.contains(browser) && *browser != new_id);
        self.browsers.push(new_id);
        let surplus = self.browsers.len().saturating_sub(MAX_BROWSERS);
        self.browsers.drain(..surplus);
        !known
    }

    /// Forgets all browsers except the one whose cookies hold the ids `cookie_ids`.
    pub fn forget_browsers_except(&mut self, cookie_ids: &[BrowserId]) {
        self.browsers.retain(|browser| cookie_ids.contains(browser));
    }

    /// Forgets the browser that is signed in as `device`.
    pub(super) fn forget_browser_of(&mut self, device: DeviceHandle) {
        self.browsers
            .retain(|browser| browser.as_bytes()[BrowserId::DEVICE_PART] != device.as_bytes()[BrowserId::DEVICE_PART]);
    }

    /// Clears all known browsers, so that the next sign-in from each triggers a new-browser notification.
    pub fn forget_browsers(&mut self) {
        self.forget_browsers_except(&[]);
    }

    /// Ends every pending sign-in and OpenID Connect grant.
    pub const fn end_sign_ins(&mut self) {
        self.sign_in_epoch += 1;
    }

    /// Like [`Self::end_sign_ins`], for an account that was restored from a backup. The epoch jumps to the current time
    /// in milliseconds, so that it is higher than any epoch that the account reached after the backup.
    pub fn end_sign_ins_after_restore(&mut self, now: Timestamp) {
        self.end_sign_ins();
        self.sign_in_epoch = self.sign_in_epoch.max(now.as_millis().try_into().unwrap_or_default());
    }

    /// Keeps an email address that has just been replaced, so that the change can be undone. Does nothing if the list
    /// of former addresses is full.
    pub fn remember_address(&mut self, record: FactorRecord, authorized_by: FactorLevel, time: impl Into<TimeBounds>) {
        let TimeBounds { earliest, latest, .. } = time.into();
        self.former_addresses.retain(|former| earliest < former.restorable_until());
        if self.former_addresses.len() < MAX_FORMER_ADDRESSES {
            self.former_addresses.push(FormerAddress {
                record,
                replaced_at: latest,
                replaced_by: self.changes.upcoming(),
                authorized_by,
            });
        }
    }

    /// Returns the addresses that can be restored, oldest first.
    pub fn former_addresses(&self, now: Timestamp) -> impl Iterator<Item = &FormerAddress> {
        self.former_addresses.iter().filter(move |former| now < former.restorable_until())
    }

    /// Returns the restorable address whose email factor has this id.
    pub fn former_address(&self, id: FactorId, now: Timestamp) -> Option<&FormerAddress> {
        self.former_addresses(now).find(|former| former.record.id == id)
    }

    /// Removes a former email address from the list and returns it. The former addresses that the account had after
    /// this one are dropped too. Returns `None` if the address is unknown or can no longer be restored.
    pub fn take_former_address(&mut self, id: FactorId, now: Timestamp) -> Option<FormerAddress> {
        let is_match = |former: &FormerAddress| former.record.id == id && now < former.restorable_until();
        let index = self.former_addresses.iter().position(is_match)?;
        self.former_addresses.drain(index..).next()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{FactorKind, Secret, User};

    /// This stops compiling when a field is added, as a reminder: if the new field grants access, add a
    /// `CredentialKind` for it.
    const _: fn(User, Account) = |user, account| {
        let User { factors: _, sessions: _, account: _, subject: _, address_generation: _ } = user;
        let Account {
            // These fields hold or validate credentials.
            invitation: _,
            accepted_invitation: _,
            recovery_link: _,
            sign_in_epoch: _,
            changes: _,
            organisation: _,
            // These fields neither hold nor validate credentials.
            user_name: _,
            display_name: _,
            enrolment_window: _,
            second_factor_required_at: _,
            disabled_at: _,
            ends_at: _,
            address_history: _,
            created_at: _,
            last_sign_in: _,
            last_seen_at: _,
            last_active_at: _,
            language: _,
            required_level: _,
            has_had_second_factor: _,
            was_offered_passkey: _,
            passkey_suggestion_dismissed_at: _,
            suspended: _,
            removed_credentials: _,
            actions: _,
            former_addresses: _,
            browsers: _,
        } = account;
    };

    fn account() -> Account {
        Account::new("ada".parse().expect("a name"), Language::English, Timestamp::from_secs(0))
    }

    #[test]
    fn repeated_address_changes_do_not_evict_the_first_address() {
        let mut account = account();
        for number in (0..100).chain([0]) {
            account.add_to_address_history(format!("ada{number}@example.org").parse().expect("an address"));
        }
        let history = account.address_history();
        assert_eq!((history.len(), history[0].local(), history[15].local()), (16, "ada0", "ada99"));
    }

    fn browser(number: u8) -> BrowserId {
        BrowserId::from([number; 16])
    }

    fn address(number: u8) -> FactorRecord {
        FactorRecord::unconfirmed(
            FactorId::from([number; 16]),
            FactorKind::new("email"),
            String::new(),
            Secret::new(Vec::new()),
            Timestamp::from_secs(0),
        )
    }

    #[test]
    fn least_recently_seen_browser_is_evicted() {
        let mut account = account();

        assert!(account.renew_browser(&[], browser(1)) && !account.renew_browser(&[browser(1)], browser(2)));
        assert!(account.is_known_browser(browser(2)) && !account.is_known_browser(browser(1)), "the value is renewed");
        for number in 3..=21 {
            assert!(account.renew_browser(&[browser(99)], browser(number)));
        }

        account.renew_browser(&[browser(2)], browser(22));
        account.renew_browser(&[], browser(23));
        assert!(
            account.is_known_browser(browser(22))
                && account.is_known_browser(browser(23))
                && !account.is_known_browser(browser(3))
        );

        account.forget_browsers_except(&[browser(22), browser(99)]);
        assert!(account.is_known_browser(browser(22)) && !account.is_known_browser(browser(23)));

        account.forget_browsers();
        assert!(!account.is_known_browser(browser(22)));
    }

    #[test]
    fn full_former_address_list_drops_newest_entry() {
        let mut account = account();
        let now = Timestamp::from_secs(1_000);

        for number in 0..8 {
            account.remember_address(address(number), FactorLevel::Mail, now);
        }
        account.remember_address(address(8), FactorLevel::Mail, now);
        assert!(account.take_former_address(address(8).id, now).is_none());

        let restored = account.take_former_address(address(2).id, now).expect("it is remembered");
        assert_eq!((restored.record.id, account.former_addresses(now).count()), (address(2).id, 2));
    }

    #[test]
    fn former_address_can_be_restored_for_seven_days() {
        let mut account = account();
        let now = Timestamp::from_secs(1_000);
        account.remember_address(address(1), FactorLevel::Mail, now);

        let expires_at = now + ADDRESS_RESTORE_PERIOD;
        assert_eq!(account.former_addresses(expires_at - Duration::from_millis(1)).count(), 1);
        assert_eq!(account.former_addresses(expires_at).count(), 0);
        assert!(account.take_former_address(address(1).id, expires_at).is_none());

        account.remember_address(address(2), FactorLevel::Mail, expires_at);
        assert_eq!(account.former_addresses.len(), 1, "the first one has expired");
    }
}
