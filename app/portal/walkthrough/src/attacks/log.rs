//! Stores a visitor's last accepted codes and assertions, and the results of simulated attacks, until the session ends.
//! Nothing is stored for signed-in users.

use std::collections::HashMap;

use postern_core::engine::{InternalError, KIB, Result, Transaction};
use postern_core::metrics;
use postern_core::model::{FactorKind, Secret};
use postern_identity::sessions::tables;
use postern_web::ui::prelude::Visitor;
use serde::{Deserialize, Serialize};

use super::outcome::{Attack, AttackOutcome};

/// The size limit for a stored code or WebAuthn assertion. Allows for the longest credential ID and an RSA signature.
const MAX_ANSWER_BYTES: usize = 6 * KIB;

/// The state of a visitor's simulated attacks. For each method, holds the results and the code or assertion to replay.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct AttackLog(HashMap<FactorKind, FactorLog>);

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct FactorLog {
    last_answer: Option<Secret<String>>,
    outcomes: HashMap<Attack, AttackOutcome>,
}

impl AttackLog {
    /// Loads the attack log of the current session.
    pub async fn load(visitor: &Visitor) -> Result<Self, InternalError> {
        let key = tables::attack_log::<Self>(visitor.context.session.handle);
        let stored = visitor.site.records().load(&key, visitor.site.now()).await?;
        Ok(stored.map(|(log, _)| log).unwrap_or_default())
    }

    pub fn outcomes(&self, kind: &FactorKind) -> HashMap<Attack, AttackOutcome> {
        self.0.get(kind).map(|log| log.outcomes.clone()).unwrap_or_default()
    }

    pub fn has_outcomes(&self) -> bool {
        self.0.values().any(|log| !log.outcomes.is_empty())
    }

    /// Returns the last code or passkey assertion that the visitor verified with this method.
    pub fn last_answer(&self, kind: &FactorKind) -> Option<&str> {
        Some(self.0.get(kind)?.last_answer.as_ref()?.expose().as_str())
    }
}

/// Stores the code or passkey assertion that a visitor has just verified, so that the simulated attack can replay it. A
/// store error is only logged, because the verification has already succeeded.
pub async fn remember_answer(visitor: &Visitor, kind: &FactorKind, answer: &str) {
    if visitor.context.is_signed_in() {
        return;
    }

    let answer = (answer.len() <= MAX_ANSWER_BYTES).then(|| Secret::new(answer.to_owned()));
    metrics::best_effort("attack log", update(visitor, kind, |log| log.last_answer.clone_from(&answer)).await);
}

pub async fn record_outcome(
    visitor: &Visitor,
    kind: &FactorKind,
    attack: Attack,
    outcome: AttackOutcome,
) -> Result<(), InternalError> {
    update(visitor, kind, |log| _ = log.outcomes.insert(attack, outcome)).await
}

/// Applies `change` to the attack log of one sign-in method. The write is not flushed to disk, so a crash may lose it.
async fn update(
    visitor: &Visitor,
    kind: &FactorKind,
    change: impl Fn(&mut FactorLog) + Sync,
) -> Result<(), InternalError> {
    let session = &visitor.context.session;
    let key = tables::attack_log::<AttackLog>(session.handle);

    Transaction::new(visitor.site.records(), visitor.site.now())
        .run(async |tx| {
            let mut log = tx.get(&key).await?.unwrap_or_default();
            change(log.0.entry(kind.clone()).or_default());
            tx.put(&key, &log, Some(session.expires_at))?;
            tx.defer();
            Ok(())
        })
        .await
}
