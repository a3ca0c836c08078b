//! The callbacks through which the walkthrough extends the sign-in pages. They show the simulated devices beside the
//! forms, and store a visitor's accepted codes for the simulated replay attack.

use async_trait::async_trait;
use axum::extract::Request;
use postern_core::model::SessionContext;
use postern_identity::hardware_tokens::TokenState;
use postern_sign_in::hooks::{DemoKeyPanel, WalkthroughHooks};
use postern_web::ui::prelude::*;

use crate::attacks::remember_answer;
use crate::devices::{authenticator, demo_key, mailbox, token};

/// Middleware for `map_request` that adds the walkthrough's callbacks to the Leptos context of the sign-in pages.
pub async fn provide_hooks(request: Request) -> Request {
    provide_context::<&dyn WalkthroughHooks>(&Hooks);
    request
}

struct Hooks;

#[async_trait]
impl WalkthroughHooks for Hooks {
    fn inbox_panel(&self, expires_at: Timestamp, action: &str) -> Option<AnyView> {
        mailbox::panel(expires_at, action.to_owned())
    }

    fn authenticator_panel(&self, kind: &FactorKind) -> Option<AnyView> {
        authenticator::panel(kind)
    }

    fn demo_key_panel(&self, is_sign_in: bool) -> Option<DemoKeyPanel> {
        demo_key::panel(is_sign_in)
    }

    fn token_codes(&self, state: &TokenState) -> Option<[String; 2]> {
        token::simulated_codes(state)
    }

    async fn after_enrolment(&self, reply: Reply, context: &SessionContext, factor: FactorId) -> Reply {
        authenticator::with_entry(reply, context, factor).await
    }

    async fn after_code(&self, visitor: &Visitor, kind: &FactorKind, code: &str) {
        remember_answer(visitor, kind, code).await;
    }
}
