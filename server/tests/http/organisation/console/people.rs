//! The list of people, actions on several of them, and invitations.

use std::sync::Arc;

use postern_core::model::{Language, Role};
use postern_core::port::Store;
use postern_identity::Settings;
use postern_testing::MemoryStore;
use postern_web::ui::path::OPEN_DEMO_CONSOLE;
use serde_json::json;
use testkit::account::{ADA, GRACE, signed_in, verify_key};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use testkit::portal::TestPortal;

use crate::organisation::admin_api::roles::{sign_in_admin, sign_in_admin_with_key};
use crate::organisation::sso::oidc::client::{Client, settings};
use crate::sign_in::step_up::STALE_SECS;

const CHANGE: &str = "/forms/admin/people/change";
const PREVIEW: &str = "/forms/admin/invitations/preview";
const IMPORT: &str = "/forms/admin/invitations/import";
const INVITE: &str = "/forms/admin/invitations/invite";

const NAMES: &str = "tbody .named";

async fn portal(role: Role) -> (TestApp, Browser) {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let browser = sign_in_admin(&app, Some(role)).await;
    (app, browser)
}

async fn import(app: &TestApp, file: &str) {
    app.services().admin.invitations().import(file, &[], Language::English, None).await.expect("invitations");
}

async fn id_of(app: &TestApp, account: &str) -> String {
    app.services().admin.inspection().account(&account).await.expect("an account").id
}

async fn is_disabled(app: &TestApp, account: &str) -> bool {
    app.services().admin.inspection().account(&account).await.expect("an account").disabled_at.is_some()
}

async fn follow_link(browser: &mut Browser, page: &TestResponse, selector: &str) -> TestResponse {
    browser.open(&page.attribute(selector, "href").unwrap_or_else(|| panic!("no link {selector}"))).await
}

#[tokio::test]
async fn links_of_the_list_keep_its_filters_and_order() {
    let (app, mut browser) = portal(Role::Auditor).await;
    let file: Vec<String> = (10..62).map(|number| format!("person{number}@example.org")).collect();
    import(&app, &file.join("\n")).await;
    let page = browser.open("/admin/people?search=person").await;
    assert_eq!(page.texts(".filters > a.chip"), ["All 52", "Active 0", "Invited 52"]);
    assert_eq!(page.texts(".pager p"), ["1 to 50 of 52 people"]);

    let reversed = follow_link(&mut browser, &page, "th[aria-sort='ascending'] a").await;
    assert_eq!(reversed.texts(NAMES)[0], "person61");
    let last = follow_link(&mut browser, &reversed, "a[rel='next']").await;
    assert_eq!(last.texts(NAMES), ["person11", "person10"]);
    assert_eq!(last.texts(".pager p"), ["51 to 52 of 52 people"]);
}

#[tokio::test]
async fn search_and_order_ignore_accents() {
    let (app, mut browser) = portal(Role::Auditor).await;
    import(&app, "email,name\np1@example.org,José García\np2@example.org,Émile Durand\np3@example.org,Zoe Young").await;

    let page = browser.open("/admin/people?status=invited").await;
    assert_eq!(page.texts(NAMES), ["Émile Durand", "José García", "Zoe Young"]);
    assert_eq!(browser.open("/admin/people?search=garcia").await.texts(NAMES), ["José García"]);
    assert_eq!(browser.open("/admin/people?search=ZO%C3%8B").await.texts(NAMES), ["Zoe Young"]);
    assert!(browser.open("/admin/audit?search=garcia").await.texts("main a").concat().contains("José García"));
}

#[tokio::test]
async fn invalid_filter_is_named_on_the_list() {
    let (_app, mut browser) = portal(Role::Auditor).await;
    for (name, value) in [("status", "x"), ("level", "4"), ("sort", "--name"), ("group", "x"), ("cursor", "x")] {
        let page = browser.open(&format!("/admin/people?{name}={value}")).await;
        assert!(page.texts("main .note").concat().to_lowercase().contains(name), "{name}: {}", page.text());
    }
}

