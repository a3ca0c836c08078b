//! Links a release for Linux with `sorted-functions.ld`, unless you have chosen a linker, which may not read scripts.

use std::env;

fn main() {
    let variable = |name: &str| env::var(name).unwrap_or_default();
    let flags = variable("CARGO_ENCODED_RUSTFLAGS");
    let has_own_linker = env::var_os("RUSTC_LINKER").is_some() || flags.contains("link");

    println!("cargo::rerun-if-changed=sorted-functions.ld");
    if variable("PROFILE") == "release" && variable("CARGO_CFG_TARGET_OS") == "linux" && !has_own_linker {
        println!("cargo::rustc-link-arg-bins=-T{}/sorted-functions.ld", variable("CARGO_MANIFEST_DIR"));
    }
}
