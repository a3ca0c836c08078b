//! The page that asks before a change to a person, and says what it would do to them.

use postern_admin::{
    AccountRefusal, Administration, ApiKeyView, DisabledBy, FactorView, RequestRefusal, Result, parse,
};
use postern_core::model::EnrolmentWindow;
use postern_directory::LinkStatus;
use postern_identity::people::LifecycleState;
use postern_web::ui::prelude::*;

use super::action::{ChangePerson, PersonAction};
use super::context::{PersonContext, Subpage, factor_name, is_key, is_recovery_codes};
use super::directory::with_punycode;
use crate::api_keys::stopping_services;
use crate::components::{Banner, Bullets, Confirmation, Panel, names_in_sentence};
use crate::{Frame, load, paths};

const PAGE: Page = paths::PERSON_CONFIRM;

/// How many applications a sentence names.
const MAX_NAMED: usize = 10;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_page))
}

async fn load_page(admin: Administration, frame: Frame) -> Result<Reply> {
    let action = query("action").as_deref().and_then(PersonAction::parse);
    let action = action.ok_or_else(|| RequestRefusal::invalid("action"))?;
    let context = PersonContext::load_to_change(&admin, frame, action.permission()).await?;
    let keys = if matches!(action, PersonAction::Disable | PersonAction::Delete) {
        let id = parse(&context.account().id, "id")?;
        admin.api_keys().depending_on(&[id]).await?
    } else {
        Vec::new()
    };

    Ok(match view(&context, action, &query("item").unwrap_or_default(), &keys) {
        Some(subpage) => subpage.into_reply(),
        None => Reply::redirect_to(&context.back()),
    })
}

struct Question {
    title: String,
    /// What must not be overlooked.
    warning: Option<String>,
    consequences: Vec<Option<String>>,
}

/// Returns `None` if there is nothing to ask, for example because the factor is gone already. `keys` would stop working.
pub fn view(context: &PersonContext, action: PersonAction, item: &str, keys: &[ApiKeyView]) -> Option<Subpage> {
    if action == PersonAction::Delete && context.link().is_some_and(|link| link.status == LinkStatus::Enabled) {
        return Some(deletion_obstacle(context));
    }
    let Question { title, warning, consequences } =
        question(context, action, item).filter(|_| action.is_offered(context))?;
    let warning = warning.map(|text| view! { <Banner tone=Tone::Warning>{text}</Banner> });
    let items = consequences.into_iter().flatten().collect();
    let services = stopping_services(&context.frame, keys);
    let hidden = action.fields(context, item);
    let label = action.label();
    let kind = if action.is_destructive() { Kind::Danger } else { Kind::Filled };
    let cancel = context.back();
    let content = view! {
        <Confirmation action=ChangePerson::PATH hidden label kind cancel>
            {warning}
            <Bullets items />
            {services}
        </Confirmation>
    };
    Some(context.subpage(title, content.into_any()))
}

fn deletion_obstacle(context: &PersonContext) -> Subpage {
    let disable = PersonAction::Disable.link(context);
    let disable = disable.map(|link| view! { <ButtonLink label=link.label href=link.href kind=Kind::Danger /> });
    let href = context.back();
    let content = view! {
        <Panel is_narrow=true is_padded=true>
            <Banner tone=Tone::Warning>{AccountRefusal::StillInDirectory.message()}</Banner>
            <div class="actions">{disable}<ButtonLink label=t!("console-cancel") href kind=Kind::Outlined /></div>
        </Panel>
    };
    context.subpage(t!("console-person-delete", "impossible", name = context.name()), content.into_any())
}

