//! What a whole test tells, whichever server is judged: who is in the cluster, who stood for election, what leaders sent.

use super::disregard::disregards_candidates;
use super::early_terms::moves_later;
use super::event::{Call, Event, EventKind, Outcome, Reply, Request, Test};
use super::names::{Kind, kind};
use raftglass_raft::{Body, Entries, Entry, EntryId, Index, Log, Message, ServerId, ServerSet, Term};
use std::collections::{BTreeMap, BTreeSet};

/// No more entries in a row are taken for granted that no line shows.
const MOST_UNSEEN: u64 = 1_000;
/// So many of the leaders after an entry are looked at to find it.
const MOST_LEADERS: usize = 64;

/// So long after its timer a candidate may not have sent a request yet, in microseconds.
const UNTIL_FIRST_REQUEST: u64 = 5_000;

pub(super) struct Facts<'a> {
    pub(super) test: &'a Test,
    pub(super) members: ServerSet,
    /// Who has asked for votes, in which term, and how its log ended then.
    pub(super) elections: BTreeSet<(ServerId, Term)>,
    /// Who has got the votes of a majority, in which term, whether it has led or not.
    elected: BTreeSet<(ServerId, Term)>,
    /// Each leader's log, as far as it has sent it. What stands before that is another leader's.
    logs: BTreeMap<(Term, ServerId), Log>,
    /// When each term was first spoken of: its leader has done nothing before.
    since: BTreeMap<Term, u64>,
    /// When each server began to handle its first request of each term.
    first_requests: BTreeMap<(ServerId, Term), u64>,
    /// Whether it begins with servers that have never run.
    pub(super) begins_new: bool,
    /// Until when every answer has a line that can be read.
    pub(super) whole_until: u64,
    /// Whether calls have numbers, so that none can be missing unseen.
    pub(super) is_numbered: bool,
    /// Whether the gaps are all that there are.
    pub(super) knows_gaps: bool,
    /// When lines were written that may tell of a call and cannot be read, in order.
    gaps: Vec<u64>,
    /// Those who may have asked for votes without a line that says so.
    unseen: ServerSet,
    /// Whether there are snapshots, which put an end to entries that Figure 2 keeps.
    pub(super) has_snapshots: bool,
    /// Whether the tester tells when servers start and stop.
    pub(super) has_starts: bool,
    /// How much earlier than their lines say handlers may have begun.
    pub(super) blur: u64,
    /// Whether servers that refuse votes, or entries, fill in the reply before they move to a later term.
    refuses_votes_early: bool,
    refuses_entries_early: bool,
    /// Whether followers, or leaders, disregard candidates while there is a leader.
    followers_disregard: bool,
    leaders_disregard: bool,
}

