//! Long-running commands show their progress on a terminal, and only there.

use std::process::Stdio;
use std::time::Duration;

use testkit::commands::Postern;
use testkit::process::send_signal;
use testkit::terminal::Terminal;

#[tokio::test]
async fn long_running_commands_show_progress_only_on_a_terminal() {
    let (postern, key, secret) = Postern::embedded().await.with_account().await.with_api_key().await;
    let dir = postern.process.data_dir();
    std::fs::write(dir.join("secret"), secret).expect("a file");

    let export = postern.api_keys(&["export", "--api-key", &key, "--secret-file", "secret"]).expect("an export");
    std::fs::write(dir.join("users"), export).expect("a file");

    for (args, label, result) in [
        (&["backup", "."][..], "Backing up", " values"),
        (&["restore", "--replace", "."], "Restoring", "Restored."),
        (
            &["api-keys", "import", "--again", "--api-key", &key, "--secret-file", "secret", "users"],
            "Importing",
            "Imported:",
        ),
        (&["rotate-keys"], "Re-encrypting", "Re-encrypted"),
    ] {
        let (status, piped) = postern.run(args, &[], &[]);
        assert!(status == 0 && piped.contains(result) && !piped.contains(label), "{piped}");
        let screen = Terminal::start(&postern.process.command(args)).finish();
        assert!(screen.contains(label) && screen.contains(result), "{screen}");
    }
}

/// Starts a portal, and writes a list of `count` people to `people.csv`.
async fn portal_with_list(count: usize) -> Postern {
    let postern = Postern::embedded().await.running();
    let people: Vec<_> = (0..count).map(|number| format!("person{number}@example.org")).collect();
    std::fs::write(postern.process.data_dir().join("people.csv"), people.join("\n")).expect("a file");
    postern
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn command_that_has_to_wait_shows_a_spinner_and_then_a_bar() {
        let postern = portal_with_list(2_000).await;
        send_signal("-STOP", postern.process.pid());
        let mut terminal = Terminal::start(&postern.process.command(&["accounts", "invite", "--file", "people.csv"]));

        terminal.read_until("Working");
        send_signal("-CONT", postern.process.pid());

        let screen = terminal.finish();
        assert!(screen.contains("Saving") && screen.contains("% (") && screen.contains("Invited: 2"), "{screen}");
    }

    #[tokio::test]
    async fn whole_export_reaches_a_reader_that_pauses() {
        let postern = portal_with_list(2_000).await;
        postern.accounts(&["invite", "--file", "people.csv"]).expect("invitations");
        let mut export = postern.process.command(&["audit", "export", "--action", "invitation.sent"]);
        let export = export.stdout(Stdio::piped()).spawn().expect("the command starts");

        // The export is larger than the buffers of the socket and the pipe, so the portal has to wait for this reader.
        tokio::time::sleep(Duration::from_secs(5)).await;

        let output = export.wait_with_output().expect("the command ends");
        assert!(output.status.success());
        assert_eq!(String::from_utf8_lossy(&output.stdout).lines().count(), 2_000);
    }
}
