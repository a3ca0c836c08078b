//! Upgrades: the store and the backup of every release since 0.6.0 must still sign people in with every kind of factor.
//!
//! `release_fixtures/` has one folder per release, and one more with a whole [`organisation`]. The folder of 0.5.0 is
//! there to be [refused](too_old). To add the folder of the current version, extend [`RELEASES`] and run
//! `SAVE_RELEASE_FIXTURES=1 cargo test --workspace --test integration release_fixtures::slow::current`.
//! Never change a released folder.

mod organisation;
mod too_old;
mod upgrade;

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use flate2::Compression;
use flate2::read::{GzDecoder, GzEncoder};
use postern_testing::Authenticator;
use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use testkit::Phone;
use testkit::browser::{Browser, TestResponse};
use testkit::process::{MASTER_KEY, Process};
use testkit::radius::{Outcome, RadiusClient};
use testkit::redis::RedisServer;
use testkit::smtp::SmtpServer;

use self::organisation::Organisation;

/// The releases whose data this version must read.
const RELEASES: [&str; 2] = ["0.6.0", "0.7.0"];

const ORIGIN: &str = "https://mfa.example.org";
const REDIRECT_URI: &str = "https://wiki.example.org/callback";

/// The Unix time at which all fixtures are made. The clock is frozen, so they never expire.
const CREATED_AT: u64 = 1_800_000_000;
const UPGRADED_AT: u64 = CREATED_AT + 24 * 60 * 60;

const STORE_FILES: [&str; 2] = ["postern.redb", "store-id"];
const BACKUP_FILE: &str = "postern.backup";
const MANIFEST_FILE: &str = "manifest.json";

/// Two hardware tokens. Their seeds are in hexadecimal for the import and in Base32 for their codes.
const TOKENS_CSV: &str = "serial,seed,type\n\
    TK1,3132333435363738393031323334353637383930,totp\n\
    TK2,3039383736353433323130393837363534333231,hotp\n";
const TOTP_TOKEN: &str = "otpauth://totp/TK1?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const HOTP_TOKEN: &str = "otpauth://hotp/TK2?secret=GA4TQNZWGU2DGMRRGA4TQNZWGU2DGMRR";

/// The number of HOTP codes that a restore skips: the next one and the look-ahead window.
const SKIPPED_HOTP_CODES: u64 = 11;

/// The secrets and identifiers that the operator, the people and an application keep outside the store. A new field
/// needs `#[serde(default)]`, because released manifests never change.
#[derive(Serialize, Deserialize)]
struct Manifest {
    master_key: String,
    application: Application,
    jwks: Value,
    /// The shared secret of a RADIUS client on 127.0.0.1. The fixture `0.6.0-upgraded` has none.
    #[serde(default)]
    radius_secret: Option<String>,
    accounts: Vec<Account>,
    #[serde(default, skip_serializing)]
    organisation: Option<Organisation>,
}

impl Manifest {
    fn read(folder: &Path) -> Self {
        serde_json::from_slice(&fs::read(folder.join(MANIFEST_FILE)).expect("a manifest")).expect("a manifest")
    }
}

#[derive(Serialize, Deserialize)]
struct Application {
    client_id: String,
    client_secret: String,
}

#[derive(Serialize, Deserialize)]
struct Account {
    address: String,
    factor: Factor,
    /// The claim `sub`, by which the application knows the account.
    subject: String,
    refresh_token: String,
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
enum Factor {
    EmailCode,
    Totp { uri: String },
    Hotp { uri: String, counter: u64 },
    SecurityKey(Key),
    Passkey(Key),
    RecoveryCode { code: String },
}

#[derive(Serialize, Deserialize)]
struct Key {
    seed: u8,
    count: u32,
    verifies_user: bool,
    user_handle: Option<String>,
}

impl Key {
    async fn register(browser: &mut Browser, seed: u8, verifies_user: bool) -> Self {
        let mut key = Authenticator { verifies_user, ..Authenticator::new(seed) };
        let options = browser.api_post("/security-keys/registration", json!({})).await.expect(200);
        browser.api(Method::PUT, "/security-keys/registration", key.create(&options, ORIGIN, |_| {})).await.expect(201);
        Self { seed, count: key.count, verifies_user, user_handle: key.user_handle }
    }

