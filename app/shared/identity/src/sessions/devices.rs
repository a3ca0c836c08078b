//! Recognises a browser when it signs in, and signs devices out even if they no longer have a session.
//!
//! Two cookies are involved. The *device cookie* has an id for each account that knows the browser. The *accounts
//! cookie* lists the accounts that the browser is signed in to, each with the browser's device handle in that account.

use postern_core::engine::{InternalError, none_if_refused};
use postern_core::model::{
    Browser, BrowserId, DeviceHandle, EventKind, Network, SessionContext, SessionOrigin, User, UserId,
};

use super::browser_id;
use super::service::SessionService;
use crate::audit::{Action, Actor, AuditedApplication};

/// How many sign-ins the accounts cookie lists.
const MAX_SIGN_INS: usize = 8;

/// The identifiers that a browser gets when it signs in.
#[derive(Clone, Copy)]
pub struct SignInDevice {
    /// The new id for the device cookie.
    pub id: BrowserId,
    /// Identifies the browser within this account.
    pub handle: DeviceHandle,
}

impl SessionService {
    /// Chooses the browser id and the device handle for a browser that signs in to an account. The browser id is always
    /// new. The browser keeps its previous device handle only if both of these conditions hold:
    ///
    /// - The account knows the browser's current id. Suppose a thief has copied Ada's cookies. As soon as either of
    ///   them signs in again, the two browsers become separate devices.
    /// - The handle still has a live session or grants. Otherwise a thief with an old copy of the accounts cookie could
    ///   end a sign-in that Ada makes after she has signed out.
    pub async fn new_device(&self, id: UserId, user: &User, browser: &Browser) -> Result<SignInDevice, InternalError> {
        let is_known =
            user.account.as_ref().is_some_and(|it| browser.devices.iter().any(|id| it.is_known_browser(*id)));
        let last = browser.accounts.iter().find(|(account, _)| *account == id).map(|(_, handle)| *handle);
        let handle = match last {
            Some(handle) if is_known && self.is_in_use(id, user, handle).await? => handle,
            _ => self.backend.entropy.id(),
        };
        Ok(SignInDevice { id: browser_id::issue(&self.backend.lookup, id, handle, self.backend.entropy.id()), handle })
    }

    /// Returns whether a device has a live session or grants. A corrupt list of grants counts as empty.
    async fn is_in_use(&self, id: UserId, user: &User, device: DeviceHandle) -> Result<bool, InternalError> {
        let timeouts = self.backend.settings.session_timeouts;
        let now = self.backend.now();
        let is_live = |origin: &SessionOrigin| origin.device == device && timeouts.is_live(origin, now);
        if user.sessions.iter().any(|session| session.origin.as_ref().is_some_and(is_live)) {
            return Ok(true);
        }

        InternalError::skip_unreadable(self.repository.has_grants_on(id, user, device).await)
    }

    /// Returns the browser's other sign-ins: the entries of its accounts cookie that are still signed in, except the
    /// entry of the current session. Each sign-in is an account and the browser's device handle in that account.
    /// Corrupt accounts are skipped.
    ///
    /// # Errors
    /// Fails if the current user's record is unreadable.
    pub async fn earlier_sign_ins(
        &self,
        context: &SessionContext,
    ) -> Result<Vec<(UserId, DeviceHandle)>, InternalError> {
        if context.browser.accounts.is_empty() {
            return Ok(Vec::new());
        }

        let user = self.repository.load_or_default(context.session.user, self.backend.now()).await?;
        let current = user.session_origin(context.session.handle).map(|origin| (context.session.user, origin.device));
        self.sign_ins_except(&context.browser, current).await
    }

    async fn sign_ins_except(
        &self,
        browser: &Browser,
        current: Option<(UserId, DeviceHandle)>,
    ) -> Result<Vec<(UserId, DeviceHandle)>, InternalError> {
        let mut found = Vec::new();
        for &(id, device) in &browser.accounts {
            if current == Some((id, device)) {
                continue;
            }
            let is_signed_in = self.repository.is_signed_in_on(id, device).await;
            if InternalError::skip_unreadable(is_signed_in)? {
                found.push((id, device));
            }
        }
        Ok(found)
    }

    /// Returns the browser's [earlier sign-ins](Self::earlier_sign_ins) that still fit into the accounts cookie when
    /// the `current` sign-in is added. The oldest sign-ins that do not fit are signed out now, because the browser
    /// could not sign them out later without their entries in the cookie.
    pub(super) async fn trim_earlier_sign_ins(
        &self,
        context: &SessionContext,
        current: (UserId, DeviceHandle),
    ) -> Result<Vec<(UserId, DeviceHandle)>, InternalError> {
        let mut kept = self.sign_ins_except(&context.browser, Some(current)).await?;
        let evicted = kept.split_off(kept.len().min(MAX_SIGN_INS - 1));
        for (id, device) in evicted {
            self.sign_out_without_session(id, device, context.network, None).await?;
        }
        Ok(kept)
    }

    /// Signs `device` out of the account `id`, without needing a session on that device. For example, the device's
    /// session may have timed out while its applications are still signed in. `application` is the application that
    /// asked for the sign-out, if there is one.
    ///
    /// # Errors
    /// Fails if the account cannot be read or saved. A deleted account is not an error.
    pub async fn sign_out_without_session(
        &self,
        id: UserId,
        device: DeviceHandle,
        network: Network,
        application: Option<&AuditedApplication>,
    ) -> Result<(), InternalError> {
        let ended = self.editor.update_account(id, |user, effects| {
            user.sign_out_device(device);
            let event = self.audit.event(Action::SignedOut, Actor::ANONYMOUS, Some(network)).about(id, user);
            effects.audit.push(match application {
                Some(application) => event.application(application.clone()),
                None => event,
            });
            effects.log_external(EventKind::SignedOut, network.into())?;
            Ok(())
        });
        // A refusal means that the account was deleted meanwhile.
        none_if_refused(ended.await).map(drop)
    }
}
