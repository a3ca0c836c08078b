//! The console's pages of groups.

use postern_applications::ApplicationFields;
use postern_core::model::Role::{Administrator, Auditor, HelpDesk};
use postern_management::GroupFields;
use testkit::account::{GRACE, signed_in};
use testkit::app::{Backend, TestApp};
use testkit::browser::Browser;

use crate::organisation::admin_api::roles::{application_fields, sign_in_admin};
use crate::organisation::sso::oidc::client::declare;

const CREATE: &str = "/forms/admin/groups/create";
const CHANGE: &str = "/forms/admin/groups/change";
const DELETE: &str = "/forms/admin/groups/delete";

async fn create_group(app: &TestApp, name: &str) -> String {
    let fields = GroupFields { name: Some(name.into()), description: None };
    app.services().organisation.management.groups().create(&fields).await.expect("a group").id
}

/// Returns a portal in which Grace is in `staff`, the browser of its administrator, and the id of the group.
async fn portal_with_staff() -> (TestApp, Browser, String) {
    let app = TestApp::open(Backend::Embedded).await;
    signed_in(&app, GRACE).await;
    let id = create_group(&app, "staff").await;
    app.services()
        .organisation
        .management
        .groups()
        .add_member(&GRACE, &"staff".parse().expect("a name"))
        .await
        .expect("a member");
    let browser = sign_in_admin(&app, Some(Administrator)).await;
    (app, browser, id)
}

fn admitting_staff(name: &str) -> ApplicationFields {
    ApplicationFields { who: Some(vec!["group:staff".into()]), ..application_fields(name) }
}

async fn group_names(app: &TestApp) -> Vec<String> {
    app.services()
        .organisation
        .management
        .groups()
        .list()
        .await
        .expect("groups")
        .into_iter()
        .map(|group| group.name)
        .collect()
}

#[tokio::test]
async fn only_administrators_get_the_controls_pages_and_forms_that_change_groups() {
    for role in [Administrator, HelpDesk, Auditor] {
        let app = TestApp::open(Backend::Embedded).await;
        let id = create_group(&app, "staff").await;
        let other = create_group(&app, "other").await;
        let mut browser = sign_in_admin(&app, Some(role)).await;
        let may_change = role == Administrator;

        let list = browser.open("/admin/groups").await;
        let group = browser.open(&format!("/admin/groups/group?id={id}")).await;
        assert_eq!((list.status, group.status), (200, 200));

        for (from, page) in [(&list, "new"), (&group, "edit"), (&group, "add-people"), (&group, "delete")] {
            let path = format!("/admin/groups/{page}");
            assert_eq!(from.attribute(&format!("a[href^='{path}']"), "href").is_some(), may_change, "{role:?} {page}");
            let status = browser.open(&format!("{path}?id={id}")).await.status;
            assert_eq!(status, if may_change { 200 } else { 403 }, "{role:?} {page}");
        }

        browser.post_form(CREATE, &[("name", "new")]).await;
        browser.post_form(CHANGE, &[("id", &id), ("name", "team")]).await;
        browser.post_form(DELETE, &[("group", &other)]).await;
        assert_eq!(group_names(&app).await, if may_change { ["new", "team"] } else { ["other", "staff"] });
    }
}

#[tokio::test]
async fn renamed_group_keeps_its_url_members_and_applications() {
    let (app, mut browser, id) = portal_with_staff().await;
    app.services()
        .organisation
        .management
        .applications()
        .register(&admitting_staff("Wiki"))
        .await
        .expect("an application");

    let form = browser.open(&format!("/admin/groups/edit?id={id}")).await;
    let page = browser.submit(&form, CHANGE, &[("name", "team")]).await;
    page.page(200, "team");
    assert!(page.text().contains("The group staff was renamed to team."), "{}", page.text());

    let page = browser.open(&format!("/admin/groups/group?id={id}")).await;
    assert_eq!(page.texts("main a.named"), ["grace.hopper", "Wiki"]);
}

