//! The log view, which a script chooses with `hide ring`: rows of entries fill the stage, as in the paper's figures.
//!
//! Each row has a gutter for messages, a head with its server, the cells, and a margin that says why. A [`Plan`] reserves
//! the room that a whole script needs, and a [`Layout`] fits it into the stage, so that nothing moves between steps.
//!
//! The servers, messages and cells are those of the ring's stage, at other positions. A [`Board`] draws what lies
//! between them.

mod gutter;
mod heads;
mod label;
mod layout;
mod margin;
mod marks;
mod messages;
mod note;
mod plan;
mod refusal;
#[cfg(test)]
mod tests;

pub use layout::Layout;
pub use messages::labelled;
pub use plan::{Plan, TextRoom};

use crate::common::shape::Shape;
use crate::common::views::{self, LinkView, LogView, ServerView};
use crate::learn::scene::Scene;
use crate::panels::network::partition::Groups;
use crate::stage::logs::window::Window;
use crate::stage::reason::{Grid, Reason};
use label::Phrase;
use margin::Margin;
use note::{Note, Statement};
use raftglass_raft::{Index, ServerId};
use raftglass_script::script::{Concept, Detail};
use raftglass_sim::World;

/// The state of the log view at one moment, apart from its servers and logs.
#[derive(Clone, PartialEq, Debug)]
pub struct Board {
    scene: Scene,
    margin: Margin,
    /// The groups between which a partition's line is drawn.
    groups: Groups,
    links: Vec<LinkView>,
}

/// The servers and logs, and the place in which they are drawn.
#[derive(Clone, Copy)]
pub struct Table<'a> {
    pub layout: &'a Layout,
    /// The columns that are scrolled into view.
    pub window: Window,
    pub servers: &'a [ServerView],
    pub logs: &'a [LogView],
}

impl Board {
    #[must_use]
    pub fn new(world: &World, scene: &Scene) -> Board {
        let groups = Groups::of(world).drawn(views::cut_off(world));
        let margin = Margin::new(world, scene, &groups);
        Board { scene: scene.clone(), margin, groups, links: LinkView::all(world) }
    }

    /// Returns the shapes behind the cells, in the stage's coordinates. If `reason` frames any cells, that
    /// replaces the highlights.
    #[must_use]
    pub fn backdrop(&self, table: Table, reason: Option<&Reason>) -> Vec<Shape> {
        let servers = self.shown_servers(table);
        let table = Table { servers: &servers, ..table };
        let grid = self.grid(table.layout, table.window);
        let has_frames = reason.is_some_and(|reason| !reason.log_marks(&grid, table.logs).shapes.is_empty());
        let highlighted = if has_frames { &[][..] } else { &self.scene.entries };
        let mut shapes = marks::indexes(table);
        shapes.extend(marks::crop_lines(table));
        shapes.extend(marks::row_lines(table));
        shapes.extend(marks::highlights(table, highlighted));
        shapes.extend(gutter::boundaries(table, &self.groups));
        shapes.extend(gutter::lines(table, &self.groups, &self.links));
        shapes.extend(self.margin.heading(table.layout));
        for log in table.logs {
            let note = self.note_beside(log.id, table.layout);
            if note.is_some_and(|note| !matches!(note.statement, Statement::Side { .. })) {
                shapes.extend(marks::guide(table, log.id, self.last_used(log)));
            }
        }
        shapes
    }

    /// Returns the rows' words and markers, in the stage's coordinates. They lie in front of a reason's marks, so that
    /// no line crosses them.
    #[must_use]
    pub fn labels(&self, table: Table) -> Vec<Shape> {
        let (layout, mut shapes) = (table.layout, Vec::new());
        for (view, log) in self.shown_servers(table).iter().zip(table.logs) {
            if layout.is_narrow {
                shapes.extend(marks::words_below(layout, view.id, &self.phrases_below(view)));
            } else {
                shapes.extend(heads::beside(view, &self.scene, layout));
            }
            if let Some(note) = self.note_beside(view.id, layout) {
                let lines = note.beside(layout.has_two_lines());
                shapes.extend(layout.stack(layout.margin_start(), layout.top_of(view.id), &lines));
            }
            shapes.extend(marks::hidden_end(table, log, !self.scene.hides(Concept::Terms)));
            if self.shows(Detail::CommitIndex) {
                shapes.extend(marks::commit_index(table, view));
            }
            if self.shows(Detail::NextIndex) {
                shapes.extend(marks::progress(table, log));
            }
        }
        shapes
    }

    /// Returns the positions at which a reason marks the cells.
    #[must_use]
    pub fn grid(&self, layout: &Layout, window: Window) -> Grid {
        Grid { unfaded: self.scene.mentioned, ..layout.grid(window) }
    }

    fn shown_servers(&self, table: Table) -> Vec<ServerView> {
        table.servers.iter().map(|view| self.scene.server(view)).collect()
    }

    /// Returns a row's label if the margin has room for it. A reader's experiment may have one that the script lacks.
    fn note_beside(&self, server: ServerId, layout: &Layout) -> Option<&Note> {
        let fits = |note: &&Note| note.width_beside(layout.has_two_lines()) <= layout.margin();
        self.margin.note(server).filter(fits)
    }

    /// Returns the words under a narrow row: those of its head, and then its label.
    fn phrases_below(&self, view: &ServerView) -> Vec<Phrase> {
        let note = self.margin.note(view.id).map(Note::below).unwrap_or_default();
        [heads::below(view, &self.scene)]
            .into_iter()
            .chain(note)
            .filter(|phrase| !phrase.text.is_empty())
            .collect()
    }

    /// Returns the margin's labels for screen readers.
    #[must_use]
    pub fn description(&self) -> Vec<String> {
        self.margin.description()
    }

    /// Returns the index to keep in view if the table is cropped.
    #[must_use]
    pub fn focus(&self) -> Option<Index> {
        self.scene.entries.iter().map(|(_, index)| *index).min()
    }

    /// Returns the number of columns with an entry or a mark.
    #[must_use]
    pub fn used_columns(&self, logs: &[LogView]) -> u64 {
        logs.iter().map(|log| self.last_used(log).0).max().unwrap_or_default()
    }

    /// Returns the last index in a row that has an entry or a mark.
    fn last_used(&self, log: &LogView) -> Index {
        let highlighted = self.scene.entries.iter().filter(|(server, _)| *server == log.id);
        let last = highlighted.map(|(_, index)| *index).fold(log.last().index, Index::max);
        match log.marks {
            Some(marks) if self.shows(Detail::NextIndex) => last.max(marks.next),
            _ => last,
        }
    }

    fn shows(&self, detail: Detail) -> bool {
        self.scene.details.contains(&detail)
    }
}

impl Table<'_> {
    /// Returns the left edge of the cells of `index`, or `None` if they are out of view.
    fn x(&self, index: Index) -> Option<i32> {
        let offset = i32::try_from(index.0.checked_sub(self.window.first)?).ok()?;
        let x = self.layout.cells + offset.checked_mul(self.layout.column)? - self.window.cut as i32;
        (self.layout.cells..=self.layout.table_end() - self.layout.column).contains(&x).then_some(x)
    }

    /// Returns each index that is in view, with the left edge of its cells.
    fn columns(&self) -> impl Iterator<Item = (Index, i32)> {
        let indexes = (self.window.first..=self.window.first + self.layout.columns).map(Index);
        indexes.filter_map(|index| Some((index, self.x(index)?)))
    }
}
