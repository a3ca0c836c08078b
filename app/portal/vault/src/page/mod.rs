//! The `/vault` page. The scripts in `public/vault/page/` load and decrypt the entries, and show one of the page's four
//! sections at a time. No form is sent to the server.

mod controls;
mod dialogs;
#[cfg(debug_assertions)]
pub mod samples;
mod templates;

use controls::{MessageArea, SecretForm, Select, VaultButton};
use dialogs::{AddDialog, CameraDialog, EntryDialog, ImportExportDialog, RelinkDialog, UnlockDialog};
use postern_core::factor::passkey;
use postern_core::rules::Availability;
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, ReturnAddress, render_document};
use templates::{NoteTemplates, RowTemplate};

use super::service::Vaults;

const SCRIPTS: &[&str] = &["copy.js", "save.js", "vault/page/main.js"];

/// An action that the page offers while no vault is open.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Task {
    Create,
    OpenWithSecret,
    OpenWithPasskey,
}

pub(super) async fn load_page(visitor: Visitor, State(vaults): State<Vaults>) -> UiResult {
    let is_signed_in = visitor.context.is_signed_in();
    let has_vault = is_signed_in && visitor.state().await?.enrolled().any(passkey::opens_vault);

    let first_task = if has_vault {
        Task::OpenWithPasskey
    } else if vaults.backend.settings.features.vault.check(is_signed_in).is_ok() {
        Task::Create
    } else {
        Task::OpenWithSecret
    };

    // Make all sign-in links return to the vault. Signed-in users need this too, because their session may expire while
    // the page is open.
    ReturnAddress::new(&site(), Destination::Page(Page::VAULT))?.set_current();
    Ok(Reply::page(t!("vault-title"), SCRIPTS, content(&site(), &vaults, first_task)))
}

/// Renders the vault page without session data, for the service worker's offline cache.
pub(super) fn render_offline(site: &Site, vaults: &Vaults) -> String {
    render_document(site, Page::VAULT.path(), t!("vault-title"), SCRIPTS, || {
        content(site, vaults, Task::OpenWithSecret)
    })
}

fn content(site: &Site, vaults: &Vaults, first_task: Task) -> AnyView {
    let unused_days = vaults.unused_ttl.map(|ttl| ttl.as_secs() / 86_400);
    let availability = vaults.backend.settings.features.vault;
    view! { <VaultPage portal=site.name() origin=site.origin() now=site.now() unused_days availability first_task /> }
        .into_any()
}

#[component]
pub fn VaultPage(
    #[prop(into)] portal: String,
    #[prop(into)] origin: String,
    now: Timestamp,
    /// Days of inactivity after which a vault is deleted.
    unused_days: Option<u64>,
    availability: Availability,
    first_task: Task,
) -> impl IntoView {
    view! {
        <SingleColumn class="vault wide">
            <Heading title=t!("vault-heading") lede=t!("vault-intro") />
            <WithoutScripts />
            <ClosedVault unused_days availability first_task />
            <NewVaultId title=t!("vault-sheet-title", portal = portal) origin now />
            <OpenVault />
            <QrCodes />
            <UnlockDialog />
            <AddDialog />
            <EntryDialog />
            <ImportExportDialog />
            <CameraDialog />
            <RelinkDialog />
            <NoteTemplates />
            <RowTemplate />
        </SingleColumn>
    }
}

#[component]
fn WithoutScripts() -> impl IntoView {
    let message = message!("vault-no-scripts");
    view! {
        <NoScript>
            <div class="note wait">
                <p class="note-title">{message.title}</p>
                <p>{message.text}</p>
            </div>
        </NoScript>
    }
}

#[component]
fn ClosedVault(unused_days: Option<u64>, availability: Availability, first_task: Task) -> impl IntoView {
    let needs =
        if availability == Availability::Everyone { t!("vault-needs-place") } else { t!("vault-needs-account") };
    let kind = |task| if task == first_task { Kind::Filled } else { Kind::Outlined };
    let create_kind = kind(Task::Create);
    let secret_kind = kind(Task::OpenWithSecret);
    let passkey_kind = kind(Task::OpenWithPasskey);

    let create = view! {
        <TaskCard icon=IconName::Plus words=message!("vault-create") needs>
            <VaultButton press="make" label=t!("vault-create") kind=create_kind />
        </TaskCard>
    };
    let secret = view! {
        <TaskCard icon=IconName::Lock words=message!("vault-with-secret") needs=t!("vault-needs-secret")>
            <SecretForm action="open" id="typed-id" label=t!("vault-open") kind=secret_kind />
        </TaskCard>
    };
    let passkey = view! {
        <TaskCard icon=IconName::Key words=message!("vault-with-passkey") needs=t!("vault-needs-passkey")>
            <VaultButton press="open-with-passkey" label=t!("vault-use-passkey") kind=passkey_kind />
            <div data-remembered="" hidden=true>
                <p class="quiet small">{t!("vault-remembered")}</p>
                <VaultButton press="forget-passkey" label=t!("vault-remembered", "forget") kind=Kind::Quiet />
            </div>
        </TaskCard>
    };
    let tasks = match first_task {
        Task::Create => (create, secret, passkey).into_any(),
        Task::OpenWithSecret => (secret, passkey, create).into_any(),
        Task::OpenWithPasskey => (passkey, secret, create).into_any(),
    };

    view! {
        <section data-stage="closed" data-sign-in=with_return_address(Page::SIGN_IN.path()) hidden=true>
            <MessageArea />
            <div class="tasks">{tasks}</div>
            <div class="tasks-foot quiet small">
                <p><Icon name=IconName::Lock />{t!("vault-locks")}</p>
                {unused_days.map(|days| view! { <p><Icon name=IconName::Clock />{t!("vault-unused", days = days)}</p> })}
            </div>
        </section>
    }
}

