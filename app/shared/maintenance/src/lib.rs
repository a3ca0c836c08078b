//! Opens the store and looks after it: who may use it, its readiness, its settled time, its master keys, and its
//! damaged, lost or derived records.
//!
//! Every function that uses the store fails if the store is unavailable. The `# Errors` sections do not repeat this.
//!
//! This crate may depend on `postern-core` and `postern-identity`.
//!
//! Tests are in `app/tests/integration/backup` and `server/tests/integration/cli`.

#![expect(clippy::disallowed_fields, reason = "handles stored values without decoding them")]

mod classes;
mod clock;
pub mod damage;
mod demo;
mod inspection;
mod loss;
pub mod master_keys;
mod open;
mod organisation;
mod passkey_hosts;
mod rebuild;
mod recorded_settings;
mod rotation;
mod service;
pub mod tables;
mod version;

pub use classes::class_of;
pub use clock::{Timekeeper, load_settled_time};
pub use damage::{DamagedRecord, REPAIR_ADVICE};
pub use demo::stage_demo_marker;
pub use inspection::{Facts, Opener, Purpose, StoreState, is_of_organisation};
pub use loss::explain_loss;
pub use master_keys::{OLD_KEY_GRACE_DAYS, OLD_KEY_GRACE_PERIOD};
pub use open::{StoreIdentity, open_store, restored_key, seal_canary};
pub use passkey_hosts::PasskeyHosts;
pub use rotation::RotationCounts;
pub use service::{Maintenance, NotReady, Recount};
pub use version::{OpenError, STORE_VERSION, Stamp, State, current_stamp, version_key, write_version};
