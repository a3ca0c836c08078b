//! The paths that several crates refer to. Each feature declares its other paths in its own `paths.rs`.

use http::Uri;
use http::uri::PathAndQuery;
use postern_core::model::FactorId;
use url::form_urlencoded;

pub use super::page::Page;

/// The maximum length of a local URL, in bytes. It is generous because a URL may contain a return address.
pub const MAX_URL_LEN: usize = 8_000;

/// The query parameter with the encrypted return address.
pub const RETURN_PARAMETER: &str = "return";

/// The query parameters that are safe to keep when the user switches the language, which reloads the page. Outside the
/// console, a page's query string is kept only if its first parameter is in this list. Any other parameter may hold a
/// value that works only once, such as an authorization code.
///
/// The list is kept in one place because features share these names, and because the language switch also appears on
/// the error pages of requests that reach no route. A new page should use `id` to identify what it shows, and then
/// needs no new entry here.
pub const QUERY_PARAMETERS: [&str; 5] = ["with", "form", "factor", "id", RETURN_PARAMETER];

/// The reference documentation of the API.
pub const API_REFERENCE: &str = "/api/docs";

/// Form action of the language switcher.
pub const CHOOSE_LANGUAGE: &str = "/forms/language";

/// The form action that opens a link with a secret ticket. `public/link.js` posts to it too.
pub const OPEN_LINK: &str = "/forms/link";

crate::pages! {
    impl Page;

    /// The front page, which can be the walkthrough.
    OVERVIEW = "/";
    /// A guided tour of all factor kinds.
    WALKTHROUGH = "/try";
    /// The page that shows each step of signing in or signing up.
    SIGN_IN = "/sign-in";
    /// A sign-out button that applications can link to.
    SIGN_OUT = "/sign-out";
    /// Registers the first administrator's passkey.
    SETUP_PASSKEY = "/setup/passkey";
    /// Asks a signed-in user to verify a factor again, or to verify a stronger factor.
    STEP_UP = "/step-up";
    /// The account's home page, which lists the applications that it can open.
    ACCOUNT = "/account";
    /// The page on which an owner manages their sign-in methods, recovery codes and devices.
    SECURITY = "/account/security";
    /// The recent events of an account.
    ACTIVITY = "/account/activity";
    /// The page on which an owner changes their name or address, exports their data, or deletes the account.
    PROFILE = "/account/profile";
    /// Guides the owner through replacing a lost phone or security key.
    LOST_DEVICE = "/account/lost";
    /// The page for adding a second factor, which offers every kind.
    ADD_FACTOR = "/account/add";
    /// The page for adding a passkey, which offers no other kind of factor.
    ADD_PASSKEY = "/account/add/passkey";
    /// Sets up a phone or tablet from a device that is signed in.
    ADD_DEVICE = "/account/add/device";
    /// Confirms another passkey as a console passkey, which opens the admin console.
    CONSOLE_PASSKEY = "/account/console-passkey";
    /// Enrols an authenticator app.
    ADD_APP = "/account/add/app";
    /// Resynchronises a hardware token (RFC 4226 §7.4).
    RESYNC_TOKEN = "/account/resync";
    /// Asks the user to add a factor, because an application will soon require it.
    UPCOMING_LEVEL = "/account/add/soon";
    /// Converts an anonymous session into an account.
    SAVE_SESSION = "/account/keep";
    /// Offers a passkey after a sign-in by code.
    PASSKEY_OFFER = "/account/passkey";
    /// Asks for confirmation before a factor is removed.
    REMOVE_FACTOR = "/account/remove";
    /// Asks for a new address, and then for its code.
    CHANGE_ADDRESS = "/account/address";
    /// Says how to connect to an application that has no URL, such as a VPN.
    CONNECT = "/account/connect";
    /// Shows the current code of a shared account.
    SHARED_ACCOUNT = "/account/code";
    /// Creates an app password.
    NEW_APP_PASSWORD = "/account/app-password";
    /// The console's overview. All its other pages are below this path.
    ADMIN = "/admin";
    /// The tokens for the admin API.
    ADMIN_TOKENS = "/admin/tokens";
    /// Redirects to an application protected by forward auth.
    FORWARD_AUTH = "/gate";
    /// Issues a one-time code for an application's host. The browser exchanges the code for that host's gate cookie in
    /// advance, before it opens the application.
    FORWARD_AUTH_CODE = "/gate/code";
    /// Continues an authorization request of OpenID Connect.
    AUTHORIZATION = "/oidc/continue";
    /// The demo's sample company.
    SAMPLE_COMPANY = "/sample-company";
    /// Asks for confirmation before the sample company is reset.
    SAMPLE_RESET = "/sample-company/reset";
    /// The walkthrough's step for email codes.
    EMAIL_CODE = "/email-code";
    /// The walkthrough's step for authenticator apps.
    TOTP = "/totp";
    /// The walkthrough's step for counter-based codes.
    HOTP = "/hotp";
    /// The walkthrough's step for passkeys.
    PASSKEYS = "/passkeys";
    /// Requests and lists MFA API keys.
    API_KEYS = "/api-keys";
    /// The vault, which keeps a person's TOTP secrets for other sites.
    VAULT = "/vault";
    /// The quorum, which splits one TOTP secret among a team.
    QUORUM = "/quorum";
    /// Asks the other people of a quorum for a code.
    QUORUM_REQUEST = "/quorum/ask";
    /// The demo's mailbox.
    OUTBOX = "/outbox";
    /// The demo's authenticator app.
    PHONE = "/phone";
    /// How to install Postern, in a demo only.
    INSTALL = "/install";
}

