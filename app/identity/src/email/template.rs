//! Renders emails in the current language. All kinds fill `templates/email.txt` and `templates/email.html`.

use std::time::Duration;

use askama::Template;
use postern_core::factor::email_code::Purpose;
use postern_core::model::{
    ApiKey, Email, EmailAddress, EmailKind, Language, Secret, SessionHandle, TimeZone, Timestamp,
};
use postern_core::rules::limits::{INVITATION_LIFETIME, NOTIFICATION_LIFETIME};
use strum::{EnumIter, IntoStaticStr};

use crate::branding::{Accent, Branding};
use crate::i18n::{self, Message, time};

/// The portal's name, origin, branding and time zone, for every email.
#[derive(Clone, Copy, Debug)]
pub struct Sender<'a> {
    pub portal: &'a str,
    pub origin: &'a str,
    pub branding: &'a Branding,
    pub time_zone: &'a TimeZone,
}

/// Commands and background tasks render emails too, so emails cannot rely on the time zone of a request.
impl Sender<'_> {
    /// Formats a date, as in `15 January 2027`.
    pub fn day(self, at: Timestamp) -> String {
        i18n::with_time_zone(self.time_zone, || time::day(at))
    }

    /// Formats date and time, as in `15 January 2027, 09:00 CET`.
    pub fn day_and_time(self, at: Timestamp) -> String {
        i18n::with_time_zone(self.time_zone, || time::full(at))
    }
}

/// Delivery metadata for an email.
#[derive(Clone, Debug)]
pub struct Envelope {
    pub to: EmailAddress,
    pub created_at: Timestamp,
    pub ttl: Duration,
    pub requested_by: Option<SessionHandle>,
}

/// The content of an email, from top to bottom.
#[derive(Default)]
pub(super) struct Content {
    pub kind: EmailKind,
    pub subject: String,
    pub heading: String,
    pub text: String,
    /// A code or an API key, on a line of its own.
    pub code: Option<Secret<String>>,
    pub list: Vec<String>,
    /// Labels and values.
    pub details: Vec<(String, String)>,
    pub question: Option<String>,
    pub button: String,
    /// The button's URL. If `None`, the question and button are omitted.
    pub link: Option<String>,
    pub notes: Vec<String>,
}

#[derive(Template)]
#[template(path = "email.txt", escape = "none")]
struct PlainText<'a> {
    email: &'a Content,
    sender: &'a str,
}

#[derive(Template)]
#[template(path = "email.html")]
struct Html<'a> {
    email: &'a Content,
    sender: &'a str,
    portal: &'a str,
    /// The URL of the operator's logo.
    logo: Option<String>,
    has_wordmark: bool,
    accent: Accent,
    subject: &'a str,
    language: Language,
}

impl Content {
    /// Returns the font size: large for codes, small for API keys, so that they fit on one line where possible.
    fn code_size(&self) -> &'static str {
        if self.code.as_ref().is_some_and(|code| code.expose().len() > 8) { "17px" } else { "32px" }
    }

    pub fn render(&self, Sender { portal, origin, branding, .. }: Sender<'_>, envelope: Envelope) -> Email {
        let Envelope { to, created_at, ttl, requested_by } = envelope;
        let subject = format!("{portal}: {}", self.subject);
        let sender = &t!("mail-sender", portal = portal, origin = origin);
        let text = Secret::new(PlainText { email: self, sender }.to_string());

        let logo = branding.logo.as_ref().map(|logo| format!("{origin}{}", logo.path));
        let accent = branding.accent.unwrap_or(Accent::DEFAULT);
        let html = Html {
            email: self,
            sender,
            portal,
            logo,
            has_wordmark: branding.has_wordmark(),
            accent,
            subject: &subject,
            language: i18n::current(),
        };
        let html = Secret::new(html.to_string());

        let expires_at = created_at + ttl;
        Email {
            kind: self.kind,
            to,
            subject: Secret::new(subject),
            text,
            html,
            created_at,
            expires_at,
            requested_by,
            session_expires_at: None,
        }
    }
}

/// A form that requests an email code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "kebab-case")]
pub enum CodeForm {
    ConfirmAddress,
    SignIn,
    StepUp,
    ChangeAddress,
    ApiKeys,
    DisableApiKey,
}

