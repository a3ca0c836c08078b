//! Streams an online backup.

use std::collections::BTreeMap;

use futures::stream::{BoxStream, StreamExt as _, TryStreamExt as _};
use postern_backup::{BackupSealer, Backups, LostPages, VaultPages};
use postern_core::engine::Result;
use postern_core::port::{Clock as _, StoredValue};
use postern_maintenance::STORE_VERSION;
use postern_platform::SystemClock;
use postern_store::{OpenStore, Reads};

use super::directory::BackupDirectory;
use super::format::{Encoder, Header};

/// The store and the backup directory that are needed to make a backup.
#[derive(Clone)]
pub struct BackupSource {
    pub service: Backups,
    pub store: OpenStore,
    pub vault_pages: VaultPages,
    /// The backup directory, or `None` if scheduled backups are turned off.
    pub directory: Option<BackupDirectory>,
}

/// A backup in progress.
pub struct Export {
    pages: BoxStream<'static, Result<Vec<StoredValue>>>,
    lost_pages: LostPages,
    sealer: BackupSealer,
    header: Option<Vec<u8>>,
    encoder: Option<Encoder>,
    pub contents: Contents,
}

/// Statistics about a backup's contents.
pub struct Contents {
    pub values: usize,
    /// Number of encrypted values per master key ID.
    pub by_master_key: BTreeMap<String, u64>,
}

impl Export {
    /// Begins a backup. `after` is the highest backup number at the destination, and the new backup gets a higher
    /// number.
    ///
    /// # Errors
    ///
    /// As [`Backups::backup`].
    pub async fn begin(source: &BackupSource, after: u64, is_move: bool) -> Result<Self> {
        // A commit that a failover may still lose must not become a witness.
        let (history, reads) = Reads::track(source.service.history()).await;
        let witnesses = reads.confirm().await.and(history).ok().map(|history| history.witnesses);

        let now = SystemClock.now();
        let sealer = source.service.backup_sealer();
        // Allocate the backup's number before the store is scanned. The backup then contains the updated counter, so a
        // store that is restored from it continues the numbering.
        let number = source.service.next_backup_number(after).await;

        let (history, pages) = source.service.backup().await?;
        let (encoder, header) = Encoder::begin(&Header {
            version: env!("CARGO_PKG_VERSION").to_owned(),
            store_version: STORE_VERSION,
            created: now.rfc3339(),
            created_at: now,
            identity: source.service.store_identity().to_owned(),
            position: history.position,
            checkpoint: history.end().map(|end| end.checkpoint),
            witnesses: witnesses.map(|witnesses| sealer.seal_witnesses(&witnesses)),
            is_move,
            number,
            settled_at: source.service.differing_settled_time(now),
        });

        let pages = if is_move { pages.chain(source.service.waiting_emails_and_jobs()).boxed() } else { pages.boxed() };
        let lost_pages = LostPages::new(sealer.clone(), source.vault_pages);
        let by_master_key = sealer.master_keys().into_iter().map(|id| (id, 0)).collect();
        let contents = Contents { values: 0, by_master_key };
        Ok(Self { pages, lost_pages, sealer, header: Some(header), encoder: Some(encoder), contents })
    }

    /// Returns the next bytes of the file, or `None` once it is complete.
    pub async fn next_chunk(&mut self) -> Result<Option<Vec<u8>>> {
        if self.header.is_some() {
            return Ok(self.header.take());
        }
        let Some(encoder) = &mut self.encoder else { return Ok(None) };
        let Some(page) = self.pages.try_next().await? else {
            let lost = self.lost_pages.placeholders();
            let bytes = if lost.is_empty() { Vec::new() } else { encoder.values(&lost) };
            return Ok(self.encoder.take().map(|encoder| [bytes, encoder.end(|hash| self.sealer.seal(hash))].concat()));
        };

        self.lost_pages.add(&page);
        self.contents.values += page.len();
        let key_ids = self.sealer.master_keys();
        for index in page.iter().filter_map(|value| self.sealer.master_key_of(value)) {
            *self.contents.by_master_key.entry(key_ids[index].clone()).or_default() += 1;
        }
        Ok(Some(encoder.values(&page)))
    }
}

/// Makes a backup, and passes the bytes of its file to `append`.
///
/// # Errors
///
/// Fails if `append` does.
pub async fn write_backup(
    source: &BackupSource,
    after: u64,
    is_move: bool,
    mut append: impl FnMut(&[u8]) -> std::io::Result<()>,
) -> std::io::Result<Contents> {
    let mut export = Export::begin(source, after, is_move).await.map_err(std::io::Error::other)?;
    while let Some(chunk) = export.next_chunk().await.map_err(std::io::Error::other)? {
        append(&chunk)?;
    }
    Ok(export.contents)
}
