//! The email with a code. It names the purpose of the code and links to the page that requested it.

use super::{Email, EmailText, Envelope, LetterSender};
use crate::i18n::Message;
use postern_core::factor::email_code::Purpose;
use postern_core::model::Letter;

/// A form that requests an email code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodeForm {
    ConfirmAddress,
    SignIn,
    StepUp,
    ChangeAddress,
    ApiKeys,
    DisableApiKey,
}

impl CodeForm {
    /// All forms.
    pub const ALL: [Self; 6] =
        [Self::ConfirmAddress, Self::SignIn, Self::StepUp, Self::ChangeAddress, Self::ApiKeys, Self::DisableApiKey];

    /// Returns the purpose for which its codes are accepted.
    pub const fn purpose(self) -> Purpose {
        match self {
            Self::ConfirmAddress | Self::StepUp | Self::ApiKeys | Self::DisableApiKey => Purpose::Prove,
            Self::SignIn => Purpose::SignIn,
            Self::ChangeAddress => Purpose::ChangeAddress,
        }
    }

    /// Returns the path of its page.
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

/// Writes the email with a code. The email expires together with the code.
pub fn email_code(from: LetterSender<'_>, cover: Envelope, form: CodeForm, code: &str) -> Letter {
    // Rounded up to whole minutes.
    let Message { title: heading, text } = form.text();
    let text = EmailText {
        subject: t!("mail-code-subject", code = code),
        heading,
        text,
        question: None,
        button: t!("mail-code-button"),
        notes: vec![t!("mail-code-validity", count = cover.lasts.as_secs().div_ceil(60)), t!("mail-code-unexpected")],
    };
    let link = format!("{}{}", from.origin, form.path());
    Email { code: Some(code), ..Email::new(from, text, Some(link)) }.put(cover)
}
