//! Reads the version of redb from `Cargo.lock`, because the library does not report it at run time.

const LOCK_FILE: &str = "../../Cargo.lock";

fn main() {
    let lock = std::fs::read_to_string(LOCK_FILE).expect("Cargo.lock can be read");
    let (_, package) = lock.split_once("name = \"redb\"\nversion = \"").expect("redb is locked");
    let (version, _) = package.split_once('"').expect("the version is quoted");

    println!("cargo::rerun-if-changed={LOCK_FILE}");
    println!("cargo::rustc-env=REDB_VERSION={version}");
}
