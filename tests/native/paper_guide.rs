//! Checks the guide to the paper (`paper.md` in the raft crate and `promises.md` in the sim crate).
//!
//! The functions and tests that it names must exist, and the functions' comments must cite the lines of the
//! paper that they implement.

use crate::workspace_layout::{self, crates, root};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The tables of Figure 2, each with its number of lines in the paper.
const FIGURE_2: [(&str, usize); 7] = [
    ("State", 8),
    ("AppendEntries RPC", 5),
    ("RequestVote RPC", 2),
    ("Rules for Servers: All Servers", 2),
    ("Rules for Servers: Followers", 2),
    ("Rules for Servers: Candidates", 4),
    ("Rules for Servers: Leaders", 7),
];

#[test]
fn every_line_of_figure_2_is_cited_by_its_implementation() {
    let tables = tables();
    for (title, lines) in FIGURE_2 {
        let rows = tables.get(title).unwrap_or_else(|| panic!("there is no table {title:?}"));
        assert_eq!(rows.len(), lines, "the lines of Figure 2, {title}");
        for row in rows {
            let line =
                normalize(row[0].trim_start_matches(|c: char| c.is_ascii_digit() || c == '\\' || c == '.'));
            let cited = |comment: &String| {
                normalize(comment).contains(&line)
                    && (comment.contains("Step") || comment.contains("step") || comment.contains("Figure 2"))
            };
            assert!(comments(&row[1]).iter().any(cited), "{} does not cite {:?}", row[1], row[0]);
        }
    }
}

#[test]
fn every_line_of_figure_2_is_at_most_three_calls_away() {
    let sources: Vec<String> = rust_files(&root().join("crates/raft/src")).map(|file| read(&file)).collect();
    let (tables, mut checked_calls) = (tables(), 0);
    for row in FIGURE_2.iter().skip(1).flat_map(|(title, _)| &tables[*title]) {
        let call_path: Vec<&str> =
            row[1].split(" → ").map(|step| step.split('`').nth(1).expect("a name")).collect();
        assert!(call_path[0].starts_with("Raft::"), "{} begins at no call of a host's", row[1]);
        assert!(call_path.len() <= 4, "{} is far away", row[0]);
        for step in call_path.windows(2) {
            let [from, to] = [step[0].trim_start_matches("Raft::"), step[1]];
            let calls = |text: &String| body(text, from).contains(&format!("self.{to}("));
            assert!(sources.iter().any(calls), "{from} does not call {to}");
            checked_calls += 1;
        }
    }
    assert!(checked_calls > 20, "only {checked_calls} calls were looked for");
}

#[test]
fn every_function_named_is_in_the_file_named() {
    let mut named = 0;
    for row in tables().values().flatten() {
        let files = files(&row[1]);
        for name in private_names(&row[1]) {
            let found = files.iter().any(|file| declaration(&read(file), &name).is_some());
            assert!(found, "{name} is not in {files:?}");
            named += 1;
        }
    }
    assert!(named > 50, "only {named} functions were looked for");
}

#[test]
fn every_test_named_exists() {
    let mut named = 0;
    for row in tables().values().flatten() {
        let cell = row.get(2).expect("each table says what holds its lines");
        for (file, sentence) in tests(cell) {
            let mut paths = crates()
                .map(|package| package.join("tests"))
                .chain([root().join("tests/native")])
                .map(|folder| folder.join(&file));
            let text =
                read(&paths.find(|path| path.exists()).unwrap_or_else(|| panic!("there is no tests/{file}")));
            let name = sentence.replace(' ', "_");
            assert!(
                text.contains(&format!("#[test]\nfn {name}(")),
                "there is no test {name} in tests/{file}"
            );
            named += 1;
        }
    }
    assert!(named > 60, "only {named} tests were looked for");
}

#[test]
fn every_section_is_cited_in_the_sources() {
    let sources: String = rust_files(&root().join("crates/raft/src"))
        .chain(rust_files(&root().join("crates/sim/src")))
        .map(|file| read(&file))
        .collect();
    let tables = tables();
    let sections = tables["section"].iter().flat_map(|row| row[0].split([' ', ';', ',']));
    for section in sections.filter(|word| word.starts_with('§')) {
        assert!(sources.contains(section), "{section} is cited nowhere");
    }
}

