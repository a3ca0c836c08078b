//! Events that sign browsers and native programs out, and that lose or replay their refresh tokens.

use proptest::sample::Index;

use super::event::{Actor, DeviceEvent};
use super::model::{Grant, Model, NOTES, TERMINAL};
use crate::harness::ResultExt;
use crate::harness::accounts::{HOUR, MINUTE};
use crate::harness::oidc::{accepted, handle_in, has_access};

/// How many grants of other devices are checked after a sign-out.
const BYSTANDERS: usize = 4;

fn rotates(grant: &Grant) -> bool {
    [NOTES, TERMINAL].contains(&grant.client)
}

impl Model {
    pub async fn apply_to_device(&mut self, event: DeviceEvent, index: Index) -> Option<()> {
        match event {
            DeviceEvent::OwnerSignsOutAfterTimeout => self.sign_out_after_timeout().await,
            DeviceEvent::AdminSignsOut => self.sign_out_device(None, index).await,
            DeviceEvent::RefreshResponseIsLost => self.lose_refresh_response(index).await,
            DeviceEvent::RefreshTokenIsReplayed => self.replay_refresh_token(index).await,
        }
    }

    /// Runs a sign-out. If it succeeds, expects the grants that match `is_ended` to have ended, and checks that other
    /// grants still work.
    async fn end_only(
        &mut self,
        is_ended: impl Fn(&Grant) -> bool,
        sign_out: impl AsyncFnOnce(&Self) -> Option<()>,
    ) -> Option<()> {
        let is_bystander = |it: &Grant| !it.is_revoked && it.tokens.is_some() && !is_ended(it);
        let newest = (0..self.grants.len()).rev().filter(|at| is_bystander(&self.grants[*at])).take(BYSTANDERS);
        let candidates: Vec<_> = newest.collect();
        let mut working = Vec::new();
        for at in candidates {
            working.extend(self.get_tokens(at).await.map(|()| at));
        }
        sign_out(self).await?;
        self.revoke_grants(is_ended);
        self.check_grants().await;
        for tokens in working.iter().filter_map(|at| self.grants[*at].tokens.as_ref()) {
            assert!(has_access(&self.app, tokens).await, "a sign-out ended the tokens of another device");
        }
        Some(())
    }

    pub async fn sign_out(&mut self, actor: Actor) -> Option<()> {
        let browser = self.browser_of(actor)?;
        let sign_out = async |model: &Self| {
            accepted(model.app.portal.identity.sessions.end(&model.browsers[actor as usize].context).await)
        };
        self.end_only(|it| it.belongs_to(browser), sign_out).await
    }

    async fn sign_out_after_timeout(&mut self) -> Option<()> {
        self.app.advance(if self.browsers[0].context.session.stays { HOUR * 24 * 30 } else { MINUTE * 62 });
        assert!(!self.browsers[0].has_valid_session().await, "an idle session works");
        let browser = self.browser_of(Actor::Owner)?;
        let sign_out = async |model: &Self| {
            model.pages.sign_out_without_session(&model.browsers[0]).await;
            Some(())
        };
        self.end_only(|it| it.belongs_to(browser), sign_out).await
    }

    /// Picks a grant that still works, and signs out its device. The sign-out comes from the session of `actor`, or
    /// from an admin if `actor` is `None`.
    pub async fn sign_out_device(&mut self, actor: Option<Actor>, index: Index) -> Option<()> {
        let own = actor.and_then(|actor| self.browser_of(actor));
        let at = self.choose_grant(index, |it| it.tokens.is_some() && own.is_none_or(|own| !it.belongs_to(own)))?;
        self.get_tokens(at).await?;
        let grant = &self.grants[at];
        let program = grant.is_program().then(|| grant.code.clone());
        let browser = grant.browser;
        let handle = if program.is_some() {
            handle_in(&grant.tokens.as_ref()?.id_token).parse().expect("a handle")
        } else {
            self.origins[&grant.session].handle
        };
        let sign_out = async |model: &Self| {
            let portal = &model.app.portal;
            if let Some(actor) = actor {
                return accepted(
                    portal.accounts.sign_out_device(&model.browsers[actor as usize].signed_in(), handle).await,
                );
            }
            portal.admin.accounts().sign_out_device(&model.address, handle).await.done();
            Some(())
        };
        self.end_only(|it| program.as_ref().map_or_else(|| it.belongs_to(browser), |code| *code == it.code), sign_out)
            .await?;
        for actor in [Actor::Owner, Actor::Attacker] {
            if program.is_none() && self.browser_of(actor) == Some(browser) {
                assert!(!self.browsers[actor as usize].has_valid_session().await, "G4: a signed-out browser works");
            }
        }
        Some(())
    }

    async fn lose_refresh_response(&mut self, index: Index) -> Option<()> {
        let at = self.choose_grant(index, |it| rotates(it) && it.tokens.is_some())?;
        let client = self.grants[at].client;
        let lost = client.refresh(&self.app, self.grants[at].tokens.as_ref()?).await?;
        self.app.advance(MINUTE / 2);
        self.get_tokens(at).await.expect("a lost response has ended a grant");
        assert!(!has_access(&self.app, &lost).await, "the access token of a replaced response works");
        if index.index(2) == 0 {
            assert!(client.refresh(&self.app, &lost).await.is_none(), "a voided refresh token works");
            self.grants[at].is_revoked = true;
        }
        Some(())
    }

    async fn replay_refresh_token(&mut self, index: Index) -> Option<()> {
        let at = self.choose_grant(index, |it| it.tokens.is_some())?;
        let grant = &mut self.grants[at];
        let successor = grant.client.refresh(&self.app, grant.tokens.as_ref()?).await?;
        let old = grant.tokens.replace(successor)?;
        self.get_tokens(at).await.expect("a new refresh token works");
        let grant = &mut self.grants[at];
        let is_refused = grant.client.refresh(&self.app, &old).await.is_none();
        assert_eq!(is_refused, rotates(grant), "exactly the refresh tokens of public clients are used up");
        grant.is_revoked = is_refused;
        Some(())
    }
}
