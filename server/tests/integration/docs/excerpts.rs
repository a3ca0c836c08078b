//! Checks that the Rust code in the guides for contributors is a true copy of the source.

use std::fs;

use super::links::root;

const GUIDES: [&str; 2] = ["CONTRIBUTING.md", "docs/develop/architecture.md"];

/// Returns the lines of `text` without their indentation, which differs between a guide and the source.
fn unindented_lines(text: &str) -> Vec<&str> {
    text.trim().lines().map(str::trim_start).collect()
}

#[test]
fn every_rust_excerpt_equals_the_file_that_it_names() {
    for guide in GUIDES {
        let text = fs::read_to_string(root().join(guide)).expect("a guide");
        let blocks: Vec<&str> = text.split("```").filter_map(|block| block.strip_prefix("rust\n")).collect();
        assert!(!blocks.is_empty(), "{guide} has no excerpts");

        for block in blocks {
            let (caption, code) = block.trim_start().split_once('\n').expect("a caption and some code");
            let path = caption.strip_prefix("// From ").unwrap_or_else(|| panic!("{guide}: start with `// From PATH`"));
            let source = fs::read_to_string(root().join(path)).expect(path);

            let excerpt = unindented_lines(code);
            let is_in_source = unindented_lines(&source).windows(excerpt.len()).any(|lines| lines == excerpt);
            assert!(is_in_source, "{guide} shows code that {path} no longer has:\n{code}");
        }
    }
}
