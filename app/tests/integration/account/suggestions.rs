//! What the home page suggests.

use postern_self_service::Suggestion;
use postern_testing::Authenticator;

use crate::harness::accounts::email_account;
use crate::harness::{ResultExt, TestApp};

/// The flags "backup eligible" and "backed up" (WebAuthn Level 3 §6.1).
const SYNCED: u8 = 0x18;

#[tokio::test]
async fn another_device_is_suggested_while_the_only_factor_is_bound_to_one() {
    for (transport, backup, expected) in
        [("internal", 0, Some(Suggestion::SetUpAnotherDevice)), ("internal", SYNCED, None), ("usb", 0, None)]
    {
        let app = TestApp::open().await;
        let ada = email_account(&app).await;
        let suggestion = async || {
            let state = app.portal.identity.sessions.load_state(&ada.context).await.done();
            app.portal.accounts.suggestion(&state, &[]).await.done()
        };

        ada.register(&mut Authenticator { transports: vec![transport], backup, ..Authenticator::new(1) }).await;
        app.portal.recovery_codes.generate(&ada.signed_in()).await.done();
        assert_eq!(suggestion().await, Some(Suggestion::ReplaceUnsavedCodes));
        app.portal.recovery_codes.mark_saved(&ada.signed_in()).await.done();
        assert_eq!(suggestion().await, expected);

        ada.enrol_totp().await;
        assert_eq!(suggestion().await, None);
    }
}
