//! The groups and applications of version 0.1.0, in which a group was only a name and an empty `who` admitted everyone.

use serde_json::{Value, json};

use super::{BACKUP_FILE, Portal, StoreKind, releases};

/// Runs a command that lists something, and returns the members that `pointers` select of each entry.
fn columns(portal: &Portal, args: &[&str], pointers: &[&str]) -> Value {
    let row = |entry: &Value| pointers.iter().map(|it| entry.pointer(it).expect(it).clone()).collect::<Value>();
    portal.run_json(args).as_array().expect("a list").iter().map(row).collect()
}

fn assert_groups_and_applications(portal: &Portal) {
    assert_eq!(columns(portal, &["groups", "list"], &["/name", "/members"]), json!([["finance", 1], ["staff", 3]]));
    let staff = columns(portal, &["accounts", "list", "--group", "staff"], &["/address"]);
    assert_eq!(staff, json!([["expired@example.org"], ["invited@example.org"], ["totp@example.org"]]));
    let applications = columns(portal, &["apps", "list"], &["/name", "/level", "/settings/who"]);
    assert_eq!(applications, json!([["Intranet", 1, ["@example.org"]], ["Wiki", 1, ["everyone"]]]));
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_and_restore_keep_the_members_of_groups_and_whom_applications_admit() {
    for name in ["0.1.0-embedded", "0.1.0-redis"] {
        let folder = releases().join(name);
        let upgraded = Portal::with_store_of(&folder).await;
        upgraded.run(&["upgrade"]);
        assert_groups_and_applications(&upgraded);

        let restored = Portal::empty(&folder, StoreKind::Embedded).await;
        restored.unpack(&folder, BACKUP_FILE);
        restored.run(&["restore", BACKUP_FILE]);
        assert_groups_and_applications(&restored);
    }
}