impl CodeForm {
    /// Returns the purpose that this form's codes are bound to.
    pub const fn purpose(self) -> Purpose {
        match self {
            Self::ConfirmAddress | Self::StepUp | Self::ApiKeys | Self::DisableApiKey => Purpose::Prove,
            Self::SignIn => Purpose::SignIn,
            Self::ChangeAddress => Purpose::ChangeAddress,
        }
    }

    /// Returns the name by which [`Self::link`] identifies the form.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns the path and query of the email's button. It leads to the form in the browser that requested the code.
    pub fn link(self) -> String {
        format!("/enter-code?form={}", self.name())
    }

    /// Returns the URL path of the form's page.
    pub const fn path(self) -> &'static str {
        match self {
            Self::ConfirmAddress => "/email-code",
            Self::SignIn => "/sign-in",
            Self::StepUp => "/step-up",
            Self::ChangeAddress => "/account/address",
            Self::ApiKeys => "/clients",
            Self::DisableApiKey => "/clients/disable",
        }
    }

    fn text(self) -> Message {
        match self {
            Self::ConfirmAddress => message!("mail-code-confirm-address"),
            Self::SignIn => message!("mail-code-sign-in"),
            Self::StepUp => message!("mail-code-step-up"),
            Self::ChangeAddress => message!("mail-code-change-address"),
            Self::ApiKeys => message!("mail-code-api-keys"),
            Self::DisableApiKey => message!("mail-code-disable-api-key"),
        }
    }
}

/// Renders the email with a one-time code, which expires together with the email.
pub fn email_code(from: Sender<'_>, envelope: Envelope, form: CodeForm, code: &str) -> Email {
    let Message { title: heading, text } = form.text();
    let minutes = envelope.ttl.as_secs().div_ceil(60);
    Content {
        kind: EmailKind::Code,
        subject: t!("mail-code-subject", code = code),
        heading,
        text,
        code: Some(Secret::new(code.to_owned())),
        button: t!("mail-code-button"),
        link: Some(format!("{}{}", from.origin, form.link())),
        notes: vec![t!("mail-code-validity", count = minutes), t!("mail-code-unexpected")],
        ..Content::default()
    }
    .render(from, envelope)
}

/// Renders the email with an API key. The email expires together with the key.
pub fn api_key(from: Sender<'_>, envelope: Envelope, key: &ApiKey) -> Email {
    Content {
        kind: EmailKind::ApiKey,
        subject: t!("mail-api-key", "subject"),
        heading: t!("mail-api-key"),
        text: t!("mail-api-key", "text"),
        button: t!("mail-api-key", "button"),
        notes: vec![
            t!("mail-api-key", "note", hours = envelope.ttl.as_secs() / 3600),
            t!("mail-api-key", "unexpected"),
        ],
        code: Some(Secret::new(key.to_string())),
        link: Some(format!("{}/clients", from.origin)),
        ..Content::default()
    }
    .render(from, envelope)
}

/// Renders the notice that `keys` were suspended, because the account no longer remembers their address.
pub fn orphaned_api_keys(
    from: Sender<'_>,
    to: EmailAddress,
    keys: &[ApiKey],
    support: Option<&str>,
    now: Timestamp,
) -> Email {
    Content {
        subject: t!("mail-orphaned-api-keys"),
        heading: t!("mail-orphaned-api-keys"),
        text: t!("mail-orphaned-api-keys", "text"),
        list: keys.iter().map(|key| format!("{}…", key.prefix())).collect(),
        notes: vec![t!("mail-orphaned-api-keys", "note", contact = i18n::support_contact(support))],
        ..Content::default()
    }
    .render(from, Envelope { to, created_at: now, ttl: NOTIFICATION_LIFETIME, requested_by: None })
}

/// Renders an invitation, whose `link` signs the person in. `inviter` is `None` for the command line. The email expires
/// together with the invitation.
pub fn invitation(from: Sender<'_>, to: EmailAddress, inviter: Option<&str>, link: String, now: Timestamp) -> Email {
    Content {
        kind: EmailKind::Invitation,
        subject: t!("mail-invitation", "subject"),
        heading: t!("mail-invitation", portal = from.portal),
        text: i18n::invitation(inviter, from.portal, &to),
        button: t!("invitation-accept"),
        notes: vec![
            t!("invitation-valid-until", time = from.day_and_time(now + INVITATION_LIFETIME)),
            t!("mail-invitation", "keep-private"),
            t!("mail-invitation", "unexpected"),
        ],
        link: Some(link),
        ..Content::default()
    }
    .render(from, Envelope { to, created_at: now, ttl: INVITATION_LIFETIME, requested_by: None })
}

