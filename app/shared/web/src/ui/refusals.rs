//! User-facing error messages. Pages and factor kinds can override the defaults by implementing [`Wording`].
#![warn(clippy::wildcard_enum_match_arm)]

use postern_core::factor::email_code;
use postern_core::model::{AddressError, Hint, PasskeyError, Refusal, RequestField, SendLimit, Timestamp};
use postern_core::rules::limits;
use postern_identity::i18n::{CountdownMessage, Message, time};

use crate::ui::components::{NoteText, NoteView};
use crate::ui::site::contact;

/// Error messages that a page or factor kind can override.
pub trait Wording {
    /// Message for an empty required field.
    fn missing(&self) -> Message {
        message!("refusal-missing")
    }

    /// Message for a malformed code.
    fn malformed(&self) -> Message {
        message!("refusal-malformed")
    }

    /// Message for a wrong code. During enrolment, `hint` gives the likely cause.
    fn wrong(&self, _hint: Option<&Hint>) -> Message {
        message!("refusal-wrong")
    }

    /// Message for a replayed code. `fresh_in_secs` is the time until the next code, for time-based factors.
    fn used(&self, _fresh_in_secs: Option<u64>) -> NoteText {
        message!("refusal-used").into()
    }

    /// Message for a backoff of `secs` seconds after too many failed attempts.
    fn throttled(&self, secs: u64) -> NoteText {
        CountdownMessage { title: t!("refusal-throttled"), text: countdown!("refusal-try-in"), secs }.into()
    }

    /// Message for a locked-out factor.
    fn locked(&self) -> Message {
        message!("refusal-locked", contact = contact())
    }

    /// Message for a suspended factor, or for a new one that would replace it.
    fn suspended(&self) -> Message {
        message!("recovery-suspended")
    }

    /// Message for a removed factor or expired enrolment.
    fn gone(&self) -> Message {
        message!("account-factor-gone")
    }

    /// Message for an already enrolled factor.
    fn exists(&self) -> Message {
        message!("refusal-exists")
    }

    /// Message for an invalid or out-of-range value in a field.
    fn bad_setting(&self, _field: RequestField) -> Message {
        message!("refusal-bad-name")
    }

    /// Message for a passkey whose signature counter did not increase.
    fn cloned(&self) -> Message {
        message!("refusal-cloned")
    }

    /// Message for an unrecognised passkey.
    fn unknown_key(&self) -> Message {
        message!("refusal-unknown-key")
    }

    /// Message for a credential that would exceed the limit for its kind.
    fn too_many_credentials(&self) -> Message {
        message!("refusal-too-many-keys")
    }

    /// Message for an email address that belongs to another account.
    fn address_taken(&self) -> Message {
        message!("save-account-exists")
    }

    /// Message for an email address that is reserved, because an account used to have it.
    fn address_reserved(&self) -> Message {
        message!("recovery-address-reserved", contact = contact())
    }

    /// Message for an email address that already belongs to this account.
    fn address_of_account(&self) -> Message {
        message!("refusal-address-of-account")
    }

    /// Message for an email address that is not allowed to sign up.
    fn sign_up_closed(&self) -> Message {
        sign_up_closed(None)
    }

    /// Message for when the user had to type a text to confirm an action, and typed it wrongly.
    fn not_confirmed(&self) -> Message {
        message!("account-codes-not-replaced")
    }
}

/// The [`Wording`] that overrides no message.
pub struct DefaultWording;

impl Wording for DefaultWording {}

