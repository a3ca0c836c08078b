//! Describes a change on the page that asks for the admin's passkey. The form is run as a trial, and the page shows the
//! audit events that it would store, so the description cannot differ from the change.

use std::collections::HashMap;
use std::time::Duration;

use itertools::Itertools as _;
use postern_applications::rules::Member;
use postern_applications::{PathRuleFields, RemoteUser};
use postern_identity::audit::{Action, AuditEvent, AuditValue, Trial};
use postern_web::ui::FormRoute;

use crate::audit::{plain_sentence, value_text};
use crate::prelude::*;

/// Returns the route of a form whose use cases write only through `Admin::transact`, and which can therefore be tried.
pub fn tried_form<F: ServerForm<State = Console>>(page: Page) -> FormRoute<F> {
    form(page).trial().summary(async |admin: Management, _: F| describe_trial(&admin).await)
}

/// Describes the events of the request's trial.
pub async fn describe_trial(admin: &Management) -> UiResult<ActionSummary> {
    let events = use_context::<Trial>().unwrap_or_default().events();
    let first = events.first().ok_or(UiError::BadRequest)?;
    let names = Names::load(admin, &events).await?;

    let mut summary = ActionSummary::new(names.sentence(first));
    for (index, event) in events.iter().enumerate() {
        if index > 0 {
            summary = summary.detail(t!("console-trial", "also"), names.sentence(event));
        }
        // An empty list leaves no value in the event.
        if event.action == Action::ApplicationRegistered && event.values.iter().all(|value| value.name != "who") {
            summary = summary.detail(label("who"), t!("console-access-nobody"));
        }
        let settings = event.values.chunk_by(|left, right| left.name == right.name);
        for values in settings.sorted_by_key(|values| rank(&values[0].name)) {
            let lines = values.iter().flat_map(|value| names.lines(value, event)).join("\n");
            summary = summary.detail(label(&values[0].name), lines);
        }
    }

    summary.consequences = consequences(first.action, &names.application(first));
    summary.consequences.extend(events.iter().flat_map(|event| &event.values).filter_map(opened_path));
    summary.is_destructive = events.iter().any(|event| takes_away(event.action));
    Ok(summary.consequence(t!("console-trial")))
}

/// The current names of the accounts and applications in some events, by their IDs.
struct Names(HashMap<String, String>);

impl Names {
    async fn load(admin: &Management, events: &[AuditEvent]) -> Result<Self> {
        let ids = account_ids(events);

        // Owners can set their display name to anything, so it does not identify them.
        let people = admin.inspection().account_summaries(&ids).await?.into_iter();
        let mut names: HashMap<String, String> =
            people.map(|it| (it.id, format!("{} ({})", it.address.ascii_address, it.user_name))).collect();

        for event in events {
            if let Some(id) = &event.application_id
                && event.action != Action::ApplicationRegistered
                && !names.contains_key(id)
            {
                names.insert(id.clone(), admin.applications().get(id).await?.application.name);
            }
        }
        Ok(Self(names))
    }

    fn application(&self, event: &AuditEvent) -> String {
        let saved = event.application_id.as_ref().and_then(|id| self.0.get(id));
        let new = || event.values.iter().find(|value| value.name == "name")?.new.as_ref();
        saved.or_else(new).cloned().unwrap_or_default()
    }

    fn sentence(&self, event: &AuditEvent) -> String {
        let subject = event.subject_id().and_then(|id| self.0.get(&id.to_string()));
        plain_sentence(event, subject.map(String::as_str), &self.application(event))
    }

