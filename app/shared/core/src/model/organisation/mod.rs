//! The data that single sign-on, the directory and the admin console store in an account.
//!
//! The code that uses this data is in `app/organisation`. The data itself is here, because it must change in the same
//! commit as the rest of the account. For example, removing a passkey also revokes the admin tokens that it authorised.

mod app_password;
mod applications;
mod directory;
mod group;
mod radius;
mod role;
mod unlocks;

use serde::{Deserialize, Serialize};

pub use app_password::{AppPassword, AppPasswordValue, LastUse, Membership};
pub use applications::{LastAccesses, OpenedApplications};
pub use directory::{DirectoryLink, EntryStatus, SourceEntry, normalized_login_name};
pub use group::{Group, GroupName, InvalidGroup, MAX_MEMBERSHIPS};
pub use radius::{FAILURE_PERIOD, FAILURES_FOR_LOCKOUT, RadiusFailures, RadiusRefusal};
pub use role::{AdminToken, AdminTokenValue, OwnerConfirmation, Permission, Role, RoleGrant, UnknownRole};
pub use unlocks::RecentUnlocks;

use super::{Account, ChangeHistory, DeviceHandle, FactorId, FactorState, GroupId, Timestamp, secret};

/// How many signed-out devices can be queued for the deletion of their OpenID Connect grants. If there are more, all of
/// the account's grants are ended instead.
const MAX_SIGNED_OUT_DEVICES: usize = 32;

/// The part of an [`Account`] that only an organisation uses. It stays empty on a portal without applications, roles or
/// a directory.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OrganisationData {
    /// The administrative role.
    pub role: Option<RoleGrant>,
    /// The link to the account's entry in the LDAP directory, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub directory: Option<Box<DirectoryLink>>,
    /// The groups that admins or the directory have put the account into, sorted. Some may have been deleted since.
    pub groups: Vec<GroupId>,
    /// The hardware tokens that an admin assigned to the account.
    pub hardware_tokens: Vec<AssignedToken>,
    /// Passwords for non-browser clients of applications behind forward auth, oldest first.
    pub app_passwords: Vec<AppPassword>,
    /// When the account last used each application.
    pub last_accesses: LastAccesses,
    /// The failed attempts and lockouts at applications that use RADIUS.
    #[serde(default, skip_serializing_if = "RadiusFailures::is_empty")]
    pub radius_failures: RadiusFailures,
    /// When the account was recently unlocked by the help desk, or by another admin without `accounts:manage`. These
    /// unlocks are rate limited.
    #[serde(default, skip_serializing_if = "RecentUnlocks::is_empty")]
    pub help_desk_unlocks: RecentUnlocks,
    /// Whether the account has ever authorised an application with OpenID Connect.
    pub has_grants: bool,
    /// The signed-out devices whose grants have yet to be deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub signed_out_devices: Vec<DeviceHandle>,
}

/// A hardware token from the portal's inventory. It becomes a factor when its user confirms it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AssignedToken {
    /// The serial number.
    pub serial: String,
    /// The id of the factor that the token becomes once it is confirmed.
    pub factor: FactorId,
    /// The factor's state after its last accepted code, or empty if there was none. It is kept when the factor is
    /// removed, so that removing or reassigning the token does not make used codes valid again.
    #[serde(with = "secret::bytes")]
    pub last_state: FactorState,
}

impl OrganisationData {
    /// Returns the data of an account that is created at `now`.
    pub(super) fn new(now: Timestamp) -> Self {
        Self {
            role: None,
            directory: None,
            groups: Vec::new(),
            hardware_tokens: Vec::new(),
            app_passwords: Vec::new(),
            last_accesses: LastAccesses::starting_at(now),
            radius_failures: RadiusFailures::default(),
            help_desk_unlocks: RecentUnlocks::default(),
            has_grants: false,
            signed_out_devices: Vec::new(),
        }
    }

    /// Returns when the directory disabled the account.
    pub fn disabled_by_directory_at(&self) -> Option<Timestamp> {
        self.directory.as_ref()?.disabled_at
    }

    /// Returns whether the directory's entry is enabled again, but an administrator must still enable the account.
    pub fn awaits_enabling(&self) -> bool {
        self.directory.as_ref().is_some_and(|link| link.disabled_at.is_some() && link.entry.is_enabled())
    }

    /// Enables an account that the directory had disabled. Does nothing unless its directory entry is enabled again.
    pub fn accept_return(&mut self) {
        if let Some(link) = self.directory.as_mut().filter(|link| link.entry.is_enabled()) {
            link.disabled_at = None;
        }
    }

    /// Returns the directory entry that the account is linked to, if any.
    pub fn source_entry(&self) -> Option<&SourceEntry> {
        self.directory.as_ref().map(|link| &link.entry)
    }

