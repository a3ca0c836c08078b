//! The cards that the vault page shows while the vault is locked: one to create a vault, one to unlock it with its
//! secret, and one to unlock it with a passkey. The server renders all three, and the page's script shows the right
//! one, because only the browser knows whether it has opened a vault before.

use postern_web::ui::prelude::*;

use super::controls::{MessageArea, SecretForm, VaultButton};

/// Returns the SVG path of a service's logo, drawn on a grid of 24 by 24 units.
macro_rules! brand {
    ($slug:literal) => {
        include_str!(concat!("../../../../../public/vault/vendor/icons/", $slug, ".path"))
    };
}

/// The made-up entries in the picture on the first card: service, colour, icon and code.
const ILLUSTRATION: [(&str, &str, &str, &str); 3] = [
    ("GitHub", "#181717", brand!("github"), "164\u{a0}471"),
    ("Google", "#4285f4", brand!("google"), "878\u{a0}876"),
    ("Dropbox", "#0061ff", brand!("dropbox"), "926\u{a0}422"),
];

/// Who is looking at the locked page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Viewer {
    /// Somebody who is not signed in. `may_create` says whether the portal lets visitors create vaults.
    Visitor { may_create: bool },
    /// A signed-in user. `has_passkey` says whether one of the account's passkeys can unlock a vault.
    SignedIn { has_passkey: bool },
    /// The page will be served from the service worker's cache, so nothing is known about the viewer.
    Offline,
}

#[component]
pub fn LockedCards(viewer: Viewer) -> impl IntoView {
    let without_scripts = message!("vault-no-scripts");
    view! {
        <NoScript>
            <div class="note wait">
                <p class="note-title">{without_scripts.title}</p>
                <p>{without_scripts.text}</p>
            </div>
        </NoScript>
        <section data-stage="unavailable" hidden=true><MessageArea /></section>
        <BeginCard viewer />
        <SecretCard viewer />
        <PasskeyCard viewer />
    }
}

fn sign_in_url() -> String {
    with_return_address(Page::SIGN_IN.path())
}

#[component]
fn BeginCard(viewer: Viewer) -> impl IntoView {
    let entries = ILLUSTRATION.map(|(name, colour, path, code)| {
        view! {
            <p>
                <svg viewBox="-8 -8 40 40"><rect x="-8" y="-8" width="40" height="40" rx="10" fill=colour /><path d=path fill="#fff" /></svg>
                {name}
                <code>{code}</code>
            </p>
        }
    });
    let create = if viewer == (Viewer::Visitor { may_create: false }) {
        view! { <a class=Kind::Filled.class() href=sign_in_url()>{t!("vault-begin", "sign-in")}</a> }.into_any()
    } else {
        view! { <VaultButton press="create" label=t!("vault-create") /> }.into_any()
    };

    view! {
        <section data-stage="begin" class="vault-card" hidden=true data-is-offline=viewer == Viewer::Offline>
            <Card>
                <div class="vault-picture" aria-hidden="true">{entries.collect_view()}</div>
                <h2>{t!("vault-begin")}</h2>
                <p class="quiet">{t!("vault-begin", "text")}</p>
                <MessageArea />
                {create}
                <VaultButton press="show-secret" label=t!("vault-begin", "existing") kind=Kind::Quiet />
            </Card>
        </section>
    }
}

#[component]
fn SecretCard(viewer: Viewer) -> impl IntoView {
    let sign_in = matches!(viewer, Viewer::Visitor { .. }).then(|| {
        view! { <a class=Kind::Quiet.class() href=sign_in_url() data-if-passkey="no">{t!("vault-unlock", "sign-in")}</a> }
    });

    view! {
        <section data-stage="secret" class="vault-card" hidden=true>
            <Card>
                <h2>{t!("vault-unlock")}</h2>
                <p class="quiet">{t!("vault-unlock", "text")}</p>
                <MessageArea />
                <SecretForm action="open" id="typed-id" label=t!("vault-unlock", "submit") />
                {sign_in}
                <p data-if-passkey="yes">
                    <VaultButton press="show-passkey" label=t!("vault-unlock", "passkey") kind=Kind::Quiet />
                </p>
            </Card>
            <p class="vault-aside">
                {t!("vault-no-vault")}" "<VaultButton press="show-begin" label=t!("vault-no-vault", "begin") kind=Kind::Quiet />
            </p>
            <p class="vault-aside" data-if-offline="yes" hidden=true>
                {t!("vault-has-copy")}" "
                <VaultButton press="remove-from-browser" label=t!("vault-not-yours", "remove") kind=Kind::Quiet />
            </p>
        </section>
    }
}

#[component]
fn PasskeyCard(viewer: Viewer) -> impl IntoView {
    let removal = (!matches!(viewer, Viewer::SignedIn { .. })).then(|| {
        view! {
            <p class="vault-aside">
                {t!("vault-not-yours")}" "
                <VaultButton press="remove-from-browser" label=t!("vault-not-yours", "remove") kind=Kind::Quiet />
            </p>
        }
    });

    view! {
        <section
            data-stage="passkey"
            class="vault-card"
            hidden=true
            data-sign-in=sign_in_url()
            data-account-has-passkey=viewer == (Viewer::SignedIn { has_passkey: true })
        >
            <Card>
                <Emblem icon=IconName::Lock />
                <h2>{t!("vault-locked")}</h2>
                <MessageArea />
                <VaultButton press="open-with-passkey" label=t!("vault-unlock-with-passkey") icon=IconName::Key />
                <VaultButton press="show-secret" label=t!("vault-locked", "secret") kind=Kind::Quiet />
            </Card>
            {removal}
        </section>
    }
}
