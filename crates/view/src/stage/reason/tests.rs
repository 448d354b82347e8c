//! Tests of single reasons, and of where their marks are. `property_tests.rs` has those over random runs.

use super::*;
use crate::common::shape::Shape;
use crate::common::views::LogView;
use crate::share::picture::still;
use crate::stage::logs::window::Window;
use crate::stage::narration::Story;
use crate::stage::server_shape::CROSS;
use raftglass_script::script::{Script, run};
use raftglass_sim::World;

/// S4 has an entry of term 2 where the others have two of term 3. No timer fires by itself.
pub(in crate::stage) const DIVERGED: &str =
    "noop=off election-timeout=60..60s heartbeat=60s backtracking=one-by-one
disk S1 holds term 3 log 1:a 1:b 3:e 3:f
disk S2 holds term 3 log 1:a 1:b 3:e 3:f
disk S3 holds term 3 log 1:a 1:b 3:e 3:f
disk S4 holds term 3 log 1:a 1:b 2:c
disk S5 holds term 3 log 1:a 1:b 3:e
";

/// Runs a script, whose first line has the options.
pub(in crate::stage) fn world(script: &str) -> World {
    let script = Script::parse(&format!("raftglass {script}")).expect("a script");
    run(&script).expect("a run")
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

fn logs(world: &World) -> Vec<LogView> {
    world.servers().map(|server| LogView::new(server, world, None)).collect()
}

/// Returns a grid whose cells are 100 px apart in both directions, so that a position names its cell.
fn grid(first: u64, columns: u64) -> Grid {
    let window = Window { first, columns, cut: 0.0, column: 100.0 };
    Grid {
        window,
        width: 100.0 * columns as f64,
        top: 100.0,
        row: 100.0,
        band: 0.0,
        cell_height: 90.0,
        ..Grid::default()
    }
}

/// Lists the frames and signs of some marks. A frame or a sign has the row and the column of its centre.
fn describe(shapes: &[Shape], (x, y): (i32, i32), found: &mut Vec<String>) {
    for shape in shapes {
        match shape {
            Shape::Group { transform, shapes, .. } => {
                let numbers = transform.strip_prefix("translate(").and_then(|rest| rest.split(')').next());
                let offset = numbers.and_then(|numbers| numbers.split_once(' '));
                let [dx, dy] = <[&str; 2]>::from(offset.unwrap_or(("0", "0")))
                    .map(|number| number.parse::<i32>().expect("a number"));
                describe(shapes, (x + dx, y + dy), found);
            }
            Shape::Path { class, .. } if class.contains("operand-frame") => {
                found.push(format!("S{}@{}", y / 100, x / 100 + 1))
            }
            Shape::Path { class, .. } if class.ends_with("counted") => {
                found.push(format!("column {}", x / 100 + 1))
            }
            Shape::Path { d, .. } if d == signs::TICK => found.push(format!("S{}✓", y / 100)),
            Shape::Path { d, .. } => {
                let signs = [(signs::EQUAL, "="), (signs::UNEQUAL, "≠"), (signs::UNKNOWN, "?"), (CROSS, "✕")];
                found.extend(
                    signs
                        .iter()
                        .filter(|(path, _)| path == d)
                        .map(|(_, sign)| format!("{sign}{}", x / 100 + 1)),
                );
            }
            _ => {}
        }
    }
}

fn log_marks(reason: &Reason, world: &World, grid: &Grid) -> Vec<String> {
    let mut found = Vec::new();
    describe(&reason.log_marks(grid, &logs(world)).shapes, (0, 0), &mut found);
    found
}

fn marks_and_words(reason: &Reason, world: &World) -> String {
    let ReasonWords { dots, title, detail, .. } = reason.words(world.members());
    let dots: String = dots.iter().map(|is_counted| if *is_counted { '●' } else { '○' }).collect();
    [log_marks(reason, world, &grid(1, 9)), vec![dots + &title, detail]].concat().join(" | ")
}

/// Returns the sentence at the end of a script, and the marks and words of its reason.
fn told(script: &str) -> (String, String) {
    let world = world(script);
    let story = Story::of_moment(&world).expect("a story");
    let reason = story.current_reason(&world).unwrap_or_else(|| panic!("no reason for {story:?}"));
    let marks = marks_and_words(&reason, &world);
    (story.sentence().sentence, marks)
}

#[track_caller]
fn assert_told(script: &str, sentence: &str, marks: &str) {
    let told = told(script);
    assert_eq!((&*told.0, &*told.1), (sentence, marks));
}

#[test]
fn a_refused_vote_shows_whether_term_or_length_decides() {
    assert_told(
        &format!("{DIVERGED}timeout S4\nwait until S1 term 4"),
        "S1 does not vote for S4, whose log ends in an older term.",
        "S4@3 | S1@4 | Vote refused, since S4's log is older | Last entries of S4 and S1: term 2 < term 3",
    );
    assert_told(
        &format!("{DIVERGED}timeout S5\nwait until S1 term 4"),
        "S1 does not vote for S5, whose log ends in the same term but is shorter.",
        "S5@3 | S1@4 | Vote refused, since S5's log is shorter | S5 and S1 end in term 3; length 3 < 4",
    );
    assert_told(
        "servers=3\ndisk S2 holds term 1 vote S3\ntimeout S1\nwait for delivered RequestVote S1 S2",
        "S2 does not vote for S1: it has already voted for S3 in term 1.",
        "S2 does not vote twice | It voted for S3 in term 1",
    );
}

#[test]
fn the_probe_moves_left_until_the_logs_agree() {
    let repair = format!("{DIVERGED}disconnect S5\nelect S1\n");
    assert_told(
        &format!("{repair}wait until S1 next S4 3\nwait 1ms"),
        "S4's entry 3 is from another term, so S1 steps back until their logs agree.",
        "S1@3 | S4@3 | ≠4 | ≠3 | ?2 | S4 rejects, since its entry 3 differs | It is from term 2, not 3 · S1 tries prevLogIndex 2 next",
    );
    assert_told(
        &format!("{repair}wait until S4 last 4"),
        "S4 deletes what conflicts, and appends entries 3 to 4 from S1.",
        "S1@2 | S4@2 | =2 | S4@3 | ✕3 | S4 accepts, since entry 2 matches | It deletes its entry 3 · It copies entries 3 to 4",
    );
}

#[test]
fn the_tally_counts_replies_and_not_disks() {
    let proposed = "servers=3 noop=off\nelect S1\nwait 30ms\ncrash S3\npropose S1 \"a\"\n";
    assert_eq!(
        told(&format!("{proposed}wait until S2 durable 1\nwait 1ms")).1,
        "column 1 | S1✓ | ●○Entry 1 needs one more confirmation | S1 saved · S2 replying · S3 unreachable"
    );
    assert_eq!(
        told(&format!("{proposed}wait until S1 commit 1")).1,
        "column 1 | S1✓ | S2✓ | ●●Entry 1 is committed | S1 saved · S2 replied"
    );
}

/// S1 leads term 4, and copies an entry of term 2 to a majority.
const OLD_ENTRY: &str = "servers=3 noop=off
disk S1 holds term 3 log 2:x
disk S2 holds term 3
crash S3
elect S1
wait until S1 match S2 1";

#[test]
fn a_full_tally_of_an_old_term_is_not_committed() {
    let marks = "column 1 | S1✓ | S2✓ | ●●Entry 1 waits for an entry of term 4 | A majority has it, but term 2 ≠ leader's term 4";
    assert_eq!(told(OLD_ENTRY).1, marks);
    assert_eq!(
        told(&format!("commit-only-current-term=off {OLD_ENTRY}")).1,
        marks.replace("Entry", "This rule is off. With it: Entry")
    );
}

#[test]
fn only_a_leader_steps_down() {
    assert_told(
        "servers=3\nelect S1\nwait 30ms\ntimeout S2\nwait until S1 term 2",
        "S1 steps down: it led term 1, and S2's message shows that term 2 has begun.",
        "S1 steps down | Its term 1 < S2's term 2",
    );
    let follower = told(
        "servers=3\nelect S1\nwait 30ms\ncrash S1\ncrash S3\ntimeout S2\nrestart S3\nwait until S3 term 2",
    );
    assert!(follower.0.starts_with("S3 votes for S2"), "{follower:?}");
}

#[test]
fn the_disk_holds_a_reply_back_and_restores_a_part_of_the_state() {
    assert_told(
        "servers=2 disk=30..30ms noop=off\nelect S1\nwait 50ms\npropose S1 \"a\"\nwait until S2 last 1\nwait 5ms",
        "S2 has not saved entry 1 yet, so its reply waits for the disk.",
        "S2@1 | S2 waits for its disk | It has not saved entry 1 yet",
    );
    assert_eq!(
        told("servers=3\nelect S1\nwait 200ms\nreload S2").1,
        "S2@1 | S2 has restarted from its disk | term 1, vote S1, log up to 1"
    );
}

#[test]
fn a_read_waits_for_confirmations() {
    let read = "\nelect S1\nwait 50ms\npartition S1 S5 | S2 S3 S4\nread S1 \"x\"\n";
    assert_told(
        &format!("{read}wait 100ms"),
        "S1 answers a read only once a majority confirms that it still leads.",
        "●●○The read needs one more reply | S1 and S5 confirmed that S1 leads",
    );
}

#[test]
fn a_skipped_check_is_drawn_with_the_result_that_it_would_have_had() {
    assert_eq!(
        told(&format!("up-to-date=unchecked {DIVERGED}timeout S4\nwait until S1 term 4")).1,
        "S4@3 | S1@4 | This rule is off. With it: Vote refused, since S4's log is older | Last entries of S4 and S1: term 2 < term 3"
    );
    assert_told(
        &format!(
            "check-prev-log=except-heartbeats {DIVERGED}disconnect S5\nelect S1\nwait for delivered AppendEntries S1 S4"
        ),
        "S4 goes on with S1's AppendEntries although their logs differ at index 4, because that rule is off.",
        "S1@4 | S4@4 | ≠4 | This rule is off. With it: S4 rejects, since it has no entry 4 | S1 must try earlier",
    );
}

#[test]
fn marks_are_removed_once_the_decision_is_in_the_past() {
    let world = world("\nelect S1\npropose S1 \"a\"\nwait 200ms");
    let story = Story::of_moment(&world).expect("the commit");
    assert!(story.sentence().sentence.contains("commits"), "{story:?}");
    assert_eq!((story.current_reason(&world), story.reason(&world).is_some()), (None, true));
}

#[test]
fn an_entry_out_of_view_is_named_in_the_words() {
    let log = |count| vec!["1:a"; count].join(" ");
    let world = world(&format!(
        "servers=2\ndisk S1 holds term 1 log {}\ndisk S2 holds term 1 log {}\ntimeout S2\nwait until S1 term 2",
        log(200),
        log(13)
    ));
    let reason = Story::latest_reason(&world).expect("a refusal");
    assert_eq!(log_marks(&reason, &world, &grid(198, 4)), ["S1@3"]);
    assert_eq!(log_marks(&reason, &world, &grid(12, 4)), ["S2@2"]);
    assert_eq!(reason.words(world.members()).detail, "S2 and S1 end in term 1; length 13 < 200");
}

#[test]
fn a_still_picture_has_the_sentence_and_its_marks() {
    let svg = still(&world(&format!("{DIVERGED}timeout S4\nwait until S1 term 4")), None).svg;
    for text in ["whose log ends in an older term", "Vote refused", "term 2 &lt;", ">On disk<"] {
        assert!(svg.contains(text), "{text}");
    }
}

#[test]
fn a_sentence_names_servers_and_entries() {
    let parts = |sentence| {
        mentions(sentence, Some(id(2)), None)
            .into_iter()
            .filter_map(|(words, part)| Some((words, part?)))
            .collect::<Vec<_>>()
    };
    let entries = |first, last| PicturePart::Entries(id(2), (Index(first), Index(last)));
    assert_eq!(
        parts("S1's entry 12 and DNS3 (S2): entries 3 to 4, index 5 to S4, term 2, S0, S999"),
        [
            ("S1's", PicturePart::Server(id(1))),
            ("entry 12", entries(12, 12)),
            ("S2", PicturePart::Server(id(2))),
            ("entries 3 to 4", entries(3, 4)),
            ("index 5", entries(5, 5)),
            ("S4", PicturePart::Server(id(4)))
        ]
    );
    let sentence = "到达S3了, entry 99999999999999999999";
    assert_eq!(
        mentions(sentence, Some(id(2)), None).iter().map(|(words, _)| *words).collect::<Vec<_>>(),
        ["到达", "S3", "了, entry 99999999999999999999"]
    );
}

#[test]
fn an_unsaved_entry_of_a_trace_is_marked() {
    use raftglass_trace::{DependentStep, Fault};
    let step = DependentStep::Apply(3);
    let fault =
        Fault::UnsavedState { server: id(2), term: Term::ZERO, step, disk_line: 1, is_in_handler: false };
    let marks = marks_and_words(&Reason::of_fault(&fault).expect("a reason"), &world(DIVERGED));
    assert_eq!(marks, "S2@3 | Figure 2 requires: S2 waits for its disk | It has not saved entry 3 yet");
}
