//! `/account/security`: sign-in methods, recovery codes and devices.

pub(super) mod devices;
mod methods;

use postern_core::assurance;
use postern_core::engine::InternalError;
use postern_core::factor::{email_code, is_second_factor, passkey, recovery_codes};
use postern_core::model::{AdminToken, FactorLevel};
use postern_identity::hardware_tokens::HardwareTokens;
use postern_sign_in::factors::passkey::{PASSKEYS_SCRIPT, PasskeyDetails, Passkeys, ScriptNotes};
use postern_sign_in::factors::recovery::{activation_form, saved_form};
use postern_web::ui::path::NEW_RECOVERY_CODES;
use postern_web::ui::prelude::*;

use self::devices::{Access, AdminTokens, Devices, list_app_passwords};
use self::methods::{Methods, SuspendedMethods};
use super::flash::{AccountOutcome, flash_note};
use super::items::{embed_date, embed_time};
use super::method::Method;
use crate::AccountPages;
use crate::service::Accounts;
use crate::suggestion::FEW_RECOVERY_CODES;

const PAGE: Page = Page::SECURITY;

pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page).merge(methods::routes()).merge(devices::routes())
}

/// The view model of the page.
pub struct Security {
    pub address: String,
    pub origin: String,
    pub support: Option<String>,
    pub signed_in_with: SignInMethod,
    pub level: u8,
    pub flash: FlashMessage,
    pub methods: Vec<Method>,
    pub suspended: Vec<Method>,
    /// The serial numbers of the hardware tokens that an admin has assigned to the account, and that the owner has not
    /// confirmed yet.
    pub tokens: Vec<String>,
    pub codes: Option<CodesLeft>,
    pub access: Access,
    /// The admin tokens that are currently valid.
    pub admin_tokens: Vec<AdminToken>,
    pub passkeys: Option<PasskeyDetails>,
}

#[derive(Clone, Copy)]
pub struct CodesLeft {
    pub left: usize,
    pub total: usize,
    pub created_at: Timestamp,
    pub is_unsaved: bool,
    pub inactive: Option<InactiveCodes>,
}

/// A newer set of recovery codes that was shown to the owner but never confirmed, so it does not work yet. The owner
/// may have saved these codes in place of the ones that do work.
#[derive(Clone, Copy)]
pub struct InactiveCodes {
    pub created_at: Timestamp,
    /// The ID of the new set. It is present only while this session can still activate the set.
    pub set: Option<FactorId>,
}

impl CodesLeft {
    fn of(state: &SessionState) -> Result<Option<Self>, InternalError> {
        let Some(record) = state.factor_by_kind(&recovery_codes::KIND) else { return Ok(None) };
        let codes = recovery_codes::State::read(&record.state)?;

        Ok(Some(Self {
            left: codes.remaining(),
            total: codes.entries.len(),
            created_at: record.confirmed_at.unwrap_or(record.added_at),
            is_unsaved: codes.is_unsaved,
            inactive: codes.next.map(|next| InactiveCodes {
                created_at: next.set.created_at,
                set: next.can_be_activated(state.session.handle, state.now).then_some(next.id),
            }),
        }))
    }
}

/// The strongest method that a session has verified, either when it signed in or in a later step-up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum SignInMethod {
    Passkey,
    PasskeyAsSecondFactor,
    Code,
    RecoveryCode,
    /// A code of either kind, in a session that signed in with a passkey.
    CodeAfterPasskey,
    /// The session has verified nothing since the ordinary timeouts passed.
    Remembered,
    Email,
}

impl SignInMethod {
    fn of(state: &SessionState) -> Self {
        let user = state.user();
        let proofs = user.proofs(state.session.handle);
        let current = proofs.iter().filter(|proof| !proof.is_remembered);
        let mut verified = current.filter_map(|proof| user.factor(proof.factor));
        let began_with_passkey = proofs.iter().any(|proof| proof.is_passkey_sign_in);
        if proofs.iter().any(|proof| proof.is_remembered)
            && verified.clone().all(|factor| factor.kind == email_code::KIND)
        {
            Self::Remembered
        } else if verified.clone().any(|factor| factor.kind == passkey::KIND) {
            if began_with_passkey { Self::Passkey } else { Self::PasskeyAsSecondFactor }
        } else if began_with_passkey {
            Self::CodeAfterPasskey
        } else if verified.clone().any(is_second_factor) {
            Self::Code
        } else if verified.any(|factor| factor.kind == recovery_codes::KIND) {
            Self::RecoveryCode
        } else {
            Self::Email
        }
    }

