//! Administrative roles, their permissions, and tokens for the admin API.

use std::ops::Range;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator as _, IntoStaticStr, VariantArray};
use subtle::ConstantTimeEq as _;

use crate::model::{
    AdminTokenId, AppPasswordValue, ChangeNumber, FactorId, IdError, Secret, Timestamp, UserId, secret,
};

/// What an account may do in the admin console and API.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, EnumIter)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Role {
    /// May do everything.
    Administrator,
    /// May help people with their accounts, unless those accounts have a role themselves. May not change groups or
    /// addresses.
    HelpDesk,
    /// May read everything and change nothing.
    Auditor,
}

/// Error returned when parsing a [`Role`] fails.
#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error("expected administrator, help-desk or auditor")]
pub struct UnknownRole;

impl Role {
    /// Returns the name used in commands, the API and the audit log.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns the permissions of the role.
    pub const fn permissions(self) -> &'static [Permission] {
        match self {
            Self::Administrator => Permission::VARIANTS,
            Self::HelpDesk => &[Permission::ReadAccounts, Permission::SupportAccounts],
            Self::Auditor => &[Permission::ReadAccounts, Permission::ReadAuditLog],
        }
    }
}

impl FromStr for Role {
    type Err = UnknownRole;

    fn from_str(text: &str) -> Result<Self, UnknownRole> {
        Self::iter().find(|role| role.name() == text).ok_or(UnknownRole)
    }
}

/// A group of admin operations. Permissions are also the scopes of an [`AdminToken`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray)]
pub enum Permission {
    /// Reading accounts, invitations and hardware tokens.
    #[strum(serialize = "accounts:read")]
    ReadAccounts,
    /// Inviting colleagues (but not choosing their groups or user name), unlocking, recovering and disabling accounts,
    /// and assigning hardware tokens. Enabling an account can need more permissions, because it restores the account's
    /// access. For example, enabling an account that has groups also needs the permission to change groups.
    #[strum(serialize = "accounts:support")]
    SupportAccounts,
    /// Choosing user names, changing groups and addresses, deleting accounts and importing hardware tokens.
    #[strum(serialize = "accounts:manage")]
    ManageAccounts,
    /// Adding, changing and removing applications, and making any change to an MFA API key. This is a powerful
    /// permission, because whoever can add a redirect URI can get other people's ID tokens.
    #[strum(serialize = "applications:manage")]
    ManageApplications,
    /// Granting and revoking roles. Also needed for any change to an account that has a role.
    #[strum(serialize = "roles:manage")]
    ManageRoles,
    /// Reading, exporting and verifying the audit log.
    #[strum(serialize = "audit:read")]
    ReadAuditLog,
}

impl Permission {
    /// Returns the name of the scope.
    pub fn scope(self) -> &'static str {
        self.into()
    }

    /// Returns whether the permission allows changes.
    pub const fn is_write(self) -> bool {
        !matches!(self, Self::ReadAccounts | Self::ReadAuditLog)
    }
}

/// The role of an account.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RoleGrant {
    /// The role.
    pub role: Role,
    /// The passkeys that an administrator has made console passkeys.
    #[serde(rename = "confirmed_keys")]
    pub console_passkeys: Vec<FactorId>,
    /// The passkeys that the owner has made console passkeys, by confirming them with an existing one. A "This wasn't
    /// me" link can undo these confirmations.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub owner_confirmations: Vec<OwnerConfirmation>,
    /// The account's tokens for the admin API, oldest first.
    pub tokens: Vec<AdminToken>,
}

impl RoleGrant {
    /// Returns a role that has no console passkey yet, and so cannot be used yet.
    pub const fn new(role: Role) -> Self {
        Self { role, console_passkeys: Vec::new(), owner_confirmations: Vec::new(), tokens: Vec::new() }
    }

    /// Returns whether an administrator or the owner has confirmed this passkey as a console passkey. The role can be
    /// used only with such passkeys.
    pub fn is_confirmed(&self, key: FactorId) -> bool {
        self.console_passkeys.contains(&key) || self.owner_confirmations.iter().any(|it| it.key == key)
    }
}

