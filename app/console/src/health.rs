//! The store and the mail server, as this instance sees them.

use postern_admin::status_api::Process;
use postern_admin::{Administration, MailStatus, Result};
use postern_core::port::{MailServer, StoreStatus};
use postern_web::ui::prelude::*;

use super::components::Status;

pub struct Health {
    pub store: StoreStatus,
    /// `None` in the demo.
    pub mail_server: Option<MailServer>,
    /// Why the last attempt to reach the mail server failed, if it did.
    pub mail_failure: Option<String>,
    pub mail: MailStatus,
}

impl Health {
    pub async fn load(admin: &Administration, process: &dyn Process) -> Result<Self> {
        Ok(Self {
            mail: admin.email().status().await?,
            store: process.store_status().await,
            mail_server: process.mail_server(),
            mail_failure: process.mail_failure(),
        })
    }

    pub fn store_status(&self) -> AnyView {
        if self.store.is_up {
            status(Tone::Positive, t!("console-health-up"))
        } else {
            status(Tone::Negative, t!("console-health-store-down"))
        }
    }

    pub fn mail_status(&self) -> AnyView {
        match (&self.mail_failure, self.mail.last_sent_at) {
            (Some(_), _) => status(Tone::Negative, t!("console-health-mail-down")),
            (None, Some(_)) => status(Tone::Positive, t!("console-health-up")),
            (None, None) => status(Tone::Neutral, t!("console-health-email", "none")),
        }
    }
}

/// Shows the state of a part of the portal.
pub fn status(tone: Tone, text: String) -> AnyView {
    view! { <Status tone icon=tone.icon() text /> }.into_any()
}
