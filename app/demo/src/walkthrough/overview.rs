//! The factor walkthrough (`/try`) and the home page (`/`), which shows the walkthrough or leads to the sign-in.

use std::sync::Arc;

use postern_identity::sessions::UserSessions;
use postern_web::ui::prelude::*;
use postern_web::ui::{cards, session_view};

use super::comparison::Comparison;
use crate::sample_company::{self, EntryCards, LeaveButton, is_employee};

const SCRIPTS: &[&str] = &["countdown.js"];

pub fn front_routes(walkthrough_is_home: bool) -> Routes {
    let routes = Routes::new().form::<StartOver>(Page::OVERVIEW, &[]);
    if walkthrough_is_home {
        routes.page(Page::OVERVIEW, || load_walkthrough(t!("home-title")))
    } else {
        // That page sends somebody who is signed in on to their applications.
        routes.public_page(Page::OVERVIEW, || async { Ok(Reply::redirect(Page::SIGN_IN)) })
    }
}

pub fn routes() -> Routes {
    Routes::new().page(Page::WALKTHROUGH, || load_walkthrough(t!("walkthrough-title")))
}

async fn load_walkthrough(title: String) -> UiResult {
    let request = request()?;
    let state = request.state().await?;
    let cards = cards(&state, Page::WALKTHROUGH, None);
    if is_employee(&request).await? {
        return Ok(Reply::page(title, &[], employee_view(cards)));
    }

    let can_save = state.address()?.is_some() && state.account().is_none();
    let session = session_view(&state)?;
    Ok(Reply::page(title, SCRIPTS, view! { <WalkthroughPage cards session can_save is_demo=request.app.demo /> }))
}

/// Replaces the session. The new one is created first, so that hitting the per-network rate limit loses no factors.
#[server(prefix = "/forms", endpoint = "session/start-over", protocol = HtmlForm)]
async fn start_over() -> UiResult {
    let (request, sessions) = context::<Arc<UserSessions>>()?;
    request.session.begin().await?;
    sessions.end(&request.context).await?;
    Ok(Reply::redirect(request.app.walkthrough()))
}

/// `can_save` says whether the visitor can save the factors to a new account. Only the demo describes Postern, and
/// leads to the sample company.
#[component]
fn WalkthroughPage(cards: Vec<CardView>, session: SessionView, can_save: bool, is_demo: bool) -> impl IntoView {
    let all_passed = cards.iter().all(|card| card.state.is_passed());
    let is_visitor = session.account.is_none();
    let has_begun = session.has_factors || !is_visitor;

    let (heading, lede) = match session.account {
        Some(_) => (t!("walkthrough-heading"), t!("walkthrough-intro-account")),
        None if all_passed => (t!("walkthrough-heading-verified"), t!("walkthrough-intro-verified")),
        None if is_demo => (t!("walkthrough-heading"), t!("walkthrough-intro-demo")),
        None => (t!("walkthrough-heading"), t!("walkthrough-intro")),
    };
    let action = if has_begun { continue_action(&cards, is_visitor) } else { cards.first().map(start_action) };
    let is_finished = cards.iter().all(|card| card.state != FactorCardState::Next);
    let start_over = is_finished.then_some(StartOver::PATH);

    view! {
        <SingleColumn class="overview">
            <div class="hero"><Heading title=heading lede />{action}</div>
            {card_list(cards)}
            {can_save.then(save_offer)}
            {is_demo.then(sample_company_offer)}
            {(!is_visitor).then(|| view! { <Comparison /> })}
            {has_begun.then(|| view! { <SessionFooter session start_over /> })}
        </SingleColumn>
    }
}

/// Renders the page for the sample employee as for a new visitor, because her factors are not the visitor's progress.
fn employee_view(mut cards: Vec<CardView>) -> AnyView {
    for (step, card) in cards.iter_mut().enumerate() {
        card.state = if step == 0 { FactorCardState::Next } else { FactorCardState::Closed };
    }
    let caption = t!("sample-company-leave", "caption", name = sample_company::EMPLOYEE);
    let action = primary_action(view! { <LeaveButton /> }.into_any(), caption);

    view! {
        <SingleColumn class="overview">
            <div class="hero"><Heading title=t!("walkthrough-heading") lede=t!("walkthrough-intro-demo") />{action}</div>
            {card_list(cards)}
            {sample_company_offer()}
        </SingleColumn>
    }
    .into_any()
}

fn card_list(cards: Vec<CardView>) -> AnyView {
    let cards = cards.into_iter().zip(1..).map(|(card, step)| view! { <FactorCard card step /> }).collect_view();
    view! { <ol class="doors" aria-label=t!("factor-list")>{cards}</ol> }.into_any()
}

/// Renders the page's only primary button above its caption.
fn primary_action(button: AnyView, caption: String) -> AnyView {
    view! { <div class="next-step">{button}<p class="quiet">{caption}</p></div> }.into_any()
}

fn start_action(first: &CardView) -> AnyView {
    let href = first.path;
    let button = view! { <ButtonLink label=t!("walkthrough-start") href icon=IconName::ArrowRight /> };
    primary_action(button.into_any(), t!("walkthrough-start", "text"))
}

fn continue_action(cards: &[CardView], is_visitor: bool) -> Option<AnyView> {
    let next = next_step(cards, Page::WALKTHROUGH.path(), is_visitor)?;
    let verified = cards.iter().filter(|card| card.state.is_passed()).count();
    let caption = t!("walkthrough-progress", verified = verified, total = cards.len());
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

fn sample_company_offer() -> AnyView {
    view! {
        <section class="offer">
            <div class="offer-heading">
                <h2>{t!("walkthrough-company", company = sample_company::NAME)}</h2>
                <p class="quiet small">{t!("walkthrough-company-wait")}</p>
            </div>
            <EntryCards />
        </section>
    }
    .into_any()
}

#[cfg(debug_assertions)]
pub fn samples(samples: &mut postern_web::ui::samples::Samples) {
    use FactorCardState::{Closed, Next, Passed};
    use postern_sign_in::factors::samples::{account_session, factor_cards, session};

    for (name, passed, level) in [("new", 0, 0), ("one", 1, 1), ("both", 2, 2), ("three", 3, 2), ("all", 4, 3)] {
        let mut cards = factor_cards(Closed, Closed, Closed);
        for (index, card) in cards.iter_mut().enumerate().take(passed + 1) {
            card.state = if index < passed { Passed(postern_web::ui::samples::at()) } else { Next };
        }
        cards[0].just_passed = passed == 1;
        let can_save = level > 0;
        let page = || view! { <WalkthroughPage cards session=session(level) can_save is_demo=true /> };
        samples.add(format!("overview-{name}"), "/", page);
    }

    for (name, email, app, session) in [
        ("organisation", Next, Closed, session(0)),
        ("account", Passed(postern_web::ui::samples::at()), Next, account_session(1)),
    ] {
        let cards = factor_cards(email, app, Closed);
        let page = || view! { <WalkthroughPage cards session can_save=false is_demo=false /> };
        samples.add(format!("overview-{name}"), Page::WALKTHROUGH, page);
    }
}
