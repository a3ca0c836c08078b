//! `/totp`: enrols an authenticator app and verifies its codes.

use leptos::prelude::*;

use super::service::TotpStatus;
use crate::factors::oath::messages::{CodeSettings, CodeWording};
use crate::factors::oath::page::{self, PageState, after_code};
use crate::factors::oath::view::{
    self, Actions, Confirmed, Enrolment, Listed, SCRIPTS, SettingForm, setting_form, stage,
};
use crate::i18n::Message;
use crate::pages::document;
use crate::pages::parts::{AtEnd, Countdown, Disclosure, Kind, PostForm, Submit, TextField};
use crate::web::context::RequestContext;
use crate::web::flash::Outcome;
use crate::web::form::{FormFields, FormResponse, FormRoute};
use crate::web::path::Page;
use postern_core::engine::Answer;
use postern_core::factor::oath::Algorithm;
use postern_core::factor::totp::{KIND, Setting};
use postern_core::model::{Hint, Refusal, Timestamp};
use postern_core::rules::limits::MAX_APPS;

pub const HERE: Page = Page::Totp;

const ACTIONS: Actions = Actions {
    begin: "/forms/totp/begin",
    check: "/forms/totp/check",
    start_over: "/forms/totp/start-over",
    rename: "/forms/totp/rename",
    remove: "/forms/totp/remove",
};

pub fn forms() -> Vec<FormRoute> {
    let mut forms = vec![
        FormRoute::new(ACTIONS.begin, HERE, begin).echo(&["algorithm", "digits", "period", "app"]),
        FormRoute::new(ACTIONS.check, HERE, check),
    ];
    forms.extend(page::forms(ACTIONS, HERE, &KIND));
    forms
}

pub fn view() -> impl IntoView {
    document::page(HERE, t!("totp-label-name"), SCRIPTS, |context| {
        page::load(context, HERE, KIND, |context, state, page| Ok(content(&context.portal().totp.status(state)?, page)))
    })
}

/// Renders the content of the page, without the rail of factors.
pub fn content(status: &TotpStatus, page: &PageState) -> AnyView {
    match status {
        TotpStatus::None => {
            let note = page.note(&wording(Setting::default()), outcome);
            stage(t!("totp-label-set-up"), t!("totp-choose-intro"), note, choose(page))
        }
        TotpStatus::Waiting(enrolment) => {
            let setting = enrolment.setting;
            let answer = page.answer(&wording(setting));
            let needs_new_setting =
                matches!(page.refusal(), Some(Refusal::Wrong { hint: Some(Hint::Setting { .. }), .. }));
            let note = answer.note.clone().or_else(|| page.outcome(outcome));
            let card = view::enrolment(
                Enrolment {
                    provisioning: &enrolment.provisioning,
                    expires_in_secs: page.now.secs_until(enrolment.lapses_at),
                    setting: in_words(setting),
                    digits: setting.digits,
                    hint: next_code(enrolment.step_ends, setting, page),
                    more: None,
                    needs_new_setting,
                },
                &answer,
                ACTIONS,
            );
            stage(t!("totp-scan-heading"), t!("totp-scan-intro"), note, card)
        }
        TotpStatus::Enrolled(apps) => {
            // Their codes change at the same time, unless an interval was chosen.
            let (setting, step_ends) =
                apps.first().map_or_else(|| (Setting::default(), page.now), |app| (app.setting, app.step_ends));
            let answer = page.answer(&wording(setting));
            let list =
                apps.iter().map(|app| Listed { record: &app.record, setting: in_words(app.setting), facts: None });
            let card = view::confirmed(
                Confirmed {
                    list: list.collect(),
                    digits: Some(setting.digits).filter(|digits| apps.iter().all(|app| app.setting.digits == *digits)),
                    hint: next_code(step_ends, setting, page),
                    more: (page.is_account && apps.len() < MAX_APPS).then(|| another(apps.len() + 1, page)),
                    remove: t!("totp-remove-now"),
                    bad_name: page.typed("name").map(str::to_owned),
                    next: page.next_step.clone(),
                },
                &answer,
                ACTIONS,
            );
            let note = answer.note.or_else(|| page.outcome(outcome));
            let heading = if apps.len() > 1 { t!("totp-several-heading") } else { t!("totp-confirmed-heading") };
            stage(heading, t!("totp-confirmed-intro"), note, card)
        }
    }
}

