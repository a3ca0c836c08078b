//! Opening, checking, backing up and restoring the store, and master key rotation.
//!
//! Every function that uses the store or the scratch database fails if that database fails. The `# Errors` sections do
//! not repeat this.
//!
//! This crate may depend on `postern-core` and `postern-identity`.
//!
//! Tests are in `app/tests/integration/backup` and `server/tests/integration/cli`.

#![expect(clippy::disallowed_fields, reason = "handles stored values without decoding them")]

mod alert;
mod backup;
mod changes;
mod clock;
mod damage;
mod demo;
mod history;
mod inspection;
mod loss;
mod lost_pages;
mod master_keys;
mod offline_backup;
mod open;
mod organisation;
mod passkey_hosts;
mod queued_jobs;
mod rebuild;
mod recorded_settings;
mod restore;
mod rotation;
mod scratch;
mod service;
mod tables;
mod version;

pub use backup::{BackupSealer, is_unique_key, undo_move};
pub use changes::{Comparison, LostChanges, is_change};
pub use clock::Timekeeper;
pub use damage::{DamagedRecord, REPAIR_ADVICE};
pub use demo::stage_demo_marker;
pub use history::{Divergence, History, MAX_COMMIT_DISTANCE, Point};
pub use inspection::{Facts, Opener, Purpose, StoreState, is_of_organisation};
pub use loss::accept_loss;
pub use lost_pages::LostPages;
pub use master_keys::{OLD_KEY_GRACE_DAYS, OLD_KEY_GRACE_PERIOD};
pub use offline_backup::{OfflineBackup, load_settled_time};
pub use open::{StoreIdentity, open_store, seal_canary};
pub use passkey_hosts::PasskeyHosts;
pub use postern_identity::email::BackupStep;
pub use restore::{RestorePlan, RestoreReport, Restorer, Snapshot, VaultPages};
pub use rotation::RotationCounts;
pub use scratch::{Scratch, ValueKind, Values};
pub use service::{EMPTIED_ADVICE, Maintenance, NotReady};
pub use version::{OpenError, STORE_VERSION, Stamp, State, current_stamp, version_key};
