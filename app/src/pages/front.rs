//! `/`: the front page, or the walkthrough in a demo or if the operator chose it.

use leptos::prelude::*;

use super::document::page;
use super::overview;
use super::views::front::{FrontView, front};
use super::views::overview::SCRIPTS;
use crate::web::context::RequestContext;
use crate::web::path::Page;
use postern_core::engine::Answer;

pub fn front_page() -> impl IntoView {
    page(Page::Overview, t!("home-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    if context.app.begins_with_walkthrough {
        return overview::load(context).await;
    }
    let view = FrontView {
        portal: context.portal().backend.name().to_owned(),
        is_signed_in: context.visit.is_signed_in(),
        sign_in: Page::SignIn.path(),
        account: Page::Account.path(),
        walkthrough: Page::Walkthrough.path(),
    };
    Ok(front(view).into_any())
}
