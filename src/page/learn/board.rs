//! The [log view](raftglass_view::stage::board) on the page: the stage's own table, with a fixed size and with the
//! board's shapes behind it.

use crate::page::common::dom::measure::SCENE;
use crate::page::common::dom::query::{find, set_style};
use crate::page::common::widgets::memoized_component::{Part, part};
use crate::page::common::widgets::shapes::shapes;
use crate::page::stage::logs::{self, DrawOverLogs, FixedTable, Logs, Overlay};
use raftglass_script::script::{Concept, Line};
use raftglass_sim::World;
use raftglass_text::{self as text, Language};
use raftglass_view::common::views::{LogView, ServerView};
use raftglass_view::learn::learning::Learning;
use raftglass_view::stage::board::{Board, Layout, Plan, Table};
use raftglass_view::stage::geometry::Ring;
use raftglass_view::stage::logs::window::Window;
use raftglass_view::stage::reason::{Grid, Reason};
use std::rc::Rc;
use yew::{Html, html};

#[derive(Default)]
pub struct BoardState {
    /// The script and the language for which `plan` was made.
    planned_for: Option<(Vec<Line>, Language)>,
    plan: Option<Plan>,
    board: Option<Rc<Board>>,
    layout: Option<Layout>,
    /// The layout that the style sheet was last given.
    styled: Option<Layout>,
}

impl BoardState {
    pub fn refresh(&mut self, learning: &Learning, world: &World) {
        let scene = learning.scene().filter(|scene| scene.hides(Concept::Ring));
        let Some((scene, lines)) = scene.zip(learning.lines()) else {
            *self = BoardState::default();
            return;
        };
        let is_planned =
            |(planned, language): &(Vec<Line>, Language)| planned == lines && *language == text::language();
        if !self.planned_for.as_ref().is_some_and(is_planned) {
            (self.planned_for, self.plan) = (Some((lines.to_vec(), text::language())), Plan::of(lines));
        }
        if let Some(plan) = &mut self.plan {
            plan.make_room_for_experiment(world);
        }
        self.board = Some(Rc::new(Board::new(world, scene)));
    }

    pub fn plan(&self) -> Option<Plan> {
        self.plan
    }

    /// Fits the log view into a stage of this size, and returns its column of servers.
    pub fn lay_out(&mut self, width: f64, height: f64) -> Option<Ring> {
        self.layout = self.plan.map(|plan| Layout::new(plan, width as i32, height as i32));
        Some(self.layout?.ring(width, height))
    }

    /// Passes a new layout to `www/styles/stage/board.css`.
    pub fn after_render(&mut self) {
        let Some(layout) = self.layout.filter(|_| self.layout != self.styled) else { return };
        let Some(scene) = find(SCENE) else { return };
        self.styled = self.layout;
        let (left, top) = layout.origin();
        let lengths = [
            ("--table-left", left),
            ("--table-top", top),
            ("--table-width", layout.table_width()),
            ("--table-row", layout.row),
            ("--wrapped-words", layout.wrapped_height()),
            ("--label-font", layout.label),
            ("--entry-font", layout.entry_font),
            ("--name-font", layout.name_font()),
        ];
        for (name, pixels) in lengths {
            set_style(&scene, name, &format!("{pixels}px"));
        }
        if let Some((lines, _)) = &self.planned_for {
            set_style(&scene, "--answers", &max_answers(lines).to_string());
        }
    }

    pub fn view(&self, beside_ring: &logs::Props, reason: Option<Rc<Reason>>) -> Html {
        let (Some(plan), Some(layout), Some(board)) = (self.plan, self.layout, &self.board) else {
            return Html::default();
        };
        let narration = beside_ring.overlay.clone();
        let focus = narration.as_ref().and_then(|overlay| overlay.focus).or(board.focus());
        let marks =
            Marks { board: board.clone(), layout, servers: beside_ring.servers.clone(), reason, narration };
        let extent = layout.extent(board.used_columns(&beside_ring.logs));
        let props = logs::Props {
            fixed: Some(FixedTable { extent, row_height: layout.row, cell: layout.cell() }),
            overlay: Some(Overlay { focus, marks: Rc::new(marks) }),
            marked: Rc::default(),
            has_legend: false,
            ..beside_ring.clone()
        };
        let text_room = plan.text_room.class();
        let class = format!("board {text_room}{}", if plan.has_lane { " with-lanes" } else { "" });
        let labels = board.description();
        html! {
            <div {class}>
                <Logs ..props />
                if !labels.is_empty() {
                    <ul class="unseen">{ for labels.into_iter().map(|label| html! { <li>{ label }</li> }) }</ul>
                }
            </div>
        }
    }
}

/// Returns the largest number of answers to one question. The text below the table keeps room for them.
pub(super) fn max_answers(lines: &[Line]) -> usize {
    let questions = lines.split(|line| matches!(line, Line::Question(_)));
    questions.map(|lines| lines.iter().filter(|line| line.is_answer()).count()).max().unwrap_or_default()
}

/// The board's shapes, and the narration's marks in front of the cells.
struct Marks {
    board: Rc<Board>,
    layout: Layout,
    servers: Rc<[ServerView]>,
    reason: Option<Rc<Reason>>,
    narration: Option<Overlay>,
}

impl DrawOverLogs for Marks {
    fn draw(&self, grid: &Grid, logs: &[LogView]) -> Html {
        let drawing = Drawing {
            board: self.board.clone(),
            layout: self.layout,
            window: grid.window,
            servers: self.servers.clone(),
            logs: logs.to_vec(),
            reason: self.reason.clone(),
        };
        let grid = self.board.grid(&self.layout, grid.window);
        html! {
            <>
                { part(drawing) }
                { self.narration.as_ref().map(|overlay| overlay.marks.draw(&grid, logs)) }
            </>
        }
    }
}

#[derive(PartialEq)]
struct Drawing {
    board: Rc<Board>,
    layout: Layout,
    window: Window,
    servers: Rc<[ServerView]>,
    logs: Vec<LogView>,
    reason: Option<Rc<Reason>>,
}

impl Part for Drawing {
    fn view(&self) -> Html {
        let Drawing { board, layout, window, servers, logs, reason } = self;
        let table = Table { layout, window: *window, servers, logs };
        html! {
            <>
                <svg class="backdrop" aria-hidden="true">{ shapes(&board.backdrop(table, reason.as_deref())) }</svg>
                <svg class="row-labels" aria-hidden="true">{ shapes(&board.labels(table)) }</svg>
            </>
        }
    }
}
