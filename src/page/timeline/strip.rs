//! The timeline's strip (its seek bar), an SVG slider, and its pointer and keyboard input. It shows terms as
//! a band, markers of notable events above it, and commits and other branches below.

use super::drawing::Drawing;
use super::playhead_updates::{AHEAD, BEYOND_END, PLAYHEAD};
use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::query::focus;
use crate::page::common::message::Msg;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::widgets::memoized_component::{Part, on_event};
use raftglass_run::travel::Stride;
use raftglass_sim::ReplayEnd;
use raftglass_text::timeline as text;
use raftglass_view::common::shape::one_decimal;
use raftglass_view::common::views::term_colour;
use raftglass_view::timeline::{Band, Glyph, Lane, MarkTarget, TimelineKind};
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::{AttrValue, Callback, Html, KeyboardEvent, NodeRef, PointerEvent, TargetCast as _, html};

#[derive(PartialEq)]
pub struct Strip {
    pub drawing: Drawing,
    pub node: NodeRef,
    pub on: Callback<Msg>,
}

/// The y of the top of the band that shows the terms, in CSS pixels.
const BAND_TOP: i32 = 14;
const BAND_HEIGHT: i32 = 14;
const MIN_WIDTH_FOR_NUMBER: f64 = 22.0;
const MIN_WIDTH_FOR_LABEL: f64 = 64.0;
const MIN_WIDTH_FOR_OUTAGE: f64 = 88.0;
/// Axis labels nearer to an edge than this many CSS pixels would be cut off.
const LABEL_EDGE_MARGIN: i32 = 20;
const LANES_TOP: i32 = 35;
const LANE_GAP: i32 = 4;

impl Part for Strip {
    fn view(&self) -> Html {
        let Strip { drawing, node, on } = self;
        let width = drawing.width.to_string();
        html! {
            <div class="tl-strip" ref={node.clone()} role="slider" tabindex="0" aria-label={text::PLACE}
                aria-valuemin="0" aria-valuenow="0" onpointerdown={on_pointer_down(on)} onpointermove={on_pointer_move(on)}
                onkeydown={on_key_down(on)}>
                // Each list has its own group, so that yew keeps the elements that the painter moves.
                <svg width={width.clone()} height="44" aria-hidden="true">
                    <pattern id="outage" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                        <rect class="tl-hatch" width="2" height="6" />
                    </pattern>
                    <g>{ for drawing.scale.iter().map(|mark| axis_tick(mark, drawing.width)) }</g>
                    <g>{ for drawing.bands.iter().map(|each| band(each, drawing.end)) }</g>
                </svg>
                <div class="tl-layer" data-tl={BEYOND_END}>
                    <svg width={width.clone()} height="44" aria-hidden="true">
                        <rect class="tl-unlived" y={(BAND_TOP - 1).to_string()} height={(BAND_HEIGHT + 2).to_string()} width={width.clone()} />
                    </svg>
                </div>
                <svg class="tl-marks" width={width} height="44" aria-hidden="true">
                    <path class="tl-commits" d={commit_ticks_path(&drawing.commits)} />
                    <g>{ for drawing.lanes.iter().map(|lane| branch_lane(lane, drawing)) }</g>
                    <g>{ for drawing.glyphs.iter().zip(drawing.tooltips.iter()).map(|(glyph, title)| marker(glyph, title)) }</g>
                    <rect class="tl-ahead" data-tl={AHEAD} height="44" />
                </svg>
                <div class="tl-layer tl-playhead" data-tl={PLAYHEAD}>
                    <svg width="1" height="44" aria-hidden="true">
                        <circle class="tl-knob" cy="21" r="8" />
                    </svg>
                </div>
            </div>
        }
    }
}

fn axis_tick((x, label): &(i32, AttrValue), width: i32) -> Html {
    let (anchor, at) = match *x {
        x if x < LABEL_EDGE_MARGIN => ("start", "0"),
        x if x > width - LABEL_EDGE_MARGIN => ("end", "0"),
        _ => ("middle", "1"),
    };
    html! {
        <g class="tl-scale" transform={format!("translate({x} 0)")}>
            <path d="M.5 14V33" />
            <text x={at} y="42" text-anchor={anchor}>{ label }</text>
        </g>
    }
}

/// Renders a term's band. Its label fits into the part up to `end`, where the run ends so far.
fn band(band: &Band, end: i32) -> Html {
    let led = if band.led { "led" } else { "" };
    let class = format!("tl-band {led} term-{}", term_colour(band.term));
    let label = match band.width.min((f64::from(end) - band.x).max(MIN_WIDTH_FOR_NUMBER)) {
        width if !band.led && band.term.0 > 0 && width >= MIN_WIDTH_FOR_OUTAGE => {
            text::UNAVAILABLE.to_string()
        }
        width if !band.led || width < MIN_WIDTH_FOR_NUMBER => String::new(),
        width if width < MIN_WIDTH_FOR_LABEL => band.term.to_string(),
        _ => text::term(band.term),
    };
    html! {
        <g {class}>
            <rect fill="url(#outage)" x={one_decimal(band.x)} y={BAND_TOP.to_string()} width={one_decimal(band.width)} height={BAND_HEIGHT.to_string()} />
            if !band.led {
                <title>{ text::NO_WORKING_LEADER }</title>
            }
            if !label.is_empty() {
                <text x={one_decimal(band.x + 5.0)} y={(BAND_TOP + 11).to_string()}>{ label }</text>
            }
        </g>
    }
}

