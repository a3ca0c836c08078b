//! The dialogs that add, edit, show and delete entries.

use postern_web::ui::prelude::*;

use super::controls::{
    AnnotationFields, ConfirmDialog, CopyNotice, Dialog, DialogActions, Field, FileField, NameFields, QuestionTemplate,
    Questions, ScriptForm, SettingFields, VaultButton,
};

#[component]
pub fn EntryDialogs() -> impl IntoView {
    view! {
        <AddDialog />
        <EditDialog />
        <EntryMenu />
        <QuestionTemplate />
        <Dialog name="qr">
            <CopyNotice />
            <p class="dialog-warning" data-shows="key">{t!("vault-show-qr", "key")}</p>
            <p class="dialog-warning" data-shows="share">{t!("vault-show-qr", "share")}</p>
            <div class="vault-secret">
                <svg class="qr" role="img" aria-label=t!("vault-entry-qr") width="260" height="260" shape-rendering="crispEdges"></svg>
                <p><code id="entry-key" translate="no"></code></p>
            </div>
        </Dialog>
        <ConfirmDialog name="delete-entry" title=t!("vault-delete-entry") label=t!("vault-delete-entry", "confirm")>
            <p class="quiet">{t!("vault-delete-entry", "text")}</p>
        </ConfirmDialog>
        <ConfirmDialog name="empty-trash" title=t!("vault-empty-trash") label=t!("vault-empty-trash", "confirm")>
            <p class="quiet">{t!("vault-empty-trash", "text")}</p>
        </ConfirmDialog>
    }
}

#[component]
fn AddDialog() -> impl IntoView {
    view! {
        <Dialog name="add" title=t!("vault-add")>
            <ScriptForm action="add">
                <Questions />
                <Field
                    id="add-key"
                    label=t!("vault-key")
                    hint=t!("vault-key-hint")
                    errors="secret missing scheme migration share"
                    mono=true
                    maxlength=4096
                />
                <p class="actions">
                    <VaultButton press="scan-key" label=t!("vault-scan") kind=Kind::Outlined icon=IconName::QrCode />
                    <VaultButton press="sample-key" label=t!("vault-sample") kind=Kind::Quiet />
                </p>
                <FileField id="add-picture" label=t!("vault-picture") hint=t!("vault-picture-hint") accept="image/*" />
                <NameFields id_prefix="add" />
                <AnnotationFields id_prefix="add" />
                <SettingFields id_prefix="add">
                    <div>
                        <label class="tick">
                            <input type="checkbox" id="add-old" autocomplete="off" aria-describedby="add-old-hint" data-errors="old" />
                            <span>{t!("vault-open2fa-format")}</span>
                        </label>
                        <p class="hint" id="add-old-hint">{t!("vault-open2fa-format-hint")}</p>
                    </div>
                </SettingFields>
                <DialogActions><Submit label=t!("vault-add", "short") /></DialogActions>
            </ScriptForm>
        </Dialog>
    }
}

#[component]
fn EditDialog() -> impl IntoView {
    view! {
        <Dialog name="entry">
            <CopyNotice />
            <ScriptForm action="change">
                <NameFields id_prefix="edit" />
                <p data-show-note="" hidden=true><VaultButton press="show-note" label=t!("vault-show-note") kind=Kind::Outlined /></p>
                <AnnotationFields id_prefix="edit" />
                <SettingFields id_prefix="edit" />
                <div class="stack" data-of-old="" hidden=true>
                    <p class="hint">{t!("vault-convert-text")}</p>
                    <p><VaultButton press="convert" label=t!("vault-convert") kind=Kind::Outlined /></p>
                </div>
                <DialogActions><Submit label=t!("vault-save") /></DialogActions>
            </ScriptForm>
        </Dialog>
    }
}

/// The menu that opens from an entry's three-dot button. It is a modal `<dialog>`, so that the browser closes it on
/// Escape and returns the focus to the button.
#[component]
fn EntryMenu() -> impl IntoView {
    let items = [
        ("edit", IconName::Pencil, t!("vault-edit")),
        ("pin", IconName::Pin, t!("vault-entry-menu", "pin")),
        ("unpin", IconName::Pin, t!("vault-entry-menu", "unpin")),
        ("note", IconName::Note, t!("vault-show-note")),
        ("qr", IconName::QrCode, t!("vault-show-qr")),
        ("trash", IconName::Trash, t!("vault-entry-menu", "trash")),
        ("delete", IconName::Trash, t!("vault-delete-entry", "confirm")),
    ];
    let items =
        items.map(|(item, name, label)| view! { <button type="button" data-item=item><Icon name />{label}</button> });
    view! { <dialog class="vault-menu" data-dialog="menu"><div>{items.collect_view()}</div></dialog> }
}
