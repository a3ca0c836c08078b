//! The configuration: merged from flags, environment and file, and checked as a whole.
//!
//! | File | Contents |
//! |---|---|
//! | `setting` | The table of all settings. |
//! | `gather` | Merges the sources and records where each value came from. |
//! | `toml_file` | Reads `postern.toml`. |
//! | `secret_file` | Reads secrets from files. |
//! | `values` | Parsers, one function for each type. |
//! | `origin`, `smtp` | Parsers of the public origin and the mail server. |
//! | `backup`, `connections`, `tls` | The settings of regular backups, of connections, and of the certificate. |
//! | `gate`, `gate_rules` | The settings of the gate, and its file of rules. |
//! | `master_keys` | The master keys, configured or generated. |
//! | `mistake` | Errors in a configuration. |
//! | `show` | Prints the effective configuration and the table of settings. |

mod backup;
mod connections;
mod gate;
mod gate_rules;
mod gather;
mod master_keys;
mod mistake;
mod origin;
mod secret_file;
mod setting;
mod show;
mod smtp;
mod tls;
mod toml_file;
mod values;

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use ipnet::IpNet;
use postern_app::admin::Admin;
use postern_app::gate::GateSettings;
use postern_core::model::Secret;
use postern_core::rules::sign_up::SignUp;

pub use backup::{BackupSettings, Retention};
pub use connections::ConnectionLimits;
pub use gather::{ConfigSources, DEFAULT_FILE};
pub use master_keys::{DataDirError, MasterKeyError, MasterKeys};
pub use mistake::{InvalidValue, Mistake, Mistakes, Source};
pub use origin::PublicOrigin;
pub use setting::{FILE_VARIABLE, SETTINGS, Secrecy, Setting};
pub use smtp::{Login, Sender, SmtpEncryption, SmtpServer, SmtpSettings};
pub use tls::{AcmeSettings, CertificateFiles, CertificateSource, TlsSettings};
pub use values::log_filter;

use gather::Values;

/// The whole configuration. `Debug` does not show secrets.
#[derive(Clone, Debug)]
pub struct Config {
    pub address: SocketAddr,
    pub public_origin: PublicOrigin,
    pub data_dir: PathBuf,
    pub master_keys: MasterKeys,
    /// `None`: the embedded store in `data_dir`.
    pub redis_url: Option<Secret<String>>,
    pub redis: RedisSettings,
    pub mail: Mail,
    /// `None`: a reverse proxy ends the encryption.
    pub tls: Option<TlsSettings>,
    pub trusted_proxies: Vec<IpNet>,
    /// The maximum number of open connections.
    pub max_connections: usize,
    pub connections: ConnectionLimits,
    /// How long a stopping process still serves.
    pub drain: Duration,
    pub portal_name: String,
    pub front: FrontPage,
    /// How many steps a time-based code may be early or late: 0 or 1.
    pub totp_skew: u8,
    pub support_contact: Option<String>,
    pub sign_up: SignUp,
    pub require_second_factor: bool,
    /// For how long a browser can be trusted; `None`: not at all.
    pub browser_trust: Option<Duration>,
    pub activity_lasts: Duration,
    /// `None`: accounts are kept for good.
    pub unused_lasts: Option<Duration>,
    /// Further host names, in lower case, by which services reach their APIs.
    pub client_hosts: Vec<String>,
    /// The value that a request for an API key must carry; `None`: none is required.
    pub gateway_key: Option<Secret<String>>,
    /// The maximum size of all vaults together, in bytes.
    pub vault_max_bytes: u64,
    /// `None`: vaults are kept for good.
    pub vault_unused_lasts: Option<Duration>,
    pub gate: GateSettings,
    /// `None`: no regular backups.
    pub backup: Option<BackupSettings>,
    /// The maximum number of shares in a quorum.
    pub quorum_max_shares: u8,
    pub emails_per_network: u32,
    /// `None`: there is no such limit.
    pub emails_per_hour: Option<u32>,
    /// `None`: no metrics.
    pub metrics_address: Option<SocketAddr>,
    /// `None`: no routes for operators.
    pub admin: Option<Admin>,
    /// A filter in the syntax of `tracing_subscriber::EnvFilter`.
    pub log: String,
    pub log_format: LogFormat,
    given: Values,
    /// Variables that describe neighbouring services and are no settings.
    ignored: Vec<String>,
}

