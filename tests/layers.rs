//! The modules of `src/` depend only downwards, and only the upper ones use web crates.

use std::fs;
use std::path::{Path, PathBuf};

/// From the top down; each may use those after it.
const MODULES: [&str; 19] = [
    "cli", "ui", "embed", "exam", "text", "browser", "run", "practice", "search", "script", "lab", "sim",
    "kv", "node", "store", "wire", "trace", "raft", "typed",
];

/// The layers inside a module, from the top down; each may use those after it.
const INSIDE: [(&str, &[&str]); 2] = [
    ("ui", &["shell", "picture", "panels", "learn", "timeline", "stage", "kit"]),
    (
        "sim",
        &[
            "journal",
            "history",
            "chaos",
            "replay",
            "world",
            "invariants",
            "record",
            "client",
            "server",
            "action",
        ],
    ),
];

/// The folder whose parts do not use each other, but for this one: it says how a panel is written.
const APART: (&str, &str) = ("panels", "panel");

/// The modules that may use web crates.
const WEB_MODULES: [&str; 4] = ["cli", "ui", "embed", "browser"];

/// The crates that only a browser can run.
const WEB_CRATES: [&str; 7] =
    ["web_sys", "js_sys", "yew", "gloo_events", "gloo_timers", "wasm_bindgen", "wasm_bindgen_futures"];

#[test]
fn no_module_uses_one_above_it_or_the_web() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let files = rust_files(&source);
    assert!(files.len() > 2, "the sources were not found");
    let breaches: Vec<String> = files
        .iter()
        .flat_map(|file| {
            let inside = file.strip_prefix(&source).expect("it was found below");
            let text = fs::read_to_string(file).expect("a source file is readable text");
            let name = inside.display().to_string();
            breaches(inside, &text).into_iter().map(move |breach| format!("src/{name}: {breach}"))
        })
        .collect();
    assert!(breaches.is_empty(), "{}", breaches.join("\n"));
}

#[test]
fn every_folder_of_the_sources_has_its_layer() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    for entry in fs::read_dir(source).expect("there are sources") {
        let path = entry.expect("a readable entry").path();
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        assert!(
            MODULES.contains(&name.as_str()) || ["lib", "main", "released"].contains(&name.as_str()),
            "src/{name} is not in MODULES"
        );
    }
}

#[test]
fn upward_uses_are_seen_in_every_spelling() {
    let seen = |file: &str, text: &str| breaches(Path::new(file), text).len();
    assert_eq!(seen("raft/log.rs", "use crate::sim::World;"), 1);
    assert_eq!(seen("raft/log.rs", "use crate::{raft::Term, sim::{World, Seed}, kv};"), 2);
    assert_eq!(seen("raft/log.rs", "fn f() -> crate :: wire :: Bytes { todo() }"), 1);
    assert_eq!(seen("raft/mod.rs", "use super::store::Disk;"), 1);
    assert_eq!(seen("raft/roles/leader.rs", "use super::super::super::ui;"), 1);
    assert_eq!(seen("wire.rs", "use super::store::Disk;"), 1);
    assert_eq!(seen("sim/clock.rs", "use web_sys::Window;"), 1);
    assert_eq!(seen("text/mod.rs", "use wasm_bindgen::JsValue;"), 1);
    assert_eq!(seen("ui/kit/views.rs", "use crate::ui::stage::geometry::Ring;"), 1);
    assert_eq!(
        seen("ui/stage/page/ring.rs", "use super::super::super::{kit::views, panels::network::page};"),
        1
    );
    assert_eq!(seen("ui/panels/events/page.rs", "use crate::ui::{panels::{events, diagram}, kit};"), 1);
}

