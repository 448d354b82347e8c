//! Draws the clients: a token on each one's server, and its words in the row below the ring. On a phone, the
//! words are in the ring's upper corners.

use super::{ClientView, ServiceView};
use crate::common::shape::{Shape, lines_of};
use crate::common::text_width::{fitted, width};
use crate::stage::geometry::{Point, Ring};
use crate::stage::lines_between_servers::px;
use crate::stage::outlines::{arc, group, outline};
use crate::stage::placement::{Area, Space, TOKEN_RADIUS};
use raftglass_sim::Origin;
use raftglass_text::CommandState;
use raftglass_text::stage::service as text;

/// SVG path of a person, for a client without a short name.
pub const PERSON: &str = "M-3-3a3 3 0 1 0 6 0a3 3 0 1 0-6 0M-6 6a6 5 0 0 1 12 0Z";

/// The space between two cards, and the width of the count of further clients, in CSS pixels.
const GAP: f64 = 6.0;
const COUNT_WIDTH: f64 = 54.0;
/// The width of that count without its word.
const SHORT_COUNT_WIDTH: f64 = 24.0;

/// Minimum width of a stage whose labels have their full size, in CSS pixels, as in `service.css`.
const WIDE_STAGE: f64 = 520.0;

/// Returns the size of the labels around `ring`, relative to the size that [`width`] assumes.
pub(super) fn font_scale(ring: &Ring) -> f64 {
    if ring.width < WIDE_STAGE { 12.0 / 14.0 } else { 1.0 }
}

/// Returns the upper left and right corner of a compact ring.
fn corners(ring: &Ring) -> [Area; 2] {
    let size = Point { x: ring.width / 2.0 - ring.radius - 22.0, y: 38.0 };
    let x = 8.0 + size.x / 2.0;
    [x, ring.width - x].map(|x| Area { centre: Point { x, y: 2.0 + size.y / 2.0 }, size })
}

/// Draws a note in the upper right corner of a compact ring.
pub(super) fn corner_note(note: &str, ring: &Ring) -> Shape {
    let [_, corner] = corners(ring);
    let lines = lines_of(note, ((corner.size.x - SHORT_COUNT_WIDTH) / 3.4) as usize);
    let words = (0..).zip(lines).map(|(number, line)| Shape::words("", 0, 13 * number, line));
    group("stage-note in-corner", Point { x: ring.width - 8.0, y: 14.0 }, words.collect())
}

/// Returns the places for the clients' cards in the corners of a compact ring, and reserves those in use.
fn places_in_corners(service: &ServiceView, space: &mut Space) -> Vec<Area> {
    let [left, right] = corners(space.ring);
    let clients = service.clients.len() + service.more_clients;
    // Without a client, the left corner has the hint.
    space.taken.push(left);
    if clients > 1 || !service.notes.is_empty() {
        space.taken.push(right);
    }
    if is_right_corner_free(service) { vec![left, right] } else { vec![left] }
}

fn is_right_corner_free(service: &ServiceView) -> bool {
    service.notes.is_empty() && service.clients.len() <= 2 && service.more_clients == 0
}

/// Returns the places for the clients' cards in the row below the ring.
fn places_in_row(ring: &Ring) -> Vec<Area> {
    let is_low = ring.client_row < 40.0;
    let min_width = if is_low { 290.0 } else { 180.0 } * font_scale(ring);
    let room = ring.width - COUNT_WIDTH - 2.0 * GAP;
    let count = (room / min_width).floor().clamp(1.0, 3.0);
    let size = Point {
        x: (room / count).min(1.3 * min_width).max(60.0) - GAP,
        y: ring.client_row - if is_low { 2.0 } else { GAP },
    };
    let place = |number: u8| {
        let x = 2.0 * GAP + f64::from(number) * (size.x + GAP) + size.x / 2.0;
        Area { centre: Point { x, y: ring.height - ring.client_row / 2.0 }, size }
    };
    (0..count as u8).map(place).collect()
}

/// Returns the clients that get one of `places` places, and the number of waiting clients that get none.
fn fitting_clients(service: &ServiceView, places: usize) -> (Vec<&ClientView>, usize) {
    let (mut shown, mut more): (Vec<&ClientView>, usize) =
        (service.clients.iter().collect(), service.more_clients);
    while shown.len() > places {
        // An answer is visible only briefly, whereas a waiting client can be counted.
        let last = |state| shown.iter().rposition(|client| client.state == state);
        let oldest = shown.iter().position(|client| !client.is_wrong);
        let left_out =
            last(CommandState::Unknown).or(last(CommandState::Waiting)).or(oldest).unwrap_or_default();
        more += usize::from(shown.remove(left_out).state == CommandState::Waiting);
    }
    (shown, more)
}

/// Returns the clients whose cards are drawn around `ring`.
pub(super) fn clients_with_cards<'a>(service: &'a ServiceView, ring: &Ring) -> Vec<&'a ClientView> {
    let places = if ring.is_compact {
        1 + usize::from(is_right_corner_free(service))
    } else if ring.client_row > 0.0 {
        places_in_row(ring).len()
    } else {
        0
    };
    fitting_clients(service, places).0
}

