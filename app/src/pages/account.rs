//! `/account` and its forms.

use std::cmp::Reverse;

use leptos::prelude::*;

use super::activity::AccountEvent;
use super::document::{cards, page, session_of};
use super::views::account::{
    AccountView, Actions, AddLink, ApplicationLink, BadName, CodesView, EventView, FactorView, RequiredView, SCRIPTS,
    SessionRow, TrustedRow, account, required,
};
use super::{app_password, recovery};
use crate::holders::VisitState;
use crate::i18n::Message;
use crate::pages::parts::NoteView;
use crate::web::context::RequestContext;
use crate::web::factor::{FactorCatalog, FactorDisplay};
use crate::web::flash::{FlashMessage, Outcome};
use crate::web::form::{FormFields, FormResponse, FormRoute};
use crate::web::path::{EXPORT_ACCOUNT, NEW_RECOVERY_CODES, Page};
use crate::web::refusals::{General, describe};
use postern_core::engine::Answer;
use postern_core::factor;
use postern_core::model::{
    FactorRecord, Grade, Refusal, SessionEntry, SessionOrigin, Timestamp, TrustedBrowser, summarize,
};

const HERE: Page = Page::Account;

/// The maximum number of events on the page. The export contains all.
const EVENTS: usize = 20;

/// The maximum number of events of the same kind on the page.
const MAX_EVENTS_PER_KIND: usize = 5;

const RENAME: &str = "/forms/account/rename";
pub(super) const END_SESSION: &str = "/forms/account/end-session";
const DISTRUST: &str = "/forms/account/distrust";

pub fn forms() -> Vec<FormRoute> {
    vec![
        FormRoute::new(RENAME, HERE, rename).echo(&["factor", "name"]),
        FormRoute::new(END_SESSION, HERE, end_session).echo(&["session"]),
        FormRoute::new(DISTRUST, HERE, distrust),
        FormRoute::new(EXPORT_ACCOUNT, HERE, export),
    ]
}

pub fn account_page() -> impl IntoView {
    page(HERE, t!("account-title"), SCRIPTS, load)
}

async fn load(context: RequestContext) -> Answer<AnyView> {
    let (portal, visit) = (context.portal(), &context.visit);
    let state = context.state().await?;
    let Some(own) = state.account() else { return Err(Refusal::NoSession.into()) };
    let note = context.message(HERE).await?;
    if state.must_enrol {
        // The first card is the email code, which is already passed.
        let cards = cards(&context, &state, HERE, None).into_iter().skip(1).collect();
        let view = RequiredView { cards, is_recovery: state.has_second_factor(), session: session_of(&state)? };
        return Ok(required(view).into_any());
    }
    // After a message, as then the sign-in or the new factor led here and not back to the application.
    let application = if note.is_some() { context.waiting_application().await? } else { None };
    let events = portal.holders.activity.list(visit.session.holder, state.now).await?;
    let codes = state.recovery_codes_left()?;
    let factors = &context.app.factors;
    let view = AccountView {
        now: state.now,
        actions: ACTIONS,
        address: state.address()?.map(|address| address.to_string()).unwrap_or_default(),
        level: state.level.number(),
        made: own.created_at,
        note: note.as_ref().and_then(|note| note_of(note, codes.map_or(0, |(left, _)| left), state.now)),
        application: application.map(|host| ApplicationLink { host, path: Page::Gate.path() }),
        suspended: state.suspended().map(|record| factor_view(record, &state, factors)).collect(),
        factors: state
            .enrolled()
            .filter(|record| factor::is_second(record))
            .map(|record| factor_view(record, &state, factors))
            .collect(),
        add: add_links(&state, factors),
        bad_name: note.as_ref().and_then(bad_name),
        codes: codes.zip(state.only(&factor::recovery_codes::KIND)).map(|((left, of), record)| CodesView {
            left,
            of,
            made: record.confirmed_at.unwrap_or(record.added_at),
        }),
        sessions: sessions(&state),
        events: summarize(&events, EVENTS, MAX_EVENTS_PER_KIND).into_iter().map(|one| event(one, factors)).collect(),
        trusted: portal.accounts.trusted_browsers(&state).into_iter().map(trusted).collect(),
        app_passwords: app_password::section(&context, &state),
        passkeys: portal.security_keys.passkey_details(&state)?,
    };
    Ok(account(view).into_any())
}

const ACTIONS: Actions = Actions {
    rename: RENAME,
    new_codes: NEW_RECOVERY_CODES,
    end_session: END_SESSION,
    distrust: DISTRUST,
    export: EXPORT_ACCOUNT,
    end_others: Page::EndSessions.path(),
    change_address: Page::ChangeAddress.path(),
    delete: Page::DeleteAccount.path(),
    keep_factor: recovery::KEEP_FACTOR,
    approve_key: recovery::APPROVE_KEY,
    release_address: recovery::RELEASE_ADDRESS,
};

/// Returns the note for the result of the last form.
fn note_of(flash: &FlashMessage, codes_left: usize, now: Timestamp) -> Option<NoteView> {
    if let Some(refusal) = flash.refusal() {
        return Some(describe(refusal, now, &General));
    }
    let done = flash.done()?;
    if done == Outcome::RecoveryUsed {
        return Some(NoteView::wait(Message::new(
            t!("account-recovery-used"),
            t!("account-recovery-used", "text", count = codes_left),
        )));
    }
    outcome(done, flash.typed("name").unwrap_or_default()).map(NoteView::done)
}

