//! The rules for one-time codes: email, TOTP and HOTP.

mod at_most_once;
mod clock_ahead;
mod email_code;
mod email_limits;
mod guesses;
mod hotp;
mod interoperability;
mod lockout;
mod throttle;
mod totp_enrolment;
mod totp_hints;
mod totp_replay;
