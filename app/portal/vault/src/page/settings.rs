//! The settings of an open vault, and their dialogs.

use postern_web::ui::prelude::*;

use super::controls::{ConfirmDialog, Dialog, SecretForm, VaultButton};

#[component]
pub fn Settings() -> impl IntoView {
    let storage = view! {
        <p class="item-facts" data-if-storage="persistent" hidden=true>{t!("vault-offline", "persistent")}</p>
        <p class="item-facts" data-if-storage="temporary" hidden=true>{t!("vault-offline", "temporary")}</p>
    };
    view! {
        <div class="vault-view-head"><h2>{t!("vault-settings")}</h2></div>
        <Passkeys />
        <h3>{t!("vault-id")}</h3>
        <ul class="vault-box items">
            <Setting icon=IconName::Printer words=message!("vault-show-secret")>
                <VaultButton press="reveal-secret" label=t!("vault-show-secret", "button") kind=Kind::Outlined />
            </Setting>
            <Setting icon=IconName::Refresh words=message!("vault-replace-secret")>
                <VaultButton press="replace-secret" label=t!("vault-replace-secret", "button") kind=Kind::Outlined />
            </Setting>
        </ul>
        <h3>{t!("vault-your-entries")}</h3>
        <ul class="vault-box items">
            <Setting icon=IconName::Download words=message!("vault-import-from-app")>
                <VaultButton press="show-import" label=t!("vault-import") kind=Kind::Outlined />
            </Setting>
            <Setting icon=IconName::Upload words=message!("vault-back-up")>
                <VaultButton press="show-export" label=t!("vault-back-up", "button") kind=Kind::Outlined />
            </Setting>
            <Setting icon=IconName::Offline words=message!("vault-offline") status=storage.into_any()>
                <input type="checkbox" class="vault-switch" role="switch" id="offline" aria-label=t!("vault-offline") autocomplete="off" />
            </Setting>
            <Setting icon=IconName::ShieldCheck words=message!("vault-convert-all") attr:data-old="">
                <VaultButton press="convert-all" label=t!("vault-convert-all", "button") kind=Kind::Outlined />
            </Setting>
        </ul>
        <ul class="vault-box items">
            <Setting icon=IconName::Trash words=message!("vault-delete")>
                <VaultButton press="delete-vault" label=t!("vault-delete", "button") kind=Kind::Danger />
            </Setting>
        </ul>
    }
}

#[component]
fn Setting(
    icon: IconName,
    words: Message,
    #[prop(optional)] status: Option<AnyView>,
    children: Children,
) -> impl IntoView {
    view! {
        <li class="item">
            <span class="item-icon"><Icon name=icon /></span>
            <div class="item-words"><strong>{words.title}</strong><p class="item-facts">{words.text}</p>{status}</div>
            <div class="item-actions">{children()}</div>
        </li>
    }
}

#[component]
fn Passkeys() -> impl IntoView {
    let link = |href: String, label: String| view! { <a class=Kind::Outlined.class() href=href>{label}</a> };
    view! {
        <h3 id="passkeys-heading" tabindex="-1">{t!("vault-passkeys")}</h3>
        <div class="vault-box vault-passkeys">
            <ul class="items" aria-labelledby="passkeys-heading" data-passkeys="" data-if-passkeys="some" hidden=true></ul>
            <div class="item" data-if-passkeys="signed-out" hidden=true>
                <p class="item-words">{t!("vault-passkeys", "signed-out")}</p>
                {link(with_return_address(Page::SIGN_IN.path()), t!("vault-passkeys", "sign-in"))}
            </div>
            <div class="item" data-if-passkeys="none" hidden=true>
                <p class="item-words">{t!("vault-passkeys", "none")}</p>
                {link(with_return_address(Page::ADD_PASSKEY.path()), t!("vault-passkeys", "add"))}
            </div>
            <p class="item" data-if-passkeys="unknown" hidden=true>{t!("vault-passkeys", "unknown")}</p>
        </div>
        <template data-passkey-row="">
            <li class="item">
                <span class="item-icon"><Icon name=IconName::Key /></span>
                <div class="item-words">
                    <strong translate="no" data-name=""></strong>
                    <p class="item-facts" data-if-linked="here">{t!("vault-passkeys", "linked-here")}</p>
                    <p class="item-facts" data-if-linked="unknown">{t!("vault-passkeys", "linked")}</p>
                    <p class="item-facts" data-if-linked="no elsewhere">{t!("vault-passkeys", "not-linked")}</p>
                </div>
                <div class="item-actions">
                    <VaultButton press="use-passkey" label=t!("vault-use-passkey") kind=Kind::Outlined attr:data-if-linked="no elsewhere unknown" />
                    <VaultButton press="stop-using" label=t!("vault-stop-using", "confirm") kind=Kind::Outlined attr:data-if-linked="here elsewhere unknown" />
                </div>
            </li>
        </template>
    }
}

