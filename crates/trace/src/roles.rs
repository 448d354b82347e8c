//! Finds out which field of a struct is which of Figure 2: by its name where that is clear, else by what it holds. Where a field
//! can be two things, the RPC is not understood, so that nobody is accused because of a name.

use super::names::{Kind, Sense, same, sense};
use super::survey::{Calls, Cell, Table};
use std::collections::BTreeMap;

/// So many ways to take the fields of a struct are tried.
const MOST_WAYS: usize = 4_000;
/// Of a hundred calls, so many may speak against what the fields seem to be: a program has mistakes.
const FEW: usize = 2;
/// The same, if all names say it.
const MANY: usize = 25;

/// What Figure 2 has in a struct.
pub(super) struct Role {
    pub(super) name: &'static str,
    sense: Sense,
    holds: fn(Cell) -> bool,
}

const TERM: Role = Role { name: "term", sense: Sense::Term, holds: is_number };

const VOTE: [Role; 4] = [
    TERM,
    Role { name: "candidateid", sense: Sense::Server, holds: is_name },
    Role { name: "lastlogindex", sense: Sense::Index, holds: is_number },
    Role { name: "lastlogterm", sense: Sense::EntryTerm, holds: is_number },
];
const APPEND: [Role; 6] = [
    TERM,
    Role { name: "leaderid", sense: Sense::Server, holds: is_name },
    Role { name: "prevlogindex", sense: Sense::Index, holds: is_number },
    Role { name: "prevlogterm", sense: Sense::EntryTerm, holds: is_number },
    Role { name: "entries", sense: Sense::Entries, holds: is_list },
    Role { name: "leadercommit", sense: Sense::Commit, holds: is_number },
];
const SNAPSHOT: [Role; 4] = [
    TERM,
    Role { name: "leaderid", sense: Sense::Server, holds: is_name },
    Role { name: "lastincludedindex", sense: Sense::Index, holds: is_number },
    Role { name: "lastincludedterm", sense: Sense::EntryTerm, holds: is_number },
];
const VOTED: [Role; 2] = [TERM, Role { name: "votegranted", sense: Sense::Agreed, holds: is_yes_or_no }];
const APPENDED: [Role; 2] = [TERM, Role { name: "success", sense: Sense::Agreed, holds: is_yes_or_no }];
const ENTRY: [Role; 1] = [TERM];

fn is_number(cell: Cell) -> bool {
    cell.number().is_some()
}

fn is_name(cell: Cell) -> bool {
    matches!(cell, Cell::Number(_) | Cell::Text(_))
}

fn is_list(cell: Cell) -> bool {
    cell == Cell::List
}

fn is_yes_or_no(cell: Cell) -> bool {
    cell.yes().is_some()
}

/// What the arguments and the reply of an RPC hold in Figure 2.
pub(super) fn roles(kind: Kind) -> (&'static [Role], &'static [Role]) {
    match kind {
        Kind::Vote => (&VOTE, &VOTED),
        Kind::Append => (&APPEND, &APPENDED),
        Kind::Snapshot => (&SNAPSHOT, &ENTRY),
        Kind::Beside => (&[], &[]),
    }
}

/// What the fields of an RPC are called in a program, in the order of Figure 2; `None` for one that it does not have.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Names {
    pub(super) kind: Option<Kind>,
    pub(super) args: Vec<Option<String>>,
    pub(super) reply: Vec<Option<String>>,
    pub(super) entry_term: Option<String>,
    /// Where a command is spread over several fields, all of them.
    pub(super) command: Vec<String>,
}

/// A field for each role.
type Fields = Vec<Option<usize>>;