    fn sign(&self, options: &TestResponse) -> Value {
        let count = self.count;
        let verifies_user = self.verifies_user;
        let user_handle = self.user_handle.clone();
        let mut key = Authenticator { count, verifies_user, user_handle, ..Authenticator::new(self.seed) };
        key.get(&options.expect(200), ORIGIN, |_| {})
    }
}

/// The real binary, with the embedded store unless it is given Redis.
struct Installation {
    process: Process,
    mail: SmtpServer,
    redis_nodes: Vec<RedisServer>,
}

impl Installation {
    async fn new(master_key: &str, now: u64) -> Self {
        let mail = SmtpServer::start().await;
        let process = Process::new(&[
            ("POSTERN_MASTER_KEY", master_key),
            ("POSTERN_PUBLIC_ORIGIN", ORIGIN),
            ("POSTERN_SIGN_UP", "open"),
            ("POSTERN_SMTP_URL", &mail.url()),
            ("POSTERN_MAIL_FROM", "Postern <mfa@example.org>"),
            ("POSTERN_LIMITS_EMAILS_PER_NETWORK", "1000"),
            ("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0"),
        ]);
        process.set_clock(now);
        Self { process, mail, redis_nodes: Vec::new() }
    }

    /// Returns a portal without data, at the time of the upgrade.
    async fn empty(folder: &Path, store: StoreKind) -> Self {
        let mut portal = Self::new(&Manifest::read(folder).master_key, UPGRADED_AT).await;
        match store {
            StoreKind::Embedded => {}
            StoreKind::Redis => {
                let redis = RedisServer::start();
                portal.process.set("POSTERN_REDIS_URL", &redis.url());
                portal.redis_nodes.push(redis);
            }
            StoreKind::RedisCluster => {
                let nodes = RedisServer::start_cluster_of_three();
                portal.process.set("POSTERN_REDIS_URL", &format!("redis-cluster://127.0.0.1:{}", nodes[0].port()));
                portal.redis_nodes.extend(nodes);
            }
        }
        portal.redis_nodes.iter_mut().for_each(RedisServer::enable_append_only_file);
        portal
    }

    /// Returns a portal with the store in `folder`, at the time of the upgrade.
    async fn with_store_of(folder: &Path) -> Self {
        let portal = Self::empty(folder, StoreKind::Embedded).await;
        for name in STORE_FILES {
            portal.unpack(folder, name);
        }
        portal
    }

    /// Copies a file of a fixture to the data directory.
    fn unpack(&self, folder: &Path, name: &str) {
        let file = File::open(folder.join(format!("{name}.gz"))).expect("a fixture");
        save(GzDecoder::new(file), &self.process.data_dir().join(name));
    }

    fn run_json(&self, args: &[&str]) -> Value {
        serde_json::from_slice(&self.run(&[args, &["--json"]].concat())).expect("JSON")
    }

    /// Runs a command in the data directory, and returns its output.
    fn run(&self, args: &[&str]) -> Vec<u8> {
        let output = self.process.command(args).output().expect("the binary is built");
        assert!(output.status.success(), "{args:?}: {}", String::from_utf8_lossy(&output.stderr));
        output.stdout
    }

    fn browser(&self) -> Browser {
        Browser::new(self.process.address, ORIGIN)
    }

    async fn pass_email_step(&self, browser: &mut Browser, address: &str) -> TestResponse {
        let mut inbox = self.mail.inbox(address);
        let page = browser.open("/sign-in").await;
        let page = browser.submit(&page, "/forms/sign-in/send", &[("address", address)]).await;
        page.page(200, "Check your email");
        browser.submit(&page, "/forms/sign-in/check", &[("code", &inbox.next_code().await)]).await
    }

