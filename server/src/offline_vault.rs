//! What a browser needs to open the vault without a network: the page without a session, the service worker that stores
//! it, and the manifest for installing it. They differ only by language.

use std::collections::BTreeSet;

use axum::extract::State;
use axum::response::{Html, IntoResponse};
use axum::routing::get;
use axum::{Json, Router};
use data_encoding::HEXLOWER;
use http::header::CONTENT_TYPE;
use postern_app::pages::offline_vault_page;
use postern_app::web::context::AppState;
use postern_app::web::path::{Page, VAULT_MANIFEST, VAULT_OFFLINE, VAULT_WORKER};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::assets;

/// The folders of the modules that the page can load later.
const MODULES: [&str; 2] = ["vault/", "qr/"];

pub fn routes() -> Router<AppState> {
    Router::new().route(VAULT_OFFLINE, get(page)).route(VAULT_WORKER, get(worker)).route(VAULT_MANIFEST, get(manifest))
}

async fn page(State(app): State<AppState>) -> Html<String> {
    Html(offline_vault_page(&app))
}

/// The script, after a line with all that it stores. Browsers compare its text with that of the installed one, so that a
/// new version of the portal replaces the stored files.
async fn worker(State(app): State<AppState>) -> impl IntoResponse {
    let page = offline_vault_page(&app);
    let named = page.split('"').filter(|text| text.starts_with(assets::PREFIX));
    let scripts = app.assets.scripts.iter();
    let modules = scripts.filter(|script| MODULES.iter().any(|folder| script.name.starts_with(folder)));
    let files: BTreeSet<&str> = named.chain(modules.map(|script| &*script.path)).chain([VAULT_OFFLINE]).collect();
    let version = HEXLOWER.encode(&Sha256::digest(&page)[..6]);
    let stored = json!({ "version": version, "page": VAULT_OFFLINE, "files": files });
    let script = format!("self.stored = {stored};\n{}", assets::text("vault-worker.js"));
    ([(CONTENT_TYPE, assets::JAVASCRIPT)], script)
}

/// See <https://www.w3.org/TR/appmanifest/>.
async fn manifest(State(app): State<AppState>) -> impl IntoResponse {
    let (name, title) = postern_app::pages::vault_manifest_names(app.portal.backend.name());
    let manifest = json!({
        "name": name,
        "short_name": title,
        "start_url": Page::Vault.path(),
        "scope": Page::Vault.path(),
        "display": "standalone",
        "background_color": "#f4f1ea",
        "theme_color": "#f4f1ea",
        "icons": [
            { "src": app.assets.icon, "sizes": "any", "type": "image/svg+xml" },
            { "src": app.assets.touch_icon, "sizes": "180x180", "type": "image/png" },
        ],
    });
    ([(CONTENT_TYPE, "application/manifest+json")], Json(manifest))
}
