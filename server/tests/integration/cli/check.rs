//! `postern check-config --connect`. Also checks that commands leave no files behind.

use std::fs::{self, Permissions};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};

use data_encoding::BASE64;
use testkit::commands::{MASTER, Postern};

const OTHER_KEY: &str = "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVphYmNkZWY=";
const CHECK: &[&str] = &["check-config", "--connect"];

/// Asserts that the check fails for `reason`, and that the start does too.
#[track_caller]
fn assert_predicts_refusal(postern: &Postern, settings: &[(&str, &str)], reason: &str) {
    for command in [CHECK, &["serve"]] {
        let (status, output) = postern.run(command, settings, &[]);
        assert!(status == 1 && output.contains(reason), "{command:?}: {output}");
    }
}

#[tokio::test]
async fn check_config_passes_on_fresh_install_and_creates_no_files() {
    let postern = Postern::without_store();

    for data_dir in [postern.process.data_dir().to_owned(), postern.process.data_dir().join("not/made/yet")] {
        let data_dir = data_dir.to_string_lossy().into_owned();

        let (status, output) = postern.run(CHECK, &[("POSTERN_DATA_DIR", &data_dir)], &["POSTERN_MASTER_KEY"]);

        assert_eq!(status, 0, "{output}");
        assert!(
            output.contains("store: the store is not created yet") && output.contains("mail: not configured"),
            "{output}"
        );
        assert!(output.ends_with("The configuration is valid, and all checks passed.\n"), "{output}");
        assert!(postern.files().is_empty(), "{:?}", postern.files());
    }
}

#[tokio::test]
async fn rules_that_open_a_path_fail_the_checks_and_the_start() {
    let wide = "[[rule]]\nhosts = 'wiki.example.org'\nmethods = 'GET'\nallow = 'public'\n";
    let narrow = "[[rule]]\nhosts = 'wiki.example.org'\npaths = '/admin'\nlevel = 3\nwho = 'group:admins'\n";
    let file = tempfile::NamedTempFile::new().expect("a file");
    fs::write(&file, [narrow, wide].concat()).expect("written");
    let mut postern = super::stored_apps::portal().await;
    postern.process.set("POSTERN_GATE_RULES_FILE", &file.path().to_string_lossy());
    let postern = postern.running();

    let (status, output) = postern.run(&["check-config"], &[], &[]);
    assert!(status == 0 && !output.contains("applications: "), "unknown groups need the store: {output}");

    fs::write(&file, [wide, narrow].concat()).expect("written");
    for command in ["check-config", "doctor", "serve"] {
        let (status, output) = postern.run(&[command], &[], &[]);
        assert!(status != 0 && output.contains("earlier rule 1 opens /admin"), "{output}");
    }
}

#[tokio::test]
async fn check_config_fails_if_data_dir_cannot_be_created() {
    let postern = Postern::without_store();
    let (status, output) = postern.run(CHECK, &[("POSTERN_DATA_DIR", "/etc/passwd/data")], &[]);
    assert!(status == 1 && output.contains("store: FAILED: cannot create data_dir /etc/passwd/data"), "{output}");
}

#[tokio::test]
async fn check_config_detects_wrong_master_key_with_server_running_or_stopped() {
    let mut postern = Postern::embedded().await.running();

    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 0 && output.contains("responds and has the same master key"), "{output}");

    let assert_refuses_other_keys = |postern: &Postern| {
        let (status, output) = postern.run(CHECK, &[("POSTERN_MASTER_KEY", OTHER_KEY)], &[]);
        assert!(status == 1 && output.contains("does not decrypt the store"), "{output}");
        let (status, output) = postern.run(CHECK, &[], &["POSTERN_MASTER_KEY"]);
        assert!(status == 1 && output.contains("set master_key to the store's key"), "{output}");
    };
    assert_refuses_other_keys(&postern);

    postern.process.stop();
    let files = postern.files();
    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 0 && output.contains("the master key opens it"), "{output}");

    assert_refuses_other_keys(&postern);
    assert_eq!(postern.files(), files, "nothing was made");
}

#[tokio::test]
async fn check_config_verifies_master_key_on_redis_without_a_data_dir() {
    let mut postern = Postern::redis();
    let missing_dir = [("POSTERN_DATA_DIR", "/proc/nowhere")];

    let (status, output) = postern.run(CHECK, &missing_dir, &[]);
    assert!(status == 0 && output.contains("store: Redis") && output.contains("it is empty"), "{output}");

    postern.process.set("POSTERN_DATA_DIR", "/proc/nowhere");
    postern.process.start_again();
    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 0 && output.contains("the master key opens it"), "{output}");

    let (status, output) = postern.run(CHECK, &[("POSTERN_MASTER_KEY", OTHER_KEY)], &[]);
    assert!(status == 1 && output.contains("does not decrypt the store"), "{output}");
    assert!(postern.files().is_empty());
}

#[tokio::test]
async fn check_config_fails_if_store_id_changed() {
    let mut postern = Postern::redis().running();
    postern.process.stop();
    let marker = postern.process.data_dir().join("store-id");
    let identity = fs::read_to_string(&marker).expect("a marker");

    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 0 && output.contains(identity.trim()), "{output}");

    fs::write(&marker, "0123456789abcdef\n").expect("written");
    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 1 && output.contains("identity has changed") && output.contains("0123456789abcdef"), "{output}");
}

