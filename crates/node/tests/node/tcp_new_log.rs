//! Tests of `newest_log`, with which a service carries its state over to a new log.

use super::tcp_cluster::Cluster;
use super::tcp_divergence::counter;
use raftglass_node::node::Service as _;
use raftglass_node::node::tcp::Failure;
use raftglass_node::store::{LogFile, NewestLogError, OpenError, Quorum, newest_log};
use raftglass_raft::{Apply, Entry, Index, Term, Write};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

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
    for (index, entry) in newest_log(directories, quorum)?.log.iter_from(Index(1)) {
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

#[test]
fn new_log_records_generation_0_and_refuses_the_state_that_was_carried_over() {
    let mut cluster = Cluster::new("default-generation", 1);
    cluster.start(1, counter(0), |_| {});
    cluster.wait_for_log("starting as a new server");
    let directories = [cluster.data(1)];
    let in_use = newest_log(&directories, Quorum::Majority);
    assert!(matches!(in_use, Err(NewestLogError::Directory(OpenError::InUse(_)))), "{in_use:?}");
    let failure = cluster.start(1, counter(5), |settings| settings.generation = Some(1)).unwrap();
    assert!(matches!(failure, Failure::Generation { state: 1, log: 0 }), "{failure}");
    assert!(failure.to_string().contains("give each a new directory"), "{failure}");
    assert_eq!(newest_log(&directories, Quorum::Majority).unwrap().generation, Some(0));
}

/// Creates the directory of a server of three. `member` continues its member file, and `entries` are terms with commands.
fn directory(test: &str, server: u8, member: &str, entries: &[(u64, &str)]) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("newest-log-{test}-{server}"));
    let _ = fs::remove_dir_all(&path);
    let log = entries.iter().map(|(term, command)| Entry::command(Term(*term), command.as_bytes())).collect();
    let write = Write { term: Term(9), vote: None, log, changed_from: Index(1) };
    LogFile::create(&path).unwrap().write(&write).unwrap();
    fs::write(path.join("member"), format!("S{server} of S1 S2 S3\n{member}")).unwrap();
    path
}

#[test]
fn refuses_logs_that_differ_at_the_same_index_and_term() {
    let newest = |member| {
        let logs = [[(1, "a"), (1, "today")], [(1, "a"), (2, "later")], [(1, "a"), (1, "last year")]];
        let directories: Vec<_> =
            (1..).zip(logs).map(|(server, log)| directory("mixed", server, member, &log)).collect();
        // An entry that a later leader has replaced is no conflict.
        assert_eq!(newest_log(&directories[..2], Quorum::Majority).unwrap().log.last().term, Term(2));
        newest_log(&directories, Quorum::Majority).unwrap_err()
    };
    assert!(matches!(newest(""), NewestLogError::DifferentClusters(..)));
    assert!(matches!(newest("cluster 52b0c6a1f3d94e77"), NewestLogError::Diverged(_, _, Index(2))));
}

#[test]
fn reports_the_generation_that_any_directory_records() {
    let with =
        |server, line| directory("generations", server, &format!("cluster 52b0c6a1f3d94e77\n{line}"), &[]);
    let [none, one, two] = [with(1, ""), with(2, "generation 1"), with(3, "generation 2")];
    let generation =
        |directories: &[&PathBuf]| newest_log(directories, Quorum::Survivors).map(|newest| newest.generation);
    assert_eq!(generation(&[&none]).unwrap(), None);
    assert_eq!(generation(&[&none, &one]).unwrap(), Some(1));
    assert!(matches!(generation(&[&one, &none, &two]), Err(NewestLogError::DifferentGenerations(..))));
}

/// A read-only mount needs privileges, so this checks that files which a server would repair stay as they are.
#[test]
fn changes_no_file() {
    let torn = directory("unchanged", 1, "", &[(1, "a")]);
    let log = fs::read_to_string(torn.join("log")).unwrap();
    fs::write(torn.join("log"), log + "2 1 incomp").unwrap();
    for name in ["lock", "state"] {
        fs::remove_file(torn.join(name)).unwrap();
    }
    let files = || -> BTreeMap<PathBuf, Vec<u8>> {
        let paths = fs::read_dir(&torn).unwrap().map(|entry| entry.unwrap().path());
        paths.map(|path| (path.clone(), fs::read(path).unwrap())).collect()
    };
    let before = files();
    assert_eq!(newest_log(&[&torn], Quorum::Survivors).unwrap().log.last_index(), Index(1));
    assert_eq!(files(), before);
}
