//! `/quorum`: splitting a secret, requesting codes, approving.

mod ask;
mod deal;
mod drill;
mod note;
mod over;
mod redeal;
mod session;
mod shares;

pub use ask::{AskView, ask};
pub use deal::{Checked, DealView, InBrowser, deal};
pub use drill::{DrillView, drill, no_new_drill};
pub use note::{Field, QuorumNote};
pub use over::{Over, over};
pub use redeal::{RedealView, redeal};
pub use session::{CodeView, Role, SessionView, session};
pub use shares::{ShareView, SharesView, cards, file_name, shares};

/// The scripts of `public/` that the pages load.
pub const DEAL_SCRIPTS: &[&str] = &["countdown.js", "quorum.js", "quorum/deal.js"];
pub const SHARES_SCRIPTS: &[&str] = &["copy.js", "save.js"];
pub const DRILL_SCRIPTS: &[&str] = &["copy.js", "countdown.js", "local-time.js", "quorum/drill.js"];
pub const ASK_SCRIPTS: &[&str] = &["countdown.js", "quorum.js"];
pub const SESSION_SCRIPTS: &[&str] = &["countdown.js", "copy.js", "local-time.js", "quorum.js"];
