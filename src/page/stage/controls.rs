//! The playback controls: play, pause, step, the speed slider, and the clock.

use crate::page::common::message::Msg;
use crate::page::common::run_state::Playback;
use crate::page::common::widgets::buttons::icon_button;
use crate::page::common::widgets::icons;
use crate::page::common::widgets::memoized_component::{Part, on_click, on_event};
use raftglass_text as text;
use raftglass_view::stage::speed_slider;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, TargetCast as _, html};

/// The playback controls. The clock's text is written by [`motion`](crate::page::stage::motion).
#[derive(PartialEq)]
pub struct Controls {
    pub playback: Playback,
    /// Whether the run can play at the automatic pace. A task cannot.
    pub can_be_automatic: bool,
    /// Whether the controls say that time stands still.
    pub stands_still: bool,
    pub on: Callback<Msg>,
}

impl Part for Controls {
    fn view(&self) -> Html {
        let Controls { playback, can_be_automatic, stands_still, on } = self;
        let is_automatic = playback.automatic && *can_be_automatic;
        let speed =
            if is_automatic { text::stage::AUTOMATIC.to_string() } else { playback.speed.to_string() };
        let oninput = on_event(on, |event: InputEvent| {
            let position = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
            Some(Msg::Speed(Some(speed_slider::speed_at(position))))
        });
        html! {
            <div class="transport" role="group" aria-label={text::TIME_CONTROLS}>
                { play_pause_button("play", playback.playing, on) }
                { icon_button("step", text::stage::narration::STEP_ON, icons::STEP, Some(text::STEP_SHORT), on, Msg::StepToNarration) }
                { icon_button("quiet bare one", text::STEP, icons::EVENT, None, on, Msg::Step) }
                if *stands_still {
                    <b class="stands-still" role="status">{ text::stage::narration::STANDS_STILL }</b>
                }
                <input class="dial" type="range" min="0" max={speed_slider::LAST.to_string()} step="1"
                    value={speed_slider::position_of(playback.speed).to_string()}
                    aria-label={text::SPEED} aria-valuetext={speed.clone()} {oninput} />
                if *can_be_automatic && !is_automatic {
                    <button type="button" class="quiet speed" title={text::stage::AUTOMATIC_PACE}
                        aria-label={format!("{speed}: {}", text::stage::AUTOMATIC_PACE)}
                        onclick={on_click(on, Msg::Speed(None))}>{ speed }</button>
                } else {
                    <output class="speed" aria-hidden="true">{ speed }</output>
                }
                <div class="clock">
                    <span class="unseen">{ text::TIME }</span>
                    <span data-clock="" translate="no"></span>
                </div>
            </div>
        }
    }
}

/// Renders *Play* or *Pause*.
pub fn play_pause_button(class: &'static str, playing: bool, on: &Callback<Msg>) -> Html {
    let (name, icon) = if playing { (text::PAUSE, icons::PAUSE) } else { (text::PLAY, icons::PLAY) };
    icon_button(class, name, icon, None, on, Msg::PlayPause)
}
