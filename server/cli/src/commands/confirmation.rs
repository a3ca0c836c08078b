//! Decides which commands must be confirmed, unless `--yes` was given.

use postern_admin::{AccountAction, AccountView};
use postern_config::Config;

use super::actions::irreversible_effect;
use super::client::fetch;
use super::protocol::{AccountsCommand, ApiKeysCommand, Request};
use crate::arguments::{Account, Confirmed};
use crate::confirmation::Confirmation;
use crate::portal::Portal;

const VAULT_WARNING: &str = "A passkey that this removes opens a vault. Once its last passkey is gone, the owner \
                             loses that vault unless they have its secret.";

impl Confirmation {
    /// Returns `None` if the request can run at once.
    pub fn of(request: &Request, removes_vault_key: bool) -> Option<Self> {
        let (effect, target) = match request {
            Request::Accounts(AccountsCommand::Action(command)) if !command.is_confirmed => {
                // Removing a lost method must be quick, and its owner can add another.
                if command.operation.action == AccountAction::RemoveFactor && !removes_vault_key {
                    return None;
                }
                (irreversible_effect(command.operation.action)?, command.account.name.clone())
            }
            Request::ApiKeys(ApiKeysCommand::Delete(Confirmed { target, yes: false })) => (
                "To stop the key and keep its users, run `postern api-keys suspend KEY` instead.\n\
                 This deletes the key, with the second factors of all its users.",
                target.key.to_string(),
            ),
            _ => return None,
        };

        let warning = if removes_vault_key { format!("{effect}\n{VAULT_WARNING}") } else { effect.to_owned() };
        Some(Self { warning, target })
    }
}

/// Returns whether an unconfirmed request removes a passkey that opens a vault. A failed lookup counts as no, so that
/// it cannot hold off a revocation.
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
