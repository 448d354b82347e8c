//! Tests of actions that choose their servers by role, and of the conditions on the whole cluster.

use super::parse;
use raftglass_script::script::{Script, ServerRole, WhyFailed, print_action, run};

/// Returns the recorded actions of `lines`, in a cluster that S2 leads.
fn recorded(lines: &str) -> String {
    let world = run(&parse(&format!("elect S2\nwait 50ms\n{lines}"))).unwrap();
    let replayed = run(&Script::of(world.record())).unwrap();
    assert_eq!(replayed.digest(), world.digest());
    let actions = world.record().actions().iter().skip(1);
    actions.map(|placed| print_action(&placed.action)).collect::<Vec<_>>().join("; ")
}

#[test]
fn the_record_names_the_chosen_servers() {
    for (lines, expected) in [
        ("Crash Leader.", "crash S2"),
        ("crash follower\ncrash follower\nrestart stopped", "crash S5; crash S4; restart S4"),
        ("propose leader \"set leader stopped\"", "propose S2 \"set leader stopped\""),
        ("cut follower follower", "cut S5 S4"),
        ("cut follower S5", "cut S4 S5"),
        ("disk leader fake-fsync", "disk S2 fake-fsync"),
        ("cut leader followers", "cut S2 S1; cut S2 S3; cut S2 S4; cut S2 S5"),
        ("partition leader follower | followers", "partition S2 S5 | S1 S3 S4"),
        (
            "disconnect S2\nelect S3\ncrash outdated\ncrash leader",
            "disconnect S2; timeout S3; crash S2; crash S3",
        ),
    ] {
        assert_eq!(recorded(lines), expected);
    }
}

#[test]
fn a_role_that_nobody_has_fails_its_line() {
    let failure = run(&parse("elect S1\ncrash leader\ncrash leader")).unwrap_err();
    assert_eq!((failure.line, failure.why), (3, WhyFailed::NoServer(ServerRole::Leader)));
}

#[test]
fn a_role_whose_holder_the_action_names_is_not_called_vacant() {
    let failure = run(&parse("elect S1\ncut leader S1")).unwrap_err();
    assert!(failure.why.to_string().contains("not S1 twice"), "{}", failure.why);
}

#[test]
fn the_only_leader_has_both_roles_if_it_is_outdated() {
    for role in ["outdated", "leader"] {
        let actions = recorded(&format!("disconnect S2\nelect S3\ncrash S3\ncrash {role}"));
        assert!(actions.ends_with("crash S3; crash S2"), "{actions}");
    }
}

#[test]
fn conditions_on_writes_and_elections() {
    for text in [
        "elect S1\ncrash follower\nexpect stopped 1 and leaders 1\ndisconnect S1\nelect S2\nexpect leaders >= 2",
        "elect S1\npropose leader \"set x 1\"\nexpect no write commits and no write blocked\nwait until write commits\n\
         expect request answered ok\ncrash S5\nexpect no write commits",
        "elect S1\npartition S1 S2\npropose S1 \"a\"\nexpect write blocked\nmark later\nexpect no write blocked",
        "raftglass servers=1\nelect S1\ndisk S1 fake-fsync\npropose S1 \"a\"\nwait until write commits\n\
         expect no write erased\nreload-all\nexpect write erased",
        // Either of two candidates can still win, until the others have voted.
        "timeout S1\ntimeout S2\nexpect no split-vote\ntimeout followers\nexpect split-vote\nwait until leader\nexpect no split-vote",
        // The other side of a partition cannot decide a vote.
        "elect S1\nwait 50ms\npartition S1 S5\ntimeout S2\ntimeout S3\nexpect split-vote",
        // A copy counts only if its confirmation arrives.
        "elect S1\ncut followers leader\npropose S1 \"a\"\nexpect write blocked\nwait 99ms\nexpect write blocked",
        // Without a majority, no vote could decide.
        "crash S3\ncrash S4\ncrash S5\ntimeout followers\nexpect no split-vote",
    ] {
        let script = parse(text);
        assert_eq!(parse(&script.to_string()), script);
        run(&script).unwrap_or_else(|failure| panic!("{failure}\n{text}"));
    }
}
