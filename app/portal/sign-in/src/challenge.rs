//! The form that asks for a factor during sign-in or step-up (re-authentication before a sensitive action), with links
//! to the account's other factors.

use postern_core::engine::UseCaseError;
use postern_core::factor::{Factor, passkey, recovery_codes};
use postern_core::model::{AccessCode, FactorLevel, NextAttempt};
use postern_identity::factor_method::{Choice, FactorAnswer};
use postern_identity::i18n::support_contact;
use postern_web::ui::factor::{ChallengeForm, ChallengeRequest, FactorCatalog, FactorModule};
use postern_web::ui::prelude::*;

use super::service::SignIn;

/// The scripts for pages that ask the user to verify a factor.
pub const SCRIPTS: &[&str] = &["countdown.js", "webauthn.js"];

/// The name of the parameter that selects which factor to ask for, as in `?with=totp`.
pub const FACTOR_PARAM: &str = "with";

/// The URLs that a page needs in order to ask the user for a factor. There is one `Flow` for sign-in, and one for
/// step-up (re-authentication).
#[derive(Clone, Copy)]
pub struct Flow {
    pub page: Page,
    /// Returns the URL to which the form for the given factor kind is posted.
    pub action: fn(FactorKind) -> String,
    pub key_options: &'static str,
}

pub struct Challenge<'a> {
    pub flow: Flow,
    /// The available factors, strongest first.
    pub choices: &'a [Choice],
    /// The factor kind selected in the query string.
    pub requested: Option<String>,
    pub flash: &'a FlashMessage,
    pub factors: FactorCatalog,
    pub origin: String,
    pub support: Option<&'a str>,
    pub now: Timestamp,
}

impl<'a> Challenge<'a> {
    /// Collects the data for the form that asks the user to verify one of the factors in `choices`.
    pub fn new(visitor: &'a Visitor, flow: Flow, choices: &'a [Choice], flash: &'a FlashMessage) -> Self {
        let site = &visitor.site;
        Self {
            flow,
            choices,
            requested: query(FACTOR_PARAM),
            flash,
            factors: catalog(),
            origin: site.origin(),
            support: site.support.as_deref(),
            now: site.now(),
        }
    }

    pub fn view(&self) -> AnyView {
        let contact = support_contact(self.support);
        let Some(current) = self.current() else { return unsupported(&contact) };
        let others: Vec<&Choice> = self.choices.iter().filter(|choice| choice.kind != current.kind).collect();

        let form = self.form(current, others.iter().any(|choice| choice.next_attempt != NextAttempt::Never));
        let links = self.links(&others);
        let Some(form) = form else { return (unsupported(&contact), links).into_any() };
        if self.is_first_factor(current) {
            return (form, links).into_any();
        }

        let other_device = (self.flow.page == Page::SIGN_IN && self.has_only_passkeys()).then(|| {
            let Message { title, text } = message!("sign-in-other-device");
            view! { <div class="panel"><p><strong>{title}</strong></p><p>{text}</p></div> }
        });

        let lost_device = (self.flow.page == Page::STEP_UP)
            .then(|| view! { <ButtonLink label=t!("lost-title") href=Page::LOST_DEVICE.path() kind=Kind::Outlined /> });
        let access_code = (self.flow.page == Page::SIGN_IN).then(|| {
            let href = format!("{}?{FACTOR_PARAM}={}", Page::SIGN_IN, AccessCode::KIND);
            view! { <ButtonLink label=t!("access-code-use") href kind=Kind::Outlined /> }
        });

        view! {
            {form}
            {other_device}
            {links}
            <Disclosure summary=t!("challenge-no-factor")>
                <p class="quiet">{t!("challenge-no-factor-text", contact = contact)}</p>
                {lost_device}
                {access_code}
            </Disclosure>
        }
        .into_any()
    }

    /// Returns whether passkeys are the account's only second factor, apart from recovery codes.
    fn has_only_passkeys(&self) -> bool {
        let kinds = self.choices.iter().map(|choice| choice.kind.clone());
        kinds.filter(|kind| *kind != recovery_codes::KIND).eq([passkey::KIND])
    }

    /// Returns whether `choice` is the first factor of a sign-in, that is, the email code.
    fn is_first_factor(&self, choice: &Choice) -> bool {
        self.factors.get(&choice.kind).is_some_and(|factor| factor.level() == FactorLevel::Mail)
    }