    /// Returns the new value and the one that it replaces. A setting that was and stays off is left out.
    fn lines(&self, AuditValue { name, old, new }: &AuditValue, event: &AuditEvent) -> Vec<String> {
        if name == "id" || name == "icon" {
            return Vec::from_iter((name == "icon").then(|| {
                if new.is_some() { t!("console-trial", "new-icon") } else { t!("console-trial", "no-icon") }
            }));
        }
        if name == "totp_secret" {
            return vec![t!("console-totp-secret", "entered")];
        }
        if event.action == Action::SessionsEnded {
            let is_all = name == "device" && old.as_deref() == Some("all");
            return Vec::from_iter(if is_all { Some(t!("console-trial", "all-devices")) } else { old.clone() });
        }
        if old.is_none() && new.as_deref() == Some("false") && name != "require_message_authenticator" {
            return Vec::new();
        }

        let label = if new.is_some() { t!("console-audit-old-value") } else { t!("console-audit-removed-value") };
        let old = old.as_ref().map(|text| format!("{label} {}", self.value(name, text, event)));
        let mut new = new.as_ref().map(|text| self.value(name, text, event));
        // An entry of a list would otherwise look like the whole list.
        if old.is_none() && event.action == Action::ApplicationChanged {
            new = new.map(|text| format!("{} {text}", t!("console-trial", "added")));
        }
        new.into_iter().chain(old).collect()
    }

    fn value(&self, name: &str, text: &str, event: &AuditEvent) -> String {
        let readable = match name {
            "who" => Some(self.member(text)),
            "level" => text.parse().ok().map(level_name),
            "fresh" => text.parse().ok().map(within),
            "refresh_lifetime" => text.parse().ok().map(after_last_use),
            "remote_user" => RemoteUser::from_name(text).map(remote_user_label),
            "name" | "description" => None,
            _ if name.starts_with("paths[") => serde_json::from_str(text).ok().map(|rule| self.rule(rule, event)),
            _ => text.parse().ok().map(|yes| if yes { t!("console-settings-yes") } else { t!("console-settings-no") }),
        };
        readable.unwrap_or_else(|| value_text(name, text))
    }

    fn member(&self, entry: &str) -> String {
        member_label(entry, |id| self.0.get(&id.to_string()).cloned())
    }

    fn rule(
        &self,
        PathRuleFields { path, methods, public, who, level, fresh }: PathRuleFields,
        event: &AuditEvent,
    ) -> String {
        let same = || t!("console-access-same", name = self.application(event));
        let mut facts = vec![methods.iter().chain([&path]).join(" ")];
        if public {
            facts.extend([t!("console-access-anyone"), t!("console-access-no-sign-in")]);
        } else {
            facts.push(match who {
                Some(who) if who.is_empty() => t!("console-access-nobody"),
                Some(who) => who.iter().map(|entry| self.member(entry)).join(", "),
                None => same(),
            });
            facts.extend(level.map(level_name).into_iter().chain(fresh.map(within)));
        }
        facts.join(" · ")
    }
}

/// Returns the IDs of the accounts that the events are about, or that their values admit to an application.
fn account_ids(events: &[AuditEvent]) -> Vec<String> {
    let values = events.iter().flat_map(|event| &event.values);
    let members = values.flat_map(|value| value.old.iter().chain(&value.new)).flat_map(|text| members_in(text));
    let admitted = members.filter_map(|entry| match entry.parse::<Member>() {
        Ok(Member::Account(id)) => Some(id),
        _ => None,
    });
    events.iter().filter_map(AuditEvent::subject_id).chain(admitted).map(String::from).unique().collect()
}

/// Returns the entries of `who` that a recorded value may have, by itself or inside a path rule.
fn members_in(text: &str) -> Vec<String> {
    serde_json::from_str(text)
        .map_or_else(|_| vec![text.to_owned()], |rule: PathRuleFields| rule.who.unwrap_or_default())
}

/// Warns if `value` is a path rule that admits anyone.
fn opened_path(value: &AuditValue) -> Option<String> {
    let rule: PathRuleFields =
        serde_json::from_str(value.new.as_ref().filter(|_| value.name.starts_with("paths["))?).ok()?;
    rule.public.then(|| t!("console-access-becomes-public", url = rule.path))
}

