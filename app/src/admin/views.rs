//! What the admin use cases return, for the console, the API and the command line. Times are RFC 3339.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::last_email::LastEmail;
use crate::applications::{ApplicationVerdict, Groups};
use crate::directory::LinkView;
use crate::import::FileProblem;
use crate::oidc::DeviceView;
use crate::users::{AccountState, FoundAccount, address_of};
use postern_core::model::{
    Account, AdminToken, DisplayAddress, GroupName, Role, Secret, SendLimit, Timestamp, User, UserId,
};

/// The number of people, groups, applications or events on a page of their list.
pub(super) const PAGE_SIZE: usize = 50;

/// The schema of [`DisplayAddress`].
#[derive(ToSchema)]
#[expect(dead_code, reason = "only describes another type")]
struct AddressMembers {
    /// The email address as it was typed.
    address: String,
    /// The email address with its domain in Punycode.
    ascii_address: String,
}

/// Who has disabled an account. Neither can enable it for the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum DisabledBy {
    Operator,
    Directory,
}

impl DisabledBy {
    pub(super) fn of(account: &Account) -> Vec<Self> {
        let operator = account.disabled_at.map(|_| Self::Operator);
        let directory = account.disabled_by_directory_at().map(|_| Self::Directory);
        operator.into_iter().chain(directory).collect()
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

/// A person whom a page mentions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedPerson {
    pub id: UserId,
    pub display_name: Option<String>,
    pub user_name: String,
}

impl NamedPerson {
    /// Returns `None` if the user has no account.
    pub(super) fn of(FoundAccount { id, user }: &FoundAccount) -> Option<Self> {
        let account = user.account.as_ref()?;
        Some(Self { id: *id, display_name: account.display_name.clone(), user_name: account.user_name.to_string() })
    }

    /// Returns the display name, or else the user name.
    pub fn name(&self) -> &str {
        self.display_name.as_deref().unwrap_or(&self.user_name)
    }
}

/// An account in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AccountSummary {
    /// The id, which never changes.
    pub id: String,
    /// The unique name. From the first sign-in on, it never changes and is never reused.
    pub user_name: String,
    /// Whether the account is invited, active or disabled.
    pub state: AccountState,
    /// The name of the person.
    pub display_name: Option<String>,
    #[serde(flatten)]
    #[schema(value_type = AddressMembers, inline)]
    pub address: DisplayAddress,
    /// When the account was created.
    pub created_at: String,
    /// When the account was last used, or null if the person has never signed in.
    pub last_used_at: Option<String>,
    /// When the account was disabled, or null if it is enabled.
    pub disabled_at: Option<String>,
    /// `administrator`, `help-desk`, `auditor` or null.
    #[schema(value_type = Option<String>)]
    pub role: Option<Role>,
    /// Enrolled factor kinds other than email, oldest first.
    pub factors: Vec<String>,
    /// The number of live sessions.
    pub sessions: usize,
    /// The number of app passwords.
    pub app_passwords: usize,
    /// The groups, sorted.
    #[schema(value_type = Vec<String>)]
    pub groups: Vec<GroupName>,
    /// The last email to the current address, or null if there was none.
    pub last_email: Option<LastEmail>,
    /// The entry of the directory that the account follows, or null.
    pub directory: Option<LinkView>,
    /// Whether the person is a joiner from the directory whose invitation has not been sent yet.
    pub has_unsent_invitation: bool,
}

impl AccountSummary {
    /// Returns whether the directory gives this group, so that no operator can take it away.
    pub fn has_group_from_directory(&self, group: &GroupName) -> bool {
        self.directory.as_ref().is_some_and(|link| link.groups.contains(group))
    }

    /// Returns the display name, or else the user name.
    pub fn name(&self) -> &str {
        self.display_name.as_deref().unwrap_or(&self.user_name)
    }
}

