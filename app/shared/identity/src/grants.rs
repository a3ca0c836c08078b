//! An account's devices, and the interface through which account changes reach its OpenID Connect grants.
//!
//! A *grant* is one application's permission to use one sign-in, and backs the tokens that the application holds.
//! Devices are not stored. Each device is derived from the session and the grants that have the same [`DeviceHandle`].

use std::cmp::Reverse;
use std::sync::Arc;

use async_trait::async_trait;
use postern_core::engine::InternalError;
use postern_core::model::{BrowserName, DeviceHandle, Rfc3339, SessionOrigin, Timestamp, User, UserId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::records::FollowUp;
use crate::backend::Backend;

/// The grants that accounts have given to applications. The OpenID provider implements this trait, and [`SessionsOnly`]
/// replaces it on a portal without single sign-on.
///
/// Revocation does not rely on this trait being called, because every use of a grant checks it against its account.
#[async_trait]
pub trait Grants: Send + Sync {
    /// Returns the devices that have a live session or a valid grant, most recently used first.
    async fn devices(&self, id: UserId, user: &User) -> Result<Vec<Device>, InternalError>;

    /// Returns the names of the applications that the account has signed in to, but that Postern cannot tell about a
    /// logout. The names are sorted.
    async fn applications_without_logout(&self, id: UserId, user: &User) -> Result<Vec<String>, InternalError>;

    /// Deletes the grants that a change to an account has ended, and queues their back-channel logouts.
    async fn follow_up(&self, job: &FollowUp) -> Result<(), InternalError>;
}

/// The [`Grants`] of a portal without single sign-on, where an account has sessions and nothing else.
pub struct SessionsOnly(pub Arc<Backend>);

#[async_trait]
impl Grants for SessionsOnly {
    async fn devices(&self, _: UserId, user: &User) -> Result<Vec<Device>, InternalError> {
        let mut devices = Device::of_sessions(&self.0, user, |_| Vec::new());
        devices.sort_by_key(|device| Reverse(device.last_used_at));
        Ok(devices)
    }

    async fn applications_without_logout(&self, _: UserId, _: &User) -> Result<Vec<String>, InternalError> {
        Ok(Vec::new())
    }

    async fn follow_up(&self, _: &FollowUp) -> Result<(), InternalError> {
        Ok(())
    }
}

/// A browser, or a native program with a refresh token, that is signed in to an account.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Device {
    /// Identifies the device within its account.
    pub handle: DeviceHandle,
    /// Whether the device is a program, and not a browser.
    pub is_program: bool,
    /// The browser and operating system. For a program, this is the browser in which the program was authorised.
    pub browser: BrowserName,
    /// The network of the last use.
    pub network: String,
    /// When the session or a grant of the device was last used.
    pub last_used_at: Timestamp,
    /// When the browser's session ends, if its owner chose to stay signed in.
    pub stays_until: Option<Timestamp>,
    /// The sorted names of the applications that the device is signed in to.
    pub applications: Vec<String>,
}

impl Device {
    /// Returns a device for each live session of `user`. `applications` returns the names of the applications that a
    /// session has opened.
    pub fn of_sessions(
        backend: &Backend,
        user: &User,
        applications: impl Fn(&SessionOrigin) -> Vec<String>,
    ) -> Vec<Self> {
        let now = backend.now();
        let origins = user.sessions.iter().filter_map(|session| session.origin.as_ref());
        let live = origins.filter(|origin| backend.settings.session_timeouts.is_live(origin, now));

        let device = |origin: &SessionOrigin| Self {
            handle: origin.device,
            is_program: false,
            browser: origin.browser.clone(),
            network: origin.network.clone(),
            last_used_at: origin.seen_at,
            stays_until: backend.settings.session_timeouts.stays_until(origin),
            applications: applications(origin),
        };
        live.map(device).collect()
    }
}

/// A browser or a program that is signed in to an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeviceView {
    /// The id of the device. Pass it to the route that signs a device out.
    pub id: String,
    /// `browser` or `program`.
    pub kind: String,
    /// The browser and operating system. For a program, this is the browser in which the program was authorised.
    pub browser: String,
    /// The network from which the device was last used.
    pub network: String,
    /// When the device was last used.
    #[schema(value_type = String)]
    pub last_used_at: Rfc3339,
    /// When the browser's session ends. Null unless its owner chose to stay signed in.
    #[schema(value_type = Option<String>)]
    pub stays_signed_in_until: Option<Rfc3339>,
    /// The sorted names of the applications that the device is signed in to.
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
            stays_signed_in_until: device.stays_until.map(Timestamp::rfc3339),
            applications: device.applications,
        }
    }
}
