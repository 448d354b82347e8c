//! Splits CSV text into rows and cells.

use csv::{ReaderBuilder, StringRecord};
use raftglass_practice::Series;
use raftglass_practice::student_result::is_continuation;
use std::collections::BTreeMap;

/// Maximum number of cells that are joined into one code: more than its questions and check digits.
const MAX_JOINED_CELLS: usize = 2 * Series::MAX_QUESTIONS;
/// Candidate CSV separators, in order of preference.
const SEPARATORS: [u8; 3] = *b"\t;,";

/// Returns the separator that gives the most rows the same number of cells.
pub(super) fn detect_separator(text: &str) -> u8 {
    let consistent_rows = |separator: &u8| {
        let mut rows = BTreeMap::new();
        for (record, _) in records(text, *separator).iter().filter(|(record, _)| record.len() > 1) {
            *rows.entry(record.len()).or_insert(0) += 1;
        }
        rows.into_values().max().unwrap_or(0)
    };
    // Reversed, because `max_by_key` returns the last of equal elements.
    SEPARATORS
        .into_iter()
        .rev()
        .filter(|separator| consistent_rows(separator) > 0)
        .max_by_key(consistent_rows)
        .unwrap_or(b',')
}

/// Returns the cells of each row, and whether the row has an unclosed quote. Such a row ends with its line. An empty
/// line above a row is a row without cells.
pub(super) fn records(text: &str, separator: u8) -> Vec<(Vec<String>, bool)> {
    let mut builder = ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(separator);
    // The iterators of `csv` would copy the buffers of the longest row for every later row.
    let (mut reader, mut record) = (builder.from_reader(text.as_bytes()), StringRecord::new());
    let mut rows = Vec::new();
    // Parsing cannot fail: rows may have any length, and the input is valid UTF-8.
    while reader.read_record(&mut record).unwrap_or(false) {
        let start = record.position().map_or(0, |position| position.byte() as usize);
        let source = text.get(start..reader.position().byte() as usize).unwrap_or_default();
        rows.resize(rows.len() + empty_lines_at(text, start), (Vec::new(), false));
        if closes_its_quotes(&record, source) {
            rows.push((record.iter().map(str::to_owned).collect(), false));
            continue;
        }
        for line in source.trim_matches(['\r', '\n']).replace("\r\n", "\n").split(['\r', '\n']) {
            let quotes = line.matches('"').count();
            if line.is_empty() {
                rows.push((Vec::new(), false));
            } else if quotes > 0 && quotes % 2 == 0 {
                rows.extend(records(line, separator));
            } else {
                let cells = line.split(char::from(separator)).map(|cell| cell.trim_matches('"').to_owned());
                rows.push((cells.collect(), quotes > 0));
            }
        }
    }
    rows
}

/// Returns the number of empty lines at byte `start`, which `csv` skips. It ends a record between `\r` and `\n`.
fn empty_lines_at(text: &str, start: usize) -> usize {
    let (before, rest) = text.split_at_checked(start).unwrap_or_default();
    let rest = if before.ends_with('\r') { rest.strip_prefix('\n').unwrap_or(rest) } else { rest };
    let breaks = &rest[..rest.len() - rest.trim_start_matches(['\r', '\n']).len()];
    breaks.len() - breaks.matches("\r\n").count()
}

/// Returns whether each cell with several lines is properly quoted in `source`. `csv` accepts any quoting.
fn closes_its_quotes(record: &StringRecord, source: &str) -> bool {
    let cells = record.iter().filter(|cell| cell.contains(['\r', '\n']));
    let mut quoted = cells.map(|cell| format!("\"{}\"", cell.replace('"', "\"\"")));
    quoted.try_fold(source, |rest, cell| Some(rest.split_once(&cell)?.1)).is_some()
}

/// Returns whether a row is only the start or the end of a Markdown code block, as in text copied from a chat.
pub(super) fn is_code_fence(record: &[String]) -> bool {
    let mut cells = record.iter().map(|cell| cell.trim());
    let is_fence = |cell: &str| {
        let language = cell.trim_start_matches(['`', '~']).trim_start();
        (cell.starts_with("```") || cell.starts_with("~~~")) && language.chars().all(char::is_alphanumeric)
    };
    cells.next().is_some_and(is_fence) && cells.all(str::is_empty)
}

/// Returns the cells of a row. Rejoins codes for practice questions, which contain commas and are not always
/// quoted.
pub(super) fn cells(record: Vec<String>) -> Vec<String> {
    let mut cells: Vec<String> = Vec::new();
    let mut joined = 1;
    for cell in record {
        match cells.last_mut() {
            Some(code) if joined < MAX_JOINED_CELLS && is_continuation(code, &cell) => {
                code.extend([",", &cell]);
                joined += 1;
            }
            _ => {
                cells.push(cell);
                joined = 1;
            }
        }
    }
    cells
}
