//! Simulated hardware tokens, whose codes the demo displays. The codes of real, imported tokens are never displayed.

use postern_core::factor::hotp;
use postern_core::model::Secret;
use postern_identity::hardware_tokens::{TokenSeed, TokenState};

/// Marks a hardware token as simulated, when appended to its label. A real token's label is a serial number without
/// spaces, so it never ends in this suffix.
const LABEL_SUFFIX: &str = " (demo)";

/// Creates a simulated HOTP hardware token, for the sample company's list of tokens.
pub fn simulated_token(serial: String, seed: Secret<Vec<u8>>) -> TokenSeed {
    let state = hotp::State::new(hotp::Setting::default(), seed, format!("{serial}{LABEL_SUFFIX}"));
    TokenSeed { serial, state: TokenState::Hotp(state) }
}

/// Returns the next two codes of a simulated token, or `None` for a real token.
pub fn simulated_codes(token: &TokenState) -> Option<[String; 2]> {
    let TokenState::Hotp(state) = token else { return None };
    let code = |ahead| state.key.code(state.counter.saturating_add(ahead)).expose().clone();
    state.account.ends_with(LABEL_SUFFIX).then(|| [code(0), code(1)])
}