impl Page {
    /// Returns whether this page sends the browser on to an application, through forward auth or OpenID Connect.
    pub fn opens_application(self) -> bool {
        matches!(self, Self::FORWARD_AUTH | Self::AUTHORIZATION)
    }

    /// Returns whether this page asks for a step-up as soon as it is opened, to meet an application's access rule.
    pub fn checks_access(self) -> bool {
        self.opens_application() || self == Self::SHARED_ACCOUNT
    }

    /// Returns whether the page is part of the admin console.
    pub fn is_admin(self) -> bool {
        self.path().starts_with(Self::ADMIN.path())
    }
}

/// The page that the vault's service worker shows without a network.
pub const VAULT_OFFLINE: &str = "/vault/offline";
/// The markup of an open vault, which the vault's page loads while it is being unlocked.
pub const VAULT_MARKUP: &str = "/vault/markup";
/// The markup of the dialogs with which a page of the quorum unlocks or creates a vault.
pub const VAULT_DIALOGS: &str = "/vault/dialogs";
/// The vault's service worker. It is served at the root, because a worker can only control pages below its own path.
pub const VAULT_WORKER: &str = "/vault-worker.js";
/// The web app manifest with which the vault can be installed.
pub const VAULT_MANIFEST: &str = "/vault.webmanifest";

/// The form action that signs out of an account.
pub const SIGN_OUT: &str = "/forms/sign-out";
/// The form action that continues an authorization request of OpenID Connect with another account.
pub const SWITCH_ACCOUNT: &str = "/forms/oidc/switch-account";
/// The form action that ends a visitor's session.
pub const END_SESSION: &str = "/forms/session/end";
/// The form action that starts a visitor's session.
pub const BEGIN_SESSION: &str = "/forms/session/begin";
/// The form action that makes a session the demo's administrator.
pub const OPEN_DEMO_CONSOLE: &str = "/forms/sample-company/console";
/// The form action that generates new recovery codes.
pub const NEW_RECOVERY_CODES: &str = "/forms/account/recovery-codes";

/// Returns the URL at which an owner confirms the passkey `key` as a console passkey.
pub fn console_passkey_url(key: FactorId) -> String {
    Page::CONSOLE_PASSKEY.with_query(&format!("id={key}"))
}

/// Returns the query string with which a page shows the object that has this id.
pub fn id_query(id: &str) -> String {
    form_urlencoded::Serializer::new(String::new()).append_pair("id", id).finish()
}

/// Returns the first value of a parameter in a query string or a form.
pub fn parameter(encoded: impl AsRef<[u8]>, name: &str) -> Option<String> {
    let (_, value) = form_urlencoded::parse(encoded.as_ref()).find(|(key, _)| key == name)?;
    Some(value.into_owned())
}

/// Returns the path and query of a request.
pub fn target(uri: &Uri) -> &str {
    uri.path_and_query().map_or("/", PathAndQuery::as_str)
}

/// Returns whether a URL is a same-origin path of safe characters. Rejects protocol-relative URLs (`//host`).
pub fn is_local(url: &str) -> bool {
    let (path, query) = url.split_once('?').unwrap_or((url, ""));
    let is_safe = |byte: u8| byte.is_ascii_alphanumeric() || b"/-_?=&".contains(&byte);

    url.len() <= MAX_URL_LEN
        && url.starts_with('/')
        && !url.starts_with("//")
        && path.bytes().all(is_safe)
        && query.bytes().all(|byte| is_safe(byte) || b"%+.*".contains(&byte))
}

#[cfg(test)]
mod tests {
    use super::is_local;

    #[test]
    fn is_local_accepts_only_same_origin_paths() {
        for url in ["/", "/totp", "/step-up?with=totp", "/gate?ticket=a-b_c", "/admin/people?search=a+b%40c.org"] {
            assert!(is_local(url), "{url}");
        }

        for url in [
            "",
            "totp",
            "//example.org",
            "/\\example.org",
            "https://example.org",
            "/.//example.org",
            "/%2Fexample.org",
            "/a b",
            "/a\r\nb",
            "/sign-in?next=https://example.org",
        ] {
            assert!(!is_local(url), "{url}");
        }
    }
}
