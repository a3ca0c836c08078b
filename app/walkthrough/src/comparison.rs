//! A folded table of the threats that visitors cannot try out. Shown as cards on small screens.

use Protection::{No, Partly, Yes};
use postern_web::ui::prelude::*;

#[component]
pub fn Comparison() -> impl IntoView {
    let threats = [t!("comparison-threat-theft"), t!("comparison-threat-mailbox")];

    macro_rules! row {
        ($id:literal, $protection:expr) => {{
            let reasons = [t!($id, "theft"), t!($id, "mailbox")];
            row(t!($id), $protection, reasons, threats.clone())
        }};
    }
    let rows = [
        row!("comparison-email", [Partly, No]),
        row!("comparison-totp", [Partly, Yes]),
        row!("comparison-hotp", [Partly, Yes]),
        row!("comparison-webauthn", [Partly, Yes]),
    ];
    let threats = threats.map(|threat| view! { <th scope="col">{threat}</th> }).collect_view();

    view! {
        <Disclosure summary=t!("comparison-heading")>
            <table class="protection">
                <caption>{t!("comparison-caption")}</caption>
                <thead>
                    <tr>
                        <th scope="col">{t!("comparison-factor")}</th>
                        {threats}
                    </tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </Disclosure>
    }
}

/// Whether a factor protects against a threat.
enum Protection {
    Yes,
    Partly,
    No,
}

fn row(factor: String, protection: [Protection; 2], reasons: [String; 2], threats: [String; 2]) -> AnyView {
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
    .into_any()
}
