//! The SMTP client. It sends commands one by one instead of using lettre's transport, so that an error can be
//! attributed to the connection, the sender, the recipient or the content.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};

use anyhow::bail;
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart};
use lettre::transport::smtp::Error;
use lettre::transport::smtp::client::AsyncSmtpConnection;
use lettre::transport::smtp::commands::{self, Data, Rcpt};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
use lettre::{Address, Message};
use postern_config::{Config, Mail, SmtpEncryption, SmtpServer, SmtpSettings};
use postern_core::model::{Email, EmailAddress, Language, Timestamp};
use postern_core::port::{DeliveryError, Entropy, MailServer, Mailer};
use postern_identity::email::{self, Sender};
use postern_identity::i18n;
use tokio::time::{Instant, timeout};

use super::auth::authenticate;
use super::reply::{Failure, Step, blames_sender, delivery_error};
use super::tls::Tls;
use super::transport::Transport;

/// How long an unused connection stays open.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// Timeout for sending one email, including acquiring a connection.
const SEND_TIMEOUT: Duration = Duration::from_secs(20);
/// How long a probe waits for the reply to `QUIT`.
const QUIT_TIMEOUT: Duration = Duration::from_secs(1);

/// A pool of connections to an SMTP server. It has no more connections than there have been parallel deliveries.
pub struct Smtp {
    settings: SmtpSettings,
    tls: Option<Tls>,
    timeout: Duration,
    idle_timeout: Duration,
    /// Unused connections with the time of their last use, oldest first.
    idle: Mutex<Vec<(AsyncSmtpConnection, Instant)>>,
    /// The recipient of the last accepted email. Until there is one, the sender.
    known_recipient: Mutex<Address>,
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
        Ok(Self {
            settings: settings.clone(),
            tls,
            timeout: SEND_TIMEOUT,
            idle_timeout: IDLE_TIMEOUT,
            idle: Mutex::default(),
            known_recipient: Mutex::new(settings.from.email.clone()),
        })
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

    #[must_use]
    pub fn with_idle_timeout(self, idle_timeout: Duration) -> Self {
        Self { idle_timeout, ..self }
    }

    /// Runs an SMTP transaction within the timeout. lettre's timeout only covers connecting.
    async fn run(&self, transaction: impl Future<Output = Result<(), Failure>>) -> Result<(), DeliveryError> {
        let server = format!("mail server {}:{} (smtp.url)", self.settings.server.host, self.settings.server.port);
        match timeout(self.timeout, transaction).await {
            Ok(result) => result.map_err(|failure| delivery_error(failure, &server)),
            Err(_) => {
                Err(DeliveryError::Transient(format!("{server} timed out after {} s", self.timeout.as_secs_f32())))
            }
        }
    }

    /// Sends one email. After an error the connection is dropped without `QUIT`, to which the server may not reply.
    async fn send(&self, OutgoingMessage { to, data }: &OutgoingMessage) -> Result<(), Failure> {
        let mut connection = self.begin_transaction(!data.is_ascii()).await?;
        if let Err(error) = connection.command(Rcpt::new(to.clone(), vec![])).await {
            return Err(self.attribute_refusal(&mut connection, error).await);
        }
        connection.command(Data).await.map_err(|error| (Step::Content, error))?;
        // lettre's `message` writes the last line separately. Nagle's algorithm holds that back until the server has
        // acknowledged the rest, which a delayed ACK postpones by 40 ms.
        connection.command(data).await.map_err(|error| (Step::Content, error))?;
        self.idle().push((connection, Instant::now()));
        self.known_recipient().clone_from(to);
        Ok(())
    }

    /// Finds out whether a refused `RCPT TO` concerns all emails, by naming a known recipient. Nothing is sent to it.
    /// A server may relay to some domains only, and anybody can request a code for another.
    async fn attribute_refusal(&self, connection: &mut AsyncSmtpConnection, error: Error) -> Failure {
        let known = self.known_recipient().clone();
        if blames_sender(&error) && connection.command(Rcpt::new(known, vec![])).await.is_ok() {
            Failure::OneRecipient(error)
        } else {
            Failure::Smtp(Step::Recipient, error)
        }
    }

    /// Begins a transaction and quits, because servers log a dropped connection as a fault.
    async fn check_sender(&self) -> Result<(), Failure> {
        let mut connection = self.begin_transaction(false).await?;
        let _ = timeout(QUIT_TIMEOUT, connection.quit()).await;
        Ok(())
    }

