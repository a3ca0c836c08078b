//! Executes `postern mail show`, which reads the emails that a portal without a mail server is holding. The console and
//! the admin API must not read them, so this code is not part of [`Admin`].

use std::fmt::Write as _;
use std::sync::Arc;

use postern_admin::{Admin, Invitation};
use postern_core::engine::{InternalError, none_if_refused};
use postern_core::model::{EmailAddress, EmailKind};
use postern_identity::accounts::tables;
use postern_identity::admission::{INVITATION, check_invitation_link};
use postern_identity::audit::Action;
use postern_identity::email::{HeldEmail, HeldEmails};
use postern_web::ui::link::ticket_in;
use serde_json::{Value, json};

use crate::reply::{CommandError, Output};
use crate::text::{self, sanitize};

pub async fn show(admin: &Admin, to: &EmailAddress) -> Result<Output, CommandError> {
    if !admin.backend.settings.holds_emails {
        let message = "this portal does not hold its emails, because mail.hold is not set".to_owned();
        return Err(CommandError::Refused { code: "not-holding", message });
    }

    let mut texts = Vec::new();
    let mut json = Vec::new();
    for email in read(admin, to).await? {
        let is_outdated = email.kind == EmailKind::Invitation && working_link(admin, &email).await?.is_none();
        texts.push(describe(admin, &email, is_outdated));
        json.push(to_json(&email, is_outdated));
    }
    if texts.is_empty() {
        let to = to.to_punycode();
        texts.push(format!(
            "No email is held for {to}. Check the address, and note that a code is deleted after 5 minutes.\n"
        ));
    }
    Ok(Output { text: texts.join("\n"), json: json.into(), has_failed: false })
}

/// Builds the output for a new invitation. If the portal holds its emails instead of sending them, the output includes
/// the invitation link.
pub async fn invitation_output(
    admin: &Admin,
    to: &EmailAddress,
    invitation: &Invitation,
) -> Result<Output, InternalError> {
    let mut output = Output::new(invitation, text::invitation);
    if !admin.backend.settings.holds_emails {
        return Ok(output);
    }

    // The newest email need not be the one that was stored last, if two commands ran at the same time.
    for email in read(admin, to).await?.iter().rev().filter(|email| email.kind == EmailKind::Invitation) {
        if let Some(link) = working_link(admin, email).await? {
            let _ =
                writeln!(output.text, "\nGive them this link. Whoever opens it first gets the account:\n\n  {link}");
            output.json["link"] = link.into();
            return Ok(output);
        }
    }
    output.text +=
        "\nThe invitation has changed in the meantime. To get its link, run `postern mail show` with the address.\n";
    Ok(output)
}

/// Returns the link in an invitation, unless it was replaced, revoked or used.
async fn working_link(admin: &Admin, email: &HeldEmail) -> Result<Option<String>, InternalError> {
    let backend = &admin.backend;
    // Take the last match. The inviter's personal note comes before the real link, and could contain a fake link.
    let path = format!("{INVITATION}#ticket=");
    let Some(link) = email.text.expose().split_whitespace().rfind(|word| word.contains(&path)) else { return Ok(None) };
    let ticket = backend.open_link(&tables::invitation_ticket(), ticket_in(link).expose());
    let Some(ticket) = ticket else { return Ok(None) };

    let user = admin.repository.load_or_default(ticket.user, backend.now()).await?;
    let invitation = none_if_refused(check_invitation_link(&mut backend.begin(), &ticket, &user).await)?;
    Ok(invitation.map(|_| sanitize(link)))
}

/// Returns the emails that are held for an address. The audit event is recorded first, so that nobody can read an email
/// without leaving a trace.
async fn read(admin: &Admin, to: &EmailAddress) -> Result<Vec<HeldEmail>, InternalError> {
    admin.audit_log.record(admin.event(Action::HeldEmailsRead).address(to)).await?;
    HeldEmails::new(Arc::clone(&admin.backend)).read(to).await
}

fn describe(admin: &Admin, email: &HeldEmail, is_outdated: bool) -> String {
    let zone = &admin.backend.settings.time_zone;
    let time = |at| format!("{} {} {}", zone.iso_day(at), zone.time_of_day(at), zone.abbreviation(at));
    let header = [
        format!("Subject:  {}", email.subject.expose()),
        format!("Written:  {}", time(email.created_at)),
        format!("Expires:  {}", time(email.expires_at)),
        String::new(),
    ];

    let body = if is_outdated {
        "The link in this invitation no longer works, because it was replaced, revoked or used."
    } else {
        email.text.expose().trim_end()
    };
    text::lines(header.into_iter().chain(body.lines().map(body_line)))
}

/// Indents a line of an email, and collapses its runs of spaces. A personal note could otherwise imitate the header
/// of another email, either at the start of a line or where the terminal wraps one.
fn body_line(line: &str) -> String {
    format!("  {}", line.split_whitespace().collect::<Vec<_>>().join(" ")).trim_end().to_owned()
}

fn to_json(HeldEmail { kind, subject, text, created_at, expires_at }: &HeldEmail, is_outdated: bool) -> Value {
    json!({
        "kind": kind,
        "subject": sanitize(subject.expose()),
        "text": text::lines(text.expose().lines()),
        "created_at": created_at.rfc3339(),
        "expires_at": expires_at.rfc3339(),
        "is_outdated": is_outdated,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn padding_cannot_move_a_note_to_the_start_of_a_wrapped_line() {
        let note = format!("Hello{}Subject:  111111", " \u{2003}".repeat(40));

        assert_eq!(body_line(&note), "  Hello Subject: 111111");
    }
}
