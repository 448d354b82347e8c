//! Lays out the animated picture and writes its SVG: the narration, the ring, the logs, and a progress bar.

use super::animation::{Animations, Layer, simplify_curve};
use super::clip::{Clip, FPS};
use super::disks::{self, HEADING_HEIGHT, NAMES_WIDTH};
use super::labels::ShortForms;
use super::recording::{Flight, Frame, Recording};
use super::still::markup;
use super::svg::{
    HEADER_HEIGHT, SIDE_MARGIN, STYLE, grid, header, lines, log_column, sentence_lines, service, sheet,
};
use super::{Picture, message};
use crate::common::server_names::Names;
use crate::common::shape::{Shape, one_decimal};
use crate::common::views::{LogView, term_colour};
use crate::stage::geometry::Ring;
use crate::stage::logs::cell::{self, Cell};
use crate::stage::logs::window::{Extent, Window};
use crate::stage::logs::{command_label, indexes};
use crate::stage::message_icons::Glyph;
use crate::stage::moving::WHOLE;
use crate::stage::server_shape::ServerShape;
use raftglass_input::Pause;
use raftglass_raft::{Index, Payload, Term};
use raftglass_script::script::Concept;
use raftglass_text as text;
use raftglass_text::share::picture;
use std::fmt::Write as _;

/// The picture's width in CSS pixels.
const WIDTH: i32 = 640;
/// Height of the narration above the cluster. This and the following heights are in CSS pixels.
const SENTENCE_HEIGHT: i32 = 60;
const STAGE_HEIGHT: i32 = 370;
/// Height of the cluster's drawing with more than five servers, in CSS pixels.
const LARGE_STAGE_HEIGHT: i32 = 420;
const ROW_HEIGHT: i32 = 38;
const CELL_HEIGHT: i32 = 34;
const PROGRESS_HEIGHT: i32 = 34;
/// Width of the visible cells, of a column with commands, and of one with only terms, in CSS pixels.
const LOGS_WIDTH: i32 = WIDTH - 2 * SIDE_MARGIN - NAMES_WIDTH;
const COLUMN: f64 = 64.0;
const TERM_COLUMN: f64 = 36.0;
/// Maximum width of a line of narration, in halves of a Latin character.
const MAX_LINE_WIDTH: usize = 152;
/// Length of the pause at the end, in frames, which leaves time to read the last sentence.
const PAUSE_FRAMES: usize = 100;

/// A part of the picture. The parts are listed in the order in which they are drawn.
enum Part {
    /// Markup that is the same in all frames, such as the tags around a layer.
    Markup(String),
    /// Shapes that appear and disappear between frames.
    Layer(Content),
    /// The messages, which move on their own.
    Flights,
}

/// The subject of a [`Part::Layer`]. A number is a server's position in the ring.
enum Content {
    Sentence,
    ServiceBehindRing,
    ServiceInFrontOfRing,
    Lines,
    Disc(usize),
    /// A timer, with the attributes that animate its arc.
    Timer(usize, String),
    Words(usize),
    RowHeads,
    Cells,
}

/// An SVG fragment with its CSS class.
type Fragment = (String, String);

impl Part {
    /// Returns the number of pieces of work in which the part is drawn.
    fn pieces(&self, recording: &Recording) -> usize {
        match self {
            Part::Markup(_) => 0,
            Part::Layer(_) => recording.frames.len(),
            Part::Flights => recording.flights.len(),
        }
    }
}

/// Draws the picture, and awaits `pause` before each piece of the work.
pub async fn draw(recording: &Recording, clip: &Clip, pause: &mut impl Pause) -> Picture {
    let mut writer = SvgWriter::new(recording, clip);
    let parts = writer.parts();
    let total: usize = parts.iter().map(|part| part.pieces(recording)).sum();
    let (mut body, mut done) = (String::new(), 0);
    for part in &parts {
        match part {
            Part::Markup(markup) => body += markup,
            Part::Layer(content) => {
                let (mut layer, mut fragments) = (Layer::default(), Vec::new());
                for (number, frame) in recording.frames.iter().enumerate() {
                    pause(done + number, total).await;
                    if writer.may_change(content, number) {
                        fragments = writer.fragments(content, frame);
                    }
                    fragments.iter().for_each(|(class, svg)| layer.show(number, class, svg.clone()));
                }
                body += &writer.animations.layer(&layer);
            }
            Part::Flights => {
                for (number, flight) in recording.flights.iter().enumerate() {
                    pause(done + number, total).await;
                    body.extend(writer.flight(flight));
                }
            }
        }
        done += part.pieces(recording);
    }
    writer.finish(&body)
}

