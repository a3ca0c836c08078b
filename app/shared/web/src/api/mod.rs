//! Shared JSON API infrastructure: problem documents, extractors and the OpenAPI document. A handler parses the
//! request, calls one use case and responds. Every route is registered together with its description.

mod components;
mod description;
pub mod header;
mod input;
mod internal_error;
pub mod media_type;
mod problem;
pub mod problem_kind;
pub mod refusals;
mod router;
pub mod schemas;
mod session;
mod tag;
mod undeclared;

pub use description::Description;
pub use input::{Json, deserialize, read_body};
pub use internal_error::{InternalErrorKind, InternalErrorReport, REFERENCE, next_reference};
pub use problem::{Problem, ToProblem, set_retry_after};
pub use router::ApiRouter;
pub use tag::{Tag, TagGroup};
pub use undeclared::is_empty_body;

pub use crate::{problem_kinds, refusal_sets};

/// Common imports for API handlers.
pub mod prelude {
    pub use super::input::{BrowserJson, optional_integer, required_integer};
    pub use axum::extract::{Extension, Path, State};
    pub use axum::response::{IntoResponse, Response};
    pub use http::StatusCode;
    pub use serde::{Deserialize, Serialize};
    pub use utoipa::{IntoParams, ToSchema};

    pub use super::refusals::*;
    pub use super::session::EvenIfRemembered;
    pub use super::{ApiRouter, Json, Problem, Tag, TagGroup, ToProblem, problem_kind};
    pub use crate::routes;
    pub use crate::session::{ActiveSession, Creator};

    /// The result of a JSON handler. `?` converts every error that implements [`ToProblem`].
    pub type ApiResult<T> = Result<T, Problem>;
}