/// Settings of the connection to Redis.
#[derive(Clone, Debug)]
pub struct RedisSettings {
    /// What the names of all keys begin with, except those of sessions.
    pub prefix: String,
    /// How long the start retries while Redis refuses connections or loads its data.
    pub start_wait: Duration,
    /// The number of replicas that must acknowledge a write before it is answered; 0: none.
    pub wait_replicas: u32,
}

/// The version of Postern, and of a release its commit.
pub const VERSION: &str = concat!(env!("CARGO_PKG_VERSION"), env!("BUILD_COMMIT"));

impl Default for RedisSettings {
    fn default() -> Self {
        Self { prefix: "postern:".to_owned(), start_wait: Duration::ZERO, wait_replicas: 0 }
    }
}

/// How emails are delivered.
#[derive(Clone, Debug)]
pub enum Mail {
    /// To the demo's outbox. Only without SMTP, with a loopback origin and a loopback address.
    Demo,
    Smtp(Box<SmtpSettings>),
}

/// What the front page offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrontPage {
    SignIn,
    /// All kinds of second factor, to be tried one after the other.
    Walkthrough,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogFormat {
    Auto,
    Pretty,
    Json,
}

impl Config {
    /// Returns the whole configuration, or every mistake in it.
    pub fn load(given: &ConfigSources) -> Result<Self, Mistakes> {
        let mut mistakes = Vec::new();
        let values = gather::gather(given, &mut mistakes);
        let mut reader = Reader { values: &values, mistakes };
        let config = reader.config();
        match config {
            Some(config) if reader.mistakes.is_empty() => Ok(Self { ignored: gather::neighbours(given), ..config }),
            _ => Err(Mistakes(reader.mistakes)),
        }
    }

    /// Returns the public origin alone. Mistakes in other settings do not matter.
    pub fn public_origin(given: &ConfigSources) -> Result<PublicOrigin, Mistakes> {
        let gathered = gather::gather(given, &mut Vec::new());
        let address = gathered.get("address").and_then(|(text, _)| values::socket_address(text.expose()).ok());
        let mut reader = Reader { values: &gathered, mistakes: Vec::new() };
        reader.public_origin(address).ok_or(Mistakes(reader.mistakes))
    }

    /// Returns the files with secrets that other users of this machine may read.
    pub fn files_open_to_others(&self) -> Vec<String> {
        let kept = self.master_key_path();
        let kept = (matches!(self.master_keys, MasterKeys::KeptInDataDir) && secret_file::is_open_to_others(&kept))
            .then(|| kept.display().to_string());
        let of_tls = match self.tls.as_ref().map(|tls| &tls.certificate) {
            Some(CertificateSource::Files(files)) if secret_file::is_open_to_others(&files.key) => {
                Some(files.key.display().to_string())
            }
            _ => None,
        };
        secret_file::open_to_others(&self.given).into_iter().chain(kept).chain(of_tls).collect()
    }

    /// Returns the names of the settings whose values differ in another configuration.
    pub fn differences(&self, other: &Self) -> Vec<&'static str> {
        let text = |config: &Self, name: &'static str| config.given.get(name).map(|(text, _)| text.expose().clone());
        let names = SETTINGS.iter().map(|setting| setting.name);
        names.filter(|&name| text(self, name) != text(other, name)).collect()
    }

    pub fn is_demo(&self) -> bool {
        matches!(self.mail, Mail::Demo)
    }
}

/// Parses settings one by one and collects the mistakes instead of stopping at the first.
struct Reader<'v> {
    values: &'v Values,
    mistakes: Vec<Mistake>,
}

