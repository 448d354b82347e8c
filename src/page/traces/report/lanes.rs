//! The trace viewer's message diagram, with a lane for each server, and its legend.

use crate::page::common::message::Msg;
use crate::page::common::message::imports::TraceMsg;
use crate::page::common::widgets::memoized_component::on_event;
use crate::page::traces::lane_drawing::{picture, raw_svg};
use raftglass_text::{self as text, traces};
use raftglass_view::panels::diagram::{MarkKind, legend_rows};
use raftglass_view::traces::MessageDiagram;
use web_sys::Element;
use yew::{Callback, Html, MouseEvent, TargetCast as _, html};

/// Renders the message diagram. A click selects the event under the pointer.
pub fn messages(messages: MessageDiagram, names: Html, on: &Callback<Msg>) -> Html {
    let picture = picture(&messages.svg, messages.size);
    let onclick = on_event(on, move |event: MouseEvent| {
        let field = event.target_dyn_into::<Element>()?.closest(".lane-messages").ok()??;
        let field = field.get_bounding_client_rect();
        let pixels = f64::from(event.client_x()) - field.left() - field.width() / 2.0;
        messages.event_at(pixels).map(TraceMsg::SelectEvent)
    });
    html! {
        <>
        <h3>{ traces::MESSAGES }</h3>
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
        (icon("dg-mark connected", "M10 0H22M13-3V3M19-3V3"), traces::CONNECTED_AGAIN),
        (icon("dg-mark violation", "M16-8 24 0 16 8 8 0ZM16-4V1M16 3V4"), traces::WRONG),
        ("<circle class=\"lane-harmless\" cx=\"16\" r=\"4\"/>".to_owned(), traces::OUTDATED_TERM),
    ];
    let extra_rows = extra_rows.into_iter().map(|(shape, label)| (shape, label.as_str()));
    let row = |(shape, label): (String, &'static str)| {
        html! { <li>{ raw_svg("width=\"36\" height=\"20\" viewBox=\"-2 -10 36 20\"", &shape) }<span>{ label }</span></li> }
    };
    html! {
        <details class="lane-legend">
            <summary>{ text::LEGEND }</summary>
            <ul>{ for legend_rows((true, true), |sign| !matches!(sign, MarkKind::Durable | MarkKind::Granted | MarkKind::Stored), true).into_iter().chain(extra_rows).map(row) }</ul>
        </details>
    }
}
