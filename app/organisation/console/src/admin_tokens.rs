//! `/admin/tokens`: the admin's own tokens for the admin API.

use postern_admin::{Departure, Ending};
use postern_core::model::{AdminToken, Permission};
use postern_management::NewAdminToken;
use postern_web::ui::path::API_REFERENCE;
use strum::VariantArray as _;

use crate::person::consequences::MAX_NAMED;
use crate::prelude::*;
use crate::trial::tried_form;

const LIST: Page = Page::ADMIN_TOKENS;
const NEW: Page = paths::NEW_ADMIN_TOKEN;
const REVOKE: Page = paths::REVOKE_ADMIN_TOKEN;

/// The lifetimes that the form offers for a new token, in days.
const LIFETIMES: [u16; 4] = [7, 30, 90, 365];
const DEFAULT_LIFETIME: u16 = 30;

pub fn routes() -> Router<Console> {
    LIST.router(load_list)
        .merge(NEW.router(load_new))
        .merge(REVOKE.router(load_revoke))
        .merge(tried_form::<Create>(NEW))
        .merge(tried_form::<Revoke>(LIST))
}

async fn load_list(admin: Management, frame: Frame, me: Option<SignedIn>) -> UiResult {
    let tokens = me.filter(|_| admin.actor().id.is_some()).map(|me| me.state.user().admin_tokens().to_vec());
    Ok(page_reply(t!("console-admin-tokens"), list_view(frame, tokens)))
}

async fn load_new(admin: Management, frame: Frame) -> UiResult {
    admin.admin_tokens().owner()?;
    Ok(page_reply(t!("console-create-admin-token"), new_view(frame)))
}

async fn load_revoke(admin: Management, frame: Frame) -> UiResult {
    admin.admin_tokens().owner()?;
    let token = own_token(&extract().await?, &requested_id())?;
    let departure = admin.departures().of(admin.actor().id.as_slice(), Ending::AdminToken(token.id)).await?;
    Ok(page_reply(t!("console-revoke-admin-token"), revoke_view(frame, &token, &departure)))
}

/// Looks up an admin token by its ID among the tokens of the signed-in account. Expired tokens are found too.
fn own_token(me: &SignedIn, id: &str) -> Result<AdminToken> {
    let token = me.state.user().admin_tokens().iter().find(|token| token.id.to_string() == id);
    Ok(token.cloned().ok_or(ManagementRefusal::NoAdminToken)?)
}

#[server(prefix = "/forms", endpoint = "admin/tokens/create", protocol = HtmlForm<Console>)]
async fn create(name: Text, #[server(default)] scope: Vec<String>, days: Text) -> UiResult {
    let console = Create::state();
    let admin: Management = Create::extract().await?;

    let find = |name: &String| Permission::VARIANTS.iter().copied().find(|permission| permission.scope() == name);
    let scopes: Vec<_> = scope.iter().map(find).collect::<Option<_>>().ok_or(AdminRefusal::Invalid(Field::Scope))?;
    let new = NewAdminToken { name: name.text(), scopes: &scopes, days: parse(days.text(), Field::Days)? };
    // Load the page's shared data (`Frame`) before creating the token. The token is shown only once, so the admin would
    // never see it if loading failed afterwards.
    let frame = Frame::load(&console, &admin, NEW).await?;
    let token = admin.admin_tokens().create(new).await?;
    let page = created_view(frame, token.expose().clone());
    Ok(page_reply(t!("console-admin-token-created"), page))
}

#[server(prefix = "/forms", endpoint = "admin/tokens/revoke", protocol = HtmlForm<Console>)]
async fn revoke(token: Text) -> UiResult {
    let admin: Management = Revoke::extract().await?;
    admin.admin_tokens().owner()?;
    let token = own_token(&extract().await?, token.text())?;
    admin.admin_tokens().revoke(token.id).await?;
    Ok(done(LIST, t!("console-revoke-admin-token", "done", name = token.name)))
}

/// Renders the list of the admin's own tokens. `tokens` is `None` for the demo's administrator, who has no account.
pub fn list_view(frame: Frame, tokens: Option<Vec<AdminToken>>) -> AnyView {
    let create = tokens.is_some().then(|| add_link(t!("console-create-admin-token"), NEW));
    let actions = view! {
        <ButtonLink label=t!("console-api-reference") href=API_REFERENCE kind=Kind::Outlined />
        {create}
    }
    .into_any();

    let empty =
        |text: String| view! { <EmptyState icon=IconName::Code title=t!("console-no-admin-tokens") text /> }.into_any();
    let content = match tokens {
        None => empty(t!("console-admin-tokens-demo")),
        Some(tokens) if tokens.is_empty() => empty(t!("console-admin-tokens-intro")),
        Some(tokens) => table(&frame, tokens),
    };

    view! { <ConsolePage frame title=t!("console-admin-tokens") actions>{content}</ConsolePage> }.into_any()
}