#[tokio::test]
async fn each_role_is_offered_only_its_own_actions() {
    let support = ["remind", "disable", "resend-invitation", "revoke-invitation"];
    let all =
        ["add-group", "remind", "disable", "remove-group", "resend-invitation", "revoke-invitation", "open-enrolment"];

    for (role, actions) in [(Role::Administrator, &all[..]), (Role::HelpDesk, &support), (Role::Auditor, &[])] {
        let (app, mut browser) = portal(role).await;

        let page = browser.open("/admin/people").await;
        assert_eq!(page.attributes("#actions button", "value"), actions, "{role:?}");
        assert_eq!(page.attribute("main a[href='/admin/people/invite']", "href").is_some(), !actions.is_empty());

        let grace = id_of(&app, GRACE).await;
        for action in all {
            let status = browser.open(&format!("/admin/people/change?action={action}&person={grace}")).await.status;
            assert_eq!(status, if actions.contains(&action) { 200 } else { 403 }, "{role:?} {action}");
        }
    }
}

/// Returns the actions in the menu of a person's row.
async fn row_actions(app: &TestApp, browser: &mut Browser, account: &str) -> Vec<String> {
    let id = id_of(app, account).await;
    browser.open("/admin/people").await.texts(&format!("[id='actions-{id}'] a[href*='action=']"))
}

#[tokio::test]
async fn row_menu_does_not_offer_help_desk_to_revoke_an_administrators_invitation() {
    let (app, mut browser) = portal(Role::HelpDesk).await;
    import(&app, "email,groups\nbruno@example.org,staff").await;
    assert_eq!(row_actions(&app, &mut browser, "bruno@example.org").await, ["Disable", "Resend invitation"]);
}

#[tokio::test]
async fn row_menu_does_not_offer_admins_to_disable_themselves() {
    let (app, mut browser) = portal(Role::Administrator).await;
    assert_eq!(
        row_actions(&app, &mut browser, GRACE).await,
        ["Add to group", "Send reminder", "Disable", "Open enrolment window"]
    );
    assert_eq!(row_actions(&app, &mut browser, ADA).await, ["Add to group"]);
}

#[tokio::test]
async fn confirmation_changes_only_the_people_whom_it_names() {
    let (app, mut browser) = portal(Role::Administrator).await;
    let page = browser.open("/admin/people/change?action=disable&all=yes").await;
    assert_eq!(page.texts("h1"), ["Disable 1 person?"]);
    assert!(page.texts("[aria-label='People affected']")[0].contains(GRACE));
    assert!(page.texts("[aria-label='1 person skipped']")[0].contains("This is your own account"));
    assert!(!is_disabled(&app, GRACE).await);

    import(&app, "late@example.org").await;
    let result = browser.submit(&page, CHANGE, &[]).await;
    assert!(result.texts("main .note")[0].contains("1 person was disabled"), "{}", result.text());
    assert_eq!(result.texts("tbody .status"), ["Disabled"]);
    assert!(is_disabled(&app, GRACE).await);
    assert!(!is_disabled(&app, "late@example.org").await && !is_disabled(&app, ADA).await);
}

#[tokio::test]
async fn permission_is_checked_for_each_person_when_the_form_is_posted() {
    let (app, mut browser) = portal(Role::HelpDesk).await;
    signed_in(&app, "colleague@example.org").await;
    let page = browser.open("/admin/people/change?action=disable&all=yes").await;
    assert_eq!(page.texts("h1"), ["Disable 2 people?"]);
    app.services().organisation.management.roles().grant_role(&GRACE, Role::Auditor, None).await.expect("a role");

    let result = browser.submit(&page, CHANGE, &[]).await;
    assert_eq!(result.texts(NAMES), ["grace.hopper", "colleague"]);
    assert_eq!(result.texts("tbody .status"), ["You do not have permission to do this.", "Disabled"]);
    assert!(!is_disabled(&app, GRACE).await);
}

