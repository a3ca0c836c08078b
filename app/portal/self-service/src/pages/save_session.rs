//! `/account/keep`: creates an account from an anonymous session.
//!
//! The email address and every factor to keep must have been verified recently. The page asks for each missing
//! verification in turn, and then lists what the account will keep. The current step is worked out from the session on
//! every request, so it stays correct after a reload, in another tab, or when a verification becomes too old.

use postern_core::engine::UseCaseError;
use postern_core::factor::email_code::{self, Purpose};
use postern_core::factor::passkey;
use postern_core::model::Code;
use postern_core::rules::{Availability, SESSION_LIFETIME};
use postern_identity::email::CodeForm;
use postern_identity::factor_method::Choice;
use postern_sign_in::ChallengeTarget;
use postern_sign_in::factors::email::FormTarget;
use postern_sign_in::factors::email::cards::{AddressCard, AddressWording, CodeEntryCard, SentCodeView};
use postern_sign_in::factors::email::{self, EmailCode, ResendCode, SendCode, UseAnotherAddress, VerifyCode};
use postern_sign_in::hooks::hooks;
use postern_sign_in::{STEP_UP_OPTIONS, SignIn, read_challenge_response};
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest, FactorCatalog};
use postern_web::ui::prelude::*;
use postern_web::ui::refusals::sign_up_closed;

use crate::AccountPages;
use crate::from_session::ClaimableFactor;
use crate::service::Accounts;

const PAGE: Page = Page::SAVE_SESSION;
const SCOPE: &str = "account/keep";

/// Returns the page that saves a visitor's factors to a new account.
pub fn routes(services: &AccountPages, factors: &FactorCatalog) -> Router<AccountPages> {
    let mut router = PAGE
        .router(load_page)
        .route_layer(Extension(StartSession::IfNoCookie))
        .merge(form::<CreateAccount>(PAGE))
        .merge(form::<SkipFactor>(PAGE))
        .merge(email::forms(SCOPE, FormTarget::new(&services.accounts.identity, PAGE, CodeForm::ConfirmAddress)));

    for factor in factors.by_recommendation().filter(|factor| factor.page().is_some()) {
        let target = ChallengeTarget { sign_in: services.sign_in.clone(), kind: factor.kind(), page: PAGE };
        router = router.merge(Router::new().merge(form::<ConfirmFactor>(PAGE).at(factor.kind())).with_state(target));
    }
    router
}

/// The current step of creating an account, which determines the form that the page shows.
pub(super) enum Step {
    Address,
    EmailCode(EmailCode),
    /// The address already has an account, so the visitor is asked to sign in.
    SignIn,
    /// The sign-up policy does not allow this address, so the visitor is asked for a different one.
    SignUpClosed,
    Proof(Box<ClaimableFactor>, Choice),
    Selection,
}

/// The view model of the page.
pub(super) struct SaveSession {
    pub address: Option<String>,
    /// The second factors.
    pub factors: Vec<ClaimableFactor>,
    /// The factors that the visitor has chosen not to keep.
    pub skipped: Vec<FactorId>,
    pub has_demo_key: bool,
    pub flash: FlashMessage,
    pub catalog: FactorCatalog,
    pub origin: String,
    pub support: Option<String>,
    pub back: Page,
    pub expires_at: Timestamp,
    pub now: Timestamp,
}

