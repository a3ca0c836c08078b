//! `postern backup`: saves the pieces of a backup that the running portal sends.

use std::fmt::Display;
use std::path::Path;
use std::sync::Arc;

use data_encoding::BASE64;
use nix::unistd::Uid;
use postern_app::Services;
use postern_core::port::Clock as _;
use tokio::sync::mpsc;

use super::CommandError;
use super::request::{Reply, Request};
use crate::backup::{self, BackupFile};
use crate::config::Config;
use crate::platform::SystemClock;
use crate::process;
use crate::store;

/// Saves a backup to a new file. If the portal `moves`, its store is not opened again, so no portal may run: it would
/// change what is not in the backup any more.
pub async fn save<E: From<CommandError>>(
    config: &Config,
    target: &Path,
    moves: bool,
    open_portal: impl AsyncFn(&Config) -> Result<Arc<Services>, E>,
) -> Result<(), E> {
    let mut file = BackupFile::create(target, SystemClock.now()).map_err(CommandError::Io)?;
    let values = if moves {
        check_stopped(config).await?;
        write_and_close(config, &*open_portal(config).await?, &mut file).await?
    } else {
        receive(super::send(config, Request::Backup, &open_portal).await?, &mut file).await?
    };
    // Otherwise the portal could not copy it from its own folder to its bucket.
    if let Some(backup) = config.backup.as_ref().filter(|_| Uid::effective().is_root()) {
        file.hand_over(&backup.folder).map_err(CommandError::Io)?;
    }
    println!("{}: {values} values", file.finish().map_err(CommandError::Io)?.display());
    Ok(())
}

/// Appends the pieces of a backup to a file, and returns the number of values.
async fn receive(mut replies: mpsc::Receiver<Reply>, file: &mut BackupFile) -> Result<u64, CommandError> {
    loop {
        match replies.recv().await {
            Some(Reply::Piece(piece)) => {
                let piece =
                    BASE64.decode(piece.as_bytes()).map_err(|_| refused(&"a piece of the backup is damaged"))?;
                file.append(&piece)?;
            }
            Some(Reply::BackedUp { values }) => {
                while replies.recv().await.is_some() {}
                return Ok(values);
            }
            Some(Reply::NotDone(why)) => return Err(refused(&why)),
            _ => return Err(refused(&"the backup was not completed")),
        }
    }
}

/// Writes the backup of a move and marks the store as moved. The file gets its name only afterwards, so it never exists
/// beside a store that can still change. Returns the number of values.
async fn write_and_close(config: &Config, portal: &Services, file: &mut BackupFile) -> Result<u64, CommandError> {
    let contents = backup::write_file(portal, file, true).await?;
    // An instance may have started on Redis meanwhile.
    check_stopped(config).await?;
    portal.maintenance.mark_moved().await?;
    let user = process::own_user();
    tracing::info!(target: "postern::operator", command = "backup --move", user, result = "done", "command");
    println!("The store here is marked as moved, and no portal opens it any more.");
    Ok(contents.values)
}

/// Checks that the store exists and that no portal runs on it.
async fn check_stopped(config: &Config) -> Result<(), CommandError> {
    if store::is_shared(config) {
        let opened = store::open(config).await.map_err(|error| refused(&error))?;
        store::check_no_instances(&*opened.store()).await.map_err(|error| refused(&error))
    } else if super::is_running(config).await? {
        Err(refused(&"stop the portal before you move it"))
    } else if store::is_there(config) {
        Ok(())
    } else {
        Err(CommandError::NoStore(config.data_dir.display().to_string()))
    }
}

fn refused(why: &dyn Display) -> CommandError {
    CommandError::Refused(why.to_string())
}