#[tokio::test]
async fn selection_survives_a_refusal_and_a_step_up() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    import(&app, "email,groups\nbruno@example.org,staff\ncarmen@example.org,").await;
    let carmen = id_of(&app, "carmen@example.org").await;
    let page = browser.open(&format!("/admin/people/change?action=add-group&person={carmen}")).await;
    let page = browser.submit(&page, CHANGE, &[]).await;
    assert!(page.texts("main .note")[0].contains("Choose a group."), "{}", page.text());

    app.advance(STALE_SECS);
    let challenge = browser.submit(&page, CHANGE, &[("to", "staff")]).await;
    let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
    let answer = key.get(&options, &browser.origin, |_| {}).to_string();
    let result = browser.submit(&challenge, "/forms/step-up/security-key", &[("answer", &answer)]).await;
    assert_eq!(result.texts(NAMES), ["carmen"]);
    assert_eq!(app.services().admin.inspection().account(&carmen).await.expect("an account").groups.len(), 1);
}

#[tokio::test]
async fn one_assertion_covers_the_largest_selection_and_nobody_changes_before_it() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    import(&app, &format!("email\nbruno@example.org\n{GRACE}")).await;
    app.services().organisation.management.roles().grant_role(&GRACE, Role::Auditor, None).await.expect("a role");

    let mut ids = vec![id_of(&app, "bruno@example.org").await, id_of(&app, GRACE).await];
    ids.extend((2..postern_management::MAX_BULK).map(|number| format!("{number:021}A")));
    let fields = [("action", "disable"), ("page", "action=disable&all=yes"), ("people", &ids.join(" "))];
    let interrupted = browser.post_form(CHANGE, &fields).await;

    let summary = browser.open("/step-up").await.texts("main dd");
    assert_eq!(summary, ["Disable", &format!("{GRACE}, bruno@example.org")]);
    assert!(!is_disabled(&app, "bruno@example.org").await);

    verify_key(&mut browser, &mut key, interrupted).await;
    assert!(is_disabled(&app, "bruno@example.org").await && is_disabled(&app, GRACE).await);
}

#[tokio::test]
async fn results_of_the_largest_selection_are_all_reported() {
    let (_app, mut browser) = portal(Role::Administrator).await;
    let ids: Vec<String> = (0..postern_management::MAX_BULK).map(|number| format!("{number:021}A")).collect();
    let people = ids.join(" ");

    let fields = [("action", "remind"), ("page", "action=remind&all=yes"), ("next", "cursor"), ("people", &people)];
    let response = browser.post_form(CHANGE, &fields).await;
    let page = browser.follow(response).await;

    assert_eq!(page.texts(NAMES), ids);
    let next = page.attribute("main .button.filled", "href");
    assert_eq!(next.as_deref(), Some("/admin/people/change?action=remind&all=yes&cursor=cursor"));
}

#[tokio::test]
async fn import_is_previewed_and_then_does_what_the_preview_said() {
    const FILE: &str = "email,name,groups,office\n\
        new@example.org,\"Nina \"\"N\"\" <&>\",sales,1\n\
        earlier@example.org,,sales,2\n\
        grace.hopper@example.org,,,3";
    let (app, mut browser) = portal(Role::Administrator).await;
    import(&app, "email,groups\nearlier@example.org,interns\nother@example.org,staff").await;
    let admin = &app.services().organisation.management;

    let page = browser.post_form(PREVIEW, &[("file", FILE), ("groups", "staff")]).await;
    assert_eq!(page.texts("h1"), ["Invite 2 people?"]);
    assert_eq!(page.texts("tbody .pill"), ["New", "Invited before"]);
    assert_eq!(page.texts("main .tags li"), ["sales (2)", "staff (2)", "sales", "interns (1)", "office"]);
    assert!(page.texts("main .points li")[0].starts_with("grace.hopper@example.org: Skipped"));
    assert!(admin.inspection().account(&"new@example.org").await.is_err());
    assert_eq!(admin.groups().list().await.expect("groups").len(), 2);

    let list = browser.submit(&page, IMPORT, &[]).await;
    assert!(list.texts("main .note")[0].contains("Invited: 2."), "{}", list.text());
    let nina = admin.inspection().account(&"new@example.org").await.expect("an account");
    assert_eq!((nina.display_name.as_deref(), nina.groups.len()), (Some("Nina \"N\" <&>"), 2));
}

