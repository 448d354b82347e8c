//! Can these logs exist at the same time? Those that can are brought about: servers are elected, write and send as it takes.

use super::manual_server::ManualServer;
use crate::{Flaw, Scene, ServerInScene};
use raftglass_raft::{Durable, EntryId, Index, Message, Role, ServerId, ServerSet, Term, Timer};

/// Whether a log can exist beside those of others.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Existence {
    /// A run of so many servers has led to all of these logs.
    Reached(u8),
    /// No run of so many servers leads to these logs, in whatever order they are elected.
    Unreachable(u8),
    /// It is ruled out.
    Impossible(Flaw),
    /// No run was found, and nothing that rules it out.
    Unknown,
}

impl Scene {
    /// Whether a server can have this log at a moment at which the servers of the scene have theirs.
    #[must_use]
    pub fn allows(&self, log: &[Term]) -> Existence {
        let flaw = gap(log).or_else(|| falls(log)).or_else(|| {
            self.servers.iter().find_map(|other| {
                let leads = || unsent(log, other).or_else(|| uncommitted(log, other));
                differs(log, other).or_else(|| begins(log, other)).or_else(leads)
            })
        });
        if let Some(flaw) = flaw {
            return Existence::Impossible(flaw);
        }
        let shown = self.servers.iter().map(|server| server.log.as_slice());
        reached(&shown.chain([log]).collect::<Vec<_>>()).map_or(Existence::Unknown, Existence::Reached)
    }

    /// A log that contradicts another one that is shown, whatever has happened.
    #[must_use]
    pub fn contradiction(&self) -> Option<&[Term]> {
        let contradicts = |(place, server): &(usize, &ServerInScene)| {
            let mut before = self.servers.iter().take(*place);
            falls(&server.log).is_some()
                || before.any(|other| differs(&server.log, other).or(begins(&server.log, other)).is_some())
                || self.servers.iter().any(|other| uncommitted(&server.log, other).is_some())
        };
        let (_, server) = self.servers.iter().enumerate().find(contradicts)?;
        Some(&server.log)
    }

    /// A server whose commitIndex these logs contradict, if they are those of the whole cluster. What a leader commits is an entry
    /// of its own term that a majority has; all later leaders have it, too, and all that is before it (§5.4).
    #[must_use]
    pub fn uncommitted(&self) -> Option<(ServerId, Index)> {
        let is_safe = |entry: EntryId| {
            self.set(|server| server.has(entry)).len() >= self.majority()
                && self.servers.iter().all(|server| server.has(entry) || server.last().term <= entry.term)
        };
        let knows = |server: &ServerInScene, commit: Index| {
            let known = server.log.get(..commit.0 as usize);
            let same =
                self.servers.iter().filter(|other| known.is_some_and(|log| other.log.starts_with(log)));
            same.flat_map(ServerInScene::entries).any(|entry| entry.index >= commit && is_safe(entry))
        };
        let commits = self.servers.iter().filter_map(|server| Some((server, server.commit?)));
        let mut commits = commits.filter(|(_, commit)| *commit > Index::ZERO);
        commits.find(|(server, commit)| !knows(server, *commit)).map(|(server, commit)| (server.id, commit))
    }
}

/// An index without an entry, written as term 0.
fn gap(log: &[Term]) -> Option<Flaw> {
    log.iter().position(|term| *term == Term(0)).map(|place| Flaw::Gap(Index(place as u64 + 1)))
}

/// Where a log's term falls.
pub(crate) fn falls(log: &[Term]) -> Option<Flaw> {
    let before = log.windows(2).position(|pair| pair[1] < pair[0])?;
    Some(Flaw::Falls(Index(before as u64 + 2)))
}

/// What a log shares with a server's and what not, though it comes before.
pub(crate) fn differs(log: &[Term], other: &ServerInScene) -> Option<Flaw> {
    let same = |place: &usize| log.get(*place) == other.log.get(*place);
    let places = 0..log.len().min(other.log.len());
    let shared = places.clone().rfind(same)?;
    let at = places.take(shared).rfind(|place| !same(place))?;
    Some(Flaw::Differs { from: other.id, shared: Index(shared as u64 + 1), at: Index(at as u64 + 1) })
}

/// A term that begins at another index than on a server. Its leader has appended its first entry once.
fn begins(log: &[Term], other: &ServerInScene) -> Option<Flaw> {
    let index = |place: usize| Index(place as u64 + 1);
    let first = |log: &[Term], term: Term| log.iter().position(|other| *other == term);
    log.iter().enumerate().find_map(|(place, term)| {
        let there = first(&other.log, *term).filter(|there| *there != place)?;
        let is_first = first(log, *term) == Some(place);
        is_first.then(|| Flaw::Begins { from: other.id, at: index(place), there: index(there) })
    })
}

/// An entry from a leader's own term that this leader does not have.
fn unsent(log: &[Term], leader: &ServerInScene) -> Option<Flaw> {
    let is_unsent =
        |(place, term): (usize, &Term)| *term == leader.term && leader.log.get(place) != Some(term);
    let place = log.iter().enumerate().position(is_unsent).filter(|_| leader.leads)?;
    Some(Flaw::Unsent { leader: leader.id, at: Index(place as u64 + 1) })
}

