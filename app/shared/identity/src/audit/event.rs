//! Audit events and their exported form.

use postern_core::model::{AdminTokenId, EmailAddress, EventKind, FactorKind, Rfc3339, Timestamp, User, UserId};
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use utoipa::ToSchema;

use super::value::AuditValue;

tokio::task_local! {
    static REQUEST_ID: u64;
}

/// Runs the future `request`, and gives the request ID `id` to every audit event that it creates.
pub fn with_request_id<F: Future>(id: u64, request: F) -> impl Future<Output = F::Output> {
    REQUEST_ID.scope(id, request)
}

/// Returns the ID of the request that is being served, as 16 hexadecimal digits.
pub fn current_request_id() -> Option<String> {
    request_number().map(|id| format!("{id:016x}"))
}

pub(crate) fn request_number() -> Option<u64> {
    REQUEST_ID.try_with(|id| *id).ok()
}

/// Returns the prefix that the ids of all events at this time share. It sorts before those ids, so it serves as a range
/// bound.
pub(super) fn first_id_at(at: Timestamp) -> String {
    format!("{:012x}", at.as_millis().clamp(0, (1 << 48) - 1))
}

/// Returns the time that is encoded at the start of an event id or a cursor.
pub fn time_of_id(id: &str) -> Option<Timestamp> {
    i64::from_str_radix(id.get(..12)?, 16).ok().map(Timestamp::from_millis)
}

