//! Explains two commands at one index backwards from the servers' inputs and answers. It needs no knowledge of their
//! messages.

use crate::model::failure::Failure;
use crate::model::milestone::{Milestone, MilestoneKind};
use crate::model::servers::Servers;
use raftglass_raft::{Index, ServerSet};
use raftglass_sim::Micros;

/// The history of the commands that compete for an index.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Harm {
    /// Each command with its history, the first to be applied first. Elections are left out, and so is a server's
    /// receipt or apply after its first.
    pub commands: Vec<(String, Vec<Milestone>)>,
    /// The first event that lets an applied command be replaced, if the histories show one.
    pub turning_point: Option<TurningPoint>,
}

/// An event after which an applied command is no longer safe: its apply while only a minority holds it, its removal
/// from a disk, or the election of a server that lacks it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct TurningPoint {
    /// The event.
    pub milestone: Milestone,
    /// The applied command.
    pub command: String,
    /// The servers that hold it after the event.
    pub holders: ServerSet,
    /// Whether they have saved it, as opposed to merely received it.
    pub is_saved: bool,
}

impl Harm {
    /// Returns `None` if `failure` is of another kind, or `servers` keep no history.
    pub(crate) fn of(failure: &Failure, servers: &dyn Servers, members: ServerSet) -> Option<Harm> {
        let (index, commands) = match failure {
            Failure::OtherCommand { index, applied, before, .. } => (Index(*index), vec![before, applied]),
            Failure::Lost { index, command } => (Index(*index), vec![command]),
            _ => return None,
        };
        let mut harm = Harm { commands: Vec::new(), turning_point: None };
        for command in commands {
            let mut history = servers.history(command);
            history.retain(|event| !matches!(event.kind, MilestoneKind::Applied(other) if other != index));
            let points =
                harm.turning_point.take().into_iter().chain(turning_point(command, &history, members));
            harm.turning_point = points.min_by_key(|point| point.milestone.time);
            let (mut receivers, mut appliers) = (ServerSet::EMPTY, ServerSet::EMPTY);
            history.retain(|event| match event.kind {
                MilestoneKind::Received => receivers.insert(event.server),
                MilestoneKind::Applied(_) => appliers.insert(event.server),
                kind => kind != MilestoneKind::Elected,
            });
            harm.commands.push((command.clone(), history));
        }
        harm.commands.iter().any(|(_, history)| !history.is_empty()).then_some(harm)
    }

    /// Returns the time of the turning point.
    #[must_use]
    pub fn turning_time(&self) -> Option<Micros> {
        self.turning_point.as_ref().map(|point| point.milestone.time)
    }
}

fn turning_point(command: &str, history: &[Milestone], members: ServerSet) -> Option<TurningPoint> {
    let has = |kind| history.iter().any(|event| event.kind == kind);
    let is_saved = has(MilestoneKind::Saved);
    // The command may be encoded.
    if !is_saved && !has(MilestoneKind::Received) {
        return None;
    }
    let (mut holders, mut is_applied) = (ServerSet::EMPTY, false);
    let milestone = *history.iter().find(|event| {
        match event.kind {
            MilestoneKind::Proposed | MilestoneKind::Received if is_saved => {}
            MilestoneKind::Proposed | MilestoneKind::Received | MilestoneKind::Saved => {
                holders.insert(event.server);
            }
            MilestoneKind::Removed => {
                holders.remove(event.server);
                return is_applied;
            }
            MilestoneKind::Applied(_) => {
                return !std::mem::replace(&mut is_applied, true) && holders.len() < members.majority();
            }
            MilestoneKind::Elected => return is_applied && !holders.contains(event.server),
        }
        false
    })?;
    Some(TurningPoint { milestone, command: command.to_owned(), holders, is_saved })
}

#[cfg(test)]
mod tests {
    use super::*;
    use MilestoneKind::{Elected, Proposed, Received, Removed, Saved};
    use raftglass_raft::{ServerId, Term};

    const APPLIED: MilestoneKind = MilestoneKind::Applied(Index(1));

    /// Returns the position of the turning point among `events` in a cluster of three.
    fn position(events: &[(u8, MilestoneKind)]) -> Option<u64> {
        let milestone = |(&(server, kind), time)| Milestone {
            time: Micros(time),
            server: ServerId::new(server).unwrap(),
            term: Term(1),
            kind,
        };
        let history = Vec::from_iter(events.iter().zip(0..).map(milestone));
        turning_point("c1", &history, ServerSet::up_to(3)).map(|point| point.milestone.time.0)
    }

    #[test]
    fn the_turning_point_is_the_first_event_that_endangers_an_applied_command() {
        let committed = [(1, Proposed), (1, Saved), (2, Received), (2, Saved), (1, APPLIED)];
        let after = |more: &[_]| position(&[&committed, more].concat());
        assert_eq!(after(&[(2, Elected), (2, APPLIED)]), None);
        assert_eq!(after(&[(2, Elected), (3, Elected), (2, Removed)]), Some(6));
        assert_eq!(after(&[(2, Removed), (3, Elected)]), Some(5));
        assert_eq!(position(&[(1, Proposed), (1, Saved), (2, Received), (1, APPLIED)]), Some(3));
        assert_eq!(position(&[(1, Proposed), (2, Received), (3, Elected), (1, APPLIED)]), None);
    }

    #[test]
    fn an_encoded_command_has_no_turning_point() {
        assert_eq!(position(&[(1, Proposed), (1, APPLIED), (3, Elected)]), None);
    }
}