    /// Returns the factor kind that the user last tried, according to the flash message.
    fn last_submitted_kind(&self) -> Option<String> {
        let mut kinds = self.factors.iter().map(Factor::kind);
        let posted = kinds.find(|kind| self.flash.is_from(&(self.flow.action)(kind.clone())));
        posted.map(|kind| kind.to_string()).or_else(|| self.flash.echoed(FACTOR_PARAM).map(str::to_owned))
    }

    /// Returns the factor kind that the user selected in the URL. Falls back to the kind that they last tried.
    pub fn wanted_kind(&self) -> Option<String> {
        self.requested.clone().or_else(|| self.last_submitted_kind())
    }

    /// Picks the factor to ask for: the one that the user has selected, if any, or else the first factor that is not
    /// locked.
    fn current(&self) -> Option<&Choice> {
        let wanted = self.wanted_kind();
        let wanted = self.choices.iter().find(|choice| Some(choice.kind.as_str()) == wanted.as_deref());
        let unlocked = self.choices.iter().find(|choice| choice.next_attempt != NextAttempt::Never);
        wanted.or(unlocked).or(self.choices.first())
    }

    /// Returns the flash message from the last attempt, unless the user has since switched to another factor.
    fn current_flash(&self) -> Option<&FlashMessage> {
        let kinds = self.requested.as_ref().zip(self.last_submitted_kind());
        kinds.is_none_or(|(requested, submitted)| *requested == submitted).then_some(self.flash)
    }

    /// Renders the challenge form, or returns `None` if the factor kind is unsupported.
    fn form(&self, choice: &Choice, has_alternatives: bool) -> Option<AnyView> {
        if choice.next_attempt == NextAttempt::Never {
            let text = if has_alternatives {
                t!("challenge-locked", "text")
            } else {
                t!("challenge-locked", "only-factor", contact = support_contact(self.support))
            };
            return Some(
                view! { <Note note=NoteView::refused(Message::new(t!("challenge-locked"), text)) /> }.into_any(),
            );
        }

        let factor = self.factors.get(&choice.kind)?;
        let ChallengeForm { note: banner, form } = factor.challenge(ChallengeRequest {
            choice,
            flash: self.current_flash().unwrap_or(&FlashMessage::default()),
            now: self.now,
            action: (self.flow.action)(choice.kind.clone()),
            key_options: self.flow.key_options,
            credential: None,
            origin: &self.origin,
            has_alternatives,
            is_sign_in: self.flow.page == Page::SIGN_IN,
        });
        if self.is_first_factor(choice) {
            return Some((banner, form).into_any());
        }

        let title = self.factors.label(&choice.described_kind()).name;
        let name = choice.name.clone().filter(|name| *name != title);
        let card = view! {
            <Card class="challenge">
                <div class="challenge-head">
                    <h2>{title}</h2>
                    {name.map(|name| view! { <span class="quiet">{name}</span> })}
                </div>
                {form}
            </Card>
        };
        Some((banner, card).into_any())
    }

    /// Renders the list of other sign-in methods that the user can switch to. Returns `None` if `others` is empty.
    pub fn links(&self, others: &[&Choice]) -> Option<AnyView> {
        (!others.is_empty()).then(|| {
            view! {
                <section class="methods" aria-labelledby="methods">
                    <h2 id="methods">{t!("challenge-others")}</h2>
                    <ul>{others.iter().map(|choice| self.link(choice)).collect_view()}</ul>
                </section>
            }
            .into_any()
        })
    }

