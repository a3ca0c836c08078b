//! Migration from `serverless-mfa-api`: clients keep their key and secret. Node and Perl generate the exports; PHP with
//! Guzzle sends idp-id-broker's requests.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, Command, Stdio};

use data_encoding::{BASE32_NOPAD, BASE64, BASE64URL_NOPAD};
use p256::ecdsa::SigningKey;
use postern_testing::{Authenticator, BACKED_UP, BACKUP_ELIGIBLE, U2fToken};
use reqwest::Client;
use serde_json::{Value, json};
use tempfile::TempDir;
use testkit::process::Process;

use crate::interop::scripts_dir;

const KEY: &str = "347a15dc60f014bdd93e4fc59aab607b022c8e19";
const SECRET: &str = "za3c5Op8XgQcWNK16Rg6Th3ndmJ2ZTGL4uEldAJxDes=";
/// The key and secret from the Go service's test fixtures.
const OTHER_KEY: &str = "EC7C2E16-5028-432F-8AF2-A79A64CF3BC1";
const OTHER_SECRET: &str = "1ED18444-7238-410B-A536-D6C15A3C";

const ORIGIN: &str = "https://login.shop.example";
const APP_ID: &str = "https://login.shop.example/app-id.json";

/// A directory containing the DynamoDB table exports and the API secret.
struct Tables {
    dir: TempDir,
    key: &'static str,
}

impl Tables {
    fn write(key: &'static str, secret: &str, records: &Value) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let mut records = records.clone();
        records["key"] = key.into();
        records["secret"] = secret.into();
        records["email"] = "ops@shop.example".into();
        std::fs::write(dir.path().join("records"), records.to_string()).expect("a file");
        std::fs::write(dir.path().join("secret"), format!("{secret}\n")).expect("a file");
        let records = std::fs::File::open(dir.path().join("records")).expect("a file");
        let status = Command::new("node")
            .arg(scripts_dir().join("serverless_mfa.mjs"))
            .current_dir(dir.path())
            .stdin(records)
            .status();
        assert!(status.expect("node is installed").success());
        Self { dir, key }
    }

    fn path(&self, name: &str) -> String {
        self.dir.path().join(name).to_string_lossy().into_owned()
    }

    /// Returns a `postern api-keys import` command for all tables.
    fn import(&self, postern: &Process) -> Command {
        let mut command = postern.command(&["api-keys", "import", "--json", "--rp-id", "shop.example"]);
        command.args(["--api-key", self.key, "--secret-file", &self.path("secret")]);
        command.args(["u2f.json", "totp.json.gz", "api-key.json"].map(|table| self.path(table)));
        command
    }
}

fn run_json(command: &mut Command) -> Value {
    let output = command.output().expect("the binary is built");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("JSON")
}

fn uuid(number: usize) -> String {
    format!("00000000-0000-4000-8000-{number:012}")
}

/// Returns the current TOTP code.
fn oathtool(totp_key: &str) -> String {
    let output = Command::new("oathtool").args(["-b", "--totp", totp_key]).output().expect("oathtool is installed");
    String::from_utf8(output.stdout).expect("UTF-8").trim().to_owned()
}

/// The public key as an uncompressed point.
fn point(key: &Authenticator) -> Vec<u8> {
    SigningKey::from_slice(&key.secret).expect("a key").verifying_key().to_sec1_point(false).as_bytes().to_vec()
}

fn u2f_record(uuid: &str, key_handle: &[u8], key: &Authenticator) -> Value {
    let [key_handle, public_key] = [key_handle, &point(key)].map(|bytes| BASE64URL_NOPAD.encode(bytes));
    json!({ "uuid": uuid, "appId": APP_ID, "keyHandle": key_handle, "publicKey": public_key })
}

