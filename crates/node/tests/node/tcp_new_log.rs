//! Tests of `newest_log`, with which a service carries its state over to a new log.

use super::tcp_cluster::Cluster;
use super::tcp_divergence::counter;
use raftglass_node::node::Service as _;
use raftglass_node::store::{NewestLogError, OpenError, Quorum, newest_log};
use raftglass_raft::{Apply, Index};
use std::fs;
use std::path::PathBuf;

/// Returns a stopped cluster that has counted to 3. S1 was stopped at 1.
fn counted_to_three(test: &str) -> Cluster {
    let mut cluster = Cluster::new(test, 3);
    (1..=3).for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.elect(&[3]);
    let mut client = cluster.client();
    client.ask("add").unwrap();
    cluster.client_of(1).read("").unwrap();
    cluster.wait_until_all_have_met();
    cluster.stop(1);
    (0..2).for_each(|_| _ = client.ask("add").unwrap());
    [2, 3].into_iter().for_each(|number| cluster.stop(number));
    cluster
}

fn count(directories: &[PathBuf], quorum: Quorum) -> Result<u64, NewestLogError> {
    let mut service = counter(0);
    for (index, entry) in newest_log(directories, quorum)?.iter_from(Index(1)) {
        service.apply(&Apply { index, entry: entry.clone() });
    }
    Ok(service.machine().0)
}

#[test]
fn any_majority_has_the_newest_state_and_fewer_need_the_switch() {
    let mut cluster = counted_to_three("new-log");
    let [s1, s2, s3] = [1, 2, 3].map(|number| cluster.data(number));
    for majority in [[&s1, &s2], [&s2, &s1], [&s1, &s3]] {
        assert_eq!(count(&majority.map(PathBuf::clone), Quorum::Majority).unwrap(), 3);
    }
    cluster.replace_disk(2);
    for minority in [vec![s1.clone()], vec![s1.clone(), s1.clone()], vec![s1.clone(), s2.clone()]] {
        let result = count(&minority, Quorum::Majority);
        assert!(matches!(result, Err(NewestLogError::TooFew { found: 1, needed: 2 })), "{result:?}");
        assert_eq!(count(&minority, Quorum::Survivors).unwrap(), 1);
    }
    for no_survivor in [vec![], vec![s2]] {
        assert!(matches!(
            count(&no_survivor, Quorum::Survivors),
            Err(NewestLogError::TooFew { found: 0, .. })
        ));
    }
}

#[test]
fn refuses_a_wrong_path_another_cluster_and_a_copied_log() {
    let [ours, theirs] = ["new-log-ours", "new-log-theirs"].map(counted_to_three);
    let with_s1 = |other: PathBuf| count(&[ours.data(1), other], Quorum::Survivors).unwrap_err();
    assert!(matches!(with_s1(ours.data(9)), NewestLogError::Directory(OpenError::Missing(_))));
    assert!(!ours.data(9).exists());
    assert!(matches!(with_s1(theirs.data(2)), NewestLogError::DifferentClusters(..)));
    // Without a name, the members decide.
    fs::write(ours.data(2).join("member"), "S2 of S1 S2\n").unwrap();
    assert!(matches!(with_s1(ours.data(2)), NewestLogError::DifferentClusters(..)));
    fs::write(ours.data(2).join("member"), "\u{feff}S2 of S1 S2 S3\r\n").unwrap();
    assert_eq!(count(&[ours.data(1), ours.data(2)], Quorum::Majority).unwrap(), 3);
    fs::copy(ours.data(1).join("log"), ours.data(2).join("log")).unwrap();
    assert!(matches!(with_s1(ours.data(2)), NewestLogError::Owner(_)));
}
