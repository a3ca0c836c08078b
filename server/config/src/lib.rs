//! The configuration, merged from flags, the environment and a TOML file, and validated as a whole.
//!
//! To add a setting, add a field to [`Config`] or to one of its sections, or to [`Settings`] if a use case or a page
//! reads it. The environment variable, the flag, `--help` and the table in `docs/reference/configuration.md` are
//! derived from that declaration.
//!
//! This crate may use the crates whose settings it fills in: `postern-identity`, `postern-store` and
//! `postern-platform`. Only the module [`organisation`] may also use `postern-applications` and `postern-directory`.
//!
//! Tests are beside the code, and in `server/tests/integration/config`.

mod backup;
mod copy;
mod demo;
mod files;
mod mail;
mod master_keys;
#[cfg_attr(not(feature = "organisation"), path = "no_organisation.rs")]
pub mod organisation;
mod origin;
mod parse;
mod redis;
mod revocation;
mod sources;
mod tls;

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::net::SocketAddr;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::time::Duration;
use std::{fs, io};

use ipnet::IpNet;
use postern_identity::branding::{Accent, Branding, Logo};
use postern_identity::settings;
use postern_platform::files::create_private_dir;

use postern_core::model::Secret;
use postern_core::port::Entropy;
use postern_core::seal::{MasterBytes, PasswordHash};
pub use postern_identity::settings::{ConfigErrors, Secrecy, Setting};
use postern_identity::settings::{RawValues, Settings, Source, VARIABLE_PREFIX, computed, list, optional, setting};
use postern_platform::telemetry::LogFormat;
use postern_store::{RedisSettings, StoreConfig};

pub use backup::{BackupSettings, Retention};
pub use copy::{COPY_MARKER, listener_flags};
pub use demo::SharedDemo;
pub use mail::{Mail, SmtpEncryption, SmtpServer, SmtpSettings, is_loopback_host};
pub use master_keys::{MasterKeyError, MasterKeys, new_master_key, parse as parse_master_keys};
use organisation::{OrganisationConfig, Tables};
pub use origin::PublicOrigin;
pub use parse::log_filter;
use parse::{NEVER, days_or_never, duration, integer, one_of};
pub use sources::{ConfigSources, DEFAULT_FILE, FILE_VARIABLE};
pub use tls::{AcmeSettings, CertificateFiles, CertificateSource, TlsSettings};

/// Whether this build has single sign-on, the directory and the console.
pub const HAS_ORGANISATION: bool = cfg!(feature = "organisation");

/// The sections and tables that only a build with the feature `organisation` has.
const ORGANISATION_SECTIONS: [&str; 4] = ["apps", "gate", "ldap", "radius"];

/// Returns an error message if `name` is a setting that needs the feature `organisation`, and this build lacks that
/// feature. `name` may be the name of a setting, a flag without its dashes, or an environment variable.
pub fn missing_feature(name: &str) -> Option<String> {
    let name = name.trim_start_matches(VARIABLE_PREFIX).to_lowercase();
    let section = name.split(['.', '_', '-']).next()?;
    (!HAS_ORGANISATION && ORGANISATION_SECTIONS.contains(&section))
        .then(|| format!("this setting {NEEDS_ORGANISATION}"))
}

/// The end of the error message for a setting or a command that this build does not include.
pub const NEEDS_ORGANISATION: &str = "needs the Cargo feature `organisation`, and this postern was built without it";

/// All settings, in the order of their declaration.
pub static SETTINGS: LazyLock<Vec<Setting>> = LazyLock::new(|| Config::section().settings);

