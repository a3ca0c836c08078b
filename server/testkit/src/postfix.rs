//! A temporary Postfix that relays every email to another server. It needs root.

use std::fs::{self, Permissions};
use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use tempfile::TempDir;

use crate::directory_server::{Daemon, run};
use crate::redis::free_port;

/// The internal services that relaying needs, for `master.cf`.
const SERVICES: &str = "\
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
rewrite unix - - n - - trivial-rewrite
proxymap unix - - n - - proxymap
smtp unix - - n - - smtp
";

pub struct Postfix {
    pub address: SocketAddr,
    _daemon: Daemon,
    _dir: TempDir,
}

impl Postfix {
    /// Starts a server on loopback. `settings` are further lines of `main.cf`.
    pub fn start(relay: SocketAddr, settings: &str) -> Self {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, free_port()));
        let dir = tempfile::tempdir().expect("a directory");
        fs::set_permissions(dir.path(), Permissions::from_mode(0o755)).expect("our directory");
        fs::create_dir(dir.path().join("queue")).expect("a writable directory");

        let path = dir.path().display();
        let main = format!(
            "compatibility_level = 3.6\n\
             queue_directory = {path}/queue\n\
             data_directory = {path}/data\n\
             myhostname = relay.example.org\n\
             inet_protocols = ipv4\n\
             local_recipient_maps =\n\
             smtp_connection_cache_on_demand = no\n\
             relayhost = [{}]:{}\n\
             {settings}",
            relay.ip(),
            relay.port(),
        );
        fs::write(dir.path().join("main.cf"), main).expect("a file");
        fs::write(dir.path().join("master.cf"), format!("{address} inet n - n - - smtpd\n{SERVICES}")).expect("a file");

        // The check creates the folders of the queue.
        run(Command::new("/usr/sbin/postfix").arg("-c").arg(dir.path()).arg("check"), "");
        let daemon = Daemon::start(Command::new("/usr/lib/postfix/sbin/master").arg("-c").arg(dir.path()), &[address]);
        Self { address, _daemon: daemon, _dir: dir }
    }
}
