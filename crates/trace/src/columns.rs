//! Numbers in brackets with which printed lines begin: `[3][0]` may be a term and a server, or the other way round.

use std::collections::BTreeSet;

/// So many numbers of a line are looked at.
const MOST: usize = 4;

/// What stands at each place, as all lines of a program show.
#[derive(Default)]
pub(super) struct Columns([Column; MOST]);

#[derive(Default)]
struct Column {
    numbers: BTreeSet<u64>,
    last: Option<u64>,
    /// How often a number was smaller than that of the line before.
    falls: usize,
}

impl Columns {
    /// Takes one more line into account.
    pub(super) fn learn(&mut self, text: &str) {
        for (column, number) in self.0.iter_mut().zip(numbers(text)) {
            let Some(number) = number else { continue };
            if column.numbers.len() <= MOST_SERVERS {
                column.numbers.insert(number);
            }
            column.falls += usize::from(column.last.is_some_and(|last| number < last));
            column.last = Some(number);
        }
    }

    /// The server that speaks in a line, if it is not the first number: servers take turns, and terms hardly ever fall.
    pub(super) fn server(&self, text: &str) -> Option<u64> {
        let may_be = |column: &Column| (1..=MOST_SERVERS).contains(&column.numbers.len());
        let mut places = self.0.iter().enumerate().filter(|(_, column)| may_be(column));
        let first = places.next()?;
        let (place, _) =
            places.fold(first, |best, next| if next.1.falls > 2 * best.1.falls { next } else { best });
        numbers(text).get(place).copied().flatten().filter(|_| place > 0)
    }
}

/// The words in the brackets at the beginning of a line, as far as they are numbers.
pub(super) fn numbers(text: &str) -> Vec<Option<u64>> {
    let mut numbers = Vec::new();
    let mut rest = text.trim_start();
    while let Some((group, after)) =
        rest.strip_prefix(['[', '(', '{', '<']).and_then(|group| group.split_once([']', ')', '}', '>']))
        && numbers.len() < MOST
    {
        let words = group.split([' ', ',', ';', '|']).filter(|word| !word.is_empty());
        let group: Vec<Option<u64>> = words.map(|word| word.parse().ok()).collect();
        let is_number = group.iter().all(Option::is_some);
        numbers.extend(group.into_iter().map(|number| number.filter(|_| is_number)));
        rest = after.trim_start();
    }
    numbers
}

/// No cluster has more servers. What has more numbers is a term, an index or a request.
pub(super) const MOST_SERVERS: usize = 16;
