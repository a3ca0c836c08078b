//! Backups: everything in the store, as one file that is the same for the embedded store and for Redis. Restoring it into
//! the other kind of store moves a portal.
//!
//! | File | Contents |
//! |---|---|
//! | `format` | the file format |
//! | `files` | names of backups, and how they are written |
//! | `bucket` | copies of all files in S3 |
//! | `schedule` | regular backups of the running portal |
//! | `journal` | what changes between two backups of the embedded store |
//! | `replay` | the journal on top of a backup |
//!
//! `postern backup` is a request to the running portal (see `operator`), which sends the file in pieces. `restore` reads
//! it.

mod bucket;
mod files;
mod format;
mod journal;
mod replay;
mod schedule;

use std::collections::BTreeMap;
use std::io;

use futures::TryStreamExt as _;
use postern_app::Services;
use postern_app::maintenance::Restorer;
use postern_app::vault::Vaults;
use postern_core::engine::Answer;
use postern_core::port::Clock as _;
use tokio::sync::mpsc;

use crate::platform::SystemClock;

pub use files::{BackupFile, backups_in, folder_of, newest_in};
pub use format::{Decoder, FormatError, Header, read_header};
pub use replay::{Replay, ReplayError};
pub use schedule::BackupSchedule;

/// What a backup contains.
pub struct Contents {
    pub values: u64,
    /// The number of values that are sealed with each master key, by its id.
    pub by_master_key: BTreeMap<String, u64>,
}

/// Writes a backup to a file, which the caller then finishes.
pub async fn write_file(portal: &Services, file: &mut BackupFile, is_move: bool) -> io::Result<Contents> {
    let (sender, mut pieces) = mpsc::channel(1);
    let writing = async move { write(portal, &sender, is_move).await };
    // Owns the receiver, so that `writing` ends when the file cannot be written.
    let saving = async move {
        while let Some(piece) = pieces.recv().await {
            file.append(&piece)?;
        }
        Ok::<_, io::Error>(())
    };
    let (written, saved) = tokio::join!(writing, saving);
    saved?;
    written.map_err(|error| io::Error::other(format!("{error:?}")))
}

/// Sends a backup in pieces.
pub async fn write(portal: &Services, pieces: &mpsc::Sender<Vec<u8>>, is_move: bool) -> Answer<Contents> {
    let vaults = Vaults::new(portal.backend.clone());
    // Otherwise a scan could miss both forms of a vault that is converted meanwhile.
    vaults.convert_all_of_layout_1(SystemClock.now()).await?;
    let now = SystemClock.now();
    let (position, values) = portal.maintenance.backup().await?;
    let header = Header {
        version: env!("CARGO_PKG_VERSION").to_owned(),
        store_version: Restorer::STORE_VERSION,
        created: now.rfc3339(),
        created_at: now,
        identity: portal.maintenance.store_identity().to_owned(),
        position,
        is_move,
    };
    let (mut encoder, head) = format::Encoder::begin(&header);
    let (sealer, mut count, mut values) = (portal.maintenance.backup_sealer(), 0, std::pin::pin!(values));
    let master_keys = sealer.master_keys();
    let mut sealed = vec![0; master_keys.len()];
    // Sending fails only if the receiver has gone, who then knows that the backup is incomplete.
    let mut is_wanted = pieces.send(head).await.is_ok();
    while is_wanted && let Some(page) = values.try_next().await? {
        let page = if position.is_some() { page } else { vaults.with_pages(page).await? };
        count += page.len() as u64;
        page.iter().filter_map(|value| sealer.master_key_of(value)).for_each(|number| sealed[number] += 1);
        if !page.is_empty() {
            is_wanted = pieces.send(encoder.values(page)).await.is_ok();
        }
    }
    let _ = pieces.send(encoder.end(|hash| sealer.seal(hash))).await;
    Ok(Contents { values: count, by_master_key: master_keys.into_iter().zip(sealed).collect() })
}
