//! Creates app passwords and authenticates the programs that send them.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Gate;
use crate::email::AccountChange;
use crate::holders::{AuthEvent, VisitState, checked_name, keys, log};
use postern_core::assurance::AccountAction;
use postern_core::engine::{Answer, InternalError};
use postern_core::factor::email_code::KIND as EMAIL;
use postern_core::model::{
    AppPassword, AppPasswordValue, EventKind, LastUse, Network, Refusal, Secret, Session, SessionHandle, SessionKind,
    Timestamp, Visit,
};
use postern_core::port::{Expect, SideEffects};
use postern_core::rules::level::Level;
use postern_core::rules::limits;

/// What the owner of an account chose for a new app password.
#[derive(Clone, Debug)]
pub struct NewAppPassword<'a> {
    pub name: &'a str,
    /// The level for each host, as [`AppPassword::levels`].
    pub levels: BTreeMap<String, u8>,
    /// For how long it can be used; `None`: forever.
    pub lasts: Option<Duration>,
}

impl Gate {
    /// Creates an app password and returns its value, which is not stored. Refuses with
    /// [`Refusal::TooManyAppPasswords`] if the account has 20 that can still be used.
    pub(crate) async fn store_app_password(&self, visit: &Visit, new: &NewAppPassword<'_>) -> Answer<Secret<String>> {
        let name = checked_name(new.name)?;
        let entropy = &*self.backend.entropy;
        let value = AppPasswordValue::new(visit.session.holder, entropy.id(), entropy.id());
        self.holders
            .update_and_notify(visit, |holder, now| {
                let level = new.levels.values().copied().max().unwrap_or_default();
                self.holders.authorize(AccountAction::CreateAppPassword(level), visit, holder, now)?;
                let account = holder.account.as_mut().ok_or(Refusal::NoSession)?;
                let passwords = &mut account.app_passwords;
                if passwords.len() >= limits::MAX_APP_PASSWORDS {
                    passwords.retain(|password| password.is_live(now));
                }
                if passwords.len() >= limits::MAX_APP_PASSWORDS {
                    return Err(Refusal::TooManyAppPasswords.into());
                }
                let mut password = AppPassword::new(&value, name.clone(), now);
                password.levels.clone_from(&new.levels);
                password.expires_at = new.lasts.map(|lasts| now + lasts);
                passwords.push(password);
                let what = EventKind::AppPasswordCreated;
                let event = Some(self.holders.activity.event(visit, what, &EMAIL, now)?);
                Ok((
                    (),
                    SideEffects::event(event),
                    self.holders.notifier.prepare(
                        holder,
                        visit,
                        &AccountChange::AppPasswordCreated(name.clone()),
                        now,
                    )?,
                ))
            })
            .await?;
        log(visit, &EMAIL, AuthEvent::AppPasswordCreated);
        Ok(value.to_text())
    }

    /// Returns the state of the account whose app password a program sends; `None` if the password is wrong, has
    /// expired or was removed, or if `level_of` gives it no level. Records at most once a minute that it is used.
    pub(crate) async fn admit_program(
        &self,
        value: &AppPasswordValue,
        network: Network,
        level_of: impl Fn(&AppPassword) -> Option<u8> + Send + Sync,
    ) -> Result<Option<VisitState>, InternalError> {
        let now = self.backend.now();
        let Some((mut holder, revision)) = self.holders.repository.load(value.holder, now).await? else {
            return Ok(None);
        };
        let mut passwords = holder.account.iter_mut().flat_map(|account| &mut account.app_passwords);
        let found = passwords.find(|password| password.is(value) && password.is_live(now));
        let Some(password) = found else { return Ok(None) };
        let Some(level) = level_of(password).map(Level::of_program) else { return Ok(None) };
        let last = password.last_use.as_ref().map(|last| last.at);
        if !last.is_some_and(|last| last <= now + limits::CLOCK_SKEW && now < last + limits::LAST_SEEN_PRECISION) {
            password.last_use = Some(LastUse { at: now, network: network.to_string() });
            // The account lives longer by this write, so its owner must be able to find it for longer, too.
            if self.holders.repository.account_expiry(now).is_some() && last.map(day) != Some(day(now)) {
                self.holders.index.renew_entries(value.holder, &holder, now).await?;
            }
            // On a conflict, the next request records it.
            let (place, ends) = (keys::holder(value.holder), self.holders.repository.account_expiry(now));
            let expect = Expect::Revision(revision);
            self.backend.records.write(&place, expect, &holder, ends, SideEffects::default(), now).await?;
        }
        // The account's record has no session with this handle, so it has proved nothing that could be fresh.
        let session = Session {
            handle: SessionHandle::from(*value.id.as_bytes()),
            holder: value.holder,
            kind: SessionKind::Account,
            begun_at: now,
            ends_at: now,
            pending: None,
        };
        Ok(Some(VisitState { session, now, level, must_enrol: self.holders.lacks_second_factor(&holder), holder }))
    }
}

/// Returns the number of the day, in UTC.
const fn day(at: Timestamp) -> i64 {
    at.as_millis().div_euclid(24 * 60 * 60 * 1000)
}
