//! HOTP tests: RFC 4226 test vectors, replay protection and resynchronisation.

use super::*;

/// Counters whose codes have leading zeros with the RFC 4226 test secret.
const LEADING_ZERO_VECTORS: [(u64, &str, &str); 3] =
    [(36, "003784", "64003784"), (44, "000152", "01000152"), (62, "005080", "47005080")];

/// Counters that do not fit into 31, 32 or 53 bits, with codes computed by oathtool.
const LARGE_COUNTER_VECTORS: [(u64, &str, &str); 5] = [
    (1 << 31, "197202", "04197202"),
    (1 << 32, "999456", "55999456"),
    (1 << 53, "860690", "86860690"),
    ((1 << 53) + 1, "354518", "70354518"),
    (u64::MAX - 1, "488204", "89488204"),
];

/// RFC 4226 Appendix D: the secret and the first ten codes.
const SEED: &[u8] = b"12345678901234567890";
const RFC_CODES: [&str; 10] =
    ["755224", "287082", "359152", "969429", "338314", "254676", "287922", "162583", "399871", "520489"];

fn state_at(counter: u64) -> State {
    let setting = Setting { initial_count: counter, ..Setting::default() };
    State::new(setting, Secret::new(SEED.to_vec()), "ada".to_owned())
}

fn with_look_ahead(state: State, threshold: u64) -> State {
    State { look_ahead: threshold, ..state }
}

fn code(text: &str) -> Code {
    text.parse().expect("a code")
}

fn code_at(state: &State, counter: u64) -> String {
    state.key.code(counter).expose().clone()
}

fn now() -> Timestamp {
    Timestamp::from_secs(0)
}

fn verify(state: &State, input: &str) -> Verdict {
    Hotp.verify(&state.write(), &Submission::Code(&code(input)), now()).expect("a readable state")
}

fn verify_pair(state: &State, first: &str, second: &str) -> Verdict {
    let first = code(first);
    let second = code(second);
    Hotp.verify(&state.write(), &Submission::Pair(&first, &second), now()).expect("a readable state")
}

#[track_caller]
fn accepted(verdict: Verdict) -> State {
    match verdict {
        Verdict::Correct { state } => State::read(&state).expect("a readable state"),
        other => panic!("not accepted: {other:?}"),
    }
}

#[track_caller]
fn assert_replayed(verdict: &Verdict) {
    assert!(matches!(verdict, Verdict::Replayed { fresh_at: None }), "{verdict:?}");
}

#[track_caller]
fn assert_wrong(verdict: &Verdict) {
    assert!(matches!(verdict, Verdict::Wrong), "{verdict:?}");
}

#[test]
fn restore_invalidates_codes_within_the_look_ahead() {
    let state = State::new(Setting::default(), Secret::new(vec![7; 20]), "ada".to_owned());
    let restored = State::read(&Hotp.after_restore(&state.write(), Timestamp::from_secs(1)).expect("a state"));
    assert_eq!(restored.expect("a state").counter, state.counter + state.look_ahead + 1);
}

#[test]
fn rfc_test_vectors_are_accepted_and_single_use() {
    let mut state = state_at(0);
    for (counter, published) in (0..).zip(RFC_CODES) {
        assert_eq!(state.counter, counter);
        state = accepted(verify(&state, published));
        assert_replayed(&verify(&state, published));
    }
    assert_eq!(state.counter, 10);
}

#[test]
fn leading_zeros_are_significant_and_large_counters_do_not_overflow() {
    for (counter, six, eight) in LEADING_ZERO_VECTORS.into_iter().chain(LARGE_COUNTER_VECTORS) {
        let state = state_at(counter);
        assert_eq!(accepted(verify(&state, six)).counter, counter + 1, "{counter}");
        let long = State { key: OathKey { digits: 8, ..state.key.clone() }, ..state };
        assert_eq!(accepted(verify(&long, eight)).counter, counter + 1, "{counter}");
        assert_wrong(&verify(&long, six));
    }
}

#[test]
fn only_codes_within_the_look_ahead_are_accepted() {
    for threshold in 5..=10 {
        for next in [20, 1 << 31, 1 << 53] {
            let state = with_look_ahead(state_at(next), threshold);

            for ahead in 0..=threshold {
                let after = accepted(verify(&state, &code_at(&state, next + ahead)));
                assert_eq!(after.counter, next + ahead + 1);
            }

            assert_wrong(&verify(&state, &code_at(&state, next + threshold + 1)));
            assert_wrong(&verify(&state, &code_at(&state, next - REPLAY_WINDOW - 1)));
        }
    }
}

#[test]
fn skipped_code_is_rejected_as_replayed() {
    let state = accepted(verify(&state_at(0), RFC_CODES[4]));
    for skipped in &RFC_CODES[..5] {
        assert_replayed(&verify(&state, skipped));
    }
    accepted(verify(&state, RFC_CODES[5]));
}

