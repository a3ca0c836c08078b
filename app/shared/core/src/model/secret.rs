//! A wrapper for secret values: wiped when dropped, never printed.

use std::fmt;

use serde::{Deserialize, Serialize};
use zeroize::Zeroize;

/// A secret value. Its memory is wiped when it is dropped, and `Debug` prints `[secret]`. The only access is
/// [`expose`](Self::expose), so that a search finds every use.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Secret<T: Zeroize>(T);

impl<T: Zeroize> Secret<T> {
    /// Wraps a value.
    pub const fn new(inner: T) -> Self {
        Self(inner)
    }

    /// Returns the value.
    pub const fn expose(&self) -> &T {
        &self.0
    }
}

impl<T: Zeroize> Drop for Secret<T> {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}

impl<T: Zeroize> From<T> for Secret<T> {
    fn from(inner: T) -> Self {
        Self(inner)
    }
}

impl<T: Zeroize> fmt::Debug for Secret<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[secret]")
    }
}

/// Serialises secret bytes as one byte string instead of a list of numbers: `#[serde(with = "secret::bytes")]`.
pub mod bytes {
    use serde::{Deserializer, Serializer};

    use super::Secret;

    /// Writes a byte string.
    ///
    /// # Errors
    /// Passes on errors of the serializer.
    pub fn serialize<S: Serializer>(bytes: &Secret<Vec<u8>>, serializer: S) -> Result<S::Ok, S::Error> {
        serde_bytes::serialize(bytes.expose(), serializer)
    }

    /// Reads a byte string.
    ///
    /// # Errors
    /// Fails if the value is not a byte string.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Secret<Vec<u8>>, D::Error> {
        serde_bytes::deserialize(deserializer).map(Secret::new)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debug_output_is_redacted() {
        assert_eq!(format!("{:?}", Some(Secret::new("482913".to_owned()))), "Some([secret])");
    }
}
