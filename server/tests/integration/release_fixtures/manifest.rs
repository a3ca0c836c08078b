//! What a fixture's store contains, and the secrets that people and applications keep outside the store.
//!
//! A field is absent if the version lacked the feature. A new field must be optional too, because the manifests of
//! releases never change.

use std::collections::BTreeMap;

use postern_testing::Authenticator;
use serde::Deserialize;
use serde_json::{Map, Value};

#[derive(Deserialize)]
pub struct Manifest {
    pub master_key: String,
    /// An OpenID Connect application that everybody may open.
    pub application: Option<Application>,
    pub jwks: Option<Value>,
    /// The shared secret of a RADIUS client on 127.0.0.1.
    pub radius_secret: Option<String>,
    /// The people who can sign in.
    pub accounts: Vec<Account>,
    pub organisation: Organisation,
}

#[derive(Deserialize)]
pub struct Application {
    pub client_id: String,
    pub client_secret: String,
}

#[derive(Deserialize)]
pub struct Account {
    pub address: String,
    pub factor: Factor,
    /// The claim `sub`, by which the application knows the account.
    pub subject: Option<String>,
    pub refresh_token: Option<String>,
    pub revoked_refresh_token: Option<String>,
}

#[derive(Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Factor {
    EmailCode,
    Totp { uri: String },
    Hotp { uri: String, counter: u64 },
    SecurityKey(Key),
    Passkey(Key),
    RecoveryCode { code: String },
}

/// The state of an [`Authenticator`].
#[derive(Deserialize)]
pub struct Key {
    seed: u8,
    count: u32,
    verifies_user: bool,
    user_handle: Option<String>,
}