settings! {
    /// The validated configuration. `Debug` redacts secrets.
    #[derive(Clone, Debug)]
    pub struct Config {
        /// IP address and port to listen on. This and the other listen addresses also accept `localhost:PORT`.
        pub address: SocketAddr = setting("address", "127.0.0.1:3000", parse::socket_address),
        /// Address at which browsers reach the portal, such as `https://mfa.example.org`, without a path. It must use
        /// https unless the host is localhost. Passkeys are bound to this host, and stop working if it changes.
        pub public_origin: PublicOrigin = setting("public_origin", "http://localhost:3000", demo::parse_public_origin),
        /// Directory for the embedded store. If Postern generates the master key itself, it keeps the key here too.
        pub data_dir: PathBuf = setting("data_dir", "data", parse::directory),
        /// Key that encrypts the store and its backups: 32 random bytes in base64. While you rotate keys, list them
        /// newest first, separated by commas or line breaks. Required unless the public origin is localhost.
        pub master_keys: MasterKeys = optional("master_key", master_keys::parse)
            .allow_array()
            .confidential(Secrecy::Secret)
            .validate(master_keys::validate),
        /// URL of the Redis in which Postern keeps its data. It starts with `redis://`, `rediss://`,
        /// `redis-sentinel://` or `redis-cluster://`. If unset, Postern uses its embedded store.
        pub redis_url: Option<Secret<String>> = optional("redis.url", redis::parse_url).confidential(Secrecy::Sensitive),
        pub redis: RedisSettings = redis::section(),
        pub mail: Mail = mail::section(),
        /// The token and origin of a `postern demo` that other machines can reach, and otherwise `None`. [`Self::load`]
        /// fills this in.
        pub shared_demo: Option<SharedDemo> = computed(|_| None),
        /// Whether the data directory holds a copy from `postern restore --copy-to`, which must not contact anybody.
        pub is_copy: bool = computed(copy::is_copy),
        pub tls: Option<TlsSettings> = tls::section(),
        /// IP addresses or CIDR ranges of your reverse proxies. Postern trusts the `X-Forwarded-For` header only in
        /// requests that come from these addresses.
        pub trusted_proxies: Vec<IpNet> = list("trusted_proxies", parse::proxy_network),
        /// Maximum number of open connections: 8 to 65536. A single network (an IPv4 address or an IPv6 /64) may use an
        /// eighth of them, but at least 16, and an IPv6 /48 may use four times as many. Behind a trusted proxy, the
        /// same numbers limit how many requests each client may have in progress.
        pub max_connections: usize = setting("limits.connections", "2048", integer(8..=65_536)),
        pub connections: ConnectionLimits = ConnectionLimits::section(),
        /// How long Postern keeps serving after a shutdown signal: 0s to 10m. During this time `/readyz` returns 503,
        /// so that a load balancer can take the instance out of service.
        pub drain: Duration = setting("drain", "0s", duration(0..=600, "s")),
        /// What the front page shows: `sign-in` or `walkthrough`. With `sign-in`, the walkthrough is at `/try`. The
        /// demo always shows the walkthrough, and it is also the default for a portal that only this machine can reach.
        pub front: FrontPage = setting(
            "portal.front",
            "sign-in",
            one_of([("sign-in", FrontPage::SignIn), ("walkthrough", FrontPage::Walkthrough)]),
        ),
        pub branding: Branding = BrandingSection::section()
            .validate(|BrandingSection { logo, logo_dark, accent }, reader| {
                reader.require_with("portal.logo_file", "portal.logo_dark_file");
                Some(Branding { logo, logo_dark, accent })
            }),
        /// Number of time steps (usually 30 seconds each) by which a TOTP code may be early or late: 0 or 1.
        pub totp_skew: u8 = setting("totp.skew", "1", one_of([("0", 0), ("1", 1)])),
        /// The settings that use cases and pages read. Some fields of this struct are computed rather than configured,
        /// and those are filled in when the services are opened.
        pub settings: Settings = Settings::section(),
        /// Additional host names under which other programs may reach Postern on any port, such as the container name
        /// `postern`. Under these names, Postern serves only `/api/v1/mfa`, `/api/v1/vault`, `/api/v1/quorum` and the
        /// OpenID Connect endpoints that programs call.
        pub internal_hosts: Vec<String> = list("internal_hosts", parse::host_name),
        /// Secret of at least 16 characters that callers must send in the `x-api-key` header to request or activate an
        /// MFA API key. If unset, they need no such secret.
        pub gateway_key: Option<Secret<String>> =
            optional("mfa_api.gateway_key", parse::header_secret).confidential(Secrecy::Secret),
        /// Storage quota for all vaults together, in bytes: up to 1 TiB. With 0, vaults accept no new entries.
        pub vault_max_bytes: u64 = setting("vault.max_bytes", "536870912", integer(0..=1 << 40)),
        /// How long a vault may go unused before Postern deletes it: 1d to 3650d, or `never`. 400d is a good value for
        /// a public portal.
        pub vault_delete_unused_after: Option<Duration> =
            setting("vault.delete_unused_after", NEVER, days_or_never(3650)),
        pub organisation: OrganisationConfig = OrganisationConfig::section(),
        pub backup: Option<BackupSettings> = backup::section(),
        /// Maximum number of shares into which a quorum's secret may be split: 2 to 255. With many shares, detecting a
        /// forged share is slow.
        pub quorum_max_shares: u8 = setting("quorum.max_shares", "32", integer(2..=255)),
        /// Storage quota for the drills and replacement shares of all quorums together, in bytes: up to 1 TiB.
        pub quorum_max_bytes: u64 = setting("quorum.max_bytes", "67108864", integer(0..=1 << 40)),
        /// IP address and port on which Postern serves `/metrics` for Prometheus, without authentication. If unset,
        /// metrics are disabled.
        pub metrics_address: Option<SocketAddr> =
            optional("metrics.address", parse::socket_address).validate(|metrics, reader| {
                if metrics == origin::listen_address(reader) && metrics.is_some_and(|metrics| metrics.port() != 0) {
                    reader.error("metrics.address", "must differ from address, on which the portal itself listens");
                }
                Some(metrics)
            }),
        pub admin: Option<AdminCredentials> = AdminSection::section().validate(|AdminSection { user, password }, reader| {
            reader.require_with("admin.password_hash", "admin.user");
            reader.require_with("admin.user", "admin.password_hash");
            Some(user.zip(password).map(|(user, password)| AdminCredentials { user, password }))
        }),
        /// How much Postern logs: `error`, `warn`, `info`, `debug` or `trace`. To choose a level for each part of the
        /// program, give a list of `target=level`.
        pub log: String = setting("log", "info", log_filter).allow_array(),
        /// Format of the log: `pretty`, `json` or `auto`. With `auto`, Postern writes readable text on a terminal and
        /// JSON elsewhere.
        pub log_format: LogFormat = setting(
            "log_format",
            "auto",
            one_of([("auto", LogFormat::Auto), ("pretty", LogFormat::Pretty), ("json", LogFormat::Json)]),
        ),
        raw: RawValues = computed(|reader| reader.values.clone()),
        ignored_variables: Vec<String> = computed(|reader| reader.ignored_variables.clone()),
    }
}

