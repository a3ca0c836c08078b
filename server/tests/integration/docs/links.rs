//! Checks that relative links in the documentation lead to existing files and headings, that the book has every page,
//! and that guides show the files that are tested.

use std::fs;
use std::path::{Path, PathBuf};

pub(super) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Returns the Markdown files below `dir`, without those of build output and installed tools.
pub(super) fn markdown_files(dir: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(dir).expect("a directory").map(|entry| entry.expect("an entry")) {
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = entry.path();
        if name.starts_with('.') || ["target", "data", "end2end", "node_modules"].contains(&name.as_str()) {
            continue;
        }
        if entry.file_type().expect("a file type").is_dir() {
            files.extend(markdown_files(&path));
        } else if path.extension().is_some_and(|extension| extension == "md") {
            files.push(path);
        }
    }
    files
}

/// Reads a Markdown file without its fenced code blocks.
pub(super) fn prose(path: &Path) -> String {
    fs::read_to_string(path).expect("a text file").split("```").step_by(2).collect()
}

/// Returns the anchor that GitHub generates for a heading.
fn github_anchor(heading: &str) -> String {
    let text = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
    text.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

/// Returns whether `link`, relative to `document`, names an existing file and, if it has a fragment, a heading in it.
fn resolves(document: &Path, link: &str) -> bool {
    let (path, fragment) = link.split_once('#').unwrap_or((link, ""));
    let target = if path.is_empty() { document.to_owned() } else { document.with_file_name(path) };
    let has_heading = || prose(&target).lines().any(|line| line.starts_with('#') && github_anchor(line) == fragment);
    target.exists() && (fragment.is_empty() || has_heading())
}

#[test]
fn relative_links_in_markdown_files_resolve() {
    let mut links = Vec::new();
    for file in markdown_files(&root()) {
        let text = prose(&file);
        let targets = text.split("](").skip(1).filter_map(|rest| rest.split([')', ' ']).next());
        links.extend(targets.filter(|link| !link.contains(':')).map(|link| (file.clone(), link.to_owned())));
    }
    assert!(links.iter().any(|(_, link)| link.contains(".md#")), "no links were found");
    links.retain(|(file, link)| !resolves(file, link));
    assert!(links.is_empty(), "broken links: {links:#?}");
}

#[test]
fn every_page_is_in_its_table_of_contents() {
    let docs = root().join("docs");
    let decisions = docs.join("decisions");
    for file in markdown_files(&docs) {
        let contents = if file.starts_with(&decisions) { decisions.join("README.md") } else { docs.join("SUMMARY.md") };
        let page = file.strip_prefix(contents.parent().expect("a folder")).expect("a file below it").display();

        let is_listed = file == contents || prose(&contents).contains(&format!("]({page})"));
        assert!(is_listed, "add {page} to {}", contents.display());
    }
}

#[test]
fn runbook_links_in_alerts_resolve() {
    let alerts = include_str!("../../../../deploy/monitoring/alerts.yaml");
    let runbooks: Vec<&str> = alerts.lines().filter_map(|line| line.trim().strip_prefix("runbook: ")).collect();
    assert_eq!(runbooks.len(), alerts.matches("- alert:").count());
    for link in runbooks {
        assert!(resolves(&root().join("README.md"), link), "{link}");
    }
}

#[test]
fn directory_guides_show_the_tested_configurations() {
    let guides = [
        ("connect-openldap.md", "openldap.toml"),
        ("connect-openldap.md", "slapd-access.ldif"),
        ("connect-389.md", "389.toml"),
        ("connect-389.md", "389-access.ldif"),
        ("connect-active-directory.md", "active-directory.toml"),
    ];
    for (guide, file) in guides {
        let text = fs::read_to_string(root().join("docs/tasks").join(guide)).expect("a guide");
        let tested = fs::read_to_string(root().join("deploy/ldap").join(file)).expect("a configuration");
        // A block begins with its language, and is indented in a numbered step.
        let is_tested = |block: &str| block.trim_end().lines().skip(1).map(str::trim_start).eq(tested.lines());
        assert!(text.split("```").any(is_tested), "{guide} has no block that equals deploy/ldap/{file}");
    }
}
