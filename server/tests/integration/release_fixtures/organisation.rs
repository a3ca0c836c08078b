//! Checks the profiles, applications, invitations and tokens of a fixture.

use std::fs;

use data_encoding::BASE64URL_NOPAD;
use serde_json::Value;
use testkit::Phone;
use testkit::browser::Browser;

use super::installation::{Installation, list, text};
use super::manifest::{Account, Factor, Manifest, Organisation, RestrictedApplication};
use super::verify::Source;

/// Configures the application of an app password, if the fixture's version kept that in a file and not in the store.
pub fn configure_rules_file(portal: &mut Installation, organisation: &Organisation) {
    if organisation.proxy.is_none() && organisation.app_password().is_some() {
        let host = organisation.proxy_url().trim_start_matches("https://").trim_end_matches('/');
        let rule = format!("[[rule]]\nhosts = ['{host}']\nlevel = 1\nwho = ['@example.org']\n");
        fs::write(portal.path("rules.toml"), rule).expect("a writable directory");
        portal.process.set("POSTERN_GATE_RULES_FILE", "rules.toml");
    }
}

/// Checks what the commands show, before anybody has used the portal.
pub fn verify_records(portal: &Installation, organisation: &Organisation, source: Source) {
    let events = portal.run(&["audit", "export"]).lines().count();
    assert!(events >= organisation.audit_events, "{events} events instead of {}", organisation.audit_events);

    for profile in &organisation.profiles {
        let account = portal.account(&text(&profile["address"]));
        for (field, value) in profile {
            let expected = if field == "app_passwords" && source == Source::Backup { &Value::from(0) } else { value };
            assert_eq!(&account[field], expected, "{field} in {account}");
        }
    }

    for address in organisation.directory_run.iter().flat_map(|run| &run.people) {
        assert!(!portal.account(address)["directory"].is_null(), "{address} has left the directory");
    }
    if let Some(serials) = &organisation.hardware_tokens {
        let tokens = portal.run_json(&["hardware-tokens", "list"]);
        assert_eq!(&list(&tokens).iter().map(|token| text(&token["serial"])).collect::<Vec<_>>(), serials);
    }
    verify_applications(portal, organisation);
}

fn verify_applications(portal: &Installation, organisation: &Organisation) {
    if let Some(RestrictedApplication { name, allowed, denied }) = &organisation.restricted_application {
        let review = portal.run(&["apps", "access"]);
        for address in allowed.iter().chain(denied) {
            let is_listed = review.lines().any(|line| line.starts_with(address) && line.contains(name));
            assert_eq!(is_listed, allowed.contains(address), "{address} in {review}");
        }
    }

    let applications = portal.run_json(&["apps", "list"]);
    let stored = list(&applications).iter().filter(|application| application["source"] == "store");
    let mut names: Vec<_> = stored.map(|application| text(&application["name"])).collect();
    names.sort();
    assert_eq!(names, organisation.applications);
}

/// Checks what the proxy application, the shared account and the icon are like for somebody who is signed in.
pub async fn verify_applications_of(
    portal: &Installation,
    organisation: &Organisation,
    Account { address, .. }: &Account,
    browser: &mut Browser,
) {
    if let Some(proxy) = &organisation.proxy
        && (proxy.allowed.contains(address) || proxy.denied.contains(address))
    {
        assert_eq!(portal.proxy_admits(browser, &proxy.url).await, proxy.allowed.contains(address), "{address}");
    }
    if let Some(shared) = &organisation.shared_account
        && (shared.allowed.contains(address) || shared.denied.contains(address))
    {
        let expected = shared.allowed.contains(address).then(|| Phone::scan(&shared.uri).code_at(portal.now));
        assert_eq!(portal.shared_code(browser, &shared.id).await, expected, "{address}");
    }
    if let Some(icon) = organisation.icon.as_ref().filter(|icon| icon.address == *address) {
        let path = browser.get("/account").await.attribute("img.monogram", "src").expect("an icon");
        let content = browser.stream(&path).await.bytes().await.expect("a file");
        assert_eq!(BASE64URL_NOPAD.encode(&content), icon.content);
    }
}

/// Checks the ways in besides the factors of accounts.
pub async fn verify_access(portal: &Installation, manifest: &Manifest, source: Source) {
    let organisation = &manifest.organisation;
    let keeps_tokens = source == Source::Store;

    let people = portal.run(&["accounts", "list"]);
    for account in &manifest.accounts {
        assert!(people.contains(&account.address), "{} is not in {people}", account.address);
    }
    if let Some(jwks) = &manifest.jwks {
        assert_eq!(&portal.browser().get("/oidc/jwks").await.expect(200), jwks);
    }
    if let Some(token) = &organisation.admin_token {
        assert_eq!(portal.accepts_admin_token(token).await, keeps_tokens, "the admin token");
    }
    if let Some(password) = organisation.app_password() {
        assert_eq!(
            portal.accepts_app_password(organisation.proxy_url(), password).await,
            keeps_tokens,
            "the app password"
        );
    }
    if let Some(link) = &organisation.report_link {
        let page = portal.browser().open(link).await;
        assert!(page.has_form("/forms/not-me"), "the link to report a sign-in: {}", page.text());
    }
    if let Some(address) = &organisation.invitations.pending {
        // Anybody may sign up, so the sign-in alone would not show that the invitation is still there.
        let id = text(&portal.account(address)["id"]);
        assert!(portal.sign_in(address, &Factor::EmailCode).await.is_some(), "the pending invitation");
        assert_eq!(portal.account(address)["id"], id);
    }
}
