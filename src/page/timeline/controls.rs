//! The buttons beside the timeline (step back, undo, redo, now, branches), and its notification banner.

use super::{Timeline, labels};
use crate::page::context::RunState;
use crate::page::message::Msg;
use crate::page::message::timeline::TimelineMsg;
use crate::page::widgets::buttons::picture_button;
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::part::{Part, on_click};
use raftglass_run::travel::Stride;
use raftglass_script::script::print_action;
use raftglass_sim::Place;
use raftglass_text::{DISMISS, Label, timeline as text};
use yew::{AttrValue, Callback, Html, classes, html};

#[derive(Clone, PartialEq, Default)]
pub struct Controls {
    /// Whether time travel is ready.
    open: bool,
    /// The tooltip of Undo, if there is anything to undo.
    undo: Option<AttrValue>,
    redo: bool,
    /// How far back the playhead is, in words; `None` at the head.
    past: Option<AttrValue>,
    /// The name of the viewed branch.
    branch: AttrValue,
    branches: usize,
}

const BACK: &str = "M15.5 3.5v13L7 10zM6.5 3.5H4v13h2.5z";
const UNDO: &str = "M8 3.2 2.8 8.4 8 13.6V10h3.2a3.3 3.3 0 0 1 0 6.6H7v1.8h4.2a5.1 5.1 0 0 0 0-10.2H8z";
const REDO: &str = "M12 3.2l5.2 5.2L12 13.6V10H8.8a3.3 3.3 0 0 0 0 6.6H13v1.8H8.8a5.1 5.1 0 0 1 0-10.2H12z";
const FORK: &str = "M5 2.5a2 2 0 0 1 .9 3.8v7.4a2 2 0 1 1-1.8 0V6.3A2 2 0 0 1 5 2.5zm10 0a2 2 0 0 1 .9 3.8c0 4.4-3 5.4-6.6 6l-.4-1.8c3.3-.5 5.2-1 5.2-4.2A2 2 0 0 1 15 2.5z";

/// The notification at the top of the page, with one button. There is one at a time.
pub struct Notice {
    sentence: AttrValue,
    button: Label,
    msg: Msg,
}

impl Timeline {
    pub(super) fn notify(&mut self, sentence: String, button: Label, msg: TimelineMsg) {
        self.notice = Some(Notice { sentence: sentence.into(), button, msg: msg.into() });
    }

    pub fn banner(&self, on: &Callback<Msg>) -> Html {
        let Some(notice) = &self.notice else { return Html::default() };
        html! {
            <p class="notice tl-notice" role="alert">
                <span>{ notice.sentence.clone() }</span>
                <button type="button" onclick={on_click(on, notice.msg.clone())}>{ notice.button }</button>
                { picture_button("quiet bare", DISMISS, icons::CLOSE, None, on, TimelineMsg::Dismiss.into()) }
            </p>
        }
    }

    pub(super) fn controls_state(&self, run: &RunState) -> Controls {
        let Some(travel) = self.access.open() else { return Controls::default() };
        let last = run.session.world().record().actions().last();
        let undo = last.map(|last| text::undo_what(&print_action(&last.action), last.at).into());
        let head = self.access.head(run.session);
        let ago = head.now().since(run.session.now());
        let elsewhere = travel.viewed() != travel.active();
        let past = run.session.is_past().then(|| {
            let behind = Place::of(run.session.world()) < Place::of(head);
            if elsewhere || !behind { text::before_its_end(ago) } else { text::before_now(ago) }.into()
        });
        Controls {
            open: true,
            undo,
            redo: travel.can_redo(),
            past,
            branch: labels::branch_name(travel, travel.viewed()).into(),
            branches: travel.history().branches().len(),
        }
    }
}

/// Left of the strip: back, undo, redo.
#[derive(PartialEq)]
pub struct BackButtons {
    pub controls: Controls,
    pub on: Callback<Msg>,
}

impl Part for BackButtons {
    fn view(&self) -> Html {
        let BackButtons { controls, on } = self;
        let undo = controls.undo.clone();
        let back = TimelineMsg::Step { onward: false, stride: Stride::Event };
        html! {
            <div class="tl-back" role="group" aria-label={text::BACK_GROUP}>
                { button(text::STEP_BACK, text::STEP_BACK.into(), BACK, controls.open, on, back) }
                { button(text::UNDO, undo.clone().unwrap_or(text::UNDO.into()), UNDO, undo.is_some(), on, TimelineMsg::Undo) }
                { button(text::REDO, text::REDO.into(), REDO, controls.redo, on, TimelineMsg::Redo) }
            </div>
        }
    }
}

/// Right of the strip: where the playhead is, and the branches.
#[derive(PartialEq)]
pub struct PlaceControls {
    pub controls: Controls,
    pub on: Callback<Msg>,
}

impl Part for PlaceControls {
    fn view(&self) -> Html {
        let PlaceControls { controls, on } = self;
        let past = controls.past.as_ref();
        let class = if past.is_some() { "tl-place past" } else { "tl-place" };
        let name = match controls.open {
            true => AttrValue::from(text::branches_button(&controls.branch, controls.branches)),
            false => text::BRANCHES_TITLE.into(),
        };
        html! {
            <div {class}>
                <div class="tl-where">
                    if let Some(past) = past {
                        <strong>{ text::LOOKING_AT_THE_PAST }</strong><span>{ past }</span>
                    } else if controls.open {
                        <strong>{ text::LIVE }</strong><span>{ text::LIVE_HINT }</span>
                    } else {
                        <span>{ text::MAKING_PAST }</span>
                    }
                </div>
                <button type="button" class="tl-now" disabled={past.is_none()} aria-label={text::BACK_TO_NOW}
                    title={text::BACK_TO_NOW} onclick={on_click(on, TimelineMsg::Now.into())}>{ text::NOW }</button>
                <button type="button" class={classes!("quiet", "tl-branches", (controls.branches < 2).then_some("only"))}
                    aria-label={name.clone()} title={name} onclick={on_click(on, TimelineMsg::Menu(true).into())}>
                    { icon(FORK) }<span>{ controls.branches }</span>
                </button>
            </div>
        }
    }
}

fn button(
    name: Label,
    title: AttrValue,
    picture: &'static str,
    enabled: bool,
    on: &Callback<Msg>,
    msg: TimelineMsg,
) -> Html {
    html! {
        <button type="button" class="quiet bare" aria-label={name} {title} disabled={!enabled} onclick={on_click(on, msg.into())}>
            { icon(picture) }
        </button>
    }
}
