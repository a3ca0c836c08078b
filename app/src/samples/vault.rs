//! Samples of the vault page as the portal sends it, which is the same for every user.

use super::{at, document};
use crate::pages::views::vault::{VaultView, vault};

pub fn vaults(pages: &mut Vec<(String, String)>) {
    for (name, unused_days) in [("vault", None), ("vault-with-an-end", Some(400))] {
        let (portal, origin) = ("Postern".to_owned(), "http://localhost:3000".to_owned());
        let view = VaultView { portal, origin, now: at(), unused_days };
        pages.push((name.to_owned(), document(t!("vault-title"), "/vault", move || vault(view))));
    }
}
