//! `/admin/applications` and `/admin/application`: the applications that sign people in with OpenID Connect.

use postern_core::model::Permission::ManageAccounts;

use super::components::{
    SCRIPTS, card, disclosure, filter_form, form, link, names, page, section, select, table, text_field, two_lines, url,
};
use super::{Frame, action_summary, authorize, done, load};
use crate::admin::{AdminRefusal, AdminService, ApplicationCredentials, ApplicationView, Result};
use crate::gate::AccessVerdict;
use crate::oidc::{Algorithm, ApplicationFields, Claims, InvalidField, RefusedRequest, Scope, Source, path};
use crate::ui::prelude::*;

const LIST: Page = Page::AdminApplications;
const DETAILS: Page = Page::AdminApplication;

/// The fields of the form that registers an application or, with `id`, changes it.
const FIELDS: [&str; 11] = [
    field!(Save.id),
    field!(Save.name),
    field!(Save.redirect_uris),
    field!(Save.post_logout_redirect_uris),
    field!(Save.backchannel_logout_uri),
    field!(Save.url),
    field!(Save.level),
    field!(Save.fresh),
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
    pub refusals: Vec<RefusedRequest>,
    /// The account that was entered for a preview.
    pub account: String,
    pub preview: Option<(AccessVerdict, Claims)>,
}

async fn load_details(admin: AdminService, mut frame: Frame) -> Result<Reply> {
    let Some(id) = query("id").or_else(|| frame.flash.echoed(field!(Save.id)).map(str::to_owned)) else {
        return Ok(Reply::redirect(LIST));
    };
    let (application, refusals) = admin.application(&id).await?;
    let account = query("account").unwrap_or_default();
    let preview = match account.trim() {
        "" => None,
        account => frame.or_show(admin.preview_claims(&id, &account).await)?,
    };
    let title = application.fields.name.clone();
    let issuer = site().origin.clone();
    let view = details_view(&frame, Details { issuer, application, refusals, account, preview });
    Ok(Reply::page(title, &["local-time.js", "copy.js"], view))
}

#[server(prefix = "/forms", endpoint = "admin/applications/{action}", protocol = HtmlForm)]
#[allow(clippy::too_many_arguments, reason = "one for each field of the form")]
async fn save(
    id: Input,
    name: Input,
    redirect_uris: Input,
    post_logout_redirect_uris: Input,
    backchannel_logout_uri: Input,
    url: Input,
    level: Input,
    fresh: Input,
    who: Input,
    algorithm: Input,
    kind: Input,
) -> UiResult {
    let admin = authorize().await?;
    let text = |input: Input| input.text().to_owned();
    let list = |input: Input| input.text().split_whitespace().map(str::to_owned).collect();
    let fields = ApplicationFields {
        name: text(name),
        redirect_uris: list(redirect_uris),
        post_logout_redirect_uris: list(post_logout_redirect_uris),
        backchannel_logout_uri: text(backchannel_logout_uri),
        url: text(url),
        level: text(level),
        fresh: text(fresh),
        who: list(who),
        algorithm: text(algorithm),
    };
    let Some(id) = id.optional() else {
        return Ok(show_credentials(admin.register_application(&fields, kind.text() == "public").await?));
    };
    admin.change_application(id, &fields).await?;
    Ok(done(DETAILS, t!("admin-application-changed")).for_id(id))
}

async fn summarize_save(form: Save) -> UiResult<ActionSummary> {
    let summary = match form.id.optional() {
        Some(_) => summarize(t!("admin-save-application"), &form.id).await?,
        None if form.kind.text() == "public" => action_summary(t!("admin-register-application"))
            .detail(t!("admin-client-kind"), t!("admin-client-kind", "public")),
        None => action_summary(t!("admin-register-application")),
    };
    let who = form.who.optional().map_or_else(|| t!("admin-application-everybody"), str::to_owned);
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
    let (application, _) = authorize().await?.application(id.text()).await?;
    Ok(action_summary(action).detail(t!("admin-application"), application.fields.name))
}

