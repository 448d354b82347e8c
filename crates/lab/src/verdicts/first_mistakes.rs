//! Finds the mistakes of a first program, whose symptoms would otherwise point to another part of Raft.

use super::hints::{Evidence, Hint, lab_id, message};
use super::observer::Election;
use crate::model::failure::Failure;
use raftglass_raft::{Body, Index};
use raftglass_sim::Micros;

/// A time that is longer than any election timeout in seconds, and far shorter than any in milliseconds.
const MAX_HASTY_WAIT: Micros = Micros::from_millis(10);
/// Number of elections from which they are not just a program's way to begin at once.
const MIN_HASTY_ELECTIONS: usize = 3;

impl Evidence<'_> {
    /// Returns the mistake that explains `failure` by itself, if there is one.
    pub(super) fn first_mistake(&self, failure: &Failure) -> Option<Hint> {
        match failure {
            // If the command is applied anywhere, the mistake is in its index.
            Failure::NoAgreement(command) | Failure::NotAt { command, .. } if !self.is_applied(command) => {
                self.timers_in_seconds(failure)
                    .or_else(|| self.wrong_command(command))
                    .or_else(|| self.unsent_entry(command))
            }
            _ => self.timers_in_seconds(failure),
        }
    }

    fn is_applied(&self, command: &str) -> bool {
        let servers = &self.observations.servers;
        servers.values().any(|server| server.applied.iter().any(|own| **own == *command.as_bytes()))
    }

    /// Checks whether most elections, including the first, follow a wait of a few milliseconds. The timers alone do not
    /// show that, because a program may count short ticks.
    fn timers_in_seconds(&self, failure: &Failure) -> Option<Hint> {
        let elections = &self.observations.elections;
        let is_hasty = |election: &&Election| election.wait <= MAX_HASTY_WAIT;
        let first = elections.first().filter(is_hasty)?;
        let hasty = elections.iter().filter(is_hasty).count();
        // A first leader with such timers may stay in office, by sending far too many heartbeats.
        let has_effect = hasty >= MIN_HASTY_ELECTIONS || matches!(failure, Failure::TooMuch { .. });
        let is_symptom = failure.is_lack_of_progress() || matches!(failure, Failure::TermChanged(..));
        (is_symptom && has_effect && 2 * hasty > elections.len())
            .then_some(Hint::ShortTimer(first.server, first.wait))
    }

    /// Finds a server that has applied, at an index of `command`, something that no leader has accepted there.
    fn wrong_command(&self, command: &str) -> Option<Hint> {
        let (proposals, servers) = (&self.observations.proposals, &self.observations.servers);
        let proposal = proposals.iter().find(|proposal| proposal.command == command)?;
        let position = usize::try_from(proposal.index.0.checked_sub(1)?).ok()?;
        let mut candidates = [proposal.leader].into_iter().chain(servers.keys().copied());
        candidates.find_map(|server| {
            let applied = servers.get(&server)?.applied.get(position)?;
            let is_rival = proposals
                .iter()
                .any(|other| other.index == proposal.index && *other.command.as_bytes() == **applied);
            (!is_rival).then(|| Hint::WrongCommand {
                server,
                index: proposal.index,
                applied: String::from_utf8_lossy(applied).into_owned(),
                expected: command.to_owned(),
            })
        })
    }

    /// Checks whether the last server to accept `command` still leads, and none of its requests reaches that index.
    fn unsent_entry(&self, command: &str) -> Option<Hint> {
        let proposal = self.observations.proposals.iter().rfind(|proposal| proposal.command == command)?;
        let leader = self.observations.servers.get(&proposal.leader)?;
        let is_applied = leader.applied.len() as u64 >= proposal.index.0;
        if !leader.leads || leader.term != proposal.term || is_applied || self.test()?.truncated {
            return None;
        }
        let mut last_sent = Index::ZERO;
        for call in self.calls().into_values() {
            // A request that is not understood may have had the entry.
            let request = message(call)?;
            if let Body::AppendEntries { prev_log, entries, .. } = &request.body
                && (lab_id(request.from), request.term) == (Some(proposal.leader), proposal.term)
                && !entries.is_empty()
            {
                last_sent = last_sent.max(prev_log.index.plus(entries.len()));
            }
        }
        (last_sent < proposal.index).then(|| Hint::NeverSent {
            leader: proposal.leader,
            index: proposal.index,
            command: command.to_owned(),
        })
    }
}
