//! The tests of `postern-core` that need the doubles or random input. They are in this package because Cargo would
//! optimise them together with that one, which takes far longer than running them.
//!
//! `PROPTEST_CASES` sets the number of inputs for each property (256 by default) and `PROPTEST_RNG_SEED` the seed of
//! their generator, which is fixed in `make`. A failing input is reduced to a minimal one and printed.

mod addresses;
mod doubles;
mod engine;
mod memory_store;
mod passkeys;
mod recovery_codes;
mod sealing;
mod setup_keys;
mod spelling;
mod throttle;
