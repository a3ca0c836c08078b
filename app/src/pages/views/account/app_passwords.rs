//! The app passwords of the account.

use leptos::prelude::*;

use super::section::Section;
use crate::i18n::SLOT;
use crate::pages::parts::{ButtonLink, Card, Day, Kind, OneButton, When, embed};
use postern_core::model::{LastUse, Timestamp};

#[derive(Clone, Debug)]
pub struct AppPasswordsView {
    /// Oldest first.
    pub rows: Vec<AppPasswordRow>,
    /// The page that creates one.
    pub create: &'static str,
    /// The target of the form that removes one. Field: `app_password`.
    pub remove: &'static str,
}

#[derive(Clone, Debug)]
pub struct AppPasswordRow {
    /// Sent in the field `app_password`. It does not open anything.
    pub id: String,
    pub name: String,
    pub hosts: Vec<String>,
    pub created: Timestamp,
    pub expires: Option<Timestamp>,
    pub last_use: Option<LastUse>,
}

pub(super) fn app_passwords(view: AppPasswordsView, now: Timestamp) -> AnyView {
    let AppPasswordsView { rows, create, remove } = view;
    let list = if rows.is_empty() {
        view! { <Card><p>{t!("app-password-none")}</p></Card> }.into_any()
    } else {
        let rows = rows.into_iter().map(|one| row(one, remove, now)).collect_view();
        view! {
            <Card class="rows">
                <ul>{rows}</ul>
            </Card>
        }
        .into_any()
    };
    let create = view! { <p><ButtonLink label=t!("app-password-create") href=create kind=Kind::Outlined /></p> };
    view! {
        <Section id="app-passwords" title=t!("app-password-section") text=t!("app-password-section-text")>
            {list}
            {create}
        </Section>
    }
    .into_any()
}

fn row(row: AppPasswordRow, remove: &'static str, now: Timestamp) -> AnyView {
    let AppPasswordRow { id, name, hosts, created, expires, last_use } = row;
    let used = match last_use {
        Some(LastUse { at, network }) => {
            view! { {embed(&t!("account-used", time = SLOT), view! { <When at=at now=now /> })}" "{t!("account-from", network = &network)} }.into_any()
        }
        None => t!("account-not-used").into_any(),
    };
    let expires = expires.map(|at| {
        let label = if now < at {
            t!("app-password-valid-until", time = SLOT)
        } else {
            t!("app-password-expired", time = SLOT)
        };
        view! { ", "{embed(&label, view! { <Day at=at /> })} }
    });
    view! {
        <li class="row">
            <div class="row-words">
                <h3>{name.clone()}</h3>
                <p class="small">{hosts.join(", ")}</p>
                <p class="quiet small">{embed(&t!("app-password-created", time = SLOT), view! { <Day at=created /> })}", "{used}{expires}</p>
            </div>
            <OneButton
                once=true
                action=remove
                label=t!("app-password-remove")
                kind=Kind::Quiet
                hidden=vec![("app_password", id)]
                described=t!("app-password-remove-label", name = &name)
            />
        </li>
    }
    .into_any()
}
