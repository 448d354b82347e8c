//! The narration's marks in the logs, and its words below them.

use super::beat;
use super::logs::{DrawOverLogs, Overlay};
use crate::page::common::widgets::shapes::shapes;
use raftglass_raft::{Index, ServerSet};
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::LogView;
use raftglass_view::stage::narration::BeatView;
use raftglass_view::stage::reason::{Grid, PicturePart, Reason, ReasonWords};
use raftglass_view::stage::service::LostWrite;
use std::rc::Rc;
use yew::{Html, html};

/// Renders a reason for the slot below the logs.
pub fn words(reason: &Reason, members: ServerSet, names: &Names) -> Html {
    slot(reason.words(members), names)
}

fn slot(words: ReasonWords, names: &Names) -> Html {
    let dots = words.dots.iter().map(|is_counted| html! { <i class={is_counted.then_some("got")} /> });
    html! {
        <p class={format!("reason-words {}", words.class())}>
            <b><span class="dots" aria-hidden="true">{ for dots }</span>{ names.substitute(words.title) }</b>
            <span>{ names.substitute(words.detail) }</span>
        </p>
    }
}

/// Everything that the narration marks in the picture.
#[derive(Clone, PartialEq, Default)]
pub struct Subjects {
    pub reason: Option<Rc<Reason>>,
    /// The part whose name is under the pointer.
    pub pointed: Option<PicturePart>,
    pub beat: Option<BeatView>,
    pub lost_writes: Vec<LostWrite>,
}

impl Subjects {
    /// Renders the contents of the slot below the logs.
    pub fn words(&self, members: ServerSet) -> Html {
        if let Some(view) = &self.beat
            && self.reason.is_none()
        {
            return beat::caption(view).unwrap_or_default();
        }
        let words = self
            .reason
            .as_ref()
            .map(|reason| reason.words(members))
            .or_else(|| self.lost_writes.last().map(LostWrite::words));
        words.map(|words| slot(words, &Names::default())).unwrap_or_default()
    }

    /// Returns the marks in the logs, or `None` if there are none.
    pub fn overlay(&self) -> Option<Overlay> {
        let focus = match (self.pointed, self.beat.as_ref().and_then(BeatView::entry)) {
            (Some(PicturePart::Entries(_, (index, _))), _) | (_, Some((_, index))) => Some(index),
            _ => self.reason.as_deref().and_then(Reason::focus),
        };
        (*self != Subjects::default()).then(|| Overlay { focus, marks: Rc::new(self.clone()) })
    }
}

impl DrawOverLogs for Subjects {
    fn draw(&self, grid: &Grid, logs: &[LogView]) -> Html {
        let mut marks =
            self.reason.as_ref().map(|reason| reason.log_marks(grid, logs).shapes).unwrap_or_default();
        marks.extend(self.pointed.and_then(|part| {
            let (server, span) = match part {
                PicturePart::Server(server) => {
                    (server, (Index(1), logs.get(server.position())?.last().index))
                }
                PicturePart::Entries(server, span) => (server, span),
            };
            grid.outline("highlight", server.position(), span)
        }));
        marks.extend(self.lost_writes.iter().filter_map(|write| write.outline(grid, logs)));
        let cursor = self.beat.as_ref().and_then(BeatView::entry);
        marks.extend(cursor.and_then(|(server, index)| {
            grid.outline("beat-frame cursor", server.position(), (index, index))
        }));
        html! {
            <>
                <svg class="operands" aria-hidden="true">{ shapes(&marks) }</svg>
                { self.beat.as_ref().and_then(|view| beat::row_frames(view, grid)) }
            </>
        }
    }
}
