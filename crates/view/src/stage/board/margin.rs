//! The labels at the end of the rows, which say why: a message's operands, possible votes, or a partition's sides.

use super::note::{INDENT, Note, Statement};
use super::{Layout, label, messages};
use crate::common::shape::Shape;
use crate::common::views;
use crate::learn::scene::Scene;
use crate::panels::network::partition::Groups;
use crate::stage::service::ServiceView;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_script::script::Detail;
use raftglass_sim::{InFlight, Server, World, facts};
use raftglass_text::stage::{board as text, service};

/// The labels of all rows, which are of one kind.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Margin {
    heading: String,
    notes: Vec<(ServerId, Note)>,
}

impl Margin {
    /// Labels the messages that `scene` shows, or else the possible votes, or else the sides between `groups`.
    pub fn new(world: &World, scene: &Scene, groups: &Groups) -> Margin {
        let shown: Vec<&InFlight> =
            world.in_flight().filter(|flight| scene.messages.contains(&flight.id)).collect();
        if let Some(kind) = shown.first().map(|first| first.message.kind()) {
            let is_one_kind = shown.iter().all(|flight| flight.message.kind() == kind);
            let heading = if is_one_kind { text::heading(kind) } else { String::new() };
            Margin { heading, notes: messages::notes(&shown, world, scene) }
        } else if scene.details.contains(&Detail::Electable) {
            Margin { heading: text::POSSIBLE_VOTES.to_string(), notes: possible_votes(world, groups) }
        } else if groups.is_whole() {
            Margin::default()
        } else {
            Margin { heading: String::new(), notes: sides(world, scene, groups) }
        }
    }

    /// Returns a margin as wide as that of any partition, which a reader may cause in a challenge.
    pub fn of_any_partition() -> Margin {
        let note = Note::new(Statement::Side { name: service::running_count(4, 9), is_majority: false });
        Margin {
            heading: String::new(),
            notes: ServerId::new(1).map(|server| (server, note)).into_iter().collect(),
        }
    }

    pub fn note(&self, server: ServerId) -> Option<&Note> {
        self.notes.iter().find(|(row, _)| *row == server).map(|(_, note)| note)
    }

    pub fn heading(&self, layout: &Layout) -> Option<Shape> {
        let (x, y) = (layout.margin_start(), layout.top - layout.label);
        let fits = !layout.is_narrow && INDENT + label::width(&self.heading) <= layout.margin();
        (fits && !self.heading.is_empty()).then(|| layout.label("label", x, y, &self.heading))
    }

    /// Returns the room that the labels need, in ems.
    pub fn width(&self, has_two_lines: bool) -> f64 {
        let heading = if self.notes.is_empty() { 0.0 } else { INDENT + label::width(&self.heading) };
        self.notes.iter().map(|(_, note)| note.width_beside(has_two_lines)).fold(heading, f64::max)
    }

    pub fn description(&self) -> Vec<String> {
        let describe =
            |(server, note): &(ServerId, Note)| service::with_colon(&server.to_string(), &note.description());
        self.notes.iter().map(describe).collect()
    }
}

fn possible_votes(world: &World, groups: &Groups) -> Vec<(ServerId, Note)> {
    let (members, cut_off) = (world.members(), views::cut_off(world));
    let note = |server: &Server| {
        let (id, votes) = (server.id(), facts::possible_voters(world, server).len());
        let mut note =
            Note::new(Statement::Votes { votes, servers: members.len(), wins: votes >= members.majority() });
        note.asides.extend(continued_side(id, groups, cut_off).map(text::with));
        let cut = hidden_cuts(id, world, groups, cut_off);
        if !cut.is_empty() {
            note.asides.push(text::no_link_to(cut));
        }
        (votes > 0).then_some((id, note))
    };
    world.servers().filter_map(note).collect()
}

/// Returns the running servers whose link with `server` is cut in either direction, unless a partition's line or a
/// badge shows that.
fn hidden_cuts(server: ServerId, world: &World, groups: &Groups, cut_off: ServerSet) -> ServerSet {
    let is_shown = |other: ServerId| {
        cut_off.contains(server)
            || cut_off.contains(other)
            || groups.index_of(server) != groups.index_of(other)
    };
    let running = facts::running(world).map(|raft| raft.id());
    running
        .filter(|other| (world.cut(server, *other) || world.cut(*other, server)) && !is_shown(*other))
        .collect()
}

/// Returns the first server of a side of the partition, if the side continues at the row of `server` after the rows of
/// another side.
fn continued_side(server: ServerId, groups: &Groups, cut_off: ServerSet) -> Option<ServerId> {
    let side = groups.iter().nth(groups.index_of(server))?;
    let above = side.iter().filter(|other| *other < server && !cut_off.contains(*other)).max()?;
    let is_between = |other: ServerId| above < other && other < server && !side.contains(other);
    let is_interrupted = groups.iter().flat_map(ServerSet::iter).any(is_between);
    side.iter()
        .find(|first| !cut_off.contains(*first))
        .filter(|_| is_interrupted && !cut_off.contains(server))
}

/// Labels the first row of each band between a partition's lines. A server that is alone has its badge instead.
fn sides(world: &World, scene: &Scene, groups: &Groups) -> Vec<(ServerId, Note)> {
    let cut_off = views::cut_off(world);
    let mut notes = Vec::new();
    for side in
        ServiceView::of(world, scene.service.clone()).sides.iter().filter(|side| side.leader.is_none())
    {
        let note = |name| Note::new(Statement::Side { name, is_majority: side.is_majority });
        let mut rows = side.servers.iter().filter(|server| !cut_off.contains(*server));
        notes.extend(rows.next().map(|first| (first, note(side.count.clone()))));
        notes.extend(
            rows.filter_map(|row| Some((row, note(text::with(continued_side(row, groups, cut_off)?))))),
        );
    }
    notes
}
