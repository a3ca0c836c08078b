//! Emails: each kind fills the same two templates, `templates/email.txt` and `templates/email.html`, in the current
//! language. Their sentences are in `words/emails.rs` and `words/notifications.rs`.

mod code;
mod digest;
mod news;

use std::time::Duration;

use askama::Template;

use crate::i18n;
use crate::i18n::time;
use postern_core::model::{ApiKey, Language, Letter, MailAddress, Secret, SessionHandle, Timestamp};
use postern_core::rules::limits::{INVITATION_LIFETIME, NOTIFICATION_LIFETIME};

pub use code::{CodeForm, email_code};
pub use digest::{Repeated, digest};
pub use news::{News, Notification, OPERATOR, news, report_effects, report_next_steps};

/// The portal, as every email names it.
#[derive(Clone, Copy, Debug)]
pub struct LetterSender<'a> {
    pub portal: &'a str,
    pub origin: &'a str,
}

/// The recipient of an email, and how long it may be delivered.
#[derive(Clone, Debug)]
pub struct Envelope {
    pub to: MailAddress,
    pub written_at: Timestamp,
    pub lasts: Duration,
    pub asked_by: Option<SessionHandle>,
}

/// The data of the templates.
struct Email<'a> {
    from: LetterSender<'a>,
    text: EmailText,
    /// A code or an API key, which has its own line.
    code: Option<&'a str>,
    list: Vec<String>,
    /// Labels and values.
    details: Vec<(String, String)>,
    /// The target of the button.
    link: Option<String>,
}

#[derive(Template)]
#[template(path = "email.txt", escape = "none")]
struct PlainText<'a> {
    email: &'a Email<'a>,
    sender: &'a str,
}

#[derive(Template)]
#[template(path = "email.html")]
struct Html<'a> {
    email: &'a Email<'a>,
    sender: &'a str,
    subject: &'a str,
    language: Language,
}

impl<'a> Email<'a> {
    const fn new(from: LetterSender<'a>, text: EmailText, link: Option<String>) -> Self {
        Self { from, text, code: None, list: Vec::new(), details: Vec::new(), link }
    }

    /// Returns the font size: large for codes, small for API keys, so that they fit on one line where possible.
    fn code_size(&self) -> &'static str {
        if self.code.is_some_and(|code| code.len() > 8) { "17px" } else { "32px" }
    }

    fn put(&self, cover: Envelope) -> Letter {
        let Envelope { to, written_at, lasts, asked_by } = cover;
        let LetterSender { portal, origin } = self.from;
        let subject = format!("{portal}: {}", self.text.subject);
        let sender = t!("mail-sender", portal = portal, origin = origin);
        let text = rendered(&PlainText { email: self, sender: &sender });
        let html = rendered(&Html { email: self, sender: &sender, subject: &subject, language: i18n::current() });
        Letter { to, subject: Secret::new(subject), text, html, written_at, ends: written_at + lasts, asked_by }
    }
}

/// Renders a template. Writing text into a string cannot fail.
fn rendered(template: &impl Template) -> Secret<String> {
    Secret::new(template.render().unwrap_or_default())
}

/// Writes the email with an API key. The email expires together with the key.
pub fn api_key(from: LetterSender<'_>, cover: Envelope, key: &ApiKey) -> Letter {
    let text = EmailText {
        subject: t!("mail-api-key", "subject"),
        heading: t!("mail-api-key"),
        text: t!("mail-api-key", "text"),
        question: None,
        button: t!("mail-api-key", "button"),
        notes: vec![t!("mail-api-key", "note", hours = cover.lasts.as_secs() / 3600), t!("mail-api-key", "unexpected")],
    };
    let key = key.to_string();
    let link = format!("{}/clients", from.origin);
    Email { code: Some(&key), ..Email::new(from, text, Some(link)) }.put(cover)
}

/// Writes the invitation to create an account. It contains no secret: sign-up also needs a code that is sent to this
/// address. The email expires together with the invitation.
pub fn invitation(from: LetterSender<'_>, to: MailAddress, now: Timestamp) -> Letter {
    let text = EmailText {
        subject: t!("mail-invitation", "subject"),
        heading: t!("mail-invitation", portal = from.portal),
        text: t!("mail-invitation", "text", days = INVITATION_LIFETIME.as_secs() / 86_400),
        question: None,
        button: t!("mail-invitation", "button"),
        notes: vec![t!("mail-invitation", "note"), t!("mail-invitation", "unexpected")],
    };
    let cover = Envelope { to, written_at: now, lasts: INVITATION_LIFETIME, asked_by: None };
    Email::new(from, text, Some(format!("{}/sign-in", from.origin))).put(cover)
}

/// Writes the email that tells an owner that the portal was restored from a backup of the time `as_of`.
pub fn restored(from: LetterSender<'_>, to: MailAddress, as_of: Timestamp, now: Timestamp) -> Letter {
    let cover = Envelope { to, written_at: now, lasts: NOTIFICATION_LIFETIME, asked_by: None };
    let text = EmailText {
        subject: t!("mail-restored", "subject"),
        heading: t!("mail-restored"),
        text: t!("mail-restored", "text", as_of = time::full(as_of)),
        question: Some(t!("mail-restored", "question")),
        button: t!("mail-restored", "button"),
        notes: vec![t!("mail-restored", "note")],
    };
    Email::new(from, text, Some(format!("{}/sign-in", from.origin))).put(cover)
}

/// Writes the email with which an operator tests the delivery of emails.
pub fn test(from: LetterSender<'_>, to: MailAddress, now: Timestamp) -> Letter {
    let cover = Envelope { to, written_at: now, lasts: Duration::from_mins(5), asked_by: None };
    let text = EmailText {
        subject: t!("mail-test", "subject"),
        heading: t!("mail-test"),
        text: t!("mail-test", "text"),
        question: None,
        button: t!("mail-test", "button"),
        notes: vec![],
    };
    Email::new(from, text, Some(format!("{}/", from.origin))).put(cover)
}

/// The texts of one email. The templates add its code, its details and its link.
#[derive(Clone, Debug)]
struct EmailText {
    /// What happened, for the subject line.
    subject: String,
    heading: String,
    text: String,
    /// Shown before the button.
    question: Option<String>,
    button: String,
    /// Paragraphs below the button.
    notes: Vec<String>,
}

#[cfg(test)]
mod tests;
