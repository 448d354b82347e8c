//! Lays out a still picture for slides and paper: the sentence above, and the ring beside the logs.

use super::disks::{self, HEADING_HEIGHT, NAMES_WIDTH};
use super::recording::{Flight, Frame, failure};
use super::svg::{self, HEADER_HEIGHT, LINE_HEIGHT, SIDE_MARGIN};
use super::{Picture, attributes, board, message, scene_marks};
use crate::common::server_names::Names;
use crate::common::shape::{Shape, one_decimal};
use crate::common::views::LogView;
use crate::learn::scene::Scene;
use crate::panels::diagram::{self, Figure};
use crate::share::storyboard::steps::{self, StepError};
use crate::stage::board::Plan;
use crate::stage::geometry::Ring;
use crate::stage::logs::cell::{self, Cell};
use crate::stage::logs::command_label;
use crate::stage::logs::indexes;
use crate::stage::logs::window::{COLUMN, Window};
use crate::stage::moving::WHOLE;
use crate::stage::narration::Story;
use crate::stage::outlines::arc;
use crate::stage::reason::{Reason, ReasonWords};
use crate::stage::server_shape::ServerShape;
use crate::stage::service::{LostWrite, ServiceView};
use raftglass_raft::{Index, ServerSet};
use raftglass_script::script::{Challenge, Concept, Detail, Line, Script};
use raftglass_sim::{InFlight, World};
use raftglass_text::share::picture as text;
use std::fmt::Write as _;
use std::ops::RangeInclusive;

const STYLE: &str = include_str!("still.css");

/// Height of a log, including the gap below it. This and the following lengths are in CSS pixels.
const ROW_HEIGHT: i32 = 46;
const CELL: Cell =
    Cell { column: 0.0, height: 39, letter: cell::LETTER, has_term: true, has_only_term: false };
const MIN_LOGS_WIDTH: i32 = 220;
/// Width of the cells above which their commands are shortened, and that above which the logs are cropped.
const ROOMY_LOGS_WIDTH: i32 = 420;
const MAX_LOGS_WIDTH: i32 = 640;
const MIN_COLUMN: i32 = 32;
/// Numbers of characters to which a long command is shortened, if the columns are crowded and if they are not.
const MIN_LETTERS: usize = 6;
const MAX_LETTERS: usize = 14;
/// The size into which the time view is fitted.
const DIAGRAM_SIZE: (f64, f64) = (960.0, 480.0);
/// Maximum number of messages drawn, which bounds the file's size if the network is flooded.
const MAX_MESSAGES: usize = 200;

/// Renders the current state of `world` as an SVG in light colours, without animation, CSS or IDs. `title` is
/// for screen readers; `None` generates one.
#[must_use]
pub fn still(world: &World, title: Option<String>) -> Picture {
    let failure = failure(world, true);
    let story = Story::of_moment(world).filter(|_| failure.is_none());
    let frame = Frame::new(world, failure.or_else(|| story.as_ref().map(Story::sentence)));
    let reason = story.and_then(|story| story.current_reason(world));
    let cluster = Drawn::cluster(
        world,
        &frame,
        reason.as_ref(),
        &Scene { has_logs: true, details: vec![Detail::Votes], ..Scene::default() },
    );
    let width = cluster.width;

    let sentence = frame.sentence_or_default();
    // Pixels per unit of line width, which underestimates Chinese characters.
    let unit = if sentence.sentence.chars().any(|letter| letter >= '\u{2e80}') { 4.9 } else { 4.3 };
    let lines = svg::sentence_lines(&sentence, (f64::from(width - 2 * SIDE_MARGIN) / unit) as usize);
    let top = LINE_HEIGHT * (lines.len().max(2) as i32 + 1);
    let height = top + cluster.height + 16;

    let title = title.unwrap_or_else(|| text::still_title(frame.servers.len(), world.now()));
    let description = [vec![sentence.sentence.clone()], cluster.description].concat().join(" ");
    let markup = format!(
        "{}{}<path class=\"row-line\" d=\"M1 {top}.5H{}\"/><g class=\"told\">{}</g>\
         <g transform=\"translate(0 {})\">{}</g></svg>\n",
        svg::header(width, height, &title, &description),
        svg::sheet(width, height),
        width - 1,
        lines.concat(),
        top + 8,
        cluster.markup,
    );
    finish(&markup, "", title)
}

