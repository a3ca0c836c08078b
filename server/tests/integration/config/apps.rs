//! The `[[apps]]` tables of the configuration file.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt as _;

use postern_applications::{ApplicationFields, Source};
use postern_config::{Config, ConfigSources};
use serde_json::json;

use super::{TestDir, assert_errors_match, load_file, variables};

const SECRET: &str = "hunter2-0123456789abcdef0123456789";

/// A valid application on lines 1 to 6.
const WIKI: &str = "[[apps]]
name = 'Wiki'
client_id = 'wiki'
redirect_uris = ['https://wiki.example.org/callback']
public = true
who = 'everyone'
";

fn errors(text: &str) -> Vec<String> {
    load_file(text, variables(&[])).expect_err(text).0
}

#[test]
fn applications_are_loaded_with_defaults_or_all_keys() {
    let text = format!(
        "totp.skew = 0\n{WIKI}
        [[apps]]
        name = 'Forge'
        client_id = 'forge'
        client_secret = '{SECRET}'
        redirect_uris = 'https://forge.example.org/callback'
        post_logout_redirect_uris = ['https://forge.example.org/']
        backchannel_logout_uri = 'http://forge.internal/logout'
        url = 'https://forge.example.org/start'
        level = 3
        fresh = '10m'
        who = ['ada@example.org', '@example.net', 'group:staff']
        send_groups = ['it=admin']
        claims = ['it:ids=[1,2]', 'ids=[]']
        description = 'Source code'
        scopes = ['groups']
        allowed_scopes = ['openid', 'email', 'groups']
        refresh_lifetime = '90d'
        allow_http = true
        algorithm = 'ES256'"
    );

    let config = load_file(&text, variables(&[])).expect("a valid configuration");
    let [wiki, forge] = &config.organisation.apps.applications[..] else { panic!("{:?}", config.organisation.apps) };
    assert_eq!((&*wiki.id, wiki.source), ("wiki", Source::ConfigFile));
    let defaults = json!(ApplicationFields::from(wiki));
    assert_eq!(
        ["public", "level", "fresh", "who", "algorithm", "refresh_lifetime"].map(|key| &defaults[key]),
        [&json!(true), &json!(2), &json!(null), &json!(["everyone"]), &json!("RS256"), &json!(30 * 86_400)]
    );
    assert_eq!(defaults["scopes"], json!(["profile", "email", "groups"]));
    assert_eq!(forge.id, "forge");

    let texts = |texts: &[&str]| Some(texts.iter().map(ToString::to_string).collect());
    let expected = ApplicationFields {
        name: Some("Forge".into()),
        description: Some("Source code".into()),
        public: Some(false),
        redirect_uris: texts(&["https://forge.example.org/callback"]),
        post_logout_redirect_uris: texts(&["https://forge.example.org/"]),
        backchannel_logout_uri: Some("http://forge.internal/logout".into()),
        url: Some("https://forge.example.org/start".into()),
        level: Some(3),
        fresh: Some(600),
        who: texts(&["ada@example.org", "@example.net", "group:staff"]),
        send_groups: texts(&["it=admin"]),
        claims: texts(&["it:ids=[1,2]", "ids=[]"]),
        algorithm: Some("ES256".into()),
        scopes: texts(&["groups"]),
        allowed_scopes: texts(&["email", "groups"]),
        refresh_lifetime: Some(90 * 86_400),
        allow_http: Some(true),
        ..ApplicationFields::default()
    };
    assert_eq!(ApplicationFields::from(forge), expected);
}

#[test]
fn invalid_value_is_reported_with_its_key_and_line() {
    for (key, value, expected) in [
        ("post_logout_redirect_uris", "['/']", "full URIs"),
        ("backchannel_logout_uri", "'wiki.example.org'", "starts with http:// or https://"),
        ("url", "'javascript:alert(1)'", "starts with http:// or https://"),
        ("level", "4", "from 1 to 3"),
        ("level", "true", "expected a string or an integer"),
        ("level", "''", "from 1 to 3"),
        ("fresh", "'1s'", "from 30s to 30d"),
        ("who", "['staff']", "group:name"),
        ("who", "[]", "list is empty"),
        ("who", "''", "value is empty"),
        ("who", "[' ']", "value is empty"),
        ("algorithm", "'none'", "RS256 or ES256"),
        ("groups", "['staff']", "unknown key"),
        ("sign_up", "'closed'", "settings belong above"),
    ] {
        let others = if key == "who" { WIKI.replace("who", "# who") } else { WIKI.to_owned() };
        let errors = errors(&format!("{others}{key} = {value}"));
        assert_errors_match(&errors, &[&[&format!("apps.{key} ("), "line 7)", expected]]);
    }
}

