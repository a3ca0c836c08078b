//! Pages that explain why a request failed, with a link to continue.

use leptos::prelude::*;

use crate::i18n;
use crate::i18n::{SLOT, time};
use crate::pages::parts::{ButtonLink, Door, FactorCardState, OneButton, Plain, embed};
use crate::web::path::{NEW_RECOVERY_CODES, Page};

/// The page loads no scripts.
pub const SCRIPTS: &[&str] = &[];

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    NotFound,
    /// A form from another site.
    Refused,
    /// A form that cannot be parsed.
    Unreadable,
    TooLarge,
    /// A form that was submitted before, and whose stored response has expired.
    AlreadySubmitted,
    /// A form of a page that was opened too long ago.
    PageTooOld,
    /// The 60 minutes of a visitor's session are over.
    TimeOver,
    /// The session of an account has ended, for any reason.
    SignedOut,
    /// The user ended the session.
    Ended,
    TooMany {
        wait_secs: u64,
    },
    /// An internal error. The log contains the same reference.
    InternalError {
        reference: String,
    },
    /// The store does not answer.
    Away {
        wait_secs: u64,
    },
    /// The queue of heavy work is full.
    Busy {
        wait_secs: u64,
    },
}

impl Message {
    fn explanation(&self) -> i18n::Message {
        match self {
            Self::NotFound => message!("error-not-found"),
            Self::Refused => message!("error-cross-origin"),
            Self::Unreadable => message!("error-unreadable"),
            Self::TooLarge => message!("error-too-large"),
            Self::AlreadySubmitted => message!("error-already-submitted"),
            Self::PageTooOld => message!("error-page-too-old"),
            Self::TimeOver => message!("error-session-expired"),
            Self::SignedOut => message!("error-signed-out"),
            Self::Ended => message!("error-ended"),
            Self::TooMany { .. } => message!("error-rate-limited"),
            Self::InternalError { .. } => message!("error-internal"),
            Self::Away { .. } => message!("error-unavailable"),
            Self::Busy { .. } => message!("error-busy"),
        }
    }

    /// Returns the title of the document.
    pub fn title(&self) -> String {
        self.explanation().title
    }
}

/// The targets of the button that the page shows, and the support contact.
#[derive(Clone, Copy, Debug)]
pub struct MessageLinks<'a> {
    /// The contact that the operator configured.
    pub support: Option<&'a str>,
    /// The page that failed, for errors after which a retry can help.
    pub again: &'a str,
    pub overview: &'static str,
    /// The target of the form that begins a new session.
    pub begin: &'static str,
}

fn way_on(message: &Message, to: MessageLinks<'_>) -> AnyView {
    match message {
        Message::TimeOver | Message::Ended => {
            view! { <OneButton action=to.begin label=t!("error-begin") /> }.into_any()
        }
        Message::SignedOut => {
            let hidden = vec![("sign-in", String::new())];
            view! { <OneButton action=to.begin label=t!("error-sign-in") hidden=hidden /> }.into_any()
        }
        Message::TooMany { .. } | Message::Away { .. } | Message::Busy { .. } => {
            view! { <p><ButtonLink label=t!("error-try-again") href=to.again.to_owned() /></p> }.into_any()
        }
        // The codes cannot be shown again, but the account page can create new ones.
        Message::AlreadySubmitted if to.again == NEW_RECOVERY_CODES => {
            let href = format!("{}#codes", Page::Account);
            view! { <p><ButtonLink label=t!("account-renew") href=href /></p> }.into_any()
        }
        _ => view! { <p><ButtonLink label=t!("error-home") href=to.overview /></p> }.into_any(),
    }
}

pub fn message(message: &Message, to: MessageLinks<'_>) -> impl IntoView + use<> {
    let i18n::Message { title: heading, text } = message.explanation();
    let more = match message {
        Message::TooMany { wait_secs } | Message::Away { wait_secs } | Message::Busy { wait_secs } => {
            Some(view! { <p>{t!("error-wait", duration = time::duration(*wait_secs))}</p> }.into_any())
        }
        Message::InternalError { reference } => {
            let reference = view! { <code class="reference">{reference.clone()}</code> };
            Some(view! { <p>{embed(&t!("error-reference", reference = SLOT), reference)}</p> }.into_any())
        }
        _ => None,
    };
    let support = to.support.map(|contact| view! { <p class="quiet">{t!("error-support", contact = contact)}</p> });
    let on = way_on(message, to);
    view! {
        <Plain class="message">
            <Door state=FactorCardState::Closed />
            <h1>{heading}</h1>
            <p class="lede">{text}</p>
            {more}
            {on}
            {support}
        </Plain>
    }
}
