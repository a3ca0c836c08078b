//! Randomised test of rotations among three API keys, with store failures, concurrency and disabled API keys. Every
//! user must stay reachable, and no code may be accepted twice.

#![expect(clippy::disallowed_methods, reason = "reads a seed from the environment")]

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::join_all;
use postern_core::model::{Refusal, SubjectId};
use postern_mfa_api::{MfaApiRefusal, Result, Rotation, UseCaseError};
use postern_testing::SeededEntropy;

use crate::harness::{TestApp, network};
use crate::mfa_api::setup::{ADA, TestApiKey, TotpUser};

const STEP: Duration = Duration::from_secs(30);
const STEPS: usize = 24;
const USERS: usize = 3;
/// Upper bound on store calls before an injected failure; about two rotations.
const MAX_STORE_CALLS: u64 = 90;

struct Model {
    seed: u64,
    step: usize,
    rng: SeededEntropy,
    app: TestApp,
    api_keys: Vec<TestApiKey>,
    /// Index of the API key that currently owns the users.
    owner: usize,
    users: Vec<TotpUser>,
    accepted: BTreeSet<(String, String)>,
    /// Index of the disabled API key. Limited to one, since disabling both source and target would lose the users.
    disabled: Option<usize>,
}

fn is_complete(outcome: &Result<Rotation>) -> bool {
    matches!(outcome, Ok(Rotation { totp_incomplete: 0, keys_incomplete: 0, .. }))
}

impl Model {
    async fn begin(seed: u64) -> Self {
        let app = TestApp::with_seed(seed).await;
        let api_keys = vec![app.service(ADA).await, app.service(ADA).await, app.service(ADA).await];
        let mut users = Vec::new();
        for _ in 0..USERS {
            users.push(api_keys[0].totp_user().await);
        }
        let rng = SeededEntropy::new(seed + 1_000);
        let accepted = BTreeSet::new();
        Self { seed, step: 0, rng, app, api_keys, owner: 0, users, accepted, disabled: None }
    }

    fn below(&self, bound: usize) -> usize {
        usize::try_from(self.rng.below(bound as u64)).expect("a small number")
    }

    async fn state(&self, pair: usize) -> String {
        let list = self.app.portal.mfa_api.list().await.expect("a store");
        list.into_iter().find(|line| line.key == self.api_keys[pair].key).expect("an API key").state
    }

    /// Updates `owner` to reflect rotations that committed before being interrupted.
    async fn update_owner(&mut self) {
        while self.state(self.owner).await == "rotated" {
            let mut next = None;
            for pair in 0..self.api_keys.len() {
                let result = self.api_keys[self.owner].rotate_to(&self.api_keys[pair]).await;
                if is_complete(&result) {
                    next = Some(pair);
                }
            }
            self.owner = next.unwrap_or_else(|| panic!("{} leads nowhere: {}", self.owner, self.context()));
        }
    }

    fn context(&self) -> String {
        format!("seed {}, step {}", self.seed, self.step)
    }

    async fn rotate(&self, (from, to): (usize, usize)) -> Result<Rotation> {
        self.api_keys[from].rotate_to(&self.api_keys[to]).await
    }

    fn random_pair(&self) -> (usize, usize) {
        let from = self.below(self.api_keys.len());
        (from, (from + 1 + self.below(self.api_keys.len() - 1)) % self.api_keys.len())
    }

    /// Submits one code to all API keys concurrently and asserts that at most one accepts it.
    async fn verify_on_all_api_keys(&self, user: usize) -> Option<(String, String)> {
        let phone = &self.users[user];
        let now = self.app.now();
        let code = phone.code(now);
        let attempts = self.api_keys.iter().map(|pair| try_verify(pair, &phone.id, &code));
        let accepted_count = join_all(attempts).await.into_iter().flatten().count();
        assert!(accepted_count <= 1, "a code passed {accepted_count} times: {}", self.context());
        (accepted_count == 1).then(|| (phone.id.to_string(), code))
    }

