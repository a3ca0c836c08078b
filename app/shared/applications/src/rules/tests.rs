//! Tests of rule matching and access requirements.

use std::time::Duration;

use crate::rules::*;
use postern_core::model::{EmailAddress, FactorId, FactorLevel, GroupName, Proof, Timestamp};
use postern_core::rules::level::Level;
use proptest::prelude::*;

fn restricted(level: u8) -> Access {
    Access::Restricted(Requirement::level(level))
}

fn rule(hosts: &[&str], paths: &[&str], methods: &[&str], access: Access) -> Rule {
    Rule {
        hosts: hosts.iter().map(|host| HostPattern::parse(host).expect(host)).collect(),
        paths: paths.iter().map(|path| PathPrefix::parse(path).expect(path)).collect(),
        methods: methods.iter().map(|method| Method::parse(method).expect(method)).collect(),
        access,
    }
}

fn rules() -> Rules {
    Rules::new(vec![
        rule(&["wiki.example.org"], &["/public", "/favicon.ico"], &[], Access::Public),
        rule(&["wiki.example.org"], &["/admin"], &[], restricted(3)),
        rule(&["*.example.org"], &[], &["OPTIONS"], Access::Public),
        rule(&["*.example.org"], &[], &["GET"], restricted(1)),
        rule(&["wiki.example.org"], &[], &[], restricted(2)),
    ])
}

/// Returns the level that a request needs, or 0 if it is public.
fn level(method: &str, address: &str) -> Result<u8, Unmatched> {
    let rules = rules();
    let method = Method::parse(method).expect(method);
    let requirements = rules.requirements(&address.parse().expect(address), &method)?;
    Ok(requirements.iter().map(|requirement| requirement.level).max().unwrap_or(0))
}

#[test]
fn rules_are_listed_in_their_configured_order() {
    let configured = [2, 1].map(|level| rule(&["example.org"], &[], &[], restricted(level)));
    assert!(Rules::new(configured.to_vec()).iter().eq(&configured));
}

#[test]
fn first_matching_rule_wins() {
    for (method, address, expected) in [
        ("GET", "https://wiki.example.org/public/a?b", 0),
        ("POST", "https://WIKI.example.org:8443/public", 0),
        ("GET", "https://wiki.example.org/admin/users", 3),
        ("OPTIONS", "https://wiki.example.org/admin", 3),
        ("OPTIONS", "https://wiki.example.org/", 0),
        ("HEAD", "https://wiki.example.org/", 1),
        ("GET", "https://a.b.example.org/admin", 1),
        ("POST", "https://wiki.example.org/", 2),
    ] {
        assert_eq!(level(method, address), Ok(expected), "{method} {address}");
    }
}

#[test]
fn host_pattern_is_lowercased_and_name_omits_wildcard() {
    for text in ["Example.org", "*.Example.org"] {
        let pattern = HostPattern::parse(text).expect(text);
        assert_eq!((pattern.name(), pattern.to_string()), ("example.org", text.to_lowercase()));
    }
}

#[test]
fn method_is_valid_only_with_1_to_32_capitals_and_dashes() {
    for text in ["A", "M-SEARCH", &"A".repeat(32)] {
        Method::parse(text).expect(text);
    }
    for text in ["", "get", "GET ", &"A".repeat(33)] {
        assert_eq!(Method::parse(text), Err(InvalidMethod), "{text:?}");
    }
}

#[test]
fn request_matching_no_rule_is_denied() {
    for (method, address) in [
        ("POST", "https://files.example.org/"),
        ("GET", "https://example.org/"),
        ("GET", "https://notexample.org/"),
        ("GET", "https://wiki.example.org.evil.example/public"),
        ("GET", "https://evil.example/public"),
    ] {
        assert_eq!(level(method, address), Err(Unmatched::NoRule), "{method} {address}");
    }

    let rules = Rules::default();
    let target = "https://a.example/".parse().expect("a target");
    assert_eq!(rules.requirements(&target, &Method::get()), Err(Unmatched::NoRule));
}

