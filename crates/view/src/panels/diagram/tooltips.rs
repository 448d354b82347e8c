//! The tooltips of the diagram's messages and marks, and its summary for screen readers.

use super::chart::{Arrow, Chart, End, MarkSubject};
use super::hit_test::Item;
use raftglass_sim::Micros;
use raftglass_text::Sentence;
use raftglass_text::panels::diagram as text;

#[must_use]
pub fn tooltip(item: &Item) -> Sentence {
    match item {
        Item::Arrow(arrow) => message_tooltip(arrow),
        Item::Mark(mark) => match &mark.subject {
            MarkSubject::Notification(kind) => text::mark(kind, mark.at),
            MarkSubject::Violation(violation) => text::broken(violation),
        },
    }
}

fn message_tooltip(arrow: &Arrow) -> Sentence {
    let sent = arrow.sent;
    let ended = match arrow.end {
        End::Flying => text::Ended::Flying,
        End::Held { .. } => text::Ended::Held,
        End::Received { at } => text::Ended::Received(at.since(sent)),
        End::Lost { at, why } => text::Ended::Lost(at.since(sent), why),
    };
    text::message(&arrow.trip, sent, ended)
}

/// Returns a sentence that counts the sent and lost messages in a time range, for screen readers.
#[must_use]
pub fn summary(chart: &Chart, from: Micros, to: Micros) -> String {
    let (mut messages, mut lost) = (0, 0);
    for arrow in chart.arrows(from, to) {
        messages += 1;
        lost += usize::from(arrow.is_lost());
    }
    text::summary(from, to.min(chart.to), messages, lost)
}
