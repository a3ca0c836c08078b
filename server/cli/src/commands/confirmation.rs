//! Decides which commands must be confirmed, unless `--yes` was given.

use postern_admin::{AccountAction, AccountView};
use postern_config::Config;
use postern_core::port::Clock as _;
use postern_platform::SystemClock;

use super::actions::irreversible_effect;
use super::client::fetch;
use super::protocol::{AccountsCommand, ApiKeysCommand, Request};
use crate::arguments::{Account, Confirmed};
use crate::confirmation::Confirmation;
use crate::portal::Portal;

const VAULT_WARNING: &str = "This removes a passkey that opens a vault. If it is the vault's last passkey, the \
                             owner loses that vault unless they have the vault's secret.";

impl Confirmation {
    /// Returns the confirmation that a request needs, or `None` if it can run without one.
    pub fn of(request: &Request, removes_vault_key: bool) -> Option<Self> {
        let (effect, target) = match request {
            Request::Accounts(AccountsCommand::Action(command)) if !command.is_confirmed => {
                // Removing a method needs no confirmation unless a vault depends on it. A lost method must be quick to
                // remove, and its owner can add another.
                if command.operation.action == AccountAction::RemoveFactor && !removes_vault_key {
                    return None;
                }
                (irreversible_effect(command.operation.action)?, command.account.name.clone())
            }
            Request::ApiKeys(ApiKeysCommand::Delete(Confirmed { target, yes: false })) => (
                "To stop the key and keep its users, run `postern api-keys suspend KEY` instead.\n\
                 This command deletes the key, together with the second factors of all its users.",
                target.key.to_string(),
            ),
            Request::AcceptClock { is_confirmed: false } => (
                "If you do nothing, Postern catches up with the clock by itself, by one day each day.\n\
                 This command deletes everything that has expired by this machine's clock, such as old audit events. \
                 Check the clock first, with `postern doctor --ntp pool.ntp.org`.",
                SystemClock.now().to_string()[.."2027-01-15".len()].to_owned(),
            ),
            _ => return None,
        };

        let warning = if removes_vault_key { format!("{effect}\n{VAULT_WARNING}") } else { effect.to_owned() };
        Some(Self { warning, target })
    }
}

/// Returns whether a request that has no `--yes` would remove a passkey that opens a vault. If the account cannot be
/// looked up, returns `false`, so that the failure does not keep the operator from revoking access.
pub(super) async fn removes_vault_key(portal: &dyn Portal, config: &Config, request: &Request) -> bool {
    let Request::Accounts(AccountsCommand::Action(command)) = request else { return false };
    let action = command.operation.action;
    if command.is_confirmed || irreversible_effect(action).is_none() {
        return false;
    }

    let show = Request::Accounts(AccountsCommand::Show(Account { name: command.account.name.clone() }));
    let Ok(account) = fetch::<AccountView>(portal, config, show).await else { return false };
    let value = command.operation.value.as_deref().unwrap_or_default();
    account.factors.iter().any(|factor| factor.opens_vault && action.removes_factor(value, &factor.id))
}
