//! `postern apps`: applications behind a proxy, the settings of OpenID clients, and changes with their dry runs.

use testkit::commands::Postern;

/// Returns a portal that can have applications behind a proxy. Ada's account has a TOTP factor.
pub async fn portal() -> Postern {
    let mut postern = Postern::embedded().await.with_account().await;
    for (name, value) in [
        ("POSTERN_PUBLIC_ORIGIN", "https://door.example.org"),
        ("POSTERN_TRUSTED_PROXIES", "127.0.0.1"),
        ("POSTERN_SIGN_UP", "open"),
        ("POSTERN_SMTP_URL", "smtp://127.0.0.1:1"),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
    ] {
        postern.process.set(name, value);
    }
    postern
}

/// Runs a command line, in which single quotes group words. Asserts its exit code, and that its output has all `parts`.
/// Returns the output, with single spaces between its words.
#[track_caller]
pub fn expect(postern: &Postern, line: &str, status: i32, parts: &[&str]) -> String {
    let mut args = Vec::new();
    for (index, text) in line.split('\'').enumerate() {
        if index % 2 == 1 {
            args.push(text);
        } else {
            args.extend(text.split_whitespace());
        }
    }
    let (actual, output) = postern.run(&args, &[], &[]);
    let output = output.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(actual == status && parts.iter().all(|part| output.contains(part)), "{line}: {actual}, {output}");
    output
}

#[tokio::test]
async fn application_with_path_rules_is_added_to_a_running_portal() {
    let postern = portal().await.running();
    let add = "apps add Wiki --who everyone --host wiki.example.org --path '/assets public' --path '/admin level=3 fresh=10m'";

    expect(&postern, add, 0, &["Warning: Anyone can create an account"]);

    let settings = [
        "connection reverse proxy",
        "last request never",
        "who everyone level 2 groups sent all hosts wiki.example.org",
        "path /assets public path /admin level=3 fresh=10m",
        "Last refusals none",
    ];
    expect(&postern, "apps show wiki", 0, &settings);

    expect(&postern, "apps access", 0, &["Wiki,/admin,,level-too-low,everyone,3,totp,2,no record,", "Rows: 3,"]);
    let review = expect(&postern, "apps --json access wiki", 0, &[]);
    assert_eq!(serde_json::from_str::<Vec<serde_json::Value>>(&review).expect("JSON").len(), 3);
    expect(&postern, "apps access nothing", 1, &[]);
    expect(&postern, "apps list", 0, &["Wiki - 2 everyone store wiki.example.org"]);

    expect(&postern, "gate check ada@example.org https://wiki.example.org/", 0, &[]);
    expect(&postern, "gate check ada@example.org https://wiki.example.org/admin", 1, &["level 3"]);

    expect(&postern, "apps update Wiki --path '' --replace", 0, &["Saved."]);
    expect(&postern, "gate check ada@example.org https://wiki.example.org/admin", 0, &[]);
}

#[tokio::test]
async fn mistake_in_a_new_application_is_refused_with_the_reason() {
    let postern = portal().await;
    expect(&postern, "apps add Wiki --who everyone --host door.example.org", 1, &["door.example.org"]);
    expect(&postern, "apps add Wiki --host wiki.example.org --group staf", 1, &["There is no group staf"]);
    expect(&postern, "apps add Wiki --who everyone --host wiki.example.org --path '/admin levle=3'", 2, &["levle=3"]);
    expect(
        &postern,
        "apps add Wiki --who everyone --host wiki.example.org --path '/admin level=3 level=1'",
        2,
        &["twice"],
    );
    expect(
        &postern,
        "apps add Wiki --who everyone --host wiki.example.org --redirect-uri https://wiki.example.org/",
        2,
        &["--host"],
    );
    expect(&postern, "apps show Wiki", 1, &["no such application"]);
}

#[tokio::test]
async fn raised_level_warns_of_paths_that_keep_a_weaker_rule() {
    let postern = portal().await;
    expect(&postern, "apps add Wiki --who everyone --host wiki.example.org --path '/old level=2'", 0, &[]);

    expect(&postern, "apps update Wiki --level 3 --dry-run", 0, &["keep a weaker rule of their own: /old"]);
}

#[tokio::test]
async fn dry_run_names_those_who_are_affected_and_a_level_can_start_later() {
    let postern = portal().await;
    expect(&postern, "apps add Wiki --who everyone --host wiki.example.org", 0, &[]);
    let loses = ["Lose access: 1 ada@example.org", "Have to add a method: nobody", "nothing was changed"];
    expect(&postern, "apps update Wiki --who @example.net --replace --dry-run", 0, &loses);
    let needs_factor = ["Lose access: nobody", "Have to add a method: 1 ada@example.org", "nothing was changed"];
    expect(&postern, "apps update Wiki --level 3 --dry-run", 0, &needs_factor);
    expect(&postern, "apps show Wiki", 0, &["who everyone level 2 groups sent all hosts"]);

    expect(&postern, "apps update Wiki --level 3 --from 2001-01-01", 1, &["from"]);
    expect(&postern, "apps update Wiki --level 3 --from 2099-03-22", 0, &["Have to add a method: 1", "Saved."]);
    expect(&postern, "apps show Wiki", 0, &["level 2, and 3 from 2099-03-22T00:00:00Z"]);
    expect(&postern, "gate check ada@example.org https://wiki.example.org/", 0, &[]);
}

