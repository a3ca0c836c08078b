//! `postern check-config --connect`, and that commands create no files.

use std::fs::{self, Permissions};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};

use testkit::operator::Postern;

const OTHER_KEY: &str = "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVphYmNkZWY=";
const CHECK: &[&str] = &["check-config", "--connect"];

#[tokio::test]
async fn check_on_a_fresh_machine_passes_and_creates_no_files() {
    let postern = Postern::without_store();
    for data_dir in [postern.process.folder().to_owned(), postern.process.folder().join("not/made/yet")] {
        let data_dir = data_dir.to_string_lossy().into_owned();
        let (status, output) = postern.run(CHECK, &[("POSTERN_DATA_DIR", &data_dir)], &["POSTERN_MASTER_KEY"]);
        assert_eq!(status, 0, "{output}");
        assert!(
            output.contains("store: not created yet") && output.contains("mail: none: this is the demo"),
            "{output}"
        );
        assert!(postern.files().is_empty(), "{:?}", postern.files());
    }
}

#[tokio::test]
async fn check_notices_that_the_data_folder_cannot_be_made() {
    let postern = Postern::without_store();
    let (status, output) = postern.run(CHECK, &[("POSTERN_DATA_DIR", "/etc/passwd/data")], &[]);
    assert!(status == 1 && output.contains("store: FAILED: cannot create data_dir /etc/passwd/data"), "{output}");
}

#[tokio::test]
async fn check_compares_the_master_key_with_a_running_or_stopped_portal() {
    let mut postern = Postern::embedded().await.running();
    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 0 && output.contains("responds and has the same master key"), "{output}");
    for (set, unset) in [(&[("POSTERN_MASTER_KEY", OTHER_KEY)][..], &[][..]), (&[], &["POSTERN_MASTER_KEY"])] {
        let (status, output) = postern.run(CHECK, set, unset);
        assert!(status == 1 && output.contains("store: FAILED") && output.contains("another master key"), "{output}");
    }
    postern.process.stop();
    let files = postern.files();
    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 0 && output.contains("the master key opens it, and it is the one in use before"), "{output}");
    let (status, output) = postern.run(CHECK, &[("POSTERN_MASTER_KEY", OTHER_KEY)], &[]);
    assert!(status == 1 && output.contains("another master key"), "{output}");
    let (status, output) = postern.run(CHECK, &[], &["POSTERN_MASTER_KEY"]);
    assert!(status == 1 && output.contains("no master key is given"), "{output}");
    assert_eq!(postern.files(), files, "nothing was made");
}

#[tokio::test]
async fn check_opens_the_canary_in_redis_and_needs_no_folder() {
    let mut postern = Postern::redis();
    let missing_dir = [("POSTERN_DATA_DIR", "/proc/nowhere")];
    let (status, output) = postern.run(CHECK, &missing_dir, &[]);
    assert!(status == 0 && output.contains("store: Redis") && output.contains("it is empty"), "{output}");
    postern.process.set("POSTERN_DATA_DIR", "/proc/nowhere");
    postern.process.start_again();
    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 0 && output.contains("the master key opens it"), "{output}");
    let (status, output) = postern.run(CHECK, &[("POSTERN_MASTER_KEY", OTHER_KEY)], &[]);
    assert!(status == 1 && output.contains("another master key"), "{output}");
    assert!(postern.files().is_empty());
}

#[tokio::test]
async fn check_fails_if_the_store_id_changed() {
    let mut postern = Postern::redis().running();
    postern.process.stop();
    let marker = postern.process.folder().join("store-id");
    let identity = fs::read_to_string(&marker).expect("a marker");
    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 0 && output.contains("the one in use before") && output.contains(identity.trim()), "{output}");
    fs::write(&marker, "0123456789abcdef\n").expect("written");
    let (status, output) = postern.run(CHECK, &[], &[]);
    assert!(status == 1 && output.contains("another one") && output.contains("0123456789abcdef"), "{output}");
}

#[tokio::test]
async fn check_reports_both_unreachable_mail_server_and_store_status() {
    let postern = Postern::without_store();
    let mail = [("POSTERN_SMTP_URL", "smtp://127.0.0.1:1"), ("POSTERN_MAIL_FROM", "mfa@example.org")];
    let (status, output) = postern.run(CHECK, &mail, &[]);
    assert!(status == 1 && output.contains("store: not created yet"), "{output}");
    assert!(output.contains("mail: FAILED") && output.contains("127.0.0.1:1 (smtp.url)"), "{output}");
}

#[tokio::test]
async fn commands_do_not_generate_a_master_key_for_an_existing_store() {
    let postern = Postern::embedded().await;
    let before = postern.files();
    for args in [&["accounts", "list"][..], &["clients", "list"], &["serve"]] {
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
async fn permission_error_names_setting_and_folder() {
    let postern = Postern::embedded().await;
    let folder = postern.process.folder().to_owned();
    let binary = world_executable_binary();
    fs::set_permissions(&folder, Permissions::from_mode(0o000)).expect("permissions are set");
    for args in [&["serve"][..], &["accounts", "list"], CHECK] {
        let mut command = Command::new(binary.path().join("postern"));
        command.args(args).env_clear().env("POSTERN_DATA_DIR", &folder).env("POSTERN_ADDRESS", "127.0.0.1:0");
        command.env("POSTERN_MASTER_KEY", OTHER_KEY).current_dir("/").stdin(Stdio::null());
        if fs::metadata("/proc/self").expect("Linux").uid() == 0 {
            // Root bypasses file permissions.
            command.uid(65_534).gid(65_534);
        }
        let output = command.output().expect("the program runs");
        let message = format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        assert_eq!(output.status.code(), Some(1), "{message}");
        assert!(message.contains("data_dir") && message.contains(&*folder.to_string_lossy()), "{args:?}: {message}");
        assert!(message.contains("Permission denied"), "{args:?}: {message}");
    }
    fs::set_permissions(&folder, Permissions::from_mode(0o700)).expect("permissions are set");
}

/// Links or copies the binary into a folder that every user can read.
fn world_executable_binary() -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    fs::set_permissions(folder.path(), Permissions::from_mode(0o755)).expect("permissions are set");
    let (from, to) = (env!("CARGO_BIN_EXE_postern"), folder.path().join("postern"));
    fs::hard_link(from, &to).or_else(|_| fs::copy(from, &to).map(drop)).expect("the binary is built");
    folder
}
