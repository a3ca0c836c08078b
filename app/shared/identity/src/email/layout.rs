//! The layout that all emails share. [`Content`] fills `templates/email.txt` and `templates/email.html`.

use std::time::Duration;

use askama::Template;
use postern_core::model::{Email, EmailAddress, EmailKind, Language, Secret, SessionHandle, TimeZone, Timestamp};
use postern_core::rules::limits::NOTIFICATION_LIFETIME;

use crate::branding::{Accent, Branding, MonogramFill};
use crate::i18n::{self, time};

/// The portal's name, origin, branding, time zone and support contact, for every email.
#[derive(Clone, Copy, Debug)]
pub struct Sender<'a> {
    /// The portal's name, with which most subjects begin.
    pub portal: &'a str,
    /// `scheme://host[:port]`, for links.
    pub origin: &'a str,
    /// The logo and colour of the HTML part.
    pub branding: &'a Branding,
    /// The zone in which times are written.
    pub time_zone: &'a TimeZone,
    /// How to reach the help desk, if that is configured.
    pub support: Option<&'a str>,
}

/// These methods use the portal's time zone explicitly. Commands and background tasks render emails too, so there may
/// be no request from which to take a time zone.
impl Sender<'_> {
    /// Formats a date, as in `15 January 2027`.
    pub fn day(self, at: Timestamp) -> String {
        i18n::with_time_zone(self.time_zone, || time::day(at))
    }

    /// Formats date and time, as in `15 January 2027, 09:00 CET`.
    pub fn day_and_time(self, at: Timestamp) -> String {
        i18n::with_time_zone(self.time_zone, || time::full(at))
    }

    /// Returns the origin without its scheme.
    pub(super) fn host(self) -> String {
        self.origin.split_once("://").map_or(self.origin, |(_, host)| host).to_owned()
    }

    /// Returns a link to a page of the portal.
    pub(super) fn link(self, label: String, path: &str) -> Link {
        Link { label, url: format!("{}{path}", self.origin) }
    }

    /// Returns the support contact, or "your administrator".
    pub(super) fn contact(self) -> String {
        i18n::support_contact(self.support)
    }

    /// Returns the sentence that offers help, if there is a support contact.
    pub(super) fn help(self) -> Option<String> {
        self.support.map(|contact| t!("mail-help", contact = contact))
    }

    /// Returns the first email address in the support contact, which is free text.
    fn support_address(self) -> Option<EmailAddress> {
        let mut words = self.support?.split_whitespace();
        words.find_map(|word| word.trim_matches(['<', '>', '(', ')', ',', ';', '.']).parse().ok())
    }
}

/// Delivery metadata for an email.
#[derive(Clone, Debug)]
pub struct Envelope {
    /// The only recipient.
    pub to: EmailAddress,
    /// When the email was created. `ttl` is measured from this time.
    pub created_at: Timestamp,
    /// How long the email is worth delivering.
    pub ttl: Duration,
    /// The session that asked for the email. A demo shows it in that session's outbox.
    pub requested_by: Option<SessionHandle>,
}

impl Envelope {
    /// Returns the envelope of a notification that no session has requested.
    pub(super) const fn notification(to: EmailAddress, created_at: Timestamp) -> Self {
        Self { to, created_at, ttl: NOTIFICATION_LIFETIME, requested_by: None }
    }
}

/// The content of an email, from top to bottom.
#[derive(Clone, Default)]
pub(super) struct Content {
    pub kind: EmailKind,
    /// The service for which the portal sends the email, if any.
    pub service: Option<String>,
    /// The subject line. With `None`, the subject is the portal's name followed by the heading.
    pub subject: Option<String>,
    pub heading: String,
    pub recipient_name: Option<String>,
    pub text: String,
    pub highlight: Option<Highlight>,
    /// A code or an API key, on a line of its own.
    pub code: Option<Secret<String>>,
    pub quote: Option<Quote>,
    pub panel: Panel,
    /// The main button, which is the next step for a reader who expected the email.
    pub button: Option<Link>,
    pub notes: Vec<String>,
    pub if_unexpected: Option<Advice>,
}

/// A part of the text that the HTML version shows in bold, or as a link if it has a URL.
#[derive(Clone)]
pub(super) struct Highlight {
    pub text: String,
    pub url: Option<String>,
}

/// A person's own words, below a caption that names the person.
#[derive(Clone)]
pub(super) struct Quote {
    pub caption: String,
    pub text: String,
}

/// The box in an email that lists the details, such as when and from where a change was made.
#[derive(Clone, Default)]
pub(super) struct Panel {
    pub caption: Option<String>,
    /// The names of applications, side by side below their monograms.
    pub applications: Vec<String>,
    pub items: Vec<Item>,
    pub details: Vec<String>,
}

impl Panel {
    const fn is_empty(&self) -> bool {
        self.applications.is_empty() && self.items.is_empty() && self.details.is_empty()
    }
}

/// An entry of a list, such as a sign-in method.
#[derive(Clone)]
pub(super) struct Item {
    pub name: String,
    /// A line below the name. It may be empty.
    pub description: String,
}

