//! Security rules of the verification engine, tested through the use cases.

mod at_most_once;
mod lockout;
mod clock_ahead;
mod dump;
mod email_code;
mod totp_replay;
mod guesses;
mod hotp;
mod logs;
mod email_limits;
mod network_windows;
mod flash;
mod oathtool;
mod startup;
mod outage;
mod throttle;
mod totp_enrolment;
mod totp_hints;
mod visits;
