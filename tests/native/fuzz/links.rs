//! Fuzzes the links and files of shared runs: each must be rejected, or yield a run that round-trips and
//! replays within the event limit.

use super::engine::check;
use super::mutation::Mutations;
use bolero::TypeGenerator;
use raftglass::raft::ServerId;
use raftglass::run::share::{
    Export, FromFile, MAX_EVENTS, Reopening, SharedRun, View, from_file, from_fragment, to_file, to_fragment,
};
use raftglass::sim::{Action, Micros, Place, Setup, World};

/// Returns a shared run with two branches, checkpoints and a view.
fn sample_run() -> SharedRun {
    let mut world = World::new(Setup::new(7, 3)).expect("a setup of the page");
    let server = ServerId::new(2).expect("S2");
    world.advance_to(Micros::from_millis(400));
    let other = world.clone();
    world.act(Action::Crash { server }).expect("it runs");
    world.advance_to(Micros::from_millis(500));
    let view = View { speed: Some(50_000), playing: true, ..View::default() };
    let shown = Some(Place::of(&other));
    let mut gathering = Export::new(("", &world), [("other", &other)], shown, view).expect("a world");
    assert!(gathering.advance(u64::MAX).expect("a world has its record"));
    gathering.into_run()
}

#[derive(Clone, Debug, TypeGenerator)]
enum Case {
    Link(Mutations),
    File(Mutations),
    Any(#[generator(bolero::produce::<Vec<u8>>().with().len(0..64_usize))] Vec<u8>),
}

/// Maximum number of events replayed per case.
const MAX_REPLAY_EVENTS: u64 = 3_000;

#[test]
fn a_damaged_link_or_file_is_told_or_is_a_run() {
    let run = sample_run();
    let (link, file) = (to_fragment(&run), to_file(&run));
    assert_eq!(from_fragment(&link), Some(Ok(run.clone())));
    check!(6_000, Case, |case| {
        match case {
            Case::Link(mutations) => {
                if let Some(Ok(read)) = from_fragment(&mutations.to_text(&link)) {
                    assert_eq!(read, run, "what passes its checksum is what was sent");
                }
            }
            Case::File(mutations) => {
                // A file has no checksum, so this also covers corruption behind a link's checksum.
                if let Ok(FromFile::Run(run)) = from_file(&mutations.to_bytes(file.clone().into_bytes())) {
                    assert_round_trips(&run);
                    check_replay(*run);
                }
            }
            Case::Any(bytes) => {
                let text = String::from_utf8_lossy(bytes);
                assert!(!matches!(from_fragment(&format!("run=1.{text}")), Some(Ok(_)) | None));
                // Any text may be a valid script, so only check that parsing does not panic.
                let _ = from_file(bytes);
            }
        }
    });
}

/// Asserts that a run survives a round trip through both a link and a file.
fn assert_round_trips(run: &SharedRun) {
    assert_eq!(from_fragment(&to_fragment(run)).as_ref(), Some(&Ok(run.clone())));
    assert_eq!(from_file(to_file(run).as_bytes()).as_ref(), Ok(&FromFile::Run(Box::new(run.clone()))));
}

fn check_replay(run: SharedRun) {
    let events = run.events();
    let Ok(mut reopening) = Reopening::new(run) else { return };
    assert!(events <= MAX_EVENTS);
    for _ in 0..MAX_REPLAY_EVENTS / 100 {
        match reopening.advance(100) {
            Ok(Err(unfinished)) => reopening = unfinished,
            Ok(Ok(_)) | Err(_) => return,
        }
    }
}
