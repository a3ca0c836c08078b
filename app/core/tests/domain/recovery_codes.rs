//! Property tests for parsing hand-copied recovery codes.

use postern_core::factor::recovery_codes::RecoveryCode;
use proptest::prelude::*;

use crate::spelling::spelled;

/// Replaces 0 and 1 with look-alike letters.
fn with_lookalikes(code: &str) -> String {
    code.replace('0', "o").replacen('1', "l", 1).replace('1', "i")
}

proptest! {
    #[test]
    fn code_equality_ignores_formatting(
        (code, input) in "[0-9a-hjkmnp-tv-z]{20}".prop_flat_map(|code| (Just(code.clone()), spelled(with_lookalikes(&code)))),
        other in "[0-9a-hjkmnp-tv-z]{20}",
    ) {
        let canonical: RecoveryCode = code.parse().expect("a code");
        prop_assert_eq!(input.parse::<RecoveryCode>(), Ok(canonical.clone()));
        prop_assert_eq!(canonical.grouped().expose().replace('-', ""), code.clone());
        prop_assert_eq!(other.parse::<RecoveryCode>().expect("a code") == canonical, other == code);
    }

    #[test]
    fn arbitrary_input_is_rejected_or_yields_20_characters(
        input in prop_oneof!["\\PC*", "[0-9A-Za-z \\-\\p{Nd}\\p{Cf}]{18,24}"],
    ) {
        if let Ok(code) = input.parse::<RecoveryCode>() {
            prop_assert_eq!((code.prefix().len(), code.secret().len()), (4, 16));
            prop_assert_eq!(code.grouped().expose().parse(), Ok(code));
        }
    }
}
