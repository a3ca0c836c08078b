//! The card on which an account's owner chooses a sign-in method to add. Five pages show this card, each for a
//! different `Reason`.

use postern_core::assurance;
use postern_core::factor::passkey::{self, RegistrationResponse};
use postern_core::factor::{Factor, totp};
use postern_core::model::FactorLevel;
use postern_identity::hardware_tokens::HardwareTokens;
use postern_sign_in::factors::passkey::{PasskeyLocation, create_passkey_form};
use postern_sign_in::factors::recovery::after_setup;
use postern_web::ui::factor::{FactorCatalog, FactorModule};
use postern_web::ui::path::SIGN_OUT;
use postern_web::ui::prelude::*;
use postern_web::ui::return_application;

use crate::AccountPages;
use crate::pages::confirm_token::confirmation_url;
use crate::service::Accounts;

const PAGES: [Page; 5] =
    [Page::ADD_FACTOR, Page::ADD_DEVICE, Page::ADD_PASSKEY, Page::PASSKEY_OFFER, Page::UPCOMING_LEVEL];

pub fn routes() -> Router<AccountPages> {
    PAGES.into_iter().fold(Router::new(), |router, page| {
        let create_passkey = form::<CreatePasskey>(page)
            .at(form_scope(page))
            .followed_by(Page::ACCOUNT)
            .summary(async |_: SignedIn, _| Ok(ActionSummary::add_factor()));

        router
            .route(page.path(), get(load_page).layer((map_response(keep_opener), Extension(page))))
            .merge(create_passkey)
    })
}

/// Returns the part of the form's path that identifies `page`. Each page has its own form path, so that an error leads
/// back to the right page.
fn form_scope(page: Page) -> &'static str {
    page.path().trim_start_matches('/')
}

/// Why the card is shown.
pub(super) enum Reason {
    /// The portal requires a second factor.
    Required,
    /// A recovery link was redeemed.
    Recovery,
    /// The named application needs a factor that the account does not have.
    Application(String),
    /// From the given time on, the named application will need a factor that the account does not have.
    UpcomingLevel(String, Timestamp),
    /// The person has just signed in with a code, and is offered a passkey.
    Offer,
    /// The person has chosen to add a method, or has just accepted an invitation.
    Choice,
    /// The person wants to sign in on a phone or tablet too.
    AnotherDevice,
}

/// The view model of the card.
pub(super) struct AddFactorCard {
    pub page: Page,
    pub reason: Reason,
    /// The kinds of factor to offer. A kind is offered if it is strong enough for `reason`, and the account has not
    /// reached its limit for that kind.
    pub kinds: Vec<FactorKind>,
    /// The serial numbers of the hardware tokens that an admin has assigned to the account, and that the owner has not
    /// confirmed yet.
    pub tokens: Vec<String>,
    pub address: String,
    pub has_second_factor: bool,
    pub has_recovery_codes: bool,
    pub signs_out_others: bool,
    /// Whom to contact for approval, if a new passkey would have to be approved.
    pub approver: Option<String>,
    pub flash: FlashMessage,
}

async fn load_page(me: SignedIn, State(accounts): State<Accounts>, Extension(page): Extension<Page>) -> UiResult {
    let state = &me.state;
    let Some((reason, minimum)) = find_reason(&accounts, state, page).await? else {
        return Ok(Reply::redirect(next_page()));
    };

    let catalog = catalog();
    let count = |kind: FactorKind| state.enrolled().filter(|factor| factor.kind == kind).count();
    let kinds = catalog.by_recommendation().filter(|it| it.level() >= minimum && it.can_add(count(it.kind())));
    let tokens = HardwareTokens::unconfirmed(state.user())
        .filter(|_| minimum < FactorLevel::Passkey && page != Page::ADD_DEVICE);

    let has_key = !assurance::kinds_with_level(state.user(), FactorLevel::Passkey).is_empty();
    // Work out whether to warn that the new passkey will need approval. It normally needs none if the person first
    // verifies an approved passkey. But somebody who has recently entered a code may add a passkey straight away, and
    // is never asked for the approved one.
    let has_fresh_code =
        assurance::fresh_level(state.user(), state.session.handle, state.now) == Some(FactorLevel::Code);
    let needs_approval =
        accounts.identity.policy.new_passkey_needs_approval(state.session.user, state.user(), state.now)
            && (has_fresh_code || !has_key)
            && !assurance::is_recovering(state.user(), state.session.handle, state.now);

    let card = AddFactorCard {
        page,
        reason,
        kinds: kinds.map(Factor::kind).collect(),
        tokens: tokens.map(|token| token.serial.clone()).collect(),
        address: state.account_address()?.to_string(),
        has_second_factor: state.has_second_factor(),
        has_recovery_codes: state.recovery_codes_left()?.is_some(),
        signs_out_others: assurance::new_factor_ends_other_sessions(state.user()),
        approver: needs_approval.then(contact),
        flash: me.flash(page).await?,
    };

    let title = card.title();
    let view = card.view(&catalog, &me.site.origin(), state.now);
    Ok(Reply::page(title, &["countdown.js", "webauthn.js"], view))
}

