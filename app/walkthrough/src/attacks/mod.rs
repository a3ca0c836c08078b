//! The attacks that visitors can try on their own factors.
//!
//! Each step carries them out in its own `attacks.rs`. `outcome` names the attacks and their results, `log` runs and
//! stores them, and `card` shows them. `code_card` fills that card for email codes, TOTP and HOTP.

mod card;
mod code_card;
mod log;
mod outcome;

pub use card::{AttackCard, AttackRow};
pub use code_card::CodeAttacks;
pub use log::{AttackLog, remember_answer, require_visitor, run_attack};
pub use outcome::{Attack, AttackOutcome, FAKE_SITE};
