//! The diagram's tooltip, which is shown beside the toolbar, and the same sentences as a list for screen readers.

use super::{DiagramPanel, RunState};
use crate::page::common::widgets::memoized_component::Part;
use crate::page::timeline::{Timeline, labels};
use raftglass_text::Sentence;
use raftglass_text::panels::diagram as text;
use raftglass_view::panels::diagram::{DiagramItem, Key, tooltip};
use std::rc::Rc;
use yew::{AttrValue, Html, html};

const MAX_LINES: usize = 24;

pub struct Tooltip {
    /// The arrow or icon to highlight; `None` if the tooltip describes a server's row.
    pub key: Option<Key>,
    pub text: Sentence,
}

impl DiagramPanel {
    /// Returns the tooltip of the arrow or icon under the pointer, or else of the selected one, or else of
    /// the server's row under the pointer.
    pub(super) fn find_tooltip(&self, run: &RunState, timeline: &Timeline) -> Option<Tooltip> {
        let (diagram, area) = self.visible_diagram(run, timeline)?;
        let key = self.pointer.and_then(|point| self.item_under(point)).or(self.selected_item);
        let item = key.and_then(|key| diagram.item(key, &area));
        if let Some(item) = item.filter(|item| item.is_within(area.window, diagram.now())) {
            return Some(Tooltip { key: Some(item.key()), text: describe(&item, run, timeline) });
        }
        let (x, y) = self.pointer?;
        let lane = diagram.lane_tooltip(area.server(y)?, area.at(x))?;
        Some(Tooltip { key: None, text: Sentence::new("", lane) })
    }

    /// Returns descriptions of the latest visible arrows and icons for screen readers, newest first. Returns
    /// `None` unless the diagram has the focus and the run is paused.
    pub(super) fn describe_latest(&self, run: &RunState, timeline: &Timeline) -> Option<Rc<[AttrValue]>> {
        if !self.focused || run.playback.playing {
            return None;
        }
        let (diagram, area) = self.visible_diagram(run, timeline)?;
        let latest = diagram.items(&area, self.shows_all()).into_iter().rev().take(MAX_LINES);
        Some(latest.map(|item| AttrValue::from(describe(&item, run, timeline).sentence)).collect())
    }
}

fn describe(item: &DiagramItem, run: &RunState, timeline: &Timeline) -> Sentence {
    let record = timeline.past_access().head(run.session).record();
    match item {
        DiagramItem::Near(item) => tooltip(item),
        DiagramItem::Far(merged) => Sentence::new("", labels::mark(&merged.mark, merged.count, record)),
    }
}

#[derive(PartialEq)]
pub struct ScreenReaderList {
    pub lines: Rc<[AttrValue]>,
}

impl Part for ScreenReaderList {
    fn view(&self) -> Html {
        if self.lines.is_empty() {
            return Html::default();
        }
        html! {
            <section class="unseen" aria-label={text::LATEST}>
                <ol>{ for self.lines.iter().map(|line| html! { <li>{ line }</li> }) }</ol>
            </section>
        }
    }
}
