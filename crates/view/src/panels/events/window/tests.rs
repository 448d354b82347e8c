use super::super::kinds::{EventCategory, Kinds};
use super::*;
use crate::common::test_fixture::{run_with_faults, setup};
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use raftglass_sim::{History, Invariant, Micros, NotificationKind, Progress, Source, World};
use std::collections::BTreeSet;

/// Test fixture: a twenty-second simulation with faults. `all` holds the category and sequence number of
/// every notification.
struct Run {
    world: World,
    history: History,
    journal: Journal,
    all: Vec<(EventCategory, u64)>,
}

impl Run {
    fn new() -> Run {
        let mut history = History::new(&World::new(setup()).expect("a world"));
        let mut all: Vec<(EventCategory, u64)> = Vec::new();
        let mut last_number = 0;
        let world = run_with_faults(80, |world| {
            history.note(world);
            let fresh: Vec<&Notification> = world.since(last_number).collect();
            all.extend(classified(&fresh).map(|(kind, notification)| (kind, notification.number)));
            last_number = world.notification_count();
        });
        history.set_head(&world);
        let mut journal = Journal::default();
        journal.follow(Source { history: Some(&history), branch: history.root(), head: &world });
        Run { world, history, journal, all }
    }

    /// Grows the window at one end, replaying if needed. Returns `false` if the run ends there.
    fn grow(&mut self, window: &mut EventWindow, side: Side, steps: u64) -> bool {
        let more = window.has_more(side, &self.journal);
        while more && !window.grow(side, &self.journal) {
            let (history, missing) = (&self.history, window.missing(side, &self.journal));
            let source = Source { history: Some(history), branch: history.root(), head: &self.world };
            assert_ne!(self.journal.read(source, missing, steps), Progress::Lost);
        }
        more
    }

    /// Returns the sequence numbers of the lines that the window must list when filtered by `kinds`.
    fn expected(&self, kinds: Kinds, window: &EventWindow) -> Vec<u64> {
        let listed = self.all.iter().filter(|(kind, number)| kinds.has(*kind) && window.covers(*number));
        listed.map(|(_, number)| *number).collect()
    }
}

fn numbers(window: &EventWindow) -> Vec<u64> {
    window.lines().iter().map(|line| line.number).collect()
}

#[test]
fn whole_run_can_be_read_backwards() {
    let mut run = Run::new();
    let mut window = EventWindow::at(&run.journal, run.journal.last(), Filter::default());
    let mut read: Vec<u64> = numbers(&window);
    while run.grow(&mut window, Side::Older, 500) {
        assert!(window.lines().len() <= EventWindow::MAX_LINES);
        read.extend(numbers(&window));
    }
    read.sort_unstable();
    read.dedup();
    let listed = run.all.iter().filter(|(kind, _)| Kinds::USUAL.has(*kind));
    assert_eq!(read, listed.map(|(_, number)| *number).collect::<Vec<_>>());
    assert_eq!(numbers(&window), run.expected(Kinds::USUAL, &window));
    assert_eq!(window.from().number, 1);
}

#[test]
fn whole_run_can_be_read_forwards() {
    let mut run = Run::new();
    let kinds = Kinds::USUAL.toggled(EventCategory::Heartbeats);
    let mut window = EventWindow::at(&run.journal, 0, Filter { kinds, ..Filter::default() });
    while run.grow(&mut window, Side::Newer, 500) {
        assert_eq!(numbers(&window), run.expected(kinds, &window));
    }
    assert_eq!(window.to().number, run.journal.last());
    assert!(window.from().number > 1, "excess lines are evicted at the other end");
    assert_eq!(window.lines().len(), EventWindow::MAX_LINES);
}

#[test]
fn search_finds_rare_events_far_back() {
    let mut run = Run::new();
    let filter = Filter { words: "crashes".to_string(), server: ServerId::new(2), ..Filter::default() };
    let mut window = EventWindow::at(&run.journal, run.journal.last(), filter);
    while run.grow(&mut window, Side::Older, 2_000) {}
    let found: Vec<String> = window.lines().iter().map(|line| line.sentence().sentence).collect();
    assert!(!found.is_empty());
    assert!(found.iter().all(|sentence| sentence.starts_with("S2 crashes")), "{found:?}");
}

#[test]
fn decision_filter_lists_only_the_chosen_server() {
    let mut run = Run::new();
    let server = ServerId::new(3).expect("S3");
    let mut window = EventWindow::at(&run.journal, run.journal.last(), Filter::decisions_of(Some(server)));
    while window.lines().len() < 50 && run.grow(&mut window, Side::Older, 2_000) {}
    assert!(window.lines().len() > 20);
    let own = |line: &Rc<EventLine>| {
        let Occurrence::Happened(kind) = &line.occurrence else { return false };
        matches!(kind, NotificationKind::Decided { server: own, .. } | NotificationKind::VoteRefused { candidate: own, .. } if *own == server)
    };
    assert!(window.lines().iter().all(own));
}

fn violation_line(invariant: Invariant, server: u8, term: u64, event: u64) -> EventLine {
    let violation = Violation {
        invariant,
        server: ServerId::new(server).expect("a server's number"),
        others: ServerSet::EMPTY,
        term: Term(term),
        index: Index(0),
        at: Micros(event),
        event,
    };
    // With a filter, violations of different events follow the same line.
    EventLine {
        number: 1,
        event,
        at: violation.at,
        kind: EventCategory::Violations,
        occurrence: Occurrence::Broken(violation),
    }
}

#[test]
fn every_line_has_its_own_key() {
    let run = Run::new();
    let window = EventWindow::at(&run.journal, run.journal.last(), Filter::default());
    let mut keys: Vec<u64> = window.lines().iter().map(|line| line.key()).collect();
    for invariant in Invariant::ALL {
        for server in 1..=9 {
            keys.extend(
                [0, 1, 2, 300, u64::MAX].map(|term| violation_line(*invariant, server, term, 5).key()),
            );
        }
    }
    assert_eq!(keys.iter().collect::<BTreeSet<_>>().len(), keys.len());
}

#[test]
fn a_violation_is_ahead_until_its_event() {
    let line = violation_line(Invariant::ElectionSafety, 1, 1, 50);
    assert_eq!([49, 50].map(|events| line.is_ahead(100, events)), [true, false]);
}
