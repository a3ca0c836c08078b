//! `/account/app-password`: creates an app password and shows it once. Its other form is on the account page.

use std::time::Duration;

use leptos::prelude::*;

use super::document::{page, render_form_page};
use super::views::account::{AppPasswordRow, AppPasswordsView};
use super::views::app_password::{
    CREATED_SCRIPTS, CreatedView, NewAppPasswordView, SCRIPTS, created, new_app_password,
};
use crate::gate::{OfferedHost, ProgramAccess};
use crate::holders::{NAME_MEMBER, VisitState, checked_name};
use crate::pages::views::app_password::AppPasswordWording;
use crate::web::context::RequestContext;
use crate::web::flash::{FlashMessage, Outcome};
use crate::web::form::{FormFields, FormResponse, FormRoute};
use crate::web::path::Page;
use crate::web::refusals::describe;
use postern_core::engine::Answer;
use postern_core::model::{AppPassword, Refusal, Secret};

const HERE: Page = Page::NewAppPassword;

const CREATE: &str = "/forms/account/app-password";
pub(super) const REMOVE: &str = "/forms/account/remove-app-password";

/// The field with the duration in days, or [`FOREVER`].
const LASTS: &str = "lasts";

const DURATIONS: [&str; 4] = ["30", "90", "365", FOREVER];
const FOREVER: &str = "forever";
/// The duration that is chosen at first.
const USUAL: &str = "365";

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::new(CREATE, HERE, create).repeat("host").echo(&["name", "host", "protected", LASTS]),
        FormRoute::new(REMOVE, Page::Account, remove).echo(&["app_password"]),
    ]
}

pub fn app_password_page() -> impl IntoView {
    page(HERE, t!("app-password-create"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let state = context.state().await?;
    state.account().ok_or(Refusal::NoSession)?;
    let message = context.message(HERE).await?;
    let typed = |field| message.as_ref().and_then(|message| message.typed(field)).filter(|text| !text.is_empty());
    let refusal = message.as_ref().and_then(FlashMessage::refusal);
    let offered = context.app.gate.offered_hosts(&state);
    let has_protected = offered.iter().any(|host| host.lowest_level < host.highest_level);
    let chosen: Vec<&str> = message.iter().flat_map(|message| message.all_typed("host")).collect();
    let is_only = offered.len() == 1;
    let hosts = offered.into_iter().map(|OfferedHost { host, .. }| {
        let is_chosen = is_only || chosen.contains(&&*host);
        (host, is_chosen)
    });
    let view = NewAppPasswordView {
        note: refusal.map(|refusal| describe(refusal, state.now, &AppPasswordWording)),
        action: CREATE,
        name: typed("name").unwrap_or_default().to_owned(),
        is_bad_name: matches!(refusal, Some(Refusal::BadSetting(member)) if member == NAME_MEMBER),
        hosts: hosts.collect(),
        protected: has_protected.then(|| typed("protected").is_some()),
        durations: DURATIONS,
        lasts: typed(LASTS).unwrap_or(USUAL).to_owned(),
        back: Page::Account.path(),
    };
    Ok(new_app_password(view).into_any())
}

async fn create(context: RequestContext, fields: FormFields) -> Answer<FormResponse> {
    let state = context.state().await?;
    state.account().ok_or(Refusal::NoSession)?;
    let name = checked_name(fields.text("name"))?;
    let access = ProgramAccess {
        name: &name,
        hosts: fields.all("host"),
        has_highest_level: fields.optional("protected").is_some(),
        lasts: duration(fields.text(LASTS))?,
    };
    let password = context.app.gate.create_app_password(&context.visit, &state, access).await?;
    let view = CreatedView { hosts: access.hosts.to_vec(), name, password, account: Page::Account.path() };
    let inside = move || created(view).into_any();
    let html = render_form_page(&context, CREATE, t!("app-password-password"), CREATED_SCRIPTS, inside);
    Ok(FormResponse::Html(Secret::new(html)))
}

fn duration(days: &str) -> Result<Option<Duration>, Refusal> {
    if !DURATIONS.contains(&days) {
        return Err(Refusal::BadSetting(LASTS.to_owned()));
    }
    Ok(days.parse().ok().map(|days: u64| Duration::from_hours(24 * days)))
}

async fn remove(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    // An invalid id is treated like that of an app password that was removed already.
    if let Ok(id) = fields.text("app_password").parse() {
        context.portal().accounts.remove_app_password(&context.visit, id).await?;
    }
    Ok((Outcome::AppPasswordRemoved, Page::Account))
}

/// Returns the section of the account page; `None` if there are no applications behind the gate.
pub(super) fn section(context: &RequestContext, state: &VisitState) -> Option<AppPasswordsView> {
    let account = state.account().filter(|_| context.app.gate.has_applications())?;
    let rows = account.app_passwords.iter().map(row).collect();
    Some(AppPasswordsView { rows, create: HERE.path(), remove: REMOVE })
}

fn row(password: &AppPassword) -> AppPasswordRow {
    AppPasswordRow {
        id: password.id.to_string(),
        name: password.name.clone(),
        hosts: password.levels.keys().cloned().collect(),
        created: password.created_at,
        expires: password.expires_at,
        last_use: password.last_use.clone(),
    }
}