/// The kind of picture that a script has, with the results of its dry run.
#[derive(Clone, Debug)]
pub enum ScriptView {
    Ring,
    Logs(Plan),
    Time(Box<diagram::Story>),
}

impl ScriptView {
    #[must_use]
    pub fn of(lines: &[Line]) -> ScriptView {
        match diagram::Story::of(lines) {
            Some(story) => ScriptView::Time(Box::new(story)),
            None => Plan::of(lines).map_or(ScriptView::Ring, ScriptView::Logs),
        }
    }
}

/// Renders a step of a lesson, or a challenge, like [`still`], with the parts and highlights of `scene`. It has no
/// sentence.
pub fn still_of_scene(world: &World, scene: &Scene, view: &ScriptView) -> Picture {
    let mut frame =
        Frame { service: ServiceView::of(world, scene.service.clone()), ..Frame::new(world, None) };
    frame.servers.iter_mut().for_each(|view| *view = scene.server(view));
    if scene.service.hides_conclusions || scene.is_playable {
        frame.logs.iter_mut().for_each(|log| log.agrees = log.last().index);
    }
    if scene.service.hides_conclusions {
        frame.lost_writes.clear();
    }
    let reason = reason_in(scene, world);
    let Drawn { markup, style, description, width, height } = match view {
        ScriptView::Logs(plan) => board::draw(world, &frame, reason.as_ref(), scene, *plan),
        ScriptView::Time(story) if let Some(figure) = Figure::new(story, world, scene) => {
            Drawn::diagram(&figure, DIAGRAM_SIZE, reason.map(|reason| reason.words(world.members())))
        }
        _ => Drawn::cluster(world, &frame, reason.as_ref(), scene),
    };
    let title = scene.title.clone().unwrap_or_else(|| text::still_title(frame.servers.len(), world.now()));
    let header = svg::header(width, height, &title, &description.join(" "));
    let markup =
        if scene.hidden.is_empty() { markup } else { format!("<g class=\"{}\">{markup}</g>", scene.class()) };
    finish(&format!("{header}{markup}</svg>\n"), &style, title)
}

/// Returns the reason that the page draws in a scene.
fn reason_in(scene: &Scene, world: &World) -> Option<Reason> {
    if scene.is_playable {
        return scene.reason.clone();
    }
    if !scene.is_lesson() {
        return Story::of_moment(world)?.current_reason(world);
    }
    // A lesson chooses its marks, since they could give an answer away.
    if scene.details.contains(&Detail::Reason) { Story::latest_reason(world) } else { None }
}

/// Renders a moment of a script's run with the script's picture. If the run `has_ended`, that is its last step. A
/// challenge that has not ended highlights its first goal.
#[must_use]
pub fn still_of_script(world: &World, script: &Script, has_ended: bool, title: Option<String>) -> Picture {
    let scene = match Challenge::with_optional_goals(script) {
        Some(challenge) => Scene::of_challenge(&challenge, if has_ended { challenge.goals.len() } else { 0 }),
        None if has_ended && script.is_for_readers() => Scene::at_end(script, world),
        None if script.changes_picture() => Scene::after(&script.lines, 0),
        // No step describes this moment, so it gets the narration.
        None => return still(world, title),
    };
    still_of_scene(world, &Scene { title, ..scene }, &ScriptView::of(&script.lines))
}

/// Renders the step with this `number`, starting at 1, as the script's storyboard does.
///
/// # Errors
/// Returns the errors of [`steps::at`].
pub fn still_of_step(
    script: &Script,
    number: usize,
    title: Option<String>,
    max_events: u64,
) -> Result<Picture, StepError> {
    let (world, scene) = steps::at(script, number, max_events)?;
    Ok(still_of_scene(&world, &Scene { title, ..scene }, &ScriptView::of(&script.lines)))
}

