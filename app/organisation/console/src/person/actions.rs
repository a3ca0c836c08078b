//! The console's texts for each action on an account, such as its label and its confirmation question. This module also
//! decides which actions a person's page offers.

use postern_admin::AccountAction::{
    self, AddGroup, ApproveKey, AssignToken, ConfirmAddress, Delete, Disable, Enable, EndSessions, GrantRole,
    InviteAgain, OpenEnrolment, RecoveryLink, Remind, RemindPasskey, RemoveFactor, RemoveGroup, ResendInvitation,
    ResetFactors, RevokeInvitation, RevokeRole, SendInvitation, SetAddress, SetEndDate, SetName, SignOutDevice, Unlink,
    Unlock,
};
use postern_admin::{AccountView, DisabledBy, Reason, SignInMethod};
use postern_core::model::EnrolmentWindow;
use postern_core::model::Permission::ManageAccounts;
use postern_core::rules::limits::INVITATION_LIFETIME;
use postern_identity::people::{AccountStatus, LifecycleState};
use postern_management::Skip;
use postern_web::ui::activity::device_heading;
use postern_web::ui::prelude::{Kind, holds_emails};

use super::consequences::{MAX_NAMED, Question, address_confirmation, factor_removal, list, new_invitation, unlinking};
use super::context::{PersonContext, factor_name};
use crate::email::invitation_result;

/// The actions at the end of the menu on a person's page.
pub const MENU: [AccountAction; 5] = [OpenEnrolment, ResetFactors, Disable, Unlink, Delete];

/// Returns the name of an action, as it appears on buttons and on the step-up page.
pub fn label(action: AccountAction) -> String {
    match action {
        Unlock => t!("console-person-unlock"),
        Remind | RemindPasskey => t!("console-person-remind"),
        OpenEnrolment => t!("console-open-enrolment"),
        SendInvitation => t!("console-person-send"),
        ResendInvitation => t!("console-person-resend"),
        InviteAgain => t!("console-person-invite-again"),
        RevokeInvitation => t!("console-person-revoke-invitation"),
        RemoveFactor => t!("console-person-remove-factor"),
        ResetFactors => t!("console-person-reset-factors"),
        SignOutDevice => t!("console-person-sign-out"),
        EndSessions => t!("console-person-end-sessions"),
        RevokeRole => t!("console-person-revoke-role"),
        Disable => t!("console-person-disable"),
        Enable => t!("console-person-enable"),
        SetAddress | ConfirmAddress => t!("console-person-set-address"),
        Unlink => t!("console-person-unlink"),
        Delete => t!("console-person-delete"),
        AddGroup => t!("console-bulk-add-group"),
        RemoveGroup => t!("console-bulk-remove-group"),
        ApproveKey => t!("console-person-approve-key"),
        RecoveryLink => t!("console-person-recovery"),
        AssignToken => t!("console-person-assign-token"),
        SetName => t!("console-person-set-name"),
        SetEndDate => t!("console-end-date", "save"),
        GrantRole => t!("console-person-grant-role"),
    }
}

/// Returns the kind of the button that confirms an action. It is `Danger` if the action is destructive.
pub const fn button_kind(action: AccountAction) -> Kind {
    match action {
        Unlock | OpenEnrolment | AddGroup | Enable | Remind | RemindPasskey | SendInvitation | ResendInvitation
        | InviteAgain => Kind::Filled,
        _ => Kind::Danger,
    }
}

/// Returns whether a person's page should offer `action`. The admin must be allowed to take it, and it must have an
/// effect on this account.
pub fn is_offered(action: AccountAction, context: &PersonContext) -> bool {
    let person = &context.person;
    let account = &person.account;
    let best_method = person.sign_in.methods.first();
    let is_revoked = context.has_reason(|reason| *reason == Reason::InvitationRevoked);
    // Once an end date has passed, `status` is `Disabled` at once, but `state` changes only when the background task
    // has run.
    let is_invited = account.state == LifecycleState::Invited && account.status != AccountStatus::Disabled;
    let was_invited = is_invited && !account.has_unsent_invitation;
    let may_replace_invitation = !person.has_administrators_grants || context.may(ManageAccounts);
    let may_enable = person.permissions_to_enable.iter().all(|permission| context.may(*permission));

    let applies = match action {
        Unlock => {
            !account.locked_applications.is_empty()
                || context.has_reason(|reason| {
                    matches!(
                        reason,
                        Reason::FactorWaits { .. }
                            | Reason::FactorBlocked { .. }
                            | Reason::ApplicationWaits { .. }
                            | Reason::LongerCodes
                    )
                })
        }
        Remind | RemindPasskey if holds_emails() => false,
        Remind => best_method == Some(&SignInMethod::EmailCode),
        RemindPasskey => best_method == Some(&SignInMethod::SecondFactor) && !context.has_key(),
        OpenEnrolment => {
            context.has_reason(|reason| matches!(reason, Reason::EnrolmentMissed | Reason::FirstKeyNeedsApproval))
        }
        SendInvitation => is_invited && account.has_unsent_invitation,
        ResendInvitation => was_invited && !is_revoked,
        InviteAgain => is_revoked && may_replace_invitation,
        RevokeInvitation => was_invited && !is_revoked && may_replace_invitation,
        RemoveFactor | ResetFactors => !account.factors.is_empty(),
        SignOutDevice => !person.devices.is_empty(),
        // Offer this even if no device is listed, because it also ends pending sign-ins, which the page does not list.
        EndSessions => account.state == LifecycleState::Active,
        RevokeRole => account.role.is_some(),
        // The end date has passed, but the background task may not have marked the account as disabled yet.
        Disable if context.is_disabled_by(DisabledBy::EndDate) => account.state != LifecycleState::Disabled,
        Disable => !context.is_disabled_by(DisabledBy::Admin),
        Enable => may_enable && context.has_reason(|it| matches!(it, Reason::Disabled | Reason::AwaitsEnabling)),
        ConfirmAddress => context.proposed_address().is_some(),
        Unlink => context.link().is_some(),
        _ => true,
    };
    applies && context.may_take(action)
}

