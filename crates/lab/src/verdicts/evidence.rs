//! Weighs a departure from Figure 2: it is unsafe only if no correct Raft could have taken the step.

use raftglass_raft::{Body, Decision, EntryId, Index, Message, ServerId, Term, VoteRefusal};
use raftglass_trace::{Call, Event, EventKind, Fault, Loss, LossKind, Outcome, Request, Test};
use std::collections::{BTreeMap, BTreeSet};

/// The weight of a step that departs from Figure 2.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Severity {
    /// The step can break safety, however the run is read.
    Unsafe,
    /// The step suggests a bug, but has a harmless reading. Only harm can confirm it.
    Suspicious,
    /// A safe extension of Raft takes this step: it passes on a leader's request, or uses an entry that is in fact
    /// committed before Figure 2 allows it.
    Extension,
    /// The step can only cost time.
    Slow,
}

impl Severity {
    /// Returns whether the step is a lead: one that may or may not be harmless.
    #[must_use]
    pub fn is_lead(self) -> bool {
        matches!(self, Severity::Suspicious | Severity::Extension)
    }
}

/// An AppendEntries that reached its recipient.
struct Append<'a> {
    event: usize,
    time: u64,
    message: &'a Message,
    last: EntryId,
    commit: Index,
    /// The flag of the reply, or `None` if there was no reply.
    is_accepted: Option<bool>,
}

/// The deliveries, votes, saves and applies of a run. Times are those of the trace.
pub(super) struct Evidence<'a> {
    test: &'a Test,
    appends: Vec<Append<'a>>,
    /// The time at which a server first received an AppendEntries of a term that ends with an entry.
    received: BTreeMap<(ServerId, Term, EntryId), u64>,
    /// An upper bound of the indexes that can no longer be replaced, from each time on.
    committed: BTreeMap<u64, Index>,
    /// The time at which a server first applied an index.
    applied: BTreeMap<(ServerId, u64), u64>,
    saves: BTreeSet<(ServerId, u64)>,
    /// The time at which a server first received an AppendEntries of a term from another.
    followed: BTreeMap<(ServerId, Term, ServerId), u64>,
    /// The first candidate to which a server granted its vote in a term.
    votes: BTreeMap<(ServerId, Term), ServerId>,
    /// Whether any reply names the index that it acknowledges.
    has_reply_indexes: bool,
}

