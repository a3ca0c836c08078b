//! Identifies the custodian who is viewing a page, and renders the controls with which they submit their share. They
//! can either paste the share into a field or take it from their vault.
//!
//! The script `public/quorum/send-share.js` decides which of the two to offer. Without JavaScript, the page has only
//! the field.

use postern_core::factor::passkey;
use postern_core::model::{EmailAddress, QuorumId};
use postern_core::rules::Availability;
use postern_identity::sessions::SessionState;
use postern_web::session::Creator;
use postern_web::ui::path::{VAULT_DIALOGS, id_query};
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, ReturnAddress};

use super::components::{ScanButton, ScriptFailures};
use crate::participant::Participant;
use crate::paths;

/// The script that lets [`ShareControls`] take a share from the custodian's vault.
pub const SEND_SCRIPT: &str = "quorum/send-share.js";

/// The query parameter `?with=share`. It shows the form for approving to the requester, or to somebody who has already
/// approved.
const ADD_SHARE: (&str, &str) = ("with", "share");

pub fn add_share_url(id: QuorumId) -> String {
    format!("{}?{}={}", paths::session(id), ADD_SHARE.0, ADD_SHARE.1)
}

pub fn is_adding_share() -> bool {
    query(ADD_SHARE.0).as_deref() == Some(ADD_SHARE.1)
}

/// What Postern knows about the custodian who is viewing a page.
#[derive(Clone, Default)]
pub struct Holder {
    /// The custodian's verified email address, which the other custodians will see. `None` if they are not signed in or
    /// have not verified it.
    pub address: Option<EmailAddress>,
    /// The label and the URL of the link to the sign-in page, or to a step-up if the session is only remembered. The
    /// custodian then returns to this page. `None` if they need neither.
    pub sign_in: Option<(String, String)>,
    /// The information that the page needs to offer the custodian's vault. `None` if vaults are turned off in this
    /// portal.
    pub vault: Option<VaultAccess>,
}

#[derive(Clone, Copy)]
pub struct VaultAccess {
    /// Whether the signed-in account has a passkey that unlocks a vault.
    pub has_passkey: bool,
}

impl VaultAccess {
    /// Finds out whether the person viewing this page has a passkey that unlocks a vault. Returns `None` if vaults are
    /// turned off in this portal.
    pub async fn load() -> UiResult<Option<Self>> {
        Ok(Self::of(extract::<Creator>().await?.even_if_remembered().await?.as_deref()))
    }

    fn of(account: Option<&SessionState>) -> Option<Self> {
        let has_passkey = account.is_some_and(|state| state.enrolled().any(passkey::opens_vault));
        (site().features().vault != Availability::Off).then_some(Self { has_passkey })
    }
}

impl Holder {
    /// Identifies the custodian who is viewing `page`. If they choose to sign in, they return to that page.
    pub async fn for_page(page: Page) -> UiResult<Self> {
        Self::load(Destination::Page(page)).await
    }

    /// Identifies the custodian who is viewing the request `id`. If they choose to sign in, they return to that
    /// request.
    pub async fn for_request(id: QuorumId) -> UiResult<Self> {
        Self::load(Destination::PageWithQuery(paths::APPROVE, id_query(&id.to_string()))).await
    }

    async fn load(after_sign_in: Destination) -> UiResult<Self> {
        let state = extract::<Creator>().await?.even_if_remembered().await?;
        let vault = VaultAccess::of(state.as_deref());

        let (label, page) = match state {
            Some(state) if state.check_not_remembered().is_ok() => {
                return Ok(Self { address: Participant::new(&state)?.address, sign_in: None, vault });
            }
            Some(_) => (t!("quorum-sign-in", "step-up"), Page::STEP_UP),
            None => (t!("quorum-sign-in"), Page::SIGN_IN),
        };
        let url = ReturnAddress::new(&site(), after_sign_in)?.append_to(page.path());
        Ok(Self { address: None, sign_in: Some((label, url)), vault })
    }
}

/// Renders an empty element that tells the vault's scripts where to load their dialogs from, and whether the account
/// has a passkey that can unlock a vault.
#[component]
pub fn VaultMarker(vault: VaultAccess) -> impl IntoView {
    view! { <template data-vault-markup=VAULT_DIALOGS data-account-has-passkey=vault.has_passkey></template> }
}

/// The labels of the button that submits a share. The label depends on whether the share comes from the field or from a
/// vault, and on how that vault is unlocked.
pub struct SendLabels {
    pub from_field: String,
    pub with_passkey: String,
    pub with_secret: String,
}

/// Renders the last part of a form that submits a share: the field `share`, and the submit button. If the script takes
/// the share from a vault instead, it also sets the field `from_vault`.
#[component]
pub fn ShareControls(
    labels: SendLabels,
    /// The initial text of the share field.
    share: SecretText,
    vault: Option<VaultAccess>,
    /// If set, the script takes a share from the vault only if it has this [`Group::hash`](crate::share::Group::hash).
    #[prop(optional)]
    group_hash: Option<String>,
    /// If set, the script takes a share from the vault only if it starts with this prefix.
    #[prop(optional)]
    prefix: Option<String>,
    /// Content to show between the share field and the submit button.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let SendLabels { from_field, with_passkey, with_secret } = labels;
    let from_vault = vault.map(|vault| {
        view! {
            <section data-stage="vault" class="stack" hidden=true data-group-hash=group_hash data-prefix=prefix>
                <div class="says" data-says=""></div>
                <button type="button" class="button filled" data-press="send-from-vault">
                    <Icon name=IconName::Key />
                    <span data-if-passkey="yes">{with_passkey}</span>
                    <span data-if-passkey="no" hidden=true>{with_secret}</span>
                </button>
            </section>
            <dialog class="modal quorum-dialog" aria-labelledby="choose-title" data-dialog="choose-share" data-share=t!("quorum-share-number", index = "{index}")>
                <h2 id="choose-title">{t!("quorum-choose-share")}</h2>
                <div data-choices=""></div>
                <button type="button" class="button quiet" data-press="cancel-choice">{t!("quorum-cancel")}</button>
            </dialog>
            <VaultMarker vault />
            <NoteTemplate when="no-share" note=NoteView::wait(message!("quorum-no-share-in-vault")) />
            <ScriptFailures />
        }
    });

    view! {
        <section data-stage="field" class="stack">
            <div class="says" data-says=""></div>
            <TextArea label=t!("quorum-your-share") field="share" value=share.text() hint=t!("quorum-your-share-hint") errors="empty encrypted share" mono=true>
                <ScanButton />
            </TextArea>
            {children.map(|children| children())}
            <Submit label=from_field />
        </section>
        {from_vault}
    }
}

/// Renders the two links with which a custodian switches between pasting a share and taking it from their vault. Both
/// are hidden until the script has loaded.
#[component]
pub fn ShareSwitches() -> impl IntoView {
    let switch =
        |press, label| view! { <button type="button" class="button quiet small" data-press=press>{label}</button> };
    view! {
        <p data-stage="vault" hidden=true>{t!("quorum-not-in-vault")}" "{switch("use-field", t!("quorum-not-in-vault", "action"))}</p>
        <p data-stage="field" hidden=true>{t!("quorum-in-vault")}" "{switch("use-vault", t!("quorum-in-vault", "action"))}</p>
    }
}

/// Returns the text to put back into the share field after the form was refused. If the share came from a vault, the
/// field stays empty, because that share was never on the screen and must not appear there now.
pub fn share_to_redisplay(share: SecretText, from_vault: Option<&str>) -> SecretText {
    if from_vault.is_some() { SecretText::default() } else { share }
}
