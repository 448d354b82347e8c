//! Compares each reason in random runs with the state that the core had when it decided, and with the message that
//! it decided on. The decision itself is not consulted for any operand.

use super::*;
use crate::common::views::LogView;
use crate::common::why::Card;
use crate::stage::geometry::Ring;
use crate::stage::logs::window::Window;
use crate::stage::narration::retained::newest_first;
use raftglass_raft::{AppendReply, Body, CheckPrevLog, Leader, Message, Raft, Role, Rules, UpToDate};
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{Micros, Notification, NotificationKind, Setup, World};
use std::collections::{BTreeMap, BTreeSet};

/// The cluster before and after one event, and the message that the event delivered.
struct Event {
    before: World,
    after: World,
    message: Option<Message>,
}

fn raft(world: &World, id: ServerId) -> &Raft {
    world.server(id).and_then(|server| server.raft()).expect("it runs")
}

fn leader(raft: &Raft) -> Option<&Leader> {
    super::from_world::leader(raft)
}

/// Returns the servers whose matchIndex covers `index`, and the leader if it has saved its own copy.
fn copies(world: &World, id: ServerId, index: Index) -> ServerSet {
    let leader = leader(raft(world, id)).expect("a leader");
    let has_copy = |server: &ServerId| match leader.progress(*server).filter(|_| *server != id) {
        Some(progress) => progress.match_index() >= index,
        None => leader.durable_index() >= index,
    };
    world.members().iter().filter(has_copy).collect()
}

