//! Lays out the animated picture and writes its SVG: the narration, the ring, the logs, and a progress bar.

use super::animation::{Animations, Layer, simplify_curve};
use super::clip::{Clip, FPS};
use super::disks::{self, HEADING_HEIGHT, NAMES_WIDTH};
use super::labels::ShortForms;
use super::recording::{Flight, Frame, Recording};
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
const COLUMN: f64 = 64.0;
const CELL: Cell =
    Cell { column: COLUMN, height: 34, letter: cell::LETTER, has_term: true, has_only_term: false };
const PROGRESS_HEIGHT: i32 = 34;
/// Maximum width of a line of narration, where an ASCII character counts as 2 and any other as 3.
const MAX_LINE_WIDTH: usize = 152;
/// Length of the pause at the end, in frames, which leaves time to read the last sentence.
const PAUSE_FRAMES: usize = 100;

pub async fn draw(recording: &Recording, clip: &Clip, pause: &mut impl Pause) -> Picture {
    let servers = recording.frames.first().map_or(0, |frame| frame.servers.len());
    let last = recording.frames.len().saturating_sub(1);
    let stage = if servers > 5 { LARGE_STAGE_HEIGHT } else { STAGE_HEIGHT };
    let logs = HEADER_HEIGHT + ROW_HEIGHT * i32::try_from(servers).unwrap_or_default();
    let mut writer = SvgWriter {
        recording,
        last,
        ring: Ring::round(servers, f64::from(WIDTH), f64::from(stage)),
        animations: Animations::new(last, PAUSE_FRAMES, recording.still),
        pause,
        layers: 0,
    };
    let logs_top = SENTENCE_HEIGHT + stage + HEADING_HEIGHT + 8;
    let [behind, in_front] = writer.service().await;
    let sentence = writer.sentence().await;
    let cluster = [writer.lines().await, writer.flights().await, writer.servers().await].concat();
    let disks = writer.logs(logs).await;
    let parts = [
        sentence,
        // Servers are drawn last, so that messages pass beneath their sender and receiver.
        format!("<g transform=\"translate(0 {SENTENCE_HEIGHT})\">{behind}{cluster}{in_front}</g>"),
        format!("<g transform=\"translate({SIDE_MARGIN} {logs_top})\">{disks}</g>"),
        format!(
            "<g transform=\"translate({SIDE_MARGIN} {})\">{}</g>",
            logs_top + logs + 6,
            writer.progress_bar(clip)
        ),
    ];
    let height = logs_top + logs + 6 + PROGRESS_HEIGHT;
    let millis = (last + PAUSE_FRAMES) as u64 * 1_000 / FPS;
    let title = clip.title.clone().unwrap_or_else(|| picture::title(servers, clip.from, clip.to));
    let svg = format!(
        "{}<style>{STYLE}{}</style>{}{}{}</svg>\n",
        header(WIDTH, height, &title, &description(recording)),
        writer.animations.rules(millis),
        definitions(recording),
        background(height, stage),
        parts.concat()
    );
    Picture { svg, title, millis }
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

struct SvgWriter<'a, P> {
    recording: &'a Recording,
    last: usize,
    ring: Ring,
    animations: Animations,
    pause: &'a mut P,
    /// Number of calls of [`SvgWriter::layer`] that have finished.
    layers: usize,
}

