//! From store version 12 (0.7.0) to 13.

mod quorum;

use anyhow::Result;

use crate::data::Data;

pub fn migrate(data: &Data<'_>) -> Result<()> {
    quorum::keep_drills_and_new_shares(data)
}
