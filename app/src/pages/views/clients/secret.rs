//! The only page that shows an API secret.

use leptos::prelude::*;

use crate::pages::parts::{Card, CopyBox, Created, Heading, Note, NoteView, OneButton, Plain};
use postern_core::model::{Secret, Timestamp};

/// The scripts of `public/` that the page loads.
pub const SCRIPTS: &[&str] = &["copy.js"];

#[derive(Debug)]
pub struct SecretView {
    pub key: String,
    pub secret: Secret<String>,
    /// `scheme://host[:port]`.
    pub origin: String,
    pub now: Timestamp,
    /// The target of the form that confirms that the secret is saved. Fields: `key` and `fingerprint`.
    pub save: &'static str,
    /// Identifies the secret without revealing it.
    pub fingerprint: String,
}

pub fn secret(page: SecretView) -> impl IntoView {
    let SecretView { key, secret, origin, now, save, fingerprint } = page;
    let example = example(&origin, &key);
    let hidden = vec![("key", key.clone()), ("fingerprint", fingerprint)];
    view! {
        <Plain class="clients">
            <Heading title=t!("clients-secret-heading") lede=t!("clients-secret-intro") />
            <Note note=NoteView::wait(message!("clients-secret-warning")) />
            <Card class="secret-sheet">
                <CopyBox
                    id="api-secret"
                    text=secret.expose().clone()
                    label=t!("clients-secret")
                    copy=t!("clients-copy-secret")
                    copied=t!("clients-copied")
                    not_copied=t!("clients-not-copied")
                />
                <CopyBox
                    id="api-key"
                    text=key
                    label=t!("clients-key")
                    copy=t!("clients-copy-key")
                    copied=t!("clients-copied")
                    not_copied=t!("clients-not-copied")
                />
                <div class="aside">
                    <h2>{t!("clients-example")}</h2>
                    <p class="quiet">{t!("clients-example-text")}</p>
                    <pre class="key example"><code>{example}</code></pre>
                </div>
                <Created origin=origin on=now />
            </Card>
            <div class="next-step">
                <OneButton once=true action=save label=t!("clients-saved") hidden=hidden />
                <p class="quiet small">{t!("clients-saved-hint")}</p>
            </div>
        </Plain>
    }
}

/// Returns an example command for a shell, which takes the secret from the variable `API_SECRET`.
fn example(origin: &str, key: &str) -> String {
    format!(
        "curl {origin}/api/v1/mfa/totp \\\n  -H \"x-mfa-apikey: {key}\" \\\n  -H \"x-mfa-apisecret: $API_SECRET\" \\\n  -H \"content-type: application/json\" \\\n  -d '{{\"label\": \"ada\"}}'"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn example_names_the_key_and_takes_the_secret_from_a_variable() {
        let example = example("https://door.example.org", "3f9a12c4");
        assert!(example.contains("x-mfa-apikey: 3f9a12c4") && example.contains("x-mfa-apisecret: $API_SECRET"));
        assert!(example.starts_with("curl https://door.example.org/api/v1/mfa/totp "), "{example}");
    }
}
