//! The master keys: configured by the operator, or generated once and stored in the data directory.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use data_encoding::BASE64;
use postern_core::model::Secret;
use postern_core::port::Entropy;
use postern_core::seal::MasterBytes;
use postern_identity::settings::{ParseResult, Reader};
use postern_platform::files::write_temporary;

use super::origin::public_origin;

const KEYGEN_HINT: &str = "generate a key with `openssl rand -base64 32`";

/// The source of the master keys.
#[derive(Clone, Debug)]
pub enum MasterKeys {
    /// A non-empty list of keys, newest first.
    Configured(Vec<MasterBytes>),
    /// Generated at the first start. Allowed only on localhost, and for `postern demo`.
    Generated,
}

/// Error returned when the generated master key cannot be read or written.
#[derive(Debug, thiserror::Error)]
#[error("master key in {path}: {error}")]
pub struct MasterKeyError {
    pub(super) path: PathBuf,
    pub(super) error: io::Error,
}

/// Parses keys separated by commas or line breaks. The error names the position of an invalid key, not its value.
///
/// # Errors
///
/// Fails if a key is invalid.
pub fn parse(text: &str) -> ParseResult<Vec<MasterBytes>> {
    let mut keys = Vec::new();
    for (text, number) in text.split([',', '\n']).map(str::trim).filter(|item| !item.is_empty()).zip(1..) {
        let invalid = |reason: &str| format!("key {number} {reason}; {KEYGEN_HINT}");
        let bytes = BASE64.decode(text.as_bytes()).map(Secret::new).map_err(|_| invalid("is not base64"))?;
        let bytes = bytes.expose().as_slice();
        keys.push(Secret::new(bytes.try_into().map_err(|_| invalid(&format!("has {} bytes, not 32", bytes.len())))?));
    }
    if keys.is_empty() { Err(format!("expected at least one key; {KEYGEN_HINT}")) } else { Ok(keys) }
}

pub(super) fn validate(keys: Option<Vec<MasterBytes>>, reader: &mut Reader) -> Option<MasterKeys> {
    if reader.is_set("master_key") || reader.is_set("master_key_file") {
        return keys.map(MasterKeys::Configured);
    }
    if reader.is_demo_command || public_origin(reader)?.is_loopback() {
        return Some(MasterKeys::Generated);
    }
    let advice = "store a copy separately from your backups";
    reader.error("master_key", format!("required unless the public origin is localhost; {KEYGEN_HINT} and {advice}"));
    None
}

/// Reads a master key file. Returns no keys if it does not exist; an unreadable directory is an error.
pub(super) fn read(path: &Path) -> io::Result<Vec<MasterBytes>> {
    match fs::read_to_string(path).map(Secret::new) {
        Ok(text) => parse(text.expose()).map_err(io::Error::other),
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => Ok(Vec::new()),
        Err(error) => Err(error),
    }
}

/// Returns a random key in base64.
pub fn new_master_key(entropy: &dyn Entropy) -> Secret<String> {
    let mut key = [0; 32];
    entropy.fill(&mut key);
    Secret::new(BASE64.encode(Secret::new(key).expose()))
}

/// Generates a master key, and writes it to `path` in `directory`. An existing key is never overwritten, so
/// processes that start together end up with the same key.
pub(super) fn generate(directory: &Path, path: &Path, entropy: &dyn Entropy) -> io::Result<()> {
    match write_temporary(directory, new_master_key(entropy).expose().as_bytes())?.persist_noclobber(path) {
        Err(failed) if failed.error.kind() != ErrorKind::AlreadyExists => Err(failed.error),
        _ => File::open(directory)?.sync_all(),
    }
}
