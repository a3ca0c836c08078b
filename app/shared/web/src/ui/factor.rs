//! The UI interface that each factor kind implements. Shared pages discover the kinds through [`FactorCatalog`].

use std::cmp::Reverse;
use std::sync::Arc;

use axum::Router;
use leptos::prelude::{AnyView, use_context};

use super::components::{IconName, NoteView};
use super::flash::FlashMessage;
use super::path::Page;
use super::refusals::{Wording, describe};
use super::site::Site;
use crate::api::ApiRouter;
use postern_core::model::{FactorKind, FactorLevel, NextAttempt, Refusal, Timestamp};
use postern_identity::IdentityServices;
use postern_identity::factor_method::{Choice, FactorMethod};

/// Localised UI strings for a factor kind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FactorLabel {
    /// Display name, e.g. `Authenticator app`.
    pub name: String,
    /// What the user needs in order to use this factor, as a phrase without a full stop, such as
    /// `a code from your phone`.
    pub requirement: String,
    /// The label of the button that adds a factor of this kind to an account. It is not used if the kind has its own
    /// form for adding a factor.
    pub set_up: String,
    /// Instructions for cleaning up the phone or security key after removing the factor.
    pub after_removal: String,
}

/// A factor kind with its texts, challenge form and routes.
pub trait FactorModule: FactorMethod {
    /// Returns the texts that name this kind, in the current language.
    fn label(&self) -> FactorLabel;

    /// Returns the icon beside the label, by default a lock.
    fn icon(&self) -> IconName {
        IconName::Lock
    }

    /// Returns the URL to which the button for adding a factor of this kind posts. With `None`, the user is sent to
    /// [`Self::page`] instead.
    fn add_action(&self) -> Option<String> {
        None
    }

    /// Returns the page for setting up and verifying this kind of factor, if the kind has its own page. Both visitors
    /// and accounts use that page.
    fn page(&self) -> Option<Page> {
        None
    }

    /// Returns whether an account that has `count` factors of this kind may add another.
    fn can_add(&self, count: usize) -> bool {
        count == 0
    }

    /// Renders the challenge form for sign-in and step-up.
    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm;

    /// Returns the routes of the pages and forms for setting up this kind of factor. They should use the extractor
    /// [`FactorOwner`](super::FactorOwner) to decide who may open them.
    fn pages(&self, _: &IdentityServices) -> Router {
        Router::new()
    }

    /// Returns the routes of this kind in the JSON API.
    fn api(&self, _: &IdentityServices) -> ApiRouter<Site> {
        ApiRouter::new()
    }
}

/// The input for rendering a factor's challenge form.
pub struct ChallengeRequest<'a> {
    /// The factor to ask for, and whether it can be tried now.
    pub choice: &'a Choice,
    /// The flash message from the previous submission. Empty unless it concerns this factor.
    pub flash: &'a FlashMessage,
    /// The time from which countdowns are computed.
    pub now: Timestamp,
    /// The URL to which the form posts. It accepts typed input in the field `code`, or a script's response in the field
    /// `answer`. The form must include a submission token, or the interrupted action is not resumed after a step-up.
    pub action: String,
    /// The path from which a script loads the WebAuthn options.
    pub key_options: &'static str,
    /// If set, the browser is asked only for the passkey with this credential ID.
    pub credential: Option<Vec<u8>>,
    /// The portal's own origin.
    pub origin: &'a str,
    /// Whether another factor can be used instead.
    pub has_alternatives: bool,
    /// Whether the challenge belongs to a sign-in rather than a step-up.
    pub is_sign_in: bool,
}

impl ChallengeRequest<'_> {
    /// Returns the path of the form that sends a code. It exists if the kind has a [`FactorMethod::sender`].
    pub fn send_action(&self) -> String {
        format!("{}/send", self.action)
    }

    /// Works out what the challenge form shows, such as an error banner or a countdown. This depends on why the
    /// previous attempt failed, and on whether the user has to wait before the next attempt.
    pub fn state(&self, wording: &dyn Wording) -> AnswerState {
        AnswerState::new(self.flash.refusal(), self.choice.next_attempt, self.now, wording)
    }
}

/// What a factor kind contributes to the sign-in or step-up page.
pub struct ChallengeForm {
    /// Status or error banner shown above the form.
    pub note: AnyView,
    /// The form markup.
    pub form: AnyView,
}

/// Registry of the available factor kinds.
#[derive(Clone)]
pub struct FactorCatalog(Arc<[Arc<dyn FactorModule>]>);

/// Returns the factor registry. Panics outside of [`page_context`](super::page_context).
pub fn catalog() -> FactorCatalog {
    use_context().expect("the factor catalog")
}

impl FactorCatalog {
    /// Creates the catalog. Each kind must appear only once.
    pub fn new(kinds: Vec<Arc<dyn FactorModule>>) -> Self {
        Self(kinds.into())
    }

