//! The files of a host that uses pam_radius. With pam_wrapper and nss_wrapper, programs read them instead of the
//! machine's own PAM files and users.

use std::fs;
use std::path::Path;
use std::process::Command;

use nix::unistd::{getgid, getuid};
use tempfile::TempDir;

use super::server::RadiusServer;
use super::{SSH_GUIDE, block, substitute};

pub struct Host {
    dir: TempDir,
}

impl Host {
    /// Creates a host whose PAM `service` has the lines in `stack`.
    pub fn new(portal: &RadiusServer, service: &str, stack: &str) -> Self {
        let host = Self::empty();
        let servers = substitute(&block(SSH_GUIDE, "10.0.0.5:1812"), "10.0.0.5:1812", &portal.address.to_string());
        host.write("pam_radius_auth.conf", &substitute(&servers, "SECRET", &portal.secret));
        let stack = substitute(stack, "/etc/pam_radius_auth.conf", &host.path("pam_radius_auth.conf"));
        host.write(&format!("pam.d/{service}"), &stack);
        host
    }

    /// Creates a host without a PAM service.
    pub fn empty() -> Self {
        let host = Self { dir: tempfile::tempdir().expect("a directory") };
        fs::create_dir(host.path("pam.d")).expect("a writable directory");
        host.write("pam.d/other", "auth required pam_deny.so\n");
        host.write_users();
        host
    }

    /// Every user has the ids of this process, so that sshd can start their sessions without root.
    fn write_users(&self) {
        let uid = getuid();
        let gid = getgid();
        let home = self.dir.path().display();
        let users = ["ada", "rescue"].map(|name| format!("{name}:x:{uid}:{gid}::{home}:/bin/sh\n"));
        self.write("passwd", &(users.concat() + "sshd:x:65534:65534::/run/sshd:/usr/sbin/nologin\n"));
        self.write("group", &format!("users:x:{gid}:\n"));
    }

    pub fn dir(&self) -> &Path {
        self.dir.path()
    }

    /// Returns the absolute path of one of the host's files.
    pub fn path(&self, name: &str) -> String {
        self.dir.path().join(name).display().to_string()
    }

    pub fn write(&self, name: &str, text: &str) {
        fs::write(self.path(name), text).expect("a writable directory");
    }

    /// Returns a command that runs on the host, in its directory.
    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.current_dir(self.dir()).env("LD_PRELOAD", "libpam_wrapper.so:libnss_wrapper.so");
        command.env("PAM_WRAPPER", "1").env("PAM_WRAPPER_SERVICE_DIR", self.path("pam.d"));
        command.env("NSS_WRAPPER_PASSWD", self.path("passwd")).env("NSS_WRAPPER_GROUP", self.path("group"));
        command
    }
}
