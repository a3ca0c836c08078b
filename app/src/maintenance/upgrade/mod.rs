//! Converts the stores and backups of version 0.1.0.
//!
//! | file | contents |
//! |---|---|
//! | `tables` | the old keys, and what becomes of each |
//! | `convert` | the function from old values to new ones, which an upgrade and a restore share |
//! | `accounts`, `applications`, `audit` | its parts, each with the old formats that it reads |
//! | `output`, `value` | encrypting values again, and renaming their fields |
//! | `in_place`, `jobs` | applying it to a store, in steps that survive a crash |
//! | `exclusions` | the accounts that lose access by a new rule |
//!
//! To change a layout, extend `tables` and the conversion. The layouts between two releases are not converted.

mod accounts;
mod applications;
mod audit;
mod convert;
mod exclusions;
mod in_place;
mod jobs;
mod output;
mod tables;
mod value;

pub use audit::import_old_events;
pub use convert::{Conversion, Converter, UpgradeError};
pub use exclusions::{ExcludedAccount, excluded_accounts};
pub use in_place::{Upgrade, UpgradeStage};
