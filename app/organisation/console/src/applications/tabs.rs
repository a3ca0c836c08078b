//! `/admin/applications/application`: loads every tab of an application's page except Settings, which has its own path.

use postern_admin::{AuditEntry, AuditQuery};
use postern_core::model::Permission::ReadAuditLog;
use postern_management::{ApplicationProfile, ConnectionSettings};

use super::access::access_column;
use super::connection::{connection_panel, connection_tab, recipe_tab};
use super::page::{self, Tab, warnings};
use super::people::people_tab;
use super::proxies::Proxy;
use super::recipe::AppliedRecipe;
use super::refusals::{RefusedRequest, load_refusals, refusals_panel};
use super::sent_groups::{PanelOptions, groups_panel};
use super::shared_account::set_up_code;
use crate::audit::event_list;
use crate::prelude::*;

const PAGE: Page = paths::APPLICATION;

/// How many refusals the overview shows.
const RECENT_REFUSALS: usize = 4;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

async fn load_page(admin: Management, visitor: Visitor, mut frame: Frame) -> UiResult {
    let profile = admin.applications().profile(&requested_id()).await?;
    let id = &profile.application.id;
    let tab = Tab::from_name(&query("tab").unwrap_or_default());

    let content = match tab {
        Tab::Settings => return Ok(Reply::redirect_to(&tab.url(id))),
        Tab::Overview => {
            let groups = admin.groups().list().await?;
            let settings = admin.applications().connection_settings().await?;
            let refusals = load_refusals(&admin, &profile.refusals, RECENT_REFUSALS).await?;
            let main = access_column(&frame, &profile, groups);
            overview_tab(&frame, &profile, main, &settings, refusals)
        }
        Tab::People => {
            let people = admin.applications().admitted_people(id, query("search"), query("cursor")).await;
            let people = frame.or_show(people)?.unwrap_or_default();
            people_tab(&frame, &profile.application, &query("search").unwrap_or_default(), people)
        }
        Tab::Connection => {
            let code = set_up_code(&visitor, &admin, &profile.application).await?;
            let settings = admin.applications().connection_settings().await?;
            let groups = admin.groups().names().await?;
            if let Some(recipe) = AppliedRecipe::find(&profile, &settings, None) {
                recipe_tab(&frame, &recipe, &settings.issuer, &groups)
            } else {
                let proxy: Proxy = query("proxy").and_then(|name| name.parse().ok()).unwrap_or_default();
                let groups = groups_panel(&frame, &profile.application, &groups, PanelOptions::default());
                (code, connection_tab(&frame, &profile, &settings, proxy, groups)).into_any()
            }
        }
        Tab::Activity => {
            let refusals = load_refusals(&admin, &profile.refusals, usize::MAX).await?;
            let filter = AuditQuery { application: Some(id.clone()), ..AuditQuery::default() };
            let events =
                if frame.has(ReadAuditLog) { Some(admin.audit().entries(&filter, None).await?.items) } else { None };
            activity_tab(&frame, id, events, refusals)
        }
    };

    Ok(page_reply(&profile.application.name, page::view(&frame, &profile, tab, content)))
}

pub fn overview_tab(
    frame: &Frame,
    profile: &ApplicationProfile,
    main: AnyView,
    settings: &ConnectionSettings,
    refusals: Vec<RefusedRequest>,
) -> AnyView {
    let application = &profile.application;
    let all = (!refusals.is_empty()).then(|| Tab::Activity.url(&application.id));
    let side = (connection_panel(frame, profile, settings), refusals_panel(refusals, all, frame.now)).into_any();
    view! { {warnings(frame, application)}<Columns side>{main}</Columns> }.into_any()
}

/// Renders the Activity tab. `events` is `None` if the admin may not read the audit log.
pub fn activity_tab(
    frame: &Frame,
    id: &str,
    events: Option<Vec<AuditEntry>>,
    refusals: Vec<RefusedRequest>,
) -> AnyView {
    let side = refusals_panel(refusals, None, frame.now);
    let Some(events) = events else { return side };
    let href = url(paths::AUDIT, &[("application", id)]);
    let actions = quiet_link(t!("console-open-audit-log"), href);
    let events = event_list(events, frame.now);
    view! { <Columns side><Panel title=t!("console-app-events") actions>{events}</Panel></Columns> }.into_any()
}
