//! Shared page infrastructure. A feature lists its page loaders and `#[server]` functions in [`Routes`]; both return a
//! [`Reply`]. Pages are rendered completely on the server, without hydration or inline scripts.
//!
//! | file | contents |
//! |---|---|
//! | `routes`, `route_options`, `guard`, `service` | declaring pages and forms |
//! | `endpoint`, `reply`, `form`, `multipart` | running them; their results and fields |
//! | `submission` | running a form only once, however often it is submitted |
//! | `site`, `context`, `page`, `path` | the site, the request context, and the site map |
//! | `flash`, `page_cookie` | what a form passes to the next page |
//! | `refused_form`, `pending_step_up`, `browser_nonce` | a form that waits for a step-up, and whose it is |
//! | `return_address`, `destination`, `tables` | where a tab continues after a sign-in |
//! | `document`, `components` | shared markup |
//! | `error_page`, `notice`, `refusals` | pages and texts for errors |
//! | `activity`, `sign_out` | texts and pages that several features show |
//! | `application_icons` | the route of uploaded icons |
//! | `factor` | the interface of a kind of factor |

pub mod activity;
pub mod application_icons;
mod browser_nonce;
pub mod components;
mod context;
mod destination;
mod document;
mod endpoint;
mod error_page;
pub mod factor;
pub mod flash;
mod form;
mod guard;
mod multipart;
mod notice;
mod page;
pub mod page_cookie;
pub mod path;
mod pending_step_up;
pub mod refusals;
mod refused_form;
mod reply;
mod return_address;
mod route_options;
mod routes;
#[cfg(debug_assertions)]
pub mod samples;
mod service;
mod sign_out;
mod site;
mod submission;
mod tables;

pub use components::TOKEN_FIELD;
pub use context::{Visitor, query, request, request_parts, resume_sign_in, session_control};
pub use destination::{ApplicationRequest, Destination, PendingAuthorization, PendingId};
pub use document::{OrganisationName, render_document, tools};
pub use endpoint::KeepOpener;
pub use error_page::{ErrorPage, error_reply};
pub use flash::FlashRefusal;
pub use form::{FormBody, HtmlForm, Input, action};
pub use guard::Guard;
pub use multipart::{FileKind, decode_text};
pub use notice::{Follow, Notice, SignedInAs, demo_needs_link, demo_not_shared, other_host};
pub use pending_step_up::{PendingStepUp, StepUpFactor, handle_refusal};
pub use refused_form::{ActionSummary, RefusedForm};
pub use reply::{Reply, UiError, UiResult, extract, sign_in_first};
pub use return_address::{
    ReturnAddress, ReturnApplication, next_page, pending_authorization, return_application, returning_to,
    with_return_address,
};
pub use route_options::{FormRoute, PageRoute, ServerForm};
pub use routes::Routes;
pub use service::{Loader, Service};
pub use sign_out::{SignOutPage, after_sign_out};
pub use site::{Assets, Script, Site, SiteData, site};

/// Common imports for pages.
pub mod prelude {
    pub use leptos::prelude::*;
    pub use leptos::server_fn::ServerFn;

    pub use super::components::*;
    pub use super::context::{Visitor, query, request};
    pub use super::factor::{FactorLabel, catalog};
    pub use super::flash::{FlashMessage, Outcome};
    pub use super::path::Page;
    pub use super::refusals::{DefaultWording, Wording, describe};
    pub use super::site::{contact, site};
    pub use super::{
        ActionSummary, FileKind, Guard, HtmlForm, Input, PageRoute, Reply, Routes, Service, UiError, UiResult, action,
        extract,
    };
    pub use super::{next_page, returning_to, with_return_address};
    pub use crate::{field, form};
}
