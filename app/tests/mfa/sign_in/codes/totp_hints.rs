//! Troubleshooting hints for wrong TOTP codes, which are given only during enrolment.

use std::time::Duration;

use postern_core::factor::totp::Setting;
use postern_core::model::Hint;

use crate::harness::{Phone, TestApp};

fn sha256_8_60() -> Setting {
    Setting::validate(Some("SHA256"), Some(8), Some(60)).expect("a setting")
}

/// Returns a copy of `phone` that uses the default algorithm, digits and period.
fn with_defaults(phone: &Phone) -> Phone {
    Phone::scan(&format!("otpauth://totp/?secret={}", phone.secret()))
}

#[tokio::test]
async fn enrolment_tells_the_user_if_their_phones_clock_is_wrong() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let phone = ada.start_totp().await;

    let ahead = phone.code(app.now() + Duration::from_mins(2));
    assert_eq!(ada.hint_for(&ahead).await, Some(Hint::Clock { ahead_secs: 120 }));

    let behind = phone.code(app.now() - Duration::from_mins(50));
    assert_eq!(ada.hint_for(&behind).await, Some(Hint::Clock { ahead_secs: -3000 }));

    let far = phone.code(app.now() + Duration::from_hours(2));
    assert_eq!(ada.hint_for(&far).await, None);
}

#[tokio::test]
async fn enrolment_tells_the_user_if_their_app_uses_the_wrong_totp_parameters() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let phone = with_defaults(&ada.start_totp_with(sha256_8_60()).await);
    let hint = Hint::Setting { algorithm: "SHA1".to_owned(), digits: 6, period: Some(30) };
    assert_eq!(ada.hint_for(&phone.code(app.now())).await, Some(hint));
    assert_eq!(ada.hint_for("00000000").await, None);
}

#[tokio::test]
async fn code_from_drifted_clock_does_not_confirm_enrolment() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let phone = ada.start_totp().await;
    ada.hint_for(&phone.code(app.now() + Duration::from_mins(2))).await;
    assert!(ada.enrolled().await.is_empty());
}

#[tokio::test]
async fn wrong_code_gets_no_troubleshooting_hint_once_totp_is_enrolled() {
    let app = TestApp::open().await;
    let ada = app.visitor().await;
    let phone = ada.start_totp_with(sha256_8_60()).await;
    ada.submit_current_totp(&phone).await.expect("confirmed");

    app.advance(Duration::from_mins(5));
    assert_eq!(ada.hint_for(&phone.code(app.now() + Duration::from_mins(4))).await, None);
    assert_eq!(ada.hint_for(&phone.code(app.now() - Duration::from_mins(4))).await, None);
    assert_eq!(ada.hint_for(&with_defaults(&phone).code(app.now())).await, None);
}
