//! Compares two branches by showing the states of their servers side by side.

use crate::common::views::{LogView, ServerView};
use raftglass_raft::{EntryId, Index, Log, Payload, ServerId};
use raftglass_run::travel::{Difference, contrast};
use raftglass_sim::{Server, World};
use raftglass_text::{command, command_in_short, truncated};

/// Maximum length of a shown command, in characters.
const MAX_COMMAND: usize = 12;

/// Number of equal characters that are shown before the first difference of two long commands.
const CONTEXT_CHARS: usize = 4;

/// An entry of a compared log.
#[derive(Clone, PartialEq, Debug)]
pub struct ComparedEntry {
    pub id: EntryId,
    /// The command, if the other branch has another one with the same index and term.
    pub command: Option<String>,
}

/// The state of a server in one of the two compared branches.
#[derive(Clone, PartialEq, Debug)]
pub struct Column {
    pub view: ServerView,
    /// The last [`Column::TAIL`] entries of the server's log, oldest first. The first entry that conflicts with the
    /// other branch precedes them, if it is not one of them.
    pub entries: Vec<ComparedEntry>,
}

/// A row of the branch comparison: one server in both branches.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub server: ServerId,
    pub sides: [Column; 2],
    /// The differences between the two sides, most important first.
    pub differs: Vec<Difference>,
}

impl Column {
    /// Number of entries that are shown from the end of a log.
    pub const TAIL: u64 = 4;

    /// `other` is the server's log in the other branch.
    fn new(server: &Server, world: &World, log: &Log, other: &Log) -> Column {
        let connected = !world.disconnected().contains(server.id());
        let last = log.last_index().0;
        let first = last.saturating_sub(Column::TAIL - 1).max(1);
        let earlier = first_conflict(log, other).filter(|index| index.0 < first);
        let entry = |index: Index| {
            let entry = log.get(index)?;
            let twin =
                other.get(index).filter(|twin| twin.term == entry.term && twin.payload != entry.payload);
            let command = twin.map(|twin| distinguishing_text(&entry.payload, &twin.payload));
            Some(ComparedEntry { id: EntryId { index, term: entry.term }, command })
        };
        Column {
            view: ServerView::new(server, world.members(), connected),
            entries: earlier.into_iter().chain((first..=last).map(Index)).filter_map(entry).collect(),
        }
    }
}

/// Returns the first index at which both logs have an entry, but not the same one.
fn first_conflict(one: &Log, other: &Log) -> Option<Index> {
    let mut pairs = one.iter_from(Index(1)).zip(other.iter_from(Index(1)));
    pairs.find(|((_, one), (_, other))| one != other).map(|((index, _), _)| index)
}

/// Abbreviates a command. If `other` has the same abbreviation, returns the part in which they differ.
fn distinguishing_text(payload: &Payload, other: &Payload) -> String {
    let short = command_in_short(payload, MAX_COMMAND);
    if short != command_in_short(other, MAX_COMMAND) {
        return short;
    }
    let (full, other) = (command(payload), command(other));
    let equal = full.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let skipped = equal.saturating_sub(CONTEXT_CHARS);
    let rest = truncated(&full.chars().skip(skipped).collect::<String>(), MAX_COMMAND);
    if skipped == 0 { rest } else { format!("…{rest}") }
}

/// Returns a comparison row for each server, given two states of the same cluster.
#[must_use]
pub fn rows(one: &World, other: &World) -> Vec<Row> {
    let found = contrast(one, other);
    let differences = |server| Some(found.iter().find(|contrast| contrast.server == server)?.differs.clone());
    let pairs = one.servers().zip(other.servers());
    let row = |(left, right): (&Server, &Server)| {
        let logs = [LogView::new(left, one, None).log, LogView::new(right, other, None).log];
        Row {
            server: left.id(),
            sides: [
                Column::new(left, one, &logs[0], &logs[1]),
                Column::new(right, other, &logs[1], &logs[0]),
            ],
            differs: differences(left.id()).unwrap_or_default(),
        }
    };
    pairs.map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views;
    use raftglass_script::script::{Script, run};
    use raftglass_sim::{Action, Micros, Setup};

    #[test]
    fn rows_list_the_differences_of_each_server() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let leader = views::newest_leader(&world).expect("a leader").0;
        assert!(rows(&world, &world.clone()).iter().all(|row| row.differs.is_empty()));
        let mut other = world.clone();
        other.act(Action::Crash { server: leader }).expect("it runs");
        for row in rows(&world, &other) {
            assert_eq!(row.differs.first(), (row.server == leader).then_some(&Difference::Runs(true, false)));
        }
        world.act(Action::Propose { server: leader, command: "set x 1".to_string() }).expect("it leads");
        world.advance_to(Micros::from_millis(1_400));
        other.advance_to(Micros::from_millis(1_400));
        let later = rows(&world, &other);
        assert!(
            later
                .iter()
                .any(|row| row.differs.iter().any(|differs| matches!(differs, Difference::Log { .. })))
        );
        assert!(
            later
                .iter()
                .all(|row| row.sides[0].entries.last().map(|entry| entry.id) == Some(row.sides[0].view.last))
        );
    }

    /// Returns S1's entries in two branches that propose these commands, and then `more` equal ones.
    fn shown(commands: [&str; 2], more: usize) -> [Vec<String>; 2] {
        let [one, other] = commands.map(|command| {
            let rest = "propose S1 \"a\"\n".repeat(more);
            let lines = format!("raftglass servers=3\nelect S1\npropose S1 \"{command}\"\n{rest}");
            run(&Script::parse(&lines).expect("a script")).expect("a run")
        });
        let text = |entry: ComparedEntry| {
            format!("{}{}", entry.id.index, entry.command.map(|text| format!(" {text}")).unwrap_or_default())
        };
        rows(&one, &other).remove(0).sides.map(|side| side.entries.into_iter().map(text).collect())
    }

    #[test]
    fn different_logs_never_look_equal() {
        assert_eq!(shown(["set x 2", "set x 9"], 1), [["1", "2 x=2", "3"], ["1", "2 x=9", "3"]]);
        assert_eq!(shown(["set x 2", "set x 9"], 6)[1], ["2 x=9", "5", "6", "7", "8"]);
        let long = shown(["set x 1000000000000002", "set x 1000000000000009"], 0);
        assert_eq!(long, [["1", "2 …00002"], ["1", "2 …00009"]]);
        assert_eq!(shown(["c1#1 set x 2", "c2#1 set x 2"], 0)[1], ["1", "2 c2#1 set x 2"]);
    }
}
