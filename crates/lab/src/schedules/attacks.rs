//! The attacks from which schedules are made. Each leads a cluster to a situation in which one of Raft's rules is
//! all that keeps it safe. Roles, sizes and details are random.

use super::attacker::Attacker;
use super::moves::Agreements::{Deliver, Hold};
use super::moves::Move;
use raftglass_raft::ServerId;

pub(super) type Attack = fn(&mut Attacker<'_>);

/// The attacks of each schedule, in random order. They share a cluster, because starting its processes costs more
/// than they do. Those with many variants are listed twice.
pub(super) const ATTACKS: [Attack; 12] = [
    rival_candidates,
    late_votes,
    almost_a_majority,
    smallest_overlap,
    figure_8,
    leader_comes_back,
    reordered_appends,
    interrupted_catch_up,
    interrupted_catch_up,
    diverged_log,
    diverged_log,
    random_moves,
];

/// Returns the first `count` servers, or all if there are fewer.
pub(super) fn first(servers: &[ServerId], count: usize) -> &[ServerId] {
    &servers[..count.min(servers.len())]
}

/// Several servers are candidates in one term. The losers' requests arrive after the election, a heartbeat or a
/// restart. Each server has one vote in a term (§5.2).
fn rival_candidates(attacker: &mut Attacker<'_>) {
    let (a, b, mut voters) = attacker.roles();
    let mut candidates = vec![a, b];
    if voters.len() > attacker.needed && attacker.chance(50) {
        candidates.push(voters.remove(0));
    }
    candidates.iter().for_each(|candidate| attacker.make(Move::Campaign(*candidate)));
    for voter in first(&voters, attacker.needed) {
        attacker.make(Move::Ask(a, *voter, Deliver));
    }
    let servers = attacker.servers.clone();
    if attacker.chance(40) {
        attacker.propose(a, 0, 1);
        attacker.replicate(a, &servers, Deliver);
    }
    let voter = voters.first().copied().unwrap_or(b);
    let victim = attacker.pick(&[voter, voter, a, b]);
    match attacker.between(0, 9) {
        0..=4 => attacker.restart(100, victim),
        5 | 6 => attacker.make(Move::Isolate(voter)),
        7 => attacker.make(Move::Isolate(b)),
        _ => {}
    }
    if attacker.chance(40) {
        attacker.make(Move::Isolate(a));
    }
    for candidate in candidates.iter().rev() {
        servers.iter().for_each(|server| attacker.make(Move::Backlog(*candidate, *server)));
    }
}

/// Votes arrive after the candidate has started another election or stepped down. Only the votes of its current
/// election count (§5.2).
fn late_votes(attacker: &mut Attacker<'_>) {
    let (a, b, mut voters) = attacker.roles();
    voters.push(b);
    attacker.make(Move::Campaign(a));
    let count = attacker.between(1, attacker.needed);
    let agreements = if count == attacker.needed { Hold } else { attacker.agreements() };
    first(&voters, count).iter().for_each(|voter| attacker.make(Move::Ask(a, *voter, agreements)));
    let steps_down = attacker.chance(60);
    if steps_down {
        attacker.make(Move::Campaign(b));
        attacker.make(Move::Campaign(b));
        // The candidate learns of the later term from a reply, a RequestVote or an AppendEntries.
        match attacker.between(0, 2) {
            0 => attacker.make(Move::Ask(a, b, Deliver)),
            1 => attacker.make(Move::Ask(b, a, Deliver)),
            _ => {
                attacker.elect(b, &voters);
                attacker.replicate(b, &[a], Deliver);
            }
        }
    }
    if !steps_down || attacker.chance(40) {
        attacker.make(Move::Campaign(a));
        for voter in voters.iter().rev().take(attacker.needed - 1) {
            attacker.make(Move::Ask(a, *voter, Deliver));
        }
    }
    attacker.make(Move::Release(a));
    // The requests of the first election are still on their way to the other servers.
    voters.iter().for_each(|voter| attacker.make(Move::Stale(a, *voter, 0)));
}

/// A server reaches one server less than a majority, but does so repeatedly. That neither elects it nor commits
/// its entries (§5.2, §5.3).
fn almost_a_majority(attacker: &mut Attacker<'_>) {
    let (a, b, rest) = attacker.roles();
    let few = first(&rest, attacker.needed - 1);
    attacker.make(Move::Campaign(a));
    for voter in few {
        attacker.make(Move::Ask(a, *voter, Deliver));
        attacker.duplicate(a, *voter, 0);
    }
    attacker.elect_by_all(a);
    attacker.propose(a, 1, 2);
    for follower in few {
        attacker.replicate(a, &[*follower], Deliver);
        (0..3).for_each(|skipped| attacker.duplicate(a, *follower, skipped));
    }
    attacker.propose(a, 0, 1);
    attacker.replicate(a, few, Deliver);
    // Refusals and acknowledgements of older entries are no copies either.
    if attacker.chance(50) {
        attacker.make(Move::Ask(a, b, Deliver));
    }
    attacker.make(Move::Timer(a));
    attacker.take_over(b);
}

/// A bare majority commits an entry, and one of its members restarts. A server without the entry, perhaps with a
/// longer log, must not win an election (§5.4.1).
fn smallest_overlap(attacker: &mut Attacker<'_>) {
    let (a, b, rest) = attacker.roles();
    if attacker.chance(50) {
        attacker.elect_by_all(b);
        attacker.propose(b, 1, 4);
        attacker.elect(a, &rest);
    } else {
        attacker.elect_by_all(a);
        attacker.propose(a, 0, 1);
        attacker.replicate(a, &[b], Deliver);
    }
    let followers = first(&rest, attacker.needed);
    for _ in 0..attacker.between(1, 2) {
        attacker.propose(a, 1, 2);
        attacker.replicate(a, followers, Deliver);
    }
    let victim = attacker.pick(&[followers, &[a]].concat());
    attacker.restart(70, victim);
    attacker.take_over(b);
}

/// The paper's Figure 8: an entry of an earlier term reaches a majority, and can still be replaced (§5.4.2).
fn figure_8(attacker: &mut Attacker<'_>) {
    let (a, b, rest) = attacker.roles();
    attacker.elect_by_all(a);
    attacker.propose(a, 1, 2);
    attacker.elect(b, &rest);
    attacker.propose(b, 1, 1);
    attacker.elect(a, &rest);
    let agreements = attacker.agreements();
    attacker.replicate(a, first(&rest, attacker.needed), agreements);
    attacker.propose(a, 0, 1);
    attacker.make(Move::Release(a));
    attacker.restart(35, a);
    attacker.take_over(b);
}

/// A leader's entries are replaced, and it leads again. What it learned about its followers in the first term, and
/// their late replies, must not count (§5.3).
fn leader_comes_back(attacker: &mut Attacker<'_>) {
    let (a, b, rest) = attacker.roles();
    // With fewer than five servers, a follower that has the entries prevents the second election.
    let (followers, voters) = rest.split_at(rest.len().saturating_sub(attacker.needed));
    attacker.elect_by_all(a);
    for agreements in [Deliver, Hold] {
        attacker.propose(a, 1, 2);
        attacker.replicate(a, followers, agreements);
    }
    attacker.elect(b, voters);
    attacker.propose(b, 1, 1);
    attacker.replicate(b, &[a], Deliver);
    attacker.elect(a, voters);
    attacker.propose(a, 1, 1);
    attacker.replicate(a, first(voters, attacker.needed - 1), Deliver);
    attacker.make(Move::Release(a));
    for follower in rest.iter().rev() {
        let skipped = attacker.between(0, 2);
        attacker.make(Move::Stale(a, *follower, skipped));
    }
    attacker.make(Move::Timer(a));
    attacker.take_over(b);
}

/// A leader's requests arrive late, in reverse order or twice. An acknowledgement covers only its own request, and
/// an old request removes no entries (§5.3).
fn reordered_appends(attacker: &mut Attacker<'_>) {
    let (a, b, rest) = attacker.roles();
    let others = [&rest[..], &[b]].concat();
    let followers = first(&others, attacker.needed);
    attacker.elect_by_all(a);
    attacker.propose(a, 2, 4);
    let requests = attacker.between(0, 3);
    for follower in followers {
        (0..requests).for_each(|_| attacker.make(Move::Oldest(a, *follower)));
    }
    attacker.replicate(a, followers, Deliver);
    let follower = attacker.pick(followers);
    for _ in 0..attacker.between(1, 2) {
        let skipped = attacker.between(0, 4);
        attacker.duplicate(a, follower, skipped);
        let late = if attacker.chance(50) { Move::Oldest(a, follower) } else { Move::Backlog(a, follower) };
        attacker.make(late);
    }
    attacker.restart(25, follower);
    if attacker.chance(50) {
        attacker.propose(a, 0, 1);
        attacker.replicate(a, &[follower], Deliver);
    } else {
        attacker.make(Move::Campaign(follower));
    }
    attacker.take_over(b);
}

/// An old leader has entries that the new one lacks. They must be neither spread, counted nor applied, and once
/// they are removed, they stay so (§5.1, §5.3).
fn diverged_log(attacker: &mut Attacker<'_>) {
    let (a, b, rest) = attacker.roles();
    attacker.elect_by_all(a);
    if attacker.chance(30) {
        attacker.propose(a, 1, 2);
        attacker.replicate(a, &attacker.servers.clone(), Deliver);
    }
    attacker.propose(a, 1, 4);
    attacker.elect(b, &rest);
    attacker.propose(b, 0, 4);
    let count = attacker.between(attacker.needed - 1, attacker.needed);
    attacker.replicate(b, first(&rest, count), Deliver);
    if let Some(voter) = rest.first().filter(|_| attacker.chance(50)) {
        attacker.restart(50, *voter);
        attacker.make(Move::Backlog(a, *voter));
    }
    if attacker.chance(30) {
        // The new leader's next request now follows an entry that the old leader has with another term.
        attacker.make(Move::Campaign(a));
        attacker.elect(b, &rest);
        attacker.propose(b, 0, 1);
    }
    let in_order = attacker.chance(60);
    for _ in 0..attacker.between(1, 3) {
        if in_order {
            attacker.make(Move::Oldest(b, a));
        } else {
            // A heartbeat may carry the commit index without the entries.
            attacker.make(Move::Timer(b));
            attacker.make(Move::Ask(b, a, Deliver));
        }
    }
    // Another acknowledgement makes the leader count the copies again.
    attacker.propose(b, 0, 1);
    attacker.replicate(b, first(&rest, attacker.needed - 1), Deliver);
    if attacker.chance(75) {
        attacker.replicate(b, &[a], Deliver);
        attacker.restart(60, a);
    }
    attacker.take_over(a);
}

/// A follower is catching up on entries of earlier terms, and something happens between two requests. Those that
/// were overtaken arrive at the end (§5.1, §5.3).
fn interrupted_catch_up(attacker: &mut Attacker<'_>) {
    let (a, b, rest) = attacker.roles();
    let rival = rest.first().copied().unwrap_or(b);
    let old_leader = attacker.pick(&[b, b, rival]);
    attacker.elect_by_all(old_leader);
    attacker.propose(old_leader, 0, 2);
    attacker.replicate(old_leader, &attacker.servers.clone(), Hold);
    attacker.propose(b, 0, 3);
    attacker.elect(a, &rest);
    attacker.propose(a, 1, 3);
    let count = attacker.between(0, attacker.needed);
    attacker.replicate(a, first(&rest, count), Deliver);
    attacker.make(Move::Campaign(rival));
    attacker.elect_by_all(a);
    for _ in 0..attacker.between(1, 3) {
        attacker.make(Move::Ask(a, b, Deliver));
        match attacker.between(0, 9) {
            0 | 1 => {
                let candidate = attacker.pick(&[rival, rival, b]);
                attacker.make(Move::Campaign(candidate));
                attacker.make(Move::Campaign(candidate));
                attacker.make(Move::Ask(candidate, b, Deliver));
            }
            2 => attacker.restart(100, b),
            3 => attacker.make(Move::Timer(a)),
            4..=7 => attacker.propose(a, 1, 1),
            _ => {}
        }
    }
    for _ in 0..2 {
        attacker.replicate(a, &[b], Deliver);
        attacker.propose(a, 0, 1);
    }
    attacker.make(Move::Backlog(a, b));
    attacker.duplicate(a, b, 2);
    attacker.make(Move::Campaign(b));
    attacker.take_over(rival);
}

fn random_moves(attacker: &mut Attacker<'_>) {
    (0..30).for_each(|_| attacker.random_move());
}
