//! Collects what the commands' statuses and the commits' frames claim, then lets the run come to its end, and compares
//! the claims with the final log. Like the oracle, it reads only words and shapes, and uses none of the product's facts.

use super::oracle::{id, is_leader, later, parse, running};
use super::playing::Playing;
use crate::common::command_status::{journey_status, request_status};
use crate::common::shape::Shape;
use crate::common::views::LogView;
use crate::stage::logs::window::Window;
use crate::stage::reason::Grid;
use raftglass_raft::{EntryId, Index, Log};
use raftglass_sim::{Action, DialValue, Generator, Micros, World};
use raftglass_test_support::seeds;
use std::collections::{BTreeMap, BTreeSet};

/// A statement about the log with which the run ends. A command is the text of its entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Claim {
    Committed(EntryId),
    Lost(EntryId),
    /// The command's first entry has this index.
    TookEffect(String, Index),
}

/// The claims of a run, each with the text that has made it first.
#[derive(Default)]
pub(super) struct Claims {
    made: BTreeMap<Claim, String>,
    /// The difficult situations that have occurred.
    situations: BTreeSet<&'static str>,
}

/// The distance between two rows or columns of the grid on which frames are drawn, in pixels.
const CELL: i32 = 100;

fn command_at(log: &Log, index: Index) -> Option<String> {
    log.get(index).map(|entry| raftglass_text::command(&entry.payload))
}

fn find(log: &Log, command: &str) -> impl Iterator<Item = Index> {
    (1..=log.last_index().0)
        .map(Index)
        .filter(move |index| command_at(log, *index).is_some_and(|found| found == command))
}

/// Returns the rows that the frames of a tally enclose.
fn framed_rows(shapes: &[Shape]) -> Vec<usize> {
    let mut rows = Vec::new();
    for shape in shapes {
        let Shape::Group { transform, shapes, .. } = shape else { continue };
        let Some(Shape::Path { class, d, .. }) = shapes.first() else { continue };
        if class.ends_with("counted") {
            // The path begins at its upper edge, and is centred on the group's origin.
            let (middle, half) = (parse(transform).1[1] as i32, parse(d).1[1] as i32);
            rows.extend((0..9).filter(|row| (CELL * (*row as i32 + 1) + CELL / 2 - middle).abs() < half));
        }
    }
    rows
}

impl Claims {
    pub(super) fn collect(&mut self, playing: &Playing) {
        let world = &playing.world;
        for journey in world.journeys().filter(|journey| !journey.command.starts_with("get")) {
            let command = format!("{} {}", journey.tag, journey.command);
            self.read_status(&journey_status(world, journey).1, command, journey.entries().last(), world);
        }
        for request in world.requests() {
            self.read_status(
                &request_status(world, request).1,
                request.command.clone(),
                Some(request.entry),
                world,
            );
        }
        self.read_frame(playing);
    }

    /// Reads the status of `command`, whose latest entry is `attempt`.
    fn read_status(&mut self, status: &str, command: String, attempt: Option<EntryId>, world: &World) {
        let (wording, numbers) = parse(status.split_once(": ").expect("the command").1);
        let claim = match numbers[..] {
            [index, ..] if wording.starts_with("ok (committed at index #") => {
                Claim::TookEffect(command, Index(index))
            }
            _ if wording.starts_with("this attempt is lost") || wording.starts_with("lost.") => {
                Claim::Lost(attempt.expect("an attempt"))
            }
            [server, index] if wording.ends_with("waiting for a majority.") => {
                let log = world.server(id(server)).expect("a server").log();
                assert_eq!(command_at(log, Index(index)).as_ref(), Some(&command), "{status}");
                let is_committed = running(world)
                    .any(|raft| find(raft.log(), &command).any(|index| index <= raft.commit_index()));
                return assert!(!is_committed, "{status}");
            }
            _ if wording == "the client waits for a reply." || wording.contains("utcome unknown") => return,
            _ => panic!("no check for: {status}"),
        };
        self.made.entry(claim).or_insert_with(|| status.to_owned());
    }

