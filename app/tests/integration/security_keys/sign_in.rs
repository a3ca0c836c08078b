//! Signing in: the passing control, and one answer for each thing that is refused.

use postern_core::model::{KeyFlaw, Refusal};
use postern_core::testing::{ATTESTED, AssertionDraft, Authenticator, BACKED_UP, BACKUP_ELIGIBLE, EXTENSIONS, PRESENT};
use serde_json::json;

use crate::security_keys::setup::{ORIGIN, TestApp, Visitor, done, flaw, refusal};

/// Refused for exactly that, with nothing changed; the same key without the change passes afterwards.
async fn refused(expected: KeyFlaw, change: impl FnOnce(&mut AssertionDraft)) {
    let visitor = Visitor::of_a_house().await;
    let mut key = Authenticator::new(1);
    visitor.registers(&mut key).await;
    let before = visitor.keys().await[0].state.clone();
    assert_eq!(flaw(visitor.tries_to_sign_in(&mut key, change).await), expected);
    let after = visitor.keys().await.remove(0);
    assert_eq!((after.state, after.record.last_used_at), (before, None));
    visitor.signs_in(&mut key).await;
}

#[tokio::test]
async fn a_key_passes_and_what_it_told_is_kept() {
    let visitor = Visitor::of_a_house().await;
    let mut key = Authenticator::new(1);
    let id = visitor.registers(&mut key).await;
    let passed = visitor.signs_in(&mut key).await;
    assert_eq!((passed.factor, passed.confirmed_now), (id, false));
    let kept = visitor.keys().await.remove(0);
    assert_eq!((kept.state.count, kept.state.verified), (2, true));
    assert!(kept.record.last_used_at.is_some());
}

#[tokio::test]
async fn the_options_name_the_holders_own_keys() {
    let app = TestApp::open().await;
    let (ada, eve) = (app.visitor().await, app.visitor().await);
    let mut keys = [Authenticator::new(1), Authenticator { transports: vec!["internal"], ..Authenticator::new(2) }];
    ada.registers(&mut keys[0]).await;
    ada.registers(&mut keys[1]).await;
    eve.registers(&mut Authenticator::new(3)).await;
    let options = ada.begins_sign_in().await["publicKey"].take();
    assert_eq!((&options["rpId"], &options["userVerification"]), (&json!("door.example.org"), &json!("preferred")));
    let id = |key: &Authenticator| data_encoding::BASE64URL_NOPAD.encode(&key.id);
    let allowed = json!([
        { "type": "public-key", "id": id(&keys[0]), "transports": ["usb"] },
        { "type": "public-key", "id": id(&keys[1]), "transports": ["internal"] },
    ]);
    assert_eq!(options["allowCredentials"], allowed);
}

#[tokio::test]
async fn without_a_key_there_is_nothing_to_sign_in_with() {
    let visitor = Visitor::of_a_house().await;
    let begun = visitor.app.portal.security_keys.begin_authentication(&visitor.visit).await.map(|_| ());
    assert_eq!(refusal(begun), Refusal::NotEnrolled);
}

#[tokio::test]
async fn an_answer_made_for_another_page_is_refused() {
    refused(KeyFlaw::OtherType, |made| made.client["type"] = json!("webauthn.create")).await;
    refused(KeyFlaw::OtherType, |made| made.client["type"] = json!("payment.get")).await;
    refused(KeyFlaw::OtherType, |made| made.outer["type"] = json!("password")).await;
    for origin in [
        "https://evil.example",
        "http://door.example.org",
        "https://door.example.org:8443",
        "https://door.example.org/",
        "https://door.example.org/a",
        "https://sub.door.example.org",
        "https://DOOR.example.org",
    ] {
        refused(KeyFlaw::OtherOrigin, |made| made.client["origin"] = json!(origin)).await;
    }
    refused(KeyFlaw::Framed, |made| made.client["crossOrigin"] = json!(true)).await;
    refused(KeyFlaw::Framed, |made| made.client["topOrigin"] = json!("https://evil.example")).await;
    refused(KeyFlaw::OtherSite, |made| made.rp_id = "example.org".to_owned()).await;
}

#[tokio::test]
async fn a_key_nobody_touched_is_refused() {
    refused(KeyFlaw::Untouched, |made| made.flags &= !PRESENT).await;
}

#[tokio::test]
async fn ids_that_are_not_one_are_refused() {
    refused(KeyFlaw::OtherId, |made| made.outer["id"] = json!("AAAA")).await;
    refused(KeyFlaw::UnknownKey, |made| made.outer["rawId"] = json!("AAAA")).await;
    refused(KeyFlaw::UnknownKey, |made| {
        (made.outer["id"], made.outer["rawId"]) = (json!("AAAA"), json!("AAAA"));
    })
    .await;
}

