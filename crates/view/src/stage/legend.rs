//! The legend of the stage: a small drawing of each mark, with its meaning.

use super::logs::cell::RETRY;
use super::message_icons::Glyph;
use super::reason::signs;
use super::server_shape::{CROSS, CROWN, FROZEN, SUSPENDED, UNPLUGGED, icon};
use super::service::PERSON;
use crate::common::shape::Shape;
use raftglass_text::stage::{disk, service};
use raftglass_text::{self as text, Label};

/// A mark with its meaning. It is centred on the origin, and fits into 48 × 24 CSS pixels.
pub type Item = (Shape, Label);

/// SVG path of an entry's box.
const BOX: &str = "M-20-9H20V9H-20Z";
const LINE: &str = "M-18 0H18";

/// Returns the marks in groups, each with its title.
#[must_use]
pub fn sections() -> [(Label, Vec<Item>); 3] {
    [(text::LEGEND_SERVERS, servers()), (text::LEGEND_MESSAGES, messages()), (text::LEGEND_LOG, entries())]
}

/// Returns a CSS selector that finds an item's mark on the page.
#[must_use]
pub fn selector((mark, meaning): &Item) -> String {
    // The classes of these drawings are not those on the page, or are shared with another mark.
    let special = [
        (text::LEGEND_TERM_COLOURS, ".server"),
        (text::LEGEND_ELECTION_TIMER, ".server:is(.follower, .candidate)"),
        (text::LEGEND_HEARTBEAT_TIMER, ".server.leader"),
        (text::LEGEND_COUNT, ".vote-dot"),
        (text::LEGEND_NO_LEADER, ".tl-band:not(.led)"),
        (text::LEGEND_HELD, ".glyph.held"),
        (text::LEGEND_VOTE_GRANTED, ".glyph.vote.answers:not(.refuses)"),
        (text::LEGEND_APPENDED, ".glyph.append.answers:not(.refuses)"),
        (text::LEGEND_NOOP, ".entry.noop"),
        (text::LEGEND_NO_EFFECT, ".no-effect"),
        (text::LEGEND_CONFLICTS, ".conflict-mark"),
    ];
    match special.iter().find(|(label, _)| label == meaning) {
        Some((_, selector)) => (*selector).to_owned(),
        None => selector_of_shape(mark),
    }
}

fn selector_of_shape(shape: &Shape) -> String {
    let of_classes = |class: &str| -> String {
        class.split_whitespace().filter(|name| *name != "term-1").flat_map(|name| [".", name]).collect()
    };
    match shape {
        Shape::Group { class, shapes, .. } if class.starts_with("operand ") => {
            shapes.iter().map(selector_of_shape).collect()
        }
        // Badges differ only in their signs.
        Shape::Group { class, shapes, .. } if class.ends_with("-badge") => match shapes.last() {
            Some(Shape::Path { d, .. }) => format!(".{class} [d='{d}']"),
            _ => format!(".{class}"),
        },
        Shape::Group { class, .. } | Shape::Circle { class, .. } => of_classes(class),
        Shape::Path { class, .. } => of_classes(class),
        _ => String::new(),
    }
}

fn servers() -> Vec<Item> {
    let disc = || Shape::circle("disc", 8);
    let crown = || icon("crown", CROWN, (0, 0), "0.5");
    let timer = || Shape::path("timer", "M0-9A9 9 0 1 1-9 0");
    let fault = |path| group("fault-badge", vec![Shape::circle("", 9), Shape::path("", path)]);
    let value = |class, label: &str| {
        group(class, vec![Shape::path("plate", BOX), Shape::words("small", 0, 4, label.to_owned())])
    };
    let dot = |class, x| Shape::Circle { class, at: (x, 0), radius: 4 };
    let dots = vec![dot("vote-dot got", -12), dot("vote-dot", 0), dot("vote-dot", 12)];
    let colours = vec![
        Shape::path("term-sign term-1", "M-13-6h12V6h-12Z"),
        Shape::path("term-sign term-2", "M1-6h12V6H1Z"),
    ];
    let client = vec![Shape::circle("client-disc", 10), Shape::path("client-name", PERSON)];
    vec![
        (group("server term-1 leader", vec![disc(), crown()]), text::LEADER),
        (group("server term-1 candidate", vec![disc()]), text::CANDIDATE),
        (group("server term-1 follower", vec![disc()]), text::FOLLOWER),
        (group("server term-1 stopped", vec![disc(), Shape::path("halted", CROSS)]), text::CRASHED),
        (group("server leader outdated", vec![disc(), crown()]), text::LEGEND_OUTDATED),
        (group("", colours), text::LEGEND_TERM_COLOURS),
        (group("term-1", vec![Shape::circle("timer-track", 9), timer()]), text::LEGEND_ELECTION_TIMER),
        (group("term-1", vec![Shape::circle("term-sign", 5), timer()]), text::LEGEND_HEARTBEAT_TIMER),
        (group("term-1", dots), text::LEGEND_COUNT),
        (value("stored old", &service::OLD), text::LEGEND_OLD),
        (value("stored rebuilding", "x = ?"), text::LEGEND_UNKNOWN_VALUE),
        (group("client-token", client), text::LEGEND_CLIENT),
        (fault(UNPLUGGED), text::DISCONNECTED),
        (fault(SUSPENDED), text::PAUSED),
        (fault(FROZEN), text::FROZEN),
        (Shape::path("follows term-1", LINE), text::LEGEND_FOLLOWS),
        (Shape::path("link cut", LINE), text::LEGEND_CUT_LINK),
        (Shape::path("boundary", LINE), text::LEGEND_PARTITION),
        (Shape::circle("highlight", 9), text::LEGEND_HIGHLIGHT),
        (Shape::path("hatching", "M-16 6l8-12M-8 6l8-12M0 6l8-12M8 6l8-12"), text::LEGEND_NO_LEADER),
    ]
}

