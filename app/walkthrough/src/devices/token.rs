//! Hardware tokens that exist only in a demo, which therefore shows their codes. It never shows those of a real token.

use postern_core::factor::hotp;
use postern_core::model::Secret;
use postern_identity::hardware_tokens::{TokenSeed, TokenState};

/// Ends the label of a simulated token. The label of an imported one is its serial number, which has no spaces.
const LABEL_SUFFIX: &str = " (demo)";

/// Returns a simulated HOTP token for the inventory.
pub fn simulated_token(serial: String, seed: Secret<Vec<u8>>) -> TokenSeed {
    let state = hotp::State::new(hotp::Setting::default(), seed, format!("{serial}{LABEL_SUFFIX}"));
    TokenSeed { serial, state: TokenState::Hotp(state) }
}

/// Returns the next two codes of a token, if it is a simulated one.
pub fn simulated_codes(token: &TokenState) -> Option<[String; 2]> {
    let TokenState::Hotp(state) = token else { return None };
    let code = |ahead| state.key.code(state.counter.saturating_add(ahead)).expose().clone();
    state.account.ends_with(LABEL_SUFFIX).then(|| [code(0), code(1)])
}
