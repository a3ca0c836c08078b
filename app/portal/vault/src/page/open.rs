//! The unlocked vault: its sidebar, its list of entries and its trash. The server renders them empty, and scripts fill
//! them in from the `<template>` elements.

use postern_web::ui::prelude::*;

use super::controls::{CopyNotice, MessageArea, VaultButton};
use super::settings::Settings;

/// The text of the badge that marks an entry as being in the legacy format of the open2fa program.
const LEGACY_BADGE: &str = "open2fa";

#[component]
pub fn OpenVault() -> impl IntoView {
    view! {
        <section data-stage="open" class="vault-open" hidden=true>
            <Notices />
            <Navigation />
            <div class="vault-view" data-view="entries"><Toolbar /><Entries /></div>
            <div class="vault-view" data-view="trash" hidden=true><Trash /></div>
            <div class="vault-view" data-view="settings" hidden=true><Settings /></div>
            <MessageArea />
        </section>
    }
}

/// The notices that stay above every view, for as long as the page shows something else than the server's vault.
#[component]
fn Notices() -> impl IntoView {
    view! {
        <div class="vault-notices">
            <CopyNotice />
            <div class="dialog-warning" role="status" data-missing="" hidden=true>
                <p><strong data-count=""></strong>" "<span translate="no" data-names=""></span></p>
                <p>{t!("vault-missing", "text")}</p>
                <p data-if-offline="no" hidden=true>{t!("vault-missing", "only-in-tab")}</p>
                <p class="actions">
                    <VaultButton press="upload-missing" label=t!("vault-missing", "upload") kind=Kind::Outlined />
                    <VaultButton press="discard-missing" label=t!("vault-discard", "confirm") kind=Kind::Outlined />
                </p>
            </div>
        </div>
    }
}

/// The vault's sidebar. On a phone, the title becomes a top bar, the tags become a row of small buttons, and the other
/// items move into a menu.
#[component]
fn Navigation() -> impl IntoView {
    view! {
        <nav class="vault-side" aria-label=t!("vault-heading")>
            <div class="vault-title">
                <Mark />
                <p aria-hidden="true">{t!("vault-heading")}</p>
                <button type="button" class="button filled compact" aria-label=t!("vault-add") data-press="show-add">
                    <Icon name=IconName::Plus /><span>{t!("vault-add", "short")}</span>
                </button>
                <button type="button" class="vault-icon-button" aria-label=t!("vault-menu") aria-expanded="false">
                    <Icon name=IconName::Menu />
                </button>
            </div>
            <ul class="vault-tags">
                <li><Place place="all" icon=IconName::Grid label=t!("vault-all-entries") /></li>
            </ul>
            <div class="vault-places">
                <ul>
                    <li data-if-shares=""><Place place="shares" icon=IconName::Users label=t!("vault-shares") /></li>
                    <li><Place place="trash" icon=IconName::Trash label=t!("vault-trash") /></li>
                    <li><Place place="settings" icon=IconName::Sliders label=t!("vault-settings") /></li>
                </ul>
                <Order id="order-in-menu" />
                <ul>
                    <li><button type="button" data-press="lock"><Icon name=IconName::Lock />{t!("vault-lock")}</button></li>
                    <li class="vault-exit"><a href=Page::OVERVIEW.path()><Icon name=IconName::ArrowLeft />{t!("vault-exit")}</a></li>
                </ul>
            </div>
            <template data-tag=""><li translate="no"><Place place="" icon=IconName::Tag label=String::new() /></li></template>
        </nav>
    }
}

#[component]
fn Place(place: &'static str, icon: IconName, label: String) -> impl IntoView {
    view! {
        <button type="button" data-place=place>
            <Icon name=icon />
            <span data-name="">{label}</span>" "
            <span data-count=""></span>
        </button>
    }
}

#[component]
fn Order(id: &'static str) -> impl IntoView {
    view! {
        <select class="vault-order" id=id aria-label=t!("vault-order") autocomplete="off">
            <option value="issuer">{t!("vault-order", "issuer")}</option>
            <option value="account">{t!("vault-order", "account")}</option>
            <option value="newest">{t!("vault-order", "newest")}</option>
        </select>
    }
}

#[component]
fn Toolbar() -> impl IntoView {
    let [before, after] = i18n::split_at_slot(&t!("vault-countdown", time = SLOT));
    view! {
        <div class="vault-bar">
            <div class="vault-search">
                <Icon name=IconName::Search />
                <input
                    class="input"
                    id="search"
                    type="search"
                    aria-label=t!("vault-search")
                    placeholder=t!("vault-search", "placeholder")
                    aria-describedby="search-hint"
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    maxlength="200"
                />
                <p id="search-hint" hidden=true>{t!("vault-search", "hint")}</p>
            </div>
            <p class="vault-countdown" role="timer" data-countdown="">
                <Ring />
                <span><span>{before}</span><strong data-seconds=""></strong><span>{after}</span></span>
            </p>
            <VaultButton press="show-add" label=t!("vault-add") icon=IconName::Plus />
        </div>
    }
}

