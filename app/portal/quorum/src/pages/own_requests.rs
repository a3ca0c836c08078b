//! Lists the open requests that this browser has made, and the new shares that they have created. The list is kept in a
//! cookie and not in the account, because only this browser has the sessions' private keys.

use std::time::Duration;

use itertools::Itertools as _;
use postern_core::engine::none_if_refused;
use postern_core::model::QuorumId;
use postern_web::session::Creator;
use postern_web::ui::page_cookie::page_cookie;
use postern_web::ui::prelude::*;

use super::components::{TaskLink, account_name};
use crate::participant::Participant;
use crate::paths;
use crate::records::Redeal;
use crate::service::{Progress, Quorum};

const COOKIE: &str = "postern-quorum-requests";
const SEPARATOR: &str = ".";
const MAX_REQUESTS: usize = 10;
/// The longest lifetime that browsers allow (RFC 6265bis §5.5), because the list also leads back to new shares.
const COOKIE_LIFETIME: Duration = Duration::from_hours(400 * 24);

/// Reads the IDs of this browser's quorum sessions from the cookie, newest first.
fn remembered() -> Vec<QuorumId> {
    let parse = |ids: &str| ids.split(SEPARATOR).take(MAX_REQUESTS).map(|id| id.parse().ok()).collect::<Option<_>>();
    page_cookie(COOKIE, parse).unwrap_or_default()
}

pub fn remember(id: QuorumId, reply: Reply) -> Reply {
    let ids = std::iter::once(id).chain(remembered()).take(MAX_REQUESTS).join(SEPARATOR);
    reply.page_cookie(COOKIE, &ids, Page::QUORUM.path(), COOKIE_LIFETIME)
}

pub async fn load(quorum: &Quorum) -> UiResult<Vec<(QuorumId, Progress)>> {
    let state = extract::<Creator>().await?.even_if_remembered().await?;
    let address = state.as_deref().map(Participant::new).transpose()?.and_then(|account| account.address);
    let mut requests = Vec::new();
    for id in remembered().into_iter().unique() {
        let Some(progress) = none_if_refused(quorum.progress(&id).await)? else { continue };
        let is_current = match &progress.redeal {
            Some(Redeal { threshold, new_shares: Some(set), .. }) => !quorum.are_retired(set, *threshold).await?,
            // After the requester has signed out, the request is not that of the next person at this computer.
            _ => progress.requested_by.is_none() || progress.requested_by == address,
        };
        requests.extend(is_current.then_some((id, progress)));
    }
    Ok(requests)
}

#[component]
pub fn OwnRequests(requests: Vec<(QuorumId, Progress)>) -> impl IntoView {
    let row = |(id, progress): (QuorumId, Progress)| {
        let purpose = account_name(&progress.purpose, &progress.prefix);
        let (icon, name) = match progress.redeal.map(|redeal| redeal.new_shares) {
            None => (IconName::Clock, t!("quorum-own-request", purpose = purpose)),
            Some(None) => (IconName::Clock, t!("quorum-own-replacement", purpose = purpose)),
            Some(Some(_)) => (IconName::Users, t!("quorum-own-new-shares", purpose = purpose)),
        };
        view! { <TaskLink icon words=Message::new(name, progress.reason) href=paths::session(id) /> }
    };
    requests.into_iter().map(row).collect_view()
}
