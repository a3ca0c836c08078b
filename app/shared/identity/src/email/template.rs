//! Renders codes, reminders and other short emails in the current language.

use std::time::Duration;

use postern_core::factor::email_code::Purpose;
use postern_core::model::typed_text::defang;
use postern_core::model::{ApiKey, Email, EmailAddress, EmailKind, Secret, Timestamp};
use strum::EnumIter;

use super::layout::{Advice, Content, Envelope, Panel, Sender};
use super::person::Person;
use crate::branding::Branding;
use crate::i18n::Message;

/// A form that requests an email code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter)]
pub enum CodeForm {
    /// Confirms an address in an existing session.
    ConfirmAddress,
    /// Begins a sign-in or a sign-up.
    SignIn,
    /// Verifies a signed-in user again before a sensitive action (a step-up).
    StepUp,
    /// Confirms an account's new address.
    ChangeAddress,
    /// Confirms the address that owns MFA API keys.
    ApiKeys,
    /// Confirms that an MFA API key is to be disabled.
    DisableApiKey,
}

impl CodeForm {
    /// Returns the purpose of this form's codes. A code is accepted only for the purpose for which it was issued.
    pub const fn purpose(self) -> Purpose {
        match self {
            Self::ConfirmAddress | Self::StepUp | Self::ApiKeys | Self::DisableApiKey => Purpose::Prove,
            Self::SignIn => Purpose::SignIn,
            Self::ChangeAddress => Purpose::ChangeAddress,
        }
    }

    fn heading(self) -> String {
        match self {
            Self::ConfirmAddress => t!("mail-code-confirm-address"),
            Self::SignIn => t!("mail-code-sign-in"),
            Self::StepUp => t!("mail-code-step-up"),
            Self::ChangeAddress => t!("mail-code-change-address"),
            Self::ApiKeys => t!("mail-code-api-keys"),
            Self::DisableApiKey => t!("mail-code-disable-api-key"),
        }
    }
}

/// Renders the email with a one-time code, which expires together with the email.
///
/// It has no link, because a link often opens in another browser, where the code does not work.
pub fn email_code(from: Sender<'_>, envelope: Envelope, form: CodeForm, code: &str) -> Email {
    let validity = t!("mail-code", "validity", duration = minutes(envelope.ttl));
    let mut content = code_content(from.portal, form.heading(), code, validity);
    if form == CodeForm::StepUp {
        content.if_unexpected = Some(Advice::new(t!("mail-code-step-up", "unexpected")));
    }
    content.render(from, envelope)
}

/// Renders the email with a service's code. The service's name replaces the portal's branding. The words suit any
/// purpose, because Postern does not know whether the code is for a sign-in or, say, a password reset.
pub fn service_code(from: Sender<'_>, envelope: Envelope, service: &str, code: &str) -> Email {
    // Round the validity down. A code that is sent again can have any amount of time left, and the email must not
    // promise more than that.
    let whole_minutes = Duration::from_mins(envelope.ttl.as_secs() / 60);
    let validity = t!("mail-code", "service-validity", duration = minutes(whole_minutes));
    let content = code_content(service, t!("mail-code", "service-heading"), code, validity);
    let from = Sender { branding: &Branding::default(), ..from };
    Content { kind: EmailKind::ServiceCode, service: Some(service.to_owned()), ..content }.render(from, envelope)
}

fn minutes(ttl: Duration) -> String {
    t!("duration-minutes", count = ttl.as_secs().div_ceil(60))
}

fn code_content(site: &str, heading: String, code: &str, validity: String) -> Content {
    Content {
        kind: EmailKind::Code,
        subject: Some(format!("{site}{} {}", t!("mail-colon"), t!("mail-code", "subject", code = code))),
        heading,
        text: t!("mail-code"),
        code: Some(Secret::new(code.to_owned())),
        notes: vec![validity],
        if_unexpected: Some(Advice::new(t!("mail-code", "unexpected"))),
        ..Content::default()
    }
}

