//! Asks for a factor again before an important change, then offers to complete the change.

use leptos::prelude::*;

use super::challenge::{self, ChallengeView};
use crate::pages::parts::{Card, Heading, Kind, Plain, PostForm, Submit};
use crate::web::reply::RefusedForm;
use crate::words::recovery;
use crate::words::step_up::{PendingAction, words};

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = challenge::SCRIPTS;

pub struct StepUpView {
    pub action: PendingAction,
    pub stage: Stage,
    /// Whether to say that the account's unapproved keys may not be enough.
    pub needs_approved_key: bool,
    /// The page to return to without changing anything.
    pub back: &'static str,
}

pub enum Stage {
    Ask(Box<ChallengeView>),
    /// The factor was passed. The interrupted form can be sent again unchanged.
    Confirmed(RefusedForm),
}

pub fn step_up(page: StepUpView) -> impl IntoView {
    let StepUpView { action, stage, needs_approved_key, back } = page;
    let content = match stage {
        Stage::Ask(challenge) => view! {
            <Heading title=words().heading lede=(words().lede)(&action) />
            {needs_approved_key.then(|| view! { <p>{recovery::words().use_approved_key}</p> })}
            {challenge::challenge(*challenge)}
        }
        .into_any(),
        Stage::Confirmed(form) => view! {
            <Heading title=words().confirmed_heading lede=words().confirmed_lede />
            <Card>{proceed(form, &action)}</Card>
        }
        .into_any(),
    };
    view! {
        <Plain class="step-up">
            {content}
            <p class="way-out"><a href=back>{words().back}</a></p>
        </Plain>
    }
}

fn proceed(form: RefusedForm, action: &PendingAction) -> AnyView {
    let kind = if action.is_dangerous() { Kind::Danger } else { Kind::Filled };
    let RefusedForm { path, runs_once, typed, .. } = form;
    let label = (words().proceed)(action);
    let fields = typed.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value /> });
    view! {
        <PostForm once=runs_once action=path class="one-button">
            {fields.collect_view()}
            <Submit label=label kind=kind />
        </PostForm>
    }
    .into_any()
}
