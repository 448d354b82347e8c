//! Tests of `max_uncommitted_entries`, which bounds a leader's log while it has no majority.

use super::*;

fn leader(bound: u32, terms: &[u64]) -> Server {
    let options = Options { max_uncommitted_entries: bound, ..Options::default() };
    let disk = Durable::recovered(Term(2), None, log(terms));
    let mut leader = Server::new(1, 3, disk, options, Rules::default());
    leader.elect(&[2]);
    leader
}

fn propose(leader: &mut Server) -> Result<EntryId, Refusal> {
    leader.raft.propose(b"x".as_slice(), &mut leader.output)
}

#[test]
fn commands_beyond_the_limit_are_refused_until_some_commit() {
    let mut leader = leader(3, &[]);
    for index in 1..=3 {
        assert_eq!(propose(&mut leader), Ok(id(index, 3)));
    }
    let before = leader.raft.clone();
    assert_eq!(propose(&mut leader), Err(Refusal::TooManyUncommitted { bound: 3 }));
    assert_eq!(leader.raft, before, "nothing has changed");
    leader.sync();
    leader.matched(2, 2);
    assert_eq!(leader.commit(), 2);
    assert_eq!((propose(&mut leader), propose(&mut leader)), (Ok(id(4, 3)), Ok(id(5, 3))));
    assert_eq!(propose(&mut leader), Err(Refusal::TooManyUncommitted { bound: 3 }));
}

/// Entries of earlier terms only commit with an entry of the current term (§5.4.2), so they must not block
/// it.
#[test]
fn an_inherited_tail_does_not_count() {
    let mut leader = leader(1, &[1, 1, 2, 2]);
    assert_eq!(propose(&mut leader), Ok(id(5, 3)));
    assert!(propose(&mut leader).is_err());
    leader.sync();
    leader.matched(2, 5);
    assert_eq!(leader.commit(), 5);
    assert!(propose(&mut leader).is_ok());
}

#[test]
fn zero_is_no_bound() {
    let mut leader = leader(0, &[]);
    assert!((0..1000).all(|_| propose(&mut leader).is_ok()));
}

#[test]
fn a_batch_is_accepted_or_refused_as_a_whole() {
    let mut leader = leader(3, &[]);
    let before = leader.raft.clone();
    let mut propose =
        |count: usize| leader.raft.propose_all(vec![*b"x"; count].into_iter(), &mut leader.output);
    assert_eq!(propose(4), Err(Refusal::TooManyUncommitted { bound: 3 }));
    assert_eq!(propose(3), Ok(id(3, 3)));
    assert_eq!(propose(1), Err(Refusal::TooManyUncommitted { bound: 3 }));
    assert_eq!((before.log().last_index(), leader.raft.log().last_index()), (Index(0), Index(3)));
}

/// The last entry would belong to another command, and a caller waiting for it would get the wrong reply.
#[test]
fn no_commands_at_all_are_refused() {
    let mut leader = leader(3, &[]);
    propose(&mut leader).expect("the limit is not reached");
    let before = leader.raft.clone();
    let nothing = leader.raft.propose_all(std::iter::empty::<Vec<u8>>(), &mut leader.output);
    assert_eq!((nothing, &leader.raft), (Err(Refusal::NoCommands), &before));
    let mut follower = Server::with_log(2, 3, 2, &[]);
    let nothing = follower.raft.propose_all(std::iter::empty::<Vec<u8>>(), &mut follower.output);
    assert_eq!(nothing, Err(Refusal::NotLeader { leader: None }));
}
