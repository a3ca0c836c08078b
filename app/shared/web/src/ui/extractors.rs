//! The extractors with which a page or a form declares who may use it.
//!
//! | extractor | admits |
//! |---|---|
//! | [`Visitor`] | anybody, signed in or not |
//! | [`SignedIn`] | an account |
//! | [`Enrolled`] | an account that has the second factor which the portal requires |
//! | [`FactorOwner`], [`Learner`], [`ApiKeyOwner`], [`QuorumCreator`] | whoever may use an optional feature |
//!
//! On a page, the extractor starts a session if the browser has none. A page can choose another behaviour with a layer,
//! such as `Extension(StartSession::OrTransient)`. For a form, [its route](super::FormRoute::session) decides whether a
//! session is started.
//!
//! A remembered session can open pages, but needs a step-up before it can post a form, unless the form's route
//! [allows it](super::FormRoute::allow_remembered).

use std::sync::Arc;

use axum::extract::{FromRequestParts, OptionalFromRequestParts};
use derive_more::Deref;
use http::request::Parts;
use postern_core::engine::none_if_refused;
use postern_core::model::{AccountContext, Refusal, SessionContext};
use postern_core::rules::Availability;
use postern_identity::sessions::SessionState;

use super::forms::refused::RefusedForm;
use super::path::Page;
use super::reply::{UiResult, sign_in_url};
use super::result::UiError;
use super::site::site;
use super::step_up::pending::PendingStepUp;
use super::visitor::Visitor;
use crate::session::{ActiveSession, SessionControl, StartSession};

/// Decides whether the request may start a new session. A `GET` follows the policy that its page has set with a layer,
/// or else `usual`. A request with an unsafe method, such as `POST`, never starts a session here.
fn start_policy(parts: &Parts, usual: StartSession) -> StartSession {
    if parts.method.is_safe() { parts.extensions.get().copied().unwrap_or(usual) } else { StartSession::Never }
}

/// If the browser's session has ended, this extractor starts a new one.
impl<S: Sync> FromRequestParts<S> for Visitor {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Self> {
        Self::load(parts, start_policy(parts, StartSession::Always)).await
    }
}

/// Somebody who is signed in to an account. Anybody else is sent to sign in, or is told that their session has ended.
#[derive(Clone, Deref)]
pub struct SignedIn {
    /// Evidence that the session is signed in. Services that act on an account take this as an argument.
    pub account: AccountContext,
    /// The account as it was at the start of the request.
    pub state: Arc<SessionState>,
    #[deref]
    visitor: Visitor,
}

impl TryFrom<Visitor> for SignedIn {
    type Error = Refusal;

    fn try_from(visitor: Visitor) -> Result<Self, Refusal> {
        let state = visitor.loaded.clone().ok_or(Refusal::NoSession)?;
        Ok(Self { account: visitor.context.require_account()?, state, visitor })
    }
}

impl<S: Sync> FromRequestParts<S> for SignedIn {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Self> {
        Ok(Visitor::load(parts, start_policy(parts, StartSession::IfNoCookie)).await?.try_into()?)
    }
}

/// `Option<SignedIn>` never starts a session. Use it on a page that needs no session, so that somebody who is signed in
/// still sees their own header and language.
impl<S: Sync> OptionalFromRequestParts<S> for SignedIn {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Option<Self>> {
        let visitor = match Visitor::current() {
            Some(visitor) => Some(visitor),
            None => ActiveSession::signed_in(parts).await?.map(Visitor::from_session),
        };
        Ok(visitor.and_then(|visitor| visitor.try_into().ok()))
    }
}

/// Like [`SignedIn`], but an account that still has to add a required second factor is sent to do that first.
///
/// Use this for the pages that people reach through the navigation. Use `SignedIn` for the pages and forms that must
/// work without that factor: those that lead to an enrolment, and those that secure or delete an account.
pub struct Enrolled(pub SignedIn);

impl<S: Sync> FromRequestParts<S> for Enrolled {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> UiResult<Self> {
        let me = <SignedIn as FromRequestParts<S>>::from_request_parts(parts, state).await?;
        me.require_enrolment()?;
        Ok(Self(me))
    }
}

