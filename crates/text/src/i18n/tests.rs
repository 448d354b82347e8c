//! Tests of all sentences: each uses the macros, no translation is unused, and the events of a busy run are
//! translated.

use super::catalogue::ENGLISH;
use crate::chinese::catalogue;
use crate::{Language, language, notification, set_language};
use raftglass_raft::ServerId;
use raftglass_run::{Header, HeaderError, HeaderLine, Unreadable};
use raftglass_sim::{Action, ActionError, Setup, SetupError, World};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

fn in_chinese<T>(f: impl FnOnce() -> T) -> T {
    set_language(Some(catalogue()));
    let result = f();
    set_language(None);
    result
}

/// Returns whether a text contains English: two consecutive lowercase ASCII words.
fn is_english(text: &str) -> bool {
    let words: Vec<&str> = text.split(' ').collect();
    let is_word = |word: &str| word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_lowercase());
    words.windows(2).any(|pair| pair.iter().all(|word| is_word(word)))
}

fn is_chinese(text: &str) -> bool {
    text.chars().any(|letter| ('\u{4e00}'..='\u{9fff}').contains(&letter))
}

#[test]
fn label_uses_the_current_language() {
    assert_eq!((language(), crate::CLUSTER.as_str()), (Language::English, "Cluster"));
    let (formatted, shown) =
        in_chinese(|| (crate::CLUSTER.to_string(), (language(), crate::CLUSTER.as_str())));
    assert_eq!((&*formatted, shown), ("集群", (Language::Chinese, "集群")));
    assert_eq!(crate::CLUSTER.as_str(), "Cluster");
}

#[test]
fn events_of_a_busy_run_are_translated() {
    let mut world = World::new(Setup::new(7, 5)).expect("a cluster");
    let mut count = 0;
    for round in 0..3_000_u64 {
        let seen = world.notification_count();
        if round % 500 == 250 {
            let server = ServerId::new(1 + (round / 1_000) as u8).expect("one of five");
            let action =
                if round % 1_000 == 250 { Action::Crash { server } } else { Action::Restart { server } };
            let _ = world.act(action);
        }
        world.step();
        for event in world.recent().iter().filter(|event| event.number > seen) {
            let english = notification(&event.what).sentence;
            let chinese = in_chinese(|| notification(&event.what).sentence);
            assert!(is_chinese(&chinese) && !is_english(&chinese), "{english}: {chinese}");
            assert!(!chinese.contains(['{', '}']) && !english.contains(['{', '}']), "{english}: {chinese}");
            count += 1;
        }
    }
    assert!(count > 1_000, "only {count} events");
}

/// Removes quoted text, which is the same in all languages.
fn unquoted(text: &str) -> String {
    let parts = text.split('“').map(|part| part.split_once('”').map_or(part, |(_, after)| after));
    parts.collect::<Vec<_>>().join("")
}

fn assert_translated(render: impl Fn() -> String) {
    let (english, chinese) = (render(), in_chinese(&render));
    let plain = unquoted(&chinese);
    assert!(is_chinese(&plain) && !is_english(&plain), "{english}: {chinese}");
}

#[test]
fn header_errors_are_translated() {
    let world = World::new(Setup::new(7, 5)).expect("a cluster");
    let whole = Header::of(&world).to_string();
    let lines: Vec<&str> = whole.lines().collect();
    for number in 0..lines.len() {
        let mut changed = lines.clone();
        changed[number] = "nonsense";
        for text in [changed.join("\n"), lines[..number].join("\n")] {
            let error = Header::parse(&text).expect_err("the header is invalid");
            assert_translated(|| crate::unreadable(&Unreadable::Header(error.clone())));
        }
    }
    for expected in [HeaderLine::Redo, HeaderLine::Action, HeaderLine::Incarnations { servers: 1 }] {
        let error = HeaderError::Line { line: 7, found: None, expected };
        assert_translated(|| crate::unreadable(&Unreadable::Header(error.clone())));
    }
}

#[test]
fn action_errors_are_translated() {
    let server = ServerId::new(1).expect("S1");
    let errors = [
        ActionError::NotAPeer { server },
        ActionError::AsBefore,
        ActionError::OutOfBounds(SetupError::Loss { found: 2_000_000 }),
    ];
    for error in errors {
        assert_translated(|| crate::refused(&error));
    }
}

#[test]
fn every_sentence_uses_the_macros_and_every_translation_is_used() {
    let (mut used, mut untranslated) = (BTreeSet::new(), Vec::new());
    for file in source_files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src")) {
        let source = fs::read_to_string(&file).expect("a source file is readable text");
        let source = source.split("#[cfg(test)]").next().unwrap_or_default();
        for Literal { text, translated } in literals(source) {
            if translated {
                used.insert(text);
            } else if is_english(&text) {
                untranslated.push(format!("{}: {text}", file.display()));
            }
        }
    }
    assert!(used.len() > 800, "the sources were not read: {} sentences", used.len());
    assert_eq!(untranslated, [""; 0], "sentences in one language only");
    let unused: Vec<&str> = ENGLISH.iter().map(|pair| pair.0).filter(|key| !used.contains(*key)).collect();
    assert_eq!(unused, [""; 0], "unused translations");
}

/// Returns the source files that contain sentences, without those that implement translation.
fn source_files(folder: &Path) -> Vec<PathBuf> {
    const EXCLUDED: [&str; 5] = ["catalogue.rs", "placeholders.rs", "po.rs", "label.rs", "tests.rs"];
    let mut found = Vec::new();
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    for path in entries.map(|entry| entry.path()) {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if path.is_dir() {
            found.extend(source_files(&path));
        } else if path.is_file() && !EXCLUDED.contains(&&*name) {
            found.push(path);
        }
    }
    found
}

struct Literal {
    text: String,
    /// Whether the literal is the argument of `label!` or `t!`.
    translated: bool,
}

/// Returns the string literals of a source file, ignoring comment lines.
fn literals(source: &str) -> Vec<Literal> {
    let code: String =
        source.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n");
    // A quotation mark in a character literal does not begin a string.
    let code = code.replace("'\"'", "");
    let mut literals = Vec::new();
    let mut rest = &*code;
    let mut before = String::new();
    while let Some((code, text)) = rest.split_once('"') {
        before.push_str(code);
        let mut escaped = false;
        let end = text.find(|letter| {
            let ends = letter == '"' && !escaped;
            escaped = letter == '\\' && !escaped;
            ends
        });
        let Some(end) = end else { break };
        let translated = ["label!(", "t!("].iter().any(|opening| before.trim_end().ends_with(opening));
        literals.push(Literal { text: unescaped(&text[..end]), translated });
        before.clear();
        rest = &text[end + 1..];
    }
    literals
}

/// Resolves the escapes that these sources use: line continuations and quotes.
fn unescaped(literal: &str) -> String {
    let mut lines = literal.split("\\\n");
    let first = lines.next().unwrap_or_default().to_string();
    lines.fold(first, |text, line| text + line.trim_start()).replace("\\\"", "\"")
}