    async fn enrol(&self, browser: &mut Browser, address: &str, kind: &str) -> Factor {
        match kind {
            "email-code" => Factor::EmailCode,
            "totp" => Factor::Totp { uri: enrol_otp(browser, kind, |phone| phone.code_at(CREATED_AT)).await },
            "hotp" => Factor::Hotp { uri: enrol_otp(browser, kind, |phone| phone.hotp_code(0)).await, counter: 1 },
            "totp-token" => {
                let codes = [CREATED_AT - 30, CREATED_AT].map(|time| Phone::scan(TOTP_TOKEN).code_at(time));
                self.assign_token(browser, address, "TK1", codes).await;
                Factor::Totp { uri: TOTP_TOKEN.to_owned() }
            }
            "hotp-token" => {
                let codes = [0, 1].map(|counter| Phone::scan(HOTP_TOKEN).hotp_code(counter));
                self.assign_token(browser, address, "TK2", codes).await;
                Factor::Hotp { uri: HOTP_TOKEN.to_owned(), counter: 2 }
            }
            "security-key" => Factor::SecurityKey(Key::register(browser, 1, false).await),
            "passkey" => Factor::Passkey(Key::register(browser, 2, true).await),
            "recovery-code" => {
                enrol_otp(browser, "totp", |phone| phone.code_at(CREATED_AT)).await;
                let page = browser.post_form("/forms/account/recovery-codes", &[]).await;
                Factor::RecoveryCode { code: page.texts("#codes code").remove(0) }
            }
            _ => panic!("unknown kind {kind}"),
        }
    }

    async fn assign_token(&self, browser: &mut Browser, address: &str, serial: &str, [code, next]: [String; 2]) {
        self.run(&["hardware-tokens", "assign", serial, address]);
        let page = browser.open("/account/hardware-token").await;
        let codes = [("code", code.as_str()), ("next_code", next.as_str())];
        let confirmed = browser.post(&page, "/forms/account/hardware-token", &codes).await;
        assert_eq!(browser.follow(confirmed).await.status, 200);
        assert_eq!(browser.get("/account/hardware-token").await.location().as_deref(), Some("/account"));
    }

    /// Returns the browser if the sign-in succeeds. An HOTP token first advances by `skipped_codes`.
    async fn sign_in(&self, account: &Account, now: u64, skipped_codes: u64) -> Option<Browser> {
        let mut browser = self.browser();
        if let Factor::Passkey(key) = &account.factor {
            let assertion = key.sign(&browser.api_post("/passkeys/authentication", json!({})).await);
            browser.api(Method::PUT, "/passkeys/authentication", assertion).await;
        } else {
            let page = self.pass_email_step(&mut browser, &account.address).await;
            let second_step = match &account.factor {
                Factor::EmailCode | Factor::Passkey(_) => None,
                Factor::Totp { uri } => Some(("totp", "code", Phone::scan(uri).code_at(now))),
                Factor::Hotp { uri, counter } => {
                    Some(("hotp", "code", Phone::scan(uri).hotp_code(counter + skipped_codes)))
                }
                Factor::SecurityKey(key) => {
                    let options = browser.post_form("/forms/sign-in/key-options", &[]).await;
                    Some(("security-key", "answer", key.sign(&options).to_string()))
                }
                Factor::RecoveryCode { code } => Some(("recovery", "code", code.clone())),
            };
            if let Some((form, field, value)) = second_step {
                page.page(200, "Confirm with a second method");
                browser.post_form(&format!("/forms/sign-in/{form}"), &[(field, &value)]).await;
            }
        }
        (browser.get("/account").await.status == 200).then_some(browser)
    }

    /// Signs in to the application. Returns the claim `sub` and a refresh token.
    async fn authorize(&self, browser: &mut Browser, application: &Application) -> (String, String) {
        let query = format!("client_id={}&redirect_uri={REDIRECT_URI}", application.client_id);
        let response = browser.get(&format!("/oidc/authorize?{query}&response_type=code&scope=offline_access")).await;
        let callback = url::Url::parse(&response.location().expect("a redirect")).expect("the redirect URI");
        let (_, code) = callback.query_pairs().find(|(name, _)| name == "code").expect("a code");
        let grant = [("grant_type", "authorization_code"), ("code", &code), ("redirect_uri", REDIRECT_URI)];
        let tokens = self.request_tokens(application, &grant).await.expect(200);
        let request = browser.request(Method::GET, "/oidc/userinfo").bearer_auth(text(&tokens["access_token"]));
        (text(&browser.send(request).await.expect(200)["sub"]), text(&tokens["refresh_token"]))
    }