/// Returns all sentences of the narration in order, for the `<desc>` element.
fn description(recording: &Recording) -> String {
    let mut sentences: Vec<&str> =
        recording.frames.iter().filter_map(|frame| Some(&*frame.sentence.as_ref()?.sentence)).collect();
    sentences.dedup();
    sentences.join(" ")
}

fn background(height: i32, stage: i32) -> String {
    let (width, below) = (WIDTH - 1, SENTENCE_HEIGHT + stage);
    format!(
        "{}<rect fill=\"url(#stage)\" x=\"1\" y=\"{SENTENCE_HEIGHT}\" width=\"{}\" height=\"{stage}\"/>\
         <path class=\"row-line\" d=\"M1 {SENTENCE_HEIGHT}.5H{width}M1 {below}.5H{width}\"/>",
        sheet(WIDTH, height),
        width - 1
    )
}

/// Returns the `<defs>` element, with the gradients and the icons of the messages that occur.
fn definitions(recording: &Recording) -> String {
    let mut definitions = String::from(
        "<defs><radialGradient id=\"stage\" cy=\".45\" r=\".75\"><stop class=\"stage-middle\"/>\
         <stop offset=\"1\" class=\"stage-edge\"/></radialGradient>",
    );
    for (number, glyph) in Glyph::ALL.into_iter().enumerate() {
        if recording.flights.iter().any(|flight| flight.glyph == glyph && flight.cargo.is_none()) {
            let _ = write!(
                definitions,
                "<g id=\"g{number}\" class=\"{class}\"><path class=\"outline\" d=\"{}\"/><path class=\"mark\" d=\"{}\"/></g>\
                 <g id=\"w{number}\" class=\"{class}\"><path class=\"arrowhead\" d=\"{}\"/></g>",
                glyph.outline(),
                glyph.mark(),
                glyph.arrow(),
                class = glyph.class()
            );
        }
    }
    definitions.push_str("</defs>");
    definitions
}

struct SvgWriter<'a> {
    recording: &'a Recording,
    clip: &'a Clip,
    /// Index of the last frame.
    last: usize,
    ring: Ring,
    cell: Cell,
    short_forms: ShortForms,
    animations: Animations,
}