async fn load_page(visitor: Visitor, State(AccountPages { accounts, sign_in, .. }): State<AccountPages>) -> UiResult {
    let site = &visitor.site;
    if visitor.context.is_signed_in() || site.features().walkthrough != Availability::Everyone {
        return Ok(Reply::redirect(Page::ACCOUNT));
    }

    let state = visitor.state().await?;
    let mut factors = ClaimableFactor::list(&state);
    let email = factors.extract_if(.., |factor| factor.record.kind == email_code::KIND).next();
    let page = SaveSession {
        address: state.address()?.map(|address| address.to_string()),
        factors,
        skipped: load_skipped(&visitor).await?,
        has_demo_key: state.enrolled().any(passkey::is_demo_key),
        flash: visitor.flash(PAGE).await?,
        catalog: catalog(),
        origin: site.origin(),
        support: site.support.clone(),
        back: site.walkthrough(),
        expires_at: state.session.expires_at,
        now: state.now,
    };

    let step = match address_step(&visitor, &accounts, &state, &page.flash, email.is_some_and(|email| email.is_fresh))
        .await?
    {
        Some(step) => step,
        None => factor_step(&visitor, &sign_in, &state, &page).await?,
    };
    Ok(Reply::page(t!("save-account-heading"), &["countdown.js", "webauthn.js"], page.view(step)))
}

/// Returns the step that the visitor must still complete for their email address, or `None` if the address was verified
/// recently and can be used. If the address is taken or may not sign up, the visitor is told so before being asked to
/// verify anything again.
async fn address_step(
    visitor: &Visitor,
    accounts: &Accounts,
    state: &SessionState,
    flash: &FlashMessage,
    is_fresh: bool,
) -> UiResult<Option<Step>> {
    if flash.outcome() == Some(Outcome::AnotherAddress) || field!(SendCode.address).submitted().is_some() {
        return Ok(Some(Step::Address));
    }

    let pending = accounts.email_codes.pending(&visitor.context, Purpose::Prove).await?;
    // If a code is pending for a different address, ignore the current address, which is about to be replaced.
    let address = state.address()?.filter(|address| pending.as_ref().is_none_or(|code| code.to == *address));
    let proof = pending.map_or(Step::Address, Step::EmailCode);
    let Some(address) = address else { return Ok(Some(proof)) };

    match accounts.check_can_sign_up(&address).await {
        Ok(()) => Ok((!is_fresh).then_some(proof)),
        Err(UseCaseError::Refused(Refusal::AddressTaken)) => Ok(Some(Step::SignIn)),
        Err(UseCaseError::Refused(_)) => Ok(Some(Step::SignUpClosed)),
        Err(error) => Err(error.into()),
    }
}

async fn factor_step(visitor: &Visitor, sign_in: &SignIn, state: &SessionState, page: &SaveSession) -> UiResult<Step> {
    let Some(factor) = page.unproved().next() else { return Ok(Step::Selection) };

    let kind = factor.record.kind.clone();
    let choice = sign_in.choice(&visitor.context, state.session.user, state.user(), kind, state.now).await?;
    Ok(Step::Proof(Box::new(factor.clone()), choice.ok_or(Refusal::NotEnrolled)?))
}

async fn load_skipped(visitor: &Visitor) -> UiResult<Vec<FactorId>> {
    Ok(visitor.site.notes.get(&visitor.context, PAGE).await?.unwrap_or_default())
}

async fn save_skipped(visitor: &Visitor, skipped: &[FactorId]) -> UiResult<()> {
    let state = visitor.state().await?;
    let enrolled: Vec<_> = state.enrolled().map(|factor| factor.id).filter(|id| skipped.contains(id)).collect();
    Ok(visitor.site.notes.put_with_ttl(&visitor.context, PAGE, &enrolled, SESSION_LIFETIME).await?)
}

#[server(prefix = "/forms", endpoint = "account/keep/{kind}", protocol = HtmlForm<ChallengeTarget>)]
async fn confirm_factor(code: SecretText, answer: SecretText) -> UiResult {
    let visitor: Visitor = extract().await?;
    let ChallengeTarget { sign_in, kind, .. } = ConfirmFactor::state();
    let answer = read_challenge_response(&kind, &code, &answer)?;
    sign_in.step_up(&visitor.context, &answer).await?;

    if let Some(hooks) = hooks() {
        let code = Code::from_pasted(answer.text.expose()).ok().filter(|_| kind != passkey::KIND);
        hooks.after_code(&visitor, &kind, code.as_ref().map_or(answer.text.expose(), Code::digits)).await;
    }
    Ok(Reply::redirect(PAGE))
}

