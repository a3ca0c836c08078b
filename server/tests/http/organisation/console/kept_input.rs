//! Checks that the console never loses what an administrator has typed or ticked in a form.

use postern_admin::AccountQuery;
use postern_core::model::{Language, Role};
use testkit::account::{ADA, verify_key};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;

use crate::organisation::admin_api::roles::{sign_in_admin, sign_in_admin_with_key, submit_with_key};
use crate::sign_in::step_up::STALE_SECS;

const DETAILS: &str = "/forms/admin/person/details";
const JOSE: &str = "jose@example.org";

/// Returns a portal that has invited the people in a CSV file, and the browser of its administrator.
async fn portal(file: &str) -> (TestApp, Browser) {
    let app = TestApp::open(Backend::Embedded).await;
    let browser = sign_in_admin(&app, Some(Role::Administrator)).await;
    app.services().admin.invitations().import(file, &[], Language::English, None).await.expect("invitations");
    (app, browser)
}

async fn id_of(app: &TestApp, account: &str) -> String {
    app.services().admin.inspection().account(&account).await.expect("an account").id
}

async fn name_of(app: &TestApp, account: &str) -> Option<String> {
    app.services().admin.inspection().account(&account).await.expect("an account").display_name
}

#[tokio::test]
async fn name_and_address_are_saved_together_or_both_shown_again() {
    let (app, mut browser) = portal(JOSE).await;
    let page = browser.open(&format!("/admin/people/person/edit?id={}", id_of(&app, JOSE).await)).await;

    let page = browser.submit(&page, DETAILS, &[("name", "José"), ("address", ADA)]).await;
    assert_eq!(page.attributes("#name, #address", "value"), ["José", ADA]);
    assert_eq!(page.attributes("[aria-invalid]", "name"), ["address"]);
    assert_eq!(name_of(&app, JOSE).await, None);

    submit_with_key(&mut browser, &page, DETAILS, &[("name", "José"), ("address", "new@example.org")]).await;
    assert_eq!(name_of(&app, "new@example.org").await.as_deref(), Some("José"));
}

#[tokio::test]
async fn untouched_name_does_not_undo_a_rename_in_another_tab() {
    let (app, mut browser) = portal("email,name\njose@example.org,Jose").await;
    let page = browser.open(&format!("/admin/people/person/edit?id={}", id_of(&app, JOSE).await)).await;
    app.services().admin.accounts().set_display_name(&JOSE, "José").await.expect("a name");

    submit_with_key(&mut browser, &page, DETAILS, &[("name", "Jose"), ("address", "new@example.org")]).await;
    assert_eq!(name_of(&app, "new@example.org").await.as_deref(), Some("José"));
}

#[tokio::test]
async fn too_many_groups_are_all_still_ticked_after_the_refusal() {
    let groups: Vec<String> = (10..50).map(|number| format!("team-{number}")).collect();
    let file = format!("email,groups\n{JOSE},{}\nzoe@example.org,{}", groups[..20].join(";"), groups[20..].join(";"));
    let (app, mut browser) = portal(&file).await;
    let id = id_of(&app, JOSE).await;

    let mut fields = vec![("id", id.as_str())];
    fields.extend(groups.iter().map(|name| ("group", name.as_str())));
    let response = browser.post_form("/forms/admin/person/groups", &fields).await;
    assert_eq!(browser.follow(response).await.attributes("[name=group][checked]", "value"), groups);
}

#[tokio::test]
async fn selection_stops_growing_before_its_url_is_too_long() {
    let file: Vec<String> = (0..199).map(|number| format!("person{number}@example.org")).collect();
    let (app, mut browser) = portal(&file.join("\n")).await;
    let invited = AccountQuery { status: Some("invited".into()), ..AccountQuery::default() };
    let mut ticks = Vec::new();
    let mut cursor = None;
    for _ in 0..4 {
        let page = app.services().admin.inspection().accounts(&invited, cursor).await.expect("accounts");
        ticks.extend(page.items.iter().map(|person| format!("person={}", person.id)));
        cursor = page.next;
    }

    for (count, offered) in [(149, 1), (150, 0), (199, 0)] {
        let page = browser.open(&format!("/admin/people?status=active&{}", ticks[..count].join("&"))).await;
        assert_eq!(page.attributes("[name=person][checked]", "value").len(), count);
        assert_eq!(page.attributes("[name=person]:not([checked], [disabled])", "value").len(), offered);
        assert_eq!(page.text().contains("You cannot select any more people"), offered == 0);
    }

    let confirmation = format!("/admin/people/change?action=disable&{}", ticks.join("&"));
    browser.open(&confirmation).await.page(200, "Disable 199 people?");
    assert_eq!(app.browser().open(&confirmation).await.status, 200, "the sign-in page");
}

#[tokio::test]
async fn whole_list_stays_selected_in_another_order_but_not_with_other_filters() {
    let (_app, mut browser) = portal(JOSE).await;
    for (control, ticked) in [("view=sort%3Daddress", 2), ("view=status%3Dinvited", 0), ("search=jose", 0)] {
        let page = browser.open(&format!("/admin/people?all=yes&{control}")).await;
        assert_eq!(page.attributes("[name=person][checked]", "value").len(), ticked, "{control}");
    }
}

