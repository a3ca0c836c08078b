//! Shows the secret of a pending enrolment as a QR code, as an `otpauth:` link and as text.

use postern_core::factor::hotp;
use postern_core::factor::otpauth::Provisioning;
use postern_web::ui::prelude::*;

/// Renders the `otpauth:` URI for an authenticator app to scan.
pub fn enrolment_qr_code(provisioning: &Provisioning) -> AnyView {
    let text = provisioning.uri.expose().clone();
    view! { <QrCode text label=t!("oath-qr") /> }.into_any()
}

/// Renders "open in app" and "copy" buttons, because a phone cannot scan a QR code on its own screen.
///
/// The copy button is for iOS, which opens `otpauth:` links in an app without HOTP support. The button copies the
/// secret from [`manual_entry`], so the page must render that too.
pub fn app_links(provisioning: &Provisioning, kind: &FactorKind) -> AnyView {
    let uri = provisioning.uri.expose().clone();
    let hint = if *kind == hotp::KIND { t!("oath-open-in-app", "hotp") } else { t!("oath-open-in-app", "totp") };
    view! {
        <div class="app-links">
            <ButtonLink label=t!("oath-open-in-app") href=uri kind=Kind::Outlined />
            <CopyButton of="key" copy=t!("oath-copy") copied=t!("oath-copied") not_copied=t!("oath-not-copied") />
            <p class="hint">{hint}</p>
        </div>
        <p class="hint app-names">{t!("oath-apps")}</p>
        <p class="hint qr-caption">{t!("oath-qr", "caption")}</p>
    }
    .into_any()
}

/// Renders the secret as a link and as text, for users who cannot scan. `setting` is a summary of the OTP parameters.
pub fn manual_entry(provisioning: &Provisioning, setting: Option<String>) -> AnyView {
    let uri = provisioning.uri.expose().clone();
    let key = provisioning.key.expose().clone();
    view! {
        <Disclosure summary=t!("add-factor-cannot-scan")>
            <ButtonLink label=t!("oath-open-in-app") href=uri kind=Kind::Outlined />
            <KeyBox
                key
                label=t!("add-factor-enter-key")
                copy=t!("oath-copy")
                copied=t!("oath-copied")
                not_copied=t!("oath-not-copied")
            />
            {setting.map(|setting| view! { <p class="quiet small">{setting}</p> })}
        </Disclosure>
    }
    .into_any()
}
