//! `/account`: factors, recovery codes, devices, app passwords, activity and data.

mod access;
mod factors;

use self::access::{AdminTokens, AppPasswords, Devices, TrustedBrowsers};
use self::factors::{Factors, RecoveryCodes, SuspendedFactors, advice};
use super::activity::describe_event;
use super::flash::{AccountOutcome, flash_note};
use crate::account::service::Accounts;
use crate::applications::ApplicationVerdict;
use crate::factors::webauthn::{PASSKEYS_SCRIPT, PasskeyDetails, Passkeys, SecurityKeys};
use crate::gate::Gate;
use crate::hardware_tokens::HardwareTokens;
use crate::i18n::{SLOT, event_source};
use crate::oidc::Device;
use crate::ui::factor::FactorCatalog;
use crate::ui::prelude::*;
use crate::ui::{enrolment_cards, last_verified_at, return_application, session_view};
use postern_core::assurance::{self, AccountAction};
use postern_core::factor::{email_code, is_second_factor, recovery_codes};
use postern_core::model::{
    AdminToken, AppPassword, DeviceHandle, Event, EventKind, FactorRecord, Refusal, Timestamp, TrustedBrowser,
    summarize,
};
use postern_core::rules::session_timeouts::SessionTimeouts;

const PAGE: Page = Page::Account;
const SCRIPTS: &[&str] = &["local-time.js", "countdown.js", PASSKEYS_SCRIPT];

/// Limits of the activity list. The export contains all events.
const MAX_EVENTS: usize = 20;
const MAX_EVENTS_PER_KIND: usize = 5;
/// Events beyond this number are collapsed.
const VISIBLE_EVENTS: usize = 8;

pub fn routes() -> Routes {
    Routes::new()
        .account_page(PAGE, load_page)
        .sign_in_steps()
        .form::<SetName>(PAGE, &[field!(SetName.display_name)])
        .with_summary(summarize_set_name)
        .form::<ReleaseAddress>(PAGE, &[field!(ReleaseAddress.address)])
        .with_summary(summarize_release_address)
        .form::<ExportData>(PAGE, &[])
        .with_summary(summarize_export)
        .merge(factors::routes())
        .merge(access::routes())
}

/// The view model of the page.
pub struct Overview {
    pub address: String,
    pub user_name: String,
    pub display_name: Option<String>,
    /// The applications that the account is entitled to.
    pub applications: Vec<ApplicationVerdict>,
    /// The serial numbers of the hardware tokens that wait for confirmation.
    pub tokens: Vec<String>,
    pub may_change_address: bool,
    pub may_delete: bool,
    pub level: u8,
    pub created_at: Timestamp,
    pub flash: FlashMessage,
    /// The application that redirected the user here, and the page that opens it.
    pub application: Option<(String, Page)>,
    pub suspended: Vec<FactorItem>,
    /// The usable second factors, without recovery codes.
    pub factors: Vec<FactorItem>,
    pub codes: Option<CodesLeft>,
    pub current_device: Option<DeviceHandle>,
    pub devices: Vec<Device>,
    pub timeouts: SessionTimeouts,
    pub trusted: Vec<TrustedBrowser>,
    /// `None` hides the section.
    pub app_passwords: Option<Vec<AppPassword>>,
    /// The admin tokens that work.
    pub admin_tokens: Vec<AdminToken>,
    pub events: Vec<Event>,
    pub passkeys: Option<PasskeyDetails>,
}

pub struct FactorItem {
    pub record: FactorRecord,
    pub kind_name: String,
    /// Present for a security key that this session has registered or verified.
    pub fingerprint: Option<String>,
}

#[derive(Clone, Copy)]
pub struct CodesLeft {
    pub left: usize,
    pub total: usize,
    pub created_at: Timestamp,
}