/// Renders a moment of the time view at a size in CSS pixels, such as a phone's.
#[must_use]
pub fn still_of_figure(figure: &Figure, size: (f64, f64), title: String) -> Picture {
    let Drawn { markup, style, description, width, height } = Drawn::diagram(figure, size, None);
    let header = svg::header(width, height, &title, &description.join(" "));
    finish(&format!("{header}{markup}</svg>\n"), &style, title)
}

fn finish(markup: &str, own_style: &str, title: String) -> Picture {
    Picture { svg: with_attributes(markup, own_style), title, millis: 0 }
}

/// Replaces the classes in `markup` with the light colours of a still picture, and with the rules in `own_style`.
pub(crate) fn with_attributes(markup: &str, own_style: &str) -> String {
    attributes::apply(&[svg::STYLE, STYLE, own_style].concat(), markup)
}

/// Markup with its size.
#[derive(Default)]
pub(super) struct Drawn {
    pub markup: String,
    /// The CSS rules that depend on the layout.
    pub style: String,
    /// The sentences for screen readers.
    pub description: Vec<String>,
    pub width: i32,
    pub height: i32,
}

impl Drawn {
    /// Draws the time view, with the words of a `reason` below it.
    fn diagram(figure: &Figure, size: (f64, f64), reason: Option<ReasonWords>) -> Drawn {
        let drawn = figure.draw(size.0, size.1);
        let (mut svg, area) = (drawn.svg(), drawn.area);
        let (width, mut height) = (area.width as i32, area.height as i32 + 4);
        if let Some(words) = reason {
            let inset = SIDE_MARGIN + disks::PADDING;
            let (words, words_height) = disks::reason(&words, width - 2 * inset, height + 12);
            let _ = write!(svg, "<g transform=\"translate({inset} 0)\">{words}</g>");
            height += words_height + 24;
        }
        let markup = Shape::path("backdrop", format!("M0 0H{width}V{height}H0Z")).to_string() + &svg;
        Drawn {
            markup,
            style: diagram::STYLE.to_owned(),
            description: figure.description().to_vec(),
            width,
            height,
        }
    }

    /// Draws the ring beside the logs.
    fn cluster(world: &World, frame: &Frame, reason: Option<&Reason>, scene: &Scene) -> Drawn {
        let count = frame.servers.len();
        let (ring_width, height) = match count {
            ..=5 => (440, 400),
            6..=7 => (530, 470),
            _ => (600, 530),
        };
        let ring = Ring::round(count, f64::from(ring_width), f64::from(height));
        let has_logs =
            scene.has_logs || reason.is_some() || frame.logs.iter().any(|log| log.last().index > Index::ZERO);
        let logs = if has_logs && !scene.hides(Concept::Logs) {
            logs(frame, reason, scene)
        } else {
            Drawn::default()
        };
        let height = height.max(HEADING_HEIGHT + logs.height + 8);
        let logs_left = ring_width + SIDE_MARGIN;
        let [behind, in_front] =
            svg::service(&ring, frame, !scene.service.hides_conclusions).map(|parts| parts.concat());
        let marks =
            markup(&reason.map(|reason| reason.ring_marks(&ring, world.members())).unwrap_or_default());
        let markup = format!(
            "{behind}{}{}{}{marks}{in_front}<g transform=\"translate({logs_left} {})\">{}</g>",
            markup(&svg::lines(&ring, frame)),
            messages(world, &ring, scene),
            servers(&ring, frame, scene.servers),
            (height + HEADING_HEIGHT - logs.height) / 2,
            logs.markup,
        );
        let (width, description) = (logs_left + logs.width + SIDE_MARGIN, frame.service.description());
        Drawn { markup, description, width, height, ..Drawn::default() }
    }
}

pub(super) fn markup(shapes: &[Shape]) -> String {
    shapes.iter().map(Shape::to_string).collect()
}