/// Returns the refused name, so that the form shows it again.
fn bad_name(note: &FlashMessage) -> Option<BadName> {
    note.refusal()?;
    let factor = note.typed("factor")?.to_owned();
    Some(BadName { factor, typed: note.typed("name")?.to_owned() })
}

fn factor_view(record: &FactorRecord, state: &VisitState, factors: &FactorCatalog) -> FactorView {
    FactorView {
        id: record.id.to_string(),
        label: factors.label(&record.kind),
        name: record.name.clone(),
        added: record.confirmed_at.unwrap_or(record.added_at),
        last_used: record.last_used_at,
        fingerprint: factor::security_key::fingerprint(record),
        needs_approval: record.provenance.needs_approval,
        is_used_here: state.proved_at(record.id).is_some(),
        remove: format!("{}?factor={}", Page::RemoveFactor, record.id),
    }
}

/// Returns the links to add a factor, one for each kind of which the account may have another.
fn add_links(state: &VisitState, factors: &FactorCatalog) -> Vec<AddLink> {
    let link = |factor: &dyn FactorDisplay| {
        let count = state.enrolled().filter(|record| record.kind == factor.kind()).count();
        let path = factor.page().filter(|_| factor.has_room(count))?.path();
        Some((factor.grade(), AddLink { label: factor.label(), path, is_suggested: false }))
    };
    let mut links: Vec<(Grade, AddLink)> = factors.iter().filter_map(link).collect();
    // The first kind is the easiest to start with. The strongest kinds are listed first.
    if let Some((_, first)) = links.first_mut() {
        first.is_suggested = true;
    }
    links.sort_by_key(|(grade, _)| Reverse(*grade));
    links.into_iter().map(|(_, link)| link).collect()
}

fn sessions(state: &VisitState) -> Vec<SessionRow> {
    let row = |(entry, opened): (&SessionEntry, &SessionOrigin)| SessionRow {
        id: entry.handle.to_string(),
        browser: crate::i18n::browser_name(&opened.browser),
        network: opened.network.clone(),
        begun: opened.at,
        seen: opened.seen_at,
        this: entry.handle == state.session.handle,
    };
    let mut rows: Vec<SessionRow> = state.sessions().into_iter().map(row).collect();
    rows.sort_by_key(|row| !row.this);
    rows
}

fn trusted(browser: &TrustedBrowser) -> TrustedRow {
    TrustedRow {
        id: browser.session.to_string(),
        browser: crate::i18n::browser_name(&browser.browser),
        last_used: browser.last_used,
        ends: browser.ends,
    }
}

fn event(event: &postern_core::model::Event, factors: &FactorCatalog) -> EventView {
    EventView {
        what: AccountEvent::from_event(event, factors),
        at: event.at,
        from: crate::i18n::event_source(&event.source),
    }
}

async fn rename(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let factor = fields.text("factor").parse().map_err(|_| Refusal::NotEnrolled)?;
    context.portal().holders.rename_factor(&context.visit, factor, fields.text("name")).await?;
    Ok((Outcome::Renamed, HERE))
}

async fn end_session(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    // An invalid handle is treated like that of a session that has ended.
    if let Ok(handle) = fields.text("session").parse() {
        context.portal().accounts.end_session(&context.visit, handle).await?;
    }
    Ok((Outcome::SessionEnded, HERE))
}

async fn distrust(context: RequestContext, fields: FormFields) -> Answer<(Outcome, Page)> {
    let session = fields.optional("browser").map(str::parse).transpose();
    // An invalid handle is treated like that of a browser that is not trusted any more.
    if let Ok(session) = session {
        context.portal().accounts.revoke_browser_trust(&context.visit, session).await?;
    }
    Ok((Outcome::TrustEnded, HERE))
}

/// Returns the account's data as a JSON file.
async fn export(context: RequestContext, _: FormFields) -> Answer<FormResponse> {
    Ok(FormResponse::file("postern-account.json", &context.portal().accounts.export(&context.visit).await?))
}

/// Returns the message after a successful form. `name` is the name of the factor, or the new address.
pub fn outcome(outcome: Outcome, name: &str) -> Option<Message> {
    Some(match outcome {
        Outcome::AccountMade => message!("account-account-created"),
        Outcome::AlreadySignedIn => message!("account-already-signed-in"),
        Outcome::SteppedUp => message!("step-up-confirmed"),
        Outcome::Renamed => message!("account-renamed"),
        Outcome::CodesRenewed => message!("account-codes-renewed"),
        Outcome::SessionEnded => message!("account-session-ended"),
        Outcome::OthersEnded => message!("account-others-ended"),
        Outcome::TrustEnded => message!("account-trust-ended"),
        Outcome::AppPasswordRemoved => message!("app-password-removed"),
        Outcome::KeyApproved => message!("recovery-approved"),
        Outcome::AddressReleased => message!("recovery-address-released"),
        Outcome::FactorAdded => {
            Message::new(t!("account-factor-added", name = name), t!("account-factor-added", "text"))
        }
        Outcome::Removed => {
            Message::new(t!("account-factor-removed", name = name), t!("account-factor-removed", "text"))
        }
        Outcome::AddressChanged => {
            Message::new(t!("account-address-changed", address = name), t!("account-address-changed", "text"))
        }
        _ => return None,
    })
}
