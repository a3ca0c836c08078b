//! Simulated attacks that visitors can run against the methods they have verified. The real verifiers decide each
//! result, but an attack never counts towards a lockout or authenticates the session. Each attack runs once, and its
//! result is stored.
//!
//! | module | contents |
//! |---|---|
//! | `outcome`, `log` | the attacks and their results, and where a session keeps them |
//! | `target` | runs the attacks against one verified method |
//! | `replay`, `phishing` | the two attacks |
//! | `codes` | calls the TOTP and HOTP verifiers |
//! | `cards` | the attacks on the page of a step, and their form |

mod cards;
mod codes;
mod log;
mod outcome;
mod phishing;
mod replay;
mod target;

pub use cards::{attack_cards, routes};
pub use codes::verify_oath;
pub use log::{Answer, AttackLog, remember_answer};
pub use outcome::{Attack, AttackOutcome, FAKE_SITE};
pub use phishing::StandIn;
pub use target::{AttackServices, AttackState, Target};
