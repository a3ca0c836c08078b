//! Encryption of session records. The process stores them.

use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;

use crate::backend::Backend;
use postern_core::port::Key;

/// Encrypts and decrypts session records.
#[derive(Clone)]
pub struct SessionSealer {
    backend: Arc<Backend>,
}

impl SessionSealer {
    pub(crate) fn new(backend: Arc<Backend>) -> Self {
        Self { backend }
    }

    /// Seals the content of the session record at `place`.
    pub fn seal(&self, plain: &[u8], place: &[u8; 16]) -> Vec<u8> {
        self.backend.records.sealer.seal(&session_key(place), plain, &*self.backend.records.entropy)
    }

    /// Opens the content of the session record at `place`. `None` if this portal did not seal it, or sealed it for
    /// another place.
    pub fn open(&self, sealed: &[u8], place: &[u8; 16]) -> Option<Vec<u8>> {
        self.backend.records.sealer.open(&session_key(place), sealed).ok().map(|plain| plain.to_vec())
    }
}

fn session_key(place: &[u8; 16]) -> Key {
    Key::new(BASE64URL_NOPAD.encode(place), "session")
}
