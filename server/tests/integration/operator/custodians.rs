//! `postern quorum …` on the machines of custodians, who have no settings: at two processes on one Redis, and without any.

use std::fs;
use std::io::Write as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Stdio};

use postern::platform::SystemClock;
use postern_app::quorum::{Share, SharedSecret};
use postern_core::port::Clock as _;
use serde_json::{Value, json};
use tempfile::TempDir;
use testkit::process::{MASTER_KEY, Process};
use testkit::redis::RedisServer;

const KEY: &str =
    "otpauth://totp/Cloud:root?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Cloud&algorithm=SHA256&digits=8";
const PORTAL: &str = "http://localhost:3000";

/// A machine with files, and with a proxy that leads to one process of the portal.
struct Machine {
    folder: TempDir,
    proxy: String,
}

impl Machine {
    /// Nothing answers at the proxy.
    fn offline() -> Self {
        Self { folder: tempfile::tempdir().expect("a folder"), proxy: "http://127.0.0.1:1".to_owned() }
    }

    fn at(process: &Process) -> Self {
        Self { proxy: format!("http://{}", process.address), ..Self::offline() }
    }

    fn path(&self) -> &Path {
        self.folder.path()
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.path().join(name), text).expect("our folder");
    }

    /// Runs a command: its status, what it prints and what it says beside.
    fn run(&self, args: &str, typed: &str) -> (i32, String, String) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_postern"));
        command.arg("quorum").args(args.split(' ')).env_clear().env("http_proxy", &self.proxy).current_dir(self.path());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut running = command.spawn().expect("the binary is built");
        // A command that needs no secret may have ended.
        let _ = running.stdin.take().expect("its input").write_all(typed.as_bytes());
        let output = running.wait_with_output().expect("it ran");
        let [out, err] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).expect("text"));
        (output.status.code().expect("it ended by itself"), out, err)
    }

    /// The JSON of a command that succeeds.
    fn json(&self, args: &str, typed: &str) -> Value {
        let (status, out, err) = self.run(&format!("{args} --json"), typed);
        assert_eq!((status, err.as_str()), (0, ""), "{args}: {out}");
        serde_json::from_str(&out).expect("JSON")
    }

    /// The JSON of a command that fails.
    fn refused(&self, args: &str, typed: &str) -> Value {
        let (status, out, err) = self.run(&format!("{args} --json"), typed);
        assert_eq!(status, 1, "{args}: {out}");
        let refused: Value = serde_json::from_str(&out).expect("JSON");
        assert_eq!(err, format!("postern: {}\n", refused["error"].as_str().expect("words")));
        refused
    }
}

fn code_now() -> String {
    KEY.parse::<SharedSecret>().expect("a secret").code(SystemClock.now()).0.expose().clone()
}

