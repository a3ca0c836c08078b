//! Notifications: emails that tell owners about changes to their account and about sign-ins from new browsers.

use std::sync::Arc;

use super::links::Links;
use super::state::{address_of, former_addresses};
use crate::backend::Backend;
use crate::email::{AccountChange, ChangeOrigin, EmailQueue, Notification};
use crate::i18n;
use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::model::{Email, EventSource, Language, SessionContext, Timestamp, User, UserId};

/// Emails to queue once the account change is committed.
pub type Notifications = Vec<Notification>;

/// Renders and queues notification emails.
#[derive(Clone)]
pub struct Notifier {
    backend: Arc<Backend>,
    pub(crate) emails: EmailQueue,
    links: Links,
}

impl Notifier {
    pub(crate) fn new(backend: Arc<Backend>, emails: EmailQueue, links: Links) -> Self {
        Self { backend, emails, links }
    }

    /// Renders the notification for the account owner. Anonymous users get none.
    pub(crate) fn prepare(
        &self,
        user: &User,
        context: &SessionContext,
        change: &AccountChange,
        now: Timestamp,
    ) -> Result<Notifications, InternalError> {
        let origin = ChangeOrigin {
            source: context.network.into(),
            browser: context.browser.name.clone(),
            session: Some(context.session.handle),
            at: now,
        };
        self.render(context.session.user, user, origin, change)
    }

    /// As [`Self::prepare`], for a change that an operator made.
    pub(crate) fn prepare_for_operator(
        &self,
        id: UserId,
        user: &User,
        change: &AccountChange,
    ) -> Result<Notifications, InternalError> {
        self.render(id, user, ChangeOrigin::operator(self.backend.now()), change)
    }

    fn render(
        &self,
        id: UserId,
        user: &User,
        origin: ChangeOrigin,
        change: &AccountChange,
    ) -> Result<Notifications, InternalError> {
        let Some(to) = user.account.as_ref().and(address_of(user)?) else { return Ok(Notifications::new()) };
        // An attacker with mailbox access must not be able to undo a recovery, and an owner cannot undo what an
        // operator took away.
        let is_recovery = origin.session.is_some_and(|session| assurance::is_recovering(user, session, origin.at));
        let is_reportable = match change {
            AccountChange::Deleted | AccountChange::Reported(_) | AccountChange::AddressRestored(_) => false,
            AccountChange::KeyApproved(_) => true,
            _ => !is_recovery && origin.source != EventSource::Operator,
        };
        let link = if is_reportable { self.links.report_link(user, id, &origin, change.kind())? } else { None };
        let support = self.backend.settings.support.as_deref();
        let render = || Notification::new(self.emails.sender(), to, change, origin, link, support);
        Ok(vec![i18n::with_language(language_of(user), render)])
    }

    /// Queues notifications. Failures are only logged, because the account change is already committed.
    pub(crate) async fn send(&self, notifications: Notifications, now: Timestamp) {
        for notification in &notifications {
            let merge_links = |first: &str, second: &str| self.links.merge_report_links(first, second);
            if let Err(error) = self.emails.enqueue_notification(notification, merge_links, now).await {
                tracing::error!(%error, at = %now, "failed to queue a notification");
            }
        }
    }
}

/// Returns the account's language, falling back to the request's.
fn language_of(user: &User) -> Language {
    user.account.as_ref().map_or_else(i18n::current, |account| account.language)
}

/// Copies the account deletion notice to former email addresses that are still restorable. An attacker may have changed
/// the address, and deletion invalidates the link that would undo that.
pub(crate) fn deletion_notifications(
    user: &User,
    mut notifications: Notifications,
    now: Timestamp,
) -> Result<Notifications, InternalError> {
    let Some(notification) = notifications.first().cloned() else { return Ok(notifications) };
    for to in former_addresses(user, now)? {
        let email = Email { to, ..notification.email.clone() };
        notifications.push(Notification { email, ..notification.clone() });
    }
    Ok(notifications)
}
