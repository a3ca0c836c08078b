//! Detects that the directory has disabled the portal's last permanent administrator.

use postern_core::engine::InternalError;
use postern_core::model::Role;
use postern_directory::plan::KnownAccount;
use postern_directory::{EntryProblem, EntryProblemKind, Person};
use postern_identity::accounts::{FoundAccount, address_of};

use super::DirectoryRun;
use postern_admin::has_console_passkey;

impl DirectoryRun {
    /// Checks whether the directory has left the portal without a permanent administrator, meaning one who has a
    /// console passkey and no end date. If so, returns a problem that names the administrator who was disabled most
    /// recently. Returns `None` if the directory has not disabled any administrator.
    pub(super) async fn lost_administrator(
        &self,
        accounts: &[KnownAccount],
    ) -> Result<Option<EntryProblem>, InternalError> {
        let ids: Vec<_> = accounts.iter().filter(|account| account.has_role).map(|account| account.id).collect();
        let mut administrators = self.service.admin.repository.load_accounts(&ids).await?;
        administrators.retain(|it| it.user.role().is_some_and(|grant| grant.role == Role::Administrator));
        if administrators.iter().any(|it| has_console_passkey(&it.user) && it.user.ends_at().is_none()) {
            return Ok(None);
        }

        let links = administrators
            .iter()
            .filter_map(|it| Some((it, it.user.account.as_ref()?.organisation.directory.as_ref()?)));
        let last =
            links.filter(|(_, link)| link.disabled_at.is_some()).max_by_key(|(it, link)| (link.disabled_at, it.id));
        let Some((FoundAccount { id, user }, link)) = last else { return Ok(None) };

        let kind = EntryProblemKind::NoAdministrator;
        tracing::warn!(advice = kind.message(), "the portal has no administrator without an end date");
        let person = Person {
            entry: link.entry.id.clone(),
            dn: link.entry.dn.clone(),
            name: link.entry.display_name.clone(),
            address: address_of(user).ok().flatten().map(|address| address.normalized()),
            account: Some(id.to_string()),
        };
        Ok(Some(EntryProblem { kind, person }))
    }
}
