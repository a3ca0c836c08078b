//! Shows whom a draft affects, and saves it.

use std::time::Duration;

use postern_core::metrics;
use postern_core::model::Permission::ManageAccounts;
use postern_core::model::Timestamp;

use super::draft::{Draft, Subject};
use super::impact::Review;
use super::words::{announcement, refusal_note, upcoming_level};
use super::{back_to, editor, impact, load_application};
use crate::admin::console::components::{
    Checkbox, Choice, ConsolePage, Empty, Form, Panel, RadioCard, SCRIPTS, application_url,
};
use crate::admin::console::{Frame, authorize, done, load};
use crate::admin::{AdminRefusal, AdminService, Impact, Reminder, Result, UseCaseError};
use crate::applications::{ApplicationFields, InvalidField};
use crate::ui::flash::truncate_fields;
use crate::ui::prelude::*;
use crate::ui::{RefusedForm, handle_refusal};

const PAGE: Page = Page::AdminReviewAccess;

/// How far away the start date is that the form suggests.
const NOTICE: Duration = Duration::from_hours(14 * 24);

const ON_DATE: &str = "date";
const NOW: &str = "now";

pub fn routes() -> Routes {
    Routes::new().page(PAGE, || load(PAGE, load_review)).form::<SaveAccess>(Page::AdminApplications, &[])
}

impl Review {
    /// Returns the question of the page, and the label and kind of the button that agrees.
    fn question(&self) -> (String, String, Kind) {
        let name = self.before.name.as_str();
        let saved_path = self.draft.saved_rule(&self.before).map(|rule| rule.path.as_str());
        let save = |question| (question, t!("console-access-save"), Kind::Filled);
        match self.draft.change {
            Subject::Application if self.raises_level() => {
                let level = self.after.level;
                let question = t!("console-access-ask-level", name = name, level = level);
                (question, t!("console-access-require", level = level), Kind::Filled)
            }
            Subject::Application => save(t!("console-access-ask-change", name = name)),
            Subject::Rule => save(t!("console-access-ask-rule", path = self.draft.path.trim())),
            Subject::RemoveRule => {
                let question = t!("console-access-ask-remove", path = saved_path.unwrap_or_default());
                (question, t!("console-access-remove-rule"), Kind::Danger)
            }
            Subject::CancelLevel => {
                (t!("console-access-ask-cancel", name = name), t!("console-access-keep-level"), Kind::Filled)
            }
        }
    }
}

async fn load_review(admin: AdminService, mut frame: Frame) -> Result<Reply> {
    admin.require(ManageAccounts)?;
    let (draft, application) = match load_application(&admin, PAGE).await? {
        Ok(found) => found,
        Err(reply) => return Ok(reply),
    };
    if draft.version != application.settings.version() {
        return Ok(back_to(&application, AdminRefusal::ApplicationChangedMeanwhile));
    }
    // An error stays for a while, and may be that of another review.
    if frame.flash.is_from(SaveAccess::PATH) && frame.flash.echoed("version") != Some(&draft.version) {
        frame.flash = FlashMessage::default();
    }
    let has_form = matches!(draft.change, Subject::Application | Subject::Rule);
    if has_form && !draft.search.trim().is_empty() {
        return editor::reply(&admin, frame, &application, draft, None).await;
    }
    match Review::load(&admin, &draft, &application).await {
        Ok(review) => Ok(Reply::page(review.question().0, SCRIPTS, view(frame, &review))),
        Err(UseCaseError::Refused(refusal)) if has_form => {
            editor::reply(&admin, frame, &application, draft, Some(refusal)).await
        }
        Err(UseCaseError::Refused(refusal)) => Ok(back_to(&application, refusal)),
        Err(error) => Err(error),
    }
}

