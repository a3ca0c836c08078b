//! The dialogs that ask for a vault's secret, show that secret, or let a passkey unlock the vault. The quorum's pages
//! use these dialogs too.

use postern_web::ui::prelude::*;

use super::Sheet;
use super::controls::{ConfirmDialog, CopyNotice, Dialog, MessageArea, SecretForm, VaultButton};

#[component]
pub(super) fn KeyDialogs(sheet: Sheet) -> impl IntoView {
    view! {
        <UnlockDialog />
        <SheetDialog sheet />
        <ConfirmDialog name="relink" title=t!("vault-relink") label=t!("vault-relink", "confirm")>
            <p>{t!("vault-relink", "text")}</p>
        </ConfirmDialog>
        <Dialog name="offer" title=t!("vault-offer")>
            <p class="quiet">{t!("vault-offer", "text")}</p>
            <div class="dialog-actions">
                <VaultButton press="leave" label=t!("vault-offer", "decline") kind=Kind::Outlined />
                <VaultButton press="link" label=t!("vault-offer", "accept") icon=IconName::Key />
            </div>
        </Dialog>
        <Dialog name="camera" title=t!("vault-scan")>
            <video class="camera" playsinline="" muted="" data-camera=""></video>
        </Dialog>
    }
}

/// The dialog that asks for a passkey or the vault's secret. It has an explanation for each reason for asking
/// (`data-purpose`), and its script shows only the one that applies.
#[component]
fn UnlockDialog() -> impl IntoView {
    view! {
        <Dialog name="unlock" title=t!("vault-unlock", "dialog")>
            <p class="quiet" data-purpose="confirm">{t!("vault-unlock-reason", "confirm")}</p>
            <p class="quiet" data-purpose="secret-only">{t!("vault-unlock-reason", "secret-only")}</p>
            <p class="quiet" data-purpose="use-share">{t!("vault-unlock-reason", "use-share")}</p>
            <p class="quiet" data-purpose="keep-share">{t!("vault-unlock-reason", "keep-share")}</p>
            <p class="quiet" data-purpose="remnant">{t!("vault-unlock-reason", "remnant")}</p>
            <div class="stack" data-with-passkey="">
                <VaultButton press="unlock-with-passkey" label=t!("vault-unlock-with-passkey") icon=IconName::Key kind=Kind::Outlined />
            </div>
            <SecretForm action="unlock" id="unlock-id" label=t!("vault-unlock", "submit") />
            <p class="vault-aside" data-purpose="keep-share">
                {t!("vault-no-vault")}" "<VaultButton press="create-instead" label=t!("vault-create") kind=Kind::Quiet />
            </p>
        </Dialog>
    }
}

/// The dialog that shows a vault's secret, for the user to copy, download or print. The downloaded file contains the
/// text of the elements that are marked `data-line`.
#[component]
fn SheetDialog(sheet: Sheet) -> impl IntoView {
    let Sheet { portal, origin, now, unused_days } = sheet;
    view! {
        <dialog class="modal vault-dialog vault-sheet" id="sheet" aria-labelledby="sheet-heading" data-dialog="sheet">
            <h2 id="sheet-heading" tabindex="-1" autofocus=true>{t!("vault-save-secret")}</h2>
            <p class="quiet">{t!("vault-save-secret", "text")}</p>
            <CopyNotice />
            <MessageArea />
            <div class="vault-secret">
                <div class="on-paper">
                    <p class="sheet-title" data-line="">{t!("vault-sheet-title", portal = portal)}</p>
                    <Created origin on=now />
                </div>
                <svg class="qr" role="img" aria-label=t!("vault-id-qr") width="222" height="222" shape-rendering="crispEdges"></svg>
                <p><code id="vault-secret" translate="no" role="group" aria-label=t!("vault-id") data-line=""></code></p>
                <p class="on-paper" data-line="">{t!("vault-sheet-for")}</p>
                <div class="keeping">
                    <CopyButton of="vault-secret" copy=t!("vault-copy") copied=t!("vault-copied") not_copied=t!("vault-not-copied") />
                    <DownloadButton of="sheet" file_name=t!("vault-id-file") label=t!("vault-download") />
                    <PrintButton label=t!("vault-print") />
                </div>
            </div>
            {unused_days.map(|days| view! { <p class="hint">{t!("vault-unused", days = days)}</p> })}
            <VaultButton press="saved" label=t!("vault-saved") />
        </dialog>
    }
}
