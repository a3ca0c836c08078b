//! Renders the `/passkeys` page with fixture data, for snapshot tests.

use std::collections::BTreeMap;
use std::time::Duration;

use postern_core::factor::passkey::{DEMO_KEY_AAGUID, KIND, SignedData, State};
use postern_core::model::{FactorRecord, NextAttempt, RequestField};
use postern_sign_in::factors::passkey::EnrolledPasskey;
use postern_web::ui::prelude::*;
use postern_web::ui::samples::{Samples, at};

use super::explanation::Explanation;
use super::forms::PAGE;
use super::list::KeyList;
use super::page::{AccountKeysPage, flash_note};
use super::step::PasskeyStep;
use crate::attacks::AttackOutcome::{AlreadyUsed, WrongSite};
use crate::attacks::Target;
use crate::progress::samples::{layout, session, steps_with};
use crate::progress::{NextStep, StepState};

const ORIGIN: &str = "http://localhost:3000";

pub fn samples(samples: &mut Samples) {
    account_pages(samples);
    visitor_pages(samples);
}

fn id(n: u8) -> FactorId {
    FactorId::from([n; 16])
}

/// Returns a list of `count` passkeys, of which the first `used` have been verified.
fn key_list(count: u8, used: u8, aaguid: [u8; 16], flash: FlashMessage) -> KeyList {
    let key = |n: u8| {
        let transports = vec!["usb".to_owned(), "nfc".to_owned()];
        let state = State { transports, aaguid, verified: n == 1, discoverable: Some(n == 1), ..State::default() };
        let record = FactorRecord::confirmed(id(n), KIND, format!("Security key {n}"), state.write(), at());
        EnrolledPasskey { record: FactorRecord { last_used_at: (n <= used).then(at), ..record }, state }
    };
    KeyList { keys: (1..=count).map(key).collect(), max_keys: 20, flash, approval_codes: BTreeMap::new() }
}

fn account_pages(samples: &mut Samples) {
    use StepState::{Closed, Next, Passed};

    for (name, count, used, flash) in [
        ("empty", 0, 0, FlashMessage::default()),
        ("empty-name", 0, 0, Refusal::BadSetting(RequestField::Name).into()),
        ("empty-already", 0, 0, Refusal::AlreadyEnrolled.into()),
        ("registered", 1, 0, Outcome::KeyAdded.into()),
        ("passed", 1, 1, Outcome::KeyVerified.into()),
        ("two", 2, 1, Outcome::Removed.into()),
        ("cloned", 2, 1, Refusal::Cloned { factor: id(1) }.into()),
        ("throttled", 1, 1, FlashMessage::default()),
        ("full", 20, 20, Refusal::TooManyCredentials.into()),
    ] {
        let mut steps = steps_with(Passed, if name == "two" { Next } else { Passed }, Closed);
        steps[3].state = if used > 0 { Passed } else { Next };
        steps[3].just_passed = name == "passed";
        let back_off = NextAttempt::At(at() + Duration::from_secs(30));
        let list = key_list(count, used, [0; 16], flash);
        let note = flash_note(
            &list.flash,
            &list.keys,
            if name == "throttled" { back_off } else { NextAttempt::Left(5) },
            at(),
        );
        let next = NextStep::find(&steps, PAGE, true);
        let origin = ORIGIN.to_owned();
        let session = session(true);

        samples.add(format!("passkeys-{name}"), PAGE, || {
            let page = view! { <AccountKeysPage list note next origin overview=Page::OVERVIEW /> };
            layout(steps, session, PAGE, page.into_any())
        });
    }
}

fn visitor_pages(samples: &mut Samples) {
    use StepState::{Next, Passed};

    for (name, count, used, is_demo) in [
        ("new", 0, 0, false),
        ("registered", 1, 0, false),
        ("verified", 1, 1, false),
        ("demo", 0, 0, true),
        ("demo-insecure", 0, 0, true),
        ("demo-verified", 1, 1, true),
    ] {
        let mut steps = steps_with(Passed, Passed, Passed);
        steps[3].state = if used > 0 { Passed } else { Next };
        let session = session(true);
        let aaguid = if is_demo { DEMO_KEY_AAGUID } else { [0; 16] };

        samples.add(format!("passkey-step-{name}"), PAGE, || {
            let outcomes: &[_] = if is_demo { &[AlreadyUsed, WrongSite] } else { &[] };
            let step = PasskeyStep {
                list: key_list(count, used, aaguid, FlashMessage::default()),
                note: None,
                next: NextStep::find(&steps, PAGE, true),
                origin: ORIGIN.to_owned(),
                offers_demo_key: is_demo,
                allows_webauthn: name != "demo-insecure",
                explanation: Some(explanation(is_demo)),
                target: Some(Target::sample(KIND, outcomes)),
            };
            layout(steps, session, PAGE, step.render())
        });
    }
}

/// Returns fixture data for the passkey diagram. It describes the simulated passkey if `is_demo_key`, and otherwise a
/// security key with no PIN or signature counter.
fn explanation(is_demo_key: bool) -> Explanation {
    let signed = SignedData {
        origin: ORIGIN.to_owned(),
        challenge: "q3Vx8mKdp9Qmdm3yT0mXcJ9mUuVZ1gT0bw".to_owned(),
        user_present: true,
        user_verified: is_demo_key,
        count: u32::from(is_demo_key),
    };
    Explanation {
        signed,
        signature: (48..118).collect(),
        key_name: "Security key 1".to_owned(),
        algorithm: "ES256",
        public_key: (64..128).collect(),
        is_synced: false,
        is_demo_key,
    }
}