/// Displays the secret that opens a newly created vault. The user can download or print it, together with the other
/// text marked `data-line`.
#[component]
fn NewVaultId(title: String, origin: String, now: Timestamp) -> impl IntoView {
    view! {
        <section data-stage="made" hidden=true>
            <h2 class="made-heading">{t!("vault-created-heading")}</h2>
            <MessageArea />
            <Card class="sheet">
                <div class="sheet-head">
                    <Mark />
                    <div>
                        <p class="sheet-title" data-line="">{title}</p>
                        <Created origin=origin on=now />
                        <p class="quiet">{t!("vault-created-text")}</p>
                    </div>
                </div>
                <div class="made-id">
                    <svg class="qr" role="img" aria-label=t!("vault-id-qr") data-id-qr="" width="200" height="200" shape-rendering="crispEdges">
                    </svg>
                    <div class="key-box">
                        <p class="label" id="vault-id-label">{t!("vault-id")}</p>
                        <p class="key one-piece">
                            <code id="vault-id" translate="no" aria-labelledby="vault-id-label" role="group" data-line=""></code>
                        </p>
                        <p class="sheet-for" data-line="">{t!("vault-sheet-for")}</p>
                        <div class="keeping">
                            <CopyButton of="vault-id" copy=t!("vault-copy") copied=t!("vault-copied") not_copied=t!("vault-not-copied") />
                            <DownloadButton of="page" file_name=t!("vault-id-file") label=t!("vault-download") />
                            <PrintButton label=t!("vault-print") />
                        </div>
                    </div>
                </div>
            </Card>
            <p class="next-step"><VaultButton press="saved" label=t!("vault-saved") /></p>
        </section>
    }
}

#[component]
fn OpenVault() -> impl IntoView {
    let counts = [
        ("none", t!("vault-none-found")),
        ("one", t!("vault-one-entry")),
        ("all", t!("vault-all-entries", count = "{n}")),
        ("some", t!("vault-some-entries", count = "{n}", all = "{all}")),
    ];
    let counts = counts.map(|(when, text)| view! { <template data-count=when>{text}</template> }).collect_view();
    view! {
        <section data-stage="open" hidden=true>
            <Toolbar />
            <p class="vault-hint quiet small" id="search-hint">{t!("vault-search-hint")}</p>
            <Card class="rows">
                <ul class="vault-list" aria-label=t!("vault-list") data-list=""></ul>
                <div class="vault-empty" data-empty="" hidden=true>
                    <Emblem icon=IconName::Token />
                    <h2>{t!("vault-empty")}</h2>
                    <p class="quiet">{t!("vault-empty", "text")}</p>
                    <VaultButton press="show-carry" label=t!("vault-empty", "import") kind=Kind::Outlined />
                </div>
            </Card>
            <p class="quiet" role="status" data-counted=""></p>
            {counts}
            <MessageArea />
        </section>
    }
}

#[component]
fn Toolbar() -> impl IntoView {
    let orders = vec![
        ("issuer", t!("vault-by-issuer")),
        ("account", t!("vault-by-account")),
        ("newest", t!("vault-newest-first")),
    ];
    view! {
        <div class="vault-bar">
            <input
                class="input"
                id="search"
                type="search"
                aria-label=t!("vault-search")
                placeholder=t!("vault-search")
                aria-describedby="search-hint"
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                maxlength="200"
            />
            <VaultButton press="show-add" label=t!("vault-add") />
            <details class="vault-more" data-more="">
                <summary class=Kind::Outlined.class()>{t!("vault-more")}<Icon name=IconName::ChevronDown /></summary>
                <div class="vault-menu">
                    <Select id="order" label=t!("vault-order") options=orders />
                    <VaultButton press="reload" label=t!("vault-reload") kind=Kind::Quiet />
                    <VaultButton press="show-carry" label=t!("vault-transfer") kind=Kind::Quiet />
                    <VaultButton press="link-passkey" label=t!("vault-link-passkey") kind=Kind::Quiet />
                    <label class="tick">
                        <input type="checkbox" id="offline" autocomplete="off" />
                        <span>{t!("vault-offline")}</span>
                    </label>
                    <VaultButton press="lock" label=t!("vault-lock") kind=Kind::Quiet />
                </div>
            </details>
        </div>
    }
}

#[component]
fn QrCodes() -> impl IntoView {
    view! {
        <section data-stage="codes" hidden=true>
            <div class="made-heading stack">
                <h2>{t!("vault-codes-heading")}</h2>
                <p>{t!("vault-show-qr-text")}</p>
                <div class="keeping">
                    <PrintButton label=t!("vault-print") />
                    <p><VaultButton press="back" label=t!("vault-back") kind=Kind::Quiet /></p>
                </div>
            </div>
            <MessageArea />
            <template data-code-of="">
                <Card>
                    <svg class="qr" role="img" aria-label=t!("vault-entry-qr") width="200" height="200" shape-rendering="crispEdges"></svg>
                    <div translate="no">
                        <h3 class="vault-name" data-name=""></h3>
                        <p class="vault-name quiet" data-account=""></p>
                    </div>
                </Card>
            </template>
            <div class="made-id" data-codes=""></div>
        </section>
    }
}
