//! What an operator may write, and what is said when it is wrong.

mod containers;
mod gate;
mod limits;
mod password;
mod unit;

use std::path::PathBuf;
use std::process::{Command, Output};
use std::sync::atomic::{AtomicU8, AtomicU32, Ordering};

use postern::cli;
use postern::config::{Config, ConfigErrors, ConfigSources, FrontPage, SETTINGS, Secrecy};
use postern_core::port::Entropy;
use postern_core::rules::sign_up::SignUp;

const KEY: &str = "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVphYmNkZWY=";
const HASH: &str = "$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHRzYWx0c2FsdA$AdweBLwcflnNX2HVW8i1Mtu7frrn4Ki7h/rYSGuU7Is";

/// Fails unless there is one mistake for each of `expected`, with all its parts.
#[track_caller]
fn assert_each_is_named(all: &[String], expected: &[&[&str]]) {
    for parts in expected {
        let found = all.iter().any(|line| parts.iter().all(|part| line.contains(part)));
        assert!(found, "{parts:?} in {all:#?}");
    }
    assert_eq!(all.len(), expected.len(), "{all:#?}");
}

/// A folder of this test's own, gone when it ends.
struct Folder(PathBuf);

impl Folder {
    fn new() -> Self {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let name = format!("config-{}-{}", std::process::id(), NEXT.fetch_add(1, Ordering::Relaxed));
        let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
        std::fs::create_dir_all(&path).expect("a folder");
        Self(path)
    }

