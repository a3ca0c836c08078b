//! Actions on several people, and reminders.

use postern_admin::{AccountAction, AccountQuery, AdminRefusal, Field};
use postern_core::model::{GroupName, Language, Refusal, Role, UserId};
use postern_identity::Settings;
use postern_identity::admission::Invitee;
use postern_management::ManagementRefusal;
use postern_management::{MAX_BULK, Reminder, Selection, Skip};

use crate::harness::accounts::{BOB, HOUR, email_account, invitation_token, with_totp};
use crate::harness::{ADA, ResultExt, TestApp, sign_in_admin};

async fn id_of(app: &TestApp, address: &str) -> UserId {
    app.portal.admin.inspection().account(&address).await.done().id.parse().expect("an id")
}

async fn invite(app: &TestApp, address: &str) -> UserId {
    app.portal
        .admin
        .invitations()
        .invite(Invitee::new(address.parse().expect("an address"), Language::English))
        .await
        .done();
    id_of(app, address).await
}

#[tokio::test]
async fn preview_predicts_the_result_of_every_action_for_every_person() {
    // Skip `SendInvitation`, which applies only to people whom a directory has added without inviting them.
    for action in AccountAction::BULK.into_iter().filter(|action| *action != AccountAction::SendInvitation) {
        let app = TestApp::open().await;
        let admin = &app.portal.organisation.management;
        let staff: GroupName = "staff".parse().expect("a group");
        email_account(&app).await;
        admin.groups().add_member(&ADA, &staff).await.done();
        let mut people = vec![id_of(&app, ADA).await, invite(&app, BOB).await];
        for address in ["revoked@example.org", "disabled@example.org", "deleted@example.org", "ended@example.org"] {
            people.push(invite(&app, address).await);
        }
        admin.invitations().revoke(&"revoked@example.org".parse().expect("an address")).await.done();
        admin.accounts().disable(&"disabled@example.org").await.done();
        admin.accounts().delete(&"deleted@example.org").await.done();
        admin.accounts().set_end_date(&"ended@example.org", Some(app.now() + HOUR)).await.done();
        app.advance(HOUR);

        let group = action.needs_group().then_some(&staff);
        let preview = admin.people().preview_bulk_action(action, group, Selection::People(people.clone())).await.done();
        let predicted: Vec<_> = preview.entries.into_iter().map(|entry| (entry.person.id, entry.skip)).collect();
        assert!(predicted.iter().any(|(_, skip)| skip.is_none()), "{action:?}");
        assert_eq!(predicted[4].1, Some(Skip::Refused(AdminRefusal::NoAccount.into())));
        assert_eq!(admin.people().apply_bulk_action(action, group, &people).await.done(), predicted, "{action:?}");
    }
}

#[tokio::test]
async fn interrupted_action_says_who_was_changed() {
    let mut interruptions = 0;
    for calls in 0.. {
        let app = TestApp::open().await;
        let people = [invite(&app, ADA).await, invite(&app, BOB).await, invite(&app, "carol@example.org").await];
        let admin = &app.portal.organisation.management;
        app.store.fail_after(calls);
        let results = admin.people().apply_bulk_action(AccountAction::Disable, None, &people).await;
        app.store.set_down(false);

        let mut disabled = Vec::new();
        for id in &people {
            disabled.push(admin.inspection().account(id).await.done().disabled_at.is_some());
        }
        if disabled[0] {
            assert_eq!(results.done().iter().map(|(_, skip)| skip.is_none()).collect::<Vec<_>>(), disabled);
            if disabled[2] {
                break;
            }
            interruptions += 1;
        }
    }
    assert!(interruptions > 0);
}

#[tokio::test]
async fn reminder_is_refused_where_nobody_would_receive_it() {
    let app = TestApp::with(Settings { holds_emails: true, ..Settings::default() }).await;
    email_account(&app).await;

    let refusal = app.portal.organisation.management.email().remind(&ADA, &Reminder::SECOND_FACTOR).await.refusal();

    assert!(refusal.message().contains("sends no emails"), "{}", refusal.message());
}

#[tokio::test]
async fn action_that_is_not_for_several_people_is_refused() {
    let app = TestApp::open().await;
    let bob = invite(&app, BOB).await;

    let refused =
        app.portal.organisation.management.people().apply_bulk_action(AccountAction::Delete, None, &[bob]).await;

    assert_eq!(refused.refusal(), AdminRefusal::Invalid(Field::Action).into());
}

