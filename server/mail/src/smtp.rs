//! The SMTP client. It also *attributes* each failure, which means finding out whether the failure concerns one email
//! or all emails.
//!
//! Up to `MAIL FROM`, the server knows nothing about the email, so a failure concerns all emails. A failure after that
//! step is ambiguous. The provider's quota may be used up, or a user may have entered a bad address or a name that a
//! spam filter blocks. To tell these apart, the client repeats the failed step with an address or a message that the
//! user did not choose. See `docs/develop/decisions.md#a-second-attempt-confirms-a-mail-outage`.

use std::time::Duration;

use anyhow::bail;
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use lettre::Address;
use parking_lot::Mutex;
use postern_config::{Config, Mail, SmtpServer, SmtpSettings};
use postern_core::model::{Email, EmailAddress, EmailKind, Language, Timestamp};
use postern_core::port::{DeliveryError, Entropy, MailServer, Mailer};
use postern_identity::email::{self, Sender};
use postern_identity::i18n;
use tokio::time::Instant;

use super::delivery_checks::DeliveryChecks;
use super::message::OutgoingMessage;
use super::pool::Pool;
use super::reply::{Failure, Step};
use super::timeouts::Timeouts;
use super::transport::Transport;

/// A client for one SMTP server.
pub struct Smtp {
    pool: Pool,
    timeouts: fn(EmailKind) -> Timeouts,
    /// Up to two recipients that the server has accepted before: the very first and the latest. When the server refuses
    /// a recipient, the client tries these addresses to see whether it refuses everybody. The first is never replaced,
    /// so that an attacker cannot choose both.
    known_recipients: Mutex<Vec<Address>>,
    /// The recent delivery checks. The lock is held while a check is being sent.
    delivery_checks: tokio::sync::Mutex<DeliveryChecks>,
}

impl Smtp {
    /// Creates a client without connecting.
    ///
    /// # Errors
    ///
    /// Fails if TLS cannot be set up for the host name or with the certificates of `smtp.ca_file`.
    pub fn new(settings: &SmtpSettings) -> anyhow::Result<Self> {
        Ok(Self {
            pool: Pool::new(settings)?,
            timeouts: Timeouts::for_email,
            known_recipients: Mutex::default(),
            delivery_checks: tokio::sync::Mutex::default(),
        })
    }

    fn from_config(config: &Config) -> anyhow::Result<Self> {
        match &config.mail {
            Mail::Demo => bail!("smtp.url is not set; the demo shows its emails at /outbox"),
            Mail::Held => {
                bail!("this portal has no mail server (mail.hold); `postern mail show ADDRESS` prints its emails")
            }
            Mail::Smtp(settings) => Self::new(settings),
        }
    }

    #[must_use]
    pub const fn with_timeouts(mut self, timeouts: fn(EmailKind) -> Timeouts) -> Self {
        self.timeouts = timeouts;
        self
    }

    #[must_use]
    pub const fn with_idle_timeout(mut self, idle_timeout: Duration) -> Self {
        self.pool.idle_timeout = idle_timeout;
        self
    }

    /// Finds out whether a failed `RCPT TO` concerns only this recipient, by offering the server other recipients.
    async fn attribute_recipient_failure(&self, failure: &Failure, to: &Address) -> DeliveryError {
        let mut others: Vec<_> =
            self.known_recipients.lock().iter().rev().filter(|known| *known != to).cloned().collect();
        if others.is_empty() && failure.is_bad_address() {
            return failure.for_one_email();
        }
        // After a timeout, try only the sender's own address. Any reply shows that the server is not hanging, and the
        // known recipients might be slow too.
        if !failure.has_reply() {
            others.clear();
        }
        // Try the sender's own address too. If the recipient was refused by a policy, do so only when no other address
        // is known, because a server that has stopped relaying still accepts its own addresses.
        if others.is_empty() || !failure.is_recipient_policy() {
            others.push(self.pool.settings.from.email.clone());
        }

        for other in &others {
            match self.pool.check_recipient(other, (self.timeouts)(EmailKind::Test)).await {
                Ok(()) => return failure.for_one_email(),
                Err(check) if check.step() != Step::Recipient => return self.outage(&check),
                Err(check) if check.has_reply() && !failure.has_reply() => return failure.for_one_email(),
                Err(_) => {}
            }
        }
        // The other recipients failed too. That does not prove an outage, because their mailboxes may not exist either.
        DeliveryError::Unattributed(failure.reason())
    }

