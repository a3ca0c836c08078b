//! What `public/passkeys.js` tells the browser's password managers about the passkeys of an account.

use leptos::prelude::*;

use crate::factors::webauthn::PasskeyDetails;

/// The script that reads it.
pub const PASSKEYS_SCRIPT: &str = "passkeys.js";

#[component]
pub fn Passkeys(details: Option<PasskeyDetails>) -> impl IntoView {
    details.map(|PasskeyDetails { user, name, credentials }| {
        view! {
            <template data-passkeys=credentials.join(" ") data-user=user data-name=name></template>
        }
    })
}
