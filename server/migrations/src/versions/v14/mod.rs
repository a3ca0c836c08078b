//! From store version 14 (0.8.0) to 15.

use anyhow::Result;
use postern_core::port::Key;
use rmpv::Value;

use crate::data::Data;

/// Records that `require_second_factor` is off by default, as it was, so that nobody is locked out.
pub fn migrate(data: &Data<'_>) -> Result<()> {
    data.put(&Key::new("identity:accounts", "second-factor-default"), &Value::Boolean(false), None)
}