#[tokio::test]
async fn refused_name_is_shown_again_in_the_form_of_its_group() {
    let (app, mut browser, id) = portal_with_staff().await;
    create_group(&app, "sales").await;
    let form = browser.open(&format!("/admin/groups/edit?id={id}")).await;
    let page = browser.submit(&form, CHANGE, &[("name", "Sales"), ("description", "Everybody")]).await;
    assert_eq!(page.attributes("input[aria-invalid]", "value"), ["Sales"]);
    assert_eq!(page.attributes("input[name=description]", "value"), ["Everybody"]);
    assert_eq!(page.attributes("input[name=id]", "value"), [id]);
}

#[tokio::test]
async fn refused_values_do_not_fill_the_form_of_another_group() {
    let (app, mut browser, id) = portal_with_staff().await;
    let sales = create_group(&app, "sales").await;
    let form = browser.open(&format!("/admin/groups/edit?id={id}")).await;
    browser.submit(&form, CHANGE, &[("name", "Sales"), ("description", "Everybody")]).await;
    let other_form = browser.open(&format!("/admin/groups/edit?id={sales}")).await;
    assert_eq!(other_form.attributes("input[name=name]", "value"), ["sales"]);
    assert!(!other_form.body.contains("Everybody"));
}

#[tokio::test]
async fn deletion_names_the_members_and_cannot_reach_a_new_group_of_the_same_name() {
    let (app, mut browser, id) = portal_with_staff().await;
    let path = format!("/admin/groups/delete?id={id}");
    let confirmation = browser.open(&path).await;
    assert_eq!(confirmation.texts("main a.named"), ["grace.hopper"]);
    assert!(browser.submit(&confirmation, DELETE, &[]).await.text().contains("The group staff was deleted."));
    assert_eq!(browser.open(&path).await.status, 404);

    create_group(&app, "staff").await;
    let repeated = browser.post_form(DELETE, &[("group", &id)]).await;
    assert!(browser.follow(repeated).await.text().contains("This group no longer exists."));
    assert_eq!(group_names(&app).await, ["staff"]);
}

#[tokio::test]
async fn group_that_an_application_admits_is_not_offered_for_deletion() {
    let (app, mut browser, id) = portal_with_staff().await;
    app.services()
        .organisation
        .management
        .applications()
        .register(&admitting_staff("Wiki"))
        .await
        .expect("an application");
    let page = browser.open(&format!("/admin/groups/delete?id={id}")).await;
    assert!(!page.has_form(DELETE));
    assert_eq!(page.texts("main a.named"), ["Wiki"]);
}

#[tokio::test]
async fn group_in_a_file_can_be_described_but_not_renamed() {
    let (app, mut browser, id) = portal_with_staff().await;
    declare(&app, "forge", None, admitting_staff("Forge"));
    let form = browser.open(&format!("/admin/groups/edit?id={id}")).await;
    assert_eq!(form.attributes("main input[type=text]", "name"), ["description"]);
    let page = browser.submit(&form, CHANGE, &[("description", "All employees")]).await;
    page.page(200, "staff");
    assert!(page.text().contains("All employees"));
}

#[tokio::test]
async fn person_picker_searches_and_does_not_offer_members() {
    let (app, mut browser, id) = portal_with_staff().await;
    let grace = app.services().admin.inspection().account(&GRACE).await.expect("an account").id;
    let path = format!("/admin/groups/add-people?id={id}");

    let page = browser.open(&path).await;
    assert_eq!(page.attributes("input[name=person]", "value").len(), 2);
    assert_eq!(page.attributes("input[name=person][disabled]", "value"), [&*grace]);

    let page = browser.open(&format!("{path}&search=hopper")).await;
    assert_eq!(page.attributes("input[name=person]", "value"), [grace]);
}

#[tokio::test]
async fn list_of_groups_has_pages_and_a_search() {
    let app = TestApp::open(Backend::Embedded).await;
    for number in 10..=60 {
        create_group(&app, &format!("team-{number}")).await;
    }
    let mut browser = sign_in_admin(&app, Some(Auditor)).await;

    let first = browser.open("/admin/groups").await;
    assert_eq!(first.texts("tbody a").len(), 50);

    let second = browser.open(&first.attribute("a[rel=next]", "href").expect("a next page")).await;
    assert_eq!(second.texts("tbody a"), ["team-60"]);
    assert_eq!(second.texts(".pager p"), ["51 to 51 of 51"]);
    assert_eq!(browser.open("/admin/groups?search=M-42").await.texts("tbody a"), ["team-42"]);
}
