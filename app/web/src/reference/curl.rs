//! Example `curl` commands for the operations of an OpenAPI document.

use serde_json::Value;

use super::schema::{Document, list, requires_authentication, text};

/// Returns a shell command with the operation's required parameters and example body. Credentials are read from
/// environment variables that are named after their headers, such as `$X_MFA_APIKEY`.
pub(super) fn command(
    document: Document<'_>,
    method: &str,
    path: &str,
    operation: &Value,
    body: Option<&Value>,
) -> String {
    let mut url = text(&document.0["servers"][0]["url"]) + path;
    let mut options = Vec::new();
    let needs_credentials = requires_authentication(operation);
    for scheme in document.security_schemes(operation) {
        let name = text(&scheme["name"]);
        match scheme["in"].as_str() {
            Some("cookie") => options.push("-b cookies.txt -c cookies.txt".to_owned()),
            _ if !needs_credentials => {}
            Some("header") => options.push(format!("-H \"{name}: ${}\"", name.to_uppercase().replace('-', "_"))),
            _ if scheme["scheme"] == "bearer" => options.push("-H \"authorization: Bearer $ADMIN_TOKEN\"".to_owned()),
            _ => options.push("-u \"$ADMIN_USER\"".to_owned()),
        }
    }

    for parameter in list(&operation["parameters"]).filter(|parameter| parameter["required"] == true) {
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
        options.extend(["-H 'content-type: application/json'".to_owned(), format!("-d {}", quote(&body.to_string()))]);
    }

    let first_line = if method == "GET" { format!("curl {url}") } else { format!("curl -X {method} {url}") };
    [vec![first_line], options].concat().join(" \\\n  ")
}

/// Quotes a word for a POSIX shell.
fn quote(word: &str) -> String {
    format!("'{}'", word.replace('\'', r"'\''"))
}
