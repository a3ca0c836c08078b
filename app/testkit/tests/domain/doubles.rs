//! Tests for the manual clock and the seeded random number generator that other tests use.

use std::time::Duration;

use postern_core::port::{Clock as _, Entropy as _};
use postern_testing::{ManualClock, SeededEntropy};

#[test]
fn clock_changes_only_when_it_is_set() {
    let clock = ManualClock::default();
    assert_eq!(clock.now().to_string(), "2001-09-09T01:46:40Z");
    assert_eq!(clock.advance(Duration::from_secs(20)), clock.now());
    assert_eq!(clock.now().to_string(), "2001-09-09T01:47:00Z");
}

#[test]
fn seeded_output_is_deterministic_and_non_repeating() {
    let one = SeededEntropy::new(1);
    let two = SeededEntropy::new(1);
    let other = SeededEntropy::new(2);

    let draw = |from: &SeededEntropy| {
        let mut bytes = [0; 48];
        from.fill(&mut bytes);
        bytes
    };
    let first = draw(&one);

    assert_eq!(first, draw(&two));
    assert_ne!(first, draw(&other));
    assert_ne!(first, draw(&one));
    assert_ne!(first[..16], first[32..]);
}
