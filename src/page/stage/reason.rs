//! The marks in the logs: the operands of a decision, and the part whose name is under the pointer.

use super::logs::{DrawOverLogs, Overlay};
use crate::page::common::widgets::shapes::shapes;
use raftglass_raft::Index;
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::LogView;
use raftglass_view::stage::reason::{Grid, LogMarks, Part, Reason};
use std::ops::Range;
use std::rc::Rc;
use yew::{Html, html};

pub struct LogOverlay {
    reason: Option<Rc<Reason>>,
    pointed: Option<Part>,
    names: Names,
}

impl LogOverlay {
    /// Returns the marks as an overlay, or `None` if there are none.
    pub fn of(reason: Option<Rc<Reason>>, pointed: Option<Part>, names: Names) -> Option<Overlay> {
        let focus = match pointed {
            Some(Part::Entries(_, (first, _))) => Some(first),
            _ => reason.as_deref().and_then(Reason::focus),
        };
        (reason.is_some() || pointed.is_some())
            .then(|| Overlay { focus, marks: Rc::new(LogOverlay { reason, pointed, names }) })
    }
}

impl DrawOverLogs for LogOverlay {
    fn draw(&self, grid: &Grid, logs: &[LogView]) -> (Html, Option<Range<i32>>) {
        let LogMarks { shapes: mut marks, covered } =
            self.reason.as_ref().map(|reason| reason.log_marks(grid, logs, &self.names)).unwrap_or_default();
        marks.extend(self.pointed.and_then(|part| {
            let (server, span) = match part {
                Part::Server(server) => (server, (Index(1), logs.get(server.position())?.last().index)),
                Part::Entries(server, span) => (server, span),
            };
            grid.outline("highlight", server.position(), span)
        }));
        (html! { <svg class="operands" aria-hidden="true">{ shapes(&marks) }</svg> }, covered)
    }
}