/// The details of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AccountView {
    /// The id, which never changes.
    pub id: String,
    /// The unique name. From the first sign-in on, it never changes and is never reused.
    pub user_name: String,
    /// Whether the account is invited, active or disabled.
    pub state: AccountState,
    /// The name of the person.
    pub display_name: Option<String>,
    #[serde(flatten)]
    #[schema(value_type = AddressMembers, inline)]
    pub address: DisplayAddress,
    /// The addresses that the account had before, oldest first.
    pub former_addresses: Vec<String>,
    /// When the account was created.
    pub created_at: String,
    /// When the account was last used, or null if the person has never signed in.
    pub last_used_at: Option<String>,
    /// When the account was disabled, or null if it is enabled.
    pub disabled_at: Option<String>,
    /// `administrator`, `help-desk`, `auditor` or null.
    #[schema(value_type = Option<String>)]
    pub role: Option<Role>,
    /// The groups, sorted.
    #[schema(value_type = Vec<String>)]
    pub groups: Vec<GroupName>,
    /// The second factors, including suspended ones.
    pub factors: Vec<FactorView>,
    /// The serial numbers of assigned hardware tokens that the owner has not confirmed.
    pub unconfirmed_tokens: Vec<String>,
    /// Active sessions, most recently used first.
    pub sessions: Vec<SessionView>,
    /// The browsers and programs that have a session or tokens, most recently used first.
    pub devices: Vec<DeviceView>,
    /// The number of app passwords.
    pub app_passwords: usize,
    /// The names of the RADIUS applications that failed attempts have locked. `unblock` unlocks them.
    pub locked_applications: Vec<String>,
    /// The account's tokens for the admin API that work, oldest first.
    pub admin_tokens: Vec<AdminTokenView>,
    /// The most recent events that the owner sees, newest first.
    pub activity: Vec<EventView>,
    /// How many older events `activity` leaves out. The audit log has all of them.
    pub older_events: usize,
    /// The last email to the current address, or null if there was none.
    pub last_email: Option<LastEmail>,
    /// Who has disabled the account. Empty if it is enabled.
    pub disabled_by: Vec<DisabledBy>,
    /// The entry of the directory that the account follows, or null.
    pub directory: Option<LinkView>,
    /// Whether the person is a joiner from the directory whose invitation has not been sent yet.
    pub has_unsent_invitation: bool,
}

impl AccountView {
    /// Returns the groups that operators have given, and can take away.
    pub fn operator_groups(&self) -> impl Iterator<Item = &GroupName> {
        self.groups.iter().filter(|group| self.directory.as_ref().is_none_or(|link| !link.groups.contains(group)))
    }

    /// Returns the display name, or else the user name.
    pub fn name(&self) -> &str {
        self.display_name.as_deref().unwrap_or(&self.user_name)
    }
}

/// A second factor of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FactorView {
    /// The id of the factor.
    pub id: String,
    /// The kind, such as `totp`.
    pub kind: String,
    /// The name that the owner chose.
    pub name: String,
    /// The provider that a passkey claims, if it is a known one. It is not verified: never approve a key because of it.
    pub provider: Option<String>,
    /// When the factor was added.
    pub added_at: String,
    /// When the factor was last verified.
    pub last_used_at: Option<String>,
    /// Number of unused recovery codes. Null for other factors.
    pub left: Option<usize>,
    /// The fingerprint of a security key. Only the command line gets it: whoever approves a key asks its owner.
    pub fingerprint: Option<String>,
    /// Whether the key gives only level 2 until it is approved.
    pub needs_approval: bool,
    /// Whether the account's role works with this key.
    pub confirmed_for_role: bool,
    /// Whether a "This wasn't me" report has suspended the factor.
    pub suspended: bool,
}

/// A session of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SessionView {
    /// The browser and operating system.
    pub browser: String,
    /// The network from which the session was last used.
    pub network: String,
    /// When the sign-in took place.
    pub begun_at: String,
    /// When the session was last used.
    pub last_seen_at: String,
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
    pub expires_at: String,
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
    pub at: String,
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

