//! The SMTP client. It sends commands one by one instead of using lettre's transport, so that an error can be
//! attributed to the connection, the sender, the recipient or the content.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};

use anyhow::bail;
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use lettre::Message;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart};
use lettre::transport::smtp::Error;
use lettre::transport::smtp::client::AsyncSmtpConnection;
use lettre::transport::smtp::commands::{self, Data, Rcpt};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
use postern_app::email::{self, Sender};
use postern_app::i18n;
use postern_core::model::{Email, EmailAddress, Language, Timestamp};
use postern_core::port::{DeliveryError, Entropy, Mailer};
use tokio::sync::Semaphore;
use tokio::time::{Instant, timeout};

use super::auth::authenticate;
use super::reply::{Failure, Step, delivery_error};
use super::tls::Tls;
use super::transport::Transport;
use crate::config::{Config, Mail, SmtpEncryption, SmtpServer, SmtpSettings};

const MAX_CONNECTIONS: usize = 4;
const MAX_IDLE_CONNECTIONS: usize = 2;
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// Timeout for sending one email, including acquiring a connection.
const SEND_TIMEOUT: Duration = Duration::from_secs(20);

/// A pool of connections to an SMTP server.
pub struct Smtp {
    settings: SmtpSettings,
    tls: Option<Tls>,
    timeout: Duration,
    permits: Semaphore,
    idle: Mutex<Vec<(AsyncSmtpConnection, Instant)>>,
}

impl Smtp {
    /// Creates a pool without connecting.
    ///
    /// # Errors
    ///
    /// Fails if TLS cannot be set up for the host name or with the additional CA certificates.
    pub fn new(settings: &SmtpSettings) -> Result<Self, Error> {
        let tls = || Tls::new(&settings.server.host, settings.extra_roots.as_deref());
        let tls = (settings.server.encryption != SmtpEncryption::None).then(tls).transpose()?;
        let permits = Semaphore::new(MAX_CONNECTIONS);
        Ok(Self { settings: settings.clone(), tls, timeout: SEND_TIMEOUT, permits, idle: Mutex::default() })
    }

    fn from_config(config: &Config) -> anyhow::Result<Self> {
        match &config.mail {
            Mail::Demo => bail!("smtp.url is not set; the demo shows its emails at /outbox"),
            Mail::Smtp(settings) => Ok(Self::new(settings)?),
        }
    }

    #[must_use]
    pub fn with_timeout(self, timeout: Duration) -> Self {
        Self { timeout, ..self }
    }

    /// Runs an SMTP transaction within the connection limit and the timeout. lettre's timeout only covers connecting.
    async fn run(&self, transaction: impl Future<Output = Result<(), Failure>>) -> Result<(), DeliveryError> {
        let limited = async {
            let _permit = self.permits.acquire().await;
            transaction.await
        };
        let server = format!("mail server {}:{} (smtp.url)", self.settings.server.host, self.settings.server.port);
        match timeout(self.timeout, limited).await {
            Ok(result) => result.map_err(|failure| delivery_error(failure, &server)),
            Err(_) => {
                Err(DeliveryError::Transient(format!("{server} timed out after {} s", self.timeout.as_secs_f32())))
            }
        }
    }

    /// Sends one email. After an error the connection is dropped without `QUIT`, to which the server may not reply.
    async fn send(&self, message: Message) -> Result<(), Failure> {
        let content = message.formatted();
        let mut connection = self.begin_transaction(!content.is_ascii()).await?;
        for to in message.envelope().to() {
            connection.command(Rcpt::new(to.clone(), vec![])).await.map_err(|error| (Step::Recipient, error))?;
        }
        connection.command(Data).await.map_err(|error| (Step::Content, error))?;
        connection.message(&content).await.map_err(|error| (Step::Content, error))?;
        let mut idle = self.idle();
        if idle.len() < MAX_IDLE_CONNECTIONS {
            idle.push((connection, Instant::now()));
        }
        Ok(())
    }

