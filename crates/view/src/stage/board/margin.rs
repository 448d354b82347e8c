//! The labels at the end of the rows, which say why: a message's operands, possible votes, or a partition's sides.

use super::{Layout, Table, heads, label};
use crate::common::shape::{Shape, one_decimal};
use crate::common::views;
use crate::learn::scene::Scene;
use crate::panels::network::partition::Groups;
use crate::stage::message_icons::Glyph;
use crate::stage::server_shape::icon;
use crate::stage::service::ServiceView;
use raftglass_raft::{Index, Message, ServerId};
use raftglass_script::script::Detail;
use raftglass_sim::{World, facts};
use raftglass_text::stage::{board as text, service};

/// The width of the margin for the side of a partition, in ems.
pub const SIDE_WIDTH: f64 = 8.5;
/// The distance from the last column, in ems.
const INDENT: f64 = 1.0;
/// The font size of replies and votes in ems, as in the style sheets.
const LARGE: f64 = 1.15;

/// The labels of all rows, which are of one kind.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Margin {
    heading: String,
    notes: Vec<(ServerId, Note)>,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Note {
    Request { gist: String, operands: String },
    Reply { verdict: String, operands: String },
    Votes { votes: usize, servers: usize, wins: bool },
    Side { count: String, is_majority: bool },
}

impl Margin {
    /// Labels the messages that `scene` shows, or else the possible votes, or else the sides between `groups`.
    pub fn new(world: &World, scene: &Scene, groups: &Groups) -> Margin {
        let shown = world.in_flight().filter(|flight| scene.messages.contains(&flight.id));
        let messages: Vec<&Message> = shown.map(|flight| &flight.message).collect();
        if let Some(first) = messages.first() {
            let is_one_kind = messages.iter().all(|message| message.kind() == first.kind());
            let heading = if is_one_kind { text::heading(first.kind()) } else { String::new() };
            Margin { heading, notes: messages.into_iter().map(Note::of_message).collect() }
        } else if scene.details.contains(&Detail::Electable) {
            Margin { heading: text::POSSIBLE_VOTES.to_string(), notes: possible_votes(world) }
        } else if groups.is_whole() {
            Margin::default()
        } else {
            Margin { heading: String::new(), notes: sides(world, scene) }
        }
    }

    /// Returns a row's label. Of several messages, it is that of the latest.
    pub fn note(&self, server: ServerId) -> Option<&Note> {
        self.notes.iter().rfind(|(row, _)| *row == server).map(|(_, note)| note)
    }

    pub fn heading(&self, layout: &Layout) -> Option<Shape> {
        let (x, y) = (layout.table_end() + layout.ems(INDENT), layout.top - layout.label);
        (!layout.is_narrow && !self.heading.is_empty()).then(|| layout.label("label", x, y, &self.heading))
    }

    /// Returns the room that the labels need, in ems.
    pub fn width(&self) -> f64 {
        let widest =
            self.notes.iter().map(|(_, note)| note.width()).fold(label::width(&self.heading), f64::max);
        if self.notes.is_empty() { 0.0 } else { INDENT + widest }
    }

    pub fn description(&self) -> Vec<String> {
        let describe = |(server, note): &(ServerId, Note)| {
            let line = match note {
                Note::Votes { wins, .. } => format!("{}, {}", note.in_one_line(), service::majority(*wins)),
                _ => note.in_one_line(),
            };
            service::with_colon(&server.to_string(), &line)
        };
        self.notes.iter().map(describe).collect()
    }
}

fn possible_votes(world: &World) -> Vec<(ServerId, Note)> {
    let members = world.members();
    let counts = world.servers().map(|server| (server.id(), facts::possible_voters(world, server).len()));
    let note = |votes| Note::Votes { votes, servers: members.len(), wins: votes >= members.majority() };
    counts.filter(|(_, votes)| *votes > 0).map(|(server, votes)| (server, note(votes))).collect()
}

/// Labels the first row of each side. A server that is alone has its badge instead.
fn sides(world: &World, scene: &Scene) -> Vec<(ServerId, Note)> {
    let cut_off = views::cut_off(world);
    let sides =
        ServiceView::of(world, scene.service.clone()).sides.into_iter().filter(|side| side.leader.is_none());
    sides
        .filter_map(|side| {
            let first = side.servers.iter().find(|server| !cut_off.contains(*server))?;
            Some((first, Note::Side { count: side.count, is_majority: side.is_majority }))
        })
        .collect()
}

