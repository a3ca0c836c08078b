//! What an OpenID Connect client sends, and how it reads tokens. It uses none of Postern's own code.

use data_encoding::BASE64URL_NOPAD;
use ring::signature::{ECDSA_P256_SHA256_FIXED, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents, UnparsedPublicKey};
use serde_json::Value;

/// The `state` of every authorization request.
pub const STATE: &str = "af0ifjsldkj";
/// The example of RFC 7636, appendix B.
pub const VERIFIER: (&str, &str) = ("code_verifier", "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk");
pub const PKCE: [(&str, &str); 2] =
    [("code_challenge", "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"), ("code_challenge_method", "S256")];

/// The name and the value of a parameter.
pub type Pair<'a> = (&'a str, &'a str);

/// Returns the parameters of an authorization request, [merged](merge) with `changes`.
pub fn authorization<'a>(client_id: &'a str, redirect_uri: &'a str, changes: &[Pair<'a>]) -> Vec<Pair<'a>> {
    let defaults = [
        ("response_type", "code"),
        ("client_id", client_id),
        ("redirect_uri", redirect_uri),
        ("scope", "openid"),
        ("state", STATE),
    ];
    merge(&defaults, changes)
}

/// Returns the form that redeems an authorization code, [merged](merge) with `changes`.
pub fn redemption<'a>(code: &'a str, redirect_uri: &'a str, changes: &[Pair<'a>]) -> Vec<Pair<'a>> {
    merge(&[("grant_type", "authorization_code"), ("code", code), ("redirect_uri", redirect_uri)], changes)
}

/// Returns the form that redeems a refresh token.
pub const fn renewal(token: &str) -> [Pair<'_>; 2] {
    [("grant_type", "refresh_token"), ("refresh_token", token)]
}

/// Replaces defaults by the `changes` of the same name. An empty value removes the parameter.
pub fn merge<'a>(defaults: &[Pair<'a>], changes: &[Pair<'a>]) -> Vec<Pair<'a>> {
    let kept = defaults.iter().filter(|(name, _)| changes.iter().all(|(changed, _)| changed != name));
    kept.chain(changes).copied().filter(|(_, value)| !value.is_empty()).collect()
}

#[track_caller]
pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("expected a string, got {value}"))
}

pub fn decode(part: &str) -> Vec<u8> {
    BASE64URL_NOPAD.decode(part.as_bytes()).expect("base64url")
}

/// Returns the header and the claims of a JWT, if the key that it names is in `jwks` and has signed it.
pub fn verify(jwks: &Value, token: &str) -> Option<(Value, Value)> {
    let (message, signature) = token.rsplit_once('.')?;
    let parse = |part: &str| serde_json::from_slice::<Value>(&decode(part)).expect("JSON");
    let (header, claims) = message.split_once('.').map(|(header, claims)| (parse(header), parse(claims)))?;
    let key = jwks["keys"].as_array()?.iter().find(|key| key["kid"].is_string() && key["kid"] == header["kid"])?;
    let member = |name| decode(text(&key[name]));
    let message = message.as_bytes();
    let signature = decode(signature);
    let verified = match (text(&header["alg"]), text(&key["kty"])) {
        ("RS256", "RSA") => RsaPublicKeyComponents { n: member("n"), e: member("e") }.verify(
            &RSA_PKCS1_2048_8192_SHA256,
            message,
            &signature,
        ),
        ("ES256", "EC") if key["crv"] == "P-256" => {
            let point = [vec![4], member("x"), member("y")].concat();
            UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, point).verify(message, &signature)
        }
        _ => return None,
    };
    verified.ok().map(|()| (header, claims))
}

/// Returns the claims of a JWT, without verifying it.
pub fn claims_of(token: &str) -> Value {
    serde_json::from_slice(&decode(token.split('.').nth(1).expect("a payload"))).expect("JSON")
}
