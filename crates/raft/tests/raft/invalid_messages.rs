//! Messages that no correct member could have sent change nothing.

use super::harness::*;
use raftglass_raft::*;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

#[test]
fn messages_from_outside_the_cluster_change_nothing() {
    let mut server = Server::with_log(1, 3, 1, &[1]);
    let before = server.raft.clone();
    for (from, to) in [(4, 1), (1, 1), (2, 3)] {
        let message = Message { from: s(from), to: s(to), term: Term(7), body: request_vote(id(9, 9)) };
        server.raft.receive(message, &mut server.output);
    }
    assert_eq!(server.raft, before);
    assert!(server.sent().is_empty());
}

/// A server that is not among its own members never becomes a candidate: not alone, not with an empty member
/// list, and not on TimeoutNow.
#[test]
fn a_server_that_is_no_member_never_leads() {
    let others: [&[u8]; 4] = [&[], &[2], &[2, 3], &[2, 3, 4]];
    for (members, pre_vote) in others.iter().flat_map(|members| [(members, false), (members, true)]) {
        let set = members.iter().map(|number| s(*number)).collect();
        let options = Options { pre_vote, ..Options::default() };
        let disk = Durable::default();
        let mut output = Output::explained();
        let raft = Raft::start(s(1), set, options, Rules::default(), &disk, &mut output);
        let mut non_member = Server { raft, disk, output };
        for _ in 0..3 {
            non_member.timeout(Timer::Election);
            for member in *members {
                non_member.receive(*member, 0, Body::TimeoutNow);
                non_member.receive(*member, 0, Body::PreVoteReply { vote_granted: true });
                non_member.receive(*member, 0, Body::RequestVoteReply { vote_granted: true });
            }
            assert!(non_member.sent().is_empty(), "it asks for no votes");
        }
        assert_eq!((non_member.raft.term(), non_member.raft.voted_for()), (Term(0), None));
        assert_eq!(non_member.raft.leader(), None);
        let refused = non_member.raft.propose(b"x".as_slice(), &mut non_member.output);
        assert_eq!(refused, Err(Refusal::NotLeader { leader: None }));
    }
}

/// Votes, acknowledgements and confirmations from non-members do not count towards a majority.
#[test]
fn non_members_do_not_count() {
    let mut server = Server::with_log(1, 3, 0, &[]);
    server.timeout(Timer::Election);
    server.sync();
    for non_member in 4..=9 {
        server.receive(non_member, 1, Body::RequestVoteReply { vote_granted: true });
    }
    assert!(matches!(server.raft.role(), Role::Candidate(_)));
    server.receive(2, 1, Body::RequestVoteReply { vote_granted: true });
    let entry = server.propose("x");
    server.sync();
    server.raft.read(ReadId(1), &mut server.output).expect("a leader");
    for non_member in 4..=9 {
        server.matched(non_member, entry.index.0);
        server.receive(non_member, 1, Body::ConfirmTermReply { read: ReadId(1) });
    }
    assert_eq!((server.commit(), server.output.reads.len()), (0, 0));
    server.matched(2, entry.index.0);
    server.receive(2, 1, Body::ConfirmTermReply { read: ReadId(1) });
    assert_eq!((server.commit(), server.output.reads.len()), (1, 1));
}

#[test]
fn impossible_entries_change_nothing() {
    let decreasing = append(id(1, 1), &[3, 2], 0);
    let too_new = append(id(1, 1), &[9], 0);
    let zero = append(id(0, 0), &[0], 0);
    let far = Body::AppendEntries {
        prev_log: id(u64::MAX, u64::MAX),
        entries: entries(1, &[1]),
        leader_commit: Index(u64::MAX),
    };
    for body in [decreasing, too_new, zero, far] {
        let mut server = Server::with_log(1, 3, 4, &[1]);
        let before = server.raft.clone();
        server.receive(2, 4, body);
        assert_eq!(server.raft, before);
    }
}

/// A leader has all committed entries (Figure 3, Leader Completeness), so entries that conflict with them
/// cannot come from a leader.
#[test]
fn committed_entries_are_never_replaced() {
    let mut server = Server::with_log(1, 3, 3, &[1, 1, 2]);
    server.receive(2, 3, append(id(2, 1), &[], 2));
    let before = server.raft.clone();
    for body in [append(id(0, 0), &[2], 2), append(id(1, 1), &[3, 3], 3)] {
        server.receive(2, 3, body);
        assert_eq!(server.raft, before);
    }
    server.receive(2, 3, append(id(0, 0), &[1, 1, 3], 3));
    assert_eq!(server.terms(), [1, 1, 3], "uncommitted entries may be replaced");
}

/// The maximum term has no successor, and a server must not vote in it twice.
#[test]
fn no_election_starts_in_the_maximum_term() {
    let mut server = Server::with_log(1, 3, 1, &[1]);
    assert!(granted(&server.answer(2, u64::MAX, request_vote(id(9, 9)))));
    let before = server.raft.clone();
    server.timeout(Timer::Election);
    assert_eq!(server.raft, before);
}

/// Sends extreme values in every field of every message to servers in every role.
#[test]
fn no_message_makes_a_server_panic() {
    let mut generator = Generator(Pcg32::new(1, 1));
    for _ in 0..2000 {
        let [pre_vote, check_quorum] = [(); 2].map(|()| generator.below(2) == 0);
        let options = Options { pre_vote, check_quorum, ..Options::default() };
        let disk = Durable::recovered(Term(3), None, log(&[1, 1, 3]));
        let mut server = Server::new(1, 3, disk, options, Rules::default());
        for _ in 0..30 {
            match generator.below(10) {
                0 => server.timeout(Timer::Election),
                1 => server.timeout(Timer::Heartbeat),
                2 => drop(server.raft.propose(b"x".as_slice(), &mut server.output)),
                3 => drop(server.raft.read(ReadId(generator.number()), &mut server.output)),
                4 => drop(server.raft.transfer_leadership(s(2), &mut server.output)),
                5 | 6 => drop(server.sent()),
                _ => server.receive(2 + generator.below(2) as u8, generator.number(), generator.body()),
            }
            assert!(server.raft.commit_index() <= server.raft.log().last_index());
        }
    }
}

struct Generator(Pcg32);

impl Generator {
    fn below(&mut self, bound: u32) -> u32 {
        self.0.next_u32() % bound
    }

    fn number(&mut self) -> u64 {
        [0, 1, 2, 3, 4, 5, u64::MAX - 1, u64::MAX][self.below(8) as usize]
    }

    fn body(&mut self) -> Body {
        let last_log = id(self.number(), self.number());
        let number = self.number();
        let vote_granted = self.below(2) == 0;
        let read = ReadId(number);
        match self.below(10) {
            0 => Body::RequestVote { last_log },
            1 => Body::RequestVoteReply { vote_granted },
            2 | 3 => Body::AppendEntries {
                prev_log: last_log,
                entries: (0..self.below(3)).map(|_| Entry::noop(Term(self.number()))).collect(),
                leader_commit: Index(number),
            },
            4 => Body::AppendEntriesReply(AppendReply::Matched { match_index: Index(number) }),
            5 => Body::AppendEntriesReply(AppendReply::Mismatch {
                prev_log_index: last_log.index,
                conflict_term: vote_granted.then_some(last_log.term),
                first_index: Index(number),
            }),
            6 => Body::PreVote { last_log },
            7 => Body::PreVoteReply { vote_granted },
            8 => Body::TimeoutNow,
            _ => {
                [Body::ConfirmTerm { read }, Body::ConfirmTermReply { read }][self.below(2) as usize].clone()
            }
        }
    }
}
