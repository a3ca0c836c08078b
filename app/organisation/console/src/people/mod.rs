//! `/admin/people`: the list of people, actions on several of them, and invitations.

mod bulk;
mod bulk_result;
mod export;
mod filters;
mod import;
mod invite;
mod list;
mod list_query;
mod release;
#[cfg(debug_assertions)]
pub mod samples;
mod selection;

use postern_admin::Authorizer;
use postern_web::ui::Routes;

pub fn routes(authorizer: &Authorizer) -> Routes {
    Routes::from_iter([
        list::routes(),
        export::routes(authorizer),
        bulk::routes(),
        bulk_result::routes(),
        invite::routes(),
        import::routes(),
        release::routes(),
    ])
}
