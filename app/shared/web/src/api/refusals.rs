//! Describes the errors of each route in the OpenAPI document.
//!
//! A route lists sets of problem types in its `responses`, as in `ErrorResponses<(SessionRoute, JsonBody)>`. This adds
//! one response for each HTTP status, and each response names the problem types that have that status.

use std::collections::BTreeMap;
use std::marker::PhantomData;

use serde_json::Value;
use utoipa::openapi::extensions::Extensions;
use utoipa::openapi::header::HeaderBuilder;
use utoipa::openapi::response::{Response, ResponseBuilder};
use utoipa::openapi::schema::{KnownFormat, ObjectBuilder, SchemaFormat, Type};
use utoipa::openapi::{Content, Ref, RefOr};
use utoipa::{IntoResponses, ToSchema};

use super::problem::Body;
use super::problem_kind::{
    ACCOUNT_REQUIRED, ADDRESS_OF_ACCOUNT, ALREADY_ENROLLED, APPROVED_KEY_NEEDED, BAD_SETTING, BLOCKED, BODY_TIMEOUT,
    BUSY, CODE_VOID, FIXED_NAME, HOST, INVALID_ASSERTION, INVALID_REGISTRATION, KEY_CLONED, Kind, MALFORMED,
    MEDIA_TYPE, NO_CODE, NO_SESSION, NOT_A_CODE, NOT_AN_ADDRESS, NOT_ENROLLED, ORIGIN, OVERLOADED,
    SECOND_FACTOR_NEEDED, STEP_UP, STORE_UNAVAILABLE, SUSPENDED, THROTTLED, TOO_LARGE, TOO_MANY_CHALLENGES,
    TOO_MANY_KEYS, TOO_MANY_REQUESTS, TOO_MANY_SENDS, TOO_MANY_SESSIONS, URL_TOO_LONG,
};

/// The OpenAPI extension that lists the problem types of a response.
///
/// An `enum` in the response's schema is avoided on purpose. Generated clients would then have a class for each status
/// of each route, and would fail on a type that a later version adds.
const PROBLEM_TYPES: &str = "x-problem-types";

/// A set of problem types.
pub trait Refusals {
    /// Returns the problem types in the set. A tuple of sets contains the types of all its sets.
    fn kinds() -> Vec<Kind>;
}

/// Describes the problem types in `T` and [`AnyRoute`] as OpenAPI responses, one for each status.
pub struct ErrorResponses<T>(PhantomData<T>);

