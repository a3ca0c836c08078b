//! The `/vault` page, and the HTML fragments that its scripts load. The scripts in `public/vault/page/` load and
//! decrypt the entries. No form is sent to the server.
//!
//! To keep the page small, it contains only what is shown while the vault is locked. A script loads the rest of the
//! HTML while the user unlocks the vault.
//!
//! | Module | Contents |
//! |---|---|
//! | `cards` | what the page shows while the vault is locked |
//! | `key_dialogs` | the dialogs that ask for a vault's secret or show it, which the quorum's pages use too |
//! | `open`, `settings` | the unlocked vault and its settings |
//! | `entry_dialogs`, `transfer_dialogs` | the dialogs that edit, import and export entries |
//! | `controls`, `messages` | shared form controls, and the texts that scripts show |

mod cards;
mod controls;
mod entry_dialogs;
mod key_dialogs;
mod messages;
mod open;
mod settings;
mod transfer_dialogs;

use cards::{LockedCards, Viewer};
use entry_dialogs::EntryDialogs;
use key_dialogs::KeyDialogs;
use messages::{KeyMessages, OpenMessages, UnlockMessages};
use open::OpenVault;
use postern_core::factor::passkey;
use postern_web::ui::path::VAULT_MARKUP;
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, ReturnAddress, render_document, render_fragment};
use settings::SettingsDialogs;
use transfer_dialogs::{ExportDialog, ImportDialog, QrCodes};

use super::service::Vaults;

const SCRIPTS: &[&str] = &["copy.js", "save.js", "vault/page/main.js"];

pub(super) async fn load_page(visitor: Visitor) -> UiResult {
    let viewer = if visitor.context.is_signed_in() {
        Viewer::SignedIn { has_passkey: visitor.state().await?.enrolled().any(passkey::opens_vault) }
    } else {
        Viewer::Visitor { may_create: site().features().vault.check(false).is_ok() }
    };

    // Make all sign-in links return to the vault. Signed-in users need this too, because their session may expire while
    // the page is open.
    ReturnAddress::new(&site(), Destination::Page(Page::VAULT))?.set_current();
    Ok(Reply::page(t!("vault-title"), SCRIPTS, view! { <VaultPage viewer /> }))
}

/// Renders the vault page without session data, for the service worker's offline cache.
pub(super) fn render_offline(site: &Site) -> String {
    render_document(site, Page::VAULT.path(), t!("vault-title"), SCRIPTS, || {
        view! { <VaultPage viewer=Viewer::Offline /> }
    })
}

/// Renders the HTML of an unlocked vault, with its stylesheet and scripts. The vault page loads this fragment and
/// inserts it before it opens a vault.
pub(super) fn render_open_vault(site: &Site, vaults: &Vaults) -> String {
    render_fragment(site, || {
        let script = site.assets.script("vault/page/open-vault.js").expect("the script is in public/");
        let modules = script.needs.iter().chain([&script.path]);
        let modules = modules.map(|path| view! { <link rel="modulepreload" href=path.clone() /> }).collect_view();
        view! { <link rel="stylesheet" href=site.assets.vault_stylesheet.clone() />{modules}<Unlocked sheet=Sheet::of(site, vaults) /> }
    })
}

/// Renders the dialogs for unlocking a vault. A quorum page loads this fragment and inserts it before it takes a share
/// from a vault or stores one there.
pub(super) fn render_dialogs(site: &Site, vaults: &Vaults) -> String {
    render_fragment(site, || {
        view! {
            <link rel="stylesheet" href=site.assets.vault_stylesheet.clone() />
            <KeyDialogs sheet=Sheet::of(site, vaults) />
            <UnlockMessages />
            <KeyMessages />
        }
    })
}

/// The details about this portal that are printed on the backup sheet, next to the vault's secret.
#[derive(Clone)]
struct Sheet {
    portal: String,
    origin: String,
    now: Timestamp,
    /// The number of days without use after which the portal deletes a vault. `None` if unused vaults are kept.
    unused_days: Option<u64>,
}

impl Sheet {
    fn of(site: &Site, vaults: &Vaults) -> Self {
        let unused_days = vaults.unused_ttl.map(|ttl| ttl.as_secs() / 86_400);
        Self { portal: site.name().to_owned(), origin: site.origin(), now: site.now(), unused_days }
    }
}

#[component]
fn VaultPage(viewer: Viewer, #[prop(optional)] children: Option<Children>) -> impl IntoView {
    view! {
        <SingleColumn class="vault wide">
            <h1 class="visually-hidden" data-vault-markup=VAULT_MARKUP>{t!("vault-heading")}</h1>
            <LockedCards viewer />
            <UnlockMessages />
            {children.map(|children| children())}
        </SingleColumn>
    }
}

/// Renders everything that an unlocked vault needs. The order of the dialogs matters: the page's script shows messages
/// in the first open dialog in the document, so a dialog that opens on top of another must come before it.
#[component]
fn Unlocked(sheet: Sheet) -> impl IntoView {
    view! {
        <OpenVault />
        <QrCodes />
        <KeyDialogs sheet />
        <EntryDialogs />
        <ImportDialog />
        <ExportDialog />
        <SettingsDialogs />
        <KeyMessages />
        <OpenMessages />
    }
}