#[tokio::test]
async fn preview_warns_of_addresses_at_other_domains() {
    let app = TestApp::with(Backend::Embedded, &[("POSTERN_ACCOUNTS_DOMAINS", "example.org")]).await;
    let mut browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    let page = browser.post_form(PREVIEW, &[("file", "bruno@example.org\ncarmen@exmaple.org")]).await;
    let warning = page.texts("main .banner").concat();
    assert!(warning.contains("carmen@exmaple.org") && !warning.contains("bruno"), "{}", page.text());
}

#[tokio::test]
async fn import_that_would_differ_from_its_preview_is_previewed_again() {
    const FILE: &str = "email,groups\nearlier@example.org,finance\nnew@example.org,finance";
    let (app, mut browser) = portal(Role::Administrator).await;
    import(&app, "email,groups\nearlier@example.org,finance").await;
    let admin = &app.services().organisation.management;
    let page = browser.post_form(PREVIEW, &[("file", FILE)]).await;
    assert_eq!(page.texts("h1"), ["Invite 1 person?"]);
    admin.invitations().revoke(&"earlier@example.org".parse().expect("an address")).await.expect("an invitation");

    let page = browser.post(&page, IMPORT, &[]).await;
    assert_eq!(page.texts("h1"), ["Invite 2 people?"]);
    assert!(page.text().contains("the result would now be different"), "{}", page.text());
    assert!(admin.invitations().list(None).await.expect("invitations").items.is_empty());

    let list = browser.submit(&page, IMPORT, &[]).await;
    assert!(list.text().contains("Invited: 2."), "{}", list.text());
}

#[tokio::test]
async fn disabling_one_or_several_people_warns_of_the_same_applications() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, _) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    for (address, name) in [(GRACE, "Payroll"), ("bruno@example.org", "Canteen")] {
        Client::register(&app, settings(name)).await.sign_in(&mut signed_in(&app, address).await, &[]).await;
    }
    let grace = id_of(&app, GRACE).await;

    let alone = browser.open(&format!("/admin/people/person/confirm?action=disable&id={grace}")).await.text();
    let selected = browser.open(&format!("/admin/people/change?action=disable&person={grace}")).await.text();
    for text in [alone, selected] {
        assert!(text.contains("They lose access to Canteen, Payroll."), "{text}");
        assert!(text.contains("cannot sign the person out of Payroll,"), "{text}");
    }

    let page = browser.open("/admin/people/change?action=disable&all=yes").await;
    app.advance(STALE_SECS);
    let passkey_page = browser.submit(&page, CHANGE, &[]).await;
    for text in [page.text(), passkey_page.texts(".action-summary").concat()] {
        assert!(text.contains("cannot sign these people out of Canteen, Payroll,"), "{text}");
    }
}

#[tokio::test]
async fn passkey_page_of_an_import_or_a_list_says_what_the_preview_says() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, _) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    import(&app, "email,groups\nearlier@example.org,interns\nother@example.org,staff").await;
    app.advance(STALE_SECS);

    let file = format!("email,groups\nearlier@example.org,sales\nTom.Jones@example.org,\n{ADA},");
    let preview = browser.post_form(PREVIEW, &[("file", &file)]).await;
    assert_eq!(preview.texts("tbody .first-line .hint"), ["earlier", "tom.jones"]);
    let text = browser.submit(&preview, IMPORT, &[]).await.texts(".action-summary").concat();
    for part in ["(tom.jones)", "Groups that invited people will lose", "interns (1)", "will be created", "Skipped"] {
        assert!(text.contains(part), "{part}: {text}");
    }

    let list = [("address", "Tom.Jones@example.org, earlier@example.org"), ("groups", "staff")];
    let interrupted = browser.post_form(INVITE, &list).await;
    let text = browser.follow(interrupted).await.texts(".action-summary").concat();
    assert!(text.contains("(tom.jones)") && text.contains("(earlier) · interns, staff"), "{text}");
}

