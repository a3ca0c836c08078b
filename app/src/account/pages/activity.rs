//! Describes activity log events.

use postern_core::model::EventKind;

/// Returns an event's localised description. `name` is the factor name, empty for an email-only sign-in.
pub(super) fn describe_event(kind: EventKind, name: &str) -> String {
    match kind {
        EventKind::AccountMade => t!("activity-account-created"),
        EventKind::SignedIn if name.is_empty() => t!("activity-signed-in-email-only"),
        EventKind::SignedIn | EventKind::RecoveryUsed => t!("activity-signed-in", name = name),
        EventKind::SignedOut => t!("activity-signed-out"),
        EventKind::Passed => t!("activity-confirmed", name = name),
        EventKind::Enrolled => t!("activity-factor-added", name = name),
        EventKind::Renamed => t!("activity-factor-renamed", name = name),
        EventKind::Removed => t!("activity-factor-removed", name = name),
        EventKind::Cloned => t!("activity-key-cloned", name = name),
        EventKind::BecameSynced => t!("activity-key-synced", name = name),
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
        EventKind::RecoveryLinkIssued => t!("activity-recovery-link-issued"),
        EventKind::RecoveryLinkRedeemed => t!("activity-recovery-link-redeemed"),
        EventKind::AddressReleased => t!("activity-address-released"),
        EventKind::WrongAnswers => t!("activity-failed-attempts", name = name),
        EventKind::FactorLocked => t!("activity-factor-locked", name = name),
        EventKind::AppPasswordCreated => t!("activity-app-password-created"),
        EventKind::AppPasswordRemoved => t!("activity-app-password-removed"),
        EventKind::AdminTokenCreated => t!("activity-admin-token-created"),
        EventKind::RoleChanged => t!("activity-role-changed"),
        EventKind::TokenAssigned => t!("activity-token-assigned"),
    }
}
