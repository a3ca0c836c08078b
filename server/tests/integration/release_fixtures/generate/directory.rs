//! Adds accounts and groups from a directory.

use serde_json::json;
use testkit::slapd::{Slapd, group, person, person_dn};

use super::{History, address};

impl History {
    /// The portal must be stopped. Only these commands know of the directory, so no scheduled run changes the fixture.
    pub fn sync_directory(&mut self) {
        let members = [person_dn("synced")];
        let entries = [
            person("synced", &["displayName: Sam Synced"]),
            person("unseen", &[]),
            group("staff", &members),
            group("engineering", &members),
        ];
        let slapd = Slapd::start(&entries.concat());

        for args in [&["directory", "sync"][..], &["directory", "sync", "--confirm"]] {
            let output = self.portal.process.command(args).envs(slapd.variables()).output();
            let output = output.expect("the binary is built");
            assert!(output.status.success(), "{args:?}: {output:?}");
        }

        self.organisation["directory_run"] = json!({ "people": [address("synced"), address("unseen")] });
        self.profiles.push(json!({
            "address": address("synced"),
            "display_name": "Sam Synced",
            "user_name": "synced",
            "groups": ["engineering", "staff"],
        }));
    }
}
