//! Clicks and keyboard navigation in the diagram: select a message or a server, or seek to an event.

use super::{DiagramPanel, RunState};
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::message::{Msg, Selection};
use crate::page::timeline::Timeline;
use raftglass_view::panels::diagram::{DiagramItem, Item};

impl DiagramPanel {
    /// Seeks to the clicked message arrow or event icon, or else selects the server whose row was clicked.
    /// The position is in CSS pixels.
    pub(super) fn click(&mut self, run: &RunState, timeline: &Timeline, (x, y): (f64, f64)) {
        if let Some(key) = self.item_under((x, y)) {
            (self.selected_item, self.pointer) = (Some(key), None);
            self.seek_to_selected(run, timeline);
        } else if let Some(server) = self.visible_diagram(run, timeline).and_then(|(_, area)| area.server(y))
        {
            run.on.emit(Msg::Select(Selection::Server(server)));
        }
    }

    /// Selects the next or previous visible arrow or icon, or the last one if none is selected.
    pub(super) fn select_adjacent(&mut self, run: &RunState, timeline: &Timeline, forward: bool) {
        let Some((diagram, area)) = self.visible_diagram(run, timeline) else { return };
        let mut keys = diagram.items(&area, self.shows_all()).into_iter().map(|item| item.key());
        let next = match self.selected_item {
            None => keys.next_back(),
            Some(selected) if forward => keys.find(|key| *key > selected),
            Some(selected) => keys.rfind(|key| *key < selected),
        };
        if next.is_some() {
            (self.selected_item, self.pointer) = (next, None);
        }
    }

    /// Seeks to the selected arrow or icon. For an arrow, also opens its message in the inspector.
    pub(super) fn seek_to_selected(&self, run: &RunState, timeline: &Timeline) {
        let Some((diagram, area)) = self.visible_diagram(run, timeline) else { return };
        let seek = |event| run.on.emit(TimelineMsg::SeekEvent(event).into());
        match self.selected_item.and_then(|key| diagram.item(key, &area)) {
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
