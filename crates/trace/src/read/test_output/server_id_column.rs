//! Infers which bracketed number at the start of a printed line is the server: `[3][0]` may be term and
//! server, or the reverse.

use std::collections::BTreeSet;

/// Maximum number of bracketed numbers examined at the start of a printed line.
const MAX_COLUMNS: usize = 4;

/// Statistics of the bracketed numbers that start printed lines, as in `[3][0]`, by position and over all
/// lines of a file.
#[derive(Default)]
pub(crate) struct Columns([Column; MAX_COLUMNS]);

#[derive(Default)]
struct Column {
    numbers: BTreeSet<u64>,
    last: Option<u64>,
    /// Number of times that the value was smaller than the previous one.
    decreases: usize,
}

impl Columns {
    /// Adds a line to the statistics.
    pub(crate) fn observe(&mut self, text: &str) {
        for (column, number) in self.0.iter_mut().zip(bracketed_numbers(text)) {
            let Some(number) = number else { continue };
            if column.numbers.len() <= MAX_SERVERS {
                column.numbers.insert(number);
            }
            column.decreases += usize::from(column.last.is_some_and(|last| number < last));
            column.last = Some(number);
        }
    }

    /// Returns the number of the server that printed a line, or `None` if the server's column (position among
    /// the leading bracketed numbers) is the first one or there is none.
    ///
    /// The server column has few distinct values and decreases often, since servers alternate whereas terms
    /// rarely decrease. A later column is preferred only if it decreases more than twice as often.
    pub(crate) fn server(&self, text: &str) -> Option<u64> {
        let may_be_server = |column: &Column| (1..=MAX_SERVERS).contains(&column.numbers.len());
        let mut candidates = self.0.iter().enumerate().filter(|(_, column)| may_be_server(column));
        let first = candidates.next()?;
        let (position, _) = candidates
            .fold(first, |best, next| if next.1.decreases > 2 * best.1.decreases { next } else { best });
        bracketed_numbers(text).get(position).copied().flatten().filter(|_| position > 0)
    }
}

/// Parses the bracketed groups at the start of a line into one item per word: `[3][0, 1]` yields 3, 0 and 1.
/// All words of a group are `None` unless all are numeric.
pub(crate) fn bracketed_numbers(text: &str) -> Vec<Option<u64>> {
    let mut numbers = Vec::new();
    let mut rest = text.trim_start();
    while let Some((group, after)) =
        rest.strip_prefix(['[', '(', '{', '<']).and_then(|group| group.split_once([']', ')', '}', '>']))
        && numbers.len() < MAX_COLUMNS
    {
        let words = group.split([' ', ',', ';', '|']).filter(|word| !word.is_empty());
        let group: Vec<Option<u64>> = words.map(|word| word.parse().ok()).collect();
        let is_number = group.iter().all(Option::is_some);
        numbers.extend(group.into_iter().map(|number| number.filter(|_| is_number)));
        rest = after.trim_start();
    }
    numbers
}

/// Assumed maximum cluster size in printed output. A position with more distinct values is a term, an index
/// or a request ID.
pub(crate) const MAX_SERVERS: usize = 16;