macro_rules! actions {
    ($($variant:ident $name:literal,)*) => {
        /// What happened. The names are stored and exported, so they never change.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
        pub enum Action {
            $(#[serde(rename = $name)] #[doc = concat!("`", $name, "`")] $variant,)*
        }

        impl Action {
            /// Every action, in the order of declaration.
            pub const ALL: &[Self] = &[$(Self::$variant),*];

            /// Returns the stored name, such as `account.disabled`. The part before the dot is the category.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }
        }
    };
}

actions! {
    AccountCreated "account.created",
    AccountDeleted "account.deleted",
    AccountDisabled "account.disabled",
    AccountEnabled "account.enabled",
    EndDateChanged "account.end_date_changed",
    AccountExported "account.exported",
    AccountRenamed "account.renamed",
    AccountReported "account.reported",
    AccountUnlocked "account.unlocked",
    AddressChanged "address.changed",
    AddressProposed "address.proposed",
    AddressReleased "address.released",
    AddressRestored "address.restored",
    AdminTokenCreated "admin_token.created",
    AdminTokenRevoked "admin_token.revoked",
    ApiKeyActivated "api_key.activated",
    ApiKeyDeleted "api_key.deleted",
    ApiKeyDisabled "api_key.disabled",
    ApiKeyEmailCodesChanged "api_key.email_codes_changed",
    ApiKeyHandedOver "api_key.handed_over",
    ApiKeyResumed "api_key.resumed",
    ApiKeyRotated "api_key.rotated",
    ApiKeySuspended "api_key.suspended",
    AppPasswordCreated "app_password.created",
    AppPasswordRemoved "app_password.removed",
    ApplicationChanged "application.changed",
    ApplicationCodeShown "application.code_shown",
    ApplicationLocked "application.locked",
    ApplicationOpened "application.opened",
    ApplicationRegistered "application.registered",
    ApplicationRemoved "application.removed",
    ApplicationSecretRemoved "application.secret_removed",
    ApplicationSecretReplaced "application.secret_replaced",
    ApplicationSecretShown "application.secret_shown",
    ApplicationUnlocked "application.unlocked",
    AccessReviewExported "audit.access_review_exported",
    EventsDropped "audit.events_dropped",
    AuditExported "audit.exported",
    CommandRun "command.run",
    DirectoryAccountAdded "directory.account_added",
    DirectoryConfirmed "directory.confirmed",
    DirectoryLinked "directory.linked",
    DirectoryNameDropped "directory.name_dropped",
    DirectoryNameGiven "directory.name_given",
    DirectoryUnlinked "directory.unlinked",
    TestEmailFailed "email.test_failed",
    TestEmailSent "email.test_sent",
    FactorAdded "factor.added",
    FactorAnomaly "factor.anomaly",
    FactorApproved "factor.approved",
    EnrolmentWindowOpened "factor.enrolment_opened",
    FactorCloned "factor.cloned",
    FactorLocked "factor.locked",
    FactorRemoved "factor.removed",
    FactorRenamed "factor.renamed",
    FactorThrottled "factor.throttled",
    VaultLinked "factor.vault_linked",
    VaultUnlinked "factor.vault_unlinked",
    FactorVerified "factor.verified",
    FactorsReset "factor.reset",
    GroupChanged "group.changed",
    GroupCreated "group.created",
    GroupDeleted "group.deleted",
    GroupJoined "group.joined",
    GroupLeft "group.left",
    HardwareTokenAssigned "hardware_token.assigned",
    HardwareTokenImported "hardware_token.imported",
    HardwareTokenWithdrawn "hardware_token.withdrawn",
    HardwareTokenDeleted "hardware_token.deleted",
    InvitationRevoked "invitation.revoked",
    InvitationSent "invitation.sent",
    HeldEmailsRead "mail.read",
    LogLevelChanged "log_level.changed",
    AdminRefused "operator.refused",
    QuorumApproved "quorum.approved",
    QuorumCodeShown "quorum.code_shown",
    QuorumDealt "quorum.dealt",
    QuorumDeclined "quorum.declined",
    QuorumRedealt "quorum.redealt",
    QuorumRequested "quorum.requested",
    RecoveryCodesRenewed "recovery.codes_renewed",
    RecoveryLinkIssued "recovery.link_issued",
    RecoveryLinkRedeemed "recovery.link_redeemed",
    RefreshTokenReused "refresh_token.reused",
    ReminderSent "reminder.sent",
    RoleGranted "role.granted",
    ConsolePasskeyConfirmed "role.key_confirmed",
    RoleRevoked "role.revoked",
    SessionsEnded "session.ended",
    SignInFailed "session.failed",
    SignedIn "session.signed_in",
    SignedOut "session.signed_out",
    TrustRevoked "session.trust_revoked",
    SetupLinkIssued "setup.link_issued",
    SetupLinkRedeemed "setup.link_redeemed",
    SigningKeysRotated "signing_key.rotated",
    StoreRestored "store.restored",
    StoreUpgraded "store.upgraded",
}

impl Action {
    /// Returns the part of the name before its dot.
    pub fn category(self) -> &'static str {
        self.name().split('.').next().unwrap_or_default()
    }

    /// Returns whether the action can take access away, so that it must succeed in a full store.
    pub const fn is_revocation(self) -> bool {
        matches!(
            self,
            Self::AccountDeleted
                | Self::AccountDisabled
                | Self::AccountReported
                | Self::AddressChanged
                | Self::AdminTokenRevoked
                | Self::ApiKeyDeleted
                | Self::ApiKeyDisabled
                | Self::ApiKeyEmailCodesChanged
                | Self::ApiKeyRotated
                | Self::ApiKeySuspended
                | Self::AppPasswordRemoved
                | Self::ApplicationChanged
                | Self::ApplicationRemoved
                | Self::ApplicationSecretRemoved
                | Self::EndDateChanged
                | Self::FactorRemoved
                | Self::FactorsReset
                | Self::GroupDeleted
                | Self::GroupLeft
                | Self::HardwareTokenWithdrawn
                | Self::InvitationRevoked
                | Self::RefreshTokenReused
                | Self::RoleRevoked
                | Self::SessionsEnded
                | Self::SignedOut
                | Self::TrustRevoked
        )
    }

    /// Returns whether `text` is the name or the category of the action.
    pub fn is_selected_by(self, text: &str) -> bool {
        text == self.name() || text == self.category()
    }
}

