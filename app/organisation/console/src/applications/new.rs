//! The forms below `/admin/applications/new` that add an application without a recipe.

use itertools::Itertools;
use postern_applications::ApplicationFields;
use postern_management::{ApplicationAdmins, ApplicationCredentials, ConnectionSettings, GroupView};

use super::access::{initial_fields, initial_radius_fields, parse_initial_fields};
use super::fields::{Fields, entries, host_entries};
use super::page::Tab;
use super::secrets::show_credentials;
use crate::prelude::*;
use crate::trial::tried_form;

const CHOICE: Page = paths::NEW_APPLICATION;
const PROXY: Page = paths::NEW_PROXY_APPLICATION;
const OPENID: Page = paths::NEW_OPENID_APPLICATION;
const RADIUS: Page = paths::NEW_RADIUS_APPLICATION;

const PUBLIC: &str = "public";

pub fn routes() -> Router<Console> {
    PROXY
        .router(load_proxy_form)
        .merge(OPENID.router(load_openid_form))
        .merge(RADIUS.router(load_radius_form))
        .merge(tried_form::<AddProxy>(PROXY))
        .merge(tried_form::<AddOpenid>(OPENID))
        .merge(tried_form::<AddRadius>(RADIUS))
}

pub fn client_type(is_public: bool) -> String {
    if is_public { t!("console-app-client-type", "public") } else { t!("console-app-client-type", "confidential") }
}

async fn load_proxy_form(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    let page = proxy_view(frame, admin.groups().list().await?, &admin.applications().connection_settings().await?);
    Ok(page_reply(t!("console-app-add"), page))
}

async fn load_openid_form(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    Ok(page_reply(t!("console-app-add"), openid_view(frame, admin.groups().list().await?)))
}

async fn load_radius_form(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    Ok(page_reply(t!("console-app-add"), radius_view(frame, admin.groups().list().await?)))
}

#[server(prefix = "/forms", endpoint = "admin/applications/add-proxy", protocol = HtmlForm<Console>)]
async fn add_proxy(
    name: Text,
    hosts: Text,
    level: Text,
    enrol: Text,
    everyone: Text,
    #[server(default)] group: Vec<String>,
) -> UiResult {
    let admin: Management = AddProxy::extract().await?;
    let fields = ApplicationFields {
        name: Some(name.text().to_owned()),
        hosts: Some(host_entries(&hosts)),
        ..parse_initial_fields(&everyone, &group, &level)?
    };
    let (credentials, note) = register(&admin, &fields, None, enrol.is_checked()).await?;
    Ok(show_connection(&credentials.id, t!("console-app-added-proxy", name = name.text().trim()), note))
}

#[server(prefix = "/forms", endpoint = "admin/applications/add-openid", protocol = HtmlForm<Console>)]
#[allow(clippy::too_many_arguments, reason = "one for each field of the form")]
async fn add_openid(
    name: Text,
    redirect_uris: Text,
    allow_http: Text,
    post_logout_redirect_uris: Text,
    backchannel_logout_uri: Text,
    kind: Text,
    level: Text,
    enrol: Text,
    everyone: Text,
    #[server(default)] group: Vec<String>,
) -> UiResult {
    let console = AddOpenid::state();
    let admin: Management = AddOpenid::extract().await?;

    let name = name.text().trim().to_owned();
    let fields = ApplicationFields {
        name: Some(name.clone()),
        redirect_uris: Some(entries(&redirect_uris)),
        allow_http: Some(allow_http.is_checked()),
        post_logout_redirect_uris: Some(entries(&post_logout_redirect_uris)),
        backchannel_logout_uri: backchannel_logout_uri.optional().map(str::to_owned),
        public: Some(kind.text() == PUBLIC),
        ..parse_initial_fields(&everyone, &group, &level)?
    };
    register_and_show_secret(&console, &admin, OPENID, name, &fields, None, enrol.is_checked()).await
}

#[server(prefix = "/forms", endpoint = "admin/applications/add-radius", protocol = HtmlForm<Console>)]
async fn add_radius(
    name: Text,
    radius_clients: Text,
    allow_missing_message_authenticator: Text,
    level: Text,
    everyone: Text,
    #[server(default)] group: Vec<String>,
) -> UiResult {
    let console = AddRadius::state();
    let admin: Management = AddRadius::extract().await?;

    let name = name.text().trim().to_owned();
    let fields = ApplicationFields {
        name: Some(name.clone()),
        radius_clients: Some(entries(&radius_clients)),
        require_message_authenticator: Some(!allow_missing_message_authenticator.is_checked()),
        ..parse_initial_fields(&everyone, &group, &level)?
    };
    register_and_show_secret(&console, &admin, RADIUS, name, &fields, None, false).await
}

