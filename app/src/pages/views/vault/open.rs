//! An open vault: the actions, then the list of entries.

use leptos::prelude::*;

use super::VaultButton;
use super::fields::Select;
use super::notes::Place;
use crate::pages::parts::{Card, Kind};

#[component]
pub fn Open() -> impl IntoView {
    let counts = [
        ("none", t!("vault-none-found")),
        ("one", t!("vault-one-entry")),
        ("all", t!("vault-all-entries", count = "{n}")),
        ("some", t!("vault-some-entries", count = "{n}", all = "{all}")),
    ];
    let counts = counts.map(|(when, text)| view! { <template data-count=when>{text}</template> }).collect_view();
    view! {
        <section data-stage="open" hidden=true>
            <Bar />
            <Card class="rows">
                <ul class="vault-list" aria-label=t!("vault-list") data-list=""></ul>
                <p class="quiet vault-empty" data-empty="" hidden=true>{t!("vault-empty")}</p>
            </Card>
            <p class="quiet" role="status" data-counted=""></p>
            {counts}
            <Place />
        </section>
    }
}

#[component]
fn Bar() -> impl IntoView {
    let orders = vec![
        ("issuer", t!("vault-by-issuer")),
        ("account", t!("vault-by-account")),
        ("newest", t!("vault-newest-first")),
    ];
    view! {
        <div class="vault-bar">
            <input
                class="input"
                id="search"
                type="search"
                aria-label=t!("vault-search")
                placeholder=t!("vault-search")
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                maxlength="200"
            />
            <VaultButton press="show-add" label=t!("vault-add") />
            <details class="vault-more" data-more="">
                <summary class=Kind::Outlined.class()>{t!("vault-more")}</summary>
                <div class="vault-menu">
                    <Select id="order" label=t!("vault-order") options=orders />
                    <VaultButton press="reload" label=t!("vault-reload") kind=Kind::Quiet />
                    <VaultButton press="show-carry" label=t!("vault-transfer") kind=Kind::Quiet />
                    <VaultButton press="add-key" label=t!("vault-add-key") kind=Kind::Quiet />
                    <label class="tick">
                        <input type="checkbox" id="offline" autocomplete="off" />
                        <span>{t!("vault-offline")}</span>
                    </label>
                    <VaultButton press="close" label=t!("vault-close") kind=Kind::Quiet />
                </div>
            </details>
        </div>
    }
}
