//! Picks the single most important thing that an account's owner should do next for its security.

use std::time::Duration;

use postern_applications::{AccessVerdict, ApplicationVerdict, Principal, UpcomingLevel};
use postern_core::engine::Result;
use postern_core::factor::{is_second_factor, passkey};
use postern_core::model::{Account, AccountContext, EmailAddress, Refusal};
use postern_identity::hardware_tokens::HardwareTokens;
use postern_identity::sessions::SessionState;

use super::service::Accounts;

/// When an account has this many recovery codes left, or fewer, Postern suggests generating new ones.
pub(super) const FEW_RECOVERY_CODES: usize = 3;

/// For how long "Not now" hides the suggestion to add a passkey or to set up another device.
const DISMISSAL_PERIOD: Duration = Duration::from_hours(30 * 24);

/// An action that the account's home page suggests to its owner. The variants are in order of urgency, most urgent
/// first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Suggestion {
    ReviewSuspended,
    ConfirmToken {
        serial: String,
    },
    MeetUpcomingLevel {
        application: String,
        upcoming: UpcomingLevel,
    },
    AddSecondFactor,
    GetRecoveryCodes {
        left: usize,
    },
    /// The owner has not confirmed saving their recovery codes, and may never have seen them.
    ReplaceUnsavedCodes,
    /// The directory has a new address for the account.
    ConfirmAddress {
        address: String,
    },
    /// The owner should add a passkey. If one of their applications cannot be opened without a passkey, `needed_by` is
    /// its name.
    AddPasskey {
        needed_by: Option<String>,
    },
    /// The account's only second factor is a passkey that is stored on a single device, so the owner cannot use it on
    /// any other device.
    SetUpAnotherDevice,
}

impl Accounts {
    /// Returns the most urgent suggestion for an account that has these `applications`.
    pub async fn suggestion(
        &self,
        state: &SessionState,
        applications: &[ApplicationVerdict],
    ) -> Result<Option<Suggestion>> {
        if state.suspended().next().is_some() {
            return Ok(Some(Suggestion::ReviewSuspended));
        }
        if let Some(token) = HardwareTokens::unconfirmed(state.user()).next() {
            return Ok(Some(Suggestion::ConfirmToken { serial: token.serial.clone() }));
        }
        if let Some((application, upcoming)) = self.upcoming_levels(state).await?.into_iter().next() {
            return Ok(Some(Suggestion::MeetUpcomingLevel { application, upcoming }));
        }

        if !state.has_second_factor() {
            return Ok(Some(Suggestion::AddSecondFactor));
        }
        if state.has_unsaved_recovery_codes() {
            return Ok(Some(Suggestion::ReplaceUnsavedCodes));
        }
        let left = state.recovery_codes_left()?.unwrap_or(0);
        if left <= FEW_RECOVERY_CODES {
            return Ok(Some(Suggestion::GetRecoveryCodes { left }));
        }
        if let Some(address) = self.proposed_address(state).filter(|address| !is_former_address(state, address)) {
            return Ok(Some(Suggestion::ConfirmAddress { address: address.to_string() }));
        }

        let dismissed_at = state.account().and_then(|account| account.passkey_suggestion_dismissed_at);
        let is_dismissed = dismissed_at.is_some_and(|at| state.now < at + DISMISSAL_PERIOD);
        if is_dismissed {
            return Ok(None);
        }
        if state.enrolled().any(|factor| factor.kind == passkey::KIND) {
            return Ok(is_bound_to_one_device(state).then_some(Suggestion::SetUpAnotherDevice));
        }

        let locked = applications.iter().find(|it| matches!(it.access, AccessVerdict::LevelTooLow { .. }));
        Ok(Some(Suggestion::AddPasskey { needed_by: locked.map(|it| it.name.clone()) }))
    }

    /// Returns the applications that will soon require a factor that the account does not have. Each entry has the
    /// application's name, and the level that it will require. The requirement that starts first comes first.
    pub async fn upcoming_levels(&self, state: &SessionState) -> Result<Vec<(String, UpcomingLevel)>> {
        let catalog = self.registry.current().await?;
        let principal =
            Principal::of(state.session.user, state.user(), catalog.groups(), &self.identity.backend.settings)?;
        let levels = principal.iter().flat_map(|principal| catalog.upcoming_levels(principal, state.now));
        Ok(levels.map(|(application, upcoming)| (application.name.clone(), upcoming)).collect())
    }

    /// Hides the suggestion to add a passkey or to set up another device. It stays hidden for 30 days, on all devices.
    ///
    /// # Errors
    /// [`Refusal::NoSession`] unless the session is signed in.
    pub(crate) async fn dismiss_passkey_suggestion(&self, context: &AccountContext) -> Result<()> {
        self.identity
            .editor
            .update(context, |user, effects| {
                user.account.as_mut().ok_or(Refusal::NoSession)?.passkey_suggestion_dismissed_at = Some(effects.now);
                Ok(())
            })
            .await
    }
}

fn is_bound_to_one_device(state: &SessionState) -> bool {
    let factors: Vec<_> = state.enrolled().filter(|factor| is_second_factor(factor)).collect();
    let [only] = factors[..] else { return false };
    passkey::State::of(only).is_some_and(|key| !key.backed_up && !key.is_hardware_key())
}

/// Returns whether the account has had this address before. Somebody who has left an address on purpose should not be
/// urged to return to it.
fn is_former_address(state: &SessionState, address: &EmailAddress) -> bool {
    let mut history = state.account().into_iter().flat_map(Account::address_history);
    history.any(|former| former.normalized() == address.normalized())
}
