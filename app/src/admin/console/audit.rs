//! `/admin/audit`: filters, exports and verifies the audit log.

use axum::extract::{Query, State};
use axum::response::{IntoResponse as _, Redirect, Response};
use axum::routing::get;
use http::request::Parts;

use super::components::{SCRIPTS, events, filter_form, next_page, page, select, text_field, url};
use super::{Frame, authorize, authorize_session, done, load};
use crate::admin::api::{ExportQuery, export_response};
use crate::admin::{AdminRefusal, AdminService, AuditQuery, Authorizer, Result, UseCaseError};
use crate::audit::{Action, AuditRecord};
use crate::session::{ActiveSession, NoSession, StartSession};
use crate::ui::prelude::*;
use crate::ui::{Site, error_reply};
use postern_core::engine::Paged;

const PAGE: Page = Page::AdminAudit;
const EXPORT: &str = "/admin/audit/export";

pub fn routes(authorizer: &Authorizer) -> Routes {
    let authorizer = authorizer.clone();
    let export = move |site, query, format, request| export(authorizer.clone(), site, query, format, request);
    Routes::new().page(PAGE, || load(PAGE, load_page)).form::<Verify>(PAGE, &[]).route(EXPORT, get(export))
}

async fn load_page(admin: AdminService, mut frame: Frame) -> Result<Reply> {
    let [account, application, action, since, until] =
        ["account", "application", "action", "since", "until"].map(query);
    let filter = AuditQuery { account, application, action, since, until };
    let found = frame.or_show(admin.audit_events(&filter, query("cursor")).await)?.unwrap_or_default();
    Ok(Reply::page(t!("admin-audit"), SCRIPTS, view(&frame, &filter, found)))
}

/// Streams a download, which a page loader cannot. If it is refused, the page says why.
async fn export(
    authorizer: Authorizer,
    State(site): State<Site>,
    Query(query): Query<AuditQuery>,
    Query(format): Query<ExportQuery>,
    request: Parts,
) -> Response {
    let page = || Redirect::to(&url(PAGE, &parameters(&query))).into_response();
    let session = match ActiveSession::extract(&request, StartSession::Never).await {
        Ok(session) => session,
        Err(NoSession::Missing | NoSession::SignedOut) => return page(),
        Err(NoSession::Failed(error)) => return error_reply(&error, &site, EXPORT).into_response(),
    };
    let admin = authorize_session(&authorizer, &session.context, session.state.as_deref()).await;
    match async { export_response(&admin?, &query, format).await }.await {
        Ok(response) => response,
        Err(UseCaseError::Refused(_)) => page(),
        Err(UseCaseError::InternalError(error)) => error_reply(&error.into(), &site, EXPORT).into_response(),
    }
}

#[server(prefix = "/forms", endpoint = "admin/audit/verify", protocol = HtmlForm)]
async fn verify() -> UiResult {
    let result = authorize().await?.verify_audit_log().await?;
    if result.problems.is_empty() {
        return Ok(done(PAGE, t!("admin-audit-intact", count = result.events)));
    }
    Err(AdminRefusal::AuditLogModified(result.problems).into())
}

fn parameters(filter: &AuditQuery) -> [(&'static str, Option<&str>); 5] {
    let AuditQuery { account, application, action, since, until } = filter;
    [("account", account), ("application", application), ("action", action), ("since", since), ("until", until)]
        .map(|(name, value)| (name, value.as_deref()))
}

pub fn view(frame: &Frame, filter: &AuditQuery, found: Paged<AuditRecord>) -> AnyView {
    let parameters = parameters(filter);
    let [account, application, action, since, until] = parameters.map(|(_, value)| value.unwrap_or_default());
    let mut actions: Vec<&str> = Action::ALL.iter().flat_map(|action| [action.category(), action.name()]).collect();
    actions.sort_unstable();
    actions.dedup();
    let label = |name: &str| if name.contains('.') { name.to_owned() } else { format!("{name}.*") };
    let actions = std::iter::once(("", t!("admin-any"))).chain(actions.into_iter().map(|name| (name, label(name))));
    let date = |name: &'static str, label, value: &str| {
        view! { <TextField name label value kind="date" presence=Presence::Optional /> }.into_any()
    };
    let fields = [
        text_field("account", "account", t!("admin-account"), account, None),
        text_field("application", "application", t!("admin-application"), application, None),
        select("action", "action", t!("admin-action"), actions.collect(), action),
        date("since", t!("admin-since"), since),
        date("until", t!("admin-until"), until),
    ];
    let download = |format, label: String| {
        let href = url(EXPORT, &[&parameters[..], &[("format", Some(format))]].concat());
        view! { <ButtonLink label href kind=Kind::Outlined /> }
    };
    let actions = view! {
        <div class="actions">
            {download("csv", t!("admin-export-csv"))}
            {download("jsonl", t!("admin-export-json"))}
            <ButtonForm action=Verify::PATH label=t!("admin-audit-verify") kind=Kind::Outlined />
        </div>
    };
    let next = next_page(PAGE, &parameters, found.next.as_deref());
    page(frame, t!("admin-audit"), (filter_form(PAGE, fields, t!("admin-filter")), events(found.items), next, actions))
}
