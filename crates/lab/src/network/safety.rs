//! Safety checks that run at each applied entry and each election.

use crate::model::failure::{Failure, Verdict};
use crate::model::servers::Applied;
use raftglass_raft::{Command, Index, ServerId, Term};
use std::collections::BTreeMap;

/// Tracks applied commands and elected leaders, and keeps the first failure of the run.
pub(crate) struct SafetyChecker {
    /// The commands that each server has applied since its last start, beginning at index 1.
    logs: Vec<Vec<Command>>,
    /// For each log index from 1, the first command applied there and the term of the server that applied it.
    first_applied: Vec<(Command, Term)>,
    /// The leader of each term.
    leaders: BTreeMap<Term, ServerId>,
    /// The first failure of the run, if any.
    failure: Option<Failure>,
}

impl SafetyChecker {
    pub(crate) fn new(servers: u8) -> SafetyChecker {
        SafetyChecker {
            logs: vec![Vec::new(); usize::from(servers)],
            first_applied: Vec::new(),
            leaders: BTreeMap::new(),
            failure: None,
        }
    }

    /// Clears a server's applied log, because it applies again from index 1 after a start. This is stricter
    /// than MIT's harness, which keeps the entries of the previous instance.
    pub(crate) fn on_start(&mut self, server: ServerId) {
        self.logs[server.position()].clear();
    }

    /// Records an entry applied by a server in `term`, and checks that it is the next index and matches what
    /// other servers applied.
    pub(crate) fn apply(&mut self, server: ServerId, term: Term, applied: &Applied) {
        if let Err(failure) = self.check(server, term, applied) {
            self.fail(failure);
        }
    }

    /// Checks that a running server's term never decreases (Figure 2).
    pub(crate) fn on_term(&mut self, server: ServerId, before: Term, after: Term) {
        if after < before {
            self.fail(Failure::TermDecreased(server, before, after));
        }
    }

    /// Records that server `id` became leader in `term`, and checks Election Safety and Leader Completeness
    /// (Figure 3). `log_contains` tests whether its log has a command at an index.
    ///
    /// MIT's harness only polls for leaders; this checks every election.
    pub(crate) fn on_elected(
        &mut self,
        id: ServerId,
        term: Term,
        log_contains: impl Fn(Index, &[u8]) -> bool,
    ) {
        let leader = *self.leaders.entry(term).or_insert(id);
        if leader != id {
            self.fail(Failure::TwoLeaders(leader, id, term));
        }
        // An entry first applied in some term was committed in that term or earlier.
        let mut before = self.first_applied.iter().zip(1..).filter(|((_, applied_in), _)| *applied_in < term);
        if let Some((_, index)) = before.find(|((command, _), index)| !log_contains(Index(*index), command)) {
            self.fail(Failure::LeaderLacks(id, term, index));
        }
    }

    fn check(&mut self, server: ServerId, term: Term, Applied { index, command }: &Applied) -> Verdict {
        let index = index.0;
        let Some(command) = command else { return Err(Failure::Noop(server, index)) };
        let log = &mut self.logs[server.position()];
        let after = log.len() as u64;
        if index != after + 1 {
            return Err(Failure::OutOfOrder { server, index, after });
        }
        log.push(command.clone());
        match self.first_applied.get(log.len() - 1) {
            None => self.first_applied.push((command.clone(), term)),
            Some((first, _)) if first == command => {}
            Some((first, _)) => {
                let [applied, before] =
                    [command, first].map(|command| String::from_utf8_lossy(command).into_owned());
                return Err(Failure::OtherCommand { server, index, applied, before });
            }
        }
        Ok(())
    }

    /// Records a failure. Only the first is kept, because later ones may be its consequences.
    pub(crate) fn fail(&mut self, failure: Failure) {
        self.failure.get_or_insert(failure);
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.failure.is_some()
    }

    /// Returns the first failure so far as an error, or `Ok` if there is none.
    pub(crate) fn verdict(&self) -> Verdict {
        self.failure.clone().map_or(Ok(()), Err)
    }

    /// Returns the number of servers that have applied the log index `index` since their last start (MIT's
    /// `nCommitted`).
    pub(crate) fn applied_count(&self, index: u64) -> usize {
        self.logs.iter().filter(|log| log.len() as u64 >= index).count()
    }

    /// Returns the last index that `server` has applied since its start.
    pub(crate) fn last_applied(&self, server: ServerId) -> usize {
        self.logs[server.position()].len()
    }

    /// Returns the command that was first applied at the log index `index`, or `None` if no server has
    /// applied it.
    pub(crate) fn command_at(&self, index: u64) -> Option<&[u8]> {
        self.first_applied.get(usize::try_from(index.checked_sub(1)?).ok()?).map(|(command, _)| &**command)
    }

    /// Returns the highest index that was ever applied.
    pub(crate) fn highest_index(&self) -> u64 {
        self.first_applied.len() as u64
    }
}
