//! The admin console, `/admin`. Pages show only what their operator may do, and the use cases check it again.

mod account;
mod accounts;
mod api_tokens;
mod applications;
mod audit;
mod components;
mod hardware_tokens;
mod invitations;
mod overview;
#[cfg(test)]
pub mod samples;

use http::StatusCode;
use postern_core::model::{Permission, Refusal, SessionContext, Timestamp};
use postern_core::rules::limits::VISITOR_SESSION_LIFETIME;

use super::access::Authorizer;
use super::error::{AdminRefusal, Result, UseCaseError};
use super::service::{AdminService, has_confirmed_key};
use super::views::AccountView;
use crate::i18n::Message;
use crate::ui::prelude::*;
use crate::ui::{ErrorPage, RefusedForm, handle_refusal, sign_in_first};
use crate::users::SessionState;

/// The session note that makes a session the demo's administrator.
const DEMO_NOTE: &str = "/admin/demo";

pub fn routes(authorizer: &Authorizer) -> Routes {
    let routes = Routes::from_iter([
        overview::routes(),
        accounts::routes(),
        account::routes(),
        invitations::routes(),
        hardware_tokens::routes(),
        applications::routes(),
        audit::routes(authorizer),
        api_tokens::routes(),
    ]);
    if authorizer.is_demo() { routes.form::<EnterDemo>(Page::Admin, &[]) } else { routes }.provide(authorizer.clone())
}

/// What every page of the console is rendered with.
#[derive(Clone)]
pub(super) struct Frame {
    pub page: Page,
    pub permissions: Vec<Permission>,
    pub flash: FlashMessage,
    pub now: Timestamp,
}

impl Frame {
    pub fn has(&self, permission: Permission) -> bool {
        self.permissions.contains(&permission)
    }

    /// Returns what was entered in a field of the form at `path`, if that form was refused.
    pub fn echoed(&self, path: &str, field: &str) -> String {
        self.flash.echoed(field).filter(|_| self.flash.is_from(path)).unwrap_or_default().to_owned()
    }

    /// Shows a refusal of the page's own query like that of a form, and returns an empty result instead.
    pub fn or_show<T>(&mut self, result: Result<T>) -> Result<Option<T>> {
        match result {
            Err(UseCaseError::Refused(refusal)) if refusal != AdminRefusal::Forbidden => {
                self.flash = refusal.into();
                Ok(None)
            }
            result => result.map(Some),
        }
    }
}

/// Authorises a session by its role or, in the demo, by its note.
async fn authorize_session(
    authorizer: &Authorizer,
    context: &SessionContext,
    state: Option<&SessionState>,
) -> Result<AdminService> {
    let by_role = state.map_or(Err(Refusal::NoSession.into()), |state| authorizer.for_session(context, state));
    if by_role.is_err()
        && let Some(demo) = authorizer.for_demo(context.network)
        && authorizer.notes().get::<bool>(context, DEMO_NOTE).await?.is_some()
    {
        return Ok(demo);
    }
    Ok(by_role?)
}

/// Returns the use cases with the permissions of the current request.
async fn authorize() -> Result<AdminService> {
    let (request, authorizer) = context::<Authorizer>()?;
    let state = if request.context.is_signed_in() { Some(request.state().await?) } else { None };
    authorize_session(&authorizer, &request.context, state.as_deref()).await
}

