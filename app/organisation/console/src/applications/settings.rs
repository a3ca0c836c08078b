//! `/admin/applications/settings`: an application's name, addresses and tokens.

use std::iter;

use postern_admin::first_entries;
use postern_applications::{ApplicationFields, InvalidField, RemoteUser, Source, Warning};
use postern_core::model::Secret;
use postern_management::{ApplicationView, ConnectionKind};

use super::baseline::Baseline;
use super::fields::{Fields, entries, host_entries, words};
use super::new::client_type;
use super::page::{self, Tab, can_change};
use super::shared_account::show_set_up_code;
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::APPLICATION_SETTINGS;

/// How many remarks on custom claims follow a save. Each can quote two rows of 900 bytes, and all must fit into a note.
const MAX_CLAIM_NOTES: usize = 5;

/// The list fields. If somebody else has changed the settings meanwhile, these are merged entry by entry.
const LISTS: [FormField; 6] = [
    field!(Change.hosts),
    field!(Change.redirect_uris),
    field!(Change.post_logout_redirect_uris),
    field!(Change.allowed_scope),
    field!(Change.scope),
    field!(Change.radius_clients),
];

pub fn routes() -> Router<Console> {
    PAGE.router(load_page).merge(tried_form::<Change>(PAGE))
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    let profile = admin.applications().profile(&requested_id()).await?;
    if can_change(&frame, &profile.application) {
        admin.require(ManageApplications)?;
    }
    let content = settings_tab(&frame, &profile.application);
    Ok(page_reply(&profile.application.name, page::view(&frame, &profile, Tab::Settings, content)))
}

#[server(prefix = "/forms", endpoint = "admin/applications/change", protocol = HtmlForm<Console>)]
#[allow(clippy::too_many_arguments, reason = "one for each field of the form")]
async fn change(
    id: Text,
    baseline: Text,
    name: Text,
    description: Text,
    url: Text,
    hosts: Text,
    remote_user: Text,
    allow_app_passwords: Text,
    redirect_uris: Text,
    allow_http: Text,
    post_logout_redirect_uris: Text,
    backchannel_logout_uri: Text,
    #[server(default)] allowed_scope: Vec<String>,
    #[server(default)] scope: Vec<String>,
    claims: Text,
    refresh_lifetime: Text,
    algorithm: Text,
    radius_clients: Text,
    allow_missing_message_authenticator: Text,
    totp_secret: SecretText,
) -> UiResult {
    let admin: Management = Change::extract().await?;
    admin.require(ManageApplications)?;
    let saved = admin.applications().get(id.text()).await?.application;
    // Refuse the form if the settings have changed since it was opened. The form sends every setting, so saving it
    // would undo somebody else's changes.
    if baseline.optional().is_some_and(|shown| shown != baseline_of(&saved.settings).0) {
        return Err(ManagementRefusal::ApplicationChanged.into());
    }

    let text = |input: &Text| Some(input.text().to_owned());
    let common =
        ApplicationFields { name: text(&name), description: text(&description), url: text(&url), ..Default::default() };
    let fields = match saved.connection {
        ConnectionKind::ReverseProxy => ApplicationFields {
            hosts: Some(host_entries(&hosts)),
            remote_user: text(&remote_user),
            allow_app_passwords: Some(allow_app_passwords.is_checked()),
            ..common
        },
        ConnectionKind::OpenId => ApplicationFields {
            redirect_uris: Some(entries(&redirect_uris)),
            allow_http: Some(allow_http.is_checked()),
            post_logout_redirect_uris: Some(entries(&post_logout_redirect_uris)),
            backchannel_logout_uri: text(&backchannel_logout_uri),
            allowed_scopes: Some(allowed_scope),
            // If the admin has left these boxes alone, they follow the allowed scopes.
            scopes: Some(scope).filter(|ticked| Some(ticked) != saved.settings.scopes.as_ref()),
            claims: Some(claims.text().lines().filter(|row| !row.trim().is_empty()).map(str::to_owned).collect()),
            refresh_lifetime: parse_lifetime(&refresh_lifetime)?,
            algorithm: text(&algorithm),
            ..common
        },
        ConnectionKind::Radius => ApplicationFields {
            radius_clients: Some(entries(&radius_clients)),
            require_message_authenticator: Some(!allow_missing_message_authenticator.is_checked()),
            ..common
        },
        ConnectionKind::SharedAccount => {
            ApplicationFields { totp_secret: totp_secret.optional().map(|text| Secret::new(text.to_owned())), ..common }
        }
    };

    let hidden_claims = admin.applications().hidden_claims(&fields).await?;
    let change = admin.applications().change_version(&saved.id, &saved.settings.version(), &fields).await?;
    if let Some(entered) = &fields.totp_secret {
        return show_set_up_code(&saved.id, entered, t!("console-app-saved"), None).await;
    }

    let changed = change.application.settings.hosts.unwrap_or_default();
    let removed = saved.settings.hosts.into_iter().flatten().filter(|host| !changed.contains(host));
    let removed = removed.map(|host| t!("console-app-host-removed", host = host));
    let mut lines: Vec<String> = [t!("console-app-saved")].into_iter().chain(removed).collect();
    if change.application.settings.claims != saved.settings.claims {
        let unreachable =
            change.application.warnings.iter().filter(|it| matches!(it, Warning::UnreachableClaim { .. }));
        let notes: Vec<_> = unreachable.map(Warning::describe).chain(hidden_claims).collect();
        lines.extend(first_entries(notes.into_iter(), MAX_CLAIM_NOTES));
    }
    Ok(done(PAGE, lines.join("\n")).for_id(&saved.id))
}

