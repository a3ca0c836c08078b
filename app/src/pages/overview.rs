//! `/try`: the walkthrough of all kinds of second factor. It is the front page of a demo.

use leptos::prelude::*;

use super::document::{cards, page, session_of};
use super::session::START_OVER;
use super::views::overview::{OverviewView, SCRIPTS, overview};
use crate::web::context::RequestContext;
use crate::web::path::Page;
use postern_core::engine::Answer;

pub fn walkthrough_page() -> impl IntoView {
    page(Page::Walkthrough, t!("walkthrough-title"), SCRIPTS, load)
}

pub async fn load(context: RequestContext) -> Answer<AnyView> {
    let state = context.state().await?;
    let keep = state.address()?.filter(|_| state.account().is_none()).map(|_| Page::Keep.path());
    let (cards, session) = (cards(&context, &state, Page::Walkthrough, None), session_of(&state)?);
    Ok(overview(OverviewView { cards, session, start_over: START_OVER, keep }).into_any())
}