    /// Returns a connection on which `MAIL FROM` was accepted.
    async fn begin_transaction(&self, is_8bit: bool) -> Result<AsyncSmtpConnection, Failure> {
        let mut connection = self.connection().await?;
        let use_8bit = is_8bit && connection.server_info().supports_feature(Extension::EightBitMime);
        let parameters = Vec::from_iter(use_8bit.then_some(MailParameter::Body(MailBodyParameter::EightBitMime)));
        let command = commands::Mail::new(Some(self.settings.from.email.clone()), parameters);
        connection.command(command).await.map_err(|error| (Step::Sender, error))?;
        Ok(connection)
    }

    /// Reuses an idle connection or opens a new one.
    async fn connection(&self) -> Result<AsyncSmtpConnection, Failure> {
        let pop_idle = || self.idle().pop();
        while let Some((mut connection, since)) = pop_idle() {
            if since.elapsed() < IDLE_TIMEOUT && connection.test_connected().await {
                return Ok(connection);
            }
        }
        let SmtpServer { host, port, encryption, credentials } = &self.settings.server;
        let tls = self.tls.as_ref().map(|tls| tls.parameters.clone());
        let (implicit_tls, starttls) = if *encryption == SmtpEncryption::StartTls { (None, tls) } else { (tls, None) };
        let (server, ehlo) = ((host.as_str(), *port), ClientId::Domain(self.settings.ehlo_name.clone()));
        let connection = AsyncSmtpConnection::connect_tokio1(server, Some(SEND_TIMEOUT), &ehlo, implicit_tls, None);
        let mut connection = connection.await.map_err(|error| (Step::Greeting, error))?;
        if let Some(parameters) = starttls {
            connection.starttls(parameters, &ehlo).await.map_err(|error| (Step::Greeting, error))?;
        }
        if let Some(tls) = &self.tls {
            tls.check_pin(&connection)?;
        }
        if let Some(credentials) = credentials {
            authenticate(&mut connection, &ehlo, credentials).await?;
        }
        Ok(connection)
    }

    fn idle(&self) -> MutexGuard<'_, Vec<(AsyncSmtpConnection, Instant)>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[async_trait]
impl Mailer for Smtp {
    async fn deliver(&self, email: &Email, id: &str) -> Result<(), DeliveryError> {
        let message = compose(email, &self.settings.from, id)
            .map_err(|error| DeliveryError::Permanent(format!("cannot build the message: {error}")))?;
        self.run(Box::pin(self.send(message))).await
    }
}

#[async_trait]
impl Transport for Smtp {
    async fn probe(&self) -> Result<(), DeliveryError> {
        self.run(async { self.begin_transaction(false).await.map(drop) }).await
    }
}

/// Builds a multipart text and HTML message. `id` is the unique local part of the Message-ID.
fn compose(email: &Email, from: &Mailbox, id: &str) -> anyhow::Result<Message> {
    let to = Mailbox::new(None, email.to.to_punycode().parse()?);
    // Asks recipients' systems not to send automatic replies (RFC 3834 §5).
    let auto_submitted = HeaderName::new_from_ascii_str("Auto-Submitted");
    let body = MultiPart::alternative_plain_html(email.text.expose().clone(), email.html.expose().clone());
    let message = Message::builder()
        .from(from.clone())
        .to(to)
        .date(SystemTime::UNIX_EPOCH + Duration::from_secs(email.created_at.unix_secs()))
        .message_id(Some(format!("<{id}@{}>", from.email.domain())))
        .raw_header(HeaderValue::new(auto_submitted, "auto-generated".to_owned()))
        .subject(email.subject.expose().as_str())
        .multipart(body)?;
    Ok(message)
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
    let sender =
        Sender { portal: &config.portal_name, origin: config.public_origin.as_str(), branding: &config.branding };
    let email = i18n::with_language(language, || email::test(sender, to, now));
    let mut id = [0; 16];
    entropy.fill(&mut id);
    Ok(Smtp::from_config(config)?.deliver(&email, &HEXLOWER.encode(&id)).await?)
}
