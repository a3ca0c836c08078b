//! Classifies SMTP errors by scope and retryability.
//!
//! A 5xx reply is final (RFC 5321 §4.2.1) if it concerns the email or its recipient. An operator may correct other
//! causes before the email expires: a sender address that this portal may not use, wrong credentials (RFC 4954 §6), or
//! a server that accepts no mail (RFC 7504). A 4xx reply to one recipient does not affect the others.

use std::error::Error as _;

use lettre::transport::smtp::Error;
use postern_core::port::DeliveryError;
use postern_platform::tls_error;

/// A step of an SMTP session (RFC 5321 §3.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// Connection, greeting, TLS and login.
    Greeting,
    /// `MAIL FROM`: the sender.
    Sender,
    /// `RCPT TO`: one recipient.
    Recipient,
    /// `DATA` and the email itself.
    Content,
}

/// Why an SMTP session failed.
pub(super) enum Failure {
    /// The step that failed, and its error.
    Smtp(Step, Error),
    /// A reply to `RCPT TO` that blames the sender, from a server that accepts another recipient.
    OneRecipient(Error),
    /// The server does not match the settings. The text says what to change.
    Setup(String),
}

impl From<(Step, Error)> for Failure {
    fn from((step, error): (Step, Error)) -> Self {
        Self::Smtp(step, error)
    }
}

/// Converts an SMTP error to a [`DeliveryError`]. `server` is the prefix of messages that concern the server.
pub(super) fn delivery_error(failure: Failure, server: &str) -> DeliveryError {
    let (scope, error) = match failure {
        Failure::Smtp(step, error) => (scope_of(step, &error), error),
        Failure::OneRecipient(error) => (Scope::Recipient, error),
        Failure::Setup(reason) => return DeliveryError::Transient(format!("{server}: {reason}")),
    };
    let detail = detail_of(&error);
    let Some(code) = error.status() else {
        let detail = detail.unwrap_or_else(|| error.to_string());
        // The error for a malformed reply quotes it.
        let detail = if error.is_response() { format!("invalid reply ({})", redact(&detail)) } else { detail };
        return DeliveryError::Transient(format!("{server}: {detail}"));
    };
    let redacted = format!("{code} {}", redact(&detail.unwrap_or_default()));
    let message = format!("{server} replied {redacted}");
    match scope {
        Scope::Server => DeliveryError::Transient(message),
        Scope::Sender => DeliveryError::SenderRefused(format!("{message} (check mail.from and the credentials)")),
        Scope::Recipient => DeliveryError::RecipientDeferred(redacted),
        Scope::Email => DeliveryError::Permanent(redacted),
    }
}

/// Returns whether a reply to `RCPT TO` reads as a refusal of this portal, such as "Relay access denied".
pub(super) fn blames_sender(error: &Error) -> bool {
    scope_of(Step::Recipient, error) == Scope::Sender
}

/// Returns the text of an error without lettre's generic prefix.
fn detail_of(error: &Error) -> Option<String> {
    error.source().map(|source| tls_error::describe(source, "smtp").unwrap_or_else(|| source.to_string()))
}

fn scope_of(step: Step, error: &Error) -> Scope {
    let Some(code) = error.status() else { return Scope::Server };
    classify(step, &code.to_string(), &detail_of(error).unwrap_or_default())
}

/// The scope of an SMTP error reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Scope {
    /// The mail server or the connection to it.
    Server,
    /// This portal's sender address or credentials.
    Sender,
    /// A temporary failure for this recipient.
    Recipient,
    /// A permanent failure for this email or recipient.
    Email,
}

fn classify(step: Step, code: &str, reply: &str) -> Scope {
    let is_permanent = code.starts_with('5');
    let (subject, detail) = enhanced_status(reply).unwrap_or_default();
    match (step, code) {
        (_, "421" | "521") => Scope::Server,
        (Step::Greeting, _) if !is_permanent => Scope::Server,
        (Step::Greeting, _) | (_, "530" | "534" | "535" | "538") => Scope::Sender,
        (Step::Sender, _) if is_permanent => Scope::Sender,
        _ if is_permanent && is_sender_error(subject, detail, reply) => Scope::Sender,
        _ if is_permanent => Scope::Email,
        // Postfix denies relaying with a 4xx reply.
        (Step::Recipient, _) if reply.to_ascii_lowercase().contains("relay access denied") => Scope::Sender,
        (Step::Recipient, _) | (Step::Content, "450") => Scope::Recipient,
        // Address and mailbox status, and policies such as greylisting (RFC 3463 §3.2, §3.3, §3.8).
        (Step::Content, _) if matches!(subject, 1 | 2 | 7) => Scope::Recipient,
        (Step::Sender | Step::Content, _) => Scope::Server,
    }
}

