//! What the pages say about each action on several people.

use postern_admin::{BulkAction, Skip};
use postern_core::model::EnrolmentWindow;
use postern_core::rules::limits::INVITATION_LIFETIME;

/// Returns the label of the button.
pub fn label(action: BulkAction) -> String {
    match action {
        BulkAction::AddToGroup => t!("console-bulk-add-group"),
        BulkAction::RemoveFromGroup => t!("console-bulk-remove-group"),
        BulkAction::SendInvitation => t!("console-person-send"),
        BulkAction::ResendInvitation => t!("console-person-resend"),
        BulkAction::RevokeInvitation => t!("console-person-revoke-invitation"),
        BulkAction::Remind => t!("console-person-remind"),
        BulkAction::Disable => t!("console-person-disable"),
        BulkAction::OpenEnrolment => t!("console-open-enrolment"),
    }
}

/// Returns the title of the confirmation for `count` people. `group` is empty if it has yet to be chosen.
pub fn question(action: BulkAction, group: &str, count: usize) -> String {
    match action {
        BulkAction::AddToGroup if group.is_empty() => t!("console-bulk-add-group", "question-any", count = count),
        BulkAction::AddToGroup => t!("console-bulk-add-group", "question", count = count, group = group),
        BulkAction::RemoveFromGroup if group.is_empty() => {
            t!("console-bulk-remove-group", "question-any", count = count)
        }
        BulkAction::RemoveFromGroup => t!("console-bulk-remove-group", "question", count = count, group = group),
        BulkAction::SendInvitation => t!("console-bulk-send", "question", count = count),
        BulkAction::ResendInvitation => t!("console-bulk-resend", "question", count = count),
        BulkAction::RevokeInvitation => t!("console-bulk-revoke", "question", count = count),
        BulkAction::Remind => t!("console-bulk-remind", "question", count = count),
        BulkAction::Disable => t!("console-bulk-disable", "question", count = count),
        BulkAction::OpenEnrolment => t!("console-open-enrolment", "question", count = count),
    }
}

pub fn consequence(action: BulkAction) -> String {
    match action {
        BulkAction::AddToGroup => t!("console-bulk-add-group", "text"),
        BulkAction::RemoveFromGroup => t!("console-bulk-remove-group", "text"),
        BulkAction::SendInvitation => t!("console-bulk-send", "text", days = INVITATION_LIFETIME.as_secs() / 86_400),
        BulkAction::ResendInvitation => {
            t!("console-bulk-resend", "text", days = INVITATION_LIFETIME.as_secs() / 86_400)
        }
        BulkAction::RevokeInvitation => t!("console-bulk-revoke", "text"),
        BulkAction::Remind => t!("console-bulk-remind", "text"),
        BulkAction::Disable => t!("console-bulk-disable", "text"),
        BulkAction::OpenEnrolment => t!("console-open-enrolment", "text", days = EnrolmentWindow::DAYS),
    }
}

/// Says what was done to `count` people.
pub fn summary(action: BulkAction, group: &str, count: usize) -> String {
    match action {
        _ if count == 0 => t!("console-bulk-nothing-changed"),
        BulkAction::AddToGroup => t!("console-bulk-add-group", "summary", count = count, group = group),
        BulkAction::RemoveFromGroup => t!("console-bulk-remove-group", "summary", count = count, group = group),
        BulkAction::SendInvitation | BulkAction::ResendInvitation => {
            t!("console-bulk-resend", "summary", count = count)
        }
        BulkAction::RevokeInvitation => t!("console-bulk-revoke", "summary", count = count),
        BulkAction::Remind => t!("console-bulk-remind", "summary", count = count),
        BulkAction::Disable => t!("console-bulk-disable", "summary", count = count),
        BulkAction::OpenEnrolment => t!("console-open-enrolment", "summary", count = count),
    }
}

/// Says what was done to one person.
pub fn result(action: BulkAction) -> String {
    match action {
        BulkAction::AddToGroup => t!("console-bulk-add-group", "result"),
        BulkAction::RemoveFromGroup => t!("console-bulk-remove-group", "result"),
        BulkAction::SendInvitation | BulkAction::ResendInvitation => t!("console-bulk-resend", "result"),
        BulkAction::RevokeInvitation => t!("console-bulk-revoke", "result"),
        BulkAction::Remind => t!("console-bulk-remind", "result"),
        BulkAction::Disable => t!("console-bulk-disable", "result"),
        BulkAction::OpenEnrolment => t!("console-open-enrolment", "result"),
    }
}

pub fn reason(skip: &Skip) -> String {
    match skip {
        Skip::AlreadyMember => t!("console-bulk-skipped", "already-member"),
        Skip::NotMember => t!("console-bulk-skipped", "not-member"),
        Skip::GroupFromDirectory => t!("console-bulk-skipped", "directory-group"),
        Skip::AlreadyDisabled => t!("console-bulk-skipped", "disabled"),
        Skip::Accepted => t!("console-bulk-skipped", "accepted"),
        Skip::Revoked => t!("console-bulk-skipped", "revoked"),
        Skip::AlreadySent => t!("console-bulk-skipped", "already-sent"),
        Skip::NotSent => t!("console-bulk-skipped", "not-sent"),
        Skip::NotAccepted => t!("console-bulk-skipped", "not-accepted"),
        Skip::HasHadKey => t!("console-bulk-skipped", "has-had-key"),
        Skip::OwnAccount => t!("console-bulk-skipped", "own-account"),
        Skip::HasRole => t!("console-bulk-skipped", "has-role"),
        Skip::Refused(refusal) => refusal.message(),
    }
}
