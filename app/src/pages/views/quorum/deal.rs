//! The form for a secret and its custodians. One button shows a code to compare, the other splits the secret. Without
//! scripts the portal does both. With scripts `public/quorum/deal.js` does, and uses the templates of this page.

use leptos::prelude::*;

use super::session::from_picture;
use super::{Field, QuorumNote, SharesView, cards};
use crate::pages::parts::{
    ButtonLink, Card, Countdown, Digits, Disclosure, Heading, Kind, Note, NoteTemplate, Plain, PostForm, Submit,
    TextArea, TextField,
};
use postern_core::model::{Secret, Timestamp};

#[derive(Clone, Debug)]
pub struct DealView {
    /// The target of the form. Fields: `key`, `size`, `threshold`, `names`, `ages`, and `check` of one button.
    pub action: &'static str,
    pub ask: &'static str,
    /// The page that replaces custodians.
    pub redeal: &'static str,
    /// The form that sets up drills.
    pub drills: &'static str,
    /// The text that was typed.
    pub key: Secret<String>,
    pub size: String,
    /// The maximum number of custodians.
    pub max_size: u8,
    pub threshold: String,
    pub names: String,
    pub ages: String,
    /// The path of the module that reads QR codes.
    pub reader: Option<String>,
    pub note: Option<QuorumNote>,
    pub checked: Option<Checked>,
    pub in_browser: InBrowser,
}

/// What the script needs to split the secret.
#[derive(Clone, Debug)]
pub struct InBrowser {
    /// `scheme://host[:port]`.
    pub origin: String,
    pub now: Timestamp,
    /// The paths of the scripts for the page of the shares, separated by spaces.
    pub scripts: String,
}

/// A code of the key, for comparison.
#[derive(Clone, Debug)]
pub struct Checked {
    pub code: Secret<String>,
    pub left_secs: u64,
}

pub fn deal(page: DealView) -> impl IntoView {
    let DealView {
        action,
        ask,
        redeal,
        drills,
        key,
        size,
        max_size,
        threshold,
        names,
        ages,
        reader,
        note,
        checked,
        in_browser,
    } = page;
    let [key_refused, numbers_refused, names_refused, ages_refused] =
        [Field::Secret, Field::Numbers, Field::Names, Field::Recipients]
            .map(|field| note.as_ref().is_some_and(|note| note.concerns(field)));
    let open = ages_refused || !ages.is_empty();
    let (now, most) = (in_browser.now.unix_secs().to_string(), max_size.to_string());
    view! {
        <Plain class="quorum">
            <Heading title=t!("quorum-deal-heading") lede=t!("quorum-deal-intro") />
            {note.map(|note| view! { <Note note=note.view /> })}
            <section data-stage="deal" data-now=now data-most=most>
                <div class="says" data-says=""></div>
                <Card>
                    <PostForm once=true action=action class="stack">
                        <TextArea
                            label=t!("quorum-key")
                            name="key"
                            value=key.expose().clone()
                            maxlength=2048
                            hint=t!("quorum-key-hint")
                            refused=key_refused
                            errors="secret scheme length counter type migration issuer account algorithm digits period"
                            mono=true
                        >
                            {reader.map(|reader| from_picture("key", reader))}
                        </TextArea>
                        <div data-checked="">{checked.map(compare)}</div>
                        <Submit label=t!("quorum-check") name="check" kind=Kind::Outlined />
                        {numbers((size, threshold), max_size, numbers_refused)}
                        <TextArea
                            label=t!("quorum-names")
                            name="names"
                            value=names
                            rows=5
                            maxlength=16_000
                            hint=t!("quorum-names-hint")
                            refused=names_refused
                            errors="names"
                        />
                        <Disclosure summary=t!("quorum-age") open=open>
                            <TextArea
                                label=t!("quorum-age-keys")
                                name="ages"
                                value=ages
                                rows=5
                                maxlength=30_000
                                hint=t!("quorum-age-hint")
                                refused=ages_refused
                                mono=true
                            />
                        </Disclosure>
                        <p class="quiet" role="status" data-by-portal=t!("quorum-by-portal") data-by-browser=t!("quorum-by-browser")>
                            {t!("quorum-by-portal")}
                        </p>
                        <Submit label=t!("quorum-deal") />
                    </PostForm>
                </Card>
            </section>
            <section class="section" aria-labelledby="ask-title">
                <h2 id="ask-title">{t!("quorum-ask-instead")}</h2>
                <div class="actions">
                    <ButtonLink label=t!("quorum-ask-link") href=ask kind=Kind::Outlined />
                </div>
            </section>
            <section class="section" aria-labelledby="redeal-title">
                <h2 id="redeal-title">{t!("quorum-redeal-instead")}</h2>
                <div class="actions">
                    <ButtonLink label=t!("quorum-redeal-heading") href=redeal kind=Kind::Outlined />
                </div>
            </section>
            {templates(in_browser, max_size, [action, drills])}
        </Plain>
    }
}

fn numbers((size, threshold): (String, String), max_size: u8, refused: bool) -> AnyView {
    view! {
        <div class="settings numbers">
            <TextField
                label=t!("quorum-size")
                name="size"
                value=size
                inputmode="numeric"
                autocomplete="off"
                maxlength=3
                hint=t!("quorum-size-hint", max = max_size)
                refused=refused
                errors="numbers too-many"
            />
            <TextField
                label=t!("quorum-threshold")
                name="threshold"
                value=threshold
                inputmode="numeric"
                autocomplete="off"
                maxlength=3
                hint=t!("quorum-threshold-hint")
                refused=refused
                errors="numbers"
            />
        </div>
    }
    .into_any()
}

fn compare(Checked { code, left_secs }: Checked) -> AnyView {
    let left = view! {
        <p class="quiet" aria-live="off">
            <Countdown text=countdown!("quorum-checked-left") secs=left_secs />
        </p>
    };
    comparison(code.expose().clone(), left.into_any())
}

fn comparison(code: String, left: AnyView) -> AnyView {
    view! {
        <div class="compare" role="status">
            <h2>{t!("quorum-checked")}</h2>
            <p>
                <Digits code=code />
            </p>
            <p>{t!("quorum-checked-text")}</p>
            {left}
        </div>
    }
    .into_any()
}

/// Renders the templates of the script: the code of a key, the shares, and why a key cannot be split.
fn templates(InBrowser { origin, now, scripts }: InBrowser, max_size: u8, paths: [&'static str; 2]) -> AnyView {
    let expired = view! { <p class="quiet" hidden=true data-expired="">{t!("quorum-checked-left", "elapsed")}</p> };
    let notes = QuorumNote::of_scripts(max_size, now).into_iter();
    view! {
        <template data-code="">{comparison(String::new(), expired.into_any())}</template>
        <template
            data-shares=""
            data-heading=t!("quorum-shares-heading")
            data-unnamed=t!("quorum-unnamed", index = "{index}")
            data-scripts=scripts
        >
            {cards(SharesView::template(origin, now, paths))}
        </template>
        {notes.map(|(when, note)| view! { <NoteTemplate when=when note=note /> }).collect_view()}
    }
    .into_any()
}
