//! `/admin/applications` and `/admin/application`: all applications. Those that use OpenID Connect can
//! be registered and changed here.

use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use postern_core::model::Permission::ManageAccounts;
use sha2::{Digest as _, Sha256};

use super::components::{
    SCRIPTS, card, disclosure, filter_form, form, link, list, names, optional_time, page, section, select, table,
    text_field, time, two_lines, url,
};
use super::{Frame, action_summary, authorize, done, load};
use crate::admin::{
    AdminRefusal, AdminService, ApplicationCredentials, ApplicationDetails, ApplicationView, ConnectionKind,
    RefusalView, Result,
};
use crate::applications::{AccessVerdict, Algorithm, ApplicationFields, InvalidField, Scope, Source, Warning};
use crate::oidc::{Claims, path};
use crate::ui::prelude::*;

const LIST: Page = Page::AdminApplications;
const DETAILS: Page = Page::AdminApplication;

const EVERYONE: &str = "everyone";

/// The fields of the form that registers an application or, with `id`, changes it.
const FIELDS: [&str; 13] = [
    field!(Save.id),
    field!(Save.version),
    field!(Save.name),
    field!(Save.redirect_uris),
    field!(Save.post_logout_redirect_uris),
    field!(Save.backchannel_logout_uri),
    field!(Save.url),
    field!(Save.level),
    field!(Save.fresh),
    field!(Save.admits),
    field!(Save.who),
    field!(Save.algorithm),
    field!(Save.kind),
];

pub fn routes() -> Routes {
    Routes::new()
        .page(LIST, || load(LIST, load_list))
        .page(DETAILS, || load(DETAILS, load_details))
        .form_at::<Save>("register", LIST, &FIELDS)
        .with_summary(summarize_save)
        .form_at::<Save>("change", DETAILS, &FIELDS)
        .with_summary(summarize_save)
        .form::<ReplaceSecret>(DETAILS, &[field!(ReplaceSecret.id)])
        .with_summary(async |form: ReplaceSecret| summarize(t!("admin-replace-secret"), &form.id).await)
        .form::<RemovePreviousSecret>(DETAILS, &[field!(RemovePreviousSecret.id)])
        .with_summary(async |form: RemovePreviousSecret| summarize(t!("admin-remove-previous-secret"), &form.id).await)
        .form::<Remove>(DETAILS, &[field!(Remove.id)])
        .with_summary(async |form: Remove| Ok(summarize(t!("admin-remove-application"), &form.id).await?.destructive()))
}

async fn load_list(admin: AdminService, frame: Frame) -> Result<Reply> {
    Ok(Reply::page(t!("admin-applications"), SCRIPTS, list_view(&frame, admin.applications().await?)))
}

/// What the page of an application shows.
pub struct Details {
    pub issuer: String,
    pub application: ApplicationView,
    pub refusals: Vec<RefusalView>,
    /// The account that was entered for a preview.
    pub account: String,
    pub preview: Option<(AccessVerdict, Claims)>,
}

async fn load_details(admin: AdminService, mut frame: Frame) -> Result<Reply> {
    let Some(id) = query("id").or_else(|| frame.flash.echoed(field!(Save.id)).map(str::to_owned)) else {
        return Ok(Reply::redirect(LIST));
    };
    let ApplicationDetails { application, refusals } = admin.application(&id).await?;
    let account = query("account").unwrap_or_default();
    let preview = match account.trim() {
        "" => None,
        account => frame.or_show(admin.preview_claims(&id, &account).await)?,
    };
    let title = application.name.clone();
    let issuer = site().origin.clone();
    let view = details_view(&frame, Details { issuer, application, refusals, account, preview });
    Ok(Reply::page(title, &["local-time.js", "copy.js"], view))
}

