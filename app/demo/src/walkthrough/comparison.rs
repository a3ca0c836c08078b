//! A table of the threats that each factor protects against. Shown as cards on small screens.

use Protection::{No, Partly, Yes};
use leptos::prelude::*;

#[component]
pub fn Comparison() -> impl IntoView {
    let threats = [
        t!("comparison-threat-phishing"),
        t!("comparison-threat-theft"),
        t!("comparison-threat-mailbox"),
        t!("comparison-threat-replay"),
    ];

    macro_rules! row {
        ($id:literal, $protection:expr) => {{
            let reasons = [t!($id, "phishing"), t!($id, "theft"), t!($id, "mailbox"), t!($id, "replay")];
            row(t!($id), $protection, reasons, threats.clone())
        }};
    }
    let rows = [
        row!("comparison-email", [No, Partly, No, Yes]),
        row!("comparison-totp", [No, Partly, Yes, Yes]),
        row!("comparison-hotp", [No, Partly, Yes, Yes]),
        row!("comparison-webauthn", [Yes, Partly, Yes, Yes]),
    ];
    let threats = threats.map(|threat| view! { <th scope="col">{threat}</th> }).collect_view();

    view! {
        <section class="protection" aria-labelledby="protection">
            <h2 id="protection">{t!("comparison-heading")}</h2>
            <table>
                <caption>{t!("comparison-caption")}</caption>
                <thead>
                    <tr>
                        <th scope="col">{t!("comparison-factor")}</th>
                        {threats}
                    </tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </section>
    }
}

/// Whether a factor protects against a threat.
enum Protection {
    Yes,
    Partly,
    No,
}

fn row(factor: String, protection: [Protection; 4], reasons: [String; 4], threats: [String; 4]) -> impl IntoView {
    let cells = protection.into_iter().zip(reasons).zip(threats).map(|((protection, reason), threat)| {
        let (class, answer) = match protection {
            Yes => ("holds yes", t!("comparison-yes")),
            Partly => ("holds partly", t!("comparison-partly")),
            No => ("holds no", t!("comparison-no")),
        };
        view! {
            <td data-threat=threat>
                <strong class=class>{answer}</strong>
                <span>{reason}</span>
            </td>
        }
    });
    view! {
        <tr>
            <th scope="row">{factor}</th>
            {cells.collect_view()}
        </tr>
    }
}
