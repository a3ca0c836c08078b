//! The devices of an account. They are not stored: a device is what its session and its grants have in common.

use std::cmp::Reverse;

use postern_applications::Catalog;
use postern_core::engine::InternalError;
use postern_core::model::{BrowserName, DeviceHandle, SessionOrigin, Timestamp, User, UserId};
use postern_web::ui::activity::{browser_heading, browser_icon};
use postern_web::ui::components::IconName;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::provider::Provider;
use super::repository::known_client;

/// A browser, or a native program with a refresh token, that is signed in to an account.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Device {
    pub handle: DeviceHandle,
    pub is_program: bool,
    /// For a program, the browser in which it was authorised.
    pub browser: BrowserName,
    /// The network of the last use.
    pub network: String,
    pub last_used_at: Timestamp,
    /// The names of the applications that it is signed in to, sorted.
    pub applications: Vec<String>,
}

impl Device {
    pub fn icon(&self) -> IconName {
        if self.is_program { IconName::Terminal } else { browser_icon(&self.browser) }
    }

    /// Names the device in the current language.
    pub fn heading(&self) -> String {
        match &self.browser.system {
            _ if !self.is_program => browser_heading(&self.browser),
            Some(system) => t!("account-program", "on", system = system.as_ref()),
            None => t!("account-program"),
        }
    }
}

/// A browser or a program that is signed in to an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeviceView {
    /// The id, by which the device is signed out.
    pub id: String,
    /// `browser` or `program`.
    pub kind: String,
    /// The browser and operating system. For a program, those in which it was authorised.
    pub browser: String,
    /// The network from which the device was last used.
    pub network: String,
    /// When the device was last used.
    pub last_used_at: String,
    /// The names of the applications that it is signed in to, sorted.
    pub applications: Vec<String>,
}

impl From<Device> for DeviceView {
    fn from(device: Device) -> Self {
        Self {
            id: device.handle.to_string(),
            kind: if device.is_program { "program" } else { "browser" }.to_owned(),
            browser: device.browser.to_string(),
            network: device.network,
            last_used_at: device.last_used_at.rfc3339(),
            applications: device.applications,
        }
    }
}

impl Provider {
    /// Returns the devices that have a live session or a valid grant, most recently used first.
    pub async fn devices(&self, id: UserId, user: &User) -> Result<Vec<Device>, InternalError> {
        let settings = &self.identity.backend.settings;
        let now = self.identity.backend.now();
        let has_grants = user.account.as_ref().is_some_and(|account| account.organisation.has_grants);
        let mut grants = if has_grants { self.grants.list(id, None).await? } else { Vec::new() };
        let catalog = self.registry.current().await?;

        let origins = user.sessions.iter().filter_map(|session| session.origin.as_ref());
        let sessions = origins.filter(|origin| settings.session_timeouts.is_live(origin, now)).map(|origin| Device {
            handle: origin.device,
            is_program: false,
            browser: origin.browser.clone(),
            network: origin.network.clone(),
            last_used_at: origin.seen_at,
            applications: opened_behind_proxy(&catalog, origin),
        });
        let mut devices: Vec<_> = sessions.collect();

        // A device without a session is described by the grant that was used last.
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
}

/// Returns the applications behind the gate that a session has opened. Hosts under a wildcard cannot be named.
fn opened_behind_proxy(catalog: &Catalog, session: &SessionOrigin) -> Vec<String> {
    let opened = catalog.applications().filter(|it| it.proxy().is_some() && session.opened.contains(&it.audit_name()));
    opened.map(|application| application.name.clone()).collect()
}
