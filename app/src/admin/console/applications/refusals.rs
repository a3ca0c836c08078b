//! An application's last refusals, with their reasons.

use postern_core::model::Timestamp;

use crate::admin::application_profile::PersonName;
use crate::admin::console::components::{Items, Panel, When, person_url};
use crate::admin::{AdminService, RefusalView, Result};
use crate::ui::prelude::*;

pub struct Refusal {
    pub request: RefusalView,
    pub person: Option<PersonName>,
}

/// Finds the people of the first `limit` refusals.
pub async fn load_refusals(admin: &AdminService, requests: &[RefusalView], limit: usize) -> Result<Vec<Refusal>> {
    let mut refusals = Vec::new();
    for request in requests.iter().take(limit) {
        refusals.push(Refusal { person: admin.refused_person(request).await?, request: request.clone() });
    }
    Ok(refusals)
}

/// `all` is the URL of the complete list.
pub fn refusals_panel(refusals: Vec<Refusal>, all: Option<String>, now: Timestamp) -> AnyView {
    let title = t!("console-app-refusals");
    if refusals.is_empty() {
        return view! { <Panel title is_padded=true><p class="hint">{t!("console-app-refusals", "none")}</p></Panel> }
            .into_any();
    }
    let actions =
        all.map(|href| view! { <ButtonLink label=t!("console-show-all") href kind=Kind::Quiet /> }).into_any();
    let rows: Vec<_> = refusals.into_iter().map(|refusal| row(refusal, now)).collect();
    view! { <Panel title actions><Items>{rows}</Items></Panel> }.into_any()
}

fn row(Refusal { request, person }: Refusal, now: Timestamp) -> AnyView {
    let reason = match reason(&request) {
        Some(reason) => reason.into_any(),
        None => view! { <span lang="en">{request.description}</span> }.into_any(),
    };
    let who = match (person, request.account) {
        (Some(PersonName { id, name }), _) => view! { <a href=person_url(&id)><bdi>{name}</bdi></a> }.into_any(),
        (None, Some(user_name)) => view! { <span>{user_name}</span> }.into_any(),
        (None, None) => view! { <code>{request.error}</code> }.into_any(),
    };
    let value = request.value.filter(|value| value != "/").map(|value| view! { " · "<code dir="ltr">{value}</code> });
    view! { <li class="refusal">{who}<span><When at=Some(request.at) now /></span><p>{reason}{value}</p></li> }
        .into_any()
}

/// Translates the gate's reasons. Those of OAuth stay as the application got them, so that they match its log.
fn reason(request: &RefusalView) -> Option<String> {
    Some(match (request.error.as_str(), request.level) {
        ("level_too_low", Some(3)) => t!("console-app-reason", "passkey"),
        ("level_too_low", Some(_)) | ("second_factor_needed", _) => t!("console-app-reason", "second-factor"),
        ("not_allowed", _) => t!("console-app-reason", "not-admitted"),
        ("mailbox_not_verified", _) => t!("console-app-reason", "email-code"),
        ("factor_too_old", _) => t!("console-app-reason", "fresh"),
        ("no_rule", _) => t!("console-app-reason", "no-rule"),
        ("ambiguous_path", _) => t!("console-app-reason", "ambiguous-path"),
        _ => return None,
    })
}