#[server(prefix = "/forms", endpoint = "admin/applications/{action}", protocol = HtmlForm)]
#[allow(clippy::too_many_arguments, reason = "one for each field of the form")]
async fn save(
    id: Input,
    version: Input,
    name: Input,
    redirect_uris: Input,
    post_logout_redirect_uris: Input,
    backchannel_logout_uri: Input,
    url: Input,
    level: Input,
    fresh: Input,
    admits: Input,
    who: Input,
    algorithm: Input,
    kind: Input,
) -> UiResult {
    let admin = authorize().await?;
    let text = |input: Input| Some(input.text().to_owned());
    let invalid = AdminRefusal::InvalidApplication;
    let level = level.optional().map(str::parse).transpose().map_err(|_| invalid(InvalidField::Level))?;
    let fresh =
        fresh.optional().map(humantime::parse_duration).transpose().map_err(|_| invalid(InvalidField::Fresh))?;
    let fields = ApplicationFields {
        name: text(name),
        redirect_uris: Some(words(&redirect_uris)),
        post_logout_redirect_uris: Some(words(&post_logout_redirect_uris)),
        backchannel_logout_uri: text(backchannel_logout_uri),
        url: text(url),
        level,
        fresh: Some(fresh.map_or(0, |age| age.as_secs().max(1))),
        who: Some(who_of(&admits, &who)),
        algorithm: text(algorithm),
        ..ApplicationFields::default()
    };
    let Some(id) = id.optional() else {
        let fields = ApplicationFields { public: Some(kind.text() == "public"), ..fields };
        return Ok(show_credentials(admin.register_application(&fields).await?));
    };
    let saved = admin.application(id).await?.application.settings;
    // The form sends every setting, so an old one would undo what somebody else has changed.
    if version.optional().is_some_and(|shown| shown != version_of(&saved)) {
        return Err(AdminRefusal::ApplicationChangedMeanwhile.into());
    }
    // The form has no start date, so a level that it leaves alone keeps its own.
    let fields = ApplicationFields { level: level.filter(|_| level != saved.level), ..fields };
    let impact = admin.change_application(id, &fields).await?.impact;
    let mut lines = vec![t!("admin-application-changed")];
    let [lose, need, gain] = [impact.lose_access, impact.need_factor, impact.gain_access].map(|people| people.total);
    if lose + need + gain > 0 {
        lines.push(t!("admin-application-impact", lose = lose, need = need, gain = gain));
    }
    Ok(done(DETAILS, lines.join("\n")).for_id(id))
}

fn version_of(settings: &ApplicationFields) -> String {
    BASE64URL_NOPAD.encode(&Sha256::digest(serde_json::json!(settings).to_string()))
}

fn words(input: &Input) -> Vec<String> {
    input.text().split_whitespace().map(str::to_owned).collect()
}

/// Returns who the form admits. Every account is an explicit choice.
fn who_of(admits: &Input, listed: &Input) -> Vec<String> {
    let everyone = (admits.text() == EVERYONE).then(|| EVERYONE.to_owned());
    everyone.into_iter().chain(words(listed)).collect()
}

fn describe_who(who: &[String]) -> Vec<String> {
    if who.is_empty() {
        return vec![t!("admin-application-nobody")];
    }
    who.iter().map(|entry| if entry == EVERYONE { t!("admin-application-everybody") } else { entry.clone() }).collect()
}

fn format_secs(secs: u64) -> String {
    humantime::format_duration(Duration::from_secs(secs)).to_string()
}

async fn summarize_save(form: Save) -> UiResult<ActionSummary> {
    let summary = match form.id.optional() {
        Some(_) => summarize(t!("admin-save-application"), &form.id).await?,
        None if form.kind.text() == "public" => action_summary(t!("admin-register-application"))
            .detail(t!("admin-client-kind"), t!("admin-client-kind", "public")),
        None => action_summary(t!("admin-register-application")),
    };
    let who = describe_who(&who_of(&form.admits, &form.who)).join(" ");
    Ok(summary
        .detail(t!("admin-name"), form.name.text())
        .detail(t!("admin-redirect-uris"), form.redirect_uris.text())
        .detail(t!("admin-minimum-level"), form.level.text())
        .detail(t!("admin-access"), who)
        .detail(t!("admin-fresh"), form.fresh.text())
        .detail(t!("admin-post-logout-uris"), form.post_logout_redirect_uris.text())
        .detail(t!("admin-backchannel-uri"), form.backchannel_logout_uri.text())
        .detail(t!("admin-start-url"), form.url.text())
        .detail(t!("admin-algorithm"), form.algorithm.text()))
}

/// Describes an action on the application with this client id.
async fn summarize(action: String, id: &Input) -> UiResult<ActionSummary> {
    let application = authorize().await?.application(id.text()).await?.application;
    Ok(action_summary(action).detail(t!("admin-application"), application.name))
}

#[server(prefix = "/forms", endpoint = "admin/applications/replace-secret", protocol = HtmlForm)]
async fn replace_secret(id: Input) -> UiResult {
    Ok(show_credentials(authorize().await?.replace_application_secret(id.text()).await?))
}

#[server(prefix = "/forms", endpoint = "admin/applications/remove-previous-secret", protocol = HtmlForm)]
async fn remove_previous_secret(id: Input) -> UiResult {
    authorize().await?.remove_previous_secret(id.text()).await?;
    Ok(done(DETAILS, t!("admin-previous-secret-removed")).for_id(id.text()))
}

