//! `/account/resync`: resynchronises the hardware token of an account with two consecutive codes (RFC 4226 §7.4).

use postern_core::factor::hotp::{KIND, Setting};
use postern_core::model::NextAttempt;
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;

use super::service::{HotpService, HotpStatus};
use crate::factors::code_hint::code_hint;
use crate::factors::oath::{CodeWording, FormScope, OathSetting as _, after_verification};
use crate::paths;

const PAGE: Page = Page::RESYNC_TOKEN;

pub(super) fn routes(identity: &IdentityServices) -> Router {
    PAGE.router(load_page)
        .route_layer(map_response(keep_opener))
        .merge(form::<ResyncToken>(PAGE).followed_by(Page::ACCOUNT))
        .with_state(FormScope::new(KIND, Page::SECURITY, identity))
}

async fn load_page(FactorOwner(visitor): FactorOwner, State(scope): State<FormScope>) -> UiResult {
    let me = SignedIn::try_from(visitor)?;
    let service = HotpService::new(&scope.identity);
    let state = &me.state;
    let status = service.status(state)?;
    let back = match status {
        HotpStatus::None => return Ok(Reply::redirect(paths::ADD_TOKEN)),
        HotpStatus::Pending(_) => paths::ADD_TOKEN,
        HotpStatus::Enrolled(_) => Page::SECURITY,
    };
    let flash = me.flash(PAGE).await?;
    let next_attempt = service.identity.verifier.next_attempt(me.context.session.user, &KIND, me.site.now()).await?;
    let answer = answer_state(status.setting(), &flash, next_attempt, state.now);
    let note = answer.note.clone();
    let page = view! {
        <CardPage>
            <Emblem icon=IconName::Token />
            <Heading title=t!("hotp-resync") lede=t!("hotp-resync-text") />
            <Note note />
            <ResyncFields action=ResyncToken::PATH answer autofocus=true kind=Kind::Filled />
            <ButtonLink label=t!("add-factor-cancel") href=back.path() kind=Kind::Quiet />
        </CardPage>
    };
    Ok(Reply::page(t!("hotp-resync"), &["countdown.js"], page))
}

#[server(prefix = "/forms", endpoint = "account/hotp/resync", protocol = HtmlForm<FormScope>)]
async fn resync_token(code: SecretText, next_code: SecretText) -> UiResult {
    let me: SignedIn = extract().await?;
    let scope = ResyncToken::state();
    let service = HotpService::new(&scope.identity);
    let passed = service.resync(&me.account, &code.code()?, &next_code.code()?).await?;
    after_verification(&me, &scope, passed, Outcome::FactorResynced).await
}

fn answer_state(setting: Setting, flash: &FlashMessage, next_attempt: NextAttempt, now: Timestamp) -> AnswerState {
    AnswerState::new(flash.refusal(), next_attempt, now, &CodeWording::for_resync(setting.format()))
}

/// The form for two consecutive codes, `code` and `next_code`.
#[component]
pub fn ResyncFields(action: &'static str, answer: AnswerState, autofocus: bool, kind: Kind) -> impl IntoView {
    let [first, next] = ["code", field!(ResyncToken.next_code).name].map(|name| FormField::of(action, name));
    let hint = code_hint(&answer);
    view! {
        <PostForm validated_by=ValidatedBy::Browser action class="stack">
            <CodeField label=t!("hotp-resync-first") id="first-code" field=first autofocus />
            <CodeField label=t!("hotp-resync-second") id="next-code" field=next hint>
                <Submit label=t!("hotp-resync-now") kind />
            </CodeField>
        </PostForm>
    }
}
