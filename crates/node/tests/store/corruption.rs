//! Tests that recovery rejects corrupt cells, and reports the location and the found and expected contents.

use super::write_generator::History;
use raftglass_node::store::{self, Change, Corruption, Expected, FoundContent, KeyValues, Storage};
use raftglass_raft::{Index, Term};

fn set(cells: &KeyValues, key: &str, text: &str) -> KeyValues {
    let mut cells = cells.clone();
    cells.apply(&[Change::Set { key: key.into(), value: text.into() }]);
    cells
}

fn remove(cells: &KeyValues, key: &str) -> KeyValues {
    let mut cells = cells.clone();
    cells.apply(&[Change::Remove { key: key.into() }]);
    cells
}

fn recovery_error(cells: &KeyValues) -> (String, Option<u32>, FoundContent, Expected) {
    let Corruption { cell, line, found, expected } = store::recover(cells).unwrap_err();
    (cell.to_string(), line, found, expected)
}

/// Returns a copy of `cells` in which line `number` of a cell, counted from 1, is changed.
fn with_line(cells: &KeyValues, key: &str, number: usize, change: impl Fn(&str) -> String) -> KeyValues {
    let text = cells.get(key).unwrap();
    let lines = text.split('\n').enumerate();
    let lines: Vec<String> = lines
        .map(|(position, line)| if position + 1 == number { change(line) } else { line.into() })
        .collect();
    set(cells, key, &lines.join("\n"))
}

#[test]
fn detects_any_changed_character() {
    for (seed, count) in [(0, 3), (1, 70), (2, 135)] {
        let History { cells, disk, .. } = History::with_entries(seed, count);
        for (key, text) in cells.iter() {
            for (position, old) in text.char_indices() {
                let (before, after) = (&text[..position], &text[position + old.len_utf8()..]);
                let changed =
                    ["", " ", "\n", "0", "9", "a", "\\", "ä"].map(|new| format!("{before}{new}{after}"));
                let doubled = format!("{before}{old}{old}{after}");
                for changed in changed.iter().chain([&doubled]).filter(|changed| ***changed != **text) {
                    let found = store::recover(&set(&cells, key, changed));
                    assert!(
                        found.is_err(),
                        "{key} at {position}: {old:?} in {changed:?} is {found:?}, not {disk:?}"
                    );
                }
            }
        }
    }
}

#[test]
fn detects_truncation_and_removed_duplicated_or_swapped_lines() {
    let History { cells, .. } = History::with_entries(4, 150);
    for (key, text) in cells.iter() {
        for end in (0..text.len()).filter(|end| text.is_char_boundary(*end)) {
            assert!(store::recover(&set(&cells, key, &text[..end])).is_err(), "{key} cut at {end}");
        }
        let lines: Vec<&str> = text.split('\n').collect();
        for position in 0..lines.len() {
            let mut fewer = lines.clone();
            let line = fewer.remove(position);
            assert!(store::recover(&set(&cells, key, &fewer.join("\n"))).is_err(), "{key} without {line}");
            let mut more = lines.clone();
            more.insert(position, line);
            assert!(store::recover(&set(&cells, key, &more.join("\n"))).is_err(), "{key} with two of {line}");
            let mut swapped = lines.clone();
            swapped.swap(position, lines.len() - 1 - position);
            if swapped != lines {
                assert!(
                    store::recover(&set(&cells, key, &swapped.join("\n"))).is_err(),
                    "{key} with {line} moved"
                );
            }
        }
    }
}

#[test]
fn empty_disk_is_new_but_a_missing_cell_is_corruption() {
    let History { cells, .. } = History::with_entries(5, 150);
    assert_eq!(store::recover(&KeyValues::default()), Ok(raftglass_raft::Durable::default()));
    assert_eq!(
        recovery_error(&remove(&cells, "state")),
        ("state".into(), None, FoundContent::Nothing, Expected::State)
    );
    let expected = Expected::Block(Index(65));
    assert_eq!(
        recovery_error(&remove(&cells, "log/65")),
        ("log/65".into(), None, FoundContent::Nothing, expected)
    );
}