impl Note {
    /// Returns the label of a message, and the row on whose branch it slides.
    fn of_message(message: &Message) -> (ServerId, Note) {
        let (gist, operands) = text::operands(message);
        if message.kind().is_request() {
            (message.to, Note::Request { gist, operands })
        } else {
            (message.from, Note::Reply { verdict: gist, operands })
        }
    }

    fn in_one_line(&self) -> String {
        match self {
            Note::Request { gist, operands } | Note::Reply { verdict: gist, operands } => {
                format!("{gist} {operands}").trim_start().to_owned()
            }
            Note::Votes { votes, .. } => text::could_get(*votes),
            Note::Side { count, is_majority } => format!("{count} · {}", service::majority(*is_majority)),
        }
    }

    fn class(&self) -> &'static str {
        match self {
            Note::Request { .. } | Note::Reply { .. } => "label plain",
            Note::Votes { wins: true, .. } | Note::Side { is_majority: true, .. } => "label good",
            Note::Votes { .. } => "label",
            Note::Side { .. } => "label warn",
        }
    }

    /// Returns the width in a wide layout, in ems.
    fn width(&self) -> f64 {
        match self {
            Note::Request { gist, operands } => label::width(gist).max(label::width(operands)),
            Note::Reply { .. } => LARGE * label::width(&self.in_one_line()),
            Note::Votes { votes, servers, .. } => {
                LARGE * label::width(&service::count(*votes, *servers)) + 2.0
            }
            Note::Side { count, .. } => label::width(count).max(SIDE_WIDTH - INDENT),
        }
    }

    /// Draws the label, and the words of its row's head. `last_used` is the row's last index with an entry or a mark.
    pub fn draw_with(&self, head: &heads::Words, table: Table, last_used: Index) -> Vec<Shape> {
        let layout = table.layout;
        if layout.is_narrow {
            return self.draw_below(head, layout);
        }
        let mut shapes = head.draw(layout);
        // A reader's experiment may have a label for which the script needs no room.
        if INDENT + self.width() > layout.plan.margin {
            return shapes;
        }
        let (x, y) = (layout.table_end() + layout.ems(INDENT), layout.middle_of(head.server));
        shapes.extend(self.draw_beside(layout, x, y));
        // A line leads the eye across the empty end of the row.
        if let (Note::Request { .. } | Note::Reply { .. } | Note::Votes { .. }, Some(start)) =
            (self, table.x(last_used.next()))
        {
            shapes.push(Shape::path("guide", format!("M{} {y}.5H{}", start + 4, x - layout.ems(0.7))));
        }
        shapes
    }

    fn draw_beside(&self, layout: &Layout, x: i32, y: i32) -> Vec<Shape> {
        match self {
            Note::Request { gist, operands } => {
                layout.stack(x, y, [("label strong", gist), ("label plain", operands)])
            }
            Note::Reply { verdict, operands } => {
                let indent = layout.ems(LARGE * (label::width(verdict) + 0.4));
                vec![
                    layout.label("label large strong", x, y, verdict),
                    layout.label("label large plain", x + indent, y, operands),
                ]
            }
            Note::Votes { votes, servers, wins } => {
                let count = service::count(*votes, *servers);
                let end = x + layout.ems(LARGE * label::width(&count) + 1.5);
                let count = layout.label(if *wins { "label large good" } else { "label large" }, x, y, count);
                [count].into_iter().chain(self.tick(layout, end, y)).collect()
            }
            Note::Side { count, is_majority } => {
                layout.stack(x, y, [(self.class(), count), (self.class(), &service::majority(*is_majority))])
            }
        }
    }

    /// Draws the label after the head's words, or in their place if the line is too short for both.
    fn draw_below(&self, head: &heads::Words, layout: &Layout) -> Vec<Shape> {
        let (line, y) = (self.in_one_line(), layout.words_of(head.server));
        let width = layout.ems(label::width(&line));
        let after_head = layout.cells + layout.ems((label::width(&head.in_one_line()) + 1.0).max(7.0));
        // The layout is centred, so the room to its right equals that to its left.
        let has_room = after_head + width <= layout.table_end() + layout.left;
        let (mut shapes, x) =
            if has_room { (head.draw(layout), after_head) } else { (Vec::new(), layout.cells) };
        shapes.push(layout.label(self.class(), x, y, line));
        shapes.extend(self.tick(layout, x + width + layout.ems(1.6), y));
        shapes
    }

    /// Returns the tick of a server that could win.
    fn tick(&self, layout: &Layout, x: i32, y: i32) -> Option<Shape> {
        let Note::Votes { wins: true, .. } = self else { return None };
        Some(icon("tick", Glyph::VoteGranted.mark(), (x, y), &one_decimal(f64::from(layout.label) / 13.0)))
    }
}
