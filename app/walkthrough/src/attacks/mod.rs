//! The attacks that visitors can try on their own factors.
//!
//! Each step has the forms that carry them out. `outcome` names the attacks and their results, `log` runs and stores
//! them, and `card` shows them. `codes` has the words that email codes, TOTP and HOTP share.

mod card;
mod codes;
mod log;
mod outcome;

pub use card::{AttackCard, AttackRow};
pub use codes::CodeAttacks;
pub use log::{AttackLog, remember_answer, require_visitor, run_attack};
pub use outcome::{Attack, AttackOutcome, FAKE_SITE};
