//! `/account/connect`: tells a person how to connect to an application that uses RADIUS, or what they have to fix
//! first.

use postern_applications::{AccessVerdict, ApplicationVerdict};
use postern_core::engine::Result;
use postern_core::factor::email_code;
use postern_self_service::{Accounts, flash_note};
use postern_web::ui::path::id_query;
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, PendingStepUp, RefusedForm, ReturnAddress};
use serde::{Deserialize, Serialize};

use super::service::Radius;

const PAGE: Page = Page::CONNECT;

/// The state of the page's router.
#[derive(Clone)]
pub(super) struct ConnectServices {
    radius: Radius,
    accounts: Accounts,
}

/// Returns the page and its form.
pub fn pages(radius: Radius, accounts: Accounts) -> Router {
    PAGE.router(load_page)
        .merge(form::<UnlockApplication>(PAGE).summary(summarize))
        .with_state(ConnectServices { radius, accounts })
}

/// The flash message of the form.
#[derive(Serialize, Deserialize)]
pub(super) enum ConnectOutcome {
    /// Holds the name of the application.
    ApplicationUnlocked(String),
}

/// Converts a flash message into the page's banner.
pub(super) fn note(flash: &FlashMessage, codes_left: usize, now: Timestamp) -> Option<NoteView> {
    match flash.get() {
        Some(ConnectOutcome::ApplicationUnlocked(name)) => {
            Some(NoteView::done(Message::title_only(t!("connect-unlocked", name = name))))
        }
        None => flash_note(flash, codes_left, now),
    }
}

async fn load_page(Enrolled(me): Enrolled, State(services): State<ConnectServices>) -> UiResult {
    let ConnectServices { radius, accounts } = services;
    let state = &me.state;
    let user_name = login_name(&radius.identity, state).await?;

    let Some(application) = find_application(&accounts, state, &query("id").unwrap_or_default()).await? else {
        return Ok(Reply::redirect(Page::ACCOUNT));
    };
    if application.access == AccessVerdict::MailboxNotVerified && query("with").is_some() {
        return ask_for_email_code(&me, &application).await;
    }

    let flash = me.flash(PAGE).await?;
    let codes_left = state.recovery_codes_left()?.unwrap_or(0);
    let back = ReturnAddress::new(&me.site, Destination::PageWithQuery(PAGE, id_query(&application.id)))?;
    let title = t!("connect-heading", name = &application.name);

    let note = note(&flash, codes_left, state.now);
    let obstacle = obstacle(&application, back.append_to(Page::ADD_APP.path()));
    let ApplicationVerdict { name, description, url, .. } = application;
    let content = obstacle.unwrap_or_else(|| instructions(user_name, url));

    let page = view! {
        <CardPage>
            <Emblem icon=IconName::Terminal />
            <Heading title=t!("connect-heading", name = name) lede=description.unwrap_or_else(|| t!("connect-intro")) />
            <Note note />
            <Card>
                {content}
                <div class="actions">
                    <ButtonLink label=t!("connect-refused", "action") href=Page::ACTIVITY.path() kind=Kind::Outlined />
                    <ButtonLink label=t!("applications-heading") href=Page::ACCOUNT.path() kind=Kind::Quiet />
                </div>
            </Card>
        </CardPage>
    };
    Ok(Reply::page(title, &["countdown.js"], page))
}

/// Returns the name that the account's owner enters for RADIUS. That is their login name, or their email address if
/// they have no login name or the directory has given it to somebody else.
async fn login_name(identity: &IdentityServices, state: &SessionState) -> Result<String> {
    if let Some(name) = state.require_account()?.login_name()
        && let Some((holder, _)) = identity.repository.find_by_login(name, state.now).await?
        && holder.id == state.session.user
    {
        return Ok(name.to_owned());
    }
    Ok(state.address()?.ok_or(Refusal::NoSession)?.normalized())
}

/// Looks up the application with this id. Returns `None` unless it uses RADIUS and is one of the account's
/// applications.
async fn find_application(accounts: &Accounts, state: &SessionState, id: &str) -> UiResult<Option<ApplicationVerdict>> {
    let applications = accounts.applications(state).await?;
    Ok(applications.into_iter().find(|application| application.uses_radius && application.id == id))
}

/// Redirects to a step-up that accepts only an email code, and then returns here.
async fn ask_for_email_code(visitor: &Visitor, application: &ApplicationVerdict) -> UiResult {
    let form = RefusedForm::for_page(PAGE, &id_query(&application.id));
    let form = form.with_summary(|| ActionSummary::new(t!("connect-mailbox", "action")));
    Ok(PendingStepUp::begin(visitor, form, vec![email_code::KIND]).await?)
}

#[server(prefix = "/forms", endpoint = "account/unlock-application", protocol = HtmlForm<ConnectServices>)]
async fn unlock_application(id: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let ConnectServices { radius, .. } = UnlockApplication::state();

    let reply = match radius.unlock(&me.account, id.text()).await? {
        Some(name) => Reply::flash(FlashMessage::custom(&ConnectOutcome::ApplicationUnlocked(name)), PAGE),
        None => Reply::redirect(PAGE),
    };
    Ok(reply.for_id(id.text()))
}

async fn summarize(me: SignedIn, form: UnlockApplication) -> UiResult<ActionSummary> {
    let state = &me.state;
    let application = find_application(&UnlockApplication::state().accounts, state, form.id.text()).await?;
    let name = application.map_or_default(|application| application.name);
    let summary = ActionSummary::new(t!("connect-locked", "action"));
    Ok(summary.detail(t!("connect-application"), name))
}

fn instructions(user_name: String, url: Option<String>) -> AnyView {
    let link = url.map(|url| {
        let href = url.clone();
        view! { <Fact name=t!("connect-link")><a href=href>{url}</a></Fact> }
    });
    view! {
        <Facts>
            <Fact name=t!("account-user-name")><code>{user_name}</code></Fact>
            {link}
        </Facts>
        <p>{t!("connect-code")}</p>
        <p class="quiet">{t!("connect-refused")}</p>
    }
    .into_any()
}

/// Checks for a problem that would make every RADIUS login fail, such as a lockout. If there is one, renders an
/// explanation and a way to fix it.
fn obstacle(application: &ApplicationVerdict, add_app_url: String) -> Option<AnyView> {
    let (Message { title, text }, action) = match application.access {
        AccessVerdict::Locked => {
            let label = t!("connect-locked", "action");
            let hidden = vec![(field!(UnlockApplication.id), application.id.clone())];
            let action = view! { <ButtonForm action=UnlockApplication::PATH label hidden /> };
            (message!("connect-locked", contact = contact()), action.into_any())
        }
        AccessVerdict::NoAuthenticator => {
            let action = view! { <ButtonLink label=t!("connect-no-app", "action") href=add_app_url /> };
            (message!("connect-no-app"), action.into_any())
        }
        AccessVerdict::MailboxNotVerified => {
            let href = format!("{}&with={}", PAGE.with_query(&id_query(&application.id)), email_code::KIND);
            let action = view! { <ButtonLink label=t!("connect-mailbox", "action") href /> };
            (message!("connect-mailbox"), action.into_any())
        }
        _ => return None,
    };

    Some(view! { <h2>{title}</h2><p>{text}</p><div class="actions">{action}</div> }.into_any())
}