/// Returns the levels that a path needs on a host with these prefixes and levels.
fn levels(prefixes: &[(&str, u8)], path: &str) -> Result<Vec<u8>, Unmatched> {
    let rules = prefixes.iter().map(|(prefix, level)| rule(&["a.example"], &[prefix], &[], restricted(*level)));
    let rules = Rules::new(rules.collect());
    let target = Target::new("https", "a.example", path).expect(path);
    Ok(rules.requirements(&target, &Method::get())?.iter().map(|requirement| requirement.level).collect())
}

#[test]
fn non_canonical_path_must_satisfy_every_rule_for_host() {
    let paths = "/;%2fx/admin //x/admin /\\x/admin /x/../admin /x/%2e%2e/admin /x/..;/admin /x/.%20/a /./admin \
                 /%61dmin /%2561dmin /ADMIN /admin. /admin%20 /admin::$DATA /adm%C4%B1n /admin%C2%A0 /admin%3fx \
                 /x%00 /x/%c0%ae /x/%E2%80%A5/admin /x/%zz /x/\u{fc} /f/50%2510.txt";

    for path in paths.split(' ') {
        assert_eq!(levels(&[("/admin", 3), ("/y", 2), ("/", 1)], path), Ok(vec![3, 2, 1]), "{path}");
        assert_eq!(levels(&[("/", 1)], path), Ok(vec![1]), "{path}");
        assert!(levels(&[("/admin", 3), ("/x", 1)], path).is_err(), "{path}");
    }
}

#[test]
fn non_canonical_path_ignores_shadowed_and_inapplicable_rules() {
    assert_eq!(levels(&[("/a", 2), ("/a/b", 3), ("/", 1), ("/c", 3)], "//"), Ok(vec![2, 1]));
    assert_eq!(level("OPTIONS", "https://files.example.org//"), Ok(0));
    assert_eq!(level("POST", "https://files.example.org//"), Err(Unmatched::NoRule));
    assert_eq!(levels(&[("/a", 1)], "/a//"), Err(Unmatched::AmbiguousPath));
}

#[test]
fn canonical_path_must_satisfy_only_matching_rule() {
    let prefixes = [("/admin/", 3), ("/\u{fc}ber uns", 2), ("/", 1)];

    for (level, paths) in [
        (3, "/admin /admin/ /admin/users/7"),
        (2, "/%C3%BCber%20uns /%c3%bcber%20uns/x"),
        (1, "/ /administrator /admi /admins.php /x/admin.php /x/admin /.well-known/x /@ada /?q=m\u{fc}ller&a=//../%25"),
        (1, "/wiki/M%C3%BCller /wiki/Special:Search /wiki/Acme_Inc. /f/a%20(1).txt /dav/ada%40example.org/"),
    ] {
        for path in paths.split(' ') {
            assert_eq!(levels(&prefixes, path), Ok(vec![level]), "{path}");
        }
    }
}

#[test]
fn path_with_a_format_suffix_must_also_satisfy_the_rule_without_it() {
    let prefixes = [("/admin", 3), ("/admin.css", 1), ("/api/users", 2), ("/", 1)];

    for (expected, paths) in [
        (&[3, 1][..], "/admin.json /ADMIN.Json /admin.json/ /admin.php/users /admin.en.html /admin..json"),
        (&[2, 1], "/api/users.csv"),
        (&[1], "/admin.css /api.json /api.v2/users /other/users.csv"),
        (&[3, 1, 2, 1], "/admin%2Ejson /admin.j%73on /API/users.csv"),
    ] {
        for path in paths.split(' ') {
            assert_eq!(levels(&prefixes, path).as_deref(), Ok(expected), "{path}");
        }
    }
    assert_eq!(level("GET", "https://wiki.example.org/public.html"), Ok(1));
    assert_eq!(levels(&[("/admin", 3)], "/admin.json"), Err(Unmatched::NoRule));
}

