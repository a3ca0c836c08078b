//! What only a failing store shows about shared accounts. The rest is in `server/tests/http/organisation`.

use postern_applications::ApplicationFields;

use crate::harness::accounts::{MINUTE, with_totp};
use crate::harness::{CookieJar, Pages, ResultExt, TestApp};

#[tokio::test]
async fn no_code_is_shown_unless_its_audit_event_is_stored() {
    let app = TestApp::open().await;
    let (ada, _) = with_totp(&app).await;
    let fields = ApplicationFields {
        name: Some("Registrar".to_owned()),
        totp_secret: Some("GEZDGNBVGY3TQOJQ".to_owned().into()),
        who: Some(vec!["everyone".to_owned()]),
        level: Some(2),
        ..ApplicationFields::default()
    };
    let portal = &app.portal;
    portal.organisation.management.applications().register(&fields).await.done();
    let routes = postern_sso::shared_account::pages(
        portal.identity.clone(),
        portal.applications.clone(),
        portal.monitor.clone(),
    );
    let pages = Pages::serving(&app, routes);
    let url = format!("/account/code?id=Registrar&since={}", app.now().unix_secs());
    let has_code = async || pages.get(&ada, &mut CookieJar::default(), &url).await.contains("code-panel");
    assert!(has_code().await);
    app.advance(MINUTE);

    app.store.set_full(true);
    assert!(!has_code().await);

    app.store.set_full(false);
    assert!(has_code().await);
}