#[server(prefix = "/forms", endpoint = "admin/applications/remove", protocol = HtmlForm)]
async fn remove(id: Input) -> UiResult {
    authorize().await?.remove_application(id.text()).await?;
    Ok(done(LIST, t!("admin-application-removed")))
}

fn show_credentials(credentials: ApplicationCredentials) -> Reply {
    Reply::page(t!("admin-application-values"), &["copy.js"], credentials_view(credentials))
}

pub fn credentials_view(
    ApplicationCredentials { id, issuer, client_secret, warnings, .. }: ApplicationCredentials,
) -> AnyView {
    let lede = if client_secret.is_some() {
        t!("admin-application-values", "secret")
    } else {
        t!("admin-application-values", "public")
    };
    let secret = client_secret.map(|secret| copy_box("secret", t!("admin-client-secret"), secret.expose().clone()));
    let href = details_url(&id);
    let issuer = issuer.unwrap_or_default();
    view! {
        <SingleColumn class="act">
            <Heading title=t!("admin-application-values") lede />
            <Card class="stack">{values(&issuer, &id)}{secret}</Card>
            {warnings_card(&warnings)}
            <p class="next-step"><ButtonLink label=t!("admin-application-open") href /></p>
        </SingleColumn>
    }
    .into_any()
}

fn values(issuer: &str, client_id: &str) -> AnyView {
    let discovery = copy_box("discovery", t!("admin-discovery-url"), format!("{issuer}{}", path::DISCOVERY));
    let client_id = copy_box("client-id", t!("admin-client-id"), client_id.to_owned());
    (copy_box("issuer", t!("admin-issuer"), issuer.to_owned()), discovery, client_id).into_any()
}

fn copy_box(id: &'static str, label: String, text: String) -> AnyView {
    let not_copied = t!("app-password-not-copied");
    let copied = t!("app-password-copied");
    let copy = t!("admin-copy");
    view! { <CopyBox id text label copy copied not_copied /> }.into_any()
}

fn details_url(client_id: &str) -> String {
    url(DETAILS, &[("id", Some(client_id))])
}

pub fn list_view(frame: &Frame, applications: Vec<ApplicationView>) -> AnyView {
    let rows =
        applications.into_iter().map(|ApplicationView { id, name, level, last_request_at, settings, .. }| {
            let fresh = settings.fresh.map(|secs| t!("admin-application-fresh-within", age = format_secs(secs)));
            [
                link(details_url(&id), name),
                names(settings.hosts.or(settings.redirect_uris).unwrap_or_default()),
                two_lines(level.to_string(), fresh),
                names(describe_who(&settings.who.unwrap_or_default())),
                optional_time(last_request_at.as_deref(), frame.now),
            ]
        });
    let headings = [
        t!("admin-name"),
        t!("admin-hosts-or-uris"),
        t!("admin-minimum-level"),
        t!("admin-access"),
        t!("admin-last-request"),
    ];
    let register =
        frame.has(ManageAccounts).then(|| section(t!("admin-register-application"), settings_form(frame, None)));
    let intro = view! { <p class="lede">{t!("admin-applications-intro")}</p> };
    page(frame, t!("admin-applications"), (intro, table(headings, rows, t!("admin-applications-none")), register))
}

pub fn details_view(frame: &Frame, Details { issuer, application, refusals, account, preview }: Details) -> AnyView {
    let id = &application.id;
    let is_openid = application.connection == ConnectionKind::OpenId;
    let content = (
        warnings_card(&application.warnings),
        is_openid.then(|| section(t!("admin-application-values"), values_card(&issuer, id))),
        section(t!("admin-last-refusals"), refusals_table(frame, refusals)),
        is_openid.then(|| section(t!("admin-preview-claims"), preview_form(id, account, preview))),
        section(t!("admin-application-settings"), settings(frame, &application)),
    );
    page(&Frame { page: LIST, ..frame.clone() }, application.name.clone(), content)
}

fn warnings_card(warnings: &[Warning]) -> Option<AnyView> {
    list(warnings.iter().map(Warning::describe).collect()).map(card)
}

