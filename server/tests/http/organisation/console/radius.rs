//! Applications that use RADIUS.

use postern_applications::ApplicationFields;
use postern_applications::lockout;
use postern_core::model::{FAILURES_FOR_LOCKOUT, Role};
use testkit::account::{ADA, GRACE, Owner};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::radius::{Outcome, RadiusClient};
use testkit::visit::assert_shows;

use crate::organisation::admin_api::roles::sign_in_admin;

const NEW: &str = "/admin/applications/new/radius";
const OVERVIEW: &str = "/admin/applications/application?id=SSH";
const SETTINGS: &str = "/admin/applications/settings?id=SSH";
const ADD: &str = "/forms/admin/applications/add-radius";
const CHANGE: &str = "/forms/admin/applications/change";
const EXCEPTION: &str = "allow_missing_message_authenticator";

async fn console() -> (TestApp, Browser) {
    let app = TestApp::open(Backend::Embedded).await;
    let browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    (app, browser)
}

/// Adds the application SSH for everyone, and returns the page with its secret.
async fn add_ssh(browser: &mut Browser) -> TestResponse {
    let fields =
        [("name", "SSH"), ("radius_clients", "192.0.2.7\r\n10.0.0.0/24"), ("everyone", "true"), ("level", "2")];
    browser.post_form(ADD, &fields).await
}

async fn saved(app: &TestApp) -> ApplicationFields {
    app.services().organisation.management.applications().get("SSH").await.expect("an application").application.settings
}

#[tokio::test]
async fn secret_is_shown_once_with_a_line_for_pam_radius() {
    let (app, mut browser) = console().await;
    let values = add_ssh(&mut browser).await;
    let [server, port, secret, line] = ["#server", "#port", "#secret", "#pam-line"].map(|id| values.texts(id).concat());
    assert!(app.origin.contains(&format!("//{server}:")), "{server}");
    assert_eq!((port.as_str(), secret.len()), ("1812", 32));
    assert_eq!(line, format!("{server}:1812 {secret} 5"));
    assert_shows(&values, "radius.address");
    assert_eq!(saved(&app).await.require_message_authenticator, Some(true));

    let tab = browser.open(&format!("{OVERVIEW}&tab=connection")).await;
    assert_eq!(tab.texts("main .tags li"), ["192.0.2.7/32", "10.0.0.0/24"]);
    assert!(!tab.body.contains(&secret));
    let list = browser.open("/admin/applications?show=radius&search=10.0.0").await;
    assert_eq!(list.texts("tbody .named"), ["SSH"]);
}

#[tokio::test]
async fn secret_is_replaced_and_the_previous_one_removed() {
    let (_app, mut browser) = console().await;
    let first = add_ssh(&mut browser).await.texts("#secret");
    let page = browser.open(OVERVIEW).await;
    let values = browser.post(&page, "/forms/admin/applications/replace-secret", &[]).await;
    let second = values.texts("#secret");
    assert_ne!(first, second);
    assert!(values.texts("#pam-line")[0].contains(&second[0]));

    let page = browser.open(OVERVIEW).await;
    let page = browser.submit(&page, "/forms/admin/applications/remove-previous-secret", &[]).await;
    assert_shows(&page, "The previous secret was removed.");
}

#[tokio::test]
async fn refused_source_address_is_marked_and_the_form_keeps_its_values() {
    let (_app, mut browser) = console().await;
    add_ssh(&mut browser).await;
    let mut page = browser.open(NEW).await;

    for (changes, message) in [
        (
            &[("name", "VPN"), ("radius_clients", "vpn.example.org"), (EXCEPTION, "yes")][..],
            "Check “Source addresses”.",
        ),
        (&[("radius_clients", "192.0.2.7")], "SSH"),
    ] {
        page = browser.submit(&page, ADD, changes).await;
        assert_shows(&page, message);
        assert_eq!(page.attributes("[aria-invalid='true']", "name"), ["radius_clients"]);
        assert_eq!(page.attributes("input[checked]", "name"), [EXCEPTION]);
    }
}

#[tokio::test]
async fn settings_change_the_source_addresses_and_the_exception() {
    let (app, mut browser) = console().await;
    add_ssh(&mut browser).await;
    let form = browser.open(SETTINGS).await;
    let form = browser.submit(&form, CHANGE, &[("radius_clients", "2001:db8::/64"), (EXCEPTION, "yes")]).await;
    browser.submit(&form, CHANGE, &[("description", "ssh bastion")]).await;

    let settings = saved(&app).await;

    assert_eq!(settings.description.as_deref(), Some("ssh bastion"));
    assert_eq!(settings.radius_clients, Some(vec!["2001:db8::/64".to_owned()]));
    assert_eq!(settings.require_message_authenticator, Some(false));
}

