//! The pages that are shown instead of a console page when access to it is refused.

use axum::response::{IntoResponse as _, Response};
use http::{StatusCode, Uri};
use postern_admin::has_console_passkey;
use postern_web::api::ToProblem as _;
use postern_web::ui::flash::FormRefusal;
use postern_web::ui::path::OPEN_DEMO_CONSOLE;
use postern_web::ui::{PendingStepUp, RefusedForm, sign_in_first};

use super::requested_page;
use crate::prelude::*;

/// Middleware that replaces a refused page with an explanation. A user who is not an admin is asked to sign in or to
/// verify a passkey, or is told what they lack. Refused forms never get here, because they redirect back to their page.
///
/// A page with a form calls `Admin::require` first. If the admin then has to verify again (a step-up), the browser
/// returns to the same URL afterwards.
pub async fn explain_refusal(uri: Uri, response: Response) -> UiResult<Response> {
    let refusal = response.extensions().get().and_then(FormRefusal::decode::<ManagementRefusal>);
    let Some(refusal) = refusal else { return Ok(response) };

    let visitor: Visitor = extract().await?;
    let site = &visitor.site;
    let page = requested_page(&uri);
    let query = uri.query().unwrap_or_default();

    let reply = if let ManagementRefusal::Admin(AdminRefusal::Shared(Refusal::StepUp { with })) = refusal {
        PendingStepUp::begin(&visitor, RefusedForm::for_page(page, query), with).await?
    } else if let Some(frame) = use_context() {
        refusal_reply(frame, &refusal)
    } else if refusal == Refusal::NoSession.into() && !site.demo {
        sign_in_first(site, page, query)
    } else {
        let is_demo_visitor = site.demo && !visitor.context.is_signed_in();
        let status = if is_demo_visitor { StatusCode::OK } else { StatusCode::FORBIDDEN };
        let view = no_access_view(&*visitor.state().await?, site.demo.then_some(OPEN_DEMO_CONSOLE));
        Reply::page(t!("admin-title"), &[], view).status(status)
    };
    Ok(reply.into_response())
}

/// Tells an admin why a page was refused, with the status that the admin API gives for the same reason.
fn refusal_reply(frame: Frame, refusal: &ManagementRefusal) -> Reply {
    let message = match refusal {
        ManagementRefusal::Admin(AdminRefusal::Forbidden) => message!("admin-no-access", contact = contact()),
        _ => Message::new(t!("console-cannot-show"), refusal.message()),
    };
    page_reply(message.title.clone(), refused_view(frame, message)).status(refusal.to_problem().status())
}

pub fn refused_view(frame: Frame, Message { title, text }: Message) -> AnyView {
    view! {
        <ConsolePage frame title>
            <p>{text}</p>
            <p><ButtonLink label=t!("console-to-overview") href=Page::ADMIN.path() kind=Kind::Outlined /></p>
        </ConsolePage>
    }
    .into_any()
}

/// Tells a user who is not an admin what they lack. In the demo, the page also has a button that opens the console
/// anyway, by posting to `demo_form`.
fn no_access_view(state: &SessionState, demo_form: Option<&'static str>) -> AnyView {
    if state.user().role().is_some() && !has_console_passkey(state.user()) {
        let keys = state.enrolled().filter_map(|key| Some((key.name.clone(), state.approval_code(key)?)));
        return key_needed_view(keys.collect(), demo_form);
    }
    no_role_view(demo_form)
}

/// Tells somebody with a role that they need a console passkey. `keys` has the name and the approval code of each
/// passkey that this session has verified.
pub fn key_needed_view(keys: Vec<(String, String)>, demo_form: Option<&'static str>) -> AnyView {
    let fact = |(name, approval_code): (String, String)| {
        view! { <Fact name><p class="quiet">{t!("recovery-approval-code")}</p><code>{approval_code}</code></Fact> }
    };
    let facts: Vec<_> = keys.into_iter().map(fact).collect();

    let demo =
        demo_form.map(|action| view! { <ButtonForm action label=t!("admin-demo", "button") kind=Kind::Outlined /> });

    let content = view! {
        {(!facts.is_empty()).then(|| view! { <dl class="panel">{facts}</dl> })}
        <div class="actions">
            <ButtonLink label=t!("admin-key-needed", "button") href=Page::SECURITY.path() />
            {demo}
            <ButtonLink label=t!("console-your-applications") href=Page::ACCOUNT.path() kind=Kind::Quiet />
        </div>
    };
    card(IconName::Key, message!("admin-key-needed"), content.into_any())
}

pub fn no_role_view(demo_form: Option<&'static str>) -> AnyView {
    let Some(action) = demo_form else {
        let back = view! { <ButtonLink label=t!("console-your-applications") href=Page::ACCOUNT.path() /> };
        return card(IconName::Lock, message!("admin-no-access", contact = contact()), back.into_any());
    };
    let actions = view! {
        <div class="actions">
            <ButtonForm action label=t!("admin-demo", "button") />
            <ButtonLink label=t!("console-cancel") href="/" kind=Kind::Quiet />
        </div>
    };
    card(IconName::Sliders, message!("admin-demo"), actions.into_any())
}

fn card(icon: IconName, Message { title, text }: Message, content: AnyView) -> AnyView {
    view! { <CardPage><Emblem icon /><Heading title lede=text />{content}</CardPage> }.into_any()
}
