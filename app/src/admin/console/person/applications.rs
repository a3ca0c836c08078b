//! The applications that a person can and cannot open, each with the reason.

use postern_core::rules::gate::Member;
use postern_core::rules::sign_up::AllowListEntry;

use super::subject::{Subject, quiet_link, section_link};
use crate::admin::console::components::{
    ApplicationLink, Banner, Column, Empty, Hidden, Level, Panel, Place, Status, Table,
};
use crate::applications::{AccessVerdict, ApplicationAccess};
use crate::i18n::time;
use crate::ui::prelude::*;

/// How many applications the overview lists.
const MAX_IN_OVERVIEW: usize = 3;

/// A URL that the operator has asked about, and the verdict unless it is malformed.
#[derive(Default)]
pub struct CheckedUrl {
    pub url: String,
    pub verdict: Option<AccessVerdict>,
}

/// Lists first what the person should be able to open and cannot.
pub fn panel(subject: &Subject) -> AnyView {
    let title = t!("console-applications");
    let mut applications: Vec<_> = subject.person.applications.iter().collect();
    if applications.is_empty() {
        return view! { <Panel title><p class="nothing">{t!("console-person-applications", "none")}</p></Panel> }
            .into_any();
    }
    applications.sort_by_key(|it| (it.verdict.is_allowed() && it.upcoming_level.is_none(), !it.verdict.is_entitled()));
    applications.truncate(MAX_IN_OVERVIEW);
    let href = subject.tab_url("applications");
    let check = quiet_link(t!("console-person-check-url"), format!("{href}#url"));
    let actions = (check, section_link(t!("console-show-all"), &title, href)).into_any();
    let note = count(subject);
    let table = table(applications);
    view! { <Panel title note actions>{table}</Panel> }.into_any()
}

pub fn tab(subject: &Subject, checked: CheckedUrl) -> AnyView {
    if subject.person.applications.is_empty() {
        return view! { <Empty icon=IconName::Grid title=t!("console-person-applications", "none") /> }.into_any();
    }
    let note = count(subject);
    let table = table(subject.person.applications.iter().collect());
    (url_check(subject, checked), view! { <Panel title=t!("console-applications") note>{table}</Panel> }).into_any()
}

fn count(subject: &Subject) -> AnyView {
    let applications = &subject.person.applications;
    let allowed = applications.iter().filter(|it| it.verdict.is_allowed()).count();
    t!("console-person-applications", allowed = allowed, total = applications.len()).into_any()
}

fn url_check(subject: &Subject, CheckedUrl { url, verdict }: CheckedUrl) -> AnyView {
    let mut fields = subject.id_field();
    fields.push(("tab", "applications".to_owned()));
    let result = verdict.map(|verdict| {
        let tone = if verdict.is_allowed() { Tone::Positive } else { Tone::Warning };
        let text = describe_verdict(&verdict, None).2;
        view! { <Banner tone>{text}</Banner> }
    });
    let label = t!("console-person-check-url");
    let hint = t!("console-person-check-url", "hint");
    view! {
        <form method="get" action=Page::AdminPerson.path() class="filters url-check" novalidate=true>
            <Hidden fields />
            <TextField name="url" label value=url hint maxlength=2000 inputmode="url" autocomplete="off">
                <Submit label=t!("console-person-check-url", "button") kind=Kind::Outlined />
            </TextField>
        </form>
        {result}
    }
    .into_any()
}

fn table(applications: Vec<&ApplicationAccess>) -> AnyView {
    let columns = vec![
        Column::new(t!("console-person-applications", "name"), Place::FirstLine),
        Column::new(t!("console-person-applications", "level"), Place::End),
        Column::new(t!("console-person-applications", "access"), Place::SecondLine),
    ];
    let rows = applications.into_iter().map(row).collect();
    view! { <div class="access-table"><Table columns rows /></div> }.into_any()
}

fn row(application: &ApplicationAccess) -> Vec<AnyView> {
    let (tone, icon, text) = match application.upcoming_level {
        Some(upcoming) if upcoming.needs_key() => {
            (Tone::Warning, IconName::Clock, t!("console-person-needs", "passkey-from", day = time::day(upcoming.from)))
        }
        Some(upcoming) => {
            (Tone::Warning, IconName::Clock, t!("console-person-needs", "factor-from", day = time::day(upcoming.from)))
        }
        None => describe_verdict(&application.verdict, application.admitted_as.as_ref()),
    };
    let level = (application.verdict != AccessVerdict::Public).then(|| view! { <Level level=application.level /> });
    vec![
        view! { <ApplicationLink id=application.id.clone() name=application.name.clone() /> }.into_any(),
        level.into_any(),
        view! { <Status tone icon text /> }.into_any(),
    ]
}

/// Says why a person is allowed or refused.
pub fn describe_verdict(verdict: &AccessVerdict, admitted_as: Option<&Member>) -> (Tone, IconName, String) {
    let allowed = |text| (Tone::Positive, IconName::Check, text);
    let refused = |text| (Tone::Neutral, IconName::Ban, text);
    match verdict {
        AccessVerdict::Public => allowed(t!("console-person-allowed", "public")),
        AccessVerdict::Allowed { .. } => allowed(match admitted_as {
            None => t!("console-person-allowed"),
            Some(Member::Everyone) => t!("console-person-allowed", "everyone"),
            Some(Member::Group(group)) => t!("console-person-allowed", "through", group = group.as_str()),
            Some(Member::Listed(AllowListEntry::Address(_))) => t!("console-person-allowed", "address"),
            Some(Member::Listed(AllowListEntry::Domain(domain))) => {
                t!("console-person-allowed", "domain", domain = domain)
            }
        }),
        AccessVerdict::NoRule => refused(t!("console-person-refused", "no-rule")),
        AccessVerdict::Disabled => refused(t!("console-person-refused", "disabled")),
        AccessVerdict::NotListed { groups } => refused(match groups.as_slice() {
            [] => t!("console-person-refused"),
            [group] => t!("console-person-refused", "group", group = group),
            [first @ .., last] => t!("console-person-refused", "groups", groups = first.join(", "), last = last),
        }),
        AccessVerdict::LevelTooLow { level: 3, .. } => {
            (Tone::Warning, IconName::Key, t!("console-person-needs", "passkey"))
        }
        AccessVerdict::LevelTooLow { .. } => (Tone::Warning, IconName::Smartphone, t!("console-person-needs")),
        AccessVerdict::MailboxNotVerified => (Tone::Warning, IconName::Mail, t!("console-person-needs", "email")),
    }
}
