//! The keys and lines of a server's disk, for its card.

use super::actions::{self, Offer};
use raftglass_node::store::{BLOCK, STATE, Storage};
use raftglass_raft::{Index, ServerId, Term};
use raftglass_run::RunId;
use raftglass_sim::{Server, State, StopReason};
use raftglass_text as text;
use std::sync::Arc;

/// Maximum number of lines that are shown for a key. An intact value has fewer.
const MAX_LINES: usize = 2 * BLOCK as usize;

/// Maximum width of the command beside an entry's line, in characters.
const MAX_COMMAND: usize = 6;

/// The view model of a disk's contents.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiskContents {
    pub server: ServerId,
    pub is_running: bool,
    /// The reason why the server has refused to start, as long as its disk is damaged.
    pub refusal: Option<String>,
    /// `state`, and the block of entries before its own.
    pub keys: Vec<DiskKey>,
    /// The number of further keys.
    pub omitted: usize,
}

/// A key of a disk, with its value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiskKey {
    /// The name in the browser's storage, or on the disk if the run is not stored.
    pub name: String,
    /// The lines of the value, each with the part of the server's row that it holds.
    pub lines: Vec<(String, Option<Meaning>)>,
    key: String,
    value: Arc<str>,
}

/// A part of a server's row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Meaning {
    Term,
    Vote,
    Entry { index: Index, term: Term, command: String },
}

impl DiskContents {
    /// Reads the values from the storage of a `stored` run, and otherwise from the simulated disk.
    #[must_use]
    pub fn new(server: &Server, stored: Option<(&RunId, &dyn Storage)>) -> DiskContents {
        let cells = server.disk().cells();
        let blocks = cells.iter().map(|(key, _)| key).filter(|key| *key != STATE);
        let shown = [Some(STATE), blocks.max_by_key(|key| (key.len(), *key))];
        let read = |key: &str| {
            let name = stored.map_or_else(|| key.to_owned(), |(run, _)| run.cell_key(server.id(), key));
            let value = stored.map_or_else(|| cells.get(key), |(_, storage)| storage.get(&name))?;
            let lines =
                value.lines().take(MAX_LINES).map(|line| (line.to_owned(), meaning(line, server))).collect();
            Some(DiskKey { name, lines, key: key.to_owned(), value })
        };
        let refusal = match server.state() {
            State::Stopped(reason @ StopReason::Corrupt(_)) if server.disk().is_corrupt() => {
                Some(text::stop_advice(reason, server.disk()))
            }
            _ => None,
        };
        DiskContents {
            server: server.id(),
            is_running: server.running().is_some(),
            refusal,
            keys: shown.into_iter().flatten().filter_map(read).collect(),
            omitted: cells.iter().filter(|(key, _)| !shown.contains(&Some(key))).count(),
        }
    }
}

impl DiskKey {
    /// Returns the action that changes the last character before the checksum in a line, which is counted from 0.
    #[must_use]
    pub fn damage(&self, server: ServerId, line: usize) -> Offer {
        let damaged = |(number, text): (usize, &str)| {
            let (content, rest) = text.split_at(text.rfind(" #").unwrap_or(text.trim_end().len()));
            let mut content = content.to_owned();
            if number == line {
                let replacement = if content.pop() == Some('?') { '!' } else { '?' };
                content.push(replacement);
            }
            content + rest
        };
        let value = self.value.split_inclusive('\n').enumerate().map(damaged).collect();
        Offer {
            name: text::stage::disk::damage_line(line + 1, &self.key),
            ..actions::damage(server, &self.key, value)
        }
    }
}

/// Returns whether a line only lets a restart find and verify the others. The card folds such lines.
#[must_use]
pub fn is_bookkeeping(line: &str) -> bool {
    matches!(line.split(' ').next(), Some("raftglass" | "last" | "tail" | "check"))
}

fn meaning(line: &str, server: &Server) -> Option<Meaning> {
    Some(match line.split(' ').next()? {
        "term" => Meaning::Term,
        "vote" => Meaning::Vote,
        index => {
            let index = Index(index.parse().ok()?);
            let entry = server.disk().durable().log().get(index)?;
            Meaning::Entry {
                index,
                term: entry.term,
                command: text::command_in_short(&entry.payload, MAX_COMMAND),
            }
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::actions::{Effect, Subject};
    use crate::stage::reason::tests::world;
    use raftglass_sim::{Action, Outcome, World};

    fn restart_after(offer: &Offer, server: ServerId, mut world: World) -> Option<u64> {
        let Effect::Apply(actions) = &offer.effect else { panic!("{offer:?}") };
        assert_eq!(actions.len(), 1, "one undo reverts it");
        world.act(actions[0].clone()).expect("it is accepted");
        (world.act(Action::Restart { server }) == Ok(Outcome::Done))
            .then(|| world.server(server).expect("S1").log().last_index().0)
    }

    #[test]
    fn every_damaged_line_is_detected_and_a_lost_entry_is_not() {
        for count in [1, 2, 64, 65, 66, 129] {
            let world = world(&format!(
                "servers=2\ndisk S1 holds term 1 log {}\ncrash S1",
                vec!["1:\"名\""; count].join(" ")
            ));
            let server = world.servers().next().expect("S1");
            let contents = DiskContents::new(server, None);
            assert_eq!(contents.keys.len() + contents.omitted, count.div_ceil(64));
            for key in &contents.keys {
                for (line, _) in key.lines.iter().enumerate().filter(|(_, (_, meaning))| meaning.is_some()) {
                    assert_eq!(
                        restart_after(&key.damage(server.id(), line), server.id(), world.clone()),
                        None
                    );
                }
            }
            let offers = actions::on(Subject::Server(server.id()), &world, &[]);
            let lose =
                offers.iter().find(|offer| offer.text == text::stage::actions::LOSE_ENTRY).expect("a row");
            assert_eq!(restart_after(lose, server.id(), world.clone()), Some(count as u64 - 1));
        }
    }
}
