use std::time::Duration;

use postern_core::model::{ApiKeyRecord, Timestamp, User};
use rmpv::Value;
use serde::de::DeserializeOwned;
use serde_json::json;

use super::fix::{self, Fix};
use super::*;
use crate::data::{expiry, with_empty_data};
use crate::value::Fields as _;

const ID: &str = "AQEBAQEBAQEBAQEBAQEBAQ";

fn value(json: serde_json::Value) -> Value {
    serde_json::from_value(json).expect("a value")
}

/// Stores a record, migrates it, and decodes it with the live type.
fn migrated<T: DeserializeOwned>(data: &Data<'_>, key: &Key, old: &Value, expires_at: Option<Timestamp>) -> T {
    data.put(key, old, expires_at).expect("a database");
    migrate(data).expect("a database");

    let mut bytes = Vec::new();
    rmpv::encode::write_value(&mut bytes, &data.get(key).expect("a database").expect("a record")).expect("bytes");
    rmp_serde::from_slice(&bytes).expect("today's form")
}

/// Returns an account that has none of the fields which a release has read with a default.
fn oldest_account() -> Value {
    let provenance =
        json!({ "added_by": 0, "authorized_by": "Mail", "needs_approval": false, "verified_user_with_email": false });
    let origin = json!({
        "at": 1, "seen_at": 1, "browser": {}, "network": "", "is_remembered": false, "is_recovery": false,
        "opened": [], "device": ID,
    });
    let token = json!({ "id": ID, "digest": [1], "name": "Reports", "scopes": [], "key": ID, "expires_at": 9 });
    let password = json!({ "id": ID, "digest": [1], "name": "Calendar", "levels": {}, "created_at": 1, "opened": [] });
    let mut user = value(json!({
        "factors": [{ "id": ID, "kind": "email", "name": "", "added_at": 1, "provenance": provenance }],
        "sessions": [{ "handle": ID, "proofs": [], "origin": origin }],
        "account": {
            "user_name": "ada", "address_history": [], "created_at": 1, "last_sign_in": 2, "language": "English",
            "required_strength": "Mail", "has_had_second_factor": false, "was_offered_passkey": false, "suspended": [],
            "sign_in_epoch": 0, "changes": { "latest": 0, "links_valid_from": 0, "reports": [] },
            "former_addresses": [], "devices": [], "trusted_browsers": [], "groups": [ID], "hardware_tokens": [],
            "role": { "role": "auditor", "confirmed_keys": [], "tokens": [token] }, "app_passwords": [password],
        },
    }));
    let state = rmp_serde::to_vec(&json!({ "address": "ada@example.org" })).expect("bytes");
    user.items("factors")[0].set("state", state);
    user
}

#[test]
fn oldest_account_gets_every_field_and_stays() {
    with_empty_data(|data| {
        let key = Key::new("ada", "user");

        let user: User = migrated(data, &key, &oldest_account(), Some(data.now() + Duration::from_secs(1)));

        let [created_at, last_sign_in] = [1, 2].map(Timestamp::from_millis);
        let token = &user.admin_tokens()[0];
        assert_eq!((token.created_at, token.last_used_at), (created_at, Some(last_sign_in)));
        let account = user.account.expect("an account");
        assert_eq!(account.last_active_at, last_sign_in);
        let creator = &account.organisation.app_passwords[0].created_by;
        assert_eq!((creator.address.normalized().as_str(), creator.groups.len()), ("ada@example.org", 1));
        assert_eq!(expiry(&data.stored(&key).expect("a database").expect("a record").content), None);
    });
}

#[test]
fn account_that_has_expired_is_not_revived() {
    with_empty_data(|data| {
        let key = Key::new("ada", "user");

        migrated::<User>(data, &key, &oldest_account(), Some(data.now()));

        assert_eq!(expiry(&data.stored(&key).expect("a database").expect("a record").content), Some(data.now()));
    });
}

#[test]
fn suspended_api_key_stays_suspended() {
    with_empty_data(|data| {
        let old = value(json!({
            "id": ID, "key": "ab".repeat(20), "address": "ada@example.org", "requested_at": 1, "is_suspended": true,
            "rotated": { "to": ID, "started_at": 1 }, "options": {},
        }));

        let api_key: ApiKeyRecord = migrated(data, &Key::new("clients", "client/#a"), &old, None);

        assert!(api_key.is_owner_disabled);
    });
}

#[test]
fn fixes_reach_every_item_and_keep_what_is_there() {
    let fixes: fix::Fixes = &[
        ("*.*", "kind", Fix::Replace("old", "new")),
        ("*.*", "count", Fix::Fill("0")),
        ("*.*.absent", "count", Fix::Fill("0")),
    ];
    let mut record = value(json!({ "list": [{ "kind": "old" }, { "count": 7 }] }));

    fix::apply(fixes, &mut record).expect("valid fixes");

    let [first, second] = [0, 1].map(|index| &record["list"][index]);
    assert_eq!((first["kind"].as_str(), first["count"].as_u64()), (Some("new"), Some(0)));
    assert_eq!(*second, value(json!({ "count": 7 })));
}

#[test]
fn every_default_is_valid_json() {
    let tables = forms::RECORDS.iter().map(|(_, fixes)| *fixes).chain(forms::JOBS.iter().map(|(.., fixes)| *fixes));
    for (.., fix) in tables.flatten() {
        if let Fix::Fill(json) = fix {
            serde_json::from_str::<Value>(json).expect(json);
        }
    }
}

#[test]
fn held_email_is_dropped_and_follow_up_is_rewritten() {
    with_empty_data(|data| {
        let job = |key: &Key, json| {
            let value = data.seal(key, &value(json)).expect("bytes");
            Job { lane: postern_core::port::Lane::Notification, value, expires_at: data.now(), due: None }
        };
        let key = Key::new("jobs", "follow-up");
        let mut held = job(&Key::new("emails", "email"), json!({ "Held": { "Email": {} } }));
        let mut follow_up = job(&key, json!({ "restored_since": 7 }));

        assert!(!rewrite_job(data, &mut held).expect("a job"));
        assert!(rewrite_job(data, &mut follow_up).expect("a job"));

        let api_keys = &data.open(&key, &follow_up.value).expect("a readable job")["api_keys"];
        assert_eq!((&api_keys["restored_since"], &api_keys["copies_end_date"]), (&7.into(), &false.into()));
    });
}
