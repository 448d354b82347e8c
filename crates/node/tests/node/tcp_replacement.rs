//! Tests that the old directory of a replaced server cannot return, and what happens if an older copy does.

use super::id;
use super::tcp_cluster::{Cluster, wait_for};
use super::tcp_divergence::counter;
use raftglass_node::handle::Wait;
use raftglass_node::node::tcp::{Failure, Server};
use raftglass_node::store::{NewestLogError, Quorum, newest_log};
use raftglass_raft::{Index, ServerSet};
use raftglass_test_support::elections::Elections;
use std::fs;
use std::path::{Path, PathBuf};

/// Starts three servers, elects S1, and counts to 1 on all of them.
pub fn running(test: &str) -> Cluster {
    let mut cluster = Cluster::new(test, 3);
    (1..=3).for_each(|number| start(&mut cluster, number));
    cluster.elect(&[1]);
    cluster.client().ask("add").unwrap();
    (1..=3).for_each(|number| assert_count(&cluster, number, "1"));
    cluster
}

#[track_caller]
pub fn start(cluster: &mut Cluster, number: u8) {
    let failure = cluster.start(number, counter(0), |_| {});
    assert!(failure.is_none(), "{failure:?}");
}

#[track_caller]
pub fn assert_count(cluster: &Cluster, number: u8, count: &str) {
    assert_eq!(cluster.client_of(number).read("").as_deref(), Ok(count), "S{number}");
}

/// Stops a server, moves its directory away, and returns the new path.
fn unmount(cluster: &mut Cluster, number: u8, name: &str) -> PathBuf {
    cluster.stop(number);
    let path = cluster.data(number).with_extension(name);
    fs::rename(cluster.data(number), &path).unwrap();
    path
}

fn start_on(cluster: &mut Cluster, number: u8, directory: &Path) {
    assert!(cluster.start(number, counter(0), |settings| settings.data = directory.into()).is_none());
}

/// Replaces a server's directory, and waits until it has joined. Returns the path of the old directory.
fn replace(cluster: &mut Cluster, number: u8, name: &str) -> PathBuf {
    let old = unmount(cluster, number, name);
    cluster.settings(number).create_replacement().unwrap();
    start(cluster, number);
    cluster.wait_for_status(number, &Wait::CatchUp.to_string());
    old
}

fn catch_up(cluster: &Cluster, number: u8) {
    cluster.elect(&[1]);
    cluster.wait_for_status(number, " ready");
}

#[track_caller]
fn assert_refused(cluster: &mut Cluster, number: u8, directory: &Path) {
    let log = fs::read(directory.join("log")).unwrap();
    start_on(cluster, number, directory);
    let failure = cluster.failure(number);
    assert!(matches!(failure, Failure::Replaced(..)), "{failure}");
    assert_eq!(fs::read(directory.join("log")).unwrap(), log);
}

/// Returns the admission term that a directory records for S3.
fn term_of_s3(directory: &Path) -> u64 {
    let text = fs::read_to_string(directory.join("admitted")).unwrap();
    text.lines().find_map(|line| line.strip_prefix("S3 term ")).map_or(0, |term| term.parse().unwrap())
}

#[test]
fn each_earlier_directory_is_refused_after_two_replacements() {
    let mut cluster = running("two-replacements");
    let directories = ["first", "second"].map(|name| {
        let old = replace(&mut cluster, 3, name);
        catch_up(&cluster, 3);
        old
    });
    for directory in directories {
        assert_refused(&mut cluster, 3, &directory);
    }
    start(&mut cluster, 3);
    assert_count(&cluster, 3, "1");
}

/// The old S3 and a peer that did not know would be a majority without the latest commands.
#[test]
fn every_peer_knows_of_a_replacement_before_it_joins_and_passes_that_on() {
    let mut cluster = running("peers-know");
    let old = replace(&mut cluster, 3, "old");
    let term = term_of_s3(&cluster.data(3));
    assert!(term > 0 && [1, 2].map(|number| term_of_s3(&cluster.data(number))) == [term; 2]);
    catch_up(&cluster, 3);
    replace(&mut cluster, 2, "old");
    assert_eq!(term_of_s3(&cluster.data(2)), term);
    catch_up(&cluster, 2);

    // The old directory cannot be reached, so only the restarted S2 can keep it out.
    (1..=3).for_each(|number| cluster.stop(number));
    start_on(&mut cluster, 3, &old);
    cluster.proxy(3).set_target(None);
    start(&mut cluster, 2);
    cluster.wait_for_log("S3 runs on a directory that has been replaced");
}

