//! The card "Try to attack it".

use postern_core::model::FactorKind;
use postern_web::ui::prelude::*;

use super::outcome::{Attack, AttackOutcome};

/// An attack that a page offers.
pub struct AttackRow {
    pub attack: Attack,
    /// What the attacker does, as one sentence.
    pub description: String,
    /// The path of the form that carries it out.
    pub action: String,
    pub outcome: Option<AttackOutcome>,
    /// Shown below the outcome, if there is one: [`Facts`], paragraphs, or both.
    pub details: Option<AnyView>,
}

#[component]
pub fn AttackCard(kind: FactorKind, rows: Vec<AttackRow>) -> impl IntoView {
    (!rows.is_empty()).then(|| {
        let rows = rows.into_iter().map(|row| attack_row(row, &kind)).collect_view();
        view! {
            <section class="card lesson">
                <h2>{t!("attack-heading")}" "<span class="pill">{t!("attack-heading", "optional")}</span></h2>
                {rows}
            </section>
        }
    })
}

fn attack_row(AttackRow { attack, description, action, outcome, details }: AttackRow, kind: &FactorKind) -> AnyView {
    let label = match attack {
        Attack::Replay => t!("attack-replay", "button"),
        Attack::Phishing => t!("attack-phishing", "button"),
    };
    let result = outcome.map(|outcome| {
        let class = if outcome == AttackOutcome::Worked { "attack-outcome worked" } else { "attack-outcome" };
        let title = format!("{}. {}", outcome.verdict(), outcome.reason(attack, kind));
        view! { <div class=class><p class="strong">{title}</p>{details}</div> }
    });

    view! {
        <div class="attack" id=attack.id()>
            <div class="attack-words">
                <h3>{attack.name()}</h3>
                <p class="quiet">{description}</p>
            </div>
            <ButtonForm once=true action label kind=Kind::Outlined />
            {result}
        </div>
    }
    .into_any()
}