impl<'a> Facts<'a> {
    pub(super) fn of(test: &'a Test) -> Facts<'a> {
        Facts::new(test, false)
    }

    /// The same, as if no line were missing but those of which that is known, as if what is not understood changed nothing, and as
    /// if all had come in the order of the lines.
    pub(super) fn as_if_whole(test: &'a Test) -> Facts<'a> {
        Facts::new(test, true)
    }

    fn new(test: &'a Test, is_whole: bool) -> Facts<'a> {
        let calls = || test.calls().map(|(_, call)| call);
        let handled = |call: &&Call| call.handled().is_some();
        let is_unknown =
            |call: &Call| matches!(&call.request, Request::Other { name, .. } if !is_beside(name));
        let members = members(test);
        let begins_new = begins_new(test, members);
        let is_readable = begins_new && (is_whole || !calls().filter(handled).any(is_unknown));
        let unclear = test.events.iter().filter(|event| is_whole && is_unclear(event));
        let unclear: BTreeSet<u64> = unclear.map(|event| event.time).collect();
        let gaps: Vec<u64> = test.gaps.iter().copied().filter(|gap| !unclear.contains(gap)).collect();
        // What is missing was sent after the last call before the gap.
        let before = |gap: &u64| calls().map(|call| call.sent).filter(|sent| sent < gap).max().unwrap_or(0);
        let whole_until = if is_readable { gaps.first().map_or(u64::MAX, before) } else { 0 };
        // A server that was stopped may still have something under way, which gets no number.
        let is_numbered = calls().filter(handled).any(|call| call.number.is_some());
        let snapshot =
            |call: &Call| matches!(call.request, Request::Snapshot { last, .. } if last.index > Index(0));
        Facts {
            test,
            members,
            elections: calls().filter_map(election).collect(),
            elected: elected(test, members),
            logs: logs(test),
            since: since(test),
            first_requests: first_requests(test),
            begins_new,
            whole_until,
            is_numbered,
            knows_gaps: is_numbered || is_whole,
            gaps,
            unseen: if whole_until == u64::MAX && is_numbered { unseen(test, members) } else { members },
            has_snapshots: calls().any(snapshot) || test.name.to_ascii_lowercase().contains("snapshot"),
            has_starts: test.events.iter().any(|event| matches!(event.what, EventKind::Start(_))),
            blur: if is_whole { 0 } else { test.blur },
            refuses_votes_early: moves_later(test, true),
            refuses_entries_early: moves_later(test, false),
            followers_disregard: disregards_candidates(test, false),
            leaders_disregard: disregards_candidates(test, true),
        }
    }

    /// Whether every election of this server has a line, so that it has begun no other.
    pub(super) fn shows_elections_of(&self, server: ServerId) -> bool {
        !self.unseen.contains(server)
    }

    /// Whether the receiver of this call hears of a later term so soon that an election of its own may have ended without a request.
    pub(super) fn is_overtaken(&self, call: &Call) -> bool {
        let (Some((_, server, term)), Some((end, _))) = (call.parties(), call.handled()) else {
            return false;
        };
        let mut later = self.first_requests.range((server, term)..).skip(1);
        later
            .next()
            .is_some_and(|((to, _), time)| *to == server && *time <= end.saturating_add(UNTIL_FIRST_REQUEST))
    }

    /// Whether a reply has an older term than the request though its server has moved to the new one: who agrees has, whatever the
    /// reply says.
    pub(super) fn is_filled_in_early(&self, message: &Message, said: Reply) -> bool {
        let refuses_early = match message.body {
            Body::RequestVote { .. } => self.refuses_votes_early,
            _ => self.refuses_entries_early,
        };
        said.term < message.term && (said.agreed || refuses_early)
    }

    /// Whether a server in this term may stay there when a later one asks for its vote.
    pub(super) fn may_disregard(&self, server: ServerId, term: Term) -> bool {
        if self.leads(server, term) { self.leaders_disregard } else { self.followers_disregard }
    }

    /// Whether this server has spoken as the leader of this term.
    pub(super) fn leads(&self, server: ServerId, term: Term) -> bool {
        self.logs.contains_key(&(term, server))
    }

    /// Whether it may have led in this term, and so appended entries, perhaps without sending any.
    pub(super) fn may_lead(&self, server: ServerId, term: Term) -> bool {
        self.leads(server, term) || self.elected.contains(&(server, term))
    }

    pub(super) fn log_of(&self, leader: ServerId, term: Term) -> Option<&Log> {
        self.logs.get(&(term, leader))
    }

    /// Until when lines may be missing that tell what the receiver did before this call ended; `None` if none are. Where calls
    /// have no numbers, nobody knows that.
    pub(super) fn last_gap(&self, call: &Call) -> Option<u64> {
        if !self.begins_new {
            return Some(u64::MAX);
        }
        let end = call.handled().map_or(call.sent, |(end, _)| end);
        if !self.knows_gaps && self.test.told.is_empty() {
            return Some(end);
        }
        let before = self.gaps.partition_point(|gap| *gap <= end);
        self.gaps.get(before.checked_sub(1)?).copied()
    }

    /// The logs of the leaders that may have dealt with an entry, up to a term and until a time.
    fn logs_with(&self, entry: EntryId, term: Term, time: u64) -> impl Iterator<Item = &Log> {
        let leaders = self.logs.iter().rev().filter(move |((of, _), _)| (entry.term..=term).contains(of));
        let known =
            leaders.filter(move |((of, _), _)| self.since.get(of).is_some_and(|since| *since <= time));
        known.map(|(_, log)| log).take(MOST_LEADERS)
    }

    /// Whether a leader may have had an entry deleted until this time: it has something else in its place.
    pub(super) fn may_delete(&self, entry: EntryId, term: Term, time: u64) -> bool {
        let replaces = |log: &Log| log.last_index() >= entry.index && !log.contains(entry);
        self.logs_with(entry, term, time).any(replaces)
    }

    /// Whether an entry may have been sent until this time: its term had begun.
    pub(super) fn may_bring(&self, entry: EntryId, time: u64) -> bool {
        self.since.get(&entry.term).is_some_and(|since| *since <= time)
    }

    /// The log that ends with this entry: by Log Matching there is one only.
    pub(super) fn log_up_to(&self, last: EntryId) -> Option<Log> {
        up_to(&self.logs, last)
    }
}

/// Whether such an RPC changes nothing that Figure 2 knows of.
pub(super) fn is_beside(name: &str) -> bool {
    kind(name, [].into_iter()) == Some(Kind::Beside)
}

/// Whether an answer is not understood that may change what Figure 2 knows of.
pub(super) fn is_unclear(event: &Event) -> bool {
    let EventKind::Call(call) = &event.what else { return false };
    matches!(&call.request, Request::Other { name, .. } if !is_beside(name)) && call.handled().is_some()
}

/// Whether nothing has happened before: each server is started before it says anything, and the first one to speak has no log.
/// Where nobody tells of starts, it has to ask for a first vote.
fn begins_new(test: &Test, members: ServerSet) -> bool {
    let mut started = ServerSet::EMPTY;
    let mut has_begun = |event: &Event| match &event.what {
        EventKind::Start(server) => {
            started.insert(*server);
            true
        }
        EventKind::Call(call) => call.parties().is_none_or(|(from, to, _)| {
            started.contains(from) && (call.handled().is_none() || started.contains(to))
        }),
        _ => true,
    };
    let has_starts = test.events.iter().all(&mut has_begun) && started == members;
    if !test.told.is_empty() {
        return has_starts;
    }
    let messages = test.calls().filter_map(|(_, call)| match &call.request {
        Request::Message(message) => Some((call, message)),
        _ => None,
    });
    let Some((call, Message { term, body, .. })) = messages.min_by_key(|(call, _)| call.sent) else {
        return has_starts;
    };
    let (last, asks) = match body {
        Body::RequestVote { last_log } => (last_log, true),
        Body::AppendEntries { prev_log, .. } => (prev_log, false),
        _ => return has_starts,
    };
    // All may have been started again, and the trace begin there.
    let is_whole = || call.number.is_some() && test.gaps.first().is_none_or(|gap| *gap > call.sent);
    *last == EntryId::default() && (has_starts || asks) && (*term <= Term(1) || has_starts && is_whole())
}

pub(super) fn members(test: &Test) -> ServerSet {
    let mut members = ServerSet::EMPTY;
    for event in &test.events {
        match &event.what {
            EventKind::Start(server) => _ = members.insert(*server),
            EventKind::Call(call) => {
                if let Some((from, to, _)) = call.parties() {
                    members.insert(from);
                    members.insert(to);
                }
            }
            _ => {}
        }
    }
    members
}

/// Those of whose requests some cannot be read: where a kind of call has never arrived, the hook does not know its arguments.
fn unseen(test: &Test, members: ServerSet) -> ServerSet {
    let mut unseen = ServerSet::EMPTY;
    for (_, call) in test.calls() {
        match &call.request {
            Request::Other { from: Some(from), name, .. } if !is_beside(name) => _ = unseen.insert(*from),
            Request::Other { from: None, name, .. } if !is_beside(name) => return members,
            _ => {}
        }
    }
    unseen
}

fn election(call: &Call) -> Option<(ServerId, Term)> {
    match &call.request {
        Request::Message(Message { from, term, body: Body::RequestVote { .. }, .. }) => Some((*from, *term)),
        _ => None,
    }
}

fn elected(test: &Test, members: ServerSet) -> BTreeSet<(ServerId, Term)> {
    let mut votes: BTreeMap<(ServerId, Term), ServerSet> = BTreeMap::new();
    for (_, call) in test.calls().filter(|(_, call)| call.handled().is_some_and(|(_, reply)| reply.agreed)) {
        if let (Some(election), Some((_, voter, _))) = (election(call), call.parties()) {
            votes.entry(election).or_insert(ServerSet::EMPTY).insert(voter);
        }
    }
    // Each has its own vote, too.
    votes.retain(|_, voters| voters.len() + 1 >= members.majority());
    votes.into_keys().collect()
}

/// The leaders' logs, each put together from what it has sent.
fn logs(test: &Test) -> BTreeMap<(Term, ServerId), Log> {
    let mut sent: Vec<(Term, ServerId, EntryId, &Entries)> = test
        .calls()
        .filter_map(|(_, call)| match &call.request {
            Request::Message(Message {
                from,
                term,
                body: Body::AppendEntries { prev_log, entries, .. },
                ..
            }) => Some((*term, *from, *prev_log, entries)),
            _ => None,
        })
        .collect();
    // What a leader sends are parts of one log: from the first index on they follow each other.
    sent.sort_by_key(|(term, leader, prev_log, _)| (*term, *leader, prev_log.index));
    let mut logs = BTreeMap::new();
    for (term, leader, prev_log, entries) in sent {
        let log = match logs.remove(&(term, leader)) {
            Some(log) => Some(log).filter(|log: &Log| log.contains(prev_log)),
            None => None,
        };
        let Some(mut log) = log.or_else(|| up_to(&logs, prev_log)) else { continue };
        let known = (log.last_index().0 - prev_log.index.0) as usize;
        entries.iter().skip(known).for_each(|entry| _ = log.append(entry.clone()));
        logs.insert((term, leader), log);
    }
    logs
}

/// The last entry that two logs have in common, by Log Matching.
pub(super) fn common_prefix(one: &Log, other: &Log) -> Index {
    let mut index = one.last_index().min(other.last_index());
    while one.term_at(index) != other.term_at(index) {
        index = index.previous();
    }
    index
}

/// When each term was first spoken of.
fn since(test: &Test) -> BTreeMap<Term, u64> {
    let mut since: BTreeMap<Term, u64> = BTreeMap::new();
    for (_, call) in test.calls() {
        if let Some((_, _, term)) = call.parties() {
            let first = since.entry(term).or_insert(call.sent);
            *first = call.sent.min(*first);
        }
    }
    since
}

fn first_requests(test: &Test) -> BTreeMap<(ServerId, Term), u64> {
    let mut first: BTreeMap<(ServerId, Term), u64> = BTreeMap::new();
    for event in &test.events {
        if let Some((_, to, term)) =
            event.call().filter(|call| call.handled().is_some()).and_then(Call::parties)
        {
            let time = first.entry((to, term)).or_insert(event.time);
            *time = event.time.min(*time);
        }
    }
    first
}

fn up_to(logs: &BTreeMap<(Term, ServerId), Log>, last: EntryId) -> Option<Log> {
    if last == EntryId::default() {
        return Some(Log::default());
    }
    // Of this term's leader, or of one after it that has taken the entry over.
    let known =
        logs.range((last.term, ServerId::new(1)?)..).take(MOST_LEADERS).find(|(_, log)| log.contains(last));
    if let Some((_, log)) = known {
        let mut log = log.clone();
        log.truncate_from(last.index.next());
        return Some(log);
    }
    // A former leader may hold entries that it never sent.
    let before = logs.range(..=(last.term, ServerId::new(ServerId::MAX)?)).next_back();
    let mut log = before.map(|(_, log)| log.clone()).unwrap_or_default();
    log.truncate_from(last.index);
    if last.index.0 - log.last_index().0 > MOST_UNSEEN || log.last().term > last.term {
        return None;
    }
    while log.last_index() < last.index {
        log.append(Entry::noop(last.term));
    }
    Some(log)
}

/// When the sender had the reply, at the earliest; `None` if it never did.
pub(super) fn arrivals(test: &Test) -> BTreeMap<usize, u64> {
    let mut late = BTreeMap::new();
    let mut lost = BTreeSet::new();
    for event in &test.events {
        match &event.what {
            EventKind::Late { number, after } => _ = late.insert(*number, *after),
            EventKind::Call(call) if call.outcome == Outcome::ReplyLost => lost.extend(call.number),
            _ => {}
        }
    }
    let arrives = |(at, event): (usize, &Event)| {
        let EventKind::Call(call) = &event.what else { return None };
        let (end, _) = call.handled()?;
        if call.number.is_some_and(|number| lost.contains(&number)) {
            return None;
        }
        let after = call.number.and_then(|number| late.get(&number)).copied().unwrap_or(0);
        Some((at, end.saturating_add(after)))
    };
    test.events.iter().enumerate().filter_map(arrives).collect()
}