#[server(prefix = "/forms", endpoint = "account/keep/skip", protocol = HtmlForm<Accounts>)]
async fn skip_factor(factor: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let mut skipped = load_skipped(&visitor).await?;
    skipped.extend(factor.text().parse::<FactorId>());
    save_skipped(&visitor, &skipped).await?;
    Ok(Reply::redirect(PAGE))
}

/// Creates the account. `keep` has the ticked factors. `shown` has every factor that had a checkbox, because a browser
/// does not send unticked ones.
#[server(prefix = "/forms", endpoint = "account/keep", protocol = HtmlForm<Accounts>)]
async fn create_account(
    shown_address: Text,
    stay: Text,
    #[server(default)] keep: Vec<String>,
    #[server(default)] shown: Vec<String>,
) -> UiResult {
    let visitor: Visitor = extract().await?;
    let accounts = CreateAccount::state();

    let selected = parse_ids(&keep)?;
    let mut skipped = parse_ids(&shown)?;
    skipped.retain(|id| !selected.contains(id));

    let context = visitor.context.staying(stay.is_checked());
    let created = accounts.create_from_session(&context, shown_address.text(), &selected, &skipped).await;
    if matches!(created, Err(UseCaseError::Refused(Refusal::NotConfirmed | Refusal::BadSetting(_)))) {
        save_skipped(&visitor, &skipped).await?;
    }
    visitor.control.sign_in(created?).await?;
    Ok(Reply::done(Outcome::AccountCreated, Page::SECURITY))
}

fn parse_ids(ids: &[String]) -> Result<Vec<FactorId>, Refusal> {
    ids.iter().map(|id| id.parse().map_err(|_| Refusal::NotConfirmed)).collect()
}

impl SaveSession {
    fn unproved(&self) -> impl Iterator<Item = &ClaimableFactor> {
        self.factors.iter().filter(|factor| !factor.is_fresh && !self.skipped.contains(&factor.record.id))
    }

    pub(super) fn view(mut self, step: Step) -> AnyView {
        // These refusals come from creating the account, not from the current step's form, so they get a note of their
        // own.
        let not_yet = match self.flash.refusal() {
            Some(Refusal::NotConfirmed) => Some(NoteView::info(message!("save-account-not-yet"))),
            Some(Refusal::BadSetting(_)) => Some(NoteView::refused(message!("save-account-address-changed"))),
            _ => None,
        };
        if not_yet.is_some() {
            self.flash = FlashMessage::default();
        }
        let lede = match (&step, &self.address) {
            (Step::Selection, Some(address)) => t!("save-account-intro", address = address),
            (Step::SignIn | Step::SignUpClosed, Some(address)) => address.clone(),
            _ => t!("save-account-intro", "proofs"),
        };

        let content = match step {
            Step::Address => self.address_form(),
            Step::EmailCode(code) => code_form(SentCodeView::new(&code, &self.flash, self.now)),
            Step::SignIn => {
                let href = returning_to(Page::SIGN_IN, Page::ADD_FACTOR);
                let link = view! { <ButtonLink label=t!("layout-sign-in") href /> };
                unusable_address(message!("save-account-sign-in"), Some(link.into_any()))
            }
            Step::SignUpClosed => unusable_address(sign_up_closed(self.support.as_deref()), None),
            Step::Proof(factor, choice) => self.proof_form(&factor, &choice).into_any(),
            Step::Selection => self.selection_form(),
        };
        let back = self.back.path();
        let secs = self.now.secs_until(self.expires_at);

        view! {
            <SingleColumn class="keep">
                <Heading title=t!("save-account-heading") lede />
                <Note note=not_yet />
                {content}
                <p class="keep-these">
                    <ButtonLink label=t!("save-account-back") href=back kind=Kind::Quiet />
                    <span class="quiet"><Countdown text=countdown!("session-ends") secs /></span>
                </p>
            </SingleColumn>
        }
        .into_any()
    }

