//! The words of a reason, and the marks in the logs: its operands, and the part whose name is under the pointer.

use super::logs::{DrawOverLogs, Overlay};
use crate::page::common::widgets::shapes::shapes;
use raftglass_raft::{Index, ServerSet};
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::LogView;
use raftglass_view::stage::reason::{Grid, Part, Reason};
use std::rc::Rc;
use yew::{Html, html};

/// Renders the contents of the slot below the logs.
pub fn words(reason: &Reason, members: ServerSet, names: &Names) -> Html {
    let words = reason.words(members);
    html! {
        <p class={format!("reason-words {}", words.class())}>
            <b><span class="dots" aria-hidden="true">{ words.dots }</span>{ names.substitute(words.title) }</b>
            <span>{ names.substitute(words.detail) }</span>
        </p>
    }
}

pub struct LogOverlay {
    reason: Option<Rc<Reason>>,
    pointed: Option<Part>,
}

impl LogOverlay {
    /// Returns the marks as an overlay, or `None` if there are none.
    pub fn of(reason: Option<Rc<Reason>>, pointed: Option<Part>) -> Option<Overlay> {
        let focus = match pointed {
            Some(Part::Entries(_, (first, _))) => Some(first),
            _ => reason.as_deref().and_then(Reason::focus),
        };
        (reason.is_some() || pointed.is_some())
            .then(|| Overlay { focus, marks: Rc::new(LogOverlay { reason, pointed }) })
    }
}

impl DrawOverLogs for LogOverlay {
    fn draw(&self, grid: &Grid, logs: &[LogView]) -> Html {
        let mut marks =
            self.reason.as_ref().map(|reason| reason.log_marks(grid, logs).shapes).unwrap_or_default();
        marks.extend(self.pointed.and_then(|part| {
            let (server, span) = match part {
                Part::Server(server) => (server, (Index(1), logs.get(server.position())?.last().index)),
                Part::Entries(server, span) => (server, span),
            };
            grid.outline("highlight", server.position(), span)
        }));
        html! { <svg class="operands" aria-hidden="true">{ shapes(&marks) }</svg> }
    }
}
