//! What the servers have applied, with the checks that the lab makes at each entry, and who has led.

use super::servers::Applied;
use super::verdict::{Failure, Verdict};
use raftglass_raft::{Command, Index, ServerId, Term};
use std::collections::BTreeMap;

/// All entries that were handed to services.
pub(super) struct AppliedLogs {
    /// By server, since it was started; index 1 stands first.
    logs: Vec<Vec<Command>>,
    /// Whoever applied it first, forever, and its term then; index 1 stands first.
    ever: Vec<(Command, Term)>,
    /// Who has led each term.
    leaders: BTreeMap<Term, ServerId>,
    /// The first thing that was wrong.
    failure: Option<Failure>,
}

impl AppliedLogs {
    pub(super) fn new(servers: u8) -> AppliedLogs {
        AppliedLogs {
            logs: vec![Vec::new(); usize::from(servers)],
            ever: Vec::new(),
            leaders: BTreeMap::new(),
            failure: None,
        }
    }

    /// A server has been started: it applies everything from index 1 on. (The lab keeps what its earlier instance
    /// has applied; this asks more of the new one.)
    pub(super) fn started(&mut self, server: ServerId) {
        self.logs[server.position()].clear();
    }

    /// A server in this term applies an entry: in order, no index left out, and everywhere the same.
    pub(super) fn apply(&mut self, server: ServerId, term: Term, applied: &Applied) {
        if let Err(failure) = self.check(server, term, applied) {
            self.fail(failure);
        }
    }

    /// A server has been elected. The lab asks only now and then who leads; here no election goes by unseen: a term has
    /// one leader (Election Safety, Figure 3), and its log `has` all that was committed before (Leader Completeness).
    pub(super) fn elected(&mut self, id: ServerId, term: Term, has: impl Fn(Index, &[u8]) -> bool) {
        let leader = *self.leaders.entry(term).or_insert(id);
        if leader != id {
            self.fail(Failure::TwoLeaders(leader, id, term));
        }
        // What was applied first in a term was committed in it, or before.
        let mut before = self.ever.iter().zip(1..).filter(|((_, applied_in), _)| *applied_in < term);
        if let Some((_, index)) = before.find(|((command, _), index)| !has(Index(*index), command)) {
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
        match self.ever.get(log.len() - 1) {
            None => self.ever.push((command.clone(), term)),
            Some((first, _)) if first == command => {}
            Some((first, _)) => {
                let [applied, before] =
                    [command, first].map(|command| String::from_utf8_lossy(command).into_owned());
                return Err(Failure::OtherCommand { server, index, applied, before });
            }
        }
        Ok(())
    }

    /// Something is wrong. What comes later may be so because of it.
    pub(super) fn fail(&mut self, failure: Failure) {
        self.failure.get_or_insert(failure);
    }

    pub(super) fn has_failed(&self) -> bool {
        self.failure.is_some()
    }

    /// Whether all was right until now.
    pub(super) fn verdict(&self) -> Verdict {
        self.failure.clone().map_or(Ok(()), Err)
    }

    /// nCommitted: how many servers have applied this index. They have all applied the same.
    pub(super) fn servers_at(&self, index: u64) -> usize {
        self.logs.iter().filter(|log| log.len() as u64 >= index).count()
    }

    /// What was applied at this index, by whomever.
    pub(super) fn command_at(&self, index: u64) -> Option<&[u8]> {
        self.ever.get(usize::try_from(index.checked_sub(1)?).ok()?).map(|(command, _)| &**command)
    }

    /// The highest index that was ever applied.
    pub(super) fn highest(&self) -> u64 {
        self.ever.len() as u64
    }
}
