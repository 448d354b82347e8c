//! Questions as universities ask them, with answers that were worked out by hand.

use super::scenes::{entry, led, scene, server, servers, winners, without};
use raftglass_raft::Index;

#[test]
fn who_can_be_elected() {
    let five = scene("2 2 2 2 | 2 3 | 2 3 3 | 2 2 2 | 1 1 1 1");
    assert_eq!(winners(&five), servers(&[1, 2, 3]));
    let five = scene("1 1 1 | 2 2 2 | 2 2 | 2 2 2 2 | 2 2 3");
    let votes = five.votes().into_iter().find(|(candidate, _)| *candidate == server(2)).expect("it runs").1;
    assert_eq!(votes, servers(&[1, 2, 3]));
    assert_eq!(winners(&without(scene("2 2 5 | 2 2 2 | 2"), 1)), servers(&[2]));
}

#[test]
fn what_is_committed() {
    let before = led(scene("1 2 | 1 2 2 | 1 | 1 2 | 1 3"), 2, 4);
    assert_eq!(before.commit_index(server(2)), Some(Index(0)), "no entry of its own term");
    assert_eq!(before.lost_to(entry(2, 2)), Some(server(5)));
    assert_eq!(before.lost_to(entry(1, 1)), None);
    let after = led(scene("1 2 2 4 | 1 2 2 4 | 1 | 1 2 2 4 | 1 3"), 2, 4);
    assert_eq!(after.commit_index(server(2)), Some(Index(4)));
    assert_eq!(after.lost_to(entry(4, 4)), None);
    assert_eq!(winners(&after), servers(&[1, 2, 4]), "S5 gets its own vote and that of S3");
    assert_eq!(led(scene("1 2 2 | 1 2 | 1"), 1, 2).commit_index(server(1)), Some(Index(2)));
}

#[test]
fn statements_about_a_scene() {
    let scene = scene("1 | 1 2 2 | 1 2");
    assert_eq!(led(scene.clone(), 2, 2).commit_index(server(2)), Some(Index(2)));
    assert_eq!(winners(&without(scene, 2)), servers(&[3]));
}
