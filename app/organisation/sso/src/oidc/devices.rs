//! Lists the devices and applications that have OpenID Connect access (grants) to an account, for the rest of the
//! portal. Also ends those grants when a change to the account requires it.

use std::cmp::Reverse;

use async_trait::async_trait;
use postern_applications::Catalog;
use postern_core::engine::InternalError;
use postern_core::model::{SessionOrigin, User, UserId};
use postern_identity::accounts::records::FollowUp;
use postern_identity::{Device, Grants};

use super::provider::Provider;
use super::repository::known_client;

#[async_trait]
impl Grants for Provider {
    async fn devices(&self, id: UserId, user: &User) -> Result<Vec<Device>, InternalError> {
        let settings = &self.identity.backend.settings;
        let now = self.identity.now();
        let has_grants = user.account.as_ref().is_some_and(|account| account.organisation.has_grants);
        let mut grants = if has_grants { self.grants.list(id, None).await? } else { Vec::new() };
        let catalog = self.registry.current().await?;

        let mut devices =
            Device::of_sessions(&self.identity.backend, user, |origin| opened_behind_proxy(&catalog, origin));

        // Go through the most recently used grants first, so that a device without a session takes its description from
        // its latest grant.
        grants.sort_by_key(|grant| Reverse(grant.last_used_at()));
        for grant in grants {
            let Some(application) = known_client(&catalog, &grant.client_id) else { continue };
            let has_left = grant.is_program && !grant.can_refresh(&application, now);
            if has_left || !grant.is_valid(id, user, &catalog, settings, now)? {
                continue;
            }

            let name = application.name.clone();
            let handle = grant.device();
            let last_used_at = grant.last_used_at();

            if let Some(device) = devices.iter_mut().find(|device| device.handle == handle) {
                device.last_used_at = device.last_used_at.max(last_used_at);
                device.applications.push(name);
            } else {
                devices.push(Device {
                    handle,
                    is_program: grant.is_program,
                    browser: grant.browser_name,
                    network: grant.network,
                    last_used_at,
                    stays_until: None,
                    applications: vec![name],
                });
            }
        }

        for device in &mut devices {
            device.applications.sort();
            device.applications.dedup();
        }
        devices.sort_by_key(|device| Reverse(device.last_used_at));
        Ok(devices)
    }

    async fn applications_without_logout(&self, id: UserId, user: &User) -> Result<Vec<String>, InternalError> {
        if !user.account.as_ref().is_some_and(|account| account.organisation.has_grants) {
            return Ok(Vec::new());
        }

        let index = InternalError::skip_unreadable(self.identity.repository.grant_index(id).await)?;
        let catalog = self.registry.current().await?;

        let used = index.client_ids.iter().filter_map(|client_id| known_client(&catalog, client_id));
        let unreachable = used.filter(|application| application.connection.backchannel_logout_uri.is_none());
        let mut names: Vec<_> = unreachable.map(|application| application.name.clone()).collect();
        names.sort();
        Ok(names)
    }

    /// Ends grants or sends logouts after a change to an account. A corrupt record is logged and skipped, because
    /// retrying would not help.
    async fn follow_up(&self, job: &FollowUp) -> Result<(), InternalError> {
        if job.ends_grants {
            InternalError::skip_unreadable(self.grants.end_invalid(job.account, &job.new_proofs).await)?;
        }
        if job.logs_out_everywhere {
            InternalError::skip_unreadable(self.grants.log_out_everywhere(job.account).await)?;
        }
        Ok(())
    }
}

/// Returns the names of the applications behind forward auth that a session has opened. Hosts that are covered only by
/// a wildcard are left out, because they cannot be matched to a name.
fn opened_behind_proxy(catalog: &Catalog, session: &SessionOrigin) -> Vec<String> {
    let opened = catalog.applications().filter(|it| it.proxy().is_some() && session.opened.contains(&it.audit_name()));
    opened.map(|application| application.name.clone()).collect()
}
