//! The target of the link "This wasn't me" in emails: shows what happened, asks for confirmation, and shows the result.

use leptos::prelude::*;

use crate::account::RestoreRequirement;
use crate::holders::ReportEffects;
use crate::i18n::{Message, time};
use crate::pages::activity::AccountEvent;
use crate::pages::parts::{ButtonLink, Card, Door, Fact, FactorCardState, Facts, Heading, Kind, OneButton, Plain};
use crate::web::path::{Page, REPORT_CHANGE, RESTORE_ADDRESS};
use postern_core::model::Timestamp;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["local-time.js"];

#[derive(Clone, Debug)]
pub struct NotMeView {
    pub stage: Stage,
    pub ticket: String,
    /// Set if the link went to an address that was replaced.
    pub restore: Option<RestoreRequirement>,
    pub support: Option<String>,
}

#[derive(Clone, Debug)]
pub enum Stage {
    /// Asks for confirmation, because mail scanners follow links. `from` is the network of the event.
    Ask {
        what: AccountEvent,
        at: Timestamp,
        from: String,
        effects: ReportEffects,
    },
    Done(ReportEffects),
    /// The change was reported already.
    Used,
    /// The link has expired or is invalid.
    Expired,
}

pub fn not_me(page: NotMeView) -> impl IntoView {
    let NotMeView { stage, ticket, restore, support } = page;
    let restore = restore.map(|requirement| restore_card(requirement, ticket.clone()));
    let content = match stage {
        Stage::Ask { what, at, from, effects } => ask(&what, at, from, &effects, ticket, restore),
        Stage::Done(effects) => done(&effects, restore, support.as_deref()),
        Stage::Used => over(message!("report-used"), t!("report-used", "next"), restore, support.as_deref()),
        Stage::Expired => over(message!("report-expired"), t!("report-expired", "next"), None, support.as_deref()),
    };
    view! { <Plain class="not-me">{content}</Plain> }
}

fn restore_card(requirement: RestoreRequirement, ticket: String) -> AnyView {
    let content = if requirement == RestoreRequirement::Operator {
        view! { <p>{t!("recovery-restore-needs-operator")}</p> }.into_any()
    } else {
        view! {
            <p>{t!("recovery-restore-text")}</p>
            {(requirement == RestoreRequirement::OlderFactor).then(|| view! { <p>{t!("recovery-restore-needs-factor")}</p> })}
            <OneButton once=true action=RESTORE_ADDRESS label=t!("recovery-restore") hidden=vec![("ticket", ticket)] />
        }
        .into_any()
    };
    view! { <Card><h2>{t!("recovery-restore-title")}</h2>{content}</Card> }.into_any()
}

fn ask(
    what: &AccountEvent,
    at: Timestamp,
    from: String,
    effects: &ReportEffects,
    ticket: String,
    restore: Option<AnyView>,
) -> AnyView {
    let what = what.describe();
    let consequences = std::iter::once(t!("report-ends-sessions"))
        .chain((effects.app_passwords > 0).then(|| t!("report-removes-app-passwords")))
        .chain(effects.suspended.iter().map(|name| t!("report-will-suspend", name = name)))
        .chain(effects.needs_recovery.then(|| t!("report-will-need-recovery")));
    let consequences = consequences.map(|consequence| view! { <li>{consequence}</li> }).collect_view();
    view! {
        <Heading title=t!("report-heading") lede=t!("report-intro") />
        {restore}
        <Card>
            <Facts>
                <Fact name=t!("report-what")><strong>{what}</strong></Fact>
                <Fact name=t!("report-at")>
                    <time datetime=at.rfc3339() data-local="">{time::day_and_time(at)}</time>
                </Fact>
                <Fact name=t!("report-from")>{from}</Fact>
            </Facts>
            <div class="aside">
                <p>{t!("report-consequence")}</p>
                <ul class="points">
                    {consequences}
                </ul>
                <OneButton once=true action=REPORT_CHANGE label=t!("report-not-me") kind=Kind::Danger hidden=vec![("ticket", ticket)] />
            </div>
        </Card>
    }
    .into_any()
}

fn done(effects: &ReportEffects, restore: Option<AnyView>, support: Option<&str>) -> AnyView {
    let done = effects.summary();
    let steps = effects.next_steps(support);
    let can_sign_in = !effects.needs_recovery && restore.is_none();
    let done = done.into_iter().map(|done| view! { <li>{done}</li> }).collect_view();
    let steps = steps.into_iter().map(|step| view! { <li>{step}</li> }).collect_view();
    view! {
        <Heading title=t!("report-done-heading") lede=t!("report-done-intro") />
        {restore}
        <Card>
            <h2>{t!("report-done-title")}</h2>
            <ul class="points">{done}</ul>
            <h2>{t!("report-next-title")}</h2>
            <ol class="steps">{steps}</ol>
            {can_sign_in.then(|| view! { <p><ButtonLink label=t!("report-sign-in") href=Page::SignIn.path() /></p> })}
        </Card>
    }
    .into_any()
}

fn over(reason: Message, next: String, restore: Option<AnyView>, support: Option<&str>) -> AnyView {
    let support = support.map(|contact| view! { <p class="quiet">{t!("error-support", contact = contact)}</p> });
    let next = restore.unwrap_or_else(|| {
        view! {
            <p>{next}</p>
            <p><ButtonLink label=t!("report-sign-in") href=Page::SignIn.path() /></p>
        }
        .into_any()
    });
    view! {
        <Door state=FactorCardState::Closed />
        <Heading title=reason.title lede=reason.text />
        {next}
        {support}
    }
    .into_any()
}
