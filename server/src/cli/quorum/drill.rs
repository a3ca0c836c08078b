//! `postern quorum drill …`: custodians show that they still have their shares.

use postern_app::quorum::{DrillId, DrillKey, Share};
use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::args::DrillCommand;
use super::files::read_secret;
use super::portal::PortalClient;
use super::{CustodianError, Report};

#[derive(Serialize, Deserialize)]
struct Drill {
    id: DrillId,
    prefix: String,
    threshold: u8,
    started_at: String,
    challenge: String,
    custodians: Vec<Custodian>,
}

#[derive(Serialize, Deserialize)]
struct Custodian {
    name: String,
    public_key: String,
    answered: bool,
    answered_at: Option<String>,
}

pub fn run(command: &DrillCommand, portal: &PortalClient) -> Result<Report, CustodianError> {
    match command {
        DrillCommand::Answer { drill, share_file } => {
            let id = portal.drill(drill)?;
            let share: Share = read_secret(share_file.as_deref(), "Your share")?.expose().parse()?;
            let Drill { challenge, custodians, .. } = portal.ask(Method::GET, &format!("/drills/{id}"), None)?;
            let key = DrillKey::of(&share);
            let public_key = key.public_key();
            if custodians.iter().all(|custodian| custodian.public_key != public_key) {
                return Err(CustodianError::OtherGroup);
            }
            let body = json!({ "public_key": public_key, "signature": key.sign(&id, &challenge) });
            let drill = portal.ask(Method::POST, &format!("/drills/{id}/answers"), Some(&body))?;
            Ok(report("Your answer was recorded. ", &drill))
        }
        DrillCommand::Start { drill } => {
            let id = portal.drill(drill)?;
            let drill = portal.ask(Method::POST, &format!("/drills/{id}/restart"), None)?;
            Ok(report("A new drill has started. ", &drill))
        }
        DrillCommand::Status { drill } => {
            let id = portal.drill(drill)?;
            Ok(report("", &portal.ask(Method::GET, &format!("/drills/{id}"), None)?))
        }
    }
}

/// Sets up drills for the custodians with these public keys. Returns the link to their page.
pub fn create(
    portal: &PortalClient,
    prefix: &str,
    threshold: u64,
    public_keys: &[String],
) -> Result<String, CustodianError> {
    let body = json!({ "prefix": prefix, "threshold": threshold, "custodians": public_keys });
    let drill: Drill = portal.ask(Method::POST, "/drills", Some(&body))?;
    Ok(portal.drill_link(&drill.id.to_string()))
}

fn report(done: &str, drill: &Drill) -> Report {
    let Drill { prefix, started_at, custodians, .. } = drill;
    let answered = custodians.iter().filter(|custodian| custodian.answered).count();
    let mut lines = vec![format!(
        "{done}Group {prefix}: {answered} of {} custodians have answered the drill of {started_at}.",
        custodians.len()
    )];
    for (at, Custodian { name, answered, answered_at, .. }) in custodians.iter().enumerate() {
        let last = answered_at.as_deref().unwrap_or("never");
        lines.push(format!(
            "  {} {name}: {}",
            at + 1,
            if *answered { last.to_owned() } else { format!("not yet (last: {last})") }
        ));
    }
    Report { json: json!(drill), text: lines.join("\n") }
}