impl From<EventKind> for Action {
    fn from(kind: EventKind) -> Self {
        match kind {
            EventKind::Enrolled => Self::FactorAdded,
            EventKind::Passed => Self::FactorVerified,
            EventKind::Renamed => Self::FactorRenamed,
            EventKind::VaultLinked => Self::VaultLinked,
            EventKind::VaultUnlinked => Self::VaultUnlinked,
            EventKind::Removed => Self::FactorRemoved,
            EventKind::Cloned => Self::FactorCloned,
            EventKind::BecameSynced | EventKind::CountNotRisen => Self::FactorAnomaly,
            EventKind::AccountMade => Self::AccountCreated,
            EventKind::SignedIn | EventKind::RecoveryUsed => Self::SignedIn,
            EventKind::SignedOut => Self::SignedOut,
            EventKind::CodesRenewed => Self::RecoveryCodesRenewed,
            EventKind::AddressChanged | EventKind::AddressReplaced => Self::AddressChanged,
            EventKind::AddressRestored => Self::AddressRestored,
            EventKind::WrongAnswers => Self::FactorThrottled,
            EventKind::FactorLocked => Self::FactorLocked,
            EventKind::SessionsEnded => Self::SessionsEnded,
            EventKind::Exported => Self::AccountExported,
            EventKind::Deleted => Self::AccountDeleted,
            EventKind::Disowned => Self::AccountReported,
            EventKind::KeyApproved => Self::FactorApproved,
            EventKind::RecoveryLinkIssued => Self::RecoveryLinkIssued,
            EventKind::RecoveryLinkRedeemed => Self::RecoveryLinkRedeemed,
            EventKind::AddressReleased => Self::AddressReleased,
            EventKind::Reset => Self::FactorsReset,
            EventKind::Unblocked => Self::AccountUnlocked,
            EventKind::AppPasswordCreated => Self::AppPasswordCreated,
            EventKind::AppPasswordRemoved => Self::AppPasswordRemoved,
            EventKind::RoleChanged => Self::RoleGranted,
            EventKind::ConsolePasskeyConfirmed => Self::ConsolePasskeyConfirmed,
            EventKind::ApiKeyCreated => Self::ApiKeyActivated,
            EventKind::ApiKeyReceived => Self::ApiKeyHandedOver,
            EventKind::TokenAssigned => Self::HardwareTokenAssigned,
            EventKind::AdminTokenCreated => Self::AdminTokenCreated,
            EventKind::RadiusAccepted => Self::ApplicationOpened,
            EventKind::RadiusRefused => Self::SignInFailed,
            EventKind::ApplicationLocked => Self::ApplicationLocked,
            EventKind::ApplicationUnlocked => Self::ApplicationUnlocked,
        }
    }
}

/// The account that an event is about. User names are never reused, so the name still identifies the account after it
/// is deleted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditSubject {
    /// The id of the account, which may no longer exist.
    pub id: UserId,
    /// The user name at the time of the event.
    pub user_name: String,
}

impl AuditSubject {
    /// Returns the user as a subject, or `None` if the user is a visitor.
    pub fn new(id: UserId, user: &User) -> Option<Self> {
        user.account.as_ref().map(|account| Self { id, user_name: account.user_name.to_string() })
    }
}

/// The application that an event is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditedApplication {
    /// The application's id, which stays the same when the application is renamed.
    pub id: Option<String>,
    /// The lower-case name, or the host if the application is in the rules file.
    pub name: String,
}

/// How an actor was authenticated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum ActorKind {
    /// The actor was not signed in to an account. The request may still have presented a link, an API secret or a
    /// quorum share.
    Anonymous,
    /// The actor presented the session cookie of a browser.
    Session,
    /// The actor presented an app password.
    AppPassword,
    /// The actor presented a bearer token for the admin API.
    AdminToken,
    /// The actor presented the password that protects the status routes.
    AdminPassword,
    /// The actor ran a `postern` command on the server.
    CommandLine,
    /// The demo's administrator.
    Demo,
    /// Postern itself, in a background task.
    System,
    /// A directory run, which applies changes that were made in the directory.
    Directory,
    /// The actor entered a code, which a RADIUS client relayed.
    Radius,
}

