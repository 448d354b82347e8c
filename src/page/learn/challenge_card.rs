//! The card of a challenge: its goals, hints and result.

use super::card::{Card, checklist_item, shows_links};
use super::next_task::{FinishedTask, next_button};
use super::score;
use crate::page::common::message::learn::{LearnMsg, LearnTab, TaskMsg};
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::message::{Msg, exits};
use crate::page::common::widgets::buttons::Button;
use raftglass_script::script::Blocker;
use raftglass_sim::Action;
use raftglass_text::learn::challenges as text;
use raftglass_text::learn::course::CHALLENGE_CONTROLS;
use raftglass_text::stage::actions::{self, ActionText};
use raftglass_text::timeline;
use raftglass_view::learn::challenge::{ChallengeView, IdlePeriod};
use raftglass_view::learn::challenge_text;
use yew::{Callback, Html, classes, html};

pub fn card(view: &ChallengeView, on: &Callback<Msg>) -> Card {
    let ChallengeView { loaded, score, .. } = view;
    let (card, challenge) = (loaded.card, &loaded.challenge);
    let goals = challenge.goals.iter().enumerate();
    let goal = |goal: &str| html! { <span data-label={text::GOAL}>{ goal }</span> };
    let body = html! {
        <>
            if score.is_none() {
                <p>{ &challenge.task }</p>
            } else if let Some(note) = challenge_text::closing_note(challenge) {
                <p class="closing-note"><b>{ text::ONE_SOLUTION }</b>{" "}{ note }</p>
            }
            <ul class="goals" aria-label={text::GOALS}>
                { for goals.map(|(index, item)| checklist_item(goal(&item.text), index < view.ticks())) }
            </ul>
            <div>
                { status(view) }
                if let Some(score) = score {
                    { score::view(score) }
                } else {
                    if !view.is_dead_end() {
                        <p class="hint">{ if view.has_wrong_rule && view.idle.is_some() { text::NO_TIMERS } else { CHALLENGE_CONTROLS } }</p>
                    }
                    { for view.hints().iter().map(|hint| html! { <p class="needed">{ hint }</p> }) }
                    if !view.last_hint_fits && !view.is_dead_end() {
                        <p class="needed">{ text::HINTS_NEED_START }</p>
                    }
                }
            </div>
        </>
    };
    Card {
        class: classes!(
            (!challenge_text::is_about_votes_or_disks(challenge)).then_some("needs-no-disks"),
            (!challenge_text::names_index_marks(challenge)).then_some("needs-no-marks"),
        ),
        title: view.title().map(Into::into),
        subtitle: card.map(|card| card.difficulty().to_string()).unwrap_or_default(),
        body,
        buttons: buttons(view, on),
        ..Card::default()
    }
}

fn status(view: &ChallengeView) -> Html {
    let ChallengeView { judgement, best_actions, blocker, idle, .. } = view;
    if judgement.begins_otherwise {
        return html! { <p class="bad">{ text::BEGINS_OTHERWISE }</p> };
    }
    if let Some(action) = &judgement.forbidden {
        return html! { <p class="bad">{ text::forbidden(action) }</p> };
    }
    let class = match (judgement.solved, judgement.actions) {
        (Some(_), _) => "verdict good",
        (None, 0) => "verdict no-actions",
        (None, _) => "verdict",
    };
    html! {
        <>
            if let Some(violation) = &view.damage {
                <p>{ raftglass_text::violation(violation).sentence }</p>
            }
            <p {class}>{ text::standing(judgement, *best_actions) }</p>
            if let Some((blocker, _)) = blocker {
                <p class={if blocker.is_final() { "bad" } else { "" }}>{ text::hindrance(blocker) }</p>
            }
            { match idle.filter(|_| !view.has_wrong_rule) {
                Some(IdlePeriod::Leader(leader, length)) => html! { <p>{ text::heartbeats_are_rare(leader, length) }</p> },
                Some(IdlePeriod::Timers(length)) => html! { <p>{ text::timers_are_long(length) }</p> },
                None => Html::default(),
            } }
        </>
    }
}

/// Renders the button that removes the obstacle to the next goal or ends an idle period, if there is one.
fn remedy_button(view: &ChallengeView, on: &Callback<Msg>) -> Html {
    let button = |text: ActionText, server, action| {
        Button { name: text.name(server).into(), ..Button::new(text.label, Msg::Act(action)) }.view(on)
    };
    match (&view.blocker, view.idle) {
        (Some((Blocker::ReadThroughLog { server, key }, _)), _) => {
            button(actions::READ, *server, Action::Read { server: *server, key: key.clone() })
        }
        (Some((_, before)), _) => {
            let back = TimelineMsg::SeekPlace(*before).into();
            Button::new(text::GO_BACK, back).primary().view(on)
        }
        (None, Some(IdlePeriod::Leader(server, _))) if !view.has_wrong_rule => {
            button(actions::TIME_OUT, server, Action::Timeout { server })
        }
        (None, _) => Html::default(),
    }
}

/// Returns the button that opens the next task. Until the challenge is solved, it offers to skip it, unless
/// another button offers a way out.
fn skip_or_next_button(view: &ChallengeView) -> Option<Button> {
    let next = next_button(FinishedTask::Challenge(view.loaded.card?))?;
    let is_solved = view.score.is_some();
    let has_remedy = view.blocker.is_some() || view.judgement.forbidden.is_some();
    match is_solved {
        // The replay comes first, and ends with the same button.
        true if view.has_wrong_rule => Some(Button::new(next.label, next.msg)),
        true => Some(next),
        false => (!has_remedy).then(|| Button::new(text::SKIP, next.msg)),
    }
}

fn buttons(view: &ChallengeView, on: &Callback<Msg>) -> Html {
    let ChallengeView { loaded, judgement, hints_shown, .. } = view;
    let hint_count = loaded.challenge.hints.len();
    let solved = view.score.is_some();
    let button = |label, msg: TaskMsg| Button::new(label, msg.into()).view(on);
    html! {
        <>
            // It comes first, so that no button that appears later takes its place.
            if !solved && *hints_shown < hint_count && !view.is_dead_end() {
                { hint_button(*hints_shown, hint_count).view(on) }
            } else if !solved && *hints_shown == hint_count {
                { button(text::WATCH_SOLUTION.to_string(), TaskMsg::Solution) }
            }
            if judgement.forbidden.is_some() {
                { Button::new(timeline::UNDO, TimelineMsg::Undo.into()).primary().view(on) }
            }
            { remedy_button(view, on) }
            if (judgement.begins_otherwise || view.begun && !solved) && !exits::can_start_again() {
                { button(text::START_AGAIN.to_string(), TaskMsg::Restart) }
            }
            if solved && view.has_wrong_rule {
                { Button::new(text::REPLAY, TaskMsg::ReplayCorrectly.into()).primary().view(on) }
            } else if solved {
                { button(text::WATCH_SOLUTION.to_string(), TaskMsg::Solution) }
            }
            if solved && !view.has_wrong_rule && shows_links() {
                { Button::new(text::ALL_CHALLENGES, LearnMsg::ShowTab(LearnTab::Challenges).into()).view(on) }
            }
            { for skip_or_next_button(view).map(|next| next.view(on)) }
        </>
    }
}

/// Returns the button for the next of `count` hints.
pub(super) fn hint_button(shown: usize, count: usize) -> Button {
    Button { number: shown, ..Button::new(text::hint(shown + 1, count), TaskMsg::Hint.into()) }
}
