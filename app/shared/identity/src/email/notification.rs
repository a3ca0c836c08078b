//! Notification emails, which tell an owner what happened to their account, when, from where, and how to report it.
//! They contain nothing that can be used to sign in.

use std::slice;
use std::time::Duration;

use itertools::Itertools;
use postern_core::assurance;
use postern_core::factor::recovery_codes;
use postern_core::model::typed_text::defang;
use postern_core::model::{
    BrowserName, ChangeNumber, Email, EmailAddress, EventKind, EventSource, FactorKind, FactorRecord, Language, Role,
    SessionHandle, Timestamp, User,
};
use postern_core::rules::limits::{NOTIFICATION_LIFETIME, REPORT_LINK_LIFETIME};
use serde::{Deserialize, Serialize};

use super::factor_summary::{FactorSummary, method_list};
use super::layout::{Advice, Content, Envelope, Highlight, Item, Link, Panel, Sender};
use super::person::Person;
use crate::i18n::{self, support_contact};

/// How long an account counts as new, so that its first second factor is announced with a welcome email. This allows a
/// week to accept the invitation and another to add a factor.
///
/// An older account gets the normal alert instead. Its owner would ignore a welcome email, even though the new factor
/// might be an attacker's.
const WELCOME_PERIOD: Duration = Duration::from_hours(14 * 24);

/// Maximum number of source networks listed in a digest email.
const MAX_SOURCES: usize = 5;

/// An account event that triggers a notification. Strings hold the name of a credential, or an address.
pub enum AccountChange {
    /// An enrolment was completed.
    FactorAdded {
        /// The new factor.
        factor: FactorSummary,
        /// For a passkey, the provider that it claims to come from, such as a password manager.
        provider: Option<&'static str>,
        /// Whether the account has no recovery codes yet. Postern creates recovery codes together with the first second
        /// factor, so the email then mentions them too.
        is_before_codes: bool,
        /// Whether this is the first second factor of a new account.
        is_welcome: bool,
        /// Whether the factor has signed other browsers out.
        ends_sessions: bool,
    },
    /// The owner reviewed a suspended factor and kept it, so it is usable again.
    FactorKept(FactorSummary),
    /// A factor has a new name.
    FactorRenamed(FactorSummary),
    /// A factor was removed.
    FactorRemoved(FactorSummary),
    /// A passkey's signature counter did not increase, so it may have been cloned (WebAuthn Level 3 §6.1.1).
    KeyCloned(FactorSummary),
    /// A passkey now reports that it is backed up (WebAuthn Level 3 §6.1.3).
    KeySynced(FactorSummary),
    /// A passkey was linked to a vault, and replaces any passkey that opened the vault before.
    VaultLinked(FactorSummary),
    /// A passkey no longer opens a vault.
    VaultUnlinked(FactorSummary),
    /// The account was created, with these second factors.
    Created(Vec<FactorSummary>),
    /// Somebody signed in to the account, in a browser that it does not know.
    SignedIn,
    /// New recovery codes have replaced the previous ones.
    CodesRenewed,
    /// A recovery code was used. Holds the number of codes that are left.
    RecoveryCodeUsed(usize),
    /// The email address was changed. Holds the new address.
    AddressChanged(String),
    /// Like `AddressChanged`, but sent to the old email address. The new address is masked.
    AddressReplaced(String),
    /// A change of address was undone.
    AddressRestored(String),
    /// After too many wrong answers, the user has to wait before trying these factors again.
    FactorThrottled(Vec<FactorSummary>),
    /// Wrong answers have locked these factors.
    FactorLocked(Vec<FactorSummary>),
    /// Sessions of the account were ended.
    SessionsEnded,
    /// The account's data was downloaded.
    Exported,
    /// The account was deleted.
    Deleted,
    /// Somebody used a "This wasn't me" link.
    Reported {
        /// What the report has undone.
        effects: ReportEffects,
        /// The factors that the report suspended.
        suspended: Vec<FactorSummary>,
        /// The passkeys that no longer open the console.
        unconfirmed_keys: Vec<FactorSummary>,
    },
    /// A passkey no longer waits for approval.
    KeyApproved(FactorSummary),
    /// An admin confirmed a passkey that was already approved. The email has no "This wasn't me" link.
    KeyConfirmed(FactorSummary),
    /// The owner confirmed a passkey as a console passkey, which opens the admin console.
    ConsolePasskeyConfirmed(FactorSummary),
    /// An admin issued a recovery link.
    RecoveryLinkIssued(Box<Recovery>),
    /// Somebody used the recovery link.
    RecoveryLinkRedeemed(Box<Recovery>),
    /// The account no longer reserves this former address.
    AddressReleased(String),
    /// An admin reset the account's factors.
    FactorsReset,
    /// An admin lifted a lockout.
    Unblocked,
    /// An app password was created. Holds its name.
    AppPasswordCreated(String),
    /// An app password was removed. Holds its name.
    AppPasswordRemoved(String),
    /// The account's role changed. Holds the new role, or `None` if the role was revoked.
    RoleChanged(Option<Role>),
    /// The set-up link has created this account as the portal's first administrator.
    PortalSetUp,
    /// A hardware token was assigned to the account. Holds its serial number.
    TokenAssigned(String),
    /// An MFA API key was handed over to the account. Holds the first characters of the key. The key's name is left
    /// out, because its former owner chose that text.
    ApiKeyReceived(String),
    /// An MFA API key was created. Holds the first characters of the key.
    ApiKeyCreated(String),
    /// An admin token was created. Holds its name.
    AdminTokenCreated(String),
    /// Failed attempts have locked the account's access to one application. Holds the application's name.
    ApplicationLocked(String),
}

