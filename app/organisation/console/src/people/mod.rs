//! `/admin/people`: the list of people, actions on several of them, and invitations.

mod bulk;
mod bulk_result;
mod export;
mod filters;
pub mod import;
mod invite;
mod list;
mod list_query;
mod release;
mod selection;

use axum::Router;

use crate::Console;

pub fn routes() -> Router<Console> {
    Router::new()
        .merge(list::routes())
        .merge(export::routes())
        .merge(bulk::routes())
        .merge(bulk_result::routes())
        .merge(invite::routes())
        .merge(import::routes())
        .merge(release::routes())
}
