//! The frame of every page: the HTML document with its assets, and the factors and the session beside the content. Also
//! handles pages that cannot be loaded.

use std::future::Future;
use std::{iter, mem};

use leptos::prelude::*;
use leptos::tachys::html::InertElement;

use super::parts::{
    self, AccountSession, Beside, CardView, DemoLinks, FactorCardState, Frame, Link, Person, SessionView,
    VisitorSession,
};
use super::views::message::{self as message_view, Message, MessageLinks};
use crate::holders::VisitState;
use crate::web::context::{AppState, RequestContext};
use crate::web::factor::FactorLabel;
use crate::web::flash::Outcome;
use crate::web::path::{API_REFERENCE, BEGIN_SESSION, END_SESSION, Page, SIGN_OUT, VAULT_MANIFEST};
use crate::web::submission::provide_token;
use crate::web::{refusal_mark, reply};
use postern_core::engine::{Answer, InternalError, UseCaseError};
use postern_core::factor::email_code;
use postern_core::model::{FactorKind, Refusal, Timestamp};
use postern_core::rules::limits;

/// Loads a page and renders it in its document. If loading fails, the response is marked with the error, and the
/// process renders the error page.
pub fn page<F>(
    here: Page,
    title: String,
    scripts: &'static [&'static str],
    load: fn(RequestContext) -> F,
) -> impl IntoView
where
    F: Future<Output = Answer<AnyView>> + Send + 'static,
{
    Suspend::new(async move {
        let loaded = match RequestContext::of_request() {
            Ok(context) => load(context.clone()).await.map(|view| (context, view)),
            Err(fault) => Err(fault.into()),
        };
        match loaded {
            Ok((context, view)) => {
                let html = document(&context.app, Some(&context), here.path(), title, scripts, view);
                InertElement::new(html).into_any()
            }
            Err(error) => elsewhere(error),
        }
    })
}

/// Redirects to the sign-in page, or marks the response with an internal error.
fn elsewhere(error: UseCaseError) -> AnyView {
    match error {
        UseCaseError::InternalError(fault) => reply::broken(&fault),
        UseCaseError::Refused(Refusal::NoSession) => reply::see_other(Page::SignIn),
        // Pages are not refused to their own session for any other reason.
        UseCaseError::Refused(_) => reply::broken(&InternalError::MissingSession),
    }
    ().into_any()
}

/// Renders a page as the response to a form, outside of Leptos' own handlers.
pub fn render_form_page(
    context: &RequestContext,
    here: &'static str,
    title: String,
    scripts: &[&str],
    inside: impl FnOnce() -> AnyView,
) -> String {
    Owner::default().with(|| {
        provide_token(context.portal());
        refusal_mark::provide();
        document(&context.app, Some(context), here, title, scripts, inside())
    })
}

/// Renders a page that needs no session, outside of Leptos' own handlers.
pub fn without_session(
    app: &AppState,
    here: &'static str,
    title: String,
    scripts: &[&str],
    inside: impl FnOnce() -> AnyView,
) -> String {
    Owner::default().with(|| {
        provide_token(&app.portal);
        refusal_mark::provide();
        document(app, None, here, title, scripts, inside())
    })
}

fn document(
    app: &AppState,
    context: Option<&RequestContext>,
    here: &'static str,
    title: String,
    scripts: &[&str],
    inside: AnyView,
) -> String {
    let nav = [
        (t!("layout-walkthrough"), app.walkthrough()),
        (t!("layout-vault"), Page::Vault),
        (t!("layout-quorum"), Page::Quorum),
        (t!("layout-api"), Page::Clients),
    ];
    let frame = Frame {
        name: app.portal.backend.name(),
        title,
        assets: &app.assets,
        social_card: format!("{}{}", app.origin, app.assets.social_card),
        scripts: scripts.iter().filter_map(|name| app.assets.script(name)).collect(),
        manifest: (here == Page::Vault.path()).then_some(VAULT_MANIFEST),
        home: Page::Overview.path(),
        here,
        nav: nav.map(|(label, page)| Link { label, path: page.path() }).to_vec(),
        person: context.map_or(Person::Unknown { account: Page::Account.path() }, person),
        footer: vec![Link { label: t!("layout-api-reference"), path: API_REFERENCE }],
        demo: app.demo.then_some(DemoLinks { outbox: Page::Outbox.path(), phone: Page::Phone.path() }),
        version: env!("CARGO_PKG_VERSION"),
    };
    parts::document(&frame, inside)
}

