//! Side-by-side mode: the trace beside its replay on the page's own cluster.

use crate::page::message::Msg;
use crate::page::message::arrivals::{TraceMode, TraceMsg};
use crate::page::message::script_start::ScriptStart;
use crate::page::widgets::buttons::Button;
use raftglass_raft::ServerId;
use raftglass_script::script::Script;
use raftglass_sim::Micros;
use raftglass_text::traces as words;
use raftglass_trace::{Judgement, Test, Trace};
use raftglass_view::shell::trace::{Divergence, ReplayScript};
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, MouseEvent, html};

/// A test with more events takes too long to replay.
const LONGEST: usize = 10_000;
/// Playback starts this long before the first difference.
const BEFORE: Micros = Micros::from_millis(20);

/// The replay of a test, unless it diverges by chance: that says nothing about the program.
pub fn retry(trace: &Trace, test: &Test, judgement: &Judgement) -> Option<ReplayScript> {
    let is_short = test.events.len() <= LONGEST && ReplayScript::is_possible(test);
    let retry = is_short.then(|| ReplayScript::new(trace, test, judgement)).flatten()?;
    (retry.divergence != Divergence::Chance).then_some(retry)
}

pub fn start_button(retry: Option<&ReplayScript>, on: &Callback<Msg>) -> Html {
    let Some(retry) = retry.cloned() else { return Html::default() };
    let on = on.clone();
    let begin = move |_: MouseEvent| {
        let Ok(script) = Script::parse(&retry.script) else { return };
        let at = retry.until.since(BEFORE);
        on.emit(ScriptStart { at, ..ScriptStart::watch(Rc::new(script), None) }.order().into());
        on.emit(TraceMsg::Mode(TraceMode::SideBySide).into());
    };
    html! {
        <button type="button" title={words::TRY_RIGHT_EXPLAINED} onclick={begin}>{ words::TRY_RIGHT }</button>
    }
}

/// The sidebar: the first difference between the two runs, and the trace at that moment.
pub fn view(
    test: AttrValue,
    fault: Option<String>,
    renamed: Option<(ServerId, String)>,
    moment: Html,
    on: &Callback<Msg>,
) -> Html {
    html! {
        <aside class="trace-beside" aria-labelledby="trace-title">
            <header>
                <h2 id="trace-title">{ test }</h2>
                { Button::new(words::BACK_TO_TRACE, TraceMsg::Mode(TraceMode::Dialog).into()).main().view(on) }
            </header>
            if let Some(fault) = fault {
                <p class="hint">{ words::FIRST_DIFFERENCE }</p>
                <p class="found at-fault">{ fault }</p>
            } else {
                <p class="found">{ words::ALIKE }</p>
            }
            <p class="hint">{ words::retried(renamed.as_ref().map(|(here, name)| (*here, &**name))) }</p>
            { moment }
        </aside>
    }
}
