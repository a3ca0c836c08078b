//! Programs that send an app password in `Authorization`. Everything else in that header is for the application.

use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, header};
use postern_app::api::{Problem, header::basic_credentials, problem_kind};
use postern_app::gate::{GateRefusal, ProgramRefusal};
use postern_core::model::{AppPasswordValue, Secret};
use postern_core::rules::gate::{Shortfall, Target};

use super::{Family, closed};

/// Returns the app password of a request: the password of HTTP Basic (RFC 7617), with any user name, or a bearer token
/// (RFC 6750). With `https://postern_…@host`, programs send it as the user name, which applications write to their logs.
pub fn app_password(headers: &HeaderMap) -> Option<Secret<String>> {
    let only = |(user, password): (_, Secret<String>)| if password.expose().is_empty() { user } else { password };
    let password = basic_credentials(headers).map(only).or_else(|| bearer_token(headers))?;
    password.expose().starts_with(AppPasswordValue::PREFIX).then_some(password)
}

fn bearer_token(headers: &HeaderMap) -> Option<Secret<String>> {
    let (scheme, token) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim().to_owned().into())
}

/// Returns `Authorization` for the application: empty if it has an app password, or occurs more than once.
pub fn without_app_password(headers: &HeaderMap) -> HeaderValue {
    let mut all = headers.get_all(header::AUTHORIZATION).iter();
    let only = all.next().filter(|_| all.next().is_none() && app_password(headers).is_none());
    only.cloned().unwrap_or_else(|| HeaderValue::from_static(""))
}

/// Returns whether a program sends a request that could have a password. Calendar apps and Git send one only if they
/// are asked for it. Browsers must not be asked for the requests of their scripts, as they would open a dialog.
pub fn is_of_program(headers: &HeaderMap) -> bool {
    let of_page = |site: &HeaderValue| site != "none";
    let is_of_script = headers.get("sec-fetch-site").is_some_and(of_page) || headers.contains_key("x-requested-with");
    !is_of_script && !headers.contains_key(header::SEC_WEBSOCKET_KEY) && !super::accepts_html(headers)
}

/// Adds the question for a password to a response. It is about one host, as app passwords are.
pub fn ask_for_password(mut response: Response, target: &Target) -> Response {
    let challenge = format!("Basic realm=\"{}\", charset=\"UTF-8\"", target.host());
    if let Ok(challenge) = HeaderValue::from_str(&challenge) {
        response.headers_mut().insert(header::WWW_AUTHENTICATE, challenge);
    }
    response
}

/// Answers a program whose app password does not open what it asks for. It is never sent anywhere else.
pub fn refused(family: Family, target: &Target, refusal: ProgramRefusal) -> Response {
    let gate = match refusal {
        ProgramRefusal::Wrong => {
            let detail = "The app password is wrong, has expired or was removed, or is not for this host.";
            return ask_for_password(Problem::new(problem_kind::APP_PASSWORD, detail).into_response(), target);
        }
        ProgramRefusal::TooMany { until } => {
            let detail = "There were too many requests with a wrong app password from this network.";
            let problem = match family {
                Family::Forwarded => Problem::new(problem_kind::TOO_MANY_REFUSALS, detail).retry_at(until),
                // nginx passes on no other status than 401 and 403.
                Family::Original => closed(detail),
            };
            return problem.into_response();
        }
        ProgramRefusal::Gate(gate) => gate,
    };
    tracing::info!(target: "postern::gate", host = target.host(), reason = gate.name(), "refused");
    let detail = match gate {
        GateRefusal::Session(Shortfall::Level(level)) => {
            format!("This request needs level {level}, which the app password does not have.")
        }
        GateRefusal::Session(Shortfall::Fresh(_)) => {
            "This request needs a factor that was verified recently. No app password can replace that.".to_owned()
        }
        GateRefusal::SecondFactorNeeded => "The account needs a second factor first.".to_owned(),
        GateRefusal::SignIn(_) | GateRefusal::Unmatched(_) | GateRefusal::Session(Shortfall::Account) => {
            "No rule allows this request.".to_owned()
        }
    };
    closed(&detail).into_response()
}

#[cfg(test)]
mod tests {
    use axum::body::to_bytes;
    use http::StatusCode;

    use super::*;

    fn headers(lines: &[(&'static str, &str)]) -> HeaderMap {
        let mut headers = HeaderMap::new();
        for (name, value) in lines {
            headers.append(*name, value.parse().expect("a header"));
        }
        headers
    }

    #[test]
    fn only_authorization_with_an_app_password_is_kept_from_the_application() {
        // Base64 of `ada:postern_x`, `postern_x:` and `postern_x:ada`.
        for (value, is_ours) in [
            ("Basic YWRhOnBvc3Rlcm5feA==", true),
            ("Basic cG9zdGVybl94Og==", true),
            ("bearer postern_x", true),
            ("Bearer  postern_x", true),
            ("Basic cG9zdGVybl94OmFkYQ==", false),
            ("Bearer eyJhbGciOiJub25lIn0.e30.", false),
            ("Token postern_x", false),
            ("postern_x", false),
        ] {
            let headers = headers(&[("authorization", value)]);
            assert_eq!(app_password(&headers).is_some(), is_ours, "{value}");
            assert_eq!(without_app_password(&headers), if is_ours { "" } else { value });
        }
        let twice = headers(&[("authorization", "Bearer a"), ("authorization", "Bearer postern_x")]);
        assert_eq!(without_app_password(&twice), "");
        assert_eq!(without_app_password(&HeaderMap::new()), "");
    }

    #[tokio::test]
    async fn program_is_told_what_its_app_password_lacks() {
        let target: Target = "https://wiki.example.org/".parse().expect("an address");
        for (refusal, part) in [
            (GateRefusal::Session(Shortfall::Level(3)), "needs level 3"),
            (GateRefusal::Session(Shortfall::Fresh(postern_core::model::Grade::Code)), "verified recently"),
            (GateRefusal::SecondFactorNeeded, "needs a second factor"),
            (GateRefusal::Session(Shortfall::Account), "No rule allows"),
        ] {
            let response = refused(Family::Original, &target, ProgramRefusal::Gate(refusal));
            assert_eq!((response.status(), response.headers().get("www-authenticate")), (StatusCode::FORBIDDEN, None));
            let body = to_bytes(response.into_body(), 10_000).await.expect("a body");
            assert!(String::from_utf8_lossy(&body).contains(part), "{refusal:?}");
        }
    }

    #[test]
    fn browsers_are_not_asked_for_a_password() {
        for (lines, asks) in [
            (&[][..], true),
            (&[("accept", "*/*"), ("user-agent", "git/2.47.3")], true),
            // Calendar apps that are built on a browser's engine.
            (&[("accept", "text/xml"), ("sec-fetch-site", "none")], true),
            (&[("accept", "*/*"), ("sec-fetch-site", "same-origin")], false),
            (&[("accept", "image/avif"), ("sec-fetch-site", "cross-site")], false),
            (&[("x-requested-with", "XMLHttpRequest")], false),
            (&[("sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ==")], false),
            (&[("accept", "text/html,*/*")], false),
        ] {
            assert_eq!(is_of_program(&headers(lines)), asks, "{lines:?}");
        }
    }
}
