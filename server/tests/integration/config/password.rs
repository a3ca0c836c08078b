//! `postern hash-password`, on a terminal and without.

use std::io::{BufReader, Read, Write as _};
use std::process::{Command, Stdio};

use super::load;

/// Reads until `end` has been printed.
fn read_until(output: &mut impl Read, end: &str) -> String {
    let mut printed = Vec::new();
    while !printed.ends_with(end.as_bytes()) {
        let mut byte = [0];
        output.read_exact(&mut byte).unwrap_or_else(|why| panic!("{why} after {}", String::from_utf8_lossy(&printed)));
        printed.push(byte[0]);
    }
    String::from_utf8(printed).expect("text")
}

/// Runs a shell line on a terminal of its own; `script` is part of util-linux.
#[test]
fn interrupted_prompt_leaves_a_terminal_that_shows_what_is_typed() {
    let line = "trap : INT; \"$POSTERN\" hash-password; stty -a; echo end";
    let mut script = Command::new("script");
    script.args(["--quiet", "--return", "--command", line, "/dev/null"]).env("POSTERN", env!("CARGO_BIN_EXE_postern"));
    let mut child =
        script.env("SHELL", "/bin/sh").stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("script");
    let (mut keyboard, screen) = (child.stdin.take().expect("a pipe"), child.stdout.take().expect("a pipe"));
    let mut screen = BufReader::new(screen);
    read_until(&mut screen, "Password: ");
    keyboard.write_all(b"\x03").expect("it reads");
    let settings = read_until(&mut screen, "end");
    assert!(settings.split_whitespace().any(|setting| setting == "echo"), "{settings}");
    assert!(settings.split_whitespace().any(|setting| setting == "icanon"), "{settings}");
    drop(keyboard);
    child.wait().expect("it ends");
}

#[test]
fn a_hash_is_made_of_a_password_from_standard_input_whatever_the_configuration_says() {
    let hash = |typed: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_postern"));
        command.arg("hash-password").env_clear().env("POSTERN_ADMIN_USER", "root");
        let mut child =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it runs");
        child.stdin.take().expect("its input").write_all(typed.as_bytes()).expect("it reads");
        child.wait_with_output().expect("it ends")
    };
    let made = hash("correct horse battery\n");
    assert_eq!(made.status.code(), Some(0));
    let made = String::from_utf8(made.stdout).expect("text");
    let admin = load(&[("POSTERN_ADMIN_USER", "root"), ("POSTERN_ADMIN_PASSWORD_HASH", made.trim())]);
    assert!(admin.expect("all right").admin.expect("an admin").password.matches(b"correct horse battery"));
    let short = hash("correct horse\n");
    assert_eq!(short.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&short.stderr).contains("at least 15 characters") && short.stdout.is_empty());
}
