//! Shows the form for a draft on a page of its own.
//!
//! Path rules are always edited here. The application's own settings are edited here only after the admin has searched
//! for a person or submitted something invalid.

use http::StatusCode;
use postern_core::rules::level;
use postern_management::{ApplicationView, ConnectionKind};

use super::column::application_form;
use super::draft::{ChangeKind, Draft, INHERITED_LEVEL, RuleAudience};
use super::fields::{Candidates, DraftForm, fresh_field, level_field, who_fields};
use super::{back_to, load_draft};
use crate::applications::page::{can_change, parents};
use crate::prelude::*;

/// The HTTP methods that the form offers, besides those that the rule already has.
const METHODS: [&str; 6] = ["GET", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];

pub fn routes() -> Router<Console> {
    paths::PATH_RULE.router(load_page)
}

async fn load_page(admin: Management, frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    let (link, application) = load_draft(&admin).await?;
    if !can_change(&frame, &application) {
        return Ok(back_to(&application, ManagementRefusal::ApplicationReadOnly));
    }
    if application.connection != ConnectionKind::ReverseProxy {
        return Err(ManagementRefusal::NoApplication.into());
    }
    let draft = Draft::of_rule(&application, link.rule);
    // The link names the rule by its position. If the settings have changed since, another rule may be in that
    // position.
    if link.rule.is_some() && (link.version != draft.version || draft.saved_rule(&application).is_none()) {
        return Ok(back_to(&application, ManagementRefusal::ApplicationChanged));
    }
    reply(&admin, frame, &application, draft, None).await
}

/// Responds with the form for a draft. If the draft was refused, the page shows `refusal` and has status 400.
pub async fn reply(
    admin: &Management,
    mut frame: Frame,
    application: &ApplicationView,
    draft: Draft,
    refusal: Option<ManagementRefusal>,
) -> UiResult {
    let candidates = Candidates::load(admin, &draft).await?;
    let status = if refusal.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    if let Some(refusal) = refusal {
        frame.refuse(refusal);
    }
    let title = title(application, &draft);
    Ok(page_reply(title, view(frame, application, draft, candidates)).status(status))
}

fn title(application: &ApplicationView, draft: &Draft) -> String {
    match (draft.change, draft.saved_rule(application)) {
        (ChangeKind::Rule, Some(rule)) => t!("console-access-edit-rule", path = rule.path.as_str()),
        (ChangeKind::Rule, None) => t!("console-access-new-rule"),
        _ => t!("console-access-title", name = application.name.as_str()),
    }
}

pub fn view(frame: Frame, application: &ApplicationView, draft: Draft, candidates: Candidates) -> AnyView {
    let title = title(application, &draft);
    let parents = parents(application);

    let remove = draft.saved_rule(application).map(|_| {
        let href = Draft { rule: draft.rule, ..Draft::new(application, ChangeKind::RemoveRule) }.review_url();
        view! { <ButtonLink label=t!("console-access-remove-rule") href kind=Kind::Danger /> }
    });

    let form = match draft.change {
        ChangeKind::Rule => rule_form(application, draft, candidates),
        _ => application_form(application, draft, candidates, None),
    };
    view! {
        <ConsolePage frame title parents actions=remove.into_any()>
            <div class="access-editor"><Panel is_padded=true>{form}</Panel></div>
        </ConsolePage>
    }
    .into_any()
}

fn rule_form(application: &ApplicationView, draft: Draft, candidates: Candidates) -> AnyView {
    let label = t!("console-access-path");
    let hint = t!("console-access-path", "hint");
    let path = view! {
        <TextField field="path" label hint value=draft.path.clone() maxlength=256 mono=true autocomplete="off" />
    };

    let legend = t!("console-access-groups-and-people");
    let hint = t!("console-access-groups-and-people", "hint");
    let fields = vec![
        path.into_any(),
        admits_field(application, &draft),
        who_fields(application, &draft, candidates, legend, hint),
        level_fields(application, &draft),
        methods_field(&draft),
        position_field(application, &draft).into_any(),
    ];

    let secondary = cancel_link(application_url(&application.id));
    view! { <DraftForm draft secondary>{fields}</DraftForm> }.into_any()
}

fn admits_field(application: &ApplicationView, draft: &Draft) -> AnyView {
    let same = t!("console-access-same", name = application.name.as_str());
    let options = [
        (
            RuleAudience::Chosen,
            "chosen",
            t!("console-access-admits-chosen"),
            t!("console-access-admits-chosen", "hint"),
        ),
        (RuleAudience::Application, "application", same, t!("console-access-same", "hint")),
        (RuleAudience::Anyone, "anyone", t!("console-access-anyone"), t!("console-access-anyone", "hint")),
    ];

    let card = |(admits, value, label, hint): (RuleAudience, &str, String, String)| {
        let checked = draft.admits == Some(admits);
        view! { <RadioCard field="admits" value=value.to_owned() label hints=vec![hint] checked /> }
    };

    let cards = options.into_iter().map(card).collect_view();
    view! { <Fieldset legend=t!("console-access-who-can-open")>{cards}</Fieldset> }.into_any()
}

fn level_fields(application: &ApplicationView, draft: &Draft) -> AnyView {
    let same = t!("console-access-same", name = application.name.as_str());
    let hints = vec![level_name(application.level)];
    let checked = draft.level == Some(INHERITED_LEVEL);
    let first =
        view! { <RadioCard field="level" value=INHERITED_LEVEL.to_string() label=same.clone() hints checked /> };
    let level = level_field("level".into(), level::EMAIL_CODE, draft.level, Some(first.into_any()), |_| None);
    view! { <div class="level-fields">{level}{fresh_field(draft, same)}</div> }.into_any()
}

fn methods_field(draft: &Draft) -> AnyView {
    // The rule's own methods come first, so that submitting the form unchanged keeps their order.
    let others = METHODS.into_iter().filter(|method| !draft.method.iter().any(|it| it == method));
    let methods = draft.method.iter().map(|method| (method.clone(), true));
    let methods = methods.chain(others.map(|method| (method.to_owned(), false)));
    let chip = |(method, checked): (String, bool)| {
        view! { <CheckboxChip field="method" value=method.clone() label=method checked /> }
    };
    let chips = methods.map(chip).collect_view();
    let hint = t!("console-access-methods", "hint");
    view! { <Fieldset legend=t!("console-access-methods") hint>{chips}</Fieldset> }.into_any()
}

fn position_field(application: &ApplicationView, draft: &Draft) -> Option<AnyView> {
    let saved = draft.rule?;
    let rules = application.settings.paths.iter().flatten().enumerate();
    let others = rules.filter(|(position, _)| *position != saved);
    let mut labels: Vec<String> =
        others.map(|(_, rule)| t!("console-access-position-before", path = rule.path.as_str())).collect();
    if labels.is_empty() {
        return None;
    }
    labels.push(t!("console-access-position-last"));
    let options: Vec<_> =
        labels.into_iter().enumerate().map(|(position, label)| (position.to_string(), label)).collect();
    let chosen = draft.position.unwrap_or(saved).to_string();
    Some(view! { <Select field="position" label=t!("console-access-position") options chosen /> }.into_any())
}
