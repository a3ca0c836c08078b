//! Records the commit of a release, for `postern --version` and `postern doctor`.

use std::env;
use std::process::Command;

fn main() {
    let [commit, commit_time] = commit().unwrap_or_default();

    println!("cargo::rerun-if-changed=build.rs");
    // No POSTERN_ prefix: Cargo passes these variables to tests, which would parse them as settings.
    println!("cargo::rustc-env=BUILD_COMMIT={commit}");
    println!("cargo::rustc-env=BUILD_COMMITTED={commit_time}");
}

/// Returns the commit hash and Unix time. Release builds only, so that commits do not trigger debug rebuilds.
fn commit() -> Option<[String; 2]> {
    if env::var("PROFILE").ok()? != "release" {
        return None;
    }

    println!("cargo::rerun-if-changed={}", git(&["rev-parse", "--git-path", "logs/HEAD"])?);
    let commit = git(&["log", "-1", "--format=%h %ct"])?;
    let (commit, commit_time) = commit.split_once(' ')?;
    Some([format!(" ({commit})"), commit_time.to_owned()])
}

fn git(args: &[&str]) -> Option<String> {
    let output = Command::new("git").args(args).output().ok().filter(|output| output.status.success())?;
    String::from_utf8(output.stdout).ok().map(|stdout| stdout.trim().to_owned())
}