/// Whether a permanent rejection concerns the sender, according to its status code (sender address: RFC 3463 §3.2;
/// authentication and permission to send: RFC 3463 §3.8, RFC 7372; 5.7.60: Microsoft Exchange) or to phrases that mail
/// services use.
fn is_sender_error(subject: u16, detail: u16, reply: &str) -> bool {
    let has_sender_status = match subject {
        1 => matches!(detail, 7 | 8),
        7 => matches!(detail, 8 | 9 | 20..=27 | 57 | 60 | 64),
        _ => false,
    };
    // Replies quote the recipient, which anybody can choose.
    let words: Vec<_> = reply.split_whitespace().filter(|word| !word.contains('@')).collect();
    let reply = words.join(" ").to_ascii_lowercase();
    let phrases = [
        "sender",
        "send as",
        "not verified",
        "from address",
        "relay",
        "authenticat",
        "not authorized",
        "not permitted to send",
    ];
    has_sender_status || phrases.iter().any(|phrase| reply.contains(phrase))
}

/// Returns subject and detail of the enhanced status code (RFC 3463) at the beginning of a reply.
fn enhanced_status(reply: &str) -> Option<(u16, u16)> {
    let mut parts = reply.split_whitespace().next()?.splitn(3, '.');
    parts.next()?.parse::<u16>().ok()?;
    Some((parts.next()?.parse().ok()?, parts.next()?.parse().ok()?))
}

/// Returns the part of a reply that may be logged and shown. Replies quote addresses and may quote more, so only plain words and
/// an enhanced status code (RFC 3463) are kept.
fn redact(reply: &str) -> String {
    let is_safe_to_log = |word: &&str| {
        let letters = word.trim_matches(['.', ',', ':', ';', '(', ')', '\'', '"']);
        letters.len() <= 20 && letters.chars().all(|c| c.is_ascii_alphabetic() || c == '-')
    };
    let status = reply.split_whitespace().take(1).filter(|word| {
        let mut parts = word.split('.');
        parts.clone().count() == 3 && parts.all(|part| part.len() <= 3 && part.parse::<u16>().is_ok())
    });
    status.chain(reply.split_whitespace().filter(is_safe_to_log).take(20)).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn logged_reply_omits_addresses_codes_and_links() {
        for (reply, logged) in [
            ("5.1.1 <ada@example.org>: Recipient address rejected", "5.1.1 Recipient address rejected"),
            ("Relaying denied.", "Relaying denied."),
            ("5.7.1 482913 is your code: spam", "5.7.1 is your code: spam"),
            ("see https://example.org/x?token=abc ok", "see ok"),
            ("", ""),
        ] {
            assert_eq!(redact(reply), logged);
        }
    }

    #[test]
    fn smtp_error_is_attributed_to_server_sender_recipient_or_email() {
        for (step, code, reply, expected) in [
            (Step::Greeting, "421", "4.3.2 shutting down", Scope::Server),
            (Step::Greeting, "454", "4.7.0 temporary authentication failure", Scope::Server),
            (Step::Greeting, "535", "5.7.8 bad credentials", Scope::Sender),
            (Step::Greeting, "554", "no service", Scope::Sender),
            (Step::Recipient, "454", "4.7.1 <ada@example.org>: Relay access denied", Scope::Sender),
            (
                Step::Recipient,
                "450",
                "4.2.0 <ada@example.org>: Recipient address rejected: Greylisted",
                Scope::Recipient,
            ),
            (
                Step::Content,
                "554",
                "Access denied: User `x' is not authorized to perform `ses:SendRawEmail'",
                Scope::Sender,
            ),
            (
                Step::Sender,
                "550",
                "5.7.60 SMTP; Client does not have permissions to send as this sender",
                Scope::Sender,
            ),
            (Step::Sender, "553", "5.7.1 not owned by user", Scope::Sender),
            (Step::Sender, "452", "4.3.1 insufficient storage", Scope::Server),
            (Step::Sender, "530", "5.7.0 Authentication required", Scope::Sender),
            (Step::Recipient, "450", "4.2.0 greylisted", Scope::Recipient),
            (Step::Recipient, "452", "4.2.2 mailbox full", Scope::Recipient),
            (Step::Recipient, "451", "try later", Scope::Recipient),
            (Step::Recipient, "421", "too many connections", Scope::Server),
            (Step::Recipient, "550", "5.1.1 no such user", Scope::Email),
            (Step::Recipient, "550", "5.1.1 <sender@example.org>: no such user", Scope::Email),
            (Step::Recipient, "554", "5.7.1 Relay access denied", Scope::Sender),
            (Step::Recipient, "521", "5.3.2 takes no mail", Scope::Server),
            (Step::Content, "550", "5.7.60 not allowed to send as", Scope::Sender),
            (Step::Content, "554", "Message rejected: Email address is not verified.", Scope::Sender),
            (Step::Content, "550", "5.7.26 unauthenticated", Scope::Sender),
            (Step::Content, "554", "5.7.1 looks like spam", Scope::Email),
            (Step::Content, "552", "5.3.4 too big", Scope::Email),
            (Step::Content, "450", "later", Scope::Recipient),
            (Step::Content, "451", "4.7.1 greylisted", Scope::Recipient),
            (Step::Content, "451", "4.3.0 local error", Scope::Server),
            (Step::Content, "452", "out of room", Scope::Server),
        ] {
            assert_eq!(classify(step, code, reply), expected, "{step:?} {code} {reply}");
        }
    }
}
