//! Finds the earlier line that a faulty event of the same server contradicts, and the likely cause of a lost
//! log entry.

use crate::facts::Facts;
use crate::model::{
    Call, Earlier, Event, EventKind, Fault, Loss, LossKind, Reply, Request, SavedState, last_entry_id,
};
use raftglass_raft::{Body, Decision, EntryId, Index, Message, ServerId, Term, VoteRefusal};
use std::collections::BTreeMap;

/// Sets the field `earlier` of `fault`, which was found in the event with index `event_index`.
pub(crate) fn add_earlier_line(facts: &Facts<'_>, event_index: usize, fault: &mut Fault) {
    let Some(event) = facts.test.events.get(event_index) else { return };
    let history = History { facts, server: fault.server(), fault: event };
    match fault {
        Fault::Answer { said, right, why: Some(why), earlier, .. } if said.term == right.term => {
            *earlier = match why {
                Decision::AcceptEntries { prev_log, .. } => history.entry(*prev_log, true),
                Decision::RefuseVote { because: VoteRefusal::AlreadyVoted { voted_for, term }, .. } => {
                    history.vote(*voted_for, *term)
                }
                // Late requests are common, so a wrong comparison is more likely than a truncated log.
                Decision::RefuseVote { because: VoteRefusal::NewerLog { mine, .. }, .. } => {
                    history.entry(*mine, false)
                }
                _ => None,
            }
        }
        Fault::Answer { said, why: Some(Decision::AcceptEntries { prev_log, .. }), earlier, .. }
            if *said == Reply::default() =>
        {
            *earlier = history.entry(*prev_log, true).filter(|earlier| history.is_rejection(earlier));
        }
        Fault::SecondVote { term, voted_for, earlier, .. } => *earlier = history.vote(*voted_for, *term),
        Fault::LostLog { had, says, earlier, .. } => *earlier = history.entry(*had, says.index < had.index),
        Fault::WrongLastEntry { had, earlier, .. } => {
            *earlier = history.entry(*had, false).map(|earlier| Earlier { loss: None, ..earlier });
        }
        _ => {}
    }
}

/// The events of one server before its faulty event.
struct History<'a> {
    facts: &'a Facts<'a>,
    server: ServerId,
    fault: &'a Event,
}

impl<'a> History<'a> {
    /// Returns the requests that the server sent or agreed to before the fault, each with the time at which
    /// it did so, in microseconds.
    fn requests(&self) -> impl Iterator<Item = (u64, &'a Event, &'a Message)> {
        let requests = self.facts.test.calls().filter_map(|(event, call)| {
            let Request::Message(message) = &call.request else { return None };
            let agreed = message.to == self.server && call.is_accepted();
            let agreed = agreed && !call.is_partly_acknowledged();
            let time = if message.from == self.server { call.sent } else { agreed.then_some(event.time)? };
            Some((time, event, message))
        });
        requests.filter(|(time, event, _)| *time <= self.fault_time() && !std::ptr::eq(*event, self.fault))
    }

    /// Returns the time at which the server sent the faulty request or reply, in microseconds.
    fn fault_time(&self) -> u64 {
        match self.fault.call() {
            Some(call) if call.parties().is_some_and(|(from, ..)| from == self.server) => call.sent,
            _ => self.fault.end(),
        }
    }

    /// Returns the first line that shows the server's vote for `candidate` in `term`.
    fn vote(&self, candidate: ServerId, term: Term) -> Option<Earlier> {
        let (_, event, _) = self.requests().find(|(_, _, message)| {
            matches!(message.body, Body::RequestVote { .. })
                && (message.from, message.term) == (candidate, term)
        })?;
        Some(Earlier { line: event.line, was_sender: candidate == self.server, ..Earlier::default() })
    }

    /// Returns the first line in which the server accepted or sent `entry`, with the first event after the
    /// last such line that may have removed it. Requests are considered only if `may_be_truncated` is set.
    fn entry(&self, entry: EntryId, may_be_truncated: bool) -> Option<Earlier> {
        let follows_it = |event: &Event| event.call().and_then(Call::prev_log) == Some(entry);
        let covers = |(_, event, message): &(u64, &Event, &Message)| {
            let log = self.facts.log_of(message.from, message.term);
            let names_it =
                message.from == self.server && message.body == Body::RequestVote { last_log: entry };
            names_it
                || follows_it(event)
                || last_index(message).is_some_and(|last| last >= entry.index)
                    && log.is_some_and(|log| log.contains(entry))
        };
        let evidence = || self.requests().filter(covers).filter(|_| entry.index > Index::ZERO);
        let (_, first, message) = evidence().min_by_key(|(time, ..)| *time)?;
        let (since, _, latest) = evidence().max_by_key(|(time, ..)| *time)?;
        let losses = self.facts.test.events.iter().filter_map(|event| {
            let (end, kind) = self.possible_loss(event, entry)?;
            let is_between = since <= end && event.time <= self.fault_time();
            (is_between && (may_be_truncated || kind == LossKind::Restart))
                .then_some((end, Loss { line: event.line, kind }))
        });
        // A leader may also have deleted the entry when it stepped down.
        let was_leader = latest.from == self.server && last_index(latest).is_some();
        let loss = losses.clone().min_by_key(|(end, _)| *end).map(|(_, loss)| loss).filter(|loss| {
            losses.clone().all(|(_, other)| other.kind == loss.kind)
                && !was_leader
                && !self.still_has(entry)
                && !self.may_reject_known_entries()
                && !self.may_replace_kept_entry(*loss)
        });
        let loss = loss.map(|loss| self.overwrite_after(loss).unwrap_or(loss));
        let is_only_named =
            evidence().all(|(_, event, message)| message.from == self.server && follows_it(event));
        Some(Earlier { line: first.line, was_sender: message.from == self.server, is_only_named, loss })
    }