/// An entry that a leader has committed, and that a later leader did not have when it appended its own.
fn uncommitted(log: &[Term], leader: &ServerInScene) -> Option<Flaw> {
    let commit = leader.commit.filter(|_| leader.leads)?;
    let term = *log.iter().find(|term| **term > leader.term)?;
    let mut committed = leader.entries().take_while(|entry| entry.index <= commit);
    let lacks = |entry: &EntryId| log.get(entry.index.previous().0 as usize) != Some(&entry.term);
    let index = committed.find(lacks)?.index;
    Some(Flaw::Uncommitted { leader: leader.id, index, term })
}

/// Brings all of these logs about, each on a server of its own, and tells how many servers that took. Each term has a leader of
/// its own, and as many servers as it takes for a majority vote and get no entry.
fn reached(logs: &[&[Term]]) -> Option<u8> {
    let mut terms: Vec<Term> = logs.iter().flat_map(|log| log.iter().copied()).collect();
    terms.sort_unstable();
    terms.dedup();
    let busy = logs.len() + terms.len();
    let all = u8::try_from(2 * busy + 1).ok().filter(|all| *all <= ServerId::MAX)?;
    let members = ServerSet::up_to(all);
    let mut servers: Vec<ManualServer> =
        members.iter().map(|id| ManualServer::start(id, members, Durable::default())).collect();
    // The whole log of each term's leader at the end of its term.
    let led = |term: Term| {
        let until = |log: &&[Term]| log.iter().rposition(|other| *other == term).map(|last| last + 1);
        let longest = logs.iter().filter(|log| until(log).is_some()).max_by_key(|log| until(log))?;
        longest.get(..until(longest)?)
    };
    let leaders: Vec<(Term, usize, &[Term])> = terms
        .iter()
        .zip(logs.len()..)
        .filter_map(|(term, place)| Some((*term, place, led(*term)?)))
        .collect();
    for (term, leader, whole) in &leaders {
        let begins = whole.iter().position(|other| other == term)?;
        elect(&mut servers, *leader, *term, busy)?;
        // Those who have this log in the end, or lead with it later.
        let wait = |length: usize| {
            let now = whole.get(..length).unwrap_or_default();
            let shown = logs.iter().enumerate().filter(move |(_, log)| **log == now).map(|(place, _)| place);
            let later = leaders.iter().filter(move |(other, _, theirs)| {
                other > term
                    && theirs.iter().position(|first| first == other) == Some(length)
                    && theirs.starts_with(now)
            });
            shown.chain(later.map(|(_, place, _)| *place)).collect::<Vec<usize>>()
        };
        for length in begins + 1..=whole.len() {
            servers.get_mut(*leader)?.call(|raft, output| raft.propose(*b"x", output).is_ok());
            for follower in wait(length) {
                send(&mut servers, *leader, follower)?;
            }
        }
    }
    let is_reached = |(server, log): (&ManualServer, &&[Term])| terms_of(server).eq(log.iter().copied());
    servers.iter().zip(logs).all(is_reached).then_some(all)
}

fn terms_of(server: &ManualServer) -> impl Iterator<Item = Term> {
    server.raft.log().iter_from(Index(1)).map(|(_, entry)| entry.term)
}

/// A server becomes the leader of exactly this term, with the votes of those from a place on.
fn elect(servers: &mut [ManualServer], candidate: usize, term: Term, voters: usize) -> Option<()> {
    /// Terms are small in exams; each takes an election.
    const MOST: u64 = 10_000;
    if term.0 > MOST {
        return None;
    }
    let mut requests = Vec::new();
    while servers.get(candidate)?.raft.term() < term {
        requests = servers.get_mut(candidate)?.call(|raft, output| raft.timeout(Timer::Election, output));
    }
    for request in requests.into_iter().filter(|request| request.to.position() >= voters) {
        let voter = servers.get_mut(request.to.position())?;
        for vote in voter.call(|raft, output| raft.receive(request, output)) {
            servers.get_mut(candidate)?.call(|raft, output| raft.receive(vote, output));
        }
    }
    matches!(servers.get(candidate)?.raft.role(), Role::Leader(_)).then_some(())
}

/// A follower, and nobody else, hears from a leader until both have the same log.
fn send(servers: &mut [ManualServer], leader: usize, follower: usize) -> Option<()> {
    const MOST: usize = 1_000;
    let mut mail: Vec<Message> =
        servers.get_mut(leader)?.call(|raft, output| raft.timeout(Timer::Heartbeat, output));
    for _ in 0..MOST {
        let between = |message: &Message| {
            [message.from, message.to].iter().all(|id| [leader, follower].contains(&id.position()))
        };
        mail.retain(between);
        if mail.is_empty() {
            break;
        }
        let message = mail.remove(0);
        let to = servers.get_mut(message.to.position())?;
        mail.extend(to.call(|raft, output| raft.receive(message, output)));
    }
    terms_of(servers.get(leader)?).eq(terms_of(servers.get(follower)?)).then_some(())
}
