//! What the use cases for listing and showing accounts return. Times are RFC 3339.

use postern_applications::{LinkStatus, LinkView};
use postern_core::model::{Account, AdminToken, BrowserName, DisplayAddress, GroupName, Rfc3339, Role, Timestamp};
use postern_identity::DeviceView;
use postern_identity::people::{AccountStatus, LifecycleState};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::last_email::LastEmail;
use crate::views::AddressMembers;

/// What keeps an account disabled: an administrator (`operator`), the directory, or its end date. If you move an end
/// date that has already passed, the account stays disabled, and `end-date` becomes `operator`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum DisabledBy {
    #[serde(rename = "operator")]
    Admin,
    Directory,
    EndDate,
}

impl DisabledBy {
    /// Returns everything that has disabled the account. The list is empty if the account is not disabled.
    pub fn of(account: &Account, now: Timestamp) -> Vec<Self> {
        let ended_at = account.ends_at.filter(|ends_at| *ends_at <= now);
        // Work out whether an admin disabled the account. `disabled_at` is set both by admins and when the end date
        // passes, so it is attributed to an admin only if it was set before the end date, or if no end date has passed.
        let admin = account.disabled_at.filter(|at| !at.has_reached(ended_at)).map(|_| Self::Admin);
        let directory = account.organisation.disabled_by_directory_at().map(|_| Self::Directory);
        admin.into_iter().chain(directory).chain(ended_at.map(|_| Self::EndDate)).collect()
    }
}

/// A page of a list of accounts.
#[derive(Clone, Debug, Default, Serialize, ToSchema)]
#[schema(as = AccountList)]
pub struct AccountPage {
    /// The accounts.
    pub items: Vec<AccountSummary>,
    /// The `cursor` of the next page, or null at the end.
    pub next: Option<String>,
    /// How many accounts match, on all pages.
    pub total: usize,
}

/// Declares a struct with the fields that an account has both in a list and in its details. This is a macro rather than
/// a flattened struct, so that each view gets an OpenAPI schema that lists all its fields.
macro_rules! account_view {
    (#[$description:meta] $view:ident { $($own_members:tt)* }) => {
        #[$description]
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
        pub struct $view {
            /// The id, which never changes.
            pub id: String,
            /// The user name, which is unique. From the first sign-in on, it never changes and is never reused.
            pub user_name: String,
            /// Whether the account is invited, active or disabled.
            pub state: LifecycleState,
            /// The same as `state`, except that it distinguishes expired and revoked invitations from valid ones.
            pub status: AccountStatus,
            /// The name of the person.
            pub display_name: Option<String>,
            #[serde(flatten)]
            #[schema(value_type = AddressMembers, inline)]
            pub address: DisplayAddress,
            /// When the account was created.
            #[schema(value_type = String)]
            pub created_at: Rfc3339,
            /// When the account was last used, or null if the person has never signed in.
            #[schema(value_type = Option<String>)]
            pub last_used_at: Option<Rfc3339>,
            /// When the account was disabled, or null if it is enabled.
            #[schema(value_type = Option<String>)]
            pub disabled_at: Option<Rfc3339>,
            /// When the account's access ends, or null if it has no end date.
            #[schema(value_type = Option<String>)]
            pub ends_at: Option<Rfc3339>,
            /// `administrator`, `help-desk`, `auditor` or null.
            #[schema(value_type = Option<String>)]
            pub role: Option<Role>,
            /// The number of app passwords.
            pub app_passwords: usize,
            /// The groups, sorted.
            #[schema(value_type = Vec<String>)]
            pub groups: Vec<GroupName>,
            /// The last email to the current address, or null if there was none.
            pub last_email: Option<LastEmail>,
            /// The directory entry that the account is linked to, or null.
            pub directory: Option<LinkView>,
            /// Whether the account was created from the directory and its invitation has not been sent yet.
            pub has_unsent_invitation: bool,
            $($own_members)*
        }

        impl $view {
            /// Returns the display name, or else the user name.
            pub fn name(&self) -> &str {
                self.display_name.as_deref().unwrap_or(&self.user_name)
            }
        }
    };
}

account_view! {
    /// An account in a list.
    AccountSummary {
        /// Enrolled factor kinds other than email, oldest first.
        pub factors: Vec<String>,
        /// The number of live sessions.
        pub sessions: usize,
    }
}

impl AccountSummary {
    /// Returns whether the account's membership of this group comes from the directory, so that no admin can remove it.
    pub fn has_group_from_directory(&self, group: &GroupName) -> bool {
        self.directory.as_ref().is_some_and(|link| link.groups.contains(group))
    }
}