/// Which field is which, by all calls of an RPC; `None` where that is not clear.
pub(super) fn names(kind: Kind, calls: &Calls) -> Option<Names> {
    let (args, reply) = roles(kind);
    let (receivers, senders) = calls.parties();
    let is_named = |column: usize| calls.args.names.get(column).is_some_and(|name| sense(name).is_some());
    let may_be = |column: usize, role: &Role| match role.sense {
        Sense::Server => senders.contains(&column),
        // Nothing is committed at first.
        Sense::Commit if calls.args.is_constant(column) => {
            calls.args.cell(0, Some(column)).number() <= Some(0)
        }
        _ => !receivers.contains(&column) || is_named(column),
    };
    let args = settle(&calls.args, args, !calls.lacks_sender, &may_be, &|fields| match kind {
        Kind::Vote => Some(against_votes(calls, fields)),
        Kind::Append => against_entries(calls, fields),
        _ => Some(against_snapshots(calls, fields)),
    })?;
    let lacks_term = kind != Kind::Snapshot && args.first().copied().flatten().is_none();
    // An entry with a term has an index, too.
    let lacks_index = matches!(args.get(2..4), Some([None, Some(_)]));
    if lacks_term || lacks_index || kind == Kind::Append && hides_entries(&calls.args, &args) {
        return None;
    }
    let prev_log = args.get(2).copied().flatten().filter(|_| kind == Kind::Append);
    let term = args.first().copied().flatten();
    let sender = args.get(1).copied().flatten();
    let reply = settle(&calls.replies, reply, false, &|_, _| true, &|fields| {
        (!names_sender(calls, sender, fields)).then(|| against_answers(calls, term, prev_log, fields))
    });
    // Nothing that a snapshot is answered with is judged.
    let reply = if kind == Kind::Snapshot { reply.unwrap_or_default() } else { reply? };
    let mut names = Names {
        kind: Some(kind),
        args: called(&calls.args, &args),
        reply: called(&calls.replies, &reply),
        ..Names::default()
    };
    if kind == Kind::Append && calls.list.is_some() {
        if args.get(4).copied().flatten() != calls.list {
            return None;
        }
        let term = settle(&calls.entries, &ENTRY, false, &|_, _| true, &|fields| {
            against_entry_terms(calls, &args, fields)
        })?;
        let term = term.first().copied().flatten()?;
        names.command =
            called(&calls.entries, &commands(calls, &args, term)?).into_iter().flatten().collect();
        names.entry_term = calls.entries.names.get(term).cloned();
    }
    Some(names)
}

fn called(table: &Table, fields: &[Option<usize>]) -> Vec<Option<String>> {
    fields.iter().map(|field| table.names.get((*field)?).cloned()).collect()
}

/// Whether no field is known to hold entries, though they may be in one that is not understood.
fn hides_entries(table: &Table, args: &[Option<usize>]) -> bool {
    let may_hold = |column: &usize| {
        let name = table.names.get(*column).and_then(|name| sense(name));
        !args.contains(&Some(*column))
            && matches!(name, None | Some(Sense::Entries | Sense::Command))
            && table.column(*column).any(|cell| matches!(cell, Cell::Text(_) | Cell::Object(_) | Cell::List))
    };
    let has_log = args.get(2).is_some_and(Option::is_some);
    has_log && args.get(4) == Some(&None) && (0..table.columns()).any(|column| may_hold(&column))
}

