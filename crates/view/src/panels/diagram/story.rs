//! The run of a script with `show diagram`, found by playing it once. Each of its moments is a part of that run.

use super::chart::{Chart, Countdown, CountdownEnd, MarkKind};
use super::chart_builder::ChartBuilder;
use super::draw::MAX_CLEAR_ARROWS;
use crate::timeline::Window;
use raftglass_raft::{Index, ServerId, Timer};
use raftglass_script::script::{Concept, Line, NextStep, Runner, Script};
use raftglass_sim::{Action, Digest, Micros, Notification, NotificationKind, World};
use raftglass_text::command_in_short;
use std::collections::{BTreeMap, BTreeSet};

/// A stretch with only heartbeats is folded if it is longer than this, and than twice the time in which other
/// messages travel.
const MIN_FOLD: Micros = Micros::from_millis(200);
/// The least time that counts as busy, so that a fold keeps a margin in a run without other messages.
const MIN_BUSY: Micros = Micros::from_millis(50);
/// The number of characters to which a command in a cell is shortened.
const MAX_LETTERS: usize = 6;

/// A script's whole run, with its time axis.
#[derive(Clone, Debug)]
pub struct Story {
    start: ChartBuilder,
    pub(super) notifications: Vec<Notification>,
    /// Each state that the cluster passes through, in order.
    moments: Vec<Moment>,
    /// Each timer, with the numbers of notifications at which it starts and ends.
    timers: Vec<(u64, Option<u64>, Countdown)>,
    /// The text in the cell of each stored or committed entry, by the number of its notification.
    cells: BTreeMap<u64, String>,
    /// The moments at which the script has a text.
    pub(super) texts: Vec<Moment>,
    /// The pairs of servers that ever have a delay of their own.
    pub(super) links: BTreeSet<(ServerId, ServerId)>,
    pub(super) end: Micros,
    pub(super) window: Window,
    pub(super) folds: Vec<Window>,
    pub(super) is_crowded: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Moment {
    pub notifications: u64,
    pub at: Micros,
    digest: Digest,
}

impl Moment {
    fn of(world: &World) -> Moment {
        Moment { notifications: world.notification_count(), at: world.now(), digest: world.running_digest() }
    }

    fn has_state_of(&self, other: &Moment) -> bool {
        (self.notifications, self.digest) == (other.notifications, other.digest)
    }
}

impl Story {
    /// Plays a script up to its end or its first failure. Returns `None` if it lacks `show diagram`, or has more
    /// than [`Script::MAX_DIAGRAM_STEPS`] steps.
    #[must_use]
    pub fn of(lines: &[Line]) -> Option<Story> {
        if !lines.iter().any(Line::shows_diagram) {
            return None;
        }
        let script = Script { lines: lines.to_vec() };
        let (mut world, mut runner) = (script.world().ok()?, Runner::new(&script));
        let mut builder = ChartBuilder::new(&world);
        let mut story = Story {
            start: builder.clone(),
            notifications: Vec::new(),
            moments: Vec::new(),
            timers: Vec::new(),
            cells: BTreeMap::new(),
            texts: Vec::new(),
            links: BTreeSet::new(),
            end: Micros::ZERO,
            window: Window::default(),
            folds: Vec::new(),
            is_crowded: false,
        };
        let hides_commands = Concept::hidden_in(lines).contains(&Concept::Commands);
        for _ in 0..Script::MAX_DIAGRAM_STEPS {
            story.observe(&world, &mut builder, hides_commands);
            match runner.advance_within(Micros(u64::MAX), &mut world) {
                Ok(NextStep::Say(line)) if lines[line].is_text() => story.texts.push(Moment::of(&world)),
                Ok(NextStep::Done) | Err(_) => {
                    story.lay_out_axis(&world);
                    return Some(story);
                }
                Ok(_) => {}
            }
        }
        None
    }

    /// Records the step that led to `world`, including what no notification has: timers, commands and delays.
    fn observe(&mut self, world: &World, builder: &mut ChartBuilder, hides_commands: bool) {
        let moment = Moment::of(world);
        if self.moments.last().is_some_and(|last| last.has_state_of(&moment)) {
            return;
        }
        self.moments.push(moment);
        let (known, marks) = (self.notifications.len(), builder.chart().marks.len());
        self.notifications.extend(world.since(known as u64).cloned());
        self.notifications[known..].iter().for_each(|notification| builder.fold(notification));
        for mark in builder.chart().marks.range(marks..) {
            let log = mark.server.and_then(|server| world.server(server)).map(|server| server.log());
            let Some(entry) = log.and_then(|log| log.get(mark.index.unwrap_or(Index::ZERO))) else {
                continue;
            };
            let label = if hides_commands {
                entry.term.to_string()
            } else {
                command_in_short(&entry.payload, MAX_LETTERS)
            };
            self.cells.insert(mark.number, label);
        }
        for server in world.servers() {
            self.observe_timer(server.id(), Countdown::of(server, moment.at), moment, known);
        }
        self.links.extend(link_delays(world).map(|(ends, _)| ends));
    }

