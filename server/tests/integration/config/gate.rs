//! Forward auth settings and the rules file.

use postern_applications::RemoteUser;
use postern_applications::rules::Method;

use super::{KEY, TestDir, assert_errors_match, load, load_errors, variables};

const RULES: &str = r#"
[[rule]]
hosts = ["wiki.example.org"]
paths = ["/public"]
allow = "public"

[[rule]]
hosts = "*.example.org"
methods = ["GET", "POST"]
level = 2
fresh = "10m"
who = ["ada@example.org", "@example.net", "group:staff"]
"#;

/// Returns forward auth settings that load rules from `file`.
fn settings(file: &str) -> [(&'static str, &str); 5] {
    [
        ("POSTERN_PUBLIC_ORIGIN", "https://mfa.example.org"),
        ("POSTERN_MASTER_KEY", KEY),
        ("POSTERN_SMTP_URL", "smtps://mail.example.org"),
        ("POSTERN_MAIL_FROM", "mfa@example.org"),
        ("POSTERN_GATE_RULES_FILE", file),
    ]
}

#[test]
fn rules_are_loaded_in_file_order() {
    let dir = TestDir::new();

    let file = dir.file("gate.toml", RULES);
    let gate = load(&settings(&file.to_string_lossy())).expect("a valid configuration").organisation.gate;
    assert_eq!((gate.rules.iter().count(), gate.remote_user), (2, RemoteUser::Id));
    let access =
        |address: &str| gate.rules.requirements(&address.parse().expect(address), &Method::get()).expect("a rule");
    assert_eq!(access("https://wiki.example.org/public/x").len(), 0);

    let requirement = access("https://wiki.example.org/")[0];
    assert_eq!(
        (requirement.level, requirement.max_age.map(|span| span.as_secs()), requirement.members.len()),
        (2, Some(600), 3)
    );
    assert!(load(&[]).expect("a valid configuration").organisation.gate.rules.iter().next().is_none());
}

#[test]
fn rule_allows_app_passwords_only_if_it_says_so() {
    let dir = TestDir::new();

    for (line, expected) in [("", false), ("allow_app_passwords = false", false), ("allow_app_passwords = true", true)]
    {
        let file = dir.file("gate.toml", &format!("{RULES}{line}"));
        let gate = load(&settings(&file.to_string_lossy())).expect("a valid configuration").organisation.gate;
        let rule = gate.rules.iter().last().expect("a rule");
        assert_eq!(rule.requirement().expect("a restriction").allows_app_passwords, expected, "{line}");
    }
}

#[test]
fn fresh_cannot_exceed_configured_session_lifetime() {
    let dir = TestDir::new();
    let file = dir.file("gate.toml", &RULES.replace("10m", "1d")).to_string_lossy().into_owned();
    let with_lifetime = |text| [&settings(&file)[..], &[("POSTERN_SESSION_MAX_LIFETIME", text)]].concat();
    assert!(load(&with_lifetime("24h")).is_ok());
    let errors = load_errors(&variables(&with_lifetime("23h")));
    assert_errors_match(&errors, &[&["fresh", "from 30s to session.max_lifetime"]]);
}

#[test]
fn all_rule_errors_are_reported_with_line_numbers() {
    let dir = TestDir::new();
    let file = dir.file(
        "gate.toml",
        "[[rule]]\nhosts = [\"https://a.example.org\", \"a.example.org\"]\npaths = [\"admin\", \"/a/../b\"]\nlevel = 4\n\
         [[rule]]\nhosts = []\nmethods = [\"get\"]\nallow = \"all\"\nwho = [\"ada\", \"group:a b\"]\n\
         [[rule]]\nlevel = 1\nfresh = \"10\"\npath = \"/\"\n\
         [[rule]]\nhosts = [\"a.example.org\"]\n\
         [[rule]]\nhosts = [\"a.example.org\"]\nfresh = \"1d\"\n\
         [rules]\n",
    );

    let errors = load_errors(&variables(&settings(&file.to_string_lossy())));

    let expected: [&[&str]; 21] = [
        &["hosts", "line 2)", "expected a host", "got \"https://a.example.org\""],
        &["paths", "line 3)", "expected a normalised path", "got \"admin\""],
        &["paths", "line 3)", "expected a normalised path", "got \"/a/../b\""],
        &["level", "line 4)", "from 1 to 3, got \"4\""],
        &["who", "line 1)", "required"],
        &["hosts", "line 6)", "is empty"],
        &["methods", "line 7)", "expected an HTTP method", "got \"get\""],
        &["allow", "line 8)", "expected public", "got \"all\""],
        &["who", "line 9)", "expected an email address", "got \"ada\""],
        &["who", "line 9)", "expected an email address", "got \"group:a b\""],
        &["allow", "line 5)", "conflicts with"],
        &["hosts", "line 10)", "required"],
        &["fresh", "line 12)", "expected a duration", "got \"10\""],
        &["path", "line 13)", "unknown key"],
        &["who", "line 10)", "required"],
        &["allow", "line 14)", "or level is required"],
        &["who", "line 14)", "required"],
        &["fresh", "line 18)", "expected a duration", "got \"1d\""],
        &["level", "line 16)", "required"],
        &["who", "line 16)", "required"],
        &["rules", "line 19)", "expected [[rule]]"],
    ];
    assert_errors_match(&errors, &expected);
}

#[test]
fn rule_without_who_is_refused_with_the_line_to_add_and_no_other_error() {
    let dir = TestDir::new();
    let rule = "[[rule]]\nhosts = 'wiki.example.org'\n";
    let rules = format!("{rule}level = 3\nwho = 'group:contractors'\n{rule}level = 2\n");
    let line = r#"who = ["everyone"]"#;

    let errors = load_errors(&variables(&settings(&dir.file("gate.toml", &rules).to_string_lossy())));

    assert_errors_match(&errors, &[&["who (", "line 5)", line]]);
    assert!(load(&settings(&dir.file("gate.toml", &(rules + line)).to_string_lossy())).is_ok());
}

#[test]
fn unreachable_rule_is_rejected() {
    let dir = TestDir::new();
    let rules = "[[rule]]\nhosts = '*.example.org'\nlevel = 1\nwho = 'everyone'\n\
                 [[rule]]\nhosts = 'a.example.org'\npaths = '/admin'\nlevel = 3\nwho = 'everyone'\n";
    let file = dir.file("gate.toml", rules);
    let errors = load_errors(&variables(&settings(&file.to_string_lossy())));
    assert!(errors.len() == 1 && errors[0].starts_with("rule 2 (") && errors[0].contains("line 5)"), "{errors:#?}");
    assert!(errors[0].contains("earlier rule 1 covers everything"), "{errors:#?}");
}

#[test]
fn order_that_opens_a_path_is_rejected_with_both_rules() {
    let dir = TestDir::new();
    let other = "[[rule]]\nhosts = 'example.net'\nlevel = 1\nwho = 'everyone'\n";
    let reading = "[[rule]]\nhosts = '*.example.org'\nmethods = 'GET'\nallow = 'public'\n";
    let admin = "[[rule]]\nhosts = ['a.example.org', 'b.example.org']\npaths = '/admin'\nlevel = 2\nwho = 'everyone'\n";
    let file = |rules: [&str; 3]| dir.file("gate.toml", &rules.concat()).to_string_lossy().into_owned();

    let errors = load_errors(&variables(&settings(&file([other, reading, admin]))));
    assert_errors_match(&errors, &[&["rule 3 (", "line 9)", "earlier rule 2 opens /admin"]]);
    assert!(load(&settings(&file([other, admin, reading]))).is_ok());
}

#[test]
fn invalid_gate_settings_are_rejected() {
    let dir = TestDir::new();
    let rules = "[[rule]]\nhosts = [\"a.example.net\", \"b.example.org\"]\nlevel = 1\nwho = 'everyone'\n\
                 [[rule]]\nhosts = \"c.example.com\"\nallow = \"public\"\n";
    let file = dir.file("gate.toml", rules);
    let file = file.to_string_lossy();
    let errors_with = |name: &str, value: &str| {
        let mut settings = settings(&file).to_vec();
        settings.retain(|(known, _)| *known != name);
        let mut sources = variables(&settings);
        sources.variables.push((name.to_owned(), value.to_owned()));
        load_errors(&sources)
    };

    let message = errors_with("POSTERN_GATE_REMOTE_USER", "name");
    assert!(message.len() == 1 && message[0].contains("expected id or email"), "{message:#?}");

    let message = errors_with("POSTERN_GATE_COOKIE_DOMAINS", "example.net, org");
    assert!(message.len() == 1 && message[0].contains("\"org\" is a top-level domain"), "{message:#?}");

    let message = errors_with("POSTERN_PUBLIC_ORIGIN", "http://localhost:3000");
    assert!(
        message.iter().any(|line| line.starts_with("public_origin") && line.contains("must be https")),
        "{message:#?}"
    );

    let message = errors_with("POSTERN_GATE_RULES_FILE", "/nowhere/gate.toml");
    assert!(message.len() == 1 && message[0].contains("expected an existing file"), "{message:#?}");
}

#[test]
fn host_has_one_valid_list_of_sent_groups() {
    let dir = TestDir::new();
    let file = |first: &str, second: &str| {
        let rule = "[[rule]]\nhosts = 'wiki.example.org'\nlevel = 2\nwho = 'everyone'";
        let text = format!("{rule}\nsend_groups = '{first}'\npaths = '/a'\n{rule}\nsend_groups = '{second}'");
        dir.file("gate.toml", &text).to_string_lossy().into_owned()
    };

    let gate = load(&settings(&file("it=admin", "it=admin"))).expect("a valid configuration").organisation.gate;
    assert_eq!(gate.sent_groups[0].1.to_texts(), ["it=admin"]);

    for (second, reason) in
        [("staff=admin", "another list for wiki.example.org"), ("it=a,b", "must not contain a comma")]
    {
        let errors = load_errors(&variables(&settings(&file("it=admin", second))));
        assert_errors_match(&errors, &[&["send_groups", "line 11", reason]]);
    }
}
