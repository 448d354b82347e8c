//! Draws the links between the servers: healthy, slow or cut in each direction, and the boundaries between
//! the groups of a partition.

use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::memoized_component::{Part, on_event, on_press};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_text as text;
use raftglass_view::common::shape::one_decimal;
use raftglass_view::common::views::{LinkState, LinkView};
use raftglass_view::panels::network::partition::{Groups, boundaries, boundary_path, midpoint};
use raftglass_view::stage::geometry::{Point, Ring};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, SvgElement};
use yew::{Callback, Html, KeyboardEvent, MouseEvent, TargetCast as _, html};

/// The layer of all links, drawn behind the servers and the messages.
#[derive(PartialEq)]
pub struct Links {
    pub ring: Rc<Ring>,
    pub links: Rc<[LinkView]>,
    pub groups: Groups,
    /// The servers that are cut off from all others.
    pub cut_off: ServerSet,
    /// The link in the inspector.
    pub selected: Option<(ServerId, ServerId)>,
    pub on: Callback<Msg>,
}

/// SVG path of an arrow and a bar: one direction is cut.
const CUT_MARK: &str = "M-13-4.5L-6 0L-13 4.5M-1-8V8";
/// SVG path of two arrows: one direction is slow.
const SLOW_MARK: &str = "M-7-4.5L-1 0L-7 4.5M1-4.5L7 0L1 4.5";
/// SVG path of a cross: both directions are cut.
const CROSS_MARK: &str = "M-6-6L6 6M-6 6L6-6";

impl Part for Links {
    fn view(&self) -> Html {
        let Links { ring, groups, .. } = self;
        html! {
            <g role="group" aria-label={text::LINKS}>
                { tints(ring, groups) }
                { for self.links.iter().enumerate().map(|(index, link)| self.link(index, link)) }
                { boundary_line(ring, groups, "boundary") }
            </g>
        }
    }
}

/// Returns the ends of the line that separates the groups of a partition, or `None` unless a single line
/// does.
fn boundary(ring: &Ring, groups: &Groups) -> Option<(Point, Point)> {
    match boundaries(ring, groups)[..] {
        [line] => Some(line),
        _ => None,
    }
}

pub fn boundary_line(ring: &Ring, groups: &Groups, class: &'static str) -> Html {
    let line = |ends| html! { <path {class} d={boundary_path(ring, ends)} /> };
    boundary(ring, groups).map(line).unwrap_or_default()
}

/// Renders a tinted background for each group of a partition, unless a single line separates the groups.
pub fn tints(ring: &Ring, groups: &Groups) -> Html {
    if groups.is_whole() || boundary(ring, groups).is_some() {
        return Html::default();
    }
    let center = |server: ServerId| ring.servers.get(server.position()).copied();
    let tint = |(number, group): (usize, ServerSet)| {
        let centers: Vec<Point> = group.iter().filter_map(center).collect();
        let before = |count: usize| centers.iter().take(count);
        let pairs = centers
            .iter()
            .enumerate()
            .flat_map(|(count, one)| before(count).map(move |other| (*one, *other)));
        let radius = one_decimal(ring.radius + TINT_MARGIN);
        html! {
            <g class={format!("group-tint tint-{}", number % TINT_COUNT)}>
                { for pairs.map(|(one, other)| html! { <path d={line_path(one, other)} /> }) }
                { for centers.iter().map(|at| html! { <circle cx={one_decimal(at.x)} cy={one_decimal(at.y)} r={radius.clone()} /> }) }
            </g>
        }
    };
    groups.iter().enumerate().map(tint).collect()
}

/// Distance by which the tinted background of a partition's group extends beyond a server's disc, in CSS
/// pixels.
const TINT_MARGIN: f64 = 12.0;
/// Number of background colours for the groups of a partition in the style sheet.
const TINT_COUNT: usize = 4;

