//! The `ldap.*` settings.

use std::net::Ipv4Addr;
use std::time::Duration;

use postern_config::Config;
use postern_config::organisation::{LdapKind, LdapSettings};
use testkit::directory_server::write_certificates;

use super::{TestDir, assert_errors_match, load, load_error, load_errors, variables};

const MAIL: [(&str, &str); 2] = [("POSTERN_SMTP_URL", "smtp://127.0.0.1"), ("POSTERN_MAIL_FROM", "mfa@example.org")];
const REQUIRED: [(&str, &str); 4] = [
    ("POSTERN_LDAP_URL", "ldap://127.0.0.1"),
    ("POSTERN_LDAP_BIND_DN", "cn=postern,dc=example,dc=org"),
    ("POSTERN_LDAP_BIND_PASSWORD", "hunter2"),
    ("POSTERN_LDAP_BASE_DN", "dc=example,dc=org"),
];

fn with<'a>(overrides: &[(&'a str, &'a str)]) -> Vec<(&'a str, &'a str)> {
    [&MAIL[..], &REQUIRED, overrides].concat()
}

fn settings(overrides: &[(&str, &str)]) -> LdapSettings {
    load(&with(overrides)).expect("a valid configuration").organisation.ldap.expect("a directory")
}

#[test]
fn defaults_depend_on_the_kind() {
    assert!(load(&MAIL).expect("a valid configuration").organisation.ldap.is_none());
    let ldap = settings(&[]);
    assert_eq!((ldap.kind, ldap.every, ldap.invite), (LdapKind::OpenLdap, Duration::from_mins(15), false));
    assert_eq!(ldap.user_filter, "(objectClass=inetOrgPerson)");
    assert!(!format!("{ldap:?}").contains("hunter2"));
    let ldap = settings(&[("POSTERN_LDAP_KIND", "active-directory"), ("POSTERN_LDAP_BIND_DN", "postern@example.org")]);
    assert_eq!(ldap.user_filter, "(&(objectCategory=person)(objectClass=user))");
}

#[test]
fn url_and_the_other_settings_need_each_other() {
    assert!(load_error(&[("POSTERN_LDAP_INVITE", "true")]).contains("required with ldap.invite"));
    let errors = load_errors(&variables(&[MAIL[0], MAIL[1], REQUIRED[0]]));
    assert_errors_match(&errors, &[&["ldap.bind_dn"], &["ldap.bind_password"], &["ldap.base_dn"]]);
}

#[test]
fn demo_reads_no_directory() {
    let error = load_error(&REQUIRED);
    assert!(error.contains("ldap.url") && error.contains("demo"), "{error}");
}

#[test]
fn plaintext_to_another_machine_must_be_allowed() {
    let remote = ("POSTERN_LDAP_URL", "ldap://ldap.example.org");
    assert!(load_error(&with(&[remote])).contains("ldap.allow_plaintext"));
    assert!(settings(&[remote, ("POSTERN_LDAP_ALLOW_PLAINTEXT", "true")]).is_plaintext());
    assert!(settings(&[("POSTERN_LDAP_URL", "ldap://[::1]:3890")]).is_plaintext());
}

#[test]
fn refusal_of_plaintext_says_that_starttls_is_not_supported() {
    let error = load_error(&with(&[("POSTERN_LDAP_URL", "ldap://ldap.example.org")]));
    assert!(error.contains("StartTLS is not supported"), "{error}");
}

#[test]
fn bind_name_of_active_directory_points_to_the_kind() {
    let errors = load_errors(&variables(&with(&[("POSTERN_LDAP_BIND_DN", "postern@example.org")])));
    assert_errors_match(&errors, &[&["ldap.bind_dn", "ldap.kind"]]);
}

#[test]
fn bind_name_beside_a_client_certificate_need_not_be_a_dn() {
    let dir = tempfile::tempdir().expect("a directory");
    write_certificates(dir.path(), Ipv4Addr::LOCALHOST.into());
    let path = |name| dir.path().join(name).display().to_string();

    let ldap = settings(&[
        ("POSTERN_LDAP_URL", "ldaps://ldap.example.org"),
        ("POSTERN_LDAP_BIND_DN", "QuietOtter"),
        ("POSTERN_LDAP_CA_FILE", &path("ca.pem")),
        ("POSTERN_LDAP_CERTIFICATE_FILE", &path("certificate.pem")),
        ("POSTERN_LDAP_KEY_FILE", &path("key.pem")),
    ]);
    assert_eq!(ldap.bind_dn, "QuietOtter");
}

#[test]
fn invalid_value_is_reported_with_its_setting() {
    let dir = TestDir::new();

    let not_pem = dir.file("ca.pem", "text").display().to_string();

    for (setting, value) in [
        ("url", "https://ldap.example.org"),
        ("url", "ldaps://postern:hunter2@ldap.example.org"),
        ("url", "ldaps://ldap.example.org/dc=example,dc=org"),
        ("bind_dn", "postern"),
        ("bind_password", " "),
        ("ca_file", "/nonexistent.pem"),
        ("ca_file", &not_pem),
        ("certificate_file", &not_pem),
        ("key_file", &not_pem),
        ("base_dn", "example.org"),
        ("user_filter", "(&(uid=*)"),
        ("address_attribute", "mail,userPrincipalName"),
        ("id_attribute", "1.3.6.1.1.16.4"),
        ("groups", "staff"),
        ("groups", "{ staff = 'staff' }"),
        ("groups", "{ 'Büro' = 'cn=a' }"),
        ("groups", "{ staff = 'cn=a', staff = 'cn=b' }"),
        ("groups", "{ staff = 'cn=a', Staff = 'cn=b' }"),
        ("every", "59s"),
    ] {
        let variable = format!("POSTERN_LDAP_{}", setting.to_uppercase());
        let errors = load_errors(&variables(&with(&[(&variable, value)])));
        assert!(errors[0].contains(&format!("ldap.{setting}")), "{value}: {errors:?}");
        assert!(!errors.concat().contains("hunter2"), "{errors:?}");
    }
}

#[test]
fn groups_are_the_same_table_in_the_file_and_in_a_variable() {
    let pair = r#""r.d" = 'cn=R\, \"D\",dc=org'"#;
    let dir = TestDir::new();
    let mut sources = variables(&with(&[]));
    sources.file = Some(dir.file("postern.toml", &format!("[ldap.groups]\n{pair}\n")));
    let groups = Config::load(&sources).expect("a valid configuration").organisation.ldap.expect("a directory").groups;
    assert_eq!((groups[0].name.as_str(), &*groups[0].dn), ("r.d", r#"cn=R\, \"D\",dc=org"#));
    assert_eq!(settings(&[("POSTERN_LDAP_GROUPS", &format!("{{ {pair} }}"))]).groups, groups);
}
