//! What only a failing store shows about shared accounts. The rest is in `server/tests/http/organisation`.

use postern_applications::ApplicationFields;
use postern_identity::audit::{Action, Actor};

use crate::harness::accounts::MINUTE;
use crate::harness::{ResultExt, TestApp};

#[tokio::test]
async fn no_code_is_shown_unless_its_audit_event_is_stored() {
    let app = TestApp::open().await;
    let fields = ApplicationFields {
        name: Some("Registrar".to_owned()),
        totp_secret: Some("GEZDGNBVGY3TQOJQ".to_owned().into()),
        ..ApplicationFields::default()
    };
    let portal = &app.portal;
    portal.organisation.management.applications().register(&fields).await.done();
    let catalog = portal.applications.refresh().await.expect("a store");
    let application = catalog.find("Registrar").expect("an application");
    let secret = application.shared_account().expect("a shared account");
    let has_code = async || {
        let event = portal.identity.audit.event(Action::ApplicationCodeShown, Actor::SYSTEM, None);
        portal.applications.show_code(application, secret, event).await.is_ok()
    };
    assert!(has_code().await);
    app.advance(MINUTE);

    app.store.set_full(true);
    assert!(!has_code().await);

    app.store.set_full(false);
    assert!(has_code().await);
}
