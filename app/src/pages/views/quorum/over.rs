//! The page for a session that has ended or never existed, and for a drill that does not exist.

use leptos::prelude::*;

use crate::i18n::Message;
use crate::pages::parts::{ButtonLink, Door, FactorCardState, Plain};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Over {
    /// The session expired, or the requester ended it.
    Over,
    /// This browser ended it.
    Ended,
    /// There was none, or it ended more than a day ago.
    Unknown,
    /// There is no drill, or nobody used it for 400 days.
    NoDrill,
}

pub fn over(over: Over, to: &'static str) -> impl IntoView {
    let Message { title, text } = match over {
        Over::Over => message!("quorum-expired"),
        Over::Ended => message!("quorum-ended"),
        Over::Unknown => message!("quorum-unknown"),
        Over::NoDrill => message!("quorum-no-drill"),
    }
    .clone();
    view! {
        <Plain class="message">
            <Door state=FactorCardState::Closed />
            <h1>{title}</h1>
            <p class="lede">{text}</p>
            <p>
                <ButtonLink label=t!("quorum-to-quorum") href=to />
            </p>
        </Plain>
    }
}