settings! {
    /// The timeouts and limits of one connection.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct ConnectionLimits {
        /// Timeout for receiving request headers: 1s to 1h.
        pub header: Duration = setting("limits.header_timeout", "10s", duration(1..=3600, "s")),
        /// Timeout for receiving a request body: 1s to 1h.
        pub body: Duration = setting("limits.body_timeout", "30s", duration(1..=3600, "s")),
        /// How long an idle keep-alive connection stays open: 1s to 1h. Give your reverse proxy a shorter timeout than
        /// this.
        pub idle: Duration = setting("limits.idle_timeout", "75s", duration(1..=3600, "s")),
        /// Timeout for the peer to receive the next 512 KiB of a response.
        pub write: Duration = computed(|_| Duration::from_secs(30)),
        /// How long Postern reads and discards remaining input before it closes a connection. Closing with unread input
        /// could keep the peer from receiving the response.
        pub linger: Duration = computed(|_| Duration::from_secs(2)),
        /// How long an open connection may take to send one more request after shutdown has begun.
        pub last_request: Duration = computed(|_| Duration::from_secs(1)),
        /// Maximum number of requests per connection: 1 to 1000000.
        pub requests: usize = setting("limits.requests_per_connection", "10000", integer(1..=1_000_000)),
        /// Maximum number of concurrent HTTP/2 streams per connection: 1 to 1000.
        pub streams: u32 = setting("limits.http2_streams", "64", integer(1..=1000)),
        /// Maximum number of HTTP/2 streams that a client may reset before Postern has accepted them: 1 to 1000. This
        /// limit defends against the Rapid Reset attack (CVE-2023-44487).
        pub resets: usize = setting("limits.http2_resets", "20", integer(1..=1000)),
    }
}