/// Checks a reason that is drawn in `now` for a notification of `event`. Returns the name of its kind.
fn check(
    reason: &Reason,
    notification: &Notification,
    event: &Event,
    now: &World,
    events: &[Event],
) -> &'static str {
    let (id, is_skipped) = (reason.server, reason.check == Check::Skipped);
    let log_now = |server| now.server(server).expect("a server").log();
    if let Operands::Restart { term, vote, last } = reason.operands {
        let disk = event.after.server(id).expect("a server").disk().durable();
        assert_eq!((term, vote, last), (disk.term(), disk.vote(), disk.log().last()));
        return "restart";
    }
    let (before, after) = (raft(&event.before, id), raft(&event.after, id));
    let message = || event.message.as_ref().expect("a message");
    let request = || match &message().body {
        Body::AppendEntries { prev_log, entries, .. } => (*prev_log, entries.len()),
        body => panic!("{body:?}"),
    };
    match reason.operands {
        Operands::LastEntries { candidate, mine, theirs } => {
            let (Body::RequestVote { last_log } | Body::PreVote { last_log }) = message().body else {
                panic!("{:?}", message())
            };
            assert_eq!((candidate, theirs, mine), (message().from, last_log, before.log().last()));
            assert_eq!(
                (log_now(candidate).last(), log_now(id).last()),
                (theirs, mine),
                "the frames are on these entries"
            );
            let card = Card::of(&notification.what).expect("a card");
            let decisive = card.compared.iter().find(|row| row.decides).expect("a row");
            let comparison = reason.words(now.members()).detail.replace("term ", "");
            // An empty log has no last term to name.
            let expected = match mine.min(theirs).index {
                Index::ZERO => format!("length {} {} {}", theirs.index, decisive.sign, mine.index),
                _ => format!("{} {} {}", decisive.one, decisive.sign, decisive.other),
            };
            assert!(
                comparison.ends_with(&expected) || mine.max(theirs).index == Index::ZERO,
                "{comparison}: {expected}"
            );
            if matches!(message().body, Body::RequestVote { .. }) && before.voted_for() != Some(candidate) {
                let has_voted = after.voted_for() == Some(candidate);
                assert_eq!(has_voted != is_skipped, theirs >= mine);
            }
            if theirs.term == mine.term { "length" } else { "term" }
        }
        Operands::GivenVote { candidate, voted_for, term } => {
            assert_eq!(
                (candidate, Some(voted_for), term),
                (message().from, before.voted_for(), before.term())
            );
            "given vote"
        }
        Operands::Mismatch { leader: sender, ref probes, next } => {
            assert_eq!(sender, message().from);
            for probe in probes {
                let was_made = |event: &Event| {
                    let Some(Message { to, body: Body::AppendEntries { prev_log, .. }, .. }) = event.message
                    else {
                        return false;
                    };
                    (to, prev_log) == (id, probe.theirs)
                        && raft(&event.before, id).log().term_at(prev_log.index) == probe.mine
                };
                assert!(
                    if is_skipped { was_made(event) } else { events.iter().rev().any(was_made) },
                    "{probe:?}"
                );
                assert_ne!(probe.mine, Some(probe.theirs.term));
                assert!(is_skipped || log_now(id).term_at(probe.theirs.index) == probe.mine);
            }
            if let Some(next) = next {
                let progress =
                    leader(raft(now, sender)).and_then(|leader| leader.progress(id)).expect("a follower");
                assert_eq!(next.next(), progress.next_index());
            }
            if probes.len() > 1 { "probes" } else { "probe" }
        }
        Operands::Match { leader, agreed, deleted, appended: (first, last) } => {
            let (prev_log, count) = request();
            assert_eq!((leader, agreed, last), (message().from, prev_log, prev_log.index.plus(count)));
            assert!(before.log().contains(agreed) && log_now(id).contains(agreed));
            assert_eq!(last, after.log().last_index());
            let span = (first, before.log().last_index());
            assert_eq!(deleted, before.log().term_at(first).map(|term| Deleted { span, term }));
            assert_eq!(is_skipped, before.log().term_at(first) == after.log().term_at(first));
            if deleted.is_some() { "conflict" } else { "match" }
        }
        Operands::Unmatched((first, last)) => {
            let (prev_log, count) = request();
            assert_eq!(
                (first.previous(), last),
                (prev_log.index.plus(count).max(before.commit_index()), after.commit_index())
            );
            "unmatched"
        }
        Operands::Tally { entry, current, counted, pending, .. } => {
            let is_decision = matches!(notification.what, NotificationKind::Decided { .. });
            assert_eq!(counted, copies(if is_decision { &event.after } else { now }, id, entry.index));
            assert!(after.log().contains(entry) && log_now(id).contains(entry) && current == after.term());
            let is_drawn_committed = pending.is_none() && (entry.term == current || is_skipped);
            assert_eq!(is_drawn_committed, raft(now, id).commit_index() >= entry.index);
            for server in pending.unwrap_or_default().saving.iter() {
                assert!(now.server(server).expect("a server").disk().pending().len() > 0);
            }
            for server in pending.unwrap_or_default().replying.iter() {
                let is_reply = |message: &Message| {
                    message.from == server
                        && matches!(message.body, Body::AppendEntriesReply(AppendReply::Matched { .. }))
                };
                assert!(now.in_flight().any(|flight| is_reply(&flight.message)));
            }
            match pending {
                Some(_) => "running tally",
                None if entry.term == current => "commit",
                None => "old term",
            }
        }
        Operands::Terms { own, sender, theirs, was_leader } => {
            assert_eq!((own, sender, theirs), (before.term(), message().from, message().term));
            assert_eq!(
                was_leader,
                matches!((before.role(), after.role()), (Role::Leader(_), Role::Follower(_)))
            );
            if was_leader { "step-down" } else { "terms" }
        }
        Operands::Unsaved(state) => {
            let server = now.server(id).expect("a server");
            let disk = server.disk().durable();
            if let Unsaved::Entries((first, last)) = state {
                assert_eq!((first, last), (before.log().last_index().next(), after.log().last_index()));
                assert_ne!(disk.log().get(last), after.log().get(last));
            } else {
                assert_ne!((disk.term(), disk.vote()), (after.term(), Some(message().from)));
            }
            assert!(is_skipped || server.waiting().iter().any(|reply| reply.message().to == message().from));
            "unsaved"
        }
        Operands::Replies { purpose, counted } => {
            let confirmed = |raft| leader(raft).and_then(Leader::read_confirmations);
            let with = |servers: ServerSet, other| servers.iter().chain([other]).collect::<ServerSet>();
            match purpose {
                Purpose::PendingRead => assert_eq!(Some(counted), confirmed(raft(now, id))),
                Purpose::Leadership => {
                    assert_eq!(counted, with(leader(before).expect("a leader").heard(), id))
                }
                _ => {
                    let known = confirmed(before).unwrap_or_default();
                    let known = with(known, event.message.as_ref().map_or(id, |message| message.from));
                    assert!(
                        counted.len() >= now.members().majority()
                            && counted.iter().all(|one| known.contains(one))
                    );
                }
            }
            if purpose == Purpose::Leadership { "quorum" } else { "read" }
        }
        Operands::Restart { .. } => unreachable!(),
    }
}

/// Draws a reason in a space that depends on `seed`, down to none at all.
fn draw(reason: &Reason, world: &World, seed: u64) {
    let logs: Vec<_> = world.servers().map(|server| LogView::new(server, world, None)).collect();
    let width = (seed % 4 * 110) as f64;
    let window = Window { first: 1 + seed % 7, columns: seed % 4 * 2, cut: 0.0, column: 55.0 };
    let grid = Grid { window, width, top: 25.0, row: 22.0, band: 0.0, cell_height: 13.0, ..Grid::default() };
    let ring = Ring::round(logs.len(), width, width / 2.0);
    let marks = [reason.log_marks(&grid, &logs).shapes, reason.ring_marks(&ring, world.members())];
    let markup: String = marks.concat().iter().map(ToString::to_string).collect();
    assert!(!markup.contains("NaN") && !markup.contains("--"), "{markup}");
}

