//! Draws a reason over the logs. Lines run in the gaps between columns, and signs stand below the last row or in empty
//! space, so that no mark covers an index or a command.

use super::signs::{self, BADGE_RADIUS, Tone, arrow, badge};
use super::{Check, Deleted, Grid, Operands, Pending, Probe, Reason, Span, Unsaved};
use crate::common::shape::Shape;
use crate::common::views::LogView;
use crate::stage::geometry::Point;
use crate::stage::lines_between_servers::px;
use crate::stage::outlines::{group, pair, rounded};
use crate::stage::server_shape::CROSS;
use raftglass_raft::{EntryId, Index, ServerId, ServerSet};
use std::ops::Range;

const FRAME: &str = "operand-frame";
const DASHED_FRAME: &str = "operand-frame dashed";
const DOTTED_FRAME: &str = "operand-frame dotted";

/// The length of the line from the last row towards the reason's words, which cover its end, in CSS pixels.
const STEM: i32 = 32;

/// The marks of a reason in the logs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LogMarks {
    pub shapes: Vec<Shape>,
}

impl Reason {
    /// Returns the marks in the logs. There are none if the reason is drawn on the ring.
    #[must_use]
    pub fn log_marks(&self, grid: &Grid, logs: &[LogView]) -> LogMarks {
        let mut canvas = Canvas { grid, logs, shapes: Vec::new() };
        canvas.draw(self);
        LogMarks { shapes: canvas.shapes }
    }
}

struct Canvas<'a> {
    grid: &'a Grid,
    logs: &'a [LogView],
    shapes: Vec<Shape>,
}

