//! JSON body extractors and integer deserialisers. Invalid input is rejected with a problem document.

use std::fmt;

use axum::body::Bytes;
use axum::extract::{FromRequest, Request};
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use serde::de::{DeserializeOwned, Error, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use super::media_type;
use super::problem::Problem;

/// JSON body extractor. An empty body is treated as `{}`.
///
/// A member that `T` does not read is refused by its name, at any depth. `#[serde(flatten)]` and untagged enums hide
/// their members from this check, so `T` must not use them.
pub struct Json<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for Json<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        parse_json(&json_body(request).await?, true).map(Self)
    }
}

/// Like [`Json`], but ignores unknown members. Use it only for a browser's WebAuthn or U2F response, to which browsers
/// and libraries add members. A type that wraps such a response needs `#[serde(deny_unknown_fields)]`.
pub struct BrowserJson<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for BrowserJson<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        parse_json(&json_body(request).await?, false).map(Self)
    }
}

/// Returns the body of a request.
pub async fn read_body(request: Request) -> Result<Bytes, Problem> {
    Bytes::from_request(request, &()).await.map_err(|error| Problem::from_status(error.status()))
}

async fn json_body(request: Request) -> Result<Bytes, Problem> {
    let is_json = media_type::is(request.headers(), media_type::JSON);
    let body = read_body(request).await?;
    if is_json || body.is_empty() { Ok(body) } else { Err(Problem::from_status(StatusCode::UNSUPPORTED_MEDIA_TYPE)) }
}

pub(super) fn parse_json<T: DeserializeOwned>(body: &[u8], is_strict: bool) -> Result<T, Problem> {
    // Check the whole body for UTF-8 (RFC 8259 §8.1) here, because serde_json does not check members that it ignores.
    let body = if body.is_empty() { "{}" } else { str::from_utf8(body).map_err(|_| Problem::invalid_utf8())? };
    // Reject arrays, because serde would accept an array as a struct with positional fields.
    if body.trim_ascii_start().starts_with('[') {
        return Err(Problem::not_an_object());
    }

    let mut parser = serde_json::Deserializer::from_str(body);
    let (value, unknown) = deserialize(&mut parser);
    if let Some(problem) = unknown.filter(|_| is_strict) {
        return Err(problem);
    }
    let value = value.map_err(|error| Problem::malformed(&error))?;
    parser.end().map_err(|error| Problem::invalid_json(&error))?;
    Ok(value)
}

/// Deserializes a `T`, and also returns the problem for the first member that `T` has not read.
pub fn deserialize<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
    input: D,
) -> (Result<T, serde_path_to_error::Error<D::Error>>, Option<Problem>) {
    let mut unknown = None;
    let mut note = |path: serde_ignored::Path<'_>| {
        // The path has a `?` for each `Option` on the way.
        unknown.get_or_insert_with(|| Problem::about("member", &path.to_string().replace("?.", ""), "is unknown"));
    };
    let value = serde_path_to_error::deserialize(serde_ignored::Deserializer::new(input, &mut note));
    (value, unknown)
}

impl<T: Serialize> IntoResponse for Json<T> {
    fn into_response(self) -> Response {
        axum::Json(self.0).into_response()
    }
}

/// The number 2^53. A 64-bit float can represent every whole number below it exactly (RFC 8259 §6).
const MAX_EXACT_FLOAT: f64 = 9_007_199_254_740_992.0;

/// Deserializes an optional whole number. Any notation is accepted: `8.0` equals `8`, as for integers in JSON Schema.
/// Members that may be missing also need `#[serde(default)]`.
///
/// # Errors
/// Fails if the value is neither `null` nor a non-negative integer in the range of `T`.
pub fn optional_integer<'de, D: Deserializer<'de>, T: TryFrom<u64>>(deserializer: D) -> Result<Option<T>, D::Error> {
    let number = Option::<Integer>::deserialize(deserializer)?;
    number.map(|Integer(number)| T::try_from(number).map_err(|_| D::Error::custom("too large"))).transpose()
}

/// A non-negative whole number. It is read with `deserialize_u64`, which accepts digits in a URL-encoded form but
/// rejects a JSON string such as `"8"`.
struct Integer(u64);

impl<'de> Deserialize<'de> for Integer {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_u64(IntegerVisitor).map(Self)
    }
}

struct IntegerVisitor;

impl Visitor<'_> for IntegerVisitor {
    type Value = u64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a whole number")
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<u64, E> {
        Ok(number)
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<u64, E> {
        if number.fract() != 0.0 || !(0.0..MAX_EXACT_FLOAT).contains(&number) {
            return Err(E::custom("not a whole number"));
        }
        // Convert the float to an integer by way of its text, which is exact for whole numbers below 2^53. `abs` turns
        // -0.0 into 0.
        number.abs().to_string().parse().map_err(E::custom)
    }
}

/// Like [`optional_integer`], for a required member.
///
/// # Errors
/// Fails if the value is `null` or not a non-negative integer in the range of `T`.
pub fn required_integer<'de, D: Deserializer<'de>, T: TryFrom<u64>>(deserializer: D) -> Result<T, D::Error> {
    optional_integer(deserializer)?.ok_or_else(|| D::Error::custom("expected an integer"))
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    #[derive(Deserialize)]
    struct Tokens {
        #[serde(rename = "tokens")]
        _tokens: Option<Vec<Digits>>,
    }

    #[test]
    fn unknown_member_is_named_unless_its_name_is_long_or_could_be_a_secret() {
        let hidden = "A member with an unusual name is unknown.";
        let long = format!(r#"{{"{}":1}}"#, "a".repeat(65));
        for (body, detail) in [
            (r#"{"token":null}"#, "The member token is unknown."),
            (r#"{"TTL":1,"tokens":7}"#, "The member TTL is unknown."),
            (r#"{"tokens":[{},{"digit":8}]}"#, "The member tokens.1.digit is unknown."),
            (r#"{"482913":""}"#, hidden),
            (r#"{"JBSWY3DPEHPK3PXP":""}"#, hidden),
            (r#"{"a\nb":""}"#, hidden),
            (r#"{"":""}"#, hidden),
            (&long, hidden),
        ] {
            let problem = super::parse_json::<Tokens>(body.as_bytes(), true).err().expect(body);
            assert_eq!(problem.detail, detail);
        }
    }

    #[derive(Deserialize)]
    struct Digits {
        #[serde(default, deserialize_with = "super::optional_integer")]
        digits: Option<u8>,
    }

    fn parse(json: &str) -> Result<Option<u8>, String> {
        serde_json::from_str::<Digits>(json).map(|body| body.digits).map_err(|error| error.to_string())
    }

    #[test]
    fn integers_parse_in_any_json_notation_and_other_values_fail() {
        for literal in ["8", "8.0", "8e0", "0.8e1", "80E-1"] {
            assert_eq!(parse(&format!("{{\"digits\":{literal}}}")), Ok(Some(8)), "{literal}");
        }
        assert_eq!(parse("{\"digits\":-0.0}"), Ok(Some(0)));
        assert_eq!(parse("{}"), Ok(None));
        assert_eq!(parse("{\"digits\":null}"), Ok(None));
        for invalid in ["8.5", "-8", "-8.0", "256", "256.0", "1e99", "\"8\"", "[8]", "{}", "true"] {
            assert!(parse(&format!("{{\"digits\":{invalid}}}")).is_err(), "{invalid}");
        }
    }
}
