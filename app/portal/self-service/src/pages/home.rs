//! `/account`: shows the person's applications as tiles, with at most one suggestion above them.

use postern_applications::{AccessVerdict, ApplicationVerdict};
use postern_core::model::FactorLevel;
use postern_sign_in::factors::passkey::{PASSKEYS_SCRIPT, PasskeyDetails, Passkeys};
use postern_web::ui::path::{NEW_RECOVERY_CODES, id_query};
use postern_web::ui::prelude::*;
use postern_web::ui::tools;

use super::add_factor::{token_link, upcoming_level_text};
use super::flash::flash_note;
use crate::AccountPages;
use crate::service::Accounts;
use crate::suggestion::Suggestion;

const PAGE: Page = Page::ACCOUNT;

pub fn routes() -> Router<AccountPages> {
    PAGE.router(load_page)
        .route_layer(map_response(keep_opener))
        .merge(form::<DismissSuggestion>(PAGE).allow_remembered())
}

/// An optional Leptos context that replaces the suggestion at the top of the page with another view. The demo uses it
/// to guide a visitor who is signed in as an employee of the sample company.
#[derive(Clone, Copy)]
pub struct HomeGuide(pub fn() -> AnyView);

/// The view model of the page.
#[derive(Default)]
pub(crate) struct Home {
    pub note: Option<NoteView>,
    pub suggestion: Option<Suggestion>,
    pub applications: Vec<ApplicationVerdict>,
    /// Whether the portal was built without single sign-on, so that it can never have an application.
    pub lacks_organisation: bool,
    /// Whether the account has a passkey that is waiting for approval, in which case adding another would not help.
    pub has_waiting_passkey: bool,
    pub tools: Vec<Link>,
    pub support: Option<String>,
    pub passkeys: Option<PasskeyDetails>,
}

impl Home {
    fn title(&self) -> String {
        if self.lacks_organisation { t!("home-heading") } else { t!("applications-heading") }
    }
}

async fn load_page(Enrolled(me): Enrolled, State(accounts): State<Accounts>) -> UiResult {
    let state = &me.state;
    let site = &me.site;
    let flash = me.flash(PAGE).await?;
    let codes_left = state.recovery_codes_left()?.unwrap_or(0);

    let mut applications = accounts.applications(state).await?;
    for application in &mut applications {
        application.url = application.url.take().map(|url| site.relocate(url));
    }

    let home = Home {
        note: flash_note(&flash, codes_left, state.now),
        suggestion: accounts.suggestion(state, &applications).await?,
        applications,
        lacks_organisation: !site.has_organisation(),
        has_waiting_passkey: state.user().has_waiting_passkey(),
        tools: tools(site.features(), site.walkthrough(), true),
        support: site.support.clone(),
        passkeys: accounts.passkeys.passkey_details(state)?,
    };
    let scripts = ["countdown.js", PASSKEYS_SCRIPT];
    Ok(Reply::page(home.title(), &scripts, view! { <HomePage home /> }))
}

#[server(prefix = "/forms", endpoint = "account/dismiss-suggestion", protocol = HtmlForm<Accounts>)]
async fn dismiss_suggestion() -> UiResult {
    let me: SignedIn = extract().await?;
    let accounts = DismissSuggestion::state();
    accounts.dismiss_passkey_suggestion(&me.account).await?;
    Ok(Reply::redirect(PAGE))
}

#[component]
pub(super) fn HomePage(home: Home) -> impl IntoView {
    let title = home.title();
    let Home { note, suggestion, applications, lacks_organisation, has_waiting_passkey, tools, support, passkeys } =
        home;
    let advice = match use_context() {
        Some(HomeGuide(render)) => Some(render()),
        None => suggestion.map(nudge),
    };
    let tiles = if lacks_organisation {
        ().into_any()
    } else if applications.is_empty() {
        let text = match support {
            Some(contact) => t!("applications-none", "text", contact = contact),
            None => t!("applications-none", "no-contact"),
        };
        view! { <Card class="empty"><h2>{t!("applications-none")}</h2><p class="quiet">{text}</p></Card> }.into_any()
    } else {
        let tiles = applications.into_iter().map(|application| tile(application, has_waiting_passkey));
        view! { <ul class="tiles">{tiles.collect_view()}</ul> }.into_any()
    };
    let tools = (!tools.is_empty()).then(|| {
        let links = tools.into_iter().map(tool);
        view! { <section class="tools"><h2>{t!("applications-tools")}</h2><ul>{links.collect_view()}</ul></section> }
    });

    view! {
        <SingleColumn class="wide">
            <Heading title />
            <Note note />
            {advice}
            {tiles}
            {tools}
            <Passkeys details=passkeys />
        </SingleColumn>
    }
}

/// Renders a link to one of the portal's tools, such as the vault or the quorum, with a short description of what it is
/// for.
fn tool(Link { label, path }: Link) -> AnyView {
    let purposes = [
        // The walkthrough's link can also point to the front page.
        (Page::OVERVIEW, t!("applications-tools", "walkthrough")),
        (Page::WALKTHROUGH, t!("applications-tools", "walkthrough")),
        (Page::VAULT, t!("applications-tools", "vault")),
        (Page::QUORUM, t!("applications-tools", "quorum")),
        (Page::API_KEYS, t!("applications-tools", "api-keys")),
    ];
    let purpose = purposes.into_iter().find(|(page, _)| page.path() == path);
    let purpose = purpose.map(|(_, text)| view! { " "<span class="quiet">{text}</span> });

    view! { <li><a href=path>{label}</a>{purpose}</li> }.into_any()
}

