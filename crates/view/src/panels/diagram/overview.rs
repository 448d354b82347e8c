//! The zoomed-out overview, for time ranges that are too long for arrows: roles, message histograms and marks. Its cost
//! depends on the drawing's width, not on the run's length.

use super::chart::{Key, MarkKind, State, Stretch};
use super::drawing_area::DrawingArea;
use crate::timeline::{Counts, Mark, MarkTarget, TimelineKind, Track};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;

/// The zoomed-out view of a whole run, based on the timeline's summary of it.
#[derive(Clone, Copy, Debug)]
pub struct Overview<'a> {
    pub track: &'a Track,
    pub servers: usize,
    /// The latest virtual time of the run.
    pub now: Micros,
}

/// An event icon in the zoomed-out diagram, which represents `count` similar events.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct OverviewMark {
    /// The first of the merged events.
    pub mark: Mark,
    pub sign: MarkKind,
    /// The server whose lane has the mark; `None` for the whole cluster.
    pub server: Option<ServerId>,
    pub count: u32,
}

impl OverviewMark {
    #[must_use]
    pub fn key(&self) -> Key {
        let lane = self.server.map_or(0, |server| server.position() as u64 + 1);
        (self.mark.place.at, false, (self.mark.kind as u64) << 8 | lane)
    }
}

/// A segment of a server's lane in the zoomed-out diagram, between two x coordinates in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LanePiece {
    /// The state and term to draw. Of several states within one pixel, the most important.
    pub stretch: Stretch,
    pub from: f64,
    pub to: f64,
}

/// A column of a server's message histogram, between two x coordinates in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Column {
    pub from: f64,
    pub to: f64,
    /// Mean number of messages that the server sent per time bucket within this column.
    pub messages: f64,
    /// Mean number of lost messages per time bucket, which are included in `messages`.
    pub lost: f64,
}

/// Width in CSS pixels up to which adjacent time buckets are merged into one column.
const COLUMN_MERGE_WIDTH: f64 = 2.0;
/// The minimum distance between two event icons of one kind on a lane (and, below, between two commits), in
/// CSS pixels.
const MARK_GAP: f64 = 12.0;
const COMMIT_GAP: f64 = 3.0;

