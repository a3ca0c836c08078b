//! `postern quorum deal`: splits a secret by a portal, or on this machine.

use std::path::Path;

use postern_app::pages::views::quorum::file_name;
use postern_app::quorum::{Deal, Dealt, MAX_SHARES};
use postern_core::model::Secret;
use reqwest::Method;
use serde::Deserialize;
use serde_json::json;

use super::args::DealArgs;
use super::files::{read, read_secret, write_secret};
use super::portal::PortalClient;
use super::{CustodianError, Report, drill};
use crate::platform::SystemEntropy;

const SECRET: &str = "Key in base32, or otpauth:// link";

#[derive(Deserialize)]
struct NewGroup {
    prefix: String,
    shares: Vec<Secret<String>>,
    public_keys: Vec<String>,
}

pub fn by_portal(args: &DealArgs, portal: &PortalClient) -> Result<Report, CustodianError> {
    let Deal { secret, size, threshold, recipients } = read_deal(args)?;
    let body = json!({ "secret_key": secret, "shares": size, "threshold": threshold, "recipients": recipients });
    report(args, portal.ask(Method::POST, "/shares", Some(&body))?, Some(portal))
}

/// `portal` is asked only to set up drills.
pub fn offline(args: &DealArgs, portal: Option<&PortalClient>) -> Result<Report, CustodianError> {
    let Dealt { prefix, shares, public_keys, .. } = read_deal(args)?.split(&SystemEntropy)?;
    if shares.len() > usize::from(MAX_SHARES) {
        eprintln!(
            "postern: a portal accepts groups of up to {MAX_SHARES} shares. For this one, its operator must raise \
             quorum.max_shares."
        );
    }
    report(args, NewGroup { prefix, shares, public_keys }, portal)
}

fn read_deal(args: &DealArgs) -> Result<Deal, CustodianError> {
    let recipients = args.recipients.as_deref().map(read).transpose()?.unwrap_or_default();
    // As in the files of `age -R`.
    let is_key = |line: &&str| !line.trim().is_empty() && !line.starts_with('#');
    let recipients: Vec<String> = recipients.lines().filter(is_key).map(str::to_owned).collect();
    if args.recipients.is_some() && recipients.is_empty() {
        return Err(CustodianError::NoRecipients);
    }
    let secret = read_secret(args.secret_file.as_deref(), SECRET)?;
    Ok(Deal { secret, size: args.shares, threshold: args.threshold, recipients })
}

/// Writes the shares to files, or returns them to be printed. Sets up drills if that was asked for.
fn report(args: &DealArgs, dealt: NewGroup, portal: Option<&PortalClient>) -> Result<Report, CustodianError> {
    let NewGroup { prefix, shares, public_keys } = dealt;
    let (size, threshold) = (shares.len(), args.threshold);
    let mut lines = vec![format!("Group {prefix}: any {threshold} of these {size} shares create codes together.")];
    let portal = portal.filter(|_| args.drill);
    let drill = portal.map(|portal| drill::create(portal, &prefix, threshold, &public_keys)).transpose()?;
    lines.extend(drill.iter().map(|link| format!("Drills for the custodians: {link}")));
    let Some(folder) = &args.out else {
        let share =
            |(at, share): (usize, &Secret<String>)| format!("\nShare {}:\n{}", at + 1, share.expose().trim_end());
        lines.extend(shares.iter().enumerate().map(share));
        return Ok(Report {
            json: json!({ "prefix": prefix, "shares": shares, "drill": drill }),
            text: lines.join("\n"),
        });
    };
    let files = write(folder, &prefix, &shares, args.recipients.is_some())?;
    lines.extend(files.iter().map(|file| format!("  {file}")));
    Ok(Report { json: json!({ "prefix": prefix, "files": files, "drill": drill }), text: lines.join("\n") })
}

fn write(
    folder: &Path,
    prefix: &str,
    shares: &[Secret<String>],
    encrypted: bool,
) -> Result<Vec<String>, CustodianError> {
    std::fs::create_dir_all(folder).map_err(|error| CustodianError::File(folder.to_owned(), error))?;
    let file = |(at, share)| {
        let path = folder.join(file_name(prefix, at + 1, encrypted));
        write_secret(&path, share)?;
        Ok(path.display().to_string())
    };
    shares.iter().enumerate().map(file).collect()
}