/// Renders an application's tile. It links to the application, or to instructions for connecting to it. If the account
/// lacks a factor that the application needs, it links to the page that adds one.
fn tile(application: ApplicationVerdict, has_waiting_passkey: bool) -> AnyView {
    let ApplicationVerdict { id, name, description, url, uses_radius, is_shared_account, access, .. } = application;
    let (href, icon, description) = match url {
        _ if is_shared_account => (
            Page::SHARED_ACCOUNT.with_query(&id_query(&id)),
            IconName::ChevronRight,
            description.or_else(|| Some(t!("shared-account-tile"))),
        ),
        Some(url) if !uses_radius => (url, IconName::ArrowUpRight, description),
        _ => (
            Page::CONNECT.with_query(&id_query(&id)),
            IconName::ChevronRight,
            description.or_else(|| Some(t!("connect-tile"))),
        ),
    };

    let obstacle = match access {
        AccessVerdict::LevelTooLow { level, .. } if level < FactorLevel::Passkey.number() => {
            Some((t!("applications-needs"), Page::ADD_FACTOR.to_string()))
        }
        AccessVerdict::LevelTooLow { .. } if has_waiting_passkey => {
            Some((t!("applications-needs", "approval"), Page::SECURITY.to_string()))
        }
        AccessVerdict::LevelTooLow { .. } => Some((t!("applications-needs", "passkey"), Page::ADD_PASSKEY.to_string())),
        AccessVerdict::NoAuthenticator => Some((t!("connect-tile", "no-app"), href.clone())),
        AccessVerdict::Locked => Some((t!("connect-tile", "locked"), href.clone())),
        // Tell the person to verify their email address only if the application uses RADIUS. Other applications ask for
        // the email code themselves when the person opens them.
        AccessVerdict::MailboxNotVerified if uses_radius => Some((t!("connect-tile", "mailbox"), href.clone())),
        _ => None,
    };
    let is_locked = obstacle.is_some();
    let (href, caption) = match obstacle {
        Some((text, href)) => (href, Some(view! { <Icon name=IconName::Key />{text} }.into_any())),
        None => (href, description.map(IntoAny::into_any)),
    };

    view! {
        <li>
            <a class="tile" class:locked=is_locked href=href>
                <ApplicationIcon name=name.clone() />
                <span class="tile-words">
                    <span class="tile-name">{name}</span>
                    {caption.map(|caption| view! { <span class="tile-small">{caption}</span> })}
                </span>
                {(!is_locked).then(|| view! { <Icon name=icon /> })}
            </a>
        </li>
    }
    .into_any()
}

fn nudge(suggestion: Suggestion) -> AnyView {
    let link = |label: String, page: Page| view! { <ButtonLink label href=page.path() /> }.into_any();
    let dismiss = || {
        let label = t!("passkey-offer-skip");
        view! { <ButtonForm action=DismissSuggestion::PATH label kind=Kind::Quiet /> }
    };

    let (icon, title, text, actions) = match suggestion {
        Suggestion::ReviewSuspended => {
            let action = link(t!("suggest-review", "action"), Page::SECURITY);
            (IconName::Alert, t!("suggest-review"), t!("suggest-review", "text").into_any(), action)
        }
        Suggestion::ConfirmToken { serial } => {
            let action = token_link(&serial, Kind::Filled);
            (IconName::Token, t!("suggest-token"), t!("suggest-token", "text").into_any(), action)
        }
        Suggestion::MeetUpcomingLevel { application, upcoming } => {
            let text = upcoming_level_text(&application, upcoming.from, upcoming.needs_passkey());
            let action = link(t!("passkey-create"), Page::UPCOMING_LEVEL);
            (IconName::Key, t!("suggest-upcoming", name = application), text, action)
        }
        Suggestion::AddSecondFactor => {
            let action = link(t!("add-factor-heading"), Page::ADD_FACTOR);
            (IconName::ShieldCheck, t!("suggest-factor"), t!("suggest-factor", "text").into_any(), action)
        }
        Suggestion::GetRecoveryCodes { .. } | Suggestion::ReplaceUnsavedCodes => {
            let text = match suggestion {
                Suggestion::GetRecoveryCodes { left: 0 } => t!("suggest-codes", "text"),
                Suggestion::GetRecoveryCodes { .. } => t!("suggest-codes", "few"),
                _ => t!("suggest-codes", "unsaved"),
            };
            let label = t!("suggest-codes", "action");
            let action = view! { <ButtonForm action=NEW_RECOVERY_CODES label /> };
            (IconName::FileText, t!("suggest-codes"), text.into_any(), action.into_any())
        }
        Suggestion::ConfirmAddress { address } => {
            let text = with_addresses(&t!("suggest-address", "text", address = address));
            (IconName::Mail, t!("suggest-address"), text, link(t!("suggest-address", "action"), Page::PROFILE))
        }
        Suggestion::AddPasskey { needed_by } => {
            let text = match needed_by {
                Some(name) => t!("suggest-passkey", "application", name = name),
                None => t!("suggest-passkey", "text"),
            };
            let actions = (dismiss(), link(t!("passkey-create"), Page::ADD_PASSKEY)).into_any();
            (IconName::Key, t!("suggest-passkey"), text.into_any(), actions)
        }
        Suggestion::SetUpAnotherDevice => {
            let actions = (dismiss(), link(t!("another-device"), Page::ADD_DEVICE)).into_any();
            (IconName::Smartphone, t!("suggest-device"), t!("suggest-device", "text").into_any(), actions)
        }
    };

    view! {
        <section class="nudge">
            <Emblem icon />
            <div class="nudge-words"><h2>{title}</h2><p class="quiet">{text}</p></div>
            <div class="actions">{actions}</div>
        </section>
    }
    .into_any()
}
