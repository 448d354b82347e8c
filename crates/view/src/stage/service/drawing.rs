//! The shapes of the service on the ring, for the page and for exported pictures.

use super::values::ABSENT;
use super::{ClientView, ServiceView, Side, ValueState, ValueView};
use crate::common::server_names::Names;
use crate::common::shape::{Shape, lines_of};
use crate::panels::network::partition::boundaries;
use crate::stage::geometry::{Caption, Point, Ring, TIMER_GAP};
use crate::stage::lines_between_servers::px;
use crate::stage::outlines::{around_points, group, outline, pair, width};
use crate::stage::placement::{Anchor, Area, Space};
use crate::stage::reason::Reason;
use crate::stage::server_shape::value_offset;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::Origin;
use raftglass_text::stage::service as text;
use raftglass_text::{CommandState, Label};

/// The height of a line of text and the padding beside it, in CSS pixels.
const LINE_HEIGHT: i32 = 18;
const PADDING: f64 = 8.0;

/// The width of regular text relative to bold text.
const REGULAR: f64 = 0.94;

/// Maximum width of a note's line, in the units of [`lines_of`].
const NOTE_WIDTH: usize = 28;

/// The number of sides whose counts get a place before the clients do.
const MAIN_SIDES: usize = 2;

/// The width of a caption that names a fault, relative to the usual space of a caption.
const LONG_CAPTION: f64 = 1.35;

/// The distance by which the tint of a side extends beyond its servers' discs, in CSS pixels.
const TINT_MARGIN: f64 = 18.0;

/// The shapes of the service.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Drawing {
    /// The tints of a partition's sides, which are drawn behind the ring.
    pub tints: Vec<Shape>,
    /// The lines between a partition's sides. The page draws its own, with the links.
    pub boundaries: Vec<Shape>,
    /// The values of the servers, in their order.
    pub values: Vec<Shape>,
    /// The counts, the labels of outdated leaders, and the notes.
    pub labels: Vec<Shape>,
    /// The clients, each with a key that it keeps while it is drawn.
    pub clients: Vec<(String, Shape)>,
    /// The marks of the reason for a decision.
    pub reason: Vec<Shape>,
}

impl Drawing {
    /// Lays out the service. A label for which a small ring has no room is left out.
    #[must_use]
    pub fn new(service: &ServiceView, ring: &Ring) -> Drawing {
        Drawing::with_reason(service, ring, None)
    }

    /// Like [`Drawing::new`], with the marks of a reason. They take the space that is left, so that no client moves.
    #[must_use]
    pub fn with_reason(service: &ServiceView, ring: &Ring, reason: Option<&Reason>) -> Drawing {
        let lines = boundaries(ring, &service.drawn_groups);
        let boundary = if let [line] = lines[..] { Some(line) } else { None };
        let mut layout = Layout {
            service,
            space: Space {
                ring,
                captions: captions(service, ring),
                boundary,
                busy_links: busy_links(service, ring),
                taken: Vec::new(),
                allows_crossing: true,
            },
        };
        let values = service.values.iter().filter_map(|view| layout.value(view)).collect();
        let (labels, clients) = layout.labels_and_clients();
        let reason = reason.map(|reason| {
            let side = layout.side_of(reason.server);
            reason.place_on_ring(&mut layout.space, service.members(), side, &Names::default())
        });
        let is_tinted = |side: &&Side| {
            side.leader.is_none() && (boundary.is_some() || lines.is_empty() && side.servers.len() == 1)
        };
        Drawing {
            tints: service.sides.iter().filter(is_tinted).map(|side| tint(side, ring)).collect(),
            boundaries: lines
                .iter()
                .map(|(from, to)| Shape::path("boundary", format!("M{}L{}", pair(from), pair(to))))
                .collect(),
            values,
            labels,
            clients,
            reason: reason.unwrap_or_default(),
        }
    }
}

struct Layout<'a> {
    service: &'a ServiceView,
    space: Space<'a>,
}