/// Loads a page for an operator. Anybody else is asked to sign in or to verify a key, or is told what is missing.
async fn load<F: Future<Output = Result<Reply>>>(page: Page, load: fn(AdminService, Frame) -> F) -> UiResult {
    let request = request()?;
    let site = site();
    let reply = async {
        let admin = authorize().await?;
        let flash = request.flash(page).await?.unwrap_or_default();
        let permissions = Permission::ALL.into_iter().filter(|permission| admin.has(*permission)).collect();
        load(admin, Frame { page, permissions, flash, now: site.now() }).await
    };
    match reply.await {
        Ok(reply) => Ok(reply),
        Err(UseCaseError::InternalError(error)) => Err(error.into()),
        Err(UseCaseError::Refused(refusal @ AdminRefusal::Shared(Refusal::StepUp { .. }))) => {
            let form = RefusedForm::for_page(page, Vec::new());
            Ok(Reply::redirect(handle_refusal(&request, form, refusal.into()).await?))
        }
        Err(UseCaseError::Refused(AdminRefusal::Shared(Refusal::NoSession))) if !site.demo => {
            Ok(sign_in_first(&site, page))
        }
        Err(UseCaseError::Refused(AdminRefusal::NoAccount | AdminRefusal::NoApplication)) => {
            Ok(ErrorPage::NotFound.reply(StatusCode::NOT_FOUND, &site, page.path()))
        }
        Err(UseCaseError::Refused(_)) => {
            let state = request.state().await?;
            let needs_key = state.user().role().is_some() && !has_confirmed_key(state.user());
            let keys = state.enrolled().filter_map(|key| Some((key.name.clone(), state.fingerprint(key)?)));
            let keys = needs_key.then(|| keys.collect());
            let status =
                if site.demo && !request.context.is_signed_in() { StatusCode::OK } else { StatusCode::FORBIDDEN };
            Ok(Reply::page(t!("admin-title"), &[], view! { <NoAccessPage keys is_demo=site.demo /> }).status(status))
        }
    }
}

/// How many entries of each list the summary of an import shows. It has to fit into a flash message.
const MAX_LISTED: usize = 40;

/// Redirects to a page, which says that a form has succeeded.
fn done(page: Page, text: String) -> Reply {
    Reply::flash(FlashMessage::custom(&text), page)
}

/// Describes a change in the console for a step-up.
fn action_summary(action: String) -> ActionSummary {
    ActionSummary::new(t!("step-up-intro-admin-change"), action.clone()).detail(t!("admin-action"), action)
}

/// Names an account by what its owner cannot choose freely: the address and the user name.
fn describe_account(account: &AccountView) -> String {
    format!("{} ({})", account.address.ascii_address, account.user_name)
}

/// Makes this session the demo's administrator. The route exists only in the demo, and nothing but a session note is
/// written, so a store that began as a demo keeps no way in.
#[server(prefix = "/forms", endpoint = "admin/demo", protocol = HtmlForm)]
async fn enter_demo() -> UiResult {
    let (request, authorizer) = context::<Authorizer>()?;
    authorizer.notes().put_with_ttl(&request.context, DEMO_NOTE, &true, VISITOR_SESSION_LIFETIME).await?;
    Ok(Reply::redirect(Page::Admin))
}

/// `keys` are the names and fingerprints of the keys that this session has used, if the account has a role and no key
/// is confirmed for it.
#[component]
fn NoAccessPage(keys: Option<Vec<(String, String)>>, is_demo: bool) -> impl IntoView {
    let Message { title, text } = match (&keys, is_demo) {
        (Some(_), _) => message!("admin-key-needed"),
        (None, true) => message!("admin-demo"),
        (None, false) => message!("admin-no-access"),
    };
    let keys = keys.map(|keys| {
        let has_keys = !keys.is_empty();
        let facts = keys.into_iter().map(|(name, fingerprint)| {
            view! { <Fact name>{t!("recovery-fingerprint")}" "<code class="fingerprint">{fingerprint}</code></Fact> }
        });
        view! {
            <Card>
                {has_keys.then(|| view! { <Facts>{facts.collect_view()}</Facts> })}
                <p><ButtonLink label=t!("admin-key-needed", "button") href=Page::Security.path() kind=Kind::Outlined /></p>
            </Card>
        }
    });
    view! {
        <SingleColumn class="act">
            <Heading title lede=text />
            {keys}
            {is_demo.then(|| view! { <ButtonForm action=EnterDemo::PATH label=t!("admin-demo", "button") /> })}
        </SingleColumn>
    }
}
