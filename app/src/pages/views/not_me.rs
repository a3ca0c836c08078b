//! The target of the link "This wasn't me" in emails: shows what happened, asks for confirmation, and shows the result.

use leptos::prelude::*;

use crate::account::RestoreRequirement;
use crate::holders::ReportEffects;
use crate::pages::parts::{ButtonLink, Card, Door, Fact, FactorCardState, Facts, Heading, Kind, OneButton, Plain};
use crate::web::path::{Page, REPORT_CHANGE, RESTORE_ADDRESS};
use crate::words::activity::AccountEvent;
use crate::words::not_me::{self, DeadLink, words};
use crate::words::{message, recovery, when};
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
        Stage::Used => over(&words().used, restore, support.as_deref()),
        Stage::Expired => over(&words().expired, None, support.as_deref()),
    };
    view! { <Plain class="not-me">{content}</Plain> }
}

fn restore_card(requirement: RestoreRequirement, ticket: String) -> AnyView {
    let words = recovery::words();
    let content = if requirement == RestoreRequirement::Operator {
        view! { <p>{words.restore_needs_operator}</p> }.into_any()
    } else {
        view! {
            <p>{words.restore_text}</p>
            {(requirement == RestoreRequirement::OlderFactor).then(|| view! { <p>{words.restore_needs_factor}</p> })}
            <OneButton once=true action=RESTORE_ADDRESS label=words.restore hidden=vec![("ticket", ticket)] />
        }
        .into_any()
    };
    view! { <Card><h2>{words.restore_title}</h2>{content}</Card> }.into_any()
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
    let consequences = std::iter::once(words().ends_sessions.to_owned())
        .chain((effects.app_passwords > 0).then(|| words().removes_app_passwords.to_owned()))
        .chain(effects.suspended.iter().map(|name| (words().will_suspend)(name)))
        .chain(effects.needs_recovery.then(|| words().will_need_recovery.to_owned()));
    let consequences = consequences.map(|consequence| view! { <li>{consequence}</li> }).collect_view();
    view! {
        <Heading title=words().heading lede=words().lede />
        {restore}
        <Card>
            <Facts>
                <Fact name=words().what><strong>{what}</strong></Fact>
                <Fact name=words().at>
                    <time datetime=at.rfc3339() data-local="">{when::day_and_time(at)}</time>
                </Fact>
                <Fact name=words().from>{from}</Fact>
            </Facts>
            <div class="aside">
                <p>{words().consequence}</p>
                <ul class="points">
                    {consequences}
                </ul>
                <OneButton once=true action=REPORT_CHANGE label=words().not_me kind=Kind::Danger hidden=vec![("ticket", ticket)] />
            </div>
        </Card>
    }
    .into_any()
}

fn done(effects: &ReportEffects, restore: Option<AnyView>, support: Option<&str>) -> AnyView {
    let done = not_me::done(effects.sessions_ended, &effects.suspended, effects.app_passwords);
    let steps = not_me::steps(effects.needs_recovery, support);
    let can_sign_in = !effects.needs_recovery && restore.is_none();
    let done = done.into_iter().map(|done| view! { <li>{done}</li> }).collect_view();
    let steps = steps.into_iter().map(|step| view! { <li>{step}</li> }).collect_view();
    view! {
        <Heading title=words().done_heading lede=words().done_lede />
        {restore}
        <Card>
            <h2>{words().done_title}</h2>
            <ul class="points">{done}</ul>
            <h2>{words().next_title}</h2>
            <ol class="steps">{steps}</ol>
            {can_sign_in.then(|| view! { <p><ButtonLink label=words().sign_in href=Page::SignIn.path() /></p> })}
        </Card>
    }
    .into_any()
}

fn over(link: &DeadLink, restore: Option<AnyView>, support: Option<&str>) -> AnyView {
    let support = support.map(|contact| view! { <p class="quiet">{message::support(contact)}</p> });
    let next = restore.unwrap_or_else(|| {
        view! {
            <p>{link.next}</p>
            <p><ButtonLink label=words().sign_in href=Page::SignIn.path() /></p>
        }
        .into_any()
    });
    view! {
        <Door state=FactorCardState::Closed />
        <Heading title=link.heading lede=link.reason />
        {next}
        {support}
    }
    .into_any()
}