/// Returns the question to ask before an action. Returns `None` if the action needs no confirmation, or if `item` (such
/// as the factor to remove) no longer exists.
pub fn question(action: AccountAction, context: &PersonContext, item: &str) -> Option<Question> {
    let name = context.name();
    let account = context.account();
    let own = context.person.is_own_account.then(|| t!("console-person-own-account"));
    let ends: Vec<_> = context.departure.describe(1, MAX_NAMED).into_iter().map(Some).collect();

    let (title, warning, consequences) = match action {
        RemoveFactor => return Some(factor_removal(context, context.factor(item)?)),
        ConfirmAddress => return address_confirmation(context, item),
        InviteAgain => return Some(new_invitation(context)),
        Unlink => return Some(unlinking(context)),
        OpenEnrolment => (
            t!("console-person-open-enrolment", "question", name = name),
            None,
            vec![Some(t!("console-open-enrolment", "text", days = EnrolmentWindow::DAYS))],
        ),
        ResetFactors => {
            let methods = list(account.factors.iter().map(factor_name));
            let methods = t!("console-person-reset-factors", "methods", methods = methods);
            (
                t!("console-person-reset-factors", "question", name = name),
                Some(t!("console-person-locked-out", name = name)),
                [vec![Some(methods), Some(t!("console-person-access-ends"))], ends].concat(),
            )
        }
        SignOutDevice => {
            let device = context.person.devices.iter().find(|device| device.handle.to_string() == item)?;
            let title = t!("console-person-sign-out", "question", name = name, device = device_heading(device));
            let applications = (!device.applications.is_empty())
                .then(|| t!("console-person-sign-out", "applications", names = list(device.applications.clone())));
            (title, None, vec![Some(t!("console-person-sign-out", "text", network = &device.network)), applications])
        }
        EndSessions => (
            t!("console-person-end-sessions", "question", name = name),
            own,
            [vec![Some(t!("console-person-end-sessions", "text"))], ends].concat(),
        ),
        RevokeInvitation => (
            t!("console-person-revoke-invitation", "question", name = name),
            None,
            [vec![Some(t!("console-person-revoke-invitation", "text"))], ends].concat(),
        ),
        RevokeRole => (
            t!("console-person-revoke-role", "question", name = name),
            own,
            [vec![Some(t!("console-person-revoke-role", "text"))], ends].concat(),
        ),
        Disable => {
            let access = match account.state {
                LifecycleState::Invited => t!("console-person-disable", "invited"),
                LifecycleState::Disabled => t!("console-person-disable", "directory"),
                LifecycleState::Active => t!("console-person-disable", "text"),
            };
            let kept = Some(t!("console-person-disable", "kept"));
            let consequences = [vec![Some(access)], ends, vec![kept]].concat();
            (t!("console-person-disable", "question", name = name), own, consequences)
        }
        Enable => {
            let text = match account.last_used_at {
                _ if account.has_left_directory() => t!("console-person-enable", "directory"),
                Some(_) => t!("console-person-enable", "text"),
                None => t!("console-person-enable", "invited"),
            };
            let role = account.role.map(|_| t!("console-person-enable", "role"));
            (t!("console-person-enable", "question", name = name), role, vec![Some(text)])
        }
        Delete => (
            t!("console-person-delete", "question", name = name),
            Some(t!("console-person-delete", "warning")),
            [vec![own, Some(t!("console-person-delete", "text"))], ends].concat(),
        ),
        _ => return None,
    };

    Some(Question { title, warning, consequences })
}