impl Reader<'_> {
    fn config(&mut self) -> Option<Config> {
        let address = self.read("address", values::socket_address);
        let public_origin = self.public_origin(address);
        // All settings are parsed before any is required, so that all mistakes are found.
        let data_dir = self.read("data_dir", values::folder);
        let master_keys = self.master_keys(public_origin.as_ref());
        let redis_url = self.read("redis.url", values::redis_url);
        let prefix = self.read("redis.prefix", values::key_prefix);
        let start_wait = self.read("redis.start_wait", values::start_wait);
        let wait_replicas = self.read("redis.wait_replicas", values::replicas);
        let mail = self.mail(address, public_origin.as_ref());
        let tls = self.tls(public_origin.as_ref());
        let trusted_proxies = self.read("trusted_proxies", values::networks);
        let max_connections = self.read("limits.connections", values::connections);
        let connections = self.connection_limits();
        let drain = self.read("drain", values::seconds);
        let portal_name = self.read("portal.name", values::portal_name);
        let front = self.read("portal.front", values::front);
        let totp_skew = self.read("totp.skew", values::skew);
        let support_contact = self.read("support.contact", values::line);
        let sign_up = self.read("sign_up", values::sign_up);
        let require_second_factor = self.read("require_second_factor", values::yes_or_no);
        let browser_trust = self.read("trusted_browser_days", values::days_of_trust);
        let activity_lasts = self.read("activity_days", values::days);
        let unused_lasts = self.read("unused_days", values::days_or_never);
        let client_hosts = self.read("clients.hosts", values::host_names);
        let gateway_key = self.read("clients.gateway_key", values::header_secret);
        let vault_max_bytes = self.read("vault.max_bytes", values::bytes);
        let vault_unused_lasts = self.read("vault.unused_days", values::days_or_never);
        let gate = self.gate(public_origin.as_ref());
        let backup = self.backup();
        let quorum_max_shares = self.read("quorum.max_shares", values::group_size);
        let emails_per_network = self.read("limits.emails_per_network", values::emails_per_network);
        let emails_per_hour = self.read("limits.emails_per_hour", values::emails_per_hour);
        let metrics_address = self.metrics_address(address);
        let admin = self.admin();
        let log = self.read("log", values::log_filter);
        let log_format = self.read("log_format", values::log_format);
        Some(Config {
            address: address?,
            public_origin: public_origin?,
            data_dir: data_dir?,
            master_keys: master_keys?,
            redis_url,
            redis: RedisSettings { prefix: prefix?, start_wait: start_wait?, wait_replicas: wait_replicas? },
            mail: mail?,
            tls,
            trusted_proxies: trusted_proxies.unwrap_or_default(),
            max_connections: max_connections?,
            connections: connections?,
            drain: drain?,
            portal_name: portal_name?,
            front: front?,
            totp_skew: totp_skew?,
            support_contact,
            sign_up: sign_up?,
            require_second_factor: require_second_factor?,
            browser_trust: browser_trust?,
            activity_lasts: activity_lasts?,
            unused_lasts: unused_lasts?,
            client_hosts: client_hosts.unwrap_or_default(),
            gateway_key,
            vault_max_bytes: vault_max_bytes?,
            vault_unused_lasts: vault_unused_lasts?,
            gate: gate?,
            backup,
            quorum_max_shares: quorum_max_shares?,
            emails_per_network: emails_per_network?,
            emails_per_hour: emails_per_hour?,
            metrics_address,
            admin,
            log: log?,
            log_format: log_format?,
            given: self.values.clone(),
            ignored: Vec::new(),
        })
    }

    /// Returns `None` when the setting is missing or invalid; an invalid one is recorded as a mistake.
    fn read<T>(&mut self, key: &'static str, parse: impl FnOnce(&str) -> Result<T, InvalidValue>) -> Option<T> {
        let (text, _) = self.values.get(key)?;
        parse(text.expose()).map_err(|wrong| self.wrong(key, wrong)).ok()
    }

    fn wrong(&mut self, key: &'static str, wrong: InvalidValue) {
        let source = self.values.get(key).map_or(Source::Default, |(_, source)| source.clone());
        self.mistakes.push(Mistake { key: key.to_owned(), source, wrong });
    }

    /// Returns the public origin; by default localhost with the port of `address`.
    fn public_origin(&mut self, address: Option<SocketAddr>) -> Option<PublicOrigin> {
        match (self.values.get("public_origin"), address) {
            (Some((_, Source::Default)), Some(address)) if address.port() != 0 => {
                PublicOrigin::parse(&format!("http://localhost:{}", address.port())).ok()
            }
            _ => self.read("public_origin", PublicOrigin::parse),
        }
    }

    fn master_keys(&mut self, origin: Option<&PublicOrigin>) -> Option<MasterKeys> {
        let given = self.read("master_key", MasterKeys::parse);
        match (self.values.contains_key("master_key"), self.values.contains_key("master_key_file")) {
            (true, _) => given,
            // A file is named but could not be read, which is recorded already.
            (false, true) => None,
            (false, false) if origin?.is_loopback() => Some(MasterKeys::KeptInDataDir),
            (false, false) => {
                let what = "is missing, and is needed unless the public origin is localhost";
                let right = "Make one with `openssl rand -base64 32`, keep a copy where the data is not, and set \
                             POSTERN_MASTER_KEY or master_key_file";
                self.wrong("master_key", InvalidValue::new(what, right));
                None
            }
        }
    }

    fn mail(&mut self, address: Option<SocketAddr>, origin: Option<&PublicOrigin>) -> Option<Mail> {
        let server = self.read("smtp.url", SmtpServer::parse);
        let from = self.read("mail.from", Sender::parse);
        let extra_roots = self.read("smtp.ca_file", values::certificates);
        if !self.values.contains_key("smtp.url") {
            return self.demo(address?, origin?);
        }
        if !self.values.contains_key("mail.from") {
            let what = "is missing, and is needed with smtp.url";
            self.wrong(
                "mail.from",
                InvalidValue::new(what, "Give the sender of letters, like Postern <mfa@example.org>"),
            );
        }
        let is_encrypted = server.as_ref().is_some_and(|server| server.privacy != SmtpEncryption::None);
        if is_encrypted && extra_roots.is_none() && !values::has_certificates() {
            self.wrong("smtp.url", values::no_certificates());
        }
        let hello = origin?.host().to_owned();
        Some(Mail::Smtp(Box::new(SmtpSettings { server: server?, from: from?, extra_roots, hello })))
    }

    /// Returns the address of the metrics listener. It must not be the public one, since it needs no password.
    fn metrics_address(&mut self, address: Option<SocketAddr>) -> Option<SocketAddr> {
        let metrics = self.read("metrics.address", values::socket_address)?;
        if metrics.port() != 0 && Some(metrics) == address {
            self.wrong("metrics.address", InvalidValue::new("is the portal's own address", "Give another port"));
        }
        Some(metrics)
    }

    fn admin(&mut self) -> Option<Admin> {
        let user = self.read("admin.user", values::user_name);
        let password = self.read("admin.password_hash", values::password_hash);
        let makes_one = "Make one with `postern hash-password` and set POSTERN_ADMIN_PASSWORD_HASH";
        match (self.values.contains_key("admin.user"), self.values.contains_key("admin.password_hash")) {
            (true, false) => {
                let what = "is missing, and is needed with admin.user";
                self.wrong("admin.password_hash", InvalidValue::new(what, makes_one));
            }
            (false, true) => {
                let what = "is missing, and is needed with admin.password_hash";
                self.wrong("admin.user", InvalidValue::new(what, "Give a name"));
            }
            _ => {}
        }
        Some(Admin { user: user?, password: password? })
    }

    fn demo(&mut self, address: SocketAddr, origin: &PublicOrigin) -> Option<Mail> {
        let listens_here = address.ip().to_canonical().is_loopback();
        let what = match (origin.is_loopback(), listens_here) {
            (true, true) => return Some(Mail::Demo),
            (false, _) => format!("is missing, and without it Postern is a demo for localhost only, not for {origin}"),
            (true, false) => format!("is missing, and without it Postern is a demo that may not listen on {address}"),
        };
        let right = "Give a mail server, like smtps://user:password@mail.example.org, and mail.from; or, for the demo, \
                     leave address and public_origin as they are";
        self.wrong("smtp.url", InvalidValue::new(what, right));
        None
    }
}