#[tokio::test]
async fn person_who_is_selected_twice_gets_one_email() {
    let app = TestApp::open().await;
    let bob = invite(&app, BOB).await;
    let results = app
        .portal
        .organisation
        .management
        .people()
        .apply_bulk_action(AccountAction::ResendInvitation, None, &[bob, bob])
        .await
        .done();
    assert_eq!(results, [(bob, None)]);
    assert_eq!(app.emails().await.len(), 2, "the invitation, and one more");
}

#[tokio::test]
async fn unknown_group_is_refused_and_not_created() {
    let app = TestApp::open().await;
    let bob = invite(&app, BOB).await;
    let group: GroupName = "admins".parse().expect("a group");
    let refused = app
        .portal
        .organisation
        .management
        .people()
        .apply_bulk_action(AccountAction::AddGroup, Some(&group), &[bob])
        .await;
    assert_eq!(refused.refusal(), ManagementRefusal::NoGroup(group));
    assert_eq!(app.portal.organisation.management.groups().list().await.done(), []);
}

#[tokio::test]
async fn reminder_asks_only_for_what_the_person_lacks() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    with_totp(&app).await;
    assert_eq!(
        admin.email().remind(&ADA, &Reminder::SECOND_FACTOR).await.refusal(),
        ManagementRefusal::NoReminderNeeded
    );

    let passkey = Reminder {
        application: Some("Payroll".to_owned()),
        starts_at: Some(app.now() + HOUR * 48),
        ..Reminder::PASSKEY
    };
    admin.email().remind(&ADA, &passkey).await.done();
    let email = app.emails().await.pop().expect("a reminder");
    let text = email.text.expose();
    assert_eq!(email.to.to_string(), ADA);
    assert!(text.contains("From ") && text.contains("you need a passkey to open Payroll"), "{text}");

    invite(&app, BOB).await;
    assert_eq!(admin.email().remind(&BOB, &passkey).await.refusal(), ManagementRefusal::NeverSignedIn);
    admin.accounts().disable(&ADA).await.done();
    assert_eq!(admin.email().remind(&ADA, &passkey).await.refusal(), Refusal::AccountDisabled.into());
}

#[tokio::test]
async fn person_who_has_missed_enrolment_is_reminded_only_in_a_new_window() {
    let app = TestApp::with(Settings { require_second_factor: true, ..Settings::default() }).await;
    let admin = &app.portal.organisation.management;
    let ada = invite(&app, ADA).await;
    let token = invitation_token(&app).await;
    let _session = app.visitor().await.accept_invitation(&token).await.done();
    app.advance(HOUR * 24 * 7);

    let selection = Selection::People(vec![ada]);
    let preview = admin.people().preview_bulk_action(AccountAction::Remind, None, selection).await.done();
    assert_eq!(preview.entries[0].skip, Some(Skip::Refused(ManagementRefusal::EnrolmentMissed)));

    // A trial does not store the window that its change opens first.
    let mut trial = admin.clone();
    trial.begin_trial(postern_identity::audit::Trial::default());
    trial.email().remind(&ADA, &Reminder { follows_new_window: true, ..Reminder::PASSKEY }).await.done();
    assert_eq!(
        admin.email().remind(&ADA, &Reminder::SECOND_FACTOR).await.refusal(),
        ManagementRefusal::EnrolmentMissed
    );

    admin.accounts().open_enrolment_window(&ADA).await.done();
    admin.email().remind(&ADA, &Reminder::SECOND_FACTOR).await.done();
}

#[tokio::test]
async fn eleventh_invitation_to_a_mailbox_in_a_day_is_refused_for_that_person_only() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    for _ in 0..9 {
        invite(&app, ADA).await;
    }
    let file = "address\nada.byron+1@example.org\nada.byron+2@example.org";
    let details = admin.invitations().import(file, &[], Language::English, None).await.refusal().details();
    assert!(details.len() == 1 && details[0].starts_with("Line 3"), "{details:?}");

    let ada = invite(&app, ADA).await;
    let bob = invite(&app, BOB).await;
    let refusal = AdminRefusal::TooManyEmails { until: app.now() + HOUR * 24 };
    let subaddress = Invitee::new("ada.byron+1@example.org".parse().expect("an address"), Language::English);
    assert_eq!(admin.invitations().invite(subaddress).await.refusal(), refusal);
    let results = admin.people().apply_bulk_action(AccountAction::ResendInvitation, None, &[ada, bob]).await.done();
    assert_eq!(results, [(ada, Some(Skip::Refused(refusal.into()))), (bob, None)]);
    assert_eq!(app.emails().await.iter().filter(|email| email.to.to_string() != BOB).count(), 10);

    app.advance(HOUR * 24);
    invite(&app, ADA).await;
}

