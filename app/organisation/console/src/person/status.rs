//! The banner at the top of a person's page, which says whether they can sign in, and if not, why.

use itertools::Itertools;
use postern_admin::{AccountAction, DisabledBy, Reason, SignInMethod};
use postern_applications::LinkStatus;
use postern_core::model::{FAILURES_FOR_LOCKOUT, SendLimit};
use postern_core::rules::limits;
use postern_identity::i18n::time;

use super::context::{PersonContext, factor_name, is_key};
use super::key::offers_approval;
use super::{change, end_date};
use crate::end_date::last_moment;
use crate::prelude::*;

pub fn banner(context: &PersonContext) -> AnyView {
    let name = context.name();
    let findings = &context.person.sign_in;

    let mut reasons: Vec<_> = findings.reasons.iter().collect();
    reasons.sort_by_key(|reason| !is_obstacle(reason));
    let mut items: Vec<_> = reasons.into_iter().map(|reason| describe(reason, context)).collect();
    items.dedup();
    let locked = &context.account().locked_applications;
    items.extend(
        locked.iter().map(|name| t!("console-reason-application-locked", name = name, count = FAILURES_FOR_LOCKOUT)),
    );

    let (tone, headline, text) = match findings.methods.first() {
        None => (Tone::Negative, t!("console-person-cannot-sign-in", name = name), None),
        Some(_) if findings.reasons.iter().any(is_obstacle) => {
            let methods: Vec<_> = findings.methods.iter().copied().map(method_name).collect();
            items.push(t!("console-person-may-have-trouble", "works", methods = methods.join(", ")));
            (Tone::Warning, t!("console-person-may-have-trouble", name = name), None)
        }
        Some(best) => {
            let (tone, text) = describe_method(*best, context);
            let is_limited =
                !locked.is_empty() || context.has_reason(|reason| !matches!(reason, Reason::Invited { .. }));
            (if is_limited { Tone::Warning } else { tone }, t!("console-person-can-sign-in", name = name), text)
        }
    };

    let text = text.or_else(|| if items.len() == 1 { items.pop() } else { None });
    items.extend(context.departure.describe_shared_accounts(1));
    let action = remedy(context).into_any();

    view! {
        <div class="sign-in-status">
            <Banner tone action><p><strong>{headline}</strong>" "{text}</p><Bullets items /></Banner>
        </div>
    }
    .into_any()
}

/// Returns whether `reason` can actually stop the person from signing in. Other reasons are only information, such as a
/// pending invitation.
const fn is_obstacle(reason: &Reason) -> bool {
    !matches!(
        reason,
        Reason::Invited { .. }
            | Reason::RecoveryLinkIssued { .. }
            | Reason::ApplicationWaits { .. }
            | Reason::LongerCodes
            | Reason::SecondFactorNeeded
            | Reason::NoRecoveryCodeLeft
            | Reason::ApprovedKeyNeeded
            | Reason::FirstKeyNeedsApproval
            | Reason::ConsolePasskeyNeeded
            | Reason::AddressNotVerified
    )
}

fn describe_method(best: SignInMethod, context: &PersonContext) -> (Tone, Option<String>) {
    let (tone, text) = match best {
        SignInMethod::Invitation => return (Tone::Neutral, None),
        SignInMethod::Passkey => (Tone::Positive, t!("console-person-can-sign-in", "passkey")),
        SignInMethod::SecondFactor if context.has_key() => (Tone::Positive, t!("console-person-can-sign-in", "key")),
        SignInMethod::SecondFactor => (Tone::Positive, t!("console-person-can-sign-in", "second-factor")),
        SignInMethod::EmailCode => (Tone::Warning, t!("console-person-can-sign-in", "email")),
        SignInMethod::RecoveryCode => (Tone::Warning, t!("console-person-can-sign-in", "recovery-code")),
        SignInMethod::RecoveryLink => (Tone::Warning, t!("console-person-can-sign-in", "recovery-link")),
    };
    (tone, Some(text))
}

fn method_name(method: SignInMethod) -> String {
    match method {
        SignInMethod::Passkey => t!("console-person-method"),
        SignInMethod::SecondFactor => t!("console-person-method", "second-factor"),
        SignInMethod::RecoveryCode => t!("console-person-method", "recovery-code"),
        SignInMethod::EmailCode => t!("console-person-method", "email"),
        SignInMethod::RecoveryLink => t!("console-person-method", "recovery-link"),
        SignInMethod::Invitation => t!("console-person-method", "invitation"),
    }
}

