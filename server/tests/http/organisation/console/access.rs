//! Changing who may open an application: the forms, their review, and saving it.

use postern_admin::Reason;
use postern_applications::ApplicationFields;
use postern_core::model::{EnrolmentWindow, Language, Role};
use postern_identity::admission::Invitee;
use postern_management::GroupFields;
use serde_json::{Value, json};
use tempfile::NamedTempFile;
use testkit::account::{ADA, GRACE, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::{Browser, TestResponse};
use url::form_urlencoded::Serializer;

use crate::organisation::admin_api::roles::sign_in_admin;
use crate::organisation::sso::forward_auth::flow;

const REVIEW: &str = "/admin/applications/review";
const SAVE: &str = "/forms/admin/applications/access";
const CHANGED_MEANWHILE: &str = "changed since you opened this page";

/// A portal with the application Notes, which admits `staff` at level 1. Ada, the admin, has a passkey and Grace has
/// no factor. Both are in `staff`, and nobody is in `it`.
struct Console {
    app: TestApp,
    browser: Browser,
    id: String,
    _rules: NamedTempFile,
}

impl Console {
    async fn open() -> Self {
        Self::with_role(Role::Administrator).await
    }

    async fn with_role(role: Role) -> Self {
        let (app, rules) = flow::open(Backend::Embedded, &[]).await;
        signed_in(&app, GRACE).await;
        let browser = sign_in_admin(&app, Some(role)).await;
        let admin = &app.services().organisation.management;
        for name in ["staff", "it"] {
            admin.groups().create(&GroupFields { name: Some(name.into()), description: None }).await.expect("a group");
        }
        for person in [ADA, GRACE] {
            admin.groups().add_member(&person, &"staff".parse().expect("a name")).await.expect("a member");
        }
        let notes = json!({ "name": "Notes", "hosts": ["notes.example.org"], "who": ["group:staff"], "level": 1 });
        let id = admin.applications().register(&fields(notes)).await.expect("an application").id;
        Self { app, browser, id, _rules: rules }
    }

    /// Changes the application as another administrator would.
    async fn change(&self, settings: Value) {
        self.app
            .services()
            .organisation
            .management
            .applications()
            .change(&self.id, &fields(settings))
            .await
            .expect("a change");
    }

    async fn close_window_of_grace(&self) {
        let services = self.app.services();
        let grace = services.admin.inspection().account(&GRACE).await.expect("Grace").id.parse().expect("an id");
        let closing = services.identity.editor.update_account(grace, |user, _| {
            user.account.as_mut().expect("an account").enrolment_window = EnrolmentWindow::default();
            Ok(())
        });
        closing.await.expect("a closed window");
    }

    async fn grace_needs_approval(&self) -> bool {
        let diagnosis = self.app.services().admin.diagnosis();
        let reasons = diagnosis.diagnose(&GRACE, None, None).await.expect("a diagnosis").reasons;
        reasons.contains(&Reason::FirstKeyNeedsApproval)
    }

    async fn settings(&self) -> Value {
        json!(
            self.app
                .services()
                .organisation
                .management
                .applications()
                .get(&self.id)
                .await
                .expect("Notes")
                .application
                .settings
        )
    }

    async fn paths(&self) -> Vec<Value> {
        self.settings().await["paths"].as_array().expect("rules").iter().map(|rule| rule["path"].clone()).collect()
    }

    async fn overview(&mut self) -> TestResponse {
        self.browser.open(&format!("/admin/applications/application?id={}", self.id)).await
    }

    /// Opens the application's page, and follows the link that this selector finds.
    async fn follow(&mut self, selector: &str) -> TestResponse {
        let link = self.overview().await.attribute(selector, "href").expect(selector);
        self.browser.open(&link).await
    }

    async fn new_rule(&mut self) -> TestResponse {
        self.browser.open(&format!("/admin/applications/rule?id={}", self.id)).await
    }

    /// Submits a page's form with `inputs` in place of the fields of these names. An empty value leaves the field out.
    async fn review(&mut self, page: &TestResponse, inputs: &[(&str, &str)]) -> TestResponse {
        let kept = page.get_form(REVIEW).into_iter().filter(|(name, _)| inputs.iter().all(|(other, _)| name != other));
        let given = inputs.iter().filter(|(_, value)| !value.is_empty());
        let query = Serializer::new(String::new()).extend_pairs(kept).extend_pairs(given).finish();
        self.browser.open(&format!("{REVIEW}?{query}")).await
    }

    async fn review_overview(&mut self, inputs: &[(&str, &str)]) -> TestResponse {
        let page = self.overview().await;
        self.review(&page, inputs).await
    }

    async fn save(&mut self, review: &TestResponse, inputs: &[(&str, &str)]) -> TestResponse {
        self.browser.submit(review, SAVE, inputs).await
    }
}

fn fields(settings: Value) -> ApplicationFields {
    serde_json::from_value(settings).expect("settings")
}

#[track_caller]
fn assert_says(page: &TestResponse, part: &str) {
    assert!(page.flash_message().is_some_and(|note| note.contains(part)), "{part:?} is not in {}", page.text());
}

#[tokio::test]
async fn stricter_level_is_reviewed_then_announced_with_a_reminder() {
    let mut console = Console::open().await;
    let mut inbox = console.app.mail.inbox(GRACE);
    let before = console.settings().await;
    let review = console.review_overview(&[("level", "3")]).await;
    review.page(200, "Require a passkey for Notes?");
    assert_eq!(review.texts(".readiness h2"), ["1 of 2 people can meet this today"]);
    assert_eq!(review.texts("tbody .named"), ["grace.hopper"]);
    assert_eq!(console.settings().await, before);

    let page = console.save(&review, &[("date", "2099-03-22")]).await;
    assert_says(&page, "Notes needs a passkey from 22 March 2099. 1 person gets a reminder.");
    assert_eq!(console.settings().await["level_from"], "2099-03-22T00:00:00Z");
    assert_eq!(page.attribute("[name=level][checked]", "value").as_deref(), Some("1"));
    while !inbox.next().await.text.contains("From 22 March 2099, you need a passkey to open Notes.") {}
}

#[tokio::test]
async fn stricter_level_without_a_future_date_is_refused_rather_than_applied_at_once() {
    let mut console = Console::open().await;
    let before = console.settings().await;
    let mut review = console.review_overview(&[("level", "3")]).await;

    for inputs in [[("date", "")], [("date", "2001-01-01")], [("date", "soon")], [("start", "")]] {
        review = console.save(&review, &inputs).await;
        assert_says(&review, "Enter a start date in the future");
        assert_eq!(console.settings().await, before, "{inputs:?}");
    }

    let page = console.save(&review, &[("start", "now"), ("remind", "")]).await;
    assert_says(&page, "Notes now needs a passkey.");
    assert!(!page.text().contains("reminder"));

    let settings = console.settings().await;
    assert_eq!((&settings["level"], &settings["level_from"]), (&json!(3), &Value::Null));
}

#[tokio::test]
async fn level_3_opens_enrolment_windows_by_choice_and_not_by_its_reminders() {
    for (choice, stays_closed) in [(("remind", "yes"), true), (("enrol", "yes"), false)] {
        let mut console = Console::open().await;
        console.close_window_of_grace().await;

        let review = console.review_overview(&[("level", "3")]).await;
        assert!(review.text().contains("add their first passkey without approval"));
        console.save(&review, &[("start", "now"), choice]).await;

        assert_eq!(console.grace_needs_approval().await, stays_closed, "{choice:?}");
    }
}

#[tokio::test]
async fn adding_a_level_3_application_opens_enrolment_windows_by_choice() {
    let mut console = Console::open().await;
    let proxy = ("reverse-proxy", "add-proxy", ("hosts", "payroll.example.org"));
    let openid = ("openid-connect", "add-openid", ("redirect_uris", "https://hr.example.org/"));

    for (name, (page, form, address), choices, opens) in [
        ("Not chosen", openid, &[("level", "3"), ("group", "staff")][..], false),
        ("Lower level", openid, &[("level", "2"), ("group", "staff"), ("enrol", "yes")], false),
        ("Other group", openid, &[("level", "3"), ("group", "it"), ("enrol", "yes")], false),
        ("Client", openid, &[("level", "3"), ("group", "staff"), ("enrol", "yes")], true),
        ("Proxied", proxy, &[("level", "3"), ("group", "staff"), ("enrol", "yes")], true),
    ] {
        console.close_window_of_grace().await;
        let page = console.browser.open(&format!("/admin/applications/new/{page}")).await;
        assert!(page.text().contains("add their first passkey without approval"));

        let inputs = [choices, &[("name", name), address]].concat();
        let response = console.browser.post(&page, &format!("/forms/admin/applications/{form}"), &inputs).await;
        let added = console.browser.follow(response).await;

        console.app.services().organisation.management.applications().get(name).await.expect(name);
        assert_eq!(added.text().contains("The enrolment window of 1 person is open."), opens, "{name}");
        assert_eq!(console.grace_needs_approval().await, !opens, "{name}");
    }
}

#[tokio::test]
async fn announced_level_survives_other_changes_until_it_is_cancelled() {
    let mut console = Console::open().await;
    console.change(json!({ "level": 3, "level_from": "2099-03-22" })).await;
    let review = console.review_overview(&[("group", "staff"), ("group", "it")]).await;
    console.save(&review, &[]).await;
    let settings = console.settings().await;
    assert_eq!(settings["who"], json!(["group:staff", "group:it"]));
    assert_eq!(settings["level_from"], "2099-03-22T00:00:00Z");

    let review = console.follow(".banner a[href*='level=3']").await;
    assert_eq!(review.attribute("[name=date]", "value").as_deref(), Some("2099-03-22"));
    assert_says(&console.save(&review, &[("date", "2099-04-01")]).await, "from 1 April 2099");

    let review = console.follow(".banner a[href*='cancel-level']").await;
    assert_says(&console.save(&review, &[]).await, "was cancelled");
    let settings = console.settings().await;
    assert_eq!((&settings["level"], &settings["level_from"]), (&json!(1), &Value::Null));
}

#[tokio::test]
async fn unchanged_forms_keep_settings_that_they_do_not_offer() {
    let mut console = Console::open().await;
    let who = json!([GRACE, "@example.net", "group:staff", "everyone"]);
    let rule = json!({ "path": "/dav", "methods": ["PROPFIND", "GET"], "who": who, "fresh": 45 });
    let paths = json!([{ "path": "/public", "public": true }, rule, { "path": "/wiki", "level": 2 }]);
    console.change(json!({ "who": who, "fresh": 90, "paths": paths })).await;
    let mut forms = vec![console.overview().await];
    for position in 0..3 {
        forms.push(console.follow(&format!("a[href$='rule={position}']")).await);
    }

    for form in forms {
        let review = console.review(&form, &[]).await;
        assert!(review.text().contains("You have not changed any settings"), "{}", review.text());
        assert!(!review.path.contains("grace"), "{}", review.path);
    }
}

#[tokio::test]
async fn search_keeps_the_choices_and_offers_people_and_a_domain() {
    let mut console = Console::open().await;
    let found = console.review_overview(&[("group", "it"), ("level", "2"), ("search", "grace")]).await;
    let grace = found.attribute("[name=person]", "value").expect("Grace");

    let found = console.review(&found, &[("person", &grace), ("search", "example.net")]).await;
    let domain = found.attribute("[name=domain]", "value").expect("a domain");
    let review = console.review(&found, &[("domain", &domain)]).await;
    assert!(review.text().contains("People who lose access"));

    console.save(&review, &[("start", "now")]).await;
    let settings = console.settings().await;
    assert_eq!(settings["who"], json!(["group:it", "@example.net", format!("account:{grace}")]));
    assert!(console.overview().await.text().contains(GRACE));
    assert_eq!(settings["level"], 2);
}

#[tokio::test]
async fn path_rules_are_added_before_wider_ones_and_can_be_moved_and_removed() {
    let mut console = Console::open().await;
    for inputs in [
        [("path", "/admin"), ("group", "it")],
        [("path", "/public/"), ("admits", "anyone")],
        [("path", "/admin/help"), ("admits", "application")],
    ] {
        let form = console.new_rule().await;
        let review = console.review(&form, &inputs).await;
        let warns = review.text().contains("open https://notes.example.org/public without signing in");
        assert_eq!(warns, inputs[1].1 == "anyone");
        assert_says(&console.save(&review, &[]).await, "The rule was saved.");
    }
    assert_eq!(console.paths().await, ["/admin/help", "/admin", "/public"]);

    let form = console.follow("a[href$='rule=0']").await;
    let shadowed = console.review(&form, &[("position", "2")]).await;
    shadowed.page(400, "Edit the rule for /admin/help");
    assert_says(&shadowed, "Put the rule with the more specific path first");
    let form = console.follow("a[href$='rule=2']").await;
    let review = console.review(&form, &[("position", "0")]).await;
    console.save(&review, &[]).await;
    assert_eq!(console.paths().await, ["/public", "/admin/help", "/admin"]);

    let remove = console.follow("a[href$='rule=2']").await.attribute("a[href*='remove-rule']", "href");
    let review = console.browser.open(&remove.expect("a link")).await;
    review.page(200, "Remove the rule for /admin?");
    assert!(review.text().contains("People who gain access"));
    assert_says(&console.save(&review, &[]).await, "The rule was removed.");
    assert_eq!(console.paths().await, ["/public", "/admin/help"]);
}

#[tokio::test]
async fn missing_or_contradictory_field_is_refused_and_the_form_keeps_its_values() {
    let mut console = Console::open().await;
    let form = console.new_rule().await;
    let mistakes: [(&[(&str, &str)], &str); 8] = [
        (&[("path", "/admin/*")], "Wildcards"),
        (&[("path", "/admin"), ("admits", "anyone"), ("group", "it")], "contradict"),
        (&[("path", "/admin"), ("admits", "anyone"), ("level", "3")], "contradict"),
        (&[("path", "/admin"), ("admits", "application"), ("group", "it")], "contradict"),
        (&[("path", "/admin"), ("admits", "")], "contradict"),
        (&[("path", "/admin"), ("level", "")], "“Level”"),
        (&[("path", "/admin"), ("group", "staf")], "no group staf"),
        (&[("path", "/"), ("admits", "anyone")], "A rule for /"),
    ];

    for (inputs, reason) in mistakes {
        let page = console.review(&form, inputs).await;
        page.page(400, "Add a path rule");
        assert_says(&page, reason);
        assert_eq!(page.attribute("[name=path]", "value").as_deref(), Some(inputs[0].1));
    }

    for input in [("level", ""), ("level", "0"), ("level", "x"), ("fresh", ""), ("keep", "7"), ("person", "nobody")] {
        let page = console.review_overview(&[input]).await;
        assert_eq!((page.status, page.has_form(SAVE)), (400, false), "{input:?}");
    }

    let review = console.review_overview(&[("group", "")]).await;
    assert_eq!(review.texts(".banner"), ["Nobody is allowed to open this application."]);
}

#[tokio::test]
async fn form_review_or_link_from_before_another_change_saves_nothing() {
    let mut console = Console::open().await;
    console.change(json!({ "paths": [{ "path": "/admin", "level": 3 }] })).await;
    let form = console.overview().await;
    let review = console.review(&form, &[("everyone", "true")]).await;
    console.change(json!({ "level": 2, "paths": [{ "path": "/billing", "level": 3 }] })).await;
    let theirs = console.settings().await;

    assert_says(&console.save(&review, &[]).await, CHANGED_MEANWHILE);
    assert_says(&console.review(&form, &[]).await, CHANGED_MEANWHILE);
    let edit = console.browser.open(&form.attribute("a[href$='rule=0']", "href").expect("a link")).await;
    assert_says(&edit, CHANGED_MEANWHILE);
    assert_eq!(console.settings().await, theirs);
}

#[tokio::test]
async fn draft_and_its_date_are_merged_with_another_change() {
    let mut console = Console::open().await;
    console.change(json!({ "who": ["group:staff", ADA, GRACE] })).await;
    let ada = console.settings().await["who"][1].clone();
    let review = console.review_overview(&[("keep", "1"), ("level", "2")]).await;
    console.change(json!({ "who": [ADA, GRACE, "group:it"], "fresh": 600 })).await;

    let form = console.save(&review, &[("date", "2031-02-03")]).await;
    assert_says(&form, CHANGED_MEANWHILE);
    let review = console.review(&form, &[]).await;
    assert_eq!(review.attributes("[name=date]", "value"), ["2031-02-03"]);

    console.save(&review, &[("start", "now")]).await;
    let saved = console.settings().await;
    assert_eq!(json!([saved["who"], saved["level"], saved["fresh"]]), json!([[ada, "group:it"], 2, 600]));
}

#[tokio::test]
async fn draft_follows_its_rule_and_never_replaces_another() {
    let mut console = Console::open().await;
    let admin = json!({ "path": "/admin", "level": 3 });
    let billing = json!({ "path": "/billing", "level": 3 });
    console.change(json!({ "paths": [admin] })).await;
    let outdated = console.follow("a[href$='rule=0']").await;

    for theirs in [json!([billing, admin]), json!([billing])] {
        console.change(json!({ "paths": theirs })).await;
        let form = console.review(&outdated, &[("path", "/manage")]).await;
        let review = console.review(&form, &[]).await;
        console.save(&review, &[]).await;

        assert_eq!(console.paths().await, ["/billing", "/manage"]);
        assert_eq!(console.settings().await["paths"][1]["level"], 3);
    }
}

#[tokio::test]
async fn step_up_names_the_date_and_then_saves_it() {
    let mut console = Console::open().await;
    let mut passkey = console.browser.console_passkey.take().expect("a passkey");
    let review = console.review_overview(&[("level", "3")]).await;

    let challenge = console.save(&review, &[("date", "2099-03-22")]).await;
    assert!(challenge.texts(".action-summary").concat().contains("22 March 2099"), "{}", challenge.text());
    assert_eq!(console.settings().await["level"], 1);

    let response = console.browser.answer_step_up(&mut passkey).await;
    assert_says(&console.browser.follow(response).await, "Notes needs a passkey from 22 March 2099.");
}

#[tokio::test]
async fn overview_of_an_application_for_an_empty_group_says_that_nobody_is_allowed() {
    let mut console = Console::open().await;
    console.change(json!({ "who": ["group:it"] })).await;

    let text = console.overview().await.text();

    assert!(text.contains("No active person is allowed."), "{text}");
    assert!(!text.contains("can meet this"), "{text}");
}

#[tokio::test]
async fn other_roles_see_the_rules_but_cannot_change_them() {
    for role in [Role::HelpDesk, Role::Auditor] {
        let mut console = Console::with_role(role).await;

        let page = console.overview().await;
        assert!(page.text().contains("2 active people are allowed."));
        assert!(!page.body.contains(REVIEW) && !page.body.contains("/admin/applications/rule"));

        let before = console.settings().await;
        let version = fields(before.clone()).version();
        let draft = format!("id={}&version={version}&everyone=true&level=1&fresh=0", console.id);
        assert_eq!(console.browser.open(&format!("{REVIEW}?{draft}")).await.status, 403);
        assert_eq!(console.new_rule().await.status, 403);

        let response = console.browser.post_form(SAVE, &[("draft", &draft)]).await;
        assert_says(&console.browser.follow(response).await, "You do not have permission");
        assert_eq!(console.settings().await, before);
    }
}

#[tokio::test]
async fn review_of_a_longer_freshness_warns_although_nobody_gains_access() {
    let mut console = Console::open().await;
    console.change(json!({ "fresh": 600 })).await;
    let review = console.review_overview(&[("fresh", "0")]).await;
    assert!(review.text().contains("This change makes the application less secure"), "{}", review.text());
    assert!(!review.text().contains("Nobody gains or loses access"));
}

#[tokio::test]
async fn review_is_shown_again_if_its_group_name_has_passed_to_another_group() {
    let mut console = Console::open().await;
    console.change(json!({ "who": [] })).await;
    let review = console.review_overview(&[("group", "it")]).await;
    for (old, new) in [("it", "former-it"), ("staff", "it")] {
        let renamed = GroupFields { name: Some(new.into()), description: None };
        console
            .app
            .services()
            .organisation
            .management
            .groups()
            .change(&old.parse().expect("a name"), &renamed)
            .await
            .expect("a group");
    }
    let before = console.settings().await;
    let review = console.save(&review, &[]).await;
    assert_says(&review, "the result would now be different");
    assert!(review.text().contains("People who gain access"));
    assert_eq!(console.settings().await, before);

    console.save(&review, &[]).await;
    assert_eq!(console.settings().await["who"], json!(["group:it"]));
}

#[tokio::test]
async fn overview_and_review_say_how_many_invited_people_are_not_counted() {
    const NOTE: &str = "1 invited person is not counted";
    let mut console = Console::open().await;
    assert!(!console.overview().await.text().contains("not counted"));

    let ida = Invitee::new("ida@example.org".parse().expect("an address"), Language::English);
    console.app.services().admin.invitations().invite(ida).await.expect("an invitation");

    // With the first list, Grace has to add a passkey. With the second, no active person has to.
    for who in [json!(["everyone"]), json!([ADA, "ida@example.org"])] {
        console.change(json!({ "who": who })).await;
        let overview = console.overview().await;
        assert!(overview.text().contains(NOTE), "{}", overview.text());
        let review = console.review(&overview, &[("level", "3")]).await;
        assert_eq!(review.text().matches(NOTE).count(), 1, "{}", review.text());
    }
}

#[tokio::test]
async fn links_to_path_rules_are_outside_the_form_whose_choices_they_would_discard() {
    let mut console = Console::open().await;
    console.change(json!({ "paths": [{ "path": "/admin", "level": 3 }] })).await;
    let page = console.overview().await;
    let links = "a[href^='/admin/applications/rule']";
    assert_eq!(page.attributes(links, "href").len(), 2);
    assert!(page.attributes(&format!("form {links}"), "href").is_empty());
}
