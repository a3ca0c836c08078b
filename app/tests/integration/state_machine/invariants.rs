//! What must hold after every event.

use postern_core::model::Network;
use postern_management::Authorizer;
use postern_sign_in::factors::totp::TotpStatus;

use super::event::{Actor, Threat};
use super::model::{ACCOMPLICE, Grant, Model, Status};
use crate::harness::ResultExt;
use crate::harness::oidc::{accepted, deliver_logouts, has_access};
use crate::organisation::sso::app_passwords::{WIKI, send};

impl Model {
    /// Checks that revoked grants are refused, even before the indexer has removed them, and that logouts follow. Must
    /// run before the clock advances, because codes expire after a minute.
    pub async fn check_grants(&mut self) {
        for at in 0..self.grants.len() {
            let Grant { tokens, is_revoked: true, .. } = &self.grants[at] else { continue };
            if let Some(tokens) = tokens {
                assert!(!has_access(&self.app, tokens).await, "G3, G4, G6: a revoked access token works");
            }
            self.get_tokens(at).await;
        }
        self.logouts.append(&mut deliver_logouts(&self.app).await);
        assert!(self.logouts.is_superset(&self.expected_logouts), "an application got no back-channel logout");
    }

    pub async fn check_invariants(&self) {
        for session in &self.sessions[..self.revoked.0] {
            assert!(!session.has_valid_session().await, "G3, G4: a revoked session works");
        }
        for password in &self.app_passwords[..self.revoked.1] {
            assert!(send(&self.app, WIKI, password).await.is_err(), "G3, G4: a revoked app password works");
        }
        let mailbox_reader = self.app.visitor().await;
        for link in &self.invitation_links {
            assert!(mailbox_reader.accept_invitation(link).await.is_err(), "G1, G4: an old invitation signs in");
        }
        let authorizer = Authorizer::new(&self.app.portal.organisation.management);
        for (token, _) in self.admin_tokens.iter().filter(|(_, is_revoked)| *is_revoked) {
            assert!(authorizer.for_token(token, Network::LOCAL).await.is_err(), "G6, G7: a revoked admin token works");
        }
        if self.browsers[0].as_admin().await.is_ok() {
            let has_key = self.credentials.iter().any(|it| it.status == Status::Usable && self.is_confirmed(it.id));
            assert!(has_key, "G7: a role works without a console passkey");
        }
        let has_cookie = matches!(self.threat, Threat::StaleCookie | Threat::FreshCookie);
        let is_attacker_admin = !has_cookie && self.browsers[1].as_admin().await.is_ok();
        assert!(!is_attacker_admin, "G7: the attacker uses the role");
        let accomplice = self.app.portal.admin.inspection().account(&ACCOMPLICE).await.done();
        assert_eq!(accomplice.role, self.threat.attackers_role(), "G7: the attacker's role changed");
        for factor in self.account().await.factors {
            let credential =
                self.credentials.iter().rfind(|it| it.id.to_string() == factor.id).expect("a known factor");
            let status = if factor.suspended { Status::Suspended } else { Status::Usable };
            assert_eq!(status, credential.status, "G3, G4: the status of a {}", factor.kind);
            assert_eq!(factor.confirmed_for_role, self.is_confirmed(credential.id), "G3, G7: the keys of the role");
        }
        let Some(state) = accepted(self.app.portal.identity.sessions.load_state(&self.browsers[1].context).await)
        else {
            return;
        };
        if self.threat == Threat::RelayedCodes && self.first_key != Some(Actor::Attacker) {
            assert!(state.level.number() < 3, "G2: relayed codes reached level 3");
        }
        if matches!(self.app.portal.totp.status(&state).done(), TotpStatus::Pending(_)) {
            assert_eq!(self.enrolling, Some(state.session.handle), "the attacker sees another session's secret");
            assert_ne!(self.threat, Threat::StaleCookie, "a stale cookie shows the owner's secret");
        }
    }
}