/// Renders the email with an API key. The email expires together with the key.
pub fn api_key(from: Sender<'_>, envelope: Envelope, key: &ApiKey) -> Email {
    Content {
        kind: EmailKind::ApiKey,
        heading: t!("mail-api-key"),
        text: t!("mail-api-key", "text", hours = envelope.ttl.as_secs() / 3600),
        code: Some(Secret::new(key.to_string())),
        button: Some(from.link(t!("mail-continue"), "/api-keys")),
        notes: vec![t!("mail-api-key", "note")],
        if_unexpected: Some(Advice::new(t!("mail-api-key", "unexpected"))),
        ..Content::default()
    }
    .render(from, envelope)
}

/// Renders the email that says that the API `keys` were suspended. This happens when the keys belong to a former
/// address of an account, and that address drops out of the account's history.
pub fn orphaned_api_keys(from: Sender<'_>, to: EmailAddress, keys: &[ApiKey], now: Timestamp) -> Email {
    let items = keys.iter().map(|key| format!("{}…", key.prefix()).into()).collect();
    Content {
        heading: t!("mail-orphaned-api-keys"),
        text: t!("mail-orphaned-api-keys", "text"),
        panel: Panel { items, ..Panel::default() },
        notes: vec![t!("mail-orphaned-api-keys", "note", contact = from.contact())],
        ..Content::default()
    }
    .render(from, Envelope::notification(to, now))
}

/// Renders a reminder to add a passkey if `is_for_passkey` is set, and otherwise to add any second factor.
///
/// `needed_by` holds the name of an application that requires the factor, and the time when that requirement begins.
/// The time is `None` if the requirement already applies.
pub fn reminder(
    from: Sender<'_>,
    to: Person,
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
        heading: heading.clone(),
        recipient_name: to.name,
        text,
        button: Some(from.link(heading, path)),
        notes: from.help().into_iter().collect(),
        ..Content::default()
    }
    .render(from, Envelope::notification(to.address, now))
}

/// The kinds of credentials whose expiry is announced.
#[derive(Clone, Copy)]
pub enum ExpiringKind {
    /// A password for a program that cannot sign in with a browser.
    AppPassword,
    /// A bearer token of the admin API.
    AdminToken,
}

/// Renders the warning that the credential called `name` expires soon. The email is dropped if it cannot be delivered
/// before then.
pub fn expiry_notice(
    from: Sender<'_>,
    to: Person,
    kind: ExpiringKind,
    name: &str,
    expires_at: Timestamp,
    now: Timestamp,
) -> Email {
    let (Message { title, text }, button, path) = match kind {
        ExpiringKind::AppPassword => (
            message!("mail-app-password-expires", name = defang(name)),
            t!("mail-app-password-expires", "button"),
            "/account/app-password",
        ),
        ExpiringKind::AdminToken => (
            message!("mail-admin-token-expires", name = defang(name)),
            t!("mail-admin-token-expires", "button"),
            "/admin/tokens",
        ),
    };

    let details = vec![t!("mail-expires", time = from.day_and_time(expires_at))];
    Content {
        heading: title,
        recipient_name: to.name,
        text,
        panel: Panel { details, ..Panel::default() },
        button: Some(from.link(button, path)),
        notes: vec![t!("mail-expires", "note")],
        ..Content::default()
    }
    .render(from, Envelope { to: to.address, created_at: now, ttl: now.until(expires_at), requested_by: None })
}

/// Renders the email announcing a restore from a backup taken at `as_of`.
pub fn restored(from: Sender<'_>, to: Person, as_of: Timestamp, now: Timestamp) -> Email {
    Content {
        heading: t!("mail-restored"),
        recipient_name: to.name,
        text: t!("mail-restored", "text", as_of = from.day_and_time(as_of)),
        button: Some(from.link(t!("notification-sign-in"), "/sign-in")),
        notes: vec![t!("mail-restored", "note")],
        ..Content::default()
    }
    .render(from, Envelope::notification(to.address, now))
}

/// Renders the delivery test email.
pub fn test(from: Sender<'_>, to: EmailAddress, now: Timestamp) -> Email {
    Content {
        kind: EmailKind::Test,
        heading: t!("mail-test"),
        text: t!("mail-test", "text"),
        button: Some(from.link(t!("mail-test", "button"), "/")),
        ..Content::default()
    }
    .render(from, Envelope { to, created_at: now, ttl: Duration::from_mins(5), requested_by: None })
}
