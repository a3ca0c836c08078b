//! `postern apps`: an option that is left out grants nothing and removes nothing.

use super::stored_apps::{expect, portal};

const FORGE: &str = "apps add Forge --who everyone --redirect-uri https://forge.example.org/";

/// Returns the arguments of the command that the refusal of `apps update` suggests.
fn suggestion(refusal: &str) -> &str {
    let (_, command) = refusal.split_once(": postern ").expect("a suggested command");
    command.split(" To run a suggested command").next().expect("the command")
}

#[tokio::test]
async fn application_is_not_added_without_saying_whom_it_admits() {
    let postern = portal().await;
    for connection in [
        "--host payroll.example.org",
        "--redirect-uri https://payroll.example.org/",
        "--radius-client 192.0.2.7",
        "--recipe grafana --url payroll.example.org --admin ada@example.org",
    ] {
        expect(&postern, &format!("apps add Payroll {connection}"), 1, &["--group staff", "--who everyone"]);
    }
    expect(&postern, "apps show Payroll", 1, &["no such application"]);

    expect(&postern, "apps add Payroll --host payroll.example.org --who ''", 0, &["Nobody is allowed"]);
}

#[tokio::test]
async fn new_path_rule_does_not_open_another_path_and_the_suggested_command_keeps_both() {
    let postern = portal().await.running();
    let paths = "--path '/admin level=3' --path '/docs/drafts level=3'";
    expect(&postern, &format!("apps add Wiki --host wiki.example.org --who everyone {paths}"), 0, &[]);
    let check = |path: &str, status| {
        expect(&postern, &format!("gate check ada@example.org https://wiki.example.org{path}"), status, &[]);
    };

    // The first rule that matches wins, so the logo belongs before `/admin`, and `/docs` after its drafts.
    for rule in ["/assets public", "/admin/logo public", "/docs public"] {
        let refusal = expect(&postern, &format!("apps update wiki --path '{rule}'"), 1, &["--replace"]);
        check("/admin", 1);
        expect(&postern, suggestion(&refusal), 0, &[rule, "Saved."]);
        check("/admin", 1);
    }
    check("/admin/logo", 0);
    check("/admin.json", 1);
    check("/docs/drafts", 1);

    expect(&postern, "apps update wiki --path ''", 1, &["--path '/admin level=3'"]);
    expect(&postern, "apps update wiki --path '/assets public' --replace", 0, &["Saved."]);
    check("/admin", 0);
}

#[tokio::test]
async fn no_list_loses_an_entry_without_replace() {
    let postern = portal().await;
    for line in [
        "groups create it",
        "groups create staff",
        "apps add Wiki --host wiki.example.org --group it --who ada@example.org --send-group it=admin",
        "apps add SSH --who everyone --radius-client 192.0.2.7",
        &format!("{FORGE} --claim quota=5 --post-logout-redirect-uri https://forge.example.org/bye"),
    ] {
        expect(&postern, line, 0, &[]);
    }

    for (change, dropped, kept) in [
        ("Wiki --group staff", "--who group:it --who ada@example.org", "who group:it, ada@example.org, group:staff"),
        ("Wiki --send-group staff", "--send-group 'it=admin'", "groups sent it=admin, staff"),
        ("Wiki --host docs.example.org", "--host wiki.example.org", "hosts wiki.example.org, docs.example.org"),
        ("SSH --radius-client 192.0.2.8", "--radius-client 192.0.2.7/32", "192.0.2.7/32, 192.0.2.8/32"),
        ("Forge --claim it:quota=9", "--claim 'quota=5'", "claim it:quota=9 claim quota=5"),
        ("Forge --redirect-uri https://a.example/", "--redirect-uri https://forge", ".org/, https://a.example/"),
        ("Forge --post-logout-redirect-uri https://a.example/", "/bye", "/bye, https://a.example/"),
        ("Forge --scope offline_access", "--scope profile", "always granted profile, email, groups, offline_access"),
    ] {
        let refusal = expect(&postern, &format!("apps update {change}"), 1, &[dropped]);
        expect(&postern, suggestion(&refusal), 0, &[kept, "Saved."]);
    }
}

#[tokio::test]
async fn entry_in_another_spelling_counts_as_repeated() {
    let postern = portal().await;
    expect(&postern, "apps add Wiki --host wiki.example.org --who ada@example.org --path '/a level=3'", 0, &[]);

    let same = "--host WIKI.example.org --who Ada@example.org --path '/a/ level=3'";
    expect(&postern, &format!("apps update Wiki {same} --path '/b public'"), 0, &["Saved."]);
}

#[tokio::test]
async fn command_that_a_dry_run_suggests_is_a_dry_run() {
    let postern = portal().await;
    expect(&postern, "apps add Wiki --host wiki.example.org --who @example.org", 0, &[]);

    let refusal = expect(&postern, "apps update Wiki --who everyone --dry-run", 1, &[]);

    expect(&postern, suggestion(&refusal), 0, &["This was a dry run"]);
}

#[tokio::test]
async fn new_application_gets_its_identity_scopes_and_can_be_narrowed_as_the_output_says() {
    let postern = portal().await;
    let notice =
        ["who signs in to it: profile, email, groups.", "apps update Forge --replace` with an --allowed-scope"];
    expect(&postern, &format!("{FORGE} --scope offline_access"), 0, &notice);
    expect(&postern, "apps show Forge", 0, &["always granted profile, email, groups, offline_access refresh"]);

    expect(&postern, "apps update Forge --replace --allowed-scope email", 0, &["always granted email refresh"]);
    let widen = "apps update Forge --allowed-scope email --allowed-scope groups --allowed-scope offline_access";
    expect(&postern, widen, 0, &["always granted email, groups refresh"]);
}

#[tokio::test]
async fn scope_is_added_to_those_of_the_recipe() {
    let postern = portal().await;
    let add = "apps add Mail --who everyone --recipe dovecot --url mail.example.org --scope offline_access";
    expect(&postern, add, 0, &[]);
    expect(&postern, "apps show Mail", 0, &["always granted profile, email, offline_access"]);
}

#[tokio::test]
async fn no_command_is_suggested_that_would_change_nothing() {
    let postern = portal().await;
    expect(&postern, "apps add Wiki --host wiki.example.org --who everyone --path '/a level=3'", 0, &[]);
    expect(&postern, FORGE, 0, &[]);

    for change in ["Wiki --who ada@example.org", "Wiki --path ''", "Forge --allowed-scope email"] {
        let refusal = expect(&postern, &format!("apps update {change}"), 1, &["add --replace."]);
        assert!(!refusal.contains("To keep them"), "{refusal}");
    }
}
