//! Vault dialogs for adding, editing, importing and exporting entries.

use postern_web::ui::prelude::*;

use super::controls::{
    AnnotationFields, Field, MessageArea, NameFields, ScriptForm, SecretForm, SettingFields, VaultButton,
};

#[component]
fn Dialog(name: &'static str, #[prop(optional)] title: String, children: Children) -> impl IntoView {
    let heading = format!("{name}-heading");
    view! {
        <dialog class="vault-dialog" aria-labelledby=heading.clone() data-dialog=name>
            <div class="dialog-head">
                <h2 id=heading.clone()>{title}</h2>
                <MessageArea />
            </div>
            <div class="dialog-body">{children()}</div>
        </dialog>
    }
}

#[component]
pub fn AddDialog() -> impl IntoView {
    view! {
        <Dialog name="add" title=t!("vault-new-entry")>
            <ScriptForm action="add">
                <Field
                    id="add-key"
                    label=t!("vault-key")
                    hint=t!("vault-key-hint")
                    errors="secret missing scheme migration"
                    mono=true
                    maxlength=4096
                />
                <p class="actions">
                    <VaultButton press="scan-key" label=t!("vault-scan") kind=Kind::Outlined />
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
                <p class="dialog-actions">
                    <Submit label=t!("vault-save-new") />
                    <VaultButton press="leave" label=t!("vault-cancel") kind=Kind::Quiet />
                </p>
            </ScriptForm>
        </Dialog>
    }
}

/// The dialog that asks for the passkey or the vault secret again. It can open on top of another dialog.
///
/// Render it before all other dialogs, because the page's script shows messages in the first open dialog in the HTML.
#[component]
pub fn UnlockDialog() -> impl IntoView {
    view! {
        <Dialog name="unlock" title=t!("vault-unlock")>
            <p>{t!("vault-unlock", "text")}</p>
            <p data-with-passkey=""><VaultButton press="unlock-with-passkey" label=t!("vault-use-passkey") /></p>
            <SecretForm action="unlock" id="unlock-id" label=t!("vault-unlock", "submit") kind=Kind::Outlined />
            <form method="dialog" class="dialog-actions">
                <Submit label=t!("vault-cancel") kind=Kind::Quiet />
            </form>
        </Dialog>
    }
}

/// The camera preview, shown until a QR code is detected. Cancelling leaves any dialog underneath open.
#[component]
pub fn CameraDialog() -> impl IntoView {
    view! {
        <Dialog name="camera" title=t!("vault-scan")>
            <video class="camera" playsinline="" muted="" data-camera=""></video>
            <form method="dialog">
                <Submit label=t!("vault-cancel") kind=Kind::Quiet />
            </form>
        </Dialog>
    }
}

/// Asks for confirmation before linking a passkey to this vault, if the passkey already opens a different vault.
#[component]
pub fn RelinkDialog() -> impl IntoView {
    view! {
        <Dialog name="relink" title=t!("vault-relink")>
            <p>{t!("vault-relink", "text")}</p>
            <p class="actions">
                <VaultButton press="open-linked" label=t!("vault-relink", "open") />
                <VaultButton press="relink" label=t!("vault-relink", "replace") kind=Kind::Danger />
                <VaultButton press="leave" label=t!("vault-cancel") kind=Kind::Quiet />
            </p>
        </Dialog>
    }
}

/// The dialog for editing an entry. JavaScript sets the heading to the entry's name.
#[component]
pub fn EntryDialog() -> impl IntoView {
    view! {
        <Dialog name="entry">
            <ScriptForm action="change">
                <NameFields id_prefix="edit" />
                <p data-show-note="" hidden=true><VaultButton press="show-note" label=t!("vault-show-note") kind=Kind::Outlined /></p>
                <AnnotationFields id_prefix="edit" />
                <SettingFields id_prefix="edit" />
                <p class="dialog-actions">
                    <Submit label=t!("vault-save") />
                    <VaultButton press="leave" label=t!("vault-cancel") kind=Kind::Quiet />
                </p>
            </ScriptForm>
            <div class="aside" data-qr="">
                <p><VaultButton press="show-qr" label=t!("vault-show-qr") kind=Kind::Outlined /></p>
                <div class="stack" data-entry-qr="" hidden=true>
                    <p>{t!("vault-show-qr-text")}</p>
                    <svg class="qr" role="img" aria-label=t!("vault-entry-qr") width="240" height="240" shape-rendering="crispEdges"></svg>
                </div>
            </div>
            <div class="aside" data-of-old="" hidden=true>
                <p>{t!("vault-convert-text")}</p>
                <p><VaultButton press="convert" label=t!("vault-convert") kind=Kind::Outlined /></p>
            </div>
            <div class="aside">
                <p>{t!("vault-delete", "text")}</p>
                <p><VaultButton press="delete" label=t!("vault-delete") kind=Kind::Danger /></p>
            </div>
        </Dialog>
    }
}