impl ActorKind {
    /// Returns the exported name, such as `admin_token`.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

/// Who caused an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Actor {
    /// How the actor was authenticated.
    pub kind: ActorKind,
    /// The actor's account, if it has one.
    pub id: Option<UserId>,
    /// The user name of the account, or the Unix user of a command.
    pub name: Option<String>,
    /// The admin token that was presented.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<ActorToken>,
}

/// Identifies an admin token. The id is included because names need not be unique.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActorToken {
    /// The public part of the token.
    pub id: AdminTokenId,
    /// The name that its owner gave it.
    pub name: String,
}

impl Actor {
    /// Somebody who has not signed in.
    pub const ANONYMOUS: Self = Self { kind: ActorKind::Anonymous, id: None, name: None, token: None };
    /// Postern itself, as in a scheduled job.
    pub const SYSTEM: Self = Self { kind: ActorKind::System, id: None, name: None, token: None };

    /// Builds the `Actor` for an action by the account `id`. It records the account's current user name.
    pub fn account(kind: ActorKind, id: UserId, user: &User) -> Self {
        let name = user.account.as_ref().map(|account| account.user_name.to_string());
        Self { kind, id: Some(id), name, token: None }
    }
}

/// An entry of the audit log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditEvent {
    /// A unique id that sorts by time. It consists of hexadecimal digits, of which the first 12 are the time in
    /// milliseconds.
    pub id: String,
    /// When the event happened.
    pub at: Timestamp,
    /// What happened.
    pub action: Action,
    /// Who caused the event.
    pub actor: Actor,
    /// The account that the event is about, which can differ from the actor's.
    pub subject: Option<AuditSubject>,
    /// The lower-case name of an application, or its host if it is in the rules file.
    pub application: Option<String>,
    /// The id of the application, if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub application_id: Option<String>,
    /// The kind of factor that was used or changed.
    pub factor: Option<FactorKind>,
    /// The level of the actor's session.
    pub level: Option<u8>,
    /// The client network from which the request came.
    pub network: Option<String>,
    /// The ID of the request, for finding its lines in the process log.
    pub request_id: Option<String>,
    /// An address that the event concerns. The process log shows it masked.
    pub address: Option<EmailAddress>,
    /// The name of the factor, group, role or token that the action concerns. This must never contain a secret or a
    /// whole email address.
    pub detail: Option<String>,
    /// How many identical events this entry summarises.
    pub count: u32,
    /// The values that a change has set, or that a refused request asked for. They may contain names and addresses, so
    /// the process log leaves them out. They must never contain a secret.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<AuditValue>,
}

impl AuditEvent {
    /// Returns the event for a change of an account's display name. `new_event` supplies the actor.
    pub fn account_renamed(new_event: impl FnOnce(Action) -> Self, old: Option<&str>, new: Option<&str>) -> Self {
        new_event(Action::AccountRenamed).change("name", old, new)
    }

    /// Sets the event's subject, which is the account that the event is about. If `user` is a visitor, the event gets
    /// no subject.
    #[must_use]
    pub fn about(self, id: UserId, user: &User) -> Self {
        Self { subject: AuditSubject::new(id, user), ..self }
    }

    /// Sets the name and the id of the application.
    #[must_use]
    pub fn application(self, application: AuditedApplication) -> Self {
        Self { application: Some(application.name), application_id: application.id, ..self }
    }

    /// Sets the detail, which must contain neither a secret nor a whole address.
    #[must_use]
    pub fn detail(self, detail: impl std::fmt::Display) -> Self {
        Self { detail: Some(detail.to_string()), ..self }
    }

    /// Sets the address that the event concerns.
    #[must_use]
    pub fn address(self, address: &EmailAddress) -> Self {
        Self { address: Some(address.clone()), ..self }
    }

