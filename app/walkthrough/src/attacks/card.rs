//! The cards that draw each attack on a step, from the attacker to the portal, and the form that runs one.

use postern_core::model::{FactorKind, Refusal};
use postern_identity::i18n::{Message, SLOT};
use postern_sign_in::factors::oath::code_label;
use postern_web::ui::prelude::*;

use super::outcome::{Attack, FAKE_SITE};
use super::target::{AttackServices, AttackState, Target};

/// The attack that a form runs, the kind of factor, and its step.
#[derive(Clone)]
pub struct FormScope(Attack, FactorKind, Page);

/// Returns the forms of a step.
pub fn routes(kind: FactorKind, page: Page) -> Routes {
    let form = |attack| {
        let routes = Routes::new().form(page, Guard::FACTOR_FORM, form!(RunAttack).at(scope(&kind, attack)));
        routes.provide(FormScope(attack, kind.clone(), page))
    };
    Attack::ALL.into_iter().map(form).collect()
}

fn scope(kind: &FactorKind, attack: Attack) -> String {
    format!("{kind}/{}", attack.id())
}

#[server(prefix = "/forms", endpoint = "try/{scope}", protocol = HtmlForm)]
async fn run_attack(scope: Service<FormScope>, attacks: Service<AttackServices>) -> UiResult {
    let request = request()?;
    let FormScope(attack, ref kind, page) = *scope;
    let state = request.state().await?;

    let target = Target::load(&attacks, &request, &state, kind).await?.ok_or(Refusal::NotEnrolled)?;
    target.run(&attacks.email_codes, &request, &state, attack).await?;

    request.clear_flash().await?;
    Ok(Reply::redirect_to(&format!("{}#{}", with_return_address(page.path()), attack.id())))
}

pub fn attack_cards(target: &Target) -> AnyView {
    view! { <div class="attacks">{Attack::ALL.map(|attack| card(target, attack))}</div> }.into_any()
}

fn card(target: &Target, attack: Attack) -> Option<AnyView> {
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
            view! { <div class=outcome.class()>{outcome.verdict()}<p>{title}</p><p>{text}</p></div> }.into_any()
        }
    };

    let (drawing, arrow) = match attack {
        Attack::Replay => (attackers_copy(target), t!("attack-replay", "arrow")),
        Attack::Phishing => (fake_site(target), t!("attack-phishing", "arrow")),
    };

    let card = view! {
        <section class="card attack" id=attack.id()>
            <h2>{attack.name()}</h2>
            <p class="quiet">{description(target, attack)}</p>
            {drawing}
            <p class="attack-arrow"><Icon name=IconName::ArrowDown />{arrow}</p>
            <div class="drawing">
                <p class="drawing-bar"><b>{t!("attack-portal")}</b>" "{host(&target.origin)}</p>
                {result}
            </div>
        </section>
    };
    Some(card.into_any())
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
    let used = embed(&t!("attack-copy", "used", time = SLOT), view! { <TimeOfDay at=target.used_at /> });

    view! {
        <div class="drawing attacker">
            <p class="drawing-bar"><b>{t!("attack-copy")}</b>" "<Badge text=t!("attack-simulated") tone=Tone::Warning /></p>
            <div class="drawing-body">
                <p class="drawn-field">{copied_answer(target)}</p>
                <p class="quiet">{used}</p>
            </div>
        </div>
    }
    .into_any()
}

/// Renders what a replay sends.
pub fn copied_answer(target: &Target) -> AnyView {
    if target.is_passkey() {
        return t!("attack-copy", "passkey").into_any();
    }
    view! { <Digits code=target.used_answer.as_deref().unwrap_or_default() /> }.into_any()
}

/// Draws the fake site. It is one image to a screen reader, and has nothing to focus.
fn fake_site(target: &Target) -> AnyView {
    let form = if target.is_passkey() {
        view! { <p class="drawn-button"><Icon name=IconName::Key />{t!("webauthn-verify")}</p> }.into_any()
    } else {
        let (_, code) = target.stand_in.enrol(&target.kind);
        let label = if target.is_email() { t!("step-email") } else { code_label(&target.kind) };
        view! {
            <div class="drawn-form">
                <b>{label}</b>
                <p class="drawn-field"><Digits code=code.as_str() /></p>
                <p class="drawn-button">{t!("oath-verify")}</p>
            </div>
        }
        .into_any()
    };

    view! {
        <div class="drawing attacker browser" role="img" aria-label=t!("attack-phishing", "drawing", site = FAKE_SITE)>
            <p class="drawing-bar">{host(FAKE_SITE)}<Badge text=t!("attack-simulated") tone=Tone::Warning /></p>
            <div class="drawing-body"><p class="drawn-brand"><Mark />"Postern"</p>{form}</div>
        </div>
    }
    .into_any()
}

/// Renders an origin without its scheme, as an address bar does.
fn host(origin: &str) -> AnyView {
    let host = origin.split_once("://").map_or(origin, |(_, host)| host);
    view! { <code dir="ltr">{host.to_owned()}</code> }.into_any()
}