    fn link(&self, choice: &Choice) -> AnyView {
        let label = self.factors.label(&choice.described_kind());
        let icon = self.factors.get(&choice.described_kind()).map_or(IconName::Lock, FactorModule::icon);

        let is_locked = choice.next_attempt == NextAttempt::Never;
        let name = choice.name.clone().filter(|name| *name != label.name);
        let detail = if is_locked { t!("challenge-locked-label") } else { name.unwrap_or(label.requirement) };

        let content = view! {
            <Icon name=icon />
            <span class="method-words">
                <span class="method-name">{label.name}</span>
                <span class="method-small">{detail}</span>
            </span>
        };

        if is_locked {
            return view! { <li><span class="method shut">{content}</span></li> }.into_any();
        }
        if self.flow.page == Page::STEP_UP {
            let kind = choice.kind.to_string();
            return view! {
                <li>
                    <PostForm action=SwitchFactor::PATH>
                        <input type="hidden" name="kind" value=kind />
                        <button type="submit" class="method">{content}</button>
                    </PostForm>
                </li>
            }
            .into_any();
        }
        let href = with_return_address(&format!("{}?{FACTOR_PARAM}={}", self.flow.page, choice.kind));
        view! { <li><a class="method" href=href>{content}</a></li> }.into_any()
    }
}

/// Switches the step-up (re-authentication) page to another factor.
///
/// This is a form rather than a link, because the form also tells the server which action to resume after the step-up.
/// Each browser tab can be waiting to resume a different action.
#[server(prefix = "/forms", endpoint = "step-up/switch", protocol = HtmlForm<SignIn>)]
pub async fn switch_factor(kind: Text) -> UiResult {
    let _: SignedIn = extract().await?;
    let kind = catalog().iter().map(Factor::kind).find(|known| known.as_str() == kind.text());
    let query = kind.map_or_default(|kind| format!("{FACTOR_PARAM}={kind}"));
    Ok(Reply::redirect(Page::STEP_UP).with_query(&query))
}

fn unsupported(contact: &str) -> AnyView {
    let message = message!("challenge-unsupported", contact = contact);
    view! { <Note note=NoteView::refused(message) /> }.into_any()
}

/// The state of a form that verifies one kind of factor. The same server function is mounted once for each kind, and
/// this state tells it which kind it is serving.
#[derive(Clone)]
pub struct ChallengeTarget {
    /// The service that verifies the answer.
    pub sign_in: SignIn,
    /// The kind of factor that the form asks for.
    pub kind: FactorKind,
    /// The page that shows the form.
    pub page: Page,
}

/// Registers the verification form `F` once for each kind of factor whose level is at least `min_level`. For kinds
/// where the server sends the code, such as email, also registers a form that requests a code.
pub fn verification_routes<F: ServerForm<State = ChallengeTarget>>(
    sign_in: &SignIn,
    factors: &FactorCatalog,
    min_level: FactorLevel,
    start: StartSession,
    page: Page,
) -> Router<SignIn> {
    let routes = factors.iter().filter(|factor| factor.level() >= min_level).map(|factor| {
        let mut forms = Router::new().merge(form::<F>(page).session(start).allow_remembered().at(factor.kind()));
        if factor.sender().is_some() {
            let scope = action::<F>(factor.kind());
            let send = form::<SendChallenge>(page).session(start).allow_remembered();
            forms = forms.merge(send.at(scope.trim_start_matches("/forms/")));
        }
        forms.with_state(ChallengeTarget { sign_in: sign_in.clone(), kind: factor.kind(), page })
    });
    routes.fold(Router::new(), Router::merge::<Router<SignIn>>)
}

#[server(prefix = "/forms", endpoint = "{challenge}/send", protocol = HtmlForm<ChallengeTarget>)]
async fn send_challenge() -> UiResult {
    let visitor: Visitor = extract().await?;
    let ChallengeTarget { sign_in, page, kind } = SendChallenge::state();

    let reply = match sign_in.send_challenge(&visitor.context, &kind).await {
        Ok(true) => Reply::done(Outcome::CodeResent, page),
        Ok(false) => Reply::redirect(page),
        Err(UseCaseError::Refused(refusal)) => Reply::flash(refusal, page),
        Err(error) => return Err(error.into()),
    };
    Ok(reply.with(FACTOR_PARAM, kind.as_str()))
}

/// Reads the code or passkey assertion from a submitted verification form. `code` is the field that the user types
/// into, and `answer` is filled in by a script or by a button of the demo. If both are set, `answer` is used.
///
/// # Errors
/// [`Refusal::Missing`] if `code` and `answer` are both empty.
pub fn read_challenge_response(kind: &FactorKind, code: &Text, answer: &Text) -> Result<FactorAnswer, Refusal> {
    let text = answer.or(code).optional().ok_or(Refusal::Missing)?;
    Ok(FactorAnswer::new(kind.clone(), text))
}