/// Declares [`Refusals`] sets with the syntax `Name: KIND, KIND;`.
#[macro_export]
macro_rules! refusal_sets {
    ($($(#[$doc:meta])* $name:ident: $($kind:ident),*;)*) => {
        $($(#[$doc])*
        pub struct $name;

        impl $crate::api::refusals::Refusals for $name {
            fn kinds() -> Vec<$crate::api::problem_kind::Kind> {
                vec![$(*$kind),*]
            }
        })*
    };
}

refusal_sets! {
    /// Errors that the server can return before any route runs. Every [`ErrorResponses`] includes them.
    AnyRoute: MALFORMED, BODY_TIMEOUT, TOO_LARGE, URL_TOO_LONG, OVERLOADED;
    /// The errors of routes under `/api/` that need no session, API key or admin authentication.
    ApiRoute: HOST, STORE_UNAVAILABLE;
    /// The errors of routes that need a browser session.
    SessionRoute: HOST, STORE_UNAVAILABLE, NO_SESSION;
    /// The errors of routes that change state, and so must pass the CSRF check.
    StateChange: ORIGIN;
    /// The errors of routes that take a JSON body.
    JsonBody: MEDIA_TYPE;
    /// The errors of routes that take a one-time code.
    CodeInput: NOT_A_CODE;
    /// The errors of routes that check whether a field or header is within its allowed range.
    BoundedInput: BAD_SETTING;
    /// The errors of routes that add a factor.
    FactorCreation: ACCOUNT_REQUIRED, STEP_UP, SUSPENDED;
    /// The errors of routes that change or remove a factor. The user may first have to verify a factor again (a
    /// step-up).
    FactorChange: STEP_UP, APPROVED_KEY_NEEDED, SECOND_FACTOR_NEEDED, TOO_MANY_REQUESTS;
    /// The errors of routes that a remembered session may not call, or not with a touch alone.
    RememberedSession: STEP_UP;
    /// The errors of routes that rename a factor.
    FactorRename: FIXED_NAME;
    /// The errors of routes that need an existing factor.
    EnrolledFactor: NOT_ENROLLED;
    /// The errors of routes that verify a factor, and count the attempt against its limits.
    FactorAttempt: THROTTLED, BLOCKED, TOO_MANY_REQUESTS;
    /// The errors of routes that refuse to enrol a factor twice.
    UniqueFactor: ALREADY_ENROLLED;
    /// The errors of routes that can start a session.
    SessionStart: TOO_MANY_SESSIONS;
    /// The errors of routes that send an email code.
    EmailRequest: ACCOUNT_REQUIRED, NOT_AN_ADDRESS, ADDRESS_OF_ACCOUNT, TOO_MANY_SENDS;
    /// The errors of routes that verify an email code.
    EmailCodeAttempt: NO_CODE, CODE_VOID, ADDRESS_OF_ACCOUNT;
    /// The errors of routes that issue a WebAuthn challenge.
    ChallengeRequest: TOO_MANY_CHALLENGES;
    /// The errors of routes that register a passkey (WebAuthn Level 3 §7.1).
    KeyRegistration: INVALID_REGISTRATION, ALREADY_ENROLLED, TOO_MANY_KEYS;
    /// The errors of routes that verify a passkey's assertion (WebAuthn Level 3 §7.2).
    KeyAssertion: INVALID_ASSERTION, KEY_CLONED;
    /// The errors of routes that fail if the user already has the maximum number of passkeys.
    KeyCapacity: TOO_MANY_KEYS;
    /// The errors of routes that accept larger request bodies than usual.
    LargeBody: BUSY;
}

/// Implements [`Refusals`] for tuples of all lengths up to the given one.
macro_rules! impl_for_tuples {
    () => {};
    ($first:ident $($rest:ident)*) => {
        impl<$first: Refusals, $($rest: Refusals),*> Refusals for ($first, $($rest,)*) {
            fn kinds() -> Vec<Kind> {
                [$first::kinds(), $($rest::kinds()),*].concat()
            }
        }
        impl_for_tuples!($($rest)*);
    };
}

impl_for_tuples!(A B C D E F G);

impl<T: Refusals> IntoResponses for ErrorResponses<T> {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        responses_by_status(T::kinds())
    }
}

/// Builds one response for each status. This is a separate, non-generic function so that it is compiled only once,
/// although nearly every route has its own `T`.
fn responses_by_status(kinds: Vec<Kind>) -> BTreeMap<String, RefOr<Response>> {
    let mut by_status: BTreeMap<String, Vec<Kind>> = BTreeMap::new();
    for kind in AnyRoute::kinds().into_iter().chain(kinds) {
        let kinds = by_status.entry(kind.status.as_str().to_owned()).or_default();
        if !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }
    by_status.into_iter().map(|(status, kinds)| (status, response(&kinds).into())).collect()
}

/// Returns the response for one status, which lists the given problem types.
fn response(kinds: &[Kind]) -> Response {
    let lines: Vec<String> = kinds.iter().map(|kind| format!("`{}`: {}", kind.urn(), kind.meaning)).collect();
    let urns: Value = kinds.iter().map(|kind| kind.urn()).collect();
    let content = Content::builder().schema(Some(Ref::from_schema_name(Body::name()))).build();

    let response = ResponseBuilder::new()
        .description(lines.join("\n\n"))
        .content("application/problem+json", content)
        .extensions(Some(Extensions::from_iter([(PROBLEM_TYPES, urns)])));
    if !kinds.iter().any(|kind| kind.retryable) {
        return response.build();
    }

    let seconds = ObjectBuilder::new()
        .schema_type(Type::Integer)
        .format(Some(SchemaFormat::KnownFormat(KnownFormat::Int64)))
        .minimum(Some(1));
    let meaning = "Whole seconds to wait before asking again (RFC 9110, 10.2.3).";
    response
        .header("Retry-After", HeaderBuilder::new().schema(Some(seconds)).description(Some(meaning)).build())
        .build()
}

/// Returns the codes of the problem types that a response of the OpenAPI document lists.
pub(crate) fn problem_codes(response: &Value) -> impl Iterator<Item = &str> {
    let urns = response.get(PROBLEM_TYPES);
    urns.and_then(Value::as_array).into_iter().flatten().filter_map(|urn| urn.as_str()?.rsplit(':').next())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn responses_are_grouped_by_status_with_retry_after_if_retryable() {
        let responses =
            ErrorResponses::<(SessionRoute, StateChange, FactorCreation, FactorAttempt, EnrolledFactor)>::responses();
        let json = serde_json::to_value(&responses).expect("JSON");

        let statuses: Vec<&str> = responses.keys().map(String::as_str).collect();

        assert_eq!(statuses, ["400", "401", "403", "404", "408", "413", "414", "421", "429", "503"]);
        assert_eq!(
            json["403"][PROBLEM_TYPES],
            json!([
                "urn:postern:origin",
                "urn:postern:account-required",
                "urn:postern:step-up",
                "urn:postern:suspended",
                "urn:postern:blocked"
            ])
        );
        for (status, retryable) in [("401", false), ("403", false), ("404", false), ("429", true), ("503", true)] {
            assert_eq!(json[status]["headers"]["Retry-After"].is_object(), retryable, "{status}");
        }
    }
}
