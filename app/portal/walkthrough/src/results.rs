//! `/try/results`: the walkthrough's last page, which shows the attack results for each method.

use data_encoding::HEXLOWER;
use postern_core::factor::passkey::AuthenticationResponse;
use postern_core::rules::SignUp;
use postern_web::ui::Learner;
use postern_web::ui::prelude::*;

use crate::attacks::{Answer, Attack, AttackLog, AttackOutcome, AttackServices, AttackState, FAKE_SITE, Target};
use crate::company::CompanyViews;
use crate::comparison::Comparison;
use crate::paths::RESULTS;
use crate::progress::{Door, Step, StepState};
use crate::session_card::{SessionCard, StoreKind};
use crate::values::{abbreviated, monospace};

pub fn routes(store: StoreKind) -> Router<IdentityServices> {
    Router::new()
        // If the session has expired, its results are gone. The page then shows an error, rather than starting a new,
        // empty session.
        .route(RESULTS.path(), get(load_page).layer((Extension(StartSession::IfNoCookie), Extension(store))))
        .merge(form::<RunAttacks>(RESULTS))
}

/// One method's row in the results table. `target` is `None` unless the visitor has a verified method of this kind.
struct Row {
    step: Step,
    target: Option<Target>,
    /// Set if the visitor has verified a method of this kind that is gone.
    gone: Option<Gone>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Gone {
    Removed,
    /// A request for a sign-in code has restarted the session, because it was about to end.
    WithEarlierSession,
}

/// What the banner at the end of the results page offers, once all attacks have run.
#[derive(Clone, Copy)]
enum Ending {
    SampleCompany(CompanyViews),
    SaveToAccount,
    /// Offers to sign in. Used if the visitor has no sign-in methods to save, or if sign-up is closed.
    SignIn,
}

impl Ending {
    fn banner(self) -> AnyView {
        let (Message { title, text }, label, page) = match self {
            Self::SampleCompany(company) => return (company.banner)(),
            Self::SaveToAccount => (message!("results-save"), t!("walkthrough-keep"), Page::SAVE_SESSION),
            Self::SignIn => (message!("results-sign-in"), t!("results-sign-in", "button"), Page::SIGN_IN),
        };

        view! {
            <div class="entry-banner">
                <p class="entry-words"><strong>{title}</strong>" "<span>{text}</span></p>
                <ButtonLink label href=page.path() />
            </div>
        }
        .into_any()
    }
}

fn load_rows(attacks: &AttackServices, visitor: &Visitor, state: &SessionState, log: &AttackLog) -> Vec<Row> {
    let mut rows = Vec::new();
    for step in Step::all() {
        let target = Target::from_log(attacks, visitor, state, &step.kind, log);
        let verified_at = log.verified_at(&step.kind).filter(|_| state.factor_by_kind(&step.kind).is_none());
        let gone =
            verified_at.map(|at| if at < state.session.started_at { Gone::WithEarlierSession } else { Gone::Removed });
        rows.push(Row { step, target, gone });
    }
    rows
}

async fn load_page(
    Learner(visitor): Learner,
    State(identity): State<IdentityServices>,
    Extension(store): Extension<StoreKind>,
) -> UiResult {
    let attacks = AttackServices::new(&identity);
    if visitor.context.is_signed_in() {
        return Ok(Reply::redirect(visitor.site.walkthrough()));
    }

    let state = visitor.state().await?;
    let flash = visitor.flash(RESULTS).await?;
    let log = AttackLog::load(&visitor).await?;
    let rows = load_rows(&attacks, &visitor, &state, &log);
    let was_restarted = rows.iter().any(|row| row.gone == Some(Gone::WithEarlierSession));
    let note = flash
        .note(state.now, &DefaultWording)
        .or_else(|| was_restarted.then(|| NoteView::info(message!("results-restarted"))));
    let session = SessionCard::load(&attacks.email_codes, store, &visitor, &state, &log).await?;

    let can_sign_up = identity.backend.settings.sign_up != SignUp::Closed;
    let ending = match use_context() {
        Some(company) => Ending::SampleCompany(company),
        None if can_sign_up && session.session.has_factors => Ending::SaveToAccount,
        None => Ending::SignIn,
    };
    Ok(Reply::page(t!("results-title"), &["countdown.js"], page_view(rows, note, session, ending)))
}

/// Runs each attack that has no result yet.
#[server(prefix = "/forms", endpoint = "try/attacks", protocol = HtmlForm<IdentityServices>)]
async fn run_attacks() -> UiResult {
    let Learner(visitor) = extract().await?;
    let identity = RunAttacks::state();
    let attacks = AttackServices::new(&identity);

    let state = visitor.state().await?;

    let log = AttackLog::load(&visitor).await?;
    for row in load_rows(&attacks, &visitor, &state, &log) {
        let Some(target) = row.target else { continue };
        for attack in Attack::ALL {
            target.run(&attacks.email_codes, &visitor, &state, attack).await?;
        }
    }
    Ok(Reply::redirect(RESULTS))
}

fn page_view(rows: Vec<Row>, note: Option<NoteView>, mut session: SessionCard, ending: Ending) -> AnyView {
    let targets: Vec<_> = rows.iter().filter_map(|row| row.target.as_ref()).collect();
    let states = || targets.iter().flat_map(|target| Attack::ALL.map(|attack| target.state(attack)));
    let ready = states().filter(|state| *state == AttackState::Ready).count();
    let done = states().filter(|state| matches!(state, AttackState::Done(_))).count();
    let worked = states().filter(|state| *state == AttackState::Done(AttackOutcome::Worked)).count();

    let (title, lede) = if ready > 0 || done == 0 {
        let tried = rows.iter().filter(|row| row.target.is_some() || row.gone.is_some()).count();
        (t!("results-heading", verified = tried, total = rows.len()), t!("results-intro"))
    } else {
        let has_passkey = targets.iter().any(|target| target.is_passkey());
        let lesson = if has_passkey { t!("results-worked", "passkey") } else { t!("results-worked", "codes") };
        (t!("results-worked", worked = worked, total = done), lesson)
    };
    let comparison = (ready == 0).then(|| Comparison { has_demo_key: targets.iter().any(|target| target.is_demo_key) });
    let has_sample_company = matches!(ending, Ending::SampleCompany(_));
    let banner = if ready == 0 { ending.banner() } else { attack_banner(ready, done, has_sample_company) };
    // Avoid two competing offers: if the banner at the end of the page already invites the visitor to save their
    // methods or to sign in, hide the session card's own save button.
    session.can_save &= ready > 0 || has_sample_company;

    view! {
        <SingleColumn class="wide results">
            <Heading title lede />
            <Note note />
            {results_table(rows, comparison)}
            {banner}
            {comparison.map(Comparison::table)}
            {has_sample_company.then(install_link)}
            {session.render()}
        </SingleColumn>
    }
    .into_any()
}

fn results_table(rows: Vec<Row>, comparison: Option<Comparison>) -> AnyView {
    let columns =
        comparison.map(|_| view! { <colgroup><col span="3" /><col class="threat" /><col class="threat" /></colgroup> });
    let groups = comparison.map(|_| {
        view! {
            <tr class="column-groups">
                <td></td>
                <th scope="col" colspan="2">{t!("results-attacks")}</th>
                <th scope="col" colspan="2" class="threat">{t!("comparison-heading")}</th>
            </tr>
        }
    });
    let headings = (Attack::ALL.map(column_heading), comparison.map(|_| Comparison::headings()));
    let rows = rows.into_iter().map(|row| step_row(row, comparison)).collect_view();

    view! {
        <Card class="results-card">
            <table class="results-table" aria-label=t!("results-title")>
                {columns}
                <thead>{groups}<tr><th scope="col">{t!("comparison-method")}</th>{headings}</tr></thead>
                <tbody>{rows}</tbody>
            </table>
            {comparison.map(|_| Comparison::guessing())}
        </Card>
    }
    .into_any()
}

/// Renders the banner whose button runs all remaining attacks. `ready` is the number of attacks still to run, and
/// `done` is the number that have run.
fn attack_banner(ready: usize, done: usize, has_sample_company: bool) -> AnyView {
    let label =
        if done == 0 { t!("results-run", "all", count = ready) } else { t!("results-run", "more", count = ready) };
    let skip = has_sample_company.then(|| {
        view! { <ButtonLink label=t!("results-run", "skip") href=Page::SAMPLE_COMPANY.path() kind=Kind::Quiet /> }
    });

    view! {
        <div class="entry-banner run-attacks">
            <p class="entry-words"><strong>{t!("results-run")}</strong>" "<span>{t!("results-run", "text")}</span></p>
            {skip}
            <ButtonForm action=RunAttacks::PATH label />
        </div>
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

fn step_row(Row { step, target, gone }: Row, comparison: Option<Comparison>) -> AnyView {
    let (door, cells) = if let Some(target) = target {
        let cells = Attack::ALL.map(|attack| attack_cell(&target, attack, step.page));
        (StepState::Passed, cells.into_any())
    } else {
        let text = match gone {
            Some(Gone::Removed) => t!("results-removed"),
            Some(Gone::WithEarlierSession) => t!("results-restarted", "method"),
            None => t!("factor-not-tried"),
        };
        let cell = view! { <td colspan="2"><Badge text />" "{step_link(step.page)}</td> };
        (StepState::Closed, cell.into_any())
    };

    view! {
        <tr>
            <th scope="row"><span class="result-method"><Door state=door />{step.name}</span></th>
            {cells}
            {comparison.map(|comparison| comparison.cells(&step.kind))}
        </tr>
    }
    .into_any()
}

fn attack_cell(target: &Target, attack: Attack, page: Page) -> AnyView {
    let content = match target.state(attack) {
        AttackState::Ready => view! { <p class="not-run">{t!("results-not-run")}</p> }.into_any(),
        AttackState::NothingToReplay => step_link(page),
        AttackState::Done(outcome) => evidence(target, attack, outcome),
    };

    view! { <td data-attack=attack.name()>{content}</td> }.into_any()
}

/// Renders an attack's result as an expandable `<details>` element. All results share one `name` attribute, so the
/// browser keeps only one open.
fn evidence(target: &Target, attack: Attack, outcome: AttackOutcome) -> AnyView {
    let Message { title, text } = outcome.reason(&target.kind);
    let fake_site = view! { <code class="fake-site" dir="ltr">{FAKE_SITE}</code> }.into_any();
    let portal = monospace(target.origin.clone());

    let facts = match attack {
        Attack::Replay => [
            (t!("attack-copy"), target.replayed().map(|answer| copied_answer(target, answer)).into_any()),
            (
                t!("attack-copy", "accepted"),
                target.replayed().map(|it| view! { <TimeOfDay at=it.accepted_at /> }).into_any(),
            ),
        ],
        Attack::Phishing if target.is_passkey() => {
            [(t!("attack-wrong-site", "signed-for"), fake_site), (t!("attack-wrong-site", "expected"), portal)]
        }
        Attack::Phishing => [(t!("attack-relayed", "entered"), fake_site), (t!("attack-relayed", "meant-for"), portal)],
    };
    let facts = facts.map(|(name, value)| view! { <Fact name>{value}</Fact> });

    view! {
        <details class=outcome.class() name="evidence">
            <summary>
                <strong class="status"><Icon name=outcome.icon() />{outcome.verdict()}</strong>
                <Icon name=IconName::ChevronDown />
            </summary>
            <div class="evidence"><p><b>{title}</b>" "{text}</p><Facts>{facts}</Facts></div>
        </details>
    }
    .into_any()
}

/// Renders the used code or signature that the replay attack has sent again.
fn copied_answer(target: &Target, answer: &Answer) -> AnyView {
    let answer = answer.text.expose().as_str();
    if !target.is_passkey() {
        return view! { <Digits code=answer /> }.into_any();
    }

    let response = AuthenticationResponse::parse(answer).ok();
    response.map(|response| abbreviated(&HEXLOWER.encode(response.signature()))).into_any()
}

fn step_link(page: Page) -> AnyView {
    view! { <ButtonLink label=t!("results-do-step") href=page.path() kind=Kind::Quiet /> }.into_any()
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
