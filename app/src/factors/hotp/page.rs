//! `/hotp`: enrols a counter token, verifies its codes and resynchronizes it.

use leptos::prelude::*;

use super::service::HotpStatus;
use super::view::resync;
use crate::factors::oath::messages::{CodeSettings, CodeWording};
use crate::factors::oath::page::{self, PageState, after_code};
use crate::factors::oath::view::{
    self, Actions, Confirmed, Enrolment, Listed, SCRIPTS, SettingForm, setting_form, stage,
};
use crate::i18n::Message;
use crate::pages::document;
use crate::pages::parts::{Fact, TextField};
use crate::web::answer::AnswerState;
use crate::web::context::RequestContext;
use crate::web::flash::Outcome;
use crate::web::form::{FormFields, FormResponse, FormRoute};
use crate::web::path::Page;
use postern_core::engine::Answer;
use postern_core::factor::hotp::{INITIAL_COUNT, KIND, RESYNC_THRESHOLD, Setting};
use postern_core::factor::oath::Algorithm;
use postern_core::model::{Hint, Refusal};

pub const HERE: Page = Page::Hotp;

const ACTIONS: Actions = Actions {
    begin: "/forms/hotp/begin",
    check: "/forms/hotp/check",
    start_over: "/forms/hotp/start-over",
    rename: "/forms/hotp/rename",
    remove: "/forms/hotp/remove",
};
const RESYNC_FORM: &str = "/forms/hotp/resync";

/// The name that marks a refusal of the form for two consecutive codes.
pub const PAIR: &str = "pair";

pub fn forms() -> Vec<FormRoute> {
    let mut forms = vec![
        FormRoute::new(ACTIONS.begin, HERE, begin).echo(&["algorithm", "digits", "counter", "look_ahead"]),
        FormRoute::new(ACTIONS.check, HERE, check),
        FormRoute::new(RESYNC_FORM, HERE, resynchronize).mark(PAIR, ""),
    ];
    forms.extend(page::forms(ACTIONS, HERE, &KIND));
    forms
}

pub fn view() -> impl IntoView {
    document::page(HERE, t!("hotp-label-name"), SCRIPTS, |context| {
        page::load(context, HERE, KIND, |context, state, page| Ok(content(&context.portal().hotp.status(state)?, page)))
    })
}

/// The states of the form for one code and of the form for two codes. A refusal belongs to one of them.
struct Forms {
    one: AnswerState,
    pair: AnswerState,
    was_pair: bool,
}

impl Forms {
    fn of(page: &PageState, setting: Setting, wrong: Message) -> Self {
        let was_pair = page.typed(PAIR).is_some();
        let idle = AnswerState::new(None, page.next, page.now, &wording(setting, wrong.clone()));
        let answer = page.answer(&wording(setting, if was_pair { message!("hotp-not-in-a-row") } else { wrong }));
        let (one, pair) = if was_pair { (idle, answer) } else { (answer, idle) };
        Self { one, pair, was_pair }
    }

    fn note(&self) -> Option<crate::pages::parts::NoteView> {
        if self.was_pair { self.pair.note.clone() } else { self.one.note.clone() }
    }
}

/// Renders the content of the page, without the rail of factors.
pub fn content(status: &HotpStatus, page: &PageState) -> AnyView {
    match status {
        HotpStatus::None => {
            let note = page.note(&wording(Setting::default(), message!("hotp-wrong")), outcome);
            stage(t!("hotp-label-set-up"), t!("hotp-choose-intro"), note, choose(page))
        }
        HotpStatus::Waiting(enrolment) => {
            let setting = enrolment.setting;
            let forms = Forms::of(page, setting, message!("hotp-wrong-first"));
            let hint = match page.refusal() {
                Some(Refusal::Wrong { hint, .. }) => hint.as_ref(),
                _ => None,
            };
            let counts_from_zero =
                matches!(hint, Some(Hint::Counter { app_at, expected }) if app_at.checked_sub(*expected).is_none());
            let is_ahead = matches!(hint, Some(Hint::Counter { .. })) && !counts_from_zero;
            let catches_up = is_ahead || forms.was_pair;
            let card = view::enrolment(
                Enrolment {
                    provisioning: &enrolment.provisioning,
                    expires_in_secs: page.now.secs_until(enrolment.lapses_at),
                    setting: t!(
                        "hotp-scan-setting",
                        algorithm = setting.algorithm.name(),
                        digits = setting.digits,
                        counter = setting.initial_count.to_string()
                    ),
                    digits: setting.digits,
                    hint: t!("hotp-next-code").into_any(),
                    // Always shown, because the note is gone when the user returns to the page with two new codes.
                    more: Some(resync(RESYNC_FORM, &forms.pair, catches_up, catches_up)),
                    needs_new_setting: counts_from_zero || matches!(hint, Some(Hint::Setting { .. })),
                },
                &forms.one,
                ACTIONS,
            );
            stage(t!("hotp-scan-heading"), t!("hotp-scan-intro"), forms.note(), card)
        }
        HotpStatus::Enrolled { record, setting } => {
            let forms = Forms::of(page, *setting, message!("hotp-wrong"));
            // A wrong code may mean that the token is out of sync. The refusal does not tell, as hints are given during
            // enrolment only.
            let may_be_ahead = matches!(page.refusal(), Some(Refusal::Wrong { .. }));
            let counter = setting.initial_count.to_string();
            let card = view::confirmed(
                Confirmed {
                    list: vec![Listed {
                        record,
                        setting: t!(
                            "hotp-setting",
                            algorithm = setting.algorithm.name(),
                            digits = setting.digits,
                            look_ahead = setting.resync_threshold
                        ),
                        facts: Some(view! { <Fact name=t!("hotp-counter-next")>{counter}</Fact> }.into_any()),
                    }],
                    digits: Some(setting.digits),
                    hint: t!("hotp-next-code").into_any(),
                    more: Some(resync(RESYNC_FORM, &forms.pair, may_be_ahead || forms.was_pair, forms.was_pair)),
                    remove: t!("hotp-remove-now"),
                    bad_name: page.typed("name").map(str::to_owned),
                    next: page.next_step.clone(),
                },
                &forms.one,
                ACTIONS,
            );
            let note = forms.note().or_else(|| page.outcome(outcome));
            stage(t!("hotp-confirmed-heading"), t!("hotp-confirmed-intro"), note, card)
        }
    }
}

