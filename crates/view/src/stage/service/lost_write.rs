//! The writes that were confirmed to a client and are gone. They are found in the logs, without the check of the
//! clients' history.

use super::values::{MAX_IN_SENTENCE, in_sentence};
use super::wrong_answer::NEWS_FOR;
use crate::common::shape::Shape;
use crate::common::views::{self, LogView};
use crate::stage::logs::cell::LETTER;
use crate::stage::reason::{Grid, ReasonWords};
use raftglass_node::kv::{Answer, ClientId, Command, Proposal};
use raftglass_raft::{EntryId, Index, Payload, ServerId};
use raftglass_sim::{JourneyEnd, Micros, RequestOutcome, Server, World};
use raftglass_text::stage::service as text;
use raftglass_text::{Sentence, command_in_short};

/// A confirmed write that no log has, or at whose index another entry is committed while the leader lacks it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LostWrite {
    /// The server that confirmed the write.
    pub server: ServerId,
    pub index: Index,
    client: Option<ClientId>,
    payload: Payload,
    key: String,
    /// `None` if the write deleted the key.
    value: Option<String>,
}

/// Returns whether the latest violation is news: for a while, and until the next action.
#[must_use]
pub fn is_violation_news(world: &World) -> bool {
    world.violations().last().is_some_and(|violation| {
        let has_acted_since = world.record().actions().last().is_some_and(|action| action.at > violation.at);
        world.now().since(violation.at) < NEWS_FOR && !has_acted_since
    })
}

/// Returns the time of each answer to a logged command, with its write if that is lost.
fn confirmed(world: &World) -> impl Iterator<Item = (Micros, Option<LostWrite>)> {
    let proposed = world.requests().iter().filter_map(|request| {
        let RequestOutcome::Answered { answer, at } = &request.outcome else { return None };
        Some((*at, LostWrite::of(world, (request.server, request.entry), &request.command, answer)))
    });
    let asked = world.journeys().filter_map(|journey| {
        let (at, JourneyEnd::Answered(answer)) = journey.end.as_ref()? else { return None };
        let leg = journey.current_leg()?;
        let command = format!("{} {}", journey.tag, journey.command);
        Some((*at, LostWrite::of(world, (leg.server, leg.fate.entry()?), &command, answer)))
    });
    proposed.chain(asked)
}

impl LostWrite {
    /// Returns the lost writes among the requests that `world` retains, in the order of their indexes.
    #[must_use]
    pub fn all(world: &World) -> Vec<LostWrite> {
        let mut all: Vec<LostWrite> = Vec::new();
        // No committed entry can vanish without a violation.
        if world.violations().is_empty() {
            return all;
        }
        for write in confirmed(world).filter_map(|(_, lost)| lost) {
            all.insert(all.partition_point(|other| other.index <= write.index), write);
        }
        all
    }

    /// Returns whether the command that was confirmed last is a lost write.
    #[must_use]
    pub fn is_latest_write(world: &World) -> bool {
        !world.violations().is_empty()
            && confirmed(world).max_by_key(|(at, _)| *at).is_some_and(|(_, lost)| lost.is_some())
    }

    fn of(
        world: &World,
        (server, id): (ServerId, EntryId),
        command: &str,
        answer: &Answer,
    ) -> Option<LostWrite> {
        let payload = Payload::Command(command.as_bytes().into());
        // Servers that have lost their terms may use the same ID for another entry.
        let has_it =
            |server: &Server| server.log().get(id.index).is_some_and(|entry| entry.payload == payload);
        let has_replaced_it = |server: &&Server| {
            !has_it(server) && server.raft().is_some_and(|raft| raft.commit_index() >= id.index)
        };
        let replacer = world.servers().find(has_replaced_it);
        let leader = views::newest_leader(world).and_then(|(leader, _)| world.server(leader));
        if replacer.is_none() && world.servers().any(has_it) || leader.is_some_and(has_it) {
            return None;
        }
        let Proposal { tag, command } = command.parse().ok()?;
        // A retry has put the same request at another index.
        let has_copy =
            |server: &Server| server.log().iter_from(Index(1)).any(|(_, entry)| entry.payload == payload);
        if tag.is_some() && replacer.map_or_else(|| world.servers().any(has_copy), has_copy) {
            return None;
        }
        let value = match (&command, answer) {
            (Command::Set { value, .. } | Command::Cas { new: value, .. }, Answer::Ok)
            | (Command::Incr { .. }, Answer::Value(value)) => Some(in_sentence(value)),
            (Command::Del { .. }, Answer::Ok) => None,
            _ => return None,
        };
        let (client, key) = (tag.map(|tag| tag.client), in_sentence(command.key()));
        Some(LostWrite { server, index: id.index, client, payload, key, value })
    }

    #[must_use]
    pub fn sentence(&self) -> Sentence {
        text::lost_write(self.client, &self.key, self.value.as_deref())
    }

    /// Returns the words for the slot below the logs.
    #[must_use]
    pub fn words(&self) -> ReasonWords {
        ReasonWords::failure(text::lost_entry(
            &command_in_short(&self.payload, MAX_IN_SENTENCE),
            self.server,
            self.index,
        ))
    }

    /// Returns the outline of the cell, with its command unless another entry has taken its place.
    #[must_use]
    pub fn outline(&self, grid: &Grid, logs: &[LogView]) -> Option<Shape> {
        let row = self.server.position();
        let mut outline = grid.outline("lost-entry", row, (self.index, self.index))?;
        if let Shape::Group { shapes, .. } = &mut outline
            && logs.get(row)?.last().index < self.index
        {
            let letters = (grid.window.column / LETTER) as usize;
            shapes.push(Shape::words(
                "lost-command",
                0,
                4,
                command_in_short(&self.payload, letters.saturating_sub(2)),
            ));
        }
        Some(outline)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::share::picture::still;
    use raftglass_script::script::{Script, run};
    use raftglass_sim::Action;

    /// Returns a cluster after a write, and a reload in which `lying` of its three disks lose that write.
    fn reloaded(lying: u8, write: &str) -> World {
        let lies: String = (1..=lying).map(|number| format!("disk S{number} fake-fsync\n")).collect();
        let script = format!(
            "raftglass servers=3\ndisk S3 holds term 0\nelect S1\npropose S1 \"set x 1\"\nwait 99ms\n{lies}{write}\nwait 200ms"
        );
        let mut world = run(&Script::parse(&script).expect("a script")).expect("a run");
        world.act(Action::ReloadAll).expect("it is accepted");
        world
    }

    fn told(world: &World) -> Vec<String> {
        LostWrite::all(world).iter().map(|write| write.sentence().sentence).collect()
    }

    #[test]
    fn a_lost_write_is_told_without_the_history_check_and_in_pictures() {
        let mut world = reloaded(3, "ask c2 \"incr x\"");
        assert!(world.check_client_history().unchecked.is_some());
        for _ in 0..2 {
            let sentence = "c2 was told that x is 2, and that write is gone.";
            assert_eq!(told(&world), [sentence]);
            let picture = still(&world, None).svg;
            assert!(picture.contains(sentence) && picture.contains("x+1 is lost"));
            world.advance_to(world.now().plus(Micros::from_millis(3_000)));
        }
    }

    #[test]
    fn a_command_without_effect_or_with_a_copy_is_not_lost() {
        for (lying, command) in [(3, "get x"), (3, "cas x 5 6"), (2, "set x 2")] {
            let world = reloaded(lying, &format!("propose S1 \"{command}\""));
            assert_eq!(told(&world), [""; 0], "{command}");
            assert!(still(&world, None).svg.contains("Violated: "));
        }
    }
}
