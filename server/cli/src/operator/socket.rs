//! The operator socket of a running portal: a file in the data directory that only the portal's own user can open.
//! Commands need it because only one process can open the embedded store. With Redis, only `doctor` uses it.

use std::fs::{self, DirBuilder, Permissions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, MetadataExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use postern_admin::status_api::Process;
use postern_config::Config;
use postern_core::model::Secret;
use postern_platform::process;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{UnixListener, UnixStream};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::timeout;
use tokio_util::sync::WaitForCancellationFutureOwned;

use super::execute::execute;
use super::protocol::{Caller, Failure, Reply};
use super::text::json_line;
use crate::portal::OperatorServices;

/// Maximum request size, chosen to fit an imported file.
const MAX_REQUEST_BYTES: u64 = 8 << 20;

/// The timeout for reading a request and for writing each reply.
const IO_TIMEOUT: Duration = Duration::from_secs(2);

/// How long shutdown waits for running commands.
const SHUTDOWN_GRACE: Duration = Duration::from_secs(10);

const MAX_CONCURRENT_COMMANDS: usize = 8;

/// Backoff after an `accept` error, such as file descriptor exhaustion.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(100);

pub fn socket_path(dir: &Path) -> PathBuf {
    dir.join("operator.sock")
}

/// Fails if the directory is world-writable, which would let anyone replace the socket.
pub fn check_dir_permissions(dir: &Path) -> io::Result<()> {
    let metadata = fs::metadata(dir)?;
    if metadata.permissions().mode() & 0o002 != 0 {
        let message = format!("{} can be written by everybody", dir.display());
        return Err(io::Error::new(io::ErrorKind::PermissionDenied, message));
    }
    Ok(())
}

/// Binds the operator socket and returns a future that serves it until `stop` resolves.
pub fn listen_for_commands(
    config: &Config,
    services: OperatorServices,
    server: Arc<dyn Process>,
    stop: WaitForCancellationFutureOwned,
) -> BoxFuture<'static, ()> {
    let socket = OperatorSocket::open(&config.data_dir);
    if let Err(error) = &socket {
        tracing::warn!(%error, "the operator socket cannot be created: commands cannot reach this process");
    }

    Box::pin(async move {
        if let Ok(socket) = socket {
            socket.serve(Arc::new(services), server, stop).await;
        }
    })
}

/// The listening socket. Dropping it removes its file.
#[derive(Debug)]
struct OperatorSocket {
    listener: UnixListener,
    path: PathBuf,
    inode: u64,
}

impl OperatorSocket {
    /// Creates the socket, and replaces one that an earlier process left behind. If instances on Redis share a
    /// data directory, the last one to start gets the socket.
    fn open(dir: &Path) -> io::Result<Self> {
        check_dir_permissions(dir)?;
        let path = socket_path(dir);
        // Created in a private directory first, since other users could connect before the permissions are set.
        let private_dir = dir.join("operator.new");
        if private_dir.exists() {
            fs::remove_dir_all(&private_dir)?;
        }
        DirBuilder::new().mode(0o700).create(&private_dir)?;
        let bind_result = bind_and_move(&private_dir.join("sock"), &path);
        let cleanup_result = fs::remove_dir_all(&private_dir);
        let listener = bind_result?;
        cleanup_result?;
        Ok(Self { listener, inode: fs::metadata(&path)?.ino(), path })
    }

    /// Serves until `stop`, then lets commands in progress finish.
    async fn serve(self, services: Arc<OperatorServices>, server: Arc<dyn Process>, stop: impl Future<Output = ()>) {
        let mut stop = pin!(stop);
        let mut commands = JoinSet::new();
        loop {
            tokio::select! {
                () = &mut stop => break,
                Some(_) = commands.join_next() => {}
                accepted = self.listener.accept(), if commands.len() < MAX_CONCURRENT_COMMANDS => match accepted {
                    Ok((stream, _)) => {
                        commands.spawn(handle_connection(stream, Arc::clone(&services), Arc::clone(&server)));
                    }
                    Err(error) => {
                        tracing::warn!(%error, "operator socket: connection rejected");
                        tokio::time::sleep(ACCEPT_BACKOFF).await;
                    }
                },
            }
        }

        // Removes the socket first, so that new commands do not connect to a portal that is stopping.
        drop(self);
        // Slow commands, such as master key rotation, are aborted. They are safe to rerun.
        let drain = async { while commands.join_next().await.is_some() {} };
        if timeout(SHUTDOWN_GRACE, drain).await.is_err() {
            tracing::warn!("stopping while an operator's command runs");
        }
    }
}

