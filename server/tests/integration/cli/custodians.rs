//! The `postern quorum` commands, run offline and against two instances that share a Redis server.

use std::fs;
use std::io::Write as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Stdio};

use postern_core::factor::shared_secret::SharedSecret;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;
use postern_quorum::Share;
use serde_json::{Value, json};
use tempfile::TempDir;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;

const TOTP_URI: &str =
    "otpauth://totp/Cloud:root?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Cloud&algorithm=SHA256&digits=8";
const PORTAL: &str = "http://localhost:3000";

/// A custodian's computer: a working directory and an HTTP proxy that selects the server instance.
struct Machine {
    dir: TempDir,
    proxy: String,
}

impl Machine {
    /// Returns a machine whose proxy is unreachable.
    fn offline() -> Self {
        Self { dir: tempfile::tempdir().expect("a directory"), proxy: "http://127.0.0.1:1".to_owned() }
    }

    fn connected_to(process: &Process) -> Self {
        Self { proxy: format!("http://{}", process.address), ..Self::offline() }
    }

    fn path(&self) -> &Path {
        self.dir.path()
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.path().join(name), text).expect("a writable directory");
    }

    /// Runs a command and returns its exit code, stdout and stderr.
    fn run(&self, args: &str, input: &str) -> (i32, String, String) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_postern"));
        command.arg("quorum").args(args.split(' ')).env_clear().env("http_proxy", &self.proxy).current_dir(self.path());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("the binary is built");
        // The command may exit without reading stdin.
        let _ = child.stdin.take().expect("piped stdin").write_all(input.as_bytes());
        let output = child.wait_with_output().expect("an exit status");
        let [stdout, stderr] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).expect("UTF-8"));
        (output.status.code().expect("an exit code"), stdout, stderr)
    }

    /// Asserts that a command succeeds and returns its JSON output.
    fn json(&self, args: &str, input: &str) -> Value {
        let (status, stdout, stderr) = self.run(&format!("{args} --json"), input);
        assert_eq!((status, stderr.as_str()), (0, ""), "{args}: {stdout}");
        serde_json::from_str(&stdout).expect("JSON")
    }

    /// Asserts that a command fails and returns its JSON error.
    fn json_error(&self, args: &str, input: &str) -> Value {
        let (status, stdout, stderr) = self.run(&format!("{args} --json"), input);
        assert_eq!(status, 1, "{args}: {stdout}");
        let failure: Value = serde_json::from_str(&stdout).expect("JSON");
        assert_eq!(stderr, format!("postern: {}\n", failure["error"].as_str().expect("an error message")));
        failure
    }
}

fn code_now() -> String {
    TOTP_URI.parse::<SharedSecret>().expect("a secret").code(SystemClock.now()).0.expose().clone()
}