    async fn act(&mut self) {
        let calls = (self.below(3) > 0).then(|| self.rng.below(MAX_STORE_CALLS));
        if let Some(calls) = calls {
            self.app.store.fail_after(calls);
        }
        let user = self.below(self.users.len());
        let one = self.random_pair();
        let other = self.random_pair();
        let accepted_code = match self.below(4) {
            0 => {
                let _ = self.rotate(one).await;
                None
            }
            1 => {
                let _ = tokio::join!(self.rotate(one), self.rotate(other));
                None
            }
            2 => tokio::join!(self.rotate(one), self.rotate(other), self.verify_on_all_api_keys(user)).2,
            _ => tokio::join!(self.rotate(one), self.verify_on_all_api_keys(user)).1,
        };
        self.app.store.set_down(false);
        self.record_accepted(accepted_code);
        self.update_owner().await;
        if self.disabled.is_none() && self.below(6) == 0 {
            let pair = self.below(self.api_keys.len());
            if pair != self.owner || self.state(pair).await == "rotating" {
                self.api_keys[pair].disable().await;
                self.disabled = Some(pair);
            }
        }
        self.app.advance(STEP);
        let accepted_code = self.verify_on_all_api_keys(user).await;
        self.record_accepted(accepted_code);
        self.app.advance(STEP);
    }

    fn record_accepted(&mut self, accepted_code: Option<(String, String)>) {
        if let Some(accepted_code) = accepted_code {
            assert!(self.accepted.insert(accepted_code), "a code was accepted twice: {}", self.context());
        }
    }

    /// Asserts that every user is accessible through some API key, retrying rotations or rotating to a new API key if
    /// necessary. Restores the store and clock afterwards.
    async fn assert_users_reachable(&self) {
        let before = self.app.store.snapshot();
        let now = self.app.now();
        if !self.finds_all_users(&self.api_keys).await {
            let mut api_keys = self.api_keys.clone();
            api_keys.push(self.app.service(ADA).await);
            for from in &api_keys {
                for to in &api_keys {
                    let _ = from.rotate_to(to).await;
                }
            }
            assert!(self.finds_all_users(&api_keys).await, "a user is unreachable: {}", self.context());
        }
        self.app.store.restore_snapshot(&before);
        self.app.clock.set(now);
    }

    async fn finds_all_users(&self, api_keys: &[TestApiKey]) -> bool {
        for phone in &self.users {
            let mut is_found = false;
            for pair in api_keys {
                let answer = try_verify(pair, &phone.id, &phone.code(self.app.now())).await;
                is_found |= match answer {
                    Err(UseCaseError::Refused(
                        MfaApiRefusal::InvalidCredentials | MfaApiRefusal::Shared(Refusal::NotEnrolled),
                    )) => false,
                    Ok(()) | Err(UseCaseError::Refused(_)) => true,
                    Err(UseCaseError::InternalError(error)) => panic!("{error}: {}", self.context()),
                };
                if is_found {
                    break;
                }
            }
            if !is_found {
                return false;
            }
        }
        true
    }
}

async fn try_verify(pair: &TestApiKey, id: &SubjectId, code: &str) -> Result<()> {
    let mfa_api = &pair.app.portal.mfa_api;
    // Uses a separate IP address, so that failed authentications do not throttle the rotations.
    let authenticated = mfa_api.authenticate(network(2), &pair.key, &pair.secret).await;
    let authenticated = match authenticated {
        Err(UseCaseError::Refused(MfaApiRefusal::TooManyRefusals { .. })) => {
            return Err(MfaApiRefusal::InvalidCredentials.into());
        }
        authenticated => authenticated?,
    };
    authenticated.totp().verify(id, &code.parse().expect("a code")).await
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn random_api_key_rotations_lose_no_user_and_accept_no_code_twice() {
        let (first, runs) = match std::env::var("POSTERN_ROTATION_SEED").ok().and_then(|seed| seed.parse().ok()) {
            Some(seed) => (seed, 1),
            None => (0, 60),
        };

        let mut disabled = 0;
        let mut moved = 0;
        for seed in first..first + runs {
            let mut model = Model::begin(seed).await;
            for step in 0..STEPS {
                model.step = step;
                Box::pin(model.act()).await;
                model.assert_users_reachable().await;
            }
            disabled += usize::from(model.disabled.is_some());
            moved += usize::from(model.owner != 0);
        }

        assert!(runs == 1 || (disabled > 10 && moved > 10), "low coverage: {disabled} disabled, {moved} moved");
    }
}
