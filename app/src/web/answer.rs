//! The state of a form after the last answer: which note it shows, and whether another answer is accepted now.

use crate::web::note::NoteView;
use crate::web::refusals::{Wording, describe};
use postern_core::model::{NextTry, Refusal, Timestamp};

/// The state of a form that takes answers to a factor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerState {
    /// The note about the last answer, or about a wait or a lock.
    pub note: Option<NoteView>,
    /// Whether the refusal is about what was typed, so that the field is marked.
    pub is_marked: bool,
    /// After a wrong answer: how many attempts are left before the first wait.
    pub attempts_left: Option<u32>,
    /// Seconds until the next attempt is allowed.
    pub wait_secs: Option<u64>,
}

impl AnswerState {
    /// `refusal` belongs to the last answer; `next` is when the next attempt is allowed.
    pub fn new(refusal: Option<&Refusal>, next: NextTry, now: Timestamp, wording: &dyn Wording) -> Self {
        let in_force = in_force(refusal, next);
        let attempts_left = match (&in_force, next) {
            (Some(Refusal::Wrong { .. }), NextTry::Left(left)) => Some(left),
            _ => None,
        };
        let wait_secs = match &in_force {
            Some(Refusal::Throttled { until }) => Some(now.secs_until(*until)),
            _ => None,
        };
        Self {
            note: in_force.as_ref().map(|refusal| describe(refusal, now, wording)),
            is_marked: in_force.as_ref().is_some_and(Refusal::is_about_input),
            attempts_left,
            wait_secs,
        }
    }
}

/// Returns the refusal that a person needs to know first: that the factor is locked; else that the last answer will
/// never be accepted; else that there is a wait; else why the last answer was refused.
fn in_force(refusal: Option<&Refusal>, next: NextTry) -> Option<Refusal> {
    match (refusal, next) {
        (_, NextTry::Never) => Some(Refusal::Blocked),
        (Some(refusal @ (Refusal::Replayed { .. } | Refusal::Cloned { .. })), _) => Some(refusal.clone()),
        (_, NextTry::At(until)) => Some(Refusal::Throttled { until }),
        // This refusal was about a wait that is over.
        (Some(Refusal::Throttled { .. }), NextTry::Left(_)) => None,
        (refusal, NextTry::Left(_)) => refusal.cloned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::web::refusals::General;
    use std::time::Duration;

    fn state(refusal: Option<&Refusal>, next: NextTry) -> AnswerState {
        AnswerState::new(refusal, next, now(), &General)
    }

    fn now() -> Timestamp {
        Timestamp::from_secs(1_000)
    }

    #[test]
    fn wait_outlives_the_refusal_that_began_it_and_ends_by_itself() {
        let until = now() + Duration::from_secs(30);
        let wrong = Refusal::Wrong { next: NextTry::At(until), hint: None };
        assert_eq!(state(Some(&wrong), NextTry::At(until)).wait_secs, Some(30));
        assert_eq!(state(None, NextTry::At(until)).wait_secs, Some(30));
        let later = state(Some(&Refusal::Throttled { until }), NextTry::Left(1));
        assert_eq!((later.note, later.wait_secs), (None, None));
    }

    #[test]
    fn lock_is_told_before_anything_else() {
        let replayed = Refusal::Replayed { fresh_at: None, next: NextTry::Never };
        let locked = state(Some(&replayed), NextTry::Never);
        assert!(!locked.is_marked);
        assert_eq!(locked.note, Some(describe(&Refusal::Blocked, now(), &General)));
    }

    #[test]
    fn attempts_left_are_told_after_wrong_answers_alone() {
        let wrong = Refusal::Wrong { next: NextTry::Left(3), hint: None };
        assert_eq!(state(Some(&wrong), NextTry::Left(3)).attempts_left, Some(3));
        let replayed = Refusal::Replayed { fresh_at: None, next: NextTry::Left(3) };
        assert_eq!(state(Some(&replayed), NextTry::Left(3)).attempts_left, None);
        assert_eq!(state(None, NextTry::Left(3)).note, None);
    }
}