/// The details of an email about a recovery link, which is sent when the link is issued and again when it is redeemed.
pub struct Recovery {
    /// The admin who issued the link, or `None` if it was issued from the command line.
    pub issuer: Option<Person>,
    /// The factors that were removed when the link was issued or redeemed, whichever this email is about.
    pub removed: Vec<FactorSummary>,
    /// Set if the owner has said that they did not add one of the account's factors. It holds the time when that factor
    /// was added. API keys, invitations and anything else that the account has issued since then no longer work.
    pub intruder_since: Option<Timestamp>,
}

impl AccountChange {
    /// Returns the change for a new factor. `user` is the state before the factor is added.
    pub fn enrolment(user: &User, factor: &FactorRecord, provider: Option<&'static str>, now: Timestamp) -> Self {
        let is_before_codes = user.find_by_kind(&recovery_codes::KIND).is_none();
        let is_welcome = user
            .account
            .as_ref()
            .is_some_and(|account| !account.has_had_second_factor && now < account.created_at + WELCOME_PERIOD);
        // The record already has a factor that was confirmed with a code.
        let mut before = user.clone();
        before.factors.retain(|other| other.id != factor.id);
        let ends_sessions = assurance::new_factor_ends_other_sessions(&before);
        Self::FactorAdded {
            factor: FactorSummary::new(user, factor),
            provider,
            is_before_codes,
            is_welcome,
            ends_sessions,
        }
    }

    /// Describes a "This wasn't me" report that covers the change `since` and all later changes. `user` is the state
    /// before the report.
    pub fn report(user: &User, since: ChangeNumber, effects: ReportEffects) -> Self {
        let [suspended, unconfirmed_keys] = assurance::reported_factors(user, since)
            .map(|factors| factors.into_iter().map(|factor| FactorSummary::new(user, factor)).collect());
        Self::Reported { effects, suspended, unconfirmed_keys }
    }

    /// Returns the `EventKind` that the activity log and digest emails use for this change. Several variants can share
    /// one kind.
    pub const fn kind(&self) -> EventKind {
        match self {
            Self::FactorAdded { .. } | Self::FactorKept(_) => EventKind::Enrolled,
            Self::FactorRenamed(_) => EventKind::Renamed,
            Self::FactorRemoved(_) => EventKind::Removed,
            Self::KeyCloned(_) => EventKind::Cloned,
            Self::KeySynced(_) => EventKind::BecameSynced,
            Self::VaultLinked(_) => EventKind::VaultLinked,
            Self::VaultUnlinked(_) => EventKind::VaultUnlinked,
            Self::Created(_) => EventKind::AccountMade,
            Self::SignedIn => EventKind::SignedIn,
            Self::CodesRenewed => EventKind::CodesRenewed,
            Self::RecoveryCodeUsed(_) => EventKind::RecoveryUsed,
            Self::AddressChanged(_) => EventKind::AddressChanged,
            Self::AddressReplaced(_) => EventKind::AddressReplaced,
            Self::AddressRestored(_) => EventKind::AddressRestored,
            Self::FactorThrottled(_) => EventKind::WrongAnswers,
            Self::FactorLocked(_) => EventKind::FactorLocked,
            Self::SessionsEnded => EventKind::SessionsEnded,
            Self::Exported => EventKind::Exported,
            Self::Deleted => EventKind::Deleted,
            Self::Reported { .. } => EventKind::Disowned,
            Self::KeyApproved(_) | Self::KeyConfirmed(_) => EventKind::KeyApproved,
            Self::ConsolePasskeyConfirmed(_) => EventKind::ConsolePasskeyConfirmed,
            Self::RecoveryLinkIssued(_) => EventKind::RecoveryLinkIssued,
            Self::RecoveryLinkRedeemed(_) => EventKind::RecoveryLinkRedeemed,
            Self::AddressReleased(_) => EventKind::AddressReleased,
            Self::FactorsReset => EventKind::Reset,
            Self::Unblocked => EventKind::Unblocked,
            Self::AppPasswordCreated(_) => EventKind::AppPasswordCreated,
            Self::AppPasswordRemoved(_) => EventKind::AppPasswordRemoved,
            Self::RoleChanged(_) | Self::PortalSetUp => EventKind::RoleChanged,
            Self::TokenAssigned(_) => EventKind::TokenAssigned,
            Self::ApiKeyCreated(_) => EventKind::ApiKeyCreated,
            Self::ApiKeyReceived(_) => EventKind::ApiKeyReceived,
            Self::AdminTokenCreated(_) => EventKind::AdminTokenCreated,
            Self::ApplicationLocked(_) => EventKind::ApplicationLocked,
        }
    }

