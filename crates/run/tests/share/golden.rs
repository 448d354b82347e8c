//! Golden tests: each link in `tests/fixtures/links` must open to the outcome in the adjacent file, natively and in
//! browsers.
//!
//! `UPDATE_EXPECT=1 cargo test share::golden` regenerates the outcomes and the links defined here. Links
//! created by an older engine or link format are left unchanged.

use super::support::{export_with, export_world, random_run};
use crate::links::outcome;
use expect_test::expect_file;
use raftglass_run::share::{Selected, SharedRun, Shipped, View, from_fragment, to_fragment};
use raftglass_script::script;
use raftglass_sim::{Digest, Micros, Record, Setup};
use std::fs;
use std::path::{Path, PathBuf};

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/fixtures/links")
}

#[test]
fn every_link_opens_to_its_expected_outcome() {
    assert_links_match_their_runs();
    let files =
        fs::read_dir(folder()).expect("the folder of links").map(|file| file.expect("an entry").path());
    let links: Vec<PathBuf> =
        files.filter(|path| path.extension().is_some_and(|kind| kind == "link")).collect();
    assert!(links.len() >= 5);
    for path in links {
        let link = fs::read_to_string(&path).expect("a text");
        expect_file![path.with_extension("outcome")].assert_eq(&outcome(&link));
    }
}

/// Compares decoded contents, because another deflate implementation may compress a link differently.
fn assert_links_match_their_runs() {
    for (name, run) in links() {
        let path = folder().join(name).with_extension("link");
        let generated = format!("{}\n", to_fragment(&run));
        let found = fs::read_to_string(&path).unwrap_or_default();
        if from_fragment(found.trim_end()) != Some(Ok(run)) {
            expect_file![path].assert_eq(&generated);
        }
    }
}

fn links() -> [(&'static str, SharedRun); 5] {
    let view = View { speed: Some(100_000), playing: true, ..View::default() };
    [
        ("a_hundred_actions", export_world(&random_run(1, 100))),
        ("two_branches", two_branches()),
        ("figure_8_and_on", figure_8_continued()),
        ("a_violation", of_script("figure_8_without_its_rule", view)),
        ("an_older_engine", older_engine_run()),
    ]
}

fn two_branches() -> SharedRun {
    let (world, other) = (random_run(2, 30), random_run(2, 20));
    let place = world.record().actions().get(15).map(|placed| placed.place());
    let selected = world.servers().nth(2).map(|server| Selected::Server(server.id()));
    let view =
        View { selected, tab: Some("network".into()), panels: None, speed: Some(50_000), ..View::default() };
    export_with(&world, &[("what else could have been", &other)], place, view)
}

fn of_script(id: &str, view: View) -> SharedRun {
    let script = Shipped::find(id).and_then(|shipped| shipped.script()).expect("a built-in script");
    export_with(&script::run(&script).expect("the script finishes"), &[], None, view)
}

fn figure_8_continued() -> SharedRun {
    let script = Shipped::find("figure_8").and_then(|shipped| shipped.script()).expect("a built-in script");
    let mut world = script::run(&script).expect("the script finishes");
    world.advance_to(world.now().plus(Micros::from_millis(500)));
    export_world(&world)
}

/// Returns a run that looks as if an older engine had diverged partway through. No such engine exists yet.
fn older_engine_run() -> SharedRun {
    let mut run = export_world(&random_run(3, 40));
    run.setup = Setup { engine: 0, ..run.setup };
    let branch = &mut run.branches[0];
    branch.record = Record::new(run.setup.clone(), branch.record.actions().iter().cloned().collect());
    branch.digest = Some(Digest(0x0123_4567_89ab_cdef));
    branch.checks[6..].iter_mut().for_each(|check| *check ^= 0x5555);
    run
}