    /// Returns a connection on which `MAIL FROM` was accepted.
    async fn begin_transaction(&self, is_8bit: bool) -> Result<AsyncSmtpConnection, Failure> {
        self.close_idle_connections();
        let idle = self.idle().pop();
        // The server may have closed the connection, or may limit the emails on each. Trying it saves the round trip of
        // a `NOOP`, and is safe because no part of the email has been sent yet.
        if let Some((mut connection, _)) = idle
            && self.send_mail_from(&mut connection, is_8bit).await.is_ok()
        {
            return Ok(connection);
        }
        let mut connection = self.connect().await?;
        self.send_mail_from(&mut connection, is_8bit).await.map_err(|error| (Step::Sender, error))?;
        Ok(connection)
    }

    async fn send_mail_from(&self, connection: &mut AsyncSmtpConnection, is_8bit: bool) -> Result<(), Error> {
        let use_8bit = is_8bit && connection.server_info().supports_feature(Extension::EightBitMime);
        let parameters = Vec::from_iter(use_8bit.then_some(MailParameter::Body(MailBodyParameter::EightBitMime)));
        connection.command(commands::Mail::new(Some(self.settings.from.email.clone()), parameters)).await.map(drop)
    }

    /// Opens a connection, sets up TLS and logs in.
    async fn connect(&self) -> Result<AsyncSmtpConnection, Failure> {
        let SmtpServer { host, port, encryption, credentials } = &self.settings.server;
        let tls = self.tls.as_ref().map(|tls| tls.parameters.clone());
        let (implicit_tls, starttls) = if *encryption == SmtpEncryption::StartTls { (None, tls) } else { (tls, None) };
        let server = (host.as_str(), *port);
        let ehlo = ClientId::Domain(self.settings.ehlo_name.clone());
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

    fn known_recipient(&self) -> MutexGuard<'_, Address> {
        self.known_recipient.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[async_trait]
impl Mailer for Smtp {
    async fn deliver(&self, email: &Email, id: &str) -> Result<(), DeliveryError> {
        let message = compose(email, &self.settings.from, id)
            .map_err(|error| DeliveryError::Permanent(format!("cannot build the message: {error}")))?;
        self.run(Box::pin(self.send(&message))).await
    }
}

#[async_trait]
impl Transport for Smtp {
    async fn probe(&self) -> Result<(), DeliveryError> {
        self.run(Box::pin(self.check_sender())).await
    }

    fn close_idle_connections(&self) {
        self.idle().retain(|(_, last_used)| last_used.elapsed() < self.idle_timeout);
    }

    fn server(&self) -> Option<MailServer> {
        let SmtpSettings { server, from, .. } = &self.settings;
        Some(MailServer { address: format!("{}:{}", server.host, server.port), sender: from.to_string() })
    }
}

/// An email that is ready to be sent.
struct OutgoingMessage {
    to: Address,
    /// What follows the `DATA` command, including the line that ends it.
    data: String,
}

/// Builds a multipart text and HTML message. `id` is the unique local part of the Message-ID.
fn compose(email: &Email, from: &Mailbox, id: &str) -> anyhow::Result<OutgoingMessage> {
    let to: Address = email.to.to_punycode().parse()?;
    // Asks recipients' systems not to send automatic replies (RFC 3834 §5).
    let auto_submitted = HeaderName::new_from_ascii_str("Auto-Submitted");
    let body = MultiPart::alternative_plain_html(email.text.expose().clone(), email.html.expose().clone());
    let message = Message::builder()
        .from(from.clone())
        .to(Mailbox::new(None, to.clone()))
        .date(SystemTime::UNIX_EPOCH + Duration::from_secs(email.created_at.unix_secs()))
        .message_id(Some(format!("<{id}@{}>", from.email.domain())))
        .raw_header(HeaderValue::new(auto_submitted, "auto-generated".to_owned()))
        .subject(email.subject.expose().as_str())
        .multipart(body)?;
    // Doubles each dot that begins a line (RFC 5321 §4.5.2). The first line is a header, so it begins with none.
    let data = String::from_utf8(message.formatted())?.replace("\r\n.", "\r\n..") + "\r\n.\r\n";
    Ok(OutgoingMessage { to, data })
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
        Sender { portal: &config.settings.name, origin: config.public_origin.as_str(), branding: &config.branding };
    let email = i18n::with_language(language, || email::test(sender, to, now));
    let mut id = [0; 16];
    entropy.fill(&mut id);
    Ok(Smtp::from_config(config)?.deliver(&email, &HEXLOWER.encode(&id)).await?)
}
