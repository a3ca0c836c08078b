//! `/try/results`: the end of the walkthrough, after any number of steps.

use postern_web::ui::prelude::*;

use crate::attacks::{Attack, AttackLog, AttackOutcome};
use crate::company::CompanyViews;
use crate::comparison::Comparison;
use crate::paths;
use crate::progress::{Door, Step, StepState};
use crate::session_card::SessionCard;

pub fn routes() -> Routes {
    // An expired session says so, instead of showing four skipped steps.
    Routes::new().page_with(SessionPolicy::StartWithoutCookie, paths::RESULTS, load_page)
}

/// A step, with the outcome of each attack that the portal offers.
struct StepResult {
    step: Step,
    attacks: Vec<(Attack, Option<AttackOutcome>)>,
}

async fn load_page() -> UiResult {
    let request = request()?;
    if request.context.is_signed_in() {
        return Ok(Reply::redirect(request.app.walkthrough()));
    }

    let state = request.state().await?;
    let log = AttackLog::load(&request).await?;
    let session = SessionCard::load(&request, &state, &log).await?;

    let steps = Step::list(&state, paths::RESULTS, None).into_iter().map(|step| {
        let attacks = Attack::offered(request.app.demo).iter().map(|&it| (it, log.outcome(&step.kind, it))).collect();
        StepResult { step, attacks }
    });
    Ok(Reply::page(t!("results-title"), &["countdown.js"], page_view(steps.collect(), session, use_context())))
}

fn page_view(steps: Vec<StepResult>, session: SessionCard, company: Option<CompanyViews>) -> AnyView {
    let verified = steps.iter().filter(|result| result.step.state.is_passed()).count();
    let title = t!("results-heading", verified = verified, total = steps.len());
    let columns = Attack::offered(company.is_some()).iter().copied().map(column_heading).collect_view();
    let rows = steps.into_iter().map(step_row).collect_view();

    view! {
        <SingleColumn class="wide results">
            <Heading title lede=t!("results-intro") />
            <Card class="results-card">
                <table class="results-table" aria-label=t!("results-title")>
                    <thead><tr><th scope="col">{t!("results-title")}</th>{columns}</tr></thead>
                    <tbody>{rows}</tbody>
                </table>
                <Comparison />
            </Card>
            {session.render()}
            {company.map(|company| ((company.banner)(), install_link()))}
        </SingleColumn>
    }
    .into_any()
}

fn column_heading(attack: Attack) -> AnyView {
    let meaning = match attack {
        Attack::Replay => t!("results-replay"),
        Attack::Phishing => t!("results-phishing"),
    };
    view! { <th scope="col">{attack.name()}" "<span class="result-detail">{meaning}</span></th> }.into_any()
}

fn step_row(StepResult { step, attacks }: StepResult) -> AnyView {
    let (door, cells) = if step.state.is_passed() {
        let cells = attacks.into_iter().map(|(attack, outcome)| attack_cell(&step, attack, outcome));
        (step.state, cells.collect_view().into_any())
    } else {
        (StepState::Skipped, skipped_cell(step.page.path(), attacks.len()))
    };

    view! {
        <tr>
            <th scope="row"><span class="result-method"><Door state=door />{step.name}</span></th>
            {cells}
        </tr>
    }
    .into_any()
}

fn attack_cell(step: &Step, attack: Attack, outcome: Option<AttackOutcome>) -> AnyView {
    let content = if let Some(outcome) = outcome {
        let (class, icon) = if outcome == AttackOutcome::Worked {
            ("status holds no", IconName::Warning)
        } else {
            ("status holds yes", IconName::ShieldCheck)
        };
        let reason = outcome.reason(attack, &step.kind);
        view! {
            <strong class=class><Icon name=icon />{outcome.verdict()}</strong>" "
            <span class="result-detail">{reason}</span>
        }
        .into_any()
    } else {
        let href = format!("{}#{}", step.page, attack.id());
        view! { <ButtonLink label=t!("results-try") href kind=Kind::Quiet /> }.into_any()
    };

    view! { <td data-attack=attack.name()>{content}</td> }.into_any()
}

fn skipped_cell(path: &'static str, columns: usize) -> AnyView {
    view! {
        <td colspan=columns.to_string()>
            <Badge text=t!("factor-skipped") />" "
            <ButtonLink label=t!("results-do-step") href=path kind=Kind::Quiet />
        </td>
    }
    .into_any()
}

fn install_link() -> AnyView {
    view! {
        <a class="entry-card" href=Page::INSTALL.path()>
            <Emblem icon=IconName::Download />
            <span class="entry-words"><strong>{t!("install-title")}</strong>" "<span>{t!("results-install")}</span></span>
            <Icon name=IconName::ArrowRight />
        </a>
    }
    .into_any()
}

#[cfg(debug_assertions)]
pub fn samples(samples: &mut postern_web::ui::samples::Samples, company: CompanyViews) {
    use crate::progress::samples::{session, steps_with};
    use crate::session_card::StoreKind;

    let passed = StepState::Passed(postern_web::ui::samples::at());
    let outcomes = [[Some(AttackOutcome::AlreadyUsed), None], [None, Some(AttackOutcome::Worked)]];

    for (name, company) in [("results-demo", Some(company)), ("results-organisation", None)] {
        let steps = steps_with(passed, passed, StepState::Next);
        let steps = steps.into_iter().zip(outcomes.into_iter().cycle()).map(|(step, outcomes)| {
            let attacks = Attack::offered(company.is_some()).iter().copied().zip(outcomes).collect();
            StepResult { step, attacks }
        });
        let steps = steps.collect();

        let contents = vec![t!("results-holds", "address"), t!("results-holds", "totp")];
        let session = SessionCard { session: session(2), store: StoreKind::Redis, contents, can_save: true };
        samples.add(name, paths::RESULTS, || page_view(steps, session, company));
    }
}
