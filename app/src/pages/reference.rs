//! `/api/docs`: the API reference in the portal's frame.

use leptos::prelude::*;

use super::document::without_session;
use super::parts::{Heading, Plain};
use super::views::reference::{self as views, ReferenceView, SCRIPTS};
use crate::web::context::AppState;
use postern_core::model::Secret;

/// The paths of the reference for people and of the OpenAPI document for programs.
pub const DOCS: &str = "/api/docs";
pub const DOCUMENT: &str = "/api/openapi.json";

/// The reference as HTML. It is the same for everybody, so it is rendered once.
pub struct Reference(String);

impl Reference {
    pub fn new(view: ReferenceView) -> Self {
        Self(Owner::default().with(|| views::reference(view).to_html()))
    }

    /// Renders the whole page.
    pub fn page(&self, app: &AppState) -> Secret<String> {
        let content = self.0.clone();
        let inside = || {
            view! {
                <Plain class="api-reference">
                    <Heading title=t!("api-reference-title") lede=t!("api-reference-intro") />
                    <p><a href=DOCUMENT>{t!("api-reference-document")}</a></p>
                    <div lang="en" class="reference-text" inner_html=content></div>
                </Plain>
            }
            .into_any()
        };
        Secret::new(without_session(app, DOCS, t!("api-reference-title"), SCRIPTS, inside))
    }
}
