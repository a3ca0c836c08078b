//! What the pages of all features share. A feature lists its page loaders and `#[server]` functions in [`Routes`]; both
//! return a [`Reply`]. Pages are rendered completely on the server, without hydration or inline scripts.

pub mod components;
mod context;
mod document;
mod error_page;
pub mod factor;
pub mod flash;
mod form;
mod notice;
pub(crate) mod page_cookie;
pub mod path;
mod rail;
pub mod refusals;
mod refused_form;
mod reply;
mod routes;
#[cfg(test)]
pub(crate) mod samples;

pub use context::{
    Assets, LoadedState, RequestContext, Script, Site, SiteData, context, provide_request, query, request, site,
};
pub use document::{render_document, render_in};
pub use error_page::{ErrorPage, error_reply};
pub use flash::FlashRefusal;
pub use form::{Input, TOKEN_FIELD, action};
pub use notice::{Notice, other_host};
pub use rail::{beside, cards, next_step, session_of};
pub use refused_form::{INTENT, Intent, RefusedForm, refused};
pub use reply::{Reply, UiError, UiResult, extract};
pub use routes::{Routes, ServerForm, SessionPolicy};

/// What every file with a page needs.
pub mod prelude {
    pub use leptos::prelude::*;
    pub use leptos::server_fn::ServerFn;

    pub use super::components::*;
    pub use super::context::{RequestContext, context, query, request, site};
    pub use super::flash::{FlashMessage, Outcome};
    pub use super::path::Page;
    pub use super::refusals::{General, Wording, describe};
    pub use super::{Input, Reply, Routes, SessionPolicy, UiError, UiResult, action, extract};
    pub use crate::field;
}
