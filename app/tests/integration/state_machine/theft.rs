//! Events with a thief who has stolen a fresh session cookie. These events do not predict what the portal allows at
//! each step. Instead, the owner does what the pages tell her, and the test checks the outcome: the thief is locked
//! out, she can sign in again, and her colleagues are unharmed.

use postern_core::model::{FactorId, Role};
use postern_management::Management;
use proptest::sample::Index;

use super::event::Actor::{Attacker, Owner};
use super::event::{Action, Actor, TheftEvent};
use super::model::{ACCOMPLICE, Model, Status};
use crate::harness::accounts::{HOUR, link_token_in};
use crate::harness::oidc::accepted;
use crate::harness::{ResultExt, sign_in_admin};

/// The second administrator.
const COLLEAGUE: &str = "grace@example.org";

impl Model {
    pub async fn apply_to_theft(&mut self, event: TheftEvent, index: Index) -> Option<()> {
        match event {
            TheftEvent::StealsCookie => {
                self.take_step(Action::SignIn, index).await?;
                self.steal_fresh_cookie();
            }
            TheftEvent::AttacksColleagues => {
                self.grant_role(index).await?;
                self.steal_fresh_cookie();
                self.attack_colleagues().await?;
            }
            TheftEvent::InvitesHimself => {
                self.grant_role(index).await?;
                self.steal_fresh_cookie();
                self.invite_thief().await?;
            }
            TheftEvent::OwnerEvicts => self.evict_thief(index).await?,
        }
        Some(())
    }

    fn steal_fresh_cookie(&mut self) {
        self.stolen_at.get_or_insert(self.app.now());
        self.browsers[1] = self.browsers[0].with_copied_cookie();
        self.cookies[1] = self.cookies[0].clone();
        self.sessions.push(self.browsers[1].clone());
    }

    /// Lets the second administrator sign in, and verify her passkey for one change.
    async fn as_colleague(&mut self) -> Management {
        if let Some(key) = &mut self.colleagues_key {
            return self.app.visitor().await.sign_in_with_passkey(key).await.as_admin_with_assertion().await;
        }

        let (browser, key) = sign_in_admin(&self.app, COLLEAGUE, Role::Administrator).await;
        self.colleagues_key = Some(key);
        browser.as_admin_with_assertion().await
    }

    async fn attack_colleagues(&mut self) -> Option<()> {
        self.browsers[1].as_admin().await.ok()?;
        let colleague = self.as_colleague().await.inspection().account(&COLLEAGUE).await.done();
        let key = colleague.factors[0].id.as_str();

        for (victim, form, field) in [
            (COLLEAGUE, "details", ("address", "thief@elsewhere.test")),
            (COLLEAGUE, "recover", ("lost", key)),
            (COLLEAGUE, "change", ("action", "reset-factors")),
            (COLLEAGUE, "change", ("action", "revoke-role")),
            (COLLEAGUE, "change", ("action", "disable")),
            (COLLEAGUE, "change", ("action", "delete")),
            (ACCOMPLICE, "details", ("address", "thief@elsewhere.test")),
        ] {
            let accounts = self.app.portal.admin.inspection();
            let before = accounts.account(&victim).await.done();

            let fields = [("id", before.id.as_str()), field];
            let page = self.post(Attacker, &format!("/forms/admin/person/{form}"), &fields).await;

            let after = accounts.account(&before.id).await.ok();
            assert!(after == Some(before), "G7: a cookie changed the account of {victim} by {field:?}");
            assert!(page.redirects_to("/step-up"), "G7: {form} did not ask for the passkey");
        }
        Some(())
    }

    async fn invite_thief(&mut self) -> Option<()> {
        const THIEF: &str = "thief@elsewhere.test";
        self.browsers[1].as_admin().await.ok()?;

        let fields = [("address", THIEF), ("username", "cfo"), ("groups", "finance")];
        let page = self.post(Attacker, "/forms/admin/invitations/invite", &fields).await;

        let account = self.app.portal.admin.inspection().account(&THIEF).await;
        assert!(account.is_err(), "G7: a cookie invited the thief into a group");
        assert!(page.redirects_to("/step-up"), "G7: the invitation did not ask for the passkey");
        Some(())
    }

    async fn evict_thief(&mut self, index: Index) -> Option<()> {
        let stolen_at = self.stolen_at.take()?;
        self.app.deliver_and_wait_for_digest().await;

        let is_recent = self.app.now() < stolen_at + HOUR * 24 * 7;
        self.report_newest_email().await;
        assert!(!is_recent || !self.can_sign_in(Attacker).await, "G3: the thief is still in after a report");

        // The page tells her to ask for help if she cannot sign in, or finds a method that is not hers.
        let methods = self.account().await.factors;
        let has_foreign_method = methods.iter().any(|it| !self.is_owners(it.id.parse().expect("an id")));
        if has_foreign_method || !self.can_sign_in(Owner).await {
            self.recover_with_colleague(index).await;
        }

        assert!(!self.can_sign_in(Attacker).await, "G3: the thief is still in after a recovery");
        assert!(self.can_sign_in(Owner).await, "the owner cannot get back in");
        Some(())
    }

    fn is_owners(&self, id: FactorId) -> bool {
        self.credentials.iter().rfind(|it| it.id == id).is_some_and(|it| it.user == Owner)
    }

    /// Follows the newest link, and selects the first listed method that the owner does not recognise.
    async fn report_newest_email(&mut self) -> Option<()> {
        let emails = self.app.emails().await;
        let link = emails.iter().rev().filter(|email| email.to == self.mail_address()).find_map(link_token_in)?;
        let reports = &self.app.portal.reports;
        let context = self.app.visitor().await.context;

        let listed = accepted(reports.earlier_factors(&context, &link).await)?;
        let start = listed.iter().find(|it| !self.is_owners(it.factor.id)).map(|it| it.start);
        accepted(reports.report(&context, &link, start).await)?;

        self.next_step().await;
        self.revoke_access();
        self.invalidate_links(0);
        for method in self.account().await.factors.iter().filter(|it| it.suspended) {
            self.set_status(Status::Suspended, |it| it.id.to_string() == method.id);
        }
        self.check_invariants().await;
        Some(())
    }

    async fn recover_with_colleague(&mut self, index: Index) {
        self.app.advance(HOUR);
        let link = self.as_colleague().await.accounts().issue_recovery_link(&self.address).await.done();
        let (_, ticket) = link.url.expose().split_once("#ticket=").expect("a ticket");

        let browser = self.app.visitor().await;
        let signed_in = browser.redeem_and_disown(ticket, |id| !self.is_owners(id)).await.done();
        self.next_step().await;
        self.set_status(Status::Removed, |it| it.user == Attacker);
        self.finish_recovery(&browser, signed_in, index).await;
    }

    /// Tries every credential that the actor has ever had, an hour apart so that no rate limit hides the answer.
    async fn can_sign_in(&mut self, actor: Actor) -> bool {
        for at in (0..self.credentials.len()).rev() {
            if self.credentials[at].user != actor {
                continue;
            }

            self.next_step().await;
            self.app.advance(HOUR);
            if self.sign_in_with_passkey(actor, at).await.is_some()
                || self.sign_in_with(actor, &self.address.clone(), false, Some(at)).await.is_some()
            {
                return true;
            }
        }
        false
    }
}
