//! The settings of one API key.

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// Settings for one API key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ApiKeyOptions {
    /// Whether every rejected code returns HTTP 401, for compatibility with legacy clients.
    pub refuses_with_401: bool,
    /// Lifetime of an unconfirmed enrolment in hours: 24 to 168.
    pub enrolment_hours: u16,
}

impl Default for ApiKeyOptions {
    fn default() -> Self {
        Self { refuses_with_401: false, enrolment_hours: 24 }
    }
}

impl ApiKeyOptions {
    /// Returns the lifetime of an unconfirmed enrolment.
    pub const fn enrolment_lifetime(self) -> Duration {
        Duration::from_hours(self.enrolment_hours as u64)
    }
}
