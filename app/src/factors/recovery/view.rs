//! The page that shows new recovery codes once, and the sheet that is printed from it.

use leptos::prelude::*;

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
    let lede = added
        .map_or_else(|| t!("recovery-codes-intro"), |factor| t!("recovery-codes-intro-after-setup", factor = &factor));
    let items =
        codes.expose().iter().map(|code| view! { <li><code data-line="">{code.clone()}</code></li> }).collect_view();
    let waits = keep.is_some().then(|| view! { <p><strong>{t!("recovery-codes-old-ones-work")}</strong></p> });
    let go_on = match keep {
        Some((action, set)) => {
            view! { <OneButton once=true action=action label=t!("recovery-codes-saved") hidden=vec![("set", set)] /> }
                .into_any()
        }
        None => {
            view! { <p class="next-step"><ButtonLink label=t!("recovery-codes-saved") href=account /></p> }.into_any()
        }
    };
    view! {
        <Plain class="codes-page">
            <Heading title=t!("recovery-codes-heading") lede=lede />
            {waits}
            <Card class="sheet">
                <div class="sheet-head">
                    <Mark />
                    <div>
                        <p class="sheet-title" data-line="">{t!("recovery-codes-sheet-title", portal = &portal)}</p>
                        <p class="quiet" data-line="">{t!("recovery-codes-of-account", address = &address)}</p>
                        <Created origin=origin on=made />
                    </div>
                </div>
                <ol class="codes" id="codes" aria-label=t!("recovery-codes-list")>{items}</ol>
                <p class="sheet-for" data-line="">{t!("recovery-codes-purpose")}</p>
                <div class="keeping">
                    <p class="copy" hidden=true data-copy="codes" data-copied=t!("recovery-codes-copied") data-not-copied=t!("recovery-codes-not-copied")>
                        <button type="button" class="button outlined">{t!("recovery-codes-copy")}</button>
                        <span class="copy-said" role="status"></span>
                    </p>
                    <p hidden=true data-download=t!("recovery-codes-file") data-of="page">
                        <button type="button" class="button outlined">{t!("recovery-codes-download")}</button>
                    </p>
                    <p hidden=true data-print="">
                        <button type="button" class="button outlined">{t!("recovery-codes-print")}</button>
                    </p>
                </div>
            </Card>
            {go_on}
        </Plain>
    }
}
