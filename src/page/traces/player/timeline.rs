//! The timeline of a whole test, with a lane for each server. It is also the player's seek bar.

use super::PlayerMsg;
use crate::page::common::dom::measure::SizeObserver;
use crate::page::traces::lane_drawing::{lane_names, picture};
use raftglass_text::{self as text, traces};
use raftglass_trace::Trace;
use raftglass_view::traces::TestTimeline;
use std::rc::Rc;
use web_sys::{Element, HtmlInputElement};
use yew::{Callback, Component, Context, Html, InputEvent, NodeRef, Properties, TargetCast as _, html};

/// The height of a lane in CSS pixels, as in the style sheet.
const LANE_HEIGHT: f64 = 18.0;

#[derive(Properties)]
pub struct Props {
    pub timeline: Rc<TestTimeline>,
    /// The trace that names the servers.
    pub naming: Rc<Trace>,
    /// The current time, in milliseconds from the test's start.
    pub millis: u64,
    pub on: Callback<PlayerMsg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.timeline, &other.timeline) && self.millis == other.millis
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
        let Props { timeline, naming, millis, on } = ctx.props();
        let on_seek = on.reform(|event: InputEvent| {
            let chosen = event.target_dyn_into::<HtmlInputElement>().map(|input| input.value_as_number());
            PlayerMsg::Seek(chosen.unwrap_or_default() as u64)
        });
        let end = timeline.end_millis();
        let x = millis.saturating_mul(self.width as u64) / end.max(1);
        html! {
            <div class="lanes">
                { lane_names(naming, timeline, timeline.has_notes()) }
                <div class="lane-field" ref={self.field.clone()}>
                    { self.picture.clone() }
                    <svg class="lane-now" aria-hidden="true"><path d={format!("M{} 0V999", x.max(1))} /></svg>
                    <input type="range" min="0" max={end.to_string()} step="1" value={millis.to_string()}
                        aria-label={traces::WHOLE_TEST} aria-valuetext={text::seconds(millis.saturating_mul(1_000))} oninput={on_seek} />
                </div>
            </div>
        }
    }
}

impl Timeline {
    fn draw(&mut self, timeline: &TestTimeline) {
        if self.width > 0 {
            let (markup, height) = timeline.draw_lanes(self.width, LANE_HEIGHT);
            self.picture = picture(&markup, (self.width, height));
        }
    }
}
