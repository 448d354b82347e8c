//! The player's buttons, speed menu, clock and keys.

use super::PlayerMsg;
use crate::page::common::dom::key_press::{self, KeyPress, has_keyboard_focus, is_field, is_in};
use crate::page::common::widgets::icons::{self, icon};
use raftglass_text::{self as text, traces};
use raftglass_view::traces::{Frame, Position};
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement, HtmlSelectElement};
use yew::{AttrValue, Callback, Event, Html, KeyboardEvent, TargetCast as _, html};

/// The speeds in the menu, in millionths of the normal one.
const SPEEDS: [u32; 7] = [250_000, 500_000, 1_000_000, 2_000_000, 4_000_000, 10_000_000, 30_000_000];

/// The icon for stepping back: a bar, and a triangle pointing left.
pub const STEP_BACK: &str = "M15.5 3.5v13L7 10zM4 3.5h2.5v13H4z";
/// The icon of a wrong step, as on the timeline: an exclamation mark in a diamond.
const WRONG: &str = "M10 1 1 10l9 9 9-9zM9 5.5h2v6H9zM9 13h2v2H9z";

/// Renders an icon button.
pub fn button(
    class: &'static str,
    name: AttrValue,
    path: &'static str,
    msg: PlayerMsg,
    on: &Callback<PlayerMsg>,
) -> Html {
    html! {
        <button type="button" {class} aria-label={name.clone()} title={name} onclick={on.reform(move |_| msg)}>
            { icon(path) }
        </button>
    }
}

pub fn view(frame: &Frame, playing: bool, speed: u32, on: &Callback<PlayerMsg>) -> Html {
    let (name, path) = if playing { (text::PAUSE, icons::PAUSE) } else { (text::PLAY, icons::PLAY) };
    let step = |forward| PlayerMsg::Step { forward, server: None };
    let on_speed = on.reform(|event: Event| {
        let chosen = event.target_dyn_into::<HtmlSelectElement>().and_then(|menu| menu.value().parse().ok());
        PlayerMsg::Speed(chosen.unwrap_or(super::NORMAL_SPEED))
    });
    let option = |value: u32| {
        html! {
            <option value={value.to_string()} selected={value == speed}>{ text::speed(value) }</option>
        }
    };
    html! {
        <div class="player-controls" role="group" aria-label={text::TIME_CONTROLS}>
            { button("play", name.into(), path, PlayerMsg::PlayPause, on) }
            { button("bare", text::timeline::STEP_BACK.into(), STEP_BACK, step(false), on) }
            { button("bare step", text::STEP.into(), icons::STEP, step(true), on) }
            if let Some(mistake) = &frame.playback.mistake {
                { button("bare to-wrong", traces::FIRST_WRONG.into(), WRONG, PlayerMsg::GoTo(mistake.shown_at, None), on) }
            }
            <select aria-label={text::SPEED} title={text::SPEED} onchange={on_speed}>{ for SPEEDS.into_iter().map(option) }</select>
            <div class="clock">
                <span class="unseen">{ text::TIME }</span>
                <span translate="no">{ text::seconds(frame.playback.time(frame.position)) }</span>
            </div>
        </div>
    }
}

/// Returns the handler for the player's keys: the space bar, the arrows, and Home and End, which go to the
/// given positions.
pub fn on_key(on: &Callback<PlayerMsg>, (beginning, end): (Position, Position)) -> Callback<KeyboardEvent> {
    let on = on.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some(press) = KeyPress::without_control(&event).filter(|_| !event.default_prevented()) else {
            return;
        };
        let Some(target) = key_press::target(&event).filter(|target| !is_field(target)) else { return };
        let msg = match press.key.as_str() {
            " " if is_in(&target, "button") && has_keyboard_focus(&target) => return,
            " " if press.repeat => return event.prevent_default(),
            " " => PlayerMsg::PlayPause,
            "ArrowLeft" => PlayerMsg::Step { forward: false, server: None },
            "ArrowRight" => PlayerMsg::Step { forward: true, server: None },
            "Home" => PlayerMsg::GoTo(beginning, None),
            "End" => PlayerMsg::GoTo(end, None),
            _ => return,
        };
        event.prevent_default();
        // Otherwise a button that was clicked earlier would take the next space bar.
        if !has_keyboard_focus(&target) {
            focus_player(&target);
        }
        on.emit(msg);
    })
}

/// Focuses the player that contains `element`.
pub fn focus_player(element: &Element) {
    if let Ok(Some(player)) = element.closest(".player") {
        player.unchecked_into::<HtmlElement>().focus().ok();
    }
}