    /// Returns whether the request of `loss` conflicts with an entry that the server had, in a test where servers
    /// apply different commands at one index. If the server has kept that entry until then, it is right to delete the ones that follow.
    fn may_replace_kept_entry(&self, loss: Loss) -> bool {
        let of_loss = self.requests().filter(|(_, event, _)| event.line == loss.line);
        let new: BTreeMap<Index, Term> = of_loss.flat_map(|(.., message)| entry_terms(message)).collect();
        let mut earlier = self.requests().flat_map(|(.., message)| entry_terms(message));
        let mut applied = BTreeMap::new();
        earlier.any(|(index, term)| new.get(&index).is_some_and(|new| *new != term))
            && self.facts.test.events.iter().any(|event| {
                matches!(&event.what, EventKind::Apply { index, command, .. } if *applied.entry(index).or_insert(command) != command)
            })
    }

    /// Returns the first save after the restart in `loss`, if it replaces the restored values with initial ones.
    fn overwrite_after(&self, loss: Loss) -> Option<Loss> {
        let test = self.facts.test;
        let is_own = |event: &Event| matches!(event.what, EventKind::Start(at) | EventKind::Save(at) if at == self.server);
        let mut disks =
            test.saved.iter().map(|(event_index, state)| (&test.events[*event_index], state.as_ref()));
        let mut next = || disks.find(|(event, _)| event.line >= loss.line && is_own(event));
        let ((start, restored), (save, saved)) = (next()?, next()?);
        let is_initial = |state: &SavedState| state.numbers.iter().all(|number| *number <= 0);
        let overwrites = (loss.kind, start.line) == (LossKind::Restart, loss.line)
            && save.what == EventKind::Save(self.server)
            && save.time <= self.fault_time()
            && !is_initial(restored?)
            && is_initial(saved?);
        overwrites.then_some(Loss { line: save.line, kind: LossKind::Overwrite })
    }

    /// Returns whether a faulty reply with term 0 and false is a rejection, as opposed to a reply that was never
    /// filled in: acceptances also have term 0, or the entry was probably lost and no rejection has its term.
    fn is_rejection(&self, earlier: &Earlier) -> bool {
        let replies = || {
            let appends = self.facts.test.calls().filter(|(_, call)| call.prev_log().is_some());
            appends.filter_map(|(_, call)| Some((call.parties()?.2, call.handled()?.1)))
        };
        replies().any(|(_, reply)| reply == Reply { term: Term::ZERO, agreed: true })
            || earlier.loss.is_some() && replies().all(|(term, reply)| reply != Reply { term, agreed: false })
    }

    /// Returns whether the server accepts a request that follows `entry` after the fault, without having
    /// received the entry again.
    fn still_has(&self, entry: EntryId) -> bool {
        let next = self.facts.test.calls().map(|(_, call)| call).find(|call| {
            call.parties().is_some_and(|(_, to, _)| to == self.server)
                && call.last_entry().is_some_and(|last| last.index >= entry.index)
                && call.handled().is_some_and(|(end, reply)| {
                    end >= self.fault.time && (reply.agreed || call.prev_log().is_none())
                })
        });
        next.and_then(Call::prev_log).is_some_and(|prev| prev.index >= entry.index)
    }

    /// Returns whether the faulty request has only entries that the server had, and no server has accepted such
    /// a request before. The repetition may then be the reason for the rejection.
    fn may_reject_known_entries(&self) -> bool {
        let mut newest: BTreeMap<ServerId, EntryId> = BTreeMap::new();
        for (event, call) in self.facts.test.calls() {
            let is_fault = std::ptr::eq(event, self.fault);
            let Some(((from, to, _), last)) = call.parties().zip(call.last_entry()) else { continue };
            let is_known = call.prev_log() != Some(last) && newest.get(&to) >= Some(&last);
            let is_accepted = call.is_accepted();
            if is_fault || is_known && is_accepted {
                return is_fault && is_known;
            }
            for server in [from].into_iter().chain(is_accepted.then_some(to)) {
                let known = newest.entry(server).or_default();
                *known = last.max(*known);
            }
        }
        false
    }

    /// Returns how `event` may have removed `entry` from the server's log, with its end time in microseconds.
    fn possible_loss(&self, event: &Event, entry: EntryId) -> Option<(u64, LossKind)> {
        if event.what == EventKind::Start(self.server) {
            return Some((event.time, LossKind::Restart));
        }
        let call = event.call().filter(|call| call.parties().is_some_and(|(_, to, _)| to == self.server))?;
        let (end, reply) = call.handled()?;
        match &call.request {
            Request::Message(message) if reply.agreed && last_index(message)? < entry.index => {
                Some((end, LossKind::AppendEntries))
            }
            Request::Snapshot { last, .. } if last.index < entry.index => Some((end, LossKind::Snapshot)),
            _ => None,
        }
    }
}

/// Returns the index at which an AppendEntries ends; `None` for any other message.
fn last_index(message: &Message) -> Option<Index> {
    let Body::AppendEntries { prev_log, entries, .. } = &message.body else { return None };
    Some(last_entry_id(*prev_log, entries).index)
}

/// Returns the index and the term of each entry in a message.
fn entry_terms(message: &Message) -> Vec<(Index, Term)> {
    let Body::AppendEntries { prev_log, entries, .. } = &message.body else { return Vec::new() };
    entries.iter().zip(1..).map(|(entry, offset)| (prev_log.index.plus(offset), entry.term)).collect()
}
