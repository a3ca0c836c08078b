//! The page that shows new recovery codes once, and the sheet that is printed from it.

use leptos::prelude::*;

use super::words::words;
use crate::pages::parts::{ButtonLink, Card, Created, Heading, Mark, OneButton, Plain};
use postern_core::model::{Secret, Timestamp};

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["copy.js", "save.js"];

#[derive(Clone, Debug)]
pub struct RecoveryCodesView {
    /// `k7qm-x3fp-9t2w-hc4v-b8nd`
    pub codes: Secret<Vec<String>>,
    /// The name of the portal.
    pub portal: String,
    /// `scheme://host[:port]`.
    pub origin: String,
    pub address: String,
    pub made: Timestamp,
    /// The name of the second factor that was just added.
    pub added: Option<String>,
    /// The target of the form that activates the codes, and the value of its field `set`; `None` if there were no codes
    /// before.
    pub keep: Option<(&'static str, String)>,
    /// The next page if there were no codes before.
    pub account: &'static str,
}

/// The downloaded file contains all elements with `data-line`. The printed sheet also has the logo.
pub fn recovery_codes(page: RecoveryCodesView) -> impl IntoView {
    let RecoveryCodesView { codes, portal, origin, address, made, added, keep, account } = page;
    let words = words();
    let lede = added.map_or_else(|| words.lede.to_owned(), |factor| (words.lede_after_setup)(&factor));
    let items =
        codes.expose().iter().map(|code| view! { <li><code data-line="">{code.clone()}</code></li> }).collect_view();
    let waits = keep.is_some().then(|| view! { <p><strong>{words.old_ones_work}</strong></p> });
    let go_on = match keep {
        Some((action, set)) => {
            view! { <OneButton once=true action=action label=words.saved hidden=vec![("set", set)] /> }.into_any()
        }
        None => view! { <p class="next-step"><ButtonLink label=words.saved href=account /></p> }.into_any(),
    };
    view! {
        <Plain class="codes-page">
            <Heading title=words.heading lede=lede />
            {waits}
            <Card class="sheet">
                <div class="sheet-head">
                    <Mark />
                    <div>
                        <p class="sheet-title" data-line="">{(words.sheet_title)(&portal)}</p>
                        <p class="quiet" data-line="">{(words.of_account)(&address)}</p>
                        <Created origin=origin on=made />
                    </div>
                </div>
                <ol class="codes" id="codes" aria-label=words.list>{items}</ol>
                <p class="sheet-for" data-line="">{words.purpose}</p>
                <div class="keeping">
                    <p class="copy" hidden=true data-copy="codes" data-copied=words.copied data-not-copied=words.not_copied>
                        <button type="button" class="button outlined">{words.copy}</button>
                        <span class="copy-said" role="status"></span>
                    </p>
                    <p hidden=true data-download=words.file data-of="page">
                        <button type="button" class="button outlined">{words.download}</button>
                    </p>
                    <p hidden=true data-print="">
                        <button type="button" class="button outlined">{words.print}</button>
                    </p>
                </div>
            </Card>
            {go_on}
        </Plain>
    }
}
