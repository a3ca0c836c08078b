//! Generates an example request for each operation of an OpenAPI document, as a program that runs without changes.
//!
//! [`Request`] describes an example independently of any language, and each language has a module that formats it. The
//! programs use only their language's standard library, so that nobody has to install anything to try them.

mod curl;
mod javascript;
mod python;

use serde_json::Value;
use url::form_urlencoded;

use super::contents::Operation;
use super::demo_key::DemoKey;
use super::language::Language;
use super::schema::{Document, requires_authentication, text};
use crate::session::DemoToken;

/// The route that starts a session.
const SESSION: &str = "/api/v1/session";

/// What the examples need to know about this portal and their reader.
pub(super) struct Reader {
    pub origin: String,
    pub language: Language,
    pub is_demo: bool,
    pub demo_token: Option<DemoToken>,
    pub demo_key: Option<DemoKey>,
}

impl Reader {
    /// Returns the part of the reader's demo key that the examples show in place of the environment variable `name`.
    /// Returns `None` if the reader has no demo key, or if `name` is an unrelated variable.
    pub fn credential(&self, name: &str) -> Option<String> {
        self.demo_key
            .as_ref()?
            .variables()
            .into_iter()
            .find_map(|(variable, value)| (variable == name).then_some(value))
    }

    /// Replaces `$API_KEY` and `$API_SECRET` in hand-written shell commands with the reader's demo key, if the reader
    /// has one.
    pub fn fill_in(&self, commands: String) -> String {
        let variables = self.demo_key.iter().flat_map(DemoKey::variables);
        variables.fold(commands, |commands, (name, value)| commands.replace(&format!("${name}"), &value))
    }

    /// Returns a program that sends the operation's required parameters and `body`, and prints the response.
    pub fn example(&self, document: Document<'_>, operation: &Operation, body: Option<&Value>) -> String {
        let request = Request::new(self, document, operation, body);
        match self.language {
            Language::Curl => curl::write(&request),
            Language::JavaScript => javascript::write(&request),
            Language::Python => python::write(&request),
        }
    }
}

/// An example of an HTTP request.
struct Request<'a> {
    method: &'a str,
    origin: &'a str,
    /// The path with its query.
    target: String,
    headers: Vec<(String, HeaderValue)>,
    /// The cookie of a shared demo, as `name=value`.
    demo_cookie: Option<String>,
    /// Whether the request belongs to a session, which a cookie identifies.
    has_session: bool,
    body: Option<&'a Value>,
}

enum HeaderValue {
    Text(String),
    /// The value of the environment variable `name`, after a `prefix` such as `Bearer `.
    Variable {
        prefix: &'static str,
        name: String,
    },
    /// HTTP Basic credentials (RFC 7617) from the variables `ADMIN_USER` and `ADMIN_PASSWORD`.
    Basic,
}

impl<'a> Request<'a> {
    fn new(reader: &'a Reader, document: Document<'_>, operation: &'a Operation, body: Option<&'a Value>) -> Self {
        let definition = &operation.definition;
        let mut request = Self {
            method: operation.method,
            origin: &reader.origin,
            target: operation.path.clone(),
            headers: Vec::new(),
            demo_cookie: reader.demo_token.as_ref().map(DemoToken::cookie),
            has_session: false,
            body,
        };

        for (scheme_name, scheme) in document.security_schemes(definition) {
            if scheme["in"] == "cookie" {
                request.has_session = true;
            } else if requires_authentication(definition) {
                request.headers.push(credential_header(reader, scheme_name, scheme));
            }
        }

        let mut query = form_urlencoded::Serializer::new(String::new());
        for parameter in document.parameters(definition).filter(|parameter| parameter["required"] == true) {
            let (name, example) = (text(&parameter["name"]), text(&parameter["example"]));
            match parameter["in"].as_str() {
                Some("path") => request.target = request.target.replace(&format!("{{{name}}}"), &example),
                Some("query") => _ = query.append_pair(&name, &example),
                _ => request.headers.push((name, HeaderValue::Text(example))),
            }
        }
        let query = query.finish();
        if !query.is_empty() {
            request.target = format!("{}?{query}", request.target);
        }

        if body.is_some() {
            request.headers.push(("content-type".to_owned(), HeaderValue::Text("application/json".to_owned())));
        }
        request
    }

    /// Returns whether the program has to start a session before it sends this request.
    fn needs_new_session(&self) -> bool {
        self.has_session && (self.method, self.target.as_str()) != ("GET", SESSION)
    }

    /// Returns the value of the `Cookie` header as an expression, which is the same in JavaScript and in Python. Both
    /// programs keep the session's cookie in the variable `cookie`.
    fn cookie_expression(&self) -> Option<String> {
        match (&self.demo_cookie, self.needs_new_session()) {
            (Some(demo), true) => Some(format!("cookie + {}", literal(&format!("; {demo}")))),
            (Some(demo), false) => Some(literal(demo)),
            (None, true) => Some("cookie".to_owned()),
            (None, false) => None,
        }
    }
}

fn credential_header(reader: &Reader, scheme_name: &str, scheme: &Value) -> (String, HeaderValue) {
    let authorization = |value| ("authorization".to_owned(), value);
    if scheme["in"] == "header" {
        let name = variable_name(scheme_name);
        let value = reader.credential(&name).map_or(HeaderValue::Variable { prefix: "", name }, HeaderValue::Text);
        (text(&scheme["name"]), value)
    } else if scheme["scheme"] == "bearer" {
        authorization(HeaderValue::Variable { prefix: "Bearer ", name: variable_name(scheme_name) })
    } else {
        authorization(HeaderValue::Basic)
    }
}

/// Returns the environment variable for a security scheme, such as `API_KEY` for `apiKey`.
pub(super) fn variable_name(scheme_name: &str) -> String {
    let letters = scheme_name.chars();
    letters
        .flat_map(|letter| [letter.is_uppercase().then_some('_'), Some(letter.to_ascii_uppercase())])
        .flatten()
        .collect()
}

/// Returns a string literal that JavaScript and Python both understand.
fn literal(text: &str) -> String {
    Value::from(text).to_string()
}
