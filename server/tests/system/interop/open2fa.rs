//! The unmodified `open2fa` CLI syncs a vault between two devices through two instances.

use std::fs::File;
use std::path::Path;
use std::process::{Command, Output};

use reqwest::{Client, Method};
use serde_json::{Value, json};
use tempfile::TempDir;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;

use crate::interop::tool;

const SHOP_SECRET: &str = "JBSWY3DPEHPK3PXP";
const BANK_SECRET: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const GAME_SECRET: &str = "MFRGGZDFMZTWQ2LKMFRGGZDFMZTWQ2LK";

/// The user hash of an unrelated vault in Postern's native format.
const OTHER_ID: &str = "7xK3pQmB2nVtRz9cWyHd4e";

/// An `open2fa` installation with its own home directory.
struct Device<'p> {
    home: TempDir,
    program: &'p Path,
    api: String,
    uuid: Option<String>,
}

impl<'p> Device<'p> {
    fn new(program: &'p Path, process: &Process, uuid: Option<&str>) -> Self {
        let home = tempfile::tempdir().expect("a directory");
        let api = format!("{}/api/v1/vault", process.origin());
        Self { home, program, api, uuid: uuid.map(str::to_owned) }
    }

    fn run(&self, arguments: &[&str]) -> Output {
        let mut program = Command::new(self.program);
        program.args(arguments).env_clear().env("HOME", self.home.path()).env("OPEN2FA_API_URL", &self.api);
        program.env("PATH", "/usr/bin:/bin").envs(self.uuid.iter().map(|uuid| ("OPEN2FA_UUID", uuid)));
        // Answers the confirmation prompt.
        let yes = self.home.path().join("yes");
        std::fs::write(&yes, "y\n").expect("it is written");
        program.stdin(File::open(yes).expect("a file")).output().expect("the program runs")
    }

    #[track_caller]
    fn run_ok(&self, arguments: &[&str]) -> String {
        let Output { status, stdout, stderr } = self.run(arguments);
        let output = String::from_utf8_lossy(&stdout);
        let errors = String::from_utf8_lossy(&stderr);
        assert!(status.success(), "open2fa {arguments:?}: {status}\n{output}\n{errors}");
        output.into_owned()
    }

    /// Runs a list command and returns the name and key of each secret.
    #[track_caller]
    fn list_secrets(&self, arguments: &[&str]) -> Vec<(String, String)> {
        let output = self.run_ok(arguments);
        let rows =
            output.lines().skip_while(|line| !line.starts_with("----")).skip(1).filter_map(|line| line.split_once(' '));
        rows.map(|(name, key)| (name.to_owned(), key.trim().to_owned())).collect()
    }

    fn generated_uuid(&self) -> String {
        std::fs::read_to_string(self.home.path().join(".open2fa/open2fa.uuid")).expect("its file").trim().to_owned()
    }
}

fn pairs(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
    pairs.iter().map(|(name, key)| ((*name).to_owned(), (*key).to_owned())).collect()
}

/// Calls the vault API for the native-format vault, as the vault page does.
async fn call_native_vault(process: &Process, method: Method, body: Value) -> Value {
    postern_platform::prepare_tls();
    let request = Client::new().request(method, format!("{}/api/v1/vault/totps", process.origin()));
    let response = request.header("X-User-Hash", OTHER_ID).json(&body).send().await.expect("a response");
    assert_eq!(response.status(), 200);
    response.json().await.expect("JSON")
}

#[tokio::test(flavor = "multi_thread")]
async fn open2fa_cli_syncs_a_vault_between_two_devices() {
    let program = tool("bin/open2fa");
    let redis = RedisServer::start();
    let settings = [("POSTERN_REDIS_URL", &*redis.url()), ("POSTERN_MASTER_KEY", MASTER_KEY)];
    let first = Process::start(&settings);
    let second = Process::start(&settings);
    let v2 = json!({ "totps": [{ "enc_secret": "v2.AAAAAAAAAAAAAAAAAAAAAAAAAAAA", "name": null }] });
    call_native_vault(&first, Method::POST, v2.clone()).await;

    let phone = Device::new(&program, &first, None);
    assert!(phone.run_ok(&["remote", "init"]).contains("initialized with UUID"));
    let uuid = phone.generated_uuid();
    let laptop = Device::new(&program, &second, Some(&uuid));
    assert!(!laptop.run(&["remote", "pull"]).status.success(), "there is nothing yet");
    for (key, name) in [(SHOP_SECRET, "Shop"), (BANK_SECRET, "Bank")] {
        phone.run_ok(&["add", key, name]);
    }
    assert!(phone.run_ok(&["remote", "push"]).contains("Pushed 2 secret(s)"));
    assert!(phone.run_ok(&["remote", "push"]).contains("Pushed 2 secret(s)"), "pushing is idempotent");
    assert_eq!(phone.list_secrets(&["remote", "list", "-s"]), pairs(&[("Bank", BANK_SECRET), ("Shop", SHOP_SECRET)]));

    laptop.run_ok(&["remote", "pull"]);
    assert_eq!(laptop.list_secrets(&["list", "-s"]), pairs(&[("Bank", BANK_SECRET), ("Shop", SHOP_SECRET)]));
    laptop.run_ok(&["add", GAME_SECRET, "Game"]);
    assert!(laptop.run_ok(&["remote", "push"]).contains("Pushed 3 secret(s)"));
    assert!(laptop.run_ok(&["remote", "delete", SHOP_SECRET]).contains("Deleted 1 secret(s)"));
    assert!(laptop.run_ok(&["remote", "delete", SHOP_SECRET]).contains("Deleted 0 secret(s)"), "already deleted");
    assert_eq!(phone.list_secrets(&["remote", "list", "-s"]), pairs(&[("Bank", BANK_SECRET), ("Game", GAME_SECRET)]));
    phone.run_ok(&["remote", "pull"]);
    assert_eq!(phone.list_secrets(&["list", "-s"]).len(), 3);
    assert!(phone.run_ok(&["remote", "info", "-s"]).contains("Remote Secrets: 2"));

    for name in ["Bank", "Game"] {
        assert!(phone.run_ok(&["remote", "delete", "--name", name]).contains("Deleted 1 secret(s)"));
    }
    assert!(!phone.run(&["remote", "pull"]).status.success(), "with the last one the vault is gone");
    assert_eq!(
        call_native_vault(&second, Method::GET, Value::Null).await["totps"],
        v2["totps"],
        "the other vault is unchanged"
    );
}
