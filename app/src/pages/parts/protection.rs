//! A table of what each factor protects against. On a phone, the same cells are a list of cards.

use leptos::prelude::*;

#[component]
pub fn Protection() -> impl IntoView {
    let threats = [
        t!("comparison-threat-phishing"),
        t!("comparison-threat-theft"),
        t!("comparison-threat-mailbox"),
        t!("comparison-threat-replay"),
    ];
    let rows = [
        (
            t!("comparison-email"),
            [
                (Protects::No, t!("comparison-email", "phishing")),
                (Protects::Partly, t!("comparison-email", "theft")),
                (Protects::No, t!("comparison-email", "mailbox")),
                (Protects::Yes, t!("comparison-email", "replay")),
            ],
        ),
        (
            t!("comparison-totp"),
            [
                (Protects::No, t!("comparison-totp", "phishing")),
                (Protects::Partly, t!("comparison-totp", "theft")),
                (Protects::Yes, t!("comparison-totp", "mailbox")),
                (Protects::Yes, t!("comparison-totp", "replay")),
            ],
        ),
        (
            t!("comparison-hotp"),
            [
                (Protects::No, t!("comparison-hotp", "phishing")),
                (Protects::Partly, t!("comparison-hotp", "theft")),
                (Protects::Yes, t!("comparison-hotp", "mailbox")),
                (Protects::Yes, t!("comparison-hotp", "replay")),
            ],
        ),
        (
            t!("comparison-webauthn"),
            [
                (Protects::Yes, t!("comparison-webauthn", "phishing")),
                (Protects::Partly, t!("comparison-webauthn", "theft")),
                (Protects::Yes, t!("comparison-webauthn", "mailbox")),
                (Protects::Yes, t!("comparison-webauthn", "replay")),
            ],
        ),
    ];
    let rows = rows.map(|(factor, cells)| row(factor, cells, threats.clone())).collect_view();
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
enum Protects {
    Yes,
    Partly,
    No,
}

fn row(factor: String, cells: [(Protects, String); 4], threats: [String; 4]) -> impl IntoView {
    let cells = cells.into_iter().zip(threats).map(|((protects, why), threat)| {
        let (class, answer) = match protects {
            Protects::Yes => ("holds yes", t!("comparison-yes")),
            Protects::Partly => ("holds partly", t!("comparison-partly")),
            Protects::No => ("holds no", t!("comparison-no")),
        };
        view! {
            <td data-threat=threat>
                <strong class=class>{answer}</strong>
                <span>{why}</span>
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