/// A passkey that the owner of an account has made a console passkey.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct OwnerConfirmation {
    /// The key that was confirmed.
    pub key: FactorId,
    /// The number of the account change that confirmed it.
    pub change: ChangeNumber,
}

/// A bearer token for the admin API. Only the hash of its secret is stored.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AdminToken {
    /// Identifies the token within its account.
    pub id: AdminTokenId,
    #[serde(with = "secret::bytes")]
    digest: Secret<Vec<u8>>,
    /// The name that its creator chose.
    pub name: String,
    /// The permissions that were chosen for the token. If the creator's role loses one of them, the token loses it too.
    pub scopes: Vec<Permission>,
    /// The console passkey that authorised the token. The token stops working when this passkey is removed or is no
    /// longer a console passkey.
    pub key: FactorId,
    /// When the token was created.
    pub created_at: Timestamp,
    /// When the token expires.
    pub expires_at: Timestamp,
    /// Whether the owner has been emailed that the token expires soon.
    pub is_expiry_announced: bool,
    /// When the token was last used. This is updated at most once a day, so the actual last use may be up to a day
    /// later.
    pub last_used_at: Option<Timestamp>,
}

impl AdminToken {
    /// Creates the record that is stored for a new token. It contains only a hash of the secret in `value`.
    pub fn new(
        value: &AdminTokenValue,
        name: String,
        scopes: Vec<Permission>,
        key: FactorId,
        validity: Range<Timestamp>,
    ) -> Self {
        Self {
            id: value.id(),
            digest: Secret::new(value.0.digest().to_vec()),
            name,
            scopes,
            key,
            created_at: validity.start,
            expires_at: validity.end,
            is_expiry_announced: false,
            last_used_at: None,
        }
    }

    /// Returns whether the token is within its lifetime.
    pub fn is_live(&self, now: Timestamp) -> bool {
        now < self.expires_at && !self.created_at.is_ahead_of(now)
    }

    /// Returns whether `value` is this token. Compares in constant time.
    pub fn matches(&self, value: &AdminTokenValue) -> bool {
        self.id == value.id() && self.digest.expose().as_slice().ct_eq(&value.0.digest()).into()
    }
}

/// An admin token as it is sent to the API. It has the same format as an app password, but a different prefix.
#[derive(Clone, Debug)]
pub struct AdminTokenValue(AppPasswordValue);

impl AdminTokenValue {
    const PREFIX: &str = "postern_admin_";

    /// Creates a token of the account `user`. `secret` must be random.
    pub fn new(user: UserId, id: AdminTokenId, secret: [u8; 16]) -> Self {
        Self(AppPasswordValue::new(user, (*id.as_bytes()).into(), secret))
    }

    /// Returns the account that has created the token.
    pub const fn user(&self) -> UserId {
        self.0.user
    }

    /// Returns the id of the token within its account.
    pub fn id(&self) -> AdminTokenId {
        (*self.0.id.as_bytes()).into()
    }

    /// Returns the token as text, which is shown to its creator only once.
    pub fn to_text(&self) -> Secret<String> {
        Secret::new(self.0.to_text().expose().replacen(AppPasswordValue::PREFIX, Self::PREFIX, 1))
    }
}

impl FromStr for AdminTokenValue {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        let encoded = text.strip_prefix(Self::PREFIX).ok_or(IdError)?;
        Secret::new([AppPasswordValue::PREFIX, encoded].concat()).expose().parse().map(Self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn admin_token_from_a_clock_that_was_ahead_is_not_live() {
        let value = AdminTokenValue::new([1; 16].into(), [2; 16].into(), [3; 16]);
        let validity = Timestamp::from_secs(7_200)..Timestamp::from_secs(9_000);
        let token = AdminToken::new(&value, String::new(), Vec::new(), [4; 16].into(), validity);
        assert_eq!([0, 7_200, 9_000].map(|secs| token.is_live(Timestamp::from_secs(secs))), [false, true, false]);
    }
}