/// Builds the error banner for a [`Refusal`].
pub fn describe(refusal: &Refusal, now: Timestamp, wording: &dyn Wording) -> NoteView {
    let secs = |until: &Timestamp| now.secs_until(*until);
    match refusal {
        Refusal::NoSession => NoteView::wait(message!("refusal-session-ended")),
        Refusal::Missing => NoteView::refused(wording.missing()),
        Refusal::NotACode => NoteView::refused(wording.malformed()),
        Refusal::NotAnAddress(error) => NoteView::refused(match error {
            AddressError::Malformed => message!("email-code-not-an-address"),
            AddressError::NonAsciiLocalPart => message!("email-code-not-ascii"),
            AddressError::TooLong => message!("email-code-address-too-long"),
        }),
        Refusal::BadSetting(RequestField::BlankName) => NoteView::refused(Message::title_only(t!("refusal-no-name"))),
        Refusal::BadSetting(RequestField::UsedName) => NoteView::refused(message!("refusal-used-name")),
        Refusal::BadSetting(field) => NoteView::refused(wording.bad_setting(*field)),
        Refusal::Wrong { hint, .. } => NoteView::refused(wording.wrong(hint.as_ref())),
        Refusal::Replayed { fresh_at, .. } => NoteView::refused(wording.used(fresh_at.as_ref().map(secs))),
        Refusal::Throttled { until } => NoteView::wait(wording.throttled(secs(until))),
        Refusal::Blocked => NoteView::refused(wording.locked()),
        Refusal::NotEnrolled => NoteView::wait(wording.gone()),
        Refusal::AlreadyEnrolled => NoteView::refused(wording.exists()),
        Refusal::NoPendingCode => {
            NoteView::refused(message!("email-code-expired", lifetime = time::timeout(email_code::LIFETIME)))
        }
        Refusal::CodeVoid { .. } => {
            NoteView::refused(message!("email-code-invalidated", attempts = email_code::ATTEMPTS.blocked_at))
        }
        Refusal::SendTooSoon { until } => NoteView::wait(resend_cooldown_message(secs(until))),
        Refusal::TooManySends { until, limit } => NoteView::wait(email_rate_limit_message(*limit, secs(until))),
        Refusal::BadRegistration(error) | Refusal::BadAssertion(error) => {
            NoteView::refused(key_error_message(*error, wording))
        }
        Refusal::Cloned { .. } => NoteView::refused(wording.cloned()),
        Refusal::TooManyCredentials => NoteView::refused(wording.too_many_credentials()),
        Refusal::TooManyChallenges { until } => NoteView::wait(CountdownMessage {
            title: t!("refusal-too-many-challenges"),
            text: countdown!("refusal-try-in"),
            secs: secs(until),
        }),
        Refusal::TooManyChanges { until } => {
            NoteView::wait(message!("refusal-too-many-changes", duration = time::duration(secs(until))))
        }
        Refusal::EnrolmentWindowClosed => NoteView::refused(message!("refusal-window-closed", contact = contact())),
        Refusal::InvitationExpired => NoteView::refused(message!("refusal-invitation-expired", contact = contact())),
        Refusal::StepUp { .. } => NoteView::wait(message!("refusal-step-up")),
        Refusal::SecondFactorNeeded => NoteView::refused(message!("account-second-factor-needed")),
        Refusal::ApprovedKeyNeeded => NoteView::refused(message!("recovery-approved-key-needed", contact = contact())),
        Refusal::LastUsableFactor => NoteView::refused(message!("recovery-last-usable-factor")),
        Refusal::Suspended => NoteView::refused(wording.suspended()),
        Refusal::AddressReserved => NoteView::refused(wording.address_reserved()),
        Refusal::AddressNotReserved => NoteView::refused(message!("recovery-address-not-reserved")),
        Refusal::AddressOfAccount => NoteView::refused(wording.address_of_account()),
        Refusal::FixedName => NoteView::refused(message!("account-fixed-name")),
        Refusal::AddressTaken => NoteView::refused(wording.address_taken()),
        Refusal::SignUpClosed => NoteView::refused(wording.sign_up_closed()),
        Refusal::AccountDisabled => NoteView::refused(message!("refusal-account-disabled", contact = contact())),
        Refusal::AccountRequired => NoteView::refused(message!("refusal-account-required")),
        Refusal::AdminOnly => NoteView::refused(message!("refusal-admin-only", contact = contact())),
        Refusal::NoSignIn => {
            NoteView::wait(message!("sign-in-expired", lifetime = time::timeout(limits::PENDING_SIGN_IN_LIFETIME)))
        }
        Refusal::LinkExpired => NoteView::refused(message!("report-expired")),
        Refusal::LinkUsed => NoteView::refused(message!("report-used")),
        Refusal::AddressReplaced { until } => {
            NoteView::wait(message!("sign-in-address-replaced", time = time::day_and_time(*until)))
        }
        Refusal::NotConfirmed => NoteView::refused(wording.not_confirmed()),
        Refusal::TooManySessions { until } => {
            NoteView::wait(message!("refusal-too-many-sessions", duration = time::duration(secs(until))))
        }
    }
}

