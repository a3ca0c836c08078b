//! The format of a backup:
//!
//! 1. a line `postern backup 2`
//! 2. a line of JSON: the [`Header`]
//! 3. chunks: a length (4 bytes, big-endian) and that many bytes of MessagePack, a list of [`StoredValue`]s
//! 4. the length 0
//! 5. a length-prefixed SHA-256 hash of all preceding bytes, encrypted with the master key for integrity
//!
//! Records and log entries stay encrypted, so reading them requires the master key.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read as _};
use std::path::Path;

use postern_core::model::{Rfc3339, Timestamp};
use postern_core::port::StoredValue;
use postern_maintenance::STORE_VERSION;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

pub(super) const MAGIC: &[u8] = b"postern backup 2\n";

const MAX_HEADER_BYTES: u64 = 4_096;

/// The most bytes that are read for one frame, so that a corrupt length cannot load the rest of the file into memory.
const MAX_FRAME_BYTES: u64 = 256 << 20;

/// The metadata of a backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Header {
    /// The Postern version that created the backup.
    pub version: String,
    /// The store's schema version.
    pub store_version: u32,
    /// The creation time in RFC 3339 format.
    pub created: Rfc3339,
    /// The creation time in Unix milliseconds.
    pub created_at: Timestamp,
    /// The ID of the source store.
    pub identity: String,
    /// The number of the last included commit. `None` if the store had not numbered any.
    pub position: Option<u64>,
    /// Whether the backup was created by `postern backup --move`.
    pub is_move: bool,
    /// The backup's sequence number, which orders the backups of a history, even on Redis and across restores. It is
    /// higher than the number of the store's previous backup, and than any number at the destination. A missing number
    /// is read as 0.
    #[serde(default)]
    pub number: u64,
    /// The store's settled time when the backup was made. Settled time normally equals the system clock, but if the
    /// clock jumps, it follows only after the jump has lasted for a while. This field is set only if the two differed,
    /// in which case `created_at` may be wrong.
    #[serde(default)]
    pub settled_at: Option<Timestamp>,
    /// The ID of the backup's last checkpoint. It is `None` in an offline backup, where the ID has to be read from the
    /// checkpoint log among the backup's values.
    #[serde(default)]
    pub checkpoint: Option<u128>,
    /// The encrypted witnesses of the store when the backup began. An offline backup has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub witnesses: Option<String>,
}

impl Header {
    /// Returns whether it is unknown which history the backup belongs to: the header names no checkpoint, and the
    /// values have another store version, so they are not searched for one. Such a backup is neither pruned nor
    /// compared with the store.
    pub(crate) const fn is_opaque(&self) -> bool {
        self.checkpoint.is_none() && self.store_version != STORE_VERSION
    }

    /// Returns the later of `created_at` and `settled_at`. If they differ, it is not known which is right, but the
    /// backup was not made after this time.
    pub fn latest_time(&self) -> Timestamp {
        self.settled_at.map_or(self.created_at, |settled_at| settled_at.max(self.created_at))
    }
}

/// Writes a backup. Its methods return the bytes to append to the file.
pub struct Encoder(Sha256);

impl Encoder {
    pub fn begin(header: &Header) -> (Self, Vec<u8>) {
        let mut bytes = MAGIC.to_vec();
        bytes.extend(serde_json::to_vec(header).unwrap_or_default());
        bytes.push(b'\n');
        (Self(Sha256::new_with_prefix(&bytes)), bytes)
    }

    pub fn values(&mut self, values: &[StoredValue]) -> Vec<u8> {
        let bytes = frame(&encode(&values));
        self.0.update(&bytes);
        bytes
    }

    pub fn end(mut self, seal: impl FnOnce(&[u8; 32]) -> Vec<u8>) -> Vec<u8> {
        let end = frame(&[]);
        self.0.update(&end);
        let hash: [u8; 32] = self.0.finalize().into();
        [end, frame(&seal(&hash))].concat()
    }
}

