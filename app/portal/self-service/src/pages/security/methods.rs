//! The security page's sections on sign-in methods, and their forms.

use postern_core::assurance;
use postern_core::engine::UseCaseError;
use postern_core::factor::hotp;
use postern_core::factor::passkey::{self, AuthenticationResponse};
use postern_core::model::FactorLevel;
use postern_identity::i18n::support_contact;
use postern_sign_in::IDENTIFICATION_OPTIONS;
use postern_sign_in::factors::passkey::CeremonyForm;
use postern_web::ui::path::console_passkey_url;
use postern_web::ui::prelude::*;

use super::PAGE;
use crate::AccountPages;
use crate::pages::confirm_token::confirmation_url;
use crate::pages::flash::{AccountOutcome, AccountRefusal};
use crate::pages::items::badge;
use crate::pages::method::Method;
use crate::paths;
use crate::service::Accounts;

pub fn routes() -> Router<AccountPages> {
    Router::new()
        .merge(form::<ShowApprovalCode>(PAGE))
        .merge(form::<KeepFactor>(PAGE).summary(summarize_keep_factor))
        .merge(form::<ApprovePasskey>(PAGE).summary(summarize_approve_passkey))
}

/// Verifies a passkey, after which this session may see the passkey's approval code.
#[server(prefix = "/forms", endpoint = "account/approval-code", protocol = HtmlForm<Accounts>)]
async fn show_approval_code(answer: SecretText) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = ShowApprovalCode::state();

    let state = &me.state;
    let answer = AuthenticationResponse::parse(answer.required()?.trim()).map_err(Refusal::BadAssertion)?;
    let key = accounts.passkeys.identify(&me.account, &answer).await?;

    let name = state.factor_name(&key.to_string())?;
    Ok(AccountOutcome::KeyVerified(key, name).redirect())
}

#[server(prefix = "/forms", endpoint = "account/keep-factor", protocol = HtmlForm<Accounts>)]
async fn keep_factor(factor: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = KeepFactor::state();
    let id = factor.text().parse().map_err(|_| Refusal::NotEnrolled)?;
    let name = accounts.keep_factor(&me.account, id).await?;
    Ok(AccountOutcome::FactorKept(name).redirect())
}

async fn summarize_keep_factor(me: SignedIn, form: KeepFactor) -> UiResult<ActionSummary> {
    let name = me.state.factor_name(form.factor.text())?;
    let summary = ActionSummary::new(t!("step-up-action-keep-factor"));
    Ok(summary.detail(t!("step-up-factor"), name))
}

#[server(prefix = "/forms", endpoint = "account/approve-key", protocol = HtmlForm<Accounts>)]
#[allow(unused_variables, reason = "`key` only says in which row a refused code is shown again")]
async fn approve_passkey(key: Text, approval_code: Text) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = ApprovePasskey::state();

    match accounts.approve_passkey(&me.account, approval_code.text()).await {
        Ok(()) => Ok(AccountOutcome::KeyApproved.redirect()),
        Err(UseCaseError::Refused(Refusal::NotEnrolled)) => Err(AccountRefusal::UnknownApprovalCode.into()),
        Err(error) => Err(error.into()),
    }
}

async fn summarize_approve_passkey(me: SignedIn, form: ApprovePasskey) -> UiResult<ActionSummary> {
    let state = &me.state;
    let approval_code = form.approval_code.text();
    let key = passkey::find_by_approval_code(state.enrolled(), approval_code);
    let name = key.map_or_default(|key| key.name.as_str());
    let summary = ActionSummary::new(t!("step-up-action-approve-key"));
    Ok(summary.detail(t!("step-up-factor"), name).detail(t!("admin-approval-code"), approval_code))
}