fn messages() -> Vec<Item> {
    let mut items: Vec<Item> =
        Glyph::ALL.into_iter().map(|glyph| (message(glyph.class(), glyph), name(glyph))).collect();
    items.push((message("glyph vote held", Glyph::VoteRequest), text::LEGEND_HELD));
    items
}

fn message(class: &'static str, glyph: Glyph) -> Shape {
    let arrow = Shape::path("arrowhead", glyph.arrow());
    if glyph == Glyph::Append {
        let shapes = vec![Shape::Cell { width: 32, height: 18 }, Shape::words("", 16, 14, "x=1".to_owned())];
        let cargo = Shape::Group { class: "cargo", transform: "translate(-21 -10)".to_owned(), shapes };
        return group("glyph append asks term-1", vec![arrow, cargo]);
    }
    let shapes = vec![arrow, Shape::path("outline", glyph.outline()), Shape::path("mark", glyph.mark())];
    Shape::Group { class, transform: "scale(0.85)".to_owned(), shapes }
}

fn name(glyph: Glyph) -> Label {
    match glyph {
        Glyph::VoteRequest => text::LEGEND_VOTE_REQUEST,
        Glyph::VoteGranted => text::LEGEND_VOTE_GRANTED,
        Glyph::VoteRefused => text::LEGEND_VOTE_REFUSED,
        Glyph::Append => text::LEGEND_APPEND,
        Glyph::Heartbeat => text::LEGEND_HEARTBEAT,
        Glyph::HeartbeatReply => text::LEGEND_HEARTBEAT_REPLY,
        Glyph::Appended => text::LEGEND_APPENDED,
        Glyph::AppendRefused => text::LEGEND_APPEND_REFUSED,
    }
}

fn entries() -> Vec<Item> {
    let conflict = vec![entry("entry on-disk conflicts", "x=1"), Shape::path("conflict-mark", "M-19 8H19")];
    let badge = |tone, sign| {
        group(tone, vec![group("operand-badge", vec![Shape::circle("", 9), Shape::path("", sign)])])
    };
    vec![
        (entry("entry term-1 committed", "x=1"), text::LEGEND_COMMITTED),
        (entry("entry term-1 on-disk", "x=1"), text::LEGEND_ON_DISK),
        (entry("entry term-1 in-memory", "x=1"), disk::UNSAVED),
        (entry("entry term-1 on-disk noop", &text::NOOP), text::LEGEND_NOOP),
        (entry("entry term-1 on-disk noop", "“x=1”"), text::LEGEND_NO_EFFECT),
        (group("retry-mark", vec![Shape::circle("", 7), Shape::path("", RETRY)]), text::LEGEND_RETRY),
        (group("", conflict), text::LEGEND_CONFLICTS),
        (entry("entry on-disk damaged", disk::DAMAGE_MARK), disk::DAMAGED),
        (Shape::path("lost-entry", BOX), text::LEGEND_LOST),
        (badge("operand yes", signs::EQUAL), text::LEGEND_MATCHES),
        (badge("operand no", signs::UNEQUAL), text::LEGEND_DIFFERS),
        (badge("operand yes", signs::TICK), text::LEGEND_COUNTED),
        (badge("operand undecided", signs::DISK), text::LEGEND_SAVING),
        (badge("operand undecided", signs::REPLY), text::LEGEND_REPLYING),
        (badge("operand undecided", signs::UNKNOWN), text::LEGEND_UNANSWERED),
    ]
}

fn entry(class: &'static str, command: &str) -> Shape {
    let shapes = vec![
        Shape::Cell { width: 43, height: 18 },
        Shape::words("entry-command", 22, 14, command.to_owned()),
    ];
    Shape::Group { class, transform: "translate(-22 -10)".to_owned(), shapes }
}

fn group(class: &'static str, shapes: Vec<Shape>) -> Shape {
    Shape::Group { class, transform: String::new(), shapes }
}