    /// Returns the account's login name from the directory, if it has one.
    pub fn directory_login_name(&self) -> Option<&str> {
        self.directory.as_ref()?.login_name.as_deref()
    }

    /// Returns the account's `userPrincipalName` from the directory, which works as a second login name.
    pub fn principal_name(&self) -> Option<&str> {
        self.directory.as_ref()?.principal_name.as_deref()
    }

    /// Returns whether the account's display name comes from the directory. If so, it cannot be changed in Postern.
    pub fn has_name_from_directory(&self) -> bool {
        self.source_entry().is_some_and(|entry| entry.display_name.is_some())
    }

    /// Returns whether the account is in this group because of the directory. If so, administrators cannot remove it
    /// from the group.
    pub fn has_group_from_directory(&self, group: GroupId) -> bool {
        self.source_entry().is_some_and(|entry| entry.groups.contains(&group))
    }

    /// Replaces the groups that administrators have put the account into. The groups from the directory are kept.
    pub fn replace_admin_groups(&mut self, groups: &[GroupId]) {
        let from_directory = self.source_entry().into_iter().flat_map(|entry| &entry.groups);
        self.groups = from_directory.chain(groups).copied().collect();
        self.groups.sort();
        self.groups.dedup();
    }

    /// Forgets which expiry notices were sent for the account's app passwords and admin tokens, so that they are sent
    /// again.
    pub fn forget_expiry_notices(&mut self) {
        for password in &mut self.app_passwords {
            password.is_expiry_announced = false;
        }
        for token in self.role.iter_mut().flat_map(|grant| &mut grant.tokens) {
            token.is_expiry_announced = false;
        }
    }

    /// Revokes what depended on the `removed` factors. Admin tokens that they authorised are revoked, and the owner's
    /// confirmations of them as console passkeys are dropped.
    ///
    /// The levels of the app passwords are also lowered to `max_level`, which is the highest level that the account can
    /// still reach.
    pub(crate) fn revoke_for_factors(&mut self, removed: &[FactorId], max_level: u8, changes: &mut ChangeHistory) {
        if let Some(grant) = &mut self.role {
            for token in grant.tokens.extract_if(.., |token| removed.contains(&token.key)) {
                changes.withdraw_token(token.id);
            }
            grant.owner_confirmations.retain(|confirmation| !removed.contains(&confirmation.key));
        }

        for level in self.app_passwords.iter_mut().flat_map(|password| password.levels.values_mut()) {
            *level = max_level.min(*level);
        }
    }
}

impl Account {
    /// Returns the name that the person types to sign in over RADIUS. This is the directory's login name if the account
    /// is linked to an entry, and otherwise its user name.
    pub fn login_name(&self) -> Option<&str> {
        if self.organisation.directory.is_some() {
            self.organisation.directory_login_name()
        } else {
            Some(self.user_name.as_str())
        }
    }

    /// Returns whether a normalised name is the account's login name or principal name.
    pub fn has_login_name(&self, name: &str) -> bool {
        self.login_name() == Some(name) || self.organisation.principal_name() == Some(name)
    }

    pub(super) fn end_grants_of(&mut self, device: DeviceHandle) {
        if !self.organisation.has_grants || self.organisation.signed_out_devices.contains(&device) {
            return;
        }
        if self.organisation.signed_out_devices.len() < MAX_SIGNED_OUT_DEVICES {
            self.organisation.signed_out_devices.push(device);
        } else {
            self.end_sign_ins();
            self.organisation.signed_out_devices.clear();
        }
    }

    /// Revokes all tokens for the admin API.
    pub fn revoke_admin_tokens(&mut self) {
        self.revoke_admin_tokens_if(|_| true);
    }

    /// Revokes the selected tokens for the admin API, with the invitations and recovery links that they have issued.
    pub fn revoke_admin_tokens_if(&mut self, select: impl Fn(&AdminToken) -> bool) {
        let Some(grant) = &mut self.organisation.role else { return };
        for token in grant.tokens.extract_if(.., |token| select(token)) {
            self.changes.withdraw_token(token.id);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// This stops compiling when a field is added, as a reminder: if the new field grants access, add a
    /// `CredentialKind` for it.
    const _: fn(RoleGrant, OrganisationData) = |role, data| {
        let RoleGrant { role: _, console_passkeys: _, owner_confirmations: _, tokens: _ } = role;
        let OrganisationData {
            // These fields hold or validate credentials.
            role: _,
            hardware_tokens: _,
            signed_out_devices: _,
            app_passwords: _,
            // These fields neither hold nor validate credentials.
            directory: _,
            last_accesses: _,
            has_grants: _,
            groups: _,
            radius_failures: _,
            help_desk_unlocks: _,
        } = data;
    };
}