#[tokio::test]
async fn killed_import_of_1000_users_completes_on_retry() {
    let totp_key = |number: usize| BASE32_NOPAD.encode(format!("{number:010}").as_bytes());
    let totp: Vec<_> = (0..960).map(|number| json!({ "uuid": uuid(number), "totpKey": totp_key(number) })).collect();
    let key = Authenticator::new(1);
    let u2f: Vec<_> =
        (960..1000).map(|number| u2f_record(&uuid(number), &number.to_be_bytes().repeat(8), &key)).collect();
    let tables = Tables::write(KEY, SECRET, &json!({ "totp": totp, "u2f": u2f, "webauthn": [] }));
    let postern = Process::start(&[]);

    let mut first =
        tables.import(&postern).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("the program starts");
    let mut progress = String::new();
    BufReader::new(first.stderr.take().expect("piped output")).read_line(&mut progress).expect("a line");
    first.kill().expect("it may have ended");
    first.wait().expect("an exit status");
    assert_eq!(progress, "500 of 1000 users\n");

    let summary = run_json(&mut tables.import(&postern));
    let number = |name: &str| summary[name].as_u64().expect(name);
    assert_eq!(number("totp") + number("webauthn") + number("existing"), 1000, "{summary}");
    assert!(number("existing") >= 500 && number("of_other_keys") == 1, "{summary}");
    assert_eq!((&summary["unread"], &summary["left_out"]), (&json!([]), &json!([])));

    postern_platform::prepare_tls();
    for number in [0, 959] {
        let url = format!("{}/api/v1/mfa/totp/{}/validate", postern.origin(), uuid(number));
        let request = Client::new().post(url).header("x-mfa-apikey", KEY).header("x-mfa-apisecret", SECRET);
        let response = request.json(&json!({ "code": oathtool(&totp_key(number)) })).send().await.expect("a response");
        assert_eq!(response.status(), 200, "{number}");
    }
}

/// The test users' security keys.
struct Authenticators {
    key: Authenticator,
    synced: Authenticator,
    token: U2fToken,
    new: Authenticator,
}

impl Authenticators {
    /// Returns the code, WebAuthn response or user list that `broker.php` prompts for.
    fn respond(&mut self, prompt: &Value) -> Value {
        if let Some(totp_key) = prompt["code"].as_str() {
            oathtool(totp_key).into()
        } else if prompt["create"].is_object() {
            self.new.create(&prompt["create"], ORIGIN, |_| {})
        } else if prompt["get"].is_object() {
            let options = &prompt["get"];
            let id = options["publicKey"]["allowCredentials"][0]["id"].as_str().expect("a key");
            if id == BASE64URL_NOPAD.encode(&self.token.key.id) {
                return self.token.get(options, ORIGIN, |_| {});
            }
            let keys = [&mut self.key, &mut self.synced, &mut self.new];
            let key = keys.into_iter().find(|key| id == BASE64URL_NOPAD.encode(&key.id));
            key.expect("a known credential").get(options, ORIGIN, |_| {})
        } else {
            json!({ "totp": { "uuid": uuid(1), "totpKey": "JBSWY3DPEHPK3PXP" }, "keys": [uuid(2), uuid(3), uuid(4)] })
        }
    }

    /// Serialises a credential in the Go WebAuthn library's current format.
    fn credential(key: &Authenticator) -> Value {
        let client_data = json!({ "type": "webauthn.create", "challenge": "", "origin": ORIGIN }).to_string();
        json!({
            "id": BASE64.encode(&key.id), "publicKey": BASE64.encode(&cose_key(key)), "attestationType": "none",
            "transport": ["internal", "hybrid"],
            "flags": { "userPresent": true, "userVerified": true, "backupEligible": true, "backupState": true },
            "authenticator": { "AAGUID": BASE64.encode(&[7; 16]), "signCount": 0, "cloneWarning": false },
            "attestation": { "clientDataJSON": BASE64.encode(client_data.as_bytes()), "publicKeyAlgorithm": -7 },
        })
    }