#[test]
fn three_of_five_custodians_generate_a_code_across_two_instances() {
    let redis = RedisServer::start();
    let settings =
        [("POSTERN_REDIS_URL", &*redis.url()), ("POSTERN_PUBLIC_ORIGIN", PORTAL), ("POSTERN_MASTER_KEY", MASTER_KEY)];
    let [first, second] = [Process::start(&settings), Process::start(&settings)];
    let dealer = Machine::connected_to(&first);
    let custodians: Vec<_> = [&first, &second, &first, &second, &first].map(Machine::connected_to).into();
    // The secret is split by the server, by the CLI and by the browser.
    for mode_flags in ["", " --offline --drill", " in a browser"] {
        let split_output = if mode_flags == " in a browser" {
            serde_json::from_str(include_str!("../../../../app/tests/mfa/quorum/shares.json")).expect("JSON")
        } else {
            dealer.json(&format!("deal --shares 5 --threshold 3{mode_flags}"), TOTP_URI)
        };
        for (index, custodian) in custodians.iter().enumerate() {
            custodian.write("share", split_output["shares"][index].as_str().expect("a share"));
        }
        if let Some(drill) = split_output["drill"].as_str() {
            let response = format!("drill answer {drill} --share-file share");
            let drill_status = custodians[1].json(&response, "");
            let answered_flags = |drill: &Value| [0, 1, 2].map(|index| drill["custodians"][index]["answered"] == true);
            assert_eq!(answered_flags(&drill_status), [false, true, false]);
            assert_eq!(answered_flags(&dealer.json(&format!("drill start {drill}"), "")), [false; 3]);
            let (_, status, _) = dealer.run(&format!("drill status {drill}"), "");
            assert!(status.contains("0 of 5 custodians"), "{status}");
            let other_shares = include_str!("../../../../app/tests/mfa/quorum/shares.json");
            let failure = dealer.json_error(&format!("drill answer {drill}"), other_shares);
            assert_eq!(failure["error"], "This share belongs to another set of shares.");
            assert_eq!(dealer.json_error(&format!("drill delete {drill}"), other_shares)["type"], "urn:postern:wrong");
            assert_eq!(
                custodians[1].json(&format!("drill delete {drill} --share-file share"), "")["status"],
                "deleted"
            );
            assert_eq!(dealer.json_error(&format!("drill status {drill}"), "")["type"], "urn:postern:no-drill");
        }
        let private = format!("private{mode_flags}").replace(' ', "");
        let session = custodians[4].json(&format!("ask --share-file share --ttl 600 --private-file {private}"), "");
        assert_eq!((&session["private"], &session["prefix"]), (&Value::Null, &split_output["prefix"]));
        let mode = fs::metadata(custodians[4].path().join(&private)).expect("a file").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        let id = session["id"].as_str().expect("an id");
        let code = format!("code {id} --private-file {private}");
        let incomplete_error = custodians[4].json_error(&code, "");
        assert_eq!(
            incomplete_error,
            json!({ "error": "1 of 3 custodians have approved.", "type": "urn:postern:incomplete" })
        );

        let joined = custodians[1].json(&format!("join {PORTAL}/quorum/{id} --share-file share"), "");
        assert_eq!(joined["status"], "joined");
        let share = fs::read_to_string(custodians[2].path().join("share")).expect("a share");
        assert_eq!(
            custodians[2].run(&format!("join {id}"), &share),
            (0, "Your share was accepted.\n".to_owned(), String::new())
        );
        let progress = custodians[0].json(&format!("status {id}"), "");
        assert_eq!((&progress["complete"], &progress["provided"]), (&json!(true), &json!(3)));

        let before = code_now();
        let result = custodians[4].json(&code, "");
        // The TOTP time step may change between the two calls.
        assert!([before, code_now()].iter().any(|code| result["totp"] == **code), "{result}");
        assert_eq!(custodians[4].json(&format!("end {id} --private-file {private}"), "")["status"], "ended");
        assert_eq!(custodians[4].json_error(&code, "")["type"], "urn:postern:quorum-over");
    }
}

#[test]
fn secret_is_split_offline() {
    let machine = Machine::offline();
    machine.write("key", TOTP_URI);
    let deal = "deal --shares 40 --threshold 2 --secret-file key";
    let (status, stdout, stderr) = machine.run(&format!("{deal} --offline"), "");
    assert_eq!(status, 0, "{stderr}");
    assert!(stderr.contains("up to 32 shares") && stderr.contains("quorum.max_shares"), "{stderr}");
    let shares: Vec<Share> = stdout.lines().filter_map(|line| line.parse().ok()).collect();
    assert_eq!(shares.len(), 40, "{stdout}");

    let files = machine.json("deal --shares 2 --threshold 2 --secret-file key --offline --out shares", "");
    for file in files["files"].as_array().expect("a list") {
        let path = machine.path().join(file.as_str().expect("a path"));
        assert_eq!(fs::metadata(&path).expect("a file").permissions().mode() & 0o777, 0o600);
        fs::read_to_string(path).expect("a file").parse::<Share>().expect("a share");
    }
    for (args, expected) in [
        (deal, "the portal at http://localhost:3000 does not answer"),
        ("deal --shares 1 --threshold 2 --secret-file key --offline", "shares must be between 2 and 255"),
        ("deal --shares 2 --threshold 2 --secret-file none --offline", "none: No such file"),
    ] {
        let failure = machine.json_error(args, "");
        assert!(failure["error"].as_str().expect("an error message").contains(expected), "{failure}");
    }
}

#[test]
fn share_is_sent_only_to_the_configured_portal() {
    let machine = Machine::offline();
    let id = "p9Qmdm3yT0mXcJ9mUuVZ1g";

    for (args, expected) in [
        (format!("join https://mfa.example.com/quorum/{id}"), "another portal than http://localhost:3000"),
        (format!("join {id} --portal http://mfa.example.org"), "expected https://mfa.example.org"),
        (format!("join {id} --portal https://localhost:1"), "the portal at https://localhost:1 "),
        (format!("join {id} --address https://localhost:1"), "the portal at https://localhost:1 "),
        (format!("join {id} --public-origin https://localhost:1"), "the portal at https://localhost:1 "),
        ("join nothing".to_owned(), "neither an id nor a link"),
    ] {
        let failure = machine.json_error(&args, "a share");
        assert!(failure["error"].as_str().expect("an error message").contains(expected), "{failure}");
    }

    // Shares are not accepted as arguments, which would be visible in the process list.
    assert_eq!(machine.run(&format!("join {id} LJNFUWS2$1$AVpa"), "").0, 2);
}
