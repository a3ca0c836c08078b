//! Components that have not moved to their feature yet.

pub use crate::factors::webauthn::{PASSKEYS_SCRIPT, Passkeys};
pub use crate::ui::components::*;