/// Returns why the page is shown, and the lowest level of factor that would satisfy that reason. Returns `None` if the
/// account already has what it needs.
async fn find_reason(accounts: &Accounts, state: &SessionState, page: Page) -> UiResult<Option<(Reason, FactorLevel)>> {
    if page == Page::ADD_DEVICE && !state.must_enrol {
        return Ok(Some((Reason::AnotherDevice, FactorLevel::Code)));
    }

    let application = return_application().map(|application| application.name);
    if page == Page::UPCOMING_LEVEL {
        let levels = accounts.upcoming_levels(state).await?;
        // Several applications may be about to require a stronger factor. Name the one that the person is opening, or
        // else the one whose requirement starts first.
        let upcoming = levels.into_iter().min_by_key(|(name, _)| Some(name) != application.as_ref());
        return Ok(upcoming.map(|(name, upcoming)| {
            let minimum = if upcoming.needs_passkey() { FactorLevel::Passkey } else { FactorLevel::Code };
            (Reason::UpcomingLevel(name, upcoming.from), minimum)
        }));
    }
    // Skip the offer of a passkey if an application will soon require a stronger factor than this person has. They are
    // already asked to add a factor once a day, and the offer would ask them a second time.
    if page == Page::PASSKEY_OFFER && !accounts.upcoming_levels(state).await?.is_empty() {
        return Ok(None);
    }

    let minimum = if page == Page::ADD_FACTOR { FactorLevel::Code } else { FactorLevel::Passkey };
    let has_factor = !assurance::kinds_with_level(state.user(), minimum).is_empty();
    let reason = match application {
        _ if state.must_enrol && state.has_second_factor() => Reason::Recovery,
        _ if page == Page::PASSKEY_OFFER => return Ok((!has_factor).then_some((Reason::Offer, minimum))),
        Some(_) if has_factor && !state.must_enrol => return Ok(None),
        Some(name) => Reason::Application(name),
        None if state.must_enrol => Reason::Required,
        None => Reason::Choice,
    };
    Ok(Some((reason, minimum)))
}

#[server(prefix = "/forms", endpoint = "{page}", protocol = HtmlForm<Accounts>)]
async fn create_passkey(answer: SecretText) -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = CreatePasskey::state();

    let state = &me.state;
    // When a step-up is needed, the client script submits an empty response.
    if answer.optional().is_none() {
        accounts.identity.policy.authorize_enrolment(&me.account, state.user(), state.now)?;
    }
    let answer = RegistrationResponse::parse(answer.required()?.trim()).map_err(Refusal::BadRegistration)?;
    let key = accounts.passkeys.finish_registration(&me.account, &answer, None).await?;
    after_setup(&me, &accounts.recovery_codes, key.id).await
}

impl AddFactorCard {
    fn is_for_passkey_only(&self) -> bool {
        self.kinds == [passkey::KIND]
    }

    fn title(&self) -> String {
        match self.reason {
            Reason::Offer => t!("passkey-offer-heading"),
            Reason::AnotherDevice => t!("another-device"),
            _ if self.has_second_factor && !self.is_for_passkey_only() => t!("add-factor-heading"),
            _ => t!("passkey-create"),
        }
    }

    fn lede(&self) -> AnyView {
        match (&self.reason, self.is_for_passkey_only()) {
            (Reason::AnotherDevice, _) => t!("another-device", "intro").into_any(),
            (Reason::Recovery, _) => t!("recovery-enrol-intro").into_any(),
            (Reason::Application(name), true) => t!("add-factor-needed", "passkey", name = name).into_any(),
            (Reason::Application(name), false) => t!("add-factor-needed", name = name).into_any(),
            (Reason::UpcomingLevel(name, at), is_passkey) => upcoming_level_text(name, *at, is_passkey),
            (Reason::Required | Reason::Offer | Reason::Choice, _) => t!("add-factor-intro").into_any(),
        }
    }