fn values_card(issuer: &str, client_id: &str) -> AnyView {
    let endpoints = [
        ("authorization_endpoint", path::AUTHORIZE),
        ("token_endpoint", path::TOKEN),
        ("userinfo_endpoint", path::USERINFO),
        ("jwks_uri", path::JWKS),
        ("end_session_endpoint", path::LOGOUT),
    ];
    let endpoints = endpoints.map(|(name, path)| (name.to_owned(), format!("{issuer}{path}")));
    let scopes = ("scope".to_owned(), Scope::ALL.map(Scope::name).join(" "));
    let endpoints =
        disclosure(t!("admin-endpoints"), false, code_facts(endpoints.into_iter().chain([scopes]).collect()));
    view! { <div class="card stack">{values(issuer, client_id)}{endpoints}</div> }.into_any()
}

fn settings(frame: &Frame, application: &ApplicationView) -> AnyView {
    let settings = serde_json::json!(application.settings).as_object().cloned().unwrap_or_default();
    let facts = card(code_facts(members(settings)));
    if application.source != Source::Store {
        return (view! { <p class="quiet">{t!("admin-application-read-only")}</p> }, facts).into_any();
    }
    if !frame.has(ManageAccounts) {
        return facts;
    }
    let button = |action: &'static str, label: String, text: String, kind| {
        let hidden = vec![("id", application.id.clone())];
        let content = view! { <p>{text}</p><ButtonForm once=true action label=label.clone() kind hidden /> };
        disclosure(label, false, content)
    };
    let secret = (application.settings.public == Some(false)).then(|| {
        if application.warnings.contains(&Warning::PreviousSecret) {
            let text = t!("admin-remove-previous-secret", "text");
            button(RemovePreviousSecret::PATH, t!("admin-remove-previous-secret"), text, Kind::Outlined)
        } else {
            button(ReplaceSecret::PATH, t!("admin-replace-secret"), t!("admin-replace-secret", "text"), Kind::Outlined)
        }
    });
    let remove =
        button(Remove::PATH, t!("admin-remove-application"), t!("admin-remove-application", "text"), Kind::Danger);
    let form = match application.connection {
        ConnectionKind::OpenId => settings_form(frame, Some(application)),
        ConnectionKind::ReverseProxy => {
            (view! { <p class="quiet">{t!("admin-application-by-command")}</p> }, facts).into_any()
        }
    };
    (form, card((secret, remove))).into_any()
}

fn refusals_table(frame: &Frame, refusals: Vec<RefusalView>) -> AnyView {
    let rows = refusals.into_iter().map(|RefusalView { at, account, error, description, value }| {
        [
            time(&at, frame.now),
            view! { <code>{error}</code><p class="quiet small" lang="en">{description}</p> }.into_any(),
            names(account.into_iter().chain(value)),
        ]
    });
    table([t!("admin-time"), t!("admin-reason"), t!("admin-details")], rows, t!("admin-no-refusals"))
}

fn preview_form(client_id: &str, account: String, preview: Option<(AccessVerdict, Claims)>) -> AnyView {
    let field = text_field("account", "account", t!("admin-preview-account"), account, None);
    let fields = view! { <input type="hidden" name="id" value=client_id.to_owned() />{field} };
    let preview =
        preview.map(|(verdict, claims)| card((view! { <p>{verdict.describe()}</p> }, code_facts(members(claims)))));
    (filter_form(DETAILS, fields, t!("admin-preview")), preview).into_any()
}

/// Returns the members of a JSON object that are not empty, with their values as JSON.
fn members(object: Claims) -> Vec<(String, String)> {
    let is_empty = |value: &serde_json::Value| value.is_null() || value == "";
    object.into_iter().filter(|(_, value)| !is_empty(value)).map(|(name, value)| (name, value.to_string())).collect()
}

/// Renders protocol names, which are not translated, and their values.
fn code_facts(facts: Vec<(String, String)>) -> AnyView {
    let facts = facts.into_iter().map(|(name, value)| view! { <Fact name><code>{value}</code></Fact> }).collect_view();
    view! { <div class="claims"><Facts>{facts}</Facts></div> }.into_any()
}

fn identify(application: &ApplicationView, version: String) -> AnyView {
    view! {
        <input type="hidden" name=field!(Save.id) value=application.id.clone() />
        <input type="hidden" name=field!(Save.version) value=version />
    }
    .into_any()
}

fn upcoming_level(application: &ApplicationView) -> Option<AnyView> {
    let from = application.settings.level_from.as_deref()?;
    let text = t!("admin-application-upcoming-level", time = from, level = application.level);
    Some(view! { <p class="quiet small">{text}</p> }.into_any())
}