    fn file(&self, name: &str, text: &str) -> PathBuf {
        let path = self.0.join(name);
        std::fs::write(&path, text).expect("a file");
        path
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

fn variables(pairs: &[(&str, &str)]) -> ConfigSources {
    let variables = pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
    ConfigSources { variables, ..ConfigSources::default() }
}

fn load(pairs: &[(&str, &str)]) -> Result<Config, ConfigErrors> {
    Config::load(&variables(pairs))
}

/// Every mistake as a line.
fn mistakes(given: &ConfigSources) -> Vec<String> {
    Config::load(given).expect_err("a mistake").0
}

/// The one mistake of a configuration.
fn mistake(pairs: &[(&str, &str)]) -> String {
    let mut all = mistakes(&variables(pairs));
    assert_eq!(all.len(), 1, "{all:#?}");
    all.remove(0)
}

#[test]
fn nothing_given_is_the_demo_on_localhost() {
    let config = load(&[]).expect("the defaults are right");
    assert!(config.is_demo());
    assert_eq!(config.address.to_string(), "127.0.0.1:3000");
    assert_eq!(config.public_origin.as_str(), "http://localhost:3000");
    assert_eq!(config.data_dir, PathBuf::from("data"));
    assert_eq!((config.portal_name.as_str(), config.totp_skew), ("Postern", 1));
    assert!(config.redis_url.is_none() && config.trusted_proxies.is_empty());
}

#[test]
fn a_flag_counts_over_the_environment_that_over_the_file_and_that_over_the_default() {
    let folder = Folder::new();
    let file = folder.file("p.toml", "[portal]\nname = \"File\"\n[totp]\nskew = 0\n[support]\ncontact = \"Room 7\"\n");
    let mut given = variables(&[("POSTERN_PORTAL_NAME", "Variable"), ("POSTERN_SUPPORT_CONTACT", "Room 8")]);
    given.file = Some(file);
    given.flags = vec![("portal.name", "Flag".to_owned())];
    let config = Config::load(&given).expect("all right");
    assert_eq!(config.portal_name, "Flag");
    assert_eq!(config.support_contact.as_deref(), Some("Room 8"));
    assert_eq!(config.totp_skew, 0);
    let effective = config.effective();
    for line in ["Flag  [flag --portal-name]", "Room 8  [environment POSTERN_SUPPORT_CONTACT]", "p.toml line 4]"] {
        assert!(effective.contains(line), "{line} in\n{effective}");
    }
}

fn load_file(text: &str, given: ConfigSources) -> Result<Config, ConfigErrors> {
    let folder = Folder::new();
    Config::load(&ConfigSources { file: Some(folder.file("p.toml", text)), ..given })
}

#[test]
fn empty_variable_or_flag_does_not_override_the_file() {
    let mut given = variables(&[("POSTERN_SIGN_UP", ""), ("POSTERN_REQUIRE_SECOND_FACTOR", " ")]);
    given.flags = vec![("totp.skew", String::new())];
    let config = load_file("sign_up = 'closed'\nrequire_second_factor = true\ntotp.skew = 0", given).expect("valid");
    assert_eq!((config.sign_up, config.require_second_factor, config.totp_skew), (SignUp::Closed, true, 0));
}

#[test]
fn empty_sign_up_list_allows_nobody() {
    for text in ["sign_up = []", "sign_up = ''", "sign_up = [' ']"] {
        assert_eq!(load_file(text, variables(&[])).expect(text).sign_up, SignUp::Listed(Vec::new()), "{text}");
    }
}

#[test]
fn toml_integers_keep_their_value_in_every_notation() {
    for number in ["256", "+2_56", "0x100", "0o400", "0b1_0000_0000"] {
        let config = load_file(&format!("limits.connections = {number}"), variables(&[])).expect(number);
        assert_eq!(config.max_connections, 256, "{number}");
    }
}

#[test]
fn empty_values_wrong_types_and_patterns_in_the_file_are_rejected() {
    for (text, expected) in [
        ("require_second_factor = ''", "is empty"),
        ("clients.gateway_key_file = ''", "is empty"),
        ("require_second_factor = []", "type array"),
        ("portal.name = true", "type boolean"),
        ("data_dir = 0x10", "type integer"),
        ("log = []", "expected a log level"),
        ("backup.keep = []", "backup.keep"),
        ("sign_up = ['open']", "keyword in a list"),
        ("sign_up = ['*@example.org']", "email addresses and domains"),
        ("gate.cookie_domains = '*.example.org'", "expected a host name"),
    ] {
        let error = load_file(text, variables(&[])).expect_err(text).to_string();
        assert!(error.contains(expected), "{text}: {error}");
    }
}

#[test]
fn front_page_offers_sign_in_unless_the_walkthrough_is_chosen() {
    let front = |pairs: &[(&str, &str)]| load(pairs).expect("all right").front;
    assert_eq!(front(&[]), FrontPage::SignIn);
    assert_eq!(front(&[("POSTERN_PORTAL_FRONT", "walkthrough")]), FrontPage::Walkthrough);
    assert!(mistake(&[("POSTERN_PORTAL_FRONT", "tour")]).contains("expected sign-in or walkthrough"));
}

#[test]
fn the_origin_follows_the_port_unless_it_is_given() {
    let origin = |pairs: &[(&str, &str)]| load(pairs).expect("all right").public_origin.to_string();
    assert_eq!(origin(&[("POSTERN_ADDRESS", "127.0.0.1:4000")]), "http://localhost:4000");
    assert_eq!(
        origin(&[("POSTERN_ADDRESS", "127.0.0.1:4000"), ("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000")]),
        "http://localhost:3000"
    );
}

#[test]
fn all_mistakes_are_named_at_once_with_their_key_and_where_it_stands() {
    let folder = Folder::new();
    let mut given = variables(&[
        ("POSTERN_ADRESS", "127.0.0.1:1"),
        ("POSTERN_LOG", "inof"),
        ("POSTERN_TRUSTED_PROXIES", "10.0.0.1, proxy"),
        ("POSTERN_MASTER_KEY", "c2hvcnQ="),
    ]);
    given.flags = vec![("public_origin", "https://mfa.example.org/portal".to_owned())];
    given.file = Some(folder.file(
        "p.toml",
        "adress = \"x\"\n\n[totp]\nskew = 2\nstep = 30\n[portal]\nname = 1.5\n[smtp]\nurl = \"smtp://mail.example.org\"\n[meil]\nfrom = \"x\"\n",
    ));
    let all = mistakes(&given);
    let expected: [&[&str]; 12] = [
        &["adress (", "p.toml line 1)", "did you mean address?"],
        &["meil.from (", "p.toml line 11)", "did you mean mail.from?"],
        &["totp.step (", "p.toml line 5)", "unknown setting"],
        &["portal.name (", "p.toml line 7)", "type float"],
        &["POSTERN_ADRESS (environment POSTERN_ADRESS)", "did you mean POSTERN_ADDRESS?"],
        &["public_origin (flag --public-origin)", "only scheme, host and port"],
        &["master_key (environment POSTERN_MASTER_KEY)", "key 1 has 5 bytes, not 32"],
        &["smtp.url (", "p.toml line 9)", "mail.example.org unencrypted", "?tls=required"],
        &["mail.from (default)", "required with smtp.url"],
        &["trusted_proxies (environment POSTERN_TRUSTED_PROXIES)", "CIDR range, got \"proxy\""],
        &["totp.skew (", "p.toml line 4)", "0 or 1"],
        &["log (environment POSTERN_LOG)", "\"inof\""],
    ];
    assert_each_is_named(&all, &expected);
}

#[test]
fn a_file_that_is_named_but_not_there_or_not_toml_is_a_mistake() {
    let folder = Folder::new();
    let said = mistake(&[("POSTERN_CONFIG", "/nowhere/postern.toml")]);
    assert!(said.starts_with("config (environment POSTERN_CONFIG): cannot read /nowhere/postern.toml"), "{said}");
    let file = Some(folder.file("p.toml", "address = \"127.0.0.1:1\"\nlog = info\n"));
    let all = mistakes(&ConfigSources { file, ..ConfigSources::default() });
    assert!(all[0].starts_with("syntax (") && all[0].contains("p.toml line 2)"), "{all:#?}");
}

#[test]
fn a_pod_beside_a_service_called_postern_may_start() {
    load(&[
        ("POSTERN_SERVICE_HOST", "10.0.0.1"),
        ("POSTERN_PORT", "tcp://10.0.0.1:3000"),
        ("POSTERN_PORT_3000_TCP_ADDR", "10.0.0.1"),
    ])
    .expect("those are not meant for us");
    assert!(mistake(&[("POSTERN_PORT", "3000")]).contains("unknown setting"));
}

#[test]
fn without_a_mail_server_it_is_a_demo_on_localhost_or_nothing() {
    let said = mistake(&[("POSTERN_ADDRESS", "0.0.0.0:3000")]);
    assert!(said.starts_with("smtp.url (default): required"), "{said}");
    assert!(said.contains("may not listen on 0.0.0.0:3000"), "{said}");
    let said = mistake(&[("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"), ("POSTERN_MASTER_KEY", KEY)]);
    assert!(said.contains("a demo for localhost only, not for https://mfa.example.org"), "{said}");
}

#[test]
fn a_secret_stands_in_no_output() {
    let secrets = [
        ("POSTERN_MASTER_KEY", KEY),
        ("POSTERN_SMTP_URL", "smtps://ada:hunter2@mail.example.org"),
        ("POSTERN_REDIS_URL", "redis://:hunter2@redis.example.org"),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_CLIENTS_GATEWAY_KEY", "hunter2hunter2hunter2"),
        ("POSTERN_ADMIN_USER", "root"),
        ("POSTERN_ADMIN_PASSWORD_HASH", HASH),
    ];
    let config = load(&secrets).expect("all right");
    let shown = format!("{config:?} {}", config.effective());
    assert!(!shown.contains("hunter2") && !shown.contains(KEY) && !shown.contains("argon2id"), "{shown}");
    assert_eq!(config.effective().matches("(set)").count(), 5);
    for (name, value) in [
        ("POSTERN_MASTER_KEY", "hunter2hunter2"),
        ("POSTERN_SMTP_URL", "smtp://ada:hunter2@mail.example.org"),
        ("POSTERN_REDIS_URL", "hunter2://localhost"),
        ("POSTERN_CLIENTS_GATEWAY_KEY", "hunter2 hunter2 hunter2"),
        ("POSTERN_ADMIN_PASSWORD_HASH", "hunter2"),
    ] {
        let said = mistakes(&variables(&[(name, value)])).join("\n");
        assert!(!said.contains("hunter2"), "{said}");
    }
}

#[test]
fn operators_have_a_name_and_a_hash_that_is_dear_to_guess_at_or_neither() {
    let neither = load(&[]).expect("the defaults are right");
    assert!(neither.admin.is_none() && neither.metrics_address.is_none() && neither.gateway_key.is_none());
    let both = [("POSTERN_ADMIN_USER", "root"), ("POSTERN_ADMIN_PASSWORD_HASH", HASH)];
    let admin = load(&both).expect("all right").admin.expect("an admin");
    assert!(admin.user == "root" && admin.password.matches(b"correct horse"));

    assert!(mistake(&both[..1]).starts_with("admin.password_hash (default): required"));
    assert!(mistake(&both[1..]).starts_with("admin.user (default): required"));
    for (hash, what) in [
        ("correct horse".to_owned(), "expected an Argon2id hash"),
        (HASH.replace("argon2id", "argon2i"), "expected an Argon2id hash"),
        (HASH.replace("m=19456", "m=9216"), "weaker than m=19456,t=2"),
        (HASH.replace("t=2", "t=1"), "weaker than m=19456,t=2"),
    ] {
        let said = mistake(&[("POSTERN_ADMIN_USER", "root"), ("POSTERN_ADMIN_PASSWORD_HASH", &hash)]);
        assert!(said.contains(what) && said.contains("postern hash-password"), "{said}");
    }
    assert!(mistake(&[("POSTERN_ADMIN_USER", "ro:ot"), both[1]]).contains("without a colon"));
}

#[test]
fn metrics_have_an_address_of_their_own() {
    let address = |text| load(&[("POSTERN_METRICS_ADDRESS", text)]).expect("all right").metrics_address;
    assert_eq!(address("127.0.0.1:9464").map(|address| address.to_string()).as_deref(), Some("127.0.0.1:9464"));
    assert!(mistake(&[("POSTERN_METRICS_ADDRESS", "127.0.0.1:3000")]).contains("must differ from address"));
    assert!(mistake(&[("POSTERN_METRICS_ADDRESS", "9464")]).contains("expected an IP address and port"));
}

#[test]
fn an_address_that_another_program_has_is_named_with_its_setting() {
    let taken = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
    let taken = taken.local_addr().map(|address| (address.to_string(), taken)).expect("bound");
    for (address, metrics, setting) in
        [("127.0.0.1:0", &*taken.0, "metrics.address"), (&taken.0, "127.0.0.1:0", "postern: address")]
    {
        let ended = postern(&["serve"], &[("POSTERN_METRICS_ADDRESS", metrics), ("POSTERN_ADDRESS", address)]);
        let said = String::from_utf8_lossy(&ended.stderr);
        assert_eq!(ended.status.code(), Some(1));
        assert!(said.contains(&format!("{setting} {}: Address already in use", taken.0)), "{said}");
        assert!(said.contains("choose another one"), "{said}");
        assert!(!String::from_utf8_lossy(&ended.stdout).contains("ready"));
    }
}

/// Never the same twice, and known to the test: 1s, then 2s, …
struct Counting(AtomicU8);

impl Entropy for Counting {
    fn fill(&self, bytes: &mut [u8]) {
        bytes.fill(self.0.fetch_add(1, Ordering::Relaxed) + 1);
    }
}

const fn counting() -> Counting {
    Counting(AtomicU8::new(0))
}

#[test]
fn a_master_key_is_made_once_kept_private_and_never_overwritten() {
    use std::os::unix::fs::PermissionsExt as _;
    let folder = Folder::new();
    let data_dir = folder.0.join("new/data");
    let config = load(&[("POSTERN_DATA_DIR", &data_dir.to_string_lossy())]).expect("all right");
    let entropy = counting();
    for _ in 0..2 {
        let keys = config.master_keys(&entropy).expect("keys");
        assert_eq!((keys.len(), *keys[0].expose()), (1, [1; 32]));
    }
    let mode = std::fs::metadata(data_dir.join("master.key")).expect("kept").permissions().mode();
    assert_eq!(mode & 0o777, 0o600);
    assert_eq!(std::fs::read_dir(&data_dir).expect("the folder").count(), 1, "no draft is left behind");

    std::fs::write(data_dir.join("master.key"), "spoilt").expect("written");
    assert!(config.master_keys(&entropy).expect_err("refused").to_string().contains("key 1 is not base64"));
    assert_eq!(std::fs::read_to_string(data_dir.join("master.key")).expect("kept"), "spoilt");
}

#[test]
fn processes_that_start_at_once_agree_on_the_master_key() {
    let folder = Folder::new();
    let config = load(&[("POSTERN_DATA_DIR", &folder.0.to_string_lossy())]).expect("all right");
    let entropy = counting();
    let keys = std::thread::scope(|scope| {
        let starts: Vec<_> = (0..8).map(|_| scope.spawn(|| config.master_keys(&entropy).expect("keys"))).collect();
        starts.into_iter().map(|start| start.join().expect("no panic")).collect::<Vec<_>>()
    });
    assert!(keys.iter().all(|those| those == &keys[0]));
}

#[test]
fn given_master_keys_come_newest_first_from_the_environment_or_a_file() {
    let folder = Folder::new();
    let other = "QkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkI=";
    let file = folder.file("keys", &format!("{other}\n{KEY}\n"));
    let count_and_newest = |pairs: &[(&str, &str)]| {
        let keys = load(pairs).expect("all right").master_keys(&counting()).expect("keys");
        (keys.len(), keys[0].expose()[0])
    };
    assert_eq!(count_and_newest(&[("POSTERN_MASTER_KEY", &format!("{KEY},{other}"))]), (2, b'A'));
    assert_eq!(count_and_newest(&[("POSTERN_MASTER_KEY_FILE", &file.to_string_lossy())]), (2, b'B'));
    let both = [("POSTERN_MASTER_KEY", KEY), ("POSTERN_MASTER_KEY_FILE", &*file.to_string_lossy())];
    assert!(mistake(&both).contains("conflicts with master_key_file"));
    let said = mistakes(&variables(&[("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org")])).join("\n");
    assert!(said.contains("master_key (default): required"), "{said}");
}

#[test]
fn every_setting_has_a_flag_but_the_secret_one() {
    for setting in SETTINGS.iter() {
        let Some(flag) = setting.flag().map(|flag| format!("--{flag}")) else {
            assert_eq!(setting.secrecy, Secrecy::Secret);
            continue;
        };
        for args in [
            ["postern", "check-config", &flag, "x"],
            ["postern", "serve", &flag, "x"],
            ["postern", &flag, "x", "serve"],
        ] {
            let invocation = cli::parse(args).unwrap_or_else(|error| panic!("{args:?}: {error}"));
            assert_eq!(invocation.sources.flags, [(setting.name.as_str(), "x".to_owned())], "{args:?}");
        }
    }
    assert!(cli::parse(["postern", "--master-key", KEY]).is_err());
}

fn postern(args: &[&str], variables: &[(&str, &str)]) -> Output {
    let folder = Folder::new();
    let mut command = Command::new(env!("CARGO_BIN_EXE_postern"));
    command.args(args).env_clear().envs(variables.iter().copied()).current_dir(&folder.0);
    command.output().expect("it runs")
}

#[test]
fn check_config_prints_what_is_in_effect_and_ends_with_0_or_every_mistake_and_1() {
    let right = postern(&["check-config", "--totp-skew", "0"], &[("POSTERN_MASTER_KEY", KEY)]);
    let said = String::from_utf8_lossy(&right.stdout);
    assert_eq!(right.status.code(), Some(0));
    assert!(said.contains("[flag --totp-skew]") && said.contains("(set)") && !said.contains(KEY), "{said}");

    let wrong = postern(&["check-config"], &[("POSTERN_TOTP_SKEW", "9"), ("POSTERN_LOG_FORMAT", "xml")]);
    let said = String::from_utf8_lossy(&wrong.stderr);
    assert_eq!(wrong.status.code(), Some(1));
    assert!(
        said.contains("2 configuration errors") && said.contains("totp.skew") && said.contains("log_format"),
        "{said}"
    );
}

#[test]
fn bad_usage_ends_with_2_and_help_with_0() {
    for args in [&["--no-such-flag"][..], &["no-such-command"], &["send-test-email"], &["send-test-email", "ada"]] {
        assert_eq!(postern(args, &[]).status.code(), Some(2), "{args:?}");
    }
    let help = postern(&["serve", "--help"], &[]);
    let said = String::from_utf8_lossy(&help.stdout);
    assert_eq!(help.status.code(), Some(0));
    assert!(SETTINGS.iter().all(|setting| said.contains(&setting.variable())), "{said}");
    assert_eq!(postern(&["--version"], &[]).status.code(), Some(0));
}

#[test]
fn only_the_help_of_serve_lists_settings() {
    for (command, lists_settings) in [("serve", true), ("--help", false), ("backup", false), ("accounts", false)] {
        let help = cli::parse(["postern", command, "--help"]).err().expect("help is an error").to_string();
        assert_eq!(help.contains("--smtp-url"), lists_settings, "{help}");
    }
}

/// `UPDATE_DOCS=1` regenerates the table.
#[test]
fn the_documents_have_the_table_of_settings() {
    let rows = SETTINGS.iter().map(|setting| {
        let flag = setting.flag().map_or("none (secret)".to_owned(), |flag| format!("`--{flag}`"));
        let default = setting.default.map_or(String::new(), |default| format!("`{default}`"));
        format!("| `{}` | `{}` | {flag} | {default} | {} |", setting.name, setting.variable(), setting.help)
    });
    let head = "| In `postern.toml` | Environment | Flag | Default | Description |\n|---|---|---|---|---|";
    let table = format!("\n{head}\n{}\n", rows.collect::<Vec<_>>().join("\n"));
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../docs/configuration.md");
    let document = std::fs::read_to_string(&path).expect("the document exists");
    let section = document.split("<!-- config -->").nth(1).expect("the document has a table");
    if std::env::var_os("UPDATE_DOCS").is_some() {
        std::fs::write(path, document.replacen(section, &table, 1)).expect("the document is writable");
    } else {
        assert!(section == table, "run this test with UPDATE_DOCS=1 to write:{table}");
    }
}

#[test]
fn authority_gets_an_email_address_and_is_not_named_without_one() {
    let common = [
        ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
        ("POSTERN_MASTER_KEY", "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVphYmNkZWY="),
        ("POSTERN_SMTP_URL", "smtps://mail.example.org"),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
    ];
    let load = |more: (&str, &str)| {
        let pairs = common.into_iter().chain([more]);
        let variables = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        Config::load(&ConfigSources { variables, ..ConfigSources::default() })
    };
    assert!(load(("POSTERN_TLS_ACME_CONTACT", "ops@example.org")).is_ok_and(|config| config.tls.is_some()));
    for (name, value, what) in [
        ("POSTERN_TLS_ACME_CONTACT", "mailto:ops@example.org", "expected an email address"),
        ("POSTERN_TLS_ACME_DIRECTORY", "https://acme.example.org/directory", "required for TLS"),
    ] {
        let mistakes = load((name, value)).expect_err(value).to_string();
        assert!(mistakes.contains(what), "{mistakes}");
    }
}
