//! Example `curl` commands for the operations of an OpenAPI document.

use serde_json::Value;

use super::contents::Operation;
use super::schema::{Document, requires_authentication, text};
use crate::session::DemoToken;

/// How a command reaches this portal.
pub(super) struct Server {
    pub origin: String,
    pub demo_token: Option<DemoToken>,
}

/// Returns a shell command with the operation's required parameters and example body. Credentials are read from
/// environment variables that are named after their security schemes, such as `$API_KEY`.
pub(super) fn command(document: Document<'_>, server: &Server, operation: &Operation, body: Option<&Value>) -> String {
    let Operation { method, path, definition, .. } = operation;
    let mut url = format!("{}{path}", server.origin);
    let mut options: Vec<_> = server.demo_token.iter().map(DemoToken::curl_option).collect();
    let needs_credentials = requires_authentication(definition);
    for (scheme_name, scheme) in document.security_schemes(definition) {
        let name = text(&scheme["name"]);
        match scheme["in"].as_str() {
            Some("cookie") => options.push("-b cookies.txt -c cookies.txt".to_owned()),
            _ if !needs_credentials => {}
            Some("header") => options.push(format!("-H \"{name}: ${}\"", variable(scheme_name))),
            _ if scheme["scheme"] == "bearer" => options.push("-H \"authorization: Bearer $ADMIN_TOKEN\"".to_owned()),
            _ => options.push("-u \"$ADMIN_USER\"".to_owned()),
        }
    }

    for parameter in document.parameters(definition).filter(|parameter| parameter["required"] == true) {
        let name = text(&parameter["name"]);
        let example = text(&parameter["example"]);
        if parameter["in"] == "path" {
            url = url.replace(&format!("{{{name}}}"), &example);
        } else if parameter["in"] == "query" {
            options.push(format!("-G --data-urlencode {}", quote(&format!("{name}={example}"))));
        } else {
            options.push(format!("-H {}", quote(&format!("{name}: {example}"))));
        }
    }

    if let Some(body) = body {
        let body = format!("{body:#}").replace('\n', "\n  ");
        options.extend(["-H 'content-type: application/json'".to_owned(), format!("-d {}", quote(&body))]);
    }

    let first_line = if *method == "GET" { format!("curl {url}") } else { format!("curl -X {method} {url}") };
    [vec![first_line], options].concat().join(" \\\n  ")
}

/// Converts a name such as `apiKey` to `API_KEY`.
fn variable(name: &str) -> String {
    let letters =
        name.chars().flat_map(|letter| [letter.is_uppercase().then_some('_'), Some(letter.to_ascii_uppercase())]);
    letters.flatten().collect()
}

/// Quotes a word for a POSIX shell.
fn quote(word: &str) -> String {
    format!("'{}'", word.replace('\'', r"'\''"))
}