#[tokio::test]
async fn passkey_page_of_a_large_import_has_its_totals_before_a_few_people() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, _) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    app.advance(STALE_SECS);
    let rows: Vec<_> = (0..20).map(|number| format!("p{number}@example.org,sales")).collect();

    let preview = browser.post_form(PREVIEW, &[("file", &format!("email,groups\n{}", rows.join("\n")))]).await;
    let summary = browser.submit(&preview, IMPORT, &[]).await.texts(".action-summary dd");

    assert_eq!(summary[..3], ["Send 20 invitations", "sales (20)", "sales"]);
    assert_eq!(summary[8..], ["15"]);
}

#[tokio::test]
async fn passkey_page_of_a_key_file_names_its_ignored_columns() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, _) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    app.advance(STALE_SECS);

    let fields = [("file", &*format!("serial,seed,Batch\nTK1,{:040},7", 1)), ("password", "")];
    let interrupted = browser.post_form("/forms/admin/hardware-tokens/import", &fields).await;

    assert_eq!(browser.follow(interrupted).await.texts(".action-summary dd")[1..], ["1", "Batch", "TK1"]);
}

#[tokio::test]
async fn pasted_table_names_its_ignored_columns_before_anybody_is_invited() {
    let (app, mut browser) = portal(Role::HelpDesk).await;
    let invitations = app.services().admin.invitations();
    let table = [("address", "Email\tOffice\tStatus\nbruno@example.org\t1\tActive\ncarmen@example.org\t2\tSuspended")];
    let page = browser.open("/admin/people/invite").await;

    let page = browser.submit(&page, INVITE, &table).await;
    assert!(page.texts("main .banner").concat().contains("ignore these columns: Office."), "{}", page.text());
    assert_eq!(invitations.list(None).await.expect("invitations").items, []);

    let list = browser.submit(&page, INVITE, &table).await;
    assert!(list.text().contains("carmen@example.org: Skipped"), "{}", list.text());
    assert_eq!(invitations.list(None).await.expect("invitations").items.len(), 1);
}

/// Opens the console of a demo on `store`. Its administrator needs no passkey.
pub async fn demo_console(store: &Arc<impl Store>, settings: Settings) -> (TestPortal, Browser) {
    let portal = TestPortal::with_settings(store.clone(), Settings { is_demo: true, ..settings }).await;
    let mut browser = portal.browser().await;
    let page = browser.open("/admin").await;
    browser.submit(&page, OPEN_DEMO_CONSOLE, &[]).await;
    (portal, browser)
}

async fn post_and_follow(browser: &mut Browser, path: &str, fields: &[(&str, &str)]) -> String {
    let response = browser.post_form(path, fields).await;
    browser.follow(response).await.text()
}

#[tokio::test]
async fn portal_that_holds_its_emails_never_says_that_one_is_on_its_way() {
    const BEN: &str = "ben@example.org";
    // The demo's company is created first, because that sends a reminder.
    let store = Arc::new(MemoryStore::default());
    demo_console(&store, Settings::default()).await;
    let (portal, mut browser) = demo_console(&store, Settings { holds_emails: true, ..Settings::default() }).await;

    let mut results = vec![post_and_follow(&mut browser, INVITE, &[("address", BEN)]).await];
    let id = portal.portal.admin.inspection().account(&BEN).await.expect(&results[0]).id;
    for (path, fields) in [
        (INVITE, &[("address", "amy@example.org, zed@example.org")][..]),
        ("/forms/admin/person/change", &[("id", &id), ("action", "resend-invitation")]),
        (CHANGE, &[("people", &id), ("action", "resend-invitation")]),
    ] {
        results.push(post_and_follow(&mut browser, path, fields).await);
    }
    let preview = browser.post_form(PREVIEW, &[("file", "kim@example.org")]).await;
    results.push(browser.submit(&preview, IMPORT, &[]).await.text());

    for text in &results {
        assert!(text.contains("postern mail show") && !text.contains("on its way"), "{text}");
    }
    assert!(results[2].contains("Earlier invitation links no longer work."), "{}", results[2]);
}

