//! Leptos does not escape the content of HTML raw text elements, so our code must.

use super::app_code;

/// Elements whose children the renderer does not escape.
const RAW_TEXT: [&str; 3] = ["textarea", "style", "script"];

/// Returns the content of each raw text element in the source, and any builder calls that create one.
fn raw_text_contents(code: &str) -> Vec<String> {
    let mut found = Vec::new();
    for name in RAW_TEXT {
        let open = format!("<{name}");
        let close = format!("</{name}>");
        for (offset, _) in code.match_indices(&open) {
            let rest = &code[offset + open.len()..];
            if !rest.starts_with(|c: char| c.is_whitespace() || c == '>') {
                continue;
            }
            let element = rest.split(&close).next().unwrap_or_default();
            // Attribute expressions may contain `>`, so the opening tag ends at the last `>`.
            let content = element.rsplit_once('>').map_or(element, |(_, content)| content);
            found.push(content.trim().to_owned());
        }
        if code.contains(&format!("html::{name}(")) || code.contains(&format!("::{name}().child(")) {
            found.push(format!("the renderer's function {name}()"));
        }
    }
    found
}

fn is_escaped(content: &str) -> bool {
    content.is_empty() || (content.starts_with("{escape_textarea(") && content.ends_with(")}"))
}

#[test]
fn raw_text_elements_hold_only_escaped_text() {
    let mut element_count = 0;
    for (file, code) in app_code() {
        for content in raw_text_contents(&code) {
            assert!(is_escaped(&content), "{file}: {content:?} is not escaped");
            element_count += 1;
        }
    }
    assert!(element_count >= 3, "{element_count} elements were seen");
}

#[test]
fn scanner_detects_unescaped_text_in_macros_and_builder_calls() {
    for wrong in [
        "<textarea name=name>{value}</textarea>",
        "<textarea\n rows=a.then(|| b > c)\n>\n {value}\n</textarea>",
        "<textarea>{escape_textarea(&a)}{b}</textarea>",
        "<style>{css}</style>",
        "<script>{format!(\"{x}\")}</script>",
        "leptos::html::textarea().child(value)",
    ] {
        assert!(raw_text_contents(wrong).iter().any(|content| !is_escaped(content)), "{wrong}");
    }
    for right in
        ["<script src=a></script>", "<textarea rows=4>{escape_textarea(&value)}</textarea>", "<title>{a}</title>"]
    {
        assert!(raw_text_contents(right).iter().all(|content| is_escaped(content)), "{right}");
    }
}