#[tokio::test]
async fn search_and_selection_survive_a_language_switch() {
    let (app, mut browser) = portal(JOSE).await;
    let id = id_of(&app, JOSE).await;
    let url = format!("/admin/people?search=ada%40example.org&person={id}");
    let back = browser.open(&url).await.attribute("form.languages [name=page]", "value").expect("a URL");

    let response = browser.post_form("/forms/language", &[("language", "de"), ("page", &back)]).await;

    assert_eq!(response.location(), Some(url));
}

#[tokio::test]
async fn invitation_list_with_a_mistake_is_refused_before_the_step_up() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, _) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    let page = browser.open("/admin/people/invite").await;
    app.advance(STALE_SECS);

    let list = [("address", "zed@example.org\nben.example.org")];
    let page = browser.submit(&page, "/forms/admin/invitations/invite", &list).await;

    assert_eq!(page.attributes("[aria-invalid]", "name"), ["address"]);
    assert!(page.body.contains("zed@example.org"));
}

#[tokio::test]
async fn proposed_user_names_wait_for_confirmation_through_a_mistake_and_a_step_up() {
    const INVITE: &str = "/forms/admin/invitations/invite";
    let app = TestApp::open(Backend::Embedded).await;
    let invitations = app.services().admin.invitations();
    let (mut browser, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    let list = ("address", "mia@gmail.com, mia@gmx.de, zed@example.org");
    let confirm = |name| [list, ("user_names", name)];

    let page = browser.open("/admin/people/invite").await;
    let page = browser.submit(&page, INVITE, &[list, ("note", "Welcome")]).await;
    assert_eq!(page.attributes("[name=user_names], [name=note]", "value"), ["mia", "mia2", "Welcome"]);

    let page = browser.submit(&page, INVITE, &confirm("mia2")).await;
    assert_eq!(page.attributes("input[aria-invalid]", "id"), ["user-name-1"]);
    assert_eq!(invitations.list(None).await.expect("a list").items, []);

    app.advance(STALE_SECS);
    let interrupted = browser.post(&page, INVITE, &confirm("granny")).await;
    verify_key(&mut browser, &mut key, interrupted).await;

    let invited = invitations.list(None).await.expect("a list").items;
    assert_eq!(invited.iter().map(|it| it.user_name.as_str()).collect::<Vec<_>>(), ["granny", "mia2", "zed"]);
}

#[tokio::test]
async fn restored_tab_says_that_nobody_was_invited() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, _) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    let page = browser.open("/admin/people/invite").await;
    let asked = browser.post(&page, "/forms/admin/invitations/invite", &[("address", "mia@gmx.de")]).await;

    app.advance(121);
    let restored = browser.get(&asked.location().expect("a redirect")).await;
    assert!(restored.body.contains("those people were not invited"), "{restored:?}");
}

#[tokio::test]
async fn large_import_waits_for_the_passkey_and_needs_one_touch() {
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    let file = format!("email,groups\n{JOSE},finance{}zoe@example.org,finance", "\n".repeat(100_000));

    let preview = browser.post_form("/forms/admin/invitations/preview", &[("file", &file)]).await;
    app.advance(STALE_SECS);
    let interrupted = browser.post(&preview, "/forms/admin/invitations/import", &[]).await;
    let summary = browser.get("/step-up").await.texts(".action-summary dd");
    let people = ["jose@example.org (jose) · finance", "zoe@example.org (zoe) · finance"];
    assert_eq!(summary, ["Send 2 invitations", "finance (2)", "finance", people[0], people[1]]);

    verify_key(&mut browser, &mut key, interrupted).await;
    assert_eq!(app.services().organisation.management.groups().list().await.expect("a store")[0].members, 2);
}

#[tokio::test]
async fn seed_waits_for_the_passkey_unseen_and_a_second_tab_does_not_take_its_place_silently() {
    const ADD: &str = "/forms/admin/hardware-tokens/add";
    let app = TestApp::open(Backend::Embedded).await;
    let (mut browser, mut key) = sign_in_admin_with_key(&app, Some(Role::Administrator)).await;
    let seeds = ["41", "42"].map(|byte| byte.repeat(20));
    let token = |serial, seed| [("serial", serial), ("seed", seed), ("encoding", "hex"), ("kind", "hotp")];

    browser.post_form(ADD, &token("FIRST", &seeds[0])).await;
    let mut first_tab = browser.clone();
    browser.post_form(ADD, &token("SECOND", &seeds[1])).await;
    assert!(!browser.get("/step-up").await.body.contains(&seeds[1]));

    let response = first_tab.answer_step_up(&mut key).await;
    let message = first_tab.follow(response).await.flash_message().expect("a message");
    assert!(message.contains("Your request has expired."), "{message}");

    browser.set_session_id(first_tab.session_id());
    let response = browser.answer_step_up(&mut key).await;
    let list = browser.follow(response).await.text();
    assert!(list.contains("Token SECOND was added.") && !list.contains("FIRST"), "{list}");
}