impl<'a> Evidence<'a> {
    pub(super) fn of(test: &'a Test) -> Evidence<'a> {
        let appends = delivered_appends(test);
        let (mut received, mut applied, mut saves) = (BTreeMap::new(), BTreeMap::new(), BTreeSet::new());
        let (mut followed, mut votes) = (BTreeMap::new(), BTreeMap::new());
        for Append { time, message, last, .. } in &appends {
            received.entry((message.to, message.term, *last)).or_insert(*time);
            followed.entry((message.to, message.term, message.from)).or_insert(*time);
        }
        for event in &test.events {
            match event.what {
                EventKind::Apply { server, index, .. } => {
                    _ = applied.entry((server, index)).or_insert(event.time)
                }
                EventKind::Save(server) => _ = saves.insert((server, event.time)),
                EventKind::Call(ref call) if call.handled().is_some_and(|(_, reply)| reply.agreed) => {
                    if let Request::Message(Message { from, to, term, body: Body::RequestVote { .. } }) =
                        call.request
                    {
                        votes.entry((to, term)).or_insert(from);
                    }
                }
                _ => {}
            }
        }
        let has_reply_indexes = test.calls().any(|(_, call)| call.acknowledged > Some(Index::ZERO));
        Evidence {
            test,
            committed: commit_bounds(test, &appends, None),
            appends,
            received,
            applied,
            saves,
            followed,
            votes,
            has_reply_indexes,
        }
    }

    /// Weighs the `fault` in `event`. `is_first` is whether no other fault precedes it; after one, the checker's
    /// idea of a server's state is uncertain.
    pub(super) fn severity(&self, event: &Event, fault: &Fault, is_first: bool) -> Severity {
        let unsafe_unless = |has_reading, reading| if has_reading { reading } else { Severity::Unsafe };
        let sent = event.call().map_or(event.time, |call| call.sent);
        match fault {
            Fault::OldTerm { .. } | Fault::NobodyLeads { .. } => Severity::Slow,
            Fault::NotSaved { .. } | Fault::OtherCommand { .. } => Severity::Unsafe,
            Fault::NotElected { server, term, .. } | Fault::SecondLeader { server, term, .. } => {
                let last = event.call().and_then(Call::last_entry);
                let received = last.and_then(|last| self.received.get(&(*server, *term, last)));
                unsafe_unless(received.is_some_and(|time| *time <= sent), Severity::Extension)
            }
            Fault::NotCommitted { server, says, why, .. } => {
                let time = self.applied.get(&(*server, says.0)).map_or(sent, |applied| sent.min(*applied));
                // Among more than three servers, a follower cannot tell by itself that an entry is committed. As
                // the next leader, it can count an entry of an earlier term only once all servers acknowledge it.
                let bound = if is_first && why.is_some() && self.test.members().len() > 3 {
                    bound_at(&commit_bounds(self.test, &self.appends, Some(*server)), time)
                } else {
                    bound_at(&self.committed, time)
                };
                unsafe_unless(*says <= bound, Severity::Extension)
            }
            Fault::AppliedEarly { index, .. } => {
                unsafe_unless(*index <= bound_at(&self.committed, event.time).0, Severity::Extension)
            }
            // A server that prefers a longer log to a newer one would also vote for it.
            Fault::Answer { said, right, why: Some(Decision::GrantVote { mine, theirs, .. }), .. }
                if said.term == right.term && theirs.term > mine.term && theirs.index < mine.index =>
            {
                Severity::Suspicious
            }
            // A server may refuse for reasons of its own.
            Fault::Answer { said, right, vote, earlier, .. } if !said.agreed || right.agreed => {
                match fault.loss() {
                    Some(loss) => unsafe_unless(!self.shows_deletion(loss), Severity::Suspicious),
                    None if !vote && earlier.is_some() => Severity::Suspicious,
                    None => Severity::Slow,
                }
            }
            // A vote for a server that already leads the term decides nothing.
            Fault::Answer { server, asked_by, vote: true, term, .. }
                if self
                    .followed
                    .get(&(*server, *term, *asked_by))
                    .is_some_and(|time| *time <= event.time) =>
            {
                Severity::Suspicious
            }
            Fault::Answer { server, asked_by, vote: true, term, said, .. }
                if said.term == *term
                    && self.votes.get(&(*server, *term)).is_some_and(|first| first != asked_by) =>
            {
                Severity::Unsafe
            }
            _ if !is_first => Severity::Suspicious,
            // A leader makes no promise by sending an entry.
            Fault::LostLog { earlier, .. }
            | Fault::Answer {
                why: Some(Decision::RefuseVote { because: VoteRefusal::NewerLog { .. }, .. }),
                earlier,
                ..
            } if earlier.is_none_or(|earlier| earlier.was_sender) => Severity::Suspicious,
            // Where replies acknowledge by index, one with a higher term only deposes the sender.
            Fault::Answer { term, said, .. }
                if said.term > *term && self.has_reply_indexes && !self.saves_at(event) =>
            {
                Severity::Suspicious
            }
            // The reply to a heartbeat may only confirm the leader, which then does not count it as a copy.
            Fault::Answer { term, right, .. }
                if right.term == *term && event.call().is_some_and(is_heartbeat) =>
            {
                Severity::Suspicious
            }
            // The fields of these requests may have another meaning than in Figure 2.
            Fault::Misplaced { .. } | Fault::ChangedTerm { .. } | Fault::ChangedEntry { .. } => {
                Severity::Suspicious
            }
            _ => Severity::Unsafe,
        }
    }

    /// Returns whether the recipient of the request in `event` saves anything before it replies.
    fn saves_at(&self, event: &Event) -> bool {
        event.call().and_then(|call| call.parties().zip(call.handled())).is_some_and(
            |((_, to, _), (end, _))| {
                self.saves.range((to, event.time)..).next().is_some_and(|save| *save <= (to, end))
            },
        )
    }

    /// Returns whether the disk confirms a loss: a server that saves only after changes has saved at a request with
    /// nothing new.
    fn shows_deletion(&self, loss: Loss) -> bool {
        let event = |append: &Append<'_>| &self.test.events[append.event];
        let saves = |append: &Append<'_>| self.saves_at(event(append));
        let accepted = || self.appends.iter().filter(|append| append.is_accepted == Some(true));
        let late =
            accepted().find(|append| loss.kind == LossKind::AppendEntries && event(append).line == loss.line);
        late.is_some_and(|late| {
            let covers = |other: &Append<'_>| {
                (other.message.to, other.message.term) == (late.message.to, late.message.term)
                    && other.time < late.time
                    && other.commit >= late.commit
            };
            saves(late) && accepted().any(covers) && !accepted().all(saves)
        })
    }
}

