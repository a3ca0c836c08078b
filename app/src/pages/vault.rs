//! `/vault`. The page is the same for everybody: the browser loads and decrypts the entries.

use leptos::prelude::*;

use super::document::{page, without_session};
use super::views::vault::{self, SCRIPTS, VaultView};
use crate::web::context::{AppState, RequestContext};
use crate::web::path::Page;
use postern_core::engine::Answer;

pub fn vault_page() -> impl IntoView {
    page(Page::Vault, t!("vault-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    Ok(view(&context.app))
}

/// Renders the page for a browser that stores it, without anything of a session.
pub fn offline_vault_page(app: &AppState) -> String {
    without_session(app, Page::Vault.path(), t!("vault-title"), SCRIPTS, || view(app))
}

fn view(app: &AppState) -> AnyView {
    let view = VaultView {
        portal: app.portal.backend.name().to_owned(),
        origin: app.origin.clone(),
        now: app.portal.backend.now(),
        unused_days: app.vaults.unused_days(),
    };
    vault::vault(view).into_any()
}

/// Returns `name` and `short_name` of the web app manifest.
pub fn vault_manifest_names(portal: &str) -> (String, String) {
    (t!("layout-title", page = t!("vault-title"), portal = portal), t!("vault-title"))
}
