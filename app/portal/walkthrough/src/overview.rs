//! `/try`: the overview of the walkthrough's steps. The front page `/` either shows this overview or redirects to
//! sign-in.

use postern_core::rules::{Availability, Features};
use postern_web::ui::Learner;
use postern_web::ui::path::API_REFERENCE;
use postern_web::ui::prelude::*;

use crate::company::{CompanyViews, IsEmployee};
use crate::progress::{Door, NextStep, NextStepButton, SessionFooter, SessionSummary, Step, StepState};
use crate::steps::StartDemo;

const SCRIPTS: &[&str] = &["countdown.js"];

pub fn front_routes(walkthrough_is_home: bool) -> Router<IdentityServices> {
    let routes = Router::new().merge(form::<StartOver>(Page::OVERVIEW).allow_remembered());
    if walkthrough_is_home {
        routes.route(
            Page::OVERVIEW.path(),
            get(async |visitor: Visitor| load_walkthrough(&visitor, t!("home-title")).await),
        )
    } else {
        // Redirect everyone to the sign-in page. That page forwards users who are already signed in.
        routes.route(Page::OVERVIEW.path(), get(async || Reply::redirect(Page::SIGN_IN)))
    }
}

pub fn routes() -> Router<IdentityServices> {
    let page = async |Learner(visitor)| load_walkthrough(&visitor, t!("walkthrough-title")).await;
    Page::WALKTHROUGH.router(page)
}

async fn load_walkthrough(visitor: &Visitor, title: String) -> UiResult {
    let state = visitor.state().await?;
    let company = use_context::<CompanyViews>();
    if let Some(company) = company
        && use_context::<IsEmployee>().is_some()
    {
        return Ok(Reply::page(title, &[], employee_view(company, visitor.site.features())));
    }

    let session = SessionSummary::new(&state)?;
    let progress = Progress {
        steps: Step::list(&state, Page::WALKTHROUGH, None),
        is_visitor: session.account.is_none(),
        has_begun: session.has_factors || session.account.is_some(),
        can_save: state.address()?.is_some() && state.account().is_none(),
    };
    Ok(Reply::page(title, SCRIPTS, view! { <WalkthroughPage progress session company /> }))
}

#[server(prefix = "/forms", endpoint = "session/start-over", protocol = HtmlForm<IdentityServices>)]
async fn start_over() -> UiResult {
    let visitor: Visitor = extract().await?;
    visitor.control.restart(&visitor.context).await?;
    Ok(Reply::redirect(visitor.site.walkthrough()))
}

/// How far somebody has come in the walkthrough.
#[derive(Hash)]
struct Progress {
    steps: Vec<Step>,
    is_visitor: bool,
    has_begun: bool,
    /// Whether the visitor can turn their session into an account.
    can_save: bool,
}

/// The page that lists the walkthrough's steps. `company` has the links to the demo's sample company, if this build
/// includes it.
#[component]
fn WalkthroughPage(progress: Progress, session: SessionSummary, company: Option<CompanyViews>) -> impl IntoView {
    let is_finished = progress.steps.iter().all(|step| step.state != StepState::Next);
    let start_over = is_finished.then_some(StartOver::PATH);

    view! {
        <SingleColumn class="overview">
            {prerendered(&progress, progress_view)}
            {company.map(|company| (company.offer)())}
            {progress.has_begun.then(|| view! { <SessionFooter session start_over /> })}
        </SingleColumn>
    }
}

fn progress_view(progress: &Progress) -> AnyView {
    let Progress { ref steps, is_visitor, has_begun, can_save } = *progress;
    let site = site();

    let (heading, lede) = if !is_visitor {
        (t!("walkthrough-heading"), t!("walkthrough-intro-account"))
    } else if steps.iter().all(|step| step.state.is_passed()) {
        (t!("walkthrough-heading-verified"), t!("walkthrough-intro-verified"))
    } else if site.demo {
        (t!("walkthrough-heading"), t!("walkthrough-intro"))
    } else {
        (t!("walkthrough-heading"), t!("walkthrough-intro", "real"))
    };
    let action = if has_begun { continue_button(steps, is_visitor) } else { Some(start_button(site.demo)) };

    view! {
        <div class="hero"><Heading title=heading lede />{action}</div>
        {card_list(steps.clone())}
        {can_save.then(save_offer)}
        {other_systems(site.features())}
    }
    .into_any()
}

