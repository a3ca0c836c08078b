//! The page that hands out newly created shares. Each share has a row on the screen, and gets its own sheet when the
//! page is printed.

use postern_core::model::{QuorumId, Secret};
use postern_web::ui::prelude::*;

use super::components::{
    CopyText, InviteLink, ScriptFailures, SiteInfo, Wedge, account_name, custodian_name, emphasised,
};
use super::drill::CreateDrill;
use super::holder::{VaultAccess, VaultMarker};
use crate::deal::{ShareSet, share_file_name};
use crate::pasted::is_armored;
use crate::paths;
use crate::share::Share;

const SCRIPTS: &[&str] = &["copy.js", "save.js", "quorum/handout.js"];

/// The CSS classes of the buttons in a share's row.
const ROW_BUTTON: &str = "button small row-button";

pub struct SharesView {
    group: GroupView,
    shares: Vec<ShareView>,
    /// One `<public key> <name>` line for each custodian. Used to set up later checks that they still have their
    /// shares.
    custodians: String,
    /// The request that stores the shares for download. `None` if they are not stored, and so are shown only once.
    stored_in: Option<QuorumId>,
}

/// The details that are the same on every custodian's printed card. The numbers are strings, so that they can also hold
/// placeholders such as `{size}`.
#[derive(Clone)]
struct GroupView {
    prefix: String,
    threshold: String,
    size: String,
    /// The secret's label, such as "Domain registrar". May be empty.
    purpose: String,
    /// The [fingerprint](crate::share::Group::fingerprint) that identifies this set of shares. `None` if the shares are
    /// encrypted.
    fingerprint: Option<String>,
}

struct ShareView {
    index: String,
    name: String,
    /// The share as text, which is empty if its owner has removed it. An encrypted share is in the format of
    /// `age --armor`.
    text: Secret<String>,
}

impl SharesView {
    pub fn new(set: ShareSet, threshold: u64, mut names: Vec<String>, stored_in: Option<QuorumId>) -> Self {
        names.resize(set.shares.len(), String::new());
        let lines: Vec<_> = set.public_keys.iter().zip(&names).map(|(key, name)| format!("{key} {name}")).collect();
        let first_share = set.shares.first().and_then(|text| text.expose().parse::<Share>().ok());
        let group = GroupView {
            fingerprint: first_share.map(|share| share.group.fingerprint()),
            prefix: set.prefix,
            threshold: threshold.to_string(),
            size: names.len().to_string(),
            purpose: String::new(),
        };
        let shares = (1_usize..).zip(names).zip(set.shares).map(|((index, name), text)| ShareView {
            index: index.to_string(),
            name: custodian_name(name, index),
            text,
        });
        Self { group, shares: shares.collect(), custodians: lines.join("\n"), stored_in }
    }

    pub fn with_purpose(self, purpose: String) -> Self {
        Self { group: GroupView { purpose, ..self.group }, ..self }
    }

    /// Returns a list with one blank share. `public/quorum/deal.js` fills it in after splitting a secret in the browser.
    pub fn template() -> Self {
        let group = GroupView {
            prefix: "{prefix}".into(),
            threshold: "{threshold}".into(),
            size: "{size}".into(),
            purpose: "{purpose}".into(),
            fingerprint: Some("{fingerprint}".into()),
        };
        let share = ShareView { index: "{index}".into(), name: "{name}".into(), text: Secret::new("{share}".into()) };
        Self { group, shares: vec![share], custodians: "{custodians}".into(), stored_in: None }
    }

    pub fn reply(self, vault: Option<VaultAccess>, note: Option<NoteView>) -> Reply {
        Reply::page(
            t!("quorum-shares-title"),
            SCRIPTS,
            view! { <SharesPage view=self vault note site=SiteInfo::current() /> },
        )
    }
}

#[component]
pub fn SharesPage(
    view: SharesView,
    vault: Option<VaultAccess>,
    note: Option<NoteView>,
    site: SiteInfo,
) -> impl IntoView {
    view! { <SingleColumn class="wide quorum"><Note note /><Handout view vault site /></SingleColumn> }
}