/// One field for each role that it may be, so that few calls speak `against` them. `None` is said of what cannot be.
fn settle(
    table: &Table,
    roles: &[Role],
    has_sender: bool,
    may_be: &dyn Fn(usize, &Role) -> bool,
    against: &dyn Fn(&[Option<usize>]) -> Option<usize>,
) -> Option<Fields> {
    let is_wanted = |role: &Role| !has_sender || role.sense != Sense::Server;
    let holds = |column: usize, role: &Role| {
        may_be(column, role) && table.column(column).all(|cell| cell == Cell::Nothing || (role.holds)(cell))
    };
    let exact: Fields = roles
        .iter()
        .map(|role| table.names.iter().take(table.columns()).position(|name| same(name, role.name)))
        .collect();
    if exact.iter().zip(roles).all(|(field, role)| field.is_some() || !is_wanted(role)) {
        return Some(exact);
    }
    // What speaks against the names of Figure 2 is a mistake of the program, and against no other field.
    let mistakes = against(&exact).unwrap_or(0);
    let all = (0..table.len()).filter(|row| !table.is_empty_at(*row)).count();
    let fits = |fields: &[Option<usize>], most: usize| {
        against(fields).is_some_and(|against| is_rare(against.saturating_sub(mistakes), all, most))
    };
    let is_free = |column: &usize| {
        !exact.contains(&Some(*column)) && table.column(*column).any(|cell| cell != Cell::Nothing)
    };
    let free: Vec<usize> = (0..table.columns()).filter(is_free).collect();
    let says = |column: usize| table.names.get(column).and_then(|name| sense(name));
    // What the names say, where only one says it.
    let said = exact.iter().zip(roles).map(|(known, role)| {
        let mut those: Vec<usize> = free
            .iter()
            .copied()
            .filter(|column| says(*column) == Some(role.sense) && holds(*column, role))
            .collect();
        // Who counts commands apart from entries sends both numbers.
        let is_of_log = |column: &usize| table.names[*column].to_ascii_lowercase().contains("log");
        if those.len() > 1 {
            those.retain(is_of_log);
        }
        known.or_else(|| those.first().copied().filter(|_| those.len() == 1))
    });
    let said: Fields = said.collect();
    // All fields have names that say what they are, and none is left that could be one of them: mistakes are the program's.
    let is_sure = roles.iter().zip(&exact).zip(&said).all(|((role, exact), said)| {
        let mut others = free.iter().filter(|column| says(**column).is_none());
        exact.is_some() || !is_wanted(role) || said.is_some() && !others.any(|column| holds(*column, role))
    });
    let by_values = [&said, &exact].into_iter().find_map(|known| {
        let mut ways = vec![known.clone()];
        let missing = roles.iter().enumerate().filter(|(_, role)| is_wanted(role));
        for (place, role) in missing.filter(|(place, _)| known.get(*place) == Some(&None)) {
            let more = ways.iter().flat_map(|way| {
                let those =
                    free.iter().filter(|column| !way.contains(&Some(**column)) && holds(**column, role));
                those.map(|column| {
                    let mut way = way.clone();
                    way[place] = Some(*column);
                    way
                })
            });
            let more: Vec<Fields> = more.take(MOST_WAYS).collect();
            ways.extend(more);
        }
        if ways.len() > MOST_WAYS {
            return None;
        }
        ways.retain(|way| fits(way, FEW));
        let way = only(table, ways)?;
        // A name that says nothing may be that of the field which another name only seems to say.
        let is_contested = roles
            .iter()
            .enumerate()
            .filter(|(place, role)| exact[*place].is_none() && is_wanted(role))
            .any(|(place, role)| {
                let others =
                    free.iter().filter(|column| says(**column).is_none() && !way.contains(&Some(**column)));
                // What never changes says nothing, if the other does.
                let changes = way[place].is_some_and(|column| !table.is_constant(column));
                let others = others.filter(|column| !changes || !table.is_constant(**column));
                others.filter(|column| holds(**column, role)).any(|column| {
                    let mut other = way.clone();
                    other[place] = Some(*column);
                    !table.are_equal(way[place], Some(*column)) && fits(&other, FEW)
                })
            });
        // What is not found may be in any field that is left.
        let is_left_out = roles.iter().zip(&way).any(|(role, field)| {
            let mut others = free.iter().filter(|column| !way.contains(&Some(**column)));
            field.is_none() && is_wanted(role) && others.any(|column| holds(*column, role))
        });
        Some(way).filter(|_| !is_contested && !is_left_out)
    });
    by_values.or_else(|| Some(said).filter(|said| is_sure && fits(said, MANY)))
}

/// The way that names most fields, if there is only one such.
fn only(table: &Table, mut ways: Vec<Fields>) -> Option<Fields> {
    let named = |way: &Fields| way.iter().flatten().count();
    let most = ways.iter().map(named).max()?;
    ways.retain(|way| named(way) == most);
    let (first, others) = ways.split_first()?;
    let is_same = |other: &Fields| first.iter().zip(other).all(|(one, other)| table.are_equal(*one, *other));
    others.iter().all(is_same).then(|| first.clone())
}

/// Whether so few calls speak against it, of a hundred, that mistakes of the program explain them.
fn is_rare(against: usize, all: usize, most: usize) -> bool {
    against * 100 <= all * most
}

/// What must be the same whenever these are.
#[derive(Default)]
struct Constant(BTreeMap<(usize, Cell, Cell, Cell), Cell>);

impl Constant {
    fn is_other(&mut self, key: (usize, Cell, Cell, Cell), value: Cell) -> bool {
        *self.0.entry(key).or_insert(value) != value
    }
}

