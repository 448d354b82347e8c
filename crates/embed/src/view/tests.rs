//! Tests of the serialized views, and of the windowing of long logs.

use super::*;
use raftglass_script::script::{self, Script};
use raftglass_sim::{Action, Setup};
use serde_json::{Value, json};

fn world(text: &str) -> World {
    script::run(&Script::parse(text).expect("a script")).expect("the script runs")
}

fn view_json(world: &World, window: Window) -> Value {
    serde_json::to_value(View::of(world, window)).expect("the view is serializable")
}

#[test]
fn leader_view_uses_figure_2_names() {
    let world = world("raftglass servers=3\nelect S1\npropose S1 \"set x 5\"\nwait until all commit 2");
    let view = view_json(&world, Window::DEFAULT);
    let leader = &view["servers"][0];
    assert_eq!(leader["id"], "S1");
    assert_eq!(leader["state"], "running");
    assert_eq!(leader["role"], "leader");
    assert_eq!((&leader["currentTerm"], &leader["votedFor"]), (&json!(1), &json!("S1")));
    assert_eq!((&leader["commitIndex"], &leader["lastApplied"]), (&json!(2), &json!(2)));
    assert_eq!(leader["followers"]["S2"], json!({ "nextIndex": 3, "matchIndex": 2 }));
    let entries = json!([
        { "index": 1, "term": 1, "command": null },
        { "index": 2, "term": 1, "command": "set x 5" },
    ]);
    assert_eq!(leader["log"], json!({ "lastIndex": 2, "lastTerm": 1, "entries": entries }));
    assert_eq!(view["servers"][1]["leader"], "S1");
    assert_eq!(view["servers"][1]["followers"], Value::Null);
    assert_eq!(view["now"].as_f64().map(|now| now * 1000.0), Some(world.now().0 as f64));
}

#[test]
fn messages_in_flight_have_rpc_arguments() {
    let mut world =
        world("raftglass servers=3\nelect S1\nwait until all commit 1\nwait 1s\npropose S1 \"a\"");
    let mut of_kind = |kind: &str, holds: fn(&Value) -> bool| {
        for _ in 0..1_000 {
            let view = view_json(&world, Window::DEFAULT);
            let messages = view["messages"].as_array().expect("a list");
            let found = messages.iter().find(|message| message["kind"] == kind && holds(message));
            if let Some(found) = found {
                assert!(found["arrives"].as_f64() >= view["now"].as_f64());
                return found.clone();
            }
            world.step();
        }
        panic!("no {kind}");
    };
    let request = of_kind("AppendEntries", |message| message["entryCount"] == 1);
    assert_eq!(
        (&request["leaderId"], &request["prevLogIndex"], &request["prevLogTerm"], &request["leaderCommit"]),
        (&json!("S1"), &json!(1), &json!(1), &json!(1))
    );
    assert_eq!(request["entries"], json!([{ "index": 2, "term": 1, "command": "a" }]));
    let reply = of_kind("AppendEntriesReply", |message| message["matchIndex"] == 2);
    assert_eq!((&reply["success"], &reply["conflictTerm"]), (&json!(true), &Value::Null));
}

#[test]
fn view_reports_faults_and_disabled_rules() {
    let world = world(
        "raftglass servers=3 commit-only-current-term=off\ncut S1 S2\nslow S2 S3 20..50ms\ndisconnect S3
crash S1\ndisk S1 set \"state\" \"nonsense\"\nrestart S1\npause S2",
    );
    let view = view_json(&world, Window::DEFAULT);
    assert_eq!(view["rulesOff"], json!(["commit-only-current-term=off"]));
    assert_eq!(
        view["links"],
        json!([
            { "from": "S1", "to": "S2", "cut": true, "extra": [0.0, 0.0] },
            { "from": "S2", "to": "S3", "cut": false, "extra": [20.0, 50.0] },
        ])
    );
    let servers = &view["servers"];
    assert_eq!((&servers[0]["state"], &servers[0]["stopped"]), (&json!("stopped"), &json!("corrupt")));
    assert!(servers[0]["corruption"].as_str().is_some_and(|why| why.contains("nonsense")));
    assert_eq!((&servers[1]["state"], &servers[2]["connected"]), (&json!("paused"), &json!(false)));
}

#[test]
fn view_reports_violations() {
    let text = include_str!("../../../../tests/fixtures/scripts/figure_8_without_its_rule.raft");
    let view = view_json(&world(text), Window::DEFAULT);
    let violations = view["violations"].as_array().expect("a list");
    let first = violations.first().expect("the run violates an invariant");
    assert_eq!((&first["invariant"], &first["server"]), (&json!("CommitOwnTerm"), &json!("S1")));
    assert!(violations.iter().any(|violation| violation["invariant"] == "LeaderCompleteness"));
}

#[test]
fn window_limits_log_entries() {
    let mut world = World::new(Setup::new(1, 1)).expect("a world");
    let server = raftglass_raft::ServerId::new(1).expect("S1");
    world.act(Action::Timeout { server }).expect("an election");
    world.advance_to(Micros::from_millis(100));
    for turn in 0..5_000 {
        let command = format!("set x {turn}");
        world.act(Action::Propose { server, command }).expect("a leader");
    }
    let entries = |window| {
        let view = View::of(&world, window);
        let log = &view.servers[0].log;
        assert_eq!(log.last_index, 5_001);
        log.entries.iter().map(|entry| entry.index).collect::<Vec<_>>()
    };
    assert_eq!(entries(Window::DEFAULT), (4_002..=5_001).collect::<Vec<_>>());
    assert_eq!(entries(Window { from: Some(0), count: 2 }), [1, 2]);
    assert_eq!(entries(Window { from: Some(5_000), count: usize::MAX }), [5_000, 5_001]);
    assert!(entries(Window { from: Some(u64::MAX), count: 9 }).is_empty());
    assert!(entries(Window::last(0)).is_empty());
}

#[test]
fn clamps_numbers_to_max_safe_integer() {
    let world = world("raftglass servers=1\ndisk S1 holds term 18446744073709551615 log 1:a");
    let view = View::of(&world, Window::DEFAULT);
    assert_eq!(view.servers[0].current_term, MAX_SAFE_INTEGER);
}