fn commit_ticks_path(xs: &[i32]) -> String {
    let bottom = BAND_TOP + BAND_HEIGHT + 1;
    xs.iter().map(|x| format!("M{x}.5 {bottom}v4")).collect()
}

/// Renders another branch as a line from its fork to its end.
fn branch_lane(lane: &Lane, drawing: &Drawing) -> Html {
    let x =
        |at| drawing.window.x(at, f64::from(drawing.width)).min(f64::from(drawing.width) + 10.0).max(-10.0);
    let (from, to) = (x(lane.from), x(lane.to));
    // The cast cannot overflow: there are only a few rows.
    let y = LANES_TOP + LANE_GAP * lane.row as i32;
    let d = format!(
        "M{} {} V{} H{}",
        one_decimal(from),
        BAND_TOP + BAND_HEIGHT,
        y,
        one_decimal(to.max(from + 6.0))
    );
    html! { <path class="tl-branch" {d} /> }
}

fn marker(glyph: &Glyph, title: &AttrValue) -> Html {
    let term = match glyph.mark.about {
        MarkTarget::Leader(_, term) => format!("term-{}", term_colour(term)),
        _ => String::new(),
    };
    html! {
        <g class={format!("tl-sign {} {term}", class(glyph.mark.kind))} transform={format!("translate({} 7)", one_decimal(glyph.x))}>
            <rect class="tl-touch" x="-6" y="-7" width="12" height="14" />
            <path d={shape(glyph.mark.kind)} />
            <title>{ title }</title>
        </g>
    }
}

fn class(kind: TimelineKind) -> &'static str {
    match kind {
        TimelineKind::Violation => "violation",
        TimelineKind::Crash => "crash",
        TimelineKind::Election => "election",
        TimelineKind::Branch => "branching",
        TimelineKind::Restart => "restart",
        TimelineKind::Action => "action",
        TimelineKind::Commit => "commit",
    }
}

/// Returns the SVG path of the icon for a kind of timeline marker, centred on the origin. Kinds differ in
/// shape, not only in colour.
fn shape(kind: TimelineKind) -> &'static str {
    match kind {
        TimelineKind::Violation => "M0-6 6 0 0 6-6 0ZM0-3V1M0 2.6V3.4",
        TimelineKind::Crash => "M-4-4 4 4M4-4-4 4",
        TimelineKind::Election => "M-5 4.5V-3L-2.5 0 0-4.5 2.5 0 5-3V4.5Z",
        TimelineKind::Branch => "M-3-5V5M-3 3C-3-1 3 1 3-4M0.5-2 3-5 5.5-2",
        TimelineKind::Restart => "M4-1.5A4.2 4.2 0 1 0 3.4 2.6M4.6-5V-1.2H.8",
        TimelineKind::Action => "M-3.5-2H3.5L0 4Z",
        TimelineKind::Commit => "M0-4V4",
    }
}

pub fn legend_icon(kind: TimelineKind) -> Html {
    html! {
        <svg class="tl-picture" width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
            <g class={format!("tl-sign term-1 {}", class(kind))}><path d={shape(kind)} /></g>
        </svg>
    }
}

fn on_pointer_down(on: &Callback<Msg>) -> Callback<PointerEvent> {
    on_event(on, |event: PointerEvent| {
        let strip = strip_of(&event).filter(|_| event.button() == 0)?;
        // Fails if the pointer is gone already; then there is no drag.
        strip.set_pointer_capture(event.pointer_id()).ok();
        focus(&strip);
        Some(TimelineMsg::Pointer { x: offset_x(&strip, event.client_x()), pressed: true })
    })
}

fn on_pointer_move(on: &Callback<Msg>) -> Callback<PointerEvent> {
    on_event(on, |event: PointerEvent| {
        let strip = strip_of(&event).filter(|_| event.buttons() & 1 == 1)?;
        Some(TimelineMsg::Pointer { x: offset_x(&strip, event.client_x()), pressed: false })
    })
}

/// Returns the seek bar's element. It is found from the event's target, because yew listens at the root of
/// the page.
fn strip_of(event: &PointerEvent) -> Option<HtmlElement> {
    event.target_dyn_into::<Element>()?.closest("[role=slider]").ok()??.dyn_into().ok()
}

fn offset_x(strip: &Element, client_x: i32) -> f64 {
    f64::from(client_x) - strip.get_bounding_client_rect().left()
}

fn on_key_down(on: &Callback<Msg>) -> Callback<KeyboardEvent> {
    on_event(on, |event: KeyboardEvent| {
        let press = KeyPress::without_control(&event)?;
        let stride = if press.shift { Stride::Action } else { Stride::Event };
        let step = |forward: bool| TimelineMsg::Step { forward, stride };
        let msg = match press.key.as_str() {
            "ArrowRight" | "ArrowUp" => step(true),
            "ArrowLeft" | "ArrowDown" => step(false),
            "PageUp" => TimelineMsg::Page { forward: true },
            "PageDown" => TimelineMsg::Page { forward: false },
            "Home" => TimelineMsg::SeekPlace(ReplayEnd::Steps { events: 0, actions: 0 }),
            "End" => TimelineMsg::Now,
            _ => return None,
        };
        // The page's shortcuts ignore a prevented event.
        event.prevent_default();
        Some(msg)
    })
}