/// Returns the tokens with their keys, and the cards. Waiting clients whose cards have no room are counted.
pub(super) fn draw(service: &ServiceView, space: &mut Space) -> (Vec<(String, Shape)>, Vec<Shape>) {
    let ring = space.ring;
    let mut places = if ring.is_compact { places_in_corners(service, space) } else { places_in_row(ring) };
    let (shown, more) = fitting_clients(service, places.len());
    if service.centres_cards && !ring.is_compact && more == 0 && service.notes.is_empty() {
        let width: f64 = places.iter().take(shown.len()).map(|place| place.size.x + GAP).sum();
        for place in &mut places {
            place.centre.x += (ring.width - width + GAP) / 2.0 - 2.0 * GAP;
        }
    }
    let (mut tokens, mut row) = (Vec::new(), Vec::new());
    let mut at = Point { x: 2.0 * GAP, y: ring.height - ring.client_row / 2.0 };
    for (client, Area { centre, size }) in shown.into_iter().zip(places) {
        let Some(server) = ring.servers.get(client.server.position()) else { continue };
        let [token_class, card_class] = classes(client);
        tokens.push((key(client.origin), group(token_class, space.take_on_rim(*server), token(client))));
        let mut client = client.clone();
        // The card's corner may be on the other side of a partition, which has not answered.
        if ring.is_compact && !service.sides.is_empty() && client.waited.is_some() {
            client.outcome = text::with_colon(&client.server.to_string(), &client.outcome);
            client.waited = None;
        }
        row.push(group(card_class, centre, card(&client, size, font_scale(ring))));
        at.x += size.x + GAP;
    }
    if more > 0 {
        let mut is_low = ring.client_row < 40.0;
        if ring.is_compact {
            let [_, corner] = corners(ring);
            at = Point { x: corner.centre.x - corner.size.x / 2.0, ..corner.centre };
            is_low = !service.notes.is_empty();
        }
        let mut words = vec![Shape::words("", 0, if is_low { 4 } else { -3 }, format!("+{more}"))];
        words.extend((!is_low).then(|| Shape::words("", 0, 13, text::WAITING.to_string())));
        row.push(group("more-clients", at, words));
    }
    (tokens, if ring.client_row > 0.0 || ring.is_compact { row } else { Vec::new() })
}

fn classes(client: &ClientView) -> [&'static str; 2] {
    match client.state {
        _ if client.is_wrong => ["client-token incorrect", "sender incorrect"],
        CommandState::Waiting => ["client-token", "sender waiting"],
        CommandState::Done => ["client-token done", "sender done"],
        CommandState::Failed => ["client-token failed", "sender failed"],
        CommandState::Unknown => ["client-token unknown", "sender unknown"],
    }
}

fn short_name(client: &ClientView) -> Option<&str> {
    client.name.as_deref()?.split('#').next().filter(|name| name.len() <= 2)
}

fn token(client: &ClientView) -> Vec<Shape> {
    let name = short_name(client).map(|name| Shape::words("client-name", 0, 4, name.to_owned()));
    let radius = px(TOKEN_RADIUS) - 1;
    let mut shapes =
        vec![Shape::circle(if client.timer.is_some() { "client-disc timed" } else { "client-disc" }, radius)];
    shapes.extend(client.timer.map(|left| Shape::path("client-timer", arc(radius, f64::from(left) / 12.0))));
    shapes.push(name.unwrap_or(Shape::path("client-name", PERSON)));
    shapes
}

fn card(client: &ClientView, size: Point, scale: f64) -> Vec<Shape> {
    let title =
        if short_name(client) == client.name.as_deref() { client.command.clone() } else { client.request() };
    let (left, room) = (34.0 - size.x / 2.0, (size.x - 36.0) / scale);
    let is_low = size.y < 30.0;
    let outcome = client
        .waited
        .as_ref()
        .map(|waited| format!("{} · {waited}", client.outcome))
        .filter(|outcome| width(outcome) <= 1.05 * room)
        .unwrap_or_else(|| client.outcome.clone());
    let title = fitted(&title, if is_low { room / 2.0 } else { room });
    let (indent, first, second) = if is_low { (1.25 * width(&title) + 12.0, 4, 4) } else { (0.0, -3, 13) };
    vec![
        outline(size, 9),
        group("", Point { x: left - 17.0, y: 0.0 }, token(client)),
        Shape::words("client-command", px(left), first, title),
        // Regular text is narrower than bold text.
        Shape::words(
            "client-outcome",
            px(left + indent * scale),
            second,
            fitted(&outcome, 1.05 * (room - indent)),
        ),
    ]
}

fn key(origin: Origin) -> String {
    match origin {
        Origin::Proposal(request) => request.to_string(),
        Origin::Read(read) => read.0.to_string(),
        Origin::Client(tag) => tag.client.to_string(),
    }
}