#[test]
fn missing_conflicting_or_malformed_parts_are_reported_with_their_line() {
    let change = |old: &str, new: &str| WIKI.replace(old, new);

    for (text, expected) in [
        (change("name = 'Wiki'", ""), ["apps.name (", "line 1)", "missing"]),
        (change("client_id = 'wiki'", ""), ["apps.client_id (", "line 1)", "required"]),
        (change("who", "# who"), ["apps.who (", "line 1)", r#"add the line who = ["everyone"]"#]),
        (change("redirect_uris", "# "), ["apps.redirect_uris (", "line 1)", "missing"]),
        (change("'wiki'", "'the wiki'"), ["apps.client_id (", "line 3)", "got \"the wiki\""]),
        (change("https:", "http:"), ["apps.redirect_uris (", "line 4)", "http on localhost"]),
        (change("true", "false"), ["apps (", "line 1)", "exactly one of"]),
        (format!("{WIKI}client_secret = '{SECRET}'"), ["apps (", "line 1)", "exactly one of"]),
        (change("true", &format!("'no'\nclient_secret = '{SECRET}'")), ["apps.public (", "line 5)", "true or false"]),
        (change("public = true", "client_secret = 'hunter2'"), ["apps.client_secret (", "line 5)", "at least 32"]),
        (change("public = true", "client_secret_file = '/nowhere'"), ["_file (", "line 5)", "cannot read /nowhere"]),
        (change("'Wiki'", "'Other'") + WIKI, ["apps (", "line 7)", "same client_id or name"]),
        (change("'wiki'", "'other'").replace("Wiki", "WIKI") + WIKI, ["apps (", "line 7)", "same client_id or name"]),
        (change("[[apps]]", "[apps]"), ["apps (", "line 1)", "expected [[apps]]"]),
        ("apps = ['wiki']".to_owned(), ["apps (", "line 1)", "expected a table"]),
    ] {
        assert_errors_match(&errors(&text), &[&expected]);
    }
}

#[test]
fn client_secret_is_never_printed() {
    let with_secret = |line: &str| WIKI.replace("public = true", line);
    let valid = format!("client_secret = '{SECRET}'");
    let config = load_file(&with_secret(&valid), variables(&[])).expect("a valid configuration");
    let mut output = format!("{config:?} {}", config.effective());

    for line in [
        "client_secret = 'hunter2'".to_owned(),
        format!("client_secret = ['{SECRET}']"),
        format!("client_secret = '{SECRET}"),
        format!("client_secrte = '{SECRET}'"),
        format!("{valid}\n{valid}"),
        format!("{valid}\nlevel = 4"),
    ] {
        output.extend(errors(&with_secret(&line)));
    }

    assert!(!output.contains("hunter2"), "{output}");
}

#[test]
fn file_with_a_client_secret_is_reported_if_others_can_read_it() {
    let dir = TestDir::new();

    let secret_file = dir.file("secret", &format!("{SECRET}\n"));
    let config_file = dir.file("p.toml", "");

    for (line, file) in [
        (format!("client_secret = '{SECRET}'"), &config_file),
        (format!("client_secret_file = '{}'", secret_file.display()), &secret_file),
    ] {
        let path = dir.file("p.toml", &WIKI.replace("public = true", &line));
        let config = Config::load(&ConfigSources { file: Some(path), ..ConfigSources::default() }).expect(&line);

        for (mode, is_exposed) in [(0o644, true), (0o600, false)] {
            std::fs::set_permissions(file, Permissions::from_mode(mode)).expect("a file");
            assert_eq!(config.exposed_secret_files().contains(file), is_exposed, "{line}");
        }
    }
}

/// Returns a valid RADIUS application on lines 1 to 6.
fn ssh() -> String {
    format!(
        "[[apps]]
        name = 'SSH'
        client_id = 'ssh'
        radius_clients = ['10.0.0.0/24']
        client_secret = '{SECRET}'
        who = 'everyone'\n"
    )
}

#[test]
fn radius_application_requires_the_message_authenticator_by_default_and_hides_its_secret() {
    for (line, is_required) in [("", true), ("require_message_authenticator = false", false)] {
        let config = load_file(&(ssh() + line), variables(&[])).expect("a valid configuration");
        let fields = ApplicationFields::from(&config.organisation.apps.applications[0]);
        assert_eq!(fields.radius_clients, Some(vec!["10.0.0.0/24".to_owned()]));
        assert_eq!(fields.require_message_authenticator, Some(is_required));
        assert!(!format!("{config:?} {}", config.effective()).contains("hunter2"));
    }
}

#[test]
fn mistake_in_a_radius_application_is_reported_with_its_line() {
    let change = |old: &str, new: &str| ssh().replace(old, new);

    let other = change("SSH", "VPN").replace("ssh", "vpn");

    for (text, expected) in [
        (change("10.0.0.0/24", "10.0.0.5/24"), ["apps.radius_clients (", "line 4)", "IP addresses or ranges"]),
        (change(SECRET, "hunter2"), ["apps.client_secret (", "line 5)", "at least 32"]),
        (change("client_secret", "public = true #"), ["apps (", "line 1)", "client_secret and client_secret_file"]),
        (ssh() + "radius_groups = 'vlan'", ["apps.radius_groups (", "line 7)", "“class” or “filter-id”"]),
        (ssh() + "send_groups = ['it=']", ["apps.send_groups (", "line 7)", "it=admin"]),
        (ssh() + "level = 3", ["apps.level (", "line 7)", "always has level 2"]),
        (ssh() + "require_message_authenticator = 'no'", ["_authenticator (", "line 7)", "true or false"]),
        (ssh() + "redirect_uris = ['https://example.org/']", ["apps.redirect_uris (", "line 7)", "invalid"]),
        (other + &ssh(), ["apps.radius_clients (", "line 10)", "same address or range"]),
    ] {
        assert_errors_match(&errors(&text), &[&expected]);
    }
}
