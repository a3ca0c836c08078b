//! `/phone` (demo mode only): a simulated authenticator app.

use super::demo::{Demo, MovingFactor, PhoneCode};
use crate::ui::prelude::*;
use postern_core::factor::{hotp, totp};
use postern_core::model::{Refusal, Timestamp};

const PAGE: Page = Page::Phone;

pub fn routes() -> Routes {
    Routes::new().page(PAGE, load_page).form::<Scan>(PAGE, &[]).form::<Press>(PAGE, &[]).form::<Remove>(PAGE, &[])
}

async fn load_page() -> UiResult {
    let (context, demo) = context::<Demo>()?;
    let flash = context.flash(PAGE).await?.unwrap_or_default();
    let state = context.state().await?;
    let codes = demo.phone_codes(&context.visit).await?;
    let unscanned = [totp::KIND, hotp::KIND].map(|kind| {
        let mut pending = state.factors().filter(|factor| factor.kind == kind && factor.confirmed_at.is_none());
        pending.any(|factor| codes.iter().all(|code| code.factor != factor.id))
    });
    let page = view! { <AuthenticatorPage issuer=context.app.name() codes unscanned flash now=state.now /> };
    Ok(Reply::page(t!("demo-authenticator-title"), &["countdown.js"], page))
}

#[server(prefix = "/forms", endpoint = "phone/scan")]
async fn scan() -> UiResult {
    let (context, demo) = context::<Demo>()?;
    demo.phone_scan(&context.visit).await?;
    Ok(Reply::done(Outcome::Scanned, PAGE))
}

#[server(prefix = "/forms", endpoint = "phone/press")]
async fn press(entry: Input) -> UiResult {
    let (context, demo) = context::<Demo>()?;
    demo.phone_press(&context.visit, entry.text().parse().map_err(|_| Refusal::NotEnrolled)?).await?;
    Ok(Reply::redirect(PAGE))
}

#[server(prefix = "/forms", endpoint = "phone/forget")]
async fn remove(entry: Input) -> UiResult {
    let (context, demo) = context::<Demo>()?;
    demo.phone_remove(&context.visit, entry.text().parse().map_err(|_| Refusal::NotEnrolled)?).await?;
    Ok(Reply::redirect(PAGE))
}

#[component]
fn AuthenticatorPage(
    #[prop(into)] issuer: String,
    codes: Vec<PhoneCode>,
    /// Whether a QR code is waiting to be scanned, as `[TOTP, HOTP]`.
    unscanned: [bool; 2],
    flash: FlashMessage,
    now: Timestamp,
) -> impl IntoView {
    let note = match (flash.outcome(), flash.refusal()) {
        (Some(Outcome::Scanned), _) => Some(NoteView::done(message!("demo-authenticator-scanned"))),
        (_, Some(Refusal::NotEnrolled)) => Some(NoteView::refused(message!("demo-authenticator-nothing-to-scan"))),
        _ => None,
    };
    let expiry = |code: &PhoneCode| match code.moving_factor {
        MovingFactor::Time { expires_at, .. } => Some(expires_at),
        MovingFactor::Counter { .. } => None,
    };
    // Reload the page when the earliest TOTP code expires.
    let reload_at = codes.iter().filter_map(expiry).min();
    let has_totp = unscanned[0] || reload_at.is_some();
    let has_hotp = unscanned[1] || codes.iter().any(|code| expiry(code).is_none());
    let is_empty = !has_totp && !has_hotp;
    let links = [
        (has_totp, t!("demo-authenticator-back-totp"), Page::Totp, Kind::Outlined),
        (has_hotp, t!("demo-authenticator-back-hotp"), Page::Hotp, Kind::Outlined),
        (is_empty, t!("demo-authenticator-to-totp"), Page::Totp, Kind::Filled),
        (is_empty, t!("demo-authenticator-to-hotp"), Page::Hotp, Kind::Outlined),
        (reload_at.is_some(), t!("demo-authenticator-refresh"), PAGE, Kind::Quiet),
    ]
    .map(|(is_shown, label, page, kind)| is_shown.then(|| view! { <ButtonLink label href=page.path() kind /> }));
    let entries = (!codes.is_empty()).then(|| {
        let entries = codes.iter().map(|code| entry(code, &issuer, reload_at, now)).collect_view();
        view! { <ul class="entries" aria-label=t!("demo-authenticator-entries")>{entries}</ul> }
    });
    let empty = is_empty.then(|| {
        view! {
            <div class="empty">
                <h2>{t!("demo-authenticator-empty-heading")}</h2>
                <p class="quiet">{t!("demo-authenticator-empty")}</p>
            </div>
        }
    });
    view! {
        <SingleColumn class="phone">
            <Heading title=t!("demo-authenticator-title") lede=t!("demo-authenticator-intro") />
            {note.map(|note| view! { <Note note /> })}
            <div class="handset">{entries} {empty} {scan_form(unscanned)}</div>
            <div class="actions">{links}</div>
        </SingleColumn>
    }
}