/// Parses the lifetime of refresh tokens, in seconds.
fn parse_lifetime(input: &Text) -> Result<Option<u64>, ManagementRefusal> {
    input
        .optional()
        .map(str::parse)
        .transpose()
        .map_err(|_| ManagementRefusal::InvalidApplication(InvalidField::RefreshLifetime))
}

/// Formats the allowed scopes for display, with `openid` first. `openid` is always allowed, and listing it keeps "no
/// other scopes" from looking like an unset value.
fn with_openid(allowed_scopes: &[String]) -> String {
    [&["openid".to_owned()], allowed_scopes].concat().join(", ")
}

/// Returns each form field with the value that the form shows for these settings, split into words.
fn form_values(settings: &ApplicationFields) -> [(FormField, Vec<String>); 17] {
    let list = |entries: &Option<Vec<String>>| entries.clone().unwrap_or_default();
    let checkbox = |is_checked: bool| words(is_checked.then_some("yes"));
    [
        (field!(Change.name), words(settings.name.as_deref())),
        (field!(Change.description), words(settings.description.as_deref())),
        (field!(Change.url), words(settings.url.as_deref())),
        (field!(Change.hosts), list(&settings.hosts)),
        (field!(Change.remote_user), words(settings.remote_user.as_deref())),
        (field!(Change.allow_app_passwords), checkbox(settings.allow_app_passwords == Some(true))),
        (field!(Change.redirect_uris), list(&settings.redirect_uris)),
        (field!(Change.allow_http), checkbox(settings.allow_http == Some(true))),
        (field!(Change.post_logout_redirect_uris), list(&settings.post_logout_redirect_uris)),
        (field!(Change.backchannel_logout_uri), words(settings.backchannel_logout_uri.as_deref())),
        (field!(Change.allowed_scope), list(&settings.allowed_scopes)),
        (field!(Change.scope), list(&settings.scopes)),
        (field!(Change.claims), words(settings.claims.iter().flatten().map(String::as_str))),
        (field!(Change.refresh_lifetime), settings.refresh_lifetime.iter().map(u64::to_string).collect()),
        (field!(Change.algorithm), words(settings.algorithm.as_deref())),
        (field!(Change.radius_clients), list(&settings.radius_clients)),
        (
            field!(Change.allow_missing_message_authenticator),
            checkbox(settings.require_message_authenticator == Some(false)),
        ),
    ]
}

/// Returns the baseline of the settings form, which records the values that the form shows when it is opened. It has
/// the whole value of each field, and also each single entry of the list fields.
fn baseline_of(settings: &ApplicationFields) -> Baseline {
    let mut baseline = Baseline::default();
    for (field, value) in form_values(settings) {
        baseline = baseline.with(field.name, iter::once(&value));
        if LISTS.contains(&field) {
            baseline = baseline.with(field.name, value.iter());
        }
    }
    baseline
}

/// Returns the fields that somebody else has changed since the form was opened. `shown` has the values that the form
/// showed then. If it is `None`, the result is empty.
fn changed_meanwhile(saved: &ApplicationFields, shown: Option<&Baseline>) -> Vec<FormField> {
    let values = form_values(saved).into_iter();
    let changed = values.filter(|(field, value)| shown.is_some_and(|shown| !shown.contains(field.name, value)));
    changed.map(|(field, _)| field).collect()
}

pub fn settings_tab(frame: &Frame, application: &ApplicationView) -> AnyView {
    if can_change(frame, application) {
        return settings_form(application);
    }
    let banner =
        (application.source != Source::Store).then(|| text_banner(Tone::Neutral, t!("admin-application-read-only")));
    (banner, read_only(&application.settings)).into_any()
}