/// Registers the application that was submitted on `page`, and shows its new secret. A public client has no secret, so
/// the admin is redirected to its Connection tab instead.
pub async fn register_and_show_secret(
    console: &Console,
    admin: &Management,
    page: Page,
    name: String,
    fields: &ApplicationFields,
    administrators: Option<&ApplicationAdmins>,
    opens_enrolment: bool,
) -> UiResult {
    // Load everything else first. The secret is shown only once, so an error after registering would lose it.
    let mut frame = Frame::load(console, admin, page).await?;
    let settings = admin.applications().connection_settings().await?;
    let (credentials, note) = register(admin, fields, administrators, opens_enrolment).await?;
    if fields.public == Some(true) {
        return Ok(show_connection(&credentials.id, t!("console-app-added-openid", name = name), note));
    }
    frame.totals.applications += 1;
    if let Some(ApplicationAdmins::Account(_)) = administrators {
        frame.totals.groups += 1;
    }
    Ok(show_credentials(admin, frame, name, credentials, note, &settings).await)
}

/// Registers an application. If `opens_enrolment` is set, this also opens an enrolment window for each person who needs
/// a passkey for the application. The second return value is a message about the opened windows.
pub async fn register(
    admin: &Management,
    fields: &ApplicationFields,
    administrators: Option<&ApplicationAdmins>,
    opens_enrolment: bool,
) -> Result<(ApplicationCredentials, Option<String>)> {
    let applications = admin.applications();
    let credentials = applications.register_with(fields, administrators).await?;
    let Some(people) = credentials.need_passkey.as_ref().filter(|_| opens_enrolment) else {
        return Ok((credentials, None));
    };

    let count = Box::pin(applications.open_enrolment_windows(&people.items)).await;
    Ok((credentials, Some(t!("console-open-enrolment", "summary", count = count))))
}

pub fn show_connection(id: &str, outcome: String, note: Option<String>) -> Reply {
    let text = std::iter::once(outcome).chain(note).join(" ");
    done(paths::APPLICATION, text).with_query(&format!("id={id}&tab={}", Tab::Connection.name()))
}

pub fn proxy_view(frame: Frame, groups: Vec<GroupView>, settings: &ConnectionSettings) -> AnyView {
    let content = if settings.issuer.starts_with("https:") {
        let empty = ApplicationFields::default();
        let fields = Fields::new(AddProxy::PATH, &empty);
        let hosts = fields.hosts(t!("console-app-hosts", "new-hint"));
        add_form(AddProxy::PATH, (fields.name(), hosts, initial_fields(AddProxy::PATH, groups)).into_any())
    } else {
        warning_banner(t!("console-app-proxy", "not-ready"))
    };
    form_view(frame, t!("console-app-proxy"), content)
}

pub fn openid_view(frame: Frame, groups: Vec<GroupView>) -> AnyView {
    let empty = ApplicationFields::default();
    let fields = Fields::new(AddOpenid::PATH, &empty);

    let field = field!(AddOpenid.kind);
    let card = |value: &str, hint: String| {
        let label = client_type(value == PUBLIC);
        let checked = value != PUBLIC;
        view! { <RadioCard field value=value.to_owned() label hints=vec![hint] checked /> }.into_any()
    };
    let cards = vec![
        card("confidential", t!("console-app-client-type", "confidential-hint")),
        card(PUBLIC, t!("console-app-client-type", "public-hint")),
    ];
    let kind = view! { <Fieldset legend=t!("console-type")>{cards}</Fieldset> };

    let fields = (
        fields.name(),
        fields.redirect_uris(),
        fields.collapsed_logout_uris(),
        kind,
        initial_fields(AddOpenid::PATH, groups),
        hint_line(t!("console-app-scopes", "new")),
    )
        .into_any();
    form_view(frame, t!("console-app-openid"), add_form(AddOpenid::PATH, fields))
}

pub fn radius_view(frame: Frame, groups: Vec<GroupView>) -> AnyView {
    let empty = ApplicationFields::default();
    let fields = Fields::new(AddRadius::PATH, &empty);
    let fields = vec![fields.name(), fields.radius_clients(), initial_radius_fields(AddRadius::PATH, groups)];
    form_view(frame, t!("console-radius"), add_form(AddRadius::PATH, fields.into_any()))
}

pub fn add_form(action: &'static str, fields: AnyView) -> AnyView {
    view! {
        <Form action label=t!("console-app-add") cancel=paths::APPLICATIONS.path()>{fields}</Form>
    }
    .into_any()
}

pub fn form_view(frame: Frame, title: String, content: AnyView) -> AnyView {
    let parents = vec![NavLink::new(t!("console-app-add"), CHOICE.path())];
    view! { <ConsolePage frame title parents>{content}</ConsolePage> }.into_any()
}