fn scan_form(unscanned: [bool; 2]) -> Option<impl IntoView> {
    let (text, label) = match unscanned {
        [false, false] => return None,
        [true, false] => (t!("demo-authenticator-waiting"), t!("demo-authenticator-scan")),
        [false, true] => (t!("demo-authenticator-waiting-hotp"), t!("demo-authenticator-scan-hotp")),
        [true, true] => (t!("demo-authenticator-waiting-both"), t!("demo-authenticator-scan-both")),
    };
    Some(view! { <div class="scan"><p>{text}</p><ButtonForm action=Scan::PATH label /></div> })
}

fn entry(code: &PhoneCode, issuer: &str, reload_at: Option<Timestamp>, now: Timestamp) -> AnyView {
    let (algorithm, ring, status) = match code.moving_factor {
        MovingFactor::Time { period, expires_at } => {
            let secs = now.secs_until(expires_at);
            let at_end = if reload_at == Some(expires_at) { OnExpiry::Reload } else { OnExpiry::ShowText };
            let countdown = view! { <Countdown text=countdown!("demo-authenticator-changes") secs at_end /> };
            ("TOTP", Some(view! { <TimeRing left=secs period /> }), countdown.into_any())
        }
        MovingFactor::Counter { counter } => {
            ("HOTP", None, t!("demo-authenticator-created-from", counter = counter.to_string()).into_any())
        }
    };
    let account = format!("{} \u{b7} {algorithm}", code.account);
    let button = |action: &'static str, field, kind, label: String, described: String| {
        view! { <ButtonForm action label described kind hidden=vec![(field, code.factor.to_string())] /> }
    };
    let press = ring.is_none().then(|| {
        let described = t!("demo-authenticator-press-label", issuer = issuer, account = &account);
        button(Press::PATH, field!(Press.entry), Kind::Outlined, t!("demo-authenticator-press"), described)
    });
    let described = t!("demo-authenticator-remove-label", issuer = issuer, account = &account);
    let remove = button(Remove::PATH, field!(Remove.entry), Kind::Quiet, t!("demo-authenticator-remove"), described);
    view! {
        <li class="entry">
            <h2>{issuer.to_owned()}</h2>
            <p class="account">{account}</p>
            <p class="entry-code"><Digits code=code.code.expose() />{ring}</p>
            <p class="quiet">{status}</p>
            <div class="actions">{press} {remove}</div>
        </li>
    }
    .into_any()
}

#[cfg(test)]
pub fn samples(samples: &mut crate::ui::samples::Samples) {
    let now = crate::ui::samples::at();
    let timed = |secs| MovingFactor::Time { period: 30, expires_at: now + std::time::Duration::from_secs(secs) };
    let all = [("073512", timed(17)), ("94287082", timed(9)), ("003784", MovingFactor::Counter { counter: 36 })];
    let code = |id: u8| {
        let (code, moving_factor) = all[usize::from(id)];
        let account = "ada@example.org".to_owned();
        PhoneCode { factor: [id; 16].into(), account, code: code.to_owned().into(), moving_factor }
    };
    for (name, unscanned, ids, flash) in [
        ("phone-empty", [false, false], 0..0, FlashMessage::default()),
        ("phone-waiting", [true, false], 0..0, FlashMessage::default()),
        ("phone-waiting-token", [false, true], 0..2, FlashMessage::default()),
        ("phone-waiting-both", [true, true], 0..0, FlashMessage::default()),
        ("phone", [false, false], 0..2, Outcome::Scanned.into()),
        ("phone-token", [false, false], 2..3, Outcome::Scanned.into()),
        ("phone-both", [true, false], 0..3, Refusal::NotEnrolled.into()),
    ] {
        let codes = ids.map(code).collect();
        samples.add(name, PAGE, || view! { <AuthenticatorPage issuer="Postern" codes unscanned flash now /> });
    }
}
