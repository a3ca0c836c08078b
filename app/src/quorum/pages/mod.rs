//! Pages under `/quorum`. They work without a browser session, which a quorum session may outlive. Invalid forms are
//! re-rendered directly instead of redirecting, so that secret input is never stored.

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
use crate::ui::path::Page;

pub(super) fn routes(quorum: Quorum, streams: events::Streams) -> Routes {
    let deal = deal::routes().restrict(quorum.backend.settings.features.quorum, Page::Quorum);
    let pages = deal.merge(request::routes()).merge(session::routes()).merge(drill::routes());
    pages.provide(quorum.clone()).merge(events::routes(quorum, streams))
}