    fn describe(self, is_strongest: bool) -> String {
        match self {
            Self::Passkey if is_strongest => t!("security-session", "passkey-strongest"),
            Self::Passkey => t!("security-session", "passkey"),
            Self::PasskeyAsSecondFactor if is_strongest => t!("security-session", "key-strongest"),
            Self::PasskeyAsSecondFactor => t!("security-session", "key"),
            Self::Code => t!("security-session", "code"),
            Self::RecoveryCode => t!("security-session", "recovery-code"),
            Self::CodeAfterPasskey => t!("security-session", "code-after-passkey"),
            Self::Remembered => t!("security-session", "remembered"),
            Self::Email => t!("security-session"),
        }
    }
}

async fn load_page(Enrolled(me): Enrolled, State(accounts): State<Accounts>) -> UiResult {
    let state = &me.state;
    let account = state.require_account()?;
    let catalog = catalog();

    let flash = me.flash(PAGE).await?;
    let mut suspended: Vec<_> = state.suspended().map(|record| Method::new(record, state, &catalog)).collect();
    // Show the approval code of a suspended passkey that the owner has just verified. The session does not record the
    // verification of a suspended passkey, so the code appears only on this one page load.
    if let Some(AccountOutcome::KeyVerified(id, _)) = flash.get()
        && let Some(key) = suspended.iter_mut().find(|key| key.record.id == id)
    {
        key.approval_code = passkey::approval_code(&key.record);
    }

    let security = Security {
        address: state.account_address()?.to_string(),
        origin: me.site.origin(),
        support: me.site.support.clone(),
        signed_in_with: SignInMethod::of(state),
        level: state.level.number(),
        flash,
        methods: Method::usable(state, &catalog),
        suspended,
        tokens: HardwareTokens::unconfirmed(state.user()).map(|token| token.serial.clone()).collect(),
        codes: CodesLeft::of(state)?,
        access: Access {
            current: state.device(),
            expires_at: state.expires_at(),
            devices: accounts.devices(state).await?,
            app_passwords: list_app_passwords(&accounts.registry.last_known(), &account.organisation.app_passwords),
            offers_app_passwords: accounts.registry.last_known().takes_app_passwords(),
        },
        admin_tokens: assurance::valid_admin_tokens(state.user(), state.now).cloned().collect(),
        passkeys: accounts.passkeys.passkey_details(state)?,
    };

    let mut scripts = vec!["countdown.js", PASSKEYS_SCRIPT];
    scripts.extend(has_hidden_approval_code(&security).then_some("webauthn.js"));
    Ok(Reply::page(t!("security-title"), &scripts, view! { <SecurityPage security now=state.now /> }))
}

fn has_hidden_approval_code(security: &Security) -> bool {
    security.methods.iter().chain(&security.suspended).any(|method| method.is_key() && method.approval_code.is_none())
}

#[component]
pub(super) fn SecurityPage(security: Security, now: Timestamp) -> impl IntoView {
    let has_ceremony = has_hidden_approval_code(&security);
    let Security { address, origin, support, flash, methods, suspended, tokens, codes, admin_tokens, .. } = security;
    let note = flash_note(&flash, codes.map_or(0, |codes| codes.left), now);
    let note = if has_ceremony {
        Some(view! { <ScriptNotes note origin /> }.into_any())
    } else {
        note.map(|note| view! { <Note note /> }.into_any())
    };
    let has_method = !methods.is_empty();
    let offers_codes = flash.outcome() == Some(Outcome::AccountCreated) && has_method && codes.is_none();
    let has_approved_key = methods.iter().any(Method::is_approved_passkey);
    let is_suspended = suspended.iter().any(|method| method.record.kind == recovery_codes::KIND);
    let is_strongest = security.level == FactorLevel::Passkey.number();

    view! {
        <SingleColumn class="wide topics">
            <div class="topics-head">
                <Heading title=t!("security-title") />
                <p class="signed-in-with" class:strongest=is_strongest>
                    {is_strongest.then(|| view! { <Icon name=IconName::ShieldCheck /> })}
                    {security.signed_in_with.describe(is_strongest)}
                </p>
            </div>
            {note}
            {offers_codes.then(codes_offer)}
            {codes.and_then(|codes| activation_prompt(codes.inactive?, now))}
            {(!suspended.is_empty()).then(|| view! { <SuspendedMethods methods=suspended has_approved_key now /> })}
            <Methods methods tokens address support flash now />
            <RecoveryCodes codes has_method is_suspended />
            <Devices access=security.access now />
            {(!admin_tokens.is_empty()).then(|| view! { <AdminTokens tokens=admin_tokens /> })}
            <Passkeys details=security.passkeys />
        </SingleColumn>
    }
}

