//! Writes an example as a `curl` command for a POSIX shell.

use super::{HeaderValue, Request, SESSION};

pub(super) fn write(request: &Request<'_>) -> String {
    let Request { method, origin, target, headers, demo_cookie, has_session, body } = request;
    let url = if target.contains('?') { quote(&format!("{origin}{target}")) } else { format!("{origin}{target}") };
    let mut lines = vec![if *method == "GET" { format!("curl {url}") } else { format!("curl -X {method} {url}") }];

    lines.extend(demo_cookie.iter().map(|cookie| format!("-b {cookie}")));
    lines.extend(has_session.then(|| "-b cookies.txt -c cookies.txt".to_owned()));
    lines.extend(headers.iter().map(|(header, value)| match value {
        HeaderValue::Text(text) => format!("-H {}", quote(&format!("{header}: {text}"))),
        HeaderValue::Variable { prefix, name } => format!("-H \"{header}: {prefix}${name}\""),
        // Leave the password out of the command, so that curl prompts for it.
        HeaderValue::Basic => "-u \"$ADMIN_USER\"".to_owned(),
    }));
    lines.extend(body.map(|body| format!("-d {}", quote(&format!("{body:#}").replace('\n', "\n  ")))));

    let command = lines.join(" \\\n  ");
    if request.needs_new_session() { start_session(request) + &command } else { command }
}

/// Returns the commands that start a session, unless the cookie jar has one that is still valid. Keeping that session
/// lets one example follow another. The second command sends no session cookie, because the portal refuses to start a
/// session for a request with the cookie of one that has ended.
fn start_session(request: &Request<'_>) -> String {
    let demo = request.demo_cookie.as_ref().map_or_default(|cookie| format!(" -b {cookie}"));
    let curl = format!("curl -sf {}{SESSION}{demo}", request.origin);
    format!("{curl} \\\n  -b cookies.txt -c cookies.txt > /dev/null ||\n{curl} \\\n  -c cookies.txt > /dev/null\n\n")
}

fn quote(word: &str) -> String {
    format!("'{}'", word.replace('\'', r"'\''"))
}
