//! Showing a new secret once, replacing one, and removing the previous one.

use postern_admin::{ApplicationCredentials, ApplicationView, ConnectionKind, ConnectionSettings};
use postern_core::model::Permission::ManageApplications;
use postern_identity::applications::{Source, Warning};

use super::connection::{client_values, copy, recipe_tab, scopes};
use super::page::{self, Tab, parents, summarize};
use super::radius;
use super::recipe::AppliedRecipe;
use crate::components::{Bullets, Form, NavLink, Panel, application_url, text_banner, warning_banner};
use crate::prelude::*;

const REPLACE: Page = paths::REPLACE_SECRET;
const REMOVE: Page = paths::REMOVE_SECRET;

pub fn routes() -> Router<Console> {
    Router::new()
        .route(REPLACE.path(), get(load_page))
        .route(REMOVE.path(), get(load_page))
        .merge(form::<ReplaceSecret>(paths::APPLICATION).summary(summarize_replace_secret))
        .merge(form::<RemovePreviousSecret>(paths::APPLICATION).summary(summarize_remove_previous_secret))
}

async fn load_page(admin: Administration, frame: Frame) -> UiResult {
    admin.caller().require(ManageApplications)?;
    let application = admin.applications().get(&requested_id()).await?.application;
    let is_confidential = application.settings.public == Some(false);
    let has_secret =
        application.source == Source::Store && (is_confidential || application.connection == ConnectionKind::Radius);
    let has_previous = application.warnings.contains(&Warning::PreviousSecret);
    Ok(match (frame.page, has_secret, has_previous) {
        (REPLACE, true, false) => page_reply(t!("console-app-replace-secret"), replace_view(frame, &application)),
        (REMOVE, true, true) => page_reply(t!("console-app-remove-secret"), remove_view(frame, &application)),
        _ => Reply::redirect_to(&application_url(&application.id)),
    })
}

#[server(prefix = "/forms", endpoint = "admin/applications/replace-secret", protocol = HtmlForm<Console>)]
async fn replace_secret(id: Text) -> UiResult {
    let console = ReplaceSecret::state();
    let admin: Administration = extract_with_state(&console).await?;

    // Nothing may fail after the change, because the secret cannot be shown later.
    let frame = Frame::load(&console, &admin, REPLACE).await?;
    let name = admin.applications().get(id.text()).await?.application.name;
    let settings = admin.applications().connection_settings().await?;
    let credentials = admin.applications().replace_secret(id.text()).await?;
    Ok(show_credentials(&admin, frame, name, credentials, None, &settings).await)
}

async fn summarize_replace_secret(admin: Administration, form: ReplaceSecret) -> UiResult<ActionSummary> {
    summarize(&admin, t!("console-app-replace-secret"), &form.id).await
}

#[server(prefix = "/forms", endpoint = "admin/applications/remove-previous-secret", protocol = HtmlForm<Console>)]
async fn remove_previous_secret(id: Text) -> UiResult {
    let admin: Administration = extract_with_state(&RemovePreviousSecret::state()).await?;
    admin.applications().remove_previous_secret(id.text()).await?;
    Ok(done(paths::APPLICATION, t!("console-app-remove-secret", "done")).for_id(id.text()))
}

async fn summarize_remove_previous_secret(
    admin: Administration,
    form: RemovePreviousSecret,
) -> UiResult<ActionSummary> {
    Ok(summarize(&admin, t!("console-app-remove-secret"), &form.id).await?.destructive())
}

pub fn replace_view(frame: Frame, application: &ApplicationView) -> AnyView {
    let title = t!("console-app-replace-secret-question", name = application.name.as_str());
    let parents = parents(application);
    let hidden = vec![(field!(ReplaceSecret.id), application.id.clone())];
    let cancel = application_url(&application.id);
    let items = vec![t!("console-app-replace-secret", "both"), t!("console-app-replace-secret", "then")];
    let label = t!("console-app-replace-secret");
    view! {
        <ConsolePage frame title parents>
            <Form action=ReplaceSecret::PATH hidden label cancel>
                <Bullets items />
            </Form>
        </ConsolePage>
    }
    .into_any()
}

pub fn remove_view(frame: Frame, application: &ApplicationView) -> AnyView {
    let name = application.name.as_str();
    let title = t!("console-app-remove-secret-question", name = name);
    let text = t!("console-app-remove-secret-text", name = name);
    let parents = parents(application);
    let hidden = vec![(field!(RemovePreviousSecret.id), application.id.clone())];
    let cancel = application_url(&application.id);
    let label = t!("console-app-remove-secret");
    view! {
        <ConsolePage frame title parents>
            <Form action=RemovePreviousSecret::PATH hidden label kind=Kind::Danger cancel><p>{text}</p></Form>
        </ConsolePage>
    }
    .into_any()
}

/// Answers a form with the values of the application of this name. A secret is never put into a redirect.
pub async fn show_credentials(
    admin: &Administration,
    mut frame: Frame,
    name: String,
    credentials: ApplicationCredentials,
    note: Option<String>,
    settings: &ConnectionSettings,
) -> Reply {
    // If the page of a recipe cannot be loaded, the plain values still show the secret.
    if credentials.setup.is_some()
        && let Ok(profile) = admin.applications().profile(&credentials.id).await
        && let Ok(groups) = admin.groups().names().await
        && let Some(recipe) = AppliedRecipe::find(&profile, settings, credentials.client_secret.as_ref())
    {
        frame.flash = note.as_ref().map(FlashMessage::custom).unwrap_or_default();
        let content = recipe_tab(&frame, &recipe, &settings.issuer, &groups);
        return page_reply(name, page::view(&frame, &profile, Tab::Connection, content));
    }

    page_reply(t!("console-app-values"), credentials_view(frame, name, credentials, note, settings))
}

pub fn credentials_view(
    frame: Frame,
    name: String,
    credentials: ApplicationCredentials,
    note: Option<String>,
    settings: &ConnectionSettings,
) -> AnyView {
    let ApplicationCredentials { id, client_secret, secret, warnings, .. } = credentials;
    let text = if warnings.contains(&Warning::PreviousSecret) {
        t!("console-app-secret-replaced", name = name.as_str())
    } else {
        t!("console-app-added-openid", name = name.as_str())
    };
    let href = application_url(&id);
    let parents = vec![NavLink::new(name, &href)];

    let values = if let Some(secret) = secret {
        radius::credential_values(&settings.radius, secret.expose())
    } else {
        let secret = client_secret.map(|secret| secret.expose().clone()).unwrap_or_default();
        vec![client_values(&settings.issuer, &id), scopes(None), copy("secret", t!("console-app-secret"), secret)]
            .into_any()
    };
    let listener_off = warnings.iter().find(|warning| **warning == Warning::RadiusOff).map(Warning::describe);
    let listener_off = listener_off.map(warning_banner);

    let panel = view! {
        <Panel is_narrow=true>
            {text_banner(Tone::Positive, text)}
            {note.map(|text| view! { <p>{text}</p> })}
            {listener_off}
            {values}
            <p class="strong">{t!("console-app-secret", "once")}</p>
            <div class="actions"><ButtonLink label=t!("console-app-done") href /></div>
        </Panel>
    }
    .into_any();
    view! { <ConsolePage frame title=t!("console-app-values") parents>{panel}</ConsolePage> }.into_any()
}