/// The import and export dialog. Also offers to convert legacy open2fa entries.
#[component]
pub fn ImportExportDialog() -> impl IntoView {
    view! {
        <Dialog name="carry" title=t!("vault-transfer")>
            <ImportForm />
            <div class="aside">
                <h3>{t!("vault-export")}</h3>
                <p>{t!("vault-export-text")}</p>
                <p class="actions">
                    <VaultButton press="show-all" label=t!("vault-show-all") kind=Kind::Outlined />
                    <VaultButton press="show-codes" label=t!("vault-show-codes") kind=Kind::Outlined />
                </p>
                <div class="taken-out" data-out="" hidden=true>
                    <p class="label" id="out-label">{t!("vault-exported")}</p>
                    <div class="key" id="out" translate="no" tabindex="0" role="group" aria-labelledby="out-label"></div>
                    <div class="keeping">
                        <CopyButton of="out" copy=t!("vault-copy-all") copied=t!("vault-copied") not_copied=t!("vault-not-copied") />
                        <DownloadButton of="out" file_name=t!("vault-export-file") label=t!("vault-download") />
                    </div>
                </div>
            </div>
            <div class="aside">
                <ScriptForm action="export-encrypted">
                    <p>{t!("vault-encrypted-text")}</p>
                    <Field
                        id="export-password"
                        label=t!("vault-new-password")
                        hint=t!("vault-new-password-hint")
                        errors="short-password"
                        mono=true
                    />
                    <Submit label=t!("vault-save-encrypted") kind=Kind::Outlined />
                    <a download=t!("vault-encrypted-file") hidden=true data-encrypted-file=""></a>
                </ScriptForm>
            </div>
            <div class="aside" data-old="" hidden=true>
                <p>{t!("vault-convert-all-text")}</p>
                <p><VaultButton press="convert-all" label=t!("vault-convert-all") kind=Kind::Outlined /></p>
            </div>
            <p class="dialog-actions"><VaultButton press="leave" label=t!("vault-done") kind=Kind::Outlined /></p>
        </Dialog>
    }
}

/// The form for importing backup files or `otpauth:` URIs, with a password prompt and a preview.
#[component]
fn ImportForm() -> impl IntoView {
    view! {
        <ScriptForm action="import-entries">
            <FileField id="file" label=t!("vault-file") hint=t!("vault-file-hint") multiple=true />
            <div class="field" data-locked="" hidden=true>
                <label for="file-password">{t!("vault-file-password")}</label>
                <input class="input" id="file-password" type="password" autocomplete="off" data-errors="password" />
                <progress class="bar" max="1" aria-labelledby="import-entries" data-decrypting="" hidden=true></progress>
            </div>
            <div class="field" data-links="">
                <label for="lines">{t!("vault-lines")}</label>
                <textarea
                    class="input mono"
                    id="lines"
                    rows="4"
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    aria-describedby="lines-hint"
                    data-errors="no-lines"
                ></textarea>
                <p class="hint" id="lines-hint">{t!("vault-lines-hint")}</p>
            </div>
            <div class="stack" data-found="" hidden=true>
                <div>
                    <h3 data-app=t!("vault-lines")></h3>
                    <p data-found-count=t!("vault-found", count = "{n}")></p>
                    <p data-notes-count=t!("vault-found-notes", count = "{n}")></p>
                    <p data-updates-count=t!("vault-found-updates", count = "{n}")></p>
                    <p data-refused-count=t!("vault-refused", count = "{n}")></p>
                    <p data-links-only="">{t!("vault-links-only")}</p>
                </div>
                <ul class="points" data-refused=t!("vault-position", count = "{n}")></ul>
                <Omissions />
                <p class="hint">{t!("vault-imported-data")}</p>
            </div>
            <button type="submit" class=Kind::Outlined.class() id="import-entries">{t!("vault-import")}</button>
        </ScriptForm>
    }
}

/// Lists the kinds of data that an import cannot keep, such as icons. JavaScript shows only the kinds found in the
/// selected file, with the names of the affected entries.
#[component]
fn Omissions() -> impl IntoView {
    let line = |(kind, label): (&'static str, String), names_all: bool| {
        view! {
            <li data-kind=kind data-all=names_all>
                <strong>{label}</strong>
                <p translate="no" data-names=""></p>
            </li>
        }
    };
    let notes = [
        ("long-note", t!("vault-omitted", "long-note")),
        ("damaged-note", t!("vault-omitted", "damaged-note")),
        ("old-format", t!("vault-omitted", "old-format")),
    ];
    let others = [
        ("no-key", t!("vault-omitted", "no-key")),
        ("passwords", t!("vault-omitted", "passwords")),
        ("fields", t!("vault-omitted", "fields")),
        ("websites", t!("vault-omitted", "websites")),
        ("groups", t!("vault-omitted", "groups")),
        ("icons", t!("vault-omitted", "icons")),
    ];

    view! {
        <div data-omissions="" data-more=t!("vault-more-names", names = "{names}", count = "{n}") data-no-name=t!("vault-no-name")>
            <h3>{t!("vault-omitted")}</h3>
            <ul class="points omissions">
                {notes.map(|kind| line(kind, true)).collect_view()}
                {others.map(|kind| line(kind, false)).collect_view()}
            </ul>
        </div>
    }
}

#[component]
fn FileField(
    id: &'static str,
    label: String,
    hint: String,
    #[prop(optional, into)] accept: Option<&'static str>,
    #[prop(optional)] multiple: bool,
) -> impl IntoView {
    let hint_id = format!("{id}-hint");
    view! {
        <div class="field">
            <label for=id>{label}</label>
            <input
                class="input file"
                id=id
                type="file"
                accept=accept
                multiple=multiple
                autocomplete="off"
                aria-describedby=hint_id.clone()
            />
            <p class="hint" id=hint_id.clone()>{hint}</p>
        </div>
    }
}
