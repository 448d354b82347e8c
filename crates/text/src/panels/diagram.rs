//! Texts of the space-time diagram.

use crate::Label;
use crate::common::decisions::Sentence;
use crate::common::sim_events::notification;
use crate::common::units::{grouped, milliseconds, seconds};
use crate::common::violations::violation;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::{Gist, LossReason, MessageSummary, Micros, NotificationKind, Violation};

pub use crate::timeline::term;

/// The accessible name of the space-time diagram's drawing.
pub const DIAGRAM: Label = label!("Space-time diagram");
/// The accessible name of the diagram's toolbar.
pub const CONTROLS: Label = label!("View of the diagram");
pub const ZOOM_IN: Label = label!("Zoom in");
pub const ZOOM_OUT: Label = label!("Zoom out");
pub const FIT: Label = label!("Whole run");
/// Label of the switch that keeps the space-time diagram scrolled to the newest events.
pub const FOLLOW: Label = label!("Follow");
pub const FOLLOW_ABOUT: Label = label!("Keep the newest events in view");
pub const ALL_MESSAGES: Label = label!("All messages");
pub const ALL_MESSAGES_ABOUT: Label =
    label!("Also show routine replies, messages to stopped servers, and disk writes");
pub const SAVE_SVG: Label = label!("Save as SVG");
pub const SAVE_PNG: Label = label!("Save as PNG");
pub const NOT_SAVED: Label = label!("The PNG could not be created. Save it as SVG instead.");
pub const SAVE_CANCELLED: Label =
    label!("The diagram was not saved. Keep it open until the earlier events have been replayed.");
pub const GATHERING: Label = label!("Replaying earlier events…");
/// Hint of the space-time diagram, shown while the pointer is not over an arrow or symbol.
pub const HINT: Label =
    label!("Point at an arrow or a symbol to see what it is. Click it to go to that moment.");
/// Hint shown while the space-time diagram is zoomed out too far for single messages.
pub const FAR_HINT: Label =
    label!("The shading of a lane shows how many messages its server sent. Zoom in to see single messages.");
/// Accessible name of the list of the latest events in the diagram, for screen readers.
pub const LATEST: Label = label!("Latest events in view");
/// Keyboard instructions for the space-time diagram, for screen readers.
pub const KEYS: Label = label!(
    "Left and right: move through time. Up and down: previous or next event. Enter: go to that moment. \
     Plus and minus: zoom. 0: whole run. End: now."
);

/// The words in the strip of terms, in the lanes, and above the links' delays.
pub const ELECTION: Label = label!("election");
pub const COMMITS: Label = label!("commits");
pub const CRASHES: Label = label!("crashes");
pub const RESTARTS: Label = label!("restarts");
pub const NEWER_LOG: Label = label!("newer log");
pub const DELAYS: Label = label!("delay in ms");

pub fn in_election(term: &str) -> String {
    t!("{term}: election", term)
}

pub fn without_leader(term: &str) -> String {
    t!("{term}: no leader", term)
}

pub fn votes(candidate: ServerId) -> String {
    t!("votes {candidate}", candidate)
}

pub fn pre_votes(candidate: ServerId) -> String {
    t!("would vote {candidate}", candidate)
}

/// Joins a word that ends with a colon, and its explanation. A Chinese colon includes its space.
pub fn joined(word: &str, explanation: &str) -> String {
    format!("{word}{}{explanation}", if word.is_ascii() { " " } else { "" })
}

pub fn other_delays(millis: &str) -> String {
    t!("others: {millis}", millis)
}

/// Formats a number of milliseconds without its unit. Only a number below 10 may have a decimal.
pub fn millis(time: Micros) -> String {
    let unit = if time.0 < 10_000 { 100 } else { 1_000 };
    exact_millis(Micros((time.0 + unit / 2) / unit * unit))
}

pub fn exact_millis(time: Micros) -> String {
    let number = format!("{}.{:03}", time.0 / 1_000, time.0 % 1_000);
    number.trim_end_matches('0').trim_end_matches('.').to_owned()
}

pub fn with_unit(millis: &str) -> String {
    format!("{millis} ms")
}

/// Formats the time that a fold of the axis leaves out.
pub fn fold_length(time: Micros) -> String {
    if time.0 < 1_000_000 {
        with_unit(&millis(time))
    } else {
        format!("{} s", millis(Micros(time.0 / 1_000)))
    }
}

/// Describes an event of a figure for screen readers, at its time on the axis.
pub fn event(event: &NotificationKind, at: Micros) -> String {
    format!("{}: {}", with_unit(&millis(at)), notification(event).sentence)
}

pub fn timer_due(server: ServerId, left: Micros) -> String {
    t!("{server}'s timer expires in {millis} ms.", server, millis = millis(left))
}

pub fn link_delay(one: ServerId, other: ServerId, delay: Micros) -> String {
    t!("A message between {one} and {other} takes {millis} ms.", one, other, millis = exact_millis(delay))
}

pub fn other_links(delay: Micros) -> String {
    t!("Other messages take {millis} ms.", millis = exact_millis(delay))
}

/// An item in the legend of an exported space-time diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Key {
    Request,
    Vote,
    Entries,
    Heartbeat,
    /// The arrow of a reply of any kind.
    Answer,
    /// The arrow of a lost message.
    Lost,
    /// The indicator of the number of messages sent, when zoomed out.
    Traffic,
    /// The indicator of the number of lost messages, when zoomed out.
    Losses,
    Crash,
    Leader,
    Candidate,
    Follower,
    Stopped,
    Timeout,
    /// The symbol of a disk write that became durable.
    Durable,
    Commit,
}