#[test]
fn check_config_fails_only_if_a_missing_backup_dir_cannot_be_created() {
    let postern = Postern::without_store();
    let missing = postern.process.data_dir().join("not/made/yet");
    let (status, output) = postern.run(CHECK, &[("POSTERN_BACKUP_DIR", &missing.to_string_lossy())], &[]);
    assert!(status == 0 && postern.files().is_empty(), "{output}");

    let (status, output) = postern.run(CHECK, &[("POSTERN_BACKUP_DIR", "/dev/null/backups")], &[]);
    assert!(status == 1 && output.contains("backups: FAILED: cannot write to backup.dir"), "{output}");
}

#[test]
fn check_config_fails_if_the_store_file_is_gone() {
    let mut postern = Postern::without_store().running();
    postern.process.stop();
    fs::remove_file(postern.process.data_dir().join("postern.redb")).expect("a store");

    assert_predicts_refusal(&postern, &[], "was in use before");
}

#[test]
fn check_config_fails_if_a_listener_cannot_be_bound() {
    let postern = Postern::without_store();
    let other_program = TcpListener::bind("127.0.0.1:0").expect("a port");
    let taken = other_program.local_addr().expect("an address").to_string();

    assert_predicts_refusal(&postern, &[("POSTERN_ADDRESS", &taken)], "stop the program that uses this port");
    assert_predicts_refusal(&postern, &[("POSTERN_METRICS_ADDRESS", "192.0.2.1:9000")], "use 0.0.0.0");
}

#[test]
fn check_config_fails_on_redis_if_the_master_key_cannot_be_generated() {
    let (status, output) =
        Postern::redis().run(CHECK, &[("POSTERN_DATA_DIR", "/proc/nowhere")], &["POSTERN_MASTER_KEY"]);
    assert!(status == 1 && output.contains("cannot create data_dir"), "{output}");
}

#[tokio::test]
async fn check_config_beside_a_running_portal_fails_if_the_restart_would() {
    let mut postern = Postern::embedded().await;
    postern.process.set("POSTERN_MASTER_KEY", &format!("{OTHER_KEY},{}", BASE64.encode(&MASTER)));
    postern.process.set("POSTERN_SMTP_URL", "smtp://127.0.0.1:1");
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    let mut postern = postern.running();
    let store_results = |postern: &Postern| {
        let without_old_key = postern.run(CHECK, &[("POSTERN_MASTER_KEY", OTHER_KEY)], &[]);
        let as_demo = postern.run(CHECK, &[], &["POSTERN_SMTP_URL", "POSTERN_MAIL_FROM"]);
        [without_old_key, as_demo]
            .map(|(_, output)| output.lines().find(|line| line.starts_with("store: FAILED")).expect(&output).to_owned())
    };

    let while_running = store_results(&postern);
    postern.process.stop();
    assert_eq!(while_running, store_results(&postern));
}

#[tokio::test]
async fn check_config_reports_store_status_even_if_smtp_is_unreachable() {
    let postern = Postern::without_store();
    let mail = [("POSTERN_SMTP_URL", "smtp://127.0.0.1:1"), ("POSTERN_MAIL_FROM", "mfa@example.org")];
    let (status, output) = postern.run(CHECK, &mail, &[]);
    assert!(status == 1 && output.contains("store: the store is not created yet"), "{output}");
    assert!(output.contains("mail: FAILED") && output.contains("127.0.0.1:1 (smtp.url)"), "{output}");
    assert!(output.ends_with("these checks failed: mail\n"), "{output}");
}

#[tokio::test]
async fn commands_do_not_generate_a_master_key_for_an_existing_store() {
    let postern = Postern::embedded().await;
    let before = postern.files();

    for args in [&["accounts", "list"][..], &["api-keys", "list"], &["serve"]] {
        let (status, output) = postern.run(args, &[], &["POSTERN_MASTER_KEY"]);

        assert_eq!(status, 1, "{output}");
        assert!(
            output.contains("master.key") && output.contains("master_key") && output.contains("data_dir"),
            "{output}"
        );
        assert_eq!(postern.files(), before, "{args:?}");
    }
}

#[tokio::test]
async fn permission_error_includes_setting_name_and_path() {
    let postern = Postern::embedded().await;
    let dir = postern.process.data_dir().to_owned();
    let binary = world_executable_binary();
    fs::set_permissions(&dir, Permissions::from_mode(0o000)).expect("permissions are set");

    for args in [&["serve"][..], &["accounts", "list"], CHECK] {
        let mut command = Command::new(binary.path().join("postern"));
        command.args(args).env_clear().env("POSTERN_DATA_DIR", &dir).env("POSTERN_ADDRESS", "127.0.0.1:0");
        command.env("POSTERN_MASTER_KEY", OTHER_KEY).current_dir("/").stdin(Stdio::null());
        if nix::unistd::Uid::effective().is_root() {
            // Root bypasses file permissions.
            command.uid(65_534).gid(65_534);
        }
        let output = command.output().expect("the program runs");
        let message = format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        assert_eq!(output.status.code(), Some(1), "{message}");
        assert!(message.contains("data_dir") && message.contains(&*dir.to_string_lossy()), "{args:?}: {message}");
        assert!(message.contains("Permission denied"), "{args:?}: {message}");
    }

    fs::set_permissions(&dir, Permissions::from_mode(0o700)).expect("permissions are set");
}

/// Links or copies the binary into a directory that every user can read.
fn world_executable_binary() -> tempfile::TempDir {
    let dir = tempfile::tempdir().expect("a directory");
    fs::set_permissions(dir.path(), Permissions::from_mode(0o755)).expect("permissions are set");
    let from = env!("CARGO_BIN_EXE_postern");
    let to = dir.path().join("postern");
    fs::hard_link(from, &to).or_else(|_| fs::copy(from, &to).map(drop)).expect("the binary is built");
    dir
}
