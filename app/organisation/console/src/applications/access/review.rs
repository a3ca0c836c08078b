//! The review page, which shows whom an unsaved change to an application's access would affect, and saves the change.

use std::time::Duration;

use postern_management::{ChangeReport, LevelStart, ReviewedChange};
use postern_web::ui::flash::FlashContent;

use super::draft::{ChangeKind, Draft};
use super::effects::Review;
use super::fields::enrolment_field;
use super::words::announcement;
use super::{back_to, editor, effects, load_draft};
use crate::applications::page::{can_change, parents};
use crate::prelude::*;
use crate::trial::tried_form;

const PAGE: Page = paths::REVIEW_ACCESS;

/// How far in the future the form suggests that a higher level should start.
const NOTICE: Duration = Duration::from_hours(14 * 24);

const ON_DATE: &str = "date";
const NOW: &str = "now";

pub fn routes() -> Router<Console> {
    let save = tried_form::<SaveAccess>(PAGE).query(|form| form.draft.text().to_owned());
    PAGE.router(load_page).merge(save)
}

/// The title of the review page, and the label and style of the button that confirms the change.
struct Question {
    title: String,
    label: String,
    kind: Kind,
}

impl Review {
    fn question(&self) -> Question {
        let name = self.before.name.as_str();
        let saved_path = self.draft.saved_rule(&self.before).map(|rule| rule.path.as_str());
        let save = |title| Question { title, label: t!("console-access-save"), kind: Kind::Filled };

        match self.draft.change {
            ChangeKind::Application if self.raises_level() => {
                let level = self.after.level;
                let title = t!("console-access-ask-level", name = name, level = level);
                Question { title, label: t!("console-access-require", level = level), kind: Kind::Filled }
            }
            ChangeKind::Application => save(t!("console-access-ask-change", name = name)),
            ChangeKind::Rule => save(t!("console-access-ask-rule", path = self.draft.path.trim())),
            ChangeKind::RemoveRule => {
                let title = t!("console-access-ask-remove", path = saved_path.unwrap_or_default());
                Question { title, label: t!("console-access-remove-rule"), kind: Kind::Danger }
            }
            ChangeKind::CancelLevel => {
                let title = t!("console-access-ask-cancel", name = name);
                Question { title, label: t!("console-access-keep-level"), kind: Kind::Filled }
            }
        }
    }
}

async fn load_page(admin: Management, mut frame: Frame) -> UiResult {
    admin.require(ManageApplications)?;
    let (draft, application) = load_draft(&admin).await?;
    if !can_change(&frame, &application) {
        return Ok(back_to(&application, ManagementRefusal::ApplicationReadOnly));
    }

    let has_form = matches!(draft.change, ChangeKind::Application | ChangeKind::Rule);
    if draft.version != application.settings.version() {
        let refusal = ManagementRefusal::ApplicationChanged;
        if !has_form {
            return Ok(back_to(&application, refusal));
        }
        return editor::reply(&admin, frame, &application, draft.rebase(&application), Some(refusal)).await;
    }
    // The error of an earlier draft does not apply to this one, but the choices that were made with it still do.
    if field!(SaveAccess.draft).submitted().is_some_and(|submitted| submitted != [draft.query()]) {
        frame.flash.content = FlashContent::Empty;
        frame.flash.clone().show();
    }

    if has_form && !draft.search.trim().is_empty() {
        return editor::reply(&admin, frame, &application, draft, None).await;
    }

    match Review::load(&admin, &draft, &application).await {
        Ok(review) => Ok(page_reply(review.question().title, view(frame, &review))),
        Err(ManagementError::Refused(refusal)) if has_form => {
            editor::reply(&admin, frame, &application, draft, Some(refusal)).await
        }
        Err(ManagementError::Refused(refusal)) => Ok(back_to(&application, refusal)),
        Err(error) => Err(error.into()),
    }
}

pub fn view(frame: Frame, review: &Review) -> AnyView {
    let Review { before, after, .. } = review;
    let content = if before.settings == after.settings {
        let href = application_url(&before.id);
        let back = view! { <ButtonLink label=t!("console-back-to", name = before.name.as_str()) href /> };
        view! { <Panel><EmptyState icon=IconName::Check title=t!("console-access-unchanged")>{back}</EmptyState></Panel> }
            .into_any()
    } else {
        let summary = effects::summary(review);
        let people = effects::people(review, frame.now);
        let form = review_form(&frame, review);
        view! { {summary}<div class="columns review"><div>{people}</div><div>{form}</div></div> }.into_any()
    };

    let title = review.question().title;
    let parents = parents(before);
    let emblem = view! { <ApplicationIcon name=before.name.clone() /> }.into_any();
    let lede = t!("console-access-not-saved").into_any();
    let actions = effects::level_change(review).into_any();
    view! { <ConsolePage frame title parents emblem lede actions>{content}</ConsolePage> }.into_any()
}

