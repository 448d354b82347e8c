//! Draws a reason over the logs.

use super::canvas::{Canvas, Grid, STAND_IN_WIDTH, edge_towards, right_end};
use super::label::{self, BADGE_RADIUS, Tone, arrow};
use super::{Check, Deleted, Operands, Pending, Probe, Reason, Span, Unsaved};
use crate::common::server_names::Names;
use crate::common::shape::Shape;
use crate::common::views::LogView;
use crate::stage::geometry::Point;
use crate::stage::lines_between_servers::px;
use crate::stage::outlines::{group, outline, pair, width};
use crate::stage::placement::Area;
use raftglass_raft::{EntryId, Index, ServerId, ServerSet};
use raftglass_text::stage::reason as text;
use std::ops::Range;

/// The space beside a label in which indexes are hidden, too, in CSS pixels. A reader's settings may widen its text.
const LABEL_MARGIN: f64 = 14.0;

/// The marks of a reason in the logs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LogMarks {
    pub shapes: Vec<Shape>,
    /// The part of the row of indexes that the label covers, in CSS pixels.
    pub covered: Option<Range<i32>>,
}

impl Reason {
    /// Returns the marks in the logs. There are none if the reason is drawn on the ring.
    #[must_use]
    pub fn log_marks(&self, grid: &Grid, logs: &[LogView], names: &Names) -> LogMarks {
        // The logs have no width until they have been measured.
        if grid.width < STAND_IN_WIDTH {
            return LogMarks::default();
        }
        let mut canvas = Canvas::new(grid, logs);
        let placed = canvas.draw(self).and_then(|anchor| {
            let label = self.label(logs.iter().map(|log| log.id).collect(), names);
            let free = (label.0.len() > 1).then(|| canvas.place(&label, anchor)).flatten();
            let in_header = |line| Some((canvas.place_in_header(&line, anchor)?, line));
            let lines = label.in_one_line();
            free.map(|area| (area, label)).or_else(|| lines.into_iter().find_map(in_header))
        });
        let in_header =
            placed.as_ref().filter(|(area, _)| area.centre.y - area.size.y / 2.0 < grid.top - 8.0);
        let covered = in_header.map(|(Area { centre, size }, _)| {
            let reach = size.x / 2.0 + LABEL_MARGIN;
            px(centre.x - reach)..px(centre.x + reach)
        });
        let label = placed.map(|(area, label)| label.shape(area.centre, area.size.y / label.size().y));
        LogMarks { shapes: canvas.lines.into_iter().chain(canvas.shapes).chain(label).collect(), covered }
    }
}

