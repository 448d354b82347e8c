//! The bar's actions: the command field with *Send a command*, *Read*, and the faults with their repairs.

use crate::page::common::cached_view_models::CommandStatus;
use crate::page::common::dom::query::{self, find};
use crate::page::common::message::Msg;
use crate::page::common::widgets::icons::{self, icon};
use crate::page::common::widgets::memoized_component::{Part, on_click, on_enter};
use raftglass_raft::ServerId;
use raftglass_text::{self as text, CommandState};
use raftglass_view::stage::actions::{BarButton, BarIcon, Effect};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{AttrValue, Callback, Event, Html, MouseEvent, NodeRef, TargetCast as _, html};

/// A paper plane.
const SEND_ICON: &str = "M2.5 3 18.5 10 2.5 17l2-6.1L12 10 4.5 9.1z";
/// An eye.
const READ_ICON: &str = "M1 10c4-8 14-8 18 0-4 8-14 8-18 0zm6 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0z";
/// A flash of lightning.
const CRASH_ICON: &str = "M12 1.5 4 11.2h4.8L7.5 18.5 16 8.3h-5z";
/// Two dots with a dashed line between them.
const PARTITION_ICON: &str = "M1 10a3 3 0 1 0 6 0 3 3 0 1 0-6 0zm12 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0zM9 1h2v5H9zm0 6.5h2v5H9zM9 14h2v5H9z";
/// Two linked dots.
const HEAL_ICON: &str = "M1 10a3 3 0 1 0 6 0 3 3 0 1 0-6 0zm12 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0zM6 9v2h8V9z";

#[derive(PartialEq)]
pub struct ActionBar {
    pub buttons: Vec<BarButton>,
    /// The command that an empty field sends.
    pub example: AttrValue,
    pub servers: u8,
    /// The server that gets the command; `None` for the leader.
    pub target: Option<ServerId>,
    pub status: Option<CommandStatus>,
    /// Whether a client's card shows the same as `status`.
    pub is_status_repeated: bool,
    pub field: NodeRef,
    pub on: Callback<Msg>,
}

impl Part for ActionBar {
    fn view(&self) -> Html {
        let status_class = match self.status.as_ref().map(|status| status.state) {
            None => "answer",
            Some(CommandState::Waiting) => "answer waiting",
            Some(CommandState::Done) => "answer done",
            Some(CommandState::Failed) => "answer failed",
            Some(CommandState::Unknown) => "answer unknown",
        };
        html! {
            <section class="action-bar" aria-label={text::stage::ACTIONS}>
                <div>{ for self.buttons.iter().map(|button| self.control(button)) }</div>
                // A long status scrolls, so the keyboard has to reach it.
                <output class={status_class} for="command" aria-live="polite" tabindex={self.status.as_ref().map(|_| "0")}
                    data-repeated={self.is_status_repeated.then_some("")}>
                    { self.status.as_ref().map(|status| status.message.clone()) }
                </output>
            </section>
        }
    }
}

impl ActionBar {
    /// Renders the control of an action. A disabled action keeps its button, and so its place and the keyboard focus.
    fn control(&self, button: &BarButton) -> Html {
        let offer = &button.offer;
        match offer.effect {
            Effect::Send(_) => self.command(button),
            Effect::Apply(_) | Effect::Read(_) | Effect::TypeCommand(_) => {
                view_button(button, offer.refusal, on_click(&self.on, Msg::from(offer)))
            }
        }
    }

    /// Renders the field, its target and its button. The button works even if a challenge forbids commands,
    /// because the field may have a script line.
    fn command(&self, button: &BarButton) -> Html {
        let ActionBar { example, servers, target, field, on, .. } = self;
        let (input, on_send) = (field.clone(), on.clone());
        let send = Callback::from(move |selects: bool| {
            let Some(field) = input.cast::<HtmlInputElement>() else { return };
            on_send.emit(match field.value().trim() {
                "" => Msg::ProposeExample,
                command => Msg::Propose(command.into()),
            });
            // The next command replaces the one that was sent.
            if selects {
                field.select();
            }
        });
        let choose_target = on.reform(|event: Event| {
            let number =
                event.target_dyn_into::<HtmlSelectElement>().and_then(|list| list.value().parse().ok());
            Msg::SetTarget(number.and_then(ServerId::new))
        });
        html! {
            <div class="send">
                <div class={if target.is_some() { "command targeted" } else { "command" }}>
                    <input id="command" ref={field} type="text" aria-label={text::COMMAND} placeholder={example} maxlength="200"
                        autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                        onkeydown={on_enter(&send.reform(|()| true))} />
                    <select aria-label={text::COMMAND_TARGET} onchange={choose_target}>
                        <option value="0" selected={target.is_none()}>{ text::THE_LEADER }</option>
                        { for (1..=*servers).filter_map(ServerId::new).map(|id| html! {
                            <option value={id.number().to_string()} selected={*target == Some(id)}>{ id.to_string() }</option>
                        }) }
                    </select>
                </div>
                { view_button(button, button.offer.refusal.filter(|_| target.is_none()), send.reform(|_| false)) }
            </div>
        }
    }
}

fn view_button(button: &BarButton, refusal: Option<text::Label>, onclick: Callback<MouseEvent>) -> Html {
    let BarButton { offer, short_label, .. } = button;
    let (class, path) = match button.icon {
        BarIcon::Send => ("", SEND_ICON),
        BarIcon::Read => ("read", READ_ICON),
        BarIcon::Crash => ("fault", CRASH_ICON),
        BarIcon::Restart => ("repair restart", icons::NEW_RUN),
        BarIcon::Partition => ("fault", PARTITION_ICON),
        BarIcon::Heal => ("repair", HEAL_ICON),
    };
    html! {
        <button type="button" {class} data-action={(button.icon as u8).to_string()} aria-label={offer.name.clone()} data-short={short_label.map(text::Label::as_str)}
            aria-disabled={refusal.map(|_| "true")} title={refusal.unwrap_or(offer.text.tooltip)} {onclick}>
            { icon(path) }<span>{ &offer.name }</span>
        </button>
    }
}

/// Moves the keyboard focus to the command field.
pub fn focus_command() {
    find("#command").inspect(query::focus);
}