    /// Returns the detail of the audit event: the name of the factor, app password, role or token that was changed.
    pub fn audit_detail(&self) -> Option<String> {
        match self {
            Self::AddressReleased(name)
            | Self::AppPasswordCreated(name)
            | Self::AppPasswordRemoved(name)
            | Self::AdminTokenCreated(name)
            | Self::TokenAssigned(name) => Some(name.clone()),
            // Include the passkey's id, because names can change and need not be unique. The event for an admin's
            // confirmation has the same format.
            Self::ConsolePasskeyConfirmed(key) => Some(format!("{} ({})", key.name, key.id)),
            Self::RoleChanged(role) => role.map(|role| role.name().to_owned()),
            _ => self.factor().map(|factor| factor.name.clone()),
        }
    }

    /// Returns the factor that has changed, if the change is about one.
    const fn factor(&self) -> Option<&FactorSummary> {
        match self {
            Self::FactorAdded { factor, .. }
            | Self::FactorKept(factor)
            | Self::FactorRenamed(factor)
            | Self::FactorRemoved(factor)
            | Self::KeyCloned(factor)
            | Self::KeySynced(factor)
            | Self::VaultLinked(factor)
            | Self::VaultUnlinked(factor)
            | Self::KeyApproved(factor)
            | Self::KeyConfirmed(factor)
            | Self::ConsolePasskeyConfirmed(factor) => Some(factor),
            _ => None,
        }
    }

    /// Returns the factors that the email about this change lists. Returns none for a "This wasn't me" report or a new
    /// account, because those emails build their own lists.
    fn listed_factors(&self) -> &[FactorSummary] {
        match self {
            Self::FactorThrottled(factors) | Self::FactorLocked(factors) => factors,
            Self::RecoveryLinkIssued(recovery) | Self::RecoveryLinkRedeemed(recovery) => &recovery.removed,
            _ => self.factor().map_or_default(slice::from_ref),
        }
    }

    /// Returns the kind by which the factors of this change are described, if they all have the same.
    pub(crate) fn factor_kind(&self) -> Option<&FactorKind> {
        self.listed_factors().iter().map(|factor| &factor.kind).all_equal_value().ok()
    }

    /// Returns a label for each listed factor, with the time at which it was added. After a report, the label also says
    /// what has become of the factor.
    fn labelled_factors(&self) -> Vec<(String, Timestamp)> {
        let Self::Reported { effects, suspended, unconfirmed_keys } = self else {
            return self.listed_factors().iter().map(|factor| (factor.kind_name(), factor.added_at)).collect();
        };

        let mut labelled = Vec::new();
        for factor in suspended {
            labelled.push((t!("notification-reported", "suspended", kind = factor.kind_name()), factor.added_at));
        }
        for key in unconfirmed_keys {
            labelled.push((t!("notification-reported", "unconfirmed"), key.added_at));
        }
        for factor in &effects.signed_in_with {
            labelled.push((t!("notification-reported", "still-works", kind = factor.kind_name()), factor.added_at));
        }
        labelled
    }

