//! Finds recorded facts that bear on a fault: a restart before it, its server's role, or a reply that misled a leader.

use crate::model::{Event, EventKind, Fault, SavedState, Test};
use raftglass_raft::{Decision, Index, ServerId, ServerSet};

impl Test {
    /// Returns a restart between the `fault` in `event` and the line that it contradicts: the server, the line
    /// number, and whether its disk was empty. An empty disk takes precedence, and then the faulty server.
    #[doc(hidden)]
    #[must_use]
    pub fn restart_before(&self, event: &Event, fault: &Fault) -> Option<(ServerId, usize, bool)> {
        let mut before = self.events.iter().take_while(|earlier| earlier.line < event.line);
        let since = match fault {
            Fault::Answer { earlier: Some(earlier), .. }
            | Fault::SecondVote { earlier: Some(earlier), .. }
            | Fault::LostLog { earlier: Some(earlier), .. }
            | Fault::WrongLastEntry { earlier: Some(earlier), .. } => earlier.line,
            Fault::ChangedEntry { earlier_line, .. } | Fault::ChangedTerm { earlier_line, .. } => {
                *earlier_line
            }
            Fault::Answer { server, .. } => {
                before.filter(|it| it.call().is_some() && it.process() == Some(*server)).last()?.line
            }
            Fault::OtherCommand { index, .. } => {
                before.find(|it| matches!(it.what, EventKind::Apply { index: at, .. } if at == *index))?.line
            }
            _ => return None,
        };
        let mut has_run = ServerSet::EMPTY;
        let mut restarts = Vec::new();
        for (event_index, start) in self.events.iter().enumerate().take_while(|(_, it)| it.line < event.line)
        {
            let Some(server) = start.process() else { continue };
            // Any voter that loses its log can let another command win an index.
            let is_involved = server == fault.server() || matches!(fault, Fault::OtherCommand { .. });
            if start.what == EventKind::Start(server)
                && start.line > since
                && is_involved
                && has_run.contains(server)
            {
                restarts.push((
                    server,
                    start.line,
                    self.saved_state(event_index).is_ok_and(SavedState::is_empty),
                ));
            }
            has_run.insert(server);
        }
        restarts.into_iter().max_by_key(|(server, _, is_empty)| (*is_empty, *server == fault.server()))
    }

    /// Returns whether the `fault` in `event` is an early apply by a leader: its server has sent a request in a later
    /// term than any AppendEntries that it has accepted, and leads that term.
    #[doc(hidden)]
    #[must_use]
    pub fn applies_as_leader(&self, event: &Event, fault: &Fault) -> bool {
        let Fault::AppliedEarly { server, .. } = *fault else { return false };
        let (mut own_term, mut followed_term) = (None, None);
        for (_, call, message) in self.messages().filter(|(_, call, _)| call.sent <= event.time) {
            if message.from == server {
                own_term = own_term.max(Some(message.term));
            } else if message.to == server && call.prev_log().is_some() && call.is_accepted() {
                followed_term = followed_term.max(Some(message.term));
            }
        }
        let mut appends = self.messages().filter(|(_, call, _)| call.prev_log().is_some());
        own_term > followed_term
            && appends.any(|(.., message)| message.from == server && Some(message.term) == own_term)
    }

    /// Returns the follower and the line of a reply that names more entries than its request confirms, if such
    /// replies complete the majority for the early commit in `event`. The index is the request's last one.
    #[doc(hidden)]
    #[must_use]
    pub fn overstated_reply(&self, event: &Event, fault: &Fault) -> Option<(ServerId, usize, Index)> {
        let Fault::NotCommitted { says, why, .. } = fault else { return None };
        if matches!(why, Some(Decision::WaitForOwnTerm { index, .. }) if index >= says) {
            return None;
        }
        let (commit, request) = event.message()?;
        let mut holders = ServerSet::EMPTY;
        let mut overstated = Vec::new();
        for (event_index, arrival) in self.replies_heard() {
            let Some((call, sent)) = self.events[event_index].message() else { continue };
            let is_counted = (sent.from, sent.term) == (request.from, request.term) && arrival <= commit.sent;
            let Some(last) = call.last_entry().filter(|_| is_counted && call.is_accepted()) else { continue };
            if last.index >= *says {
                holders.insert(sent.to);
            } else if call.acknowledged >= Some(*says) {
                overstated.push((sent.to, self.events[event_index].line, last.index));
            }
        }
        overstated.retain(|(follower, ..)| !holders.contains(*follower));
        let claimants: ServerSet = overstated.iter().map(|(follower, ..)| *follower).collect();
        overstated.pop().filter(|_| 1 + holders.len() + claimants.len() >= self.members().majority())
    }
}