/// Renders the list of sign-in methods. `tokens` are the serial numbers of the hardware tokens that the owner has yet
/// to confirm.
#[component]
pub fn Methods(
    methods: Vec<Method>,
    tokens: Vec<String>,
    address: String,
    support: Option<String>,
    flash: FlashMessage,
    now: Timestamp,
) -> impl IntoView {
    // The offer of recovery codes to a new account has the page's primary button.
    let is_secondary = flash.outcome() == Some(Outcome::AccountCreated) && !methods.is_empty();
    let kind = if is_secondary { Kind::Outlined } else { Kind::Filled };
    let (text, email_role) = if methods.is_empty() {
        (t!("account-no-factors"), t!("security-email", "alone"))
    } else if methods.iter().any(|method| method.is_passkey) {
        (t!("account-factors-text"), t!("security-email", "with-passkey"))
    } else {
        (t!("account-factors-text"), t!("security-email", "first"))
    };
    let email_facts = vec![view! { <Address address /> }.into_any(), email_role.into_any()];

    let has_approved_key = methods.iter().any(Method::is_approved_passkey);
    let contact = support_contact(support.as_deref());

    let row = |method: &Method| {
        let approval = method.needs_approval().then(|| {
            let form = has_approved_key.then(|| approval_form(method));
            view! { <div class="key-approval"><p>{t!("recovery-needs-approval", contact = &contact)}</p>{form}</div> }
                .into_any()
        });
        let was_verified = matches!(flash.get(), Some(AccountOutcome::KeyVerified(id, _)) if id == method.record.id);
        method_row(method, approval, was_verified || method.needs_approval(), now)
    };

    let rows: Vec<_> = methods.iter().map(row).collect();
    let tokens: Vec<_> = tokens.iter().map(|serial| assigned_token(serial)).collect();

    view! {
        <Topic id="factors" title=t!("account-factors") text>
            <ul class="items">
                {rows}
                {tokens}
                <li class="item"><ItemLabel icon=IconName::Mail name=t!("security-email") facts=email_facts /></li>
            </ul>
            <div class="topic-actions">
                <ButtonLink label=t!("add-factor-heading") href=returning_to(Page::ADD_FACTOR, PAGE) icon=IconName::Plus kind />
                <a class="topic-link" href=Page::LOST_DEVICE.path()>{t!("lost-title")}</a>
            </div>
        </Topic>
    }
}

fn method_row(method: &Method, approval: Option<AnyView>, is_open: bool, now: Timestamp) -> AnyView {
    let approval_code = method.is_key().then(|| approval_code(method));
    let resync = (method.record.kind == hotp::KIND).then(|| {
        let href = returning_to(Page::RESYNC_TOKEN, PAGE);
        view! { <ButtonLink label=t!("security-resync") href kind=Kind::Outlined /> }
    });
    let confirm = (method.is_console_passkey == Some(false) && !method.needs_approval()).then(|| {
        let href = returning_to(console_passkey_url(method.record.id), PAGE);
        let label = t!("security-console-passkey", "confirm");
        let described = format!("{label}: {}", method.record.name);
        view! { <ButtonLink label href kind=Kind::Outlined described /> }
    });
    let href = format!("{}?factor={}", paths::RENAME_FACTOR, method.record.id);
    let described = t!("security-rename", "label", name = &method.record.name);

    view! {
        <li>
            <details open=is_open>
                <summary class="item">
                    {method.label(now)}
                    <span class="item-toggle">{t!("security-details")}<Icon name=IconName::ChevronDown /></span>
                </summary>
                <div class="item-details">
                    {approval_code}
                    <div class="item-actions">
                        {resync}
                        {confirm}
                        <ButtonLink label=t!("security-rename") href kind=Kind::Outlined described />
                        {method.remove_link()}
                    </div>
                    {approval}
                </div>
            </details>
        </li>
    }
    .into_any()
}

