//! Generators for messy user input.

use proptest::prelude::*;

/// White space, dashes and invisible characters.
const FILLERS: &str = " \t\r\n-\u{85}\u{a0}\u{ad}\u{2013}\u{2212}\u{200b}\u{200e}\u{feff}";

/// Randomises the case of a string and inserts ignorable separators.
pub fn spelled(text: String) -> impl Strategy<Value = String> {
    let filler = proptest::sample::select(FILLERS.chars().collect::<Vec<_>>());
    let gap = prop_oneof![3 => Just(None), 1 => filler.prop_map(Some)];
    proptest::collection::vec((gap, any::<bool>()), text.chars().count() + 1).prop_map(move |choices| {
        let mut characters = text.chars();
        let mut spelled = String::new();
        for (gap, is_upper) in choices {
            spelled.extend(gap);
            spelled.extend(
                characters.next().map(|c| if is_upper { c.to_ascii_uppercase() } else { c.to_ascii_lowercase() }),
            );
        }
        spelled
    })
}
