//! Reads without a log entry by clients that retry, and reads that any server answers.

use raftglass_node::kv::{Answer, ClientId};
use raftglass_script::script::{Script, run};
use raftglass_sim::{Action, ActionError, JourneyEnd, LegOutcome, Place, World};

fn world(lines: &str) -> World {
    run(&Script::parse(lines).expect("a script")).unwrap_or_else(|failure| panic!("{failure}"))
}

const STORED: &str = "elect S1\npropose S1 \"set x 5\"\nwait until all key x 5\n";

#[test]
fn client_finds_the_leader_and_reads_without_an_entry() {
    for client in 1..=5 {
        let mut world = world(&format!(
            "{STORED}ask-read c{client} \"x\"\nwait until c{client} answered 5\nexpect all last 2"
        ));
        let leg = *world.journeys().next_back().and_then(|journey| journey.legs.last()).expect("a request");
        assert_eq!(leg.server.number(), 1);
        assert!(matches!(leg.fate, LegOutcome::Read { index } if index.0 == 2));
        assert!(world.reads().is_empty(), "`read` in a condition refers only to the action `read`");
        assert_eq!(world.record().replay(Place::of(&world)).expect("a replay").digest(), world.digest());

        let key = "k".repeat(Action::MAX_COMMAND_BYTES + 1);
        let refused = world.act(Action::AskRead { client: ClientId(1), key });
        assert!(matches!(refused, Err(ActionError::CommandTooLong { .. })));
    }
}

#[test]
fn key_may_have_spaces_or_be_absent() {
    let world = world(&format!(
        "{STORED}propose S1 \"set \\\"a b\\\" 7\"\nwait 50ms\nask-read c1 \"a b\"\nask-read c2 \"\"\nwait 200ms"
    ));
    let answers: Vec<_> = world.journeys().map(|journey| journey.end.clone().expect("an end").1).collect();
    assert_eq!(answers, [Answer::Value("7".into()), Answer::NotFound].map(JourneyEnd::Answered));
}

#[test]
fn client_waits_through_an_election() {
    world(&format!(
        "{STORED}crash S1\nask-read c1 \"x\"\nwait 100ms\nexpect c1 waits\nwait until c1 answered 5"
    ));
}

/// S2 redirects to S1, and is the server after it.
#[test]
fn client_leaves_a_minority_and_gets_the_new_value() {
    world(&format!(
        "{STORED}ask-read c1 \"x\"\nwait until c1 answered 5\npartition S1 S2 | S3 S4 S5\nelect S3\n\
         propose S3 \"set x 7\"\nwait until request answered ok\n\
         ask-read c1 \"x\"\nwait until c1 answered 7 within 1s\nexpect S1 leader"
    ));
}

#[test]
fn leader_that_steps_down_sends_the_client_on() {
    world(&format!(
        "raftglass client-patience=60s\n{STORED}ask-read c1 \"x\"\nwait until c1 answered 5\n\
         disconnect S1\nask-read c1 \"x\"\nelect S3\npropose S3 \"set x 7\"\nwait until request answered ok\n\
         connect S1\nwait until c1 answered 7 within 1s"
    ));
}

#[test]
fn with_local_reads_any_running_server_answers_from_its_own_state() {
    let stale = format!(
        "{STORED}ask c1 \"get x\"\nwait until c1 answered 5\ndisconnect S1\ndisconnect S2\nelect S3\n\
         propose S3 \"set x 7\"\nwait until request answered ok\n"
    );
    world(&format!(
        "raftglass local-reads=on\n{stale}read S2 \"x\"\nexpect read answered 5\n\
         ask-read c1 \"x\"\nwait until c1 answered 5 within 40ms\n\
         reload S2\nread S2 \"x\"\nexpect read answered \"not found\"\nexpect invariants hold"
    ));
    for (setup, refused) in [("", "read S2 \"x\""), ("raftglass local-reads=on\n", "crash S2\nread S2 \"x\"")]
    {
        assert!(run(&Script::parse(&format!("{setup}{stale}{refused}")).expect("a script")).is_err());
    }
}
