//! The keys of an address, one row each.

use leptos::prelude::*;

use crate::i18n::SLOT;
use crate::pages::parts::{ButtonLink, Card, Disclosure, Kind, OneButton, When, embed};
use postern_core::model::Timestamp;

#[derive(Clone, Debug)]
pub struct KeyRow {
    /// Sent in the field `client`.
    pub id: String,
    pub refuses_with_401: bool,
    /// All 40 digits.
    pub key: String,
    pub state: KeyState,
    pub asked: Timestamp,
    pub activated: Option<Timestamp>,
    pub last_used: Option<Timestamp>,
    /// Users with a confirmed authenticator app, and with a security key.
    pub apps: u64,
    pub keys: u64,
    pub failures: u64,
    /// Users who wait after 50 wrong codes or more.
    pub waiting: usize,
    /// The page that disables it.
    pub disable: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyState {
    Active,
    /// The secret was shown, but neither confirmed as saved nor used.
    Unsaved,
    Rotating,
    Rotated,
    Disabled(Timestamp),
}

impl KeyState {
    fn name(self) -> String {
        match self {
            Self::Active => t!("clients-active"),
            Self::Unsaved => t!("clients-unsaved"),
            Self::Rotating => t!("clients-rotating"),
            Self::Rotated => t!("clients-rotated"),
            Self::Disabled(_) => t!("clients-disabled"),
        }
    }

    const fn is_active(self) -> bool {
        matches!(self, Self::Active)
    }
}

/// `activate` takes the field `key`, and `options` the fields `client` and `status`.
pub(super) fn keys(rows: Vec<KeyRow>, [activate, options]: [&'static str; 2], now: Timestamp) -> AnyView {
    if rows.is_empty() {
        return view! { <p class="quiet">{t!("clients-no-keys")}</p> }.into_any();
    }
    let rows = rows.into_iter().map(|one| row(one, [activate, options], now)).collect_view();
    view! {
        <Card class="rows">
            <ul>{rows}</ul>
        </Card>
    }
    .into_any()
}

fn row(row: KeyRow, [activate, options]: [&'static str; 2], now: Timestamp) -> AnyView {
    let KeyRow { id, refuses_with_401, key, state, asked, activated, last_used, apps, keys, failures, .. } = row;
    let waiting =
        (row.waiting > 0).then(|| view! { <p class="small">{t!("clients-waiting", count = row.waiting)}</p> });
    let disable = row.disable;
    let badge = if state.is_active() { "badge" } else { "badge off" };
    let activated = activated
        .map(|at| view! { ", "{embed(&t!("clients-activated", time = SLOT), view! { <When at=at now=now /> })} });
    let used = match last_used {
        Some(at) => {
            view! { ", "{embed(&t!("clients-last-used", time = SLOT), view! { <When at=at now=now /> })} }.into_any()
        }
        None => view! { ", "{t!("clients-not-used")} }.into_any(),
    };
    let disabled = match state {
        KeyState::Disabled(at) => {
            Some(view! { ", "{embed(&t!("clients-disabled-at", time = SLOT), view! { <When at=at now=now /> })} })
        }
        _ => None,
    };
    let can_be_disabled = !matches!(state, KeyState::Disabled(_) | KeyState::Rotated);
    let summary = if can_be_disabled { t!("clients-show-key-and-disable") } else { t!("clients-show-key") };
    let label = t!("clients-disable-label", key = abbreviate(&key));
    let unsaved = (state == KeyState::Unsaved).then(|| {
        view! {
            <p class="small">{t!("clients-unsaved-text")}</p>
            <OneButton
                once=true
                action=activate
                label=t!("clients-new-secret")
                kind=Kind::Outlined
                hidden=vec![("key", key.clone())]
            />
        }
    });
    let status = (state.is_active()).then(|| {
        let (now, other) = if refuses_with_401 { (401, 429) } else { (429, 401) };
        view! {
            <p class="small">{t!("clients-status-of-refusals", status = now)}</p>
            <OneButton
                action=options
                label=t!("clients-use-status", status = other)
                kind=Kind::Outlined
                hidden=vec![("client", id), ("status", other.to_string())]
            />
        }
    });
    let disable = can_be_disabled.then(move || {
        view! { <p><ButtonLink label=t!("clients-disable") href=disable kind=Kind::Danger described=label /></p> }
    });
    view! {
        <li class="row">
            <div class="row-words">
                <div class="key-head">
                    <h3><code>{abbreviate(&key)}</code></h3>
                    <p class=badge>{state.name()}</p>
                </div>
                <p class="quiet small">{embed(&t!("clients-requested", time = SLOT), view! { <When at=asked now=now /> })}{activated}{used}{disabled}</p>
                <p class="quiet small">{t!("clients-user-counts", apps = apps, keys = keys)}", "{t!("clients-failure-count", count = failures)}</p>
                {waiting}
                {unsaved}
                <Disclosure summary=summary>
                    <p class="key one-piece"><code>{key}</code></p>
                    {status}
                    {disable}
                </Disclosure>
            </div>
        </li>
    }
    .into_any()
}

/// Abbreviates an API key, as in `3f9a12c4…`.
pub(super) fn abbreviate(key: &str) -> String {
    format!("{}\u{2026}", key.get(..8).unwrap_or(key))
}
