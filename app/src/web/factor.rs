//! How a kind of factor appears on pages that deal with several kinds. The process chooses the kinds at start; such
//! pages get them from the [`FactorCatalog`] and name none themselves.

use std::sync::Arc;

use leptos::prelude::AnyView;

use super::answer::AnswerState;
use super::path::Page;
use crate::holders::{Choice, FactorMethod};
use crate::web::note::NoteView;
use crate::web::refusals::Wording;
use postern_core::factor::email_code;
use postern_core::model::{FactorKind, Refusal, Timestamp};

/// The words and forms of a kind of factor.
pub trait FactorDisplay: FactorMethod {
    fn label(&self) -> FactorLabel;

    /// Returns the page on which a person adds and verifies such a factor, if there is one.
    fn page(&self) -> Option<Page> {
        None
    }

    /// Returns whether an account that has `count` factors of this kind may add another.
    fn has_room(&self, count: usize) -> bool {
        count == 0
    }

    /// Returns the form in which sign-in and step-up ask for this factor.
    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm;

    /// Returns the form that signs in by this factor alone, without an email code, if it counts as two.
    fn sole_challenge(&self, _request: &SoleChallengeRequest<'_>) -> Option<ChallengeForm> {
        None
    }
}

/// What a kind of factor needs to know to build the form that signs in by it alone.
pub struct SoleChallengeRequest<'a> {
    /// The note about the last form of the page.
    pub note: Option<NoteView>,
    /// Whether the last form was refused because no account has the credential.
    pub is_unknown: bool,
    /// The path that the form posts to. The answer is in the field `answer`.
    pub action: &'static str,
    /// The path from which a script loads the WebAuthn options.
    pub key_options: &'static str,
    /// The portal's own origin.
    pub origin: &'a str,
}

/// What a kind of factor needs to know to build its form.
pub struct ChallengeRequest<'a> {
    pub choice: &'a Choice,
    /// Why the last answer was refused.
    pub refusal: Option<&'a Refusal>,
    pub now: Timestamp,
    /// The path that the form posts to. The answer is in the field `code` or, if a script fills it in, in `answer`.
    pub action: String,
    /// The path from which a script loads the WebAuthn options.
    pub key_options: &'static str,
    /// The portal's own origin.
    pub origin: &'a str,
    /// Whether another factor can be used instead.
    pub has_alternatives: bool,
    /// For how many days the browser can be trusted with a right answer; `None`: not at all.
    pub trust_days: Option<u64>,
}

impl ChallengeRequest<'_> {
    /// Returns the state of the form, which follows from the last answer and the throttle.
    pub fn state(&self, wording: &dyn Wording) -> AnswerState {
        AnswerState::new(self.refusal, self.choice.next, self.now, wording)
    }
}

/// The form of a challenge.
pub struct ChallengeForm {
    /// The note about the last answer, which is above the card.
    pub above: AnyView,
    /// The content of the card.
    pub form: AnyView,
}

/// The kinds of second factor of a portal, in the order of the walkthrough.
#[derive(Clone)]
pub struct FactorCatalog(Arc<[Arc<dyn FactorDisplay>]>);

impl FactorCatalog {
    pub fn new(all: impl IntoIterator<Item = Arc<dyn FactorDisplay>>) -> Self {
        Self(all.into_iter().collect())
    }

    pub fn iter(&self) -> impl Iterator<Item = &dyn FactorDisplay> {
        self.0.iter().map(AsRef::as_ref)
    }

    pub fn of(&self, kind: &FactorKind) -> Option<&dyn FactorDisplay> {
        self.iter().find(|factor| factor.kind() == *kind)
    }

    /// Returns the words for a kind, including the email code and kinds that only a newer version knows.
    pub fn label(&self, kind: &FactorKind) -> FactorLabel {
        match self.of(kind) {
            Some(factor) => factor.label(),
            None if *kind == email_code::KIND => FactorLabel::email_code(),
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

/// The texts for one kind of factor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FactorLabel {
    /// `Authenticator app`
    pub name: String,
    /// The technical name: `TOTP`.
    pub technical: String,
    /// A sentence that describes the factor.
    pub summary: String,
    /// What using it takes, without a full stop: `a code from your phone`.
    pub requirement: String,
    /// On the button that begins to add one: `Set up an authenticator app`.
    pub set_up: String,
    /// On the button that leads to its page.
    pub continue_to: String,
    /// What remains to be done on the phone or the key, once the factor is removed here.
    pub after_removal: String,
}

impl FactorLabel {
    pub fn email_code() -> Self {
        Self {
            name: t!("factor-email-code-name"),
            technical: t!("factor-email-code-technical"),
            summary: t!("factor-email-code-summary"),
            requirement: t!("factor-email-code-requirement"),
            set_up: t!("factor-email-code-set-up"),
            continue_to: t!("factor-email-code-continue"),
            after_removal: String::new(),
        }
    }
}