#[server(prefix = "/forms", endpoint = "admin/applications/replace-secret", protocol = HtmlForm)]
async fn replace_secret(id: Input) -> UiResult {
    Ok(show_credentials(authorize().await?.replace_application_secret(id.text()).await?))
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
    ApplicationCredentials { issuer, client_id, client_secret }: ApplicationCredentials,
) -> AnyView {
    let lede = if client_secret.is_some() {
        t!("admin-application-values", "secret")
    } else {
        t!("admin-application-values", "public")
    };
    let secret = client_secret.map(|secret| copy_box("secret", t!("admin-client-secret"), secret.expose().clone()));
    let href = details_url(&client_id);
    view! {
        <SingleColumn class="act">
            <Heading title=t!("admin-application-values") lede />
            <Card class="stack">{values(&issuer, &client_id)}{secret}</Card>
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
    let rows = applications.into_iter().map(|ApplicationView { client_id, fields, .. }| {
        let fresh = (!fields.fresh.is_empty()).then(|| t!("admin-application-fresh-within", age = fields.fresh));
        [
            link(details_url(&client_id), fields.name),
            names(fields.redirect_uris),
            two_lines(fields.level, fresh),
            if fields.who.is_empty() { t!("admin-application-everybody").into_any() } else { names(fields.who) },
        ]
    });
    let headings = [t!("admin-name"), t!("admin-redirect-uris"), t!("admin-minimum-level"), t!("admin-access")];
    let register =
        frame.has(ManageAccounts).then(|| section(t!("admin-register-application"), settings_form(frame, None)));
    let intro = view! { <p class="lede">{t!("admin-applications-intro")}</p> };
    page(frame, t!("admin-applications"), (intro, table(headings, rows, t!("admin-no-oidc-applications")), register))
}

pub fn details_view(frame: &Frame, Details { issuer, application, refusals, account, preview }: Details) -> AnyView {
    let ApplicationView { client_id, public, source, fields } = &application;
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
    let settings = if *source == Source::Store && frame.has(ManageAccounts) {
        let hidden = || vec![("id", client_id.clone())];
        let replace = view! {
            <p>{t!("admin-replace-secret", "text")}</p>
            <ButtonForm once=true action=ReplaceSecret::PATH label=t!("admin-replace-secret") kind=Kind::Outlined hidden=hidden() />
        };
        let remove = view! {
            <p>{t!("admin-remove-application", "text")}</p>
            <ButtonForm once=true action=Remove::PATH label=t!("admin-remove-application") kind=Kind::Danger hidden=hidden() />
        };
        let replace = (!public).then(|| disclosure(t!("admin-replace-secret"), false, replace));
        (
            settings_form(frame, Some(&application)),
            card((replace, disclosure(t!("admin-remove-application"), false, remove))),
        )
            .into_any()
    } else {
        let note =
            (*source != Source::Store).then(|| view! { <p class="quiet">{t!("admin-application-read-only")}</p> });
        (note, card(code_facts(members(serde_json::json!(fields).as_object().cloned().unwrap_or_default())))).into_any()
    };
    let content = (
        section(
            t!("admin-application-values"),
            view! { <div class="card stack">{values(&issuer, client_id)}{endpoints}</div> },
        ),
        section(t!("admin-last-refusals"), refusals_table(frame, refusals)),
        section(t!("admin-preview-claims"), preview_form(client_id, account, preview)),
        section(t!("admin-application-settings"), settings),
    );
    page(&Frame { page: LIST, ..frame.clone() }, fields.name.clone(), content)
}

fn refusals_table(frame: &Frame, refusals: Vec<RefusedRequest>) -> AnyView {
    let rows = refusals.into_iter().map(|RefusedRequest { at, error, description, value }| {
        [
            view! { <RelativeTime at now=frame.now /> }.into_any(),
            view! { <code>{error}</code><p class="quiet small" lang="en">{description}</p> }.into_any(),
            names(value),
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
    object.into_iter().filter(|(_, value)| value != "").map(|(name, value)| (name, value.to_string())).collect()
}

/// Renders protocol names, which are not translated, and their values.
fn code_facts(facts: Vec<(String, String)>) -> AnyView {
    let facts = facts.into_iter().map(|(name, value)| view! { <Fact name><code>{value}</code></Fact> }).collect_view();
    view! { <div class="claims"><Facts>{facts}</Facts></div> }.into_any()
}

/// Renders the form for a new application, or for the `current` one.
fn settings_form(frame: &Frame, current: Option<&ApplicationView>) -> AnyView {
    let saved = current.map(|application| application.fields.clone()).unwrap_or_default();
    // A refused form is shown as it was entered. The other forms of the page echo only the id.
    let is_echoed = frame.flash.echoed(field!(Save.name)).is_some()
        && frame.flash.echoed(field!(Save.id)) == Some(current.map_or("", |application| &application.client_id));
    let value = |name: &str, saved: String| frame.flash.echoed(name).filter(|_| is_echoed).map_or(saved, str::to_owned);
    let invalid = match frame.flash.refusal_as() {
        Some(AdminRefusal::InvalidApplication(field)) => Some(field),
        Some(AdminRefusal::ApplicationNameTaken) => Some(InvalidField::Name),
        _ => None,
    };
    let line = |field: InvalidField, label: String, saved: String, hint: String| {
        let name = field.name();
        let refused = invalid == Some(field);
        let presence = if field == InvalidField::Name { Presence::Required } else { Presence::Optional };
        view! { <TextField name label value=value(name, saved) hint refused presence maxlength=512 autocomplete="off" /> }.into_any()
    };
    let lines = |field: InvalidField, label: String, saved: Vec<String>, hint: String| {
        let name = field.name();
        let refused = invalid == Some(field);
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
    let level = field!(Save.level);
    let algorithm = field!(Save.algorithm);
    let kind = field!(Save.kind);
    let more = (
        line(InvalidField::Fresh, t!("admin-fresh"), saved.fresh, t!("admin-fresh", "hint")),
        lines(
            InvalidField::PostLogoutRedirectUris,
            t!("admin-post-logout-uris"),
            saved.post_logout_redirect_uris,
            t!("admin-post-logout-uris", "hint"),
        ),
        line(
            InvalidField::BackchannelLogoutUri,
            t!("admin-backchannel-uri"),
            saved.backchannel_logout_uri,
            t!("admin-backchannel-uri", "hint"),
        ),
        line(InvalidField::Url, t!("admin-start-url"), saved.url, t!("admin-start-url", "hint")),
        select(algorithm, algorithm, t!("admin-signature"), algorithms, &value(algorithm, saved.algorithm)),
    );
    let fields = (
        current.map(
            |application| view! { <input type="hidden" name=field!(Save.id) value=application.client_id.clone() /> },
        ),
        line(InvalidField::Name, t!("admin-name"), saved.name, t!("admin-application-name-hint")),
        lines(
            InvalidField::RedirectUris,
            t!("admin-redirect-uris"),
            saved.redirect_uris,
            t!("admin-redirect-uris", "hint"),
        ),
        current.is_none().then(|| select(kind, kind, t!("admin-client-kind"), kinds, &value(kind, String::new()))),
        select(level, level, t!("admin-minimum-level"), levels, &value(level, saved.level)),
        lines(InvalidField::Who, t!("admin-who"), saved.who, t!("admin-who", "hint")),
        disclosure(t!("admin-more-settings"), is_echoed, view! { <div class="stack">{more}</div> }),
    );
    let (action, label) = match current {
        Some(_) => (action::<Save>("change"), t!("admin-save-application")),
        None => (action::<Save>("register"), t!("admin-register")),
    };
    card(form(action, fields, label, Kind::Filled))
}
