//! Defines how the entries of the demo's simulated authenticator app are stored.

#![expect(clippy::disallowed_methods, reason = "defines store keys")]

use postern_core::engine::{KIB, RecordKey};
use postern_core::model::{BrowserId, FactorId, UserId};
use serde::{Deserialize, Serialize};

/// An entry in the simulated authenticator app. Refers to a TOTP or HOTP factor that was enrolled in this browser.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct Entry {
    pub user: UserId,
    pub factor: FactorId,
    /// The HOTP counter of the simulated token, which can run ahead of the server's.
    pub counter: u64,
}

/// Returns the store key of a browser's authenticator entries, which are ordered newest first.
pub(super) fn entries(browser: BrowserId) -> RecordKey<Vec<Entry>> {
    // 8 KiB fits the maximum of 50 entries.
    RecordKey::new(browser, "demo-authenticator", 8 * KIB)
}
