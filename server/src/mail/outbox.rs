//! The mail delivery of the demo: emails are only shown to the session that caused them.

use std::sync::Arc;

use async_trait::async_trait;
use postern_app::Services;
use postern_core::model::Letter;
use postern_core::port::{DeliveryError, Mailer};

use super::Carrier;

/// Delivers emails to the page `/outbox`.
pub struct Outbox {
    portal: Arc<Services>,
}

impl Outbox {
    pub const fn new(portal: Arc<Services>) -> Self {
        Self { portal }
    }
}

#[async_trait]
impl Mailer for Outbox {
    async fn deliver(&self, letter: &Letter, _id: &str) -> Result<(), DeliveryError> {
        if letter.asked_by.is_none() {
            tracing::info!(to = ?letter.to, "the demo dropped an email that no session caused");
            return Ok(());
        }
        self.portal.demo.deliver(letter).await.map_err(|fault| DeliveryError::Transient(fault.to_string()))
    }
}

/// The outbox is always available.
#[async_trait]
impl Carrier for Outbox {
    async fn reach(&self) -> Result<(), DeliveryError> {
        Ok(())
    }
}