#[test]
fn reports_a_newer_version() {
    let cells = with_line(&History::with_entries(6, 3).cells, "state", 1, |_| "raftglass disk 2".into());
    assert_eq!(
        recovery_error(&cells),
        ("state".into(), Some(1), FoundContent::Version(2), Expected::Version(1))
    );
    let error = store::recover(&cells).unwrap_err().to_string();
    assert_eq!(error, "cell state, line 1: found version 2, expected `raftglass disk 1`");
}

#[test]
fn reports_an_unrecognized_state_cell() {
    let text = "{\"a\":\"json\"}";
    let cells = set(&KeyValues::default(), "state", text);
    assert_eq!(
        recovery_error(&cells),
        ("state".into(), Some(1), FoundContent::Text(text.into()), Expected::Version(1))
    );
    let cells = set(&KeyValues::default(), "state", &"x".repeat(5000));
    assert_eq!(recovery_error(&cells).2, FoundContent::Text("x".repeat(FoundContent::MAX_CHARS)));
}

#[test]
fn reports_unexpected_cells() {
    let History { cells, .. } = History::with_entries(7, 150);
    for key in
        ["log/2", "log/065", "log/", "log/x", "State", "snapshot", "log/1/1", "log/18446744073709551615"]
    {
        let found = FoundContent::Text(key.into());
        assert_eq!(recovery_error(&set(&cells, key, "")), (key.into(), None, found, Expected::Cell));
    }
    let block = cells.get("log/1").unwrap();
    assert!(store::recover(&set(&cells, "log/129", &block)).is_err(), "a valid key with the wrong block");
    assert!(
        store::recover(&set(&cells, "log/193", &block)).is_err(),
        "a block that does not follow the others"
    );
}

#[test]
fn reports_an_edited_entry_line() {
    let History { cells, disk, .. } = History::with_entries(8, 150);
    let term = |line: &str| line.split(' ').nth(1).unwrap().parse().map(Term).unwrap();
    let text = cells.get("log/65").unwrap();
    let previous = term(text.split('\n').nth(8).unwrap());
    let expected = Expected::Entry { index: Index(74), from: previous, to: disk.term() };
    for line in
        ["", "74", "74 x y #00000000", "75 1 set x 5 #00000000", "74 99999 set x 5 #00000000", "set x 5"]
    {
        let edited = with_line(&cells, "log/65", 10, |_| line.into());
        let found = FoundContent::Text(line.into());
        assert_eq!(recovery_error(&edited), ("log/65".into(), Some(10), found, expected.clone()));
    }
    let edited = with_line(&cells, "log/65", 10, |line| {
        format!("74 {} set x 6 {}", term(line), &line[line.len() - 9..])
    });
    let (cell, line, found, expected) = recovery_error(&edited);
    assert!(matches!((found, expected), (FoundContent::Sum(_), Expected::Sum(_))));
    assert_eq!((cell.as_str(), line), ("log/65", Some(10)));
}

#[test]
fn reports_an_edited_header_line() {
    let History { cells, .. } = History::with_entries(9, 150);
    let edits = [
        (2, "term -1", Expected::Term),
        (2, "term 01", Expected::Term),
        (2, "tern 1", Expected::Term),
        (3, "vote S0", Expected::Vote),
        (3, "vote S64", Expected::Vote),
        (3, "vote", Expected::Vote),
        (4, "last 150 #00000000", Expected::Last),
        (4, "last 150@2", Expected::Last),
        (5, "tail 130", Expected::Tail(Index(129))),
        (5, "tail 193", Expected::Tail(Index(129))),
        (6, "check 00000000", Expected::Check),
    ];
    for (number, line, expected) in edits {
        let edited = with_line(&cells, "state", number, |_| line.into());
        let found = FoundContent::Text(line.into());
        assert_eq!(recovery_error(&edited), ("state".into(), Some(number as u32), found, expected));
    }
    let edited = with_line(&cells, "state", 2, |_| "term 77".into());
    let (cell, line, found, expected) = recovery_error(&edited);
    assert!(
        matches!((found, expected), (FoundContent::Sum(_), Expected::Sum(_))),
        "a well-formed edit fails the checksum"
    );
    assert_eq!((cell.as_str(), line), ("state", Some(6)));
}