impl Overview<'_> {
    pub fn servers(&self) -> impl Iterator<Item = ServerId> + use<> {
        (1..=self.servers).filter_map(|number| ServerId::new(u8::try_from(number).ok()?))
    }

    /// Returns the virtual time up to which the run has been summarized. It is before the run's end while the
    /// run is still being replayed.
    #[must_use]
    pub fn known(&self) -> Micros {
        if self.track.is_behind() { self.track.until().min(self.now) } else { self.now }
    }

    /// Returns the stretch (period of constant role and term) of a server at the given virtual time.
    #[must_use]
    pub fn at(&self, server: ServerId, at: Micros) -> Option<&Stretch> {
        self.track.role_history().at(server, at)
    }

    /// Returns the time of the server's next change of role or term after `at`, or the end of the summarized
    /// part of the run if there is none.
    #[must_use]
    pub fn until(&self, server: ServerId, at: Micros) -> Micros {
        let all = self.track.role_history().of(server);
        let next = all.get(all.partition_point(|stretch| stretch.from <= at));
        next.map_or(self.known(), |next| next.from)
    }

    /// Returns the segments of a server's lane, at most about one per pixel.
    #[must_use]
    pub fn pieces(&self, server: ServerId, area: &DrawingArea) -> Vec<LanePiece> {
        let all = self.track.role_history().of(server);
        let first = all.partition_point(|stretch| stretch.from <= area.window.from).saturating_sub(1);
        let ends = all.iter().skip(first + 1).map(|next| next.from).chain([self.known()]);
        let mut pieces: Vec<LanePiece> = Vec::new();
        let mut left = 0.0;
        let mut subpixel: Option<Stretch> = None;
        for (stretch, end) in all.iter().skip(first).zip(ends) {
            if stretch.from > area.window.to {
                break;
            }
            let to = area.x(end).min(area.width);
            if to - left < 1.0 {
                subpixel = subpixel
                    .into_iter()
                    .chain([*stretch])
                    .max_by_key(|candidate| importance(candidate.state));
                continue;
            }
            if let Some(stretch) = subpixel.take() {
                pieces.push(LanePiece { stretch, from: left, to: left + 1.0 });
                left += 1.0;
            }
            pieces.push(LanePiece { stretch: *stretch, from: left.max(area.x(stretch.from).min(to)), to });
            left = to;
        }
        pieces
    }

    /// Returns the columns of a server's message histogram, at most one per pixel.
    #[must_use]
    pub fn columns(&self, server: ServerId, area: &DrawingArea) -> Vec<Column> {
        let traffic = self.track.traffic();
        let mut columns: Vec<(Column, f64)> = Vec::new();
        for (at, counts) in traffic.of(server, area.window.from, area.window.to) {
            let (from, to) = (area.x(at).max(0.0), area.x(at.plus(traffic.length())).min(area.width));
            let Counts { sent, lost } = counts;
            let messages = f64::from(sent);
            let lost = f64::from(lost).min(messages);
            match columns.last_mut().filter(|(last, _)| to - last.from <= COLUMN_MERGE_WIDTH) {
                Some((last, cells)) => {
                    (last.to, last.messages, last.lost) = (to, last.messages + messages, last.lost + lost);
                    *cells += 1.0;
                }
                None => columns.push((Column { from, to, messages, lost }, 1.0)),
            }
        }
        let mean = |(column, cells): (Column, f64)| Column {
            messages: column.messages / cells,
            lost: column.lost / cells,
            ..column
        };
        columns.into_iter().map(mean).collect()
    }

    /// Returns the visible event icons, oldest first. Similar icons that would overlap are merged.
    #[must_use]
    pub fn marks(&self, area: &DrawingArea) -> Vec<OverviewMark> {
        let mut marks: Vec<OverviewMark> = Vec::new();
        for (kind, sign) in MARK_KINDS {
            let all = self.track.marks(kind);
            let first = all.partition_point(|mark| mark.place.at < area.window.from);
            // The x and index of each lane's last mark. Slot 0 is for the whole cluster.
            let mut last: Vec<Option<(f64, usize)>> = vec![None; self.servers + 1];
            for mark in all.iter().skip(first).take_while(|mark| mark.place.at <= area.window.to) {
                let (x, server) = (area.x(mark.place.at), self.lane(mark));
                let Some(before) = last.get_mut(server.map_or(0, |server| server.position() + 1)) else {
                    continue;
                };
                let gap = if kind == TimelineKind::Commit { COMMIT_GAP } else { MARK_GAP };
                match before.filter(|(at, _)| x - at < gap).and_then(|(_, number)| marks.get_mut(number)) {
                    Some(merged) => merged.count = merged.count.saturating_add(mark.count),
                    None => {
                        *before = Some((x, marks.len()));
                        marks.push(OverviewMark { mark: *mark, sign, server, count: mark.count });
                    }
                }
            }
        }
        marks.sort_by_key(OverviewMark::key);
        marks
    }

    /// Returns the server on whose lane an event is drawn, or `None` for the whole cluster. Commits are drawn
    /// on the leader's lane.
    fn lane(&self, mark: &Mark) -> Option<ServerId> {
        match mark.about {
            MarkTarget::Server(server) | MarkTarget::Leader(server, _) => Some(server),
            MarkTarget::Index(_) => self.track.role_history().leader(mark.place.at),
            MarkTarget::Action(_) | MarkTarget::Nothing => None,
        }
    }
}

/// The kinds of timeline events that the zoomed-out diagram shows, each with its icon; the most important
/// last.
const MARK_KINDS: [(TimelineKind, MarkKind); 6] = [
    (TimelineKind::Commit, MarkKind::Commit),
    (TimelineKind::Action, MarkKind::Done),
    (TimelineKind::Restart, MarkKind::Restart),
    (TimelineKind::Election, MarkKind::Elected),
    (TimelineKind::Crash, MarkKind::Crash),
    (TimelineKind::Violation, MarkKind::Violation),
];

fn importance(state: State) -> u8 {
    match state {
        State::Follower => 0,
        State::Stopped => 1,
        State::Candidate => 2,
        State::Leader => 3,
    }
}
