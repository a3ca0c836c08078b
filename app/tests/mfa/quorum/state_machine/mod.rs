//! Model-based test of the quorum's pages. Four people request, approve, decline, forge, drill, replace their shares
//! and sign out in random order, while time passes. After every step, each of their browsers opens the pages that the
//! step may have changed, and what it is told is compared with [`truth`].
//!
//! `PROPTEST_CASES` sets the number of histories, and `PROPTEST_RNG_SEED` selects other ones.

mod browser;
mod checks;
mod steps;
mod truth;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::time::Duration;

use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use strum::{EnumIter, IntoEnumIterator as _};

use self::browser::BROWSERS;
use self::steps::World;
use crate::harness::accounts::{HOUR, MINUTE};

const DEFAULT_CASES: u32 = 24;
/// The seed with which the default number of histories is known to reach every [`Milestone`].
const DEFAULT_SEED: RngSeed = RngSeed::Fixed(1);

#[derive(Clone, Copy, Debug)]
enum Event {
    RequestCode,
    RequestReplacement,
    Approve(Offer),
    Decline,
    /// The last person who has approved declines.
    ChangeMind,
    /// The requester ends a request for a code, or completes a replacement.
    Finish,
    SetUpDrill,
    AnswerDrill(Offer),
    RestartDrill,
    /// Somebody sends a form with a flawed list of public keys, several times in a row.
    Mistype {
        form: &'static str,
        repeats_key: bool,
        times: usize,
    },
    SignOutOrIn,
    Wait(Duration),
}

/// What a person enters as their share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Offer {
    Current,
    /// Their share from before the last replacement, if there was one.
    Previous,
    Forged,
    /// Their share as it is handed out, encrypted with their own key.
    StillEncrypted,
}

#[derive(Clone, Copy, Debug)]
struct Step {
    event: Event,
    browser: usize,
    /// Which request or drill the event is about, counted from the newest.
    target: usize,
    /// Whether requesters look at their pages afterwards. Only that makes the portal check the shares.
    requesters_look: bool,
}

/// A situation that the histories must reach. Otherwise a portal that refused everything could pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumIter)]
enum Milestone {
    CodeShown,
    ShareWithdrawn,
    DeclinedTooLate,
    ForgeryNoticed,
    RequesterSignedOut,
    DrillAnswered,
    RequestOutdated,
    DrillOutdated,
}

fn any_step() -> impl Strategy<Value = Step> {
    use Offer::{Current, Forged, Previous, StillEncrypted};
    let mistype = (select(&["/quorum/split", "/quorum/redeal"][..]), any::<bool>(), 1..=10_usize);
    let event = prop_oneof![
        2 => Just(Event::RequestCode),
        2 => Just(Event::RequestReplacement),
        9 => Just(Event::Approve(Current)),
        3 => select(&[Forged, Forged, Previous, StillEncrypted][..]).prop_map(Event::Approve),
        3 => Just(Event::Decline),
        2 => Just(Event::ChangeMind),
        4 => Just(Event::Finish),
        2 => Just(Event::SetUpDrill),
        2 => select(&[Current, Current, Previous, Forged][..]).prop_map(Event::AnswerDrill),
        1 => Just(Event::RestartDrill),
        1 => mistype.prop_map(|(form, repeats_key, times)| Event::Mistype { form, repeats_key, times }),
        2 => Just(Event::SignOutOrIn),
        1 => select(vec![MINUTE * 11, HOUR * 5, HOUR * 24 * 31, HOUR * 24 * 401]).prop_map(Event::Wait),
    ];
    (event, 0..BROWSERS.len(), select(&[0, 0, 0, 1, 2][..]), any::<bool>())
        .prop_map(|(event, browser, target, requesters_look)| Step { event, browser, target, requesters_look })
}

async fn run(threshold: usize, steps: &[Step]) -> BTreeSet<Milestone> {
    let mut world = World::new(threshold).await;
    for step in steps {
        let changed = Box::pin(world.apply(*step)).await;
        Box::pin(world.check(changed, step.requesters_look)).await;
    }
    world.milestones
}

#[test]
#[expect(clippy::disallowed_methods, reason = "the test has its own default for proptest's variable")]
fn everybody_is_told_the_truth_after_every_step_of_a_random_history() {
    let defaults = ProptestConfig::default();
    let cases = if std::env::var_os("PROPTEST_CASES").is_some() { defaults.cases } else { DEFAULT_CASES };
    let rng_seed = if defaults.rng_seed == RngSeed::Random { DEFAULT_SEED } else { defaults.rng_seed };
    let config = ProptestConfig { cases, rng_seed, failure_persistence: None, ..defaults };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build().expect("a runtime");
    let reached = RefCell::new(BTreeSet::new());

    proptest!(config, |(threshold in 2..=3_usize, steps in prop::collection::vec(any_step(), 1..=30))| {
        let milestones = runtime.block_on(Box::pin(run(threshold, &steps)));
        reached.borrow_mut().extend(milestones);
    });

    let missed: Vec<_> = Milestone::iter().filter(|milestone| !reached.borrow().contains(milestone)).collect();
    assert!(missed.is_empty() || rng_seed != DEFAULT_SEED || cases < DEFAULT_CASES, "never reached: {missed:?}");
}
