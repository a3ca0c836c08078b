//! `/account/activity`: the recent events of an account.

use postern_core::model::{Event, EventKind, summarize};
use postern_identity::i18n::event_source;
use postern_web::ui::activity::{describe_activity, is_suspicious};
use postern_web::ui::factor::FactorCatalog;
use postern_web::ui::prelude::*;

use crate::AccountPages;
use crate::service::Accounts;

/// The most events that the page lists, in total and of one kind. The data export contains all events.
const MAX_EVENTS: usize = 20;
const MAX_EVENTS_PER_KIND: usize = 5;

pub fn routes() -> Router<AccountPages> {
    Page::ACTIVITY.router(load_page)
}

async fn load_page(Enrolled(me): Enrolled, State(accounts): State<Accounts>) -> UiResult {
    let state = &me.state;
    let events = accounts.identity.activity.list(state.session.user, state.now).await?;
    let events = summarize(&events, MAX_EVENTS, MAX_EVENTS_PER_KIND);
    let catalog = catalog();
    let rows: Vec<_> = events.iter().map(|event| event_row(event, &catalog, state.now)).collect();
    let page = view! {
        <SingleColumn class="wide topics">
            <Heading title=t!("account-activity") />
            <Topic id="activity" title=t!("account-activity", "recent") text=t!("account-activity-text")>
                <ol class="items">{rows}</ol>
                <div class="topic-actions">
                    <ButtonLink label=t!("account-activity", "review") href=Page::SECURITY.path() kind=Kind::Outlined />
                </div>
            </Topic>
        </SingleColumn>
    };
    Ok(Reply::page(t!("account-activity"), &[], page))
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
