//! The page that asks an administrator for her passkey describes the change that would really be stored.

use postern_admin::AuditQuery;
use postern_core::model::Role;
use postern_management::GroupFields;
use serde_json::json;
use testkit::account::{ADA, GRACE};
use testkit::browser::TestResponse;

use super::roles::PopulatedConsole;
use crate::organisation::admin_api::roles::{Fields, admin_key};
use crate::sign_in::step_up::STALE_SECS;

const ACCESS: &str = "/forms/admin/applications/access";
const NEW_GROUP: &str = "/forms/admin/groups/create";

async fn console() -> PopulatedConsole {
    let mut portal = PopulatedConsole::open(Some(Role::Administrator)).await;
    portal.browser.console_passkey = None;
    portal
}

async fn ask(portal: &mut PopulatedConsole, form: &str, fields: Fields<'_>) -> TestResponse {
    let response = portal.browser.post_form(form, fields).await;
    let page = portal.browser.follow(response).await;
    assert_eq!(page.path, "/step-up", "{}", page.text());
    page
}

/// Reviews a change to the application Notes, and returns the page that asks for the passkey.
async fn ask_to_save(portal: &mut PopulatedConsole, draft: &str, inputs: Fields<'_>) -> TestResponse {
    let notes = portal.app.services().organisation.management.applications().get("Notes").await.expect("Notes");
    let version = notes.application.settings.version();
    let url = format!("/admin/applications/review?id={}&version={version}&fresh=0&{draft}", notes.application.id);
    let review = portal.browser.open(&url).await;
    portal.browser.submit(&review, ACCESS, inputs).await
}

#[tokio::test]
async fn path_rule_is_described_as_it_would_be_stored() {
    let mut portal = console().await;
    for (draft, expected) in [
        ("path=/open/&admits=anyone&level=0", "Added: /open · Anyone · No sign-in"),
        ("path=/hr/&admits=chosen&group=interns&level=3", "Added: /hr · interns · Passkey"),
    ] {
        let page = ask_to_save(&mut portal, &format!("change=rule&{draft}"), &[]).await;
        assert_eq!(page.texts(".action-summary dd"), ["ada.byron changed the settings of Notes.", expected]);
        assert_eq!(page.text().contains("Anyone will be able to open /open"), draft.contains("anyone"));
    }
}

#[tokio::test]
async fn change_of_a_list_says_what_is_added_and_what_is_removed() {
    let page = ask_to_save(&mut console().await, "group=interns&level=1", &[]).await;

    assert_eq!(page.texts(".action-summary dd")[1..], ["Removed: staff Added: interns"]);
}

#[tokio::test]
async fn long_rule_is_shown_whole_although_the_audit_log_cuts_it() {
    let mut portal = console().await;
    let names: Vec<String> = (10..40).map(|number| format!("department-with-a-long-name-{number}")).collect();
    for name in &names {
        let group = GroupFields { name: Some(name.clone()), description: None };
        portal.app.services().organisation.management.groups().create(&group).await.expect("a group");
    }

    let draft = format!("change=rule&path=/hr&admits=chosen&level=0&group={}", names.join("&group="));
    let page = ask_to_save(&mut portal, &draft, &[]).await;
    assert_eq!(page.texts(".action-summary dd")[1], format!("Added: /hr · {}", names.join(", ")));

    portal.browser.answer_step_up(&mut admin_key()).await;
    let events = portal.app.services().admin.audit().events(&AuditQuery::default(), None).await.expect("events").items;
    let value = events.iter().flat_map(|event| &event.values).find(|value| value.name == "paths[0]");
    assert!(value.and_then(|value| value.new.as_ref()).is_some_and(|text| text.ends_with('…')), "{value:?}");
}

#[tokio::test]
async fn enrolment_windows_that_come_with_a_change_are_listed() {
    let mut portal = console().await;
    let page = ask_to_save(&mut portal, "group=staff&level=3", &[("start", "now"), ("enrol", "yes")]).await;

    let expected = format!("ada.byron opened the enrolment window of {GRACE} (grace.hopper).");
    assert!(page.texts(".action-summary dd").contains(&expected), "{}", page.text());
}

#[tokio::test]
async fn change_that_has_become_another_one_is_shown_again_before_it_is_stored() {
    let mut portal = console().await;
    let id = portal.fill_in("{group}");
    ask(&mut portal, "/forms/admin/groups/delete", &[("group", &id)]).await;
    let groups = portal.app.services().organisation.management.groups();
    let renamed = GroupFields { name: Some("board".into()), description: None };
    groups.change(&"interns".parse().expect("a name"), &renamed).await.expect("a group");

    let response = portal.browser.answer_step_up(&mut admin_key()).await;
    let page = portal.browser.follow(response).await;

    assert_eq!(page.texts(".action-summary dd"), ["ada.byron deleted the group board."]);
    assert!(page.text().contains("Something has changed since you saw this page"), "{}", page.text());
    groups.get(&id).await.expect("the group is still there");
    portal.browser.answer_step_up(&mut admin_key()).await;
    assert!(groups.get(&id).await.is_err());
}

