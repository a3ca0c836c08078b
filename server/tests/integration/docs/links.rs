//! Checks that relative links in the documentation lead to existing files and headings, that readers find every page,
//! and that guides show the files that are tested.

use std::fs;
use std::path::{Path, PathBuf};

const SKIPPED_FOLDERS: [&str; 5] = ["target", "data", "end2end", "node_modules", "test-results"];

pub(super) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Returns the Markdown files below `dir`, without those of build output and installed tools.
pub(super) fn markdown_files(dir: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(dir).expect("a directory").map(|entry| entry.expect("an entry")) {
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = entry.path();
        if name.starts_with('.') || SKIPPED_FOLDERS.contains(&name.as_str()) {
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

fn relative_links(document: &Path) -> Vec<String> {
    let text = prose(document);
    let targets = text.split("](").skip(1).filter_map(|rest| rest.split([')', ' ']).next());
    targets.filter(|link| !link.contains(':')).map(str::to_owned).collect()
}

/// Returns the canonical paths of the Markdown files to which `document` links.
fn linked_pages(document: &Path) -> Vec<PathBuf> {
    let links = relative_links(document);
    let paths = links.iter().filter_map(|link| document.with_file_name(link.split('#').next()?).canonicalize().ok());
    paths.filter(|path| path.extension().is_some_and(|extension| extension == "md")).collect()
}

#[test]
fn relative_links_in_markdown_files_resolve() {
    let mut links = Vec::new();
    for file in markdown_files(&root()) {
        links.extend(relative_links(&file).into_iter().map(|link| (file.clone(), link)));
    }
    assert!(links.iter().any(|(_, link)| link.contains(".md#")), "no links were found");
    links.retain(|(file, link)| !resolves(file, link));
    assert!(links.is_empty(), "broken links: {links:#?}");
}

#[test]
fn every_page_is_in_the_table_of_contents() {
    let docs = root().join("docs");
    let contents = docs.join("SUMMARY.md");
    for file in markdown_files(&docs) {
        let page = file.strip_prefix(&docs).expect("a file below it").display();

        let is_listed = file == contents || prose(&contents).contains(&format!("]({page})"));
        assert!(is_listed, "add {page} to {}", contents.display());
    }
}

#[test]
fn every_page_is_within_two_links_of_the_readme() {
    let mut reached = linked_pages(&root().join("README.md"));
    reached.retain(|page| !page.ends_with("SUMMARY.md"));
    let second_step: Vec<PathBuf> = reached.iter().flat_map(|page| linked_pages(page)).collect();
    reached.extend(second_step);

    let mut pages = markdown_files(&root().join("docs").canonicalize().expect("a folder"));
    pages.retain(|page| !reached.contains(page));
    assert!(pages.is_empty(), "link to these from their reader's entry page: {pages:#?}");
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
fn directory_guide_shows_the_tested_configurations() {
    let guide = "docs/administer/directory.md";

    let text = fs::read_to_string(root().join(guide)).expect("a guide");

    for file in ["openldap.toml", "slapd-access.ldif", "389.toml", "389-access.ldif", "active-directory.toml"] {
        let tested = fs::read_to_string(root().join("deploy/ldap").join(file)).expect("a configuration");
        // A block begins with its language, and is indented in a numbered step.
        let is_tested = |block: &str| block.trim_end().lines().skip(1).map(str::trim_start).eq(tested.lines());
        assert!(text.split("```").any(is_tested), "{guide} has no block that equals deploy/ldap/{file}");
    }
}
