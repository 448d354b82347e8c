//! The trace viewer's two charts with a lane for each server: the timeline of the whole test with its seek
//! bar, and the message diagram.

use crate::page::dom::measure::SizeObserver;
use crate::page::message::Msg;
use crate::page::message::imports::TraceMsg;
use crate::page::widgets::memoized_component::on_event;
use raftglass_text::{self as text, traces as words};
use raftglass_trace::Trace;
use raftglass_view::panels::diagram::{MarkKind, legend_rows};
use raftglass_view::shell::trace::{MessageDiagram, TestTimeline};
use std::rc::Rc;
use web_sys::{Element, HtmlInputElement};
use yew::{
    Callback, Component, Context, Html, InputEvent, MouseEvent, NodeRef, Properties, TargetCast as _, html,
};

#[derive(Properties)]
pub struct Props {
    pub timeline: Rc<TestTimeline>,
    /// The labels of the lanes.
    pub names: Html,
    /// The selected time and the test's end, in milliseconds from the test's start.
    pub place: (u64, u64),
    pub on: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.timeline, &other.timeline) && self.place == other.place
    }
}

/// The timeline of a whole test, drawn again whenever its width changes.
pub struct Timeline {
    field: NodeRef,
    size_observer: Option<SizeObserver>,
    width: i32,
    picture: Html,
}

impl Component for Timeline {
    type Message = i32;
    type Properties = Props;

    fn create(_: &Context<Timeline>) -> Timeline {
        Timeline { field: NodeRef::default(), size_observer: None, width: 0, picture: Html::default() }
    }

    fn update(&mut self, ctx: &Context<Timeline>, width: i32) -> bool {
        let changed = self.width != width;
        self.width = width;
        self.draw(&ctx.props().timeline);
        changed
    }

    fn changed(&mut self, ctx: &Context<Timeline>, old: &Props) -> bool {
        if !Rc::ptr_eq(&ctx.props().timeline, &old.timeline) {
            self.draw(&ctx.props().timeline);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Timeline>, first_render: bool) {
        if let Some(field) = self.field.cast::<Element>().filter(|_| first_render) {
            // A width in pixels fits into an `i32`.
            self.size_observer = SizeObserver::new(&field, ctx.link().callback(|(width, _)| width as i32));
        }
    }

    fn view(&self, ctx: &Context<Timeline>) -> Html {
        let Props { names, place: (at, end), on, .. } = ctx.props();
        let on = on.clone();
        let on_seek = move |event: InputEvent| {
            let chosen = event.target_dyn_into::<HtmlInputElement>().map(|input| input.value_as_number());
            on.emit(TraceMsg::Seek(chosen.unwrap_or_default() as u64).into());
        };
        let x = i64::from(self.width) * (*at as i64) / (*end).max(1) as i64;
        html! {
            <div class="lanes">
                { names.clone() }
                <div class="lane-field" ref={self.field.clone()}>
                    { self.picture.clone() }
                    <svg class="lane-now" aria-hidden="true"><path d={format!("M{x} 0V999")} /></svg>
                    <input type="range" min="0" max={end.to_string()} step="1" value={at.to_string()}
                        aria-label={words::WHOLE_TEST} aria-valuetext={text::seconds(at * 1_000)} oninput={on_seek} />
                </div>
            </div>
        }
    }
}

impl Timeline {
    fn draw(&mut self, timeline: &TestTimeline) {
        if self.width > 0 {
            let (markup, height) = timeline.draw(self.width);
            self.picture = picture(&markup, (self.width, height));
        }
    }
}

/// Wraps raw SVG markup in an `<svg>` element. The markup is not escaped, so it must contain no text from the
/// trace.
fn picture(markup: &str, (width, height): (i32, i32)) -> Html {
    raw_svg(&format!("width=\"{width}\" height=\"{height}\""), markup)
}

fn raw_svg(size: &str, markup: &str) -> Html {
    Html::from_html_unchecked(
        format!("<svg class=\"dg-picture\" {size} aria-hidden=\"true\">{markup}</svg>").into(),
    )
}

/// Renders the labels of the lanes, with one for the tester if `tester` is set.
pub fn names(trace: &Trace, timeline: &TestTimeline, tester: bool) -> Html {
    html! {
        <ol class="lane-names">
            { for timeline.members.iter().map(|server| html! { <li>{ trace.name_of(*server) }</li> }) }
            if tester {
                <li>{ words::TESTER }</li>
            }
        </ol>
    }
}

/// Renders the message diagram. A click selects the event under the pointer.
pub fn messages(messages: MessageDiagram, names: Html, on: &Callback<Msg>) -> Html {
    let picture = picture(&messages.svg, messages.size);
    let onclick = on_event(on, move |event: MouseEvent| {
        let field = wasm_bindgen::JsCast::dyn_into::<Element>(event.current_target()?).ok()?;
        let field = field.get_bounding_client_rect();
        let pixels = f64::from(event.client_x()) - field.left() - field.width() / 2.0;
        messages.event_at(pixels).map(TraceMsg::SelectEvent)
    });
    html! {
        <>
        <h3>{ words::MESSAGES }</h3>
        <div class="lanes">
            { names }
            <div class="lane-field lane-messages" {onclick}>
                <div class="lane-middle">{ picture }</div>
                <div class="lane-here"></div>
            </div>
        </div>
        </>
    }
}

/// Renders the legend for the timeline and the message diagram.
pub fn legend() -> Html {
    let icon = |class: &str, shape: &str| format!("<path class=\"{class}\" d=\"{shape}\"/>");
    let cut = icon("lane-cut", "M0-8H32V8H0Z") + &icon("dg-mark cut-off", "M10 0H14M18 0H22M14-5 18 5");
    let extra_rows = [
        (cut, text::DISCONNECTED),
        (icon("dg-mark connected", "M10 0H22M13-3V3M19-3V3"), words::CONNECTED_AGAIN),
        (icon("dg-mark violation", "M16-8 24 0 16 8 8 0ZM16-4V1M16 3V4"), words::WRONG),
    ];
    let extra_rows = extra_rows.into_iter().map(|(shape, label)| (shape, label.say()));
    let row = |(shape, label): (String, &'static str)| {
        html! { <li>{ raw_svg("width=\"36\" height=\"20\" viewBox=\"-2 -10 36 20\"", &shape) }<span>{ label }</span></li> }
    };
    html! {
        <details class="lane-legend">
            <summary>{ text::LEGEND }</summary>
            <ul>{ for legend_rows((true, true), |sign| sign != MarkKind::Durable, true).into_iter().chain(extra_rows).map(row) }</ul>
        </details>
    }
}