impl From<String> for Item {
    fn from(name: String) -> Self {
        Self { name, description: String::new() }
    }
}

#[derive(Clone)]
pub(super) struct Link {
    pub label: String,
    pub url: String,
}

/// What to do about an unexpected email.
#[derive(Clone)]
pub(super) struct Advice {
    pub question: String,
    /// The "This wasn't me" link. It is never shown as the main button, because people press that without reading.
    pub report_link: Option<Link>,
    pub text: String,
}

impl Advice {
    /// Creates advice for a reader who did not expect the email, without a report link.
    pub fn new(text: String) -> Self {
        Self { question: t!("mail-unexpected"), report_link: None, text }
    }
}

#[derive(Template)]
#[template(path = "email.txt", escape = "none")]
struct PlainText<'a> {
    colon: &'a str,
    email: &'a Content,
    footer: &'a str,
}

#[derive(Template)]
#[template(path = "email.html")]
struct Html<'a> {
    email: &'a Content,
    footer: &'a str,
    portal: &'a str,
    /// The URL of the operator's logo.
    logo: Option<String>,
    has_wordmark: bool,
    accent: Accent,
    subject: &'a str,
    language: Language,
    support_address: Option<String>,
}

impl Html<'_> {
    /// Returns the font size: large for codes, small for API keys, so that they fit on one line where possible.
    fn code_size(&self) -> &'static str {
        if self.email.code.as_ref().is_some_and(|code| code.expose().len() > 8) { "17px" } else { "32px" }
    }

    /// Returns the style of an application's monogram: its CSS class for the dark theme, its background colour and its
    /// text colour.
    fn monogram_style(&self, name: &str) -> (&'static str, String, &'static str) {
        match MonogramFill::of(name) {
            MonogramFill::Accent => ("button label", self.accent.light.to_string(), "#ffffff"),
            MonogramFill::Ink => ("wall label", "#1d2320".to_owned(), "#ffffff"),
            MonogramFill::Wash => ("", "#c5d9d1".to_owned(), "#1d2320"),
            MonogramFill::Sand => ("", "#d9d3c6".to_owned(), "#1d2320"),
        }
    }

    /// Returns the text before the highlight, the highlight, and the text after it.
    fn split_at_highlight(&self) -> Option<(&str, &Highlight, &str)> {
        let highlight = self.email.highlight.as_ref()?;
        let (before, after) = self.email.text.split_once(&highlight.text)?;
        Some((before, highlight, after))
    }

    /// Returns the text before the support address, that address, and the text after it.
    fn split_at_support_address<'t>(&self, text: &'t str) -> Option<(&'t str, &str, &'t str)> {
        let address = self.support_address.as_deref()?;
        let (before, after) = text.rsplit_once(address)?;
        Some((before, address, after))
    }
}

impl Content {
    fn greeting(&self) -> String {
        match &self.recipient_name {
            Some(name) => t!("mail-greeting", name = name),
            None => t!("mail-greeting", "unnamed"),
        }
    }

    /// Returns whether the email contains a code or a single-use link. An email with either gets no `Reply-To` address,
    /// because a reply would quote the secret.
    fn has_secret(&self) -> bool {
        let has_report_link = self.if_unexpected.as_ref().is_some_and(|advice| advice.report_link.is_some());
        has_report_link || self.code.is_some() || self.kind == EmailKind::Invitation
    }

    /// Renders the plain text and the HTML part in the current language.
    pub fn render(&self, from: Sender<'_>, envelope: Envelope) -> Email {
        let Sender { portal, origin, branding, .. } = from;
        let Envelope { to, created_at, ttl, requested_by } = envelope;
        let colon = &t!("mail-colon");
        let subject = self.subject.clone().unwrap_or_else(|| format!("{portal}{colon} {}", self.heading));
        let footer = &match &self.service {
            // A service's email must have no links and no text from the caller. Its footer therefore leaves out the
            // portal's host and the recipient's address, which mail programs would turn into links.
            Some(service) => t!("mail-footer", "service", service = service, portal = portal),
            None => t!("mail-footer", address = to.to_string(), host = from.host()),
        };
        let support_address = from.support_address();

        let text = Secret::new(PlainText { colon, email: self, footer }.to_string());
        let html = Html {
            email: self,
            footer,
            portal: self.service.as_deref().unwrap_or(portal),
            logo: branding.logo.as_ref().map(|logo| format!("{origin}{}", logo.path)),
            has_wordmark: branding.has_wordmark(),
            accent: branding.accent.unwrap_or(Accent::DEFAULT),
            subject: &subject,
            language: i18n::current(),
            support_address: support_address.as_ref().map(ToString::to_string),
        };
        let html = Secret::new(html.to_string());

        Email {
            kind: self.kind,
            to,
            reply_to: support_address.filter(|_| !self.has_secret()),
            subject: Secret::new(subject),
            text,
            html,
            created_at,
            expires_at: created_at + ttl,
            requested_by,
            session_expires_at: None,
            service_request: None,
        }
    }
}