/// Renders the request to add a passkey, or else any second factor. `needed_by` is the name of the application that
/// needs it and, unless it does already, from when.
pub fn reminder(
    from: Sender<'_>,
    to: EmailAddress,
    is_for_passkey: bool,
    needed_by: Option<(&str, Option<Timestamp>)>,
    now: Timestamp,
) -> Email {
    let (heading, path) = if is_for_passkey {
        (t!("mail-reminder-passkey"), "/account/add/passkey")
    } else {
        (t!("mail-reminder-factor"), "/account/add")
    };
    let text = match (is_for_passkey, needed_by) {
        (true, None) => t!("mail-reminder-passkey", "text"),
        (true, Some((name, None))) => t!("mail-reminder-passkey", "needed", application = name),
        (true, Some((name, Some(at)))) => {
            t!("mail-reminder-passkey", "needed-from", application = name, date = from.day(at))
        }
        (false, None) => t!("mail-reminder-factor", "text"),
        (false, Some((name, None))) => t!("mail-reminder-factor", "needed", application = name),
        (false, Some((name, Some(at)))) => {
            t!("mail-reminder-factor", "needed-from", application = name, date = from.day(at))
        }
    };

    Content {
        kind: EmailKind::Reminder,
        subject: heading.clone(),
        button: heading.clone(),
        heading,
        text,
        link: Some(format!("{}{path}", from.origin)),
        ..Content::default()
    }
    .render(from, Envelope { to, created_at: now, ttl: NOTIFICATION_LIFETIME, requested_by: None })
}

/// The kinds of credentials whose expiry is announced.
#[derive(Clone, Copy)]
pub enum ExpiringKind {
    AppPassword,
    AdminToken,
}

/// Renders the notice that the credential called `name` expires soon. The email expires together with it.
pub fn expiry_notice(
    from: Sender<'_>,
    to: EmailAddress,
    kind: ExpiringKind,
    name: &str,
    expires_at: Timestamp,
    now: Timestamp,
) -> Email {
    let (Message { title, text }, button, path) = match kind {
        ExpiringKind::AppPassword => (
            message!("mail-app-password-expires", name = name),
            t!("mail-app-password-expires", "button"),
            "/account/app-password",
        ),
        ExpiringKind::AdminToken => (
            message!("mail-admin-token-expires", name = name),
            t!("mail-admin-token-expires", "button"),
            "/admin/api-tokens",
        ),
    };

    Content {
        subject: title.clone(),
        heading: title,
        text,
        details: vec![(t!("mail-expires"), from.day_and_time(expires_at))],
        button,
        link: Some(format!("{}{path}", from.origin)),
        notes: vec![t!("mail-expires", "note")],
        ..Content::default()
    }
    .render(from, Envelope { to, created_at: now, ttl: now.until(expires_at), requested_by: None })
}

/// Renders the email announcing a restore from a backup taken at `as_of`.
pub fn restored(from: Sender<'_>, to: EmailAddress, as_of: Timestamp, now: Timestamp) -> Email {
    Content {
        subject: t!("mail-restored", "subject"),
        heading: t!("mail-restored"),
        text: t!("mail-restored", "text", as_of = from.day_and_time(as_of)),
        question: Some(t!("mail-restored", "question")),
        button: t!("mail-restored", "button"),
        notes: vec![t!("mail-restored", "note")],
        link: Some(format!("{}/sign-in", from.origin)),
        ..Content::default()
    }
    .render(from, Envelope { to, created_at: now, ttl: NOTIFICATION_LIFETIME, requested_by: None })
}

/// Renders the delivery test email.
pub fn test(from: Sender<'_>, to: EmailAddress, now: Timestamp) -> Email {
    Content {
        kind: EmailKind::Test,
        subject: t!("mail-test", "subject"),
        heading: t!("mail-test"),
        text: t!("mail-test", "text"),
        button: t!("mail-test", "button"),
        link: Some(format!("{}/", from.origin)),
        ..Content::default()
    }
    .render(from, Envelope { to, created_at: now, ttl: Duration::from_mins(5), requested_by: None })
}
