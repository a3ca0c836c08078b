//! Tests the build without the Cargo feature `organisation`, which `make small-build` produces: what it refuses, and
//! that it is still a complete portal. Playwright tests its pages.

use std::collections::BTreeSet;

use postern_core::port::Clock as _;
use postern_maintenance::version_key;
use postern_platform::SystemClock;
use testkit::Phone;
use testkit::browser::{Browser, TestResponse};
use testkit::commands::{ADA, Postern};
use testkit::process::{Process, binary};
use testkit::smtp::{Inbox, SmtpServer};

const FEATURE: &str = "Cargo feature `organisation`";

/// The time of the frozen clock, in Unix seconds.
const NOW: u64 = 1_800_000_000;

fn small(mut postern: Postern) -> Postern {
    postern.process.binary = binary().with_file_name("postern-small");
    assert!(postern.process.binary.exists(), "first run: make small-build");
    postern
}

fn both_stores() -> [Postern; 2] {
    [Postern::without_store(), Postern::redis()]
}

/// Starts and stops the portal, which leaves a store.
fn served(postern: Postern) -> Postern {
    let mut postern = postern.running();
    postern.process.stop();
    postern
}

#[track_caller]
fn assert_succeeds(postern: &Postern, command: &[&str]) {
    let (status, output) = postern.run(command, &[], &[]);
    assert_eq!(status, 0, "{command:?}: {output}");
}

#[track_caller]
fn assert_names_feature(postern: &Postern, command: &[&str], variables: &[(&str, &str)]) {
    let (status, output) = postern.run(command, variables, &[]);
    assert!(status != 0 && output.contains(FEATURE), "{command:?} {variables:?}: {output}");
}