fn question(context: &PersonContext, action: PersonAction, item: &str) -> Option<Question> {
    let name = context.name();
    let account = context.account();
    let own = context.person.is_operator.then(|| t!("console-person-own-account"));
    let tokens = account.admin_tokens.len();
    let tokens = (tokens > 0).then(|| t!("console-person-loses-api-tokens", count = tokens));
    let issued = account.role.map(|_| t!("console-person-loses-issued"));

    let (title, warning, consequences) = match action {
        PersonAction::RemoveFactor => return Some(factor_removal(context, context.factor(item)?)),
        PersonAction::ConfirmAddress => return address_confirmation(context, item),
        PersonAction::Unlink => return Some(unlinking(context)),
        PersonAction::OpenEnrolment => (
            t!("console-person-open-enrolment", "question", name = name),
            None,
            vec![Some(t!("console-open-enrolment", "text", days = EnrolmentWindow::DAYS))],
        ),
        PersonAction::ResetFactors => (
            t!("console-person-reset-factors", "question", name = name),
            Some(t!("console-person-locked-out", name = name)),
            vec![
                Some(t!(
                    "console-person-reset-factors",
                    "methods",
                    methods = list(account.factors.iter().map(factor_name))
                )),
                Some(t!("console-person-access-ends")),
                tokens,
            ],
        ),
        PersonAction::SignOutDevice => {
            let device = context.person.devices.iter().find(|device| device.handle.to_string() == item)?;
            let title = t!("console-person-sign-out", "question", name = name, device = device.heading());
            let applications = (!device.applications.is_empty())
                .then(|| t!("console-person-sign-out", "applications", names = list(device.applications.clone())));
            (title, None, vec![Some(t!("console-person-sign-out", "text", network = &device.network)), applications])
        }
        PersonAction::EndSessions => (
            t!("console-person-end-sessions", "question", name = name),
            own,
            vec![Some(t!("console-person-end-sessions", "text")), tokens],
        ),
        PersonAction::RevokeInvitation => (
            t!("console-person-revoke-invitation", "question", name = name),
            None,
            vec![Some(t!("console-person-revoke-invitation", "text")), lost_groups(context)],
        ),
        PersonAction::RevokeRole => (
            t!("console-person-revoke-role", "question", name = name),
            own,
            vec![Some(t!("console-person-revoke-role", "text")), tokens, issued],
        ),
        PersonAction::Disable => {
            let access = match account.state {
                LifecycleState::Invited => t!("console-person-disable", "invited"),
                LifecycleState::Disabled => t!("console-person-disable", "directory"),
                LifecycleState::Active => t!("console-person-disable", "text"),
            };
            let kept = Some(t!("console-person-disable", "kept"));
            let consequences =
                vec![Some(access), lost_applications(context), open_sessions(context), tokens, issued, kept];
            (t!("console-person-disable", "question", name = name), own, consequences)
        }
        PersonAction::Enable => {
            let text = match account.last_used_at {
                _ if account.has_left_directory() => t!("console-person-enable", "directory"),
                Some(_) => t!("console-person-enable", "text"),
                None => t!("console-person-enable", "invited"),
            };
            let role = account.role.map(|_| t!("console-person-enable", "role"));
            (t!("console-person-enable", "question", name = name), role, vec![Some(text)])
        }
        PersonAction::Delete => (
            t!("console-person-delete", "question", name = name),
            Some(t!("console-person-delete", "warning")),
            vec![
                own,
                Some(t!("console-person-delete", "text")),
                lost_applications(context),
                open_sessions(context),
                issued,
            ],
        ),
        PersonAction::Unblock
        | PersonAction::RemindOfFactor
        | PersonAction::RemindOfPasskey
        | PersonAction::SendInvitation
        | PersonAction::ResendInvitation
        | PersonAction::InviteAgain => return None,
    };
    Some(Question { title, warning, consequences })
}