/// Puts the settings that decide who gets in before the others.
fn rank(name: &str) -> usize {
    const FIRST: [&str; 5] = ["name", "who", "level", "fresh", "paths"];
    FIRST.iter().position(|first| name.starts_with(first)).unwrap_or(FIRST.len())
}

fn within(secs: u64) -> String {
    t!("console-access-within", age = age(Duration::from_secs(secs)))
}

/// Returns the label that a setting has in the console. A setting without one keeps its name, so that none is hidden.
fn label(name: &str) -> String {
    let number = |list: &str| Some(name.strip_prefix(list)?.strip_suffix(']')?.parse::<usize>().ok()? + 1);
    if let Some(number) = number("paths[") {
        return t!("console-trial", "rule", number = number);
    }
    if let Some(number) = number("claims[") {
        return t!("console-trial", "claim", number = number);
    }
    match name {
        "name" => t!("console-name"),
        "description" => t!("console-description"),
        "url" => t!("console-app-start-page"),
        "who" => t!("console-who"),
        "level" => t!("console-level"),
        "level_from" => t!("console-access-on-date"),
        "fresh" => t!("console-access-fresh"),
        "hosts" => t!("console-app-hosts"),
        "remote_user" => t!("console-app-remote-user"),
        "allow_app_passwords" => t!("console-app-allow-app-passwords"),
        "public" => t!("console-app-client-type", "public"),
        "redirect_uris" => t!("console-app-redirect-uris"),
        "allow_http" => t!("console-app-allow-http"),
        "post_logout_redirect_uris" => t!("console-app-post-logout-uris"),
        "backchannel_logout_uri" => t!("console-app-backchannel-uri"),
        "algorithm" => t!("console-app-algorithm"),
        "allowed_scopes" => t!("console-app-scopes", "allowed"),
        "scopes" => t!("console-trial", "scopes"),
        "refresh_lifetime" => t!("console-app-refresh-lifetime"),
        "recipe" => t!("console-recipe"),
        "send_groups" => t!("console-sent-groups"),
        "radius_groups" => t!("console-sent-groups", "attribute"),
        "radius_clients" => t!("console-radius-clients"),
        "require_message_authenticator" => t!("console-trial", "message-authenticator"),
        "totp_secret" => t!("console-totp-secret"),
        "icon" => t!("console-app-icon"),
        "device" => t!("console-trial", "device"),
        "admin_token" => t!("console-trial", "admin-tokens"),
        "ends_at" => t!("console-end-date"),
        "expires_at" => t!("console-admin-token-valid-until"),
        "per_day" => t!("console-key-email", "limit"),
        "returns_codes" => t!("console-key-email", "return"),
        _ => name.to_owned(),
    }
}

/// Returns what follows from an action that has no confirmation page of its own.
fn consequences(action: Action, application: &str) -> Vec<String> {
    match action {
        Action::ApplicationSecretReplaced => {
            vec![t!("console-app-replace-secret", "both"), t!("console-app-replace-secret", "then")]
        }
        Action::ApplicationSecretRemoved => vec![t!("console-app-remove-secret-text", name = application)],
        Action::ApiKeySuspended => vec![t!("console-suspend-key", "text")],
        Action::ApiKeyResumed => vec![t!("console-resume-key", "text")],
        _ => Vec::new(),
    }
}

const fn takes_away(action: Action) -> bool {
    matches!(
        action,
        Action::AccountDeleted
            | Action::AccountDisabled
            | Action::AddressChanged
            | Action::AdminTokenRevoked
            | Action::ApiKeySuspended
            | Action::ApplicationRemoved
            | Action::ApplicationSecretRemoved
            | Action::FactorRemoved
            | Action::FactorsReset
            | Action::GroupDeleted
            | Action::HardwareTokenDeleted
            | Action::HardwareTokenWithdrawn
            | Action::InvitationRevoked
            | Action::RoleRevoked
    )
}
