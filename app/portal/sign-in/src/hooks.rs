//! Hooks through which `postern-walkthrough` extends the sign-in pages. Calling that crate directly would create a
//! dependency cycle.

use async_trait::async_trait;
use postern_core::model::SessionContext;
use postern_identity::hardware_tokens::TokenState;
use postern_web::ui::prelude::*;

/// Callbacks through which the demo shows its simulated devices beside a form, and learns which codes were accepted.
///
/// The callbacks cannot affect verification. Outside a demo, the `*_panel` methods return `None`.
#[async_trait]
pub trait WalkthroughHooks: Sync {
    /// Renders the demo's simulated inbox, showing the email whose code expires at `expires_at`. A button submits that
    /// code to the URL `action`.
    fn inbox_panel(&self, expires_at: Timestamp, action: &str) -> Option<AnyView>;

    /// Renders the demo's simulated authenticator, with its current TOTP or HOTP code and a button that submits the
    /// code. Must be placed inside the `<form>` that asks for the code.
    fn authenticator_panel(&self, kind: &FactorKind) -> Option<AnyView>;

    /// Renders a button that completes a sign-in or step-up with the demo's simulated passkey, if the account has one.
    fn demo_key_panel(&self, is_sign_in: bool) -> Option<DemoKeyPanel>;

    /// Returns the next two codes of a simulated hardware token, or `None` for a real token.
    fn token_codes(&self, token: &TokenState) -> Option<[String; 2]>;

    /// Called after a TOTP or HOTP factor is enrolled. The demo can add a cookie to `reply`, so that its simulated
    /// authenticator shows the new factor's codes.
    async fn after_enrolment(&self, reply: Reply, context: &SessionContext, factor: FactorId) -> Reply;

    /// Called after an enrolment or verification form has accepted and consumed `code`, which can also be a passkey's
    /// assertion. Not called during sign-in.
    async fn after_code(&self, visitor: &Visitor, kind: &FactorKind, code: &str);
}

/// The panel that offers the demo's simulated passkey during sign-in or step-up.
pub struct DemoKeyPanel {
    /// The rendered panel, including its form.
    pub view: AnyView,
    /// Whether the simulated passkey is the account's only passkey. The normal WebAuthn form is then hidden.
    pub is_only_key: bool,
}

/// Returns the hooks from the Leptos context, or `None` if the router has not provided any.
pub fn hooks() -> Option<&'static dyn WalkthroughHooks> {
    use_context()
}
