//! Tests the sentences for violated invariants.

use raftglass_raft::Rules;
use raftglass_script::script::{Script, run};
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{Micros, Setup, World};
use raftglass_text as text;

#[test]
fn violation_names_its_server_and_section() {
    let rules = Rules { reply_false_at_once: false, persist_vote_before_answer: false, ..Rules::default() };
    let run = |seed| {
        let mut world = World::new(Setup { rules, ..chaos::setup(seed) }).unwrap();
        Chaos::new(seed).run(&mut world, Micros::from_millis(5000), |_| {});
        world
    };
    let worlds: Vec<World> = (1..=20).map(run).collect();
    let violations: Vec<_> = worlds.iter().flat_map(|world| world.violations()).collect();
    assert!(violations.len() > 100);
    for violation in violations {
        let described = text::violation(violation);
        assert!(
            described.sentence.contains(text::invariant_name(violation.invariant)),
            "{}",
            described.sentence
        );
        assert!(described.sentence.contains(&violation.server.to_string()), "{}", described.sentence);
        assert!(
            !described.sentence.contains("nobody") && !described.section.is_empty(),
            "{}",
            described.sentence
        );
    }
}

#[test]
fn a_server_that_wins_a_term_twice_is_not_its_own_rival() {
    let lines = "raftglass engine=1 seed=436 servers=3 noop=off election-timeout=60..60s \
                 latency=10..10ms disk=40..40ms persist-vote=off\n\
                 @381804 #0 timeout S3\n\
                 @413010 #6 crash S3\n\
                 @464398 #10 restart S3\n\
                 @472434 #10 timeout S3\n\
                 wait until violated ElectionSafety";
    let world = run(&Script::parse(lines).expect("a script")).expect("a run");
    let violation =
        world.violations().iter().find(|violation| violation.is_reelection()).expect("a violation");
    assert_eq!(
        text::violation(violation).sentence,
        "Violated: Election Safety. S3 is elected a second time in term 1."
    );
}
