//! Side-by-side mode: the trace beside its replay on the page's own cluster.

use crate::page::common::message::Msg;
use crate::page::common::message::imports::{TraceMode, TraceMsg};
use crate::page::common::widgets::buttons::Button;
use raftglass_raft::ServerId;
use raftglass_script::script::Script;
use raftglass_sim::Micros;
use raftglass_text::{Numbering, traces as text};
use raftglass_trace::{Judgement, Test, Trace};
use raftglass_view::learn::script_start::ScriptStart;
use raftglass_view::traces::{Divergence, ReplayScript};
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, MouseEvent, html};

/// Maximum number of events in a test that is replayed. More would take too long.
const MAX_EVENTS: usize = 10_000;
/// Virtual time before the first difference at which playback starts.
const LEAD_TIME: Micros = Micros::from_millis(20);

/// Returns the script that replays a test. Returns `None` if the test is too long or cannot be replayed, or
/// if the replay diverges through randomness, which reveals nothing about the program.
pub async fn replay_script(
    trace: &Trace,
    test: &Test,
    judgement: &Judgement,
    pause: &mut impl AsyncFnMut(),
) -> Option<ReplayScript> {
    if test.events.len() > MAX_EVENTS || !ReplayScript::is_possible(test) {
        return None;
    }
    let replay = ReplayScript::new(trace, test, judgement, pause).await?;
    (replay.divergence != Divergence::Chance).then_some(replay)
}

pub fn start_button(replay: Option<&ReplayScript>, on: &Callback<Msg>) -> Html {
    let Some(replay) = replay.cloned() else { return Html::default() };
    let on = on.clone();
    let on_start = move |_: MouseEvent| {
        let Ok(script) = Script::parse(&replay.script) else { return };
        let at = replay.until.since(LEAD_TIME);
        on.emit(ScriptStart { at, ..ScriptStart::new(Rc::new(script), None) }.into());
        on.emit(TraceMsg::SetMode(TraceMode::SideBySide).into());
    };
    html! {
        <button type="button" title={text::TRY_RIGHT_EXPLAINED} onclick={on_start}>{ text::TRY_RIGHT }</button>
    }
}

/// Renders the sidebar: the first difference between the trace and its replay, and the trace at that event.
/// Both have the names and indexes of the page's cluster; `renamed` and `numbering` are those of the trace.
pub fn view(
    test: AttrValue,
    fault: Option<String>,
    renamed: Option<(ServerId, String)>,
    numbering: Numbering,
    moment: Html,
    on: &Callback<Msg>,
) -> Html {
    html! {
        <aside class="trace-beside" aria-labelledby="trace-title">
            <header>
                <h2 id="trace-title">{ test }</h2>
                { Button::new(text::BACK_TO_TRACE, TraceMsg::SetMode(TraceMode::Dialog).into()).primary().view(on) }
            </header>
            if let Some(fault) = fault {
                <p class="hint">{ text::FIRST_DIFFERENCE }</p>
                <p class="found at-fault">{ fault }</p>
            } else {
                <p class="found">{ text::ALIKE }</p>
            }
            <p class="hint">{ text::retried(renamed.as_ref().map(|(server, name)| (*server, &**name))) }</p>
            if let Some(note) = numbering.note() {
                <p class="hint">{ note }</p>
            }
            { moment }
        </aside>
    }
}