/// Returns `None` unless `address`, which the form posts, is the one that the directory proposes.
fn address_confirmation(context: &PersonContext, address: &str) -> Option<Question> {
    let proposed = with_punycode(context.proposed_address().filter(|proposed| proposed.address == address)?);
    let name = context.name();
    let access = if context.person.requires_second_factor {
        t!("console-person-proposal", "second-factor")
    } else {
        t!("console-person-proposal", "no-second-factor", name = name)
    };
    let effect = match context.account().state {
        LifecycleState::Invited => t!("console-person-set-address", "invited"),
        _ => t!("console-person-set-address", "hint", name = name),
    };
    let new_address = t!("console-person-proposal", "new-address", address = proposed);
    Some(Question {
        title: t!("console-person-proposal", "question", name = name),
        warning: Some(t!("console-person-proposal", "warning")),
        consequences: vec![Some(new_address), Some(access), Some(effect)],
    })
}

fn unlinking(context: &PersonContext) -> Question {
    let is_disabled = context.is_disabled_by(DisabledBy::Directory);
    let has_entry = context.link().is_some_and(|link| link.status != LinkStatus::Missing);
    Question {
        title: t!("console-person-unlink", "question", name = context.name()),
        warning: (!is_disabled).then(|| t!("console-person-unlink", "warning")),
        consequences: vec![
            Some(t!("console-person-unlink", "text")),
            is_disabled.then(|| t!("console-person-unlink", "disabled")),
            has_entry.then(|| t!("console-person-unlink", "entry")),
        ],
    }
}

fn factor_removal(context: &PersonContext, factor: &FactorView) -> Question {
    let name = context.name();
    let others: Vec<_> = context.second_factors().filter(|other| other.id != factor.id).collect();
    let has_codes =
        |codes: &FactorView| codes.id != factor.id && !codes.suspended && codes.left.is_some_and(|left| left > 0);
    let keeps_codes = context.account().factors.iter().any(has_codes);
    let warning = if factor.suspended || !others.is_empty() {
        None
    } else if is_recovery_codes(factor) {
        Some(t!("console-person-locked-out", name = name))
    } else if keeps_codes {
        Some(t!("console-person-only-factor", "with-codes", name = name))
    } else {
        Some(t!("console-person-only-factor", name = name))
    };

    let is_last = |has_property: fn(&FactorView) -> bool| {
        !factor.suspended && has_property(factor) && !others.iter().any(|other| has_property(other))
    };
    let kept = (!others.is_empty()).then(|| list(others.iter().map(|other| other.name.clone())));
    let consequences = vec![
        kept.map(|methods| t!("console-person-remove-factor", "kept", methods = methods)),
        is_last(|key| is_key(key) && !key.needs_approval).then(|| t!("console-person-remove-factor", "last-key")),
        is_last(|key| key.confirmed_for_role).then(|| t!("console-person-remove-factor", "role")),
        Some(t!("console-person-remove-factor", "text")),
    ];

    let title = t!("console-person-remove-factor", "question", name = name, method = factor_name(factor));
    Question { title, warning, consequences }
}

fn lost_applications(context: &PersonContext) -> Option<String> {
    let allowed = context.person.applications.iter().filter(|it| it.admitted_as.is_some() && it.verdict.is_allowed());
    let names: Vec<_> = allowed.map(|application| application.name.clone()).collect();
    (!names.is_empty()).then(|| t!("console-person-loses-applications", names = list(names)))
}

fn open_sessions(context: &PersonContext) -> Option<String> {
    let names = &context.person.applications_without_logout;
    (!names.is_empty()).then(|| t!("console-person-stays-signed-in", names = names_in_sentence(names, names.len())))
}

fn lost_groups(context: &PersonContext) -> Option<String> {
    let groups: Vec<_> = context.account().operator_groups().map(ToString::to_string).collect();
    (!groups.is_empty()).then(|| t!("console-person-loses-groups", names = list(groups)))
}

fn list(names: impl IntoIterator<Item = String>) -> String {
    let names: Vec<_> = names.into_iter().collect();
    names_in_sentence(&names[..names.len().min(MAX_NAMED)], names.len())
}