proptest! {
    /// No combination of percent-decoding and slash merging may bypass the `/admin` rule.
    #[test]
    fn path_that_normalises_to_admin_requires_admin_level(
        parts in proptest::collection::vec(
            proptest::sample::select(vec![
                "/", "admin", "public", "..", ".", "%2e", "%2E%2e", "%2f", "%5c", "\\", ";x", "%61dmin", "Admin", "a",
                "%252e", "%252f", "%00", "%", "%2", "?", "%3f",
            ]),
            1..8,
        ),
        decodings in 0_usize..3,
        merges_slashes in any::<bool>(),
    ) {
        let path = format!("/{}", parts.concat());
        let Ok(target) = format!("https://wiki.example.org{path}").parse::<Target>() else { return Ok(()) };
        let served = normalize_like_backend(target.path(), decodings, merges_slashes);
        if let Ok(required_level) = level("GET", &target.to_string()) {
            prop_assert!(required_level == 3 || served.first().is_none_or(|first| first != "admin"), "{} {:?}", path, served);
            prop_assert!(required_level > 0 || served.first().is_some_and(|first| first == "public"), "{} {:?}", path, served);
        }
    }
}

/// Simulates an application that percent-decodes the path `decodings` times and then resolves dot segments.
fn normalize_like_backend(path: &str, decodings: usize, merges_slashes: bool) -> Vec<String> {
    let mut text = path.to_owned();
    for _ in 0..decodings {
        let mut parts = text.split('%');
        let mut decoded = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            match part.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok()) {
                Some(byte) => decoded = format!("{decoded}{}{}", char::from(byte), &part[2..]),
                None => decoded = format!("{decoded}%{part}"),
            }
        }
        text = decoded;
    }
    let mut served: Vec<String> = Vec::new();
    for segment in text[1..].split('/') {
        match segment {
            "." => {}
            ".." => drop(served.pop()),
            "" if merges_slashes => {}
            segment => served.push(segment.to_owned()),
        }
    }
    served
}

#[test]
fn rule_is_unreachable_only_if_its_hosts_paths_and_methods_are_all_covered() {
    let earlier = rule(&["*.example.org", "example.com"], &["/a"], &["GET"], restricted(1));
    let is_unreachable = |hosts: &[&str], paths: &[&str], methods: &[&str]| {
        Rules::new(vec![earlier.clone(), rule(hosts, paths, methods, restricted(2))]).unreachable() == [(1, 0)]
    };

    assert!(is_unreachable(&["*.example.org", "*.a.example.org", "example.com"], &["/a", "/a/b"], &["GET", "HEAD"]));
    for host in ["example.org", "*.org", "*.example.com"] {
        assert!(!is_unreachable(&["example.com", host], &["/a"], &["GET"]), "{host}");
    }

    for paths in [&[][..], &["/"], &["/a", "/b"]] {
        assert!(!is_unreachable(&["example.com"], paths, &["GET"]), "{paths:?}");
    }

    for methods in [&[][..], &["GET", "POST"]] {
        assert!(!is_unreachable(&["example.com"], &["/a"], methods), "{methods:?}");
    }
}

#[test]
fn public_rule_shadows_restricted_rule_on_partial_overlap() {
    let is_shadowed = |public: &[&str], restricted_paths: &[&str]| {
        let later = rule(&["a.example.org", "b.example.org"], restricted_paths, &[], restricted(2));
        Rules::new(vec![rule(&["a.example.org"], public, &[], Access::Public), later]).unreachable() == [(1, 0)]
    };

    assert!(is_shadowed(&["/"], &[]));
    assert!(is_shadowed(&["/api"], &["/admin", "/api/admin"]));
    assert!(!is_shadowed(&["/api"], &[]));
    assert!(!is_shadowed(&["/api/health"], &["/api"]));
}

const WIKI: &[&str] = &["wiki.example.org"];

fn opens_a_path(rules: &[&Rule]) -> bool {
    let rules = Rules::new(rules.iter().copied().cloned().collect());
    !rules.opened_paths().is_empty()
}