/// Counters 103,424 and 103,427 of this seed share a code, as do 2,386 and 2,394.
#[test]
fn code_shared_by_two_counters_in_the_window_is_accepted_once() {
    for (first, second) in [(103_424, 103_427), (2_386, 2_394)] {
        let mut state = state_at(first);

        let shared = code_at(&state, first);
        assert_eq!(code_at(&state, second), shared);

        state = accepted(verify(&state, &shared));
        assert_eq!(state.counter, first + 1, "the counter stays in sync");

        while state.counter <= second {
            assert_replayed(&verify(&state, &shared));
            let counter = state.counter;
            if counter == second {
                break;
            }
            state = accepted(verify(&state, &code_at(&state, counter)));
        }

        let next = code_at(&state, second + 1);
        assert_eq!(accepted(verify(&state, &next)).counter, second + 2, "the next code is accepted");
    }
}

#[test]
fn maximum_counter_does_not_overflow_or_allow_replay() {
    let last = u64::MAX;

    let state = state_at(last - 1);
    let exhausted = accepted(verify(&state, &code_at(&state, last - 1)));
    assert_eq!(exhausted.counter, last);
    assert_replayed(&verify(&exhausted, &code_at(&exhausted, last - 1)));

    for _ in 0..2 {
        assert_wrong(&verify(&exhausted, &code_at(&exhausted, last)));
        assert_wrong(&verify_pair(&exhausted, &code_at(&exhausted, last), &code_at(&exhausted, 0)));
    }

    let near_max = state_at(last - 3);
    assert_eq!(
        accepted(verify_pair(&near_max, &code_at(&near_max, last - 3), &code_at(&near_max, last - 2))).counter,
        last - 1
    );
    assert_wrong(&verify_pair(&near_max, &code_at(&near_max, last - 1), &code_at(&near_max, last)));
    assert!(Hotp.diagnose(&exhausted.write(), &Submission::Code(&code("00000000")), now()).is_none());
}

#[test]
fn resync_requires_consecutive_codes_within_window() {
    let state = state_at(1_000);

    for first in [1_000, 1_001, 1_050, 1_098] {
        let after = accepted(verify_pair(&state, &code_at(&state, first), &code_at(&state, first + 1)));
        assert_eq!(after.counter, first + 2);
    }

    for (first, second) in
        [(1_099, 1_100), (1_200, 1_201), (1_050, 1_052), (1_051, 1_050), (1_050, 1_050), (999, 1_000)]
    {
        assert_wrong(&verify_pair(&state, &code_at(&state, first), &code_at(&state, second)));
    }
    assert_replayed(&verify_pair(&state, &code_at(&state, 998), &code_at(&state, 999)));
}

#[test]
fn resync_consumes_both_codes() {
    let state = state_at(0);
    let first = code_at(&state, 40);
    let second = code_at(&state, 41);

    assert_wrong(&verify(&state, &first));
    let state = accepted(verify_pair(&state, &first, &second));
    assert_replayed(&verify(&state, &first));
    assert_replayed(&verify(&state, &second));
    assert_replayed(&verify_pair(&state, &first, &second));
    accepted(verify(&state, &code_at(&state, 42)));
}

#[test]
fn diagnose_detects_counter_drift_and_ignored_parameters() {
    let configured =
        State { key: OathKey { algorithm: Algorithm::SHA256, digits: 8, ..state_at(0).key }, ..state_at(500) };
    let hint = |input: &str| Hotp.diagnose(&configured.write(), &Submission::Code(&code(input)), now());
    let counter = |app_at| Some(Hint::Counter { app_at, expected: 500 });

    assert_eq!(hint(&code_at(&configured, 511)), counter(511));
    assert_eq!(hint(&code_at(&configured, 599)), counter(599));
    assert_eq!(hint(&code_at(&configured, 600)), None);
    assert_eq!(hint(&code_at(&configured, 0)), counter(0));

    let default_app = state_at(500);
    let setting = Some(Hint::Setting { algorithm: "SHA1".to_owned(), digits: 6, period: None });
    assert_eq!(hint(&code_at(&default_app, 500)), setting);
    assert_eq!(hint("00000000"), None);
}

#[test]
fn out_of_range_setting_is_rejected_with_its_field_name() {
    assert_eq!(Setting::validate(None, None, None, None), Ok(Setting::default()));

    let largest = Setting::validate(Some("SHA512"), Some(8), Some(MAX_INITIAL_COUNTER), Some(5));
    assert_eq!(largest.map(|setting| setting.initial_count), Ok(9_223_372_036_854_775_807));

    for (algorithm, digits, initial_count, threshold, field) in [
        (Some("MD5"), None, None, None, RequestField::Algorithm),
        (None, Some(7), None, None, RequestField::Digits),
        (None, None, Some(MAX_INITIAL_COUNTER + 1), None, RequestField::InitialCount),
        (None, None, Some(u64::MAX), None, RequestField::InitialCount),
        (None, None, None, Some(4), RequestField::ResyncThreshold),
        (None, None, None, Some(11), RequestField::ResyncThreshold),
    ] {
        let configured = Setting::validate(algorithm, digits, initial_count, threshold);
        assert_eq!(configured, Err(Refusal::BadSetting(field)));
    }
}
