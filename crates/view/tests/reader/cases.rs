//! The scripts that the reader opens, and the routes by which they reach the page.

use raftglass_script::script::Script;
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::LESSONS;
use std::fs;
use std::path::{Path, PathBuf};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Route {
    /// `lesson=` or `challenge=`.
    BuiltIn,
    /// `script-url=`, or the element's `src`.
    Linked,
    Inline,
    Dropped,
    /// A link to a run, shared at the script's first text.
    Shared,
    /// The host's `reset(script)`.
    Host,
    /// The simulator, without a script.
    Free,
}

pub const PLAYABLE_FIGURES: &str = "www/learn/raft/play";
pub const ARTICLE_FIGURES: &str = "www/learn/raft/figures";
pub const SAVED_FIGURE: &str = "embed&persist=named&id=figure";

/// Precedes the seed of a generated figure, in place of a path.
const GENERATED: &str = "generated:";

#[derive(Clone, Debug)]
pub struct Case {
    /// The script's path, relative to the repository.
    pub file: String,
    pub route: Route,
    /// The page's other URL parameters.
    pub query: &'static str,
}

impl Case {
    /// Returns free play. Its script only sets the cluster up.
    pub fn free() -> Case {
        Case { file: "www/learn/raft/disk.raft".into(), route: Route::Free, query: "" }
    }

    pub fn generated(seed: u64) -> Case {
        Case { file: format!("{GENERATED}{seed}"), route: Route::Linked, query: "embed" }
    }

    pub fn is_generated(&self) -> bool {
        self.file.starts_with(GENERATED)
    }

    pub fn playable(below: &mut impl FnMut(usize) -> usize) -> Case {
        let files = [scripts_in(PLAYABLE_FIGURES), scripts_in(ARTICLE_FIGURES)].concat();
        let queries = ["", "embed", "embed", SAVED_FIGURE, "panels=script"];
        let route = [Route::Linked, Route::Inline][below(2)];
        Case { file: files[below(files.len())].clone(), route, query: queries[below(queries.len())] }
    }

    pub fn random(below: &mut impl FnMut(usize) -> usize) -> Case {
        let kind = below(4);
        let files: Vec<String> = match kind {
            0 => LESSONS.iter().map(|lesson| format!("www/{}", lesson.path())).collect(),
            1 => CHALLENGES.iter().map(|card| format!("www/{}", card.path())).collect(),
            2 => scripts_in("www/learn/raft"),
            _ => scripts_in("crates/view/tests/reader/scripts"),
        };
        let mut routes = vec![Route::Linked, Route::Linked, Route::Inline, Route::Dropped];
        match kind {
            0 | 1 => routes.extend([Route::BuiltIn; 6]),
            _ => routes.extend([Route::Shared, Route::Host]),
        }
        let route = routes[below(routes.len())];
        let queries: &[&str] = match route {
            Route::Dropped | Route::Shared => &["", "panels=script"],
            Route::Host => &["embed"],
            _ => &[
                "",
                "",
                "panels=script",
                "embed",
                "embed&panels=logs",
                SAVED_FIGURE,
                SAVED_FIGURE,
                "embed&persist=named&id=figure&hide=exits",
                "embed&persist=named&id=figure&at=end",
            ],
        };
        Case { file: files[below(files.len())].clone(), route, query: queries[below(queries.len())] }
    }
}

pub fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

pub fn scripts_in(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(in_repository(folder)).unwrap();
    let mut files: Vec<_> =
        entries.map(|entry| format!("{folder}/{}", entry.unwrap().file_name().display())).collect();
    files.retain(|file| file.ends_with(".raft") && !file.contains("/."));
    files.sort();
    files
}

pub fn load(file: &str) -> Script {
    let text = match file.strip_prefix(GENERATED) {
        Some(seed) => super::generated::figure(seed.parse().unwrap()),
        None => fs::read_to_string(in_repository(file)).unwrap(),
    };
    Script::parse(&text).unwrap()
}