/// Returns the label of a legend item.
pub fn key(key: Key) -> &'static str {
    match key {
        Key::Request => t!("request"),
        Key::Vote => t!("vote"),
        Key::Entries => t!("entries"),
        Key::Heartbeat => t!("heartbeat"),
        Key::Answer => t!("reply"),
        Key::Lost | Key::Losses => t!("lost"),
        Key::Traffic => t!("messages sent"),
        Key::Crash => t!("crash"),
        Key::Leader => t!("leader"),
        Key::Candidate => t!("candidate"),
        Key::Follower => t!("follower"),
        Key::Stopped => t!("stopped"),
        Key::Timeout => t!("timeout"),
        Key::Durable => t!("durable"),
        Key::Commit => t!("commitIndex"),
    }
}

/// Formats a label of the time axis.
pub fn tick(at: Micros) -> String {
    match at.0 % 1_000 {
        0 => format!("{} ms", grouped(at.0 / 1_000)),
        _ => milliseconds(at.0),
    }
}

/// Returns the diagram's description for screen readers.
pub fn summary(from: Micros, to: Micros, messages: usize, lost: usize) -> String {
    let (from, to) = (seconds(from.0), seconds(to.0));
    let messages = grouped(messages as u64);
    t!("Space-time diagram from {from} to {to}: messages {messages}, lost {lost}.", from, to, messages, lost)
}

/// Returns the diagram's description for screen readers when it is zoomed out too far for single messages.
pub fn summary_from_afar(from: Micros, to: Micros, elections: u64, crashes: u64, commits: u64) -> String {
    t!(
        "Space-time diagram from {from} to {to}, overview: elections {elections}, crashes {crashes}, \
         commits {commits}.",
        from = seconds(from.0),
        to = seconds(to.0),
        elections = grouped(elections),
        crashes = grouped(crashes),
        commits = grouped(commits)
    )
}

/// Returns the tooltip of a period in which a server has one role and term, in its row of the space-time
/// diagram.
pub fn lane(server: ServerId, role: Key, term: Term, from: Micros, to: Micros) -> String {
    t!(
        "{server}: {role}, term {term}, from {from} to {to}.",
        server,
        role = key(role),
        term,
        from = seconds(from.0),
        to = seconds(to.0)
    )
}

/// The outcome of a message in the space-time diagram. Durations are measured from when it was sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ended {
    Flying,
    Held,
    Received(Micros),
    Lost(Micros, LossReason),
}

/// Returns the tooltip of a message's arrow in the space-time diagram: kind, send time and outcome.
pub fn message(trip: &MessageSummary, sent: Micros, ended: Ended) -> Sentence {
    let MessageSummary { from, to, term, .. } = *trip;
    let (what, sent) = (message_kind(trip), seconds(sent.0));
    let sentence = match ended {
        Ended::Flying => {
            t!("{from} → {to}: {what} of term {term}, sent at {sent}, in flight.", from, to, what, term, sent)
        }
        Ended::Held => {
            t!("{from} → {to}: {what} of term {term}, sent at {sent}, held back.", from, to, what, term, sent)
        }
        Ended::Received(after) => {
            let after = milliseconds(after.0);
            t!(
                "{from} → {to}: {what} of term {term}, sent at {sent}, received {after} later.",
                from,
                to,
                what,
                term,
                sent,
                after
            )
        }
        Ended::Lost(after, why) => {
            let (after, why) = (milliseconds(after.0), loss_reason(why));
            t!(
                "{from} → {to}: {what} of term {term}, sent at {sent}, lost {after} later: {why}.",
                from,
                to,
                what,
                term,
                sent,
                after,
                why
            )
        }
    };
    Sentence::new("", sentence)
}

fn message_kind(trip: &MessageSummary) -> String {
    let kind = trip.kind.name();
    match trip.gist {
        _ if trip.is_heartbeat() => t!("AppendEntries (heartbeat)").to_owned(),
        Gist::Agrees => t!("{kind} (yes)", kind),
        Gist::Refuses => t!("{kind} (no)", kind),
        Gist::Asks | Gist::Heartbeat => kind.to_owned(),
    }
}

fn loss_reason(why: LossReason) -> &'static str {
    match why {
        LossReason::Chance => t!("random loss"),
        LossReason::Disconnected => t!("a server is disconnected"),
        LossReason::Cut => t!("the link is cut"),
        LossReason::ReceiverStopped => t!("the receiver is down"),
        LossReason::Dropped => t!("it was dropped"),
        LossReason::Reloaded => t!("the page was reloaded"),
    }
}

/// Returns the tooltip of an event's symbol in the space-time diagram: its time and description.
pub fn mark(event: &NotificationKind, at: Micros) -> Sentence {
    let Sentence { section, sentence } = notification(event);
    Sentence::new(section, format!("{}: {sentence}", seconds(at.0)))
}

/// Returns the tooltip of a safety violation.
pub fn broken(found: &Violation) -> Sentence {
    let Sentence { section, sentence } = violation(found);
    Sentence::new(section, format!("{}: {sentence}", seconds(found.at.0)))
}

/// Returns the title of an exported space-time diagram, with its range of virtual time.
pub fn title(from: Micros, to: Micros) -> String {
    t!("Raft from {from} to {to}", from = seconds(from.0), to = seconds(to.0))
}

/// Returns the caption that identifies the run in an exported diagram. `engine` is the simulator's version.
pub fn origin(seed: u64, servers: u8, engine: u32, actions: usize) -> String {
    t!(
        "Raftglass · seed {seed} · servers {servers} · actions {actions} · engine {engine}",
        seed,
        servers,
        actions,
        engine
    )
}
