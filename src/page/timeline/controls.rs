//! The buttons beside the timeline (step back, undo, redo, now, branches), and its notification banner.

use super::{Timeline, labels};
use crate::page::common::message::Msg;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::icon_button;
use crate::page::common::widgets::icons::{self, icon};
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_run::travel::Stride;
use raftglass_sim::Place;
use raftglass_text::{DISMISS, Label, timeline as text};
use yew::{AttrValue, Callback, Html, classes, html};

/// View model of the buttons beside the timeline.
#[derive(Clone, PartialEq, Default)]
pub struct Controls {
    /// Whether the run's history has been rebuilt, so that seeking and undo work.
    ready: bool,
    /// The tooltip of Undo, if there is anything to undo.
    undo: Option<AttrValue>,
    redo: bool,
    /// Text that states how far back the playhead is; `None` at the latest state.
    past: Option<AttrValue>,
    /// The name of the viewed branch.
    branch: AttrValue,
    branches: usize,
}

const BACK_ICON: &str = "M15.5 3.5v13L7 10zM6.5 3.5H4v13h2.5z";
const UNDO_ICON: &str = "M8 3.2 2.8 8.4 8 13.6V10h3.2a3.3 3.3 0 0 1 0 6.6H7v1.8h4.2a5.1 5.1 0 0 0 0-10.2H8z";
const REDO_ICON: &str =
    "M12 3.2l5.2 5.2L12 13.6V10H8.8a3.3 3.3 0 0 0 0 6.6H13v1.8H8.8a5.1 5.1 0 0 1 0-10.2H12z";
const FORK_ICON: &str = "M5 2.5a2 2 0 0 1 .9 3.8v7.4a2 2 0 1 1-1.8 0V6.3A2 2 0 0 1 5 2.5zm10 0a2 2 0 0 1 .9 3.8c0 4.4-3 5.4-6.6 6l-.4-1.8c3.3-.5 5.2-1 5.2-4.2A2 2 0 0 1 15 2.5z";

/// The notice about a new branch or an undo, with one button. There is one at a time.
pub struct Notice {
    sentence: AttrValue,
    button: Label,
    msg: Msg,
    /// The real time for which the run has played since the notice appeared, in milliseconds.
    age_ms: f64,
}

impl Timeline {
    pub(super) fn notify(&mut self, sentence: String, button: Label, msg: TimelineMsg) {
        self.notice = Some(Notice { sentence: sentence.into(), button, msg: msg.into(), age_ms: 0.0 });
    }

    /// Ages the notice by `elapsed_ms`, and removes it once it is older than `lifetime_ms`.
    pub fn age_notice(&mut self, elapsed_ms: f64, lifetime_ms: f64) {
        self.notice.take_if(|notice| {
            notice.age_ms += elapsed_ms;
            notice.age_ms > lifetime_ms
        });
    }

    pub fn banner(&self, on: &Callback<Msg>) -> Html {
        let Some(notice) = &self.notice else { return Html::default() };
        html! {
            <p class="notice brief tl-notice" role="alert">
                <span>{ notice.sentence.clone() }</span>
                <button type="button" data-action={notice.msg.action()} onclick={on_click(on, notice.msg.clone())}>{ notice.button }</button>
                { icon_button("quiet bare", DISMISS, icons::CLOSE, None, on, TimelineMsg::Dismiss.into()) }
            </p>
        }
    }

    /// Builds the view model of the buttons.
    pub(super) fn controls_state(&self, run: &RunState) -> Controls {
        let Some(travel) = self.access.travel() else { return Controls::default() };
        let last = run.session.world().record().actions().last();
        let undo = last.map(|last| text::undo_what(&text::action_name(&last.action), last.at).into());
        let head = self.access.head(run.session);
        let ago = head.now().since(run.session.now());
        let viewing_inactive = travel.viewed() != travel.active();
        let past = run.session.is_past().then(|| {
            let behind = Place::of(run.session.world()) < Place::of(head);
            if viewing_inactive || !behind { text::before_its_end(ago) } else { text::before_now(ago) }.into()
        });
        Controls {
            ready: true,
            undo,
            redo: travel.can_redo(),
            past,
            branch: labels::branch_name(travel, travel.viewed()).into(),
            branches: travel.history().branches().len(),
        }
    }
}

/// The buttons to the left of the seek bar: step back, undo, redo.
#[derive(PartialEq)]
pub struct BackButtons {
    pub controls: Controls,
    pub on: Callback<Msg>,
}

impl Part for BackButtons {
    fn view(&self) -> Html {
        let BackButtons { controls, on } = self;
        let undo = controls.undo.clone();
        let back = TimelineMsg::Step { forward: false, stride: Stride::Event };
        html! {
            <div class="tl-back" role="group" aria-label={text::BACK_GROUP}>
                { button(text::STEP_BACK, text::STEP_BACK.into(), BACK_ICON, controls.ready, on, back) }
                { button(text::UNDO, undo.clone().unwrap_or(text::UNDO.into()), UNDO_ICON, undo.is_some(), on, TimelineMsg::Undo) }
                { button(text::REDO, text::REDO.into(), REDO_ICON, controls.redo, on, TimelineMsg::Redo) }
            </div>
        }
    }
}

/// The controls to the right of the seek bar: the playhead's status, "Now", and the branches button.
#[derive(PartialEq)]
pub struct PositionControls {
    pub controls: Controls,
    pub on: Callback<Msg>,
}

impl Part for PositionControls {
    fn view(&self) -> Html {
        let PositionControls { controls, on } = self;
        let past = controls.past.as_ref();
        let class = if past.is_some() { "tl-place past" } else { "tl-place" };
        let name = match controls.ready {
            true => AttrValue::from(text::branches_button(&controls.branch, controls.branches)),
            false => text::BRANCHES_TITLE.into(),
        };
        html! {
            <div {class}>
                <div class="tl-where">
                    if let Some(past) = past {
                        <span class="unseen">{ text::LOOKING_AT_THE_PAST }</span><span>{ past }</span>
                    } else if controls.ready {
                        <span>{ text::LIVE_HINT }</span>
                    } else {
                        <span>{ text::MAKING_PAST }</span>
                    }
                </div>
                <button type="button" class="tl-now" disabled={past.is_none()} aria-label={text::BACK_TO_NOW}
                    title={text::BACK_TO_NOW} onclick={on_click(on, TimelineMsg::Now.into())}>{ text::NOW }</button>
                <button type="button" class={classes!("quiet", "tl-branches", (controls.branches < 2).then_some("only"))}
                    aria-label={name.clone()} title={name} onclick={on_click(on, TimelineMsg::BranchesDialog(true).into())}>
                    { icon(FORK_ICON) }<span>{ (controls.branches > 1).then_some(controls.branches) }</span>
                </button>
            </div>
        }
    }
}

fn button(
    name: Label,
    title: AttrValue,
    icon_path: &'static str,
    enabled: bool,
    on: &Callback<Msg>,
    msg: TimelineMsg,
) -> Html {
    html! {
        <button type="button" class="quiet bare" aria-label={name} {title} disabled={!enabled} onclick={on_click(on, msg.into())}>
            { icon(icon_path) }
        </button>
    }
}
