//! A queued job, as the steps and the redo log hold it.

use postern_core::model::Timestamp;
use postern_core::port::Lane;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub struct Job {
    #[serde(with = "lane_number")]
    pub lane: Lane,
    /// The encrypted payload.
    #[serde(with = "serde_bytes")]
    pub value: Vec<u8>,
    pub expires_at: Timestamp,
    /// `None` for at once.
    #[serde(default)]
    pub due: Option<Timestamp>,
}

pub mod lane_number {
    use postern_core::port::Lane;
    use serde::de::Error as _;
    use serde::{Deserialize as _, Deserializer, Serializer};
    use strum::IntoEnumIterator as _;

    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    pub fn serialize<S: Serializer>(lane: &Lane, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_u8(*lane as u8)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Lane, D::Error> {
        Lane::iter().nth(usize::deserialize(deserializer)?).ok_or_else(|| D::Error::custom("an unknown lane"))
    }
}
