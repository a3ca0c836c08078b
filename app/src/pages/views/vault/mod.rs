//! `/vault`: four stages, of which the scripts in `public/vault/page/` show one at a time, the dialogs of an open
//! vault, and the templates that the scripts use. Nothing on this page is sent as a form, so no field has a name, and
//! the forms have no target.

mod closed;
mod codes;
mod dialogs;
mod fields;
mod notes;
mod open;
mod row;

use leptos::prelude::*;

use crate::pages::parts::{Kind, Plain};
use postern_core::model::Timestamp;

use closed::{Closed, Intro, Made};
use codes::Codes;
use dialogs::{AddDialog, CameraDialog, EntryDialog, ImportExportDialog};
use notes::{Notes, WithoutScripts};
use open::Open;
use row::RowTemplate;

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["copy.js", "save.js", "vault/page/main.js"];

#[derive(Clone, Debug)]
pub struct VaultView {
    /// The name of the portal.
    pub portal: String,
    /// `scheme://host[:port]`.
    pub origin: String,
    pub now: Timestamp,
    /// The number of days after which an unused vault is deleted; `None` if vaults are kept forever.
    pub unused_days: Option<u64>,
}

pub fn vault(page: VaultView) -> impl IntoView {
    view! {
        <Plain class="vault">
            <Intro unused_days=page.unused_days />
            <WithoutScripts />
            <Closed />
            <Made title=t!("vault-sheet-title", portal = &page.portal) origin=page.origin now=page.now />
            <Open />
            <Codes />
            <AddDialog />
            <EntryDialog />
            <ImportExportDialog />
            <CameraDialog />
            <Notes />
            <RowTemplate />
        </Plain>
    }
}

/// A button that the script handles by its name.
#[component]
fn VaultButton(press: &'static str, #[prop(into)] label: String, #[prop(optional)] kind: Kind) -> impl IntoView {
    view! { <button type="button" class=kind.class() data-press=press>{label}</button> }
}

/// A form that only the script reads.
#[component]
fn ScriptForm(does: &'static str, children: Children) -> impl IntoView {
    view! {
        <form method="dialog" class="stack" novalidate=true autocomplete="off" data-do=does>
            {children()}
        </form>
    }
}
