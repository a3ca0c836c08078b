//! `/admin/api-tokens`: the operator's own tokens for the admin API.

use postern_core::model::{AdminToken, Permission};

use super::components::{SCRIPTS, card, form, names, page, secret_page, section, select, table, text_field, two_lines};
use super::{Frame, action_summary, authorize, done, load};
use crate::admin::operation::parse;
use crate::admin::{AdminRefusal, AdminService, NewAdminToken, Result};
use crate::ui::prelude::*;

const PAGE: Page = Page::AdminApiTokens;

pub fn routes() -> Routes {
    Routes::new()
        .page(PAGE, || load(PAGE, load_page))
        .form::<Create>(PAGE, &[field!(Create.name), field!(Create.scope), field!(Create.days)])
        .with_summary(summarize_create)
        .form::<Revoke>(PAGE, &[field!(Revoke.token)])
        .with_summary(summarize_revoke)
}

async fn load_page(admin: AdminService, frame: Frame) -> Result<Reply> {
    let state = request()?.state().await?;
    let tokens = state.user().role().filter(|_| admin.actor().id.is_some()).map(|grant| grant.tokens.as_slice());
    Ok(Reply::page(t!("admin-api-tokens"), SCRIPTS, view(&frame, tokens)))
}

#[server(prefix = "/forms", endpoint = "admin/api-tokens/create", protocol = HtmlForm)]
async fn create(name: Input, #[server(default)] scope: Vec<String>, days: Input) -> UiResult {
    let admin = authorize().await?;
    let find = |name: &String| Permission::ALL.into_iter().find(|permission| permission.scope() == name);
    let scopes: Vec<_> = scope.iter().map(find).collect::<Option<_>>().ok_or_else(|| AdminRefusal::invalid("scope"))?;
    let token = admin
        .create_token(NewAdminToken { name: name.text(), scopes: &scopes, days: parse(days.text(), "days")? })
        .await?;
    let page = secret_page(
        message!("admin-api-token-created"),
        t!("admin-api-token"),
        token.expose().clone(),
        PAGE.to_string(),
    );
    Ok(Reply::page(t!("admin-api-token"), &["copy.js"], page))
}

async fn summarize_create(form: Create) -> UiResult<ActionSummary> {
    let days: u64 = parse(form.days.text(), "days")?;
    Ok(action_summary(t!("admin-create-api-token"))
        .detail(t!("admin-name"), form.name.text())
        .detail(t!("admin-scopes"), form.scope.join("\n"))
        .detail(t!("admin-lifetime"), t!("admin-days", count = days)))
}

#[server(prefix = "/forms", endpoint = "admin/api-tokens/revoke", protocol = HtmlForm)]
async fn revoke(token: Input) -> UiResult {
    authorize().await?.revoke_token(parse(token.text(), "token")?).await?;
    Ok(done(PAGE, t!("admin-api-token-revoked")))
}

async fn summarize_revoke(form: Revoke) -> UiResult<ActionSummary> {
    let state = request()?.state().await?;
    let mut tokens = state.user().admin_tokens().iter();
    let token = tokens.find(|token| token.id.to_string() == form.token.text()).ok_or(UiError::BadRequest)?;
    Ok(action_summary(t!("admin-revoke")).detail(t!("admin-api-token"), &token.name))
}

/// `tokens` is `None` for the demo's administrator, who has no account.
pub fn view(frame: &Frame, tokens: Option<&[AdminToken]>) -> AnyView {
    let Some(tokens) = tokens else {
        return page(frame, t!("admin-api-tokens"), card(view! { <p>{t!("admin-api-tokens-demo")}</p> }));
    };
    let rows = tokens.iter().map(|token| {
        let label = t!("admin-revoke");
        let hidden = vec![(field!(Revoke.token), token.id.to_string())];
        let described = format!("{label}: {}", token.name);
        let expired = token.expires_at <= frame.now;
        [
            token.name.clone().into_any(),
            names(token.scopes.iter().map(|scope| scope.scope())),
            two_lines(view! { <Day at=token.expires_at /> }, expired.then(|| t!("admin-expired"))),
            view! { <ButtonForm once=true action=Revoke::PATH label kind=Kind::Quiet hidden described /> }.into_any(),
        ]
    });
    let headings = [t!("admin-name"), t!("admin-scopes"), t!("admin-valid-until"), t!("admin-actions")];
    let checkbox = |permission: &Permission| {
        let checked = frame.flash.echoed_values(field!(Create.scope)).any(|scope| scope == permission.scope());
        view! {
            <label class="tick">
                <input type="checkbox" name=field!(Create.scope) value=permission.scope() checked=checked />
                <span class="tick-words">
                    <code>{permission.scope()}</code>
                    <span class="quiet small">{describe_scope(*permission)}</span>
                </span>
            </label>
        }
    };
    let lifetimes =
        [("30", 30), ("7", 7), ("90", 90), ("365", 365)].map(|(value, days)| (value, t!("admin-days", count = days)));
    let name = field!(Create.name);
    let days = field!(Create.days);
    let fields = view! {
        {text_field(name, name, t!("admin-name"), frame.echoed(Create::PATH, name), None)}
        <fieldset class="ticks">
            <legend>{t!("admin-scopes")}</legend>
            {frame.permissions.iter().map(checkbox).collect_view()}
        </fieldset>
        {select(days, days, t!("admin-lifetime"), lifetimes.into(), &frame.echoed(Create::PATH, days))}
    };
    let content = (
        view! { <p class="lede">{t!("admin-api-tokens-intro")}</p> },
        table(headings, rows, t!("admin-no-api-tokens")),
        section(
            t!("admin-new-api-token"),
            card(form(Create::PATH, fields, t!("admin-create-api-token"), Kind::Filled)),
        ),
    );
    page(frame, t!("admin-api-tokens"), content)
}

fn describe_scope(permission: Permission) -> String {
    match permission {
        Permission::ReadAccounts => t!("admin-scope-read"),
        Permission::SupportAccounts => t!("admin-scope-support"),
        Permission::ManageAccounts => t!("admin-scope-manage"),
        Permission::ManageRoles => t!("admin-scope-roles"),
        Permission::ReadAuditLog => t!("admin-scope-audit"),
    }
}
