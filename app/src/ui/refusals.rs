//! The messages for refusals. All pages show the same message for a refusal, unless the [`Wording`] of a page or of a
//! kind of factor replaces it.
#![warn(clippy::wildcard_enum_match_arm)]

use super::components::{NoteText, NoteView};
use crate::i18n::{CountdownMessage, Message, time};
use postern_core::model::{AddressError, FactorId, Hint, KeyResponseError, Refusal, SendLimit, Timestamp};

/// The messages that a page or a kind of factor can replace with its own.
pub trait Wording {
    /// A field is empty, or a script did not fill it in.
    fn missing(&self) -> Message {
        message!("refusal-missing")
    }

    /// The answer does not have the expected format.
    fn malformed(&self) -> Message {
        message!("refusal-malformed")
    }

    /// A wrong answer; `hint` says why, while an enrolment is unconfirmed.
    fn wrong(&self, _hint: Option<&Hint>) -> Message {
        message!("refusal-wrong")
    }

    /// An answer that was accepted before. `fresh_in_secs` is the number of seconds until the next code, or `None` if
    /// the user creates it.
    fn used(&self, _fresh_in_secs: Option<u64>) -> NoteText {
        message!("refusal-used").into()
    }

    /// Too many wrong answers. The next attempt is allowed in `secs` seconds.
    fn throttled(&self, secs: u64) -> NoteText {
        CountdownMessage { title: t!("refusal-throttled"), text: countdown!("refusal-try-in"), secs }.into()
    }

    /// So many wrong answers that the factor is locked.
    fn locked(&self) -> Message {
        message!("refusal-locked")
    }

    /// The factor was removed, or its enrolment expired.
    fn gone(&self) -> Message {
        message!("account-factor-gone")
    }

    /// The factor already exists.
    fn exists(&self) -> Message {
        message!("refusal-exists")
    }

    /// A field contains a value outside its range. `member` is the name of the field in the API.
    fn bad_setting(&self, _member: &str) -> Message {
        message!("refusal-bad-name")
    }

    /// A security key whose signature count did not rise.
    fn cloned(&self, _factor: FactorId) -> Message {
        message!("refusal-cloned")
    }

    /// A security key that is not one of the requested ones.
    fn unknown_key(&self) -> Message {
        message!("refusal-unknown-key")
    }

    /// Another account has the address.
    fn address_taken(&self) -> Message {
        message!("save-account-exists")
    }

    /// The address is that of the account already.
    fn address_of_account(&self) -> Message {
        message!("refusal-address-of-account")
    }

    /// Sign-up is closed for the address.
    fn sign_up_closed(&self) -> Message {
        sign_up_closed(None)
    }

    /// The text that was entered for confirmation is wrong.
    fn not_confirmed(&self) -> Message {
        message!("account-codes-not-replaced")
    }
}

/// The default wording.
pub struct DefaultWording;

impl Wording for DefaultWording {}

