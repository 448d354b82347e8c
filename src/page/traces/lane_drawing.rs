//! The parts that the timeline and the message diagram of a trace have in common.

use raftglass_text::traces as text;
use raftglass_trace::Trace;
use raftglass_view::traces::TestTimeline;
use yew::{Html, html};

/// Wraps raw SVG markup in an `<svg>` element. The markup is not escaped, so it must contain no text from the
/// trace.
pub fn picture(markup: &str, (width, height): (i32, i32)) -> Html {
    raw_svg(&format!("width=\"{width}\" height=\"{height}\""), markup)
}

pub fn raw_svg(size: &str, markup: &str) -> Html {
    Html::from_html_unchecked(
        format!("<svg class=\"dg-picture\" {size} aria-hidden=\"true\">{markup}</svg>").into(),
    )
}

/// Renders the labels of the lanes, with one for the tester if `tester` is set.
pub fn lane_names(trace: &Trace, timeline: &TestTimeline, tester: bool) -> Html {
    html! {
        <ol class="lane-names">
            { for timeline.members.iter().map(|server| html! { <li>{ trace.name_of(*server) }</li> }) }
            if tester {
                <li>{ text::TESTER }</li>
            }
        </ol>
    }
}
