//! Renders one card for each attack on a walkthrough page, and handles the form that runs an attack.

use postern_web::ui::prelude::*;

use super::outcome::{Attack, AttackOutcome};
use super::target::{AttackServices, AttackState, Target};

/// The state of the form that runs one attack on one kind of factor.
#[derive(Clone)]
pub struct AttackForm {
    attacks: AttackServices,
    attack: Attack,
    kind: FactorKind,
    page: Page,
}

/// Returns the form routes that run each attack on factor `kind` and then redirect to `page`.
pub fn routes(identity: &IdentityServices, kind: &FactorKind, page: Page) -> Router {
    Attack::ALL.into_iter().fold(Router::new(), |router, attack| {
        let state = AttackForm { attacks: AttackServices::new(identity), attack, kind: kind.clone(), page };
        router.merge(Router::new().merge(form::<RunAttack>(page).at(scope(kind, attack))).with_state(state))
    })
}

fn scope(kind: &FactorKind, attack: Attack) -> String {
    format!("{kind}/{}", attack.id())
}

#[server(prefix = "/forms", endpoint = "try/{scope}", protocol = HtmlForm<AttackForm>)]
async fn run_attack() -> UiResult {
    let FactorOwner(visitor) = extract().await?;
    let AttackForm { attacks, attack, kind, page } = RunAttack::state();

    let state = visitor.state().await?;

    let target = Target::load(&attacks, &visitor, &state, &kind).await?.ok_or(Refusal::NotEnrolled)?;
    target.run(&attacks.email_codes, &visitor, &state, attack).await?;

    visitor.clear_flash().await?;
    Ok(Reply::redirect_to(&format!("{}#{}", with_return_address(page.path()), attack.id())))
}

pub fn attack_cards(target: &Target) -> AnyView {
    view! {
        <section class="attacks">
            <h2>{t!("attack-heading")}</h2>
            {Attack::ALL.map(|attack| card(target, attack))}
        </section>
    }
    .into_any()
}

/// Renders an attack with its button, or with its result once it has run.
fn card(target: &Target, attack: Attack) -> Option<AnyView> {
    let (heading, label) = match attack {
        Attack::Replay => (t!("attack-replay", "heading"), t!("attack-replay", "button")),
        Attack::Phishing => (t!("attack-phishing", "heading"), t!("attack-phishing", "button")),
    };

    let result = match target.state(attack) {
        AttackState::NothingToReplay => return None,
        AttackState::Ready => {
            let action = action::<RunAttack>(scope(&target.kind, attack));
            view! { <ButtonForm action label kind=Kind::Outlined /> }.into_any()
        }
        AttackState::Done(outcome) => outcome_view(outcome, &target.kind),
    };

    let card = view! {
        <div class="attack" id=attack.id() tabindex="-1">
            <h3>{heading}</h3>
            <p class="quiet">{description(target, attack)}</p>
            {result}
        </div>
    };
    Some(card.into_any())
}

fn outcome_view(outcome: AttackOutcome, kind: &FactorKind) -> AnyView {
    let Message { title, text } = outcome.reason(kind);
    // Show the longer explanation only for a phished passkey. It tells the visitor that a real browser would stop this
    // attack even before the server sees it.
    let text = (outcome == AttackOutcome::WrongSite).then_some((" ", text));

    view! {
        <div class=outcome.class()>
            <Icon name=outcome.icon() />
            <p><strong>{outcome.verdict()}"."</strong>" "<span>{title}</span>{text}</p>
        </div>
    }
    .into_any()
}

fn description(target: &Target, attack: Attack) -> String {
    match attack {
        Attack::Replay if target.is_passkey() => t!("attack-replay", "passkey"),
        Attack::Replay => t!("attack-replay", "code"),
        Attack::Phishing if target.is_passkey() => t!("attack-phishing", "passkey"),
        Attack::Phishing => t!("attack-phishing", "code"),
    }
}