pub(super) fn servers(ring: &Ring, frame: &Frame, highlighted: ServerSet) -> String {
    let (names, mut svg) = (Names::default(), String::new());
    for ((view, timer), at) in frame.servers.iter().zip(&frame.timers).zip(&ring.servers) {
        let shape = ServerShape {
            view,
            radius: ring.radius.round() as i32,
            names: &names,
            is_row_head: ring.is_column(),
        };
        let highlight =
            highlighted.contains(view.id).then(|| Shape::circle("highlight", ring.highlight_radius() as i32));
        let shapes = [
            Vec::from_iter(highlight),
            shape.disc(),
            vec![Shape::path("timer", arc(shape.ring(), *timer as f64 / WHOLE as f64))],
            shape.words(),
        ]
        .concat();
        let (class, shapes) = (shape.class(), markup(&shapes));
        let _ =
            write!(svg, "<g class=\"{class}\" transform=\"translate({:.0} {:.0})\">{shapes}</g>", at.x, at.y);
    }
    svg
}

/// Renders the messages in flight. On the ring, those that `scene` shows are highlighted. In the log view they have a
/// label instead, and lie on top of the others, which are faded.
pub(super) fn messages(world: &World, ring: &Ring, scene: &Scene) -> String {
    let is_shown = |flight: &&InFlight| scene.messages.contains(&flight.id);
    let draw = |in_flight: &InFlight| {
        let is_highlighted = is_shown(&in_flight) && !ring.is_column();
        message(ring, &Flight::new(in_flight, 0, world), is_highlighted, scene.hides(Concept::Commands))
    };
    if !ring.is_column() || scene.messages.is_empty() {
        return world.in_flight().take(MAX_MESSAGES).filter_map(draw).collect();
    }
    let others: String =
        world.in_flight().filter(|flight| !is_shown(flight)).take(MAX_MESSAGES).filter_map(draw).collect();
    let labelled: String = world.in_flight().filter(is_shown).filter_map(draw).collect();
    format!("<g class=\"unlabelled\" opacity=\"0.35\">{others}</g>{labelled}")
}

fn message(ring: &Ring, flight: &Flight, is_highlighted: bool, hides_commands: bool) -> Option<String> {
    let (progress, opacity) = *flight.steps.first()?;
    let (at, direction) = ring.message(flight.ends, flight.is_reply, progress)?;
    let mut drawing = message::markup(flight, direction.to_degrees().round() as i32, hides_commands);
    if is_highlighted {
        let radius = if flight.cargo.is_some() { 40 } else { 28 };
        drawing.insert_str(0, &Shape::circle("highlight", radius).to_string());
    }
    let opacity = one_decimal(f64::from(opacity) / 10.0);
    Some(format!("<g opacity=\"{opacity}\" transform=\"translate({:.0} {:.0})\">{drawing}</g>", at.x, at.y))
}