#[test]
fn replacement_that_has_not_joined_leaves_the_old_directory_valid() {
    let mut cluster = running("aborted-early");
    let old = unmount(&mut cluster, 3, "old");
    cluster.settings(3).create_replacement().unwrap();
    cluster.stop(2);
    start(&mut cluster, 3);
    cluster.wait_for_status(3, "waiting for S2 before it can join");

    // This attempt reaches all peers, but its database does not fit the log.
    cluster.stop(3);
    start(&mut cluster, 2);
    cluster
        .start(3, counter(0), |settings| (settings.applied, settings.generation) = (Some(Index(1)), Some(7)));
    assert!(matches!(cluster.failure(3), Failure::Generation { .. }));

    cluster.stop(2);
    start_on(&mut cluster, 3, &old);
    assert_eq!(cluster.client().ask("add").as_deref(), Ok("2"));
}

#[test]
fn replacement_that_never_sent_a_packet_is_superseded_too() {
    let mut cluster = running("aborted-late");
    Elections(cluster.addresses()).depose(1);
    replace(&mut cluster, 3, "first");
    let aborted = replace(&mut cluster, 3, "aborted");
    assert!(term_of_s3(&cluster.data(3)) > term_of_s3(&aborted));
    catch_up(&cluster, 3);
    assert_refused(&mut cluster, 3, &aborted);
}

#[test]
fn moved_directories_stay_valid() {
    let mut cluster = running("moved");
    let moved_while_running = cluster.data(1).with_extension("moved");
    if cfg!(target_os = "linux") {
        fs::rename(cluster.data(1), &moved_while_running).unwrap();
    }
    replace(&mut cluster, 3, "old");
    catch_up(&cluster, 3);
    let moved = unmount(&mut cluster, 3, "moved");
    start_on(&mut cluster, 3, &moved);
    assert_count(&cluster, 3, "1");
    if cfg!(target_os = "linux") {
        assert_eq!(term_of_s3(&moved_while_running), term_of_s3(&moved));
    }
}

/// After a rollback, 0.10.0 admits a replacement without that file, while the peers keep the previous one's term.
#[test]
fn directory_without_the_file_admitted_is_refused_only_if_it_is_older() {
    let mut cluster = running("without-file");
    let old = replace(&mut cluster, 3, "old");
    for has_caught_up in [false, true] {
        if has_caught_up {
            catch_up(&cluster, 3);
        }
        cluster.stop(3);
        fs::remove_file(cluster.data(3).join("admitted")).unwrap();
        start(&mut cluster, 3);
        assert!(term_of_s3(&cluster.data(3)) >= term_of_s3(&cluster.data(2)));
    }
    assert_count(&cluster, 3, "1");
    fs::remove_file(old.join("admitted")).unwrap();
    assert_refused(&mut cluster, 3, &old);
}

#[test]
fn replaced_directory_does_not_count_towards_the_majority_for_a_new_log() {
    let mut cluster = running("replaced-new-log");
    let old = replace(&mut cluster, 3, "old");
    catch_up(&cluster, 3);
    (1..=3).for_each(|number| cluster.stop(number));
    let with_s2 = |directory| newest_log(&[directory, cluster.data(2)], Quorum::Majority);
    assert!(matches!(with_s2(old), Err(NewestLogError::TooFew { found: 1, needed: 2 })));
    assert!(with_s2(cluster.data(3)).is_ok());
}

#[test]
fn replacement_that_no_peer_has_met_still_supersedes_the_old_directory() {
    let mut cluster = Cluster::new("never-met", 3);
    // All three have joined, and were stopped before their first connection.
    for number in 1..=3 {
        cluster.settings(number).create_directory().unwrap();
        fs::write(cluster.data(number).join("member"), format!("S{number} of S1 S2 S3\n")).unwrap();
    }
    let old = unmount(&mut cluster, 3, "old");
    cluster.settings(3).create_replacement().unwrap();
    (1..=3).for_each(|number| start(&mut cluster, number));
    cluster.wait_for_log("starting as a new server");
    cluster.elect(&[1]);
    assert_count(&cluster, 3, "0");
    assert_refused(&mut cluster, 3, &old);
}

#[test]
fn damaged_file_admitted_can_be_deleted() {
    let mut cluster = running("damaged-admitted");
    cluster.stop(3);
    fs::write(cluster.data(3).join("admitted"), "S3 trm 0\n").unwrap();
    let failure = cluster.start(3, counter(0), |_| {}).unwrap().to_string();
    assert!(failure.contains("admitted") && failure.contains("Delete the file"), "{failure}");
    fs::remove_file(cluster.data(3).join("admitted")).unwrap();
    start(&mut cluster, 3);
    assert_count(&cluster, 3, "1");
}

