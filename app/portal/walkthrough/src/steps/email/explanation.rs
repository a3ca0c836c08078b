//! The diagram that explains how an email code is sent and verified.

use postern_core::factor::email_code::LIFETIME;
use postern_core::model::EmailAddress;
use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

use crate::steps::diagram::{Cell, Device, Diagram, Direction, Row, Transfer};

/// Renders the diagram of how an email code works. `code` is the code that the visitor entered, or `None` if they
/// verified the address through the API.
pub fn diagram(address: &EmailAddress, code: Option<&str>) -> AnyView {
    let validity = t!("diagram-hash", "text", lifetime = time::timeout(LIFETIME));
    let email = Row {
        device: Cell::Value {
            icon: IconName::Mail,
            name: t!("diagram-mailbox", "email"),
            value: wrapping(&address.to_string()),
        },
        transfer: Some(Transfer {
            direction: Direction::ToDevice,
            is_once: false,
            name: t!("diagram-random-code"),
            remark: Some(t!("diagram-random-code", "text")),
        }),
        server: Cell::Value { icon: IconName::Clock, name: t!("diagram-hash"), value: validity.into_any() },
    };

    let code = code.map_or_else(|| t!("diagram-code").into_any(), |code| view! { <Digits code /> }.into_any());
    let answer = Row {
        device: Cell::Answer(code),
        transfer: Some(Transfer {
            direction: Direction::ToServer,
            is_once: false,
            name: t!("diagram-code"),
            remark: Some(t!("diagram-code", "same-browser")),
        }),
        server: Cell::Accepted(t!("drawing-accepted")),
    };

    let rows = vec![email, answer];
    view! { <Diagram device=Device::Mailbox heading=t!("diagram-mailbox") rows footer=None /> }.into_any()
}

/// Renders an address that can wrap after its punctuation. On a phone, the column is too narrow even for a short one.
fn wrapping(address: &str) -> AnyView {
    let pieces = address.split_inclusive(['@', '.', '-', '_', '+']).map(|piece| view! { {piece.to_owned()}<wbr /> });
    view! { <code dir="ltr">{pieces.collect_view()}</code> }.into_any()
}