fn is_heartbeat(call: &Call) -> bool {
    matches!(&call.request, Request::Message(Message { body: Body::AppendEntries { entries, .. }, .. }) if entries.is_empty())
}

/// Returns the delivered AppendEntries by time. One without a reply counts from the time when it was sent.
fn delivered_appends(test: &Test) -> Vec<Append<'_>> {
    let replied: BTreeSet<u64> =
        test.calls().filter_map(|(_, call)| call.handled().and(call.number)).collect();
    let appends = test.events.iter().enumerate().filter_map(|(index, event)| {
        let call = event.call()?;
        let Request::Message(message) = &call.request else { return None };
        let Body::AppendEntries { leader_commit: commit, .. } = message.body else { return None };
        let (time, is_accepted) = match call.outcome {
            Outcome::Handled { reply, .. } => (event.time, Some(reply.agreed)),
            Outcome::ReplyLost if call.number.is_none_or(|number| !replied.contains(&number)) => {
                (call.sent, None)
            }
            _ => return None,
        };
        Some(Append { event: index, time, message, last: call.last_entry()?, commit, is_accepted })
    });
    let mut appends: Vec<_> = appends.collect();
    appends.sort_unstable_by_key(|append| append.time);
    appends
}

fn bound_at(bounds: &BTreeMap<u64, Index>, time: u64) -> Index {
    bounds.range(..=time).next_back().map_or(Index::ZERO, |(_, index)| *index)
}

/// Returns how far the log may be committed from each time on. An entry is safe once all servers have acknowledged
/// it (§5.4.2), or it has reached a majority in its own term. With `leader`, only the acknowledgements of all servers
/// to that leader count.
fn commit_bounds(test: &Test, appends: &[Append<'_>], leader: Option<ServerId>) -> BTreeMap<u64, Index> {
    let (members, heard) = (test.members(), test.replies_heard());
    // Each copy has its time, and the number of followers whose copies of the same kind make an entry safe.
    let mut copies = BTreeSet::new();
    for (position, append) in
        appends.iter().enumerate().filter(|(_, append)| append.is_accepted != Some(false))
    {
        if leader.is_some_and(|leader| leader != append.message.from) {
            continue;
        }
        if leader.is_none() && append.last.term == append.message.term {
            copies.insert((append.time, members.majority() - 1, position));
        }
        let acknowledged =
            if append.is_accepted.is_some() { heard.get(&append.event) } else { Some(&append.time) };
        copies.extend(acknowledged.map(|time| (*time, members.len() - 1, position)));
    }
    let mut matched: BTreeMap<(Term, usize), BTreeMap<ServerId, Index>> = BTreeMap::new();
    let (mut bounds, mut bound) = (BTreeMap::new(), Index::ZERO);
    for (time, needed, position) in copies {
        let Append { message, last, .. } = appends[position];
        let followers = matched.entry((message.term, needed)).or_default();
        let index = followers.entry(message.to).or_default();
        *index = last.index.max(*index);
        let is_safe = |index: &&Index| followers.values().filter(|other| other >= index).count() >= needed;
        bound = followers.values().filter(is_safe).copied().fold(bound, Index::max);
        bounds.insert(time, bound);
    }
    bounds
}
