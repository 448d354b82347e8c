//! The player's inspector: the latest event of the selected server, and the program's prints.

use super::PlayerMsg;
use super::controls::{STEP_BACK, button};
use crate::page::common::widgets::icons;
use raftglass_raft::ServerId;
use raftglass_text::traces::player;
use raftglass_text::{self as text, Label};
use raftglass_view::traces::{Frame, ServerActivity, readable_json};
use yew::{Callback, Html, html};

/// Number of prints listed up to the current position, and after it.
const LISTED_PRINTS: (usize, usize) = (3, 12);
/// Maximum number of characters of a print in the list.
const MAX_PRINT_CHARS: usize = 200;

/// Renders the inspector, or nothing if no server is selected and the program has not printed.
pub fn view(frame: &Frame, selected: Option<ServerId>, on: &Callback<PlayerMsg>) -> Html {
    if selected.is_none() && frame.playback.prints.is_empty() {
        return Html::default();
    }
    html! {
        <section class="stage-card player-inspector" aria-label={text::INSPECTOR} tabindex="0">
            { selected.map(|server| view_server(frame, server, on)) }
            { view_prints(frame, selected, on) }
        </section>
    }
}

fn view_server(frame: &Frame, server: ServerId, on: &Callback<PlayerMsg>) -> Html {
    let name = frame.trace.name_of(server);
    let step = |forward, path| {
        let msg = PlayerMsg::Step { forward, server: Some(server) };
        button("quiet bare", player::step_server(&name, forward).into(), path, msg, on)
    };
    html! {
        <>
            <header>
                <strong>{ name.clone() }</strong>
                { step(false, STEP_BACK) }
                { step(true, icons::STEP) }
                { button("quiet bare", text::CLOSE.into(), icons::CLOSE, PlayerMsg::ToggleServer(server), on) }
            </header>
            { frame.activity(server).map_or_else(|| html! { <p>{ player::NO_ACTIVITY }</p> }, view_activity) }
            if !frame.has_steps() {
                <p class="hint">{ player::NO_STEPS }</p>
            }
        </>
    }
}

fn view_activity(ServerActivity { time, sentence, step, fields }: ServerActivity) -> Html {
    let block = |label: Label, text: String| match text.is_empty() {
        true => Html::default(),
        false => html! { <><dt>{ label }</dt><dd translate="no">{ text }</dd></> },
    };
    html! {
        <>
            <p><time>{ text::seconds(time) }</time>{ " " }{ sentence }</p>
            <dl>
                if let Some(step) = step {
                    { block(player::PRINTS, step.printed.trim_end().to_owned()) }
                    { block(player::EVENT, readable_json(&step.given)) }
                    { block(player::ANSWER, readable_json(&step.answer)) }
                } else {
                    { block(player::EVENT, fields.unwrap_or_default()) }
                }
            </dl>
        </>
    }
}

/// Renders the prints around the current position, of the selected server if there is one. A click goes to
/// the step that printed.
fn view_prints(frame: &Frame, selected: Option<ServerId>, on: &Callback<PlayerMsg>) -> Html {
    let Frame { playback, trace, test, position } = *frame;
    let is_listed = |step: &usize| selected.is_none_or(|server| test.steps[*step].server == server);
    let prints: Vec<usize> = playback.prints.iter().copied().filter(is_listed).collect();
    if prints.is_empty() {
        return Html::default();
    }
    let passed = prints.partition_point(|step| playback.step_position(*step) <= position);
    let length = LISTED_PRINTS.0 + LISTED_PRINTS.1;
    let first = passed.saturating_sub(LISTED_PRINTS.0).min(prints.len().saturating_sub(length));
    let row = |(number, index): (usize, &usize)| {
        let step = &test.steps[*index];
        let msg = PlayerMsg::GoTo(playback.step_position(*index), Some(step.server));
        html! {
            <li key={*index}>
                <button type="button" class={(number >= passed).then_some("is-later")}
                    aria-current={(number + 1 == passed).then_some("true")} onclick={on.reform(move |_| msg)}>
                    <time>{ text::seconds(playback.elapsed(step.time)) }</time>
                    <b>{ trace.name_of(step.server) }</b>
                    <span translate="no">{ text::truncated(step.printed.trim_end(), MAX_PRINT_CHARS) }</span>
                </button>
            </li>
        }
    };
    html! {
        <>
            <p class="hint">{ player::prints(prints.len()) }</p>
            <ol aria-label={player::PRINTS}>{ for prints.iter().enumerate().skip(first).take(length).map(row) }</ol>
        </>
    }
}
