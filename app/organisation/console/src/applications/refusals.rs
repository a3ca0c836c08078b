//! Shows the requests that were most recently refused for an application, and why.

use postern_admin::NamedPerson;
use postern_core::rules::level;
use postern_management::RefusalView;

use crate::prelude::*;

pub struct RefusedRequest {
    pub request: RefusalView,
    pub person: Option<NamedPerson>,
}

/// Returns the first `limit` refusals, each with the person whom it concerns, if known.
pub async fn load_refusals(admin: &Management, requests: &[RefusalView], limit: usize) -> Result<Vec<RefusedRequest>> {
    let mut refusals = Vec::new();
    for request in requests.iter().take(limit) {
        refusals.push(RefusedRequest {
            person: admin.applications().refused_person(request).await?,
            request: request.clone(),
        });
    }
    Ok(refusals)
}

/// Renders the panel of refusals. If `all` is given, the panel links to that URL for the complete list.
pub fn refusals_panel(refusals: Vec<RefusedRequest>, all: Option<String>, now: Timestamp) -> AnyView {
    let title = t!("console-app-refusals");
    if refusals.is_empty() {
        return view! { <Panel title>{empty_line(t!("console-app-refusals", "none"))}</Panel> }.into_any();
    }
    let actions = all.map(|href| section_link(t!("console-show-all"), &title, href)).into_any();
    let rows: Vec<_> = refusals.into_iter().map(|refusal| row(refusal, now)).collect();
    view! { <Panel title actions><Items>{rows}</Items></Panel> }.into_any()
}

fn row(RefusedRequest { request, person }: RefusedRequest, now: Timestamp) -> AnyView {
    let reason = match reason(&request) {
        Some(reason) => reason.into_any(),
        None => view! { <span lang="en">{request.description}</span> }.into_any(),
    };
    let who = match (person, request.account) {
        (Some(person), _) => view! { <span>{person_mention(&person)}</span> }.into_any(),
        (None, Some(user_name)) => view! { <span>{user_name}</span> }.into_any(),
        (None, None) => view! { <code>{request.error}</code> }.into_any(),
    };
    let value = request.value.filter(|value| value != "/").map(|value| view! { " · "<code dir="ltr">{value}</code> });
    let time = time_or_never(Some(request.at), now);
    view! { <li class="refusal">{who}<span>{time}</span><p>{reason}{value}</p></li> }.into_any()
}

/// Translates the reason for a refusal by forward auth or RADIUS. Returns `None` for OAuth errors, which are shown as
/// the application received them, so that they match its log.
fn reason(request: &RefusalView) -> Option<String> {
    Some(match (request.error.as_str(), request.level) {
        ("level_too_low", Some(level::PASSKEY)) => t!("console-needs-passkey"),
        ("level_too_low", Some(_)) | ("second_factor_needed", _) => t!("console-needs-second-factor"),
        ("not_allowed", _) => t!("console-app-reason", "not-admitted"),
        ("mailbox_not_verified", _) => t!("console-needs-email-code"),
        ("factor_too_old", _) => t!("console-app-reason", "fresh"),
        ("no_rule", _) => t!("console-app-reason", "no-rule"),
        ("ambiguous_path", _) => t!("console-app-reason", "ambiguous-path"),
        ("cookie_not_exchanged", _) => t!("console-app-reason", "cookie-not-exchanged"),
        ("cookie_of_other_host", _) => t!("console-app-reason", "cookie-of-other-host"),
        ("disabled", _) => t!("console-person-refused", "disabled"),
        ("no_authenticator", _) => t!("console-needs-authenticator"),
        ("locked", _) => t!("console-radius-reason", "locked"),
        ("wrong_code", _) => t!("console-radius-reason", "wrong-code"),
        ("replayed_code", _) => t!("console-radius-reason", "replayed-code"),
        ("throttled", _) => t!("console-radius-reason", "throttled"),
        ("unknown_user", _) => t!("console-radius-reason", "unknown-user"),
        ("malformed", _) => t!("console-radius-reason", "malformed"),
        ("unsupported_request", _) => t!("console-radius-reason", "unsupported-request"),
        ("missing_message_authenticator", _) => t!("console-radius-reason", "missing-message-authenticator"),
        ("unsigned_request", _) => t!("console-radius-reason", "unsigned-request"),
        ("wrong_secret", _) => t!("console-radius-reason", "wrong-secret"),
        ("not_a_code", _) => t!("console-radius-reason", "not-a-code"),
        ("not_pap", _) => t!("console-radius-reason", "not-pap"),
        ("invalid_state", _) => t!("console-radius-reason", "invalid-state"),
        _ => return None,
    })
}