/// Renders the walkthrough's overview for a user who is signed in to the demo's ready-made employee account. All steps
/// appear as not started, because the user did not enrol that account's sign-in methods.
fn employee_view(company: CompanyViews, features: Features) -> AnyView {
    let mut steps = Step::all();
    steps[0].state = StepState::Next;
    let action = (company.leave_action)();
    let offer = (company.offer)();

    view! {
        <SingleColumn class="overview">
            <div class="hero"><Heading title=t!("walkthrough-heading") lede=t!("walkthrough-intro") />{action}</div>
            {card_list(steps)}
            {other_systems(features)}
            {offer}
        </SingleColumn>
    }
    .into_any()
}

fn card_list(steps: Vec<Step>) -> AnyView {
    let cards = steps.into_iter().zip(1..).map(|(step, number)| step_card(step, number)).collect_view();
    view! { <ol class="doors" aria-label=t!("factor-list")>{cards}</ol> }.into_any()
}

/// Renders the card that links to a step. `number` is its position in the walkthrough, from 1.
fn step_card(step: Step, number: usize) -> AnyView {
    let Step { name, summary, icon, page, state, just_passed, .. } = step;
    let position = match state {
        StepState::Next if number == 1 => t!("factor-first"),
        StepState::Next => t!("factor-next"),
        StepState::Closed => t!("factor-step", number = number),
        StepState::Passed => t!("factor-verified"),
    };

    view! {
        <li class=format!("door-card {}", state.class())>
            <div class="door-picture"><Door state just_passed /><Icon name=icon /></div>
            <h2><a href=with_return_address(page.path())>{name}</a></h2>
            <p class="promise">{summary}</p>
            <p class="door-step">{position}</p>
        </li>
    }
    .into_any()
}

/// Renders a link to each of Postern's other features (the MFA API, the vault and the quorum), leaving out any that are
/// turned off.
fn other_systems(features: Features) -> Option<AnyView> {
    let systems = [
        (features.mfa_api, IconName::Code, message!("system-mfa-api"), API_REFERENCE),
        (features.vault, IconName::Lock, message!("system-vault"), Page::VAULT.path()),
        (features.quorum, IconName::Users, message!("system-quorum"), Page::QUORUM.path()),
    ];
    let systems = systems.into_iter().filter(|(availability, ..)| *availability != Availability::Off);
    let cards = systems.map(|(_, icon, Message { title, text }, href)| {
        view! {
            <a class="entry-card" href=href>
                <Emblem icon />
                <span class="entry-words"><strong>{title}<Icon name=IconName::ArrowRight /></strong>" "<span>{text}</span></span>
            </a>
        }
    });
    let cards: Vec<_> = cards.collect();

    (!cards.is_empty()).then(|| {
        view! { <section class="other-systems"><h2>{t!("systems-heading")}</h2><div class="entry-cards">{cards}</div></section> }
            .into_any()
    })
}

/// Renders the page's main button, with a caption below it.
pub fn primary_action(button: AnyView, caption: String) -> AnyView {
    view! { <div class="next-step">{button}<p class="quiet">{caption}</p></div> }.into_any()
}

fn start_button(is_demo: bool) -> AnyView {
    let label = t!("walkthrough-start");
    let icon = IconName::ArrowRight;
    let button = if is_demo {
        view! { <ButtonForm action=StartDemo::PATH label icon /> }.into_any()
    } else {
        view! { <ButtonLink href=Page::EMAIL_CODE.path() label icon /> }.into_any()
    };
    primary_action(button, t!("walkthrough-start", "text"))
}

fn continue_button(steps: &[Step], is_visitor: bool) -> Option<AnyView> {
    let next = NextStep::find(steps, Page::WALKTHROUGH, is_visitor)?;
    let verified = steps.iter().filter(|step| step.state.is_passed()).count();
    let caption = t!("walkthrough-progress", verified = verified, total = steps.len());
    Some(primary_action(view! { <NextStepButton next /> }.into_any(), caption))
}

fn save_offer() -> AnyView {
    view! {
        <p class="keep-these">
            <ButtonLink label=t!("walkthrough-keep") href=Page::SAVE_SESSION.path() kind=Kind::Outlined />
            <span class="quiet">{t!("walkthrough-keep-text")}</span>
        </p>
    }
    .into_any()
}
