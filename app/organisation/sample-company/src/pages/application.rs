//! `/sample-application`: the sample applications. They send the browser through the real endpoints of OpenID Connect.

use postern_core::engine::none_if_refused;
use postern_core::model::UserId;
use postern_core::rules::level;
use postern_sso::oidc::{Claims, acr, with_query};
use postern_web::ui::prelude::*;
use serde_json::Value;

use super::CompanyPages;
use super::company::PAGE as COMPANY_PAGE;
use super::entry::OpenConsole;
use crate::CompanyRefusal;
use crate::client::{Client, SIGN_IN, claims_of, page_path, start_path};
use crate::company::{BANKING, MONITORING, NAME, PAYROLL, WIKI};
use crate::paths;

const SHOWN_CLAIMS: [&str; 8] = ["acr", "amr", "auth_time", "sub", "preferred_username", "name", "email", "groups"];

/// What the page of an application shows.
pub struct ApplicationView {
    pub slug: String,
    pub name: String,
    pub authorization_url: String,
    pub session: Option<SignedInView>,
}

/// Somebody who is signed in to an application.
pub struct SignedInView {
    pub claims: Claims,
    pub logout_url: String,
}

pub fn routes() -> Router<CompanyPages> {
    paths::SAMPLE_APPLICATION.router(load_page)
}

async fn load_page(visitor: Visitor, State(CompanyPages { company, provider, .. }): State<CompanyPages>) -> UiResult {
    let context = &visitor.context;

    let slug = query("id").unwrap_or_default();
    if slug == MONITORING.slug {
        return Ok(Reply::flash(CompanyRefusal::NoProxy, COMPANY_PAGE));
    }
    let Some(id) = company.load().await?.and_then(|mut company| company.applications.remove(&slug)) else {
        return Ok(Reply::redirect(COMPANY_PAGE));
    };
    let Some(application) = company.registry.find_client(&id).await? else {
        return Ok(Reply::flash(CompanyRefusal::NoApplication, COMPANY_PAGE));
    };

    // A real application would keep a random PKCE verifier and the ID token in a session of its own. This sample has
    // only the portal's session, which ends when the visitor selects "Use a different account". It therefore uses a
    // fixed verifier, and checks that the ID token belongs to the account that is signed in.
    let verifier = company.backend.lookup.name("sample verifier", &id);
    let note = format!("{}/{id}", paths::SAMPLE_APPLICATION);
    let client = Client::new(provider.issuer(), &slug, &id, verifier);

    if query(SIGN_IN).is_some() {
        return Ok(Reply::redirect_to(&client.authorization_url()));
    }
    if let Some(code) = query("code") {
        if let Some(id_token) = none_if_refused(client.redeem(&provider, &code, context.network).await)?
            && is_issued_to(&id_token, context.session.user)
        {
            visitor.site.notes.put(context, &note, &id_token).await?;
        }
        return Ok(Reply::redirect_to(&page_path(&slug)));
    }

    let session = visitor.site.notes.get::<String>(context, &note).await?.and_then(|id_token| {
        Some(SignedInView { claims: claims_of(&id_token)?, logout_url: client.logout_url(&id_token) })
    });
    let name = application.name.clone();
    let page = ApplicationView { slug, name, authorization_url: client.authorization_url(), session };
    Ok(Reply::page(&application.name, &[], view(page)))
}

fn is_issued_to(id_token: &str, account: UserId) -> bool {
    claims_of(id_token).is_some_and(|claims| claims.get("sub") == Some(&Value::from(account.to_string())))
}

pub fn view(ApplicationView { slug, name, authorization_url, session }: ApplicationView) -> AnyView {
    let content = match session {
        Some(session) => signed_in_view(&slug, &authorization_url, session),
        None => view! {
            <Heading title=t!("sample-application-signed-out") lede=t!("sample-application-signed-out", "text") />
            <p><ButtonLink label=t!("sample-application-sign-in") href=authorization_url /></p>
        }
        .into_any(),
    };
    let icon = view! { <ApplicationIcon name=name.clone() /> };
    view! {
        <BarePage class="sample-application">
            <div class="application-bar">
                {icon}
                <p><strong>{name}</strong>" "<span>{NAME}</span></p>
                <a href=Page::ACCOUNT.path()>{t!("console-your-applications")}</a>
            </div>
            <div class="application-body">{content}</div>
        </BarePage>
    }
    .into_any()
}