#[tokio::test]
async fn one_invited_person_gets_the_warnings_of_a_list() {
    let (_app, mut browser) = portal(Role::Administrator).await;
    let page = browser.open("/admin/people/invite").await;

    let list = browser.submit(&page, INVITE, &[("address", "carmen@exmaple.org"), ("username", "carmen")]).await;

    assert!(list.text().contains("check their spelling: carmen@exmaple.org"), "{}", list.text());
}

#[tokio::test]
async fn page_says_who_was_done_while_the_store_stays_down() {
    let store = Arc::new(MemoryStore::default());
    let (portal, browser) = demo_console(&store, Settings::default()).await;
    let admin = &portal.portal.admin;
    admin
        .invitations()
        .import("x@example.org\ny@example.org\nz@example.org", &[], Language::English, None)
        .await
        .expect("invitations");
    let mut ids = Vec::new();
    for name in ["x", "y", "z"] {
        ids.push(admin.inspection().account(&name).await.expect("an account").id);
    }
    let ids = ids.join(" ");
    let before = store.snapshot();
    let count_open = async || admin.invitations().list(None).await.expect("invitations").items.len();
    let open = count_open().await;

    for (path, fields, open_after_first, expected) in [
        (
            INVITE,
            // The second invitation to one mailbox begins a new batch.
            &[("address", "a@example.org, a+2@example.org, c@example.org")][..],
            open + 1,
            ["Done: a@example.org", "stopped at a+2@example.org", "were saved: a+2@example.org, c@example.org"],
        ),
        (
            CHANGE,
            &[("action", "revoke-invitation"), ("people", &ids)],
            open - 1,
            ["The invitation of 1 person was revoked.", "Possibly changed", "Not changed"],
        ),
    ] {
        for calls in 0.. {
            assert!(calls < 200, "{path} was never interrupted after its first person");
            store.restore_snapshot(&before);
            store.fail_after(calls);
            let response = browser.clone().post_form(path, fields).await;
            store.set_down(false);

            if count_open().await == open_after_first {
                let text = response.text();
                assert!(response.status == 503 && expected.iter().all(|part| text.contains(part)), "{text}");
                break;
            }
        }
    }
}

#[tokio::test]
async fn export_follows_the_filters_and_escapes_formulas() {
    let (app, mut browser) = portal(Role::Auditor).await;

    import(&app, "email,name,groups\nbruno@example.org,=1+1,\"staff,sales\"").await;

    let file = browser.get("/admin/people/export?status=invited").await;
    assert_eq!(file.header("content-type"), Some("text/csv; charset=utf-8"));
    let lines: Vec<&str> = file.body.lines().collect();
    assert_eq!(lines.len(), 2, "{lines:?}");
    assert!(lines[0].starts_with("email,name,username,groups,status,"));
    assert!(lines[1].starts_with("bruno@example.org,'=1+1,bruno,sales;staff,invited,,,,"), "{lines:?}");
}

#[tokio::test]
async fn link_in_a_reminder_leads_through_the_sign_in_to_adding_a_factor() {
    let app = TestApp::open(Backend::Embedded).await;
    for path in ["/account/add", "/account/add/passkey"] {
        let location = app.browser().get(path).await.location().expect("a redirect");
        assert!(location.starts_with("/sign-in?return="), "{location}");
    }
}
