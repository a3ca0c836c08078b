//! How a kind of factor appears on pages that deal with several kinds. Such pages get the kinds from the
//! [`FactorCatalog`] and name none themselves.

use std::sync::Arc;

use leptos::prelude::{AnyView, expect_context};

pub use super::components::FactorLabel;
use super::components::NoteView;
use super::flash::FlashMessage;
use super::path::Page;
use super::refusals::{Wording, describe};
use super::routes::Routes;
use crate::holders::{Choice, FactorMethod, Holders};
use postern_core::model::{FactorKind, NextAttempt, Refusal, Timestamp};

/// A kind of factor with its texts, challenge form and routes.
pub trait FactorModule: FactorMethod {
    fn label(&self) -> FactorLabel;

    /// Returns the page on which a person adds and verifies such a factor, if there is one.
    fn page(&self) -> Option<Page> {
        None
    }

    /// Returns whether an account that has `count` factors of this kind may add another.
    fn can_add(&self, count: usize) -> bool {
        count == 0
    }

    /// Returns the form in which sign-in and step-up ask for this factor.
    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm;

    /// Returns the pages, forms and API routes of this kind.
    fn routes(&self, holders: &Holders) -> Routes;
}

/// The input for rendering a factor's challenge form.
pub struct ChallengeRequest<'a> {
    pub choice: &'a Choice,
    /// The result of the last form, unless it was about another factor.
    pub flash: Option<&'a FlashMessage>,
    pub now: Timestamp,
    /// The path that the form posts to. The answer is in the field `code` or, if a script fills it in, in `answer`.
    pub action: String,
    /// The path from which a script loads the WebAuthn options.
    pub key_options: &'static str,
    /// The portal's own origin.
    pub origin: &'a str,
    /// Whether another factor can be used instead.
    pub has_alternatives: bool,
    /// For how many days the browser can be trusted with a correct answer; `None`: not at all.
    pub trust_days: Option<u64>,
}

impl ChallengeRequest<'_> {
    /// Returns the path of the form that sends a code. It exists if the kind has a [`FactorMethod::sender`].
    pub fn send_action(&self) -> String {
        format!("{}/send", self.action)
    }

    /// Returns the state of the form, which follows from the last answer and the throttle.
    pub fn state(&self, wording: &dyn Wording) -> AnswerState {
        AnswerState::new(self.flash.and_then(FlashMessage::refusal), self.choice.next_attempt, self.now, wording)
    }
}

/// The form of a challenge.
pub struct ChallengeForm {
    /// The note about the last answer, which is above the card.
    pub note: AnyView,
    /// The content of the card.
    pub form: AnyView,
}

/// The kinds of factor of a portal, in the order of the walkthrough.
#[derive(Clone)]
pub struct FactorCatalog(Arc<[Arc<dyn FactorModule>]>);

/// Returns the catalogue, which the router provides to all pages and forms.
pub fn catalog() -> FactorCatalog {
    expect_context()
}

impl FactorCatalog {
    pub(crate) fn new(kinds: Vec<Arc<dyn FactorModule>>) -> Self {
        Self(kinds.into())
    }

    /// Adds more kinds.
    #[must_use]
    pub fn with(self, modules: impl IntoIterator<Item = Arc<dyn FactorModule>>) -> Self {
        Self(self.0.iter().cloned().chain(modules).collect())
    }

    /// Returns the kinds without their user interface, for the services.
    pub fn methods(&self) -> Vec<Arc<dyn FactorMethod>> {
        self.0.iter().map(|module| Arc::clone(module) as Arc<dyn FactorMethod>).collect()
    }

    /// Returns the routes of all kinds.
    pub fn routes(&self, holders: &Holders) -> Routes {
        self.iter().map(|module| module.routes(holders)).collect()
    }

    pub fn iter(&self) -> impl Iterator<Item = &dyn FactorModule> {
        self.0.iter().map(AsRef::as_ref)
    }

    pub fn get(&self, kind: &FactorKind) -> Option<&dyn FactorModule> {
        self.iter().find(|factor| factor.kind() == *kind)
    }

