//! Tests of the length of links.

use super::support::{export_world, random_run};
use raftglass_run::share::{Shipped, View, from_fragment, to_fragment};
use raftglass_script::script;
use raftglass_sim::{Action, Micros};

/// Generous estimate of the length of the URL before the fragment.
const BASE_URL_LEN: usize = 60;

#[test]
fn a_hundred_actions_stay_under_two_thousand_characters() {
    let lengths: Vec<usize> = (1..=20)
        .map(|seed| {
            let world = random_run(seed, 100);
            assert!(world.now() >= Micros::from_millis(4_000), "a hundred actions within {}", world.now());
            to_fragment(&export_world(&world)).len() + BASE_URL_LEN
        })
        .collect();
    let longest = *lengths.iter().max().unwrap();
    println!("{lengths:?}");
    assert!(longest < 2_000, "{longest} characters");
}

/// A link based on a built-in script contains only the actions after that script.
#[test]
fn link_omits_actions_of_builtin_script() {
    let figure = Shipped::find("figure_8").unwrap();
    let mut world = script::run(&figure.script().unwrap()).unwrap();
    let first = world.record().actions().len();
    let short = to_fragment(&export_world(&world));
    world.advance_to(world.now().plus(Micros(250_000)));
    let server = world.servers().next().unwrap().id();
    world.act(Action::Restart { server }).unwrap();
    let link = to_fragment(&export_world(&world));
    assert!(short.len() < 160 && link.len() < 200, "{} and {} characters", short.len(), link.len());
    let run = from_fragment(&link).unwrap().unwrap();
    assert_eq!((run.actions(), run), (first + 1, export_world(&world)));
    let view = View { playing: true, ..View::default() };
    assert_ne!(to_fragment(&super::support::export_with(&world, &[], None, view)), link);
}
