//! The disruptions that follow a schedule's attacks. Each starts from a working cluster, and ends with a connected
//! majority that must make progress.

use super::attacker::Attacker;
use super::attacks::{ATTACKS, Attack, first};
use super::moves::Agreements::{Deliver, Hold};
use super::moves::Move;

pub(super) const DISRUPTIONS: [Attack; 6] =
    [crash_after_commit, shared_voter, overtaken_candidate, missed_entries, distant_terms, unfinished_attack];

/// A leader crashes right after it commits with a bare majority. Its own copy must be on its disk by then.
fn crash_after_commit(attacker: &mut Attacker<'_>) {
    let (leader, others) = attacker.leader_and_others();
    let (followers, rest) = others.split_at(attacker.needed);
    attacker.restart_at_commit(leader);
    attacker.make(Move::Propose(leader));
    followers.iter().for_each(|follower| attacker.make(Move::Ask(leader, *follower, Deliver)));
    attacker.replicate(leader, followers, Deliver);
    if let Some(candidate) = rest.first() {
        attacker.elect(*candidate, &[rest, &[leader]].concat());
    }
    attacker.connect(&[&[leader], rest, followers].concat(), 0);
}

/// Two candidates of one term ask majorities that have one server in common. It must remember its vote for the first,
/// after a heartbeat, a timeout or a restart.
fn shared_voter(attacker: &mut Attacker<'_>) {
    let (a, b, rest) = attacker.roles();
    let voters = first(&rest, attacker.needed);
    if attacker.counts_ticks(a) {
        // Such voters may be loyal to their leader until they start an election of their own, or restart.
        rest.iter().for_each(|voter| attacker.restart(80, *voter));
    }
    attacker.make(Move::Campaign(a));
    attacker.make(Move::Campaign(b));
    voters.iter().for_each(|voter| attacker.make(Move::Ask(a, *voter, Deliver)));
    let shared = attacker.pick(&[voters, &[a]].concat());
    if attacker.chance(50) {
        attacker.make(Move::Ask(a, shared, Deliver));
    }
    if attacker.chance(20) {
        attacker.make(Move::Isolate(shared));
    }
    attacker.restart(60, shared);
    rest.iter().chain([&a]).for_each(|voter| attacker.make(Move::Ask(b, *voter, Deliver)));
    attacker.connect_any();
}

/// A server becomes candidate, perhaps after a pre-vote, and then its voters get a new entry. It can no longer win,
/// and must let one of them.
fn overtaken_candidate(attacker: &mut Attacker<'_>) {
    let (leader, others) = attacker.leader_and_others();
    let (candidate, voters) = (others[0], first(&others[1..], attacker.needed));
    attacker.make(Move::Campaign(candidate));
    attacker.propose(leader, 1, 1);
    attacker.replicate(leader, voters, Deliver);
    if attacker.chance(50) {
        voters.iter().for_each(|voter| attacker.make(Move::Ask(candidate, *voter, Deliver)));
    }
    attacker.connect(&[&others[..], &[leader]].concat(), 0);
}

/// A leader's requests to one follower, or the replies, are lost or reordered for a while. The same leader must bring
/// that follower up to date.
fn missed_entries(attacker: &mut Attacker<'_>) {
    let (leader, others) = attacker.leader_and_others();
    let (follower, loses_replies) = (others[0], attacker.chance(30));
    let commands = if attacker.chance(15) { 20 } else { attacker.between(1, 6) };
    for _ in 0..commands {
        attacker.make(Move::Propose(leader));
        if loses_replies {
            attacker.make(Move::Ask(leader, follower, Hold));
        }
    }
    let count = attacker.between(0, attacker.needed);
    attacker.replicate(leader, first(&others[1..], count), Deliver);
    for _ in 0..attacker.between(0, 3) {
        match attacker.between(0, 5) {
            0 => attacker.make(Move::Backlog(leader, follower)),
            1 => attacker.make(Move::Oldest(leader, follower)),
            2 => attacker.make(Move::Timer(leader)),
            3 => attacker.restart(50, follower),
            _ => attacker.make(Move::Ask(leader, follower, Deliver)),
        }
    }
    attacker.connect(&[&[leader], &others[..]].concat(), 50);
}

/// A server misses an entry, and its term ends up far above or below those of the others.
fn distant_terms(attacker: &mut Attacker<'_>) {
    let (leader, others) = attacker.leader_and_others();
    let (outsider, insiders) = (others[0], [&others[1..], &[leader]].concat());
    let is_ahead = attacker.chance(50);
    for _ in 0..attacker.between(1, 3) {
        if is_ahead {
            attacker.make(Move::Campaign(outsider));
        } else {
            let candidate = attacker.pick(&insiders);
            attacker.elect(candidate, &insiders);
        }
    }
    attacker.propose(leader, 0, 1);
    attacker.replicate(leader, &insiders, Deliver);
    attacker.restart(15, outsider);
    attacker.connect(&[&[outsider], &insiders[..]].concat(), 50);
}

/// An attack stops at a random move.
fn unfinished_attack(attacker: &mut Attacker<'_>) {
    attacker.moves_left = attacker.between(1, 16);
    ATTACKS[attacker.between(0, ATTACKS.len() - 1)](attacker);
    attacker.moves_left = usize::MAX;
    attacker.connect_any();
}

/// A follower stores an entry, and misses the requests that announce its commit. It must learn of it from later ones.
pub(super) fn missed_commit(attacker: &mut Attacker<'_>) {
    let (leader, others) = attacker.leader_and_others();
    attacker.make(Move::Propose(leader));
    attacker.replicate(leader, &others, Hold);
    attacker.make(Move::Release(leader));
    attacker.make(Move::Timer(leader));
    attacker.catch_up_and_connect(&[&[leader], &others[..]].concat());
}

/// A leader appends many entries that reach nobody, and others may go on without it. A bare majority that needs this
/// server must then commit or replace them all.
pub(super) fn long_tail(attacker: &mut Attacker<'_>) {
    let (leader, others) = attacker.leader_and_others();
    for _ in 0..attacker.between(20, 80) {
        attacker.make(Move::Propose(leader));
    }
    if others.len() > attacker.needed && attacker.chance(70) {
        attacker.elect(others[0], &others);
        let commands = if attacker.chance(50) { 1 } else { attacker.between(20, 80) };
        (0..commands).for_each(|_| attacker.make(Move::Propose(others[0])));
        attacker.connect(&others, 100);
        // A new leader begins its search at the end of its own log.
        if attacker.chance(50) {
            attacker.elect(others[1], &others);
        }
    } else {
        attacker.restart(40, leader);
    }
    let start = attacker.between(0, 1).min(others.len() - attacker.needed);
    attacker.catch_up_and_connect(&[&[leader], &others[start..]].concat());
}

/// Two logs diverge after many shared entries of one term. A leader that backs up by term and sends batches then
/// repeats a whole batch of entries that the follower has.
pub(super) fn long_prefix(attacker: &mut Attacker<'_>) {
    let (leader, others) = attacker.leader_and_others();
    if others.len() > attacker.needed {
        (0..attacker.between(64, 72)).for_each(|_| attacker.make(Move::Propose(leader)));
        attacker.connect(&attacker.servers.clone(), 100);
        attacker.make(Move::Propose(leader));
        attacker.elect(others[0], &others);
        attacker.connect(&others, 100);
        attacker.elect(others[1], &others);
        attacker.connect(&[&[leader], &others[1..]].concat(), 0);
    }
}
