//! Makes a fixture of the current version, with the history that `README.md` describes. A release that stores something
//! new should add it here, to the manifest and to the verification.

mod accounts;
mod admin;
mod applications;
mod directory;
mod factors;
mod mfa_api;
mod quorum;
mod vaults;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde::Deserialize as _;
use serde_json::{Value, json};
use testkit::browser::Browser;
use testkit::process::MASTER_KEY;

use super::fixture::{
    BACKUP_FILE, BACKUP_FOLDER, CREATED_AT, DATABASE_FILE, Fixture, MANIFEST_FILE, REDIS_FILE, STORE_ID_FILE,
    StoreKind, pack,
};
use super::installation::Installation;
use super::manifest::Application;
use super::redis::Redis;

/// The age of the oldest records, in seconds. An invitation of that age has expired.
const OLDEST_AGE: u64 = 10 * 24 * 60 * 60;

/// Makes a portal with every kind of record, and saves it in `folder`.
pub async fn generate(folder: &Path, store: StoreKind) -> Fixture {
    let mut history = History::begin(store).await;
    history.add_open_applications();
    history.add_expired_invitation();

    history.portal.process.stop();
    history.portal.advance(OLDEST_AGE);
    history.sync_directory();
    history.portal.process.start_again();

    history.add_account_for_each_factor().await;
    history.add_restricted_applications();
    // The portal's cache of applications never ages under a frozen clock.
    history.portal.process.stop();
    history.portal.process.start_again();

    history.add_profiles().await;
    history.add_sessions().await;
    history.add_invitations().await;
    history.use_applications().await;
    history.add_admin().await;
    history.add_api_keys().await;
    history.add_vaults().await;
    history.add_quorums().await;
    let accounts = history.add_accounts_to_revoke().await;

    history.portal.process.stop();
    history.portal.process.set("POSTERN_BACKUP_EVERY", "");
    history.portal.process.start_again();
    // Everything from here on is in the journal.
    history.portal.process.wait_for_any(&["backup made"]);

    history.revoke_accounts(accounts).await;
    history.use_recovery_code().await;
    history.revoke_application_and_app_password().await;
    history.revoke_admin_token().await;
    history.revoke_api_key_and_users().await;
    history.change_vaults().await;
    history.sign_up("late").await;
    let factor = history.enrol("late", "totp").await;
    history.list("late", factor).await;

    history.save(folder).await;
    Fixture::read(folder)
}

/// A portal, and the manifest of what has been done to it. An account's `name` is the part of its address before the `@`.
struct History {
    portal: Installation,
    /// The browser in which each account has signed up, by its name.
    browsers: BTreeMap<String, Browser>,
    /// The manifest, without the following parts.
    manifest: Value,
    accounts: Vec<Value>,
    organisation: Value,
    profiles: Vec<Value>,
}

impl History {
    async fn begin(store: StoreKind) -> Self {
        let mut portal = Installation::new(MASTER_KEY, CREATED_AT - OLDEST_AGE, Redis::empty(store)).await;
        portal.process.set("POSTERN_ACCOUNTS_DOMAINS", "example.org");
        portal.process.set("POSTERN_BACKUP_EVERY", "never");
        portal.process.start_again();

        Self {
            portal,
            browsers: BTreeMap::new(),
            manifest: json!({ "master_key": MASTER_KEY }),
            accounts: Vec::new(),
            organisation: json!({}),
            profiles: Vec::new(),
        }
    }

    async fn sign_up(&mut self, name: &str) {
        let mut browser = self.portal.browser();
        self.portal.pass_email_step(&mut browser, &address(name)).await;
        assert_eq!(browser.get("/account").await.status, 200, "{name} is not signed in");
        self.browsers.insert(name.to_owned(), browser);
    }

    fn browser(&mut self, name: &str) -> &mut Browser {
        self.browsers.get_mut(name).expect("an account that has signed up")
    }

    /// Signs an account in to the wiki, and lists it among those that can sign in with `factor`. Returns its entry.
    async fn list(&mut self, name: &str, factor: Value) -> &mut Value {
        let wiki = Application::deserialize(&self.manifest["application"]).expect("credentials");
        let browser = self.browsers.get_mut(name).expect("an account that has signed up");
        let (claims, token) = self.portal.authorize(browser, &wiki).await;

        let mut account = json!({ "address": address(name), "subject": claims["sub"], "refresh_token": token });
        account["factor"] = factor;
        self.accounts.push_mut(account)
    }

    fn write_file(&self, name: &str, contents: &str) {
        fs::write(self.portal.path(name), contents).expect("a writable directory");
    }

    async fn save(self, folder: &Path) {
        let Self { mut portal, mut manifest, accounts, mut organisation, profiles, .. } = self;
        manifest["jwks"] = portal.browser().get("/oidc/jwks").await.expect(200);
        organisation["audit_events"] = portal.run(&["audit", "export"]).lines().count().into();
        portal.process.stop();

        // A command leaves its emails in the queue.
        portal.run(&["accounts", "invite", &address("queued")]);
        organisation["queued_email"] = address("queued").into();
        save_files(&portal, folder);

        organisation["profiles"] = profiles.into();
        manifest["accounts"] = accounts.into();
        manifest["organisation"] = organisation;
        fs::write(folder.join(MANIFEST_FILE), format!("{manifest:#}\n")).expect("a writable directory");
    }
}

fn address(name: &str) -> String {
    format!("{name}@example.org")
}

fn save_files(portal: &Installation, folder: &Path) {
    let copy = |name: &str| pack(&fs::read(portal.path(name)).expect("a file"), folder, name);

    for file in fs::read_dir(portal.path(BACKUP_FOLDER)).expect("a directory") {
        let name = file.expect("an entry").file_name().into_string().expect("a name");
        if matches!(name.rsplit('.').next(), Some("backup" | "journal")) {
            copy(&format!("{BACKUP_FOLDER}/{name}"));
        }
    }
    portal.run(&["backup", BACKUP_FILE]);
    copy(BACKUP_FILE);

    if let Some(redis) = &portal.redis {
        // Redis would remove keys by the real clock.
        redis.cli(&["eval", "for _, key in ipairs(redis.call('keys', '*')) do redis.call('persist', key) end", "0"]);
        pack(&redis.nodes[0].dump(), folder, REDIS_FILE);
    } else {
        copy(DATABASE_FILE);
        copy(STORE_ID_FILE);
    }
}
