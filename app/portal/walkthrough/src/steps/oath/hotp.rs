//! `/hotp`: enrols a hardware token, verifies its codes and resynchronises it.

use postern_core::engine::Result;
use postern_core::factor::hotp::{Setting, State};
use postern_core::model::{FactorState, Hint, RequestField};
use postern_sign_in::factors::hotp::{HotpService, HotpStatus, ResyncFields};
use postern_sign_in::factors::oath::{CodeWording, FormScope, OathSetting as _, after_verification, scan_message};
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

use super::TotpSkew;
use super::cards::{ConfirmedCard, EnrolmentCard, FactorFacts, SettingsCard, StepLayout};
use super::explanation::{Explanation, MovingFactor};
use super::page::{self, OathStep, PageState};
use crate::attacks::remember_answer;

pub fn routes(identity: &IdentityServices, skew: TotpSkew) -> Router {
    let forms = Router::new()
        .merge(form::<Begin>(Page::HOTP).summary(async |_: SignedIn, _| Ok(ActionSummary::add_factor())))
        .merge(form::<Resync>(Page::HOTP));
    page::routes::<Setting>(forms, identity, skew)
}

impl OathStep for Setting {
    const PAGE: Page = Page::HOTP;

    fn success_message(outcome: Outcome) -> Option<Message> {
        Some(match outcome {
            Outcome::FactorVerified => message!("oath-verified"),
            Outcome::FactorResynced => message!("hotp-in-sync"),
            Outcome::Renamed => message!("manage-renamed"),
            Outcome::Removed => message!("hotp-removed"),
            _ => return None,
        })
    }

    fn explain(state: &FactorState, _skew: u8) -> Result<Option<Explanation>> {
        let State { key, counter, look_ahead, .. } = State::read(state)?;
        let moving_factor = MovingFactor::Counter { look_ahead };
        Ok(counter.checked_sub(1).map(|last_used| Explanation { key, moving_factor, last_used }))
    }

    fn view(status: HotpStatus, page: PageState) -> AnyView {
        let setting = status.setting();
        let was_resync = page.flash.is_from(Resync::PATH);
        let wording = match status {
            _ if was_resync => CodeWording::for_resync(setting.format()),
            HotpStatus::Pending(_) => CodeWording::for_enrolment(setting),
            _ => CodeWording { wrong: message!("hotp-wrong"), ..CodeWording::for_enrolment(setting) },
        };
        let note = page.note(&status, &wording);

        // Show the error only on the form that was submitted.
        let sent = page.answer(&wording);
        let idle = AnswerState::new(None, page.next_attempt, page.now, &wording);
        let (answer, resync_answer) = if was_resync { (idle, sent) } else { (sent, idle) };

        let algorithm = setting.algorithm.name();
        let digits = setting.digits;
        let counter = setting.initial_count.to_string();
        let hint = t!("hotp-next-code").into_any();

        let layout = page.clone();
        let (title, lede, card) = match status {
            HotpStatus::None => {
                let card = prerendered(&(), |()| view! { <Settings /> }.into_any());
                (t!("hotp-label-set-up"), t!("step-hotp", "summary"), card)
            }
            HotpStatus::Pending(enrolment) => {
                let is_ahead = matches!(page.hint(), Some(Hint::Counter { app_at, expected }) if app_at >= expected);
                let open = is_ahead || was_resync;
                let setting = t!("hotp-scan-setting", algorithm = algorithm, digits = digits, counter = counter);
                let card = view! {
                    <EnrolmentCard page enrolment answer setting hint>
                        <ResyncForm answer=resync_answer open autofocus=open />
                    </EnrolmentCard>
                };
                let Message { title, text } = scan_message(&Self::KIND);
                (title, text, card.into_any())
            }
            HotpStatus::Enrolled(mut tokens) => {
                let (record, _) = tokens.remove(0);
                // Open the resynchronisation form after any wrong code, because the token's counter may have drifted.
                let open = was_resync || matches!(page.flash.refusal(), Some(Refusal::Wrong { .. }));
                let name = Some(record.name.clone());
                let look_ahead = setting.resync_threshold;
                let setting = t!("hotp-setting", algorithm = algorithm, digits = digits, look_ahead = look_ahead);
                let card = view! {
                    <ConfirmedCard page name answer hint remove_label=t!("hotp-remove-now")>
                        <FactorFacts record setting><Fact name=t!("hotp-counter-next")>{counter}</Fact></FactorFacts>
                        <ResyncForm answer=resync_answer open autofocus=was_resync />
                    </ConfirmedCard>
                };
                (t!("hotp-confirmed-heading"), t!("oath-verified", "text"), card.into_any())
            }
        };

        view! { <StepLayout page=layout title lede note summary=t!("hotp-manage") card /> }.into_any()
    }
}

#[server(prefix = "/forms", endpoint = "hotp/begin", protocol = HtmlForm<FormScope>)]
async fn begin(algorithm: Text, digits: Text, counter: Text, look_ahead: Text) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let scope = Begin::state();
    let service = HotpService::new(&scope.identity);

    let digits = digits.number(RequestField::Digits)?;
    let counter = counter.number(RequestField::InitialCount)?;
    let setting =
        Setting::validate(algorithm.optional(), digits, counter, look_ahead.number(RequestField::ResyncThreshold)?)?;
    service.begin_in_browser(&visitor.context, &visitor.control, setting, None, None).await?;
    Ok(Reply::redirect(Page::HOTP))
}

#[server(prefix = "/forms", endpoint = "hotp/resync", protocol = HtmlForm<FormScope>)]
pub(super) async fn resync(code: SecretText, next_code: SecretText) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let scope = Resync::state();
    let service = HotpService::new(&scope.identity);

    let code = code.code()?;
    let next_code = next_code.code()?;

    let passed = service.resync(&visitor.context, &code, &next_code).await?;
    remember_answer(&visitor, &Setting::KIND, next_code.digits()).await;
    after_verification(&visitor, &scope, passed, Outcome::FactorResynced).await
}

#[component]
fn Settings() -> impl IntoView {
    let Setting { initial_count, resync_threshold, .. } = Setting::default();
    let number = |field: FormField, default: u64, maxlength, (label, hint): (String, String)| {
        view! { <TextField field label value=default.to_string() inputmode="numeric" maxlength hint /> }
    };

    let counter = number(field!(Begin.counter), initial_count, 20, (t!("hotp-counter"), t!("hotp-counter-hint")));
    let texts = (t!("hotp-look-ahead"), t!("hotp-look-ahead-hint"));
    let look_ahead = number(field!(Begin.look_ahead), resync_threshold, 4, texts);

    view! { <SettingsCard action=Begin::PATH summary=t!("hotp-advanced")>{counter}{look_ahead}</SettingsCard> }
}

/// The form that resynchronises an HOTP token's counter from two consecutive codes (RFC 4226 §7.4).
#[component]
fn ResyncForm(answer: AnswerState, open: bool, autofocus: bool) -> impl IntoView {
    view! {
        <Disclosure summary=t!("hotp-resync") open>
            <p class="quiet">{t!("hotp-resync-hint")}</p>
            <ResyncFields action=Resync::PATH answer autofocus kind=Kind::Outlined />
        </Disclosure>
    }
}
