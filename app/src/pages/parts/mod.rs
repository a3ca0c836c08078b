//! Components that have not moved to their feature yet.

mod passkeys;
mod protection;

pub use crate::ui::components::*;
pub use passkeys::{PASSKEYS_SCRIPT, Passkeys};
pub use protection::Protection;
