//! The page while no vault is open: an introduction, the form for a vault ID, and a new ID, which is shown once.

use leptos::prelude::*;

use super::fields::Field;
use super::notes::Place;
use super::{ScriptForm, VaultButton};
use crate::pages::parts::{Card, CopyButton, Created, Kind, Mark};
use postern_core::model::Timestamp;

/// The introduction, which is also visible without scripts.
#[component]
pub fn Intro(unused_days: Option<u64>) -> impl IntoView {
    view! {
        <h1>{t!("vault-heading")}</h1>
        <div class="stack" data-stage="closed">
            <p class="lede">{t!("vault-intro")}</p>
            {unused_days.map(|days| view! { <p class="quiet">{t!("vault-unused", days = days)}</p> })}
        </div>
    }
}

#[component]
pub fn Closed() -> impl IntoView {
    view! {
        <section data-stage="closed" hidden=true>
            <Place />
            <Card>
                <ScriptForm does="open">
                    <Field id="typed-id" label=t!("vault-id") hint=t!("vault-id-hint") errors="uuid mistyped nothing-stored" mono=true maxlength=64>
                        <button type="submit" class=Kind::Filled.class()>{t!("vault-open")}</button>
                    </Field>
                    <VaultButton press="scan-id" label=t!("vault-scan") kind=Kind::Quiet />
                </ScriptForm>
                <div class="aside">
                    <h2>{t!("vault-with-key")}</h2>
                    <p>{t!("vault-with-key-text")}</p>
                    <p><VaultButton press="open-with-key" label=t!("vault-use-key") kind=Kind::Outlined /></p>
                </div>
                <div class="aside">
                    <h2>{t!("vault-none-yet")}</h2>
                    <p>{t!("vault-none-yet-text")}</p>
                    <p><VaultButton press="make" label=t!("vault-create") kind=Kind::Outlined /></p>
                </div>
            </Card>
        </section>
    }
}

/// A new vault ID. Its downloaded file and its printed page contain all elements with `data-line`.
#[component]
pub fn Made(title: String, origin: String, now: Timestamp) -> impl IntoView {
    view! {
        <section data-stage="made" hidden=true>
            <h2 class="made-heading">{t!("vault-created-heading")}</h2>
            <Place />
            <Card class="sheet">
                <div class="sheet-head">
                    <Mark />
                    <div>
                        <p class="sheet-title" data-line="">{title}</p>
                        <Created origin=origin on=now />
                        <p class="quiet">{t!("vault-created-text")}</p>
                    </div>
                </div>
                <div class="made-id">
                    <svg class="qr" role="img" aria-label=t!("vault-id-qr") data-id-qr="" width="200" height="200" shape-rendering="crispEdges">
                    </svg>
                    <div class="key-box">
                        <p class="label" id="vault-id-label">{t!("vault-id")}</p>
                        <p class="key one-piece">
                            <code id="vault-id" aria-labelledby="vault-id-label" role="group" data-line=""></code>
                        </p>
                    </div>
                </div>
                <p class="sheet-for" data-line="">{t!("vault-sheet-for")}</p>
                <div class="keeping">
                    <CopyButton of="vault-id" copy=t!("vault-copy") copied=t!("vault-copied") not_copied=t!("vault-not-copied") />
                    <p hidden=true data-download=t!("vault-id-file") data-of="page">
                        <button type="button" class="button outlined small">{t!("vault-download")}</button>
                    </p>
                    <p hidden=true data-print="">
                        <button type="button" class="button outlined small">{t!("vault-print")}</button>
                    </p>
                </div>
            </Card>
            <p class="next-step"><VaultButton press="saved" label=t!("vault-saved") /></p>
        </section>
    }
}