#[test]
fn helpers_parse_citations_and_names() {
    let text = "/// \"Set currentTerm\n    /// = T, log\\[i\\]\" (Figure 2).\n    #[must_use]\n    pub fn adopt(&self) {}\n\nterm: Term,";
    assert_eq!(
        normalize(&declaration(text, "adopt").expect("it is there")),
        normalize("set currentTerm = T, log[i] (Figure 2)")
    );
    assert_eq!(declaration(text, "adop"), None);
    assert_eq!(declaration(text, "term").as_deref(), Some(""));
    assert_eq!(private_names("[`Raft::term`]; `current_term` in [a.rs](x)"), ["current_term"]);
    assert_eq!(tests("`a/b.rs`: *one two*<br>*three*<br>`c.rs`: *four*").len(), 3);
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

/// Returns the rows of each table in the guide, keyed by its first column header. Each row is a list of
/// cells.
fn tables() -> BTreeMap<String, Vec<Vec<String>>> {
    let text = ["raft/src/paper.md", "sim/src/promises.md"]
        .map(|file| read(&root().join("crates").join(file)))
        .concat();
    let mut tables: BTreeMap<String, Vec<Vec<String>>> = BTreeMap::new();
    let mut title = None;
    for line in text.lines() {
        let Some(row) = line.strip_prefix("| ").and_then(|line| line.strip_suffix(" |")) else {
            title = title.filter(|_| line.starts_with('|'));
            continue;
        };
        let cells: Vec<String> = row.split(" | ").map(str::to_owned).collect();
        match &title {
            None => title = Some(cells[0].clone()),
            Some(title) => tables.entry(title.clone()).or_default().push(cells),
        }
    }
    tables
}

/// Returns the source files that a cell links to.
fn files(cell: &str) -> Vec<PathBuf> {
    let resolve = |name: &str| {
        let defines = |package: &&str| {
            let front_page =
                fs::read_to_string(root().join(format!("crates/{package}/src/lib.rs"))).expect("a crate");
            ["../", "../../"].iter().all(|up| {
                front_page.contains(&format!("[{name}.rs]: {up}src/raftglass_{package}/{name}.rs.html"))
            })
        };
        let package =
            ["raft", "sim"].into_iter().find(defines).unwrap_or_else(|| panic!("[{name}.rs] is not defined"));
        let on_docs_rs = format!(
            "[{name}.rs]: https://docs.rs/raftglass-{package}/latest/src/raftglass_{package}/{name}.rs.html"
        );
        assert!(include_str!("../../src/docs_rs_links.md").contains(&on_docs_rs), "{on_docs_rs} is missing");
        root().join(format!("crates/{package}/src/{name}.rs"))
    };
    cell.split('[').filter_map(|link| link.split_once(".rs]")).map(|(name, _)| resolve(name)).collect()
}

/// Returns the names in backticks that are not links, and that rustdoc therefore does not check.
fn private_names(cell: &str) -> Vec<String> {
    let parts: Vec<&str> = cell.split('`').collect();
    let names = (1..parts.len()).step_by(2).filter(|index| !parts[index - 1].ends_with('['));
    names.map(|index| parts[index].to_owned()).collect()
}

/// Returns the comments of all items that a cell names, from the files that it links to.
fn comments(cell: &str) -> Vec<String> {
    let files: Vec<String> = files(cell).iter().map(|file| read(file)).collect();
    let names = cell.split('`').skip(1).step_by(2).filter_map(|name| name.rsplit("::").next());
    names
        .flat_map(|name| files.iter().filter_map(|text| declaration(text, name)).collect::<Vec<_>>())
        .collect()
}

/// Returns the doc comment and inner comments of a function or field, or `None` if `text` does not declare
/// it.
fn declaration(text: &str, name: &str) -> Option<String> {
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    let declares = |line: &&str| {
        let [function, field] = [format!("fn {name}("), format!("{name}: ")];
        !line.starts_with("//") && (line.contains(&function) || strip_visibility(line).starts_with(&field))
    };
    let index = lines.iter().position(declares)?;
    let above = lines[..index].iter().rev().skip_while(|line| line.starts_with("#["));
    let comment: Vec<&str> = above.map_while(|line| line.strip_prefix("///")).collect();
    let within = body(text, name).lines().filter_map(|line| line.trim().strip_prefix("//"));
    Some(comment.into_iter().rev().chain(within).collect())
}

/// Returns the body of a function, or an empty string if `text` does not declare it.
fn body<'a>(text: &'a str, name: &str) -> &'a str {
    let found = text.split_once(&format!("fn {name}("));
    found.map_or("", |(_, rest)| rest.split("\n    }\n").next().unwrap_or(rest))
}

/// Strips the visibility from a declaration.
fn strip_visibility(line: &str) -> &str {
    line.strip_prefix("pub").map_or(line, |rest| rest.trim_start_matches("(super)").trim_start())
}

/// Normalizes text for comparison: lowercase, with single spaces, and without quotes, backslashes and
/// periods.
fn normalize(text: &str) -> String {
    let text: String = text.chars().filter(|c| !matches!(c, '"' | '\\' | '.')).collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase()
}

/// Returns the tests that a cell names, each as a file below `tests/` and the test's name with spaces.
fn tests(cell: &str) -> Vec<(String, String)> {
    let mut file = String::new();
    let mut tests = Vec::new();
    for part in cell.split("<br>") {
        if let Some(named) = part.split('`').nth(1) {
            file = named.to_owned();
        }
        let sentence = part.split('*').nth(1).unwrap_or_else(|| panic!("no sentence in {part:?}"));
        tests.push((file.clone(), sentence.to_owned()));
    }
    tests
}

fn rust_files(folder: &Path) -> impl Iterator<Item = PathBuf> {
    workspace_layout::files(folder)
        .into_iter()
        .filter(|path| path.extension().is_some_and(|extension| extension == "rs"))
}
