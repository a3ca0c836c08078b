//! The commands for invitations, leavers, roles, hardware tokens, forward auth and the audit log.

use serde_json::{Value, json};
use testkit::commands::{ADA, Postern};
use testkit::smtp::SmtpServer;

async fn exercise(mut postern: Postern, is_running: bool) {
    let folder = tempfile::tempdir().expect("a folder");
    let mail = SmtpServer::start().await;
    let file = |name: &str, content: &str| {
        std::fs::write(folder.path().join(name), content).expect("a file");
        folder.path().join(name).to_string_lossy().into_owned()
    };
    let rules = "[[rule]]\nhosts = 'wiki.example.org'\nlevel = 3\nwho = 'group:admins'\n\n\
                 [[rule]]\nhosts = 'wiki.example.org'\nlevel = 2\nwho = 'group:staff'\n";
    postern.process.set("POSTERN_GATE_RULES_FILE", &file("gate.toml", rules));
    postern.process.set("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org");
    postern.process.set("POSTERN_TRUSTED_PROXIES", "127.0.0.1");
    postern.process.set("POSTERN_SMTP_URL", &mail.url());
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    let postern = postern.with_account().await;
    // Make a change and drop the services at once, like a process that exits before it has indexed its change.
    postern.services().await.0.admin.accounts().set_display_name(&ADA, "Countess").await.expect("a name");
    let postern = if is_running { postern.running() } else { postern };
    let expect = |line: &str, status: i32, part: &str| {
        let (actual, output) = postern.run(&line.split(' ').collect::<Vec<_>>(), &[], &[]);
        assert!(actual == status && output.contains(part), "{line}: {actual}, {output}");
        output
    };

    expect("accounts list --search countess", 0, ADA);
    expect("accounts list --status x", 1, "such as active");
    let bad = file("bad.csv", "bob@example.org\nnobody");
    let good = file("good.csv", "address,name\nbob@example.org,Bob");
    expect(&format!("accounts invite --file {bad}"), 1, "Line 2");
    expect(
        &format!("accounts invite --file {good} --group staff"),
        0,
        "\nThe invited people are in these groups: staff (1)\n",
    );
    let wide = file("wide.csv", &format!("address,office\n{ADA},1"));
    expect(&format!("accounts invite --file {wide}"), 0, "postern: ignoring these columns: office");
    let ansi = file("ansi.csv", "");
    std::fs::write(&ansi, b"email;name\njuergen@example.org;J\xfcrgen").expect("a file");
    expect(&format!("accounts invite --file {ansi}"), 1, "Line 2: The text is not UTF-8");
    expect(&format!("accounts invite {ADA} eve@example.org --json"), 0, r#""have_account":1"#);
    expect("accounts invite mia@gmx.de", 0, " --username mia mia@gmx.de\n");
    expect("accounts invite mia@gmx.de --username mia", 0, ", as mia.");
    expect("invitations revoke eve@example.org", 0, "Done.");
    assert!(!expect("invitations list", 0, "Bob   staff").contains("eve@"));

    expect("gate check ada wiki.example.org", 1, "one of these groups: admins, staff");
    expect(&format!("accounts why {ADA}"), 0, "wiki.example.org: Denied");
    expect("accounts group add ada staff", 0, "Done.");
    expect("gate check ada https://wiki.example.org/page", 0, "Allowed at level 2");
    expect("accounts group add ada admins", 0, "Done.");
    expect("gate check ada wiki.example.org --json", 1, "level-too-low");

    let keys = file("keys.csv", "TK0001,3132333435363738393031323334353637383930");
    expect(&format!("hardware-tokens import {keys}"), 0, "Imported: 1.");
    let large = file("large.csv", &" ".repeat((16 << 20) + 1));
    expect(&format!("hardware-tokens import {large}"), 2, "the limit is 16 MiB");
    expect("hardware-tokens assign TK0001 ada", 0, "Done.");
    expect("hardware-tokens list", 0, "TK0001  hotp  ada      no");

    expect("accounts disable ada", 0, "Done.");
    expect("accounts list --status disabled", 0, ADA);
    expect("accounts enable ada", 0, "Done.");
    expect("accounts role grant ada help-desk", 0, "Done.\nThe person cannot open the console until");
    expect("accounts role grant ada auditor", 0, "Any recovery links that they issued stop working.");
    expect("accounts role grant ada administrator", 0, "Done.");
    expect("accounts role revoke ada", 0, "Done.");

    let export = postern.process.command(&["audit", "export", "--account", "ada", "--action", "account"]).output();
    let export = String::from_utf8(export.expect("the binary is built").stdout).expect("UTF-8");
    let events = export.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    let actions: Value = events.map(|event| event["action"].clone()).collect();
    assert_eq!(actions, json!(["account.created", "account.renamed", "account.disabled", "account.enabled"]));
    expect("audit verify", 0, "the audit log is intact");
}

#[tokio::test]
async fn commands_work_through_the_socket_of_a_running_portal() {
    Box::pin(exercise(Postern::embedded().await, true)).await;
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn commands_work_directly_on_redis() {
        Box::pin(exercise(Postern::redis(), false)).await;
    }
}