/// Renders the form for the settings, with the values that were entered before a refusal.
fn choose(page: &PageState) -> AnyView {
    let default = Setting::default();
    let algorithm = page.typed("algorithm").and_then(Algorithm::named).unwrap_or_default();
    let digits = page.typed("digits").and_then(|digits| digits.parse().ok()).unwrap_or(default.digits);
    let counter = page.typed_or("counter", default.initial_count);
    let look_ahead = page.typed_or("look_ahead", default.resync_threshold);
    let refused = |member| matches!(page.refusal(), Some(Refusal::BadSetting(refused)) if refused == member);
    let is_chosen = algorithm != default.algorithm
        || digits != default.digits
        || counter != default.initial_count.to_string()
        || look_ahead != default.resync_threshold.to_string();
    let fields = view! {
        <TextField
            label=t!("hotp-counter")
            name="counter"
            value=counter
            inputmode="numeric"
            maxlength=20
            hint=t!("hotp-counter-hint")
            refused=refused(INITIAL_COUNT)
        />
        <TextField
            label=t!("hotp-check-spam-ahead")
            name="look_ahead"
            value=look_ahead
            inputmode="numeric"
            maxlength=4
            hint=t!("hotp-check-spam-ahead-hint")
            refused=refused(RESYNC_THRESHOLD)
        />
    };
    setting_form(SettingForm {
        action: ACTIONS.begin,
        summary: t!("hotp-advanced"),
        warning: t!("hotp-advanced-warning"),
        is_open: is_chosen || matches!(page.refusal(), Some(Refusal::BadSetting(_))),
        algorithm,
        digits,
        more: fields.into_any(),
    })
}

fn wording(setting: Setting, wrong: Message) -> CodeWording {
    let settings = CodeSettings { algorithm: setting.algorithm.name(), digits: setting.digits, period: None };
    CodeWording { bad_setting: message!("hotp-bad-setting"), ..CodeWording::new(settings, wrong) }
}

async fn begin(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let setting = Setting::choose(
        fields.optional("algorithm"),
        fields.number("digits", "digits")?,
        fields.number("counter", INITIAL_COUNT)?,
        fields.number("look_ahead", RESYNC_THRESHOLD)?,
    )?;
    context.portal().hotp.begin_enrolment(&context.visit, setting, None).await?;
    Ok((Outcome::NoMessage, HERE))
}

async fn check(context: RequestContext, fields: FormFields) -> Answer<FormResponse> {
    let passed = context.portal().hotp.verify(&context.visit, &fields.code("code")?).await?;
    after_code(&context, HERE, passed, Outcome::FactorVerified).await
}

async fn resynchronize(context: RequestContext, fields: FormFields) -> Answer<FormResponse> {
    let (code, next) = (fields.code("code")?, fields.code("next_code")?);
    let passed = context.portal().hotp.resync(&context.visit, &code, &next).await?;
    after_code(&context, HERE, passed, Outcome::FactorInStep).await
}

/// Returns the message after a successful form.
fn outcome(outcome: Outcome) -> Option<Message> {
    Some(match outcome {
        Outcome::FactorConfirmed => message!("hotp-confirmed"),
        Outcome::FactorVerified => message!("hotp-verified"),
        Outcome::FactorInStep => message!("hotp-in-sync"),
        Outcome::Renamed => message!("oath-renamed"),
        Outcome::Removed => message!("hotp-removed"),
        _ => return None,
    })
}