    /// Records the old and the new value of the setting `name`, if they differ.
    #[must_use]
    pub fn change(mut self, name: &str, old: Option<&str>, new: Option<&str>) -> Self {
        if old != new {
            self.values.push(AuditValue::change(name, old, new));
        }
        self
    }

    /// Returns the id of the account that the event is about.
    pub fn subject_id(&self) -> Option<UserId> {
        self.subject.as_ref().map(|subject| subject.id)
    }

    /// Returns an anonymous event for tests, dated `secs` seconds after the Unix epoch.
    #[cfg(test)]
    pub(super) fn sample(action: Action, secs: i64) -> Self {
        let at = Timestamp::from_secs(secs);
        Self {
            id: format!("{:0<32}", first_id_at(at)),
            at,
            action,
            actor: Actor::ANONYMOUS,
            subject: None,
            application: None,
            application_id: None,
            factor: None,
            level: None,
            network: None,
            request_id: None,
            address: None,
            detail: None,
            count: 1,
            values: Vec::new(),
        }
    }
}

/// An audit event in the form in which it is exported. Fields that do not apply are null.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AuditRecord {
    /// A unique id. Sorting by id puts events in order of time.
    pub id: String,
    /// When the event happened.
    #[schema(value_type = String, format = DateTime)]
    pub time: Rfc3339,
    /// What happened, such as `account.disabled`.
    pub action: String,
    /// How the actor was authenticated: `session`, `app_password`, `admin_token`, `admin_password`, `command_line`,
    /// `demo`, `system`, `directory`, `radius` or `anonymous`.
    pub actor_type: String,
    /// The user name of the acting account, or the Unix user of a command.
    pub actor: Option<String>,
    /// The id of the acting account.
    pub actor_id: Option<String>,
    /// The name of the admin token that the actor presented.
    pub actor_token: Option<String>,
    /// The id of the admin token that the actor presented.
    pub actor_token_id: Option<String>,
    /// The user name of the account that the event is about.
    pub subject: Option<String>,
    /// The id of the account that the event is about.
    pub subject_id: Option<String>,
    /// The name of the application that the event is about, as it was at the time of the event.
    pub application: Option<String>,
    /// The kind of factor that was used or changed.
    pub factor: Option<String>,
    /// The level of the actor's session, 1 to 3.
    pub level: Option<u8>,
    /// The IPv4 address or IPv6 /64 of the request.
    pub network: Option<String>,
    /// The `X-Request-Id` of the request.
    pub request_id: Option<String>,
    /// An email address that the event concerns.
    pub address: Option<String>,
    /// The name of the factor, group, role or token that the event concerns.
    pub detail: Option<String>,
    /// How many identical events this entry summarises. Repeated failures within 10 minutes are recorded as one entry.
    pub count: u32,
    /// The id of the application, which stays the same when it is renamed.
    pub application_id: Option<String>,
    /// The values that a change has set, or that a refused request asked for. This field is omitted if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<AuditValue>,
}

impl From<AuditEvent> for AuditRecord {
    fn from(event: AuditEvent) -> Self {
        Self {
            subject_id: event.subject_id().map(String::from),
            id: event.id,
            time: event.at.rfc3339(),
            action: event.action.name().to_owned(),
            actor_type: event.actor.kind.name().to_owned(),
            actor: event.actor.name,
            actor_id: event.actor.id.map(String::from),
            actor_token_id: event.actor.token.as_ref().map(|token| token.id.to_string()),
            actor_token: event.actor.token.map(|token| token.name),
            subject: event.subject.map(|subject| subject.user_name),
            application: event.application,
            factor: event.factor.map(|kind| kind.to_string()),
            level: event.level,
            network: event.network,
            request_id: event.request_id,
            address: event.address.map(|address| address.to_punycode()),
            detail: event.detail,
            count: event.count,
            application_id: event.application_id,
            values: event.values,
        }
    }
}
