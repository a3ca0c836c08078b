//! From store version 11 (0.6.0) to 12, which introduced the small build.

use anyhow::Result;
use postern_core::port::Key;
use rmpv::Value;

use crate::data::Data;

/// Marks the store as used by the full build, because it may depend on single sign-on and the directory.
pub fn migrate(data: &Data<'_>) -> Result<()> {
    data.put(&Key::new("identity:demo", "organisation-marker"), &Value::Nil, None)
}
