//! Hardware tokens whose codes the demo shows.

use postern_core::factor::hotp;
use postern_core::model::Secret;
use postern_identity::hardware_tokens::TokenState;
use postern_walkthrough::devices::token::{simulated_codes, simulated_token};

/// The seed and the codes are those of RFC 4226 Appendix D.
#[test]
fn only_a_simulated_token_shows_its_codes() {
    let seed = || Secret::new(b"12345678901234567890".to_vec());
    let simulated = simulated_token("AF-1001".to_owned(), seed()).state;
    let real = TokenState::Hotp(hotp::State::new(hotp::Setting::default(), seed(), "AF-1001".to_owned()));

    assert_eq!(simulated_codes(&simulated), Some(["755224", "287082"].map(str::to_owned)));
    assert_eq!(simulated_codes(&real), None);
}