/// How many requests for votes say what no candidate says, if these are their fields.
fn against_votes(calls: &Calls, fields: &[Option<usize>]) -> usize {
    let [term, candidate, index, last_term] = *fields else { return 0 };
    let candidate = candidate.filter(|_| calls.lacks_sender);
    let (mut indexes, mut terms) = (Constant::default(), Constant::default());
    let against = calls.at.iter().enumerate().filter(|(row, (at, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let number = |column| cell(column).number().unwrap_or(0);
        let election = (*test, cell(term), cell(candidate), Cell::Nothing);
        term.is_some() && number(term) < 1
            || candidate.is_some() && cell(candidate) == *at
            || term.is_some() && last_term.is_some() && number(last_term) >= number(term)
            || index.is_some() && last_term.is_some() && number(index) > 0 && number(last_term) < 1
            // A candidate says the same to all.
            || term.is_some() && candidate.is_some() && {
                indexes.is_other(election, cell(index)) || terms.is_other(election, cell(last_term))
            }
    });
    against.count()
}

/// The same of what leaders send.
fn against_entries(calls: &Calls, fields: &[Option<usize>]) -> Option<usize> {
    let [term, leader, index, prev_term, entries, commit] = *fields else { return None };
    let leader = leader.filter(|_| calls.lacks_sender);
    let number = |row: usize, column| calls.args.cell(row, column).number().unwrap_or(0);
    let sent = calls.places.iter().map(|(row, place)| number(*row, index) + place);
    let longest = sent.chain((0..calls.at.len()).map(|row| number(row, index))).max().unwrap_or(0);
    let (mut leaders, mut terms) = (Constant::default(), Constant::default());
    // Where its name does not say so, a commitIndex is known by never falling.
    let is_said = commit.and_then(|column| calls.args.names.get(column)).map(|name| sense(name));
    let is_said = is_said == Some(Some(Sense::Commit));
    let mut committed: BTreeMap<(usize, Cell), i64> = BTreeMap::new();
    let against = calls.at.iter().enumerate().filter(|(row, (at, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let number = |column| number(*row, column);
        let before = committed.entry((*test, cell(term))).or_insert(i64::MIN);
        let falls = !is_said && number(commit) < *before;
        *before = number(commit).max(*before);
        let reign = (*test, cell(term), Cell::Nothing, Cell::Nothing);
        term.is_some() && number(term) < 1
            || leader.is_some() && cell(leader) == *at
            || term.is_some() && prev_term.is_some() && number(prev_term) > number(term)
            || index.is_some() && prev_term.is_some() && number(index) > 0 && number(prev_term) < 1
            || index.is_some() && commit.is_some() && (number(commit) > longest || falls)
            || term.is_some() && leader.is_some() && leaders.is_other(reign, cell(leader))
            // All that a leader sends is of one log.
            || term.is_some() && index.is_some() && prev_term.is_some() && {
                terms.is_other((*test, cell(term), cell(index), Cell::Nothing), cell(prev_term))
            }
    });
    (calls.list.is_none() || entries == calls.list).then(|| against.count())
}

/// The same of snapshots.
fn against_snapshots(calls: &Calls, fields: &[Option<usize>]) -> usize {
    let [term, leader, index, last_term] = *fields else { return 0 };
    let leader = leader.filter(|_| calls.lacks_sender);
    let mut leaders = Constant::default();
    let against = calls.at.iter().enumerate().filter(|(row, (at, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let number = |column| cell(column).number().unwrap_or(0);
        term.is_some() && number(term) < 1
            || leader.is_some() && cell(leader) == *at
            || term.is_some() && last_term.is_some() && number(last_term) > number(term)
            || index.is_some() && last_term.is_some() && number(index) > 0 && number(last_term) < 1
            || term.is_some()
                && leader.is_some()
                && leaders.is_other((*test, cell(term), Cell::Nothing, Cell::Nothing), cell(leader))
    });
    against.count()
}

/// The same of answers: most are in the term of the question, and who is in a later one never agrees.
fn against_answers(
    calls: &Calls,
    asked: Option<usize>,
    prev_log: Option<usize>,
    fields: &[Option<usize>],
) -> usize {
    let (term, agreed) = (fields.first().copied().flatten(), fields.get(1).copied().flatten());
    let (mut answers, mut same, mut against) = (0, 0, 0);
    for row in 0..calls.at.len() {
        if calls.replies.is_empty_at(row) {
            continue;
        }
        answers += 1;
        let asked = calls.args.cell(row, asked).number().unwrap_or(0);
        let said = calls.replies.cell(row, term).number().unwrap_or(0);
        let yes = calls.replies.agrees(row, agreed);
        same += usize::from(said == asked);
        // Nothing stands before the first entry, so that nothing can be missing there.
        let is_first = prev_log.is_some() && calls.args.cell(row, prev_log).number().unwrap_or(0) <= 0;
        against += usize::from(
            term.is_some() && yes == Some(true) && said != asked
                || term.is_some() && is_first && said == asked && yes == Some(false),
        );
    }
    if term.is_none() || same * 2 >= answers { against } else { answers }
}

/// Whether what seems to be yes or no is the number of who asked: some say for whom they vote.
fn names_sender(calls: &Calls, sender: Option<usize>, fields: &[Option<usize>]) -> bool {
    let agreed = fields.get(1).copied().flatten();
    let is_said = agreed.and_then(|column| calls.replies.names.get(column)).and_then(|name| sense(name));
    let numbers =
        || (0..calls.at.len()).filter_map(|row| Some((row, calls.replies.cell(row, agreed).number()?)));
    is_said != Some(Sense::Agreed)
        && numbers().next().is_some()
        && numbers().all(|(row, said)| said < 0 || calls.args.cell(row, sender).number().unwrap_or(0) == said)
}

/// The same of entries: what an entry's term is, the next message says of it as the entry before.
fn against_entry_terms(calls: &Calls, args: &[Option<usize>], fields: &[Option<usize>]) -> Option<usize> {
    let (&[term, _, index, prev_term, ..], &[Some(own)]) = (args, fields) else { return None };
    let mut terms = Constant::default();
    for (row, (_, test)) in calls.at.iter().enumerate() {
        let cell = |column| calls.args.cell(row, column);
        if cell(index).number().is_some_and(|index| index > 0) {
            terms.is_other((*test, cell(term), cell(index), Cell::Nothing), cell(prev_term));
        }
    }
    let against = calls.places.iter().enumerate().filter(|(entry, (row, place))| {
        let cell = |column| calls.args.cell(*row, column);
        let own = calls.entries.cell(*entry, Some(own));
        let test = calls.at.get(*row).map_or(0, |(_, test)| *test);
        let at = Cell::Number(cell(index).number().unwrap_or(0) + place);
        !(1..=cell(term).number().unwrap_or(i64::MAX)).contains(&own.number().unwrap_or(0))
            || terms.is_other((test, cell(term), at, Cell::Nothing), own)
    });
    Some(against.count())
}

/// The fields that hold an entry's command: the one that says so, or all that are no term and no index.
fn commands(calls: &Calls, args: &[Option<usize>], term: usize) -> Option<Fields> {
    let (entries, index) = (&calls.entries, args.get(2).copied().flatten());
    let names =
        || entries.names.iter().take(entries.columns()).enumerate().filter(|(column, _)| *column != term);
    let exact = names().find(|(_, name)| same(name, "command"));
    let mut said = names().filter(|(_, name)| sense(name) == Some(Sense::Command));
    let said = said.next().filter(|_| said.next().is_none());
    if let Some((column, _)) = exact.or(said) {
        return Some(vec![Some(column)]);
    }
    let place = |entry: usize| {
        let (row, place) = calls.places.get(entry)?;
        Some(calls.args.cell(*row, index).number().unwrap_or(0) + place)
    };
    // From 0 or from 1.
    let is_index = |column: usize| {
        let mut apart =
            (0..entries.len()).map(|entry| Some(entries.cell(entry, Some(column)).number()? - place(entry)?));
        let first = apart.next().flatten();
        first.is_some_and(|first| first.abs() <= 1) && apart.all(|apart| apart == first)
    };
    let speaks = |name: &str| matches!(sense(name), Some(Sense::Index | Sense::Term | Sense::EntryTerm));
    let left: Vec<usize> = names()
        .filter(|(column, name)| !speaks(name) && !is_index(*column))
        .map(|(column, _)| column)
        .collect();
    let changes = |column: &usize| {
        let mut known = Constant::default();
        calls.places.iter().enumerate().any(|(entry, (row, _))| {
            let test = calls.at.get(*row).map_or(0, |(_, test)| *test);
            let at = place(entry).map_or(Cell::Nothing, Cell::Number);
            known.is_other(
                (test, entries.cell(entry, Some(term)), at, Cell::Nothing),
                entries.cell(entry, Some(*column)),
            )
        })
    };
    // Of several, one that changes may be the command of a wrong program, or what a right one notes.
    (left.len() < 2 || !left.iter().any(changes)).then(|| left.into_iter().map(Some).collect())
}
