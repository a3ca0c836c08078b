//! The card on the results page that shows what data a visitor's session holds, where it is stored and when it expires.

use postern_core::factor::email_code::Purpose;
use postern_sign_in::factors::email::EmailCodes;
use postern_web::ui::prelude::*;

use crate::attacks::AttackLog;
use crate::devices::mailbox::DemoEmails;
use crate::progress::{SessionBar, SessionSummary, end_session_button};

/// The store that holds the portal's sessions.
#[derive(Clone, Copy, Debug)]
pub enum StoreKind {
    /// The built-in database on the server's disk.
    Embedded,
    /// An external Redis server or cluster.
    Redis,
}

/// The view model of the card that describes the visitor's stored data.
pub(crate) struct SessionCard {
    pub session: SessionSummary,
    pub store: StoreKind,
    /// One line for each kind of data that the session holds.
    pub contents: Vec<String>,
    /// Whether the visitor can keep their enrolled sign-in methods by creating an account.
    pub can_save: bool,
}

impl SessionCard {
    pub async fn load(
        codes: &EmailCodes,
        store: StoreKind,
        visitor: &Visitor,
        state: &SessionState,
        log: &AttackLog,
    ) -> UiResult<Self> {
        let can_save = state.address()?.is_some();
        let has_address = can_save || codes.pending(&visitor.context, Purpose::Prove).await?.is_some();

        let contents = contents(state, log, has_address);
        Ok(Self { session: SessionSummary::new(state)?, store, contents, can_save })
    }

    pub fn render(self) -> AnyView {
        let Self { session: SessionSummary { expires_in_secs, has_factors, .. }, store, contents, can_save } = self;
        let store = match store {
            StoreKind::Embedded => t!("results-store", "embedded"),
            StoreKind::Redis => t!("results-store", "redis"),
        };
        let contents = if contents.is_empty() { vec![t!("results-holds", "nothing")] } else { contents };
        let contents = contents.into_iter().map(|line| view! { <li>{line}</li> }).collect_view();
        let save = can_save.then(|| {
            view! { <ButtonLink label=t!("walkthrough-keep") href=Page::SAVE_SESSION.path() kind=Kind::Quiet /> }
        });

        view! {
            <section class="session-card" aria-labelledby="session">
                <div class="session-card-row">
                    <h2 id="session">{t!("session-label")}</h2>
                    <p class="quiet"><Countdown text=countdown!("results-ends") secs=expires_in_secs short=true /></p>
                    <SessionBar expires_in_secs />
                </div>
                <Facts>
                    <Fact name=t!("results-store")>{store}<br />{t!("results-deleted")}</Fact>
                    <Fact name=t!("results-holds")><ul class="session-contents">{contents}</ul></Fact>
                </Facts>
                <div class="session-card-row">{save}{end_session_button(has_factors)}</div>
            </section>
        }
        .into_any()
    }
}

/// Returns one line for each kind of data that the walkthrough has stored about the visitor. Unfinished enrolments
/// count as sign-in methods here.
fn contents(state: &SessionState, log: &AttackLog, has_address: bool) -> Vec<String> {
    let has_emails = use_context().is_some_and(|DemoEmails(emails)| !emails.is_empty());
    let methods = catalog().iter().filter(|factor| state.factor_by_kind(&factor.kind()).is_some()).count();
    let has_answers = catalog().iter().any(|factor| log.verified_at(&factor.kind()).is_some());

    let lines = [
        (has_address, t!("results-holds", "address")),
        (has_emails, t!("results-holds", "emails")),
        (methods > 0, t!("results-holds", "methods", count = methods)),
        (has_answers, t!("results-holds", "answers")),
        (log.has_outcomes(), t!("results-holds", "outcomes")),
    ];
    lines.into_iter().filter_map(|(is_held, line)| is_held.then_some(line)).collect()
}