#[test]
fn wider_rule_opens_a_path_if_it_asks_for_less_in_any_respect() {
    let access = |who: &str, level, minutes: Option<u64>| {
        let members = who.split(',').map(|member| member.parse().expect(member)).collect();
        let max_age = minutes.map(Duration::from_mins);
        Access::Restricted(Requirement { max_age, members, ..Requirement::level(level) })
    };
    let admin = rule(WIKI, &["/admin"], &[], access("group:it,group:ops", 2, Some(10)));

    for (earlier, expected) in [
        (Access::Public, true),
        (access("group:it,group:staff", 2, Some(10)), true),
        (access("everyone", 2, Some(10)), true),
        (access("group:it", 1, Some(10)), true),
        (access("group:it", 2, Some(11)), true),
        (access("group:it", 2, None), true),
        (access("group:it", 2, Some(10)), false),
        (access("group:ops,group:it", 3, Some(5)), false),
    ] {
        let earlier = rule(WIKI, &["/"], &["GET"], earlier);
        assert_eq!(opens_a_path(&[&earlier, &admin]), expected, "{earlier:?}");
    }
}

#[test]
fn wider_rule_that_allows_app_passwords_opens_a_path_of_level_3() {
    let access = Access::Restricted(Requirement { allows_app_passwords: true, ..Requirement::level(3) });
    let earlier = rule(WIKI, &["/"], &["GET"], access);

    let opens = [2, 3].map(|level| opens_a_path(&[&earlier, &rule(WIKI, &["/admin"], &[], restricted(level))]));
    assert_eq!(opens, [false, true]);
}

#[test]
fn only_a_wider_rule_that_gets_the_requests_opens_a_path() {
    let admin = rule(WIKI, &["/admin"], &["GET", "POST", "OPTIONS"], restricted(3));

    for (earlier, expected) in [
        (rule(WIKI, &["/"], &["HEAD"], restricted(1)), true),
        (rule(WIKI, &["/"], &["OPTIONS", "GET"], restricted(1)), true),
        (rule(WIKI, &["/admin"], &["GET", "PUT"], restricted(1)), true),
        (rule(&["*.example.org"], &["/admin"], &["GET"], restricted(1)), true),
        (rule(WIKI, &["/"], &["OPTIONS", "PUT"], restricted(1)), false),
        (rule(WIKI, &["/admin"], &["GET"], restricted(1)), false),
        (rule(WIKI, &["/admin/help"], &[], restricted(1)), false),
        (rule(&["git.example.org"], &[], &[], restricted(1)), false),
    ] {
        assert_eq!(opens_a_path(&[&earlier, &admin]), expected, "{earlier:?}");

        let reading = rule(WIKI, &["/admin"], &["GET"], restricted(3));
        assert!(!opens_a_path(&[&reading, &earlier, &admin]), "{earlier:?}");
    }
}

#[test]
fn shadowed_rule_is_reported_as_unreachable() {
    let all = || rule(&["*.example.org"], &[], &[], restricted(1));
    let admin = || rule(&["wiki.example.org"], &["/admin/users"], &["GET"], restricted(3));

    assert_eq!(Rules::new(vec![all(), admin()]).unreachable(), [(1, 0)]);
    assert_eq!(Rules::new(vec![admin(), all()]).unreachable(), []);

    let section = rule(&["wiki.example.org", "a.example.org"], &["/admin"], &["GET"], restricted(2));
    assert_eq!(Rules::new(vec![section.clone(), admin(), section]).unreachable(), [(1, 0), (2, 0)]);
    assert_eq!(Rules::new(vec![admin(), rule(&["*.wiki.example.org"], &[], &[], Access::Public)]).unreachable(), []);
    assert_eq!(rules().unreachable(), []);
}

