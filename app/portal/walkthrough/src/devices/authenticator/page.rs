//! `/phone` (demo mode only): a simulated authenticator app.

use postern_core::factor::{hotp, totp};
use postern_sign_in::factors::passkey::parse_id;
use postern_web::ui::prelude::*;

use super::cookie::{browser_id, with_browser_id};
use super::panel::DemoDigits;
use super::service::{DemoAuthenticator, DemoCode, MovingFactor};

const PAGE: Page = Page::PHONE;

pub fn routes() -> Router<DemoAuthenticator> {
    PAGE.router(load_page).merge(form::<Press>(PAGE).allow_remembered()).merge(form::<Remove>(PAGE))
}

async fn load_page(visitor: Visitor, State(authenticator): State<DemoAuthenticator>) -> UiResult {
    let codes = authenticator.codes(&visitor.context, browser_id()).await?;
    let page = view! { <AuthenticatorPage issuer=visitor.site.name() codes /> };
    Ok(Reply::page(t!("demo-authenticator-title"), &["countdown.js"], page))
}

#[server(prefix = "/forms", endpoint = "phone/press", protocol = HtmlForm<DemoAuthenticator>)]
async fn press(entry: Text) -> UiResult {
    let visitor: Visitor = extract().await?;
    let authenticator = Press::state();
    let browser = authenticator.press(&visitor.context, browser_id(), parse_id(entry.text())?).await?;
    Ok(with_browser_id(Reply::redirect(PAGE), browser))
}

#[server(prefix = "/forms", endpoint = "phone/forget", protocol = HtmlForm<DemoAuthenticator>)]
async fn remove(entry: Text) -> UiResult {
    let _: Visitor = extract().await?;
    let authenticator = Remove::state();
    let browser = browser_id().ok_or(Refusal::NotEnrolled)?;
    authenticator.remove(browser, parse_id(entry.text())?).await?;
    Ok(Reply::redirect(PAGE))
}

#[component]
fn AuthenticatorPage(#[prop(into)] issuer: String, codes: Vec<DemoCode>) -> impl IntoView {
    let secs_left = |code: &DemoCode| match code.moving_factor {
        MovingFactor::Time { secs_left, .. } => Some(secs_left),
        MovingFactor::Counter(_) => None,
    };
    // Reload the page when the earliest TOTP code expires.
    let reload_in = codes.iter().filter_map(secs_left).min();

    let has = |kind| codes.iter().any(|code| code.kind() == kind);
    let links = [
        (has(totp::KIND) || codes.is_empty(), t!("demo-authenticator-to-totp"), Page::TOTP, Kind::Outlined),
        (has(hotp::KIND) || codes.is_empty(), t!("demo-authenticator-to-hotp"), Page::HOTP, Kind::Outlined),
        (has(totp::KIND), t!("demo-authenticator-refresh"), PAGE, Kind::Quiet),
    ]
    .map(|(is_shown, label, page, kind)| is_shown.then(|| view! { <ButtonLink label href=page.path() kind /> }));

    let content = if codes.is_empty() {
        view! {
            <div class="empty">
                <h2>{t!("demo-authenticator-empty-heading")}</h2>
                <p class="quiet">{t!("demo-authenticator-empty")}</p>
            </div>
        }
        .into_any()
    } else {
        let entries = codes.iter().map(|code| entry(code, &issuer, reload_in)).collect_view();
        view! { <ul class="entries" aria-label=t!("demo-authenticator-entries")>{entries}</ul> }.into_any()
    };

    view! {
        <SingleColumn class="phone">
            <Heading title=t!("demo-authenticator-title") lede=t!("demo-authenticator-intro") />
            <div class="handset">{content}</div>
            <div class="actions">{links}</div>
        </SingleColumn>
    }
}

fn entry(code: &DemoCode, issuer: &str, reload_in: Option<u64>) -> AnyView {
    let (algorithm, ring, status) = match code.moving_factor {
        MovingFactor::Time { period, secs_left: secs, .. } => {
            let at_end = if reload_in == Some(secs) { OnExpiry::Reload } else { OnExpiry::ShowText };
            let countdown = view! { <Countdown text=countdown!("demo-authenticator-changes") secs at_end /> };
            ("TOTP", Some(view! { <TimeRing left=secs period /> }), countdown.into_any())
        }
        MovingFactor::Counter(counter) => {
            ("HOTP", None, t!("demo-authenticator-counter", counter = counter.to_string()).into_any())
        }
    };
    let account = format!("{} \u{b7} {algorithm}", code.account.expose());

    let button = |action: &'static str, field, kind, label: String, described: String| {
        view! { <ButtonForm repeatable=true action label described kind hidden=vec![(field, code.factor.to_string())] /> }
    };
    let press = ring.is_none().then(|| {
        let described = t!("demo-authenticator-press-label", issuer = issuer, account = &account);
        button(Press::PATH, field!(Press.entry), Kind::Outlined, t!("demo-authenticator-press"), described)
    });
    let remove = (!code.is_pending).then(|| {
        let described = t!("demo-authenticator-remove-label", issuer = issuer, account = &account);
        button(Remove::PATH, field!(Remove.entry), Kind::Quiet, t!("demo-authenticator-remove"), described)
    });

    view! {
        <li class="entry">
            <h2>{issuer.to_owned()}</h2>
            <p class="account">{account}</p>
            <p class="entry-code"><DemoDigits code=code.code().expose() is_used=code.is_used />{ring}</p>
            <p class="quiet">{status}</p>
            <div class="actions">{press} {remove}</div>
        </li>
    }
    .into_any()
}
