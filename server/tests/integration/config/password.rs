//! `postern hash-password`, with and without a TTY.

use std::io::{BufReader, Read, Write as _};
use std::process::{Command, Stdio};

use testkit::wait::block_until;

use super::load;

/// Reads until `end` has been printed.
fn read_until(output: &mut impl Read, end: &str) -> String {
    let mut printed = Vec::new();
    while !printed.ends_with(end.as_bytes()) {
        let mut byte = [0];
        output
            .read_exact(&mut byte)
            .unwrap_or_else(|error| panic!("{error} after {}", String::from_utf8_lossy(&printed)));
        printed.push(byte[0]);
    }
    String::from_utf8(printed).expect("UTF-8")
}

/// Uses `script` from util-linux to get a pseudo-terminal.
#[test]
fn interrupted_prompt_restores_terminal_echo() {
    let line = "trap : INT; tty; \"$POSTERN\" hash-password; stty -a; echo end";
    let mut script = Command::new("script");
    script.args(["--quiet", "--return", "--command", line, "/dev/null"]).env("POSTERN", env!("CARGO_BIN_EXE_postern"));
    let mut child =
        script.env("SHELL", "/bin/sh").stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("script");
    let mut keyboard = child.stdin.take().expect("a pipe");
    let screen = child.stdout.take().expect("a pipe");
    let mut screen = BufReader::new(screen);
    let device = read_until(&mut screen, "\n");
    read_until(&mut screen, "Password: ");
    // The prompt is printed before echo is turned off.
    block_until(|| {
        let settings = Command::new("stty").args(["-a", "-F", device.trim()]).output().expect("stty runs").stdout;
        String::from_utf8_lossy(&settings).split_whitespace().any(|setting| setting == "-echo")
    });
    keyboard.write_all(b"\x03").expect("the write succeeds");
    let settings = read_until(&mut screen, "end");
    assert!(settings.split_whitespace().any(|setting| setting == "echo"), "{settings}");
    assert!(settings.split_whitespace().any(|setting| setting == "icanon"), "{settings}");
    drop(keyboard);
    child.wait().expect("the program exits");
}

#[test]
fn hash_password_reads_stdin_and_ignores_invalid_configuration() {
    let hash = |input: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_postern"));
        command.arg("hash-password").env_clear().env("POSTERN_ADMIN_USER", "root");
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("the program runs");
        child.stdin.take().expect("piped stdin").write_all(input.as_bytes()).expect("the write succeeds");
        child.wait_with_output().expect("the program exits")
    };
    let hashed = hash("correct horse battery\n");
    assert_eq!(hashed.status.code(), Some(0));
    let hashed = String::from_utf8(hashed.stdout).expect("UTF-8");
    let admin = load(&[("POSTERN_ADMIN_USER", "root"), ("POSTERN_ADMIN_PASSWORD_HASH", hashed.trim())]);
    assert!(admin.expect("a valid configuration").admin.expect("an admin").password.matches(b"correct horse battery"));
    let short = hash("correct horse\n");
    assert_eq!(short.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&short.stderr).contains("at least 15 characters") && short.stdout.is_empty());
}
