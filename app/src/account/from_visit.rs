//! Converts an anonymous session into an account, in place and in a single write.

use super::service::Accounts;
use crate::email::AccountChange;
use crate::holders::{AuthEvent, SignedIn, UniqueKey, VisitState, address_of, credentials, log_result, session_origin};
use postern_core::assurance;
use postern_core::engine::Result;
use postern_core::factor::email_code;
use postern_core::model::{
    Account, DeviceId, EmailAddress, FactorId, FactorRecord, Holder, Refusal, SessionEntry, Timestamp, Visit,
};
use postern_core::rules::step_up::MAX_PROOF_AGE;

/// A factor enrolled in an anonymous session that can be carried over to a new account.
#[derive(Clone, Debug)]
pub struct ClaimableFactor {
    pub record: FactorRecord,
    pub verified_at: Option<Timestamp>,
    /// Whether the factor was verified in the last 10 minutes, which is required to carry it over.
    pub is_fresh: bool,
}

impl ClaimableFactor {
    /// Returns the session's confirmed factors, email first.
    pub fn list(state: &VisitState) -> Vec<Self> {
        let claimable = |record: &FactorRecord| {
            let verified_at = state.verified_at(record.id);
            Self {
                record: record.clone(),
                verified_at,
                is_fresh: verified_at.is_some_and(|at| state.now <= at + MAX_PROOF_AGE),
            }
        };
        state.enrolled().map(claimable).collect()
    }
}

impl Accounts {
    /// Creates an account from the session's verified email address and `selected` factors. Other factors are removed.
    ///
    /// # Errors
    /// Fails if the email address or a security key is taken, sign-up is closed, or a verification is stale.
    pub async fn create_from_visit(&self, visit: &Visit, selected: &[FactorId]) -> Result<SignedIn> {
        let outcome = self.convert_visitor(visit, selected).await;
        log_result(visit, &email_code::KIND, AuthEvent::SavedToAccount, outcome)
    }

    async fn convert_visitor(&self, visit: &Visit, selected: &[FactorId]) -> Result<SignedIn> {
        let now = self.backend.now();
        if visit.is_signed_in() {
            return Err(Refusal::AddressOfAccount.into());
        }
        let (holder, _) = self.holders.load(visit, now).await?.ok_or(Refusal::NotRecentlyVerified)?;
        let address = check_fresh(visit, &holder, selected, now)?;
        if self.holders.index.find_by_address(&address, now).await?.is_some() {
            return Err(Refusal::AddressTaken.into());
        }
        let account = self.holders.prepare_account(visit.session.holder, &address, visit.browser.language, now).await?;
        let mut new_holder = holder;
        new_holder.factors.retain(|factor| selected.contains(&factor.id));
        for credential in credentials(&new_holder)? {
            self.holders.index.reserve(UniqueKey::Credential(&credential), visit.session.holder, now).await?;
        }
        let signed_in_visit = self.holders.account_visit(visit, visit.session.holder, now);
        let device = self.holders.new_device(visit.session.holder);
        self.holders
            .update(visit, |holder, tx| {
                // Another tab may have since verified a different email address, which has not been reserved.
                let current = check_fresh(visit, holder, selected, tx.now)?;
                if current.normalized() != address.normalized() {
                    return Err(Refusal::NotRecentlyVerified.into());
                }
                convert_to_account(holder, account.clone(), &signed_in_visit, device, selected, tx.now);
                tx.record(holder, &signed_in_visit, &email_code::KIND, &AccountChange::Created)
            })
            .await?;
        self.holders.index.protect_addresses(&signed_in_visit).await;
        self.holders.invitations.accept(&address).await;
        let signed_in = self.holders.complete_sign_in(visit, &signed_in_visit, device, now).await;
        Ok(SignedIn { address: Some(address), is_new: true, ..signed_in })
    }
}

/// Returns whether this session verified the factor in the last 10 minutes.
fn is_fresh(holder: &Holder, visit: &Visit, id: FactorId, now: Timestamp) -> bool {
    let proofs = holder.proofs(visit.session.handle).iter();
    proofs.filter(|proof| proof.factor == id).any(|proof| now <= proof.at + MAX_PROOF_AGE)
}

/// Checks that the email address and all selected factors were verified in the last 10 minutes. Returns the address.
fn check_fresh(visit: &Visit, holder: &Holder, selected: &[FactorId], now: Timestamp) -> Result<EmailAddress> {
    let address = address_of(holder)?.ok_or(Refusal::NotRecentlyVerified)?;
    let email = holder.find_by_kind(&email_code::KIND).map(|record| record.id);
    let is_enrolled = |id: &FactorId| holder.factor(*id).is_some_and(|factor| factor.confirmed_at.is_some());
    let is_verified = |id: &FactorId| is_enrolled(id) && is_fresh(holder, visit, *id, now);
    let all_fresh = email.iter().chain(selected).all(is_verified);
    if all_fresh { Ok(address) } else { Err(Refusal::NotRecentlyVerified.into()) }
}

/// Converts an anonymous user's record into a signed-in account, dropping unselected factors.
fn convert_to_account(
    holder: &mut Holder,
    mut account: Account,
    signed_in_visit: &Visit,
    device: DeviceId,
    selected: &[FactorId],
    now: Timestamp,
) {
    let handle = signed_in_visit.session.handle;
    let is_selected = |factor: &FactorRecord| factor.kind == email_code::KIND || selected.contains(&factor.id);
    let dropped: Vec<FactorId> =
        holder.factors.iter().filter(|factor| !is_selected(factor)).map(|factor| factor.id).collect();
    for id in dropped {
        holder.remove(id, Some(handle));
    }
    let proofs = holder.proofs(handle).to_vec();
    holder.add_session(SessionEntry { handle, proofs, origin: Some(session_origin(signed_in_visit)) });
    account.renew_device(&signed_in_visit.browser.devices, device);
    holder.account = Some(account);
    assurance::record_addition(holder, selected, now);
}