    fn text(&self, support: Option<&str>) -> String {
        match self {
            Self::FactorAdded { .. } => t!("notification-enrolled", "text"),
            Self::FactorKept(_) => t!("notification-kept", "text"),
            Self::FactorRenamed(_) => t!("notification-renamed", "text"),
            Self::FactorRemoved(_) => t!("notification-removed", "text"),
            Self::KeyCloned(_) => t!("notification-cloned", "text"),
            Self::KeySynced(_) => t!("notification-became-synced", "text"),
            Self::VaultLinked(_) => t!("notification-vault-linked", "text"),
            Self::VaultUnlinked(_) => t!("notification-vault-unlinked", "text"),
            Self::Created(factors) if factors.is_empty() => t!("notification-account-created", "text"),
            Self::Created(_) => t!("notification-account-created", "methods"),
            Self::SignedIn => t!("notification-signed-in", "text"),
            Self::CodesRenewed => t!("notification-codes-renewed", "text"),
            Self::RecoveryCodeUsed(count) => t!("notification-recovery-used", "text", count = count),
            Self::AddressChanged(address) => t!("notification-address-changed", "text", address = defang(address)),
            Self::AddressReplaced(address) => t!("notification-address-changed", "replaced", address = defang(address)),
            Self::AddressRestored(address) => t!("notification-address-restored", "text", address = defang(address)),
            Self::FactorThrottled(_) => t!("notification-wrong-answers", "text"),
            Self::FactorLocked(_) => t!("notification-factor-locked", "text"),
            Self::SessionsEnded => t!("notification-sessions-ended", "text"),
            Self::Exported => t!("notification-exported", "text"),
            Self::Deleted => t!("notification-deleted", "text"),
            Self::Reported { effects, .. } => {
                let unnamed = ReportEffects { suspended: Vec::new(), unconfirmed_keys: Vec::new(), ..effects.clone() };
                // The owner must take the first of the next steps before signing in, so it goes into the text above the
                // sign-in button. The remaining steps become notes below the button.
                let first_step = effects.next_steps(support).into_iter().take(1);
                [t!("notification-reported", "text")].into_iter().chain(unnamed.summary()).chain(first_step).join(" ")
            }
            Self::KeyApproved(_) => t!("notification-key-approved", "text"),
            Self::KeyConfirmed(_) => t!("notification-key-approved", "confirmed"),
            Self::ConsolePasskeyConfirmed(_) => t!("notification-console-passkey-confirmed", "text"),
            Self::RecoveryLinkIssued(recovery) => match &recovery.issuer {
                Some(person) if person.is_help_desk() => {
                    t!("notification-recovery-link-issued", "help-desk", issuer = person.name_and_address())
                }
                Some(person) => t!("notification-recovery-link-issued", "text", issuer = person.name_and_address()),
                None => t!("notification-recovery-link-issued", "unnamed"),
            },
            Self::RecoveryLinkRedeemed(recovery) => match &recovery.issuer {
                Some(person) if person.is_help_desk() => {
                    t!("notification-recovery-link-redeemed", "help-desk", issuer = person.name_and_address())
                }
                Some(person) => t!("notification-recovery-link-redeemed", "text", issuer = person.name_and_address()),
                None => t!("notification-recovery-link-redeemed", "unnamed"),
            },
            Self::AddressReleased(name) => t!("notification-address-released", "text", name = defang(name)),
            Self::FactorsReset => t!("notification-reset", "text", contact = support_contact(support)),
            Self::Unblocked => t!("notification-unblocked", "text"),
            Self::AppPasswordCreated(name) => t!("notification-app-password-created", "text", name = defang(name)),
            Self::AppPasswordRemoved(name) => t!("notification-app-password-removed", "text", name = defang(name)),
            Self::RoleChanged(Some(role)) => t!("notification-role-changed", "granted", role = i18n::role(*role)),
            Self::RoleChanged(None) => t!("notification-role-changed", "revoked"),
            Self::PortalSetUp => t!("notification-set-up", "text"),
            Self::AdminTokenCreated(name) => t!("notification-admin-token-created", "text", name = defang(name)),
            Self::ApplicationLocked(name) => t!("notification-application-locked", "text", name = defang(name)),
            Self::ApiKeyCreated(prefix) => t!("notification-api-key-created", "text", prefix = prefix),
            Self::ApiKeyReceived(prefix) => t!("notification-api-key-received", "text", prefix = prefix),
            Self::TokenAssigned(serial) => t!("notification-token-assigned", "text", serial = defang(serial)),
        }
    }
}

