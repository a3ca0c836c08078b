//! Rebuilds the crate when a recipe is added. Cargo itself watches only the files that are embedded already.

fn main() {
    println!("cargo::rerun-if-changed=recipes");
}
