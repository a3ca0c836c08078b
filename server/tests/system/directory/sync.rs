//! `postern directory sync` with OpenLDAP.

use serde_json::{Value, json};
use testkit::operator::Postern;
use testkit::slapd::{DATABASE_DN, Slapd, group, group_dn, person, person_dn};

use super::{MAIL, delete, replace};

const UIDS: [&str; 3] = ["ada", "bob", "cy"];

/// Returns a directory, and a portal that has confirmed its first run. No server runs, and so no schedule.
async fn synced_portal() -> (Slapd, Postern) {
    let people = UIDS.map(|uid| person(uid, &[])).concat();
    let slapd =
        Slapd::start(&(people + &group("staff", &UIDS.map(person_dn)) + &group("engineering", &[person_dn("ada")])));
    let mut postern = Postern::embedded().await;
    for (name, value) in slapd.variables() {
        postern.process.set(&name, &value);
    }
    for (name, value) in MAIL {
        postern.process.set(name, value);
    }
    assert_eq!(sync(&postern, &["--dry-run"])["report"]["hold"], "first-run");
    postern.accounts(&["show", "ada@example.org"]).expect_err("a preview creates no account");
    assert_eq!(sync(&postern, &["--confirm"])["run"]["counts"]["changes"]["create"], 3);
    (slapd, postern)
}

fn sync(postern: &Postern, flags: &[&str]) -> Value {
    let output = postern.process.command(&["directory", "sync", "--json"]).args(flags).output().expect("it starts");
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"))
}

fn account(postern: &Postern, uid: &str) -> Value {
    postern.json(&["show", &format!("{uid}@example.org")])
}

fn disabled(postern: &Postern) -> Vec<&'static str> {
    UIDS.into_iter().filter(|uid| account(postern, uid)["state"] == "disabled").collect()
}

fn hide(slapd: &Slapd, what: &str) {
    slapd.modify(&format!(
        "dn: {DATABASE_DN}\nchangetype: modify\nadd: olcAccess\nolcAccess: {{0}}to {what} by * none\n"
    ));
}

#[tokio::test]
async fn accounts_follow_joiners_movers_and_leavers() {
    let (slapd, postern) = synced_portal().await;
    assert_eq!(account(&postern, "ada")["groups"].as_array().map(Vec::len), Some(2));

    slapd.modify(&person("dee", &[]));
    slapd.modify(&replace(&group_dn("engineering"), "member", &person_dn("dee")));
    slapd.modify(&replace(&person_dn("bob"), "pwdAccountLockedTime", "000001010000Z"));
    slapd.modify(&delete(&person_dn("cy")));
    assert_eq!(sync(&postern, &[])["run"]["outcome"], "completed");

    let joiner = account(&postern, "dee");
    assert_eq!((&joiner["state"], &joiner["groups"]), (&json!("invited"), &json!(["engineering"])));
    assert_eq!(account(&postern, "ada")["groups"], json!(["staff"]));
    assert_eq!(disabled(&postern), ["bob", "cy"]);
}

#[tokio::test]
async fn unreadable_entries_disable_nobody() {
    let (slapd, postern) = synced_portal().await;
    hide(&slapd, r#"dn.children="ou=people,dc=example,dc=org""#);
    assert_eq!(sync(&postern, &[])["report"]["hold"], "empty");
    assert_eq!(disabled(&postern), [""; 0]);
}

#[tokio::test]
async fn misspelt_attribute_in_the_filter_disables_nobody() {
    let (_slapd, mut postern) = synced_portal().await;
    postern.process.set("POSTERN_LDAP_USER_FILTER", "(objectKlass=inetOrgPerson)");
    assert_eq!(sync(&postern, &[])["report"]["hold"], "empty");
    assert_eq!(disabled(&postern), [""; 0]);
}

#[tokio::test]
async fn unreadable_addresses_disable_nobody() {
    let (slapd, postern) = synced_portal().await;
    hide(&slapd, "attrs=mail");
    assert_eq!(sync(&postern, &[])["run"]["counts"]["problems"], 3);
    assert_eq!(disabled(&postern), [""; 0]);
}

#[tokio::test]
async fn cut_off_search_disables_nobody() {
    let (slapd, postern) = synced_portal().await;
    slapd.modify(&replace(DATABASE_DN, "olcLimits", "users size=2"));
    let result = sync(&postern, &[]);
    assert!(result["error"].as_str().is_some_and(|error| error.contains("size.prtotal")), "{result}");
    assert_eq!(disabled(&postern), [""; 0]);
}