/// Returns the heading of the email about an event.
pub fn notification_title(kind: EventKind) -> String {
    match kind {
        EventKind::Enrolled => t!("notification-enrolled"),
        EventKind::Renamed => t!("notification-renamed"),
        EventKind::Removed => t!("notification-removed"),
        EventKind::Cloned => t!("notification-cloned"),
        EventKind::BecameSynced => t!("notification-became-synced"),
        EventKind::VaultLinked => t!("notification-vault-linked"),
        EventKind::VaultUnlinked => t!("notification-vault-unlinked"),
        EventKind::AccountMade => t!("notification-account-created"),
        EventKind::SignedIn => t!("notification-signed-in"),
        EventKind::CodesRenewed => t!("notification-codes-renewed"),
        EventKind::RecoveryUsed => t!("notification-recovery-used"),
        EventKind::AddressChanged | EventKind::AddressReplaced => t!("notification-address-changed"),
        EventKind::AddressRestored => t!("notification-address-restored"),
        EventKind::WrongAnswers => t!("notification-wrong-answers"),
        EventKind::FactorLocked => t!("notification-factor-locked"),
        EventKind::SessionsEnded => t!("notification-sessions-ended"),
        EventKind::Exported => t!("notification-exported"),
        EventKind::Deleted => t!("notification-deleted"),
        EventKind::Disowned => t!("notification-reported"),
        EventKind::KeyApproved => t!("notification-key-approved"),
        EventKind::ConsolePasskeyConfirmed => t!("notification-console-passkey-confirmed"),
        EventKind::RecoveryLinkIssued => t!("notification-recovery-link-issued"),
        EventKind::RecoveryLinkRedeemed => t!("notification-recovery-link-redeemed"),
        EventKind::AddressReleased => t!("notification-address-released"),
        EventKind::Reset => t!("notification-reset"),
        EventKind::Unblocked => t!("notification-unblocked"),
        EventKind::AppPasswordCreated => t!("notification-app-password-created"),
        EventKind::AppPasswordRemoved => t!("notification-app-password-removed"),
        EventKind::RoleChanged => t!("notification-role-changed"),
        EventKind::TokenAssigned => t!("notification-token-assigned"),
        EventKind::ApiKeyCreated => t!("notification-api-key-created"),
        EventKind::ApiKeyReceived => t!("notification-api-key-received"),
        EventKind::AdminTokenCreated => t!("notification-admin-token-created"),
        EventKind::ApplicationLocked => t!("notification-application-locked"),
        EventKind::RadiusAccepted
        | EventKind::RadiusRefused
        | EventKind::ApplicationUnlocked
        | EventKind::Passed
        | EventKind::SignedOut
        | EventKind::CountNotRisen => t!("notification-used"),
    }
}

/// Returns the label and the path of the button, if the owner has something to act on.
fn next_step(kind: EventKind) -> Option<(String, &'static str)> {
    match kind {
        EventKind::TokenAssigned => Some((t!("notification-token-assigned", "button"), "/account/security")),
        EventKind::ApiKeyReceived => Some((t!("notification-api-key-received", "button"), "/api-keys")),
        EventKind::ApplicationLocked => Some((t!("notification-open-applications"), "/account")),
        EventKind::Disowned => Some((t!("notification-sign-in"), "/sign-in")),
        _ => None,
    }
}

/// What a "This wasn't me" report does to an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportEffects {
    /// Number of active sessions revoked.
    pub sessions_ended: usize,
    /// The names of the factors that are suspended, including recovery codes.
    pub suspended: Vec<String>,
    /// The names of the passkeys that stay usable, but no longer open the admin console.
    pub unconfirmed_keys: Vec<String>,
    /// The number of app passwords that are revoked.
    pub app_passwords: usize,
    /// The number of admin tokens that are revoked.
    pub admin_tokens: usize,
    /// Whether no usable second factor is left, so that signing in needs a recovery link.
    pub needs_recovery: bool,
    /// The factors that were used for the reported sign-in, and that stay usable because they were added before that
    /// sign-in. The owner must remove them by hand.
    ///
    /// The report cannot suspend them automatically. Otherwise anybody who can read Ada's email could report one of her
    /// own sign-ins, and so lock her out.
    pub signed_in_with: Vec<FactorSummary>,
    /// Whether the reported sign-in used a factor that has since been removed. A thief may remove that factor to hide
    /// that he has added others.
    pub used_removed_factor: bool,
}

impl ReportEffects {
    /// Returns one localised line per effect.
    pub fn summary(&self) -> Vec<String> {
        let mut lines = vec![t!("report-sessions-ended", count = self.sessions_ended)];
        lines.extend(self.suspended.iter().map(|name| t!("report-factor-suspended", name = name)));
        lines.extend(self.unconfirmed_keys.iter().map(|name| t!("report-key-unconfirmed", name = name)));
        lines.extend((self.app_passwords > 0).then(|| t!("report-app-passwords-removed", count = self.app_passwords)));
        lines.extend((self.admin_tokens > 0).then(|| t!("report-admin-tokens-revoked", count = self.admin_tokens)));
        lines
    }