    async fn request_tokens(&self, application: &Application, grant: &[(&str, &str)]) -> TestResponse {
        let mut client = self.browser();
        let request = client.request(Method::POST, "/oidc/token").form(grant);
        client.send(request.basic_auth(&application.client_id, Some(&application.client_secret))).await
    }
}

fn text(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}

/// Enrols a TOTP or HOTP factor, and returns its `otpauth:` URI.
async fn enrol_otp(browser: &mut Browser, kind: &str, first_code: fn(&Phone) -> String) -> String {
    let uri = text(&browser.api_post(&format!("/{kind}"), json!({})).await.expect(201)["uri"]);
    let verified = browser.api_post(&format!("/{kind}/verify"), json!({ "otp": first_code(&Phone::scan(&uri)) })).await;
    assert_eq!(verified.expect(200)["status"], true);
    uri
}

/// Makes a store with one account for each kind of factor, and saves it in `folder` with its backup.
async fn generate(folder: &Path) {
    let mut portal = Installation::new(MASTER_KEY, CREATED_AT).await;
    portal.process.start_again();
    fs::write(portal.process.data_dir().join("tokens.csv"), TOKENS_CSV).expect("a writable directory");
    portal.run(&["hardware-tokens", "import", "tokens.csv"]);
    let added = portal.run(&["apps", "add", "Wiki", "--redirect-uri", REDIRECT_URI, "--level", "1", "--json"]);
    let application = serde_json::from_slice(&added).expect("credentials");
    let radius_secret = Some(text(&portal.run_json(&["apps", "add", "SSH", "--radius-client", "127.0.0.1"])["secret"]));
    let mut accounts = Vec::new();
    for kind in ["email-code", "totp", "hotp", "totp-token", "hotp-token", "security-key", "passkey", "recovery-code"] {
        let address = format!("{kind}@example.org");
        let mut browser = portal.browser();
        portal.pass_email_step(&mut browser, &address).await.page(200, "Your applications");
        let factor = portal.enrol(&mut browser, &address, kind).await;
        let (subject, refresh_token) = portal.authorize(&mut browser, &application).await;
        accounts.push(Account { address, factor, subject, refresh_token });
    }
    let jwks = portal.browser().get("/oidc/jwks").await.expect(200);
    portal.process.stop();
    portal.run(&["backup", BACKUP_FILE]);
    for name in STORE_FILES.into_iter().chain([BACKUP_FILE]) {
        let file = File::open(portal.process.data_dir().join(name)).expect("a file");
        save(GzEncoder::new(file, Compression::best()), &folder.join(format!("{name}.gz")));
    }
    let manifest =
        Manifest { master_key: MASTER_KEY.to_owned(), application, jwks, radius_secret, accounts, organisation: None };
    let manifest = serde_json::to_string_pretty(&manifest).expect("JSON") + "\n";
    save(manifest.as_bytes(), &folder.join(MANIFEST_FILE));
}

fn save(mut contents: impl io::Read, path: &Path) {
    io::copy(&mut contents, &mut File::create_new(path).expect("a new file")).expect("readable contents");
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum StoreKind {
    Embedded,
    Redis,
    RedisCluster,
}

/// Where the accounts of a portal come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    /// A store that was kept or upgraded.
    Store,
    /// A store that was created by 0.1.0. Its first upgrade ended its OpenID Connect grants.
    ConvertedStore,
    /// A backup. What a restore invalidates is in `docs/operate/restore.md`.
    Backup,
}

async fn verify_store(folder: &Path) {
    println!("the store in {}", folder.display());
    let portal = Installation::with_store_of(folder).await;
    verify(portal, folder, Source::Store).await;
}

async fn verify_backup(folder: &Path, store: StoreKind) {
    println!("the backup in {}, restored to {store:?}", folder.display());
    let portal = Installation::empty(folder, store).await;
    portal.unpack(folder, BACKUP_FILE);
    portal.run(&["restore", BACKUP_FILE]);
    verify(portal, folder, Source::Backup).await;
}

/// Starts a portal, and compares it with the manifest in `folder`.
async fn verify(mut portal: Installation, folder: &Path, source: Source) {
    let Manifest { application, jwks, radius_secret, accounts, organisation, .. } = Manifest::read(folder);
    let is_restored = source == Source::Backup;
    // TOTP codes from around the time of a restore are rejected.
    let now = UPGRADED_AT + 5 * 60;
    portal.process.set_clock(now);
    portal.process.start_again();
    assert_eq!(portal.browser().get("/oidc/jwks").await.expect(200), jwks);
    for account @ Account { address, factor, subject, refresh_token } in &accounts {
        let refresh = [("grant_type", "refresh_token"), ("refresh_token", refresh_token)];
        let refreshed = portal.request_tokens(&application, &refresh).await;
        assert_eq!(refreshed.status, if source == Source::Store { 200 } else { 400 }, "{address}: {}", refreshed.body);

        let browser = portal.sign_in(account, now, if is_restored { SKIPPED_HOTP_CODES } else { 0 }).await;
        let is_invalidated = is_restored && matches!(factor, Factor::RecoveryCode { .. });
        assert_eq!(browser.is_some(), !is_invalidated, "{address}");
        if let Some(mut browser) = browser {
            assert_eq!(&portal.authorize(&mut browser, &application).await.0, subject, "{address}");
        }
    }
    if let Some(organisation) = organisation {
        organisation.verify(&portal, now).await;
    }
    if let Some(secret) = radius_secret {
        verify_radius(&portal, &secret, &accounts, now + 30).await;
    }

    portal.run(&["audit", "verify"]);
    // This decrypts every record, including the kinds that nothing above has read.
    portal.run(&["backup", "new.backup"]);
    portal.run(&["restore", "--check", "new.backup"]);
}

async fn verify_radius(portal: &Installation, secret: &str, accounts: &[Account], now: u64) {
    portal.process.set_clock(now);
    let client = RadiusClient::connect(portal.process.radius(), secret).await;
    for Account { address, factor, .. } in accounts {
        if let Factor::Totp { uri } = factor {
            assert_eq!(client.log_in(address, &Phone::scan(uri).code_at(now)).await, Outcome::Accept, "{address}");
        }
    }
}

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/integration/release_fixtures").join(name)
}

