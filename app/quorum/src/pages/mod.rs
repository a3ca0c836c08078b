//! Pages under `/quorum`. They work without a browser session, which a quorum session may outlive. Invalid forms are
//! re-rendered directly instead of redirecting, so that secret input is never stored. With `features.quorum =
//! accounts`, creating shares, a session or a drill needs an account. Taking part in one never does.

mod components;
mod deal;
mod drill;
pub(super) mod events;
mod form;
mod home;
mod own_requests;
mod request;
#[cfg(debug_assertions)]
pub mod samples;
mod session;
mod shares;
mod trial;

use postern_web::ui::Routes;

use super::service::Quorum;

pub(super) fn routes(quorum: Quorum, streams: events::Streams) -> Routes {
    let pages =
        Routes::from_iter([home::routes(), request::routes(), deal::routes(), session::routes(), drill::routes()]);
    pages.provide(quorum.clone()).merge(events::routes(quorum, streams))
}
