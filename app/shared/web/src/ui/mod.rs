//! What all pages and forms share.
//!
//! A page is an axum handler, and a form is a Leptos `#[server]` function. Both declare who may use them with an
//! extractor, take their services from the state of their router, and return a [`Reply`]. Pages are rendered completely
//! on the server, without hydration or inline scripts.
//!
//! A *step-up* asks a signed-in user to verify a factor again before a sensitive form takes effect. A *return address*
//! is an encrypted query parameter that says where a tab continues after a sign-in or step-up.
//!
//! | file | contents |
//! |---|---|
//! | `extractors`, `visitor` | the extractors that say who may use a page or a form |
//! | `context`, `opener` | middleware |
//! | `forms` | the server function and route of a form, and its fields |
//! | `step_up` | a form that waits for a step-up |
//! | `request` | what views can read about the request |
//! | `reply`, `result` | pages and redirects, and the error that a handler returns instead |
//! | `site`, `page`, `path` | the state that all pages share, and the paths of pages |
//! | `flash`, `page_cookie` | what a form passes to the next page |
//! | `browser_nonce` | binds a flash message or a step-up to one browser |
//! | `return_address`, `destination`, `tables` | where a tab continues after a sign-in |
//! | `link` | links that hold a secret ticket |
//! | `document`, `components`, `html`, `prerendered` | shared markup |
//! | `errors`, `refusals` | the error pages, and the banners that explain a refusal |
//! | `activity`, `sign_out` | texts and pages that several features show |
//! | `factor` | the interface of a kind of factor |

pub mod activity;
mod browser_nonce;
pub mod components;
mod context;
mod destination;
mod document;
mod errors;
mod extractors;
pub mod factor;
pub mod flash;
mod forms;
mod html;
pub mod link;
mod opener;
mod page;
pub mod page_cookie;
pub mod path;
mod prerendered;
pub mod refusals;
mod reply;
mod request;
mod result;
mod return_address;
mod sign_out;
mod site;
mod step_up;
mod tables;
mod visitor;

pub use components::TOKEN_FIELD;
pub use context::page_context;
pub use destination::{ApplicationRequest, Destination, PendingAuthorization, PendingId};
pub use document::{OrganisationName, render_document, render_fragment, tools};
pub use errors::notice::{Follow, Notice, SignedInAs, demo_needs_link, demo_not_shared, other_host};
pub use errors::page::{ErrorPage, error_reply};
pub use extractors::{ApiKeyOwner, Enrolled, FactorOwner, Learner, PresentedSession, QuorumCreator, SignedIn};
pub use flash::FlashRefusal;
pub use forms::field::FormField;
pub use forms::input::{SecretText, Text};
pub use forms::multipart::{FileKind, decode_text};
pub use forms::page::FormPage;
pub use forms::refused::RefusedForm;
pub use forms::route::{FormRoute, form, sessionless_form, upload_paths};
pub use forms::server_form::{HtmlForm, ServerForm, action, extract, pages_above_forms};
pub use opener::{KeepOpener, keep_opener};
pub use prerendered::prerendered;
pub use reply::{Reply, UiResult, sign_in_first};
pub use request::{FormBody, query, request_parts};
pub use result::UiError;
pub use return_address::{
    ReturnAddress, ReturnApplication, next_page, pending_authorization, return_application, returning_to,
    with_return_address,
};
pub use sign_out::{SignOutPage, after_sign_out};
pub use site::{Assets, Script, Site, SiteData, SiteOrganisation, site};
pub use step_up::pending::{Confirmation, PendingStepUp};
pub use step_up::summary::ActionSummary;
pub use visitor::Visitor;

/// Common imports for pages.
pub mod prelude {
    pub use axum::extract::State;
    pub use axum::middleware::map_response;
    pub use axum::routing::get;
    pub use axum::{Extension, Router};
    pub use leptos::prelude::*;
    pub use leptos::server_fn::ServerFn;
    pub use postern_core::model::{FactorId, FactorKind, Refusal, Rfc3339, Timestamp};
    pub use postern_identity::IdentityServices;
    pub use postern_identity::i18n::{self, Message, SLOT};
    pub use postern_identity::sessions::SessionState;

    pub use super::components::*;
    pub use super::factor::{FactorLabel, catalog};
    pub use super::flash::{FlashMessage, Outcome};
    pub use super::path::Page;
    pub use super::refusals::{DefaultWording, Wording, describe};
    pub use super::request::query;
    pub use super::site::{Site, contact, holds_emails, site};
    pub use super::{
        ActionSummary, Enrolled, FactorOwner, FileKind, FormField, FormPage, HtmlForm, Reply, SecretText, ServerForm,
        SignedIn, Text, UiError, UiResult, Visitor, action, extract, form, keep_opener, prerendered, sessionless_form,
    };
    pub use super::{next_page, returning_to, with_return_address};
    pub use crate::field;
    pub use crate::session::StartSession;
}