impl Default for ConnectionLimits {
    fn default() -> Self {
        static DEFAULT: LazyLock<ConnectionLimits> = LazyLock::new(|| ConnectionLimits::section().default_value());
        *DEFAULT
    }
}

settings! {
    struct BrandingSection {
        /// Your logo, which is shown on pages and in emails: a PNG, JPEG or SVG image of at most 256 KiB.
        logo: Option<Logo> = optional("portal.logo_file", parse::logo),
        /// Logo that pages show instead of `portal.logo_file` in the dark theme. If unset, the dark theme shows the
        /// normal logo on a light background.
        logo_dark: Option<Logo> = optional("portal.logo_dark_file", parse::logo),
        /// Colour of links and buttons, such as `#0e6656`. Postern darkens or lightens the colour as far as is needed
        /// for readable text.
        accent: Option<Accent> = optional("portal.accent", parse::accent),
    }
}

settings! {
    struct AdminSection {
        /// User name with which monitoring tools call the status routes of `/api/v1/admin`. If unset, those routes are
        /// disabled.
        user: Option<String> = optional("admin.user", parse::name(300)),
        /// Argon2id hash of the password for `admin.user`. Create it with `postern hash-password`. Required if
        /// `admin.user` is set.
        password: Option<PasswordHash> =
            optional("admin.password_hash", parse::password_hash).confidential(Secrecy::Secret),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrontPage {
    SignIn,
    Walkthrough,
}

/// The user name and password hash that protect the status routes of the admin API.
#[derive(Clone, Debug)]
pub struct AdminCredentials {
    pub user: String,
    pub password: PasswordHash,
}

/// Error returned when the data directory cannot be created.
#[derive(Debug, thiserror::Error)]
#[error("cannot create data_dir {0}: {1}")]
pub struct DataDirError(PathBuf, io::Error);

impl Config {
    /// Returns the `Settings` for the portal's services and pages, including the fields that are derived from other
    /// settings, such as `is_demo`. The store's expected ID is not filled in here.
    pub fn portal_settings(&self) -> Settings {
        self.organisation.complete(Settings {
            has_organisation: HAS_ORGANISATION,
            is_demo: self.is_demo(),
            holds_emails: matches!(self.mail, Mail::Held),
            is_store_shared: self.store().is_shared(),
            origin: self.public_origin.as_str().to_owned(),
            listen_address: self.address,
            terminates_tls: self.tls.is_some(),
            lacks_trusted_proxy: self.trusted_proxies.is_empty(),
            branding: self.branding.clone(),
            ..self.settings.clone()
        })
    }

    /// Merges, parses and validates the configuration.
    ///
    /// # Errors
    ///
    /// Returns every unknown, invalid, missing or conflicting setting and every unreadable file.
    pub fn load(sources: &ConfigSources) -> Result<Self, ConfigErrors> {
        let (mut reader, file) = sources::merge(sources);
        let shared_demo = sources.demo_token.as_ref().and_then(|token| SharedDemo::read(token, &mut reader));
        let config = Self::section().read(&mut reader);
        let tables = file.map_or_default(|file| Tables::read(&file, &mut reader.errors));
        match config {
            Some(config) if reader.errors.0.is_empty() => {
                Ok(Self { shared_demo, organisation: config.organisation.with_tables(tables), ..config })
            }
            _ => Err(reader.errors),
        }
    }

    /// Loads only the public origin, ignoring errors in other settings.
    ///
    /// # Errors
    ///
    /// Fails if the public origin is invalid.
    pub fn public_origin(sources: &ConfigSources) -> Result<PublicOrigin, ConfigErrors> {
        let (mut reader, _) = sources::merge(sources);
        reader.errors.0.clear();
        reader.parse("public_origin", PublicOrigin::parse).ok_or(reader.errors)
    }

    /// Loads only the listen address, and whether it uses TLS. Does not validate the other settings.
    ///
    /// # Errors
    ///
    /// Fails if a source cannot be read, or the address is invalid.
    pub fn listener(sources: &ConfigSources) -> Result<(SocketAddr, bool), ConfigErrors> {
        let (mut reader, _) = sources::merge(sources);
        match reader.parse("address", parse::socket_address) {
            Some(address) if reader.errors.0.is_empty() => Ok((address, tls::is_enabled(&reader))),
            _ => Err(reader.errors),
        }
    }

    /// Loads only the mail settings, ignoring errors in other settings.
    ///
    /// # Errors
    ///
    /// Fails if a mail setting is invalid or missing.
    pub fn mail(sources: &ConfigSources) -> Result<Mail, ConfigErrors> {
        let (mut reader, _) = sources::merge(sources);
        reader.errors.0.clear();
        mail::section().read(&mut reader).filter(|_| reader.errors.0.is_empty()).ok_or(reader.errors)
    }

    /// Returns each setting's unparsed text and its source, after merging the flags, the environment and the file.
    pub fn raw_values(sources: &ConfigSources) -> RawValues {
        sources::merge(sources).0.values
    }

    /// Returns a warning for each value in the sources that has no effect.
    pub fn warnings(sources: &ConfigSources) -> Vec<String> {
        sources::merge(sources).0.warnings
    }

    /// Returns which store is configured.
    pub fn store(&self) -> StoreConfig<'_> {
        StoreConfig { data_dir: &self.data_dir, redis_url: self.redis_url.as_ref(), redis: &self.redis }
    }

    pub fn is_demo(&self) -> bool {
        matches!(self.mail, Mail::Demo)
    }

    /// Returns whether this is a real portal that other machines use, and not a demo or a portal on localhost.
    pub fn is_deployment(&self) -> bool {
        !self.is_demo() && !self.public_origin.is_loopback()
    }

    pub fn certificate_files(&self) -> Option<&CertificateFiles> {
        match &self.tls.as_ref()?.certificate {
            CertificateSource::Files(files) => Some(files),
            CertificateSource::Acme(_) => None,
        }
    }

    /// Creates the data directory with mode 0700, unless it exists.
    ///
    /// # Errors
    ///
    /// Fails if the directory cannot be created.
    pub fn make_data_dir(&self) -> Result<(), DataDirError> {
        create_private_dir(&self.data_dir).map_err(|error| DataDirError(self.data_dir.clone(), error))
    }

    /// Returns the parent directory for the copies of the store that are made before an upgrade or a restore. This is
    /// `backup.dir`, or `data_dir` if backups are turned off.
    pub fn safety_copy_dir(&self) -> &Path {
        self.backup.as_ref().map_or(&self.data_dir, |backup| &backup.dir)
    }

    pub fn needs_data_dir(&self) -> bool {
        self.redis_url.is_none() || matches!(self.master_keys, MasterKeys::Generated)
    }

    /// Returns the master keys, newest first. Generates one if none is configured or stored.
    ///
    /// # Errors
    ///
    /// Fails if the key file is malformed or cannot be read or created.
    pub fn master_keys(&self, entropy: &dyn Entropy) -> Result<Vec<MasterBytes>, MasterKeyError> {
        if self.existing_master_keys()?.is_empty() {
            let path = self.master_key_path();
            self.make_data_dir()
                .map_err(io::Error::other)
                .and_then(|()| master_keys::generate(&self.data_dir, &path, entropy))
                .map_err(|error| MasterKeyError { path, error })?;
        }
        self.required_master_keys()
    }

    /// Returns the existing master keys, for a caller that needs at least one. Never generates a key.
    ///
    /// # Errors
    ///
    /// Fails if the key file is missing, malformed or unreadable.
    pub fn required_master_keys(&self) -> Result<Vec<MasterBytes>, MasterKeyError> {
        let keys = self.existing_master_keys()?;
        if keys.is_empty() { Err(self.missing_master_key_error()) } else { Ok(keys) }
    }

    /// Returns the existing master keys, and never generates one. The list is empty if no key is configured and the
    /// portal has not generated one yet.
    ///
    /// # Errors
    ///
    /// Fails if the key file is malformed or unreadable.
    pub fn existing_master_keys(&self) -> Result<Vec<MasterBytes>, MasterKeyError> {
        let path = self.master_key_path();
        match &self.master_keys {
            MasterKeys::Configured(keys) => Ok(keys.clone()),
            MasterKeys::Generated => master_keys::read(&path).map_err(|error| MasterKeyError { path, error }),
        }
    }

    /// Returns the error for an encrypted store whose master key is missing.
    pub fn missing_master_key_error(&self) -> MasterKeyError {
        let message = "not found; set master_key to the store's key, or data_dir to the directory that contains it";
        MasterKeyError { path: self.master_key_path(), error: io::Error::other(message) }
    }

    /// Returns the path of the file in which Postern keeps a master key that it has generated itself.
    pub fn master_key_path(&self) -> PathBuf {
        self.data_dir.join("master.key")
    }

    /// Returns the secret files that are group- or world-accessible.
    pub fn exposed_secret_files(&self) -> BTreeSet<PathBuf> {
        let configured = SETTINGS.iter().filter_map(|setting| match self.raw.get(setting.name.as_str())? {
            (path, _) if setting.file_for.is_some() => Some(PathBuf::from(path.expose().trim())),
            (_, Source::File { path, .. }) if self.is_inline_secret(setting) => Some(path.clone()),
            _ => None,
        });
        configured
            .chain(matches!(self.master_keys, MasterKeys::Generated).then(|| self.master_key_path()))
            .chain(self.certificate_files().map(|files| files.key.clone()))
            .chain(self.redis.key_file.clone())
            .chain(self.organisation.secret_files())
            // Skip systemd's credentials. They are protected by an ACL, which makes their mode look as if the group
            // could read them.
            .filter(|path| !path.starts_with("/run/credentials"))
            .filter(|path| fs::metadata(path).is_ok_and(|file| file.permissions().mode() & 0o066 != 0))
            .collect()
    }

    /// Returns whether a confidential setting was given directly, instead of through its `_file` variant (such as
    /// `master_key_file`).
    fn is_inline_secret(&self, setting: &Setting) -> bool {
        setting.secrecy != Secrecy::Public && !self.raw.contains_key(format!("{}_file", setting.name).as_str())
    }

    /// Returns the names of the settings whose values differ in `other`.
    pub fn differences(&self, other: &Self) -> Vec<&'static str> {
        let text = |config: &Self, name: &str| config.raw.get(name).map(|(text, _)| text.clone());
        let names = SETTINGS.iter().map(|setting| setting.name.as_str());
        names.filter(|name| text(self, name) != text(other, name)).collect()
    }

    /// Returns one line per setting with its name, value and source. Secrets are redacted.
    pub fn effective(&self) -> String {
        let width = SETTINGS.iter().map(|setting| setting.name.len()).max().unwrap_or(0);
        let generated = format!("(stored in {})", self.master_key_path().display());

        let mut lines = String::new();
        for Setting { name, secrecy, .. } in SETTINGS.iter() {
            let (value, source) = match self.raw.get(name.as_str()) {
                Some((text, source)) if *secrecy == Secrecy::Public => (text.expose().as_str(), source),
                Some((_, source)) => ("(set)", source),
                None if name == "master_key" => (generated.as_str(), &Source::Default),
                None => ("(not set)", &Source::Default),
            };
            let _ = writeln!(lines, "{name:width$}  {value}  [{source}]");
        }

        if !self.ignored_variables.is_empty() {
            let _ = writeln!(lines, "ignored service link variables: {}", self.ignored_variables.join(", "));
        }
        lines
    }
}
