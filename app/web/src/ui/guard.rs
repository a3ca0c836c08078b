//! Who may use a page or a form.

use postern_core::rules::{Availability, Features};

use super::path::Page;

/// What a request needs before its page loader or form runs. A session may be a visitor's, so use cases check the
/// account, its level and its permissions themselves.
#[derive(Clone, Copy)]
#[must_use]
pub struct Guard {
    pub(super) policy: SessionPolicy,
    pub(super) requires_enrolment: bool,
    pub(super) restriction: Option<Restriction>,
}

/// How a route gets its session. The constants of [`Guard`] describe the variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SessionPolicy {
    Start,
    StartOrTransient,
    StartWithoutCookie,
    Required,
    Optional,
    Anonymous,
}

impl SessionPolicy {
    pub const fn starts_session(self) -> bool {
        matches!(self, Self::Start | Self::StartOrTransient | Self::StartWithoutCookie)
    }
}

/// Makes a route need an account, unless its feature is available to everyone.
#[derive(Clone, Copy)]
pub(super) struct Restriction {
    feature: fn(Features) -> Availability,
    pub after_sign_in: Page,
    requires_enrolment: bool,
}

impl Guard {
    /// Requests without a live session get 401. This is the usual guard of a form.
    pub const SESSION: Self = Self::new(SessionPolicy::Required);

    /// Starts a session if the browser has none, or if its session has ended.
    ///
    /// Such a form works however long its page was open, because it also accepts an expired submission token. It must
    /// need nothing from the session and be harmless if repeated.
    pub const START: Self = Self::new(SessionPolicy::Start);

    /// Like [`START`](Self::START), but a network over its limit gets a session for this request only, because no
    /// neighbour may stop a revocation or a passkey. Nothing may be stored for that session.
    pub const START_OR_TRANSIENT: Self = Self::new(SessionPolicy::StartOrTransient);

    /// Starts a session only for a browser without a session cookie. One whose session has ended gets 401. This is the
    /// usual guard of a page for people who are signed in.
    pub const START_WITHOUT_COOKIE: Self = Self::new(SessionPolicy::StartWithoutCookie);

    /// The handler loads or starts the session itself.
    pub const OPTIONAL_SESSION: Self = Self::new(SessionPolicy::Optional);

    /// No session. Form submissions are deduplicated per network.
    pub const ANONYMOUS: Self = Self::new(SessionPolicy::Anonymous);

    /// The usual guard of a form that [sets up a factor](Self::for_factor_setup).
    pub const FACTOR_FORM: Self = Self::SESSION.for_factor_setup();

    const fn new(policy: SessionPolicy) -> Self {
        Self { policy, requires_enrolment: false, restriction: None }
    }

    /// Sends an account that still has to enrol a required factor to do that.
    pub const fn require_enrolment(self) -> Self {
        Self { requires_enrolment: true, ..self }
    }

    /// Unless `feature` is available to everyone, admits only accounts that have enrolled their required factors.
    /// Visitors are sent to sign in, and then to `after_sign_in`.
    pub const fn restrict(self, feature: fn(Features) -> Availability, after_sign_in: Page) -> Self {
        Self { restriction: Some(Restriction { feature, after_sign_in, requires_enrolment: true }), ..self }
    }

    /// Guards a route that sets up a factor: it admits every account, and visitors if they can use the walkthrough.
    pub const fn for_factor_setup(self) -> Self {
        let restriction = Restriction {
            feature: |features| features.walkthrough,
            after_sign_in: Page::ACCOUNT,
            requires_enrolment: false,
        };
        Self { restriction: Some(restriction), ..self }
    }

    /// Drops a restriction that does not apply. One that does needs a session, which it gets by `policy`.
    pub(super) fn resolve(&mut self, features: Features, policy: SessionPolicy) {
        self.restriction = self.restriction.filter(|it| (it.feature)(features) != Availability::Everyone);
        if let Some(restriction) = self.restriction {
            self.policy = policy;
            self.requires_enrolment |= restriction.requires_enrolment;
        }
    }
}
