//! Bodies that are JSON or forms (`application/x-www-form-urlencoded`, WHATWG URL Standard §5.1), both read equally
//! strictly.

use axum::body::Bytes;
use axum::extract::{FromRequest, Request};
use axum::response::IntoResponse as _;
use http::StatusCode;
use serde::de::DeserializeOwned;

use crate::api::media_type;
use crate::api::{Json, Problem, problem_kind};

pub struct JsonOrForm<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for JsonOrForm<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        if media_type::is(request.headers(), media_type::FORM) {
            let body = Bytes::from_request(request, state).await;
            let body = body.map_err(|rejection| Problem::of_status(rejection.into_response().status()))?;
            return read(&body).map(Self).map_err(|problem| *problem);
        }
        match Json::from_request(request, state).await {
            Ok(Json(read)) => Ok(Self(read)),
            Err(problem) if problem.is_of(StatusCode::UNSUPPORTED_MEDIA_TYPE) => Err(Problem::new(
                problem_kind::MEDIA_TYPE,
                "Send application/json or application/x-www-form-urlencoded.",
            )),
            Err(problem) => Err(problem),
        }
    }
}

fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, Box<Problem>> {
    percent_encoding::percent_decode(body).decode_utf8().map_err(|_| Box::new(Problem::no_text()))?;
    serde_path_to_error::deserialize(serde_html_form::Deserializer::from_bytes(body)).map_err(|error| {
        // The message can quote secrets. Only member names, which the API defines, are taken from it.
        let (path, message) = (error.path().to_string(), error.inner().to_string());
        let occurrences = url::form_urlencoded::parse(body).filter(|(name, _)| *name == path).count();
        let (member, reason) = match message.trim_end_matches('`').split_once(" field `") {
            Some(("missing", member)) => (member, "missing"),
            Some(("duplicate", member)) => (member, "repeated"),
            _ => (path.as_str(), if occurrences > 1 { "repeated" } else { "of the wrong type" }),
        };
        Box::new(Problem::new(problem_kind::MALFORMED, format!("The member {member} is {reason}.")))
    })
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Deserialize, PartialEq)]
    struct Read {
        name: String,
        #[serde(default, deserialize_with = "crate::api::prelude::whole")]
        number: Option<u64>,
        #[serde(default)]
        list: Vec<String>,
    }

    #[test]
    fn a_form_is_read_as_strictly_as_json() {
        let right: Read = read(b"name=a+b%2B%C3%A4&list=1&number=7&list=2&other=x").expect("a form");
        let list = vec!["1".to_owned(), "2".to_owned()];
        assert_eq!(right, Read { name: "a b+\u{e4}".to_owned(), number: Some(7), list });
        for wrong in [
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
            assert!(read::<Read>(wrong.as_bytes()).is_err(), "{wrong}");
        }
        assert_eq!(
            read::<Read>(b"name=a&other=1&other=2").expect("a form").name,
            "a",
            "what nobody reads may be repeated"
        );
        assert_eq!(read::<Read>(b"name").expect("a form").name, "");
    }

    #[test]
    fn refusal_names_the_member_and_quotes_nothing() {
        for (form, says) in [
            ("number=7", "The member name is missing."),
            ("name=a&name=b", "The member name is repeated."),
            ("name=a&number=secret", "The member number is of the wrong type."),
            ("name=%ff", "The body is not UTF-8."),
        ] {
            let problem = read::<Read>(form.as_bytes()).expect_err("a problem");
            assert_eq!(problem.detail, says, "{form}");
        }
    }
}
