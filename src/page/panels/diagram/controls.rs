//! The diagram's toolbar, and the labels of its lanes (one row for each server).

use super::RunState;
use crate::page::common::message::panels::DiagramMsg;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::icon_button;
use crate::page::common::widgets::icons::icon;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_raft::{ServerId, Term};
use raftglass_text::Label;
use raftglass_text::panels::diagram as text;
use raftglass_view::common::views::term_colour;
use raftglass_view::panels::diagram::{DiagramView, DrawingArea};
use std::rc::Rc;
use yew::{Callback, Html, NodeRef, classes, html};

#[derive(PartialEq)]
pub struct Toolbar {
    /// Whether the viewport follows the current time.
    pub follows: bool,
    /// Whether every message and disk write is drawn.
    pub shows_all: bool,
    /// Element into which the painter writes the tooltip or a hint.
    pub caption: NodeRef,
    pub on: Callback<Msg>,
}

const ZOOM_IN_ICON: &str = "M8.5 2.5a6 6 0 0 1 4.8 9.6l4.2 4.2-1.2 1.2-4.2-4.2A6 6 0 1 1 8.5 2.5zm0 1.7a4.3 4.3 0 1 0 0 8.6 4.3 4.3 0 0 0 0-8.6zM7.7 6h1.6v1.7H11v1.6H9.3V11H7.7V9.3H6V7.7h1.7z";
const ZOOM_OUT_ICON: &str = "M8.5 2.5a6 6 0 0 1 4.8 9.6l4.2 4.2-1.2 1.2-4.2-4.2A6 6 0 1 1 8.5 2.5zm0 1.7a4.3 4.3 0 1 0 0 8.6 4.3 4.3 0 0 0 0-8.6zM6 7.7h5v1.6H6z";
const FIT_ICON: &str = "M2 3.5h1.7v13H2zM16.3 3.5H18v13h-1.7zM7.6 6.2 8.8 7.4 7 9.2h6l-1.8-1.8 1.2-1.2L16.1 10l-3.7 3.8-1.2-1.2 1.8-1.8H7l1.8 1.8-1.2 1.2L3.9 10z";
const FOLLOW_ICON: &str = "M15.8 3.5h1.7v13h-1.7zM8.6 4.8 13.8 10l-5.2 5.2-1.2-1.2 3.1-3.1H2.5V9.1h8L7.4 6z";
const HEARTBEAT_ICON: &str =
    "M2 9.1h4.1l2-5.6h1.5l2.5 9.2 1.3-3.6H18v1.8h-3.4l-2.1 5.6h-1.5L8.7 7.5l-1.3 3.4H2z";

impl Part for Toolbar {
    fn view(&self) -> Html {
        let Toolbar { follows, shows_all, caption, on } = self;
        let icon_button =
            |name, path, msg: DiagramMsg| icon_button("quiet bare", name, path, None, on, msg.into());
        let toggle = |name: Label, path: &'static str, title: Label, pressed: bool, msg: DiagramMsg| {
            html! {
                <button type="button" class="quiet dg-switch" aria-pressed={if pressed { "true" } else { "false" }}
                    {title} onclick={on_click(on, msg.into())}>{ icon(path) }<span>{ name }</span></button>
            }
        };
        let save = |name: Label, label: &'static str, msg: DiagramMsg| {
            html! {
                <button type="button" class="quiet" aria-label={name} title={name} onclick={on_click(on, msg.into())}>{ label }</button>
            }
        };
        html! {
            <div class="dg-bar">
                <div class="dg-buttons" role="toolbar" aria-label={text::CONTROLS}>
                    { icon_button(text::ZOOM_OUT, ZOOM_OUT_ICON, DiagramMsg::Zoom { percent: 150, x: None }) }
                    { icon_button(text::ZOOM_IN, ZOOM_IN_ICON, DiagramMsg::Zoom { percent: 67, x: None }) }
                    { icon_button(text::FIT, FIT_ICON, DiagramMsg::Fit) }
                    { toggle(text::FOLLOW, FOLLOW_ICON, text::FOLLOW_ABOUT, *follows, DiagramMsg::ToggleFollow) }
                    { toggle(text::ALL_MESSAGES, HEARTBEAT_ICON, text::ALL_MESSAGES_ABOUT, *shows_all, DiagramMsg::ToggleAllMessages) }
                    { save(text::SAVE_SVG, "SVG", DiagramMsg::SaveSvg) }
                    { save(text::SAVE_PNG, "PNG", DiagramMsg::SavePng) }
                </div>
                <p class="dg-told" ref={caption.clone()} aria-live="polite"></p>
            </div>
        }
    }
}

#[derive(Clone, PartialEq)]
pub struct LaneLabel {
    server: ServerId,
    class: &'static str,
    term: Term,
    selected: bool,
    /// Whether the server's row in the diagram is only high enough for a one-line label.
    compact: bool,
    /// Whether the rows begin below a strip of terms.
    is_below_terms: bool,
}

/// Minimum height of a server's row in the diagram for a two-line label, in CSS pixels.
const TWO_LINE_MIN_HEIGHT: f64 = 32.0;

pub fn lane_labels(run: &RunState, visible: Option<(DiagramView, DrawingArea)>) -> Rc<[LaneLabel]> {
    let members = run.session.world().members();
    let compact = visible.as_ref().is_none_or(|(_, area)| area.lane() < TWO_LINE_MIN_HEIGHT);
    let is_below_terms = visible.as_ref().is_some_and(|(_, area)| area.sizes.strip > 0.0);
    let label = |server| {
        let state = visible.as_ref().map(|(diagram, area)| {
            // The labels agree with the ring while the present is in sight.
            diagram.lane_label(server, run.session.now().clamp(area.window.from, area.window.to))
        });
        let (class, term) = state.unwrap_or(("", Term::ZERO));
        LaneLabel {
            server,
            class,
            term,
            selected: run.selection.server() == Some(server),
            compact,
            is_below_terms,
        }
    };
    members.iter().map(label).collect()
}

#[derive(PartialEq)]
pub struct LaneLabels {
    pub labels: Rc<[LaneLabel]>,
    pub on: Callback<Msg>,
}

impl Part for LaneLabels {
    fn view(&self) -> Html {
        let button = |label: &LaneLabel| {
            let LaneLabel { server, class, term, selected, compact, .. } = *label;
            let class =
                classes!("dg-name", compact.then_some("tight"), class, format!("term-{}", term_colour(term)));
            html! {
                <button type="button" {class} aria-pressed={if selected { "true" } else { "false" }}
                    onclick={on_click(&self.on, Msg::Select(Selection::Server(server)))}>
                    <b>{ server.to_string() }</b>
                    <span>{ if compact { raftglass_text::term_in_short(term) } else { text::term(term) } }</span>
                </button>
            }
        };
        let is_below_terms = self.labels.iter().any(|label| label.is_below_terms);
        html! { <div class={classes!("dg-names", is_below_terms.then_some("below-terms"))}>{ for self.labels.iter().map(button) }</div> }
    }
}
