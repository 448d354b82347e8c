//! Tests of the texts in a cell.

use super::*;
use crate::stage::logs::command_label::letters;
use crate::stage::logs::window::Window;

fn entry(term: u64, command: &str) -> Entry {
    Entry { term: Term(term), payload: Payload::Command(command.as_bytes().into()) }
}

/// Returns each drawn text with its left x, right x and baseline.
fn words(entry: &Entry, cell: Cell) -> Vec<(String, f64, f64, i32)> {
    let drawn = shapes(entry, false, cell);
    let words = drawn.into_iter().filter_map(|shape| match shape {
        Shape::Words { at: (x, y), words, .. } => {
            let half = text::display_width(&words) as f64 * cell.letter / 2.0;
            Some((words, f64::from(x) - half, f64::from(x) + half, y))
        }
        _ => None,
    });
    words.collect()
}

#[test]
fn term_and_command_stay_apart_and_in_their_cell() {
    let commands =
        ["set k1 11", "set abcdefghijkl 123456789", "set 名字 张三", "incr x", "a", "", "cas x 5 6"];
    for height in [14, 18, 22, 30, 34] {
        for column in [22.0, 38.0, 49.0, 56.0, 65.0, 72.0, 120.0] {
            for letter in [LETTER, 9.2, 12.1] {
                let cell = Cell { column, height, letter, has_term: true, has_only_term: false };
                for (term, command) in
                    [1, 12, 345].into_iter().flat_map(|term| commands.map(|command| (term, command)))
                {
                    let found = words(&entry(term, command), cell);
                    let context = format!("{term} {command} in {cell:?}: {found:?}");
                    if let [(_, _, end, first), (_, begin, last, second)] = &found[..] {
                        assert!(end <= begin || second - first > 10, "{context}");
                        assert!(*begin >= 0.0 && *last <= column - f64::from(GAP) + 1.0, "{context}");
                    }
                }
            }
        }
    }
}

#[test]
fn the_term_is_labelled_as_far_as_there_is_room() {
    let label = |column, height| {
        words(
            &entry(2, "set x 1"),
            Cell { column, height, letter: LETTER, has_term: true, has_only_term: false },
        )[0]
        .0
        .clone()
    };
    assert_eq!(
        [label(56.0, 34), label(56.0, 22), label(30.0, 34), label(18.0, 34)],
        ["term 2", "T2", "T2", "2"]
    );
}

#[test]
fn a_narrow_cell_shows_a_word_rather_than_its_key() {
    let cell = Cell { column: 52.0, height: 34, letter: LETTER, has_term: true, has_only_term: false };
    let shown = |command| words(&entry(1, command), cell)[1].0.clone();
    assert_eq!(
        ["set x pear", "set x banana", "set x mango", "set y banana", "set x 123456"].map(shown),
        ["x=pear", "banana", "mango", "banana", "123456"]
    );
    assert_eq!(
        ["set greeting hi", "set greeting hello", "set k 123456789", "set key 123456789"].map(shown),
        ["gr…=hi", "hello", "k=123…", "key=1…"]
    );
}

/// Returns the labels in the rows of S1 and of S3, which lacks the last of the `writes`.
fn rows(writes: &[&str], column: f64, height: i32) -> [Vec<String>; 2] {
    let mut lines: Vec<_> = writes.iter().map(|write| format!("propose S1 \"set {write}\"")).collect();
    lines.insert(writes.len() - 1, "wait 99ms\ncrash S3".to_owned());
    let script = format!("servers=3 noop=off\nelect S1\n{}\nwait 99ms", lines.join("\n"));
    let world = crate::stage::reason::tests::world(&script);
    let logs: Vec<_> = world.servers().map(|server| LogView::new(server, &world, None)).collect();
    let cell = Cell { column, height, letter: LETTER, has_term: true, has_only_term: false };
    let columns = writes.len() as u64;
    let keys = KeyForms::of(&logs, &Window { first: 1, columns, cut: 0.0, column }, cell, &short_form);
    [&logs[0], &logs[2]].map(|view| {
        let shapes = (1..=columns)
            .flat_map(|index| shapes_in_row(view, Index(index), index == 1, cell, &keys, &short_form));
        let command = |shape| match shape {
            Shape::Words { class: "entry-command", words, .. } => Some(words),
            _ => None,
        };
        shapes.filter_map(command).collect()
    })
}

#[test]
fn a_long_value_takes_no_key_from_another_cell() {
    let [row, _] =
        rows(&["x 1", "y 2", "x banana", "x distributed", "name 3", "name Al", "name Alice"], 52.0, 34);
    assert_eq!(row, ["x=1", "y=2", "banana", "x=dis…", "name=3", "n…=Al", "Alice"]);
}

#[test]
fn an_abbreviated_key_has_one_form_in_a_table() {
    for (column, height, last, expected) in [
        (135.0, 34, "greeting welcome", ["greeting=hello", "x=1", "greeting=welcome"]),
        (98.0, 34, "greeting welcome", ["gr…=hello", "x=1", "gr…=welcome"]),
        // The first cell of a low row also has its term.
        (98.0, 22, "greeting welcome", ["gr…=hello", "x=1", "gr…=welcome"]),
        (70.0, 34, "greeting welcome", ["g…=hello", "x=1", "welcome"]),
        (98.0, 34, "greeting congratulations", ["g…=hello", "x=1", "g…=congrat…"]),
    ] {
        let [full, shorter] = rows(&["greeting hello", "x 1", last], column, height);
        assert_eq!(full, expected);
        assert_eq!(shorter, expected[..2]);
    }
}

#[test]
fn a_cell_with_room_for_one_thing_shows_the_same_kind_as_its_neighbours() {
    for (has_only_term, expected) in [(false, "j"), (true, "6")] {
        let cell = Cell { column: 20.0, height: 21, letter: LETTER, has_term: true, has_only_term };
        let shown: Vec<_> = words(&entry(6, "j"), cell).into_iter().map(|(text, ..)| text).collect();
        assert_eq!(shown, [expected]);
    }
}

#[test]
fn column_sized_for_a_command_shows_it_in_full() {
    for (height, command) in
        [(22, "set k1 11"), (30, "set k1 11"), (22, "set counter 100"), (30, "set 名字 张三")]
    {
        let one = entry(7, command);
        let cell = Cell { column: 0.0, height, letter: LETTER, has_term: true, has_only_term: false };
        let column = cell.column_for(letters(&one.payload), one.term);
        let shown = words(&one, Cell { column, ..cell });
        assert_eq!(shown[1].0, text::command_in_short(&one.payload, usize::MAX), "{height}");
    }
}