/// A reason why somebody cannot sign in, or cannot use the account fully.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "reason", rename_all = "kebab-case")]
pub enum Reason {
    /// An operator has disabled the account.
    Disabled,
    /// The directory has disabled the account, because its entry is disabled, has expired or is missing.
    DisabledByDirectory,
    /// There is no account. Signing in creates one.
    NoAccount,
    /// There is no account, and the sign-up policy does not allow creating one.
    SignUpClosed,
    /// The account has not signed in yet. Its invitation is valid until this time.
    Invited { until: String },
    /// The directory has added the account, and nobody has sent its invitation yet.
    InvitationNotSent,
    /// The account has never signed in, and its invitation has expired.
    InvitationExpired,
    /// The account has never signed in, and its invitation was revoked: by an operator, or with its sender's role.
    InvitationRevoked,
    /// There is no account, and the address is a subaddress of a disabled one.
    MailboxDisabled,
    /// The factor is in backoff after too many failed attempts.
    FactorWaits { factor: String, until: String },
    /// The factor is locked out until the owner verifies another factor or an operator unblocks the account.
    FactorBlocked { factor: String },
    /// The RADIUS application with this name is in backoff for the account after wrong codes.
    ApplicationWaits { application: String, until: String },
    /// No usable second factor remains, so sign-in requires a recovery link.
    RecoveryLinkNeeded,
    /// A "This wasn't me" report has suspended factors.
    FactorsSuspended,
    /// Assurance level 3 requires a usable, approved security key, which the account lacks.
    ApprovedKeyNeeded,
    /// The email address is reserved because it used to belong to an account with a second factor.
    AddressReserved,
    /// An email rate limit blocks new codes until the given time.
    SendsUsedUp { limit: SendLimit, until: String },
    /// Email codes were lengthened to eight digits after too many failed attempts.
    LongerCodes,
    /// Portal policy requires the account to enrol a second factor first.
    SecondFactorNeeded,
    /// Every recovery code is used.
    NoRecoveryCodeLeft,
    /// A recovery link works until this time.
    RecoveryLinkIssued { until: String },
    /// This build does not have the kind of the factor with this name.
    FactorUnsupported { name: String },
    /// The stored state of the factor with this name is corrupt.
    FactorDamaged { name: String },
    /// The key with this name was registered while the portal had another host.
    KeyForOtherHost { name: String, host: String },
    /// A key was refused because its signature counter did not increase, and none was accepted since.
    KeyCloned,
    /// An operator has set the address, and no email code was verified since.
    AddressNotVerified,
    /// The account has a role, but no key with which it works.
    RoleKeyNeeded,
    /// No email can be sent.
    MailServerDown { reply: String },
    /// The mail server has rejected the last email.
    EmailRejected { reply: String },
    /// An attempt to send the last email has failed, and will be repeated.
    EmailDelayed { reply: String },
    /// The last email could not be sent in time.
    EmailExpired,
    /// The person's network cannot start a session until this time.
    TooManySessions { until: String },
    /// The store fails its health check, for example because its disk is full or nearly so.
    StoreUnhealthy { problem: String },
}

/// A way to sign in. All but `passkey` and `invitation` begin with an email code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum SignInMethod {
    Passkey,
    SecondFactor,
    RecoveryCode,
    TrustedBrowser,
    EmailCode,
    RecoveryLink,
    Invitation,
}

