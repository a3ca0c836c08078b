//! What all pages and APIs share: sessions, headers, forms and the OpenAPI document.

mod features;
mod guard;
pub mod headers;
pub mod input;
mod invariants;
mod isolation;
mod markup_snapshots;
mod messages;
mod modules;
mod openapi;
mod pages;
mod paths;
mod public_routes;
mod reference;
mod remembered;
mod session_api;
mod sessions;
mod submissions;