/// Renders as many of the newest entries as fit, or the entries that `reason` or `scene` is about, with their
/// marks.
fn logs(frame: &Frame, reason: Option<&Reason>, scene: &Scene) -> Drawn {
    let logs = &frame.logs;
    let size = Cell {
        has_term: !scene.hides(Concept::Terms),
        has_only_term: scene.hides(Concept::Commands),
        ..CELL
    };
    let last = logs
        .iter()
        .map(|log| log.last().index.0)
        .chain(frame.lost_writes.last().map(|write| write.index.0))
        .max()
        .unwrap_or_default();
    let highlighted =
        scene.entries.iter().map(|(_, index)| *index).filter(|index| *index > Index::ZERO).min();
    let focus = reason.and_then(Reason::focus).or(highlighted).map_or(u64::MAX, |index| index.0);
    let newest = |column: i32| {
        let count = (MAX_LOGS_WIDTH / column) as u64;
        let first = focus.min(last.saturating_sub(count) + 1);
        first..=last.min(first + count - 1)
    };
    let column = column_width(logs, newest(MIN_COLUMN), last, size);
    // nextIndex and the marks of a reason may be beyond the last entry.
    let spare = i32::from(scene.details.contains(&Detail::NextIndex) || reason.is_some());
    let columns = (newest(column).count() as i32 + spare).max((MIN_LOGS_WIDTH + column / 2) / column);
    let (width, cell) = (columns * column - cell::GAP, Cell { column: f64::from(column), ..size });
    let rows = || (0..).map(|row| HEADER_HEIGHT + row * ROW_HEIGHT).zip(logs);

    let (band, cell_height) = (size.band(), size.height - size.band() - 1);
    let has_votes = scene.details.contains(&Detail::Votes);
    let mut height = HEADER_HEIGHT + ROW_HEIGHT * logs.len() as i32;
    let mut svg = disks::panel(NAMES_WIDTH + width, height, has_votes, !scene.service.hides_conclusions);
    for ((y, _), view) in rows().zip(&frame.servers) {
        svg += &disks::row_head(view, y + band + cell_height / 2, has_votes);
    }
    let first = *newest(column).start();
    let window = Window { first, columns: columns as u64, cut: 0.0, column: cell.column };
    let keys = command_label::KeyForms::of(logs, &window, cell, &command_label::short_form);
    for (number, index) in (0..columns).zip(first..) {
        let x = f64::from(NAMES_WIDTH + number * column);
        svg::log_column(
            Index(index),
            number == 0,
            x,
            cell,
            (&keys, &command_label::short_form),
            rows(),
            &mut |class, part| {
                let _ = write!(svg, "<g class=\"{class}\">{part}</g>");
            },
        );
    }
    let last_used = last + u64::from(scene.details.contains(&Detail::NextIndex));
    let last_numbered = scene.entries.iter().map(|(_, index)| index.0).fold(last_used, u64::max);
    let headings = markup(&indexes::headings(&window, last_numbered, cell));
    let _ = write!(svg, "<g class=\"log-indexes\" transform=\"translate({NAMES_WIDTH} 0)\">{headings}</g>");
    for (y, log) in rows() {
        let indexes = first..=first + columns as u64 - 1;
        let row = scene_marks::Row { at: (NAMES_WIDTH, y + band), indexes, column, height: cell_height };
        svg += &markup(&scene_marks::in_log(scene, log, &row));
        svg += &markup(&scene_marks::cropped(log, &row));
    }
    let words = reason.map(|reason| reason.words(logs.iter().map(|log| log.id).collect()));
    if let Some(words) = words.or_else(|| frame.lost_writes.last().map(LostWrite::words)) {
        let (words, words_height) = disks::reason(&words, NAMES_WIDTH + width, height + 16);
        let grid = svg::grid(window, f64::from(width), ROW_HEIGHT, size);
        let mut marks = reason.map(|reason| reason.log_marks(&grid, logs).shapes).unwrap_or_default();
        marks.extend(frame.lost_writes.iter().filter_map(|write| write.outline(&grid, logs)));
        let _ = write!(svg, "<g transform=\"translate({NAMES_WIDTH} 0)\">{}</g>{words}", markup(&marks));
        height += 16 + words_height;
    }
    let legend = markup(&scene_marks::legend(scene, (0, height + 22)));
    height += if legend.is_empty() { 4 } else { 56 };
    Drawn { markup: svg + &legend, width: NAMES_WIDTH + width, height, ..Drawn::default() }
}

/// Returns the width of a column in logs that end at `last`, for the entries at `indexes`. As on the stage, long commands
/// are shortened before any entry is cropped.
fn column_width(logs: &[LogView], indexes: RangeInclusive<u64>, last: u64, size: Cell) -> i32 {
    let share = (ROOMY_LOGS_WIDTH as u64 / last.max(1)) as i32;
    // A column is too narrow for "term 1" only if that shows more entries.
    let min_width = MIN_COLUMN.max(9 * last.to_string().len() as i32).max(share.min(COLUMN as i32));
    if size.has_only_term {
        return min_width;
    }
    let entries = logs.iter().flat_map(|log| indexes.clone().filter_map(|index| log.log.get(Index(index))));
    let widths = entries.map(|entry| {
        let letters = command_label::letters(&entry.payload);
        let width = |max_letters| size.column_for(letters.min(max_letters), entry.term) as i32;
        width(MAX_LETTERS).min(share).max(width(MIN_LETTERS))
    });
    widths.fold(min_width, i32::max)
}
