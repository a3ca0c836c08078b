//! The time that the console shows as "Last active".

use postern_core::model::Rfc3339;

use crate::harness::accounts::{DECADE, HOUR, MINUTE, email_account};
use crate::harness::{ADA, ResultExt, TestApp};
use crate::organisation::sso::app_passwords::{CALENDAR, WIKI, send};

async fn last_use(app: &TestApp) -> Option<Rfc3339> {
    app.portal.admin.inspection().account(&ADA).await.done().last_used_at
}

#[tokio::test]
async fn last_use_outlasts_the_session() {
    for end in ["timeout", "sign out", "disable"] {
        let app = TestApp::open().await;
        let ada = email_account(&app).await;
        app.advance(MINUTE * 30);
        assert!(ada.has_valid_session().await);
        let used_at = app.now().rfc3339();

        match end {
            "timeout" => app.advance(HOUR * 2),
            "sign out" => app.portal.identity.sessions.end(&ada.context).await.done(),
            _ => app.portal.admin.accounts().disable(&ADA).await.done(),
        }
        assert_eq!(last_use(&app).await, Some(used_at), "{end}");

        app.advance(HOUR);
        app.portal.admin.accounts().set_display_name(&ADA, "Ada").await.done();
        assert_eq!(last_use(&app).await, Some(used_at), "{end}, and an admin's change");
    }
}

#[tokio::test]
async fn last_use_includes_app_passwords_that_disabling_has_erased() {
    let app = TestApp::open().await;
    let password = email_account(&app).await.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
    app.advance(HOUR * 48);
    send(&app, WIKI, &password).await.expect("allowed");
    let used_at = app.now().rfc3339();

    app.advance(HOUR);
    app.portal.admin.accounts().disable(&ADA).await.done();

    assert_eq!(last_use(&app).await, Some(used_at));
}

#[tokio::test]
async fn last_use_is_not_kept_from_a_clock_that_was_ahead() {
    let app = TestApp::open().await;
    let password = email_account(&app).await.try_create_password(CALENDAR, &["wiki.example.org"]).await.done();
    let usage = async {
        send(&app, WIKI, &password).await.expect("allowed");
        app.portal.admin.accounts().disable(&ADA).await.done();
    };

    app.with_wrong_clock(app.now() + DECADE, Box::pin(usage)).await;

    assert_eq!(last_use(&app).await, Some(app.now().rfc3339()));
}