#[test]
fn downward_uses_and_mere_words_are_allowed() {
    let seen = |file: &str, text: &str| breaches(Path::new(file), text);
    let none: [String; 0] = [];
    assert_eq!(seen("sim/world.rs", "use crate::{kv::Store, raft::{Raft, Term}};"), none);
    assert_eq!(seen("sim/world.rs", "use super::text::Line; use crate::sim::text;"), none);
    assert_eq!(seen("browser/storage.rs", "use web_sys::Storage; use crate::store::Disk;"), none);
    assert_eq!(seen("raft/log.rs", "//! [`crate::ui`] /* yew */\nconst A: &str = \"crate::ui yew\";"), none);
    assert_eq!(seen("raft/log.rs", "/* outer /* crate::ui */ yew */ const C: char = '\"'; // yew"), none);
    assert_eq!(seen("raft/log.rs", "const R: &str = r#\"crate::ui \" yew\"#; fn f<'a>(x: &'a u8) {}"), none);
    assert_eq!(seen("main.rs", "use raftglass::ui;"), none);
    assert_eq!(
        seen("ui/panels/events/page.rs", "use super::why; use crate::ui::{timeline::Track, kit};"),
        none
    );
}

/// What the file at `inside` (its path below `src`) uses and may not.
fn breaches(inside: &Path, text: &str) -> Vec<String> {
    let modules = module_path(inside);
    let Some(layer) = modules.first().and_then(|top| layer_of(top)) else { return Vec::new() };
    let top = MODULES[layer];
    let tokens = tokens(text);
    let used = used_paths(&tokens, &modules);
    let upward = used
        .iter()
        .filter(|path| layer_of(&path[0]).is_some_and(|other| other < layer))
        .map(|path| format!("`{top}` uses `{}`, which is above it", path[0]));
    let within = used.iter().filter_map(|path| breach_within(&modules, path));
    let web = tokens
        .iter()
        .filter(|token| WEB_CRATES.contains(&token.as_str()) && !WEB_MODULES.contains(&top))
        .map(|name| format!("`{top}` names `{name}`, a crate of the web"));
    let mut found: Vec<String> = upward.chain(within).chain(web).collect();
    found.dedup();
    found
}

/// Why a file may not use that path of the same module, if so.
fn breach_within(module: &[String], path: &[String]) -> Option<String> {
    let (top, folders) = INSIDE.iter().find(|(top, _)| module[0] == *top && path[0] == *top)?;
    let layer =
        |path: &[String]| folders.iter().position(|folder| path.get(1).is_some_and(|name| name == folder));
    let (here, there) = (layer(module)?, layer(path)?);
    if there < here {
        return Some(format!("`{top}::{}` uses `{}`, which is above it", folders[here], folders[there]));
    }
    let (own, other) = (module.get(2)?, path.get(2)?);
    let beside = folders[here] == APART.0 && here == there && own != other && other != APART.1;
    beside.then(|| format!("`{top}::{}::{own}` uses `{other}`, which stands beside it", APART.0))
}

fn layer_of(top: &str) -> Option<usize> {
    MODULES.iter().position(|known| *known == top)
}

/// `raft/roles/leader.rs` is `[raft, roles, leader]`, `raft/mod.rs` is `[raft]`.
fn module_path(inside: &Path) -> Vec<String> {
    let mut path: Vec<String> =
        inside.with_extension("").iter().map(|part| part.to_string_lossy().into_owned()).collect();
    if path.last().is_some_and(|last| last == "mod") {
        path.pop();
    }
    path
}

/// The paths from the crate's root that these tokens name in that module, each as far as its third name.
fn used_paths(tokens: &[String], module: &[String]) -> Vec<Vec<String>> {
    let is_path = |at: usize| tokens.get(at).is_some_and(|token| token == "::");
    let mut used = Vec::new();
    // The modules whose braces are open, `None` for any other brace.
    let mut open: Vec<Option<&String>> = Vec::new();
    for (at, token) in tokens.iter().enumerate() {
        match token.as_str() {
            "{" => open.push((at >= 2 && tokens[at - 2] == "mod").then(|| &tokens[at - 1])),
            "}" => drop(open.pop()),
            _ => {}
        }
        if token == "crate" && is_path(at + 1) {
            follow(&tokens[at + 2..], Vec::new(), &mut used);
        } else if token == "super" && is_path(at + 1) && !(at >= 2 && tokens[at - 2] == "super") {
            let supers = tokens[at..].chunks(2).take_while(|pair| pair[0] == "super").count();
            let mut from: Vec<String> =
                module.iter().chain(open.iter().copied().flatten()).cloned().collect();
            from.truncate(from.len().saturating_sub(supers));
            follow(&tokens[at + 2 * supers..], from, &mut used);
        }
    }
    used
}

