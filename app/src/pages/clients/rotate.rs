//! `/clients/rotate`: the form. The module `once` renders the result.

use leptos::prelude::*;

use super::super::document::page;
use super::super::views::clients::{self as views, RotateView, SCRIPTS, Typed};
use super::ROTATE;
use crate::web::context::RequestContext;
use crate::web::flash::FlashMessage;
use crate::web::path::Page;
use postern_core::engine::Answer;

pub fn rotate_client_page() -> impl IntoView {
    page(Page::RotateClient, t!("clients-rotate-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let note = context.message(Page::RotateClient).await?;
    let refusal = note.as_ref().and_then(FlashMessage::refusal_as::<crate::clients::ClientRefusal>);
    let typed = |field| note.as_ref().and_then(|note| note.typed(field)).unwrap_or_default().to_owned();
    let view = RotateView {
        action: ROTATE,
        old_key: typed("old_key"),
        new_key: typed("new_key"),
        refused: refusal.as_ref().is_some_and(views::concerns_fields),
        note: refusal.map(|refusal| views::refused(&refusal, Typed::Pairs, context.portal().backend.now())),
        back: Page::Clients.path(),
    };
    Ok(views::rotate(view).into_any())
}