async fn load_page() -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    let state = request.state().await?;
    let account = state.account().ok_or(Refusal::NoSession)?;
    let flash = request.flash(PAGE).await?;
    let tokens = HardwareTokens::unconfirmed(state.user()).map(|token| token.serial.clone()).collect();
    if state.must_enrol {
        let cards = enrolment_cards(&catalog(), |kind| last_verified_at(&state, kind));
        let session = session_view(&state)?;
        let page = view! { <EnrolmentRequiredPage cards tokens session is_recovery=state.has_second_factor() /> };
        return Ok(Reply::page(t!("account-title"), SCRIPTS, page));
    }
    let events = accounts.activity.list(state.session.user, state.now).await?;
    let catalog = catalog();
    let gate = expect_context::<Gate>();
    let applications = accounts.applications(&state).await?;
    let may = |action| !accounts.users.is_reserved_for_operators(action, state.user());
    let item = |record: &FactorRecord| FactorItem {
        record: record.clone(),
        kind_name: catalog.label(&record.kind).name,
        fingerprint: state.fingerprint(record),
    };
    let codes = state.recovery_codes_left()?.zip(state.factor_by_kind(&recovery_codes::KIND));
    let account = Overview {
        address: state.account_address()?.to_string(),
        user_name: account.user_name.to_string(),
        display_name: account.display_name.clone(),
        applications,
        tokens,
        may_change_address: may(AccountAction::ChangeAddress),
        may_delete: may(AccountAction::Delete),
        level: state.level.number(),
        created_at: account.created_at,
        flash: flash.unwrap_or_default(),
        application: return_application(),
        suspended: state.suspended().map(item).collect(),
        factors: state.enrolled().filter(|record| is_second_factor(record)).map(item).collect(),
        codes: codes.map(|((left, total), record)| CodesLeft { left, total, created_at: enrolled_at(record) }),
        current_device: state.device(),
        devices: accounts.devices(&state).await?,
        timeouts: state.timeouts,
        trusted: accounts.trusted_browsers(&state).into_iter().cloned().collect(),
        app_passwords: gate.has_applications().then(|| account.app_passwords.clone()),
        admin_tokens: assurance::valid_admin_tokens(state.user(), state.now).cloned().collect(),
        events: summarize(&events, MAX_EVENTS, MAX_EVENTS_PER_KIND).into_iter().cloned().collect(),
        passkeys: expect_context::<SecurityKeys>().passkey_details(&state)?,
    };
    Ok(Reply::page(t!("account-title"), SCRIPTS, view! { <AccountPage account catalog now=state.now /> }))
}

#[server(prefix = "/forms", endpoint = "account/name", protocol = HtmlForm)]
async fn set_name(display_name: Input) -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    accounts.set_display_name(&request.context, display_name.text()).await?;
    Ok(AccountOutcome::NameChanged.redirect())
}

async fn summarize_set_name(form: SetName) -> UiResult<ActionSummary> {
    let summary = ActionSummary::new(t!("step-up-intro-change"), t!("account-update-name"));
    Ok(summary.detail(t!("account-your-name"), form.display_name.text()))
}

#[server(prefix = "/forms", endpoint = "account/release-address", protocol = HtmlForm)]
async fn release_address(address: Input) -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    accounts.release_former_address(&request.context, address.required()?).await?;
    Ok(AccountOutcome::AddressReleased.redirect())
}

async fn summarize_release_address(form: ReleaseAddress) -> UiResult<ActionSummary> {
    let summary = ActionSummary::new(t!("step-up-intro-release-address"), t!("step-up-submit-release-address"));
    Ok(summary.detail(t!("recovery-former-address"), form.address.text()))
}

#[server(prefix = "/forms", endpoint = "account/export", protocol = HtmlForm)]
pub async fn export_data() -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    Ok(Reply::file("postern-account.json", &accounts.export(&request.context).await?))
}

async fn summarize_export(_: ExportData) -> UiResult<ActionSummary> {
    Ok(ActionSummary::new(t!("step-up-intro-export"), t!("step-up-submit-export")))
}

/// Shown instead of the account page until the user enrols a mandatory second factor.
#[component]
pub(super) fn EnrolmentRequiredPage(
    cards: Vec<CardView>,
    tokens: Vec<String>,
    session: SessionView,
    is_recovery: bool,
) -> impl IntoView {
    let lede = if is_recovery { t!("recovery-enrol-intro") } else { t!("account-required-intro") };
    let next = cards.iter().find(|card| card.state == FactorCardState::Next).cloned();
    let cards = cards.into_iter().map(|card| view! { <FactorCard card=card /> }).collect_view();
    view! {
        <SingleColumn class="overview">
            <Heading title=t!("account-required-heading") lede=lede />
            {assigned_tokens(tokens)}
            <ol class="doors three">{cards}</ol>
            {next.map(|card| view! { <p class="next-step"><ButtonLink label=card.label.continue_to href=card.path /></p> })}
            <SessionFooter session=session start_over=None />
        </SingleColumn>
    }
}