/// Shows a passkey's approval code or, if this session may not see it yet, a button that verifies the passkey.
fn approval_code(key: &Method) -> AnyView {
    let value = if let Some(approval_code) = key.approval_code.clone() {
        view! { <code class="approval-code">{approval_code}</code> }.into_any()
    } else {
        let described = format!("{}: {}", t!("recovery-approval-code-hidden"), key.record.name);
        let credential = passkey::State::of(&key.record).map(|key| key.credential_id);
        view! {
            <CeremonyForm action=ShowApprovalCode::PATH options=IDENTIFICATION_OPTIONS ceremony="get" credential>
                <Submit label=t!("recovery-approval-code-hidden") kind=Kind::Quiet described />
            </CeremonyForm>
            <NoScript>{t!("security-approval-code", "no-scripts")}</NoScript>
        }
        .into_any()
    };
    view! { <dl><Fact name=t!("security-approval-code")>{value}</Fact></dl> }.into_any()
}

/// Renders the form that approves a passkey. The owner has to type the approval code, so that nobody approves a passkey
/// that they have never held.
fn approval_form(key: &Method) -> AnyView {
    let row = key.record.id.to_string();
    let field = field!(ApprovePasskey.approval_code).in_row(field!(ApprovePasskey.key), &row);
    let id = format!("approval-code-{}", key.record.id);
    let described = format!("{}: {}", t!("recovery-approve"), key.record.name);
    view! {
        <PostForm action=ApprovePasskey::PATH>
            <input type="hidden" name=field!(ApprovePasskey.key) value=row />
            <TextField
                label=t!("admin-approval-code")
                field
                id
                hint=t!("security-approve-hint")
                autocomplete="off"
                mono=true
            >
                <Submit label=t!("recovery-approve") kind=Kind::Outlined described />
            </TextField>
        </PostForm>
    }
    .into_any()
}

fn assigned_token(serial: &str) -> AnyView {
    let href = returning_to(confirmation_url(serial), PAGE);
    let label = t!("hardware-token-set-up", serial = serial);
    let facts = vec![t!("suggest-token", "state").into_any()];
    view! {
        <li class="item">
            <ItemLabel icon=IconName::Token name=t!("hotp-label-name") facts />
            <div class="item-actions"><ButtonLink label href kind=Kind::Outlined /></div>
        </li>
    }
    .into_any()
}

#[component]
pub fn SuspendedMethods(methods: Vec<Method>, has_approved_key: bool, now: Timestamp) -> impl IntoView {
    let row = |method: Method| {
        let can_review = has_approved_key || assurance::review_level(&method.record) < FactorLevel::Passkey;
        let actions = can_review.then(|| review_actions(&method));

        let advice = (!can_review).then(|| {
            let text = if method.is_key() {
                t!("recovery-review-waits", "passkey", contact = contact())
            } else {
                t!("recovery-review-waits", contact = contact())
            };
            view! { <p class="key-approval">{text}</p> }
        });
        let approval_code = method.is_key().then(|| approval_code(&method));
        let details =
            (method.is_key() || !can_review).then(|| view! { <div class="item-details">{advice}{approval_code}</div> });

        view! {
            <li>
                <div class="item">{method.label_with(vec![badge(t!("security-suspended"))], now)}{actions}</div>
                {details}
            </li>
        }
        .into_any()
    };

    let rows = methods.into_iter().map(row).collect_view();
    view! {
        <Topic id="suspended" title=t!("recovery-review-title") text=t!("recovery-review-text")>
            <ul class="items">{rows}</ul>
        </Topic>
    }
}

fn review_actions(method: &Method) -> AnyView {
    let described = format!("{}: {}", t!("recovery-keep"), method.record.name);
    let hidden = vec![(field!(KeepFactor.factor), method.record.id.to_string())];
    view! {
        <div class="item-actions">
            <ButtonForm action=KeepFactor::PATH label=t!("recovery-keep") described kind=Kind::Outlined hidden />
            {method.remove_link()}
        </div>
    }
    .into_any()
}
