//! Converts an anonymous session into an account. The session's user record becomes the account's record, in a single
//! transaction.

use postern_core::assurance;
use postern_core::engine::Result;
use postern_core::factor::passkey::is_demo_key;
use postern_core::factor::{email_code, is_second_factor};
use postern_core::model::{
    Account, EmailAddress, FactorId, FactorRecord, Refusal, RequestField, SessionContext, SessionEntry, Timestamp, User,
};
use postern_core::rules::step_up::MAX_PROOF_AGE;
use postern_identity::accounts::{AuthEvent, address_of, log_result};
use postern_identity::admission::admit;
use postern_identity::email::{AccountChange, FactorSummary};
use postern_identity::sessions::{CompletedSignIn, SessionState, SignInDevice, session_origin};

use super::service::Accounts;

/// A factor enrolled in an anonymous session that can be carried over to a new account.
#[derive(Clone, Debug)]
pub struct ClaimableFactor {
    pub record: FactorRecord,
    /// Whether the factor was verified in the last 10 minutes, which is required to carry it over.
    pub is_fresh: bool,
}

impl ClaimableFactor {
    /// Returns the session's factors that a new account can keep, with the email address first.
    pub fn list(state: &SessionState) -> Vec<Self> {
        let claimable = |record: &FactorRecord| Self {
            record: record.clone(),
            is_fresh: state.verified_at(record.id).is_some_and(|at| state.now <= at + MAX_PROOF_AGE),
        };
        state.enrolled().filter(|factor| is_claimable(factor)).map(claimable).collect()
    }
}

impl Accounts {
    /// Creates an account with the session's verified email address. The account keeps the `selected` factors, and
    /// drops the `skipped` ones.
    ///
    /// # Errors
    /// Fails if the email address or a passkey is taken, if sign-up is closed, or if a verification is too old. It also
    /// fails if a second factor is in neither list, or if the address differs from `shown_address`. Both can happen
    /// after a change in another tab.
    pub async fn create_from_session(
        &self,
        context: &SessionContext,
        shown_address: &str,
        selected: &[FactorId],
        skipped: &[FactorId],
    ) -> Result<CompletedSignIn> {
        let outcome = self.convert_visitor(context, shown_address, selected, skipped).await;
        log_result(context, &email_code::KIND, AuthEvent::SavedToAccount, outcome)
    }

    /// Checks that a new account may be created with this email address. Fails if the address is taken, or if the
    /// sign-up policy does not allow it. The error reveals whether the address has an account, so call this only after
    /// the visitor has verified the address.
    pub(crate) async fn check_can_sign_up(&self, address: &EmailAddress) -> Result<()> {
        // Check for an existing account before checking the sign-up policy, so that somebody who has an account or an
        // invitation is told to sign in.
        if self.identity.repository.find_by_address(address, self.identity.now()).await?.is_some() {
            return Err(Refusal::AddressTaken.into());
        }
        if self.identity.backend.settings.sign_up.allows(address) { Ok(()) } else { Err(Refusal::SignUpClosed.into()) }
    }

    async fn convert_visitor(
        &self,
        context: &SessionContext,
        shown_address: &str,
        selected: &[FactorId],
        skipped: &[FactorId],
    ) -> Result<CompletedSignIn> {
        let now = self.identity.now();
        if context.is_signed_in() {
            return Err(Refusal::AddressOfAccount.into());
        }
        let id = context.session.user;
        let signed_in_context = self.identity.sessions.account_context(context, id, now);
        let device = self.identity.sessions.new_device(id, &User::default(), &context.browser).await?;

        let address = self
            .identity
            .backend
            .transact(async |tx| -> Result<_> {
                let mut edit = self.identity.editor.edit_own(tx, context).await?;
                let address = check_fresh(context, &edit.user, selected, now)?;
                self.check_can_sign_up(&address).await?;
                if address.to_string() != shown_address {
                    return Err(Refusal::BadSetting(RequestField::ShownAddress).into());
                }
                check_all_chosen(&edit.user, selected, skipped)?;

                let account = admit(&self.identity, tx, id, &address, context.browser.language).await?;
                convert_to_account(&mut edit.user, account, &signed_in_context, device, selected, now);
                edit.effects.record(&edit.user, &signed_in_context, &email_code::KIND, &creation(&edit.user))?;

                self.identity.editor.save(tx, edit).await?;
                Ok(address)
            })
            .await?;

        let signed_in = self.identity.sessions.complete_sign_in(context, &signed_in_context, device, now).await;
        Ok(CompletedSignIn { address: Some(address), is_new: true, ..signed_in })
    }
}