#[tokio::test(flavor = "multi_thread")]
async fn store_of_every_release_signs_in_with_every_factor() {
    for folder in RELEASES.map(fixture) {
        verify_store(&folder).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn store_that_0_6_0_has_upgraded_keeps_the_whole_organisation() {
    let folder = fixture("0.6.0-upgraded");
    verify(Installation::with_store_of(&folder).await, &folder, Source::ConvertedStore).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_of_every_release_signs_in_with_every_factor_on_the_embedded_store() {
    for folder in RELEASES.map(fixture) {
        verify_backup(&folder, StoreKind::Embedded).await;
    }
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn backup_of_every_release_signs_in_with_every_factor_on_redis() {
        for folder in RELEASES.map(fixture) {
            verify_backup(&folder, StoreKind::Redis).await;
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn backup_of_every_release_signs_in_with_every_factor_on_redis_cluster() {
        for folder in RELEASES.map(fixture) {
            verify_backup(&folder, StoreKind::RedisCluster).await;
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn current_version_generates_fixtures_that_sign_in_with_every_factor() {
        let generated = tempfile::tempdir().expect("a directory");
        generate(generated.path()).await;
        verify_store(generated.path()).await;

        verify_backup(generated.path(), StoreKind::Embedded).await;

        if std::env::var_os("SAVE_RELEASE_FIXTURES").is_some() {
            let folder = fixture(env!("CARGO_PKG_VERSION"));
            fs::create_dir(&folder).expect("this version has no fixtures yet");
            for file in fs::read_dir(generated.path()).expect("a directory").map(|entry| entry.expect("an entry")) {
                fs::copy(file.path(), folder.join(file.file_name())).expect("a writable directory");
            }
        }
    }
}