/// Follows a path, and each path in a group `{a::b, c::{d, e}}`.
fn follow(tokens: &[String], mut path: Vec<String>, used: &mut Vec<Vec<String>>) {
    match tokens {
        [group, rest @ ..] if group == "{" && path.len() < 3 => {
            let mut depth = 0;
            let mut begins = true;
            for (at, token) in rest.iter().enumerate() {
                if begins && depth == 0 && token != "}" {
                    follow(&rest[at..], path.clone(), used);
                }
                match token.as_str() {
                    "{" => depth += 1,
                    "}" if depth == 0 => return,
                    "}" => depth -= 1,
                    _ => {}
                }
                begins = token == ",";
            }
        }
        [name, rest @ ..] if path.len() < 3 && name != "{" => {
            path.push(name.clone());
            match rest {
                [colons, rest @ ..] if colons == "::" => follow(rest, path, used),
                _ => used.push(path),
            }
        }
        _ if !path.is_empty() => used.push(path),
        _ => {}
    }
}

/// The source's words and signs, `::` being one; comments, strings and characters are left out.
fn tokens(text: &str) -> Vec<String> {
    let mut rest = text;
    let mut tokens = Vec::new();
    while let Some(first) = rest.chars().next() {
        let skipped = silent_length(rest);
        if skipped > 0 {
            rest = &rest[skipped..];
            continue;
        }
        let word = rest.find(|c: char| !(c.is_alphanumeric() || c == '_')).unwrap_or(rest.len());
        let length = match word {
            0 if rest.starts_with("::") => 2,
            0 => first.len_utf8(),
            _ => word,
        };
        if !first.is_whitespace() {
            tokens.push(rest[..length].to_owned());
        }
        rest = &rest[length..];
    }
    tokens
}

/// How many bytes of a comment, string or character stand at the start of `rest`.
fn silent_length(rest: &str) -> usize {
    let until =
        |from: usize, end: &str| rest[from..].find(end).map_or(rest.len(), |at| from + at + end.len());
    if rest.starts_with("//") {
        until(0, "\n")
    } else if rest.starts_with("/*") {
        block_comment_length(rest)
    } else if let Some(hashes) = raw_string_hashes(rest) {
        until(hashes + 2, &format!("\"{}", "#".repeat(hashes)))
    } else if rest.starts_with('"') {
        quoted_length(rest)
    } else if rest.starts_with("'\\") {
        until(3, "'")
    } else {
        // A character, and not a lifetime: its second quote follows at once.
        let mut chars = rest.char_indices();
        match (chars.next(), chars.next(), chars.next()) {
            (Some((_, '\'')), Some(_), Some((at, '\''))) => at + 1,
            _ => 0,
        }
    }
}

fn raw_string_hashes(rest: &str) -> Option<usize> {
    let after = rest.strip_prefix('r')?;
    let hashes = after.len() - after.trim_start_matches('#').len();
    after[hashes..].starts_with('"').then_some(hashes)
}

fn quoted_length(rest: &str) -> usize {
    let mut escaped = false;
    for (at, c) in rest.char_indices().skip(1) {
        if c == '"' && !escaped {
            return at + 1;
        }
        escaped = c == '\\' && !escaped;
    }
    rest.len()
}

/// Block comments nest.
fn block_comment_length(rest: &str) -> usize {
    let mut depth = 0;
    let mut at = 0;
    while at < rest.len() {
        if rest[at..].starts_with("/*") {
            depth += 1;
            at += 2;
        } else if rest[at..].starts_with("*/") {
            depth -= 1;
            at += 2;
            if depth == 0 {
                return at;
            }
        } else {
            at += rest[at..].chars().next().map_or(1, char::len_utf8);
        }
    }
    rest.len()
}

fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).expect("a readable folder") {
        let path = entry.expect("a readable entry").path();
        if path.is_dir() {
            files.extend(rust_files(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
    files
}
