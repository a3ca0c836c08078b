//! The commands about a session.

use postern_app::quorum::is_armored;
use postern_core::model::Secret;
use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::args::{AskArgs, JoinArgs, RequesterArgs};
use super::files::{read_secret, write_secret};
use super::portal::PortalClient;
use super::{CustodianError, Report};

const SHARE: &str = "Your share";
const PRIVATE: &str = "Private key of the session";

#[derive(Serialize, Deserialize)]
struct Session {
    id: String,
    /// Missing in the output if it was written to a file.
    #[serde(skip_serializing_if = "Option::is_none")]
    private: Option<Secret<String>>,
    prefix: String,
    tek: String,
    threshold: u8,
    expires_at: String,
}

pub fn ask(args: &AskArgs, portal: &PortalClient) -> Result<Report, CustodianError> {
    let share = read_secret(args.share_file.as_deref(), SHARE)?;
    let body = json!({ "first_share": share, "ttl": args.ttl });
    let mut session: Session = portal.ask(Method::POST, "/sessions", Some(&body))?;
    let codes = if let Some(file) = &args.private_file {
        write_secret(file, &session.private.take().unwrap_or_default())?;
        format!("Then create codes: postern quorum code {} --private-file {}", session.id, file.display())
    } else {
        let private = session.private.clone().unwrap_or_default();
        let how = "Then create codes with this private key, which must stay secret: postern quorum code";
        format!("{how} {}\n  {}", session.id, private.expose())
    };
    let Session { id, prefix, threshold, expires_at, .. } = &session;
    let (others, link) = (threshold.saturating_sub(1), portal.link(id));
    let text = format!(
        "Send this link to the other custodians of group {prefix}. {others} of them must join before {expires_at}.\n  \
         {link}\n{codes}"
    );
    Ok(Report { json: json!(session), text })
}

pub fn join(args: &JoinArgs, portal: &PortalClient) -> Result<Report, CustodianError> {
    let id = portal.session(&args.session)?;
    let share = read_secret(args.share_file.as_deref(), SHARE)?;
    let is_encrypted = is_armored(share.expose());
    let body = if is_encrypted { json!({ "encrypted_share": share }) } else { json!({ "share": share }) };
    portal.send(Method::POST, &format!("/sessions/{id}/shares"), Some(&body))?;
    let (status, text) = if is_encrypted {
        ("waiting", "Your encrypted share was received. It is checked when the next code is created.")
    } else {
        ("joined", "Your share was accepted.")
    };
    Ok(Report { json: json!({ "status": status }), text: text.to_owned() })
}

#[derive(Serialize, Deserialize)]
struct Code {
    totp: Secret<String>,
    expires_in: u64,
}

pub fn code(args: &RequesterArgs, portal: &PortalClient) -> Result<Report, CustodianError> {
    let id = portal.session(&args.session)?;
    let private = read_secret(args.private_file.as_deref(), PRIVATE)?;
    let body = json!({ "private": private.expose().trim() });
    let code: Code = portal.ask(Method::POST, &format!("/sessions/{id}/totp"), Some(&body))?;
    let text = format!("{} (expires in {} s)", code.totp.expose(), code.expires_in);
    Ok(Report { json: json!(code), text })
}

#[derive(Serialize, Deserialize)]
struct Progress {
    complete: bool,
    prefix: String,
    provided: usize,
    waiting: usize,
    threshold: u8,
    expires_at: String,
}

pub fn status(session: &str, portal: &PortalClient) -> Result<Report, CustodianError> {
    let id = portal.session(session)?;
    let progress: Progress = portal.ask(Method::GET, &format!("/sessions/{id}"), None)?;
    let Progress { prefix, provided, waiting, threshold, expires_at, .. } = &progress;
    let text = format!(
        "Group {prefix}: {provided} of {threshold} custodians have joined. Encrypted shares that wait: {waiting}. \
         The session ends at {expires_at}."
    );
    Ok(Report { json: json!(progress), text })
}

pub fn end(args: &RequesterArgs, portal: &PortalClient) -> Result<Report, CustodianError> {
    let id = portal.session(&args.session)?;
    let private = read_secret(args.private_file.as_deref(), PRIVATE)?;
    let body = json!({ "private": private.expose().trim() });
    portal.send(Method::DELETE, &format!("/sessions/{id}"), Some(&body))?;
    let text = "The session has ended, and its shares are deleted.".to_owned();
    Ok(Report { json: json!({ "status": "ended" }), text })
}