#[tokio::test]
async fn person_past_the_end_date_is_not_reminded() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    email_account(&app).await;
    admin.accounts().set_end_date(&ADA, Some(app.now() + HOUR)).await.done();
    app.advance(HOUR);

    assert_eq!(admin.email().remind(&ADA, &Reminder::SECOND_FACTOR).await.refusal(), Refusal::AccountDisabled.into());
}

#[tokio::test]
async fn eleventh_reminder_in_a_day_is_refused() {
    let app = TestApp::open().await;
    let admin = &app.portal.organisation.management;
    email_account(&app).await;

    for _ in 0..10 {
        admin.email().remind(&ADA, &Reminder::SECOND_FACTOR).await.done();
    }

    let refusal = admin.email().remind(&ADA, &Reminder::SECOND_FACTOR).await.refusal();
    assert_eq!(refusal, AdminRefusal::TooManyEmails { until: app.now() + HOUR * 24 }.into());
}

#[tokio::test]
async fn reminder_that_waits_for_the_passkey_does_not_count_towards_the_limit() {
    let app = TestApp::open().await;
    email_account(&app).await;
    app.portal.organisation.management.roles().grant_role(&ADA, Role::Auditor, None).await.done();
    let (administrator, _) = sign_in_admin(&app, BOB, Role::Administrator).await;

    for _ in 0..10 {
        let email = administrator.as_admin().await.expect("an admin").email();
        assert!(email.remind(&ADA, &Reminder::SECOND_FACTOR).await.refusal().is_step_up());
    }

    administrator.as_admin_with_assertion().await.email().remind(&ADA, &Reminder::SECOND_FACTOR).await.done();
}

#[tokio::test]
async fn nobody_gets_an_invitation_again_before_the_passkey_that_one_of_them_needs() {
    const CAROL: &str = "carol@example.org";
    let app = TestApp::open().await;
    let (help_desk, _) = sign_in_admin(&app, "help@example.org", Role::HelpDesk).await;
    let (administrator, _) = sign_in_admin(&app, "root@example.org", Role::Administrator).await;
    for address in [ADA, CAROL] {
        let invitee = Invitee::new(address.parse().expect("an address"), Language::English);
        help_desk.as_admin().await.expect("an admin").invitations().invite(invitee).await.done();
    }
    let people = [id_of(&app, ADA).await, id_of(&app, CAROL).await];
    app.portal.admin.accounts().set_address(&CAROL, &"carol@elsewhere.test".parse().expect("an address")).await.done();
    let sent = app.emails().await.len();

    let admin = administrator.as_admin().await.expect("an admin");
    let result = admin.people().apply_bulk_action(AccountAction::ResendInvitation, None, &people).await;

    assert!(result.refusal().is_step_up());
    assert_eq!(app.emails().await.len(), sent);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn long_list_is_changed_in_steps_that_miss_nobody() {
        let app = TestApp::open().await;
        let admin = &app.portal.organisation.management;
        let file: Vec<String> = (0..MAX_BULK + 2).map(|number| format!("p{number}@example.org")).collect();
        admin.invitations().import(&file.join("\n"), &[], Language::English, None).await.done();
        let query = AccountQuery { status: Some("invited".to_owned()), ..AccountQuery::default() };
        let mut cursor = None;
        for expected in [(MAX_BULK, 2), (2, 0)] {
            let selection = Selection::Matching { query: query.clone(), cursor };
            let preview = admin.people().preview_bulk_action(AccountAction::Disable, None, selection).await.done();
            assert_eq!((preview.entries.len(), preview.remaining), expected);
            let people: Vec<_> = preview.entries.iter().map(|entry| entry.person.id).collect();
            admin.people().apply_bulk_action(AccountAction::Disable, None, &people).await.done();
            cursor = preview.next;
        }
        assert_eq!((cursor, admin.inspection().accounts(&query, None).await.done().total), (None, 0));

        let too_many = vec![UserId::from([1; 16]); MAX_BULK + 1];
        let refused = admin.people().apply_bulk_action(AccountAction::Disable, None, &too_many).await;
        assert_eq!(refused.refusal(), AdminRefusal::Invalid(Field::Person).into());
    }
}
