//! OpenVPN with client certificates and pam_radius or its RADIUS plugin. These tests need root and `/dev/net/tun`,
//! because a server always opens a tunnel device. It gets no address.

use std::process::Command;

use nix::unistd::getuid;
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair};
use testkit::redis::free_port;

use super::host::Host;
use super::program::Daemon;
use super::server::RadiusServer;
use super::{block, substitute};

const GUIDE: &str = include_str!("../../../../../docs/administer/radius.md");
const READY: &str = "Initialization Sequence Completed";

const SERVER_CONFIGURATION: &str = "\
mode server
tls-server
dev tun
local 127.0.0.1
dh none
ca ca.pem
cert server.pem
key server.key
verb 3
";

/// The client renews its keys after a few pings, so that a renewal never happens before it is connected.
const CLIENT_CONFIGURATION: &str = "\
client
dev null
remote 127.0.0.1
ca ca.pem
ping 1
reneg-pkts 2
verb 3
";

/// Returns the code block that begins with `start` in the guide's section on OpenVPN.
#[track_caller]
fn openvpn_block(start: &str) -> String {
    let (_, section) = GUIDE.split_once("## Configure OpenVPN").expect("the guide has the section");
    block(section, start)
}

struct Vpn {
    port: String,
    server: Daemon,
    host: Host,
}

impl Vpn {
    fn with_pam(portal: &RadiusServer) -> Self {
        Self::start(Host::new(portal, "openvpn", &openvpn_block("auth ")), &openvpn_block("plugin "))
    }

    fn with_radius_plugin(portal: &RadiusServer) -> Self {
        let host = Host::empty();
        let settings = substitute(&openvpn_block("NAS-Identifier"), "1812", &portal.address.port().to_string());
        let settings = substitute(&substitute(&settings, "10.0.0.5", "127.0.0.1"), "/etc/openvpn/", "");
        host.write("radiusplugin.cnf", &substitute(&settings, "SECRET", &portal.secret));

        let plugin = openvpn_block("plugin /usr/lib/openvpn/radiusplugin.so");
        Self::start(host, &substitute(&plugin, "/etc/openvpn/", ""))
    }

    /// Starts a server whose configuration ends with the lines in `plugin`.
    fn start(host: Host, plugin: &str) -> Self {
        assert!(getuid().is_root(), "OpenVPN needs root; skip these tests with `--skip openvpn::`");
        write_certificates(&host, &["server", "ada", "bob"]);
        host.write("server.conf", &[SERVER_CONFIGURATION, plugin].concat());
        host.write("client.conf", &[CLIENT_CONFIGURATION, &openvpn_block("auth-user-pass")].concat());
        let port = free_port().to_string();
        let mut command = host.command("/usr/sbin/openvpn");
        command.args(["--config", "server.conf", "--lport", &port]);
        let mut server = Daemon::start(command);
        server.wait_for_line(&[READY]);
        Self { port, server, host }
    }

    /// Connects with the certificate of `owner`, and enters the name `ada` and a code. Returns `None` if the server
    /// refuses them.
    fn connect(&self, owner: &str, code: &str) -> Option<Daemon> {
        self.host.write("answers", &format!("ada\n{code}\n"));
        let mut command = Command::new("/usr/sbin/openvpn");
        command.current_dir(self.host.dir()).args(["--rport", &self.port, "--config", "client.conf"]);
        command.args(["--cert", &format!("{owner}.pem"), "--key", &format!("{owner}.key")]);
        command.args(["--auth-user-pass", "answers"]);
        let mut client = Daemon::start(command);
        client.wait_for_line(&[READY, "AUTH_FAILED"]).contains(READY).then_some(client)
    }
}

/// Writes a new CA to `ca.pem`, and its certificate for each common name to `NAME.pem` and `NAME.key`.
fn write_certificates(host: &Host, common_names: &[&str]) {
    let mut authority = CertificateParams::default();
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let authority = CertifiedIssuer::self_signed(authority, KeyPair::generate().expect("a key")).expect("a CA");
    host.write("ca.pem", &authority.pem());
    for name in common_names {
        let key = KeyPair::generate().expect("a key");
        let mut subject = CertificateParams::default();
        subject.distinguished_name.push(DnType::CommonName, *name);
        host.write(&format!("{name}.pem"), &subject.signed_by(&key, &authority).expect("a certificate").pem());
        host.write(&format!("{name}.key"), &key.serialize_pem());
    }
}

#[tokio::test]
async fn certificate_connects_only_with_an_unused_code_of_its_owner() {
    let portal = RadiusServer::for_pam_radius().await;
    let vpn = Vpn::with_pam(&portal);
    assert!(vpn.connect("bob", &portal.code()).is_none());
    assert!(vpn.connect("ada", &portal.wrong_code()).is_none());
    assert!(vpn.connect("ada", &portal.code()).is_some());
    assert!(vpn.connect("ada", &portal.code()).is_none());
    assert_eq!(portal.results(), ["unknown_user", "wrong_code", "accepted", "replayed_code"]);
}

#[tokio::test]
async fn keys_are_renewed_without_another_request() {
    let portal = RadiusServer::for_pam_radius().await;
    let mut vpn = Vpn::with_pam(&portal);
    let _client = vpn.connect("ada", &portal.code()).expect("a connection");
    let [login, renewal] = [(); 2].map(|()| vpn.server.wait_for_line(&["TLS: Username/"]));
    assert!(login.contains("Username/Password authentication deferred"), "{login}");
    assert!(renewal.contains("Username/auth-token authentication succeeded"), "{renewal}");
    assert_eq!(portal.results(), ["accepted"]);
}

mod interop_tier {
    use super::*;

    #[tokio::test]
    async fn radius_plugin_connects_the_owner_of_a_certificate_until_she_is_disabled() {
        let mut portal = RadiusServer::for_pam_radius().await;
        portal.restart_on_short_port();
        let mut vpn = Vpn::with_radius_plugin(&portal);
        let client = vpn.connect("ada", &portal.code()).expect("a connection");
        vpn.server.wait_for_line(&["Username/auth-token authentication succeeded"]);
        drop(client);

        // Postern accepts Ada's code, and OpenVPN refuses it with Bob's certificate.
        portal.next_step();
        assert!(vpn.connect("bob", &portal.code()).is_none());

        portal.next_step();
        portal.disable_ada();
        assert!(vpn.connect("ada", &portal.code()).is_none());

        // The plugin reports the end of each connection, and waits for the response.
        drop(vpn);
        assert_eq!(portal.results(), ["accepted", "accepted", "disabled"]);
    }
}
