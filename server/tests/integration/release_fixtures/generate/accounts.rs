//! Adds profiles, sessions and invitations, and the accounts that lose something after the backup.

use postern_testing::Authenticator;
use serde_json::{Value, json};
use testkit::account::{factor_id, forms, open_report};
use testkit::{Phone, wait};

use super::factors::{describe_key, enrol_totp, register_key, verify_key};
use super::{History, address};
use crate::release_fixtures::fixture::{CREATED_AT, ORIGIN};

/// What is needed to revoke the credentials of those accounts.
pub struct AccountsToRevoke {
    locked_uri: String,
    removed: TwoFactors,
    reported: TwoFactors,
}

struct TwoFactors {
    totp: Value,
    passkey: Authenticator,
}

impl History {
    pub fn add_expired_invitation(&mut self) {
        self.portal.run(&["accounts", "invite", &address("expired"), "--group", "sales"]);
        self.organisation["invitations"]["expired"] = address("expired").into();
        self.profiles.push(json!({ "address": address("expired"), "groups": ["sales"] }));
    }

    pub async fn add_invitations(&mut self) {
        let [invited, revoked, synced] = ["invited", "revoked", "synced"].map(address);
        let people =
            format!("address,name,username,groups,language\n{invited},Ida Invited,ida,sales,en\n{revoked},,,,de\n");
        self.write_file("people.csv", &people);
        self.portal.run(&["accounts", "invite", "--file", "people.csv"]);
        self.profiles.push(
            json!({ "address": invited, "display_name": "Ida Invited", "user_name": "ida", "groups": ["sales"] }),
        );
        self.organisation["invitations"]["pending"] = invited.into();

        // The directory has made this account, but has not invited it.
        self.portal.run(&["invitations", "resend", &synced]);
        self.sign_up("synced").await;
        self.list("synced", json!({ "kind": "email-code" })).await;
    }

    /// Adds a name, groups, an end date and a changed address.
    pub async fn add_profiles(&mut self) {
        let grace = address("totp");
        self.portal.run(&["accounts", "set-name", &grace, "Grace Hopper"]);
        self.portal.run(&["accounts", "group", "add", &grace, "finance"]);
        self.portal.run(&["accounts", "group", "add", &grace, "sales"]);
        self.portal.run(&["accounts", "set-end-date", &grace, "2030-03-31"]);
        self.profiles.push(json!({
            "address": grace,
            "display_name": "Grace Hopper",
            "groups": ["finance", "sales"],
            "ends_at": "2030-04-01T00:00:00Z",
        }));

        let married = address("married");
        self.sign_up("maiden").await;
        let factor = self.enrol("maiden", "totp").await;
        let mut browser = self.browser("maiden").clone();
        let mut inbox = self.portal.mail.inbox(&married);
        let sent = browser.post_form(forms::ADDRESS_SEND, &[("address", &married)]).await;
        let page = browser.follow(sent).await;
        browser.submit(&page, forms::ADDRESS_CHECK, &[("code", &inbox.next_code().await)]).await;

        self.browsers.insert("married".to_owned(), browser);
        self.list("married", factor).await;
        self.profiles
            .push(json!({ "address": married, "former_addresses": [address("maiden")], "user_name": "maiden" }));
    }

    /// Adds an ordinary session, one that stays signed in, and an unused link that would end the sessions of an account.
    pub async fn add_sessions(&mut self) {
        self.sign_up("signed-in").await;
        self.organisation["session"] = json!({ "cookies": self.browser("signed-in").cookies });

        self.sign_up("staying").await;
        let phone = Phone::scan(&enrol_totp(self.browser("staying")).await);
        let (mut browser, mut inbox) = (self.portal.browser(), self.portal.mail.inbox(&address("staying")));
        let page = browser.open("/sign-in").await;
        let page = browser.submit(&page, forms::SEND, &[("address", &address("staying")), ("stay", "yes")]).await;
        browser.submit(&page, forms::CHECK, &[("code", &inbox.next_code().await)]).await;
        browser.post_form(forms::TOTP, &[("code", &phone.code_at(CREATED_AT + 30))]).await;
        self.organisation["staying_session"] = json!({ "cookies": browser.cookies });

        self.organisation["report_link"] = self.report_link("hotp", "Your account was created").await.into();
    }

