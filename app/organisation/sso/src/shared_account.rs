//! `/account/code`: shows the current code of a shared account to the people whom it admits.

use std::time::Duration;

use postern_applications::{Application, Catalog, Monitor, Registry, SharedCode};
use postern_core::model::{Network, User};
use postern_identity::audit::{Action, Actor, ActorKind, AuditEvent};
use postern_identity::sessions::ApplicationUse;
use postern_web::ui::path::id_query;
use postern_web::ui::prelude::*;
use postern_web::ui::{Destination, ReturnAddress};

use crate::forward_auth::{self, RefusalPage, RefusedUser, UseCaseError, check_session, principal_of};

const PAGE: Page = Page::SHARED_ACCOUNT;

/// For how long an open tab fetches new codes. A tab that went on would keep its session alive, and fill the audit log.
const WATCH_TIME: Duration = Duration::from_mins(2);

#[derive(Clone)]
struct SharedAccounts {
    identity: IdentityServices,
    registry: Registry,
    monitor: Monitor,
}

/// Returns the page.
pub fn pages(identity: IdentityServices, registry: Registry, monitor: Monitor) -> Router {
    PAGE.router(load_page).with_state(SharedAccounts { identity, registry, monitor })
}

async fn load_page(visitor: Visitor, State(accounts): State<SharedAccounts>) -> UiResult {
    let id = query("id").unwrap_or_default();
    let address = ReturnAddress::new(&visitor.site, Destination::PageWithQuery(PAGE, id_query(&id)))?;
    address.clone().set_current();
    if !visitor.context.is_signed_in() {
        return Ok(Reply::redirect(Page::SIGN_IN));
    }

    let mut state = accounts.identity.sessions.load_state(&visitor.context).await?;
    let catalog = accounts.registry.refresh().await?;
    let Some((application, secret)) = catalog.find(&id).and_then(|it| Some((it, it.shared_account()?))) else {
        return Ok(Reply::redirect_to(Page::ACCOUNT.path()));
    };
    let network = visitor.context.network;
    match accounts.admit(&catalog, application, &state, network).await {
        Ok(()) => {}
        Err(UseCaseError::InternalError(error)) => return Err(error.into()),
        Err(UseCaseError::Refused(refusal)) => {
            let user = RefusedUser::new(&state, Some(&application.requirement));
            let page =
                RefusalPage { site: &visitor.site, host: &application.name, user: user.as_ref(), address: &address };
            return page.resolve(&visitor, &state, refusal).await;
        }
    }

    // The page reloads itself for each code, so its URL has to say when the person opened it.
    let url = PAGE.with_query(&id_query(&application.id));
    let Some(since) = query("since").and_then(|secs| secs.parse::<u32>().ok()) else {
        return Ok(Reply::redirect_to(&format!("{url}&since={}", state.now.unix_secs())));
    };
    let code = if state.now.is_within(Timestamp::from_secs(since.into()), WATCH_TIME) {
        accounts.note_use(application, &mut state, network).await?;
        Some(accounts.registry.show_code(application, secret, accounts.event(&state, network)).await?)
    } else {
        None
    };
    Ok(Reply::page(&application.name, &["countdown.js", "copy.js"], view(application, code, url)))
}

impl SharedAccounts {
    /// Checks the session against the rule of a shared account, and lists a lasting refusal in the console.
    async fn admit(
        &self,
        catalog: &Catalog,
        application: &Application,
        state: &SessionState,
        network: Network,
    ) -> forward_auth::Result<()> {
        let principal = principal_of(state, catalog, &self.identity.backend.settings)?;
        let checked = check_session(&application.requirement, &principal, state, state.level, state.now);
        if let Err(UseCaseError::Refused(refusal)) = checked
            && refusal.is_final_for(&principal)
        {
            let record = refusal.to_record(Some(state), None, state.now);
            Box::pin(self.monitor.record_refusal(&application.id, record, network)).await;
        }
        checked
    }

    /// Updates the times of last use that the console and the access review show.
    async fn note_use(&self, application: &Application, state: &mut SessionState, network: Network) -> UiResult<()> {
        self.monitor.note_request(&application.id);
        let application = &application.audited();
        let access = ApplicationUse { application, by: ActorKind::Session, level: state.level, network };
        Ok(self.identity.sessions.record_access(state, access, |_: &mut User| false).await?)
    }

    fn event(&self, state: &SessionState, network: Network) -> AuditEvent {
        let (id, user) = (state.session.user, state.user());
        let actor = Actor::account(ActorKind::Session, id, user);
        let event = self.identity.audit.event(Action::ApplicationCodeShown, actor, Some(network));
        AuditEvent { level: Some(state.level.number()), ..event.about(id, user) }
    }
}

/// Renders the page. `url` fetches a new code, and starts the time for which the page does so by itself.
fn view(application: &Application, code: Option<SharedCode>, url: String) -> AnyView {
    let content = match code {
        Some(code) => current_code(code, url),
        None => view! {
            <p>{t!("shared-account-paused")}</p>
            <ButtonLink label=t!("shared-account-show") href=url />
        }
        .into_any(),
    };
    let site = application.url.clone().map(|href| {
        view! { <a class=Kind::Outlined.class() href=href target="_blank" rel="noopener">{t!("shared-account-site")}<Icon name=IconName::ArrowUpRight /></a> }
    });
    let name = application.name.clone();
    let lede = application.description.clone().unwrap_or_else(|| t!("shared-account-intro"));

    view! {
        <CardPage>
            <Emblem icon=IconName::Users />
            <Heading title=name lede />
            <Card><div class="shared-code">{content}{site}</div></Card>
            <p class="footnote">{t!("shared-account-audited")}</p>
            <div class="links"><a class=Kind::Quiet.class() href=Page::ACCOUNT.path()>{t!("applications-heading")}</a></div>
        </CardPage>
    }
    .into_any()
}

fn current_code(SharedCode { digits, left, period, next }: SharedCode, url: String) -> AnyView {
    let next = next.map(|next| {
        let digits = view! { <Digits code=next.expose().clone() /> };
        view! { <p class="footnote">{embed(&t!("shared-account-next", code = SLOT), digits)}</p> }
    });
    view! {
        <CodePanel code=digits.expose().clone() left period />
        {next}
        <CopyButton
            of="code"
            copy=t!("shared-account-copy")
            copied=t!("shared-account-copy", "done")
            not_copied=t!("shared-account-copy", "failed")
            class=Kind::Filled.class()
            icon=IconName::Copy
        />
        <NoScript><ButtonLink label=t!("shared-account-show") href=url kind=Kind::Outlined /></NoScript>
    }
    .into_any()
}
