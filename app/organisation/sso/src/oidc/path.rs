//! The paths of the provider's endpoints.

pub const DISCOVERY: &str = "/.well-known/openid-configuration";
pub const AUTHORIZE: &str = "/oidc/authorize";
pub const TOKEN: &str = "/oidc/token";
pub const USERINFO: &str = "/oidc/userinfo";
pub const JWKS: &str = "/oidc/jwks";
pub const INTROSPECT: &str = "/oidc/introspect";
pub const REVOKE: &str = "/oidc/revoke";
pub const LOGOUT: &str = "/oidc/logout";

/// The endpoints by their names in the discovery document (RFC 8414 §2).
pub const ENDPOINTS: [(&str, &str); 7] = [
    ("authorization_endpoint", AUTHORIZE),
    ("token_endpoint", TOKEN),
    ("userinfo_endpoint", USERINFO),
    ("jwks_uri", JWKS),
    ("introspection_endpoint", INTROSPECT),
    ("revocation_endpoint", REVOKE),
    ("end_session_endpoint", LOGOUT),
];

/// The endpoints that programs call. They use no cookies, so scripts of other origins may call them too.
pub const API: [&str; 6] = [DISCOVERY, TOKEN, USERINFO, JWKS, INTROSPECT, REVOKE];

/// The endpoints that applications send browsers to. A `POST` to them only redirects, so any site may send one.
pub const BROWSER: [&str; 2] = [AUTHORIZE, LOGOUT];
