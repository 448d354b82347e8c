//! The product's central promises, tested on the mounted yew app with real animation frames and localStorage.

use crate::mounted_page::{Page, disk, disk_key, local_storage};
use crate::web_wait::frames;
use wasm_bindgen_test::wasm_bindgen_test;

const THREE_SERVERS: &str = "?servers=3&seed=1&speed=2";

/// Returns a page whose three servers have applied `set x 5`.
async fn cluster_with_value() -> Page {
    let page = Page::visit(THREE_SERVERS).await;
    page.wait_for_leader().await;
    page.propose("set x 5");
    page.wait_for_value("x = 5", 3).await;
    page
}

#[wasm_bindgen_test]
async fn animation_frames_drive_an_election() {
    let page = Page::visit(&format!("{THREE_SERVERS}&paused")).await;
    frames(10).await;
    assert_eq!(page.now(), 0);
    assert_eq!(page.servers("follower").len(), 3);

    page.click("Play").await;
    let leader = page.wait_for_leader().await;
    page.wait_until("all servers to be in term 1", |page| page.numbers("data-term") == [1; 3]).await;
    assert!(disk(&leader).contains(&format!("term 1\nvote {leader}")));
}

#[wasm_bindgen_test]
async fn a_command_is_committed_and_stored_on_every_disk() {
    let page = cluster_with_value().await;
    for server in ["S1", "S2", "S3"] {
        // Index 1 is the leader's no-op.
        assert_eq!(page.number(server, "commit-index"), 2);
        page.wait_until("the entry on disk", |_| disk(server).contains("set x 5")).await;
    }
}

#[wasm_bindgen_test]
async fn a_new_leader_continues_after_the_leader_crashes() {
    let page = cluster_with_value().await;
    let old_leader = page.wait_for_leader().await;
    page.act("Crash", &old_leader).await;

    let new_leader = page.wait_for_leader().await;
    assert_ne!(new_leader, old_leader);
    assert!(page.number(&new_leader, "term") > 1);
    page.propose("incr x");
    page.wait_for_value("x = 6", 2).await;
}

#[wasm_bindgen_test]
async fn a_restart_reads_the_servers_keys() {
    let page = cluster_with_value().await;
    let follower = page.servers("follower").remove(0);
    page.wait_until("the entry on disk", |_| disk(&follower).contains("set x 5")).await;
    // While paused, the server cannot get its log from the leader.
    page.click("Pause").await;
    page.act("Crash", &follower).await;
    page.act("Restart", &follower).await;
    assert!(page.servers("stopped").is_empty());
    assert_eq!(page.number(&follower, "last-index"), 2);
    assert_eq!(page.number(&follower, "commit-index"), 0);

    // An edit in localStorage breaks the entry's checksum, so the server refuses to start.
    page.act("Crash", &follower).await;
    let damaged = disk(&follower).replace("set x 5", "set x 7");
    local_storage().set_item(&disk_key(&follower), &damaged).unwrap();
    page.act("Restart", &follower).await;
    assert_eq!(page.servers("stopped"), [follower]);
}

#[wasm_bindgen_test]
async fn a_new_mount_recovers_the_value_from_local_storage() {
    let mut page = cluster_with_value().await;
    page.remount().await;

    // The servers have lost their memory, so they elect a leader before they apply their logs.
    let leader = page.wait_for_leader().await;
    assert!(page.number(&leader, "term") > 1);
    page.wait_for_value("x = 5", 3).await;
}

#[wasm_bindgen_test]
async fn a_command_waits_until_a_majority_returns() {
    let page = cluster_with_value().await;
    let leader = page.wait_for_leader().await;
    let followers = page.servers("follower");
    for follower in &followers {
        page.act("Crash", follower).await;
    }
    page.propose("set x 6");
    page.wait_until("the entry on the leader's disk", |_| disk(&leader).contains("set x 6")).await;
    let end = page.now() + 1_000_000;
    page.wait_until("a second of virtual time", |page| page.now() > end).await;
    assert_eq!(page.number(&leader, "commit-index"), 2);
    assert_eq!(page.count(".stored", "x = 6"), 0);

    page.act("Restart", &followers[0]).await;
    page.wait_for_value("x = 6", 2).await;
}

#[wasm_bindgen_test]
async fn a_lesson_runs_the_cluster_to_its_next_step() {
    let lesson = "raftglass servers=3
        elect S1
        wait 100ms
        > S1 leads.
        crash S1
        elect S2
        ? Who leads now?
        - S1
        + S2";
    let page = Page::visit(&format!("?speed=2&script={}", js_sys::encode_uri_component(lesson))).await;
    page.wait_until("the first step", |page| page.count(".lesson-card", "S1 leads.") == 1).await;
    assert_eq!(page.servers("leader"), ["S1"]);

    page.click("Next").await;
    page.wait_until("the second step", |page| page.count(".lesson-card", "Who leads now?") == 1).await;
    assert_eq!(page.servers("stopped"), ["S1"]);
    assert_eq!(page.servers("leader"), ["S2"]);
}