impl Layout<'_> {
    /// Places the labels and the clients in the order of their importance, since each takes the best place left.
    fn labels_and_clients(&mut self) -> (Vec<Shape>, Vec<(String, Shape)>) {
        let service = self.service;
        // The first client is the subject of the picture: the one with a wrong answer, or else the oldest.
        let (mut ordered, others): (Vec<&ClientView>, Vec<&ClientView>) =
            service.clients.iter().partition(|client| client.is_wrong);
        ordered.extend(others);
        let mut placed: Vec<Option<Shape>> =
            ordered.first().map(|first| self.client(first)).into_iter().collect();
        let first_client = self
            .space
            .taken
            .last()
            .filter(|_| !placed.is_empty())
            .map_or(Point::default(), |area| area.centre);
        self.space.allows_crossing = false;
        let outdated =
            |server| self.remark("callout remark", [text::OUTDATED, text::UNAWARE], text::OUTDATED, server);
        let mut labels: Vec<Shape> = service.outdated.iter().filter_map(outdated).collect();
        let (mut sides, minorities): (Vec<&Side>, Vec<&Side>) =
            service.sides.iter().partition(|side| side.is_majority);
        sides.extend(minorities);
        labels.extend(sides.iter().take(MAIN_SIDES).filter_map(|side| self.count(side)));
        placed.extend(ordered.iter().skip(1).map(|client| self.client(client)));
        let (mut clients, mut more) = (Vec::new(), service.more_clients);
        for (client, shape) in ordered.into_iter().zip(placed) {
            match shape {
                Some(shape) => clients.push((key(client.origin), shape)),
                None => more += usize::from(client.state == CommandState::Waiting),
            }
        }
        if more > 0 {
            labels.extend(self.note(&text::more_clients(more), first_client));
        }
        labels.extend(sides.iter().skip(MAIN_SIDES).filter_map(|side| self.count(side)));
        labels.extend(service.rebuilding.and_then(|(server, reason)| {
            self.remark("callout remark plain", [text::RESTARTED, reason], reason, server)
        }));
        labels.extend(service.notes.iter().filter_map(|note| self.note(note, Point::default())));
        (labels, clients)
    }

    fn value(&mut self, view: &ValueView) -> Option<Shape> {
        let ring = self.space.ring;
        let server = ring.servers.get(view.server.position())?;
        let (class, label) = match view.state {
            ValueState::Current => ("stored", view.label.clone()),
            ValueState::Old if view.label.ends_with(ABSENT) => ("stored old", view.label.clone()),
            ValueState::Old => ("stored old", format!("{} {}", view.label, text::OLD)),
            ValueState::Rebuilding => ("stored rebuilding", view.label.clone()),
            ValueState::Empty => ("stored empty", String::new()),
        };
        let widest = view.earlier.iter().chain([&label]).map(|label| width(label)).fold(20.0, f64::max);
        let size = Point { x: widest + 1.5 * PADDING, y: 20.0 };
        let centre = Point {
            x: server.x.min(ring.width - size.x / 2.0).max(size.x / 2.0),
            y: server.y + f64::from(value_offset(px(ring.radius))),
        };
        let pill = |label: String| vec![outline(size, 10), Shape::words("", 0, 5, label)];
        let mut shapes = pill(label);
        // The oldest is on top, and disappears first.
        shapes.extend(
            view.earlier.iter().rev().map(|label| group("earlier", Point::default(), pill(label.clone()))),
        );
        self.space.taken.push(Area { centre, size });
        Some(group(class, centre, shapes))
    }

    fn client(&mut self, client: &ClientView) -> Option<Shape> {
        let class = match client.state {
            _ if client.is_wrong => "callout sender incorrect",
            CommandState::Waiting => "callout sender waiting",
            CommandState::Done => "callout sender done",
            CommandState::Failed => "callout sender failed",
            CommandState::Unknown => "callout sender unknown",
        };
        self.attached(
            class,
            [client.request.clone(), client.outcome.clone()],
            client.server,
            client.is_redirected,
        )
    }

    /// Places a remark on a server. If there is no room for both lines, the essential one is placed near it.
    fn remark(
        &mut self,
        class: &'static str,
        lines: [Label; 2],
        essential: Label,
        server: ServerId,
    ) -> Option<Shape> {
        let centre = *self.space.ring.servers.get(server.position())?;
        (self.attached(class, lines.map(|line| line.to_string()), server, false)).or_else(|| {
            self.lines("side-count note", lines_of(&essential, NOTE_WIDTH), centre, self.side_of(server))
        })
    }

    /// Places a box of two lines near a server, with a line to it that `is_crossed_out` or not.
    fn attached(
        &mut self,
        class: &'static str,
        [title, detail]: [String; 2],
        server: ServerId,
        is_crossed_out: bool,
    ) -> Option<Shape> {
        // A client keeps its size, and so its place, when it gets a short answer.
        let detail_width = REGULAR * width(&detail).max(width(&text::waiting_for(server)));
        let size =
            Point { x: width(&title).max(detail_width) + 2.0 * PADDING, y: f64::from(2 * LINE_HEIGHT + 6) };
        let centre = self.space.take(size, Anchor::Server(server.position()), self.side_of(server))?;
        let target = self.space.ring.servers.get(server.position())?;
        let share = 1.0 - (self.space.ring.radius + TIMER_GAP + 2.0) / centre.distance(target);
        let end = Point { x: (target.x - centre.x) * share, y: (target.y - centre.y) * share };
        let tip = match is_crossed_out {
            true => Shape::path("callout-cross", format!("M{}m-5-5 10 10m0-10-10 10", pair(&end))),
            false => Shape::Circle { class: "callout-end", at: (px(end.x), px(end.y)), radius: 4 },
        };
        let shapes = vec![
            Shape::path("callout-line", format!("M0 0L{}", pair(&end))),
            tip,
            outline(size, 9),
            Shape::words("callout-title", 0, -4, title),
            Shape::words("callout-detail", 0, LINE_HEIGHT - 4, detail),
        ];
        Some(group(class, centre, shapes))
    }

    /// Places the count of a side outside the ring, beside the middle of its servers.
    fn count(&mut self, side: &Side) -> Option<Shape> {
        let ring = self.space.ring;
        let lines = [side.count.clone(), text::majority(side.is_majority).to_string()];
        let class = if side.is_majority { "side-count majority" } else { "side-count minority" };
        let near = side.leader.map_or(side.servers, |leader| [leader].into_iter().collect());
        let centres: Vec<&Point> =
            near.iter().filter_map(|server| ring.servers.get(server.position())).collect();
        let mean = |along: fn(&Point) -> f64| {
            centres.iter().map(|centre| along(centre)).sum::<f64>() / centres.len() as f64
        };
        let middle = Point { x: mean(|at| at.x), y: mean(|at| at.y) };
        let scale = 1.0 + (ring.radius + TINT_MARGIN) / middle.distance(&ring.center).max(1.0);
        let outside = Point {
            x: ring.center.x + (middle.x - ring.center.x) * scale,
            y: ring.center.y + (middle.y - ring.center.y) * scale,
        };
        self.lines(class, lines.into(), outside, self.side_of(near.iter().next()?))
    }

    fn note(&mut self, note: &str, near: Point) -> Option<Shape> {
        self.lines("side-count note", lines_of(note, NOTE_WIDTH), near, self.service.members())
    }

    fn lines(
        &mut self,
        class: &'static str,
        lines: Vec<String>,
        near: Point,
        side: ServerSet,
    ) -> Option<Shape> {
        let height = LINE_HEIGHT * lines.len() as i32;
        let size = Point {
            x: lines.iter().map(|line| width(line)).fold(0.0, f64::max) + PADDING,
            y: f64::from(height + 2),
        };
        let centre = self.space.take(size, Anchor::Point(near), side)?;
        let words = (0..)
            .zip(lines)
            .map(|(number, line)| Shape::words("", 0, number * LINE_HEIGHT + 14 - height / 2, line));
        Some(group(class, centre, [outline(size, 6)].into_iter().chain(words).collect()))
    }

    fn side_of(&self, server: ServerId) -> ServerSet {
        self.service.groups.iter().find(|group| group.contains(server)).unwrap_or_default()
    }
}

