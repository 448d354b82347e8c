//! The sentences about violated invariants.

use raftglass_raft::Rules;
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{Micros, Setup, World};
use raftglass_text as text;

#[test]
fn each_is_told_in_a_sentence_that_names_its_server_and_its_place_in_the_paper() {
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
        let told = text::violation(violation);
        assert!(told.sentence.contains(text::invariant_name(violation.invariant)), "{}", told.sentence);
        assert!(told.sentence.contains(&violation.server.to_string()), "{}", told.sentence);
        assert!(!told.sentence.contains("nobody") && !told.section.is_empty(), "{}", told.sentence);
    }
}