/// A ring that shows how much longer a code is valid. A script shortens its arc as the time runs out.
#[component]
fn Ring() -> impl IntoView {
    view! {
        <svg class="ring" viewBox="0 0 36 36" aria-hidden="true">
            <circle class="ring-ground" cx="18" cy="18" r="15" />
            <circle class="ring-left" cx="18" cy="18" r="15" pathLength="100" stroke-dasharray="100" transform="rotate(-90 18 18)" />
        </svg>
    }
}

#[component]
fn Entries() -> impl IntoView {
    view! {
        <div class="vault-lists" data-lists="">
            <div data-section="pinned">
                <div class="vault-list-head">
                    <h2 id="pinned-heading">{t!("vault-pinned")}</h2>
                    <p class="vault-hint">{t!("vault-list-hint")}</p>
                </div>
                <ul aria-labelledby="pinned-heading" data-list="pinned"></ul>
            </div>
            <div data-section="others">
                <div class="vault-list-head">
                    <h2 id="others-heading">{t!("vault-entries")}</h2>
                    <p class="vault-hint">{t!("vault-list-hint")}</p>
                    <Order id="order" />
                </div>
                <ul aria-labelledby="others-heading" data-list="others"></ul>
            </div>
        </div>
        <div class="card vault-empty" data-empty="" hidden=true>
            <Emblem icon=IconName::Token />
            <h2>{t!("vault-empty")}</h2>
            <p class="quiet">{t!("vault-empty", "text")}</p>
            <p class="actions">
                <VaultButton press="show-add" label=t!("vault-empty", "add") kind=Kind::Outlined />
                <VaultButton press="show-import" label=t!("vault-import-from-app") kind=Kind::Outlined />
            </p>
        </div>
        <p class="visually-hidden" role="status" data-counted=""></p>
        <p class="visually-hidden" role="status" data-announcement=""></p>
        <RowTemplate />
    }
}

#[component]
fn RowTemplate() -> impl IntoView {
    view! {
        <template data-row="">
            <li class="vault-row" translate="no">
                <Label>
                    <span class="vault-mark vault-pin" role="img" aria-label=t!("vault-pinned") data-pinned=""><Icon name=IconName::Pin /></span>
                    <span class="vault-mark" role="img" aria-label=t!("vault-has-note") data-has-note=""><Icon name=IconName::Note /></span>
                    <span class="pill" data-badge="">{LEGACY_BADGE}</span>
                </Label>
                <span class="vault-own-ring" data-ring=""><Ring /><span class="seconds-left" data-seconds=""></span></span>
                <div class="vault-code">
                    <button type="button" class="vault-digits" data-code=""><span data-digits=""></span></button>
                    <button type="button" class="vault-row-action" data-next-press=""><Icon name=IconName::Rotate /><span>{t!("vault-press")}</span></button>
                    <a class="vault-row-action" href=Page::QUORUM_REQUEST.path() data-request="">{t!("vault-request-code")}</a>
                    <span class="vault-next" data-next-code=""></span>
                    <span class="vault-copied" aria-hidden="true"><Icon name=IconName::Check />{t!("vault-row-copied")}</span>
                    <span class="vault-not-copied" aria-hidden="true">{t!("vault-row-not-copied")}</span>
                </div>
                <MoreButton />
            </li>
        </template>
    }
}

/// Renders placeholders for an entry's icon, name and account, which a script fills in. `children` appear beside the
/// name.
#[component]
fn Label(#[prop(optional)] children: Option<Children>) -> impl IntoView {
    view! {
        <span class="vault-icon" aria-hidden="true" data-icon="">
            <svg viewBox="-8 -8 40 40"><rect x="-8" y="-8" width="40" height="40" /><path /></svg>
        </span>
        <div class="vault-label">
            <p><strong data-name=""></strong>{children.map(|children| children())}</p>
            <p data-account=""></p>
        </div>
    }
}

#[component]
fn MoreButton() -> impl IntoView {
    view! {
        <button type="button" class="vault-icon-button" aria-haspopup="dialog" data-more=""><Icon name=IconName::More /></button>
    }
}

#[component]
fn Trash() -> impl IntoView {
    view! {
        <div class="vault-view-head">
            <div>
                <h2 id="trash-heading" tabindex="-1">{t!("vault-trash")}</h2>
                <p class="quiet">{t!("vault-trash", "text")}</p>
            </div>
            <VaultButton press="empty-trash" label=t!("vault-empty-trash", "confirm") kind=Kind::Danger />
        </div>
        <ul class="vault-box items" aria-labelledby="trash-heading" data-trash=""></ul>
        <p class="card vault-empty quiet" data-trash-is-empty="">{t!("vault-trash", "empty")}</p>
        <template data-trash-row="">
            <li class="vault-trashed" translate="no">
                <Label />
                <p data-day=""></p>
                <button type="button" class=Kind::Outlined.class() data-restore=""><Icon name=IconName::Undo />{t!("vault-restore")}</button>
                <MoreButton />
            </li>
        </template>
    }
}
