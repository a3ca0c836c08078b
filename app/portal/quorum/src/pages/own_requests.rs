//! Lists the open quorum sessions that this browser has started. The list is kept in a cookie and not in the account,
//! because only this browser has the sessions' private keys.

use itertools::Itertools as _;
use postern_core::engine::none_if_refused;
use postern_core::model::QuorumId;
use postern_web::ui::page_cookie::page_cookie;
use postern_web::ui::prelude::*;

use super::components::{TaskLink, account_name};
use crate::paths;
use crate::service::{NEW_SHARES_RETENTION, Progress, Quorum};

const COOKIE: &str = "postern-quorum-requests";
const SEPARATOR: &str = ".";
const MAX_REQUESTS: usize = 10;

/// Reads the IDs of this browser's quorum sessions from the cookie, newest first.
fn remembered() -> Vec<QuorumId> {
    let parse = |ids: &str| ids.split(SEPARATOR).take(MAX_REQUESTS).map(|id| id.parse().ok()).collect::<Option<_>>();
    page_cookie(COOKIE, parse).unwrap_or_default()
}

pub fn remember(id: QuorumId, reply: Reply) -> Reply {
    let ids = std::iter::once(id).chain(remembered()).take(MAX_REQUESTS).join(SEPARATOR);
    reply.page_cookie(COOKIE, &ids, Page::QUORUM.path(), NEW_SHARES_RETENTION)
}

pub async fn load(quorum: &Quorum) -> UiResult<Vec<(QuorumId, Progress)>> {
    let mut requests = Vec::new();
    for id in remembered().into_iter().unique() {
        let progress = none_if_refused(quorum.progress(&id).await)?;
        requests.extend(progress.map(|progress| (id, progress)));
    }
    Ok(requests)
}

#[component]
pub fn OwnRequests(requests: Vec<(QuorumId, Progress)>) -> impl IntoView {
    let row = |(id, progress): (QuorumId, Progress)| {
        let name = t!("quorum-own-request", purpose = account_name(&progress.purpose, &progress.prefix));
        let words = Message::new(name, progress.reason);
        view! { <TaskLink icon=IconName::Clock words href=paths::session(id) /> }
    };
    requests.into_iter().map(row).collect_view()
}