/// Returns the success message to show after `action`. `account` is the account as it was before the action.
pub fn report(action: AccountAction, account: &AccountView, item: &str) -> String {
    let name = account.name();
    let address = account.address.address.as_str();
    let method = describe_item(account, item).unwrap_or_default();

    match action {
        Unlock => t!("console-person-unlock", "done", name = name),
        Remind | RemindPasskey => t!("console-person-remind", "done", address = address),
        OpenEnrolment => t!("console-person-open-enrolment", "done", name = name),
        SendInvitation | InviteAgain => invitation_result(address),
        ResendInvitation => format!("{} {}", invitation_result(address), t!("console-person-resend", "done")),
        RevokeInvitation => t!("console-person-revoke-invitation", "done", name = name),
        RemoveFactor => t!("console-person-remove-factor", "done", name = name, method = method),
        ResetFactors => t!("console-person-reset-factors", "done", name = name),
        SignOutDevice => t!("console-person-sign-out", "done", name = name),
        EndSessions => t!("console-person-end-sessions", "done", name = name),
        RevokeRole => t!("console-person-revoke-role", "done", name = name),
        Disable => t!("console-person-disable", "done", name = name),
        Enable if account.has_left_directory() => {
            t!("console-person-enable", "done-still-disabled", name = name)
        }
        Enable => t!("console-person-enable", "done", name = name),
        ConfirmAddress => t!("console-person-set-address", "done", name = name, address = item),
        Unlink => t!("console-person-unlink", "done", name = name),
        Delete => t!("console-person-delete", "done", name = name),
        _ => t!("admin-done"),
    }
}

/// Names the factor or the device that has this id.
fn describe_item(account: &AccountView, id: &str) -> Option<String> {
    let factor = account.factors.iter().find(|factor| factor.id == id);
    let device = account.devices.iter().find(|device| device.id == id);
    factor.map(factor_name).or_else(|| device.map(|device| format!("{}, {}", device.browser, device.network)))
}

/// What the pages say about an action on several people.
#[derive(Default)]
pub struct BulkTexts {
    /// The title of the confirmation.
    pub question: String,
    pub consequence: String,
    /// The result for all of the people together.
    pub summary: String,
    /// The result in the row of a single person.
    pub result: String,
}

/// Returns the texts for applying `action` to `count` people. `group` is the group that they join or leave, and is
/// empty if the admin has not chosen it yet.
pub fn bulk_texts(action: AccountAction, group: &str, count: usize) -> BulkTexts {
    let invitation_days = INVITATION_LIFETIME.as_secs() / 86_400;
    let invited = || {
        let (summary, result) = if holds_emails() {
            (t!("console-invitations-held"), t!("console-bulk-resend", "held"))
        } else {
            (t!("console-bulk-resend", "summary", count = count), t!("console-bulk-resend", "result"))
        };
        BulkTexts { summary, result, ..BulkTexts::default() }
    };

    match action {
        AddGroup => BulkTexts {
            question: match group {
                "" => t!("console-bulk-add-group", "question-any", count = count),
                _ => t!("console-bulk-add-group", "question", count = count, group = group),
            },
            consequence: t!("console-bulk-add-group", "text"),
            summary: t!("console-bulk-add-group", "summary", count = count, group = group),
            result: t!("console-bulk-add-group", "result"),
        },
        RemoveGroup => BulkTexts {
            question: match group {
                "" => t!("console-bulk-remove-group", "question-any", count = count),
                _ => t!("console-bulk-remove-group", "question", count = count, group = group),
            },
            consequence: t!("console-bulk-remove-group", "text"),
            summary: t!("console-bulk-remove-group", "summary", count = count, group = group),
            result: t!("console-bulk-remove-group", "result"),
        },
        SendInvitation => BulkTexts {
            question: t!("console-bulk-send", "question", count = count),
            consequence: t!("console-bulk-send", "text", days = invitation_days),
            ..invited()
        },
        ResendInvitation => BulkTexts {
            question: t!("console-bulk-resend", "question", count = count),
            consequence: t!("console-bulk-resend", "text", days = invitation_days),
            ..invited()
        },
        RevokeInvitation => BulkTexts {
            question: t!("console-bulk-revoke", "question", count = count),
            consequence: t!("console-bulk-revoke", "text"),
            summary: t!("console-bulk-revoke", "summary", count = count),
            result: t!("console-bulk-revoke", "result"),
        },
        Remind => BulkTexts {
            question: t!("console-bulk-remind", "question", count = count),
            consequence: t!("console-bulk-remind", "text"),
            summary: t!("console-bulk-remind", "summary", count = count),
            result: t!("console-bulk-remind", "result"),
        },
        Disable => BulkTexts {
            question: t!("console-bulk-disable", "question", count = count),
            consequence: t!("console-bulk-disable", "text"),
            summary: t!("console-bulk-disable", "summary", count = count),
            result: t!("console-bulk-disable", "result"),
        },
        OpenEnrolment => BulkTexts {
            question: t!("console-open-enrolment", "question", count = count),
            consequence: t!("console-open-enrolment", "text", days = EnrolmentWindow::DAYS),
            summary: t!("console-open-enrolment", "summary", count = count),
            result: t!("console-open-enrolment", "result"),
        },
        _ => BulkTexts::default(),
    }
}

pub fn skip_reason(skip: &Skip) -> String {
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
        Skip::Interrupted => t!("console-bulk-skipped", "interrupted"),
        Skip::NotReached => t!("console-bulk-skipped", "not-reached"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bulk_action_has_its_texts() {
        for action in AccountAction::BULK {
            assert!(!bulk_texts(action, "staff", 2).question.is_empty(), "{action:?}");
        }
    }
}