/// Offers recovery codes to somebody who has just saved the walkthrough's methods to a new account. Everybody else gets
/// recovery codes when they add their first method.
fn codes_offer() -> AnyView {
    view! {
        <section class="nudge">
            <Emblem icon=IconName::FileText />
            <div class="nudge-words"><h2>{t!("suggest-codes")}</h2><p class="quiet">{t!("suggest-codes", "text")}</p></div>
            <div class="actions"><ButtonForm action=NEW_RECOVERY_CODES label=t!("suggest-codes", "action") /></div>
        </section>
    }
    .into_any()
}

fn activation_prompt(InactiveCodes { created_at, set }: InactiveCodes, now: Timestamp) -> Option<AnyView> {
    let form = activation_form(set?, Kind::Outlined);
    let prompt = view! {
        <div class="note wait" role="status">
            <p class="note-title">{t!("account-codes-inactive")}</p>
            <p>{embed_time(&t!("account-codes-inactive", "confirm", time = SLOT), created_at, now)}</p>
            {form}
        </div>
    };
    Some(prompt.into_any())
}

#[component]
fn RecoveryCodes(codes: Option<CodesLeft>, has_method: bool, is_suspended: bool) -> impl IntoView {
    let generate = |label| view! { <ButtonForm action=NEW_RECOVERY_CODES label kind=Kind::Outlined /> };

    let row = if codes.is_some_and(|codes| codes.is_unsaved) {
        let facts = vec![t!("suggest-codes", "unsaved").into_any()];
        // While newer codes wait, the prompt at the top of the page has a button with the same label.
        let saved =
            codes.is_some_and(|codes| codes.inactive.is_none()).then(|| saved_form(PAGE.to_string(), Kind::Quiet));
        view! {
            <ItemLabel icon=IconName::FileText name=t!("account-no-codes", "unsaved") facts />
            <div class="item-actions">{saved}{generate(t!("suggest-codes"))}</div>
        }
        .into_any()
    } else if let Some(CodesLeft { left, total, created_at, inactive, .. }) = codes {
        let name = t!("account-codes-left", count = left, total = total);
        let created = embed_date(&t!("account-codes-created", time = SLOT), created_at);
        let advice = (left <= FEW_RECOVERY_CODES).then(|| view! { <span class="few">{t!("account-few-codes")}</span> });
        let facts = std::iter::once(created).chain(advice.map(IntoAny::into_any)).collect();
        let inactive = inactive.filter(|inactive| inactive.set.is_none()).map(|inactive| {
            let text = embed_date(&t!("account-codes-inactive", "replace", time = SLOT), inactive.created_at);
            view! { <p class="item-hint few">{text}</p> }
        });
        let dots = (0..total).map(|n| view! { <span class="dot" class:spent={n >= left} /> });
        view! {
            <ItemLabel icon=IconName::FileText name facts />
            <div class="item-actions">
                <span class="dots" aria-hidden="true">{dots.collect_view()}</span>
                {generate(t!("account-renew"))}
            </div>
            {inactive}
        }
        .into_any()
    } else {
        let advice = match (is_suspended, has_method) {
            (true, _) => t!("account-no-codes", "suspended"),
            (false, true) => t!("security-codes-needed"),
            (false, false) => t!("account-codes-later"),
        };
        view! {
            <ItemLabel icon=IconName::FileText name=t!("account-no-codes") facts=vec![advice.into_any()] />
            {(has_method && !is_suspended).then(|| view! { <div class="item-actions">{generate(t!("suggest-codes"))}</div> })}
        }
        .into_any()
    };

    view! { <Topic id="codes" title=t!("account-codes") text=t!("account-codes-text")><div class="item">{row}</div></Topic> }
}
