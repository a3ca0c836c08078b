//! The cases that no fixture has: damage, and changes that were interrupted.

use serde_json::json;
use sha2::{Digest as _, Sha256};

use super::accounts::{address_key, name_key};
use super::tokens::token_key;
use super::*;
use crate::data::{expiry, record, with_empty_data};
use crate::value::{Fields as _, object};
use crate::versions::testing::{get, put, value};

const ADA: &str = "AAAAAAAAAAAAAAAAAAAAAA";
const BOB: &str = "BBBBBBBBBBBBBBBBBBBBBA";

fn entry_key(sequence: u64) -> Key {
    Key::new("audit-0", format_args!("audit/#{sequence:012x}"))
}

fn put_entry(data: &Data<'_>, sequence: u64, previous: &[u8]) -> Vec<u8> {
    let event = rmp_serde::to_vec(&json!({"id": format!("{sequence:032x}"), "at": 0})).expect("an event");
    let entry = object([("previous", previous.into()), ("event", event.as_slice().into())]);
    data.put(&entry_key(sequence), &entry, None).expect("a database");
    Sha256::new_with_prefix(previous).chain_update(event).finalize().to_vec()
}

/// Checks how many of three events are kept after `tamper`, and that the verdict contains `verdict`.
fn check_log(tamper: impl FnOnce(&Data<'_>) -> Result<()>, kept: usize, verdict: &str) {
    with_empty_data(|data| {
        put(data, &Key::new(ADA, "holder"), &json!({"account": {}}));
        let hash = (0..3).fold(vec![0; 32], |previous, sequence| put_entry(data, sequence, &previous));
        let head = object([("first", 0.into()), ("next", 3.into()), ("hash", hash.into())]);
        data.put(&Key::new("audit-0", "audit-head"), &head, None).expect("a database");
        tamper(data).and_then(|()| migrate(data)).expect("a migration");

        let pending = data.select(|key| key.name().starts_with("audit-pending"));
        let events: Vec<_> = pending.filter_map(|stored| data.read(&stored.expect("a database"))).collect();
        assert_eq!(events.len(), kept + 1, "{verdict}");
        let last = String::from_utf8_lossy(events[kept].as_slice().expect("bytes"));
        assert!(last.contains("store.upgraded") && last.contains(verdict), "{last}");
    });
}

#[test]
fn verdict_names_each_kind_of_tampering_with_the_audit_log() {
    check_log(|_| Ok(()), 3, "was intact");
    check_log(|data| data.insert(&entry_key(1), &record(vec![0; 99], None)), 2, "1 was modified");
    check_log(|data| data.remove(&entry_key(0)), 2, "1 follows a gap");
    check_log(|data| data.remove(&entry_key(2)), 2, "does not end where its head says");
    check_log(|data| data.remove(&Key::new("audit-0", "audit-head")), 3, "the head of audit-0 is missing");
    check_log(|data| data.remove_all(|key| key.slot() == "audit-0"), 0, "it is missing");
    let replace_entry = |data: &Data<'_>| {
        put_entry(data, 1, &[7; 32]);
        Ok(())
    };
    check_log(replace_entry, 3, "1 does not continue the chain");
}

#[test]
fn next_step_compares_the_clock_with_the_old_events() {
    with_empty_data(|data| {
        put(data, &Key::new(ADA, "holder"), &json!({"account": {}}));
        put_entry(data, 1, &[0; 32]);
        migrate(data).and_then(|()| crate::versions::v7::migrate(data)).expect("a migration");

        assert_eq!(get(data, &user_key(ADA))["account"]["enrolment_window"], 0);
    });
}

