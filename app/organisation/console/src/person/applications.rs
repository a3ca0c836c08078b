//! The applications that a person can and cannot open, each with the reason.

use postern_applications::{AccessVerdict, ApplicationAccess};
use postern_identity::i18n::time;

use super::context::PersonContext;
use crate::prelude::*;

/// How many applications the overview lists.
const MAX_IN_OVERVIEW: usize = 3;

/// A URL for which the admin has checked the person's access. `verdict` is `None` if the URL is malformed.
#[derive(Default)]
pub struct CheckedUrl {
    pub url: String,
    pub verdict: Option<AccessVerdict>,
}

pub fn panel(context: &PersonContext) -> AnyView {
    let title = t!("console-applications");
    let mut applications: Vec<_> = context.person.applications.iter().collect();
    if applications.is_empty() {
        return view! { <Panel title>{empty_line(t!("console-person-applications", "none"))}</Panel> }.into_any();
    }
    applications.sort_by_key(|application| rank(application));
    applications.truncate(MAX_IN_OVERVIEW);
    let href = context.tab_url("applications");
    let check = quiet_link(t!("console-person-check-url"), format!("{href}#url"));
    let actions = (check, section_link(t!("console-show-all"), &title, href)).into_any();
    let note = count(context);
    let table = table(context, applications);
    view! { <Panel title note actions>{table}</Panel> }.into_any()
}

/// Returns an application's sort rank in the person's list. Rank 0 needs attention: the application admits the person,
/// but they cannot open it now or will soon need a higher level. Rank 1 is an application that they can open, and rank
/// 2 is one that does not admit them.
fn rank(application: &ApplicationAccess) -> u8 {
    match &application.verdict {
        verdict if !verdict.is_entitled() => 2,
        verdict if verdict.is_allowed() && application.upcoming_level.is_none() => 1,
        _ => 0,
    }
}

pub fn tab(context: &PersonContext, checked: CheckedUrl) -> AnyView {
    if context.person.applications.is_empty() {
        return empty_state(IconName::Grid, t!("console-person-applications", "none"));
    }
    let note = count(context);
    let table = table(context, context.person.applications.iter().collect());
    (url_check(context, checked), view! { <Panel title=t!("console-applications") note>{table}</Panel> }).into_any()
}

fn count(context: &PersonContext) -> AnyView {
    let applications = &context.person.applications;
    let allowed = applications.iter().filter(|it| it.verdict.is_allowed()).count();
    t!("console-person-applications", allowed = allowed, total = applications.len()).into_any()
}

fn url_check(context: &PersonContext, CheckedUrl { url, verdict }: CheckedUrl) -> AnyView {
    let mut fields = context.id_field();
    fields.push(("tab".into(), "applications".to_owned()));

    let result = verdict.map(|verdict| {
        let tone = if verdict.is_allowed() { Tone::Positive } else { Tone::Warning };
        let text = describe_verdict(&verdict, None, context.account().has_waiting_passkey()).text;
        text_banner(tone, text)
    });

    let label = t!("console-person-check-url");
    view! {
        <form method="get" action=paths::PERSON.path() class="filters url-check" novalidate=true>
            <Hidden fields />
            <TextField field="url" label value=url maxlength=2000 inputmode="url" autocomplete="off">
                <Submit label=t!("console-check") kind=Kind::Outlined />
            </TextField>
        </form>
        {result}
    }
    .into_any()
}

fn table(context: &PersonContext, applications: Vec<&ApplicationAccess>) -> AnyView {
    let columns = vec![
        Column::new(t!("console-app"), Place::FirstLine),
        Column::new(t!("console-required-level"), Place::End),
        Column::new(t!("console-access"), Place::SecondLine),
    ];
    let rows = applications.into_iter().map(|application| row(context, application)).collect();
    view! { <div class="access-table"><Table columns rows /></div> }.into_any()
}

fn row(context: &PersonContext, application: &ApplicationAccess) -> Vec<AnyView> {
    let AccessStatus { tone, icon, text } = match application.upcoming_level {
        Some(upcoming) => {
            let day = time::day(upcoming.from);
            let text = if upcoming.needs_passkey() {
                t!("console-person-needs", "passkey-from", day = day)
            } else {
                t!("console-person-needs", "factor-from", day = day)
            };
            AccessStatus { tone: Tone::Warning, icon: IconName::Clock, text }
        }
        None => describe_verdict(
            &application.verdict,
            application.admitted_as.as_ref(),
            context.account().has_waiting_passkey(),
        ),
    };

    let level = (application.verdict != AccessVerdict::Public).then(|| view! { <Level level=application.level /> });
    vec![
        application_link(&application.id, application.name.clone()),
        level.into_any(),
        view! { <Status tone icon text /> }.into_any(),
    ]
}