/// Encodes a value as MessagePack without field names, so renaming a field does not change the format.
pub(super) fn encode(value: &impl Serialize) -> Vec<u8> {
    // Encoding cannot fail, because the values consist only of numbers, strings and bytes.
    rmp_serde::to_vec(value).unwrap_or_default()
}

/// Adds a length prefix. A chunk is far smaller than 4 GiB, because a scan returns values in pages.
pub fn frame(bytes: &[u8]) -> Vec<u8> {
    let length = u32::try_from(bytes.len()).unwrap_or(u32::MAX);
    [&length.to_be_bytes()[..], bytes].concat()
}

/// Returns whether a file begins with a line like `magic`, but with a lower version number.
pub(super) fn has_earlier_format(path: &Path, magic: &[u8]) -> bool {
    let mut line = vec![0; magic.len()];
    let is_read = File::open(path).and_then(|mut file| file.read_exact(&mut line)).is_ok();
    let ([name @ .., version, b'\n'], [own_name @ .., own_version, _]) = (&line[..], magic) else { return false };
    is_read && name == own_name && (b'1'..*own_version).contains(version)
}

/// Error returned when a backup or journal file cannot be decoded.
#[derive(Debug, thiserror::Error)]
pub enum FormatError {
    #[error("it is not a Postern backup, or has another format version")]
    Unknown,
    #[error("it is truncated or corrupt")]
    Corrupt,
    #[error("it was changed, or was made with another master key than the one given (master_key)")]
    NotAuthentic,
    #[error(transparent)]
    Io(io::Error),
}

impl From<io::Error> for FormatError {
    fn from(error: io::Error) -> Self {
        if error.kind() == io::ErrorKind::UnexpectedEof { Self::Corrupt } else { Self::Io(error) }
    }
}

/// Reads a backup.
pub struct Decoder<R> {
    input: R,
    hash: Sha256,
}

impl Decoder<BufReader<File>> {
    /// Like [`Self::begin`], for a file.
    pub(super) fn open(path: &Path) -> Result<(Self, Header), FormatError> {
        Self::begin(BufReader::new(File::open(path)?))
    }
}

impl<R: BufRead> Decoder<R> {
    /// Reads the header of a backup, and returns it with a decoder for the rest of the input.
    ///
    /// # Errors
    ///
    /// Fails if the input is unreadable, or does not begin with the header of a backup.
    pub fn begin(mut input: R) -> Result<(Self, Header), FormatError> {
        let mut line = vec![0; MAGIC.len()];
        input.read_exact(&mut line).map_err(|_| FormatError::Unknown)?;
        if line != MAGIC {
            return Err(FormatError::Unknown);
        }
        let mut header = Vec::new();
        input.by_ref().take(MAX_HEADER_BYTES).read_until(b'\n', &mut header)?;
        let hash = Sha256::new_with_prefix([line, header.clone()].concat());
        let header = serde_json::from_slice(&header).map_err(|_| FormatError::Corrupt)?;
        Ok((Self { input, hash }, header))
    }

    /// Returns the next values, or `None` at the end.
    ///
    /// # Errors
    ///
    /// Fails if the input is unreadable, truncated or damaged.
    pub fn next_values(&mut self) -> Result<Option<Vec<StoredValue>>, FormatError> {
        let chunk = read_frame(&mut self.input)?;
        self.hash.update(frame(&chunk));
        if chunk.is_empty() {
            return Ok(None);
        }
        rmp_serde::from_slice(&chunk).map(Some).map_err(|_| FormatError::Corrupt)
    }

    /// Returns the computed hash and the file's encrypted hash. Must be called after the last values.
    ///
    /// # Errors
    ///
    /// Fails if the input is unreadable, truncated or damaged.
    pub fn end(mut self) -> Result<([u8; 32], Vec<u8>), FormatError> {
        let encrypted_hash = self.read_last_frame()?;
        Ok((self.hash.finalize().into(), encrypted_hash))
    }

