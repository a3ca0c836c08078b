//! From store version 14 (0.8.0) to 15.

mod unused;

use anyhow::Result;
use postern_core::port::Key;
use rmpv::Value;

use crate::data::Data;

pub fn migrate(data: &Data<'_>) -> Result<()> {
    unused::migrate(data)?;
    // `require_second_factor` stays off by default, so that nobody is locked out.
    data.put(&Key::new("identity:accounts", "second-factor-default"), &Value::Boolean(false), None)
}
