//! Everything that Postern knows about the data of its earlier releases. Only the start, `upgrade` and `restore` call
//! this crate.
//!
//! | Module | Job |
//! |---|---|
//! | `versions` | The steps from each store version to the next. They work on bytes and untyped values (`data`, `value`), so they do not change when live types do. |
//! | `layouts` | The first tables of the embedded store, and the first names of Redis keys. |
//! | `files` | The earlier formats of backups and journals. |
//! | `upgrade`, `redo_log` | Running the steps on a store, so that a crash at any moment loses nothing. |
//!
//! Tests are beside the code, and in `server/tests/integration/release_fixtures`.

mod data;
pub mod files;
mod layouts;
mod redo_log;
mod upgrade;
mod value;
mod versions;

pub use data::Context;
pub use layouts::{FirstFile, is_outdated, readable};
pub use upgrade::{NotUpgraded, REBUILD_AFTER_UPGRADE, Upgrade};
pub use versions::{is_known_version, migrate};
