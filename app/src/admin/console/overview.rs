//! `/admin`: sign-ins, enrolment coverage and the health of the store and the mail server.

use std::sync::Arc;

use super::components::{SCRIPTS, card, disclosure, link, page, section, table, url};
use super::{Frame, load};
use crate::admin::audit::Statistics;
use crate::admin::status_api::Process;
use crate::admin::{AdminService, Result};
use crate::audit::DailyCounts;
use crate::i18n::time;
use crate::ui::prelude::*;
use crate::users::{AccountStatus, Coverage};
use postern_core::model::Timestamp;

const PAGE: Page = Page::Admin;

/// The height of the charts' coordinate systems. They are stretched to fit.
const CHART_HEIGHT: u64 = 100;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_page))
}

async fn load_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    let process = expect_context::<Arc<dyn Process>>();
    let is_store_up = process.store_status().await.is_up;
    let is_mail_up = process.is_mail_up();
    Ok(Reply::page(t!("admin-title"), SCRIPTS, view(&frame, &admin.statistics().await?, is_store_up, is_mail_up)))
}

pub fn view(frame: &Frame, statistics: &Statistics, is_store_up: bool, is_mail_up: bool) -> AnyView {
    let health = |name: String, is_up: bool| {
        let (class, text) =
            if is_up { ("status good", t!("admin-health-up")) } else { ("status bad", t!("admin-health-down")) };
        view! { <Fact name><span class=class>{text}</span></Fact> }
    };
    let facts = [health(t!("admin-health-store"), is_store_up), health(t!("admin-health-mail"), is_mail_up)];
    let content = view! {
        {section(t!("admin-sign-ins-heading"), card(sign_ins(&statistics.days)))}
        <div class="pair">
            {section(t!("admin-coverage"), card(coverage(statistics.coverage)))}
            {section(t!("admin-health"), card(view! { <Facts>{facts}</Facts> }))}
        </div>
    };
    page(frame, t!("admin-title"), content)
}

fn sign_ins(days: &[(Timestamp, DailyCounts)]) -> AnyView {
    let highest = days.iter().map(|(_, counts)| counts.sign_ins.max(counts.failures)).max().unwrap_or_default();
    let bar = |x: usize, value: u64, class: &'static str| {
        let height = (value * CHART_HEIGHT).div_ceil(highest.max(1));
        let x = x.to_string();
        let y = (CHART_HEIGHT - height).to_string();
        (value > 0).then(|| view! { <rect class=class x=x y=y width="4" height=height.to_string() /> })
    };
    let bars = days.iter().enumerate().map(|(index, (_, counts))| {
        (bar(index * 10 + 1, counts.sign_ins, "series-good"), bar(index * 10 + 5, counts.failures, "series-bad"))
    });
    let sum = |value: fn(&DailyCounts) -> u64| days.iter().map(|(_, counts)| value(counts)).sum::<u64>();
    let legend = [
        ("series-good", t!("admin-sign-ins").into_any(), sum(|counts| counts.sign_ins)),
        ("series-bad", t!("admin-failures").into_any(), sum(|counts| counts.failures)),
    ];
    let ends = [days.first(), days.last()].map(|day| day.map(|(at, _)| view! { <span>{time::day(*at)}</span> }));
    let active = days.iter().rev().filter(|(_, counts)| *counts != DailyCounts::default());
    let rows = active.map(|(at, counts)| {
        [time::day(*at), counts.sign_ins.to_string(), counts.failures.to_string()].map(IntoAny::into_any)
    });
    let statistics_table =
        table([t!("admin-day"), t!("admin-sign-ins"), t!("admin-failures")], rows, t!("admin-no-events"));
    view! {
        {render_legend(legend.into())}
        <div class="chart" aria-hidden="true">
            <p class="quiet small">{t!("admin-chart-scale", count = highest)}</p>
            <svg viewBox=format!("0 0 {} {CHART_HEIGHT}", days.len() * 10) preserveAspectRatio="none">
                {bars.collect_view()}
            </svg>
            <p class="axis quiet small">{ends}</p>
        </div>
        {disclosure(t!("admin-chart-table"), false, statistics_table)}
    }
    .into_any()
}

fn coverage(Coverage { with_key, with_code, not_enrolled, disabled }: Coverage) -> AnyView {
    let list = |status: AccountStatus, label| link(url(Page::AdminAccounts, &[("status", Some(status.name()))]), label);
    let series = vec![
        ("series-good", t!("admin-coverage-key").into_any(), with_key),
        ("series-fair", t!("admin-coverage-code").into_any(), with_code),
        ("series-bad", list(AccountStatus::NotEnrolled, t!("admin-status-not-enrolled")), not_enrolled),
        ("series-none", list(AccountStatus::Disabled, t!("admin-status-disabled")), disabled),
    ];
    let mut total = 0;
    let parts = series.iter().map(|(class, _, count)| {
        total += count;
        view! { <rect class=*class x=(total - count).to_string() width=count.to_string() height="1" /> }
    });
    let parts = parts.collect_view();
    view! {
        <svg class="share" viewBox=format!("0 0 {} 1", total.max(1)) preserveAspectRatio="none" aria-hidden="true">{parts}</svg>
        {render_legend(series)}
    }
    .into_any()
}

/// Renders the class, label and total of each series.
fn render_legend(series: Vec<(&'static str, AnyView, u64)>) -> AnyView {
    let items = series
        .into_iter()
        .map(|(class, label, count)| view! { <li class=class><strong>{count}</strong>" "{label}</li> });
    view! { <ul class="legend">{items.collect_view()}</ul> }.into_any()
}
