//! The messages for refusals. All pages show the same message for a refusal, unless the [`Wording`] of a page or of a
//! kind of factor replaces it.
#![warn(clippy::wildcard_enum_match_arm)]

mod de;
mod en;

use super::language::select;
use super::note::{NoteText, NoteView};
use super::{Counting, Message, Pause, account, app_password, email_code, keep, not_me, recovery, sign_in};
use postern_core::model::{AddressError, FactorId, Hint, KeyFlaw, Refusal, Timestamp};

pub struct Words {
    pub try_in: Counting,
    pub missing: Message,
    pub malformed: Message,
    pub wrong: Message,
    pub used: Message,
    pub throttled: &'static str,
    pub locked: Message,
    pub exists: Message,
    pub bad_name: Message,
    pub cloned: Message,
    pub unknown_key: Message,
    pub address_of_account: Message,
    pub session_ended: Message,
    pub too_many_keys: Message,
    pub too_many_challenges: &'static str,
    pub step_up: Message,
    pub too_many_sessions: fn(wait_secs: u64) -> Message,

    /// The flaws of answers of security keys.
    pub key_too_late: Message,
    pub key_of_other_site: Message,
    pub key_unsupported: Message,
    pub key_backup_withdrawn: Message,
    pub key_untouched: Message,
    pub key_unverified: Message,
    pub key_signature: Message,
    pub key_malformed: Message,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}

/// The messages that a page or a kind of factor can replace with its own.
pub trait Wording {
    /// A field is empty, or a script did not fill it in.
    fn missing(&self) -> Message {
        words().missing.clone()
    }

    /// The answer does not have the expected format.
    fn malformed(&self) -> Message {
        words().malformed.clone()
    }

    /// A wrong answer; `hint` says why, while an enrolment is unconfirmed.
    fn wrong(&self, _hint: Option<&Hint>) -> Message {
        words().wrong.clone()
    }

    /// An answer that was accepted before. `fresh_in_secs` is the number of seconds until the next code, or `None` if
    /// the user creates it.
    fn used(&self, _fresh_in_secs: Option<u64>) -> NoteText {
        words().used.clone().into()
    }

    /// Too many wrong answers. The next attempt is allowed in `secs` seconds.
    fn throttled(&self, secs: u64) -> NoteText {
        Pause { title: words().throttled, text: words().try_in, secs }.into()
    }

    /// So many wrong answers that the factor is locked.
    fn locked(&self) -> Message {
        words().locked.clone()
    }

    /// The factor was removed, or its enrolment expired.
    fn gone(&self) -> Message {
        account::words().factor_gone.clone()
    }

    /// The factor already exists.
    fn exists(&self) -> Message {
        words().exists.clone()
    }

    /// A field contains a value outside its range. `member` is the name of the field in the API.
    fn bad_setting(&self, _member: &str) -> Message {
        bad_name()
    }

    /// A security key whose signature count did not rise.
    fn cloned(&self, _factor: FactorId) -> Message {
        words().cloned.clone()
    }

    /// A security key that is not one of the requested ones.
    fn unknown_key(&self) -> Message {
        words().unknown_key.clone()
    }

    /// Another account has the address.
    fn address_taken(&self) -> Message {
        keep::words().exists.clone()
    }

    /// The address is that of the account already.
    fn address_of_account(&self) -> Message {
        words().address_of_account.clone()
    }

    /// Sign-up is closed for the address.
    fn sign_up_closed(&self) -> Message {
        (keep::words().sign_up_closed)(None)
    }

    /// The text that was entered for confirmation is wrong.
    fn not_confirmed(&self) -> Message {
        account::words().codes_not_replaced.clone()
    }
}

/// The default wording.
pub struct General;

impl Wording for General {}

/// Returns the message for a name that is too long or contains characters that names may not have.
pub fn bad_name() -> Message {
    words().bad_name.clone()
}