#[tokio::test]
async fn trial_of_a_stale_session_stores_nothing_and_spends_no_limit() {
    let mut portal = console().await;
    portal.app.advance(STALE_SECS);
    let audit = portal.app.services().admin.audit();
    let newest = async || audit.events(&AuditQuery::default(), None).await.expect("events").items[0].id.clone();
    let before = newest().await;

    let resend = [("id", "joiner@example.org"), ("action", "resend-invitation")];
    for _ in 0..25 {
        ask(&mut portal, "/forms/admin/person/change", &resend).await;
    }
    assert_eq!(newest().await, before);

    let response = portal.browser.answer_step_up(&mut admin_key()).await;
    assert_eq!(portal.browser.follow(response).await.texts(".note.done").len(), 1);
}

#[tokio::test]
async fn page_gives_the_true_reason_in_the_language_that_is_chosen_on_it() {
    let mut portal = console().await;
    let page = ask(&mut portal, NEW_GROUP, &[("name", "sales")]).await;
    assert!(page.text().contains("A change like this needs your passkey every time"), "{}", page.text());

    let response = portal.browser.post_form("/forms/language", &[("language", "fr"), ("page", "/step-up")]).await;
    let action = portal.browser.follow(response).await.texts(".action-summary strong").concat();
    assert!(action.contains("le groupe sales"), "{action}");
}

#[tokio::test]
async fn expired_request_returns_to_its_form_whether_the_page_is_reloaded_or_answered() {
    let mut portal = console().await;
    for is_answered in [false, true] {
        let page = ask(&mut portal, NEW_GROUP, &[("name", "sales")]).await;
        portal.app.advance(STALE_SECS);

        let browser = &mut portal.browser;
        let form = if is_answered {
            let options = browser.api_post("/security-keys/authentication", json!({})).await.expect(200);
            let answer = admin_key().get(&options, &browser.origin, |_| {}).to_string();
            browser.submit(&page, "/forms/step-up/security-key", &[("answer", &answer)]).await
        } else {
            browser.open("/step-up").await
        };

        assert_eq!(form.attribute("#name", "value").as_deref(), Some("sales"), "{}", form.text());
        assert!(form.text().contains("Your request has expired."));
    }
}

#[tokio::test]
async fn cancelled_bulk_action_keeps_its_people() {
    let mut portal = console().await;
    let id = portal.app.services().admin.inspection().account(&GRACE).await.expect("an account").id;
    let page = portal.browser.open(&format!("/admin/people/change?action=add-group&person={id}")).await;
    let step_up = portal.browser.submit(&page, "/forms/admin/people/change", &[("to", "interns")]).await;

    let page = portal.browser.submit(&step_up, "/forms/step-up/cancel", &[]).await;

    let fields = page.form("/forms/admin/people/change");
    assert!(fields.contains(&("people".into(), id)) && fields.contains(&("to".into(), "interns".into())), "{fields:?}");
}

#[tokio::test]
async fn administrator_can_make_more_than_a_hundred_changes_in_an_hour() {
    let mut portal = console().await;
    portal.browser.console_passkey = Some(admin_key());
    for number in 0..105 {
        let response = portal.browser.post_form(NEW_GROUP, &[("name", &format!("team-{number}"))]).await;
        assert_eq!(response.path, NEW_GROUP, "{ADA} was stopped at change {number}");
        portal.app.advance(6);
    }
}

#[tokio::test]
async fn invitation_that_would_now_create_a_group_asks_again() {
    const INVITE: &str = "/forms/admin/invitations/invite";
    let mut portal = console().await;
    ask(&mut portal, INVITE, &[("address", "zoe@example.org"), ("username", "zoe"), ("groups", "interns")]).await;
    let admin = portal.app.services().organisation.management.clone();
    let renamed = GroupFields { name: Some("trainees".to_owned()), description: None };
    admin.groups().change(&"interns".parse().expect("a name"), &renamed).await.expect("a group");

    let response = portal.browser.answer_step_up(&mut admin_key()).await;

    assert_eq!(response.location().as_deref(), Some("/step-up"));
    assert!(admin.inspection().account(&"zoe").await.is_err());
    portal.browser.answer_step_up(&mut admin_key()).await;
    admin.inspection().account(&"zoe").await.expect("an account");
}

#[tokio::test]
async fn signing_somebody_out_says_on_which_devices() {
    let mut portal = console().await;
    let fields = [("id", "colleague"), ("action", "end-sessions")];

    let page = ask(&mut portal, "/forms/admin/person/change", &fields).await;

    assert_eq!(page.texts(".action-summary dd")[1..], ["All devices"]);
}

#[tokio::test]
async fn suspending_a_suspended_key_needs_no_passkey() {
    let mut portal = console().await;
    let key = portal.fill_in("{key}");
    portal.app.services().admin.api_keys().suspend(&key).await.expect("a key");

    let response = portal.browser.post_form("/forms/admin/api-keys/suspend", &[("id", &key)]).await;

    assert_eq!(portal.browser.follow(response).await.path, "/admin/api-keys");
}
