//! The list of people on a request's page: who has approved, who has declined, and whose share was rejected.

use std::time::Duration;

use postern_core::model::EmailAddress;
use postern_identity::i18n::{CountdownMessage, time};
use postern_web::ui::prelude::*;

use super::form::FormError;
use crate::error::QuorumRefusal;
use crate::response::{Responder, Response, ResponseKind};
use crate::service::Progress;
use crate::share::ShareError;

/// Who is viewing the list of people. The list marks the viewer's own row.
pub enum Reader {
    /// The person who made the request, in the browser that has its private key.
    Requester,
    /// Any other viewer.
    Other(Responder),
}

/// Renders the list of people who have responded to a request. `events` is the URL of the request's event stream, to
/// which `public/quorum.js` listens in order to update the elements that have `data-live`.
#[component]
pub fn People(progress: Progress, reader: Reader, events: String, now: Timestamp) -> impl IntoView {
    let threshold = usize::from(progress.threshold);
    let count = t!("quorum-approvals", provided = progress.provided.min(threshold), threshold = threshold);
    let is_requester = matches!(reader, Reader::Requester);
    let own = match reader {
        Reader::Requester => Responder { address: progress.requested_by.clone(), ..Responder::default() },
        Reader::Other(responder) => responder,
    };
    let own_address = own.address.clone();

    let rows = progress.responses.iter().map(|Response { responder, kind }| {
        let name = match kind {
            ResponseKind::Requested if is_requester => t!("quorum-you").into_any(),
            ResponseKind::OthersDeclined => t!("quorum-someone-else").into_any(),
            _ => name_of(responder.address.as_ref(), own_address.as_ref()),
        };
        row(StatusIcon::of(kind), name, what_happened(kind, responder, now))
    });
    let rows = rows.collect_view();

    // The row for further people who declined has no names, so the reader may be one of them.
    let may_be_own = |it: &Response| it.responder.is_same_person(&own) || it.kind == ResponseKind::OthersDeclined;
    let has_responded = progress.responses.iter().any(may_be_own);
    let is_expected = own_address.is_some() && !is_requester && !has_responded && !progress.is_complete();
    let own_row = is_expected.then(|| {
        let is_last = progress.provided + 1 == threshold;
        let text = if is_last { t!("quorum-yours-is-last") } else { t!("quorum-yours-is-missing") };
        row(StatusIcon::Open, name_of(own_address.as_ref(), own_address.as_ref()), text)
    });

    view! {
        <div id="live" class="approvals" data-events=events data-shown=progress.to_json() data-reloads=is_requester>
            <p role="status" data-live="count">{count}</p>
            <p>{time_left(now.secs_until(progress.expires_at))}</p>
            <ul data-live="people">{rows}{own_row}</ul>
        </div>
    }
}

/// Renders an email address with its domain in Punycode. An attacker could otherwise use a Unicode domain that looks
/// exactly like the organisation's own.
pub fn shown_address(address: &EmailAddress) -> AnyView {
    view! { <Address address=address.to_punycode() /> }.into_any()
}

fn name_of(address: Option<&EmailAddress>, own_address: Option<&EmailAddress>) -> AnyView {
    match address {
        Some(it) if address == own_address => embed(&t!("quorum-address-you", address = SLOT), shown_address(it)),
        Some(it) => shown_address(it),
        None => t!("quorum-not-signed-in").into_any(),
    }
}

fn what_happened(kind: &ResponseKind, responder: &Responder, now: Timestamp) -> String {
    let ago = responder.at.and_then(|at| time::ago(at, now)).unwrap_or_default();
    match kind {
        ResponseKind::Requested => t!("quorum-row-requested", ago = ago),
        ResponseKind::Approved => t!("quorum-row-approved", ago = ago),
        ResponseKind::AwaitingDecryption => t!("quorum-row-encrypted", ago = ago),
        ResponseKind::NotNeeded => t!("quorum-row-not-needed", ago = ago),
        ResponseKind::Displaced => t!("quorum-row-displaced"),
        ResponseKind::Declined | ResponseKind::OthersDeclined => t!("quorum-row-declined", ago = ago),
        ResponseKind::Rejected(QuorumRefusal::NotEncrypted | QuorumRefusal::InvalidShare(ShareError::Encrypted)) => {
            t!("quorum-row-other-key")
        }
        ResponseKind::Rejected(QuorumRefusal::InvalidShare(_)) => t!("quorum-row-unreadable"),
        ResponseKind::Rejected(refusal) => {
            let (NoteText::Message(Message { title, .. }) | NoteText::CountdownMessage(CountdownMessage { title, .. })) =
                FormError::new(refusal, now).note.text;
            t!("quorum-row-rejected", reason = title)
        }
    }
}

/// The icon at the start of a row, which shows whether that person has approved.
#[derive(Clone, Copy)]
enum StatusIcon {
    Tick,
    Cross,
    Open,
}

impl StatusIcon {
    const fn of(kind: &ResponseKind) -> Self {
        match kind {
            ResponseKind::Requested | ResponseKind::Approved => Self::Tick,
            ResponseKind::Rejected(_) | ResponseKind::Declined | ResponseKind::OthersDeclined => Self::Cross,
            ResponseKind::AwaitingDecryption | ResponseKind::NotNeeded | ResponseKind::Displaced => Self::Open,
        }
    }
}

fn row(status: StatusIcon, name: AnyView, text: String) -> AnyView {
    let (class, icon) = match status {
        StatusIcon::Tick => ("yes", Some(IconName::Check)),
        StatusIcon::Cross => ("no", Some(IconName::Close)),
        StatusIcon::Open => ("open", None),
    };
    view! {
        <li class=class>
            <span>{icon.map(|name| view! { <Icon name /> })}</span>
            <p class="item-words"><span>{name}</span>" "<span class="item-facts">{text}</span></p>
        </li>
    }
    .into_any()
}

/// Renders the time until the request expires: a live countdown in the last hour, and a rounded duration before that.
fn time_left(secs: u64) -> AnyView {
    if Duration::from_secs(secs) > Duration::from_hours(1) {
        t!("quorum-expires-in", time = time::rounded_duration(secs)).into_any()
    } else {
        view! { <Countdown text=countdown!("quorum-expires-in") secs /> }.into_any()
    }
}
