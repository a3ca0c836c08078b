//! Every refusal and every event has words in each language, whether or not another test reaches it.

use std::collections::BTreeSet;

use postern_admin::AdminRefusal;
use postern_core::model::{EventKind, Language, PasskeyError, Refusal, Timestamp};
use postern_identity::i18n::with_language;
use postern_management::ManagementRefusal;
use postern_web::ui::activity::describe_event;
use postern_web::ui::refusals::{DefaultWording, describe};
use serde::de::DeserializeOwned;
use serde_json::json;
use strum::VariantNames as _;

/// Returns one value of each variant of an enum. Serde names the variants when it meets an unknown one.
fn variants<T: DeserializeOwned>() -> Vec<T> {
    let error = serde_json::from_str::<T>(r#""?""#).err().expect("no such variant").to_string();
    named(error.split('`').skip(3).step_by(2))
}

fn named<'n, T: DeserializeOwned>(names: impl Iterator<Item = &'n str>) -> Vec<T> {
    let members = json!({
        "until": 60_000, "resend_at": 60_000, "next": "Never", "limit": "address", "factor": "A".repeat(22), "with": [],
        "field": "Name", "name": "staff", "host": "wiki", "problem": "of-portal", "client": "192.0.2.1", "reply": "550",
        "listed": [], "more": 0, "done": [], "stopped_at": ["ada"], "not_done": [], "done_count": 1, "total": 2,
    });
    let texts = ["name", "Name", "Malformed", "Format", "Missing"].map(|text| json!(text));
    let contents = [&texts[..], &[members, json!([]), json!(null)]].concat();

    let build = |name: &str| {
        let mut forms = contents.iter().map(|content| json!({ name: content }));
        forms.find_map(|form| serde_json::from_value(form).ok()).unwrap_or_else(|| panic!("no content fits {name}"))
    };
    let all: Vec<T> = names.map(build).collect();
    assert!(all.len() > 1);
    all
}

#[track_caller]
fn assert_worded<T: std::fmt::Debug>(items: &[T], words: impl Fn(&T) -> String) {
    for item in items {
        let texts = Language::ALL.map(|language| with_language(language, || words(item)));
        assert_eq!(BTreeSet::from(texts.clone()).len(), texts.len(), "{item:?} is not translated: {texts:?}");
        assert!(!texts.iter().any(|text| text.contains("{$") || text.contains("No localization")), "{texts:?}");
    }
}

#[test]
fn every_refusal_is_worded_in_each_language() {
    let mut refusals: Vec<Refusal> = variants();
    refusals.extend(variants::<PasskeyError>().into_iter().map(Refusal::BadAssertion));
    assert_worded(&refusals, |refusal| format!("{:?}", describe(refusal, Timestamp::from_secs(0), &DefaultWording)));

    let mut refusals: Vec<AdminRefusal> = variants();
    refusals.retain(|refusal| !matches!(refusal, AdminRefusal::Shared(_)));
    assert_worded(&refusals, AdminRefusal::message);

    // Only the admin API counts invalid tokens, and it answers in English.
    let names = ManagementRefusal::VARIANTS.iter().copied();
    assert_worded(
        &named(names.filter(|name| !["Admin", "TooManyInvalidTokens"].contains(name))),
        ManagementRefusal::message,
    );
}

#[test]
fn every_event_of_an_account_is_worded_in_each_language() {
    assert_worded(&variants::<EventKind>(), |kind| describe_event(*kind, "Phone"));
}
