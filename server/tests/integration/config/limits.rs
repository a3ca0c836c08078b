//! Settings for limits, quotas and durations.

use postern_core::rules::SessionTimeouts;

use super::{load, load_error, load_file, variables};

#[test]
fn vault_max_bytes_accepts_only_integers_in_range() {
    let load_limit = |text| load(&[("POSTERN_VAULT_MAX_BYTES", text)]).map(|config| config.vault_max_bytes);

    assert_eq!(load(&[]).expect("a valid configuration").vault_max_bytes, 512 << 20);
    for (text, bytes) in [("0", 0), (" 1048576 ", 1 << 20), ("1099511627776", 1 << 40)] {
        assert_eq!(load_limit(text).expect(text), bytes);
    }

    for text in ["-1", "1 GiB", "1e9", "1.5", "1099511627777"] {
        let message = load_error(&[("POSTERN_VAULT_MAX_BYTES", text)]);
        assert!(message.starts_with("vault.max_bytes (environment POSTERN_VAULT_MAX_BYTES)"), "{message}");
        assert!(message.contains("expected an integer from 0 to"), "{message}");
    }
}

#[test]
fn durations_accept_units_and_bare_numbers_within_their_range() {
    for (drain, activity) in [("90", "14"), ("'1m 30s'", "'2weeks'"), ("'90s'", "'336h'")] {
        let config = load_file(&format!("drain = {drain}\naccounts.activity_retention = {activity}"), variables(&[]))
            .expect(drain);
        assert_eq!((config.drain.as_secs(), config.settings.activity_retention.as_secs()), (90, 14 * 86_400));
    }

    for text in ["601", "11m", "-1", "99999999999", "soon"] {
        assert!(load_error(&[("POSTERN_DRAIN", text)]).contains("expected a duration from 0s to 600s"), "{text}");
    }
    // Six minutes, where six months were probably meant.
    assert!(load_error(&[("POSTERN_ACCOUNTS_DELETE_UNUSED_AFTER", "6m")]).contains("expected a whole number of days"));
}

#[test]
fn quorum_max_shares_accepts_2_to_255() {
    let load_limit = |text| load(&[("POSTERN_QUORUM_MAX_SHARES", text)]).map(|config| config.quorum_max_shares);
    assert_eq!(load(&[]).expect("a valid configuration").quorum_max_shares, 32);
    assert_eq!((load_limit("2").expect("2"), load_limit("255").expect("255")), (2, 255));
    for text in ["1", "256", "-3", "many"] {
        assert!(load_error(&[("POSTERN_QUORUM_MAX_SHARES", text)]).contains("from 2 to 255"), "{text}");
    }
}

#[test]
fn unused_vaults_expire_only_if_configured() {
    let load_ttl =
        |text| load(&[("POSTERN_VAULT_DELETE_UNUSED_AFTER", text)]).map(|config| config.vault_delete_unused_after);
    assert_eq!(load(&[]).expect("a valid configuration").vault_delete_unused_after, None);
    assert_eq!(load_ttl("400").expect("400"), Some(std::time::Duration::from_hours(400 * 24)));
    assert!(load_error(&[("POSTERN_VAULT_DELETE_UNUSED_AFTER", "soon")]).contains("from 1d to 3650d, or never"));
}

#[test]
fn never_and_zero_switch_a_duration_off() {
    for value in ["'never'", "0"] {
        let names = ["session.trust_browser_for", "accounts.delete_unused_after", "vault.delete_unused_after"];
        let text = names.map(|name| format!("{name} = {value}")).join("\n");
        let config = load_file(&text, variables(&[])).expect(value);

        assert_eq!(config.settings.session_timeouts.stay, None);
        assert_eq!(config.settings.delete_unused_after, None);
        assert_eq!(config.vault_delete_unused_after, None);
    }
}

#[test]
fn session_timeouts_need_a_unit_and_idle_timeout_cannot_exceed_lifetime() {
    const IDLE: &str = "POSTERN_SESSION_IDLE_TIMEOUT";
    const LIFETIME: &str = "POSTERN_SESSION_MAX_LIFETIME";

    assert_eq!(load(&[]).expect("a valid configuration").settings.session_timeouts, SessionTimeouts::default());

    let timeouts = load(&[(IDLE, "5m"), (LIFETIME, "30d")]).expect("a valid configuration").settings.session_timeouts;
    assert_eq!((timeouts.idle.as_secs(), timeouts.max_lifetime.as_secs()), (300, 30 * 86_400));

    for name in [IDLE, LIFETIME] {
        for text in ["12", "0", "299s", "31d", "never"] {
            let message = load_error(&[(name, text)]);
            assert!(
                message.contains(name) && message.contains("with a unit, such as 10m or 8h, from 5m to 30d"),
                "{message}"
            );
        }
    }

    assert!(load_error(&[(IDLE, "13h")]).contains("13h exceeds session.max_lifetime, which is 12h"));
    assert!(load_error(&[(LIFETIME, "30m")]).contains("1h exceeds session.max_lifetime, which is 30m"));
}

#[test]
fn shortened_session_timeouts_turn_staying_signed_in_off_unless_it_is_asked_for() {
    for (text, days) in [
        ("", Some(30)),
        ("session.idle_timeout = '8h'", Some(30)),
        ("session.idle_timeout = '15m'", None),
        ("session.max_lifetime = '8h'", None),
        ("session.max_lifetime = '8h'\nsession.trust_browser_for = '7d'", Some(7)),
    ] {
        let stay = load_file(text, variables(&[])).expect(text).settings.session_timeouts.stay;
        assert_eq!(stay.map(|stay| stay.as_secs() / 86_400), days, "{text}");
    }
}

#[test]
fn number_needs_no_quotes_even_if_its_default_is_no_number() {
    let text = "redis.url = 'redis://127.0.0.1'\nredis.wait_replicas = 1\naudit.max_bytes = 268435456";
    let key = ("POSTERN_MASTER_KEY", testkit::process::MASTER_KEY);
    let config = load_file(text, variables(&[key])).expect("a valid configuration");

    assert_eq!(config.settings.audit_max_bytes, Some(268_435_456));
}