#[test]
fn requirement_checks_membership_then_level_then_proof_age() {
    let now = Timestamp::from_secs(10_000);
    let ada: EmailAddress = "Ada@example.org".parse().expect("an address");
    let staff: GroupName = "staff".parse().expect("a name");
    let proof = |factor_level, ago| Proof::new(FactorId::from([1; 16]), factor_level, now - Duration::from_secs(ago));
    let proofs = [proof(FactorLevel::Mail, 10), proof(FactorLevel::Code, 600)];
    let requirement = |level, fresh: Option<u64>, who: &[&str]| Requirement {
        level,
        max_age: fresh.map(Duration::from_secs),
        members: who.iter().map(|who| who.parse().expect("a member")).collect(),
        allows_app_passwords: false,
        otherwise: None,
    };
    let check_at = |requirement: &Requirement, groups: &[GroupName], time| {
        let level = Level::for_account(&proofs, true);
        let mailbox_verified_at = Some(now);
        let session = SessionProofs {
            account: Candidate { id: [1; 16].into(), address: &ada, groups },
            mailbox_verified_at,
            has_second_factor: true,
            level,
            proofs: &proofs,
        };
        requirement.check(&session, time)
    };
    let check = |requirement: Requirement, groups: &[GroupName]| check_at(&requirement, groups, now);

    // The first alternative that lists the account decides.
    let per_group =
        Requirement { otherwise: Some(Box::new(Requirement::level(2))), ..requirement(3, None, &["group:staff"]) };
    assert_eq!(check_at(&per_group, std::slice::from_ref(&staff), now), Err(Shortfall::Level(3)));
    assert_eq!(check_at(&per_group, &[], now), Ok(()));

    // A recent email code is needed only if the account is admitted by its domain alone.
    let last_moment = now + Duration::from_hours(90 * 24);
    let by_domain = requirement(1, None, &["@example.org", "group:staff"]);
    let too_late = last_moment + Duration::from_secs(1);
    assert_eq!(check_at(&by_domain, &[], last_moment), Ok(()));
    assert_eq!(check_at(&by_domain, &[], too_late), Err(Shortfall::Mailbox));
    assert_eq!(check_at(&by_domain, std::slice::from_ref(&staff), too_late), Ok(()));
    assert_eq!(check_at(&requirement(1, None, &["ada@example.org"]), &[], too_late), Ok(()));

    assert_eq!(check(requirement(2, Some(600), &["@example.org"]), &[]), Ok(()));
    assert_eq!(check(requirement(2, Some(600), &["ada@example.org", "group:admins"]), &[]), Ok(()));
    assert_eq!(check(requirement(2, None, &["group:staff"]), &[staff]), Ok(()));
    assert_eq!(check(requirement(3, Some(1), &["group:staff"]), &[]), Err(Shortfall::Account));
    assert_eq!(check(requirement(3, Some(1), &["everyone"]), &[]), Err(Shortfall::Level(3)));
    assert_eq!(check(requirement(1, None, &[]), &[]), Err(Shortfall::Account));
    // The more recent email code is ignored because the account has a second factor.
    assert_eq!(check(requirement(2, Some(599), &["everyone"]), &[]), Err(Shortfall::Fresh(FactorLevel::Code)));
}

#[test]
fn unproved_address_meets_no_requirement() {
    let now = Timestamp::from_secs(10_000);
    let ada: EmailAddress = "ada@example.org".parse().expect("an address");
    let proofs = [Proof::new(FactorId::from([1; 16]), FactorLevel::Code, now)];
    let unproved = SessionProofs {
        account: Candidate { id: [1; 16].into(), address: &ada, groups: &["staff".parse().expect("a name")] },
        mailbox_verified_at: None,
        has_second_factor: false,
        level: Level::capped(2),
        proofs: &proofs,
    };
    let proved = SessionProofs { mailbox_verified_at: Some(now), ..unproved };

    for who in ["everyone", "ada@example.org", "@example.org", "group:staff"] {
        let members = vec![who.parse().expect("a member")];
        let requirement = Requirement { members, ..Requirement::level(1) };
        assert_eq!(requirement.check(&unproved, now), Err(Shortfall::Mailbox), "{who:?}");
        assert_eq!(requirement.check(&proved, now), Ok(()), "{who:?}");
    }
}
