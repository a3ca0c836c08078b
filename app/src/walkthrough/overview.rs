//! The factor walkthrough (`/try`) and the home page (`/`), which shows the walkthrough or a short introduction.

use super::comparison::Comparison;
use crate::ui::prelude::*;
use crate::ui::{cards, session_view};
use crate::users::Users;
use postern_core::rules::features::Availability;

const SCRIPTS: &[&str] = &["local-time.js", "countdown.js"];

pub fn routes(availability: Availability) -> Routes {
    let front = Routes::new().page(Page::Overview, load_front_page).form::<StartOver>(Page::Overview, &[]);
    let walkthrough = Routes::new().page(Page::Walkthrough, || load_walkthrough(t!("walkthrough-title")));
    if availability == Availability::Off {
        front
    } else {
        front.merge(walkthrough.restrict(availability, Page::Walkthrough))
    }
}

async fn load_front_page() -> UiResult {
    let request = request()?;
    if request.app.walkthrough_is_home {
        return load_walkthrough(t!("home-title")).await;
    }
    let is_signed_in = request.context.is_signed_in();
    let has_walkthrough = request.app.features().walkthrough.check(is_signed_in).is_ok();
    let page = view! { <FrontPage portal=request.app.name() is_signed_in has_walkthrough /> };
    Ok(Reply::page(t!("home-title"), SCRIPTS, page))
}

async fn load_walkthrough(title: String) -> UiResult {
    let request = request()?;
    let state = request.state().await?;
    let can_save = state.address()?.is_some() && state.account().is_none();
    let cards = cards(&state, Page::Walkthrough, None);
    let session = session_view(&state)?;
    Ok(Reply::page(title, SCRIPTS, view! { <WalkthroughPage cards session can_save is_demo=request.app.demo /> }))
}

/// Replaces the session. The new one is created first, so that hitting the per-network rate limit loses no factors.
#[server(prefix = "/forms", endpoint = "session/start-over", protocol = HtmlForm)]
async fn start_over() -> UiResult {
    let (request, users) = context::<Users>()?;
    request.session.begin().await?;
    users.end_session(&request.context).await?;
    Ok(Reply::redirect(request.app.walkthrough()))
}

#[component]
fn FrontPage(#[prop(into)] portal: String, is_signed_in: bool, has_walkthrough: bool) -> impl IntoView {
    let (label, next) =
        if is_signed_in { (t!("home-account"), Page::Account) } else { (t!("home-sign-in"), Page::SignIn) };
    let lede = t!("home-intro", portal = &portal);
    let walkthrough = has_walkthrough
        .then(|| view! { <ButtonLink label=t!("home-walkthrough") href=Page::Walkthrough.path() kind=Kind::Quiet /> });
    view! {
        <SingleColumn class="front">
            <Door state=FactorCardState::Next />
            <Heading title=portal lede=lede />
            <div class="actions">
                <ButtonLink label=label href=next.path() />
                {walkthrough}
            </div>
        </SingleColumn>
    }
}

/// `can_save` says whether the visitor can save the factors to a new account.
#[component]
fn WalkthroughPage(
    cards: Vec<CardView>,
    session: SessionView,
    can_save: bool,
    #[prop(optional)] is_demo: bool,
) -> impl IntoView {
    let all_passed = cards.iter().all(|card| card.state.is_passed());
    // The last step needs a security key, so it can be skipped.
    let is_finished = cards.iter().rev().skip(1).all(|card| card.state.is_passed());
    let next = next_step(&cards, Page::Walkthrough.path(), Page::Walkthrough.path()).filter(|_| !all_passed);
    let (heading, lede) = match session.account {
        Some(_) => (t!("walkthrough-heading"), t!("walkthrough-intro-account")),
        None if all_passed => (t!("walkthrough-heading-verified"), t!("walkthrough-intro-verified")),
        None => (t!("walkthrough-heading"), t!("walkthrough-intro")),
    };
    // Show only one primary button. The next-step link takes precedence over the save link.
    let save = can_save.then(|| save_link(if next.is_some() { Kind::Outlined } else { Kind::Filled }));
    let cards = cards.into_iter().map(|card| view! { <FactorCard card=card /> }).collect_view();
    view! {
        <SingleColumn class="overview">
            <Heading title=heading lede=lede />
            {next.map(|next| view! { <div class="next-step"><NextStepButton next /></div> })}
            {save}
            <ol class="doors" aria-label=t!("factor-list")>
                {cards}
            </ol>
            {is_finished.then(|| view! { <Comparison /> })}
            <SessionFooter session=session start_over=is_finished.then_some(StartOver::PATH) />
        </SingleColumn>
    }
}

fn save_link(kind: Kind) -> AnyView {
    view! {
        <p class="keep-these">
            <ButtonLink label=t!("walkthrough-keep") href=Page::SaveSession.path() kind=kind />
            <span class="quiet">{t!("walkthrough-keep-text")}</span>
        </p>
    }
    .into_any()
}

#[cfg(test)]
pub fn samples(samples: &mut crate::ui::samples::Samples) {
    use crate::factors::samples::{factor_cards, session};
    use FactorCardState::{Closed, Next, Passed};

    samples.add("front", "/", || view! { <FrontPage portal="Postern" has_walkthrough=true is_signed_in=false /> });
    samples.add(
        "front-signed-in",
        "/",
        || view! { <FrontPage portal="Postern" has_walkthrough=true is_signed_in=true /> },
    );
    for (name, passed, level) in [("new", 0, 0), ("one", 1, 1), ("both", 2, 2), ("three", 3, 2), ("all", 4, 3)] {
        let mut cards = factor_cards(Closed, Closed, Closed);
        for (index, card) in cards.iter_mut().enumerate().take(passed + 1) {
            card.state = if index < passed { Passed(crate::ui::samples::at()) } else { Next };
        }
        cards[0].just_passed = passed == 1;
        let page = || view! { <WalkthroughPage cards session=session(level) can_save=matches!(level, 1 | 3) /> };
        samples.add(format!("overview-{name}"), "/", page);
    }
}