    /// Ends a server's timer if `running` is another one, and starts that. `known` notifications precede this step.
    fn observe_timer(&mut self, id: ServerId, running: Option<Countdown>, moment: Moment, known: usize) {
        let mut step = self.notifications[known..].iter().map(|notification| &notification.what);
        let has_fired = step.clone().any(|what| matches!(what, NotificationKind::Fired { server, timer: Timer::Election } if *server == id));
        let is_set = step.any(|what| {
            matches!(what, NotificationKind::Done(action) if matches!(**action, Action::SetTimer { server, .. } if server == id))
        });
        if let Some((_, ended @ None, timer)) =
            self.timers.iter_mut().rfind(|(_, _, timer)| timer.server == id)
        {
            if running.is_some_and(|running| (running.since, running.fires) == (timer.since, timer.fires))
                && !is_set
            {
                return;
            }
            *ended = Some(moment.notifications);
            timer.end = if has_fired && timer.fires == moment.at {
                CountdownEnd::Expired
            } else {
                CountdownEnd::Reset(moment.at)
            };
        }
        self.timers.extend(running.map(|timer| (moment.notifications, None, Countdown { is_set, ..timer })));
    }

    fn lay_out_axis(&mut self, world: &World) {
        self.end = world.now();
        let from = match &self.texts[..] {
            [first, _, ..] if first.at < self.end => first.at,
            _ => Micros::ZERO,
        };
        let chart = self.chart(world);
        let arrows = || chart.arrows(from, self.end).filter(|arrow| arrow.is_notable());
        let mut busy: Vec<(Micros, Micros)> = arrows()
            .filter(|arrow| !arrow.routine)
            .map(|arrow| (arrow.sent.max(from), arrow.over(self.end).min(arrow.arrives)))
            .collect();
        let travel = covered(&busy).max(MIN_BUSY.0 / 2);

        let marks =
            chart.marks(from, self.end).filter(|mark| mark.sign != MarkKind::Durable).map(|mark| mark.at);
        let changes = chart.lanes.iter().flat_map(|lane| &lane.stretches).map(|stretch| stretch.from);
        busy.extend(
            marks
                .chain(changes)
                .chain(self.texts.iter().map(|text| text.at))
                .chain([self.end])
                .map(|at| (at, at)),
        );
        let numbered = chart.timers.iter().filter(|timer| timer.end == CountdownEnd::Expired);
        busy.extend(numbered.map(|timer| (timer.seen, timer.fires)));
        busy.sort_unstable();
        let mut quiet_from = from;
        for (start, end) in busy {
            if start.since(quiet_from).0 > MIN_FOLD.0.max(2 * travel) {
                // The margins leave room for the words of the last event, and for the icon of the next.
                let margin = travel.max(MIN_BUSY.0);
                self.folds.push(Window {
                    from: quiet_from.plus(Micros(margin / 2)),
                    to: Micros(start.0 - margin / 8),
                });
            }
            quiet_from = quiet_from.max(end);
        }

        let is_folded = |at: Micros| self.folds.iter().any(|fold| fold.shows(at));
        self.is_crowded = arrows().filter(|arrow| !is_folded(arrow.sent)).count() > MAX_CLEAR_ARROWS;
        let length = self.end.since(from).0 - self.folds.iter().map(|fold| fold.length().0).sum::<u64>();
        // A script in which no time passes has only timers to show.
        let last_timer = chart.timers.iter().map(|timer| timer.fires).max().unwrap_or(MIN_BUSY);
        let to = if length == 0 { last_timer.max(Micros::from_millis(1)) } else { self.end };
        self.window =
            Window { from, to: to.plus(Micros(if length == 0 { to.0 } else { length }.div_ceil(50))) };
    }

    /// Returns whether `world` is a moment of this run, which it is not once the reader has acted or played on.
    #[must_use]
    pub fn contains(&self, world: &World) -> bool {
        let here = Moment::of(world);
        let Some(position) = self.moments.iter().position(|moment| moment.has_state_of(&here)) else {
            return false;
        };
        here.at <= self.moments.get(position + 1).map_or(self.end, |next| next.at)
    }

    /// Returns the chart up to a moment of this run. It is built from the past alone.
    pub(super) fn chart(&self, world: &World) -> Chart {
        let (count, mut builder) = (world.notification_count(), self.start.clone());
        self.notifications.iter().take(count as usize).for_each(|notification| builder.fold(notification));
        let mut chart = builder.into_chart();
        chart.to = world.now();
        chart.marks.iter_mut().for_each(|mark| mark.label = self.cells.get(&mark.number).cloned());
        for (_, ended, timer) in self.timers.iter().filter(|(started, ..)| *started <= count) {
            let has_ended = ended.is_some_and(|ended| ended <= count);
            chart
                .timers
                .push(Countdown { end: if has_ended { timer.end } else { CountdownEnd::Running }, ..*timer });
        }
        chart
    }
}

/// Returns the number of microseconds that are within any of these ranges, which are sorted by their start.
fn covered(ranges: &[(Micros, Micros)]) -> u64 {
    let (mut total, mut reached) = (0, Micros::ZERO);
    for (from, to) in ranges {
        total += to.since(reached.max(*from)).0;
        reached = reached.max(*to);
    }
    total
}

/// Returns each pair of servers whose messages take a fixed time of their own in both directions, with that time.
pub(super) fn link_delays(world: &World) -> impl Iterator<Item = ((ServerId, ServerId), Micros)> {
    let members = world.members();
    let pairs = members
        .iter()
        .flat_map(move |one| members.iter().filter(move |other| one < *other).map(move |other| (one, other)));
    pairs.filter_map(move |(one, other)| {
        let (latency, extra) = (world.dials().latency, world.extra_latency(one, other));
        let is_fixed = latency.min == latency.max && extra.min == extra.max && extra.min > Micros::ZERO;
        (is_fixed && extra == world.extra_latency(other, one))
            .then(|| ((one, other), latency.min.plus(extra.min)))
    })
}