/// Somebody who may set up a factor: every account, and also a visitor if the walkthrough is open to everyone.
pub struct FactorOwner(pub Visitor);

impl<S: Sync> FromRequestParts<S> for FactorOwner {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Self> {
        let visitor = match site().features().walkthrough {
            Availability::Everyone => Visitor::load(parts, start_policy(parts, StartSession::IfNoCookie)).await,
            _ => account_or_sign_in(parts, Page::ACCOUNT).await,
        };
        visitor.map(Self)
    }
}

/// Somebody who may use the walkthrough.
pub struct Learner(pub Visitor);

impl<S: Sync> FromRequestParts<S> for Learner {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Self> {
        user_of_feature(parts, site().features().walkthrough, Page::WALKTHROUGH).await.map(Self)
    }
}

/// Somebody who may have MFA API keys.
pub struct ApiKeyOwner(pub Visitor);

impl<S: Sync> FromRequestParts<S> for ApiKeyOwner {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Self> {
        user_of_feature(parts, site().features().mfa_api, Page::API_KEYS).await.map(Self)
    }
}

/// Somebody who may use the quorum, to split a secret or to request its codes. They need no session if the quorum is
/// open to everyone. Otherwise they are named in the quorum, so a remembered session is sent to a step-up first.
pub struct QuorumCreator;

impl<S: Sync> FromRequestParts<S> for QuorumCreator {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Self> {
        let availability = site().features().quorum;
        if availability != Availability::Everyone {
            let page = Page::find(parts.uri.path()).unwrap_or(Page::QUORUM);
            let visitor = user_of_feature(parts, availability, page).await?;
            if let Err(Refusal::StepUp { with }) = visitor.check_not_remembered() {
                drop(PendingStepUp::begin(&visitor, RefusedForm::for_page(page, ""), with).await?);
                return Err(UiError::Redirect(Page::STEP_UP.to_string()));
            }
        }
        Ok(Self)
    }
}

/// Checks that the user may open a page of an optional feature. If the feature is open to everyone, anybody may.
/// Otherwise the user must be signed in, and must have a second factor if the portal requires one.
async fn user_of_feature(parts: &Parts, availability: Availability, after_sign_in: Page) -> UiResult<Visitor> {
    if availability == Availability::Everyone {
        return Visitor::load(parts, start_policy(parts, StartSession::Always)).await;
    }

    let visitor = account_or_sign_in(parts, after_sign_in).await?;
    visitor.require_enrolment()?;
    Ok(visitor)
}

/// Returns the session if the user is signed in. Otherwise redirects to the sign-in page, which afterwards continues at
/// `after_sign_in`.
async fn account_or_sign_in(parts: &Parts, after_sign_in: Page) -> UiResult<Visitor> {
    let start = if parts.method.is_safe() { StartSession::Always } else { StartSession::Never };
    let visitor = Visitor::load(parts, start).await?;
    if visitor.context.is_signed_in() {
        Ok(visitor)
    } else {
        Err(UiError::Redirect(sign_in_url(&visitor.site, after_sign_in, "")))
    }
}

/// The session that the browser has presented, if it is still valid. Extracting it neither starts a session nor extends
/// the idle timeout, so middleware can use it before it knows what the page needs.
pub struct PresentedSession(pub Option<(SessionContext, SessionState)>);

impl<S: Sync> FromRequestParts<S> for PresentedSession {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Self> {
        let Some(context) = SessionControl::extract(parts).await?.context() else { return Ok(Self(None)) };
        let state = none_if_refused(site().sessions.load_state(&context).await)?;
        Ok(Self(state.map(|state| (context, state))))
    }
}

/// This extractor is for a form that must work whether or not its session is valid, such as the form that begins a new
/// session.
impl<S: Sync> FromRequestParts<S> for SessionControl {
    type Rejection = UiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> UiResult<Self> {
        Ok(Self::extract(parts).await?)
    }
}
