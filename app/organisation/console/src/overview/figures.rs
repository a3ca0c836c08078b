//! The headline numbers on the overview page, such as the number of people. Each number links to the corresponding
//! list.

use postern_core::model::Permission;
use postern_core::rules::level;
use postern_identity::audit::DailyCounts;
use postern_identity::people::{Coverage, StatusFilter};
use postern_management::Overview;

use super::chart;
use crate::audit::Category;
use crate::prelude::*;

struct Figure {
    label: String,
    value: String,
    href: Option<String>,
    /// The line below the value.
    detail: String,
    detail_href: Option<String>,
}

pub fn people_url(status: StatusFilter) -> String {
    url(paths::PEOPLE, &[("status", status.name())])
}

/// Returns the URL of the list of active people, with a parameter that makes the list explain how to grant a role.
pub fn add_administrator_url() -> String {
    format!("{}&help=role", people_url(StatusFilter::ACTIVE))
}

fn level_url(level: u8) -> String {
    url(paths::PEOPLE, &[("status", StatusFilter::ACTIVE.name()), ("level", &level.to_string())])
}

pub fn view(frame: &Frame, overview: &Overview) -> AnyView {
    let Coverage { with_key, invited, .. } = overview.coverage;
    let active = overview.coverage.active();
    let figures = [
        Figure {
            label: t!("console-figure-active"),
            value: i18n::number(active),
            href: Some(people_url(StatusFilter::ACTIVE)),
            detail: t_count!("console-figure-active", "invited", count = invited),
            detail_href: (invited > 0).then(|| people_url(StatusFilter::INVITED)),
        },
        Figure {
            label: t!("console-figure-passkey"),
            // Rounded down, so that 100% means everybody.
            value: t!("console-percent", percent = with_key * 100 / active.max(1)),
            href: Some(level_url(level::PASSKEY)),
            detail: t_count!("console-figure-passkey", "share", count = active, part = i18n::number(with_key)),
            detail_href: None,
        },
        sign_ins(frame, overview),
        Figure {
            label: t!("console-applications"),
            value: i18n::number(frame.totals.applications),
            href: Some(paths::APPLICATIONS.path().to_owned()),
            detail: t!("console-figure-passkey-applications", count = overview.passkey_applications),
            detail_href: None,
        },
    ];

    view! { <ul class="figures">{figures.into_iter().map(figure).collect_view()}</ul> }.into_any()
}

fn sign_ins(frame: &Frame, overview: &Overview) -> Figure {
    let DailyCounts { sign_ins, failures } = chart::total(&overview.days);
    let since = overview.days.first().map_or_default(|(at, _)| i18n::time_zone().iso_day(*at));
    let events_url = |category: Category| {
        let parameters = [("action", category.name()), ("since", since.as_str())];
        frame.has(Permission::ReadAuditLog).then(|| url(paths::AUDIT, &parameters))
    };
    Figure {
        label: t!("console-figure-sign-ins", count = overview.days.len()),
        value: i18n::number(sign_ins),
        href: events_url(Category::SignIns),
        detail: chart::failures_text(failures),
        detail_href: events_url(Category::Failures).filter(|_| failures > 0),
    }
}

fn figure(Figure { label, value, href, detail, detail_href }: Figure) -> AnyView {
    let content = view! { <span>{label}</span>" "<strong>{value}</strong> };
    let main = match href {
        Some(href) => view! { <a class="figure" href=href>{content}</a> }.into_any(),
        None => view! { <div class="figure">{content}</div> }.into_any(),
    };
    let detail = linked(detail_href, detail);
    view! { <li>{main}<p>{detail}</p></li> }.into_any()
}

pub fn enrolment_panel(coverage: Coverage) -> AnyView {
    let title = t!("console-enrolment");
    let active = coverage.active();
    if active == 0 {
        return view! { <Panel title>{empty_state(IconName::Users, t!("console-enrolment", "nobody"))}</Panel> }
            .into_any();
    }

    let share = |series, level, count, hint| Share {
        series,
        count,
        label: level_name(level),
        hint: Some(hint),
        href: Some(level_url(level)),
    };
    let shares = vec![
        share("strong", level::PASSKEY, coverage.with_key, t!("console-enrolment", "passkey")),
        share("fair", level::SECOND_FACTOR, coverage.with_code, t!("console-enrolment", "second-factor")),
        share("weak", level::EMAIL_CODE, coverage.not_enrolled, t!("console-enrolment", "email")),
    ];

    let note = t_count!("console-enrolment", "note", count = active).into_any();
    let actions =
        view! { <a href=people_url(StatusFilter::ACTIVE)>{t!("console-overview-show-people")}</a> }.into_any();
    view! { <Panel title note actions is_padded=true><ShareBar shares /></Panel> }.into_any()
}
