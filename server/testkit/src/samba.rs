//! A temporary Samba domain controller for `DC=example,DC=org`. It needs root.

use std::fs;
use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::fs::MetadataExt as _;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use tempfile::TempDir;

use crate::directory_server::{self, BIND_PASSWORD, Daemon, Variables, run, write_certificates};

const ADMIN_PASSWORD: &str = "Admin-password-1";

pub struct Samba {
    /// Samba's ports are fixed, so each server has a loopback address of its own.
    address: Ipv4Addr,
    daemon: Option<Daemon>,
    dir: TempDir,
}

impl Samba {
    /// Provisions a domain with the account `postern`, and starts its controller.
    pub fn start() -> Self {
        let is_root = fs::metadata("/proc/self").expect("Linux").uid() == 0;
        assert!(is_root, "Samba needs root; skip these tests with `--skip active_directory::`");
        let address = Ipv4Addr::new(127, 77, fastrand::u8(..), fastrand::u8(1..255));
        let mut samba = Self { address, daemon: None, dir: tempfile::tempdir().expect("a directory") };
        samba.provision();
        write_certificates(samba.dir.path(), address.into());
        let dir = samba.dir.path().display();
        samba.restart(&[
            format!("--option=tls keyfile={dir}/key.pem"),
            format!("--option=tls certfile={dir}/certificate.pem"),
            format!("--option=tls cafile={dir}/ca.pem"),
        ]);
        let mut add_user = Command::new("samba-tool");
        run(add_user.args(["user", "add", "postern", BIND_PASSWORD, "-s"]).arg(samba.configuration_file()), "");
        samba
    }

    /// Restarts with the certificate that Samba generates by default. Returns the file of its CA.
    pub fn use_generated_certificate(&mut self) -> PathBuf {
        self.restart(&[]);
        self.dir.path().join("private/tls/ca.pem")
    }

    pub fn plain_url(&self) -> String {
        format!("ldap://{}", self.address)
    }

    /// Returns the variables that make Postern read this server with `deploy/ldap/active-directory.toml`, which maps
    /// the groups `Staff` and `Engineering`.
    pub fn variables(&self) -> Variables {
        directory_server::variables("active-directory.toml", &self.url(), self.dir.path())
    }

    /// Changes entries. A record without `changetype` is added.
    pub fn modify(&self, ldif: &str) {
        let mut command = Command::new("ldapmodify");
        command.args(["-a", "-x", "-H", &self.url(), "-D", "Administrator@example.org", "-w", ADMIN_PASSWORD]);
        run(command.env("LDAPTLS_CACERT", self.dir.path().join("ca.pem")), ldif);
    }

    fn url(&self) -> String {
        format!("ldaps://{}", self.address)
    }

    fn configuration_file(&self) -> PathBuf {
        self.dir.path().join("etc/smb.conf")
    }

    fn provision(&self) {
        let dir = self.dir.path().display();
        let mut command = Command::new("samba-tool");
        command.args(["domain", "provision", "--realm=EXAMPLE.ORG", "--domain=EXAMPLE", "--host-name=dc1"]);
        command.args(["--dns-backend=NONE", "--configfile=/dev/null"]);
        run(command.arg(format!("--adminpass={ADMIN_PASSWORD}")).arg(format!("--targetdir={dir}")), "");
    }

    fn restart(&mut self, options: &[String]) {
        self.daemon = None;
        let dir = self.dir.path().display();
        let mut command = Command::new("/usr/sbin/samba");
        command.args(["--interactive", "--model=single", "-s"]).arg(self.configuration_file()).args(options);
        command.args(["--option=server services=ldap", "--option=bind interfaces only=yes"]);
        command.arg(format!("--option=interfaces={}/8", self.address));
        command.arg(format!("--option=pid directory={dir}")).arg(format!("--option=ncalrpc dir={dir}/ncalrpc"));
        let addresses = [389, 636].map(|port| SocketAddr::from((self.address, port)));
        self.daemon = Some(Daemon::start(command.stdout(Stdio::null()), &addresses));
    }
}
