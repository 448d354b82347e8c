//! The slider for random faults (chaos).

use crate::page::common::message::Msg;
use crate::page::common::message::panels::NetworkMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::{Part, on_event};
use raftglass_sim::chaos::Dose;
use raftglass_text as text;
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, InputEvent, TargetCast as _, html};

#[derive(PartialEq)]
pub struct ChaosPart {
    pub level: Option<Dose>,
    pub seed: u64,
    pub can_heal: bool,
    pub on: Callback<Msg>,
}

impl Part for ChaosPart {
    fn view(&self) -> Html {
        let ChaosPart { level, seed, can_heal, ref on } = *self;
        let level_name = text::dose(level);
        let position =
            level.map_or(0, |level| 1 + Dose::ALL.iter().position(|other| *other == level).unwrap_or(0));
        let set_level = on.reform(|event: InputEvent| {
            let slider = event.target_dyn_into::<HtmlInputElement>();
            let index = slider.and_then(|slider| slider.value().parse::<usize>().ok()?.checked_sub(1));
            NetworkMsg::Chaos(index.and_then(|index| Dose::ALL.get(index)).copied()).into()
        });
        let set_seed = on_event(on, move |event: Event| {
            let field = event.target_dyn_into::<HtmlInputElement>()?;
            let typed = field.value().trim().parse().inspect_err(|_| field.set_value(&seed.to_string()));
            typed.ok().map(NetworkMsg::ChaosSeed)
        });
        let heal = Button {
            tooltip: text::HEAL_EVERYTHING_ABOUT.as_str(),
            enabled: can_heal,
            ..Button::new(text::HEAL_EVERYTHING, NetworkMsg::HealEverything.into())
        };
        html! {
            <section class="panel chaos">
                <h2>{ text::CHAOS }</h2>
                <p class="hint">{ text::CHAOS_ABOUT }</p>
                <div class="knob">
                    <span class="knob-name">{ text::CHAOS }</span>
                    <input type="range" min="0" max={Dose::ALL.len().to_string()} step="1" value={position.to_string()}
                        aria-label={text::CHAOS} aria-valuetext={level_name} oninput={set_level} />
                    <output class="dose">{ level_name }</output>
                </div>
                <p role="status">{ text::chaos_level_faults(level) }</p>
                <label class="knob seed">
                    <span class="knob-name">{ text::CHAOS_SEED }</span>
                    <input type="text" inputmode="numeric" ~defaultValue={seed.to_string()} onchange={set_seed} />
                </label>
                <div class="action-row">{ heal.view(on) }</div>
            </section>
        }
    }
}