    fn address_form(&self) -> AnyView {
        let note = self.flash.note(self.now, &AddressWording);
        let value = self.address.clone().unwrap_or_default();
        let send = action::<SendCode>(SCOPE);
        view! { <Note note /><AddressCard send value hint=t!("save-account-address") /> }.into_any()
    }

    fn proof_form(&self, factor: &ClaimableFactor, choice: &Choice) -> Option<AnyView> {
        let record = &factor.record;
        let ChallengeForm { note, form } = self.catalog.get(&record.kind)?.challenge(ChallengeRequest {
            choice,
            flash: &self.flash,
            now: self.now,
            action: action::<ConfirmFactor>(&record.kind),
            key_options: STEP_UP_OPTIONS,
            credential: passkey::State::of(record).map(|key| key.credential_id),
            origin: &self.origin,
            has_alternatives: false,
            is_sign_in: false,
        });
        let name = record.name.clone();
        let left = t!("save-account-left", count = self.unproved().count());
        let hidden = vec![(field!(SkipFactor.factor), record.id.to_string())];

        let card = view! {
            <Card>
                <div class="keep-these"><h2>{name}</h2><span class="quiet">{left}</span></div>
                {form}
                <ButtonForm repeatable=true action=SkipFactor::PATH label=t!("save-account-skip") kind=Kind::Quiet hidden />
            </Card>
        };
        Some((note, card).into_any())
    }

    fn selection_form(&self) -> AnyView {
        let note = self.flash.note(self.now, &DefaultWording);
        let checkboxes: Vec<_> = self.factors.iter().map(|factor| self.checkbox(factor)).collect();
        let list = if checkboxes.is_empty() {
            view! { <p>{t!("save-account-none")}</p> }.into_any()
        } else {
            view! {
                <fieldset class="ticks">
                    <legend>{t!("save-account-factors")}</legend>
                    {checkboxes}
                    <p class="hint">{t!("save-account-none-selected")}</p>
                </fieldset>
            }
            .into_any()
        };
        let address = self.address.clone();
        let demo_key = self.has_demo_key.then(|| view! { <p class="hint">{t!("save-account-demo-key")}</p> });

        view! {
            <Note note />
            <Card>
                <PostForm action=CreateAccount::PATH class="stack">
                    <input type="hidden" name=field!(CreateAccount.shown_address) value=address />
                    {list}
                    {demo_key}
                    <StaySignedIn field=field!(CreateAccount.stay) />
                    <Submit label=t!("save-account-keep") />
                </PostForm>
            </Card>
        }
        .into_any()
    }

    fn checkbox(&self, ClaimableFactor { record, .. }: &ClaimableFactor) -> AnyView {
        let name = record.name.clone();
        let kind = self.catalog.label(&record.kind).name;
        let kind = (kind != name).then(|| view! { <span class="quiet small">{kind}</span> });
        let id = record.id.to_string();
        let is_kept = !self.skipped.contains(&record.id);

        view! {
            <input type="hidden" name=field!(CreateAccount.shown) value=id.clone() />
            <Tick field=field!(CreateAccount.keep) value=id.clone() checked=is_kept>
                <span class="tick-words"><span class="tick-name">{name}</span>{kind}</span>
            </Tick>
        }
        .into_any()
    }
}

fn code_form(sent: SentCodeView) -> AnyView {
    let recipient = sent.recipient(Some(&action::<UseAnotherAddress>(SCOPE)));
    let note = sent.note.clone();
    let verify = action::<VerifyCode>(SCOPE);
    let resend = action::<ResendCode>(SCOPE);
    view! { <Note note />{recipient}<CodeEntryCard sent verify resend /> }.into_any()
}

fn unusable_address(reason: Message, link: Option<AnyView>) -> AnyView {
    let action = action::<UseAnotherAddress>(SCOPE);
    view! {
        <Note note=NoteView::info(reason) />
        <div class="actions">{link}<ButtonForm repeatable=true action label=t!("email-code-another") kind=Kind::Outlined /></div>
    }
    .into_any()
}
