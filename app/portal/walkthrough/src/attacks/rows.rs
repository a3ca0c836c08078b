//! Renders one row per attack on a walkthrough page, and handles the form that runs an attack.

use data_encoding::HEXLOWER;
use postern_core::factor::passkey::AuthenticationResponse;
use postern_web::ui::prelude::*;

use super::outcome::{Attack, AttackOutcome, FAKE_SITE};
use super::target::{AttackServices, AttackState, Target};
use crate::values::{abbreviated, host};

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

pub fn attack_rows(target: &Target) -> AnyView {
    view! { <div class="attacks">{Attack::ALL.map(|attack| row(target, attack))}</div> }.into_any()
}

fn row(target: &Target, attack: Attack) -> Option<AnyView> {
    let result = match target.state(attack) {
        AttackState::NothingToReplay => return None,
        AttackState::Ready => {
            let action = action::<RunAttack>(scope(&target.kind, attack));
            let label = match attack {
                Attack::Replay => t!("attack-replay", "button"),
                Attack::Phishing => t!("attack-phishing", "button"),
            };
            view! { <ButtonForm once=true action label kind=Kind::Outlined /> }.into_any()
        }
        AttackState::Done(outcome) => {
            let Message { title, text } = outcome.reason(&target.kind);
            // Every outcome shows its `title`. Show the longer `text` only if a passkey stopped the phishing attack.
            let text = (outcome == AttackOutcome::WrongSite).then(|| view! { <p>{text}</p> });
            view! { <div class=outcome.class()>{outcome.verdict()}<p>{title}</p>{text}</div> }.into_any()
        }
    };

    let (heading, drawing) = match attack {
        Attack::Replay => (t!("attack-replay", "heading"), attackers_copy(target)),
        Attack::Phishing => (t!("attack-phishing", "heading"), fake_site(target)),
    };

    let row = view! {
        <section class="attack" id=attack.id()>
            <div>
                <h2>{heading}" "<Badge text=t!("attack-simulated") /></h2>
                <p class="quiet">{description(target, attack)}</p>
            </div>
            {drawing}
            <Icon name=IconName::ArrowRight />
            {result}
        </section>
    };
    Some(row.into_any())
}

fn description(target: &Target, attack: Attack) -> String {
    match attack {
        Attack::Replay if target.is_passkey() => t!("attack-replay", "passkey"),
        Attack::Replay => t!("attack-replay", "code"),
        Attack::Phishing if target.is_passkey() => t!("attack-phishing", "passkey"),
        Attack::Phishing => t!("attack-phishing", "code"),
    }
}

fn attackers_copy(target: &Target) -> AnyView {
    view! { <div class="attacker"><b>{t!("attack-copy")}</b><p>{copied_answer(target)}</p></div> }.into_any()
}

/// Renders the already used code or passkey signature that the replay attack submits again.
pub fn copied_answer(target: &Target) -> AnyView {
    let answer = target.used_answer.as_deref().unwrap_or_default();
    if !target.is_passkey() {
        return view! { <Digits code=answer /> }.into_any();
    }

    let response = AuthenticationResponse::parse(answer).ok();
    response.map(|response| abbreviated(&HEXLOWER.encode(response.signature()))).into_any()
}

/// Renders a mock-up of the phishing site. Screen readers announce the mock-up as a single image.
fn fake_site(target: &Target) -> AnyView {
    let content = if target.is_passkey() {
        t!("attack-phishing", "prompt").into_any()
    } else {
        let (_, code) = target.stand_in.enrol(&target.kind);
        view! { <Digits code /> }.into_any()
    };

    view! {
        <div class="attacker" role="img" aria-label=t!("attack-phishing", "drawing", site = FAKE_SITE)>
            <b class="fake-site">{host(FAKE_SITE)}</b>
            <p><Mark />{content}</p>
        </div>
    }
    .into_any()
}
