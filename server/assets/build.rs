//! Embeds the assets from `style/` and `public/`, each compressed with brotli and with gzip.

use std::fmt::Write as _;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use brotli::enc::BrotliEncoderParams;
use flate2::Compression;
use flate2::write::GzEncoder;

/// Entries of `public/` that browsers never request.
const EXCLUDED_ENTRIES: [&str; 3] = ["icons", "package.json", "tests"];

/// The frames around a page. Each has its own stylesheet. The API reference and an open vault load their own after
/// that of their frame.
const FRAMES: [&str; 6] = ["card", "site", "employee", "console", "reference", "vault"];

fn main() {
    let root =
        Path::new(&env_var("CARGO_MANIFEST_DIR")).join("../..").canonicalize().expect("the crate is in a workspace");
    let style = watch_path(&root, "style");
    let mut files = FRAMES.map(|frame| (format!("{frame}.css"), stylesheet(&style, frame))).to_vec();
    let public = watch_path(&root, "public");
    collect(&public, &public, &mut files);
    files.sort();
    write_table(&files);
}

fn env_var(name: &str) -> String {
    env::var(name).unwrap_or_else(|_| panic!("cargo sets {name}"))
}

/// Returns `root/name` and tells Cargo to rerun this script when it changes.
fn watch_path(root: &Path, name: &str) -> PathBuf {
    let path = root.join(name);
    println!("cargo::rerun-if-changed={}", path.display());
    path
}

/// Concatenates the CSS files of a frame. Each line of `style/order` names a file, and then the frames that load it.
fn stylesheet(dir: &Path, frame: &str) -> Vec<u8> {
    let order = fs::read_to_string(dir.join("order")).expect("style/order can be read");
    let lines = order.lines().filter_map(|line| line.split_once(' '));
    let names = lines.filter(|(_, frames)| frames.split_whitespace().any(|it| it == frame)).map(|(name, _)| name);
    let read = |name: &str| fs::read_to_string(dir.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"));
    let css: String = names.map(read).collect();

    css.split_inclusive('\n').filter(|line| !is_comment(line)).map(str::trim_start).flat_map(str::bytes).collect()
}

/// Returns whether a line of CSS is one whole comment, which browsers need not download.
fn is_comment(line: &str) -> bool {
    let comment = line.trim().strip_prefix("/*").and_then(|text| text.split_once("*/"));
    comment.is_some_and(|(_, rest)| rest.is_empty())
}

/// Recursively collects the files in `dir`, keyed by their path relative to `root`.
fn collect(root: &Path, dir: &Path, files: &mut Vec<(String, Vec<u8>)>) {
    for entry in fs::read_dir(dir).expect("a directory") {
        let path = entry.expect("an entry").path();
        let name = path.strip_prefix(root).expect("below the root").to_string_lossy().into_owned();
        if EXCLUDED_ENTRIES.contains(&name.as_str()) {
            continue;
        }
        if path.is_dir() {
            collect(root, &path, files);
        } else {
            files.push((name, fs::read(&path).expect("a file")));
        }
    }
}

/// Writes the files and `assets.rs`, the table that `src/lib.rs` includes.
fn write_table(files: &[(String, Vec<u8>)]) {
    let out = PathBuf::from(env_var("OUT_DIR"));
    let mut table = format!("static SOURCES: [Source; {}] = [\n", files.len());
    for (number, (name, content)) in files.iter().enumerate() {
        write!(table, "    Source {{ name: {name:?}, imports: &{:?}", imports(name, content))
            .expect("writing to a String cannot fail");
        for (encoding, body) in [("brotli", brotli(content)), ("gzip", gzip(content))] {
            let file = format!("{number}.{encoding}");
            fs::write(out.join(&file), body).expect("OUT_DIR is writable");
            write!(table, ", {encoding}: include_bytes!({file:?})").expect("writing to a String cannot fail");
        }
        table.push_str(", identity: OnceLock::new() },\n");
    }
    table.push_str("];\n");
    fs::write(out.join("assets.rs"), table).expect("OUT_DIR is writable");
}

/// Returns the names of the modules that a file imports statically: `import "./x.js"` or `import … from "../x.js"`.
fn imports(name: &str, content: &[u8]) -> Vec<String> {
    let resolve = |import: &str| {
        let mut segments: Vec<_> = name.split('/').collect();
        for segment in [".."].into_iter().chain(import.split('/')) {
            match segment {
                "." => {}
                ".." => _ = segments.pop(),
                _ => segments.push(segment),
            }
        }
        segments.join("/")
    };
    let lines = str::from_utf8(content).unwrap_or_default().lines();
    let statements = lines.filter(|line| line.starts_with("import ") || line.starts_with("} from "));
    statements.filter_map(|line| line.split('"').nth(1)).map(resolve).collect()
}

fn brotli(mut content: &[u8]) -> Vec<u8> {
    // The best quality takes ten seconds, which a developer would wait after every change to a stylesheet.
    let quality = if env_var("PROFILE") == "release" { 11 } else { 0 };
    let parameters = BrotliEncoderParams { quality, size_hint: content.len(), ..Default::default() };
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut content, &mut compressed, &parameters).expect("writing to a Vec cannot fail");
    compressed
}

fn gzip(content: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(content).expect("writing to a Vec cannot fail");
    encoder.finish().expect("writing to a Vec cannot fail")
}
