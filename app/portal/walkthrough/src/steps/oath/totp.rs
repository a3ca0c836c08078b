//! `/totp`: enrols an authenticator app and verifies its codes.

use postern_core::engine::Result;
use postern_core::factor::totp::{Setting, State};
use postern_core::model::{FactorState, RequestField};
use postern_sign_in::factors::oath::FormScope;
use postern_sign_in::factors::oath::{CodeWording, OathSetting as _, scan_message};
use postern_sign_in::factors::totp::{TotpService, TotpStatus};
use postern_web::ui::prelude::*;

use super::TotpSkew;
use super::cards::{ConfirmedCard, EnrolmentCard, FactorFacts, SettingsCard, StepLayout};
use super::explanation::{Explanation, MovingFactor};
use super::page::{self, OathStep, PageState};

pub fn routes(identity: &IdentityServices, skew: TotpSkew) -> Router {
    let forms =
        Router::new().merge(form::<Begin>(Page::TOTP).summary(async |_: SignedIn, _| Ok(ActionSummary::add_factor())));
    page::routes::<Setting>(forms, identity, skew)
}

impl OathStep for Setting {
    const PAGE: Page = Page::TOTP;

    fn success_message(outcome: Outcome) -> Option<Message> {
        Some(match outcome {
            Outcome::FactorVerified => message!("oath-verified"),
            Outcome::OtherAppVerified => message!("totp-other-app"),
            Outcome::Renamed => message!("manage-renamed"),
            Outcome::Removed => message!("totp-removed"),
            _ => return None,
        })
    }

    fn explain(state: &FactorState, skew: u8) -> Result<Option<Explanation>> {
        let State { key, period, last_step, .. } = State::read(state)?;
        let moving_factor = MovingFactor::Clock { period, skew };
        Ok(last_step.map(|last_used| Explanation { key, moving_factor, last_used }))
    }

    fn view(status: TotpStatus, page: PageState) -> AnyView {
        // A user may have several authenticator apps with different periods. The countdown follows the first app.
        let setting = status.setting();
        let wording = CodeWording::for_enrolment(setting);
        let answer = page.answer(&wording);
        let note = page.note(&status, &wording);

        let secs = setting.period - page.now.unix_secs() % setting.period;
        let at_end = OnExpiry::Restart(setting.period);
        let hint = || view! { <Countdown text=countdown!("totp-next-code") secs at_end /> }.into_any();

        let layout = page.clone();
        let (title, lede, card) = match status {
            TotpStatus::None => {
                let card = prerendered(&(), |()| view! { <Settings /> }.into_any());
                (t!("totp-label-set-up"), t!("step-totp", "summary"), card)
            }
            TotpStatus::Pending(enrolment) => {
                let card = view! { <EnrolmentCard page enrolment answer setting=summary(setting) hint=hint() /> };
                let Message { title, text } = scan_message(&Self::KIND);
                (title, text, card.into_any())
            }
            TotpStatus::Enrolled(apps) => {
                let (title, name) = match apps.as_slice() {
                    [(record, _)] => (t!("totp-confirmed-heading"), Some(record.name.clone())),
                    _ => (t!("totp-several-heading"), None),
                };
                let facts = apps.into_iter().map(|(record, app)| view! { <FactorFacts record setting=summary(app) /> });
                let card = view! {
                    <ConfirmedCard page name answer hint=hint() remove_label=t!("totp-remove-now")>
                        {facts.collect_view()}
                    </ConfirmedCard>
                };
                (title, t!("oath-verified", "text"), card.into_any())
            }
        };

        view! { <StepLayout page=layout title lede note summary=t!("totp-manage") card /> }.into_any()
    }
}

#[server(prefix = "/forms", endpoint = "totp/begin", protocol = HtmlForm<FormScope>)]
async fn begin(algorithm: Text, digits: Text, period: Text) -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let scope = Begin::state();
    let service = TotpService::new(&scope.identity);

    let setting = Setting::validate(
        algorithm.optional(),
        digits.number(RequestField::Digits)?,
        period.number(RequestField::Interval)?,
    )?;
    service.begin_in_browser(&visitor.context, &visitor.control, setting, None, None).await?;
    Ok(Reply::redirect(Page::TOTP))
}

#[component]
fn Settings() -> impl IntoView {
    let value = Setting::default().period.to_string();
    let hint = t!("totp-interval-hint");
    view! {
        <SettingsCard action=Begin::PATH summary=t!("totp-advanced")>
            <TextField field=field!(Begin.period) label=t!("totp-interval") value inputmode="numeric" maxlength=4 hint />
        </SettingsCard>
    }
}

fn summary(setting: Setting) -> String {
    t!("totp-setting", algorithm = setting.algorithm.name(), digits = setting.digits, period = setting.period)
}
