//! What the card of attacks says about email codes, TOTP and HOTP.

use postern_core::factor::{email_code, totp};
use postern_core::model::FactorKind;
use postern_web::ui::prelude::*;

use super::card::{AttackCard, AttackRow};
use super::log::AttackLog;
use super::outcome::{Attack, AttackOutcome, FAKE_SITE};

/// The attacks that a visitor can try on one kind of code.
#[derive(Clone)]
pub struct CodeAttacks {
    kind: FactorKind,
    /// The origin of this portal.
    origin: String,
    outcomes: Vec<(Attack, Option<AttackOutcome>)>,
}

impl CodeAttacks {
    pub fn new(request: &RequestContext, log: &AttackLog, kind: FactorKind) -> Self {
        let offered = Attack::offered(request.app.demo);
        let outcomes = offered.iter().map(|attack| (*attack, log.outcome(&kind, *attack))).collect();
        Self { kind, origin: request.app.origin(), outcomes }
    }

    #[cfg(debug_assertions)]
    pub fn sample(kind: FactorKind) -> Self {
        let outcomes =
            vec![(Attack::Replay, Some(AttackOutcome::AlreadyUsed)), (Attack::Phishing, Some(AttackOutcome::Worked))];
        Self { kind, origin: "http://localhost:3000".to_owned(), outcomes }
    }

    /// Renders the card. `action` returns the path of an attack's form, or `None` to leave the attack out.
    pub fn card(&self, action: impl Fn(Attack) -> Option<String>) -> AnyView {
        let row = |&(attack, outcome): &(Attack, Option<AttackOutcome>)| {
            let details = outcome.and_then(|outcome| self.details(attack, outcome));
            Some(AttackRow { attack, description: self.description(attack), action: action(attack)?, outcome, details })
        };
        let rows: Vec<_> = self.outcomes.iter().filter_map(row).collect();
        view! { <AttackCard kind=self.kind.clone() rows /> }.into_any()
    }

    fn description(&self, attack: Attack) -> String {
        match attack {
            Attack::Replay => t!("code-replay"),
            Attack::Phishing if self.kind == email_code::KIND => t!("code-phishing", "email"),
            Attack::Phishing => t!("code-phishing"),
        }
    }

    /// Explains why the verifier answered as it did.
    fn details(&self, attack: Attack, outcome: AttackOutcome) -> Option<AnyView> {
        let text = match (attack, outcome) {
            (Attack::Phishing, AttackOutcome::Worked) => return Some(self.relay_details()),
            (Attack::Replay, AttackOutcome::AlreadyUsed) if self.kind == email_code::KIND => t!("code-replay", "email"),
            (Attack::Replay, AttackOutcome::AlreadyUsed) if self.kind == totp::KIND => t!("code-replay", "totp"),
            (Attack::Replay, AttackOutcome::AlreadyUsed) => t!("code-replay", "hotp"),
            (Attack::Replay, AttackOutcome::Invalid) if self.kind == totp::KIND => t!("code-replay", "expired"),
            _ => return None,
        };
        Some(view! { <p>{text}</p> }.into_any())
    }

    fn relay_details(&self) -> AnyView {
        let origin = self.origin.clone();
        let text = if self.kind == email_code::KIND { t!("code-relayed", "email") } else { t!("code-relayed") };
        view! {
            <Facts>
                <Fact name=t!("code-relayed", "entered")><code class="fake-site" dir="ltr">{FAKE_SITE}</code></Fact>
                <Fact name=t!("code-relayed", "accepted")><code dir="ltr">{origin}</code></Fact>
            </Facts>
            <p>{text}</p>
        }
        .into_any()
    }
}
