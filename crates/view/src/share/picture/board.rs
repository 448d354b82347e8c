//! Draws the log view as a still picture.

use super::recording::Frame;
use super::still::{self, Drawn, markup};
use super::{disks, svg};
use crate::common::shape::Shape;
use crate::learn::scene::Scene;
use crate::stage::board::{Board, Layout, Plan, Table};
use crate::stage::logs::command_label::{KeyForms, short_form};
use crate::stage::logs::window::Window;
use crate::stage::reason::Reason;
use crate::stage::service::LostWrite;
use raftglass_raft::Index;
use raftglass_sim::World;
use std::fmt::Write as _;

/// The size into which the table is fitted, and the picture's border around it, in CSS pixels.
const MAX_SIZE: (i32, i32) = (1040, 520);
const BORDER: i32 = 12;
/// The width of a laptop's screen, up to which the picture grows before it crops the logs.
const MAX_CROWDED_WIDTH: i32 = 1440;

pub fn draw(world: &World, frame: &Frame, reason: Option<&Reason>, scene: &Scene, mut plan: Plan) -> Drawn {
    plan.make_room_for_experiment(world);
    let (board, logs) = (Board::new(world, scene), &frame.logs);
    let [usual, wide] = [MAX_SIZE.0, MAX_CROWDED_WIDTH].map(|width| Layout::new(plan, width, MAX_SIZE.1));
    let layout = if usual.shows_all(board.used_columns(logs)) { usual } else { wide };
    let layout = layout.moved(BORDER - layout.left, BORDER - layout.upper_edge());
    let (width, mut height) = (layout.width() + 2 * BORDER, layout.height() + 2 * BORDER);
    let ring = layout.ring(width.into(), height.into());

    let newest = board.used_columns(logs).saturating_sub(layout.columns) + 1;
    let first =
        reason.and_then(Reason::focus).or(board.focus()).map_or(newest, |index| index.0.clamp(1, newest));
    let window = Window { first, columns: layout.columns, cut: 0.0, column: layout.column.into() };
    let table = Table { layout: &layout, window, servers: &frame.servers, logs };

    let mut svg = Shape::path("backdrop", format!("M0 0H{width}V{height}H0Z")).to_string();
    svg += &markup(&board.backdrop(table, reason));
    svg += &cells(table);
    svg += &still::servers(&ring, frame, scene.servers);
    svg += &still::messages(world, &ring, scene);
    let words = reason.map(|reason| reason.words(world.members()));
    if let Some(words) = words.or_else(|| frame.lost_writes.last().map(LostWrite::words)) {
        let ((x, y), grid) = (layout.origin(), board.grid(&layout, window));
        let mut marks = reason.map(|reason| reason.log_marks(&grid, logs).shapes).unwrap_or_default();
        marks.extend(frame.lost_writes.iter().filter_map(|write| write.outline(&grid, logs)));
        let inset = BORDER + disks::PADDING;
        let (words, words_height) = disks::reason(&words, width - 2 * inset, height);
        let _ = write!(svg, "<g transform=\"translate({x} {y})\">{}</g>", markup(&marks));
        let _ = write!(svg, "<g transform=\"translate({inset} 0)\">{words}</g>");
        height += words_height + BORDER;
    }
    svg += &markup(&board.labels(table));
    let markup = format!("<g class=\"board\">{svg}</g>");
    Drawn { markup, style: font_sizes(&layout), description: board.description(), width, height }
}

fn cells(Table { layout, window, logs, .. }: Table) -> String {
    let (cell, mut svg) = (layout.cell(), String::new());
    let keys = KeyForms::of(logs, &window, cell, &short_form);
    for (number, index) in (0..).zip(window.first..window.first + window.columns) {
        let x = f64::from(layout.cells + number * layout.column);
        let rows = (0..).map(|row| layout.top + row * layout.row).zip(logs);
        svg::log_column(
            Index(index),
            number == 0,
            x,
            cell,
            (&keys, &short_form),
            rows,
            &mut |class, part| {
                let _ = write!(svg, "<g class=\"{class}\">{part}</g>");
            },
        );
    }
    svg
}

fn font_sizes(layout: &Layout) -> String {
    let (label, entry, name) = (layout.label, layout.entry_font, layout.name_font());
    let [large, small, band] = [label * 115 / 100, label * 85 / 100, entry * 8 / 10].map(|size| size.max(12));
    format!(
        ".board{{--label:{label}px;--large:{large}px;--small:{small}px;--entry:{entry}px;--band:{band}px;--name:{name}px}}\n"
    )
}