pub fn view(mut frame: Frame, review: &Review) -> AnyView {
    let Review { before, after, .. } = review;
    let content = if before.settings == after.settings {
        let href = application_url(&before.id);
        let back = view! { <ButtonLink label=t!("console-access-back", name = before.name.as_str()) href /> };
        view! { <Panel><Empty icon=IconName::Check title=t!("console-access-unchanged")>{back}</Empty></Panel> }
            .into_any()
    } else {
        let summary = impact::summary(review);
        let people = impact::people(review, frame.now);
        let form = form(&frame, review);
        view! { {summary}<div class="columns review"><div>{people}</div><div>{form}</div></div> }.into_any()
    };
    let note = frame.flash.refusal_as().as_ref().map(refusal_note);
    if note.is_some() {
        frame.flash = FlashMessage::default();
    }
    let title = review.question().0;
    let parents = vec![Choice::new(&before.name, application_url(&before.id))];
    let emblem = view! { <Monogram name=before.name.clone() /> }.into_any();
    let lede = t!("console-access-not-saved").into_any();
    let actions = impact::level_change(review).into_any();
    view! { <ConsolePage frame title parents emblem lede actions>{note}{content}</ConsolePage> }.into_any()
}

fn form(frame: &Frame, review: &Review) -> AnyView {
    let (_, label, kind) = review.question();
    let title = if review.raises_level() { t!("console-access-when") } else { t!("console-access-at-once") };
    let start = review.raises_level().then(|| start_fields(frame, review));
    let remind = remind_field(frame, review);
    let hidden =
        vec![(field!(SaveAccess.draft), review.draft.query()), (field!(SaveAccess.digest), review.digest.clone())];
    let cancel = application_url(&review.before.id);
    view! {
        <Panel title is_padded=true><Form action=SaveAccess::PATH hidden label kind cancel>{start}{remind}</Form></Panel>
    }
    .into_any()
}

fn start_fields(frame: &Frame, review: &Review) -> AnyView {
    let name = field!(SaveAccess.start);
    let level = review.after.level;
    let announced = upcoming_level(&review.before).filter(|upcoming| upcoming.level == level);
    let is_later = match frame.flash.echoed(name) {
        Some(start) => start != NOW,
        None => announced.is_some() || review.impact.need_factor.total > 0,
    };
    let suggested = announced.map_or(frame.now + NOTICE, |upcoming| upcoming.from);
    let date = frame.flash.echoed(field!(SaveAccess.date)).map_or_else(|| iso_day(suggested), str::to_owned);
    let refused = frame.flash.refusal_as() == Some(AdminRefusal::InvalidApplication(InvalidField::LevelFrom));
    let date = view! {
        <TextField name=field!(SaveAccess.date) label=t!("console-access-date") kind="date" value=date refused />
    };
    let later = vec![t!("console-access-until-then", level = level)];
    let now = vec![t!("console-access-from-now", level = level, name = review.before.name.as_str())];
    view! {
        <div class="options start" role="radiogroup" aria-label=t!("console-access-when")>
            <RadioCard name value=ON_DATE label=t!("console-access-on-date") hints=later checked=is_later>{date}</RadioCard>
            <RadioCard name value=NOW label=t!("console-access-now") hints=now checked=!is_later />
        </div>
    }
    .into_any()
}

/// Formats the day in UTC as a date field takes it.
fn iso_day(at: Timestamp) -> String {
    at.rfc3339().split('T').next().unwrap_or_default().to_owned()
}

fn remind_field(frame: &Frame, review: &Review) -> Option<AnyView> {
    let people = &review.impact.need_factor;
    let label = match people.items.len() {
        0 => return None,
        count if count < people.total => t!("console-access-remind-first", count = count),
        count => t!("console-access-remind", count = count),
    };
    let name = field!(SaveAccess.remind);
    let checked = frame.flash.echoed(name).is_none_or(|value| !value.is_empty());
    Some(view! { <Checkbox name label checked /> }.into_any())
}