impl Canvas<'_> {
    fn draw(&mut self, reason: &Reason) -> Option<()> {
        let server = reason.server;
        match reason.operands {
            Operands::LastEntries { candidate, mine, theirs } => {
                self.last_entries([(candidate, theirs), (server, mine)])
            }
            Operands::Mismatch { leader, ref probes, next } => self.mismatch([leader, server], probes, next),
            Operands::Match { leader, agreed, deleted, appended } => {
                // In a trace, the follower has refused these entries.
                let appended = (reason.check != Check::Violated).then_some(appended);
                self.matched([leader, server], agreed.index, deleted, appended)
            }
            Operands::Tally { entry, current, counted, pending, .. } => {
                self.column(reason.words(self.logs.iter().map(|log| log.id).collect()).tone, entry)?;
                // The copies of an older entry are no success.
                let tone = if entry.term == current { Tone::Yes } else { Tone::Plain };
                let Pending { saving, replying, .. } = pending.unwrap_or_default();
                self.copies(entry.index, counted, tone, signs::TICK);
                self.copies(entry.index, saving, Tone::Open, signs::DISK);
                self.copies(entry.index, replying, Tone::Open, signs::REPLY);
                Some(())
            }
            Operands::Unmatched(span) | Operands::Unsaved(Unsaved::Entries(span)) => self.frame(
                if reason.check == Check::Made { Tone::Open } else { Tone::No },
                FRAME,
                server,
                span,
            ),
            Operands::Restart { last, .. } => self.frame(Tone::Yes, FRAME, server, (Index(1), last.index)),
            _ => None,
        }
    }

    fn last_entries(&mut self, [one, other]: [(ServerId, EntryId); 2]) -> Option<()> {
        self.fade_all_but([one.0, other.0]);
        for (server, entry) in [one, other] {
            self.entry(Tone::Plain, server, EntryId { index: entry.index.max(Index(1)), ..entry });
        }
        let ((shorter, end), (_, last)) =
            if one.1.index <= other.1.index { (one, other) } else { (other, one) };
        let [end, last] = [end, last].map(|entry| entry.index.max(Index(1)));
        // The line leaves the shorter log at its end, where the row is empty.
        let (row, grid) = (self.row(shorter)?, self.grid);
        if grid.window.shows(end) && self.logs[row].last().index <= end {
            let [from, to] = [end, last].map(|index| px(grid.gap_after(index).min(grid.width)));
            self.shapes
                .push(Tone::Plain.path("operand-line", format!("M{from} {}H{to}", px(grid.middle(row)))));
        }
        self.connect(Tone::Plain, [one.0, other.0], last, false)
    }

    fn mismatch(
        &mut self,
        servers @ [leader, follower]: [ServerId; 2],
        probes: &[Probe],
        next: Option<Index>,
    ) -> Option<()> {
        self.fade_all_but(servers);
        let Probe { theirs, mine } = *probes.last()?;
        self.entry(Tone::No, leader, theirs);
        self.entry(Tone::No, follower, EntryId { term: mine.unwrap_or_default(), ..theirs });
        self.connect(Tone::No, servers, theirs.index, false);
        let failed = probes.iter().map(|probe| (probe.theirs.index, Tone::No, signs::UNEQUAL));
        let (mut previous, gap) = (None::<Point>, BADGE_RADIUS + 2.0);
        for (index, tone, sign) in failed.chain(next.map(|next| (next, Tone::Open, signs::UNKNOWN))) {
            let Some(at) = self.sign(tone, sign, index) else { continue };
            if let Some(from) = previous.replace(at).filter(|from| from.x - at.x > 3.0 * gap) {
                let path = arrow(Point { x: from.x - gap, ..at }, Point { x: at.x + gap, ..at }, 4.0);
                self.shapes.push(Tone::No.path("operand-line", path));
            }
        }
        Some(())
    }

    fn matched(
        &mut self,
        servers: [ServerId; 2],
        agreed: Index,
        deleted: Option<Deleted>,
        appended: Option<Span>,
    ) -> Option<()> {
        self.fade_all_but(servers);
        for server in servers {
            self.frame(Tone::Yes, FRAME, server, (agreed, agreed));
        }
        self.connect(Tone::Yes, servers, agreed, false);
        self.sign(Tone::Yes, signs::EQUAL, agreed);
        let appended = appended?;
        self.frame(Tone::Plain, FRAME, servers[1], appended);
        self.connect(Tone::Plain, servers, appended.1, true);
        let ((first, last), window) = (deleted?.span, self.grid.window);
        for index in first.0.max(window.first)..=last.0.min(window.first + window.columns) {
            self.sign(Tone::No, CROSS, Index(index));
        }
        Some(())
    }

    /// Draws a frame around an entry's column and its index, with a stem to the reason's words. The frame leaves out
    /// the rows that have another entry there.
    fn column(&mut self, tone: Tone, entry: EntryId) -> Option<()> {
        let (x, width) = (self.grid.column(entry.index)?, self.grid.window.column);
        let mut parts = self.rows_around(entry).into_iter().peekable();
        while let Some(rows) = parts.next() {
            let top = if rows.start == 0 { 2.0 } else { self.top_of(rows.start) - 1.0 };
            let height = self.top_of(rows.end) - 1.0 - top;
            let mut shapes =
                vec![tone.path("operand-line counted", rounded(Point { x: width, y: height }, 6))];
            if parts.peek().is_none() {
                // The stem passes any further rows in the gap, from above the frame's round corner.
                let below = self.bottom() - self.top_of(rows.end);
                let (start, rise) = if rows.end == self.logs.len() { (0.0, 0.0) } else { (width / 2.0, 6.0) };
                let stem = format!("M{} {}v{}", px(start), px(height / 2.0 - rise), px(below + rise) + STEM);
                shapes.push(tone.path("operand-line stem", stem));
            }
            self.shapes.push(group("", Point { x, y: top + height / 2.0 }, shapes));
        }
        Some(())
    }

    /// Splits the rows at those that have another entry at the index of `entry`, and returns the parts with a copy.
    fn rows_around(&self, entry: EntryId) -> Vec<Range<usize>> {
        let has_other =
            |view: &LogView| view.log.get(entry.index).is_some_and(|found| found.term != entry.term);
        let (mut parts, mut start) = (Vec::new(), 0);
        for part in self.logs.split(has_other) {
            // A trace may not reveal any copy.
            if part.len() == self.logs.len() || part.iter().any(|view| view.log.contains(entry)) {
                parts.push(start..start + part.len());
            }
            start += part.len() + 1;
        }
        parts
    }

    /// Marks the servers' copies of an entry with a sign beside or above them, or else with a frame.
    fn copies(&mut self, index: Index, servers: ServerSet, tone: Tone, sign: &'static str) {
        let (grid, x) = (self.grid, self.grid.gap_after(index));
        for (row, view) in self.logs.iter().enumerate().filter(|(_, view)| servers.contains(view.id)) {
            let continues_band = index.0 > grid.window.first + 1
                && view.log.term_at(index.previous()) == view.log.term_at(index);
            if view.last().index <= index {
                self.shapes.push(badge(
                    tone,
                    sign,
                    Point { x: x + BADGE_RADIUS - 1.0, y: grid.middle(row) },
                    1.0,
                ));
            } else if continues_band && grid.band > 0.0 {
                let y = grid.middle(row) - grid.cell_height.midpoint(grid.band) - 1.0;
                self.shapes.push(badge(tone, sign, Point { x: x - grid.window.column / 2.0, y }, 0.7));
            } else {
                self.frame(
                    tone,
                    if sign == signs::TICK { FRAME } else { DOTTED_FRAME },
                    view.id,
                    (index, index),
                );
            }
        }
    }

    fn row(&self, server: ServerId) -> Option<usize> {
        self.logs.iter().position(|log| log.id == server)
    }

    fn top_of(&self, row: usize) -> f64 {
        self.grid.top + self.grid.row * row as f64
    }

    fn bottom(&self) -> f64 {
        self.top_of(self.logs.len())
    }

    fn fade_all_but(&mut self, servers: [ServerId; 2]) {
        let Grid { top, row: height, width, unfaded, .. } = *self.grid;
        let is_faded = |log: &LogView| !servers.contains(&log.id) && !unfaded.contains(log.id);
        for (row, _) in self.logs.iter().enumerate().filter(|(_, log)| is_faded(log)) {
            let path =
                format!("M-1 {}H{}v{}H-1Z", px(top + height * row as f64 - 1.0), px(width), px(height));
            self.shapes.push(Shape::path("operand-veil", path));
        }
    }

    fn frame(&mut self, tone: Tone, class: &'static str, server: ServerId, span: Span) -> Option<()> {
        let row = self.row(server)?;
        // The frame lies on the cell's border, and must not hide that it is dashed.
        let class = if self.logs[row].unsaved().contains(&span.0.0) { DASHED_FRAME } else { class };
        let outline = self.grid.outline(class, row, span)?;
        self.shapes.push(group(tone.class(), Point::default(), vec![outline]));
        Some(())
    }

    /// Draws a frame around an entry's cell, which is dotted if the log does not have that entry.
    fn entry(&mut self, tone: Tone, server: ServerId, entry: EntryId) -> Option<()> {
        let class = if self.logs[self.row(server)?].log.contains(entry) { FRAME } else { DOTTED_FRAME };
        self.frame(tone, class, server, (entry.index, entry.index))
    }

    /// Draws a line or an arrow between two rows, in the gap after `index`.
    fn connect(&mut self, tone: Tone, [from, to]: [ServerId; 2], index: Index, has_head: bool) -> Option<()> {
        let x = Some(self.grid.gap_after(index)).filter(|x| self.grid.shows(*x))?;
        let [from, to] = [self.row(from)?, self.row(to)?].map(|row| Point { x, y: self.grid.middle(row) });
        let edge = Point { x, y: to.y + (self.grid.cell_height / 2.0).copysign(from.y - to.y) };
        let path = if has_head { arrow(from, edge, 4.0) } else { format!("M{}L{}", pair(&from), pair(&to)) };
        self.shapes.push(tone.path("operand-line", path));
        Some(())
    }

    /// Draws a sign below a column. Returns its centre, or `None` if the column is out of view.
    fn sign(&mut self, tone: Tone, sign: &'static str, index: Index) -> Option<Point> {
        let at = Point { x: self.grid.column(index)?, y: self.bottom() + 5.0 };
        self.shapes.push(badge(tone, sign, at, 1.0));
        Some(at)
    }
}