    /// Lists what the owner should do next, in order.
    pub fn next_steps(&self, support: Option<&str>) -> Vec<String> {
        let contact = support_contact(support);
        if self.needs_recovery {
            return vec![t!("report-secure-mailbox"), t!("recovery-ask-for-link", contact = contact)];
        }

        let check = if self.used_removed_factor {
            t!("report-check-account", "removed-method")
        } else if self.signed_in_with.is_empty() {
            t!("report-check-account")
        } else {
            t!("report-check-account", "used-method")
        };
        vec![t!("report-secure-mailbox"), check, t!("report-ask-support", contact = contact)]
    }
}

/// Who made a change, and when.
#[derive(Clone)]
pub struct ChangeOrigin {
    /// Where the change came from.
    pub source: EventSource,
    /// The browser and operating system, as far as they are known.
    pub browser: BrowserName,
    /// The session that made the change. In a demo, the notification email appears in this session's outbox.
    pub session: Option<SessionHandle>,
    /// When the change was made.
    pub at: Timestamp,
    /// When the session ends, if the change has signed in a browser that stays signed in.
    pub stays_until: Option<Timestamp>,
}

impl ChangeOrigin {
    /// Returns the origin of an admin's change, which names neither a browser nor a session.
    pub fn admin(at: Timestamp) -> Self {
        Self { source: EventSource::Admin, browser: BrowserName::default(), session: None, at, stays_until: None }
    }

    /// Describes where the change came from: the browser, if it is known, and the network.
    fn describe(&self) -> String {
        let mut parts = vec![i18n::browser_name(&self.browser), i18n::event_source(&self.source)];
        parts.retain(|part| !part.is_empty());
        parts.join(", ")
    }
}

/// A notification email, with the data that is needed to merge it into a digest.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Notification {
    /// What happened.
    pub kind: EventKind,
    /// Where the change came from.
    pub source: EventSource,
    /// See [`ChangeOrigin::stays_until`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stays_until: Option<Timestamp>,
    /// The "This wasn't me" URL, if the change can be reported.
    pub report_link: Option<String>,
    /// The language in which `email` was rendered.
    pub language: Language,
    /// The email that is sent unless the notification is merged into a digest.
    pub email: Email,
}

/// A notification that is not rendered yet, so that it can still be copied to another address.
#[derive(Clone)]
pub struct NotificationDraft {
    /// What happened.
    pub kind: EventKind,
    /// The recipient of this copy.
    pub to: EmailAddress,
    /// Whether the notification describes more than one change. Such a notification is never merged into a digest,
    /// because the digest would mention only one of the changes.
    pub(super) has_several_changes: bool,
    origin: ChangeOrigin,
    report_link: Option<String>,
    language: Language,
    content: Content,
}

impl NotificationDraft {
    /// Drafts a notification in the current language. If there is no `report_link`, the email refers the reader to the
    /// support contact instead.
    ///
    /// The greeting leaves out the account's display name, because an intruder could have changed that name to a text
    /// that reassures the reader.
    pub fn new(
        from: Sender<'_>,
        to: EmailAddress,
        change: &AccountChange,
        origin: ChangeOrigin,
        report_link: Option<String>,
    ) -> Self {
        let kind = change.kind();
        let has_several_changes =
            matches!(change, AccountChange::RecoveryLinkIssued(recovery) if !recovery.removed.is_empty());

        let if_unexpected = match &report_link {
            Some(url) => Some(report_advice(url.clone(), Some(kind))),
            // The first administrator has nobody to contact.
            None if matches!(change, AccountChange::PortalSetUp) => Some(Advice::new(t!("mail-code", "unexpected"))),
            None => support_advice(from, kind),
        };
        let content = Content { if_unexpected, ..describe_change(from, change, &origin) };

        Self { kind, to, has_several_changes, origin, report_link, language: i18n::current(), content }
    }

    pub(crate) fn addressed_to(self, to: EmailAddress) -> Self {
        Self { to, ..self }
    }

    pub(super) fn render(self, from: Sender<'_>) -> Notification {
        let Self { kind, to, origin, report_link, language, content, .. } = self;
        let envelope = Envelope { to, created_at: origin.at, ttl: NOTIFICATION_LIFETIME, requested_by: origin.session };
        let email = i18n::with_language(language, || content.render(from, envelope));
        Notification { kind, source: origin.source, stays_until: origin.stays_until, report_link, language, email }
    }
}

