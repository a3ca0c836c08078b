//! The quick start, which leads from an API key to a verified code.

use leptos::prelude::*;

use super::contents::Area;
use super::demo_key::DemoKey;
use super::example::Reader;
use super::first_calls::FirstCalls;
use super::operation::request_example;
use super::schema::Document;
use crate::ui::components::CodeSnippet;
use crate::ui::path::Page;

const READ_CREDENTIALS: &str =
    "read -rp 'API key: ' API_KEY &&\nread -rsp 'API secret: ' API_SECRET &&\nexport API_KEY API_SECRET";

/// Renders the quick start, if `area` has the operations for TOTP.
pub(super) fn section(document: Document<'_>, area: &Area, reader: &Reader) -> Option<AnyView> {
    let enrol_operation = area.operation("beginClientTotp")?;
    let enrol_url = reader.language.link(&enrol_operation.url);
    let verify_url = reader.language.link(&area.operation("validateClientTotp")?.url);

    let origin = &reader.origin;
    let FirstCalls { enrol, verify, .. } = FirstCalls::new(origin);
    let round_trip = reader.fill_in(format!("{enrol}\n\n{verify}"));
    let shop = reader.fill_in(format!(
        "MFA_API_KEY=$API_KEY \\\nMFA_API_SECRET=$API_SECRET \\\nMFA_URL={origin} \\\n\
         node docs/examples/shop/server.mjs"
    ));

    let section = view! {
        <section id="quick-start">
            <h2>"Quick start"</h2>
            <ol class="quick-steps">
                <li>{key_step(reader)}</li>
                <li>
                    <div>
                        <h3>"Make your first call"</h3>
                        <p>
                            "This call "<a href=enrol_url>"creates a TOTP secret"</a>" for one of your users. The response has "
                            "a QR code to show them, and a "<code>"uuid"</code>" for you to store."
                        </p>
                        <p>
                            "Paste the curl command into a terminal. Or save the program as "<code>"call.mjs"</code>" or "
                            <code>"call.py"</code>", and run it with "<code>"node"</code>" or "<code>"python3"</code>"."
                        </p>
                    </div>
                    <div class="examples">{request_example(document, reader, enrol_operation, "quick-start")}</div>
                </li>
                <li>
                    <div>
                        <h3>"Verify a code"</h3>
                        <p>
                            "At every sign-in, you "<a href=verify_url>"send Postern the code"</a>" that the user has typed. "
                            "These commands create another secret and verify its current code. They need jq, and oathtool "
                            "plays the user’s app."
                        </p>
                    </div>
                    <div class="examples"><CodeSnippet id="verify" title="Bash" code=round_trip /></div>
                </li>
                <li>
                    <div>
                        <h3>"Try a whole application"</h3>
                        <p>
                            "The example shop also has email codes and passkeys. Run it in a copy of Postern’s source code "
                            "with Node 26 or later, and open "<code>"http://localhost:4000"</code>"."
                        </p>
                    </div>
                    <div class="examples"><CodeSnippet id="shop" title="Bash" code=shop /></div>
                </li>
            </ol>
        </section>
    };
    Some(section.into_any())
}

fn key_step(reader: &Reader) -> AnyView {
    if !reader.is_demo {
        return view! {
            <div>
                <h3>"Get an API key"</h3>
                <p>
                    <a href=Page::API_KEYS.path()>"Create an API key"</a>". The examples read the key and its secret from "
                    "two environment variables, which these commands ask for."
                </p>
            </div>
            <div class="examples"><CodeSnippet id="variables" title="Bash" code=READ_CREDENTIALS /></div>
        }
        .into_any();
    }

    let (text, class, label) = if reader.demo_key.is_some() {
        ("Your key is ready. The examples of the MFA API now contain it.", "button outlined", "Create another key")
    } else {
        ("In the demo, one click creates a key and fills it into the examples.", "button filled", "Create a demo key")
    };
    view! {
        <div><h3>"Get an API key"</h3><p>{text}</p></div>
        <form method="post" action=reader.language.link(DemoKey::ACTION)>
            <button type="submit" class=class>{label}</button>
        </form>
    }
    .into_any()
}
