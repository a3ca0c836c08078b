//! `/account/keep`: selects the factors of a visit that a new account keeps.

use leptos::prelude::*;

use crate::i18n::SLOT;
use crate::pages::parts::{ButtonLink, Card, Heading, Kind, Note, NoteView, Plain, PostForm, Submit, When, embed};
use crate::web::factor::FactorLabel;
use crate::web::refusals::sign_up_closed;
use postern_core::model::Timestamp;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["local-time.js"];

/// The form sends the field `keep` once for each selected factor.
#[derive(Clone, Debug)]
pub struct KeepView {
    pub now: Timestamp,
    /// The target of the form.
    pub keep: &'static str,
    /// The page to return to without creating an account.
    pub back: &'static str,
    /// The address that was verified in this visit.
    pub address: Option<String>,
    pub factors: Vec<KeptView>,
    pub refusal: Option<KeepRefusal>,
}

/// A factor of the visit.
#[derive(Clone, Debug)]
pub struct KeptView {
    /// Sent in the field `keep`.
    pub id: String,
    pub label: FactorLabel,
    pub name: String,
    pub passed: Option<Timestamp>,
    pub state: KeptState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeptState {
    /// Passed within the last 10 minutes.
    Fresh { ticked: bool },
    /// Not passed within the last 10 minutes. The user has to pass it again on its page first.
    PassFirst { page: &'static str },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeepRefusal {
    /// The address already has an account. Shown only if the address was verified recently.
    Exists { sign_in: &'static str },
    /// Sign-up is closed for this address.
    NoneMade { support: Option<String> },
    /// No address was verified in this visit.
    NoAddress { prove: &'static str },
    /// The address was not verified within the last 10 minutes.
    AddressStale { prove: &'static str },
    /// A selected factor was last passed more than 10 minutes ago.
    FactorStale,
}

impl KeepRefusal {
    fn note(&self) -> NoteView {
        match self {
            Self::Exists { .. } => NoteView::info(message!("save-account-exists")),
            Self::NoneMade { support } => NoteView::info(sign_up_closed(support.as_deref())),
            Self::NoAddress { .. } => NoteView::info(message!("save-account-no-address")),
            Self::AddressStale { .. } => NoteView::wait(message!("save-account-address-stale")),
            Self::FactorStale => NoteView::wait(message!("save-account-factor-stale")),
        }
    }

    /// Returns whether the page cannot create an account.
    const fn is_final(&self) -> bool {
        !matches!(self, Self::FactorStale)
    }

    /// Returns the label and the target of the link to the next step.
    fn way_on(&self) -> Option<(String, &'static str)> {
        match self {
            Self::Exists { sign_in } => Some((t!("save-account-sign-in"), sign_in)),
            Self::NoAddress { prove } => Some((t!("save-account-confirm-address"), prove)),
            Self::AddressStale { prove } => Some((t!("save-account-confirm-address-again"), prove)),
            Self::NoneMade { .. } | Self::FactorStale => None,
        }
    }
}

pub fn keep(page: KeepView) -> impl IntoView {
    let KeepView { now, keep, back, address, factors, refusal } = page;
    let inside = match refusal.as_ref().filter(|refusal| refusal.is_final()) {
        Some(refusal) => view! {
            <div class="actions">
                {refusal.way_on().map(|(label, href)| view! { <ButtonLink label=label href=href /> })}
                <ButtonLink label=t!("save-account-back") href=back kind=Kind::Quiet />
            </div>
        }
        .into_any(),
        None => form(factors, now, keep, back),
    };
    let intro = match &address {
        Some(address) => t!("save-account-intro", address = address),
        None => t!("save-account-intro", "no-address"),
    };
    view! {
        <Plain class="keep">
            <Heading title=t!("save-account-heading") lede=intro />
            {refusal.map(|refusal| view! { <Note note=refusal.note() /> })}
            {inside}
        </Plain>
    }
}

fn form(factors: Vec<KeptView>, now: Timestamp, keep: &'static str, back: &'static str) -> AnyView {
    let list = if factors.is_empty() {
        view! { <p>{t!("save-account-none")}</p> }.into_any()
    } else {
        let rows = factors.into_iter().map(|factor| row(factor, now)).collect_view();
        view! {
            <fieldset class="ticks">
                <legend>{t!("save-account-factors")}</legend>
                {rows}
                <p class="hint">{t!("save-account-none-selected")}</p>
            </fieldset>
        }
        .into_any()
    };
    view! {
        <Card>
            <PostForm once=true action=keep class="stack">
                {list}
                <div class="actions">
                    <Submit label=t!("save-account-keep") />
                    <ButtonLink label=t!("save-account-back") href=back kind=Kind::Quiet />
                </div>
            </PostForm>
        </Card>
    }
    .into_any()
}

fn row(factor: KeptView, now: Timestamp) -> AnyView {
    let KeptView { id, label, name, passed, state } = factor;
    let kind = (name != label.name).then(|| view! { {label.name.clone()}", " });
    let passed = match passed {
        Some(at) => embed(&t!("save-account-confirmed", time = SLOT), view! { <When at=at now=now /> }),
        None => t!("save-account-not-confirmed").into_any(),
    };
    let said = view! {
        <span class="tick-words">
            <span class="tick-name">{name}</span>
            <span class="quiet small">{kind}{passed}</span>
        </span>
    };
    match state {
        KeptState::Fresh { ticked } => view! {
            <label class="tick">
                <input type="checkbox" name="keep" value=id checked=ticked />
                {said}
            </label>
        }
        .into_any(),
        KeptState::PassFirst { page } => {
            let described = format!("{}: {}", t!("save-account-confirm-again"), label.name);
            view! {
                <div class="tick not-yet">
                    <input type="checkbox" disabled=true aria-label=described />
                    {said}
                    <a href=page>{t!("save-account-confirm-again")}</a>
                </div>
            }
            .into_any()
        }
    }
}
