//! `/account/activity`: the recent events of an account.

use super::items::{ItemLabel, Topic};
use crate::account::service::Accounts;
use crate::i18n::{event_source, time};
use crate::ui::factor::{FactorCatalog, FactorModule};
use crate::ui::prelude::*;
use postern_core::factor::email_code;
use postern_core::model::{Event, EventKind, EventSource, RadiusRefusal, Refusal, Timestamp, summarize};

/// Limits of the list. The export contains all events.
const MAX_EVENTS: usize = 20;
const MAX_EVENTS_PER_KIND: usize = 5;

pub fn routes() -> Routes {
    Routes::new().account_page(Page::Activity, load_page).require_enrolment()
}

async fn load_page() -> UiResult {
    let (request, accounts) = context::<Accounts>()?;
    let state = request.state().await?;
    state.account().ok_or(Refusal::NoSession)?;
    let events = accounts.activity.list(state.session.user, state.now).await?;
    let events = summarize(&events, MAX_EVENTS, MAX_EVENTS_PER_KIND).into_iter().cloned().collect();
    let page = view! { <ActivityPage events catalog=catalog() now=state.now /> };
    Ok(Reply::page(t!("account-activity"), &["local-time.js"], page))
}

#[component]
pub(super) fn ActivityPage(events: Vec<Event>, catalog: FactorCatalog, now: Timestamp) -> impl IntoView {
    let rows: Vec<_> = events.iter().map(|event| event_row(event, &catalog, now)).collect();
    view! {
        <SingleColumn class="wide topics">
            <Heading title=t!("account-activity") />
            <Topic id="activity" title=t!("account-activity", "recent") text=t!("account-activity-text")>
                <ol class="items">{rows}</ol>
                <div class="topic-actions">
                    <ButtonLink label=t!("account-activity", "review") href=Page::Security.path() kind=Kind::Outlined />
                </div>
            </Topic>
        </SingleColumn>
    }
}

fn event_row(event: &Event, catalog: &FactorCatalog, now: Timestamp) -> AnyView {
    use EventKind::{RadiusAccepted, RadiusRefused, SessionsEnded, SignedIn, SignedOut};
    let is_suspicious = is_suspicious(event.kind);
    let icon = match event.kind {
        _ if is_suspicious => IconName::Alert,
        SignedIn | SignedOut | SessionsEnded => IconName::Laptop,
        RadiusAccepted => IconName::Terminal,
        RadiusRefused => IconName::Ban,
        _ => IconName::ShieldCheck,
    };
    let facts = vec![
        view! { <RelativeTime at=event.at now /> }.into_any(),
        t!("account-from", network = event_source(&event.source)).into_any(),
    ];
    let name = describe_activity(event, catalog);
    view! { <li class="item" class:suspicious=is_suspicious><ItemLabel icon name facts /></li> }.into_any()
}

/// Returns whether an event can mean that somebody else has tried to use the account.
pub const fn is_suspicious(kind: EventKind) -> bool {
    use EventKind::{ApplicationLocked, Cloned, Disowned, FactorLocked, Reset, WrongAnswers};
    matches!(kind, Cloned | Disowned | Reset | WrongAnswers | FactorLocked | ApplicationLocked)
}

/// Describes an entry of the activity log in the current language.
pub fn describe_activity(event: &Event, catalog: &FactorCatalog) -> String {
    if let Some(name) = &event.application {
        return match event.refusal {
            Some(refusal) => t!("activity-radius-refused", "because", name = name, reason = describe_refusal(refusal)),
            None => describe_event(event.kind, name),
        };
    }
    match event.kind {
        EventKind::SignedIn if event.factor == email_code::KIND => describe_event(event.kind, ""),
        // What an operator does is logged without the kind of factor.
        EventKind::Removed if event.source == EventSource::Operator => t!("activity-factor-removed-by-operator"),
        kind => {
            let factor = catalog.get(&event.factor);
            describe_event(kind, &factor.map_or_else(|| catalog.label(&event.factor), FactorModule::account_label).name)
        }
    }
}