/// Renders the content of the page that hands out shares. `public/quorum/handout.js` handles its buttons.
#[component]
pub fn Handout(view: SharesView, vault: Option<VaultAccess>, site: SiteInfo) -> impl IntoView {
    let SharesView { group, shares, custodians, stored_in } = view;
    let GroupView { prefix, threshold, size, purpose, .. } = group.clone();
    let name = account_name(&purpose, &prefix);
    let lede =
        embed(&t!("quorum-shares-intro", threshold = &threshold, size = &size, purpose = SLOT), emphasised(name));
    let (title, warning) = match stored_in {
        Some(_) => (t!("quorum-new-shares-heading"), t!("quorum-new-shares-kept")),
        None => (t!("quorum-shares-heading"), t!("quorum-not-stored")),
    };

    // Offer to keep a share in the vault only if the shares are unencrypted, because a vault does not accept encrypted
    // shares.
    let vault = vault.filter(|_| shares.iter().all(|share| !is_armored(share.text.expose())));
    let names = shares.iter().map(|share| (share.index.clone(), share.name.clone())).collect();
    let rows = shares
        .into_iter()
        .map(|share| {
            if share.text.expose().is_empty() {
                view! { <RemovedRow share size=size.clone() /> }.into_any()
            } else {
                view! { <ShareRow share group=group.clone() site=site.clone() /> }.into_any()
            }
        })
        .collect_view();
    let link = stored_in.map(|id| format!("{}{}", site.origin, paths::session(id)));
    let print = t!("quorum-print", size = &size);

    view! {
        <div class="quorum-head handout-head">
            <Heading title>{lede}</Heading>
            <div>
                <PrintButton label=print class=Kind::Filled.class() icon=IconName::Printer />
                <p class="hint">{t!("quorum-print-hint")}</p>
            </div>
        </div>
        <div class="handout" data-is-shown-once=stored_in.is_none()>
            <div class="holders" data-downloaded=t!("quorum-downloaded") data-in-vault=t!("quorum-in-your-vault")>
                <p class="holders-warning"><Icon name=IconName::Warning />{warning}</p>
                {rows}
            </div>
            <div class="handout-side">
                {link.map(|link| view! { <div class="handout-box"><InviteLink link kind=Kind::Outlined /></div> })}
                {vault.map(|vault| view! { <KeepBox names vault /> })}
                <section class="handout-box" aria-labelledby="test-title">
                    <h2 id="test-title">{t!("quorum-test")}</h2>
                    <p class="quiet">{if stored_in.is_some() { t!("quorum-test", "replaced") } else { t!("quorum-test", "text") }}</p>
                    {stored_in.map(|_| view! { <p class="quiet">{t!("quorum-old-shares")}</p> })}
                    <p><a href=Page::QUORUM_REQUEST.path() target="_blank">{t!("quorum-test", "link")}</a>" "<Icon name=IconName::ArrowUpRight /></p>
                </section>
                {stored_in.map(|id| view! { <RemovalBox id /> })}
            </div>
            <DrillOffer purpose prefix threshold custodians />
        </div>
    }
}

/// Offers to keep one of the shares in the user's vault. `names` has the index of each share and the name of its
/// custodian.
#[component]
fn KeepBox(names: Vec<(String, String)>, vault: VaultAccess) -> impl IntoView {
    let options = names.into_iter().map(|(index, name)| view! { <option value=index>{name}</option> }).collect_view();
    let kept = Message::new(t!("quorum-kept", name = "{name}"), t!("quorum-kept", "text"));
    view! {
        <section data-stage="keep" class="handout-box" hidden=true aria-labelledby="keep-title">
            <h2 id="keep-title">{t!("quorum-keep")}</h2>
            <p class="quiet">{t!("quorum-keep", "text")}</p>
            <div class="says" data-says="" tabindex="-1"></div>
            <div class="field-row">
                <select class="input" aria-label=t!("quorum-keep", "name") data-errors="no-name">
                    <option value="">{t!("quorum-keep", "choose")}</option>
                    {options}
                </select>
                <button type="button" class="button outlined" data-press="keep">{t!("quorum-keep", "button")}</button>
            </div>
            <KeepConfirmation />
        </section>
        <VaultMarker vault />
        <NoteTemplate when="no-name" note=NoteView::refused(Message::title_only(t!("quorum-keep", "no-name"))) />
        <NoteTemplate when="kept" note=NoteView::done(kept) />
        <ScriptFailures />
    }
}

/// Asks whether the vault that was just unlocked is the right place for a share. `public/quorum/vault.js` shows this
/// step, and names some of the vault's entries in it.
#[component]
fn KeepConfirmation() -> impl IntoView {
    view! {
        <div class="stack" data-keep-confirm="" hidden=true tabindex="-1">
            <p class="unverified">{t!("quorum-keep-confirm")}</p>
            <p>
                <span>{t!("quorum-keep-confirm", "entries")}" "<span data-keep-entries=""></span></span>
                <span data-keep-empty="" hidden=true>{t!("quorum-keep-confirm", "empty")}</span>
            </p>
            <button type="button" class="button filled" data-keep-yes="">{t!("quorum-keep-confirm", "yes")}</button>
            <button type="button" class="button quiet" data-keep-no="">{t!("quorum-cancel")}</button>
        </div>
    }
}