#[tokio::test]
async fn a_user_handle_is_this_holders_or_not_there() {
    refused(KeyFlaw::OtherUser, |made| made.outer["response"]["userHandle"] = json!("AAAA")).await;
    for missing in [false, true] {
        let visitor = Visitor::of_a_house().await;
        let mut key = Authenticator::new(1);
        visitor.registers(&mut key).await;
        let without = |made: &mut AssertionDraft| {
            let response = made.outer["response"].as_object_mut().expect("a response");
            if missing {
                response.remove("userHandle");
            } else {
                response.insert("userHandle".to_owned(), json!(null));
            }
        };
        done(visitor.tries_to_sign_in(&mut key, without).await);
    }
}

#[tokio::test]
async fn no_byte_stands_behind_what_is_signed() {
    refused(KeyFlaw::Trailing, |made| made.behind = vec![0]).await;
    refused(KeyFlaw::Trailing, |made| {
        made.flags |= EXTENSIONS;
        made.behind = vec![0xa0, 0xa0];
    })
    .await;
    refused(KeyFlaw::Malformed, |made| made.flags |= EXTENSIONS).await;
    refused(KeyFlaw::Malformed, |made| made.flags |= ATTESTED).await;
    let visitor = Visitor::of_a_house().await;
    let mut key = Authenticator::new(1);
    visitor.registers(&mut key).await;
    let whole = |made: &mut AssertionDraft| {
        made.flags |= EXTENSIONS;
        made.behind = vec![0xa0];
    };
    done(visitor.tries_to_sign_in(&mut key, whole).await);
}

#[tokio::test]
async fn flags_that_mean_nothing_yet_or_cannot_be_are_refused() {
    refused(KeyFlaw::ReservedFlags, |made| made.flags |= 0x02).await;
    refused(KeyFlaw::ReservedFlags, |made| made.flags |= 0x20).await;
    refused(KeyFlaw::Backup, |made| made.flags |= BACKED_UP).await;
}

#[tokio::test]
async fn key_may_become_synced_and_not_the_reverse() {
    let visitor = Visitor::of_a_house().await;
    let mut key = Authenticator::new(1);
    visitor.registers(&mut key).await;
    visitor.signs_in(&mut key).await;
    let events = visitor.events().await;
    // A password manager took the key over: it does not count, and keeps the key elsewhere too.
    key.backup = BACKUP_ELIGIBLE | BACKED_UP;
    key.counts = false;
    key.count = 0;
    visitor.signs_in(&mut key).await;
    let kept = visitor.keys().await.remove(0).state;
    assert!(kept.backup_eligible && kept.backed_up);
    assert_eq!(visitor.events().await, events + 2, "it passed, and it became synced");
    // May change freely.
    key.backup = BACKUP_ELIGIBLE;
    visitor.signs_in(&mut key).await;
    assert!(!visitor.keys().await.remove(0).state.backed_up);
    key.backup = 0;
    assert_eq!(flaw(visitor.tries_to_sign_in(&mut key, |_| {}).await), KeyFlaw::BackupWithdrawn);
    assert!(KeyFlaw::BackupWithdrawn.to_string().contains("register it again"));
    assert!(visitor.keys().await.remove(0).state.backup_eligible, "nothing changed by that");
}

#[tokio::test]
async fn key_that_became_synced_passes_though_that_cannot_be_noted() {
    let mut passed_with_a_fault = 0;
    for calls in 0..50 {
        let visitor = Visitor::of_a_house().await;
        let mut key = Authenticator::new(1);
        visitor.registers(&mut key).await;
        key.backup = BACKUP_ELIGIBLE | BACKED_UP;
        let answer = key.get(&visitor.begins_sign_in().await, ORIGIN, |_| {});
        let before = visitor.app.store.calls();
        visitor.app.store.fail_after(calls);
        let passed = visitor.finishes_sign_in(&answer).await.is_ok();
        let is_over = visitor.app.store.calls() - before <= calls;
        visitor.app.store.set_down(false);
        assert_eq!(passed, visitor.keys().await[0].state.backed_up, "with a fault after {calls} calls of the store");
        if is_over {
            assert!(passed_with_a_fault > 0, "nothing is noted after the answer");
            return;
        }
        passed_with_a_fault += u32::from(passed);
    }
    panic!("an answer of more than fifty calls");
}