    /// Returns the texts for a kind, or generic ones if it is not registered.
    pub fn label(&self, kind: &FactorKind) -> FactorLabel {
        match self.get(kind) {
            Some(factor) => factor.label(),
            None => FactorLabel {
                name: t!("factor-unknown-name"),
                technical: t!("factor-unknown-technical"),
                summary: String::new(),
                requirement: t!("factor-unknown-requirement"),
                set_up: String::new(),
                continue_to: String::new(),
                after_removal: String::new(),
            },
        }
    }
}

/// The state of a form that takes answers to a factor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerState {
    /// The note about the last answer, or about a wait or a lock.
    pub note: Option<NoteView>,
    /// Whether the refusal is about what was typed, so that the field is marked.
    pub is_invalid: bool,
    /// After a wrong answer: how many attempts are left before the first wait.
    pub attempts_left: Option<u32>,
    /// Seconds until the next attempt is allowed.
    pub wait_secs: Option<u64>,
}

impl AnswerState {
    /// `refusal` belongs to the last answer; `next` is when the next attempt is allowed.
    pub fn new(refusal: Option<&Refusal>, next: NextAttempt, now: Timestamp, wording: &dyn Wording) -> Self {
        let effective_refusal = effective_refusal(refusal, next);
        let attempts_left = match (&effective_refusal, next) {
            (Some(Refusal::Wrong { .. }), NextAttempt::Left(left)) => Some(left),
            _ => None,
        };
        let wait_secs = match &effective_refusal {
            Some(Refusal::Throttled { until }) => Some(now.secs_until(*until)),
            _ => None,
        };
        Self {
            note: effective_refusal.as_ref().map(|refusal| describe(refusal, now, wording)),
            is_invalid: effective_refusal.as_ref().is_some_and(Refusal::is_about_input),
            attempts_left,
            wait_secs,
        }
    }
}

/// Returns the refusal to show, by priority: lockout, replayed code or cloned key, throttling, then any other.
fn effective_refusal(refusal: Option<&Refusal>, next: NextAttempt) -> Option<Refusal> {
    match (refusal, next) {
        (_, NextAttempt::Never) => Some(Refusal::Blocked),
        (Some(refusal @ (Refusal::Replayed { .. } | Refusal::Cloned { .. })), _) => Some(refusal.clone()),
        (_, NextAttempt::At(until)) => Some(Refusal::Throttled { until }),
        // This refusal was about a wait that is over.
        (Some(Refusal::Throttled { .. }), NextAttempt::Left(_)) => None,
        (refusal, NextAttempt::Left(_)) => refusal.cloned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::refusals::DefaultWording;
    use std::time::Duration;

    fn state(refusal: Option<&Refusal>, next: NextAttempt) -> AnswerState {
        AnswerState::new(refusal, next, now(), &DefaultWording)
    }

    fn now() -> Timestamp {
        Timestamp::from_secs(1_000)
    }

    #[test]
    fn wait_time_follows_throttle_state_not_last_refusal() {
        let until = now() + Duration::from_secs(30);
        let wrong = Refusal::Wrong { next: NextAttempt::At(until), hint: None };
        assert_eq!(state(Some(&wrong), NextAttempt::At(until)).wait_secs, Some(30));
        assert_eq!(state(None, NextAttempt::At(until)).wait_secs, Some(30));
        let later = state(Some(&Refusal::Throttled { until }), NextAttempt::Left(1));
        assert_eq!((later.note, later.wait_secs), (None, None));
    }

    #[test]
    fn lockout_takes_precedence_over_other_refusals() {
        let replayed = Refusal::Replayed { fresh_at: None, next: NextAttempt::Never };
        let locked = state(Some(&replayed), NextAttempt::Never);
        assert!(!locked.is_invalid);
        assert_eq!(locked.note, Some(describe(&Refusal::Blocked, now(), &DefaultWording)));
    }

    #[test]
    fn remaining_attempts_are_shown_only_after_wrong_answer() {
        let wrong = Refusal::Wrong { next: NextAttempt::Left(3), hint: None };
        assert_eq!(state(Some(&wrong), NextAttempt::Left(3)).attempts_left, Some(3));
        let replayed = Refusal::Replayed { fresh_at: None, next: NextAttempt::Left(3) };
        assert_eq!(state(Some(&replayed), NextAttempt::Left(3)).attempts_left, None);
        assert_eq!(state(None, NextAttempt::Left(3)).note, None);
    }
}