/// Returns the note for a refusal at `now`.
pub fn describe(refusal: &Refusal, now: Timestamp, wording: &dyn Wording) -> NoteView {
    let words = words();
    let secs = |until: &Timestamp| now.secs_until(*until);
    match refusal {
        Refusal::NoSession => NoteView::wait(words.session_ended.clone()),
        Refusal::Missing => NoteView::refused(wording.missing()),
        Refusal::NotACode | Refusal::NotARecoveryCode => NoteView::refused(wording.malformed()),
        Refusal::NotAnAddress(why) => NoteView::refused(match why {
            AddressError::Malformed => email_code::not_an_address(),
            AddressError::NonAsciiLocalPart => email_code::not_ascii(),
            AddressError::TooLong => email_code::address_too_long(),
        }),
        Refusal::BadSetting(member) => NoteView::refused(wording.bad_setting(member)),
        Refusal::Wrong { hint, .. } => NoteView::refused(wording.wrong(hint.as_ref())),
        Refusal::Replayed { fresh_at, .. } => NoteView::refused(wording.used(fresh_at.as_ref().map(secs))),
        Refusal::Throttled { until } => NoteView::wait(wording.throttled(secs(until))),
        Refusal::Blocked => NoteView::refused(wording.locked()),
        Refusal::NotEnrolled => NoteView::wait(wording.gone()),
        Refusal::AlreadyEnrolled => NoteView::refused(wording.exists()),
        Refusal::NoCodeAsked => NoteView::refused(email_code::expired()),
        Refusal::CodeVoid { .. } => NoteView::refused(email_code::void()),
        Refusal::SendTooSoon { until } => NoteView::wait(email_code::sent_too_soon(secs(until))),
        Refusal::TooManySends { until, limit } => NoteView::wait(email_code::too_many_sends(*limit, secs(until))),
        Refusal::BadRegistration(flaw) | Refusal::BadAssertion(flaw) => NoteView::refused(flawed(*flaw, wording)),
        Refusal::Cloned { factor } => NoteView::refused(wording.cloned(*factor)),
        Refusal::TooManyKeys => NoteView::refused(words.too_many_keys.clone()),
        Refusal::TooManyAppPasswords => NoteView::refused(app_password::words().too_many.clone()),
        Refusal::TooManyChallenges { until } => {
            NoteView::wait(Pause { title: words.too_many_challenges, text: words.try_in, secs: secs(until) })
        }
        Refusal::TooManyRenewals { until } => NoteView::wait((account::words().too_many_renewals)(secs(until))),
        Refusal::StepUp { .. } => NoteView::wait(words.step_up.clone()),
        Refusal::SecondFactorNeeded => NoteView::refused(account::words().second_factor_needed.clone()),
        Refusal::ApprovedKeyNeeded => NoteView::refused(recovery::words().approved_key_needed.clone()),
        Refusal::LastUsableFactor => NoteView::refused(recovery::words().last_usable_factor.clone()),
        Refusal::Suspended => NoteView::refused(recovery::words().suspended.clone()),
        Refusal::AddressReserved => NoteView::refused(recovery::words().address_reserved.clone()),
        Refusal::AddressNotReserved => NoteView::refused(recovery::words().address_not_reserved.clone()),
        Refusal::AddressOfAccount => NoteView::refused(wording.address_of_account()),
        Refusal::FixedName => NoteView::refused(account::words().fixed_name.clone()),
        Refusal::AddressTaken => NoteView::refused(wording.address_taken()),
        Refusal::SignUpClosed => NoteView::refused(wording.sign_up_closed()),
        Refusal::NoSignIn => NoteView::wait(sign_in::words().expired.clone()),
        Refusal::TicketOver => NoteView::refused(not_me::words().expired.message()),
        Refusal::TicketUsed => NoteView::refused(not_me::words().used.message()),
        Refusal::AddressReplaced { until } => NoteView::wait((sign_in::words().address_replaced)(*until)),
        Refusal::NotPassedLately => NoteView::wait(keep::words().factor_stale.clone()),
        Refusal::NotConfirmed => NoteView::refused(wording.not_confirmed()),
        Refusal::TooManySessions { until } => NoteView::wait((words.too_many_sessions)(secs(until))),
    }
}

/// Returns the message for an invalid answer of a security key.
fn flawed(flaw: KeyFlaw, wording: &dyn Wording) -> Message {
    let words = words();
    match flaw {
        KeyFlaw::NoCeremony => words.key_too_late.clone(),
        KeyFlaw::OtherOrigin | KeyFlaw::OtherSite | KeyFlaw::Framed => words.key_of_other_site.clone(),
        KeyFlaw::UnknownKey | KeyFlaw::OtherUser | KeyFlaw::NoUser => wording.unknown_key(),
        KeyFlaw::Unverified => words.key_unverified.clone(),
        KeyFlaw::Algorithm | KeyFlaw::PublicKeyForm => words.key_unsupported.clone(),
        KeyFlaw::BackupWithdrawn => words.key_backup_withdrawn.clone(),
        KeyFlaw::Untouched => words.key_untouched.clone(),
        KeyFlaw::Signature => words.key_signature.clone(),
        KeyFlaw::Malformed
        | KeyFlaw::OtherType
        | KeyFlaw::OtherId
        | KeyFlaw::LongId
        | KeyFlaw::Statement
        | KeyFlaw::Trailing
        | KeyFlaw::ReservedFlags
        | KeyFlaw::Point
        | KeyFlaw::Certificate
        | KeyFlaw::AppIdUnused
        | KeyFlaw::Backup => words.key_malformed.clone(),
    }
}
