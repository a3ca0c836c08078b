//! An account's row in the list of people, and the cursor of a page.

use std::ops::Range;

use postern_core::assurance;
use postern_core::factor::email_code::{self, address_of};
use postern_core::factor::{has_second_factor, hotp, totp};
use postern_core::model::{
    EmailAddress, FactorLevel, FactorRecord, GroupId, PendingInvitation, SourceEntry, Timestamp, User, UserId,
};
use postern_core::rules::limits;
use serde::{Deserialize, Serialize};

use super::status::{AccountStatus, LifecycleState, Standing};
use crate::email::ExpiringCredential;

const MILLIS_PER_DAY: i64 = 24 * 60 * 60 * 1_000;

/// A summary of one account, used for searching, filtering and sorting the list of people. Texts are in lower case.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts to filter by")]
pub struct PersonRow {
    /// The person's full name, if the account has one.
    pub display_name: Option<String>,
    /// The name by which applications know the account.
    pub user_name: String,
    /// The current email address.
    pub address: String,
    /// The current and former addresses, normalised.
    pub addresses: Vec<String>,
    /// The groups of which the account is a member.
    pub groups: Vec<GroupId>,
    /// The account's state, and the level of its best factor.
    pub standing: Standing,
    /// The account's end date. When that date passes, `standing` changes only once a background job has disabled the
    /// account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Timestamp>,
    /// Whether the account has a role in the console.
    pub has_role: bool,
    /// Whether the account has a passkey that is waiting for approval.
    #[serde(rename = "has_unapproved_key")]
    pub has_waiting_passkey: bool,
    /// Whether the account has a usable authenticator app or hardware token, which signing in over RADIUS needs.
    pub has_authenticator: bool,
    /// Whether the account has an invitation that was neither accepted nor revoked.
    pub has_invitation: bool,
    /// When the account's pending invitation expires, if the invitation was sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invitation_expires_at: Option<Timestamp>,
    /// Whether the mail server has rejected the email with the account's pending invitation.
    pub is_rejected: bool,
    /// The admins who sent or resent the account's open invitation. Also includes the [`User::enrolment_issuers`],
    /// whose invitation or recovery link the person has used without adding a factor yet.
    #[serde(rename = "invited_by")]
    pub link_issuers: Vec<UserId>,
    /// The periods in which the expiry of an app password or an admin token may need to be announced.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notice_periods: Vec<Range<Timestamp>>,
    /// When the account was created or invited.
    pub created_at: Timestamp,
    /// The start of the day (UTC) of the last sign-in. The time is rounded so that further sign-ins on that day do not
    /// rewrite the row.
    pub last_sign_in: Timestamp,
    /// Whether the account is in use although its address was never verified; see [`has_unverified_address`].
    pub has_unverified_address: bool,
    /// Whether an admin has to decide about enabling this account again. This is the case if the directory disabled the
    /// account, and the person's directory entry has since been enabled again.
    pub has_undecided_return: bool,
    /// The directory entry to which the account is linked. Unlike the other fields, its texts are not converted to
    /// lower case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entry: Option<Box<SourceEntry>>,
    /// The account's login name from its directory entry.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub login_name: Option<String>,
    /// The account's user principal name from its directory entry, such as `ada@example.org`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub principal_name: Option<String>,
}

impl PersonRow {
    /// Returns the addresses by which the index of unique keys may not find this account. These are its former
    /// addresses, and the current address of a disabled account, which a restore may have given to another account.
    pub(super) fn past_addresses(&self) -> &[String] {
        let is_in_use = self.standing.state != LifecycleState::Disabled && !self.address.is_empty();
        self.addresses.get(usize::from(is_in_use)..).unwrap_or_default()
    }

    /// Builds the row for a user. Returns `None` for a visitor.
    pub fn of(user: &User) -> Option<Self> {
        let account = user.account.as_ref()?;
        // An account with an unreadable address is still listed.
        let address = address_of(user).ok().flatten();
        let invitation = account.invitation.filter(|invitation| !invitation.is_revoked);
        let last_sign_in = account.last_sign_in.as_millis();

        Some(Self {
            display_name: account.display_name.as_deref().map(str::to_lowercase),
            user_name: account.user_name.to_string(),
            address: address.as_ref().map_or_default(|address| address.to_string().to_lowercase()),
            addresses: address.iter().chain(account.address_history()).map(EmailAddress::normalized).collect(),
            groups: account.organisation.groups.clone(),
            standing: standing(user),
            ends_at: account.ends_at,
            has_role: account.organisation.role.is_some(),
            has_waiting_passkey: user.has_waiting_passkey(),
            has_authenticator: user
                .factors
                .iter()
                .any(|it| (it.kind == totp::KIND || it.kind == hotp::KIND) && it.confirmed_at.is_some()),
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
            has_undecided_return: account.organisation.awaits_enabling() && account.disabled_at.is_none(),
            entry: account.organisation.source_entry().cloned().map(Box::new),
            login_name: account.organisation.directory_login_name().map(str::to_owned),
            principal_name: account.organisation.principal_name().map(str::to_owned),
        })
    }

    /// Returns the account's status, such as invited or active. The result is the same as [`AccountStatus::of`] gives
    /// for the full record.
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

    pub(super) fn pending_end_date(&self) -> Option<Timestamp> {
        self.ends_at.filter(|_| self.standing.state != LifecycleState::Disabled)
    }

    /// Returns whether the account's end date has passed.
    pub fn has_ended(&self, now: Timestamp) -> bool {
        now.has_reached(self.ends_at)
    }
}

/// Returns whether the account is in use although nobody has proved that they can read its mailbox. This is never true
/// of an invited account, which is not in use yet.
pub fn has_unverified_address(user: &User) -> bool {
    let is_unverified = |factor: &FactorRecord| factor.kind == email_code::KIND && factor.last_used_at.is_none();
    !user.is_invited() && user.factors.iter().any(is_unverified)
}

fn standing(user: &User) -> Standing {
    let state = LifecycleState::of(user);
    let strongest = if state == LifecycleState::Active { strongest_factor(user) } else { FactorLevel::Mail };
    Standing { state, strongest }
}

/// Returns the level of the best factor that the account can use.
pub fn strongest_factor(user: &User) -> FactorLevel {
    if !assurance::kinds_with_level(user, FactorLevel::Passkey).is_empty() {
        FactorLevel::Passkey
    } else if has_second_factor(user) {
        FactorLevel::Code
    } else {
        FactorLevel::Mail
    }
}

/// A position in a sorted list of people: the sort key of the last row of a page.
#[derive(Serialize, Deserialize)]
pub struct PeopleCursor {
    /// The numeric part of the key, such as a time.
    pub number: i64,
    /// The textual part of the key. It is empty if the order has none.
    pub text: String,
    /// Breaks ties between equal keys.
    pub id: UserId,
}