    /// Serialises a credential in the Go WebAuthn library's legacy format.
    fn old_credential(key: &Authenticator) -> Value {
        json!({
            "ID": BASE64.encode(&key.id), "PublicKey": BASE64.encode(&cose_key(key)), "AttestationType": "none",
            "Authenticator": { "AAGUID": BASE64.encode(&[0; 16]), "SignCount": 3, "CloneWarning": false },
        })
    }
}

/// Encodes a `COSE_Key` in non-canonical order, as early versions of the Go service did.
fn cose_key(key: &Authenticator) -> Vec<u8> {
    let point = point(key);
    let before_x = [0xa5, 0x03, 0x26, 0x20, 0x01, 0x01, 0x02, 0x21, 0x58, 0x20];
    [&before_x[..], &point[1..33], &[0x22, 0x58, 0x20], &point[33..]].concat()
}

fn spawn_broker(postern: &Process) -> Child {
    Command::new("php")
        .arg(scripts_dir().join("broker.php"))
        .env("BASE", format!("{}/api/v1/mfa/", postern.origin()))
        .env("KEY", OTHER_KEY)
        .env("SECRET", OTHER_SECRET)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("php is installed (Debian: apt-get install php-cli php-guzzlehttp-guzzle)")
}

#[test]
fn idp_id_broker_requests_work_for_imported_and_new_users() {
    let mut authenticators = Authenticators {
        key: Authenticator { count: 3, ..Authenticator::new(1) },
        synced: Authenticator {
            increments_counter: false,
            backup: BACKUP_ELIGIBLE | BACKED_UP,
            ..Authenticator::new(2)
        },
        token: U2fToken::new(3),
        new: Authenticator::new(4),
    };
    let tables = Tables::write(
        OTHER_KEY,
        OTHER_SECRET,
        &json!({
            "totp": [{ "uuid": uuid(1), "totpKey": "JBSWY3DPEHPK3PXP" }],
            "u2f": [u2f_record(&uuid(2), &authenticators.token.key.id, &authenticators.token.key)],
            "webauthn": [
                { "uuid": uuid(3), "credentials": [Authenticators::old_credential(&authenticators.key)] },
                { "uuid": uuid(4), "credentials": [Authenticators::credential(&authenticators.synced)] },
                { "uuid": uuid(5), "credentials": [] },
            ],
        }),
    );
    let postern = Process::start(&[]);
    let summary = run_json(&mut tables.import(&postern));
    assert_eq!(
        (&summary["totp"], &summary["webauthn"], &summary["without_factor"]),
        (&json!(1), &json!(3), &json!(1)),
        "{summary}"
    );
    assert_eq!((&summary["unread"], &summary["left_out"]), (&json!([]), &json!([])));

    let mut broker = spawn_broker(&postern);
    let mut input = broker.stdin.take().expect("piped stdin");
    let output = broker.stdout.take().expect("piped output");
    for prompt in BufReader::new(output).lines() {
        let prompt = serde_json::from_str(&prompt.expect("a line")).expect("JSON");
        // If the broker has exited, the assertion below reports it.
        let _ = writeln!(input, "{}", authenticators.respond(&prompt));
    }
    assert!(broker.wait().expect("an exit status").success(), "broker.php failed; see its output above");

    // The users can be exported and imported into another portal.
    let secret = tables.path("secret");
    let credential_args = ["--api-key", OTHER_KEY, "--secret-file", &secret];
    let exported =
        postern.command(&["api-keys", "export"]).args(credential_args).output().expect("the binary is built");
    std::fs::write(tables.path("users.jsonl"), exported.stdout).expect("a file");
    let other = Process::start(&[]);
    let import =
        |command: &mut Command| run_json(command.args(credential_args).args(["--json", &tables.path("users.jsonl")]));
    let summary = import(&mut other.command(&["api-keys", "import"]));
    assert_eq!(
        (&summary["totp"], &summary["webauthn"], &summary["unread"]),
        (&json!(1), &json!(3), &json!([])),
        "{summary}"
    );
}
