//! Interoperability with `oathtool`.

use std::process::Command;
use std::time::Duration;

use postern_core::factor::hotp;
use postern_core::factor::totp::Setting;
use postern_core::model::Timestamp;

use crate::harness::{Phone, ResultExt, TestApp};

/// Returns oathtool's TOTP code for a base32 key.
fn oathtool(phone: &Phone, key: &str, at: Timestamp) -> String {
    let Setting { algorithm, digits, period } = phone.setting;
    run_oathtool(&[
        &format!("--totp={}", algorithm.name()),
        &format!("--digits={digits}"),
        &format!("--time-step-size={period}s"),
        &format!("--now=@{}", at.unix_secs()),
        key,
    ])
}

/// Returns oathtool's HOTP code; it supports only SHA-1.
fn oathtool_hotp(digits: u8, key: &str, counter: u64) -> String {
    run_oathtool(&["--hotp", &format!("--digits={digits}"), &format!("--counter={counter}"), key])
}

fn run_oathtool(args: &[&str]) -> String {
    let output = Command::new("oathtool")
        .arg("--base32")
        .args(args)
        .output()
        .expect("this test needs the program oathtool (Debian: apt install oathtool)");
    assert!(output.status.success(), "oathtool: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("digits").trim().to_owned()
}

#[tokio::test]
async fn oathtool_totp_codes_are_accepted_for_all_algorithms_digits_and_periods() {
    let app = TestApp::open().await;
    for algorithm in ["SHA1", "SHA256", "SHA512"] {
        for digits in [6, 8] {
            for period in [30, 60] {
                let setting = Setting::validate(Some(algorithm), Some(digits), Some(period)).expect("a setting");
                let ada = app.visitor().await;
                let enrolment = ada.try_start_totp(setting).await.done();
                let phone = Phone::scan(&enrolment);
                let key = enrolment.provisioning.key.expose();
                for _ in 0..3 {
                    let code = oathtool(&phone, key, app.now());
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
async fn oathtool_hotp_codes_are_accepted_at_boundary_counters() {
    let app = TestApp::open().await;
    for digits in [6, 8] {
        for first in [0, 36, 44, 62, (1 << 31) - 1, (1 << 32) - 1, (1 << 53) - 1] {
            let setting = hotp::Setting::validate(None, Some(digits), Some(first), None).expect("a setting");
            let ada = app.visitor().await;
            let enrolment = app.portal.hotp.begin_enrolment(&ada.context, setting, None).await.done();
            let key = enrolment.provisioning.key.expose();
            assert!(enrolment.provisioning.uri.expose().ends_with(&format!("&counter={first}")));
            for counter in first..first + 3 {
                let code = oathtool_hotp(digits, key, counter);
                assert_eq!(code.len(), usize::from(digits));
                ada.submit_hotp(&code).await.done();
            }
            assert_eq!(app.portal.hotp.counter(&ada.context).await.done(), first + 3);
        }
    }
}