    /// Like [`Self::end`], but returns the SHA-256 hash of the whole file.
    pub(super) fn file_hash(mut self) -> Result<[u8; 32], FormatError> {
        let encrypted_hash = self.read_last_frame()?;
        Ok(self.hash.chain_update(frame(&encrypted_hash)).finalize().into())
    }

    fn read_last_frame(&mut self) -> Result<Vec<u8>, FormatError> {
        let bytes = read_frame(&mut self.input)?;
        if self.input.read(&mut [0])? == 0 { Ok(bytes) } else { Err(FormatError::Corrupt) }
    }
}

/// Reads a length-prefixed frame. Does not preallocate, because the length is untrusted.
///
/// # Errors
///
/// Fails if the input is unreadable, or ends inside the frame.
pub fn read_frame(input: &mut impl BufRead) -> Result<Vec<u8>, FormatError> {
    let mut length = [0; 4];
    input.read_exact(&mut length)?;
    let length = u64::from(u32::from_be_bytes(length));
    let mut bytes = Vec::new();
    input.take(length.min(MAX_FRAME_BYTES)).read_to_end(&mut bytes)?;
    if bytes.len() as u64 == length { Ok(bytes) } else { Err(FormatError::Corrupt) }
}

#[cfg(test)]
mod tests {
    use postern_core::port::{Content, Key, LoadedRecord, Revision};
    use postern_core::rules::throttle::ThrottleState;

    use super::*;

    impl Header {
        /// Returns the header of a backup that was made `days` after the start of 1970.
        pub(crate) fn sample(number: u64, position: Option<u64>, days: i64) -> Self {
            let created_at = Timestamp::from_secs(days * 86_400);
            Self {
                version: "1".to_owned(),
                store_version: STORE_VERSION,
                created: created_at.rfc3339(),
                created_at,
                identity: "ab".to_owned(),
                position,
                is_move: false,
                number,
                settled_at: None,
                checkpoint: None,
                witnesses: None,
            }
        }
    }

    fn values() -> Vec<StoredValue> {
        let at = Timestamp::from_secs(7);
        let record = LoadedRecord { value: vec![0, 1, 255], revision: Revision(0) };
        let contents = [
            Content::Record(record.clone(), Some(at)),
            Content::Record(record, None),
            Content::Attempts(ThrottleState { count: 3, not_before: at }, at),
            Content::Log(vec![vec![2], vec![]], None),
            Content::Sum(u64::MAX),
        ];
        let value = |(number, content)| StoredValue { key: Key::new("slot", number), content };
        (0..).zip(contents).map(value).collect()
    }

    fn backup() -> (Vec<u8>, Header) {
        let header = Header::sample(3, Some(7), 20_000);
        let (mut encoder, mut bytes) = Encoder::begin(&header);
        bytes.extend(encoder.values(&values()));
        bytes.extend(encoder.values(&values()));
        bytes.extend(encoder.end(|hash| hash.to_vec()));
        (bytes, header)
    }

    fn read(bytes: &[u8]) -> Result<Vec<StoredValue>, FormatError> {
        let (mut decoder, _) = Decoder::begin(bytes)?;
        let mut all = Vec::new();
        while let Some(values) = decoder.next_values()? {
            all.extend(values);
        }
        let (hash, encrypted_hash) = decoder.end()?;
        if hash.as_slice() == encrypted_hash { Ok(all) } else { Err(FormatError::Corrupt) }
    }

    #[test]
    fn backup_round_trips() {
        let (bytes, header) = backup();
        assert_eq!(Decoder::begin(&bytes[..]).expect("a backup").1, header);
        assert_eq!(read(&bytes).expect("a backup"), [values(), values()].concat());
    }

    #[test]
    fn corruption_or_truncation_at_any_offset_is_rejected() {
        let (bytes, _) = backup();

        for at in 0..bytes.len() {
            assert!(read(&bytes[..at]).is_err(), "cut at {at}");
            let mut changed = bytes.clone();
            changed[at] ^= 1;
            assert!(read(&changed).is_err(), "byte {at}");
        }
        assert!(read(&[bytes, vec![0]].concat()).is_err(), "one byte more");
    }
}