/// Renders the form that adds another app to an account.
fn another(number: usize, page: &PageState) -> AnyView {
    let typed = page.typed("app").map(str::to_owned);
    let refused = typed.is_some();
    view! {
        <Disclosure summary=t!("totp-another") open=refused>
            <p class="quiet">{t!("totp-another-text")}</p>
            <PostForm action=ACTIONS.begin>
                <TextField
                    label=t!("totp-another-name")
                    name="app"
                    value=typed.unwrap_or_else(|| format!("{} {number}", t!("totp-label-name")))
                    autocomplete="off"
                    maxlength=40
                    refused=refused
                    autofocus=refused
                >
                    <Submit label=t!("oath-show") kind=Kind::Outlined />
                </TextField>
            </PostForm>
        </Disclosure>
    }
    .into_any()
}

/// Renders the form for the settings, with the values that were entered before a refusal.
fn choose(page: &PageState) -> AnyView {
    let default = Setting::default();
    let algorithm = page.typed("algorithm").and_then(Algorithm::named).unwrap_or_default();
    let digits = page.typed("digits").and_then(|digits| digits.parse().ok()).unwrap_or(default.digits);
    let period = page.typed_or("period", default.period);
    let refused = matches!(page.refusal(), Some(Refusal::BadSetting(_)));
    let is_open =
        refused || algorithm != default.algorithm || digits != default.digits || period != default.period.to_string();
    let interval = view! {
        <TextField
            label=t!("totp-interval")
            name="period"
            value=period
            inputmode="numeric"
            maxlength=4
            hint=t!("totp-interval-hint")
            refused=refused
        />
    };
    setting_form(SettingForm {
        action: ACTIONS.begin,
        summary: t!("totp-advanced"),
        warning: t!("totp-advanced-warning"),
        is_open,
        algorithm,
        digits,
        more: interval.into_any(),
    })
}

/// Renders the countdown to the next code, below the code field.
fn next_code(step_ends: Timestamp, setting: Setting, page: &PageState) -> AnyView {
    let secs = page.now.secs_until(step_ends);
    view! { <Countdown text=countdown!("totp-next-code") secs=secs at_end=AtEnd::Again(setting.period) /> }.into_any()
}

fn in_words(setting: Setting) -> String {
    t!("totp-setting", algorithm = setting.algorithm.name(), digits = setting.digits, period = setting.period)
}

fn wording(setting: Setting) -> CodeWording {
    let settings =
        CodeSettings { algorithm: setting.algorithm.name(), digits: setting.digits, period: Some(setting.period) };
    CodeWording { bad_setting: message!("totp-bad-setting"), ..CodeWording::new(settings, message!("totp-wrong")) }
}

async fn begin(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let (digits, period) = (fields.number("digits", "digits")?, fields.number("period", "interval")?);
    let setting = Setting::choose(fields.optional("algorithm"), digits, period)?;
    context.portal().totp.begin_named_enrolment(&context.visit, setting, None, fields.optional("app")).await?;
    Ok((Outcome::NoMessage, HERE))
}

async fn check(context: RequestContext, fields: FormFields) -> Answer<FormResponse> {
    let passed = context.portal().totp.verify(&context.visit, &fields.code("code")?).await?;
    // Another app may still wait for its first code.
    let is_other = !passed.confirmed_now
        && matches!(context.portal().totp.status(&*context.state().await?)?, TotpStatus::Waiting(_));
    let again = if is_other { Outcome::OtherAppVerified } else { Outcome::FactorVerified };
    after_code(&context, HERE, passed, again).await
}

/// Returns the message after a successful form.
fn outcome(outcome: Outcome) -> Option<Message> {
    Some(match outcome {
        Outcome::FactorConfirmed => message!("totp-confirmed"),
        Outcome::FactorVerified => message!("totp-verified"),
        Outcome::OtherAppVerified => message!("totp-other-app"),
        Outcome::Renamed => message!("oath-renamed"),
        Outcome::Removed => message!("totp-removed"),
        _ => return None,
    })
}
