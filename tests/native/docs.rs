//! Tests that the documentation's links lead to existing files and headings, and that its figures match the
//! measurements.

mod limits;
mod lists;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Component, Path, PathBuf};

const FOLDERS: [&str; 9] = [
    "docs",
    "docs/dev",
    "docs/guides",
    "docs/reference",
    "docs/tutorials",
    "examples/autograder",
    "examples/kv_server",
    "benches",
    "tests/released",
];

/// Returns the text of each Markdown page, without code blocks.
fn pages() -> BTreeMap<PathBuf, String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let files = FOLDERS.iter().flat_map(|folder| fs::read_dir(root.join(folder)).expect("the folder"));
    let paths = files
        .map(|file| file.expect("its files").path())
        .chain(["README.md", "CHANGELOG.md", "CONTRIBUTING.md"].map(|page| root.join(page)));
    let pages = paths.filter(|path| path.extension().is_some_and(|kind| kind == "md"));
    pages.map(|path| (path.clone(), prose(&fs::read_to_string(path).expect("UTF-8")))).collect()
}

fn prose(text: &str) -> String {
    let mut fence = None;
    let mut prose = String::new();
    for line in text.lines() {
        let ticks = line.len() - line.trim_start_matches('`').len();
        match fence {
            None if ticks >= 3 => fence = Some(ticks),
            None => prose.extend([line, "\n"]),
            Some(open) if ticks >= open => fence = None,
            Some(_) => {}
        }
    }
    prose
}

/// Returns the anchors that GitHub generates for the headings of a page.
fn anchors(page: &str) -> BTreeSet<String> {
    let headings = page.lines().filter(|line| line.starts_with('#')).map(|line| line.trim_start_matches('#'));
    let anchor = |heading: &str| -> String {
        let kept = heading.trim().chars().filter(|sign| sign.is_alphanumeric() || " -_".contains(*sign));
        kept.flat_map(char::to_lowercase).map(|sign| if sign == ' ' { '-' } else { sign }).collect()
    };
    headings.map(anchor).collect()
}

/// Resolves `..` components, so that `docs/dev/../page.md` becomes `docs/guides/web-app.md`.
fn normalize(path: &Path) -> PathBuf {
    path.components().fold(PathBuf::new(), |mut normalized, part| {
        if part == Component::ParentDir {
            normalized.pop();
        } else {
            normalized.push(part);
        }
        normalized
    })
}

#[test]
fn all_links_resolve() {
    let pages = pages();
    assert!(pages.len() > 18, "{} pages", pages.len());
    for (path, text) in &pages {
        let links = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains("://")) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target =
                if file.is_empty() { path.clone() } else { normalize(&path.parent().unwrap().join(file)) };
            assert!(target.exists(), "{}: {link} is not there", path.display());
            let headings = pages.get(&target).map(|page| anchors(page));
            assert!(
                anchor.is_empty() || headings.is_some_and(|headings| headings.contains(anchor)),
                "{}: {link} has no such heading",
                path.display()
            );
        }
    }
}

#[test]
fn the_readme_s_comparisons_follow_from_the_measurements() {
    let (readme, speed) = (include_str!("../../README.md"), include_str!("../../docs/reference/speed.md"));
    let ratio = |row: &str, from_the_end: usize| -> f64 {
        row.rsplit('|').nth(from_the_end).expect("a cell").trim().parse().expect("a number")
    };

    assert!(readme.contains("faster than raft-rs"));
    let (_, table) = speed.split_once("| × raft 0.7 | × raft-io 1.0 |\n").expect("the table of commits");
    let rows = table.lines().skip(1).take_while(|line| line.starts_with('|'));
    let lowest = rows.map(|row| ratio(row, 2)).reduce(f64::min).expect("a row");
    assert!(lowest > 1.0, "the core has {lowest} times the rate of raft-rs");

    assert!(
        readme.contains("more writes per second than etcd. With many clients, it is about twice as fast")
    );
    let (_, table) = speed.split_once("| `kv_server` ÷ etcd |\n").expect("the table of the service");
    for (row, least) in table.lines().skip(1).zip([1.0, 1.9, 1.9, 1.9]) {
        assert!(ratio(row, 1) > least, "{row}");
    }

    assert!(readme.contains("beats openraft with thousands of clients, but can be slower with few"));
    let [with_one, with_thousands] = [1, 4096].map(|clients| {
        let rows = speed.lines().filter(|line| line.starts_with(&format!("| {clients} | openraft")));
        rows.map(|row| ratio(row, 1)).reduce(f64::min).expect("a row")
    });
    assert!(with_one < 1.0 && with_thousands > 1.0, "{with_one} and {with_thousands} times openraft's rate");
}

#[test]
fn days_until_a_log_fills_the_memory_follow_from_the_measurements() {
    let guide = include_str!("../../docs/guides/operating-a-service.md");
    let prose = guide.split_whitespace().collect::<Vec<_>>().join(" ");
    for (command, ending) in [("16 B", " days with commands of 16 B"), ("1 kB", " days with 1 kB")] {
        let row = guide.lines().find(|line| line.starts_with(&format!("| {command} |"))).expect("the row");
        let memory = row.split('|').nth(2).expect("the memory per million commands").trim();
        let gigabytes = match memory.split_once(' ').expect("a unit") {
            (number, "MB") => number.parse::<f64>().expect("a number") / 1000.0,
            (number, _) => number.parse().expect("a number"),
        };
        let days = 4.0 / gigabytes * 1e6 / 10.0 / 86_400.0;

        let (before, _) = prose.split_once(ending).expect("the sentence");
        let stated: f64 = before.rsplit(' ').next().expect("a word").parse().expect("a number");
        assert!((stated / days - 1.0).abs() < 0.05, "{stated} days with {command}, not {days}");
    }
}

#[test]
fn tutorial_and_rustdoc_begin_with_the_same_program_of_at_most_30_lines() {
    let first_program = |page: &'static str| {
        page.split("```").find_map(|block| block.trim_start_matches("rust").strip_prefix("\nuse "))
    };
    let program = first_program(include_str!("../../docs/tutorials/build-a-service.md")).expect("a program");
    assert!(program.lines().count() <= 30);
    assert_eq!(first_program(include_str!("../../src/getting_started.md")), Some(program));
}

#[test]
fn readme_is_short_and_quotes_the_tested_example() {
    let readme = include_str!("../../README.md");
    assert!(readme.lines().count() <= 100);
    let snippet =
        readme.split("```rust").nth(1).and_then(|rest| rest.split("```").next()).expect("a snippet");
    let compact = |text: &str| text.split_whitespace().collect::<String>();
    assert!(compact(include_str!("../../src/getting_started.md")).contains(&compact(snippet)));
}