#[test]
fn five_custodians_create_a_code_at_two_processes() {
    let redis = RedisServer::start();
    let settings =
        [("POSTERN_REDIS_URL", &*redis.url()), ("POSTERN_PUBLIC_ORIGIN", PORTAL), ("POSTERN_MASTER_KEY", MASTER_KEY)];
    let [first, second] = [Process::start(&settings), Process::start(&settings)];
    let dealer = Machine::at(&first);
    let custodians: Vec<_> = [&first, &second, &first, &second, &first].map(Machine::at).into();
    // By the portal, by the command, and by the page.
    for how in ["", " --offline --drill", " in a browser"] {
        let dealt = if how == " in a browser" {
            serde_json::from_str(include_str!("../../../../app/tests/integration/quorum/shares.json")).expect("JSON")
        } else {
            dealer.json(&format!("deal --shares 5 --threshold 3{how}"), KEY)
        };
        for (at, custodian) in custodians.iter().enumerate() {
            custodian.write("share", dealt["shares"][at].as_str().expect("a share"));
        }
        if let Some(drill) = dealt["drill"].as_str() {
            let answer = format!("drill answer {drill} --share-file share");
            let answered = custodians[1].json(&answer, "");
            let who = |drill: &Value| [0, 1, 2].map(|at| drill["custodians"][at]["answered"] == true);
            assert_eq!(who(&answered), [false, true, false]);
            assert_eq!(who(&dealer.json(&format!("drill start {drill}"), "")), [false; 3]);
            let (_, status, _) = dealer.run(&format!("drill status {drill}"), "");
            assert!(status.contains("0 of 5 custodians"), "{status}");
            let foreign = include_str!("../../../../app/tests/integration/quorum/shares.json");
            let refused = dealer.refused(&format!("drill answer {drill}"), foreign);
            assert_eq!(refused["error"], "this share belongs to another group");
        }
        let private = format!("private{how}").replace(' ', "");
        let asked = custodians[4].json(&format!("ask --share-file share --ttl 600 --private-file {private}"), "");
        assert_eq!((&asked["private"], &asked["prefix"]), (&Value::Null, &dealt["prefix"]));
        let mode = fs::metadata(custodians[4].path().join(&private)).expect("a file").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        let id = asked["id"].as_str().expect("an id");
        let code = format!("code {id} --private-file {private}");
        let early = custodians[4].refused(&code, "");
        assert_eq!(early, json!({ "error": "1 of 3 custodians have approved.", "type": "urn:postern:incomplete" }));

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
        let made = custodians[4].json(&code, "");
        // A time step may begin between one and the other.
        assert!([before, code_now()].iter().any(|code| made["totp"] == **code), "{made}");
        assert_eq!(custodians[4].json(&format!("end {id} --private-file {private}"), "")["status"], "ended");
        assert_eq!(custodians[4].refused(&code, "")["type"], "urn:postern:quorum-over");
    }
}

#[test]
fn a_key_is_split_without_a_portal() {
    let machine = Machine::offline();
    machine.write("key", KEY);
    let deal = "deal --shares 40 --threshold 2 --secret-file key";
    let (status, out, err) = machine.run(&format!("{deal} --offline"), "");
    assert_eq!(status, 0, "{err}");
    assert!(err.contains("up to 32 shares") && err.contains("quorum.max_shares"), "{err}");
    let shares: Vec<Share> = out.lines().filter_map(|line| line.parse().ok()).collect();
    assert_eq!(shares.len(), 40, "{out}");

    let files = machine.json("deal --shares 2 --threshold 2 --secret-file key --offline --out shares", "");
    for file in files["files"].as_array().expect("a list") {
        let path = machine.path().join(file.as_str().expect("a path"));
        assert_eq!(fs::metadata(&path).expect("a file").permissions().mode() & 0o777, 0o600);
        fs::read_to_string(path).expect("a file").parse::<Share>().expect("a share");
    }
    for (args, said) in [
        (deal, "the portal at http://localhost:3000 does not answer"),
        ("deal --shares 1 --threshold 2 --secret-file key --offline", "shares must be 2 to 255"),
        ("deal --shares 2 --threshold 2 --secret-file none --offline", "none: No such file"),
    ] {
        let refused = machine.refused(args, "");
        assert!(refused["error"].as_str().expect("words").contains(said), "{refused}");
    }
}

#[test]
fn a_share_is_sent_only_to_the_portal_that_was_named() {
    let machine = Machine::offline();
    let id = "p9Qmdm3yT0mXcJ9mUuVZ1g";
    for (args, said) in [
        (format!("join https://mfa.example.com/quorum/{id}"), "another portal than http://localhost:3000"),
        (format!("join {id} --portal http://mfa.example.org"), "expected https://mfa.example.org"),
        (format!("join {id} --portal https://localhost:1"), "the portal at https://localhost:1 "),
        (format!("join {id} --address https://localhost:1"), "the portal at https://localhost:1 "),
        (format!("join {id} --public-origin https://localhost:1"), "the portal at https://localhost:1 "),
        ("join nothing".to_owned(), "neither an id nor a link"),
    ] {
        let refused = machine.refused(&args, "a share");
        assert!(refused["error"].as_str().expect("words").contains(said), "{refused}");
    }
    // An argument can be seen by other users of the machine.
    assert_eq!(machine.run(&format!("join {id} LJNFUWS2$1$AVpa"), "").0, 2);
}
