//! Creates, restarts, answers and deletes drills, in which custodians prove that they still have their shares. A drill
//! cannot be set up again without all the shares, so it never expires.

use data_encoding::BASE32;
use postern_core::model::{DrillId, Network, QuorumId};

use super::Quorum;
use super::limits::{DAILY_DRILL_LIMIT, DRILL_LIMIT};
use super::quota::Allowance;
use crate::deal::{MAX_NAME_CHARS, parse_label, validate_threshold};
use crate::drill::{self, Drill, DrillCustodian};
use crate::error::{QuorumRefusal, Result};
use crate::tables;

/// The shares that a new drill is to check.
pub(crate) struct DrillRequest<'a> {
    pub prefix: String,
    pub purpose: &'a str,
    pub threshold: u64,
    /// Each custodian's public key, optionally followed by a space and a name.
    pub custodians: &'a [String],
}

/// A custodian's proof that they have their share.
pub(crate) struct DrillAnswer<'a> {
    pub public_key: &'a str,
    pub signature: &'a str,
    /// The [set](crate::share::Group::set_id) to which the share belongs. It reveals a replaced share that the drill
    /// knows nothing about.
    pub set: Option<QuorumId>,
}

impl Quorum {
    /// Creates a drill, in which custodians prove that they still have their shares by signing a challenge.
    pub(crate) async fn create_drill(&self, network: Network, request: DrillRequest<'_>) -> Result<(DrillId, Drill)> {
        self.check_network_limit(&DRILL_LIMIT, network).await?;
        let DrillRequest { prefix, purpose, threshold, custodians } = request;
        if BASE32.decode(prefix.as_bytes()).map_or(0, |id| id.len()) != 5 {
            return Err(QuorumRefusal::InvalidPrefix.into());
        }
        let purpose = parse_label(purpose, MAX_NAME_CHARS).ok_or(QuorumRefusal::InvalidPurpose)?;
        let (threshold, _) = validate_threshold(threshold, custodians.len())?;
        let parse = |(i, line): (usize, &String)| parse_custodian(line).ok_or(QuorumRefusal::InvalidCustodian(i + 1));
        let custodians = custodians.iter().enumerate().map(parse).collect::<Result<Vec<_>, _>>()?;
        let id: DrillId = self.backend.entropy.id();
        let now = self.now();
        let challenge = self.backend.entropy.token();
        let drill = Drill { prefix, purpose, threshold, custodians, challenge, started_at: now };
        let drill = self.require_drill(Some(drill)).await?;

        // Neither of these two limits may be used up by a request that the other one refuses.
        let key = tables::drill(&id);
        self.peek_network_limit(&DAILY_DRILL_LIMIT, network).await?;
        self.reserve(&key, &drill, Allowance::Drill).await?;
        self.check_network_limit(&DAILY_DRILL_LIMIT, network).await?;

        self.backend.records.create(&key, &drill, None, now).await?;
        Ok((id, drill))
    }

    pub(crate) async fn drill(&self, id: &DrillId) -> Result<Drill> {
        self.require_drill(self.backend.get(&tables::drill(id)).await?).await
    }

    /// Fails with `NoDrill` if there is no drill, and with `Retired` if its shares were replaced.
    async fn require_drill(&self, found: Option<Drill>) -> Result<Drill> {
        let drill = found.ok_or(QuorumRefusal::NoDrill)?;
        if self.is_drill_retired(&drill).await? { Err(QuorumRefusal::Retired.into()) } else { Ok(drill) }
    }

    async fn is_drill_retired(&self, drill: &Drill) -> Result<bool> {
        let keys: Vec<_> = drill.custodians.iter().map(|custodian| custodian.public_key.clone()).collect();
        Ok(self.are_keys_retired(&drill.prefix, drill.threshold, &keys).await?)
    }

    /// Deletes a drill for a custodian, who proves themselves with their `signature` of the current challenge. The link
    /// alone is enough only once the shares were replaced, because the drill cannot be set up again.
    pub(crate) async fn delete_drill(&self, id: &DrillId, network: Network, signature: &str) -> Result<()> {
        self.check_network_limit(&DRILL_LIMIT, network).await?;
        let key = tables::drill(id);
        let drill = self.backend.get(&key).await?.ok_or(QuorumRefusal::NoDrill)?;
        if !drill.is_signed_by_custodian(id, signature) && !self.is_drill_retired(&drill).await? {
            return Err(QuorumRefusal::WrongSignature.into());
        }
        Ok(self.backend.remove(&key).await?)
    }

    /// Asks all custodians to prove again that they have their shares. Creates a new challenge for them to sign.
    pub(crate) async fn restart_drill(&self, id: &DrillId, network: Network) -> Result<Drill> {
        self.check_network_limit(&DRILL_LIMIT, network).await?;
        let challenge = self.backend.entropy.token();
        let now = self.now();
        let restart = |drill: &mut Drill| {
            drill.challenge.clone_from(&challenge);
            drill.started_at = now;
            drill.custodians.iter_mut().for_each(|custodian| custodian.has_answered = false);
            Ok(())
        };
        self.update_drill(id, restart).await
    }

    /// Verifies a custodian's signature over the drill challenge and records the response.
    pub(crate) async fn answer_drill(
        &self,
        id: &DrillId,
        network: Network,
        DrillAnswer { public_key, signature, set }: DrillAnswer<'_>,
    ) -> Result<Drill> {
        self.check_network_limit(&DRILL_LIMIT, network).await?;
        if let Some(set) = set {
            self.check_not_retired(set).await?;
        }
        let now = self.now();
        let answer = |drill: &mut Drill| {
            let custodian = drill.custodians.iter_mut().find(|custodian| custodian.public_key == public_key);
            let custodian = custodian.ok_or(QuorumRefusal::UnknownShare)?;
            if !drill::verify(public_key, id, &drill.challenge, signature) {
                return Err(QuorumRefusal::WrongSignature);
            }
            custodian.has_answered = true;
            custodian.answered_at = Some(now);
            Ok(())
        };
        self.update_drill(id, answer).await
    }

    async fn update_drill(
        &self,
        id: &DrillId,
        change: impl Fn(&mut Drill) -> Result<(), QuorumRefusal>,
    ) -> Result<Drill> {
        let now = self.now();
        let key = tables::drill(id);
        let mut update = self.backend.records.update(&key, now);
        loop {
            let mut drill = self.require_drill(update.load().await?).await?;
            change(&mut drill)?;
            if update.write(&drill, None).await?.is_done() {
                return Ok(drill);
            }
        }
    }
}

/// Parses a public key, optionally followed by a space and a name.
fn parse_custodian(line: &str) -> Option<DrillCustodian> {
    let (key, name) = line.trim().split_once(' ').unwrap_or((line.trim(), ""));
    let public_key = drill::is_public_key(key).then(|| key.to_owned())?;
    let name = parse_label(name, MAX_NAME_CHARS)?;
    Some(DrillCustodian { name, public_key, has_answered: false, answered_at: None })
}
