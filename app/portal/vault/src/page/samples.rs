//! Test fixtures that render the vault's page.

use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};

use super::{Sheet, Unlocked, VaultPage, Viewer};

/// Adds the variants of the vault page to `samples`, for snapshot tests.
pub fn samples(samples: &mut Samples) {
    let origin = "http://localhost:3000".to_owned();
    let sheet = Sheet { portal: "Postern".to_owned(), origin, now: at(), unused_days: Some(400) };
    samples.add("vault", Page::VAULT, || {
        let sheet = sheet.clone();
        view! { <VaultPage viewer=Viewer::SignedIn { has_passkey: true }><Unlocked sheet /></VaultPage> }
    });
    samples.add("vault-for-accounts", Page::VAULT, || {
        view! { <VaultPage viewer=Viewer::Visitor { may_create: false } /> }
    });
}