/// Returns the message for an invalid WebAuthn response.
fn key_error_message(error: PasskeyError, wording: &dyn Wording) -> Message {
    match error {
        PasskeyError::NoCeremony => {
            message!("refusal-key-too-late", lifetime = time::timeout(limits::CEREMONY_LIFETIME))
        }
        PasskeyError::OriginMismatch | PasskeyError::RpIdMismatch | PasskeyError::CrossOrigin => {
            message!("refusal-key-of-other-site")
        }
        PasskeyError::UnknownKey | PasskeyError::UserHandleMismatch | PasskeyError::NoUser => wording.unknown_key(),
        PasskeyError::RemovedKey => message!("sign-in-removed-passkey"),
        PasskeyError::UserNotVerified | PasskeyError::RegisteredUnverified => {
            message!("refusal-key-unverified")
        }
        PasskeyError::NotDiscoverable
        | PasskeyError::Algorithm
        | PasskeyError::RsaParameters
        | PasskeyError::PublicKeyForm => {
            message!("refusal-key-unsupported")
        }
        PasskeyError::BackupWithdrawn => message!("refusal-key-backup-withdrawn"),
        PasskeyError::UserNotPresent => message!("refusal-key-untouched"),
        PasskeyError::Signature => message!("refusal-key-signature"),
        PasskeyError::Malformed
        | PasskeyError::TypeMismatch
        | PasskeyError::CredentialIdMismatch
        | PasskeyError::CredentialIdTooLong
        | PasskeyError::InvalidAttestation
        | PasskeyError::TrailingBytes
        | PasskeyError::ReservedFlags
        | PasskeyError::InvalidCurvePoint
        | PasskeyError::Certificate
        | PasskeyError::AppIdUnused
        | PasskeyError::InvalidBackupFlags => message!("refusal-key-malformed"),
    }
}

fn resend_cooldown_message(secs: u64) -> CountdownMessage {
    CountdownMessage { title: t!("email-code-sent-too-soon"), text: countdown!("email-code-resend-in"), secs }
}

/// Returns a message saying which email rate limit was hit, so the user knows whether to switch address or network.
fn email_rate_limit_message(limit: SendLimit, secs: u64) -> CountdownMessage {
    let (title, text) = match limit {
        SendLimit::Address => {
            (t!("email-code-too-many-to-address"), countdown!("email-code-try-later-or-other-address"))
        }
        SendLimit::Network | SendLimit::Site => {
            (t!("email-code-too-many-from-network"), countdown!("email-code-try-later-or-other-network"))
        }
        SendLimit::AddressAndNetwork => {
            (t!("email-code-too-many-from-network-to-address"), countdown!("email-code-try-later-or-other-address"))
        }
        SendLimit::AddressAndDevice => {
            (t!("email-code-too-many-from-browser"), countdown!("email-code-try-later-or-other-address"))
        }
        SendLimit::Portal => (t!("email-code-too-many-of-portal"), countdown!("email-code-try-later")),
    };
    CountdownMessage { title, text, secs }
}

/// Returns the message that accounts are by invitation only.
pub fn sign_up_closed(contact: Option<&str>) -> Message {
    let text = match contact {
        Some(contact) => t!("sign-in-ask-for-invitation", contact = contact),
        None => t!("sign-in-ask-for-invitation", "no-contact"),
    };
    Message::new(t!("save-account-sign-up-closed"), text)
}
