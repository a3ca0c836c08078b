//! Writes an example as a JavaScript module for Node 26 or later.

use super::{HeaderValue, Request, SESSION, literal};

pub(super) fn write(request: &Request<'_>) -> String {
    let Request { method, origin, target, body, .. } = request;
    let mut lines = if request.needs_new_session() { start_session(request) } else { Vec::new() };

    let cookie = request.cookie_expression().map(|value| ("cookie", value));
    let headers = request.headers.iter().map(|(name, value)| (name.as_str(), expression(value))).chain(cookie);
    let headers: Vec<_> = headers.map(|(name, value)| format!("    {}: {value},", literal(name))).collect();

    lines.push(format!("const url = {};", literal(&format!("{origin}{target}"))));
    lines.push("const response = await fetch(url, {".to_owned());
    lines.push(format!("  method: {},", literal(method)));
    if !headers.is_empty() {
        lines.push(format!("  headers: {{\n{}\n  }},", headers.join("\n")));
    }
    lines.extend(body.map(|body| format!("  body: JSON.stringify({}),", format!("{body:#}").replace('\n', "\n  "))));
    lines.push("});\nconsole.log(response.status, await response.text());".to_owned());

    lines.join("\n")
}

fn start_session(request: &Request<'_>) -> Vec<String> {
    let url = literal(&format!("{}{SESSION}", request.origin));
    let options = request.demo_cookie.as_ref().map(|demo| format!(", {{ headers: {{ cookie: {} }} }}", literal(demo)));
    vec![
        "// Start a session, and keep its cookie for all requests.".to_owned(),
        format!("const session = await fetch({url}{});", options.unwrap_or_default()),
        "const [cookie] = session.headers.get(\"set-cookie\").split(\";\");\n".to_owned(),
    ]
}

fn expression(value: &HeaderValue) -> String {
    match value {
        HeaderValue::Text(text) => literal(text),
        HeaderValue::Variable { prefix: "", name } => format!("process.env.{name}"),
        HeaderValue::Variable { prefix, name } => format!("{} + process.env.{name}", literal(prefix)),
        HeaderValue::Basic => {
            r#""Basic " + btoa(process.env.ADMIN_USER + ":" + process.env.ADMIN_PASSWORD)"#.to_owned()
        }
    }
}
