//! Sends a request to the running portal, or runs it in this process.

use std::io::ErrorKind::{ConnectionRefused, InvalidInput, NotADirectory, NotFound};
use std::path::Path;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail, ensure};
use futures::stream::{self, Stream, StreamExt as _};
use postern_backup_files::BackupSchedule;
use postern_config::{BackupSettings, Config, Mail};
use postern_core::model::Secret;
use postern_maintenance::explain_loss;
use postern_platform::process;
use postern_store::EmbeddedStore;
use serde::de::DeserializeOwned;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::UnixStream;
use tokio::sync::mpsc;
use tokio::time::timeout;

use super::execute::execute;
use super::protocol::{Request, SudoUser};
use super::socket::{check_server, peer, socket_path};
use crate::portal::Portal;
use crate::progress;
use crate::reply::{Failure, Output, Reply};
use crate::text::json_line;

/// How long a command waits for each reply. A portal that is working on the request reports its progress far more often.
const REPLY_TIMEOUT: Duration = Duration::from_mins(2);

/// Runs a request, and returns its result. `on_reply` is called with every reply that arrives before the result.
pub(super) async fn send(
    portal: &dyn Portal,
    config: &Config,
    request: Request,
    on_reply: impl FnMut(Reply) -> Result<()>,
) -> Result<Output> {
    progress::while_waiting(Box::pin(send_or_execute(portal, config, request, on_reply))).await
}

async fn send_or_execute(
    portal: &dyn Portal,
    config: &Config,
    request: Request,
    on_reply: impl FnMut(Reply) -> Result<()>,
) -> Result<Output> {
    if !config.store().is_shared() {
        if let Some(connection) = Connection::open(&config.data_dir).await? {
            return connection.send(&request, on_reply).await;
        }
        check_store_exists(config)?;
        if let Some(note) = request.note_if_stopped().filter(|_| !matches!(config.mail, Mail::Held)) {
            eprintln!("postern: the portal is not running; {note}");
        }
    }

    let services = Arc::new(portal.open(config).await?);
    let user = process::current_actor_name();
    if !matches!(request, Request::AcceptLoss)
        && let Ok(Some(loss)) = services.backend.loss().await
        && loss.is_closed
    {
        eprintln!("postern: {}", explain_loss(&loss));
    }
    let mut backups = None;
    if !request.is_read_only() {
        // A command may run on any machine that reaches Redis. If it has neither the directory nor a bucket, its files
        // would be of no use, and the portal's instances copy its changes instead.
        let is_at_hand =
            |backup: &&BackupSettings| !config.store().is_shared() || backup.bucket.is_some() || backup.dir.exists();
        let settings = config.backup.as_ref().filter(is_at_hand);
        backups = BackupSchedule::start(settings, services.backup.clone(), Arc::default()).await?;
    }

    let (sender, mut replies) = mpsc::channel(1);
    let replies = stream::poll_fn(move |context| replies.poll_recv(context));
    let work = Box::pin(async {
        tokio::join!(execute(Arc::clone(&services), request, user, None, sender), receive(replies, on_reply)).1
    });
    let Some(backups) = backups else { return work.await };
    let output = Box::pin(backups.record_during(work)).await;

    if let Err(error) = Box::pin(backups.finish_command()).await
        && output.is_ok()
    {
        eprintln!("postern: the change is saved, but this command could not back it up: {error}");
    }
    output
}

/// Runs a request that has only one reply, and decodes the JSON of that reply.
pub(crate) async fn fetch<T: DeserializeOwned>(portal: &dyn Portal, config: &Config, request: Request) -> Result<T> {
    let output = send(portal, config, request, |_| Ok(())).await?;
    Ok(serde_json::from_value(output.json)?)
}

/// Fails if the store does not exist, because opening it would create an empty store.
pub(super) fn check_store_exists(config: &Config) -> Result<()> {
    ensure!(
        config.store().exists(),
        "there is no store in {}; check data_dir and --config, or start the portal first",
        config.data_dir.display()
    );
    Ok(())
}

async fn receive(replies: impl Stream<Item = Reply>, mut on_reply: impl FnMut(Reply) -> Result<()>) -> Result<Output> {
    let mut replies = pin!(replies);
    while let Some(reply) = replies.next().await {
        match reply {
            Reply::Done(output) => return Ok(output),
            Reply::Failed(failure) => bail!(failure.with_version_hint()),
            Reply::Progress(progress) => progress::follow(progress),
            reply => on_reply(reply)?,
        }
    }
    bail!(Failure("the portal stopped before the command finished".to_owned()))
}

/// Fails if another process has the embedded store open. When nobody answers on the socket, this distinguishes a portal
/// that is stopped from a portal that is running without a socket.
fn check_store_is_closed(dir: &Path) -> Result<()> {
    ensure!(
        !EmbeddedStore::lock(dir).is_err_and(|error| error.is_in_use()),
        "another process has the store open, but does not answer on {}. If another command is running, or the portal \
         is starting or stopping, try again in a moment. Otherwise the running portal has no socket, and its log \
         says why. In that case, stop the portal to run this command, and move data_dir to a short path on a local \
         disk",
        socket_path(dir).display()
    );
    Ok(())
}

/// A connection to the command socket, for one request.
pub(crate) struct Connection(UnixStream);

impl Connection {
    /// Connects to the portal that uses this data directory. Returns `None` if none is running.
    ///
    /// # Errors
    ///
    /// Fails if this user may not connect, or if a process has the embedded store open and does not listen.
    pub async fn open(dir: &Path) -> Result<Option<Self>> {
        let stream = match UnixStream::connect(socket_path(dir)).await {
            Ok(stream) => stream,
            // `InvalidInput` means that the path is too long for a Unix socket.
            Err(error) if matches!(error.kind(), NotFound | NotADirectory | ConnectionRefused | InvalidInput) => {
                return check_store_is_closed(dir).map(|()| None);
            }
            Err(error) => bail!("data_dir {}: {error}; run the command as the portal's user or root", dir.display()),
        };
        check_server(dir, peer(&stream)?)?;
        Ok(Some(Self(stream)))
    }

    pub async fn send(mut self, request: &Request, on_reply: impl FnMut(Reply) -> Result<()>) -> Result<Output> {
        if let Some(sudo_user) = process::sudo_user() {
            self.0.write_all(json_line(&SudoUser { sudo_user }).as_bytes()).await?;
        }
        // Zeroise the buffer afterwards, because import requests contain secrets.
        self.0.write_all(Secret::new(json_line(request)).expose().as_bytes()).await?;
        let replies = stream::unfold(BufReader::new(self.0).lines(), |mut lines| async move {
            let reply = match timeout(REPLY_TIMEOUT, lines.next_line()).await {
                Ok(Ok(line)) => serde_json::from_str(&line?).map_err(|_| "unexpected reply from the portal".to_owned()),
                Ok(Err(error)) => Err(format!("lost the connection to the portal: {error}")),
                Err(_) => Err("the portal did not reply in time".to_owned()),
            };
            Some((reply.unwrap_or_else(|message| Reply::Failed(Failure(message))), lines))
        });
        receive(replies, on_reply).await
    }
}