impl Links {
    fn link(&self, index: usize, link: &LinkView) -> Html {
        let center = |server: ServerId| self.ring.servers.get(server.position()).copied();
        let (Some(one), Some(other)) = (center(link.one), center(link.other)) else { return Html::default() };
        let d = line_path(one, other);
        let selected = self.selected == Some((link.one, link.other));
        let name = format!("{}-{}", link.one, link.other);
        let directions = [(link.one, link.other, link.there), (link.other, link.one, link.back)];
        // Roving tabindex: Tab reaches one link, the arrow keys reach the others.
        let selected_index = self.links.iter().position(|link| self.selected == Some((link.one, link.other)));
        let tab_index = if index == selected_index.unwrap_or(0) { "0" } else { "-1" };
        let title = directions.map(|(from, to, state)| state.description(from, to)).join("\n");
        let select = Msg::Select(Selection::Link(link.one, link.other));
        let onkeydown = on_key(on_press(&self.on, select.clone()));
        // With Shift held, the click ends a stroke.
        let onclick =
            on_event(&self.on, move |event: MouseEvent| (!event.shift_key()).then(|| select.clone()));
        html! {
            <g class={if selected { "connection selected" } else { "connection" }} data-link={name}>
                { match (link.there, link.back) {
                    (LinkState::Whole, LinkState::Whole) => html! { <path class="link" d={d.clone()} /> },
                    (LinkState::Cut | LinkState::Apart, LinkState::Cut | LinkState::Apart) => html! {
                        <>
                            <path class="link cut" d={d.clone()} />
                            // A boundary, or the badge of a server that is cut off, replaces the cross.
                            if !self.cut_is_obvious(link) {
                                { mark("cross", CROSS_MARK, midpoint(&one, &other), 0.0) }
                            }
                        </>
                    },
                    _ => html! { <>{ for directions.into_iter().map(|(from, to, state)| self.lane(from, to, state)) }</> },
                } }
                <path class="link-hit" {d} role="button" tabindex={tab_index} aria-pressed={selected.to_string()}
                    aria-label={text::link_name(link.one, link.other, &title)} {onclick} {onkeydown}><title>{ title.clone() }</title></path>
            </g>
        }
    }

    /// Returns whether the cut is already shown by a group boundary or by the badge of an isolated server.
    fn cut_is_obvious(&self, link: &LinkView) -> bool {
        self.cut_off.contains(link.one)
            || self.cut_off.contains(link.other)
            || self.groups.index_of(link.one) != self.groups.index_of(link.other)
    }

    /// Renders one direction of a link, along the path that its messages take.
    fn lane(&self, from: ServerId, to: ServerId, state: LinkState) -> Html {
        let point_at = |fraction| self.ring.on_the_way(from.position(), to.position(), fraction);
        let (Some(start), Some(half), Some(end)) = (point_at(0.0), point_at(0.5), point_at(1.0)) else {
            return Html::default();
        };
        let angle = self.ring.direction(from.position(), to.position()).unwrap_or(0.0).to_degrees();
        let class = format!("way {}", state.class());
        html! {
            <g {class} data-way={format!("{from}-{to}")}>
                { match state {
                    LinkState::Cut | LinkState::Apart => html! {
                        <>
                            <path class="lane" d={line_path(start, half)} />
                            <path class="lane beyond" d={line_path(half, end)} />
                            { mark("stop", CUT_MARK, half, angle) }
                        </>
                    },
                    LinkState::Slow(_) => html! {
                        <><path class="lane" d={line_path(start, end)} />{ mark("slowed", SLOW_MARK, half, angle) }</>
                    },
                    LinkState::Whole => html! { <path class="lane" d={line_path(start, end)} /> },
                } }
            </g>
        }
    }
}

/// Returns a key handler that moves the focus between links on arrow keys, Home and End, and passes all other
/// keys to `select`.
fn on_key(select: Callback<KeyboardEvent>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| match focus_target(&event) {
        Some(link) => {
            event.prevent_default();
            link.focus().ok();
        }
        None => select.emit(event),
    })
}

/// Returns the link to which a key press moves the focus.
fn focus_target(event: &KeyboardEvent) -> Option<SvgElement> {
    let current = event.target_dyn_into::<Element>()?.closest(".connection").ok()??;
    let container = current.parent_element()?;
    let next = match KeyPress::without_control(event)?.key.as_str() {
        "ArrowRight" | "ArrowDown" => current.next_element_sibling(),
        "ArrowLeft" | "ArrowUp" => current.previous_element_sibling(),
        "Home" => container.query_selector(":scope > g:first-of-type").ok()?,
        "End" => container.query_selector(":scope > g:last-of-type").ok()?,
        _ => None,
    };
    next?.query_selector(".link-hit").ok()??.dyn_into().ok()
}

fn mark(class: &'static str, d: &'static str, at: Point, angle: f64) -> Html {
    let [x, y, angle] = [at.x, at.y, angle].map(one_decimal);
    let transform = format!("translate({x} {y}) rotate({angle})");
    html! { <path class={format!("link-mark {class}")} {d} {transform} /> }
}

fn line_path(from: Point, to: Point) -> String {
    let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(one_decimal);
    format!("M{x1} {y1}L{x2} {y2}")
}