fn describe_refusal(refusal: RadiusRefusal) -> String {
    match refusal {
        RadiusRefusal::WrongCode => t!("activity-radius-refused", "wrong-code"),
        RadiusRefusal::ReplayedCode => t!("activity-radius-refused", "replayed-code"),
        RadiusRefusal::Throttled { until } => {
            t!("activity-radius-refused", "throttled", until = time::day_and_time(until))
        }
        RadiusRefusal::Locked => t!("activity-radius-refused", "locked"),
        RadiusRefusal::NotAllowed => t!("activity-radius-refused", "not-allowed"),
        RadiusRefusal::Disabled => t!("activity-radius-refused", "disabled"),
        RadiusRefusal::NoAuthenticator => t!("activity-radius-refused", "no-authenticator"),
        RadiusRefusal::MailboxNotVerified => t!("activity-radius-refused", "mailbox"),
    }
}

/// Returns an event's localised description. `name` is that of the factor or the application, and empty for an
/// email-only sign-in.
pub(super) fn describe_event(kind: EventKind, name: &str) -> String {
    match kind {
        EventKind::AccountMade => t!("activity-account-created"),
        EventKind::SignedIn if name.is_empty() => t!("activity-signed-in-email-only"),
        EventKind::SignedIn | EventKind::RecoveryUsed => t!("activity-signed-in", name = name),
        EventKind::SignedOut => t!("activity-signed-out"),
        EventKind::Passed => t!("activity-confirmed", name = name),
        EventKind::Enrolled => t!("activity-factor-added", name = name),
        EventKind::Renamed => t!("activity-factor-renamed", name = name),
        EventKind::Removed => t!("activity-factor-removed", name = name),
        EventKind::Cloned => t!("activity-key-cloned", name = name),
        EventKind::BecameSynced => t!("activity-key-synced", name = name),
        EventKind::CountNotRisen => t!("activity-key-counter-unchanged", name = name),
        EventKind::CodesRenewed => t!("activity-codes-created"),
        EventKind::AddressChanged | EventKind::AddressReplaced => t!("activity-address-changed"),
        EventKind::SessionsEnded => t!("activity-sessions-ended"),
        EventKind::Exported => t!("activity-exported"),
        EventKind::Disowned => t!("activity-reported"),
        EventKind::Reset => t!("activity-factors-reset"),
        EventKind::Unblocked => t!("activity-unlocked"),
        EventKind::Deleted => t!("activity-deleted"),
        EventKind::AddressRestored => t!("activity-address-restored"),
        EventKind::KeyApproved => t!("activity-key-approved"),
        EventKind::RecoveryLinkIssued => t!("activity-recovery-link-issued"),
        EventKind::RecoveryLinkRedeemed => t!("activity-recovery-link-redeemed"),
        EventKind::AddressReleased => t!("activity-address-released"),
        EventKind::WrongAnswers => t!("activity-failed-attempts", name = name),
        EventKind::FactorLocked => t!("activity-factor-locked", name = name),
        EventKind::AppPasswordCreated => t!("activity-app-password-created"),
        EventKind::AppPasswordRemoved => t!("activity-app-password-removed"),
        EventKind::AdminTokenCreated => t!("activity-admin-token-created"),
        EventKind::RoleChanged => t!("activity-role-changed"),
        EventKind::TokenAssigned => t!("activity-token-assigned"),
        EventKind::RadiusAccepted => t!("activity-radius-accepted", name = name),
        EventKind::RadiusRefused => t!("activity-radius-refused", name = name),
        EventKind::ApplicationLocked => t!("activity-application-locked", name = name),
        EventKind::ApplicationUnlocked => t!("activity-application-unlocked", name = name),
    }
}
