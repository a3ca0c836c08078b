//! Describes the events and browsers of an account, for its owner and for admins.

use postern_core::factor::email_code;
use postern_core::model::{BrowserName, Event, EventKind, EventSource, RadiusRefusal, Timestamp};
use postern_identity::Device;
use postern_identity::i18n::{browser_name, time};

use super::components::IconName;
use super::factor::FactorCatalog;

/// Returns whether an event can mean that somebody else has tried to use the account.
pub const fn is_suspicious(kind: EventKind) -> bool {
    use EventKind::{ApplicationLocked, Cloned, Disowned, FactorLocked, Reset, WrongAnswers};
    matches!(kind, Cloned | Disowned | Reset | WrongAnswers | FactorLocked | ApplicationLocked)
}

/// Describes an entry of the activity log in the current language.
pub fn describe_activity(event: &Event, catalog: &FactorCatalog) -> String {
    if let Some(name) = &event.application {
        return match event.refusal {
            Some(refusal) => t!("activity-radius-refused", "because", name = name, reason = describe_refusal(refusal)),
            None => describe_event(event.kind, name),
        };
    }
    match event.kind {
        EventKind::SignedIn if event.factor == email_code::KIND => describe_event(event.kind, ""),
        // The log does not record which kind of factor an admin has removed, so this text names none.
        EventKind::Removed if event.source == EventSource::Admin => t!("activity-factor-removed-by-admin"),
        kind => describe_event(kind, &catalog.label(&event.factor).name),
    }
}

fn describe_refusal(refusal: RadiusRefusal) -> String {
    match refusal {
        RadiusRefusal::WrongCode => t!("activity-radius-refused", "wrong-code"),
        RadiusRefusal::ReplayedCode => t!("activity-radius-refused", "replayed-code"),
        RadiusRefusal::Throttled { until } => {
            t!("activity-radius-refused", "throttled", until = time::day_and_time(until))
        }
        RadiusRefusal::Locked => t!("activity-radius-refused", "locked"),
        RadiusRefusal::NotAllowed => t!("activity-radius-refused", "not-allowed"),
        RadiusRefusal::Disabled => t!("activity-radius-refused", "disabled"),
        RadiusRefusal::NoAuthenticator => t!("activity-radius-refused", "no-authenticator"),
        RadiusRefusal::MailboxNotVerified => t!("activity-radius-refused", "mailbox"),
    }
}

/// Returns an event's localised description. `name` is the name of the factor or the application. It is empty for a
/// sign-in with only an email code.
pub fn describe_event(kind: EventKind, name: &str) -> String {
    match kind {
        EventKind::AccountMade => t!("activity-account-created"),
        EventKind::SignedIn if name.is_empty() => t!("activity-signed-in-email-only"),
        EventKind::SignedIn => t!("activity-signed-in", name = name),
        EventKind::RecoveryUsed => t!("activity-recovery-code-used"),
        EventKind::SignedOut => t!("activity-signed-out"),
        EventKind::Passed => t!("activity-confirmed", name = name),
        EventKind::Enrolled => t!("activity-factor-added", name = name),
        EventKind::Renamed => t!("activity-factor-renamed", name = name),
        EventKind::Removed => t!("activity-factor-removed", name = name),
        EventKind::Cloned => t!("activity-key-cloned", name = name),
        EventKind::BecameSynced => t!("activity-key-synced", name = name),
        EventKind::VaultLinked => t!("activity-vault-linked", name = name),
        EventKind::VaultUnlinked => t!("activity-vault-unlinked", name = name),
        EventKind::CountNotRisen => t!("activity-key-counter-unchanged", name = name),
        EventKind::CodesRenewed => t!("activity-codes-created"),
        EventKind::AddressChanged | EventKind::AddressReplaced => t!("activity-address-changed"),
        EventKind::SessionsEnded => t!("activity-sessions-ended"),
        EventKind::Exported => t!("activity-exported"),
        EventKind::Disowned => t!("activity-reported"),
        EventKind::Reset => t!("activity-factors-reset"),
        EventKind::Unblocked => t!("activity-unlocked"),
        EventKind::Deleted => t!("activity-deleted"),
        EventKind::AddressRestored => t!("activity-address-restored"),
        EventKind::KeyApproved => t!("activity-key-approved"),
        EventKind::ConsolePasskeyConfirmed => t!("activity-console-passkey-confirmed"),
        EventKind::RecoveryLinkIssued => t!("activity-recovery-link-issued"),
        EventKind::RecoveryLinkRedeemed => t!("activity-recovery-link-redeemed"),
        EventKind::AddressReleased => t!("activity-address-released"),
        EventKind::WrongAnswers => t!("activity-failed-attempts", name = name),
        EventKind::FactorLocked => t!("activity-factor-locked", name = name),
        EventKind::AppPasswordCreated => t!("activity-app-password-created"),
        EventKind::AppPasswordRemoved => t!("activity-app-password-removed"),
        EventKind::AdminTokenCreated => t!("activity-admin-token-created"),
        EventKind::RoleChanged => t!("activity-role-changed"),
        EventKind::ApiKeyCreated => t!("activity-api-key-created"),
        EventKind::ApiKeyReceived => t!("activity-api-key-received"),
        EventKind::TokenAssigned => t!("activity-token-assigned"),
        EventKind::RadiusAccepted => t!("activity-radius-accepted", name = name),
        EventKind::RadiusRefused => t!("activity-radius-refused", name = name),
        EventKind::ApplicationLocked => t!("activity-application-locked", name = name),
        EventKind::ApplicationUnlocked => t!("activity-application-unlocked", name = name),
    }
}

/// Names a browser and its system, or says that they are unknown.
pub fn browser_heading(name: &BrowserName) -> String {
    if *name == BrowserName::default() { t!("session-browser-unknown") } else { browser_name(name) }
}

/// Says when and in which browser a sign-in method was added.
pub fn method_added(at: Timestamp, browser: Option<&BrowserName>, now: Timestamp) -> String {
    let time = time::relative(at, now);
    match browser {
        Some(browser) => t!("method-added", "in", time = time, browser = browser_name(browser)),
        None => t!("method-added", time = time),
    }
}

/// Says when and in which browser a sign-in method was last used.
pub fn method_used(at: Option<Timestamp>, browser: Option<&BrowserName>, now: Timestamp) -> String {
    let Some(at) = at else { return t!("method-used", "never") };

    let time = time::relative(at, now);
    match browser {
        Some(browser) => t!("method-used", "in", time = time, browser = browser_name(browser)),
        None => t!("method-used", time = time),
    }
}

/// Returns the phone icon for iPhone, iPad and Android, and the laptop icon for every other system.
pub fn browser_icon(name: &BrowserName) -> IconName {
    if matches!(name.system.as_deref(), Some("iPhone" | "iPad" | "Android")) {
        IconName::Smartphone
    } else {
        IconName::Laptop
    }
}

/// Returns the icon of a browser or a program.
pub fn device_icon(device: &Device) -> IconName {
    if device.is_program { IconName::Terminal } else { browser_icon(&device.browser) }
}

/// Names a browser or a program in the current language.
pub fn device_heading(device: &Device) -> String {
    match &device.browser.system {
        _ if !device.is_program => browser_heading(&device.browser),
        Some(system) => t!("account-program", "on", system = system.as_ref()),
        None => t!("account-program"),
    }
}