    /// Finds out whether a failed `DATA` concerns only this email, by sending a delivery check (a fixed message) to the
    /// sender's own address. If no check may be sent yet, the email is deferred.
    async fn attribute_content_failure(&self, failure: &Failure, id: &str) -> DeliveryError {
        if failure.is_bad_address() {
            return failure.for_one_email();
        }

        let checks = self.delivery_checks.try_lock().ok();
        let checks = checks.filter(|checks| checks.is_due(id, failure.is_permanent(), Instant::now()));
        let Some(mut checks) = checks else { return DeliveryError::RecipientDeferred(failure.reason()) };

        let SmtpSettings { from, ehlo_name, .. } = &self.pool.settings;
        let Ok(message) = OutgoingMessage::delivery_check(from, ehlo_name, id) else {
            return DeliveryError::Unattributed(failure.reason());
        };

        match self.pool.send(&message, EmailKind::Test, Timeouts::URGENT).await {
            Ok(()) => {
                checks.record(id, Instant::now());
                failure.for_one_email()
            }
            // A refusal of the sender's address proves nothing, because that address may have no mailbox.
            Err(check) if check.step() == Step::Recipient || check.is_bad_address() => {
                DeliveryError::Unattributed(failure.reason())
            }
            Err(check) => self.outage(&check),
        }
    }

    fn outage(&self, failure: &Failure) -> DeliveryError {
        let SmtpServer { host, port, .. } = &self.pool.settings.server;
        failure.for_all_emails(&format!("mail server {host}:{port} (smtp.url)"))
    }

    fn remember_recipient(&self, to: Address) {
        let mut known = self.known_recipients.lock();
        if !known.contains(&to) {
            known.truncate(1);
            known.push(to);
        }
    }
}

#[async_trait]
impl Mailer for Smtp {
    async fn deliver(&self, email: &Email, id: &str) -> Result<(), DeliveryError> {
        let message = OutgoingMessage::new(email, &self.pool.settings.from, id)
            .map_err(|error| DeliveryError::Permanent(format!("cannot build the message: {error}")))?;

        let Err(failure) = self.pool.send(&message, email.kind, (self.timeouts)(email.kind)).await else {
            if email.kind != EmailKind::ServiceCode {
                self.remember_recipient(message.to);
            }
            return Ok(());
        };
        Err(match failure.step() {
            Step::Greeting | Step::Login | Step::Sender => self.outage(&failure),
            Step::Recipient => self.attribute_recipient_failure(&failure, &message.to).await,
            // Send no delivery check if there was no reply. The server may have accepted the email without confirming
            // it, and would do the same with the check.
            Step::Content if !failure.has_reply() => {
                DeliveryError::Unattributed(format!("the server did not confirm the email: {}", failure.reason()))
            }
            Step::Content => self.attribute_content_failure(&failure, id).await,
        })
    }
}

#[async_trait]
impl Transport for Smtp {
    async fn probe(&self) -> Result<(), DeliveryError> {
        self.pool.check_sender().await.map_err(|failure| self.outage(&failure))
    }

    fn close_idle_connections(&self) {
        self.pool.close_idle_connections();
    }

    fn server(&self) -> Option<MailServer> {
        let SmtpSettings { server, from, .. } = &self.pool.settings;
        Some(MailServer { address: format!("{}:{}", server.host, server.port), sender: from.to_string() })
    }
}

/// Connects to the configured SMTP server without sending an email.
///
/// # Errors
///
/// Fails if no server is configured, or if it is unreachable or rejects the credentials or the sender.
pub async fn probe(config: &Config) -> anyhow::Result<()> {
    Ok(Smtp::from_config(config)?.probe().await?)
}

/// Sends a test email, bypassing the queue.
///
/// # Errors
///
/// Fails like [`probe`], and if the server rejects the recipient or the content.
pub async fn send_test_email(
    config: &Config,
    to: EmailAddress,
    language: Language,
    now: Timestamp,
    entropy: &dyn Entropy,
) -> anyhow::Result<()> {
    let sender = Sender {
        portal: &config.settings.name,
        origin: config.public_origin.as_str(),
        branding: &config.branding,
        time_zone: &config.settings.time_zone,
        support: config.settings.support.as_deref(),
    };
    let email = i18n::with_language(language, || email::test(sender, to, now));
    let id: [u8; 16] = entropy.id();
    Ok(Smtp::from_config(config)?.deliver(&email, &HEXLOWER.encode(&id)).await?)
}
