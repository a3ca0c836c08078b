//! The commands for shared accounts.

use std::io::{Seek as _, Write as _};

use testkit::commands::Postern;

use super::stored_apps::expect;

const SECRET: &str = "GEZDGNBVGY3TQOJQMFRGGZDFMZTWQ2LK";

/// Runs a command with `input` on its standard input, and returns everything that it prints.
fn piped(postern: &Postern, line: &str, input: &[u8]) -> String {
    let mut file = tempfile::tempfile().expect("a file");
    file.write_all(input).and_then(|()| file.rewind()).expect("written");
    let args: Vec<_> = line.split(' ').collect();
    let output = postern.process.command(&args).stdin(file).output().expect("the binary is built");
    String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
}

#[tokio::test]
async fn shared_account_admits_nobody_at_first_and_printing_its_secret_is_audited() {
    let stopped = Postern::embedded().await.with_account().await;
    for postern in [stopped, Postern::embedded().await.with_account().await.running()] {
        let added = piped(&postern, "apps add Registrar --totp-secret-file -", format!("{SECRET}\n").as_bytes());
        assert!(added.contains("enter the code") && added.contains("Nobody is allowed"), "{added}");
        let shown = expect(&postern, "apps show Registrar", 0, &["shared account", "who nobody", "level 3"]);

        expect(&postern, "apps show Registrar --totp-secret", 0, &[SECRET]);
        let log = expect(&postern, "audit export", 0, &["application.secret_shown"]);
        assert!(![added, shown, log].concat().contains(SECRET));

        expect(&postern, "apps update Registrar --who everyone", 0, &["Saved."]);
        expect(&postern, "accounts disable ada", 0, &["may know their passwords, so change those: Registrar"]);
    }
}

#[tokio::test]
async fn secret_is_read_as_editors_save_it_or_refused_with_the_reason() {
    let postern = Postern::embedded().await;
    let refused = piped(&postern, "apps add Registrar --totp-secret-file -", b"GEZDGNBV");
    assert!(refused.contains("Check that you copied all of it"), "{refused}");
    expect(&postern, "apps show Registrar", 1, &[]);

    piped(&postern, "apps add Registrar --totp-secret-file -", b"MFRGGZDFMZTWQ2LK");
    let link = format!("\u{feff}otpauth://totp/a?secret={SECRET}&digits=8\r\n");
    let utf_16: Vec<u8> = link.encode_utf16().flat_map(u16::to_le_bytes).collect();
    piped(&postern, "apps update Registrar --totp-secret-file - --yes", &utf_16);
    expect(&postern, "apps show Registrar --totp-secret", 0, &[SECRET, "digits=8"]);
}

#[tokio::test]
async fn secret_is_not_replaced_without_a_confirmation() {
    let postern = Postern::embedded().await;
    piped(&postern, "apps add Registrar --totp-secret-file -", SECRET.as_bytes());

    let refused = piped(&postern, "apps update Registrar --totp-secret-file -", b"MFRGGZDFMZTWQ2LK");
    assert!(refused.contains("replaces the TOTP secret") && refused.contains("add --yes"), "{refused}");
    let dry_run = piped(&postern, "apps update Registrar --totp-secret-file - --dry-run", b"MFRGGZDFMZTWQ2LK");
    assert!(dry_run.contains("This was a dry run"), "{dry_run}");
    expect(&postern, "apps show Registrar --totp-secret", 0, &[SECRET]);
}