#[server(prefix = "/forms", endpoint = "admin/applications/access", protocol = HtmlForm)]
async fn save_access(draft: Input, digest: Input, start: Input, date: Input, remind: Input) -> UiResult {
    let draft = Draft::parse(draft.text()).ok_or(UiError::BadRequest)?;
    let saved = async { save(&authorize().await?, &draft, digest.text(), &start, &date, remind.is_checked()).await };
    let refusal = match saved.await {
        Ok(text) => return Ok(done(Page::AdminApplication, text).for_id(&draft.id)),
        Err(UseCaseError::Refused(refusal @ AdminRefusal::ApplicationChangedMeanwhile)) => {
            return Ok(Reply::flash(refusal, Page::AdminApplication).for_id(&draft.id));
        }
        Err(UseCaseError::Refused(refusal @ (AdminRefusal::Forbidden | AdminRefusal::NoApplication))) => {
            return Err(refusal.into());
        }
        Err(UseCaseError::Refused(refusal)) => refusal,
        Err(error) => return Err(error.into()),
    };
    // A draft can be longer than an echoed field, so it returns in the URL, also after a step-up.
    let version = Input::from(draft.version.as_str());
    let echoed = [("version", version), ("start", start), ("date", date), ("remind", remind)];
    let echoed = echoed.map(|(name, value)| (name.into(), value.text().to_owned()));
    let echoed = truncate_fields(echoed.into());
    let form =
        RefusedForm { path: SaveAccess::PATH.to_owned(), query: draft.query(), ..RefusedForm::for_page(PAGE, echoed) };
    Ok(handle_refusal(&request()?, form, refusal.into()).await?)
}

/// Saves a draft if it still does what the review with this `digest` has shown, and says what was done.
async fn save(
    admin: &AdminService,
    draft: &Draft,
    digest: &str,
    start: &Input,
    date: &Input,
    reminds: bool,
) -> Result<String> {
    admin.require(ManageAccounts)?;
    let before = admin.application(&draft.id).await?.application;
    let settings = draft.settings(admin, &before).await?;
    let level_from = match (settings.level > Some(before.level), start.text(), date.optional()) {
        (false, ..) | (true, NOW, _) => settings.level_from.clone(),
        (true, ON_DATE, Some(date)) => Some(date.to_owned()),
        (true, ..) => return Err(AdminRefusal::InvalidApplication(InvalidField::LevelFrom).into()),
    };
    // These are the people of the review. The change itself leaves out those for whom its date is not new.
    let impact = if reminds { admin.preview_change(&before.id, &settings).await?.impact } else { Impact::default() };
    let has_date = settings.level.is_some() && level_from.is_some();
    let settings = ApplicationFields { level_from, ..settings };
    let after = admin.change_application_as_previewed(&before.id, &draft.version, digest, &settings).await?.application;
    let upcoming = upcoming_level(&after).filter(|_| has_date);
    let name = after.name.as_str();
    let outcome = match (upcoming, draft.change) {
        (Some(upcoming), _) => announcement(name, upcoming),
        _ if after.level > before.level => t!("console-access-required", name = name, level = after.level),
        (None, Subject::Application) => t!("console-access-changed", name = name),
        (None, Subject::Rule) => t!("console-access-rule-saved"),
        (None, Subject::RemoveRule) => t!("console-access-rule-removed"),
        (None, Subject::CancelLevel) => t!("console-access-level-cancelled"),
    };
    let starts_at = upcoming.map(|upcoming| upcoming.from);
    let reminder = Reminder { level: impact.needed_level, application: Some(after.name), starts_at };
    let sent = send_reminders(admin, &impact, &reminder).await;
    let failed = impact.need_factor.items.len() - sent;
    let mut sentences = vec![outcome];
    sentences.extend((sent > 0).then(|| t!("console-access-reminded", count = sent)));
    sentences.extend((failed > 0).then(|| t!("console-access-not-reminded", count = failed)));
    Ok(sentences.join(" "))
}

/// Returns how many people were reminded. The change is saved by now, so a failure must not hide that.
async fn send_reminders(admin: &AdminService, impact: &Impact, reminder: &Reminder) -> usize {
    let mut sent = 0;
    for person in &impact.need_factor.items {
        match admin.remind(&person.id, reminder).await {
            Ok(()) => sent += 1,
            Err(UseCaseError::Refused(_)) => {}
            Err(UseCaseError::InternalError(error)) => {
                metrics::best_effort::<()>("reminder", Err(error));
                break;
            }
        }
    }
    sent
}