#[test]
fn token_is_taken_back_if_its_reassignment_was_interrupted() {
    with_empty_data(|data| {
        let token = json!({"serial": "1", "state": {"Hotp": {"counter": 0}}, "holder": BOB, "previous_holder": ADA});
        put(data, &Key::new("hardware-tokens-0", "hardware-token/#1"), &token);
        put(data, &Key::new(BOB, "holder"), &json!({"account": {}}));
        let mut ada = value(&json!({
            "factors": [{"id": "f", "kind": "hotp", "confirmed_at": 1}],
            "account": {
                "required_grade": "Mail",
                "hardware_tokens": [{"serial": "1", "factor": "f"}],
                "app_passwords": [{"levels": {"wiki": 2}}],
            },
        }));
        let state = rmp_serde::to_vec(&json!({"counter": 7})).expect("a state");
        ada.field("account").expect("an account").items("hardware_tokens")[0].set("last_state", state);
        data.put(&Key::new(ADA, "holder"), &ada, None).expect("a database");
        migrate(data).expect("a migration");

        let token = json!({"serial": "1", "state": {"Hotp": {"counter": 7}}, "user": null, "was_used": true});
        assert_eq!(get(data, &token_key("1")), token);
        let ada = get(data, &user_key(ADA));
        assert_eq!([&ada["factors"], &ada["account"]["hardware_tokens"]], [&json!([]); 2]);
        assert_eq!(ada["account"]["required_strength"], "Code");
        assert_eq!(ada["account"]["app_passwords"][0]["levels"]["wiki"], 1);
    });
}

#[test]
fn removed_application_and_revoked_invitation_stay_so_even_if_the_clock_is_behind() {
    with_empty_data(|data| {
        let at = data.now() + std::time::Duration::from_hours(1);
        let invitation = json!({"invitee": {"address": "ada@example.org"}, "expires_at": at});
        for (name, json) in [("oidc-application/#wiki", json!({})), ("invitation/#ada", invitation)] {
            data.put(&Key::new("slot", name), &value(&json), Some(at)).expect("a database");
        }
        migrate(data).expect("a migration");

        assert_eq!(data.select(|key| key.name().ends_with("wiki") || key.name() == "user").count(), 0);
    });
}

fn invite(data: &Data<'_>, address: &str, user_name: Option<&str>) {
    let invitation = json!({"invitee": {"address": address, "user_name": user_name, "groups": []}, "expires_at": 1});
    put(data, &Key::new("invitations-0", format_args!("invitation/#{address}")), &invitation);
}

fn account_of(data: &Data<'_>, address: &str) -> Key {
    user_key(get(data, &address_key(data, address))["user"].as_str().expect("an entry"))
}

#[test]
fn unreadable_account_stays_and_keeps_its_address() {
    with_empty_data(|data| {
        data.insert(&Key::new(ADA, "holder"), &record(vec![0; 99], Some(data.now()))).expect("a database");
        for (address, holder) in [("ada@example.org", ADA), ("stale@example.org", BOB)] {
            let key = Key::new(data.lookup.name("account", address), "account-of-address");
            put(data, &key, &json!({"holder": holder, "is_protected": false}));
        }
        invite(data, "ada@example.org", None);
        migrate(data).expect("a migration");

        let ada = data.stored(&account_of(data, "ada@example.org")).expect("a database").expect("a record");
        assert_eq!((expiry(&ada.content), ada.key), (None, user_key(ADA)));
        assert!(get(data, &address_key(data, "stale@example.org")).is_null());
    });
}

#[test]
fn invitee_gets_a_short_name_only_if_it_is_free_and_somebody_vouches() {
    with_empty_data(|data| {
        put(data, &Key::new(data.lookup.name("user name", "ada2"), "account-of-name"), &json!({"Account": ADA}));
        let cases = [
            ("ada@example.org", None, "ada3"),
            ("zoe@example.com", Some("ada"), "ada"),
            ("o'neil@example.org", None, "o.neil"),
            ("root@example.org", None, "user"),
        ];
        for (address, chosen, _) in cases {
            invite(data, address, chosen);
        }
        invite(data, "eve@example.com", None);
        migrate(data).expect("a migration");

        for (address, _, name) in cases {
            assert_eq!(get(data, &account_of(data, address))["account"]["user_name"], name);
        }
        assert!(
            get(data, &name_key(data, "eve")).is_null() && get(data, &account_of(data, "eve@example.com")).is_object()
        );
    });
}
