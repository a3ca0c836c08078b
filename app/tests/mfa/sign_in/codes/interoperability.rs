//! Interoperability with another implementation of HOTP and TOTP.

use std::time::Duration;

use postern_core::factor::hotp;
use postern_core::factor::totp::Setting;
use postern_testing::otp;

use crate::harness::{Phone, ResultExt, TestApp, Token};

#[tokio::test]
async fn totp_codes_are_accepted_for_all_algorithms_digits_and_periods() {
    let app = TestApp::open().await;

    for algorithm in ["SHA1", "SHA256", "SHA512"] {
        for digits in [6, 8] {
            for period in [30, 60] {
                let setting = Setting::validate(Some(algorithm), Some(digits), Some(period)).expect("a setting");
                let ada = app.visitor().await;
                let enrolment = ada.try_start_totp(setting).await.done();
                let phone = Phone::scan(enrolment.provisioning.uri.expose());

                for _ in 0..3 {
                    let code = otp::code(algorithm, digits.into(), &phone.key, app.now().unix_secs() / period);
                    assert_eq!(code.len(), usize::from(digits));
                    assert_eq!(code, phone.code(app.now()), "{setting:?}");
                    ada.submit_totp(&code).await.done();
                    app.advance(Duration::from_secs(period));
                }
            }
        }
    }
}

#[tokio::test]
async fn hotp_codes_from_another_implementation_are_accepted_at_small_and_huge_counters() {
    let app = TestApp::open().await;

    for digits in [6, 8] {
        for first in [0, 36, 44, 62, (1 << 31) - 1, (1 << 32) - 1, (1 << 53) - 1] {
            let setting = hotp::Setting::validate(None, Some(digits), Some(first), None).expect("a setting");
            let ada = app.visitor().await;

            let enrolment = app.portal.hotp.begin_enrolment(&ada.context, setting, None).await.done();

            let key = Token::scan(&enrolment).secret;
            assert!(enrolment.provisioning.uri.expose().ends_with(&format!("&counter={first}")));

            for counter in first..first + 3 {
                let code = otp::code("SHA1", digits.into(), &key, counter);
                assert_eq!(code.len(), usize::from(digits));
                ada.submit_hotp(&code).await.done();
            }
            assert_eq!(app.portal.hotp.counter(&ada.context).await.done(), first + 3);
        }
    }
}