fn table(frame: &Frame, tokens: Vec<AdminToken>) -> AnyView {
    let columns = vec![
        Column::new(t!("console-name"), Place::FirstLine),
        Column::new(t!("console-admin-token-scopes"), Place::SecondLine),
        Column::new(t!("console-admin-token-valid-until"), Place::End),
        Column::actions(),
    ];

    let row = |token: AdminToken| {
        let label = t!("console-revoke-admin-token", "short");
        let href = id_url(REVOKE, &token.id.to_string());
        let expiry = if token.expires_at <= frame.now {
            view! { <Badge text=t!("console-admin-token-expired") /> }.into_any()
        } else {
            view! { <Day at=token.expires_at /> }.into_any()
        };
        vec![
            view! { <span class="named">{token.name.clone()}</span> }.into_any(),
            scopes(&token),
            expiry,
            section_link(label, &token.name, href),
        ]
    };

    let rows = tokens.into_iter().map(row).collect();

    view! { <Table columns rows /> }.into_any()
}

fn scopes(token: &AdminToken) -> AnyView {
    let names = token.scopes.iter().map(|scope| scope.scope().to_owned()).collect();
    view! { <Tags names /> }.into_any()
}

pub fn new_view(frame: Frame) -> AnyView {
    let checkbox = |permission: &Permission| {
        let scope = permission.scope();
        view! { <Checkbox field=field!(Create.scope) value=scope label=scope hint=describe_scope(*permission) /> }
            .into_any()
    };
    let checkboxes: Vec<_> = frame.permissions.iter().map(checkbox).collect();
    let options = LIFETIMES.map(|days| (days.to_string(), t!("console-admin-token-days", count = days))).into();
    let chosen = DEFAULT_LIFETIME.to_string();

    let fields = view! {
        <TextField label=t!("console-name") field=field!(Create.name) autocomplete="off" />
        <Fieldset legend=t!("console-admin-token-scopes") hint=t!("console-admin-token-scopes-hint")>{checkboxes}</Fieldset>
        <Select field=field!(Create.days) label=t!("console-admin-token-lifetime") options chosen />
    }
    .into_any();
    view! {
        <ConsolePage frame title=t!("console-create-admin-token")>
            <Form action=Create::PATH label=t!("console-create-admin-token") cancel=LIST.path()>{fields}</Form>
        </ConsolePage>
    }
    .into_any()
}

fn describe_scope(permission: Permission) -> String {
    match permission {
        Permission::ReadAccounts => t!("console-scope-read"),
        Permission::SupportAccounts => t!("console-scope-support"),
        Permission::ManageAccounts => t!("console-scope-manage"),
        Permission::ManageApplications => t!("console-scope-applications"),
        Permission::ManageRoles => t!("console-scope-roles"),
        Permission::ReadAuditLog => t!("console-scope-audit"),
    }
}

pub fn created_view(frame: Frame, secret: String) -> AnyView {
    view! {
        <ConsolePage frame title=t!("console-admin-token-created")>
            <Panel is_narrow=true>
                {warning_banner(t!("console-admin-token-created", "text"))}
                <CopyValue id="secret" label=t!("console-admin-token") value=secret />
                <div class="actions"><ButtonLink label=t!("console-admin-token-saved") href=LIST.path() /></div>
            </Panel>
        </ConsolePage>
    }
    .into_any()
}

pub fn revoke_view(frame: Frame, token: &AdminToken, departure: &Departure) -> AnyView {
    let title = t!("console-revoke-admin-token", "question", name = token.name.as_str());
    let hidden = vec![(field!(Revoke.token), token.id.to_string())];
    let scopes = scopes(token);
    let items = departure.describe_issued(MAX_NAMED);
    view! {
        <ConsolePage frame title>
            <Form action=Revoke::PATH hidden label=t!("console-revoke-admin-token") kind=Kind::Danger cancel=LIST.path()>
                <p>{t!("console-revoke-admin-token", "text")}</p>
                {scopes}
                <Bullets items />
            </Form>
        </ConsolePage>
    }
    .into_any()
}