impl<'a> SvgWriter<'a> {
    fn new(recording: &'a Recording, clip: &'a Clip) -> SvgWriter<'a> {
        let servers = recording.frames.first().map_or(0, |frame| frame.servers.len());
        let last = recording.frames.len().saturating_sub(1);
        let has_only_term = clip.hidden.contains(&Concept::Commands);
        SvgWriter {
            recording,
            clip,
            last,
            ring: Ring::round(servers, f64::from(WIDTH), f64::from(stage_height(servers))),
            cell: Cell {
                column: if has_only_term { TERM_COLUMN } else { COLUMN },
                height: CELL_HEIGHT,
                letter: cell::LETTER,
                has_term: !clip.hidden.contains(&Concept::Terms),
                has_only_term,
            },
            short_forms: ShortForms::default(),
            animations: Animations::new(last, PAUSE_FRAMES, recording.still),
        }
    }

    fn hides(&self, concept: Concept) -> bool {
        self.clip.hidden.contains(&concept)
    }

    /// Returns the upper edge of the indexes.
    fn logs_top(&self) -> i32 {
        SENTENCE_HEIGHT + stage_height(self.ring.servers.len()) + HEADING_HEIGHT + 8
    }

    fn logs_height(&self) -> i32 {
        HEADER_HEIGHT + ROW_HEIGHT * self.ring.servers.len() as i32
    }

    fn progress_top(&self) -> i32 {
        let logs = if self.hides(Concept::Logs) { -HEADING_HEIGHT } else { self.logs_height() };
        self.logs_top() + logs + 6
    }

    fn parts(&mut self) -> Vec<Part> {
        let mut parts = vec![Part::Layer(Content::Sentence)];
        parts.extend(group(0, SENTENCE_HEIGHT, self.cluster()));
        if !self.hides(Concept::Logs) {
            parts.extend(group(SIDE_MARGIN, self.logs_top(), self.logs()));
        }
        parts.extend(group(SIDE_MARGIN, self.progress_top(), vec![Part::Markup(self.progress_bar())]));
        parts
    }

    fn cluster(&mut self) -> Vec<Part> {
        // Servers are drawn after the messages, which therefore pass beneath their sender and receiver.
        let mut parts =
            vec![Part::Layer(Content::ServiceBehindRing), Part::Layer(Content::Lines), Part::Flights];
        for (server, at) in self.ring.servers.clone().into_iter().enumerate() {
            let layers =
                [Content::Disc(server), Content::Timer(server, self.timer(server)), Content::Words(server)];
            let (x, y) = (at.x.round_ties_even() as i32, at.y.round_ties_even() as i32);
            parts.extend(group(x, y, layers.map(Part::Layer).into()));
        }
        parts.push(Part::Layer(Content::ServiceInFrontOfRing));
        parts
    }

    fn logs(&mut self) -> Vec<Part> {
        let (height, scrolling) = (self.logs_height(), self.scrolling());
        vec![
            Part::Markup(disks::panel(NAMES_WIDTH + LOGS_WIDTH, height, !self.hides(Concept::Votes), true)),
            Part::Layer(Content::RowHeads),
            Part::Markup(format!(
                "<svg x=\"{NAMES_WIDTH}\" width=\"{LOGS_WIDTH}\" height=\"{height}\"><g{scrolling}>"
            )),
            Part::Layer(Content::Cells),
            Part::Markup("</g></svg>".to_owned()),
        ]
    }

    /// Returns whether a layer has to be drawn again for this frame. The service is slow to draw, and rarely changes.
    fn may_change(&self, content: &Content, frame: usize) -> bool {
        let frames = &self.recording.frames;
        let is_service = matches!(content, Content::ServiceBehindRing | Content::ServiceInFrontOfRing);
        !is_service || frame == 0 || frames[frame].service != frames[frame - 1].service
    }

    /// Returns the fragments of a layer that are visible in a frame.
    fn fragments(&self, content: &Content, frame: &Frame) -> Vec<Fragment> {
        match content {
            Content::Sentence => {
                let mut sentence = frame.sentence_or_default();
                if self.hides(Concept::Citations) {
                    sentence.section = "";
                }
                vec![("told".to_owned(), sentence_lines(&sentence, MAX_LINE_WIDTH).concat())]
            }
            Content::ServiceBehindRing => {
                let [behind, _] = service(&self.ring, frame, true);
                without_class(behind)
            }
            Content::ServiceInFrontOfRing => {
                let [_, in_front] = service(&self.ring, frame, true);
                without_class(in_front)
            }
            Content::Lines => without_class(lines(&self.ring, frame).iter().map(Shape::to_string)),
            Content::Disc(server) => self.server(frame, *server, |shape| vec![markup(&shape.disc())]),
            Content::Timer(server, arc) => self.server(frame, *server, |shape| {
                vec![format!(
                    "<circle class=\"timer m\" r=\"{}\" pathLength=\"{WHOLE}\" stroke-dasharray=\"{WHOLE}\" \
                     transform=\"rotate(-90)\"{arc}/>",
                    shape.ring()
                )]
            }),
            Content::Words(server) => {
                self.server(frame, *server, |shape| shape.words().iter().map(Shape::to_string).collect())
            }
            Content::RowHeads => without_class(row_tops().zip(&frame.servers).map(|(top, view)| {
                disks::row_head(view, top + (CELL_HEIGHT + self.cell.band()) / 2, !self.hides(Concept::Votes))
            })),
            Content::Cells => self.cells(frame),
        }
    }

    /// Returns the fragments that `draw` returns for the server at this position, with the server's class.
    fn server(
        &self,
        frame: &Frame,
        server: usize,
        draw: impl Fn(&ServerShape) -> Vec<String>,
    ) -> Vec<Fragment> {
        let Some(view) = frame.servers.get(server) else { return Vec::new() };
        let (names, radius) = (Names::default(), self.ring.radius.round() as i32);
        let shape = ServerShape { view, radius, names: &names, is_row_head: false };
        draw(&shape).into_iter().map(|svg| (shape.class(), svg)).collect()
    }

    /// Returns the file, with `body` in front of the background.
    fn finish(self, body: &str) -> Picture {
        let (Clip { from, to, title, hidden, .. }, servers) = (self.clip, self.ring.servers.len());
        let height = self.progress_top() + PROGRESS_HEIGHT;
        let millis = (self.last + PAUSE_FRAMES) as u64 * 1_000 / FPS;
        let title = title.clone().unwrap_or_else(|| picture::title(servers, *from, *to));
        let classes: Vec<String> =
            hidden.iter().map(|concept| format!("without-{}", concept.name())).collect();
        let svg = format!(
            "{}<style>{STYLE}{}</style>{}{}<g class=\"{}\">{body}</g></svg>\n",
            header(WIDTH, height, &title, &description(self.recording)),
            self.animations.rules(millis),
            definitions(self.recording),
            background(height, stage_height(servers)),
            classes.join(" "),
        );
        Picture { svg, title, millis }
    }

    /// Returns the attributes that animate the arc of a server's timer.
    fn timer(&mut self, server: usize) -> String {
        let remaining = |frame: &Frame| frame.timers.get(server).copied().unwrap_or_default();
        let elapsed: Vec<f64> =
            self.recording.frames.iter().map(|frame| (WHOLE - remaining(frame)) as f64).collect();
        let still = elapsed.get(self.recording.still).copied().unwrap_or_default();
        let style = self.animations.curve(&elapsed, 4.0, |value| format!("stroke-dashoffset:{value}"));
        format!(" stroke-dashoffset=\"{still}\"{style}")
    }

    fn flight(&mut self, flight: &Flight) -> Option<String> {
        let (from, to) = flight.ends;
        let end = flight.first + flight.steps.len();
        let mut progress: Vec<f64> = flight.steps.iter().map(|(share, _)| *share).collect();
        if end <= self.last {
            // Extrapolate to the first frame in which the message is gone.
            let step = match progress[..] {
                [.., before, last] => last - before,
                _ => 0.0,
            };
            progress.push((progress.last()? + step).min(1.0));
        }
        let position = |frame: usize| {
            let at = self.ring.on_the_way(from, to, *progress.get(frame)?)?;
            Some((at.x, at.y))
        };
        let opacities: Vec<f64> = flight.steps.iter().map(|(_, opacity)| f64::from(*opacity)).collect();
        let fades = opacities.iter().any(|opacity| *opacity < 10.0);
        let opacity = |frame: usize| match opacities.get(frame).or(opacities.last()) {
            Some(opacity) if fades => format!(";opacity:{}", one_decimal(opacity / 10.0)),
            _ => String::new(),
        };
        let mut corners = simplify_curve(&progress, 0.002);
        if fades {
            corners.extend(simplify_curve(&opacities, 0.9));
            corners.sort_unstable();
            corners.dedup();
        }
        let mut keyframes = String::new();
        if flight.first > 0 {
            let before = self.animations.percent_plus(flight.first, -1);
            let _ = write!(keyframes, "0%,{before}{{visibility:hidden}}");
        }
        let (first, last) = (corners.first().copied(), corners.last().copied());
        for corner in corners {
            let visible = if [first, last].contains(&Some(corner)) { "visibility:visible;" } else { "" };
            let (x, y) = position(corner)?;
            // A message in flight at the end stays in place during the pause.
            let rest = if flight.first + corner >= self.last { ",100%" } else { "" };
            let _ = write!(
                keyframes,
                "{}{rest}{{{visible}transform:translate({}px,{}px){}}}",
                self.animations.percent((flight.first + corner).min(self.last)),
                one_decimal(x),
                one_decimal(y),
                opacity(corner)
            );
        }
        if end <= self.last {
            let _ = write!(keyframes, "{},100%{{visibility:hidden}}", self.animations.percent_plus(end, 1));
        }
        let still =
            self.recording.still.checked_sub(flight.first).filter(|frame| *frame < flight.steps.len());
        let (class, at) = match still.and_then(position) {
            Some((x, y)) => ("m", format!(" transform=\"translate({} {})\"", one_decimal(x), one_decimal(y))),
            None => ("m h", String::new()),
        };
        let number = Glyph::ALL.iter().position(|glyph| *glyph == flight.glyph)?;
        let angle = self.ring.direction(from, to)?.to_degrees().round();
        let drawing = if flight.cargo.is_some() {
            message::markup(flight, angle as i32, self.cell.has_only_term)
        } else {
            format!("<use href=\"#w{number}\" transform=\"rotate({angle})\"/><use href=\"#g{number}\"/>")
        };
        Some(format!("<g class=\"{class}\"{at}{}>{drawing}</g>", self.animations.animation(keyframes)))
    }

    /// Returns the attributes that scroll the cells to the newest entries.
    fn scrolling(&mut self) -> String {
        let offset = |frame: &Frame| -scroll_offset(&window(&frame.logs, self.cell));
        let offsets: Vec<f64> = self.recording.frames.iter().map(offset).collect();
        if offsets.iter().all(|x| *x >= 0.0) {
            return String::new();
        }
        let still = one_decimal(offsets.get(self.recording.still).copied().unwrap_or_default());
        let style =
            self.animations.curve(&offsets, 0.1, |x| format!("transform:translate({}px,0)", one_decimal(x)));
        format!(" class=\"m\" transform=\"translate({still} 0)\"{style}")
    }

    /// Returns the visible indexes and entries, at their positions before scrolling.
    fn cells(&self, frame: &Frame) -> Vec<Fragment> {
        let (cell, logs) = (self.cell, &frame.logs);
        let mut fragments = Vec::new();
        let mut show = |class: &str, svg: String| fragments.push((class.to_owned(), svg));
        let visible = window(logs, cell);
        let unshifted = Window { cut: visible.cut - scroll_offset(&visible), ..visible };
        for heading in indexes::headings(&unshifted, last_index(logs), cell) {
            show("log-indexes", heading.to_string());
        }
        let short_form = |payload: &Payload| self.short_forms.get(payload);
        let keys = command_label::KeyForms::of(logs, &visible, cell, &short_form);
        for index in (visible.first..visible.first + visible.columns).map(Index) {
            let (x, rows) = ((index.0 as f64 - 1.0) * cell.column, row_tops().zip(logs));
            log_column(index, index.0 == visible.first, x, cell, (&keys, &short_form), rows, &mut show);
        }
        let grid = grid(Window { first: 1, cut: 0.0, ..visible }, f64::INFINITY, ROW_HEIGHT, cell);
        for outline in frame.lost_writes.iter().filter_map(|write| write.outline(&grid, logs)) {
            show("", outline.to_string());
        }
        fragments
    }

    /// Renders the progress bar, coloured by the leader's term.
    fn progress_bar(&mut self) -> String {
        let width = WIDTH - 2 * SIDE_MARGIN;
        let x = |frame: usize| frame as i32 * width / (self.last.max(1) as i32);
        let mut svg = format!("<path class=\"time\" d=\"M0 12H{width}\"/>");
        let leader_term = |frame: &Frame| frame.leader.map(|(_, term)| term);
        let terms: Vec<Option<Term>> = self.recording.frames.iter().map(leader_term).collect();
        let mut from = 0;
        for stretch in terms.chunk_by(|one, other| one == other) {
            if let Some(Some(term)) = stretch.first() {
                let (start, end) = (x(from), x((from + stretch.len()).min(self.last)));
                let _ =
                    write!(svg, "<path class=\"led term-{}\" d=\"M{start} 12H{end}\"/>", term_colour(*term));
            }
            from += stretch.len();
        }
        let end = self.animations.percent(self.last);
        let keyframes = format!("0%{{transform:none}}{end},100%{{transform:translate({width}px,0)}}");
        let style = self.animations.animation(keyframes);
        let still = x(self.recording.still);
        let _ = write!(
            svg,
            "<g class=\"m\" transform=\"translate({still} 0)\"{style}><circle class=\"now\" cy=\"12\" r=\"5\"/></g>\
             <text class=\"moment\" y=\"28\">{}</text><text class=\"moment end\" x=\"{width}\" y=\"28\">{}</text>",
            text::seconds(self.clip.from.0),
            text::seconds(self.clip.to.0)
        );
        svg
    }
}