#[tokio::test]
async fn access_form_changes_who_is_admitted_and_offers_no_other_level() {
    let (app, mut browser) = console().await;
    add_ssh(&mut browser).await;
    let page = browser.open(OVERVIEW).await;
    assert_shows(&page, "cannot require a passkey");
    assert!(page.texts("main [type='radio'], main select, main a[href*='rule']").is_empty());

    let hidden = |attribute| page.attributes("form.access [type='hidden']", attribute);
    let fields: Vec<_> =
        hidden("name").iter().zip(hidden("value")).map(|(name, value)| format!("{name}={value}")).collect();
    let action = page.attribute("form.access", "action").expect("a form");
    let review = browser.open(&format!("{action}?{}", fields.join("&"))).await;
    browser.submit(&review, "/forms/admin/applications/access", &[]).await;
    assert_eq!(saved(&app).await.who, Some(Vec::new()));
}

#[tokio::test]
async fn person_with_only_a_passkey_needs_an_authenticator_app() {
    let (_app, mut browser) = console().await;
    add_ssh(&mut browser).await;

    for url in [
        format!("{OVERVIEW}&tab=people"),
        format!("/admin/applications/check?id=SSH&person={ADA}"),
        format!("/admin/people/person?id={ADA}"),
    ] {
        let page = browser.open(&url).await;
        assert_shows(&page, "Needs an authenticator app");
        assert!(!page.text().contains("Claims"), "{url}");
    }
}

/// Returns a portal that listens, a client of its application SSH, and Grace, who has an authenticator app.
async fn ssh_and_grace() -> (TestApp, RadiusClient, Owner) {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_RADIUS_ADDRESS", "127.0.0.1:0")]).await;
    let fields = ApplicationFields {
        name: Some("SSH".into()),
        who: Some(vec!["everyone".into()]),
        radius_clients: Some(vec!["127.0.0.1".into()]),
        ..ApplicationFields::default()
    };
    let secret =
        app.services().organisation.management.applications().register(&fields).await.expect("an application").secret;
    let client = RadiusClient::connect(app.radius.expect("a listener"), secret.expect("a secret").expose()).await;
    let grace = Owner::sign_up(&app, GRACE).await;
    (app, client, grace)
}

#[tokio::test]
async fn help_desk_sees_a_back_off_and_ends_it() {
    let (app, client, grace) = ssh_and_grace().await;
    for _ in 0..lockout::BACK_OFF.max_wait_reached_at() {
        app.advance(lockout::BACK_OFF.max_wait.as_secs());
        client.log_in(GRACE, &grace.phone.wrong_code_at(app.unix_time())).await;
    }

    let mut browser = sign_in_admin(&app, Some(Role::HelpDesk)).await;
    let page = browser.open("/admin/people/person?id=grace.hopper").await;
    assert_shows(&page, "After several wrong codes, they cannot sign in to SSH until");
    let recent = page.texts(".activity li");
    assert_eq!(recent.iter().map(|event| event.contains("Refused")).collect::<Vec<_>>(), [true, true, false]);
    let page = browser.submit(&page, "/forms/admin/person/change", &[]).await;
    assert!(!page.text().contains("they cannot sign in to SSH"), "{}", page.text());
    assert_eq!(client.log_in(GRACE, &grace.next_code(&app)).await, Outcome::Accept);
}

#[tokio::test]
async fn help_desk_sees_a_lockout_and_lifts_it() {
    let (app, client, grace) = ssh_and_grace().await;
    for _ in 0..FAILURES_FOR_LOCKOUT {
        app.advance(lockout::BACK_OFF.max_wait.as_secs());
        client.log_in(GRACE, &grace.phone.wrong_code_at(app.unix_time())).await;
    }

    let mut browser = sign_in_admin(&app, Some(Role::HelpDesk)).await;
    assert_shows(&browser.open(OVERVIEW).await, "Wrong code");
    let page = browser.open("/admin/people/person?id=grace.hopper").await;
    assert_shows(&page, "After 50 wrong codes, they are locked out of SSH.");
    assert_shows(&page, "Locked after too many wrong codes");
    let page = browser.submit(&page, "/forms/admin/person/change", &[]).await;
    assert_shows(&page, "The failed attempts of grace.hopper were reset.");
    assert_eq!(client.log_in(GRACE, &grace.next_code(&app)).await, Outcome::Accept);
}
