//! The operator socket of a running portal: a file in the data folder that only the portal's own user can open.
//! Commands need it because only one process can open the embedded store.

use std::fs::{self, DirBuilder, Permissions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use postern_app::Services;
use postern_core::model::Secret;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{UnixListener, UnixStream};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::act::act;
use super::request::{Reply, Request};
use crate::process;

/// The line behind the last reply. Without it, the command was interrupted.
pub const END: &str = "end\n";

/// The maximum length of a request, in bytes. The longest ones are batches of an import.
const LONGEST: u64 = 1 << 20;

/// The time limit for receiving a request, and the one for sending the reply.
const PATIENCE: Duration = Duration::from_secs(2);

/// How long commands in progress may delay the end of the process.
const GRACE: Duration = Duration::from_secs(10);

/// The maximum number of commands that run in parallel.
const MOST: usize = 8;

/// The pause after `accept` failed, for example because no file descriptors are left.
const PAUSE: Duration = Duration::from_millis(100);

/// Returns the path of the socket.
pub fn socket_path(folder: &Path) -> PathBuf {
    folder.join("operator.sock")
}

/// Fails if all users can write to the folder, since they could replace the socket.
pub fn check_folder(folder: &Path) -> io::Result<()> {
    let found = fs::metadata(folder)?;
    if found.permissions().mode() & 0o002 != 0 {
        let why = format!("{} can be written by everybody", folder.display());
        return Err(io::Error::new(io::ErrorKind::PermissionDenied, why));
    }
    Ok(())
}

/// The listening socket. Dropping it removes its file.
#[derive(Debug)]
pub struct OperatorSocket {
    listener: UnixListener,
    path: PathBuf,
}

impl OperatorSocket {
    /// Creates the socket, and replaces one that an earlier process left behind. The caller must have exclusive use of
    /// the data folder, which the embedded store ensures.
    pub fn open(folder: &Path) -> io::Result<Self> {
        check_folder(folder)?;
        let path = socket_path(folder);
        // Created in a private folder first, since other users could connect before the permissions are set.
        let private_folder = folder.join("operator.new");
        if private_folder.exists() {
            fs::remove_dir_all(&private_folder)?;
        }
        DirBuilder::new().mode(0o700).create(&private_folder)?;
        let made = listen(&private_folder.join("sock"), &path);
        let cleared = fs::remove_dir_all(&private_folder);
        let listener = made?;
        cleared?;
        Ok(Self { listener, path })
    }

    /// Serves until `stop`, then lets commands in progress finish.
    pub async fn serve(self, portal: Arc<Services>, stop: impl Future<Output = ()>) {
        let mut stop = pin!(stop);
        let mut in_hand = JoinSet::new();
        loop {
            tokio::select! {
                () = &mut stop => break,
                Some(_) = in_hand.join_next() => {}
                accepted = self.listener.accept(), if in_hand.len() < MOST => match accepted {
                    Ok((stream, _)) => drop(in_hand.spawn(answer(stream, Arc::clone(&portal)))),
                    Err(error) => {
                        tracing::warn!(%error, "operator socket: connection rejected");
                        tokio::time::sleep(PAUSE).await;
                    }
                },
            }
        }
        // Removes the socket first, so that new commands do not connect to a portal that is stopping.
        drop(self);
        // Ends commands that take longer, such as a rotation of the master keys. They can be repeated.
        let ending = async { while in_hand.join_next().await.is_some() {} };
        if timeout(GRACE, ending).await.is_err() {
            tracing::warn!("stopping while an operator's command runs");
        }
    }
}

impl Drop for OperatorSocket {
    fn drop(&mut self) {
        // The file may have been removed already.
        let _ = fs::remove_file(&self.path);
    }
}

fn listen(draft: &Path, path: &Path) -> io::Result<UnixListener> {
    let listener = UnixListener::bind(draft)?;
    fs::set_permissions(draft, Permissions::from_mode(0o600))?;
    fs::rename(draft, path)?;
    Ok(listener)
}

async fn answer(stream: UnixStream, portal: Arc<Services>) {
    let user = stream.peer_cred().map_or_else(|_| "unknown".to_owned(), |peer| process::user_name(peer.uid()));
    let mut stream = BufReader::new(stream);
    let mut line = String::new();
    let read = timeout(PATIENCE, (&mut stream).take(LONGEST).read_line(&mut line)).await;
    // The client has disconnected or sent no request in time.
    let Ok(Ok(_)) = read else { return };
    let line = Secret::new(line);
    let (sender, replies) = mpsc::channel(1);
    let sending = send(stream.get_mut(), replies);
    match serde_json::from_str::<Request>(line.expose()) {
        Ok(request) => _ = tokio::join!(act(&portal, &request, &user, sender), sending),
        Err(error) => {
            let reply = Reply::NotDone(format!("not a request of this version: {error}"));
            // The sender is dropped with the block, which ends `sending`.
            let refusing = async move { sender.send(reply).await };
            let _ = tokio::join!(refusing, sending);
        }
    }
    let _ = timeout(PATIENCE, stream.get_mut().write_all(END.as_bytes())).await;
}

/// Sends each reply as one line, until there are no more.
async fn send(stream: &mut UnixStream, mut replies: mpsc::Receiver<Reply>) {
    while let Some(reply) = replies.recv().await {
        let mut bytes = serde_json::to_vec(&reply).unwrap_or_default();
        bytes.push(b'\n');
        if !matches!(timeout(PATIENCE, stream.write_all(&bytes)).await, Ok(Ok(()))) {
            tracing::warn!("an operator's command disconnected before it received its reply");
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn stale_socket_of_earlier_process_is_replaced() {
        let folder = tempfile::tempdir().expect("a folder");
        fs::create_dir(folder.path().join("operator.new")).expect("a folder");
        fs::write(folder.path().join("operator.new/sock"), "").expect("a file");
        drop(std::os::unix::net::UnixListener::bind(socket_path(folder.path())).expect("a socket nobody listens at"));
        let socket = OperatorSocket::open(folder.path()).expect("a door");
        UnixStream::connect(socket_path(folder.path())).await.expect("somebody listens");
        assert_eq!(fs::read_dir(folder.path()).expect("a folder").count(), 1);
        drop(socket);
        assert_eq!(fs::read_dir(folder.path()).expect("a folder").count(), 0);
    }

    #[tokio::test]
    async fn a_folder_whose_path_is_too_long_for_a_socket_is_an_error_and_left_as_it_was() {
        let folder = tempfile::tempdir().expect("a folder");
        let deep = folder.path().join("d".repeat(120));
        fs::create_dir(&deep).expect("a folder");
        OperatorSocket::open(&deep).expect_err("sockets have paths of about 100 bytes");
        assert_eq!(fs::read_dir(&deep).expect("a folder").count(), 0);
    }
}
