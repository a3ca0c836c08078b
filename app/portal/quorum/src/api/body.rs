//! Extractor that accepts a JSON or URL-encoded form body, and validates both equally strictly.

use axum::extract::{FromRequest, Request};
use http::StatusCode;
use postern_web::api::{Json, Problem, deserialize, media_type, problem_kind, read_body};
use serde::de::DeserializeOwned;

pub struct JsonOrForm<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for JsonOrForm<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        if media_type::is(request.headers(), media_type::FORM) {
            return parse_form(&read_body(request).await?).map(Self);
        }
        match Json::from_request(request, state).await {
            Ok(Json(value)) => Ok(Self(value)),
            Err(problem) if problem.status() == StatusCode::UNSUPPORTED_MEDIA_TYPE => Err(Problem::new(
                problem_kind::MEDIA_TYPE,
                "Send application/json or application/x-www-form-urlencoded.",
            )),
            Err(problem) => Err(problem),
        }
    }
}

fn parse_form<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    percent_encoding::percent_decode(body).decode_utf8().map_err(|_| Problem::invalid_utf8())?;
    let (value, unknown) = deserialize(serde_html_form::Deserializer::from_bytes(body));
    unknown.map_or(Ok(()), Err)?;
    value.map_err(|error| {
        // Take only the field's name from the serde error, because the rest of its message may quote a secret value.
        let path = error.path().to_string();
        let message = error.inner().to_string();
        let occurrences = url::form_urlencoded::parse(body).filter(|(name, _)| *name == path).count();
        let (member, reason) = match message.trim_end_matches('`').split_once(" field `") {
            Some(("missing", member)) => (member, "missing"),
            Some(("duplicate", member)) => (member, "repeated"),
            _ => (path.as_str(), if occurrences > 1 { "repeated" } else { "of the wrong type" }),
        };
        Problem::about("member", member, &format!("is {reason}"))
    })
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Deserialize, PartialEq)]
    struct TestForm {
        name: String,
        #[serde(default, deserialize_with = "postern_web::api::prelude::optional_integer")]
        number: Option<u64>,
        #[serde(default)]
        list: Vec<String>,
    }

    /// A field is invalid if it is missing, is repeated, or has the wrong type.
    #[test]
    fn form_parser_rejects_invalid_fields() {
        let parsed: TestForm = parse_form(b"name=a+b%2B%C3%A4&list=1&number=7&list=2").expect("valid form");

        let list = vec!["1".to_owned(), "2".to_owned()];
        assert_eq!(parsed, TestForm { name: "a b+\u{e4}".to_owned(), number: Some(7), list });

        for invalid in [
            "",
            "name=a&name=b",
            "name=a&number=",
            "name=a&number=7&number=7",
            "name=a&number=-7",
            "name=a&number=7.5",
            "name=a&number=99999999999999999999",
            "name=%ff",
            "%ff=a&name=a",
            "list=a",
        ] {
            assert!(parse_form::<TestForm>(invalid.as_bytes()).is_err(), "{invalid}");
        }

        assert_eq!(parse_form::<TestForm>(b"name").expect("valid form").name, "");
    }

    #[test]
    fn form_error_names_the_invalid_field_without_revealing_its_value() {
        for (form, expected) in [
            ("number=7", "The member name is missing."),
            ("name=a&name=b", "The member name is repeated."),
            ("name=a&number=secret", "The member number is of the wrong type."),
            ("name=a&other=1&other=2", "The member other is unknown."),
            ("XMHPQ3YK$1$AbsO", "A member with an unusual name is unknown."),
            ("name=%ff", "The body is not UTF-8."),
        ] {
            let problem = parse_form::<TestForm>(form.as_bytes()).expect_err("a problem");

            assert_eq!(problem.detail, expected, "{form}");
        }
    }
}
