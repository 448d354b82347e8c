//! The sentence, the buttons and the goals of a playable figure.

use super::score;
use crate::page::common::dom::query::{find, focus, focused};
use crate::page::common::dom::url::options;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::{Msg, exits};
use crate::page::common::screen::Screen;
use crate::page::common::widgets::buttons::{Button, icon_button};
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::icons;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use crate::page::stage::controls::play_pause_button;
use raftglass_text::learn::{challenges, lessons, playable as text};
use raftglass_text::stage;
use raftglass_view::learn::playable::{ButtonView, GoalView, PlayableView};
use std::cell::Cell;
use yew::{Callback, Html, classes, html};

thread_local! {
    /// The control that has opened another run, and gets the focus back in it.
    static RETURNING_FOCUS: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Renders the sentence, and the picture's description for screen readers.
pub fn sentence(view: &PlayableView) -> Html {
    html! {
        <>
            <ul class="unseen" aria-label={stage::service::SERVICE}>
                { for view.description.iter().map(|line| html! { <li>{ line }</li> }) }
            </ul>
            <p class="outcome" role="status" hidden={options().hide.has(raftglass_embed::PagePart::Narration)}>
                { &view.sentence.sentence }{" "}{ citation(view.sentence.section) }
            </p>
        </>
    }
}

#[derive(PartialEq)]
pub struct FigureBar {
    pub view: PlayableView,
    pub on: Callback<Msg>,
}

impl Part for FigureBar {
    fn view(&self) -> Html {
        let FigureBar { view, on } = self;
        let start_class = if view.is_down { "main bare start-again" } else { "quiet bare start-again" };
        html! {
            <section class="figure-bar" aria-label={stage::ACTIONS}>
                <div class="verbs">
                    { for view.buttons.iter().enumerate().map(|(index, button)| self.button(index, button)) }
                </div>
                <div class="figure-controls">
                    { play_pause_button("quiet bare pause", view.is_playing, on) }
                    { icon_button(start_class, challenges::START_AGAIN, icons::NEW_RUN, None, on, start_again().into()) }
                    { icon_button("quiet bare", lessons::LEAVE, icons::CLOSE, None, on, TaskMsg::Close.into()) }
                </div>
                if !view.goals.is_empty() {
                    { self.goals() }
                }
            </section>
        }
    }
}

impl FigureBar {
    /// Renders a button. A disabled one keeps the focus, and gives its reason when it is pressed.
    fn button(&self, index: usize, button: &ButtonView) -> Html {
        html! {
            <button type="button" class={classes!(button.is_primary.then_some("main"), button.is_acting.then_some("acting"))}
                aria-disabled={button.refusal.as_ref().map(|_| "true")} title={button.refusal.clone()}
                aria-current={button.is_acting.then_some("step")} onclick={on_click(&self.on, TaskMsg::Press(index).into())}>
                { &button.label }
            </button>
        }
    }

    fn goals(&self) -> Html {
        let FigureBar { view, on } = self;
        let is_solved = view.reached == view.goals.len();
        let link =
            |class, label: String, msg: TaskMsg| Button { class, ..Button::new(label, msg.into()) }.view(on);
        let (label, msg) = match view.shown {
            Some(_) => (text::TRY_IT, TaskMsg::OpenPreviousRun),
            None => (text::SHOW_ME, TaskMsg::Solution),
        };
        html! {
            <div class="figure-goals">
                <ol class={view.is_any_order.then_some("any-order")} aria-label={challenges::GOALS} aria-live="polite">
                    { for view.goals.iter().enumerate().map(|(index, goal)| self.goal(index, goal)) }
                </ol>
                <div class="figure-links">
                    if view.shown.is_none() && !is_solved && view.hints.len() < view.hint_count {
                        { super::challenge_card::hint_button(view.hints.len(), view.hint_count).view(on) }
                    }
                    if view.is_dead_end {
                        { link("start-again", challenges::START_AGAIN.to_string(), start_again()) }
                    } else if !is_solved {
                        { link("show-me", label.to_string(), msg) }
                    }
                </div>
                <div class="figure-notes" aria-live="polite">
                    if let Some(score) = &view.score {
                        // A host page gets the result as an event.
                        { (!options().embed).then(|| score::view(score)) }
                    } else if !view.is_dead_end {
                        { for view.hints.iter().map(|hint| html! { <p>{ hint }</p> }) }
                    }
                </div>
            </div>
        }
    }

    fn goal(&self, index: usize, goal: &GoalView) -> Html {
        let (class, state) = if goal.is_reached {
            ("reached", Some(raftglass_text::DONE))
        } else if goal.is_shown {
            ("shown", Some(text::SHOWN))
        } else {
            ("", None)
        };
        let goals = &self.view.goals;
        let first_open = goals.iter().position(|goal| !goal.is_reached && !goal.is_shown);
        let is_current = index == first_open.unwrap_or(goals.len() - 1);
        html! {
            <li {class} aria-current={is_current.then_some("step")} aria-atomic="true">
                { &goal.text }<span class="unseen">{" "}{ state }</span>
                if is_current && self.view.is_dead_end {
                    <p class="missed">{ text::DEAD_END }</p>
                }
            </li>
        }
    }
}

fn start_again() -> TaskMsg {
    if exits::can_start_again() { TaskMsg::StartAgain } else { TaskMsg::Restart }
}

/// Notes which control has the focus, before a message opens another run.
pub fn remember_focus() {
    let has_focus = |selector: &&str| focused().is_some_and(|element| element.matches(selector) == Ok(true));
    RETURNING_FOCUS.set([".show-me", ".start-again"].into_iter().find(has_focus));
}

/// Makes the picture of a playable figure ignore the pointer and the keyboard, so that only its buttons act.
#[derive(Default)]
pub struct InertPicture {
    is_inert: bool,
}

impl InertPicture {
    /// Updates the rendered page. In a new run, also returns the focus to the control that has opened it.
    pub fn set(&mut self, is_inert: bool) {
        if is_inert == self.is_inert || is_inert && !Screen::current().is_playable {
            return;
        }
        self.is_inert = is_inert;
        for element in [".page > main .stage", ".page > main .logs"].into_iter().filter_map(find) {
            element.toggle_attribute_with_force("inert", is_inert).ok();
        }
        if is_inert {
            RETURNING_FOCUS.take().and_then(find).inspect(focus);
        }
    }
}

impl Drop for InertPicture {
    fn drop(&mut self) {
        self.set(false);
    }
}