/// Why somebody cannot sign in or open an application.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Diagnosis {
    #[serde(flatten)]
    #[schema(value_type = AddressMembers, inline)]
    pub address: DisplayAddress,
    /// The ways to sign in that work now. Empty if the person cannot sign in.
    pub sign_in_methods: Vec<SignInMethod>,
    /// What prevents or restricts signing in. Each has a `reason`, such as `disabled` or `factor-blocked`.
    #[schema(value_type = Vec<Object>)]
    pub reasons: Vec<Reason>,
    /// The applications. Each has a `name`, a `url` or null, and an `access` with a `verdict`, such as `locked`.
    #[schema(value_type = Vec<Object>)]
    pub applications: Vec<ApplicationVerdict>,
}

/// The invitation of an account that has not signed in yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Invitation {
    #[serde(flatten)]
    #[schema(value_type = AddressMembers, inline)]
    pub address: DisplayAddress,
    /// The name of the person.
    pub display_name: Option<String>,
    /// The user name of the account.
    pub user_name: String,
    /// The groups that the account starts with.
    #[schema(value_type = Vec<String>)]
    pub groups: Vec<GroupName>,
    /// Those of the groups that sending the invitation has created.
    #[schema(value_type = Vec<String>)]
    pub created_groups: Vec<GroupName>,
    /// When the invitation expires.
    pub until: String,
    /// Whether it has expired.
    pub expired: bool,
    /// False for a joiner from the directory who has not been emailed yet. Such an invitation admits nobody, and its
    /// `until` is when the account was created.
    pub sent: bool,
}

impl Invitation {
    /// Returns `None` unless the user is an account with an invitation that was not revoked.
    pub(super) fn of(user: &User, groups: &Groups, now: Timestamp) -> Option<Self> {
        let account = user.account.as_ref()?;
        let invitation = account.invitation.filter(|invitation| !invitation.is_revoked)?;
        let sent = !account.has_unsent_invitation();
        Some(Self {
            address: (&address_of(user).ok()??).into(),
            display_name: account.display_name.clone(),
            user_name: account.user_name.to_string(),
            groups: groups.names(&account.groups),
            created_groups: Vec::new(),
            until: invitation.expires_at.rfc3339(),
            expired: sent && invitation.expires_at <= now,
            sent,
        })
    }
}

/// What an import of invitations did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct InvitationReport {
    /// The number of emails that were sent.
    pub invited: usize,
    /// The number of people who had this invitation already.
    pub already_invited: usize,
    /// The number of people who have an account, which is left as it is.
    pub have_account: usize,
    /// The people who were skipped: those with an account, and those whom the file marks as inactive or as having no
    /// mailbox.
    pub skipped: Vec<FileProblem>,
    /// The groups that were given, each with the number of its invitations.
    #[schema(example = json!({ "staff": 40 }))]
    pub groups: BTreeMap<String, usize>,
    /// The groups that were taken from earlier invitations, each with the number of these.
    #[schema(example = json!({}))]
    pub removed_groups: BTreeMap<String, usize>,
    /// The groups that did not exist, and were created.
    pub created_groups: Vec<String>,
    /// The columns of the file that were not read.
    pub ignored_columns: Vec<String>,
}

impl InvitationReport {
    /// Counts an invitation that was sent. `earlier_groups` are those of the invitation that it has replaced.
    pub(super) fn add(&mut self, invitation: &Invitation, earlier_groups: &[GroupName]) {
        self.invited += 1;
        for group in &invitation.created_groups {
            // In a preview, each invitation with a new group would create it.
            if !self.created_groups.iter().any(|known| known.eq_ignore_ascii_case(group.as_str())) {
                self.created_groups.push(group.to_string());
            }
        }
        for group in &invitation.groups {
            *self.groups.entry(group.to_string()).or_default() += 1;
        }
        for group in earlier_groups.iter().filter(|group| !invitation.groups.contains(group)) {
            *self.removed_groups.entry(group.to_string()).or_default() += 1;
        }
    }