#[tokio::test]
async fn adding_a_level_3_application_names_those_who_need_an_enrolment_window() {
    let postern = portal().await;
    let offer = ["Have to add a passkey: 1 ada@example.org", "accounts open-enrolment"];
    expect(&postern, "apps add Payroll --who everyone --host payroll.example.org --level 3", 0, &offer);
}

#[tokio::test]
async fn dry_run_warns_only_if_a_weaker_or_older_sign_in_will_be_enough() {
    let postern = portal().await;
    expect(&postern, "apps add Wiki --who everyone --host wiki.example.org --fresh 1h", 0, &[]);
    for (option, value, warns) in [("--level", "1", true), ("--fresh", "2h", true), ("--level", "3", false)] {
        let (_, output) = postern.run(&["apps", "update", "Wiki", option, value, "--dry-run"], &[], &[]);
        assert!(output.contains("nothing was changed"), "{output}");
        assert_eq!(output.contains("Warning: This lowers the protection"), warns, "{option} {value}: {output}");
    }
}

#[tokio::test]
async fn http_needs_its_switch_and_doctor_lists_it() {
    let postern = portal().await;
    let add = "apps add Photos --who everyone --redirect-uri http://192.168.1.50:2283/auth/login";
    expect(&postern, add, 1, &["redirect_uris"]);
    expect(
        &postern,
        &format!("{add} --allow-http"),
        0,
        &["client_secret:", "Warning: This application may use http redirect URIs"],
    );
    let (_, report) = postern.run(&["doctor"], &[], &[]);
    assert!(report.lines().any(|line| line.contains("Photos") && line.contains("allow_http")), "{report}");
}

#[tokio::test]
async fn scopes_lifetime_and_secrets_of_a_client_are_set_and_shown() {
    let postern = portal().await;
    let add =
        "apps add Forge --who everyone --redirect-uri https://forge.example.org/ --scope groups --refresh-lifetime 90d";
    expect(&postern, add, 0, &[]);
    expect(&postern, "apps show Forge", 0, &["allowed scopes openid, profile, email, groups, offline_access"]);
    expect(
        &postern,
        "apps update Forge --allowed-scope groups --replace",
        0,
        &["allowed scopes openid, groups always granted"],
    );
    expect(&postern, "apps new-secret Forge", 0, &["client_secret:", "The previous secret still works"]);
    expect(&postern, "apps remove-previous-secret Forge", 0, &["Done."]);
    let shown = expect(&postern, "apps show Forge", 0, &["always granted groups", "refresh lifetime 90d"]);
    assert!(!shown.contains("previous secret"), "{shown}");
}

#[tokio::test]
async fn doctor_names_a_stored_host_that_the_next_start_would_close() {
    let postern = portal().await.running();
    expect(&postern, "apps add Wiki --who everyone --host wiki.example.org", 0, &[]);
    let (_, report) = postern.run(&["doctor"], &[("POSTERN_PUBLIC_ORIGIN", "https://wiki.example.org")], &[]);
    assert!(report.lines().any(|line| line.starts_with("PROBLEM") && line.contains("wiki.example.org")), "{report}");
}

#[tokio::test]
async fn application_is_added_with_a_recipe() {
    let postern = portal().await;
    expect(&postern, "apps recipes", 0, &["nextcloud no admin"]);

    let steps =
        ["1. Run this", "https://door.example.org/.well-known/openid-configuration", "--send-group GROUP=admin"];
    expect(&postern, "apps add Cloud --who everyone --recipe nextcloud --url cloud.example.org", 0, &steps);
    expect(&postern, "apps show Cloud", 0, &["recipe nextcloud", "https://cloud.example.org/apps/user_oidc/code"]);

    expect(&postern, "accounts invite zoe@example.org", 0, &[]);
    let command = "apps add Charts --who everyone --recipe grafana --url charts.example.org --admin zoe@example.org";
    expect(&postern, command, 0, &["Created the group grafana-admins"]);
}

#[tokio::test]
async fn claims_are_added_replaced_and_removed() {
    let postern = Postern::embedded().await;
    expect(&postern, "groups create staff", 0, &[]);
    let add = "apps add Photos --who everyone --redirect-uri https://photos.example.org/cb --claim staff:ids=[1,2] --claim ids=[]";
    expect(&postern, add, 0, &[]);
    expect(&postern, "apps show Photos", 0, &["claim staff:ids=[1,2] claim ids=[]"]);

    expect(&postern, "apps update Photos --claim SUB=1", 1, &["reserved"]);
    assert!(!expect(&postern, "apps update Photos --claim '' --replace", 0, &["Saved."]).contains("ids="));
}
