//! Clicks and keyboard navigation in the diagram: select a message or a server, or seek to an event.

use super::{DiagramPanel, RunState};
use crate::page::message::timeline::TimelineMsg;
use crate::page::message::{Msg, Selection};
use crate::page::timeline::Timeline;
use raftglass_view::panels::diagram::{DiagramItem, Item};

impl DiagramPanel {
    /// Goes to the clicked arrow or mark, or else selects the lane's server.
    pub(super) fn click(&mut self, run: &RunState, timeline: &Timeline, (x, y): (f64, f64)) {
        if let Some(key) = self.item_under((x, y)) {
            (self.chosen, self.pointer) = (Some(key), None);
            self.go_to_chosen(run, timeline);
        } else if let Some(server) = self.visible(run, timeline).and_then(|(_, area)| area.server(y)) {
            run.on.emit(Msg::Select(Selection::Server(server)));
        }
    }

    /// Chooses the next or previous visible item; the last one if none is chosen.
    pub(super) fn choose_next(&mut self, run: &RunState, timeline: &Timeline, onward: bool) {
        let Some((diagram, area)) = self.visible(run, timeline) else { return };
        let mut order = diagram.items(&area, self.folds()).into_iter().map(|item| item.key());
        let next = match self.chosen {
            None => order.next_back(),
            Some(chosen) if onward => order.find(|key| *key > chosen),
            Some(chosen) => order.rfind(|key| *key < chosen),
        };
        if next.is_some() {
            (self.chosen, self.pointer) = (next, None);
        }
    }

    pub(super) fn go_to_chosen(&self, run: &RunState, timeline: &Timeline) {
        let Some((diagram, area)) = self.visible(run, timeline) else { return };
        let seek = |event| run.on.emit(TimelineMsg::Event(event).into());
        match self.chosen.and_then(|key| diagram.item(key, &area)) {
            Some(DiagramItem::Near(Item::Arrow(arrow))) => {
                // Only a message in flight can be selected: seek to right after it was sent.
                if !run.session.world().in_flight().any(|flight| flight.id == arrow.trip.id) {
                    let Some(event) = arrow.event else { return };
                    seek(event);
                }
                run.on.emit(Msg::Select(Selection::Message(arrow.trip.id)));
            }
            Some(DiagramItem::Near(Item::Mark(mark))) => seek(mark.event),
            Some(DiagramItem::Far(merged)) => seek(merged.mark.place.events),
            None => {}
        }
    }
}