fn describe_change(from: Sender<'_>, change: &AccountChange, origin: &ChangeOrigin) -> Content {
    let time = from.day_and_time(origin.at);
    let mut details = vec![t!("notification-when", time = &time), t!("notification-from", source = origin.describe())];
    details.extend(origin.stays_until.map(|until| t!("notification-stays-signed-in", time = from.day_and_time(until))));
    let items = method_list(from, change.labelled_factors(), origin.at);
    let mut content = Content {
        heading: notification_title(change.kind()),
        text: change.text(from.support),
        panel: Panel { items, details, ..Panel::default() },
        button: next_step(change.kind()).map(|(label, path)| from.link(label, path)),
        ..Content::default()
    };

    match change {
        AccountChange::FactorAdded { factor, provider, is_before_codes, is_welcome, ends_sessions } => {
            content.panel = Panel {
                caption: Some(t!("notification-enrolled", "caption", time = time)),
                items: vec![Item { name: factor.kind_name(), description: origin.describe() }],
                details: provider.iter().map(|name| t!("notification-provider", name = *name)).collect(),
                ..Panel::default()
            };
            if *ends_sessions {
                content.notes.push(t!("notification-enrolled", "signed-out"));
            }
            if *is_before_codes {
                content.notes.push(t!("notification-enrolled", "codes"));
            }
            if *is_welcome { into_welcome(from, content) } else { content }
        }
        AccountChange::FactorKept(_) => Content { heading: t!("notification-kept"), ..content },
        AccountChange::RecoveryLinkIssued(recovery) => {
            // Leave out the "From" line, because the main text already says who issued the link.
            content.panel.details = vec![t!("notification-when", time = time)];
            content.notes.push(t!("notification-recovery-link-issued", "note"));
            with_recovery(content, recovery)
        }
        AccountChange::RecoveryLinkRedeemed(recovery) => {
            content.subject = Some(t!("notification-recovery-link-redeemed", "subject", portal = from.portal));
            content.notes.push(t!("notification-recovery-link-redeemed", "note"));
            if let Some(since) = recovery.intruder_since {
                let since = from.day_and_time(since);
                let is_stated =
                    since == time || recovery.removed.iter().any(|factor| from.day_and_time(factor.added_at) == since);
                let intruder = if is_stated {
                    t!("notification-recovery-link-redeemed", "intruder")
                } else {
                    t!("notification-recovery-link-redeemed", "intruder-at", time = since)
                };
                content.notes.push(format!("{intruder} {}", t!("notification-recovery-link-redeemed", "stopped")));
            }
            with_recovery(content, recovery)
        }
        AccountChange::PortalSetUp => {
            content.panel.details = vec![t!("notification-when", time = time)];
            let button = Some(from.link(t!("notification-set-up", "button"), "/admin"));
            Content { heading: t!("notification-set-up", portal = from.portal), button, ..content }
        }
        AccountChange::Created(factors) => {
            // The methods joined the account when it was created, and the email already states that time.
            content.panel.items = factors.iter().map(|factor| Item::from(factor.kind_name())).collect();
            content
        }
        AccountChange::Reported { effects, .. } => {
            if effects.signed_in_with.iter().any(|factor| !factor.is_recovery_codes()) {
                content.notes.push(t!("notification-reported", "used-method"));
            }
            if effects.signed_in_with.iter().any(FactorSummary::is_recovery_codes) {
                content.notes.push(t!("notification-reported", "used-codes"));
            }
            content.notes.extend(effects.next_steps(from.support).into_iter().skip(1));
            content
        }
        _ => content,
    }
}

fn into_welcome(from: Sender<'_>, mut content: Content) -> Content {
    content.notes.extend(from.help());
    Content {
        subject: Some(t!("notification-welcome", "subject", portal = from.portal)),
        heading: t!("notification-welcome"),
        text: t!("notification-welcome", "text", host = from.host()),
        highlight: Some(Highlight { text: from.host(), url: Some(format!("{}/sign-in", from.origin)) }),
        button: Some(from.link(t!("notification-open-applications"), "/account")),
        ..content
    }
}

fn with_recovery(mut content: Content, recovery: &Recovery) -> Content {
    content.highlight = recovery.issuer.as_ref().map(Person::highlight);
    if !recovery.removed.is_empty() {
        content.panel.caption = Some(t!("notification-removed", "caption"));
    }
    content
}