#[tokio::test]
async fn synced_key_with_a_lower_count_passes_and_its_owner_can_see_it() {
    let visitor = Visitor::of_a_house().await;
    let mut key = Authenticator { backup: BACKUP_ELIGIBLE | BACKED_UP, ..Authenticator::new(1) };
    visitor.registers(&mut key).await;
    for count in [900, 3, 0, 0] {
        done(visitor.tries_to_sign_in(&mut key, |made| made.count = count).await);
    }
    // Four times passed; 3 and the first 0 did not rise.
    assert_eq!(visitor.events().await, 1 + 4 + 2);
}

#[tokio::test]
async fn empty_user_handle_is_none() {
    let visitor = Visitor::of_a_house().await;
    let mut key = Authenticator::new(1);
    visitor.registers(&mut key).await;
    done(visitor.tries_to_sign_in(&mut key, |made| made.outer["response"]["userHandle"] = json!("")).await);
    let other = |made: &mut AssertionDraft| made.outer["response"]["userHandle"] = json!("AA");
    assert_eq!(flaw(visitor.tries_to_sign_in(&mut key, other).await), KeyFlaw::OtherUser);
}

#[tokio::test]
async fn a_signature_is_this_keys_own_over_exactly_this() {
    let visitor = Visitor::of_a_house().await;
    let mut key = Authenticator::new(1);
    visitor.registers(&mut key).await;
    let mut other = Authenticator { id: key.id.clone(), user_handle: key.user_handle.clone(), ..Authenticator::new(2) };
    other.count = 5;
    assert_eq!(flaw(visitor.tries_to_sign_in(&mut other, |_| {}).await), KeyFlaw::Signature);
    for (member, text) in [("signature", "AAAA"), ("signature", "")] {
        let broken = |made: &mut AssertionDraft| made.outer["response"][member] = json!(text);
        assert_eq!(flaw(visitor.tries_to_sign_in(&mut key, broken).await), KeyFlaw::Signature);
    }
    // The count is raised after signing.
    let options = visitor.begins_sign_in().await;
    let mut answer = key.get(&options, ORIGIN, |_| {});
    let data = answer["response"]["authenticatorData"].as_str().expect("text").as_bytes();
    let mut data = data_encoding::BASE64URL_NOPAD.decode(data).expect("bytes");
    data[36] += 1;
    answer["response"]["authenticatorData"] = json!(data_encoding::BASE64URL_NOPAD.encode(&data));
    assert_eq!(flaw(visitor.finishes_sign_in(&answer).await), KeyFlaw::Signature);
    visitor.signs_in(&mut key).await;
}

#[tokio::test]
async fn bytes_are_base64url_and_the_challenge_is_as_it_was_sent() {
    let padded = |text: &serde_json::Value| json!(format!("{}=", text.as_str().expect("text")));
    refused(KeyFlaw::Malformed, |made| made.outer["id"] = json!("AAA*")).await;
    refused(KeyFlaw::NoCeremony, |made| made.client["challenge"] = padded(&made.client["challenge"])).await;
    for member in ["clientDataJSON", "authenticatorData", "signature", "userHandle"] {
        refused(KeyFlaw::Malformed, |made| made.outer["response"][member] = json!("AAA*")).await;
        refused(KeyFlaw::Malformed, |made| made.outer["response"][member] = json!(7)).await;
    }
    refused(KeyFlaw::Malformed, |made| made.outer["response"]["authenticatorData"] = json!("AAAA")).await;
}

#[tokio::test]
async fn keys_pass_with_and_without_user_verification_each_time_and_each_time_it_is_kept() {
    let visitor = Visitor::of_a_house().await;
    for (seed, at_registration) in [(1, true), (2, false)] {
        let mut key = Authenticator { verifies: at_registration, ..Authenticator::new(seed) };
        let id = visitor.registers(&mut key).await;
        for verifies in [true, false, false, true] {
            key.verifies = verifies;
            visitor.signs_in(&mut key).await;
            let keys = visitor.keys().await;
            let kept = keys.iter().find(|key| key.record.id == id).expect("the key");
            assert_eq!((kept.state.verified, kept.state.verified_at_registration), (verifies, at_registration));
        }
    }
}

#[tokio::test]
async fn another_holders_key_and_a_removed_one_do_not_pass() {
    let app = TestApp::open().await;
    let (ada, eve) = (app.visitor().await, app.visitor().await);
    let (mut hers, mut his, mut second) = (Authenticator::new(1), Authenticator::new(2), Authenticator::new(3));
    let first = ada.registers(&mut hers).await;
    ada.registers(&mut second).await;
    eve.registers(&mut his).await;
    assert_eq!(flaw(ada.tries_to_sign_in(&mut his, |_| {}).await), KeyFlaw::UnknownKey);
    ada.removes(first).await;
    assert_eq!(flaw(ada.tries_to_sign_in(&mut hers, |_| {}).await), KeyFlaw::UnknownKey);
    ada.signs_in(&mut second).await;
}