#[component]
pub(super) fn AccountPage(account: Overview, catalog: FactorCatalog, now: Timestamp) -> impl IntoView {
    let Overview { flash, suspended, factors, codes, trusted, app_passwords, admin_tokens, .. } = account;
    let note = flash_note(&flash, codes.map_or(0, |codes| codes.left), now);
    let application = account.application.map(|(name, page)| {
        view! { <p><ButtonLink label=t!("gate-open", host = name) href=page.path() kind=Kind::Outlined /></p> }
    });
    let has_factor = !factors.is_empty();
    let advice = (suspended.is_empty() && (!has_factor || codes.is_none())).then(|| advice(has_factor, &catalog));
    view! {
        <div class="beside account">
            <Contents has_trusted=!trusted.is_empty() has_app_passwords=app_passwords.is_some() has_admin_tokens=!admin_tokens.is_empty() />
            <main id="page" tabindex="-1">
                <Heading title=t!("account-heading") />
                {note.map(|note| view! { <Note note /> })}
                {application}
                {applications(account.applications)}
                {assigned_tokens(account.tokens)}
                <Summary address=account.address user_name=account.user_name display_name=account.display_name.clone() level=account.level created_at=account.created_at />
                {advice}
                {(!suspended.is_empty()).then(|| view! { <SuspendedFactors factors=suspended now /> })}
                <Factors factors flash catalog=catalog.clone() now />
                <RecoveryCodes codes has_factor />
                <Devices devices=account.devices current=account.current_device timeouts=account.timeouts now />
                {(!trusted.is_empty()).then(|| view! { <TrustedBrowsers browsers=trusted now /> })}
                {app_passwords.map(|passwords| view! { <AppPasswords passwords now /> })}
                {(!admin_tokens.is_empty()).then(|| view! { <AdminTokens tokens=admin_tokens /> })}
                <Activity events=account.events catalog now />
                <AccountData display_name=account.display_name may_change_address=account.may_change_address may_delete=account.may_delete />
                <Passkeys details=account.passkeys />
            </main>
        </div>
    }
}

#[component]
fn Contents(has_trusted: bool, has_app_passwords: bool, has_admin_tokens: bool) -> impl IntoView {
    let items = [
        Some(("factors", t!("account-factors"))),
        Some(("codes", t!("account-codes"))),
        Some(("sessions", t!("account-sessions"))),
        has_trusted.then_some(("trusted", t!("account-trusted"))),
        has_app_passwords.then(|| ("app-passwords", t!("app-password-section"))),
        has_admin_tokens.then(|| ("admin-tokens", t!("account-admin-tokens"))),
        Some(("activity", t!("account-activity"))),
        Some(("data", t!("account-data"))),
    ];
    let items = items.into_iter().flatten().map(|(id, title)| view! { <li><a href=format!("#{id}")>{title}</a></li> });
    view! { <nav class="contents" aria-label=t!("account-contents")><ul>{items.collect_view()}</ul></nav> }
}

#[component]
fn Section(
    id: &'static str,
    title: String,
    #[prop(optional)] text: Option<String>,
    children: Children,
) -> impl IntoView {
    view! {
        <section class="section" id=id aria-labelledby=format!("{id}-title")>
            <div class="section-head">
                <h2 id=format!("{id}-title")>{title}</h2>
                {text.map(|text| view! { <p class="quiet">{text}</p> })}
            </div>
            {children()}
        </section>
    }
}

/// Links to the applications that the account may open.
fn applications(applications: Vec<ApplicationVerdict>) -> Option<AnyView> {
    let link = |ApplicationVerdict { name, url, needs_factor_by, .. }| {
        let deadline = needs_factor_by.and_then(|at| at.parse().ok()).map(|at| {
            view! { <span class="method-small">{embed_date(&t!("account-application-needs-factor", time = SLOT), at)}</span> }
        });
        view! { <li><a class="method" href=url><span class="method-words"><span class="method-name">{name}</span>{deadline}</span></a></li> }
    };
    let links: Vec<_> = applications.into_iter().map(link).collect();
    (!links.is_empty()).then(|| {
        view! { <section class="methods applications"><h2>{t!("account-applications")}</h2><ul>{links}</ul></section> }
            .into_any()
    })
}

/// Asks the owner to confirm the hardware tokens that were assigned to them.
fn assigned_tokens(serials: Vec<String>) -> AnyView {
    let card = |serial: String| {
        let query = url::form_urlencoded::Serializer::new(String::new()).append_pair("id", &serial).finish();
        let label = t!("hardware-token-set-up", serial = &serial);
        let href = format!("{}?{query}", Page::ConfirmToken);
        view! {
            <Card class="offer">
                <h2>{t!("notification-token-assigned")}</h2>
                <p><ButtonLink label href kind=Kind::Outlined /></p>
            </Card>
        }
    };
    serials.into_iter().map(card).collect_view().into_any()
}

#[component]
fn Summary(
    address: String,
    user_name: String,
    display_name: Option<String>,
    level: u8,
    created_at: Timestamp,
) -> impl IntoView {
    let explanation = match level {
        0 | 1 => t!("account-level-1"),
        2 => t!("account-level-2"),
        _ => t!("account-level-3"),
    };
    view! {
        <Card>
            <Facts>
                <Fact name=t!("account-address")><strong><Address address /></strong></Fact>
                {display_name.map(|name| view! { <Fact name=t!("account-name")>{name}</Fact> })}
                <Fact name=t!("account-user-name")>{user_name}</Fact>
                <Fact name=t!("account-level")>{level_text(level)}" "<span class="quiet">{explanation}</span></Fact>
                <Fact name=t!("account-created")><Day at=created_at /></Fact>
            </Facts>
        </Card>
    }
}

