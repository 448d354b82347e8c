//! The sliders for latency, loss, timeouts and disks, with warnings about settings under which the cluster
//! cannot keep a leader.

use super::NetworkView;
use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::NetworkMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::{Part, on_event, part};
use raftglass_sim::{DialValue, Dials};
use raftglass_text as text;
use raftglass_view::panels::network::knobs::{Knob, reset_dials};
use raftglass_view::panels::network::timing::{self, TimeoutConflict, TimingWarning};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::{AttrValue, Callback, Event, Html, InputEvent, KeyboardEvent, TargetCast as _, html};

#[derive(PartialEq)]
pub struct DialsPart {
    pub model: Rc<NetworkView>,
    /// The slider that is being dragged, and its value.
    pub preview: Option<(Knob, u64)>,
    /// Error message for the text last typed into a field, if it was rejected.
    pub input_error: Option<(Knob, AttrValue)>,
    pub on: Callback<Msg>,
}

impl Part for DialsPart {
    fn view(&self) -> Html {
        let dials = self.dials();
        let reset = Button {
            enabled: !reset_dials(&self.model.dials, &self.model.initial_dials).is_empty(),
            ..Button::new(text::RESET_SETTINGS, NetworkMsg::ResetDials.into())
        };
        let knob = |knob: Knob| {
            let error = self
                .input_error
                .as_ref()
                .filter(|(other, _)| *other == knob)
                .map(|(_, message)| message.clone());
            part(KnobPart { knob, value: knob.value(&dials), error, on: self.on.clone() })
        };
        html! {
            <section class="panel knobs">
                <header><h2>{ text::DIALS }</h2>{ reset.view(&self.on) }</header>
                { for Knob::ALL.map(knob) }
                <div class="hints" role="status">{ self.hints(&dials) }</div>
            </section>
        }
    }
}

impl DialsPart {
    /// Returns the current simulation settings, with the value of the slider that is being dragged.
    fn dials(&self) -> Dials {
        let mut dials = self.model.dials.clone();
        match self.preview.map(|(knob, value)| knob.turned(&self.model.dials, value)) {
            Some(DialValue::Latency(span)) => dials.latency = span,
            Some(DialValue::Disk(span)) => dials.disk = span,
            Some(DialValue::ElectionTimeout(span)) => dials.election_timeout = span,
            Some(DialValue::Heartbeat(length)) => dials.heartbeat = length,
            Some(DialValue::Loss(ppm)) => dials.loss_ppm = ppm,
            Some(DialValue::Duplication(ppm)) => dials.duplicate_ppm = ppm,
            None => {}
        }
        dials
    }

    /// Renders the timing warnings for the settings `dials`, or a confirmation if there are none.
    fn hints(&self, dials: &Dials) -> Html {
        let servers = self.model.members.len();
        let hints = timing::hints(dials, servers);
        if hints.is_empty() {
            if servers < 2 {
                return Html::default();
            }
            let (heartbeats, election) = (timing::between_heartbeats(dials), timing::time_to_elect(dials));
            let message = text::settings_are_good(heartbeats, election, dials.election_timeout.min);
            return html! { <p class="good">{ message }</p> };
        }
        let line = |hint: &TimingWarning| {
            html! { <p class={if hint.is_fatal() { "bad" } else { "doubtful" }}>{ warning(*hint, dials) }</p> }
        };
        hints.iter().map(line).collect()
    }
}

/// The slider and the text field of one simulation setting, such as latency. It is memoized separately so
/// that half-typed text survives changes to other settings.
#[derive(PartialEq)]
struct KnobPart {
    knob: Knob,
    value: u64,
    error: Option<AttrValue>,
    on: Callback<Msg>,
}

impl Part for KnobPart {
    fn view(&self) -> Html {
        let KnobPart { knob, value, .. } = *self;
        let onchange = on_event(&self.on, move |event: Event| {
            Some(NetworkMsg::SetDial(knob, knob.at(slider_position(event.target_dyn_into())?)))
        });
        let oninput = on_event(&self.on, move |event: InputEvent| {
            Some(NetworkMsg::PreviewDial(knob, knob.at(slider_position(event.target_dyn_into())?)))
        });
        html! {
            <div class="knob" title={knob.explained()}>
                <span class="knob-name">{ knob.name() }</span>
                <input type="range" min="0" max={knob.last().to_string()} step="1"
                    value={knob.position(value).to_string()} aria-label={knob.name()} aria-valuetext={knob.value_text(value)}
                    {oninput} {onchange} />
                // Not `type="number"`: such a field drops the comma of `0,5`.
                <input type="text" role="spinbutton" inputmode="decimal" autocomplete="off" value={knob.number(value)}
                    aria-valuenow={knob.number(value)} aria-label={text::knob_field(knob.name(), knob.unit().sign())}
                    onchange={self.on_commit()} onkeydown={self.on_arrow_key()} />
                <span class="unit">{ knob.unit().sign() }</span>
                if let Some(message) = &self.error {
                    <p class="not-taken" role="alert">{ message }</p>
                }
            </div>
        }
    }
}

impl KnobPart {
    /// Returns a handler that applies the typed text on blur or Enter. The field then shows the setting's
    /// value again.
    fn on_commit(&self) -> Callback<Event> {
        let (knob, current) = (self.knob, self.value);
        on_event(&self.on, move |event: Event| {
            let field = event.target_dyn_into::<HtmlInputElement>()?;
            let typed = field.value();
            field.set_value(&knob.number(current));
            (!typed.trim().is_empty()).then_some(NetworkMsg::TypeDial(knob, typed))
        })
    }

    /// Returns a handler with which the arrow keys step by one unit from the typed value.
    fn on_arrow_key(&self) -> Callback<KeyboardEvent> {
        let knob = self.knob;
        on_event(&self.on, move |event: KeyboardEvent| {
            let up = match KeyPress::without_control(&event)?.key.as_str() {
                "ArrowUp" => true,
                "ArrowDown" => false,
                _ => return None,
            };
            event.prevent_default();
            let value = knob.parse(&event.target_dyn_into::<HtmlInputElement>()?.value())?;
            let value = if up { value.saturating_add(knob.one()) } else { value.saturating_sub(knob.one()) };
            Some(NetworkMsg::SetDial(knob, value.clamp(knob.least(), knob.most())))
        })
    }
}

fn slider_position(slider: Option<HtmlInputElement>) -> Option<usize> {
    slider?.value().parse().ok()
}

fn warning(hint: TimingWarning, dials: &Dials) -> String {
    match hint {
        TimingWarning::NothingArrives => text::HINT_NOTHING_ARRIVES.to_string(),
        TimingWarning::NoElection(TimeoutConflict { takes, timeout }) => {
            text::hint_no_election(takes, timeout)
        }
        TimingWarning::NoLeaderLasts(TimeoutConflict { takes, timeout }) => {
            text::hint_no_leader_lasts(takes, timeout)
        }
        TimingWarning::ElectionsRepeat(TimeoutConflict { takes, timeout }) => {
            text::hint_elections_repeat(takes, timeout)
        }
        TimingWarning::LeadersDeposed(TimeoutConflict { takes, timeout }) => {
            text::hint_leaders_deposed(takes, timeout)
        }
        TimingWarning::VotesSplit { range, request } => text::hint_votes_split(range, request),
        TimingWarning::HeartbeatsLost { in_a_row, every } => {
            text::hint_heartbeats_lost(&Knob::Loss.value_text(Knob::Loss.value(dials)), in_a_row, every)
        }
    }
}