impl Key {
    pub fn authenticator(&self) -> Authenticator {
        let Self { seed, count, verifies_user, .. } = *self;
        Authenticator { count, verifies_user, user_handle: self.user_handle.clone(), ..Authenticator::new(seed) }
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Organisation {
    /// Some of the fields of `accounts show`, always including `address`.
    pub profiles: Vec<Map<String, Value>>,
    /// The names of all applications, sorted.
    pub applications: Vec<String>,
    /// The serial numbers of all hardware tokens, sorted.
    pub hardware_tokens: Option<Vec<String>>,
    pub admin_token: Option<String>,
    pub proxy: Option<Proxy>,
    /// An app password for [`Self::proxy_url`].
    app_password: Option<AppPassword>,
    rules_file: Option<RulesFile>,
    pub restricted_application: Option<RestrictedApplication>,
    /// The custom claims that [`Manifest::application`] gets about some people, by their addresses.
    pub custom_claims: BTreeMap<String, Map<String, Value>>,
    pub shared_account: Option<SharedAccount>,
    pub icon: Option<Icon>,
    pub directory_run: Option<DirectoryRun>,
    pub session: Option<Session>,
    /// A session that was begun with "Stay signed in".
    pub staying_session: Option<Session>,
    /// The path and query of an unused "This wasn't me" link.
    pub report_link: Option<String>,
    pub invitations: Invitations,
    /// The recipient of an email that is still in the queue.
    pub queued_email: Option<String>,
    pub quorum: Option<Quorum>,
    pub audit_events: usize,

    pub disabled_account: Option<String>,
    pub deleted_account: Option<DeletedAccount>,
    pub removed_passkey: Option<Key>,
    pub suspended_passkey: Option<Key>,
    pub used_recovery_code: Option<RecoveryCode>,
    pub revoked_app_password: Option<AppPassword>,
    pub revoked_admin_token: Option<String>,
    pub removed_application: Option<Application>,
    pub throttled_account: Option<ThrottledAccount>,

    pub api_keys: Option<ApiKeys>,
    /// The users of the working API key.
    pub api_users: ApiUsers,
    pub vaults: Vec<Vault>,
    /// The user hash of a vault that was deleted.
    pub deleted_vault: Option<String>,
    pub vault_link: Option<VaultLink>,
}

impl Organisation {
    pub fn app_password(&self) -> Option<&AppPassword> {
        self.app_password.as_ref().or(self.rules_file.as_ref().map(|file| &file.app_password))
    }

    pub fn proxy_url(&self) -> &str {
        match (&self.proxy, &self.rules_file) {
            (Some(Proxy { url, .. }), _) | (_, Some(RulesFile { url, .. })) => url,
            (None, None) => "https://intranet.example.org/",
        }
    }
}

/// An application behind a reverse proxy, and the addresses of some people whom its rule admits or turns away.
#[derive(Deserialize)]
pub struct Proxy {
    pub url: String,
    pub allowed: Vec<String>,
    pub denied: Vec<String>,
}

/// An application behind a reverse proxy, in a version that kept the rules for those in a file and not in the store.
#[derive(Deserialize)]
struct RulesFile {
    url: String,
    app_password: AppPassword,
}

/// An OpenID Connect application, and the addresses of some people whom its rule admits or turns away.
#[derive(Deserialize)]
pub struct RestrictedApplication {
    pub name: String,
    pub allowed: Vec<String>,
    pub denied: Vec<String>,
}

/// A shared account with the TOTP secret in `uri`, and the addresses of some people whom its rule admits or turns away.
#[derive(Deserialize)]
pub struct SharedAccount {
    pub id: String,
    pub uri: String,
    pub allowed: Vec<String>,
    pub denied: Vec<String>,
}

/// The uploaded icon of an application.
#[derive(Deserialize)]
pub struct Icon {
    /// The address of somebody whose home page shows this icon and no other.
    pub address: String,
    /// The file, in Base64url.
    pub content: String,
}

/// The addresses of the people whom a sync with the directory has added.
#[derive(Deserialize)]
pub struct DirectoryRun {
    pub people: Vec<String>,
}

#[derive(Deserialize)]
pub struct AppPassword {
    pub address: String,
    pub password: String,
}

#[derive(Deserialize)]
pub struct Session {
    pub cookies: BTreeMap<String, String>,
}

/// A quorum's open session for the TOTP secret in `uri`.
#[derive(Deserialize)]
pub struct Quorum {
    pub uri: String,
    pub session: String,
    pub private: String,
    /// The share that the session still needs, if any.
    pub share: Option<String>,
    pub drill: Option<String>,
    pub retired_share: Option<String>,
}

/// The addresses that were invited.
#[derive(Default, Deserialize)]
pub struct Invitations {
    pub pending: Option<String>,
    pub expired: Option<String>,
    pub revoked: Option<String>,
}

#[derive(Deserialize)]
pub struct DeletedAccount {
    pub address: String,
    /// Only present if the version kept others from taking the address and the name.
    pub user_name: Option<String>,
}

#[derive(Deserialize)]
pub struct RecoveryCode {
    pub address: String,
    pub code: String,
}

/// An account whose authenticator app is locked after too many wrong codes.
#[derive(Deserialize)]
pub struct ThrottledAccount {
    pub address: String,
    pub uri: String,
}

#[derive(Deserialize)]
pub struct ApiKeys {
    pub working: ApiKey,
    /// Some of the options of the working key.
    #[serde(default)]
    pub options: Map<String, Value>,
    pub disabled: Option<ApiKey>,
    pub suspended: Option<ApiKey>,
    /// The key from which the working one has taken over its users.
    pub rotated: Option<ApiKey>,
}

#[derive(Deserialize)]
pub struct ApiKey {
    pub key: String,
    pub secret: String,
}

#[derive(Default, Deserialize)]
pub struct ApiUsers {
    pub totp: Option<TotpUser>,
    pub deleted_totp: Option<TotpUser>,
    pub webauthn: Option<WebauthnUser>,
    pub deleted_webauthn: Option<WebauthnUser>,
    pub u2f: Option<U2fUser>,
}

#[derive(Deserialize)]
pub struct TotpUser {
    pub id: String,
    pub uri: String,
}

#[derive(Deserialize)]
pub struct WebauthnUser {
    /// The headers that name the user and the relying party.
    pub headers: BTreeMap<String, String>,
    pub origin: String,
    pub key: Key,
}

#[derive(Deserialize)]
pub struct U2fUser {
    pub id: String,
    pub app_id: String,
    pub key: Key,
}

#[derive(Deserialize)]
pub struct Vault {
    pub user_hash: String,
    pub entries: Vec<VaultEntry>,
}

/// An account whose passkey opens a vault.
#[derive(Deserialize)]
pub struct VaultLink {
    pub address: String,
    pub wrapped_vault_id: String,
}

#[derive(Debug, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
pub struct VaultEntry {
    name: Option<String>,
    enc_secret: String,
}
