//! A folded table of the threats that visitors cannot try out. Shown as cards on small screens.

use Protection::{No, Partly, Yes};
use postern_web::ui::prelude::*;

#[component]
pub fn Comparison() -> impl IntoView {
    let threats = [t!("comparison-threat-theft"), t!("comparison-threat-mailbox")];

    let lock = || (Partly, t!("comparison-theft"));
    let separate = || (Partly, t!("comparison-theft", "separate"));
    let no_email = || (Yes, t!("comparison-mailbox"));
    let rows = [
        row(t!("step-email"), [lock(), (No, t!("comparison-mailbox", "email"))], &threats),
        row(t!("step-totp"), [lock(), no_email()], &threats),
        row(t!("step-hotp"), [separate(), no_email()], &threats),
        row(t!("step-passkey"), [separate(), no_email()], &threats),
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

fn row(factor: String, answers: [(Protection, String); 2], threats: &[String; 2]) -> AnyView {
    let cells = answers.into_iter().zip(threats.clone()).map(|((protection, reason), threat)| {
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
