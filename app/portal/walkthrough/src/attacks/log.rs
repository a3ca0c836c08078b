//! Stores a visitor's last accepted codes and assertions, and the results of simulated attacks, until the session ends.
//! Nothing is stored for signed-in users.

use std::collections::HashMap;

use postern_core::engine::{InternalError, KIB, Result, Transaction, none_if_refused};
use postern_core::factor::passkey;
use postern_core::metrics;
use postern_core::model::{FactorId, FactorKind, FactorRecord, Secret, Timestamp};
use postern_identity::sessions::tables;
use postern_web::ui::prelude::Visitor;
use serde::{Deserialize, Serialize};

use super::outcome::{Attack, AttackOutcome};
use crate::progress::last_used_factor;

/// The size limit for a stored code or WebAuthn assertion. Allows for the longest credential ID and an RSA signature.
const MAX_ANSWER_BYTES: usize = 6 * KIB;

/// The demo key has a place of its own in the log, so that its results outlast a try with a real passkey.
const DEMO_KEY: FactorKind = FactorKind::new("demo-key");

fn slot(factor: &FactorRecord) -> FactorKind {
    if passkey::is_demo_key(factor) { DEMO_KEY } else { factor.kind.clone() }
}

/// The state of a visitor's simulated attacks. For each method, holds the results and the code or assertion to replay.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct AttackLog(HashMap<FactorKind, FactorLog>);

/// What is stored about the method of one kind that the visitor has used last.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct FactorLog {
    factor: Option<FactorId>,
    pub latest: Option<Answer>,
    /// What the replay attack has sent. Later verifications replace `latest`, but not this evidence.
    pub replayed: Option<Answer>,
    pub outcomes: HashMap<Attack, AttackOutcome>,
}

/// A code or passkey assertion that the server has accepted from the visitor.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Answer {
    pub text: Secret<String>,
    pub accepted_at: Timestamp,
}

impl AttackLog {
    /// Loads the attack log of the current session.
    pub async fn load(visitor: &Visitor) -> Result<Self, InternalError> {
        let key = tables::attack_log::<Self>(visitor.context.session.handle);
        let stored = visitor.site.records().load(&key, visitor.site.now()).await?;
        Ok(stored.map_or_default(|(log, _)| log))
    }

    /// Returns what is stored about `factor`. It inherits nothing from another method of its kind.
    pub fn of(&self, factor: &FactorRecord) -> FactorLog {
        self.0.get(&slot(factor)).filter(|log| log.factor == Some(factor.id)).cloned().unwrap_or_default()
    }

    /// Returns when the visitor last verified a method of this kind, even if the method is gone by now.
    pub fn verified_at(&self, kind: &FactorKind) -> Option<Timestamp> {
        let logs = self.0.iter().filter(|(slot, _)| *slot == kind || (**slot == DEMO_KEY && *kind == passkey::KIND));
        logs.filter_map(|(_, log)| Some(log.latest.as_ref()?.accepted_at)).max()
    }

    pub fn has_outcomes(&self) -> bool {
        self.0.values().any(|log| !log.outcomes.is_empty())
    }
}

/// Stores the code or passkey assertion that a visitor has just verified, so that the simulated attack can replay it. A
/// store error is only logged, because the verification has already succeeded.
pub async fn remember_answer(visitor: &Visitor, kind: &FactorKind, answer: &str) {
    if visitor.context.is_signed_in() {
        return;
    }

    let state = metrics::best_effort("attack log", none_if_refused(visitor.state().await));
    let Some(Some(state)) = state else { return };
    let Some((factor, accepted_at)) = last_used_factor(&state, kind) else { return };

    let answer = (answer.len() <= MAX_ANSWER_BYTES).then(|| Answer { text: answer.to_owned().into(), accepted_at });
    metrics::best_effort("attack log", update(visitor, factor, |log| log.latest.clone_from(&answer)).await);
}

/// Applies `change` to the attack log of one sign-in method. The write is not flushed to disk, so a crash may lose it.
pub async fn update(
    visitor: &Visitor,
    factor: &FactorRecord,
    change: impl Fn(&mut FactorLog) + Sync,
) -> Result<(), InternalError> {
    let session = &visitor.context.session;
    let key = tables::attack_log::<AttackLog>(session.handle);

    Transaction::new(visitor.site.records(), visitor.site.now())
        .run(async |tx| {
            let mut log = tx.get(&key).await?.unwrap_or_default();
            let mut entry = FactorLog { factor: Some(factor.id), ..log.of(factor) };
            change(&mut entry);
            log.0.insert(slot(factor), entry);
            tx.put(&key, &log, Some(session.expires_at))?;
            tx.defer();
            Ok(())
        })
        .await
}