impl Drop for OperatorSocket {
    fn drop(&mut self) {
        // The file may have been removed already, or replaced by another instance.
        if fs::metadata(&self.path).is_ok_and(|file| file.ino() == self.inode) {
            let _ = fs::remove_file(&self.path);
        }
    }
}

fn bind_and_move(temporary: &Path, path: &Path) -> io::Result<UnixListener> {
    let listener = UnixListener::bind(temporary)?;
    fs::set_permissions(temporary, Permissions::from_mode(0o600))?;
    fs::rename(temporary, path)?;
    Ok(listener)
}

/// Returns `None` if the client has disconnected or sent nothing in time.
async fn read_line(stream: &mut BufReader<UnixStream>) -> Option<Secret<String>> {
    let mut line = String::new();
    let read = timeout(IO_TIMEOUT, stream.take(MAX_REQUEST_BYTES).read_line(&mut line)).await;
    let line = Secret::new(line);
    matches!(read, Ok(Ok(1..))).then_some(line)
}

async fn handle_connection(stream: UnixStream, services: Arc<OperatorServices>, server: Arc<dyn Process>) {
    let user = stream.peer_cred().map_or_else(|_| "unknown".to_owned(), |peer| process::user_name(peer.uid()));
    let mut stream = BufReader::new(stream);
    let Some(mut line) = read_line(&mut stream).await else { return };
    let caller = serde_json::from_str::<Caller>(line.expose()).ok();
    if caller.is_some() {
        let Some(request) = read_line(&mut stream).await else { return };
        line = request;
    }
    let user = process::operator_name(user, caller.as_ref().map(|caller| caller.sudo_user.as_str()));

    let (sender, mut replies) = mpsc::channel(1);
    let run_request = async move {
        match serde_json::from_str(line.expose()) {
            Ok(request) => Box::pin(execute(&services, request, &user, Some(&*server), sender)).await,
            Err(error) => _ = sender.send(Reply::Failed(Failure(format!("invalid request: {error}")))).await,
        }
    };
    let send_replies = async move {
        while let Some(reply) = replies.recv().await {
            if !matches!(timeout(IO_TIMEOUT, stream.write_all(json_line(&reply).as_bytes())).await, Ok(Ok(()))) {
                return tracing::warn!("operator command disconnected before it received its reply");
            }
        }
    };
    tokio::join!(run_request, send_replies);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn stale_socket_file_is_replaced() {
        let dir = tempfile::tempdir().expect("a directory");
        fs::create_dir(dir.path().join("operator.new")).expect("a directory");
        fs::write(dir.path().join("operator.new/sock"), "").expect("a file");
        drop(std::os::unix::net::UnixListener::bind(socket_path(dir.path())).expect("stale socket is created"));
        let socket = OperatorSocket::open(dir.path()).expect("a socket");
        UnixStream::connect(socket_path(dir.path())).await.expect("socket accepts connections");
        assert_eq!(fs::read_dir(dir.path()).expect("a directory").count(), 1);
        drop(socket);
        assert_eq!(fs::read_dir(dir.path()).expect("a directory").count(), 0);
    }

    #[tokio::test]
    async fn stopping_instance_leaves_the_socket_of_its_successor() {
        let dir = tempfile::tempdir().expect("a directory");
        let first = OperatorSocket::open(dir.path()).expect("a socket");
        let _second = OperatorSocket::open(dir.path()).expect("a socket");
        drop(first);
        UnixStream::connect(socket_path(dir.path())).await.expect("socket accepts connections");
    }

    #[tokio::test]
    async fn overlong_socket_path_fails_and_leaves_no_files() {
        let dir = tempfile::tempdir().expect("a directory");
        let long_path = dir.path().join("d".repeat(120));
        fs::create_dir(&long_path).expect("a directory");
        OperatorSocket::open(&long_path).expect_err("sockets have paths of about 100 bytes");
        assert_eq!(fs::read_dir(&long_path).expect("a directory").count(), 0);
    }
}
