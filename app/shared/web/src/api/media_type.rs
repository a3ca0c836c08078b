//! The media type of a request's body (RFC 9110 §8.3.1).

use http::{HeaderMap, HeaderValue, header};

/// JSON (RFC 8259 §11).
pub const JSON: &str = "application/json";
/// Plain text (RFC 2046 §4.1.3).
pub const TEXT: &str = "text/plain";
/// An HTML form without files (URL Standard §5).
pub const FORM: &str = "application/x-www-form-urlencoded";

/// Whether the body of a request has this media type. Ignores case and parameters.
pub fn is(headers: &HeaderMap, media_type: &str) -> bool {
    let declared = headers.get(header::CONTENT_TYPE).map_or_default(HeaderValue::as_bytes);
    let essence = declared.split(|byte| *byte == b';').next().unwrap_or_default();
    essence.trim_ascii().eq_ignore_ascii_case(media_type.as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn media_type_match_ignores_case_and_parameters() {
        let is_json = |declared: &'static str| {
            is(&HeaderMap::from_iter([(header::CONTENT_TYPE, HeaderValue::from_static(declared))]), JSON)
        };

        for json in ["application/json", "Application/JSON", " application/json ; charset=utf-8", "application/json;"] {
            assert!(is_json(json), "{json}");
        }

        for other in ["", "text/json", "application/json5", "application/json, text/html", "x; application/json"] {
            assert!(!is_json(other), "{other}");
        }
        assert!(!is(&HeaderMap::new(), JSON));
    }
}
