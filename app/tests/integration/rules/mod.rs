//! Security rules of the verification engine, tested through the use cases.

mod at_most_once;
mod clock_ahead;
mod dump;
mod email_code;
mod email_limits;
mod flash;
mod guesses;
mod hotp;
mod lockout;
mod logs;
mod network_windows;
mod oathtool;
mod outage;
mod sessions;
mod startup;
mod throttle;
mod totp_enrolment;
mod totp_hints;
mod totp_replay;