    pub(super) fn view(self, catalog: &FactorCatalog, origin: &str, now: Timestamp) -> AnyView {
        let title = self.title();
        let lede = self.lede();
        let is_for_another_device = matches!(self.reason, Reason::AnotherDevice);
        let location = if is_for_another_device { PasskeyLocation::AnotherDevice } else { PasskeyLocation::Any };
        let passkey =
            create_passkey_form(&self.flash, action::<CreatePasskey>(form_scope(self.page)), location, origin, now);
        let passkey_form = self.kinds.contains(&passkey::KIND).then_some(passkey.form);
        let explanation = match &self.approver {
            Some(contact) => {
                view! { <p class="panel">{t!("add-factor-needs-approval", contact = contact)}</p> }.into_any()
            }
            None if is_for_another_device => another_device_steps(),
            None => benefits(),
        };

        let others = self.kinds.iter().filter(|kind| **kind != passkey::KIND).filter_map(|kind| catalog.get(kind));
        let (apps, rare): (Vec<_>, Vec<_>) = others.partition(|module| module.kind() == totp::KIND);
        let apps: Vec<_> = apps.into_iter().map(|module| begin_button(module, Kind::Outlined)).collect();
        // Hide the rarer methods from somebody who has an assigned hardware token. They would mistake "Use an HOTP
        // token" for the way to confirm that token.
        let rare = rare.into_iter().filter(|_| self.tokens.is_empty() && !is_for_another_device);
        let rare: Vec<_> = rare.map(|module| begin_button(module, Kind::Quiet)).collect();
        let tokens: Vec<_> = self.tokens.iter().map(|serial| token_link(serial, Kind::Outlined)).collect();

        let another_device = (matches!(self.reason, Reason::Choice) && self.has_second_factor).then(|| {
            view! { <ButtonLink label=t!("another-device") href=Page::ADD_DEVICE.path() kind=Kind::Outlined /> }
        });

        let footnote = match self.reason {
            Reason::Offer => Some(t!("passkey-offer-text")),
            Reason::AnotherDevice => Some(t!("another-device", "app")),
            _ if holds_emails() && !self.has_second_factor => {
                Some(t!("add-factor-codes-follow", "held", contact = contact()))
            }
            _ => (!self.has_recovery_codes).then(|| t!("add-factor-codes-follow")),
        };
        // Show which account is signed in, because the person may have meant to open the application with another
        // account.
        let account = matches!(self.reason, Reason::Application(_))
            .then(|| view! { <SignedInAs address=self.address.clone() /> });
        let exit = self.exit();
        let has_sign_out = matches!(self.reason, Reason::Required | Reason::Recovery | Reason::Application(_));

        view! {
            <CardPage has_sign_out>
                <Emblem icon=IconName::Key />
                <Heading title>{lede}</Heading>
                {passkey.note}
                {explanation}
                <div class="actions">{passkey_form}{apps}{tokens}{another_device}</div>
                {footnote.map(|text| view! { <p class="footnote">{text}</p> })}
                {self.signs_out_others.then(|| view! { <p class="footnote">{t!("add-factor-signs-out")}</p> })}
                {account}
                <div class="links">{rare}{exit}</div>
            </CardPage>
        }
        .into_any()
    }

    /// Returns the link or button for leaving without adding a method.
    fn exit(&self) -> AnyView {
        let kind = Kind::Quiet;
        let label = match self.reason {
            Reason::Required | Reason::Recovery | Reason::Application(_) => {
                return view! { <ButtonForm repeatable=true action=SIGN_OUT label=t!("layout-sign-out") kind /> }
                    .into_any();
            }
            Reason::Choice if self.has_second_factor => t!("add-factor-cancel"),
            Reason::Choice | Reason::Offer | Reason::UpcomingLevel(..) | Reason::AnotherDevice => {
                t!("passkey-offer-skip")
            }
        };
        view! { <ButtonLink label href=next_page().path() kind /> }.into_any()
    }
}

/// Renders the sentence that tells the person from which day the application `name` will require a passkey or, unless
/// `needs_passkey` is set, any second factor.
pub(super) fn upcoming_level_text(name: &str, at: Timestamp, needs_passkey: bool) -> AnyView {
    let sentence = if needs_passkey {
        t!("add-factor-upcoming", "passkey", name = name, time = SLOT)
    } else {
        t!("add-factor-upcoming", name = name, time = SLOT)
    };
    embed(&sentence, view! { <Day at /> })
}

/// Links to the page that confirms an assigned hardware token.
pub(super) fn token_link(serial: &str, kind: Kind) -> AnyView {
    let href = confirmation_url(serial);
    view! { <ButtonLink label=t!("hardware-token-set-up", serial = serial) href kind icon=IconName::Token /> }
        .into_any()
}

fn benefits() -> AnyView {
    let benefits = [t!("passkey-benefit-no-codes"), t!("passkey-benefit-phishing"), t!("passkey-benefit-strongest")];
    let items = benefits.map(|text| view! { <li><Icon name=IconName::Check />{text}</li> });
    view! { <ul class="panel benefits">{items}</ul> }.into_any()
}

fn another_device_steps() -> AnyView {
    let steps = [t!("another-device", "bluetooth"), t!("another-device", "scan"), t!("another-device", "sign-in")];
    let items = steps.map(|text| view! { <li>{text}</li> });
    view! { <div class="panel"><ol class="steps">{items}</ol></div> }.into_any()
}

fn begin_button(module: &dyn FactorModule, kind: Kind) -> Option<AnyView> {
    let label = module.label().set_up;
    let icon = module.icon();
    Some(match module.add_action() {
        Some(action) if kind == Kind::Quiet => view! { <ButtonForm repeatable=true action label kind /> }.into_any(),
        Some(action) => view! { <ButtonForm repeatable=true action label kind icon /> }.into_any(),
        None => {
            let href = module.page()?.path();
            view! { <ButtonLink label href kind /> }.into_any()
        }
    })
}
