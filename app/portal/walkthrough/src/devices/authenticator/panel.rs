//! The panel that shows the simulated authenticator app's code beside a TOTP or HOTP form.

use std::sync::Arc;

use postern_web::ui::prelude::*;

use super::service::{DemoCode, MovingFactor};

/// How many future TOTP codes to embed in the page. At 30 seconds each, they cover the 10 minutes allowed for sign-in.
const UPCOMING_CODES: u64 = 20;

/// The simulated authenticator app's codes for the current user. Demo mode provides them as Leptos context.
#[derive(Clone)]
pub struct DemoCodes(pub Arc<[DemoCode]>);

/// Renders the simulated app's current code, with a button that submits it. The button is disabled once the code is
/// used. If there are several factors of this `kind`, prefers one that is still being enrolled.
pub fn panel(kind: &FactorKind) -> Option<AnyView> {
    let DemoCodes(codes) = use_context()?;
    let entry = codes.iter().filter(|code| code.kind() == *kind).max_by_key(|code| (code.is_pending, !code.is_used))?;
    let status = match entry.moving_factor {
        MovingFactor::Time { step, period, secs_left } => {
            let upcoming = (1..=UPCOMING_CODES).map(|ahead| entry.key.code(step + ahead).expose().clone());
            time_status(upcoming.collect::<Vec<_>>().join(" "), period, secs_left)
        }
        MovingFactor::Counter(counter) => {
            view! { <p class="quiet small">{t!("demo-authenticator-counter", counter = counter.to_string())}</p> }
                .into_any()
        }
    };

    let code = entry.code().expose().clone();
    let is_used = entry.is_used;
    let digits = view! { <DemoDigits code=code.clone() is_used /> };
    let panel = view! {
        <DemoPanel title=t!("demo-authenticator-title")>
            <p>{digits}</p>
            {status}
            <button type="submit" class=Kind::Outlined.class() name="answer" value=code disabled=is_used>
                {t!("demo-use-code")}
            </button>
        </DemoPanel>
    };
    Some(panel.into_any())
}

/// Displays a code from the simulated authenticator app. A used code is crossed out and labelled as used.
#[component]
pub fn DemoDigits(#[prop(into)] code: String, is_used: bool) -> impl IntoView {
    view! {
        <span class="demo-digits">
            <Digits code />
            {is_used.then(|| view! { <span class="pill">{t!("demo-authenticator-used")}</span> })}
        </span>
    }
}

/// Renders the countdown to the next TOTP code. `upcoming` lists future codes, so that `public/demo-code.js` can update
/// the displayed code. Users without JavaScript get a link that reloads the page.
#[expect(clippy::disallowed_methods, reason = "the script element is empty")]
fn time_status(upcoming: String, period: u64, secs_left: u64) -> AnyView {
    let script = use_context::<Site>().and_then(|site| Some(site.assets.script("demo-code.js")?.path.clone()));
    view! {
        <p class="quiet small" data-upcoming=upcoming>
            <Countdown text=countdown!("demo-authenticator-changes") secs=secs_left at_end=OnExpiry::Restart(period) />
            " "
            <a href="">{t!("demo-authenticator-current")}</a>
        </p>
        {script.map(|src| view! { <script type="module" src=src></script> })}
    }
    .into_any()
}