/// Returns the note for a refusal at `now`.
pub fn describe(refusal: &Refusal, now: Timestamp, wording: &dyn Wording) -> NoteView {
    let secs = |until: &Timestamp| now.secs_until(*until);
    match refusal {
        Refusal::NoSession => NoteView::wait(message!("refusal-session-ended")),
        Refusal::Missing => NoteView::refused(wording.missing()),
        Refusal::NotACode | Refusal::NotARecoveryCode => NoteView::refused(wording.malformed()),
        Refusal::NotAnAddress(error) => NoteView::refused(match error {
            AddressError::Malformed => message!("email-code-not-an-address"),
            AddressError::NonAsciiLocalPart => message!("email-code-not-ascii"),
            AddressError::TooLong => message!("email-code-address-too-long"),
        }),
        Refusal::BadSetting(member) => NoteView::refused(wording.bad_setting(member)),
        Refusal::Wrong { hint, .. } => NoteView::refused(wording.wrong(hint.as_ref())),
        Refusal::Replayed { fresh_at, .. } => NoteView::refused(wording.used(fresh_at.as_ref().map(secs))),
        Refusal::Throttled { until } => NoteView::wait(wording.throttled(secs(until))),
        Refusal::Blocked => NoteView::refused(wording.locked()),
        Refusal::NotEnrolled => NoteView::wait(wording.gone()),
        Refusal::AlreadyEnrolled => NoteView::refused(wording.exists()),
        Refusal::NoPendingCode => NoteView::refused(message!("email-code-expired")),
        Refusal::CodeVoid { .. } => NoteView::refused(message!("email-code-invalidated")),
        Refusal::SendTooSoon { until } => NoteView::wait(sent_too_soon(secs(until))),
        Refusal::TooManySends { until, limit } => NoteView::wait(too_many_sends(*limit, secs(until))),
        Refusal::BadRegistration(error) | Refusal::BadAssertion(error) => {
            NoteView::refused(key_error_message(*error, wording))
        }
        Refusal::Cloned { factor } => NoteView::refused(wording.cloned(*factor)),
        Refusal::TooManyKeys => NoteView::refused(message!("refusal-too-many-keys")),
        Refusal::TooManyAppPasswords => NoteView::refused(message!("app-password-too-many")),
        Refusal::TooManyChallenges { until } => NoteView::wait(CountdownMessage {
            title: t!("refusal-too-many-challenges"),
            text: countdown!("refusal-try-in"),
            secs: secs(until),
        }),
        Refusal::TooManyRenewals { until } => NoteView::wait(Message::new(
            t!("account-too-many-renewals"),
            t!("account-too-many-renewals", "text", duration = time::duration(secs(until))),
        )),
        Refusal::StepUp { .. } => NoteView::wait(message!("refusal-step-up")),
        Refusal::SecondFactorNeeded => NoteView::refused(message!("account-second-factor-needed")),
        Refusal::ApprovedKeyNeeded => NoteView::refused(message!("recovery-approved-key-needed")),
        Refusal::LastUsableFactor => NoteView::refused(message!("recovery-last-usable-factor")),
        Refusal::Suspended => NoteView::refused(message!("recovery-suspended")),
        Refusal::AddressReserved => NoteView::refused(message!("recovery-address-reserved")),
        Refusal::AddressNotReserved => NoteView::refused(message!("recovery-address-not-reserved")),
        Refusal::AddressOfAccount => NoteView::refused(wording.address_of_account()),
        Refusal::FixedName => NoteView::refused(message!("account-fixed-name")),
        Refusal::AddressTaken => NoteView::refused(wording.address_taken()),
        Refusal::SignUpClosed => NoteView::refused(wording.sign_up_closed()),
        Refusal::NoSignIn => NoteView::wait(message!("sign-in-expired")),
        Refusal::LinkExpired => NoteView::refused(message!("report-expired")),
        Refusal::LinkUsed => NoteView::refused(message!("report-used")),
        Refusal::AddressReplaced { until } => NoteView::wait(Message::new(
            t!("sign-in-address-replaced"),
            t!("sign-in-address-replaced", "text", time = time::day_and_time(*until)),
        )),
        Refusal::NotRecentlyVerified => NoteView::wait(message!("save-account-factor-stale")),
        Refusal::NotConfirmed => NoteView::refused(wording.not_confirmed()),
        Refusal::TooManySessions { until } => NoteView::wait(Message::new(
            t!("refusal-too-many-sessions"),
            t!("refusal-too-many-sessions", "text", duration = time::duration(secs(until))),
        )),
    }
}

/// Returns the message for an invalid answer of a security key.
fn key_error_message(error: KeyResponseError, wording: &dyn Wording) -> Message {
    match error {
        KeyResponseError::NoCeremony => message!("refusal-key-too-late"),
        KeyResponseError::OriginMismatch | KeyResponseError::RpIdMismatch | KeyResponseError::CrossOrigin => {
            message!("refusal-key-of-other-site")
        }
        KeyResponseError::UnknownKey | KeyResponseError::UserHandleMismatch | KeyResponseError::NoUser => {
            wording.unknown_key()
        }
        KeyResponseError::UserNotVerified => message!("refusal-key-unverified"),
        KeyResponseError::Algorithm | KeyResponseError::PublicKeyForm => message!("refusal-key-unsupported"),
        KeyResponseError::BackupWithdrawn => message!("refusal-key-backup-withdrawn"),
        KeyResponseError::UserNotPresent => message!("refusal-key-untouched"),
        KeyResponseError::Signature => message!("refusal-key-signature"),
        KeyResponseError::Malformed
        | KeyResponseError::TypeMismatch
        | KeyResponseError::CredentialIdMismatch
        | KeyResponseError::CredentialIdTooLong
        | KeyResponseError::InvalidAttestation
        | KeyResponseError::TrailingBytes
        | KeyResponseError::ReservedFlags
        | KeyResponseError::InvalidCurvePoint
        | KeyResponseError::Certificate
        | KeyResponseError::AppIdUnused
        | KeyResponseError::InvalidBackupFlags => message!("refusal-key-malformed"),
    }
}

fn sent_too_soon(secs: u64) -> CountdownMessage {
    CountdownMessage { title: t!("email-code-sent-too-soon"), text: countdown!("email-code-resend-in"), secs }
}

/// Returns the message for a limit on emails. It names the limit, because another address or another network can help.
fn too_many_sends(limit: SendLimit, secs: u64) -> CountdownMessage {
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
