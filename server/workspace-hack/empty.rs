//! An empty placeholder. See Cargo.toml for what this package does.