#[test]
fn replacement_with_the_addresses_of_another_cluster_does_not_expel_its_server() {
    let other = running("expelled");
    let mut cluster = Cluster::new("expelling", 3);
    cluster.settings(3).create_replacement().unwrap();
    cluster.start(3, counter(0), |settings| settings.peers = other.settings(3).peers);
    cluster.wait_for_log("another S3 is connected to it");
    other.client().ask("add").unwrap();
    assert_count(&other, 3, "2");
    assert!(cluster.status(3).contains(" newcomer "));
    assert_eq!(term_of_s3(&other.data(1)), 0);
}

#[test]
fn replacement_that_no_peer_can_reach_does_not_expel_a_server_during_its_restart() {
    let mut cluster = running("stray");
    let old = unmount(&mut cluster, 3, "old");
    cluster.settings(3).create_replacement().unwrap();
    // The proxy, to which the peers connect, does not lead to this server.
    let stray = Server::start(cluster.settings(3), counter(0)).unwrap().spawn().unwrap();
    let first_wait = Wait::Admission(ServerSet::up_to(2));
    let wait = wait_for("a verdict", || stray.status().waits_for.filter(|wait| *wait != first_wait));
    assert!(matches!(wait, Wait::Admission(_)), "{wait}");
    start_on(&mut cluster, 3, &old);
    assert_count(&cluster, 3, "1");
    assert_eq!(term_of_s3(&cluster.data(1)), 0);
}

#[test]
fn handle_of_a_replacement_reports_each_wait() {
    let mut cluster = running("handle-waits");
    cluster.replace_disk(3);
    cluster.stop(2);
    let spawn = |cluster: &Cluster| {
        let server = Server::start(cluster.settings(3), counter(0)).unwrap();
        cluster.proxy(3).set_target(Some(server.address()));
        server.spawn().unwrap()
    };
    let server = spawn(&cluster);
    assert!(matches!(server.status().waits_for, Some(Wait::Admission(_))) && !server.status().is_ready());
    let await_wait =
        |wait| wait_for("the status", || (server.status().waits_for == Some(wait)).then_some(()));
    await_wait(Wait::Admission(ServerSet::from_iter([id(2)])));
    start(&mut cluster, 2);
    await_wait(Wait::CatchUp);
    drop(server);
    let server = spawn(&cluster);
    assert_eq!(server.status().waits_for, Some(Wait::CatchUp));
    Elections(cluster.addresses()).elect(&[1, 2, 3], &[1]);
    wait_for("S3 to be ready", || server.status().is_ready().then_some(()));
}

#[test]
fn server_stops_and_stays_stopped_if_an_older_copy_has_undone_a_commit() {
    let mut cluster = running("older-copy");
    cluster.stop(2);
    cluster.stop(3);
    let copy = cluster.data(3).with_extension("copy");
    fs::create_dir(&copy).unwrap();
    for file in fs::read_dir(cluster.data(3)).unwrap().map(Result::unwrap) {
        fs::copy(file.path(), copy.join(file.file_name())).unwrap();
    }
    start(&mut cluster, 3);
    assert_eq!(cluster.client().ask("add").as_deref(), Ok("2"));
    let elections = Elections(cluster.addresses());
    elections.depose(1);
    start_on(&mut cluster, 3, &copy);
    start(&mut cluster, 2);
    elections.elect(&[2, 3], &[2, 3]);

    let stop = cluster.failure(1);
    assert!(matches!(stop, Failure::Diverged(..)), "{stop}");
    let (stop, record) = (stop.to_string(), cluster.data(1).join("diverged"));
    let keep = format!("Keep {}", cluster.data(1).display());
    for part in ["Another server has lost data", &keep, &format!("delete {}, and restart", record.display())]
    {
        assert!(stop.contains(part), "{stop}");
    }
    assert_eq!(cluster.start(1, counter(0), |_| {}).unwrap().to_string(), stop);
    cluster.stop(2);
    let with_s2 = newest_log(&[cluster.data(2), cluster.data(1)], Quorum::Survivors);
    for refused in [with_s2, newest_log(&[cluster.data(1)], Quorum::Majority)] {
        assert!(matches!(refused, Err(NewestLogError::Stopped(directory)) if directory == cluster.data(1)));
    }
    assert!(newest_log(&[cluster.data(1)], Quorum::Survivors).is_ok());

    fs::remove_file(record).unwrap();
    start(&mut cluster, 2);
    start(&mut cluster, 1);
    cluster.elect(&[2, 3]);
    assert_count(&cluster, 1, "1");
}
