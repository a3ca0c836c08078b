//! Lets operators test the delivery of emails.

use data_encoding::HEXLOWER;
use postern_app::email::{self, Sender};
use postern_core::model::{Language, MailAddress, Timestamp};
use postern_core::port::{DeliveryError, Entropy, Mailer};

use super::{Carrier, Smtp, SmtpError};
use crate::config::{Config, Mail};
use postern_app::i18n;

/// Error returned when the mail server cannot be reached or refuses the email.
#[derive(Debug, thiserror::Error)]
pub enum MailError {
    #[error("there is no mail server: smtp.url is not set, and the demo shows its emails at /outbox")]
    Demo,
    #[error(transparent)]
    Settings(#[from] SmtpError),
    #[error(transparent)]
    DeliveryError(#[from] DeliveryError),
}

/// Connects to the mail server with the configured credentials, without sending an email.
pub async fn reach(config: &Config) -> Result<(), MailError> {
    Ok(smtp(config)?.reach().await?)
}

/// Sends an email directly instead of queueing it, so that the result is the mail server's reply.
pub async fn send_test_email(
    config: &Config,
    to: MailAddress,
    language: Language,
    now: Timestamp,
    entropy: &dyn Entropy,
) -> Result<(), MailError> {
    let sender = Sender { portal: &config.portal_name, origin: config.public_origin.as_str() };
    let email = i18n::write_in(language, || email::test(sender, to, now));
    let mut id = [0; 16];
    entropy.fill(&mut id);
    Ok(smtp(config)?.deliver(&email, &HEXLOWER.encode(&id)).await?)
}

fn smtp(config: &Config) -> Result<Smtp, MailError> {
    match &config.mail {
        Mail::Demo => Err(MailError::Demo),
        Mail::Smtp(settings) => Ok(Smtp::new(settings)?),
    }
}