account_view! {
    /// The details of an account.
    AccountView {
        /// The addresses that the account had before, oldest first.
        pub former_addresses: Vec<String>,
        /// The second factors, including suspended ones.
        pub factors: Vec<FactorView>,
        /// The serial numbers of assigned hardware tokens that the owner has not confirmed.
        pub unconfirmed_tokens: Vec<String>,
        /// Active sessions, most recently used first.
        pub sessions: Vec<SessionView>,
        /// The browsers and programs that have a session or tokens, most recently used first.
        pub devices: Vec<DeviceView>,
        /// The names of the RADIUS applications that are locked for this account after too many wrong codes. The
        /// account action `unblock` unlocks them.
        pub locked_applications: Vec<String>,
        /// The account's valid admin tokens, oldest first.
        pub admin_tokens: Vec<AdminTokenView>,
        /// The most recent entries of the activity log that the account's owner can also see, newest first.
        pub activity: Vec<EventView>,
        /// How many older events `activity` leaves out. The audit log has all of them.
        pub older_events: usize,
        /// What keeps the account disabled. Empty if it is enabled.
        pub disabled_by: Vec<DisabledBy>,
    }
}

impl AccountView {
    /// Returns whether a security key is waiting for approval.
    pub fn has_waiting_passkey(&self) -> bool {
        self.factors.iter().any(|factor| factor.needs_approval)
    }

    /// Returns whether the account's entry in the LDAP directory is disabled or missing. In that case no admin can let
    /// the person in.
    pub fn has_left_directory(&self) -> bool {
        self.directory.as_ref().is_some_and(|link| link.status != LinkStatus::Enabled)
    }

    /// Returns the account's groups that admins have assigned, leaving out those that come from the directory. Admins
    /// can remove only these groups.
    pub fn admin_groups(&self) -> impl Iterator<Item = &GroupName> {
        self.groups.iter().filter(|group| self.directory.as_ref().is_none_or(|link| !link.groups.contains(group)))
    }
}

/// A second factor of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[expect(clippy::struct_excessive_bools, reason = "each is a member of the JSON")]
pub struct FactorView {
    /// The id of the factor.
    pub id: String,
    /// The kind, such as `totp`.
    pub kind: String,
    /// The name that the owner chose.
    pub name: String,
    /// The provider that a passkey claims to be from, if Postern knows that provider. The claim is not verified, so
    /// never approve a passkey on the strength of it.
    pub provider: Option<String>,
    /// When the factor was added.
    #[schema(value_type = String)]
    pub added_at: Rfc3339,
    /// The `browser` and operating `system` that were used to add the factor, if known. The browser reports them, and
    /// Postern cannot verify them.
    #[schema(value_type = Option<Object>)]
    pub added_in: Option<BrowserName>,
    /// When the factor was last verified.
    #[schema(value_type = Option<String>)]
    pub last_used_at: Option<Rfc3339>,
    /// The `browser` and operating `system` in which the factor was last used, if known.
    #[schema(value_type = Option<Object>)]
    pub last_used_in: Option<BrowserName>,
    /// Number of unused recovery codes. Null for other factors.
    pub left: Option<usize>,
    /// The approval code of a passkey. Only the command line shows it, because anybody else who approves a passkey must
    /// ask its owner for the code.
    #[serde(rename = "fingerprint")]
    pub approval_code: Option<String>,
    /// Whether the passkey is waiting for approval, and so gives only level 2.
    pub needs_approval: bool,
    /// Whether it is a console passkey.
    pub confirmed_for_role: bool,
    /// Whether a "This wasn't me" report has suspended the factor.
    pub suspended: bool,
    /// Whether the passkey can unlock a vault. If it is removed, its owner may lose access to that vault.
    pub opens_vault: bool,
}

/// A session of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SessionView {
    /// The browser and operating system.
    pub browser: String,
    /// The network from which the session was last used.
    pub network: String,
    /// When the sign-in took place.
    #[schema(value_type = String)]
    pub begun_at: Rfc3339,
    /// When the session was last used.
    #[schema(value_type = String)]
    pub last_seen_at: Rfc3339,
}

/// A token for the admin API. Its value is never shown again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AdminTokenView {
    /// The id, which audit events give as `actor_token_id`.
    pub id: String,
    /// The name that the owner chose.
    pub name: String,
    /// The scopes, such as `accounts:read`.
    pub scopes: Vec<String>,
    /// When the token expires.
    #[schema(value_type = String)]
    pub expires_at: Rfc3339,
}

impl From<&AdminToken> for AdminTokenView {
    fn from(token: &AdminToken) -> Self {
        Self {
            id: token.id.to_string(),
            name: token.name.clone(),
            scopes: token.scopes.iter().map(|scope| scope.scope().to_owned()).collect(),
            expires_at: token.expires_at.rfc3339(),
        }
    }
}

/// An entry of an account's activity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct EventView {
    /// When it happened.
    #[schema(value_type = String)]
    pub at: Rfc3339,
    /// What happened.
    pub what: String,
    /// The kind of factor.
    pub factor: String,
    /// Where the request came from.
    pub network: String,
    /// The name that the application had, if the event concerns one.
    pub application: Option<String>,
    /// Why an attempt over RADIUS was refused, such as `wrong_code` or `locked`. Null for other events.
    pub reason: Option<String>,
}