    fn read_frame(&mut self, playing: &Playing) {
        let world = &playing.world;
        let Some(reason) = playing.narrator.reason(world) else { return };
        let title = reason.words(world.members()).title;
        let (wording, numbers) = parse(&title);
        if !wording.ends_with("# is committed") {
            return;
        }
        let index = Index(*numbers.last().expect("an index"));
        let (logs, size): (Vec<_>, _) =
            (world.servers().map(|server| LogView::new(server, world, None)).collect(), f64::from(CELL));
        let window = Window { first: index.0, columns: 1, cut: 0.0, column: size };
        let grid = Grid {
            window,
            width: size,
            top: size,
            row: size,
            band: 0.0,
            cell_height: size - 10.0,
            ..Grid::default()
        };
        let entry_in = |row: usize| Some(EntryId { index, term: logs[row].log.get(index)?.term });
        let framed = framed_rows(&reason.log_marks(&grid, &logs).shapes);
        let entry =
            framed.iter().find_map(|row| entry_in(*row)).unwrap_or_else(|| panic!("no frame: {title}"));
        for (row, found) in (0..logs.len()).filter_map(|row| Some((row, entry_in(row)?))) {
            assert_eq!(framed.contains(&row), found == entry, "{title}: row {row}");
            if found != entry {
                // The index alone would also name this entry.
                assert!(numbers.len() == 2 && entry_in(id(numbers[0]).position()) == Some(entry), "{title}");
                self.situations.insert("two entries at a committed index");
            }
        }
        self.made.entry(Claim::Committed(entry)).or_insert(title);
    }

    /// Ends all faults in a copy of `world`, and checks the claims. Returns the difficult situations of the run.
    pub(super) fn check(mut self, world: &World) -> BTreeSet<&'static str> {
        let log = final_log(world);
        for (claim, text) in &self.made {
            let holds = match claim {
                Claim::Committed(entry) => log.contains(*entry),
                Claim::Lost(entry) => {
                    let is_retried = world.journeys().any(|journey| {
                        journey.entries().any(|own| own == *entry)
                            && journey.entries().any(|own| log.contains(own))
                    });
                    self.situations.extend(is_retried.then_some("a lost attempt of a committed command"));
                    !log.contains(*entry)
                }
                Claim::TookEffect(command, index) => {
                    self.situations.extend(find(&log, command).nth(1).map(|_| "a skipped retry"));
                    find(&log, command).next() == Some(*index)
                }
            };
            assert!(holds, "{text}: {claim:?}");
        }
        self.situations
    }
}

fn final_log(world: &World) -> Log {
    let mut world = world.clone();
    let restarts = world.members().iter().map(|server| Action::Restart { server });
    for repair in restarts.chain([Action::HealAll, Action::Turn { dial: DialValue::Loss(0) }]) {
        // What is not broken refuses its repair.
        let _ = world.act(repair);
    }
    let world = later(&world, 5_000);
    let leader = running(&world).find(|raft| is_leader(raft)).expect("a leader");
    assert!(
        running(&world)
            .all(|raft| raft.log() == leader.log() && raft.commit_index() == raft.log().last_index())
    );
    leader.log().clone()
}

/// Has more faults than a visit, and also lost messages and commands that are sent directly to a server.
#[test]
fn statuses_and_frames_stay_true_to_the_end_of_the_run() {
    let mut situations = BTreeSet::new();
    seeds::for_each(0..30, |seed| {
        let (mut playing, mut random) =
            (Playing::new(seed, 3 + 2 * (seed % 2) as u8), Generator::new(seed, b"end", 0));
        playing.narrator.paced = false;
        let _ = playing.world.act(Action::Turn { dial: DialValue::Loss(100_000 * (seed % 3) as u32) });
        let mut claims = Claims::default();
        for step in 0..600 {
            let leaders: Vec<_> =
                running(&playing.world).filter(|raft| is_leader(raft)).map(|raft| raft.id()).collect();
            let action = match random.below(100) {
                0 if !leaders.is_empty() => {
                    let server = leaders[random.below(leaders.len() as u64) as usize];
                    Some(Action::Propose { server, command: format!("set y {step}") })
                }
                1..=2 => {
                    playing.bar_actions().into_iter().find(|action| matches!(action, Action::AskAny { .. }))
                }
                3..=6 => playing.random_action(&mut random, 3),
                _ => None,
            };
            if let Some(action) = action {
                playing.act(action);
            }
            playing.world.advance_to(playing.world.now().plus(Micros::from_millis(8)));
            playing.listen(200.0);
            claims.collect(&playing);
        }
        situations.extend(claims.check(&playing.world));
    });
    assert!(situations.len() == 3 || !seeds::are_fixed(), "{situations:?}");
}