/// Builds the paragraph with the "This wasn't me" link. `kind` is `None` for a digest.
fn report_advice(url: String, kind: Option<EventKind>) -> Advice {
    let question = match kind {
        Some(EventKind::Enrolled) => t!("notification-enrolled", "question"),
        _ => t!("mail-unexpected"),
    };

    let days = REPORT_LINK_LIFETIME.as_secs() / 86_400;
    let mut sentences = vec![t!("notification-not-me", "effect", days = days)];
    if kind == Some(EventKind::AddressReplaced) {
        sentences.push(t!("notification-not-me", "restore"));
    }

    Advice { question, report_link: Some(Link { label: t!("notification-not-me"), url }), text: sentences.join(" ") }
}

fn support_advice(from: Sender<'_>, kind: EventKind) -> Option<Advice> {
    let contact = from.contact();
    let text = match kind {
        // The email about a report already ends with the next steps, which include the support contact.
        EventKind::Disowned => return None,
        EventKind::ApplicationLocked => t!("notification-application-locked", "unexpected", contact = contact),
        EventKind::RecoveryLinkIssued | EventKind::RecoveryLinkRedeemed | EventKind::Enrolled => {
            t!("mail-contact", "urgent", contact = contact)
        }
        _ => t!("mail-contact", contact = contact),
    };
    Some(Advice::new(text))
}

/// A summary email. When one recipient gets too many notifications in a period, the excess notifications are not sent.
/// A digest tells the recipient how many of each kind there were.
#[derive(Serialize, Deserialize)]
pub(super) struct Digest {
    pub to: EmailAddress,
    pub since: Timestamp,
    pub until: Timestamp,
    pub counts: Vec<(EventKind, u32)>,
    pub sources: Vec<EventSource>,
    pub has_more_sources: bool,
    /// When the last of the sessions ends that have signed in and stay signed in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stays_until: Option<Timestamp>,
    /// A single "This wasn't me" link covering all aggregated notifications.
    pub report_link: Option<String>,
    /// The session that caused the newest notification.
    pub requested_by: Option<SessionHandle>,
    pub language: Language,
}

impl Digest {
    /// Creates an empty digest whose period begins at `now`.
    pub const fn new(to: EmailAddress, now: Timestamp) -> Self {
        Self {
            to,
            since: now,
            until: now,
            counts: Vec::new(),
            sources: Vec::new(),
            has_more_sources: false,
            stays_until: None,
            report_link: None,
            requested_by: None,
            language: Language::English,
        }
    }

    /// Counts a notification, and extends the period to include `now`.
    pub fn add(&mut self, notification: &Notification, now: Timestamp) {
        self.since = self.since.min(now);
        self.until = self.until.max(now);
        self.stays_until = self.stays_until.max(notification.stays_until);

        match self.counts.iter_mut().find(|(kind, _)| *kind == notification.kind) {
            Some((_, count)) => *count = count.saturating_add(1),
            None => self.counts.push((notification.kind, 1)),
        }
        if !self.sources.contains(&notification.source) {
            if self.sources.len() < MAX_SOURCES {
                self.sources.push(notification.source.clone());
            } else {
                self.has_more_sources = true;
            }
        }

        self.requested_by = notification.email.requested_by;
        self.language = notification.language;
    }

    /// Renders the digest in the language of the account.
    pub fn render(self, from: Sender<'_>, created_at: Timestamp) -> Email {
        i18n::with_language(self.language, || {
            let since = from.day_and_time(self.since);
            let until = from.day_and_time(self.until);
            let when = if since == until { since } else { t!("notification-period", since = since, until = until) };

            let mut sources = self.sources.iter().map(i18n::event_source).join(", ");
            if self.has_more_sources {
                sources = t!("notification-and-others", networks = sources);
            }

            let mut items = Vec::new();
            for (kind, count) in self.counts {
                items.push(Item::from(t!("notification-occurrences", title = notification_title(kind), count = count)));
            }
            let mut details = vec![t!("notification-when", time = when), t!("notification-from", source = sources)];
            details.extend(self.stays_until.map(|at| t!("notification-digest", "stays", time = from.day_and_time(at))));

            let advice = match self.report_link {
                Some(url) => report_advice(url, None),
                None => Advice::new(t!("mail-contact", contact = from.contact())),
            };
            let content = Content {
                heading: t!("notification-digest"),
                text: t!("notification-digest", "text"),
                panel: Panel { items, details, ..Panel::default() },
                if_unexpected: Some(advice),
                ..Content::default()
            };

            let to = self.to;
            let requested_by = self.requested_by;
            content.render(from, Envelope { to, created_at, ttl: NOTIFICATION_LIFETIME, requested_by })
        })
    }
}