#[component]
fn RemovalBox(id: QuorumId) -> impl IntoView {
    view! {
        <section class="handout-box" aria-labelledby="remove-title">
            <h2 id="remove-title">{t!("quorum-remove")}</h2>
            <p class="quiet">{t!("quorum-remove", "text")}</p>
            <PostForm action=paths::remove_new_share(id) class="stack">
                <TextArea label=t!("quorum-remove", "field") field="share" mono=true />
                <Submit label=t!("quorum-remove", "button") kind=Kind::Outlined />
            </PostForm>
        </section>
    }
}

#[component]
fn DrillOffer(purpose: String, prefix: String, threshold: String, custodians: String) -> impl IntoView {
    let button =
        view! { <button type="submit" class="button quiet small">{t!("quorum-drill-offer", "button")}</button> };
    // Forms usually carry a short-lived token that prevents double submission. This form has none, because printing the
    // shares can take longer than the token lasts, and the page cannot be reloaded to get a new token.
    view! {
        <PostForm repeatable=true new_tab=true action=CreateDrill::PATH class="hint">
            <input type="hidden" name=field!(CreateDrill.prefix) value=prefix />
            <input type="hidden" name=field!(CreateDrill.purpose) value=purpose />
            <input type="hidden" name=field!(CreateDrill.threshold) value=threshold />
            <input type="hidden" name=field!(CreateDrill.custodians) value=custodians />
            {embed(&t!("quorum-drill-offer", button = SLOT), button)}
        </PostForm>
    }
}

#[component]
fn RemovedRow(share: ShareView, size: String) -> impl IntoView {
    view! {
        <div class="holder removed">
            <Wedge index=share.index size />
            <div class="item-words"><h2>{share.name}</h2><p class="item-facts">{t!("quorum-remove", "row")}</p></div>
        </div>
    }
}

/// Renders one share. Elements marked `data-line` are included in the downloaded text file.
#[component]
fn ShareRow(share: ShareView, group: GroupView, site: SiteInfo) -> impl IntoView {
    let ShareView { index, name, text } = share;
    let GroupView { prefix, threshold, size, purpose, fingerprint } = group;
    let encrypted = is_armored(text.expose());
    let id = format!("share-{index}");
    let sheet = format!("sheet-{index}");
    let name_id = format!("{id}-name");
    let file = share_file_name(&prefix, &index, encrypted);

    let instructions = if encrypted {
        t!("quorum-how-to-decrypt", command = format!("age -d -i your-key.txt {file}"))
    } else {
        t!("quorum-how-to", origin = &site.origin)
    };
    let line = (!encrypted).then_some("");
    let lines =
        text.expose().lines().map(|line| view! { <span data-line="">{line.to_owned()}"\n"</span> }).collect_view();
    let download_id = if encrypted { id.clone() } else { sheet.clone() };

    let facts = [
        Some(t!("quorum-share-of", index = &index, size = &size, purpose = account_name(&purpose, &prefix))),
        Some(t!("quorum-share-explained", threshold = &threshold, size = &size)),
        Some(t!("quorum-share-prefix", prefix = &prefix)),
        fingerprint.map(|fingerprint| t!("quorum-share-fingerprint", fingerprint = fingerprint)),
    ];
    let facts = facts.into_iter().flatten().map(|fact| view! { <p data-line=line>{fact}</p> }).collect_view();
    let labelled_by = name_id.clone();
    let number = t!("quorum-share-number", index = &index);

    view! {
        <article class="holder" id=sheet aria-labelledby=labelled_by>
            <Wedge index size />
            <div class="item-words">
                <h2 id=name_id data-line=line>{name}</h2>
                <p class="item-facts">{number}" "<span class="pill" hidden=true></span></p>
            </div>
            <div class="holder-actions">
                // The stylesheet shows the share's sheet (`.holder-sheet`, below) while this `<details>` is open. The
                // sheet is not inside the element, because the content of a closed `<details>` is not printed.
                <details name="shown"><summary class=ROW_BUTTON><Icon name=IconName::QrCode />{t!("quorum-show")}</summary></details>
                <CopyText of=id.clone() label=t!("quorum-copy") class=ROW_BUTTON />
                <DownloadButton of=download_id file_name=file label=t!("quorum-download") class=ROW_BUTTON icon=IconName::Download />
            </div>
            <div class="holder-sheet">
                <div class="on-paper">{facts}<Created origin=site.origin on=site.now /></div>
                <QrCode text=text.expose().clone() label=t!("quorum-qr-label") />
                <p class="key one-piece" class:file=encrypted>
                    <code id=id translate="no" aria-label=t!("quorum-share") role="group" data-as-is="">{lines}</code>
                </p>
                <p class=(!encrypted).then_some("on-paper") data-line=line>{instructions}</p>
                <p class="on-paper" data-line=line>{t!("quorum-rescue")}</p>
            </div>
        </article>
    }
}