    /// Returns a summary in the current language: a line with the numbers, then the groups, the ignored columns and a
    /// line for each skipped person. Each list is cut after `max_listed` entries.
    pub fn describe(&self, max_listed: usize) -> String {
        let Self { invited, already_invited, have_account, skipped, groups, removed_groups, .. } = self;
        let list = |groups: &BTreeMap<String, usize>| {
            first_entries(groups.iter().map(|(group, count)| format!("{group} ({count})")), max_listed).join(", ")
        };
        let inactive = skipped.len() - have_account;
        let mut numbers = vec![t!("admin-invitation-report", count = invited)];
        if *already_invited > 0 {
            numbers.push(t!("admin-invitation-report", "already-invited", count = already_invited));
        }
        if *have_account > 0 {
            numbers.push(t!("admin-invitation-report", "have-account", count = have_account));
        }
        if inactive > 0 {
            numbers.push(t!("admin-invitation-report", "inactive", count = inactive));
        }
        let mut lines = vec![numbers.join(" ")];
        if !groups.is_empty() {
            lines.push(t!("import-groups-given", groups = list(groups)));
        }
        if !self.created_groups.is_empty() {
            let names = first_entries(self.created_groups.iter().cloned(), max_listed);
            lines.push(t!("import-groups-created", groups = names.join(", ")));
        }
        if !removed_groups.is_empty() {
            lines.push(t!("import-groups-removed", groups = list(removed_groups)));
        }
        lines.extend(describe_omissions(&self.ignored_columns, skipped, max_listed));
        lines.join("\n")
    }
}

/// Returns a line for the columns that an import has ignored, if there are any, and one for each skipped entry.
fn describe_omissions(ignored_columns: &[String], skipped: &[FileProblem], max_listed: usize) -> Vec<String> {
    let mut lines = Vec::new();
    if !ignored_columns.is_empty() {
        let columns = first_entries(ignored_columns.iter().cloned(), max_listed).join(", ");
        lines.push(t!("import-ignored-columns", columns = columns));
    }
    lines.extend(first_entries(skipped.iter().map(ToString::to_string), max_listed));
    lines
}

/// Returns the first `max` entries. If there are more, a last one says how many.
pub(super) fn first_entries(entries: impl ExactSizeIterator<Item = String>, max: usize) -> Vec<String> {
    let omitted = entries.len().saturating_sub(max);
    entries.take(max).chain((omitted > 0).then(|| t!("import-more-entries", count = omitted))).collect()
}

/// A recovery link, which the operator must deliver out of band.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct IssuedRecoveryLink {
    /// The link. It works once, together with an email code.
    #[schema(value_type = String)]
    pub url: Secret<String>,
    /// When the link expires.
    pub expires_at: String,
}

/// A hardware token in the inventory. Its seed is never shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct HardwareTokenView {
    /// The serial number.
    pub serial: String,
    /// `totp` or `hotp`.
    pub kind: String,
    /// The user name of the account that it is assigned to.
    #[serde(rename = "holder")]
    pub user: Option<String>,
    /// Whether the user has confirmed it, so that it is a factor of their account.
    pub confirmed: bool,
}

/// What an import of hardware tokens did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TokenImportReport {
    /// The number of new tokens.
    pub imported: usize,
    /// The number of tokens that were in the inventory already, and were left as they are.
    pub already_known: usize,
    /// Keys that are no TOTP or HOTP tokens, or have expired.
    pub skipped: Vec<FileProblem>,
    /// The columns of the file that were not read.
    pub ignored_columns: Vec<String>,
}

impl TokenImportReport {
    /// Returns a summary in the current language: a line with the numbers, then the ignored columns and a line for each
    /// skipped key. Each list is cut after `max_listed` entries.
    pub fn describe(&self, max_listed: usize) -> String {
        let Self { imported, already_known, skipped, ignored_columns } = self;
        let mut lines =
            vec![t!("admin-token-report", imported = imported, already_known = already_known, skipped = skipped.len())];
        lines.extend(describe_omissions(ignored_columns, skipped, max_listed));
        lines.join("\n")
    }
}
