//! OpenAPI tags.

pub const SESSION: &str = "Session";
pub const EMAIL_CODE: &str = "Email code";
pub const TOTP: &str = "Authenticator app";
pub const HOTP: &str = "Hardware token";
pub const SECURITY_KEYS: &str = "Security keys";
pub const API_KEYS: &str = "API keys";
pub const CLIENT_TOTP: &str = "TOTP for services";
pub const CLIENT_KEYS: &str = "WebAuthn for services";
pub const U2F: &str = "U2F for services";
pub const VAULT: &str = "Vault";
pub const QUORUM: &str = "Quorum";
pub const GATE: &str = "Gate";
pub const ADMINISTRATION: &str = "Administration";
pub const HEALTH: &str = "Health";
pub const REFERENCE: &str = "This reference";

/// Tag for the admin routes, which are mounted only if admin credentials are configured.
pub const OPERATORS: (&str, &str) = ("Operators", "Status of the server and the database, and the log level.");

/// All other tags with their descriptions, in the order in which they are shown.
pub const ALL: &[(&str, &str)] = &[
    (
        SESSION,
        "The session of a browser: the same session, factors and limits as on the pages of the portal. It is kept in a cookie.",
    ),
    (EMAIL_CODE, "Verify an email address with a one-time code."),
    (TOTP, "Time-based one-time codes (RFC 6238)."),
    (HOTP, "Counter-based one-time codes (RFC 4226)."),
    (SECURITY_KEYS, "Security keys and passkeys for this portal (WebAuthn Level 3)."),
    (
        API_KEYS,
        "A client is a service that uses this portal to verify the second factors of its own users. It sends its API key and \
         API secret with every request, in `x-mfa-apikey` and `x-mfa-apisecret`. It needs no session and no cookie. A wrong \
         key, a wrong secret and a key that is not activated all get the same 401 response. Failed requests are limited by \
         key and network; valid credentials are always accepted.",
    ),
    (
        CLIENT_TOTP,
        "Time-based one-time codes (RFC 6238) for the users of a client. The client stores the uuid of each user. The data is \
         encrypted with the API secret of the client.",
    ),
    (
        CLIENT_KEYS,
        "Security keys and passkeys (WebAuthn Level 3) for the users of a client, for any relying party. The client requests \
         options here, passes them to the browser on its own page, and sends back the response of the browser.\n\n\
         Name the relying party and the user in the JSON body. Clients of serverless-mfa-api can use `x-mfa-` headers instead, \
         encoded as UTF-8. A request with any of these headers must have `RPDisplayName`, `RPID`, `RPOrigin`, `Username`, \
         `UserDisplayName` and, except to begin a registration, `UserUUID`. No parameter is then read from its body.",
    ),
    (
        U2F,
        "FIDO U2F 1.2 for clients that still use it. Keys that are registered here can also be used for WebAuthn logins, with \
         the same user uuid.",
    ),
    (
        VAULT,
        "Storage for vaults that are encrypted by their owners. The server sees only names and encrypted entries. The user \
         hash is the only credential: anyone who has it can read and change the vault. To use the `open2fa` program (1.4.6), \
         set `OPEN2FA_API_URL=<origin>/api/v1/vault`.",
    ),
    (
        QUORUM,
        "Split a TOTP secret among several custodians, so that only a group of them can create codes. The secret is not \
         stored. Request bodies are JSON or forms. Requests need no session and no cookie: a share or the private key of a \
         quorum session authorizes them.",
    ),
    (
        GATE,
        "Reverse proxies ask these routes whether a request to another application is let through. They answer only proxies \
         in `trusted_proxies`, under any host name, and take nothing from their own query.",
    ),
    (
        ADMINISTRATION,
        "Accounts, invitations, hardware tokens and the audit log. These routes take a bearer token, which a person with a \
         role creates at `/admin/api-tokens`. A token has those of its scopes that its creator's role has now.",
    ),
    (HEALTH, "For monitoring. These routes respond under any host name and need no session."),
    (REFERENCE, "The document that this reference is made from."),
];