/// Renders a button or link for the action that is most likely to help the person sign in, such as unlocking. Actions
/// that the page's header already offers are not repeated.
fn remedy(context: &PersonContext) -> Option<AnyView> {
    let is_mail_down = context.has_reason(|reason| matches!(reason, Reason::MailServerDown { .. }));
    let is_rejected = context.has_reason(|reason| matches!(reason, Reason::EmailRejected { .. }));
    let new_address = || quiet_link(t!("console-person-set-address"), context.url(paths::PERSON_DETAILS));
    let approval = || quiet_link(t!("console-person-approve-key"), context.url(paths::PERSON_KEY));
    let has_ended = context.has_reason(|reason| matches!(reason, Reason::Ended { .. }));
    let new_end_date = || quiet_link(end_date::title(context), context.url(paths::PERSON_END_DATE));

    change::button(AccountAction::Unlock, context, Kind::Quiet)
        .or_else(|| (has_ended && end_date::may_extend(context)).then(new_end_date))
        .or_else(|| is_mail_down.then(|| quiet_link(t!("console-check-mail-server"), paths::SETTINGS.to_string())))
        .or_else(|| (is_rejected && context.may(ManageAccounts)).then(new_address))
        .or_else(|| offers_approval(context).then(approval))
        .or_else(|| change::button(AccountAction::Remind, context, Kind::Quiet))
        .or_else(|| change::button(AccountAction::RemindPasskey, context, Kind::Quiet))
}

fn describe(reason: &Reason, context: &PersonContext) -> String {
    let at = |until: &Rfc3339| time::full(until.time());
    let names = |kind: &str| {
        let factors = context.account().factors.iter().filter(|factor| factor.kind == kind && !factor.suspended);
        factors.map(factor_name).join(", ")
    };

    match reason {
        Reason::Disabled if context.is_disabled_by(DisabledBy::Directory) => t!("console-reason-disabled", "admin"),
        Reason::Disabled => t!("console-reason-disabled"),
        Reason::DisabledByDirectory if context.link().is_some_and(|link| link.status == LinkStatus::Missing) => {
            t!("console-reason-disabled", "entry-missing")
        }
        Reason::DisabledByDirectory => t!("console-reason-disabled", "entry-disabled"),
        Reason::Ended { at } => {
            let day = last_moment(Some(*at)).map_or_default(time::day);
            t!("console-end-date", "passed", day = day)
        }
        Reason::AwaitsEnabling => t!("console-reason-disabled", "entry-back"),
        Reason::NoAccount | Reason::SignUpClosed | Reason::AddressReserved | Reason::MailboxDisabled => {
            t!("admin-refusal-no-account")
        }
        Reason::Invited { until } => t!("console-reason-invited", time = at(until)),
        Reason::InvitationNotSent => t!("console-reason-invitation-not-sent"),
        Reason::InvitationExpired => t!("console-reason-invitation-expired"),
        Reason::InvitationRevoked => t!("console-reason-invitation-revoked"),
        Reason::FactorWaits { factor, until } => t!("console-reason-waits", method = names(factor), time = at(until)),
        Reason::FactorBlocked { factor } => {
            t!("console-reason-locked", method = names(factor), count = limits::FACTOR.blocked_at)
        }
        Reason::ApplicationWaits { application, until } => {
            t!("console-reason-application-waits", name = application, time = at(until))
        }
        Reason::RecoveryLinkNeeded => t!("console-reason-recovery-link-needed"),
        Reason::RecoveryLinkIssued { until } => t!("console-reason-recovery-link-issued", time = at(until)),
        Reason::FactorsSuspended => t!("console-reason-suspended"),
        Reason::FactorUnsupported { name } => t!("console-reason-unsupported", method = name),
        Reason::FactorDamaged { name } => t!("console-reason-damaged", method = name),
        Reason::KeyForOtherHost { name, host } => t!("console-reason-other-host", method = name, host = host),
        Reason::KeyCloned => t!("console-reason-cloned"),
        Reason::ApprovedKeyNeeded
            if context.account().factors.iter().any(|it| it.needs_approval || (it.suspended && is_key(it))) =>
        {
            t!("console-reason-approved-key", "waiting")
        }
        Reason::ApprovedKeyNeeded => t!("console-reason-approved-key"),
        Reason::FirstKeyNeedsApproval => t!("console-reason-first-key"),
        Reason::EnrolmentMissed => t!("console-reason-enrolment-missed"),
        Reason::ConsolePasskeyNeeded => t!("console-reason-console-passkey"),
        Reason::AddressNotVerified => t!("console-reason-address-not-verified"),
        Reason::SecondFactorNeeded => t!("console-reason-second-factor"),
        Reason::NoRecoveryCodeLeft => t!("console-reason-no-recovery-codes"),
        Reason::LongerCodes => t!("console-reason-longer-codes"),
        Reason::SendsUsedUp { limit, until } => match limit {
            SendLimit::Address => t!("console-reason-limit", time = at(until)),
            SendLimit::Portal => t!("console-reason-limit", "portal", time = at(until)),
            SendLimit::AddressAndDevice => t!("console-reason-limit", "browser", time = at(until)),
            SendLimit::Network | SendLimit::Site | SendLimit::AddressAndNetwork => {
                t!("console-reason-limit", "network", time = at(until))
            }
        },
        Reason::TooManySessions { until } => t!("console-reason-sessions", time = at(until)),
        Reason::MailServerDown { reply } => t!("console-reason-mail-down", reply = reply),
        Reason::EmailRejected { reply } => t!("console-reason-email-rejected", reply = reply),
        Reason::EmailDelayed { reply } => t!("console-reason-email-delayed", reply = reply),
        Reason::EmailExpired => t!("console-reason-email-expired"),
        Reason::StoreUnhealthy { problem } => t!("console-reason-store", problem = problem),
    }
}
