//! The transport trait, the demo outbox, and a transport that can be replaced on reload.

use std::sync::{Arc, PoisonError, RwLock};

use async_trait::async_trait;
use postern_app::email::DemoOutbox;
use postern_core::model::Email;
use postern_core::port::{DeliveryError, Mailer};

/// A [`Mailer`] with a health check.
#[async_trait]
pub trait Transport: Mailer {
    /// Checks availability without sending an email.
    ///
    /// # Errors
    ///
    /// Fails if the server is unreachable or rejects the credentials or the sender.
    async fn probe(&self) -> Result<(), DeliveryError> {
        Ok(())
    }
}

/// Demo transport that shows each email at `/outbox` to the session that requested it.
pub struct Outbox(pub DemoOutbox);

impl Transport for Outbox {}

#[async_trait]
impl Mailer for Outbox {
    async fn deliver(&self, email: &Email, _id: &str) -> Result<(), DeliveryError> {
        let Some(session) = email.requested_by else {
            tracing::info!(to = ?email.to, "the demo dropped an email that no session caused");
            return Ok(());
        };
        self.0.deliver(session, email).await.map_err(|error| DeliveryError::Transient(error.to_string()))
    }
}

/// A transport that can be swapped when the configuration is reloaded.
pub struct ReloadableTransport(RwLock<Arc<dyn Transport>>);

impl ReloadableTransport {
    pub fn new(transport: Arc<dyn Transport>) -> Self {
        Self(RwLock::new(transport))
    }

    /// Replaces the transport for further emails. Deliveries in progress keep the old one.
    pub fn replace(&self, transport: Arc<dyn Transport>) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = transport;
    }

    fn current(&self) -> Arc<dyn Transport> {
        Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner))
    }
}

#[async_trait]
impl Mailer for ReloadableTransport {
    async fn deliver(&self, email: &Email, id: &str) -> Result<(), DeliveryError> {
        self.current().deliver(email, id).await
    }
}

#[async_trait]
impl Transport for ReloadableTransport {
    async fn probe(&self) -> Result<(), DeliveryError> {
        self.current().probe().await
    }
}
