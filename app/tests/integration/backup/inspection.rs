//! What each purpose may do with a store in each state.

use postern_core::seal::Sealer;
use postern_maintenance::Purpose::{Command, Open, Serve, Upgrade};
use postern_maintenance::{Facts, Opener, STORE_VERSION};

use crate::harness::{TestApp, masters};

/// Returns the name of the state or of the error, for `Open`, `Serve`, `Command` and `Upgrade`.
fn outcomes(facts: &Facts, opener: Opener<'_>) -> String {
    let names = [Open, Serve, Command, Upgrade].map(|purpose| {
        let text =
            facts.decide(opener, purpose).map_or_else(|error| format!("{error:?}"), |state| format!("{state:?}"));
        text.chars().take_while(char::is_ascii_alphabetic).collect::<String>()
    });
    if names.iter().all(|name| *name == names[0]) { names[0].clone() } else { names.join(" ") }
}

#[tokio::test]
async fn every_state_has_one_outcome_for_each_purpose() {
    let app = TestApp::open().await;
    let calls = app.store.records();
    let good = Facts::read(&*app.store, app.now()).await.expect("a store");
    assert_eq!(app.store.records(), calls, "reading the facts writes nothing");

    let [key, other_key, rotated] = [&[1][..], &[2], &[2, 1]].map(|keys| Sealer::new(&masters(keys)).expect("a key"));
    let portal = Opener { sealer: Some(&key), is_deployment: true, has_organisation: true, ..Opener::default() };
    let local = Opener { is_deployment: false, ..portal };
    let demo = Opener { is_demo: true, ..local };
    let on_redis = Opener { is_shared: true, ..portal };
    let expecting = |id| Opener { expected_store: Some(id), ..portal };
    let with_keys = |sealer| Opener { sealer, ..on_redis };

    let edited = |facts: &Facts, edit: fn(&mut Facts)| {
        let mut facts = facts.clone();
        edit(&mut facts);
        facts
    };
    let stamped = |stamp: &str| {
        let mut facts = good.clone();
        facts.identity[0] = Some(stamp.replace('N', &STORE_VERSION.to_string()).into());
        facts
    };
    let empty = Facts::default();
    let old = stamped("12");
    let unfit: fn(&mut Facts) = |facts| facts.redis_fault = Some("it forgets".to_owned());
    let running: fn(&mut Facts) = |facts| facts.has_instances = true;

    let table = [
        ("current", good.clone(), portal, "Current"),
        ("the expected one", good.clone(), expecting(app.portal.maintenance.store_identity()), "Current"),
        ("another one", good.clone(), expecting("0123"), "OtherStore"),
        // The command's `Empty` is an error.
        ("new", empty.clone(), portal, "Empty"),
        ("new, no key", empty.clone(), with_keys(None), "Empty"),
        ("emptied", empty.clone(), expecting("0123"), "StoreEmptied"),
        ("half initialised", edited(&good, |it| (it.identity[2], it.has_data) = (None, false)), portal, "Empty"),
        ("lost its identity", edited(&good, |it| it.identity[2] = None), portal, "IdentityLost"),
        ("no key", good.clone(), with_keys(None), "NoMasterKey"),
        ("wrong key", good.clone(), with_keys(Some(&other_key)), "WrongMasterKey"),
        ("key removed", edited(&good, |it| it.master_key_ids.push("0123".to_owned())), portal, "MasterKeyMissing"),
        ("new key", good.clone(), with_keys(Some(&rotated)), "Current"),
        ("running", edited(&good, running), on_redis, "Current"),
        (
            "new key, running",
            edited(&good, running),
            with_keys(Some(&rotated)),
            "Current Current NewKeyNotLoaded Current",
        ),
        ("old", old.clone(), portal, "NeedsUpgrade Outdated NeedsUpgrade Outdated"),
        ("old Redis", old.clone(), on_redis, "NeedsUpgrade NeedsUpgrade NeedsUpgrade Outdated"),
        ("old, running", edited(&old, running), on_redis, "NeedsUpgrade NeedsUpgrade NeedsUpgrade InUse"),
        (
            "old, wrong key",
            old.clone(),
            with_keys(Some(&other_key)),
            "NeedsUpgrade WrongMasterKey NeedsUpgrade WrongMasterKey",
        ),
        ("half upgraded", stamped("migrated N"), portal, "NeedsUpgrade Outdated NeedsUpgrade Outdated"),
        ("newer", stamped("999"), portal, "UnsupportedVersion"),
        ("taken by a newer one", stamped("upgrading N"), portal, "UnsupportedVersion"),
        ("moved", stamped("moved N"), portal, "Moved"),
        ("half restored", stamped("restoring N"), portal, "RestoreUnfinished"),
        ("unfit Redis", edited(&good, unfit), on_redis, "Current UnfitRedis Current UnfitRedis"),
        ("unfit, new Redis", edited(&empty, unfit), on_redis, "Empty UnfitRedis Empty UnfitRedis"),
        ("unfit, old Redis", edited(&old, unfit), on_redis, "NeedsUpgrade UnfitRedis NeedsUpgrade UnfitRedis"),
        ("unfit Redis on localhost", edited(&good, unfit), local, "Current"),
        ("a demo's, for the demo", edited(&good, |it| it.is_of_demo = true), demo, "Current"),
        ("a demo's", edited(&good, |it| it.is_of_demo = true), portal, "UsedByDemo UsedByDemo UsedByDemo Current"),
        ("a portal's", edited(&good, |it| it.is_of_portal = true), demo, "Current UsedByPortal Current Current"),
        (
            "the full build's",
            edited(&old, |it| it.is_of_organisation = true),
            Opener { has_organisation: false, ..portal },
            "UsedByOrganisation",
        ),
    ];

    for (state, facts, opener, expected) in table {
        assert_eq!(outcomes(&facts, opener), expected, "{state}");
    }
    assert!(empty.decide(portal, Command).is_err());
}