fn signed_in_view(slug: &str, authorization_url: &str, session: SignedInView) -> AnyView {
    let text = |name| session.claims.get(name).and_then(Value::as_str);
    let name = text("name").unwrap_or_default();
    let level =
        (level::EMAIL_CODE..=level::PASSKEY).find(|level| text("acr") == Some(&acr(*level))).unwrap_or_default();

    let title = t!("sample-application-hello", name = name);
    let lede = t!("sample-application-level", level = level, name = level_name(level));

    let (content, explanation) = match slug {
        WIKI => (Some(wiki()), wiki_explanation()),
        PAYROLL => (Some(payroll()), payroll_explanation()),
        BANKING => (None, view! { <p>{t!("sample-banking-explanation")}</p> }.into_any()),
        _ => (None, view! { <p>{t!("sample-application-empty")}</p> }.into_any()),
    };
    let details = details(authorization_url, session);

    view! {
        <Heading title lede />
        <div class="with-demo">
            {content}
            <DemoPanel title=t!("sample-application-happened")>{explanation}</DemoPanel>
        </div>
        {details}
    }
    .into_any()
}

fn wiki() -> AnyView {
    let articles = [message!("sample-wiki-first-week"), message!("sample-wiki-travel"), message!("sample-wiki-remote")];
    let article = |Message { title, text }| view! { <li><h2>{title}</h2><p class="quiet">{text}</p></li> };
    view! { <ul class="articles">{articles.into_iter().map(article).collect_view()}</ul> }.into_any()
}

fn wiki_explanation() -> AnyView {
    view! {
        <p>{t!("sample-wiki-explanation")}</p>
        <ButtonLink label=t!("sample-wiki-explanation", "button") href=start_path(PAYROLL) />
    }
    .into_any()
}

fn payroll() -> AnyView {
    let amounts = [
        (t!("sample-payroll", "gross"), 187_400_u32),
        (t!("sample-payroll", "deductions"), 66_350),
        (t!("sample-payroll", "net"), 121_050),
    ];
    let fact = |(name, euros): (String, u32)| {
        view! { <Fact name>{t!("sample-payroll", "amount", amount = i18n::number(euros))}</Fact> }
    };
    let facts = amounts.into_iter().map(fact).collect_view();
    view! { <section class="pay-run"><h2>{t!("sample-payroll")}</h2><Facts>{facts}</Facts></section> }.into_any()
}

fn payroll_explanation() -> AnyView {
    view! {
        <p>{t!("sample-payroll-explanation")}</p>
        <ButtonForm action=OpenConsole::PATH label=t!("sample-company-console") />
    }
    .into_any()
}

/// Renders the claims of the ID token, and the other requests that an application can make.
fn details(authorization_url: &str, SignedInView { claims, logout_url }: SignedInView) -> AnyView {
    let facts = SHOWN_CLAIMS.into_iter().filter_map(|name| {
        let value = claims.get(name)?.to_string();
        Some(view! { <Fact name><code>{value}</code></Fact> })
    });
    let facts = facts.collect_view();

    let request = |label: String, parameter: (&str, &str)| {
        let href = with_query(authorization_url, [parameter]);
        view! { <ButtonLink label href kind=Kind::Outlined /> }.into_any()
    };
    let ask_for = |level: u8| request(t!("sample-application-ask", level = level), ("acr_values", &acr(level)));
    let requests = vec![
        ask_for(level::SECOND_FACTOR),
        ask_for(level::PASSKEY),
        request(t!("sample-application-again"), ("prompt", "login")),
    ];

    view! {
        <Disclosure summary=t!("sample-application-claims")>
            <div class="claims"><Facts>{facts}</Facts></div>
            <p>{t!("sample-application-step-up")}</p>
            <div class="actions">
                {requests}
                <ButtonLink label=t!("layout-sign-out") href=logout_url kind=Kind::Quiet />
            </div>
        </Disclosure>
    }
    .into_any()
}