#[test]
fn store_is_refused_once_the_full_build_has_used_it() {
    for postern in both_stores() {
        let mut postern = served(small(postern));
        assert_succeeds(&postern, &["check-config", "--connect"]);

        postern.process.binary = binary();
        assert_succeeds(&postern, &["accounts", "invite", ADA]);

        let postern = small(postern);
        for command in [&["check-config", "--connect"][..], &["accounts", "list"], &["serve"]] {
            assert_names_feature(&postern, command, &[]);
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn store_of_0_6_0_is_refused_before_and_after_its_upgrade() {
    for postern in both_stores() {
        let mut postern = served(small(postern));
        let store = postern.process.store().await;
        store.put(version_key(), "11".into(), None, SystemClock.now()).await.expect("a store");
        drop(store);
        for command in [&["upgrade"][..], &["accounts", "list"], &["accept-loss"], &["serve"]] {
            assert_names_feature(&postern, command, &[]);
        }

        postern.process.binary = binary();
        assert_succeeds(&postern, &["upgrade"]);

        assert_names_feature(&small(postern), &["accounts", "list"], &[]);
    }
}

#[test]
fn restore_neither_replaces_nor_reopens_a_store_of_the_full_build() {
    for postern in both_stores() {
        let mut postern = served(small(postern));
        assert_succeeds(&postern, &["backup", "small.backup"]);
        postern.process.binary = binary();
        assert_succeeds(&postern, &["groups", "create", "staff"]);

        let mut postern = small(postern);
        assert_names_feature(&postern, &["restore", "--replace", "--discard-newer", "small.backup"], &[]);

        postern.process.binary = binary();
        assert_succeeds(&postern, &["backup", "--move", "moved.backup"]);
        assert_names_feature(&small(postern), &["restore", "--undo-move"], &[]);
    }
}

#[test]
fn backup_is_refused_only_if_the_full_build_has_made_it() {
    let [of_full, of_small] = [Postern::without_store(), small(Postern::without_store())].map(|source| {
        let source = served(source);
        let file = source.process.data_dir().join("postern.backup").display().to_string();
        assert_succeeds(&source, &["backup", &file]);
        (file, source)
    });

    for target in both_stores().map(small) {
        assert_names_feature(&target, &["restore", &of_full.0], &[]);
        assert_succeeds(&target, &["restore", &of_small.0]);
        assert_succeeds(&target, &["accounts", "list"]);
    }
}

#[test]
fn instance_stops_when_the_full_build_joins_it_on_redis() {
    let mut postern = small(Postern::redis()).running();

    postern.process.binary = binary();
    assert_succeeds(&postern, &["accounts", "invite", ADA]);

    postern.process.wait_for_line(FEATURE);
    assert_eq!(postern.process.wait_for_exit(), Some(1));
}

#[test]
fn settings_and_commands_of_an_organisation_name_the_feature() {
    let postern = small(Postern::without_store());
    assert_names_feature(&postern, &["check-config"], &[("POSTERN_LDAP_URL", "ldaps://ldap.example.org")]);
    for command in
        [&["serve", "--radius-address", "127.0.0.1:1812"][..], &["apps", "list"], &["accounts", "role", "revoke", ADA]]
    {
        assert_names_feature(&postern, command, &[]);
    }

    for toml in ["ldap.url = 'ldaps://ldap.example.org'", "[[apps]]\nname = 'Wiki'"] {
        std::fs::write(postern.process.data_dir().join("postern.toml"), toml).expect("a writable directory");
        assert_names_feature(&postern, &["check-config"], &[]);
    }
}

/// The small build has to list these commands by name, because their definitions are not compiled into it.
#[test]
fn every_command_that_only_the_full_build_has_names_the_feature() {
    let full = Postern::without_store();
    let small = small(Postern::without_store());

    for parent in [&[][..], &["accounts"]] {
        let commands = |postern: &Postern| -> BTreeSet<String> {
            let (_, help) = postern.run(&[parent, &["--help"]].concat(), &[], &[]);
            let names = help.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
            names.filter(|name| name.starts_with(|first: char| first.is_ascii_lowercase())).map(str::to_owned).collect()
        };
        let missing = &commands(&full) - &commands(&small);

        assert!(!missing.is_empty(), "{parent:?}");
        for command in missing {
            assert_names_feature(&small, &[parent, &[command.as_str()]].concat(), &[]);
        }
    }
}

fn new_browser(process: &Process) -> Browser {
    Browser::new(process.address, &process.origin())
}

/// Returns the path of the first link to the portal in `text` that has a ticket.
fn link_in(text: &str, process: &Process) -> String {
    let origin = process.origin();
    let mut paths = text.split_whitespace().filter_map(|word| word.strip_prefix(&origin));
    paths.find(|path| path.contains("ticket=")).expect("a link").to_owned()
}

async fn enter_email_code(browser: &mut Browser, page: &TestResponse, inbox: &mut Inbox) -> TestResponse {
    browser.submit(page, "/forms/sign-in/check", &[("code", &inbox.next_code().await)]).await
}

async fn add_authenticator_app(browser: &mut Browser) {
    let page = browser.open("/account/add/app").await;
    let page = browser.submit(&page, "/forms/account/totp/begin", &[]).await;
    let phone = Phone::scan(&page.attribute("a[href^='otpauth:']", "href").expect("a link"));
    browser.post(&page, "/forms/account/totp/check", &[("code", &phone.code_at(NOW))]).await;
}

async fn is_signed_in(browser: &mut Browser) -> bool {
    browser.get("/account").await.status == 200
}

/// Follows every link that leads from the front page to another page of the portal, and returns the paths.
async fn assert_no_link_is_broken(browser: &mut Browser) -> BTreeSet<String> {
    let mut seen = BTreeSet::new();
    let mut waiting = vec![("/".to_owned(), String::new())];
    while let Some((link, source)) = waiting.pop() {
        // A link that differs only in its query, such as that of a language, leads to the same page.
        if !seen.insert(link.split(['?', '#']).next().unwrap_or_default().to_owned()) {
            continue;
        }

        let page = browser.open(&link).await;
        assert!(page.status < 400, "{source} links to {link}, which answers {}", page.status);
        let links = page.attributes("a[href^='/']", "href").into_iter();
        waiting.extend(links.map(|next| (next, link.clone())));
    }
    seen
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_has_no_broken_link() {
    let postern = small(Postern::without_store()).running();

    let pages = assert_no_link_is_broken(&mut new_browser(&postern.process)).await;

    assert!(["/totp", "/vault", "/quorum", "/api-keys"].iter().all(|page| pages.contains(*page)), "{pages:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_invite_recover_and_disable_an_account_whose_pages_have_no_broken_link() {
    let mail = SmtpServer::start().await;
    let mut inbox = mail.inbox(ADA);
    let mut postern = small(Postern::redis());
    postern.process.set("POSTERN_SMTP_URL", &mail.url());
    postern.process.set("POSTERN_MAIL_FROM", "mfa@example.org");
    postern.process.set_clock(NOW);
    let postern = postern.running();
    let mut laptop = new_browser(&postern.process);
    assert_no_link_is_broken(&mut laptop).await;

    postern.accounts(&["invite", ADA]).expect("an invitation");
    let invitation = laptop.open(&link_in(&inbox.next().await.text, &postern.process)).await;
    laptop.submit(&invitation, "/forms/invitation", &[]).await;
    add_authenticator_app(&mut laptop).await;
    assert!(assert_no_link_is_broken(&mut laptop).await.contains("/account/security"));

    let mut replacement = new_browser(&postern.process);
    let printed = postern.accounts(&["recovery-link", ADA]).expect("a link");
    let page = replacement.open(&link_in(&printed, &postern.process)).await;
    let page = replacement.submit(&page, "/forms/recover", &[]).await;
    let page = enter_email_code(&mut replacement, &page, &mut inbox).await;
    replacement.submit(&page, "/forms/sign-in/review", &[("all_mine", "yes")]).await;
    add_authenticator_app(&mut replacement).await;
    assert!(is_signed_in(&mut replacement).await);

    postern.accounts(&["disable", ADA]).expect("an account");
    assert!(!is_signed_in(&mut replacement).await && !is_signed_in(&mut laptop).await);
}
