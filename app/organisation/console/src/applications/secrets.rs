//! Replaces an application's secret, and renders the page that shows a new secret. Each secret is shown only once.

use postern_applications::Warning;
use postern_management::{ApplicationCredentials, ConnectionSettings};

use super::connection::{client_values, copy, recipe_tab, scopes};
use super::page::{self, Tab};
use super::radius;
use super::recipe::AppliedRecipe;
use crate::prelude::*;
use crate::trial::tried_form;

pub fn routes() -> Router<Console> {
    tried_form::<ReplaceSecret>(paths::APPLICATION).into()
}

#[server(prefix = "/forms", endpoint = "admin/applications/replace-secret", protocol = HtmlForm<Console>)]
async fn replace_secret(id: Text) -> UiResult {
    let console = ReplaceSecret::state();
    let admin: Management = ReplaceSecret::extract().await?;

    // Load everything else first. The secret is shown only once, so an error after replacing it would lose it.
    let frame = Frame::load(&console, &admin, paths::APPLICATION).await?;
    let name = admin.applications().get(id.text()).await?.application.name;
    let settings = admin.applications().connection_settings().await?;
    let credentials = admin.applications().replace_secret(id.text()).await?;
    Ok(show_credentials(&admin, frame, name, credentials, None, &settings).await)
}

/// Responds to a form with the page that shows an application's new credentials. The page is the direct response,
/// because a secret must never travel through a redirect.
pub async fn show_credentials(
    admin: &Management,
    mut frame: Frame,
    name: String,
    credentials: ApplicationCredentials,
    note: Option<String>,
    settings: &ConnectionSettings,
) -> Reply {
    // If the recipe's page cannot be loaded, fall back to the plain list of values, so that the secret is still shown.
    if credentials.setup.is_some()
        && let Ok(profile) = admin.applications().profile(&credentials.id).await
        && let Ok(groups) = admin.groups().names().await
        && let Some(recipe) = AppliedRecipe::find(&profile, settings, credentials.client_secret.as_ref())
    {
        frame.flash = note.as_ref().map_or_default(FlashMessage::custom);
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
    let text = if warnings.iter().any(Warning::is_previous_secret) {
        t!("console-app-secret-replaced", name = name.as_str())
    } else {
        t!("console-app-added-openid", name = name.as_str())
    };
    let href = application_url(&id);
    let parents = vec![NavLink::new(name, &href)];

    let values = if let Some(secret) = secret {
        radius::credential_values(&settings.radius, secret.expose())
    } else {
        let secret = client_secret.map_or_default(|secret| secret.expose().clone());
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