fn stage_height(servers: usize) -> i32 {
    if servers > 5 { LARGE_STAGE_HEIGHT } else { STAGE_HEIGHT }
}

/// Returns `parts` in a group whose origin is at `(x, y)`.
fn group(x: i32, y: i32, parts: Vec<Part>) -> impl Iterator<Item = Part> {
    let start = Part::Markup(format!("<g transform=\"translate({x} {y})\">"));
    [start].into_iter().chain(parts).chain([Part::Markup("</g>".to_owned())])
}

fn without_class(fragments: impl IntoIterator<Item = String>) -> Vec<Fragment> {
    fragments.into_iter().map(|svg| (String::new(), svg)).collect()
}

/// Returns the upper edge of each row of the logs.
fn row_tops() -> impl Iterator<Item = i32> {
    (0..).map(|row| HEADER_HEIGHT + ROW_HEIGHT * row)
}

/// Returns the visible columns of the logs, scrolled to the newest entries.
fn window(logs: &[LogView], cell: Cell) -> Window {
    let extent = Extent { view: f64::from(LOGS_WIDTH), last_index: last_index(logs), column: cell.column };
    extent.window(extent.end())
}

fn last_index(logs: &[LogView]) -> u64 {
    logs.iter().map(|log| log.last().index.0).max().unwrap_or_default()
}

/// Returns the scroll offset of the logs for a window, in pixels.
fn scroll_offset(window: &Window) -> f64 {
    (window.first as f64 - 1.0) * window.column + window.cut
}