fn review_form(frame: &Frame, review: &Review) -> AnyView {
    let Question { label, kind, .. } = review.question();
    let title = if review.raises_level() { t!("console-access-when") } else { t!("console-access-at-once") };
    let start = review.raises_level().then(|| start_fields(frame, review));
    let remind = remind_field(review);
    let enrol = review.impact.needs_passkeys().then(|| enrolment_field(field!(SaveAccess.enrol)));
    let hidden = vec![
        (field!(SaveAccess.id), review.before.id.clone()),
        (field!(SaveAccess.draft), review.draft.query()),
        (field!(SaveAccess.digest), review.digest.clone()),
    ];
    let cancel = application_url(&review.before.id);
    view! {
        <Panel title is_padded=true>
            <Form action=SaveAccess::PATH hidden label kind cancel is_embedded=true>{start}{remind}{enrol}</Form>
        </Panel>
    }
    .into_any()
}

fn start_fields(frame: &Frame, review: &Review) -> AnyView {
    // A review that had no choice of start has submitted none.
    let field = field!(SaveAccess.start);
    let field = field.only_if(!field.value_or("").is_empty());
    let level = review.after.level;
    let announced = review.before.upcoming_level().filter(|upcoming| upcoming.level == level);
    let is_later = announced.is_some() || review.impact.need_factor.total > 0;

    let zone = i18n::time_zone();
    let suggested = announced.map_or(frame.now + NOTICE, |upcoming| upcoming.from);
    let date = zone.iso_day(suggested);
    let label = t!("console-access-date", zone = zone.name());
    let date = view! {
        <TextField field=field!(SaveAccess.date) label kind="date" value=date />
    };

    let later = vec![t!("console-access-until-then", level = level)];
    let now = vec![t!("console-access-from-now", level = level, name = review.before.name.as_str())];
    view! {
        <div class="options start" role="radiogroup" aria-label=t!("console-access-when")>
            <RadioCard field value=ON_DATE label=t!("console-access-on-date") hints=later checked=is_later>{date}</RadioCard>
            <RadioCard field value=NOW label=t!("console-access-now") hints=now checked=!is_later />
        </div>
    }
    .into_any()
}

fn remind_field(review: &Review) -> Option<AnyView> {
    let people = &review.impact.need_factor;
    let label = match people.items.len() {
        count if count == 0 || !review.can_remind() => return None,
        count if count < people.total => t!("console-access-remind-first", count = count),
        count => t_count!("console-access-remind", count = count),
    };
    let field = field!(SaveAccess.remind);
    Some(view! { <Checkbox field label checked=true /> }.into_any())
}

/// Saves a draft, but only if its effect is still the one that the admin saw on the review page. `digest` identifies
/// the change that the page showed.
#[server(prefix = "/forms", endpoint = "admin/applications/access", protocol = HtmlForm<Console>)]
#[allow(unused_variables, reason = "`id` only keeps a refused form from the pages of other applications")]
async fn save_access(
    id: Text,
    draft: Text,
    digest: Text,
    start: Text,
    date: Text,
    remind: Text,
    enrol: Text,
) -> UiResult {
    let admin: Management = SaveAccess::extract().await?;

    let draft = Draft::parse(draft.text()).ok_or(UiError::BadRequest)?;
    let level_start = match start.text() {
        NOW => Some(LevelStart::Now),
        ON_DATE => date.optional().map(LevelStart::On),
        _ => None,
    };

    admin.require(ManageApplications)?;
    let application = admin.applications().get(&draft.id).await?.application;
    let change = ReviewedChange {
        settings: draft.settings(&admin, &application).await?,
        version: &draft.version,
        digest: digest.text(),
        start: level_start,
        sends_reminders: remind.is_checked(),
        opens_enrolment: enrol.is_checked(),
    };
    let report = Box::pin(admin.applications().save_reviewed_change(&application.id, change)).await?;
    Ok(done(paths::APPLICATION, describe_report(&report, draft.change)).for_id(&application.id))
}

fn describe_report(report: &ChangeReport, kind: ChangeKind) -> String {
    let name = report.application.name.as_str();
    let outcome = match (report.announced_level, kind) {
        (Some(upcoming), _) => announcement(name, upcoming),
        _ if report.has_raised_level => t!("console-access-required", name = name, level = report.application.level),
        (None, ChangeKind::Application) => t!("console-access-changed", name = name),
        (None, ChangeKind::Rule) => t!("console-access-rule-saved"),
        (None, ChangeKind::RemoveRule) => t!("console-access-rule-removed"),
        (None, ChangeKind::CancelLevel) => t!("console-access-level-cancelled"),
    };

    let sent = report.reminders_sent;
    let failed = report.reminders_failed;

    let mut sentences = vec![outcome];
    sentences.extend(report.windows_opened.map(|count| t!("console-open-enrolment", "summary", count = count)));
    sentences.extend((sent > 0).then(|| t_count!("console-access-reminded", count = sent)));
    sentences.extend((failed > 0).then(|| t_count!("console-access-not-reminded", count = failed)));
    sentences.join(" ")
}