/// Returns the paths of the messages from each leader to the servers on its side.
fn busy_links(service: &ServiceView, ring: &Ring) -> Vec<(Point, Point)> {
    let mut links = Vec::new();
    for group in service.groups.iter() {
        for leader in group.iter().filter(|server| service.leaders.contains(*server)) {
            let at =
                |follower: ServerId, share| ring.on_the_way(leader.position(), follower.position(), share);
            let followers = group.iter().filter(|server| *server != leader);
            links.extend(followers.filter_map(|follower| at(follower, 0.0).zip(at(follower, 1.0))));
        }
    }
    links
}

fn key(origin: Origin) -> String {
    match origin {
        Origin::Proposal(request) => request.to_string(),
        Origin::Read(read) => read.0.to_string(),
        Origin::Client(tag) => tag.client.to_string(),
    }
}

/// Returns the areas of the servers' captions, each with whether it is always shown.
fn captions(service: &ServiceView, ring: &Ring) -> Vec<(Area, bool)> {
    let servers = (1..).filter_map(ServerId::new).zip(ring.servers.iter().zip(&ring.captions));
    let servers =
        servers.filter(|(id, (_, caption))| **caption != Caption::Hidden && !service.outdated.contains(*id));
    let area = |(id, (centre, caption)): (ServerId, (&Point, &Caption))| {
        let (from, to) = ring.caption(centre, *caption);
        let (mut area, is_shown) = (Area::between(&from, &to), service.captioned.contains(id));
        if service.long_captions.contains(id) {
            area.size.x *= LONG_CAPTION;
        }
        (area, is_shown)
    };
    servers.map(area).collect()
}

/// Returns the outline of a side's servers, at a distance from their discs.
fn tint(side: &Side, ring: &Ring) -> Shape {
    // The servers are in clockwise order, and form a convex polygon.
    let corners: Vec<&Point> =
        side.servers.iter().filter_map(|server| ring.servers.get(server.position())).collect();
    let class = if side.is_majority { "side-tint majority" } else { "side-tint minority" };
    Shape::path(class, around_points(&corners, ring.radius + TINT_MARGIN))
}