/// Renders the form for a new application, or for the `current` one.
fn settings_form(frame: &Frame, current: Option<&ApplicationView>) -> AnyView {
    let saved = current.map(|application| application.settings.clone()).unwrap_or_default();
    // A refused form is shown as it was entered. The other forms of the page echo only the id.
    let is_echoed = frame.flash.echoed(field!(Save.name)).is_some()
        && frame.flash.echoed(field!(Save.id)) == Some(current.map_or("", |application| &application.id))
        && frame.flash.refusal_as() != Some(AdminRefusal::ApplicationChangedMeanwhile);
    let value = |name: &str, saved: String| frame.flash.echoed(name).filter(|_| is_echoed).map_or(saved, str::to_owned);
    let invalid = match frame.flash.refusal_as() {
        Some(AdminRefusal::InvalidApplication(field)) => Some(field),
        Some(AdminRefusal::ApplicationNameTaken) => Some(InvalidField::Name),
        Some(AdminRefusal::UnknownGroup { .. }) => Some(InvalidField::Who),
        _ => None,
    };
    let is_refused = |name: &str| invalid.as_ref().is_some_and(|field| field.name() == name);
    let line = |name: &'static str, label: String, saved: Option<String>, hint: String| {
        let refused = is_refused(name);
        let saved = saved.unwrap_or_default();
        let presence = if name == field!(Save.name) { Presence::Required } else { Presence::Optional };
        view! { <TextField name label value=value(name, saved) hint refused presence maxlength=512 autocomplete="off" /> }.into_any()
    };
    let lines = |name: &'static str, label: String, saved: Option<Vec<String>>, hint: String| {
        let refused = is_refused(name);
        let saved = saved.unwrap_or_default();
        view! { <TextArea name label value=value(name, saved.join("\n")) hint refused rows=2 mono=true /> }.into_any()
    };
    let levels = vec![
        ("2", t!("admin-minimum-level", "code")),
        ("3", t!("admin-minimum-level", "key")),
        ("1", t!("admin-minimum-level", "email")),
    ];
    let algorithms = Algorithm::ALL.map(|algorithm| (algorithm.name(), algorithm.name().to_owned())).into();
    let kinds =
        vec![("confidential", t!("admin-client-kind", "confidential")), ("public", t!("admin-client-kind", "public"))];
    let audiences = vec![("listed", t!("admin-admits", "listed")), (EVERYONE, t!("admin-application-everybody"))];
    let (everyone, listed): (Vec<_>, _) = saved.who.into_iter().flatten().partition(|entry| entry == EVERYONE);
    let admits = field!(Save.admits);
    let level = field!(Save.level);
    let algorithm = field!(Save.algorithm);
    let kind = field!(Save.kind);
    let more = (
        line(field!(Save.fresh), t!("admin-fresh"), saved.fresh.map(format_secs), t!("admin-fresh", "hint")),
        lines(
            field!(Save.post_logout_redirect_uris),
            t!("admin-post-logout-uris"),
            saved.post_logout_redirect_uris,
            t!("admin-post-logout-uris", "hint"),
        ),
        line(
            field!(Save.backchannel_logout_uri),
            t!("admin-backchannel-uri"),
            saved.backchannel_logout_uri,
            t!("admin-backchannel-uri", "hint"),
        ),
        line(field!(Save.url), t!("admin-start-url"), saved.url, t!("admin-start-url", "hint")),
        select(
            algorithm,
            algorithm,
            t!("admin-signature"),
            algorithms,
            &value(algorithm, saved.algorithm.unwrap_or_default()),
        ),
    );
    let fields = (
        current
            .map(|application| identify(application, value(field!(Save.version), version_of(&application.settings)))),
        line(field!(Save.name), t!("admin-name"), saved.name, t!("admin-application-name-hint")),
        lines(
            field!(Save.redirect_uris),
            t!("admin-redirect-uris"),
            saved.redirect_uris,
            t!("admin-redirect-uris", "hint"),
        ),
        current.is_none().then(|| select(kind, kind, t!("admin-client-kind"), kinds, &value(kind, String::new()))),
        select(
            level,
            level,
            t!("admin-minimum-level"),
            levels,
            &value(level, saved.level.map(|it| it.to_string()).unwrap_or_default()),
        ),
        current.and_then(upcoming_level),
        select(admits, admits, t!("admin-admits"), audiences, &value(admits, everyone.concat())),
        lines(field!(Save.who), t!("admin-who"), Some(listed), t!("admin-who", "hint")),
        disclosure(t!("admin-more-settings"), is_echoed, view! { <div class="stack">{more}</div> }),
    );
    let (action, label) = match current {
        Some(_) => (action::<Save>("change"), t!("admin-save-application")),
        None => (action::<Save>("register"), t!("admin-register")),
    };
    card(form(action, fields, label, Kind::Filled))
}
