//! A QR code for each entry, for another app and for paper. The script fills the template.

use leptos::prelude::*;

use super::VaultButton;
use super::notes::Place;
use crate::pages::parts::{Card, Kind};

#[component]
pub fn Codes() -> impl IntoView {
    view! {
        <section data-stage="codes" hidden=true>
            <div class="made-heading stack">
                <h2>{t!("vault-codes-heading")}</h2>
                <p>{t!("vault-codes-text")}</p>
                <div class="keeping">
                    <p hidden=true data-print="">
                        <button type="button" class="button outlined small">{t!("vault-print")}</button>
                    </p>
                    <p><VaultButton press="back" label=t!("vault-back") kind=Kind::Quiet /></p>
                </div>
            </div>
            <Place />
            <template data-code-of="">
                <Card>
                    <svg class="qr" role="img" aria-label=t!("vault-entry-qr") width="200" height="200" shape-rendering="crispEdges"></svg>
                    <div>
                        <h3 class="vault-name" data-name=""></h3>
                        <p class="vault-name quiet" data-account=""></p>
                    </div>
                </Card>
            </template>
            <div class="made-id" data-codes=""></div>
        </section>
    }
}
