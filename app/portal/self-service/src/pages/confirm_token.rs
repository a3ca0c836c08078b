//! `/account/hardware-token`: confirms a hardware token that an admin has assigned.

use postern_core::engine::{InternalError, UseCaseError};
use postern_core::model::Hint;
use postern_identity::hardware_tokens::{HardwareTokens, TokenState};
use postern_sign_in::factors::recovery::after_setup;
use postern_sign_in::hooks::hooks;
use postern_web::ui::path::id_query;
use postern_web::ui::prelude::*;
use postern_web::ui::{PendingStepUp, RefusedForm};

use crate::AccountPages;
use crate::Accounts;
use crate::paths;

const PAGE: Page = paths::CONFIRM_TOKEN;

/// Returns the page on which people confirm their hardware tokens.
pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page)
        .route_layer(map_response(keep_opener))
        .merge(form::<Confirm>(PAGE).query(|form| id_query(form.serial.text())).summary(summarize))
}

/// Returns the URL of the page that confirms the token with this serial number.
pub fn confirmation_url(serial: &str) -> String {
    PAGE.with_query(&id_query(serial))
}

async fn load_page(me: SignedIn, State(accounts): State<Accounts>) -> UiResult {
    let inventory = HardwareTokens::new(&accounts.identity);
    let state = &me.state;
    let wanted = query("id");
    let tokens = HardwareTokens::unconfirmed(state.user());
    let Some(token) = tokens.min_by_key(|token| Some(&token.serial) != wanted.as_ref()) else {
        return Ok(Reply::redirect(next_page()));
    };
    // The codes would not outlast a step-up, so ask for it before they are typed.
    let allowed = accounts.identity.policy.authorize_enrolment(&me.account, state.user(), state.now);
    if let Err(Refusal::StepUp { with }) = allowed {
        let form = RefusedForm::for_page(PAGE, &id_query(&token.serial)).with_summary(|| summary(&token.serial));
        return Ok(PendingStepUp::begin(&me, form, with).await?);
    }

    let demo_codes = match load_in_demo(&me, &inventory, &token.serial).await? {
        Some(stored) => simulated_codes(&stored.merge(&token.last_state).map_err(InternalError::from)?),
        None => None,
    };
    let serial = token.serial.clone();
    let lede = t!("hardware-token-intro", serial = &serial);
    let panel = demo_codes.map(|codes| with_demo_panel((), Some(demo_panel(serial.clone(), codes))));

    let page = view! {
        <FormPage icon=IconName::Token title=t!("hardware-token-heading") lede wording=&TokenWording>
            <Card>
                {panel}
                <PostForm validated_by=ValidatedBy::Browser action=Confirm::PATH class="stack">
                    <input type="hidden" name=field!(Confirm.serial) value=serial />
                    <CodeField label=t!("hardware-token-first-code") field=field!(Confirm.code) autofocus=true />
                    <CodeField label=t!("hardware-token-next-code") id="next-code" field=field!(Confirm.next_code) />
                    <div class="actions">
                        <Submit label=t!("hardware-token-confirm") />
                        <ButtonLink label=t!("add-factor-other") href=Page::ADD_FACTOR.path() kind=Kind::Quiet />
                    </div>
                </PostForm>
            </Card>
        </FormPage>
    };
    Ok(Reply::page(t!("hardware-token-heading"), &["countdown.js"], page))
}

/// In a demo, loads the stored state of a hardware token, so that the page can show the codes of a simulated token.
/// Returns `None` outside a demo.
async fn load_in_demo(visitor: &Visitor, tokens: &HardwareTokens, serial: &str) -> UiResult<Option<TokenState>> {
    if !visitor.site.demo {
        return Ok(None);
    }
    Ok(tokens.load(serial).await?.map(|record| record.state))
}

fn simulated_codes(token: &TokenState) -> Option<[String; 2]> {
    hooks()?.token_codes(token)
}

#[server(prefix = "/forms", endpoint = "account/hardware-token", protocol = HtmlForm<Accounts>)]
async fn confirm(serial: Text, code: SecretText, next_code: SecretText) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = Confirm::state();
    let tokens = HardwareTokens::new(&accounts.identity);

    let is_simulated = load_in_demo(&me, &tokens, serial.text()).await?.as_ref().and_then(simulated_codes).is_some();

    match tokens.confirm(&me.account, serial.text(), &code.code()?, &next_code.code()?).await {
        Ok(factor) => {
            let reply = after_setup(&me, &accounts.recovery_codes, factor).await?;
            let Some(hooks) = hooks().filter(|_| is_simulated) else { return Ok(reply) };
            Ok(hooks.after_enrolment(reply, &me.account, factor).await)
        }
        // An admin has taken the token back, so there is no confirmation page to return to. Show the error on the page
        // for adding a method instead.
        Err(UseCaseError::Refused(refusal @ Refusal::NotEnrolled)) => Ok(Reply::flash(refusal, Page::ADD_FACTOR)),
        Err(error) => Err(error.into()),
    }
}

async fn summarize(_: SignedIn, form: Confirm) -> UiResult<ActionSummary> {
    Ok(summary(form.serial.text()))
}

fn summary(serial: &str) -> ActionSummary {
    ActionSummary::new(t!("hardware-token-set-up", serial = serial))
}

fn demo_panel(serial: String, codes: [String; 2]) -> AnyView {
    let digits = codes.clone().map(|code| view! { <p><Digits code /></p> });
    let [first, next] = codes;
    let hidden =
        vec![(field!(Confirm.serial), serial), (field!(Confirm.code), first), (field!(Confirm.next_code), next)];

    view! {
        <DemoPanel title=t!("hardware-token-demo")>
            {digits}
            <ButtonForm action=Confirm::PATH label=t!("hardware-token-demo", "use") kind=Kind::Outlined hidden />
        </DemoPanel>
    }
    .into_any()
}

struct TokenWording;

impl Wording for TokenWording {
    fn wrong(&self, _: Option<&Hint>) -> Message {
        message!("hardware-token-wrong")
    }
}
