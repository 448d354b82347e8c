//! The rules for the layout of the workspace that Cargo does not enforce.

use std::fs;
use std::path::{Path, PathBuf};

/// Maximum number of folders between a crate's `src` and a source file.
const MAX_DEPTH: usize = 3;

pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("a readable entry").path())
}

/// Returns the folders of the crates below the root package.
pub fn crates() -> impl Iterator<Item = PathBuf> {
    entries(&root().join("crates")).filter(|path| path.is_dir())
}

/// Returns all files below a folder, except in hidden and generated folders.
pub fn files(folder: &Path) -> Vec<PathBuf> {
    let is_skipped = |path: &Path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with('.') || ["dist", "node_modules", "target"].contains(&&*name)
    };
    let kept = entries(folder).filter(|path| !is_skipped(path));
    kept.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

#[test]
fn no_source_file_is_nested_deeply() {
    let mut checked = 0;
    for source in crates().chain([root().to_owned()]).map(|package| package.join("src")) {
        for file in files(&source) {
            let depth = file.strip_prefix(&source).expect("a file below it").iter().count() - 1;
            assert!(depth <= MAX_DEPTH, "{} is {depth} folders deep", file.display());
            checked += 1;
        }
    }
    assert!(checked > 500, "only {checked} files were found");
}

#[test]
fn the_core_has_no_dependencies() {
    let manifest = include_str!("../../crates/raft/Cargo.toml");
    let tables = manifest.lines().filter(|line| line.starts_with('[') && line.contains("dependencies"));
    assert_eq!(tables.filter(|table| !table.contains("dev-dependencies")).collect::<Vec<_>>(), [""; 0]);
}

/// A package cannot include files from outside its folder, so the run crate has copies.
#[test]
fn shipped_scripts_equal_the_tested_ones() {
    for shipped in raftglass::run::share::SHIPPED {
        let tested = root().join("tests/fixtures/scripts").join(shipped.id).with_extension("raft");
        assert_eq!(shipped.text, fs::read_to_string(tested).expect("a script"), "{}", shipped.id);
    }
}

#[test]
fn page_tests_are_in_feature_folders() {
    let page = root().join("tests/page");
    let mut tests = files(&page);
    tests.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    for test in &tests {
        let has_feature = PAGE_PARTS.iter().any(|part| test.starts_with(page.join(part)));
        assert!(has_feature, "move {} into one of {PAGE_PARTS:?}", test.display());
    }
}

/// The parts of the web app. Each may import only from those after it.
const PAGE_PARTS: [&str; 11] = [
    "app",
    "write_raft",
    "share",
    "embedding",
    "search",
    "panels",
    "traces",
    "learn",
    "stage",
    "timeline",
    "common",
];

/// Returns the parts of the web app that a source file names, given how many modules it is below `page`. A group of
/// imports from `page` itself is returned as an empty name.
fn named_parts(source: &str, depth: usize) -> Vec<&str> {
    let code = source.split("#[cfg(test)]").next().unwrap_or_default();
    let relative = "super::".repeat(depth);
    let mut names = Vec::new();
    for line in code.lines().filter(|line| !line.trim_start().starts_with("//")) {
        let paths = line.split("crate::page::").skip(1).chain(line.split(&relative).skip(1));
        names.extend(paths.filter_map(|path| path.split(|c: char| !c.is_alphanumeric() && c != '_').next()));
    }
    names
}

#[test]
fn imports_of_the_web_app_point_one_way() {
    let page = root().join("src/page");
    let rank = |part: &str| PAGE_PARTS.iter().position(|known| *known == part);
    let (mut checked, mut wrong) = (0, Vec::new());
    for file in files(&page) {
        let path = file.strip_prefix(&page).expect("a file below it").with_extension("");
        let part = path.iter().next().and_then(|part| part.to_str()).expect("a name");
        let own = rank(part).unwrap_or_else(|| panic!("add `{part}` to PAGE_PARTS"));
        let source = fs::read_to_string(&file).expect("a source file");
        for name in named_parts(&source, path.iter().count()) {
            checked += 1;
            if rank(name).is_none_or(|other| other < own) {
                wrong.push(format!("{} imports from `{name}`", path.display()));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
    assert!(checked > 500, "only {checked} imports were found");
}

#[test]
fn the_web_app_does_not_ask_the_dom_for_its_own_state() {
    // The browser closes a dialog by itself, and reports that a frame late.
    let dialog = root().join("src/page/common/widgets/dialog.rs");
    let sources = files(&root().join("src/page"));
    let mut wrong = Vec::new();
    for file in sources.iter().filter(|file| **file != dialog) {
        for line in fs::read_to_string(file).expect("a source file").lines() {
            let finds = line.contains(" find(") || line.contains("query_selector(");
            if finds && [").is_some()", ").is_none()", "Ok(Some(_))"].iter().any(|test| line.contains(test)) {
                wrong.push(format!("{}: {}", file.display(), line.trim()));
            }
        }
    }
    assert!(sources.contains(&dialog));
    assert_eq!(wrong, [""; 0], "add the state to `Screen`");
}