    pub async fn add_accounts_to_revoke(&mut self) -> AccountsToRevoke {
        for name in ["disabled", "deleted"] {
            self.sign_up(name).await;
            self.enrol(name, "totp").await;
        }
        self.portal.run(&["accounts", "group", "add", &address("disabled"), "sales"]);
        self.profiles.push(json!({ "address": address("disabled"), "groups": ["sales"] }));

        self.sign_up("locked").await;
        AccountsToRevoke {
            locked_uri: enrol_totp(self.browser("locked")).await,
            removed: self.add_with_two_factors("removed-passkey", 4).await,
            reported: self.add_with_two_factors("reported", 5).await,
        }
    }

    async fn add_with_two_factors(&mut self, name: &str, seed: u8) -> TwoFactors {
        self.sign_up(name).await;
        let totp = self.enrol(name, "totp").await;
        TwoFactors { totp, passkey: register_key(self.browser(name), Authenticator::new(seed)).await }
    }

    pub async fn revoke_accounts(&mut self, AccountsToRevoke { locked_uri, removed, reported }: AccountsToRevoke) {
        let [disabled, deleted, revoked] = ["disabled", "deleted", "revoked"].map(address);
        self.portal.run(&["accounts", "disable", &disabled]);
        self.organisation["disabled_account"] = disabled.into();
        self.portal.run(&["accounts", "delete", &deleted, "--yes"]);
        self.organisation["deleted_account"] = json!({ "address": deleted, "user_name": "deleted" });
        self.portal.run(&["invitations", "revoke", &revoked]);
        self.organisation["invitations"]["revoked"] = revoked.into();

        self.throttle("locked", &locked_uri).await;
        self.remove_passkey("removed-passkey", removed).await;
        self.report_passkey("reported", reported).await;
    }

    async fn throttle(&mut self, name: &str, uri: &str) {
        let mut browser = self.portal.browser();
        self.portal.pass_email_step(&mut browser, &address(name)).await;
        for period in 0..7 {
            browser.post_form(forms::TOTP, &[("code", &Phone::scan(uri).code_at(period * 30))]).await;
        }
        self.organisation["throttled_account"] = json!({ "address": address(name), "uri": uri });
    }

    async fn remove_passkey(&mut self, name: &str, TwoFactors { totp, mut passkey }: TwoFactors) {
        let browser = self.browser(name);
        verify_key(browser, &mut passkey).await;
        let id = factor_id(browser, "security-key").await;
        browser.api_delete(&format!("/security-keys/{id}")).await.expect(204);

        self.organisation["removed_passkey"] = describe_key(&passkey);
        self.list(name, totp).await;
    }

    /// The report suspends the passkey, and revokes the account's refresh token.
    async fn report_passkey(&mut self, name: &str, TwoFactors { totp, passkey }: TwoFactors) {
        let account = self.list(name, totp).await;
        account["revoked_refresh_token"] = account["refresh_token"].take();

        let link = self.report_link(name, "A sign-in method was added").await;
        let mut browser = self.portal.browser();
        let page = open_report(&mut browser, &link).await;
        browser.submit(&page, "/forms/not-me", &[]).await;
        self.organisation["suspended_passkey"] = describe_key(&passkey);
    }

    /// Waits for an email with this subject, and returns the path of its "This wasn't me" link.
    async fn report_link(&self, name: &str, subject: &str) -> String {
        let find = || {
            let mut emails = self.portal.mail.received().into_iter();
            emails.find(|email| email.to == [address(name)] && email.subject.contains(subject))
        };
        wait::until(subject, async || find().is_some()).await;

        let email = find().expect("an email");
        let mut paths = email.text.lines().filter_map(|line| line.strip_prefix(ORIGIN));
        paths.find(|path| path.starts_with("/not-me")).expect("a link").to_owned()
    }
}