    /// Registers additional factor kinds.
    #[must_use]
    pub fn with(self, modules: impl IntoIterator<Item = Arc<dyn FactorModule>>) -> Self {
        Self(self.0.iter().cloned().chain(modules).collect())
    }

    /// Returns the registered factors as [`FactorMethod`]s for the service layer.
    pub fn methods(&self) -> Vec<Arc<dyn FactorMethod>> {
        self.0.iter().map(|module| Arc::clone(module) as Arc<dyn FactorMethod>).collect()
    }

    /// Returns the pages and forms of all factor kinds.
    pub fn pages(&self, identity: &IdentityServices) -> Router {
        self.iter().map(|module| module.pages(identity)).fold(Router::new(), Router::merge)
    }

    /// Returns the API routes of all factor kinds.
    pub fn api(&self, identity: &IdentityServices) -> ApiRouter<Site> {
        self.iter().map(|module| module.api(identity)).fold(ApiRouter::new(), ApiRouter::merge)
    }

    /// Returns the modules in the order in which they were registered.
    pub fn iter(&self) -> impl Iterator<Item = &dyn FactorModule> {
        self.0.iter().map(AsRef::as_ref)
    }

    /// Returns the second factors in the order in which they are recommended to accounts: the strongest first.
    pub fn by_recommendation(&self) -> impl Iterator<Item = &dyn FactorModule> {
        let mut factors: Vec<_> = self.iter().filter(|factor| factor.level() > FactorLevel::Mail).collect();
        factors.sort_by_key(|factor| Reverse(factor.level()));
        factors.into_iter()
    }

    /// Returns the module of `kind`, or `None` if none is registered.
    pub fn get(&self, kind: &FactorKind) -> Option<&dyn FactorModule> {
        self.iter().find(|factor| factor.kind() == *kind)
    }

    /// Returns a factor kind's UI strings, with generic fallbacks for unregistered kinds.
    pub fn label(&self, kind: &FactorKind) -> FactorLabel {
        match self.get(kind) {
            Some(factor) => factor.label(),
            None => FactorLabel {
                name: t!("factor-unknown-name"),
                requirement: t!("factor-unknown-requirement"),
                ..FactorLabel::default()
            },
        }
    }
}

/// What a form that asks for a code or a passkey shows about earlier attempts: an error banner, the attempts left, or a
/// waiting time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerState {
    /// Banner describing the previous error, backoff or lockout.
    pub note: Option<NoteView>,
    /// How many more wrong codes the user can enter before they have to wait. Set only after a wrong code.
    pub attempts_left: Option<u32>,
    /// Seconds until the next attempt is allowed.
    pub wait_secs: Option<u64>,
}

impl AnswerState {
    /// Works out what the form shows. `refusal` is the error of the previous attempt, and `next` says whether the user
    /// may try again now, later or never.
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
            attempts_left,
            wait_secs,
        }
    }
}

/// Chooses the one error to show when several apply. A locked factor comes first, then a replayed code or a cloned
/// passkey, then a waiting time, and then any other error.
fn effective_refusal(refusal: Option<&Refusal>, next: NextAttempt) -> Option<Refusal> {
    match (refusal, next) {
        (_, NextAttempt::Never) => Some(Refusal::Blocked),
        (Some(refusal @ (Refusal::Replayed { .. } | Refusal::Cloned { .. })), _) => Some(refusal.clone()),
        (_, NextAttempt::At(until)) => Some(Refusal::Throttled { until }),
        // The previous attempt was refused for coming too soon, but the waiting time is now over, so show no error.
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
    fn backoff_is_derived_from_current_throttle_state() {
        let until = now() + Duration::from_secs(30);
        let wrong = Refusal::Wrong { next: NextAttempt::At(until), hint: None };
        assert_eq!(state(Some(&wrong), NextAttempt::At(until)).wait_secs, Some(30));
        assert_eq!(state(None, NextAttempt::At(until)).wait_secs, Some(30));
        let later = state(Some(&Refusal::Throttled { until }), NextAttempt::Left(1));
        assert_eq!((later.note, later.wait_secs), (None, None));
    }

    #[test]
    fn lockout_message_takes_precedence_over_replay_error() {
        let replayed = Refusal::Replayed { fresh_at: None, next: NextAttempt::Never };
        let locked = state(Some(&replayed), NextAttempt::Never);
        assert_eq!(locked.note, Some(describe(&Refusal::Blocked, now(), &DefaultWording)));
    }

    #[test]
    fn remaining_attempts_are_shown_only_after_wrong_code() {
        let wrong = Refusal::Wrong { next: NextAttempt::Left(3), hint: None };
        assert_eq!(state(Some(&wrong), NextAttempt::Left(3)).attempts_left, Some(3));
        let replayed = Refusal::Replayed { fresh_at: None, next: NextAttempt::Left(3) };
        assert_eq!(state(Some(&replayed), NextAttempt::Left(3)).attempts_left, None);
        assert_eq!(state(None, NextAttempt::Left(3)).note, None);
    }
}
