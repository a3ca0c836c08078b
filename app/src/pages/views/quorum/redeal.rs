//! The form that asks the custodians of a group to agree to others, and the list of the new ones.

use leptos::prelude::*;

use super::ask::{durations, reason};
use super::{Field, QuorumNote};
use crate::pages::parts::{Card, Fact, Facts, Heading, Note, Plain, PostForm, Submit, TextArea, TextField};
use crate::quorum::Redeal;
use postern_core::model::Secret;

#[derive(Clone, Debug)]
pub struct RedealView {
    /// The target of the form. Fields: `share`, `names`, `ages`, `threshold`, `why`, `lasts`.
    pub action: &'static str,
    /// The text that was typed.
    pub share: Secret<String>,
    pub names: String,
    pub ages: String,
    pub threshold: String,
    pub why: String,
    /// Seconds.
    pub lasts: String,
    pub note: Option<QuorumNote>,
}

pub fn redeal(page: RedealView) -> impl IntoView {
    let RedealView { action, share, names, ages, threshold, why, lasts, note } = page;
    let refused = |field| note.as_ref().is_some_and(|note| note.concerns(field));
    let [share_refused, names_refused, ages_refused, numbers_refused, why_refused] =
        [Field::Share, Field::Names, Field::Recipients, Field::Numbers, Field::Reason].map(refused);
    view! {
        <Plain class="quorum">
            <Heading title=t!("quorum-redeal-heading") lede=t!("quorum-redeal-intro") />
            {note.map(|note| view! { <Note note=note.view /> })}
            <Card>
                <PostForm once=true action=action class="stack">
                    <TextArea
                        label=t!("quorum-your-share")
                        name="share"
                        value=share.expose().clone()
                        rows=4
                        hint=t!("quorum-your-share-hint")
                        refused=share_refused
                        mono=true
                    />
                    <TextArea label=t!("quorum-new-names") name="names" value=names rows=3 maxlength=16_000 refused=names_refused />
                    <TextArea
                        label=t!("quorum-new-keys")
                        name="ages"
                        value=ages
                        rows=3
                        maxlength=30_000
                        hint=t!("quorum-new-keys-hint")
                        refused=ages_refused
                        mono=true
                    />
                    <TextField
                        label=t!("quorum-threshold")
                        name="threshold"
                        value=threshold
                        inputmode="numeric"
                        autocomplete="off"
                        maxlength=3
                        hint=t!("quorum-threshold-hint")
                        refused=numbers_refused
                    />
                    {reason(why, why_refused)}
                    {durations(&lasts)}
                    <Submit label=t!("quorum-redeal-ask") />
                </PostForm>
            </Card>
        </Plain>
    }
}

/// Renders who gets the new shares.
pub(super) fn new_custodians(redeal: Redeal) -> AnyView {
    let Redeal { threshold, custodians, .. } = redeal;
    let size = custodians.len();
    let each = custodians.into_iter().enumerate().map(|(at, custodian)| {
        let fingerprint = custodian.fingerprint();
        let name = if custodian.name.is_empty() { t!("quorum-unnamed", index = at + 1) } else { custodian.name };
        view! { <Fact name=name><code class="mono">{fingerprint}</code></Fact> }
    });
    let each = each.collect_view();
    view! {
        <section class="section" aria-labelledby="new-title">
            <h2 id="new-title">{t!("quorum-redeal-title")}</h2>
            <Card>
                <Facts>
                    {each}
                    <Fact name=t!("quorum-needed")>{t!("quorum-needed-of", threshold = &threshold, size = &size)}</Fact>
                </Facts>
                <p class="quiet">{t!("quorum-fingerprint-hint")}</p>
                <pre class="key example"><code>{FINGERPRINT_COMMANDS}</code></pre>
            </Card>
        </section>
    }
    .into_any()
}

/// The commands that show the fingerprints of an age key and of an SSH key.
const FINGERPRINT_COMMANDS: &str = "age-keygen -y key.txt | sha256sum\nssh-keygen -lf key.pub";