#[component]
pub fn SettingsDialogs() -> impl IntoView {
    view! {
        <ConfirmDialog name="stop-using" title=t!("vault-stop-using") label=t!("vault-stop-using", "confirm")>
            <p class="quiet">{t!("vault-stop-using", "text")}</p>
            <p class="dialog-warning">{t!("vault-stop-using", "warning")}</p>
        </ConfirmDialog>
        <ConfirmDialog name="delete-vault" title=t!("vault-delete-question") label=t!("vault-delete", "button")>
            <p class="dialog-warning">{t!("vault-delete-question", "text")}</p>
            <p class="quiet">{t!("vault-delete-question", "copies")}</p>
        </ConfirmDialog>
        <ConfirmDialog name="remove-copy" title=t!("vault-remove-copy") label=t!("vault-remove-copy", "confirm")>
            <p class="quiet">{t!("vault-remove-copy", "text")}</p>
        </ConfirmDialog>
        <ConfirmDialog name="discard" title=t!("vault-discard") label=t!("vault-discard", "confirm")>
            <p class="dialog-warning">{t!("vault-discard", "text")}</p>
        </ConfirmDialog>
        <ConfirmDialog name="sign-out" title=t!("vault-sign-out") label=t!("vault-sign-out", "confirm")>
            <p class="dialog-warning">{t!("vault-discard", "text")}</p>
        </ConfirmDialog>
        <ReplacementDialogs />
    }
}

/// The dialogs that lead through replacing a vault's secret. The new secret itself is shown by `SheetDialog`.
#[component]
fn ReplacementDialogs() -> impl IntoView {
    view! {
        <ConfirmDialog name="replace" title=t!("vault-replace") label=t!("vault-replace", "confirm") kind=Kind::Filled>
            <p class="quiet">{t!("vault-replace", "text")}</p>
            <ul class="dialog-points">
                <li><Icon name=IconName::Ban />{t!("vault-replace", "old-secret")}</li>
                <li><Icon name=IconName::Key />{t!("vault-replace", "passkeys")}</li>
                <li data-with-open2fa=""><Icon name=IconName::Terminal />{t!("vault-replace", "open2fa")}</li>
            </ul>
            <p class="dialog-warning">
                {t!("vault-replace", "warning")}<span data-with-shares="">" "{t!("vault-replace", "shares")}</span>
            </p>
        </ConfirmDialog>
        <Dialog name="enter-new-secret" title=t!("vault-enter-new")>
            <p class="quiet">{t!("vault-enter-new", "text")}</p>
            <p class="dialog-warning">{t!("vault-enter-new", "warning")}</p>
            <SecretForm action="enter-new-secret" id="new-secret" label=t!("vault-replace-secret", "button") />
            <VaultButton press="show-new-secret-again" label=t!("vault-enter-new", "again") kind=Kind::Quiet />
        </Dialog>
        <Dialog name="move" title=t!("vault-move")>
            <p role="status" data-state="moving">{t!("vault-move", "moving")}</p>
            <div class="stack" data-state="failed">
                <p>{t!("vault-move", "failed")}</p>
                <div class="dialog-actions"><VaultButton press="move-again" label=t!("vault-retry") kind=Kind::Outlined /></div>
            </div>
            <div class="stack" data-state="moved">
                <p data-if-left="no">{t!("vault-move", "moved")}</p>
                <p class="dialog-warning" data-if-left="overtaken">{t!("vault-move", "overtaken")}</p>
                <div class="dialog-warning" data-if-left="yes">
                    <p>{t!("vault-move", "left")}</p>
                    <ul class="points" translate="no" data-left-names=""></ul>
                </div>
                <div class="dialog-actions"><VaultButton press="leave" label=t!("vault-done") /></div>
            </div>
        </Dialog>
    }
}