impl<P: Pause> SvgWriter<'_, P> {
    /// Reports the progress at this frame of the current layer.
    async fn pause(&mut self, frame: usize) {
        // The sentence, the lines, the heads of the rows and the cells have a layer each, and a server has three.
        let (frames, layers) = (self.last + 1, 4 + 3 * self.ring.servers.len());
        (self.pause)(self.layers * frames + frame, layers * frames).await;
    }

    /// Renders a part of the picture that changes between frames. `show` is called for each frame, with a
    /// callback that takes a CSS class and an SVG fragment visible in that frame.
    async fn layer(&mut self, show: impl Fn(&Frame, &mut dyn FnMut(&str, String))) -> String {
        let mut layer = Layer::default();
        for (number, frame) in self.recording.frames.iter().enumerate() {
            show(frame, &mut |class, svg| layer.show(number, class, svg));
            self.pause(number).await;
        }
        self.layers += 1;
        self.animations.layer(&layer)
    }

    async fn sentence(&mut self) -> String {
        self.layer(|frame, show| {
            show("told", sentence_lines(&frame.sentence_or_default(), MAX_LINE_WIDTH).concat());
        })
        .await
    }

    async fn lines(&mut self) -> String {
        let ring = self.ring.clone();
        self.layer(|frame, show| {
            lines(&ring, frame).iter().for_each(|line| show("", line.to_string()));
        })
        .await
    }

    /// Renders the parts of the service that are behind the ring, and those in front of it.
    async fn service(&mut self) -> [String; 2] {
        let (mut layers, mut number) = ([Layer::default(), Layer::default()], 0);
        for frames in self.recording.frames.chunk_by(|one, other| one.service == other.service) {
            let parts = frames.first().map(|frame| service(&self.ring, frame, true)).unwrap_or_default();
            for _ in frames {
                for (layer, shapes) in layers.iter_mut().zip(&parts) {
                    shapes.iter().for_each(|shape| layer.show(number, "", shape.clone()));
                }
                number += 1;
                self.pause(0).await;
            }
        }
        layers.map(|layer| self.animations.layer(&layer))
    }

    async fn servers(&mut self) -> String {
        let (ring, mut svg) = (self.ring.clone(), String::new());
        for (server, at) in ring.servers.iter().enumerate() {
            let _ = write!(svg, "<g transform=\"translate({:.0} {:.0})\">", at.x, at.y);
            svg += &self
                .server_layer(server, &|shape| vec![shape.disc().iter().map(Shape::to_string).collect()])
                .await;
            let arc = self.timer(server);
            let timer = |shape: &ServerShape| {
                vec![format!(
                    "<circle class=\"timer m\" r=\"{}\" pathLength=\"{WHOLE}\" stroke-dasharray=\"{WHOLE}\" \
                     transform=\"rotate(-90)\"{arc}/>",
                    shape.ring()
                )]
            };
            svg += &self.server_layer(server, &timer).await;
            svg += &self
                .server_layer(server, &|shape| shape.words().iter().map(Shape::to_string).collect())
                .await;
            svg.push_str("</g>");
        }
        svg
    }

    /// Renders a layer with the fragments that `pieces` returns for the server at this position.
    async fn server_layer(&mut self, server: usize, pieces: &dyn Fn(&ServerShape) -> Vec<String>) -> String {
        let (names, radius) = (Names::default(), self.ring.radius.round() as i32);
        self.layer(|frame, show| {
            let Some(view) = frame.servers.get(server) else { return };
            let shape = ServerShape { view, radius, names: &names, is_row_head: false };
            pieces(&shape).into_iter().for_each(|piece| show(&shape.class(), piece));
        })
        .await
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

    async fn flights(&mut self) -> String {
        let mut svg = String::new();
        for flight in &self.recording.flights {
            svg.extend(self.flight(flight));
            self.pause(0).await;
        }
        svg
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
            message::markup(flight, angle as i32)
        } else {
            format!("<use href=\"#w{number}\" transform=\"rotate({angle})\"/><use href=\"#g{number}\"/>")
        };
        Some(format!("<g class=\"{class}\"{at}{}>{drawing}</g>", self.animations.animation(keyframes)))
    }

    async fn logs(&mut self, height: i32) -> String {
        let width = WIDTH - 2 * SIDE_MARGIN - NAMES_WIDTH;
        let window_of = |frame: &Frame| window(&frame.logs, width);
        let mut svg = disks::panel(NAMES_WIDTH + width, height, true, true);
        svg += &self
            .layer(|frame, show| {
                for (row, view) in (0..).zip(&frame.servers) {
                    show(
                        "",
                        disks::row_head(
                            view,
                            HEADER_HEIGHT + ROW_HEIGHT * row + (CELL.height + CELL.band()) / 2,
                            true,
                        ),
                    );
                }
            })
            .await;
        let offsets: Vec<f64> =
            self.recording.frames.iter().map(|frame| -scroll_offset(&window_of(frame))).collect();
        let shifted = if offsets.iter().any(|x| *x < 0.0) {
            let still = one_decimal(offsets.get(self.recording.still).copied().unwrap_or_default());
            let style = self
                .animations
                .curve(&offsets, 0.1, |x| format!("transform:translate({}px,0)", one_decimal(x)));
            format!(" class=\"m\" transform=\"translate({still} 0)\"{style}")
        } else {
            String::new()
        };
        let short_forms = ShortForms::default();
        let short_form = |payload: &Payload| short_forms.get(payload);
        let cells = self
            .layer(|frame, show| {
                let visible = window_of(frame);
                // The whole layer is shifted by the scroll offset.
                let unshifted = Window { cut: visible.cut - scroll_offset(&visible), ..visible };
                for heading in indexes::headings(&unshifted, last_index(&frame.logs), CELL) {
                    show("log-indexes", heading.to_string());
                }
                let keys = command_label::KeyForms::of(&frame.logs, &visible, CELL, &short_form);
                for index in (visible.first..visible.first + visible.columns).map(Index) {
                    let x = (index.0 as f64 - 1.0) * COLUMN;
                    let rows = (0..).map(|row| HEADER_HEIGHT + ROW_HEIGHT * row).zip(&frame.logs);
                    log_column(index, index.0 == visible.first, x, CELL, (&keys, &short_form), rows, show);
                }
                let grid = grid(Window { first: 1, cut: 0.0, ..visible }, f64::INFINITY, ROW_HEIGHT, CELL);
                for outline in frame.lost_writes.iter().filter_map(|write| write.outline(&grid, &frame.logs))
                {
                    show("", outline.to_string());
                }
            })
            .await;
        let _ = write!(
            svg,
            "<svg x=\"{NAMES_WIDTH}\" width=\"{width}\" height=\"{height}\"><g{shifted}>{cells}</g></svg>"
        );
        svg
    }

    /// Renders the progress bar, coloured by the leader's term.
    fn progress_bar(&mut self, clip: &Clip) -> String {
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
            text::seconds(clip.from.0),
            text::seconds(clip.to.0)
        );
        svg
    }
}

/// Returns the visible columns of the logs, scrolled to the newest entries.
fn window(logs: &[LogView], width: i32) -> Window {
    let extent = Extent { view: f64::from(width), last_index: last_index(logs), column: COLUMN };
    extent.window(extent.end())
}

fn last_index(logs: &[LogView]) -> u64 {
    logs.iter().map(|log| log.last().index.0).max().unwrap_or_default()
}

/// Returns the scroll offset of the logs for a window, in pixels.
fn scroll_offset(window: &Window) -> f64 {
    (window.first as f64 - 1.0) * COLUMN + window.cut
}
