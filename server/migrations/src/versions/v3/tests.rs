//! The cases that the fixtures of versions 1 and 3 do not contain.

use std::collections::BTreeSet;

use postern_core::port::{Content, Key};
use rmpv::Value;

use super::{empty_list, family, migrate, user_names};
use crate::data::{Data, with_empty_data};
use crate::value::object;

fn put_holder(data: &Data<'_>, id: &str, account: Value, events: &[&str]) {
    let holder = object([("factors", empty_list()), ("account", account)]);
    data.put(&Key::new(id, "holder"), &holder, None).expect("a holder");

    let log = Key::new(id, "activity");
    let event = |what: &str| object([("what", what.into()), ("network", "192.0.2.1".into())]);
    let entries = events.iter().map(|what| data.seal(&log, &event(what)).expect("an event")).collect();
    data.insert(&log, &Content::Log(entries, None)).expect("a log");
}

#[test]
fn user_names_are_valid_and_never_privileged() {
    with_empty_data(|data| {
        for (address, name) in [
            ("Ada_Lovelace+news@example.org", "ada_lovelace"),
            ("o'brien@example.org", "o.brien"),
            ("root@example.org", "user"),
            ("+@example.org", "user2"),
            ("augusta.ada.king.of.lovelace@example.org", "augusta.ada.king.of"),
        ] {
            assert_eq!(user_names::claim(data, address, address).expect("a name"), name);
        }
    });
}

#[test]
fn accounts_with_the_same_local_part_get_different_names() {
    with_empty_data(|data| {
        let claim = |id: u8| user_names::claim(data, &id.to_string(), "info@example.org").expect("a name");
        assert_eq!((0..30).map(claim).collect::<BTreeSet<_>>().len(), 30);
    });
}

#[test]
fn activity_loses_only_visitors_and_lifted_blocks() {
    with_empty_data(|data| {
        put_holder(data, "ada", object([]), &["Unfrozen", "Disowned"]);
        put_holder(data, "visitor", Value::Nil, &["Enrolled"]);
        migrate(data).expect("a migration");

        assert_eq!(data.select(|key| key.slot() == "visitor").count(), 0);
        let log = data.select(|key| family(key) == "activity").next().expect("a log").expect("a database");
        let Content::Log(entries, _) = &log.content else { panic!("not a log") };
        let events: Vec<_> = entries.iter().filter_map(|entry| data.open(&log.key, entry)).collect();
        let source = object([("Network", "192.0.2.1".into())]);
        assert_eq!(events, [object([("kind", "Disowned".into()), ("source", source)])]);
    });
}

#[test]
fn fields_that_a_later_build_wrote_are_kept() {
    with_empty_data(|data| {
        let password = object([("levels", object([("wiki.example.org", 2.into())]))]);
        let account = object([("required_grade", "Key".into()), ("app_passwords", Value::Array(vec![password]))]);
        put_holder(data, "ada", account, &[]);
        migrate(data).expect("a migration");

        let holder = data.get(&Key::new("ada", "holder")).expect("a database").expect("a holder");
        assert_eq!(holder["account"]["required_grade"], Value::from("Key"));
        assert_eq!(holder["account"]["app_passwords"][0]["levels"]["wiki.example.org"], Value::from(2));
    });
}
