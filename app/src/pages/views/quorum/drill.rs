//! The page of a group's last drill. The field for the share belongs to no form: `public/quorum/drill.js` reads it and sends
//! a signature.

use leptos::prelude::*;

use super::QuorumNote;
use super::session::link_for_others;
use crate::i18n::time;
use crate::pages::parts::{
    Card, Disclosure, Fact, Facts, Heading, Kind, Note, NoteTemplate, NoteView, OneButton, Plain, PostForm, Submit,
    TextArea, When,
};
use crate::quorum::{Drill, DrillCustodian};
use postern_core::model::Timestamp;

#[derive(Clone, Debug)]
pub struct DrillView {
    /// This page's own path, to which the form for a new drill is sent too.
    pub here: String,
    /// The whole URL of this page.
    pub link: String,
    /// The target of the form for answers. Fields: `public_key`, `signature`.
    pub answers: String,
    pub id: String,
    pub now: Timestamp,
    pub drill: Drill,
    pub note: Option<NoteView>,
}

pub fn drill(page: DrillView) -> impl IntoView {
    let DrillView { here, link, answers, id, now, drill, note } = page;
    let keys = drill.custodians.iter().map(|custodian| custodian.public_key.as_str()).collect::<Vec<_>>().join(" ");
    let (answered, size, command) = (drill.answered(), drill.custodians.len(), drill_command(&link));
    let Drill { prefix, threshold, custodians, challenge, began_at } = drill;
    let each = custodians.into_iter().enumerate().map(|(at, custodian)| row(at + 1, custodian, now)).collect_view();
    let notes = QuorumNote::of_drill_scripts(now).map(|(when, note)| view! { <NoteTemplate when=when note=note /> });
    view! {
        <Plain class="quorum">
            <Heading title=t!("quorum-drill-heading") lede=t!("quorum-drill-intro") />
            {note.map(|note| view! { <Note note=note /> })}
            <Card>
                <Facts>
                    <Fact name=t!("quorum-group")><code>{prefix}</code></Fact>
                    <Fact name=t!("quorum-needed")>{t!("quorum-needed-of", threshold = &threshold, size = &size)}</Fact>
                    <Fact name=t!("quorum-drill-began")><When at=began_at now=now /></Fact>
                    <Fact name=t!("quorum-drill-answered")>{t!("quorum-drill-count", answered = answered, size = size)}</Fact>
                </Facts>
            </Card>
            <section data-stage="drill" hidden=true data-id=id data-challenge=challenge data-keys=keys>
                <div class="says" data-says=""></div>
                <Card>
                    <TextArea
                        label=t!("quorum-your-share")
                        name="share"
                        rows=4
                        hint=t!("quorum-your-share-hint")
                        errors="share other-group"
                        mono=true
                    />
                    <PostForm once=true action=answers>
                        <input type="hidden" name="public_key" />
                        <input type="hidden" name="signature" />
                        <Submit label=t!("quorum-answer-drill") />
                    </PostForm>
                </Card>
            </section>
            <Disclosure summary=t!("quorum-drill-command") open=true>
                <p class="quiet">{t!("quorum-drill-command-text")}</p>
                <pre class="key example"><code>{command}</code></pre>
            </Disclosure>
            <section class="section" aria-labelledby="answers-title">
                <h2 id="answers-title">{t!("quorum-answers")}</h2>
                <Card><Facts>{each}</Facts></Card>
            </section>
            {link_for_others(link)}
            <div class="actions">
                <OneButton once=true action=here label=t!("quorum-restart-drill") kind=Kind::Outlined />
                <span class="quiet">{t!("quorum-restart-drill-text")}</span>
            </div>
            {notes.collect_view()}
        </Plain>
    }
}

fn row(index: usize, custodian: DrillCustodian, now: Timestamp) -> AnyView {
    let DrillCustodian { name, has_answered, answered_at, .. } = custodian;
    let name = if name.is_empty() { t!("quorum-unnamed", index = &index) } else { name };
    let answer = match answered_at {
        Some(at) if has_answered => view! { <When at=at now=now /> }.into_any(),
        Some(at) => t!("quorum-last-answer", day = time::day(at)).into_any(),
        None => t!("quorum-waits-for-answer").into_any(),
    };
    view! { <Fact name=name>{answer}</Fact> }.into_any()
}

/// Why drills could not be set up.
pub fn no_new_drill(note: NoteView) -> impl IntoView {
    view! {
        <Plain class="quorum">
            <Heading title=t!("quorum-drill-title") />
            <Note note=note />
        </Plain>
    }
}

/// The command that answers a drill.
fn drill_command(link: &str) -> String {
    let portal = link.split("/quorum/").next().unwrap_or_default();
    format!("postern quorum drill answer {link} --share-file share.txt --portal {portal}")
}
