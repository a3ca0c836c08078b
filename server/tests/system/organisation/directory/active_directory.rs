//! What is read from Samba as a domain controller. These tests need root.

use postern_core::model::Timestamp;
use postern_directory::ReadErrorKind;
use testkit::samba::Samba;

use super::{NO_GROUPS, assert_fails, find, groups, read, read_plaintext, rename, replace};

/// A normal account that needs no password.
const ENABLED: &str = "userAccountControl: 544";
const DISABLED: &str = "userAccountControl: 546";

fn dn(name: &str) -> String {
    format!("CN={name},CN=Users,DC=example,DC=org")
}

fn user(name: &str, lines: &[&str]) -> String {
    let dn = dn(name);
    let lines = lines.join("\n");
    format!("dn: {dn}\nobjectClass: user\nsAMAccountName: {name}\nmail: {name}@example.org\n{lines}\n\n")
}

fn group(name: &str, members: &[&str]) -> String {
    let members: Vec<_> = members.iter().map(|member| format!("member: {}", dn(member))).collect();
    format!("dn: {}\nobjectClass: group\n{}\n\n", dn(name), members.join("\n"))
}

#[tokio::test]
async fn people_are_read_with_their_state_and_nested_groups() {
    let samba = Samba::start();
    let research = r"R\, D (new)";
    let ldif = [
        user("ada", &[ENABLED, "displayName: Ada King", "userPrincipalName: king@example.org"]),
        user("bob", &[DISABLED]),
        user("cy", &[ENABLED, "accountExpires: 134444736000000000"]),
        format!("dn: {}\nobjectClass: computer\nsAMAccountName: laptop$\n\n", dn("laptop")),
        group(research, &["ada"]),
        group("Engineering", &[research]),
        group("Staff", &["Engineering", "bob"]),
    ];
    samba.modify(&ldif.concat());

    let entries = read(samba.variables(), &[]).await.expect("entries, in spite of the referral");
    let [ada, bob, cy] = ["ada", "bob", "cy"].map(|name| find(&entries, name));
    assert_eq!((ada.display_name.as_deref(), &*ada.addresses[0]), (Some("Ada King"), "ada@example.org"));
    assert_eq!([ada, bob].map(|entry| entry.principal_name.as_deref()), [Some("king@example.org"), None]);
    assert_eq!([ada, bob, cy].map(|entry| entry.is_disabled), [false, true, false]);
    assert_eq!([ada, cy].map(|entry| entry.expires_at), [None, Some(Timestamp::from_secs(1_800_000_000))]);
    assert_eq!([ada, bob, cy].map(groups), [vec!["engineering", "staff"], vec!["staff"], vec![]]);
    assert!(entries.iter().all(|entry| entry.id.is_some() && entry.dn != dn("laptop")));

    samba.modify(&rename(&dn("ada"), "CN=Ada King"));
    let mapping = format!("{{ research = '{}', guests = '{}' }}", dn(research), dn("Domain Guests"));
    let later = read(samba.variables(), &[("POSTERN_LDAP_GROUPS", &mapping)]).await.expect("entries");
    assert_eq!((&find(&later, "ada").id, groups(find(&later, "ada"))), (&ada.id, vec!["research"]));
    assert_eq!(groups(find(&later, "Guest")), ["guests"], "a primary group");

    let attributes =
        [("POSTERN_LDAP_ADDRESS_ATTRIBUTE", "userPrincipalName"), ("POSTERN_LDAP_ID_ATTRIBUTE", "objectSid")];
    let other = read(samba.variables(), &attributes).await.expect("entries");
    assert_eq!(find(&other, "ada").addresses, ["king@example.org"]);
    assert!(find(&other, "ada").id.as_ref().is_some_and(|id| id.starts_with("objectsid:%01%05")));
}

#[tokio::test]
async fn primary_group_counts_at_every_depth_and_outside_the_base() {
    let samba = Samba::start();
    let base = "OU=People,DC=example,DC=org";
    let person = |name| user(name, &[ENABLED]).replace("CN=Users", "OU=People");
    let ben = format!("CN=ben,{base}");
    let ldif = [
        format!("dn: {base}\nobjectClass: organizationalUnit\n\n"),
        person("ada"),
        person("ben"),
        // Ben's primary group becomes Domain Admins, and he leaves Domain Users.
        replace(&dn("Domain Admins"), "member", &ben),
        replace(&ben, "primaryGroupID", "512"),
        format!("dn: {}\nchangetype: modify\ndelete: member\nmember: {ben}\n\n", dn("Domain Users")),
        group("Operations", &["Domain Admins"]),
        group("Engineering", &["Operations"]),
        group("Staff", &["Domain Users", "Engineering"]),
        // A cycle.
        format!("dn: {}\nchangetype: modify\nadd: member\nmember: {}\n\n", dn("Operations"), dn("Engineering")),
    ];
    samba.modify(&ldif.concat());
    let groups_with = async |setting: (&str, &str)| {
        let entries = read(samba.variables(), &[setting]).await.expect("entries");
        ["ada", "ben"].map(|name| groups(find(&entries, name)).join(" "))
    };

    assert_eq!(groups_with(("POSTERN_LDAP_BASE_DN", base)).await, ["staff", "engineering staff"]);

    let mapping = format!("{{ users = '{}' }}", dn("Domain Users"));
    assert_eq!(groups_with(("POSTERN_LDAP_GROUPS", &mapping)).await, ["users", ""]);
}

#[tokio::test]
async fn mistakes_fail_the_read_or_find_nobody() {
    let mut samba = Samba::start();
    samba.modify(&(user("ada", &[ENABLED]) + &group("Staff", &["ada"])));
    assert_fails(read(samba.variables(), &[]).await, ReadErrorKind::GroupNotFound, &dn("Engineering"));

    let result = read_plaintext(samba.variables(), &samba.plain_url(), "cn=postern,cn=Users,dc=example,dc=org").await;
    assert_fails(result, ReadErrorKind::TlsRequired, "ldaps://");

    let filter = format!("(memberOf={})", dn("Staff"));
    let only_staff = [NO_GROUPS, ("POSTERN_LDAP_USER_FILTER", &filter)];
    assert_eq!(read(samba.variables(), &only_staff).await.expect("entries").len(), 1);
    samba.modify(&rename(&dn("Staff"), "CN=Employees"));
    assert_eq!(read(samba.variables(), &only_staff).await, Ok(Vec::new()));

    let generated_ca = samba.use_generated_certificate().display().to_string();
    let result = read(samba.variables(), &[("POSTERN_LDAP_CA_FILE", &generated_ca)]).await;
    assert_fails(result, ReadErrorKind::Tls, "no subject alternative name");
}
