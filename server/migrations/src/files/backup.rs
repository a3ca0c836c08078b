//! Backup format 1. It is laid out like today's format, but its header has fewer fields, and its chunks are lists of
//! [`Item`]s with named fields.

use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::os::unix::fs::{MetadataExt as _, fchown};
use std::path::Path;

use postern_backup::BackupSealer;
use postern_backup_files::{
    Backup, BackupCatalog, FormatError, Header, VerifyHash, frame, list_backups, parent_dir, read_frame,
};
use postern_core::model::Timestamp;
use postern_core::port::{Content, Key, LoadedRecord, Revision, StoredValue};
use postern_core::rules::throttle::ThrottleState;
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;
use sha2::{Digest as _, Sha256};

use super::begins_with;

const MAGIC: &[u8] = b"postern backup 1\n";

const MAX_HEADER_BYTES: u64 = 4_096;

/// The store version whose release reads no other format.
const STORE_VERSION: u32 = 3;

#[derive(Deserialize)]
struct OldHeader {
    version: String,
    store_version: u32,
    created_at: Timestamp,
    identity: String,
    position: Option<u64>,
}

#[derive(Serialize, Deserialize)]
struct Item {
    slot: String,
    name: String,
    content: ItemContent,
}

#[derive(Serialize, Deserialize)]
enum ItemContent {
    Record { value: ByteBuf, ends: Option<Timestamp> },
    Attempts { failures: u32, not_before: Timestamp, forgotten: Timestamp },
    Log { newest_first: Vec<ByteBuf>, ends: Option<Timestamp> },
    Sum(u64),
}

/// Like [`BackupCatalog::read`], but lists the backups of every format.
pub fn read_catalog(dir: &Path, sealer: &BackupSealer) -> io::Result<BackupCatalog> {
    let mut catalog = BackupCatalog::read(dir, sealer)?;
    for path in list_backups(dir)?.into_iter().filter(|path| begins_with(path, MAGIC)) {
        match open_backup(&path) {
            Ok(backup) => catalog.add(backup),
            Err(error) => catalog.unreadable.push((path, error)),
        }
    }
    Ok(catalog)
}

/// Like [`Backup::open`], for every format.
pub fn open_backup(path: &Path) -> Result<Backup, FormatError> {
    if begins_with(path, MAGIC) { Ok(Backup::new(path, read_header(path)?.0)) } else { Backup::open(path) }
}

/// Like [`Backup::read`], for every format.
pub fn read_backup<E: From<FormatError>>(
    backup: &Backup,
    verify_hash: VerifyHash<'_>,
    mut on_page: impl FnMut(Vec<StoredValue>) -> Result<(), E>,
) -> Result<(), E> {
    if !begins_with(&backup.path, MAGIC) {
        return backup.read(verify_hash, on_page);
    }

    let (header, mut hash, mut input) = read_header(&backup.path)?;
    loop {
        let chunk = read_frame(&mut input)?;
        hash.update(frame(&chunk));
        if chunk.is_empty() {
            break;
        }
        let items: Vec<Item> = rmp_serde::from_slice(&chunk).map_err(|_| FormatError::Corrupt)?;
        on_page(items.into_iter().map(StoredValue::from).collect())?;
    }

    let sealed = read_frame(&mut input)?;
    if !input.fill_buf().map_err(FormatError::from)?.is_empty() {
        return Err(FormatError::Corrupt.into());
    }
    let is_authentic = header == backup.header && verify_hash(&hash.finalize().into(), &sealed);
    if is_authentic { Ok(()) } else { Err(FormatError::NotAuthentic.into()) }
}

/// Returns the header, the hash of the file so far, and the rest of the file.
fn read_header(path: &Path) -> Result<(Header, Sha256, BufReader<File>), FormatError> {
    let mut input = BufReader::new(File::open(path)?);
    let mut bytes = vec![0; MAGIC.len()];
    input.read_exact(&mut bytes)?;
    input.by_ref().take(MAX_HEADER_BYTES).read_until(b'\n', &mut bytes)?;

    let OldHeader { version, store_version, created_at, identity, position } =
        serde_json::from_slice(&bytes[MAGIC.len()..]).map_err(|_| FormatError::Corrupt)?;
    let header = Header {
        version,
        store_version,
        created: created_at.rfc3339(),
        created_at,
        identity,
        position,
        is_move: false,
        number: 0,
        settled_at: None,
        checkpoint: None,
        witnesses: None,
    };
    Ok((header, Sha256::new_with_prefix(bytes), input))
}

/// Makes the backup at `path` readable for the release that wrote its values, so that an operator can go back to that
/// release. Only store version 3 needs this. The file is replaced atomically, after the new one has been read back.
pub fn rewrite_for_old_release(path: &Path, sealer: &BackupSealer) -> Result<(), FormatError> {
    let backup = open_backup(path)?;
    if backup.header.store_version != STORE_VERSION {
        return Ok(());
    }

    let dir = parent_dir(path);
    let mut file = tempfile::Builder::new().suffix(".backup.part").tempfile_in(dir)?;
    let owner = path.metadata()?;
    fchown(file.as_file(), Some(owner.uid()), Some(owner.gid()))?;

    let verify_hash = &|hash: &[u8; 32], sealed: &[u8]| sealer.is_authentic(hash, sealed);
    let mut hash = Sha256::new();
    let mut append = |bytes: &[u8]| {
        hash.update(bytes);
        file.write_all(bytes).map_err(FormatError::Io)
    };
    // The old release ignores the fields of the header that it does not know.
    append(&[MAGIC, &serde_json::to_vec(&backup.header).map_err(io::Error::other)?, b"\n"].concat())?;
    read_backup(&backup, verify_hash, |page| {
        let items: Vec<_> = page.into_iter().map(Item::from).collect();
        append(&frame(&rmp_serde::to_vec_named(&items).map_err(io::Error::other)?))
    })?;
    append(&frame(&[]))?;
    file.write_all(&frame(&sealer.seal(&hash.finalize().into())))?;
    file.as_file().sync_all()?;

    read_backup(&open_backup(file.path())?, verify_hash, |_| Ok::<_, FormatError>(()))?;
    file.persist(path).map_err(io::Error::from)?;
    Ok(File::open(dir)?.sync_all()?)
}

impl From<Item> for StoredValue {
    fn from(Item { slot, name, content }: Item) -> Self {
        let content = match content {
            ItemContent::Record { value, ends } => {
                Content::Record(LoadedRecord { value: value.into_vec(), revision: Revision(0) }, ends)
            }
            ItemContent::Attempts { failures, not_before, forgotten } => {
                Content::Attempts(ThrottleState { count: failures, not_before }, forgotten)
            }
            ItemContent::Log { newest_first, ends } => {
                Content::Log(newest_first.into_iter().map(ByteBuf::into_vec).collect(), ends)
            }
            ItemContent::Sum(sum) => Content::Sum(sum),
        };
        Self { key: Key::new(slot, name), content }
    }
}

impl From<StoredValue> for Item {
    fn from(StoredValue { key, content }: StoredValue) -> Self {
        let content = match content {
            Content::Record(record, ends) => ItemContent::Record { value: record.value.into(), ends },
            Content::Attempts(state, forgotten) => {
                ItemContent::Attempts { failures: state.count, not_before: state.not_before, forgotten }
            }
            Content::Log(entries, ends) => {
                ItemContent::Log { newest_first: entries.into_iter().map(ByteBuf::from).collect(), ends }
            }
            Content::Sum(sum) => ItemContent::Sum(sum),
        };
        Self { slot: key.slot().to_owned(), name: key.name().to_owned(), content }
    }
}