#[component]
fn Activity(events: Vec<Event>, catalog: FactorCatalog, now: Timestamp) -> impl IntoView {
    use EventKind::{Cloned, Disowned, FactorLocked, Reset, SignedIn, WrongAnswers};
    let row = |event: &Event| {
        let is_email_only = event.kind == SignedIn && event.factor == email_code::KIND;
        let factor = if is_email_only { String::new() } else { catalog.label(&event.factor).name };
        let is_suspicious = matches!(event.kind, Cloned | Disowned | Reset | WrongAnswers | FactorLocked);
        let source = t!("account-from", network = event_source(&event.source));
        view! {
            <li class="event" class:suspicious=is_suspicious>
                <p>{describe_event(event.kind, &factor)}</p>
                <p class="quiet small"><RelativeTime at=event.at now />", "{source}</p>
            </li>
        }
    };
    let mut recent: Vec<_> = events.iter().map(row).collect();
    let older = (recent.len() > VISIBLE_EVENTS).then(|| {
        let older = recent.split_off(VISIBLE_EVENTS);
        view! { <Disclosure summary=t!("account-older", count = older.len())><ol>{older}</ol></Disclosure> }
    });
    view! {
        <Section id="activity" title=t!("account-activity") text=t!("account-activity-text")>
            <Card class="rows"><ol>{recent}</ol>{older}</Card>
        </Section>
    }
}

#[component]
fn AccountData(display_name: Option<String>, may_change_address: bool, may_delete: bool) -> impl IntoView {
    let release = may_change_address.then(|| {
        let name = field!(ReleaseAddress.address);
        view! {
            <Disclosure summary=t!("recovery-release-former")>
                <p class="quiet">{t!("recovery-release-text")}</p>
                <PostForm once=true action=ReleaseAddress::PATH>
                    <TextField label=t!("recovery-former-address") name autocomplete="off" inputmode="email">
                        <Submit label=t!("recovery-release") kind=Kind::Outlined />
                    </TextField>
                </PostForm>
            </Disclosure>
        }
    });
    let link = |label: String, page: Page, kind| view! { <ButtonLink label href=page.path() kind /> };
    let links = (
        may_change_address.then(|| link(t!("account-change-address"), Page::ChangeAddress, Kind::Outlined)),
        may_delete.then(|| link(t!("account-delete"), Page::DeleteAccount, Kind::Danger)),
        (!may_change_address || !may_delete).then(|| view! { <p class="quiet">{t!("account-managed")}</p> }),
    );
    let name = field!(SetName.display_name);
    let value = display_name.unwrap_or_default();
    view! {
        <Section id="data" title=t!("account-data")>
            <Card>
                <p>{t!("account-data-text")}</p>
                <ButtonForm action=ExportData::PATH label=t!("account-export") kind=Kind::Outlined />
                <div>
                    <Disclosure summary=t!("account-change-name")>
                        <PostForm once=true action=SetName::PATH>
                            <TextField label=t!("account-your-name") name value autocomplete="name" maxlength=64 presence=Presence::Optional>
                                <Submit label=t!("account-update-name") kind=Kind::Outlined />
                            </TextField>
                        </PostForm>
                    </Disclosure>
                    {release}
                </div>
                <div class="aside actions">{links}</div>
            </Card>
        </Section>
    }
}

/// Renders list items in a card; `None` if there are none.
fn list_card(rows: impl Iterator<Item: IntoAny>) -> Option<AnyView> {
    let rows: Vec<AnyView> = rows.map(IntoAny::into_any).collect();
    (!rows.is_empty()).then(|| view! { <Card class="rows"><ul>{rows}</ul></Card> }.into_any())
}

fn enrolled_at(record: &FactorRecord) -> Timestamp {
    record.confirmed_at.unwrap_or(record.added_at)
}

fn last_used(at: Option<Timestamp>, now: Timestamp) -> AnyView {
    at.map_or_else(|| t!("account-not-used").into_any(), |at| embed_time(&t!("account-used", time = SLOT), at, now))
}

fn embed_time(sentence: &str, at: Timestamp, now: Timestamp) -> AnyView {
    embed(sentence, view! { <RelativeTime at now /> })
}

fn embed_date(sentence: &str, at: Timestamp) -> AnyView {
    embed(sentence, view! { <Day at /> })
}
