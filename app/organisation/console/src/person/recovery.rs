//! Helps somebody who has lost a device: removes the sign-in methods that were on it, and issues a recovery link.

use postern_admin::{AccountAction, Departure, FactorView, IssuedRecoveryLink};
use postern_core::rules::limits::RECOVERY_LINK_LIFETIME;
use postern_identity::people::LifecycleState;

use super::consequences::lost_vaults;
use super::context::{PersonContext, Subpage, factor_name};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::PERSON_RECOVERY;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<Recover>(PAGE))
}

pub fn is_offered(context: &PersonContext) -> bool {
    let person = &context.person;
    let is_mailbox_enough = !person.requires_second_factor && !person.has_missed_enrolment;
    let can_be_locked_out = person.account.state == LifecycleState::Active && !is_mailbox_enough;
    can_be_locked_out && context.may_take(AccountAction::RecoveryLink)
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let context = PersonContext::load_with_permission(&admin, frame, SupportAccounts).await?;
    if is_offered(&context) {
        return Ok(view(&context).into_reply());
    }
    // Recovery is not available, so go to the person's page. Pass the flash message on, because the form may just have
    // been refused for the same reason.
    Ok(Reply::flash(context.frame.flash.clone(), paths::PERSON).for_id(&context.account().id))
}

pub fn view(context: &PersonContext) -> Subpage {
    let name = context.name();
    let choice = |factor: &FactorView| {
        let label = factor_name(factor);
        let hint = context.factor_facts(factor);
        view! { <Checkbox field=field!(Recover.lost) value=factor.id.clone() label hint /> }
    };
    let choices: Vec<_> = context.account().factors.iter().map(choice).collect();
    let lost = (!choices.is_empty()).then(|| {
        view! {
            <fieldset class="checkbox-list">
                <legend>{t!("console-person-recovery", "lost")}</legend>
                {hint_line(t!("console-person-recovery", "lost-hint"))}
                {choices}
            </fieldset>
        }
    });

    let factors = &context.account().factors;
    let suspended = factors
        .iter()
        .any(|factor| factor.suspended)
        .then(|| view! { <p>{t!("console-person-recovery", "suspended")}</p> });
    let vaults = lost_vaults(factors);

    let fields = view! {
        {warning_banner(t!("console-person-recovery", "warning"))}
        <p>{t!("console-person-recovery", "text", name = name)}</p>
        {suspended}
        {lost}
        {vaults}
    };
    let form = context.form(Recover::PATH, t!("console-person-recovery"), fields);
    context.subpage(t!("console-person-recovery", "question", name = name), form)
}

#[server(prefix = "/forms", endpoint = "admin/person/recover", protocol = HtmlForm<Console>)]
async fn recover(id: Text, #[server(default)] lost: Vec<String>) -> UiResult {
    let console = Recover::state();
    let admin: Management = Recover::extract().await?;

    admin.require(SupportAccounts)?;
    // Load everything before issuing the link. The link is shown only once, so an error afterwards would lose it.
    let context = PersonContext {
        frame: Frame::load(&console, &admin, PAGE).await?,
        person: admin.diagnosis().person(&id.text(), None).await?,
        // This page does not show the person's groups.
        groups: Vec::new(),
        departure: Departure::default(),
    };
    let ids =
        lost.iter().filter(|id| !id.is_empty()).map(|id| parse(id, Field::Factor)).collect::<Result<Vec<_>, _>>()?;
    let link = admin.accounts().recover(&id.text(), &ids).await?;
    Ok(link_view(&context, &link, &lost).into_reply())
}

/// Shows a new recovery link and its temporary access code. `removed` has the IDs of the factors that were just
/// removed. `context` must have been loaded before that, so that it still has their names.
pub fn link_view(context: &PersonContext, link: &IssuedRecoveryLink, removed: &[String]) -> Subpage {
    let name = context.name();
    let removed: Vec<_> = removed.iter().filter_map(|id| context.factor(id)).map(factor_name).collect();
    let factors = &context.account().factors;
    let warning = (removed.is_empty() && !factors.is_empty()).then(|| {
        let methods: Vec<_> = factors.iter().map(factor_name).collect();
        let text = t!("console-person-recovery-link", "kept", methods = methods.join(", "));
        warning_banner(text)
    });
    let removed = (!removed.is_empty())
        .then(|| view! { <p>{t!("console-person-recovery-link", "removed", methods = removed.join(", "))}</p> });

    let panels = (code_panel(link), link_panel(link));
    let label = t!("console-back-to", name = name);
    let href = context.back();
    let content = view! {
        <p>{t!("console-person-recovery-link", "text", hours = RECOVERY_LINK_LIFETIME.as_secs() / 3600)}</p>
        {removed}
        {warning}
        <div class="recovery-options">{panels}</div>
        <div class="actions"><ButtonLink label href /></div>
    };
    context.subpage(t!("console-person-recovery-link", "title", name = name), content.into_any())
}

fn code_panel(link: &IssuedRecoveryLink) -> AnyView {
    let open = inline_code(&t!("console-person-access-code", "open", url = link.code_url()));
    let code = link.code.expose().clone();

    let email_step = if holds_emails() {
        t!("console-person-access-code", "held")
    } else {
        t!("console-person-access-code", "email")
    };

    view! {
        <Panel title=t!("console-person-access-code", "title") is_padded=true>
            <ol>
                <li>{open}</li>
                <li>{inline_code(&email_step)}</li>
                <li>{t!("console-person-access-code", "read")}</li>
            </ol>
            <div class="access-code">
                <CopyValue id="access-code" label=t!("console-person-access-code") value=code />
            </div>
        </Panel>
    }
    .into_any()
}

fn link_panel(link: &IssuedRecoveryLink) -> AnyView {
    let url = link.url.expose().clone();
    let qr_code = view! { <QrCode text=url.clone() label=t!("console-person-recovery-qr") /> }.into_any();

    view! {
        <Panel title=t!("console-person-recovery-qr", "title") is_padded=true>
            {qr_code}
            <CopyValue id="secret" label=t!("console-person-recovery-link") value=url />
        </Panel>
    }
    .into_any()
}
