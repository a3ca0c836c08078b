//! `/quorum` and the pages below it. They use no browser session, so that a quorum session can outlast one. A refused
//! form is rendered again in the response to its POST, because its fields are secrets that must not be stored.

mod components;
mod deal;
mod drill;
pub(super) mod events;
mod form;
mod request;
#[cfg(test)]
pub(crate) mod samples;
mod session;
mod shares;

use super::service::Quorum;
use crate::ui::Routes;

pub(super) fn routes(quorum: Quorum, streams: events::Streams) -> Routes {
    let pages = deal::routes().merge(request::routes()).merge(session::routes()).merge(drill::routes());
    pages.provide(quorum.clone()).merge(events::routes(quorum, streams))
}