fn settings_form(application: &ApplicationView) -> AnyView {
    let saved = &application.settings;
    let shown = Some(field!(Change.baseline).value_or("")).filter(|it| !it.is_empty()).map(Baseline);
    let changed = changed_meanwhile(saved, shown.as_ref());
    let fields = Fields::new(Change::PATH, saved).with_baseline(shown);

    let hidden = vec![(field!(Change.id), application.id.clone()), (field!(Change.baseline), baseline_of(saved).0)];
    let connection = match application.connection {
        ConnectionKind::ReverseProxy => {
            (fields.hosts(t!("console-app-hosts", "hint")), fields.remote_user(), fields.app_passwords()).into_any()
        }
        ConnectionKind::Radius => fields.radius_clients(),
        ConnectionKind::SharedAccount => fields.totp_secret(),
        ConnectionKind::OpenId => vec![
            fields.redirect_uris(),
            fields.post_logout_uris(),
            fields.backchannel_uri(),
            fields.allowed_scopes(),
            fields.granted_scopes(),
            fields.claims(),
            fields.refresh_lifetime(),
            fields.algorithm(),
        ]
        .into_any(),
    };

    let url = match application.connection {
        ConnectionKind::Radius => fields.instructions_link(),
        ConnectionKind::SharedAccount => fields.site(),
        ConnectionKind::OpenId | ConnectionKind::ReverseProxy => fields.start_page(),
    };
    let fields = vec![fields.name(), fields.description(), url, connection];

    let form = view! { <Form action=Change::PATH hidden label=t!("console-app-save")>{fields}</Form> }.into_any();
    ((!changed.is_empty()).then(|| changes_panel(saved, &changed)), form).into_any()
}

/// Shows the saved values of the `changed` fields.
fn changes_panel(settings: &ApplicationFields, changed: &[FormField]) -> AnyView {
    let facts = labelled_settings(settings).into_iter().filter(|(field, ..)| changed.contains(field));
    let or_unset = |value: Option<String>| value.unwrap_or_else(|| t!("console-app-changed-meanwhile", "unset"));
    let facts = fact_list(facts.map(|(_, label, value)| (label, isolated(or_unset(value)))));

    view! {
        <Panel title=t!("console-app-changed-meanwhile") is_narrow=true>
            {hint_line(t!("console-app-changed-meanwhile", "hint"))}
            {facts}
        </Panel>
    }
    .into_any()
}

fn read_only(settings: &ApplicationFields) -> AnyView {
    let facts = fact_list(labelled_settings(settings).map(|(_, label, value)| (label, value.map(isolated))));
    view! { <Panel is_narrow=true>{facts}</Panel> }.into_any()
}

/// Returns each setting as its field, its label, and its value if it has one.
fn labelled_settings(settings: &ApplicationFields) -> [(FormField, String, Option<String>); 18] {
    let list = |entries: &Option<Vec<String>>| entries.as_ref().map(|entries| entries.join(", "));
    let yes_if = |is_set: bool| is_set.then(|| t!("console-settings-yes"));
    let labelled = [
        (field!(Change.name), t!("console-name"), settings.name.clone()),
        (field!(Change.description), t!("console-description"), settings.description.clone()),
        (field!(Change.url), t!("console-app-start-page"), settings.url.clone()),
        (field!(Change.hosts), t!("console-app-hosts"), list(&settings.hosts)),
        (
            field!(Change.remote_user),
            t!("console-app-remote-user"),
            settings.remote_user.as_deref().and_then(RemoteUser::from_name).map(remote_user_label),
        ),
        (
            field!(Change.allow_app_passwords),
            t!("console-app-allow-app-passwords"),
            yes_if(settings.allow_app_passwords == Some(true)),
        ),
        ("public".into(), t!("console-type"), settings.public.map(client_type)),
        (field!(Change.redirect_uris), t!("console-app-redirect-uris"), list(&settings.redirect_uris)),
        (field!(Change.allow_http), t!("console-app-allow-http"), yes_if(settings.allow_http == Some(true))),
        (
            field!(Change.post_logout_redirect_uris),
            t!("console-app-post-logout-uris"),
            list(&settings.post_logout_redirect_uris),
        ),
        (
            field!(Change.backchannel_logout_uri),
            t!("console-app-backchannel-uri"),
            settings.backchannel_logout_uri.clone(),
        ),
        (field!(Change.algorithm), t!("console-app-algorithm"), settings.algorithm.clone()),
        (
            field!(Change.allowed_scope),
            t!("console-app-scopes", "allowed"),
            settings.allowed_scopes.as_deref().map(with_openid),
        ),
        (field!(Change.scope), t!("console-app-scopes", "granted"), list(&settings.scopes)),
        (field!(Change.claims), t!("console-app-custom-claims"), list(&settings.claims)),
        (
            field!(Change.refresh_lifetime),
            t!("console-app-refresh-lifetime"),
            settings.refresh_lifetime.map(after_last_use),
        ),
        (field!(Change.radius_clients), t!("console-radius-clients"), list(&settings.radius_clients)),
        (
            field!(Change.allow_missing_message_authenticator),
            t!("console-radius-exception"),
            yes_if(settings.require_message_authenticator == Some(false)),
        ),
    ];

    labelled.map(|(field, label, value)| (field, label, value.filter(|value| !value.is_empty())))
}
