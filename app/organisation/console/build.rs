//! Lists the guides in `docs/`, so that the console can embed them without their pictures and examples.

#![expect(clippy::disallowed_methods, reason = "a build script")]

use std::error::Error;
use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

const FOLDERS: [&str; 8] = ["start", "use", "operate", "administer", "recipes", "security", "reference", "develop"];

fn main() -> Result<(), Box<dyn Error>> {
    let mut names = vec!["README".to_owned(), "SUMMARY".to_owned()];
    for folder in FOLDERS {
        println!("cargo::rerun-if-changed=../../../docs/{folder}");
        for entry in fs::read_dir(Path::new("../../../docs").join(folder))? {
            if let Some(name) = entry?.file_name().to_string_lossy().strip_suffix(".md") {
                names.push(format!("{folder}/{name}"));
            }
        }
    }
    names.sort();

    let mut rows = String::new();
    for name in names {
        writeln!(
            rows,
            r#"("{name}", include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/{name}.md"))),"#
        )?;
    }
    fs::write(Path::new(&env::var("OUT_DIR")?).join("guides.rs"), format!("&[{rows}]"))?;
    Ok(())
}