impl Canvas<'_> {
    /// Draws the operands. Returns the point that the label should be near, or `None` if it is not in the logs.
    fn draw(&mut self, reason: &Reason) -> Option<Point> {
        let server = reason.server;
        match reason.operands {
            Operands::LastEntries { candidate, mine, theirs } => {
                self.last_entries((candidate, theirs), (server, mine))
            }
            Operands::Mismatch { leader, ref probes, next } => self.mismatch(leader, server, probes, next),
            Operands::Match { leader, agreed, deleted, appended } => {
                // In a trace, the follower has refused these entries.
                let appended = Some(appended).filter(|_| reason.check != Check::Violated);
                self.matched((leader, server), agreed, deleted, appended)
            }
            Operands::Tally { entry, current, counted, pending } => {
                // The copies of an older entry are no success.
                let tone = if entry.term == current { Tone::Yes } else { Tone::Plain };
                self.tally(server, entry, (tone, counted), pending)
            }
            Operands::Unmatched(span) | Operands::Unsaved(Unsaved::Entries(span)) => {
                self.fade_all_but([server; 2]);
                let tone = if reason.check == Check::Made { Tone::Open } else { Tone::No };
                let area = self.frame(tone, "operand-frame dashed", server, span)?;
                if matches!(reason.operands, Operands::Unsaved(_)) {
                    self.badge(tone, label::DISK, right_end(&area));
                }
                Some(area.centre)
            }
            Operands::Restart { last, .. } => {
                self.fade_all_but([server; 2]);
                let Some(area) = self.frame(Tone::Yes, "operand-frame", server, (Index(1), last.index))
                else {
                    return Some(self.grid.area(self.row(server)?, 0.0, 0.0).centre);
                };
                self.badge(Tone::Yes, label::DISK, right_end(&area));
                Some(right_end(&area))
            }
            _ => None,
        }
    }

    fn last_entries(&mut self, theirs: (ServerId, EntryId), mine: (ServerId, EntryId)) -> Option<Point> {
        self.fade_all_but([theirs.0, mine.0]);
        let (one, other) = (self.entry(Tone::Plain, theirs)?, self.entry(Tone::Plain, mine)?);
        // The line leaves the shorter log at its end, where the row is empty.
        let (left, right) = if one.centre.x <= other.centre.x { (one, other) } else { (other, one) };
        let end = edge_towards(&right, &left.centre);
        let start = Point { x: left.centre.x + left.size.x / 2.0, ..left.centre };
        let bend = Point { x: end.x, y: start.y };
        let path = match start.x < end.x {
            true => format!("M{}Q{} {}", pair(&start), pair(&bend), pair(&end)),
            false => format!("M{}L{}", pair(&edge_towards(&left, &right.centre)), pair(&end)),
        };
        self.lines.push(Tone::Plain.path("operand-line", path));
        self.taken
            .push(Area { size: Point { x: 6.0, y: (end.y - bend.y).abs() }, ..Area::between(&bend, &end) });
        let x = right.centre.x + right.size.x / 2.0;
        self.notes(x, &[(theirs.0, Tone::Plain, text::CANDIDATE), (mine.0, Tone::Plain, text::VOTER)]);
        Some(Area::between(&bend, &end).centre)
    }

    fn mismatch(
        &mut self,
        leader: ServerId,
        follower: ServerId,
        probes: &[Probe],
        next: Option<Index>,
    ) -> Option<Point> {
        self.fade_all_but([leader, follower]);
        let latest = probes.last()?;
        self.entry(Tone::No, (leader, latest.theirs));
        match latest.mine {
            Some(term) => self.entry(Tone::No, (follower, EntryId { term, ..latest.theirs })),
            None => self.frame(
                Tone::No,
                "operand-frame dashed",
                follower,
                (latest.theirs.index, latest.theirs.index),
            ),
        };
        let failed = probes.iter().map(|probe| (probe.theirs.index, Tone::No, label::UNEQUAL));
        let mut previous: Option<Point> = None;
        for (index, tone, sign) in failed.chain(next.map(|next| (next, Tone::Open, label::UNKNOWN))) {
            let at = self.probe((leader, follower), index, tone, sign)?;
            let gap = BADGE_RADIUS * self.scale + 2.0;
            if let Some(previous) = previous.filter(|previous| previous.x - at.x > 2.0 * gap + 6.0) {
                let path = arrow(
                    Point { x: (previous.x - gap).min(self.grid.width), ..at },
                    Point { x: at.x + gap, ..at },
                );
                self.lines
                    .extend((at.x + gap < self.grid.width).then(|| Tone::No.path("operand-line", path)));
            }
            previous = Some(at);
        }
        previous.map(|at| Point { x: self.grid.left(latest.theirs.index.next()), ..at })
    }

    fn matched(
        &mut self,
        (leader, follower): (ServerId, ServerId),
        agreed: EntryId,
        deleted: Option<Deleted>,
        appended: Option<Span>,
    ) -> Option<Point> {
        self.fade_all_but([leader, follower]);
        if agreed.index > Index::ZERO {
            self.entry(Tone::Yes, (leader, agreed));
            self.entry(Tone::Yes, (follower, agreed));
        }
        let at = self.probe((leader, follower), agreed.index, Tone::Yes, label::EQUAL)?;
        let Some(appended) = appended else { return Some(at) };
        self.frame(Tone::Plain, "operand-frame", follower, appended);
        let (from, to) = (self.row(leader)?, self.row(follower)?);
        for index in self.visible(appended) {
            let (Some(from), Some(to)) =
                (self.grid.cells(from, (index, index)), self.grid.cells(to, (index, index)))
            else {
                continue;
            };
            let (start, end) = (edge_towards(&from, &to.centre), edge_towards(&to, &from.centre));
            self.lines.push(Tone::Plain.path("operand-line copy", arrow(start, end)));
            self.taken.push(from);
        }
        if let Some(deleted) = deleted {
            self.deleted(follower, deleted, to > from);
        }
        Some(at)
    }

    /// Draws the deleted entries as they leave a row, on the side that is away from the leader's.
    fn deleted(&mut self, follower: ServerId, deleted: Deleted, is_below: bool) -> Option<()> {
        let row = self.row(follower)?;
        let cells = self.grid.cells(row, deleted.span)?;
        let is_inside = if is_below { row + 1 < self.logs.len() } else { row > 0 };
        let offset = self.grid.cell_height / 2.0 + if is_inside { 12.0 } else { 6.0 } * self.scale;
        let y = cells.centre.y + if is_below { offset } else { -offset };
        let words = format!("✕ {follower}: {}", text::term(deleted.term));
        let size = Point { x: cells.size.x.max(width(&words) + 14.0), y: 20.0 };
        let x = (cells.centre.x + (size.x - cells.size.x) / 2.0).min(self.grid.width - size.x / 2.0);
        let ghost = vec![outline(size, 4), Shape::words(Tone::No.class(), 0, 5, words)];
        let class = if is_below { "operand-label deleted" } else { "operand-label deleted upwards" };
        self.shapes.push(group(
            Tone::No.class(),
            Point { x, y },
            vec![group(class, Point::default(), ghost)],
        ));
        self.taken.push(Area { centre: Point { x, y }, size });
        Some(())
    }

    fn tally(
        &mut self,
        leader: ServerId,
        entry: EntryId,
        (tone, counted): (Tone, ServerSet),
        pending: Option<Pending>,
    ) -> Option<Point> {
        let (mut notes, span) = (Vec::new(), (entry.index, entry.index));
        let Pending { saving, replying } = pending.unwrap_or_default();
        for server in self.logs.iter().map(|log| log.id) {
            let (tone, class, sign, note) = match server {
                _ if counted.contains(server) => (
                    tone,
                    "operand-frame",
                    label::TICK,
                    if server == leader { text::ITSELF } else { text::REPLIED },
                ),
                _ if saving.contains(server) => {
                    (Tone::Open, "operand-frame dashed", label::DISK, text::SAVING)
                }
                _ if replying.contains(server) => {
                    (Tone::Open, "operand-frame dashed", label::REPLY, text::REPLY_IN_FLIGHT)
                }
                _ => continue,
            };
            let area = self.frame(tone, class, server, span)?;
            self.badge(tone, sign, right_end(&area));
            notes.push((server, tone, note));
        }
        let column = self.grid.cells(self.row(leader)?, span)?;
        self.notes(column.centre.x + column.size.x / 2.0 + BADGE_RADIUS * self.scale, &notes);
        Some(column.centre)
    }
}
