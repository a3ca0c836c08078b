//! The only page that shows the shares of a secret. Each share has its own card, and its own page when printed.

use leptos::prelude::*;

use crate::i18n::{Message, time};
use crate::pages::parts::{
    ButtonLink, CopyButton, Fact, Facts, Heading, Kind, Mark, Note, NoteView, Plain, PostForm, QrCode, Submit,
};
use postern_core::model::{Secret, Timestamp};

#[derive(Debug)]
pub struct SharesView {
    /// `scheme://host[:port]`.
    pub origin: String,
    pub prefix: String,
    pub threshold: String,
    pub size: String,
    pub dealt: Timestamp,
    /// In the order of their numbers.
    pub shares: Vec<ShareView>,
    /// Until when the shares of a replaced group can be fetched. `None`: they are shown only once.
    pub kept_until: Option<Timestamp>,
    /// Whether the browser created the shares.
    pub by_browser: bool,
    /// The form that sets up drills, in a new tab. Fields: `prefix`, `threshold`, `custodians`.
    pub drills: &'static str,
    /// A line for each custodian: a public key, a space, and a name.
    pub custodians: String,
    /// The page that splits another secret.
    pub again: &'static str,
}

#[derive(Debug)]
pub struct ShareView {
    pub index: String,
    /// The name of the custodian.
    pub name: String,
    /// A line, or an armored age file.
    pub text: Secret<String>,
    pub encrypted: bool,
}

impl SharesView {
    /// Returns the page with names in braces, which `public/quorum/deal.js` replaces. It has the card of one share.
    pub fn template(origin: String, dealt: Timestamp, [again, drills]: [&'static str; 2]) -> Self {
        let [prefix, threshold, size, index, name, share, custodians] =
            ["{prefix}", "{threshold}", "{size}", "{index}", "{name}", "{share}", "{custodians}"].map(str::to_owned);
        let shares = vec![ShareView { index, name, text: Secret::new(share), encrypted: false }];
        Self {
            origin,
            prefix,
            threshold,
            size,
            dealt,
            shares,
            kept_until: None,
            by_browser: true,
            drills,
            custodians,
            again,
        }
    }
}

pub fn shares(page: SharesView) -> impl IntoView {
    let title = if page.kept_until.is_some() { t!("quorum-new-shares-heading") } else { t!("quorum-shares-heading") };
    view! {
        <Plain class="quorum shares-page">
            <Heading title=title />
            {cards(page)}
        </Plain>
    }
}

/// Renders the page below its heading.
pub fn cards(page: SharesView) -> AnyView {
    let SharesView {
        origin,
        prefix,
        threshold,
        size,
        dealt,
        shares,
        kept_until,
        by_browser,
        drills,
        custodians,
        again,
    } = page;
    let offer = offer_drills(drills, (prefix.clone(), threshold.clone(), custodians));
    let note = NoteView::wait(match kept_until {
        Some(until) => {
            Message::new(t!("quorum-new-shares-kept"), t!("quorum-new-shares-kept", "text", day = time::day(until)))
        }
        None => {
            Message::new(t!("quorum-not-stored"), t!("quorum-not-stored", "text", size = &size, threshold = &threshold))
        }
    });
    let deal = Deal { origin, prefix, threshold, size, dealt };
    let cards = shares.into_iter().map(|share| card(&deal, share)).collect_view();
    view! {
        <Note note=note />
        {by_browser.then(|| view! { <p>{t!("quorum-created-by-browser")}</p> })}
        <p hidden=true data-print="" class="print-all">
            <button type="button" class="button filled">{t!("quorum-print")}</button>
        </p>
        {cards}
        {offer}
        <p class="next-step"><ButtonLink label=t!("quorum-deal-another") href=again kind=Kind::Outlined /></p>
    }
    .into_any()
}

fn offer_drills(action: &'static str, (prefix, threshold, custodians): (String, String, String)) -> AnyView {
    view! {
        <section class="section" aria-labelledby="drills-title">
            <h2 id="drills-title">{t!("quorum-drills-offer")}</h2>
            <p>{t!("quorum-drills-offer-text")}</p>
            <PostForm once=true new_tab=true action=action>
                <input type="hidden" name="prefix" value=prefix />
                <input type="hidden" name="threshold" value=threshold />
                <input type="hidden" name="custodians" value=custodians />
                <Submit label=t!("quorum-create-drill") kind=Kind::Outlined />
            </PostForm>
        </section>
    }
    .into_any()
}

/// What the shares have in common.
#[derive(Clone)]
struct Deal {
    origin: String,
    prefix: String,
    threshold: String,
    size: String,
    dealt: Timestamp,
}

/// Renders the card of a share. The downloaded file of a plain share contains all elements with `data-line`, that of an
/// encrypted share only the share itself.
fn card(deal: &Deal, ShareView { index, name, text, encrypted }: ShareView) -> AnyView {
    let (id, sheet) = (format!("share-{index}"), format!("sheet-{index}"));
    let file = file_name(&deal.prefix, &index, encrypted);
    let how = if encrypted {
        t!("quorum-how-to-decrypt", command = decrypt_command(&file))
    } else {
        t!("quorum-how-to", origin = &deal.origin)
    };
    let line = (!encrypted).then_some("");
    let lines = text.expose().lines().map(|line| view! { <span data-line="">{line.to_owned()}"\n"</span> });
    let of = if encrypted { id.clone() } else { sheet.clone() };
    let (label, named) = (format!("{id}-label"), format!("{id}-name"));
    let which = t!("quorum-share-of", index = &index, size = &deal.size, prefix = &deal.prefix);
    let by_name = named.clone();
    let Deal { origin, prefix, threshold, size, dealt } = deal.clone();
    view! {
        <article class="card share" id=sheet aria-labelledby=by_name>
            <div class="share-head">
                <Mark />
                <div>
                    <h2 id=named data-line=line>{name}</h2>
                    <p class="quiet" data-line=line>{which}</p>
                </div>
            </div>
            <Facts>
                <Fact name=t!("quorum-group")><code>{prefix}</code></Fact>
                <Fact name=t!("quorum-needed")>{t!("quorum-needed-of", threshold = &threshold, size = &size)}</Fact>
                <Fact name=t!("quorum-portal")>{origin}</Fact>
                <Fact name=t!("quorum-dealt")>{time::day(dealt)}</Fact>
            </Facts>
            <div class="share-body">
                <QrCode text=text.expose().clone() label=t!("quorum-qr-label") />
                <div class="key-box">
                    <p class="label" id=label.clone()>{t!("quorum-share")}</p>
                    <p class="key one-piece" class:file=encrypted>
                        <code id=id.clone() aria-labelledby=label role="group" data-as-is="">{lines.collect_view()}</code>
                    </p>
                    <div class="keeping">
                        <CopyButton of=id copy=t!("quorum-copy") copied=t!("quorum-copied") not_copied=t!("quorum-not-copied") />
                        <p hidden=true data-download=file data-of=of>
                            <button type="button" class="button outlined small">{t!("quorum-download")}</button>
                        </p>
                    </div>
                </div>
            </div>
            <p class="sheet-for" data-line=line>{how}</p>
        </article>
    }
    .into_any()
}

/// The name of a share's file.
pub fn file_name(prefix: &str, index: impl std::fmt::Display, encrypted: bool) -> String {
    format!("share-{index}-{prefix}.{}", if encrypted { "age" } else { "txt" })
}

/// The command that decrypts the file of a share.
fn decrypt_command(file: &str) -> String {
    format!("age -d -i your-key.txt {file}")
}