/// Builds the `AccountChange` that tells the owner that their account was created. It lists the second factors that
/// were carried over from the anonymous session.
fn creation(user: &User) -> AccountChange {
    let kept = user.factors.iter().filter(|factor| is_second_factor(factor));
    AccountChange::Created(kept.map(|factor| FactorSummary::new(user, factor)).collect())
}

/// Returns whether an account can keep this factor. The demo's simulated security key proves nothing about its user, so
/// it is never kept.
fn is_claimable(factor: &FactorRecord) -> bool {
    factor.confirmed_at.is_some() && !is_demo_key(factor)
}

/// Returns whether this session verified the factor in the last 10 minutes.
fn is_fresh(user: &User, context: &SessionContext, id: FactorId, now: Timestamp) -> bool {
    let proofs = user.proofs(context.session.handle).iter();
    proofs.filter(|proof| proof.factor == id).any(|proof| now <= proof.at + MAX_PROOF_AGE)
}

/// Checks that the email address and all selected factors were verified in the last 10 minutes. Returns the address.
fn check_fresh(context: &SessionContext, user: &User, selected: &[FactorId], now: Timestamp) -> Result<EmailAddress> {
    let address = address_of(user)?.filter(|_| !user.is_address_newer_than(context)).ok_or(Refusal::NotConfirmed)?;
    let email = user.find_by_kind(&email_code::KIND).map(|record| record.id);
    let is_enrolled = |id: &FactorId| user.factor(*id).is_some_and(is_claimable);
    let is_verified = |id: &FactorId| is_enrolled(id) && is_fresh(user, context, *id, now);
    let all_fresh = email.iter().chain(selected).all(is_verified);
    if all_fresh { Ok(address) } else { Err(Refusal::NotConfirmed.into()) }
}

/// Checks that the visitor has decided about each of their second factors: every factor that the new account could keep
/// must be in `selected` or in `skipped`.
fn check_all_chosen(user: &User, selected: &[FactorId], skipped: &[FactorId]) -> Result<()> {
    let mut factors = user.factors.iter().filter(|factor| is_second_factor(factor) && is_claimable(factor));
    let all_chosen = factors.all(|factor| selected.contains(&factor.id) || skipped.contains(&factor.id));
    if all_chosen { Ok(()) } else { Err(Refusal::NotConfirmed.into()) }
}

/// Converts an anonymous user's record into a signed-in account, dropping unselected factors.
fn convert_to_account(
    user: &mut User,
    mut account: Account,
    signed_in_context: &SessionContext,
    device: SignInDevice,
    selected: &[FactorId],
    now: Timestamp,
) {
    let handle = signed_in_context.session.handle;
    let is_selected = |factor: &FactorRecord| factor.kind == email_code::KIND || selected.contains(&factor.id);
    let dropped: Vec<FactorId> =
        user.factors.iter().filter(|factor| !is_selected(factor)).map(|factor| factor.id).collect();
    for id in dropped {
        user.remove(id, Some(handle));
    }
    let proofs = user.proofs(handle).to_vec();
    user.add_session(SessionEntry { handle, proofs, origin: Some(session_origin(signed_in_context, device.handle)) });
    account.renew_browser(&signed_in_context.browser.devices, device.id);
    user.account = Some(account);
    user.address_generation = None;
    assurance::record_addition(user, selected, now);
}