fn person(context: &RequestContext) -> Person {
    if context.visit.is_signed_in() {
        Person::SignedIn { account: Page::Account.path(), sign_out: SIGN_OUT }
    } else {
        Person::Visitor { sign_in: Page::SignIn.path() }
    }
}

/// Renders the document for an error message. `path` is the requested path.
pub fn message(app: &AppState, message: &Message, path: &str) -> String {
    let to = MessageLinks {
        support: app.support.as_deref(),
        again: path,
        overview: Page::Overview.path(),
        begin: BEGIN_SESSION,
    };
    Owner::default().with(|| {
        let inside = message_view::message(message, to).into_any();
        document(app, None, "", message.title(), message_view::SCRIPTS, inside)
    })
}

/// Returns the cards of all factors in the order of the walkthrough. `done` is the outcome of the last form on the page
/// `here`.
pub fn cards(context: &RequestContext, state: &VisitState, here: Page, done: Option<Outcome>) -> Vec<CardView> {
    let factors = context.app.factors.iter().filter_map(|factor| Some((factor.label(), factor.page()?, factor.kind())));
    let all = iter::once((FactorLabel::email_code(), Page::EmailCode, email_code::KIND)).chain(factors);
    let mut next_is_named = false;
    all.map(|(label, page, kind)| {
        let state = match passed_at(state, &kind) {
            Some(at) => FactorCardState::Passed(at),
            None if !mem::replace(&mut next_is_named, true) => FactorCardState::Next,
            None => FactorCardState::Closed,
        };
        let just_passed = page == here && done.is_some_and(Outcome::is_pass);
        CardView { label, path: page.path(), state, just_passed }
    })
    .collect()
}

/// Returns the link to the next step after the page `here` of a factor.
pub fn next_step(context: &RequestContext, state: &VisitState, here: Page) -> Option<Link> {
    parts::next_step(&cards(context, state, here, None), here.path(), context.app.walkthrough().path())
}

fn passed_at(state: &VisitState, kind: &FactorKind) -> Option<Timestamp> {
    state.enrolled().filter(|factor| factor.kind == *kind).filter_map(|factor| factor.last_used_at).max()
}

/// Renders the page of a factor: the content beside the rail.
pub fn beside(
    context: &RequestContext,
    state: &VisitState,
    here: Page,
    done: Option<Outcome>,
    content: AnyView,
) -> Answer<AnyView> {
    let (cards, session) = (cards(context, state, here, done), session_of(state)?);
    Ok(view! { <Beside cards=cards session=session here=here.path()>{content}</Beside> }.into_any())
}

/// Returns the session as the rail and the overview show it.
pub fn session_of(state: &VisitState) -> Answer<SessionView> {
    let level = state.level.number();
    if state.account().is_none() {
        let (left_secs, whole_secs) =
            (state.now.secs_until(state.session.ends_at), limits::VISITOR_SESSION_LIFETIME.as_secs());
        return Ok(SessionView::Visitor(VisitorSession {
            left_secs,
            whole_secs,
            level,
            has_factors: state.enrolled().next().is_some(),
            end_action: END_SESSION,
        }));
    }
    let address = state.address()?.map(|address| address.to_string()).unwrap_or_default();
    Ok(SessionView::Account(AccountSession { address, level, account: Page::Account.path(), sign_out: SIGN_OUT }))
}
