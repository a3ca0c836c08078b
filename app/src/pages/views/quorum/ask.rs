//! The form with which a custodian requests codes.

use leptos::prelude::*;

use super::session::from_picture;
use super::{Field, QuorumNote};
use crate::pages::parts::{Card, Heading, Note, Plain, PostForm, Submit, TextArea, TextField};
use postern_core::model::Secret;

/// The durations on offer, in seconds.
const DURATIONS: [&str; 4] = ["600", "3600", "14400", "86400"];

#[derive(Clone, Debug)]
pub struct AskView {
    /// The target of the form. Fields: `share`, `why`, `lasts`.
    pub action: &'static str,
    /// The text that was typed.
    pub share: Secret<String>,
    pub why: String,
    /// Seconds.
    pub lasts: String,
    /// The path of the module that reads QR codes.
    pub reader: Option<String>,
    pub note: Option<QuorumNote>,
}

pub fn ask(page: AskView) -> impl IntoView {
    let AskView { action, share, why, lasts, reader, note } = page;
    let share_refused = note.as_ref().is_some_and(|note| note.concerns(Field::Share));
    let why_refused = note.as_ref().is_some_and(|note| note.concerns(Field::Reason));
    view! {
        <Plain class="quorum">
            <Heading title=t!("quorum-ask-heading") lede=t!("quorum-ask-intro") />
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
                    >
                        {reader.map(|reader| from_picture("share", reader))}
                    </TextArea>
                    {reason(why, why_refused)}
                    {durations(&lasts)}
                    <Submit label=t!("quorum-ask") />
                </PostForm>
            </Card>
        </Plain>
    }
}

/// Renders the field for the reason of a request, `why`.
pub(super) fn reason(why: String, refused: bool) -> AnyView {
    view! {
        <TextField
            label=t!("quorum-reason-field")
            name="why"
            value=why
            autocomplete="off"
            maxlength=200
            hint=t!("quorum-reason-field-hint")
            refused=refused
        />
    }
    .into_any()
}

/// Renders the choice of how long a request lasts. Field: `lasts`, in seconds.
pub(super) fn durations(chosen: &str) -> AnyView {
    let choice = |(secs, label): (&'static str, String)| {
        view! {
            <label class="choice">
                <input type="radio" name="lasts" value=secs checked=secs == chosen />
                <span>{label}</span>
            </label>
        }
    };
    let choices = DURATIONS
        .into_iter()
        .zip([
            t!("quorum-duration-10-minutes"),
            t!("quorum-duration-1-hour"),
            t!("quorum-duration-4-hours"),
            t!("quorum-duration-24-hours"),
        ])
        .map(choice)
        .collect_view();
    view! {
        <fieldset>
            <legend>{t!("quorum-duration")}</legend>
            <div class="choices">{choices}</div>
        </fieldset>
    }
    .into_any()
}
