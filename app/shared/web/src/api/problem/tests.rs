//! Tests for converting errors to problem documents.

use postern_core::model::{FactorKind, NextAttempt, SendLimit};

use super::*;

#[test]
fn logged_error_code_matches_problem_type() {
    let until = Timestamp::from_secs(20);

    for refusal in [
        Refusal::NoSession,
        Refusal::Missing,
        Refusal::NotACode,
        Refusal::BadSetting(RequestField::Digits),
        Refusal::Wrong { next: NextAttempt::Never, hint: None },
        Refusal::Replayed { fresh_at: None, next: NextAttempt::Never },
        Refusal::Throttled { until },
        Refusal::Blocked,
        Refusal::NotEnrolled,
        Refusal::AlreadyEnrolled,
        Refusal::NoPendingCode,
        Refusal::CodeVoid { resend_at: until },
        Refusal::SendTooSoon { until },
        Refusal::TooManySends { until, limit: SendLimit::Portal },
        Refusal::BadRegistration(PasskeyError::Malformed),
        Refusal::BadAssertion(PasskeyError::Malformed),
        Refusal::TooManyCredentials,
        Refusal::TooManyChallenges { until },
        Refusal::TooManyChanges { until },
        Refusal::InvitationExpired,
        Refusal::EnrolmentWindowClosed,
        Refusal::StepUp { with: vec![FactorKind::new("totp")] },
        Refusal::SecondFactorNeeded,
        Refusal::ApprovedKeyNeeded,
        Refusal::Suspended,
        Refusal::LastUsableFactor,
        Refusal::AddressReserved,
        Refusal::AddressNotReserved,
        Refusal::AddressOfAccount,
        Refusal::AddressTaken,
        Refusal::FixedName,
        Refusal::LinkUsed,
        Refusal::AddressReplaced { until },
        Refusal::SignUpClosed,
        Refusal::NoSignIn,
        Refusal::LinkExpired,
        Refusal::NotConfirmed,
        Refusal::TooManySessions { until },
    ] {
        let code = refusal.code();
        let problem = refusal.to_problem();
        assert_eq!(code, problem.kind.code);
    }
}

#[test]
fn locked_factor_returns_403_with_unlock_hint_and_no_retry_after() {
    let problem = Refusal::Blocked.to_problem();

    assert!(problem.retry_at.is_none());
    assert_eq!((problem.status, problem.retry_after), (StatusCode::FORBIDDEN, None));
    assert!(
        problem.detail.contains("recovery code") && problem.detail.contains("another factor"),
        "{}",
        problem.detail
    );
}

#[test]
fn error_message_is_formatted_as_sentence() {
    assert_eq!(Problem::from_error(kind::NO_SESSION, &"this session is over").detail, "This session is over.");
}
