//! Tests the sentences for violated invariants.

use raftglass_raft::Rules;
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
