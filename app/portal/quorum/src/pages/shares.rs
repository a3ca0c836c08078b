//! Displays newly created shares, one card each. Each card prints on a separate page.

use postern_core::model::Secret;
use postern_identity::i18n::time;
use postern_web::ui::prelude::*;

use super::components::{SiteInfo, custodian_name};
use super::drill::CreateDrill;
use crate::deal::{ShareSet, share_file_name};
use crate::pasted::is_armored;

pub const SCRIPTS: &[&str] = &["copy.js", "save.js"];

pub struct SharesView {
    group: GroupView,
    shares: Vec<ShareView>,
    /// One `<public key> <name>` line for each custodian. Used to set up later checks that they still have their
    /// shares.
    custodians: String,
    /// When the shares stop being available for download. `None` if they are not stored, and so are shown only once.
    expires_at: Option<Timestamp>,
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
}

struct ShareView {
    index: String,
    name: String,
    /// The share as text. An encrypted share is in the format of `age --armor`.
    text: Secret<String>,
}

impl SharesView {
    pub fn new(set: ShareSet, threshold: u64, mut names: Vec<String>, expires_at: Option<Timestamp>) -> Self {
        names.resize(set.shares.len(), String::new());
        let lines: Vec<_> = set.public_keys.iter().zip(&names).map(|(key, name)| format!("{key} {name}")).collect();
        let group = GroupView {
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
        Self { group, shares: shares.collect(), custodians: lines.join("\n"), expires_at }
    }

    pub fn with_purpose(self, purpose: String) -> Self {
        Self { group: GroupView { purpose, ..self.group }, ..self }
    }

    /// Returns a blank share card. `public/quorum/deal.js` fills it in after splitting a secret in the browser.
    pub fn template() -> Self {
        let group = GroupView {
            prefix: "{prefix}".into(),
            threshold: "{threshold}".into(),
            size: "{size}".into(),
            purpose: "{purpose}".into(),
        };
        let share = ShareView { index: "{index}".into(), name: "{name}".into(), text: Secret::new("{share}".into()) };
        Self { group, shares: vec![share], custodians: "{custodians}".into(), expires_at: None }
    }

    pub fn reply(self) -> Reply {
        Reply::page(t!("quorum-shares-title"), SCRIPTS, view! { <SharesPage view=self site=SiteInfo::current() /> })
    }
}

#[component]
pub fn SharesPage(view: SharesView, site: SiteInfo) -> impl IntoView {
    let title = if view.expires_at.is_some() { t!("quorum-new-shares-heading") } else { t!("quorum-shares-heading") };
    view! {
        <SingleColumn class="wide quorum shares-page">
            <Heading title />
            <ShareCards view site />
        </SingleColumn>
    }
}

#[component]
pub fn ShareCards(view: SharesView, site: SiteInfo) -> impl IntoView {
    let SharesView { group, shares, custodians, expires_at } = view;
    let card = |share| view! { <ShareCard share group=group.clone() site=site.clone() /> };
    let cards = shares.into_iter().map(card).collect_view();
    let GroupView { prefix, threshold, size, .. } = group;
    let note = NoteView::wait(match expires_at {
        Some(until) => {
            message!("quorum-new-shares-kept", day = time::full(until))
        }
        None => {
            message!("quorum-not-stored", size = &size, threshold = &threshold)
        }
    });

    view! {
        <Note note=note />
        {expires_at.map(|_| view! { <p>{t!("quorum-old-shares")}</p> })}
        <p hidden=true data-print="" class="print-all">
            <button type="button" class="button filled">{t!("quorum-print")}</button>
        </p>
        <div class="shares">{cards}</div>
        <section class="section" aria-labelledby="drills-title">
            <h2 id="drills-title">{t!("quorum-drills-offer")}</h2>
            <p>{t!("quorum-drills-offer-text")}</p>
            // Forms usually carry a short-lived token against double submission. This form has none, because printing
            // the shares can take long, and the page cannot be reloaded for a new token.
            <PostForm new_tab=true action=CreateDrill::PATH>
                <input type="hidden" name=field!(CreateDrill.prefix) value=prefix />
                <input type="hidden" name=field!(CreateDrill.threshold) value=threshold />
                <input type="hidden" name=field!(CreateDrill.custodians) value=custodians />
                <Submit label=t!("quorum-create-drill") kind=Kind::Outlined />
            </PostForm>
        </section>
        <p class="next-step"><ButtonLink label=t!("quorum-to-quorum") href=Page::QUORUM.path() kind=Kind::Outlined /></p>
    }
}

/// Renders one share. Elements marked `data-line` are included in the downloaded text file.
#[component]
fn ShareCard(share: ShareView, group: GroupView, site: SiteInfo) -> impl IntoView {
    let ShareView { index, name, text } = share;
    let GroupView { prefix, threshold, size, purpose } = group;
    let encrypted = is_armored(text.expose());
    let id = format!("share-{index}");
    let sheet = format!("sheet-{index}");
    let file = share_file_name(&prefix, &index, encrypted);

    let instructions = if encrypted {
        t!("quorum-how-to-decrypt", command = format!("age -d -i your-key.txt {file}"))
    } else {
        t!("quorum-how-to", origin = &site.origin)
    };
    let line = (!encrypted).then_some("");
    let lines = text.expose().lines().map(|line| view! { <span data-line="">{line.to_owned()}"\n"</span> });
    let download_id = if encrypted { id.clone() } else { sheet.clone() };

    let label = format!("{id}-label");
    let name_id = format!("{id}-name");
    let caption = t!("quorum-share-of", index = &index, size = &size, prefix = &prefix);
    let purpose = (!purpose.is_empty()).then(
        || view! { <p data-purpose="" data-line=line><strong>{t!("quorum-share-for", purpose = purpose)}</strong></p> },
    );
    let labelled_by = name_id.clone();

    view! {
        <article class="card share" id=sheet aria-labelledby=labelled_by>
            <div class="custodian-head">
                <Mark />
                <div>
                    <h2 id=name_id data-line=line>{name}</h2>
                    <p class="quiet" data-line=line>{caption}</p>
                    {purpose}
                </div>
            </div>
            <Facts>
                <Fact name=t!("quorum-group")><code>{prefix}</code></Fact>
                <Fact name=t!("quorum-needed")>{t!("quorum-needed-of", threshold = &threshold, size = &size)}</Fact>
                <Fact name=t!("quorum-portal")>{site.origin}</Fact>
                <Fact name=t!("quorum-dealt")>{time::day(site.now)}</Fact>
            </Facts>
            <div class="custodian-body">
                <QrCode text=text.expose().clone() label=t!("quorum-qr-label") />
                <div class="key-box">
                    <p class="label" id=label.clone()>{t!("quorum-share")}</p>
                    <p class="key one-piece" class:file=encrypted>
                        <code id=id.clone() translate="no" aria-labelledby=label role="group" data-as-is="">{lines.collect_view()}</code>
                    </p>
                    <div class="keeping">
                        <CopyButton of=id copy=t!("quorum-copy") copied=t!("quorum-copied") not_copied=t!("quorum-not-copied") />
                        <DownloadButton of=download_id file_name=file label=t!("quorum-download") />
                    </div>
                </div>
            </div>
            <p class="sheet-for" data-line=line>{t!("quorum-share-explained")}" "{instructions}</p>
            <p class="sheet-for" data-line="">{t!("quorum-rescue")}</p>
        </article>
    }
}