/// Runs a cluster with random faults, and checks the reasons of its latest notifications after each event. Counts
/// the kinds of reason that were made, and collects those that were skipped.
fn run(setup: Setup, made: &mut BTreeMap<&'static str, usize>, skipped: &mut BTreeSet<&'static str>) {
    let (seed, is_raft) = (setup.seed, !setup.rules.modified());
    let mut world = World::new(setup).expect("a world");
    world.disregard_invariants();
    let (mut previous, mut events) = (world.clone(), Vec::<Event>::new());
    Chaos::new(seed).run(&mut world, Micros::from_millis(1_500), |now| {
        let before = std::mem::replace(&mut previous, now.clone());
        let delivered = now.since(before.notification_count()).find_map(|fresh| match fresh.what {
            NotificationKind::Delivered(message) => Some(message.id),
            _ => None,
        });
        let message = before
            .in_flight()
            .find(|flight| Some(flight.id) == delivered)
            .map(|flight| flight.message.clone());
        events.push(Event { before, after: now.clone(), message });
        for notification in newest_first(now, u64::MAX).take(60) {
            // It has the reason of the rejection that it answers.
            let is_back_up = matches!(
                notification.what,
                NotificationKind::Decided { decision: Decision::BackUp { .. }, .. }
            );
            let Some(reason) = Reason::of(notification, now).filter(|_| !is_back_up) else { continue };
            let event = &events
                [events.partition_point(|event| event.after.notification_count() < notification.number)];
            // A server that resumes handles several messages in one event, and the states between them are not known.
            let is_paused =
                |event: &Event| event.before.server(reason.server).is_some_and(|server| server.paused());
            if is_paused(event)
                || matches!(reason.operands, Operands::Mismatch { .. }) && events.iter().any(is_paused)
            {
                continue;
            }
            let checked = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
                check(&reason, notification, event, now, &events)
            }));
            let kind = checked.unwrap_or_else(|_| {
                panic!("seed {seed} at {:?}: {reason:?} for {notification:?}", now.now())
            });
            assert!(!is_raft || reason.check == Check::Made, "seed {seed}: {reason:?}");
            if notification.event == now.events() {
                *made.entry(kind).or_default() += 1;
                skipped.extend((reason.check == Check::Skipped).then_some(kind));
                if notification.number % 16 == 0 {
                    draw(&reason, now, notification.number / 16);
                }
            }
        }
    });
}

#[test]
fn each_operand_is_the_state_that_the_core_decided_on() {
    let mut made = BTreeMap::new();
    (0..SEEDS).for_each(|seed| run(chaos::setup(seed), &mut made, &mut BTreeSet::new()));
    let kinds = [
        "commit",
        "conflict",
        "given vote",
        "length",
        "match",
        "old term",
        "probe",
        "probes",
        "quorum",
        "read",
        "restart",
        "running tally",
        "step-down",
        "term",
        "terms",
        "unsaved",
    ];
    assert_eq!(made.keys().copied().collect::<Vec<_>>(), kinds, "{made:?}");
}

const SEEDS: u64 = 60;

#[test]
fn with_a_rule_off_the_skipped_check_has_the_operands_that_it_would_have_had() {
    let all = Rules::default();
    let cases = [
        (Rules { adopt_higher_term: false, ..all }, "terms"),
        (Rules { ignore_old_replies: false, ..all }, "terms"),
        (Rules { persist_vote_before_answer: false, ..all }, "unsaved"),
        (Rules { persist_entries_before_ack: false, ..all }, "unsaved"),
        (Rules { up_to_date: UpToDate::Unchecked, ..all }, "term"),
        (Rules { check_prev_log: CheckPrevLog::ExceptHeartbeats, ..all }, "probe"),
        (Rules { check_prev_log: CheckPrevLog::Never, ..all }, "probe"),
        (Rules { reply_false_at_once: false, ..all }, "probe"),
        (Rules { truncate_only_on_conflict: false, ..all }, "conflict"),
        (Rules { commit_to_last_new_entry: false, ..all }, "unmatched"),
        (Rules { match_index_from_what_was_sent: false, ..all }, "commit"),
        (Rules { commit_only_current_term: false, ..all }, "old term"),
    ];
    for (rules, kind) in cases {
        let mut skipped = BTreeSet::new();
        let found = (0..3 * SEEDS).find(|seed| {
            run(Setup { rules, ..chaos::setup(*seed) }, &mut BTreeMap::new(), &mut skipped);
            *seed >= SEEDS / 10 && skipped.contains(kind)
        });
        assert!(found.is_some(), "{rules:?}: {skipped:?}");
    }
}
