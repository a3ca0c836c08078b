//! `/admin/applications/check`: shows whether a person can open an application, and what the application would learn
//! about them.

use postern_admin::AccountPage;
use postern_applications::AccessVerdict;
use postern_identity::people::LifecycleState;
use postern_management::{ApplicationView, ConnectionKind};
use postern_sso::oidc::Claims;

use super::page::{address, parents};
use crate::prelude::*;

const PAGE: Page = paths::CHECK_ACCESS;

pub fn routes() -> Router<Console> {
    PAGE.router(load_page)
}

pub struct Check {
    pub application: ApplicationView,
    pub search: String,
    pub people: AccountPage,
    /// The URL that is checked. `None` unless the application is behind a proxy.
    pub url: Option<String>,
    pub answer: Option<Answer>,
}

pub struct Answer {
    pub id: String,
    pub name: String,
    pub is_invited: bool,
    pub has_waiting_passkey: bool,
    pub verdict: AccessVerdict,
    /// The claims about this person that the application would receive. Empty unless the application uses OpenID
    /// Connect.
    pub claims: Claims,
}

async fn load_page(admin: Management, mut frame: Frame) -> UiResult {
    let application = admin.applications().get(&requested_id()).await?.application;
    let url = (application.connection == ConnectionKind::ReverseProxy)
        .then(|| query("url").unwrap_or_else(|| format!("https://{}/", address(&application).replace('*', "www"))));
    let person = query("person");
    let answer = match &person {
        Some(person) => frame.or_show(answer(&admin, &application, person, url.as_deref()).await)?,
        None => None,
    };
    let search = query("search").filter(|search| !search.trim().is_empty());
    // Without a search, list only the chosen person. The first page of all people might not include them.
    let people = find_people(&admin, search.as_deref().or(person.as_deref()).unwrap_or_default()).await?;
    let check = Check { application, search: search.unwrap_or_default(), people, url, answer };
    Ok(page_reply(t!("console-app-check"), view(frame, check)))
}

async fn answer(admin: &Management, application: &ApplicationView, person: &str, url: Option<&str>) -> Result<Answer> {
    let account = admin.inspection().account(&person).await?;
    let (verdict, claims) = match url {
        Some(url) => (admin.diagnosis().check_access(&account.id, url).await?, Claims::default()),
        None => admin.applications().preview_claims(&application.id, &account.id).await?,
    };
    let name = account.name().to_owned();
    let is_invited = account.state == LifecycleState::Invited;
    let has_waiting_passkey = account.has_waiting_passkey();
    Ok(Answer { id: account.id, name, is_invited, has_waiting_passkey, verdict, claims })
}

pub fn view(frame: Frame, Check { application, search, people, url, answer }: Check) -> AnyView {
    let parents = parents(&application);
    let lede = t!("console-app-check", "lede").into_any();
    let banner = answer.as_ref().map(banner);
    let chosen: Vec<_> = answer.iter().map(|answer| answer.id.clone()).collect();
    let side = answer.filter(|answer| !answer.claims.is_empty()).map(|answer| claims_panel(answer.claims)).into_any();
    let form = check_form(application.id, search, people, chosen, url);
    view! {
        <ConsolePage frame title=t!("console-app-check") parents lede>
            {banner}
            <Columns side><Panel is_padded=true>{form}</Panel></Columns>
        </ConsolePage>
    }
    .into_any()
}

fn check_form(id: String, search: String, people: AccountPage, chosen: Vec<String>, url: Option<String>) -> AnyView {
    let fields = vec![("id", id)];
    let url = url.map(|value| {
        let label = t!("console-app-check", "url");
        view! { <TextField field="url" label value mono=true maxlength=2048 autocomplete="off" /> }
    });

    view! {
        <form method="get" action=PAGE.path() class="form" novalidate=true>
            <Hidden fields />
            <PeopleSearch value=search />
            <PersonPicker field="person" legend=t!("console-person") people chosen />
            {url}
            <div class="actions"><Submit label=t!("console-check") /></div>
        </form>
    }
    .into_any()
}

fn banner(answer: &Answer) -> AnyView {
    let name = answer.name.as_str();
    let (tone, title) = match (answer.verdict.is_allowed(), answer.verdict.is_entitled()) {
        (true, _) => (Tone::Positive, t!("console-app-can-open", name = name)),
        (false, true) => (Tone::Warning, t!("console-app-cannot-open-yet", name = name)),
        (false, false) => (Tone::Negative, t!("console-app-cannot-open", name = name)),
    };

    let reason = match &answer.verdict {
        AccessVerdict::Allowed { .. } => None,
        AccessVerdict::MailboxNotVerified | AccessVerdict::LevelTooLow { .. } | AccessVerdict::NoAuthenticator
            if answer.is_invited =>
        {
            Some(t!("console-app-check", "invited"))
        }
        verdict => Some(describe_verdict(verdict, None, answer.has_waiting_passkey).text),
    };

    let action = quiet_link(t!("console-app-check", "profile"), person_url(&answer.id));
    view! { <Banner tone action><strong>{title}</strong>" "{reason}</Banner> }.into_any()
}

/// Lists the claims that the application would receive, with their untranslated names and their values as JSON.
fn claims_panel(claims: Claims) -> AnyView {
    let fact = |(name, value): (String, serde_json::Value)| {
        let value = value.to_string();
        view! { <Fact name><code dir="ltr">{value}</code></Fact> }
    };
    let facts: Vec<_> = claims.into_iter().map(fact).collect();
    view! {
        <Panel title=t!("console-app-claims") is_padded=true>
            <Facts>{facts}</Facts>
        </Panel>
    }
    .into_any()
}
