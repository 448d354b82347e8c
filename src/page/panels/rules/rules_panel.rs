//! The state of the rules panel and of *Write the rules*: the chosen lines, the search, and the question form.

use super::figure_storage::Slot;
use super::multi_run_statistics::QuestionForm;
use super::rules_view::{Mode, RulesPart, RulesView};
use super::worker::Workers;
use crate::page::common::browser::{storage_change, yield_now};
use crate::page::common::dom::key_press::is_in;
use crate::page::common::dom::query::focused;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::QuestionMsg;
pub use crate::page::common::message::panels::RulesMsg;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::part;
use crate::page::learn::card_focus::{focus, scroll_card_to};
use crate::page::learn::card_keys::find;
use crate::page::learn::next_task::{FinishedTask, record_finished, record_work};
use crate::page::panels::panel::{PanelContext, PanelState};
use gloo_events::EventListener;
use raftglass_script::script::{CompletionContext, Script};
use raftglass_script::search::{Breach, Goal, Search, SearchProgress};
use raftglass_sim::{Invariant, Setup, World};
use raftglass_text::panels::rules::{self as text, RULES};
use raftglass_text::panels::safety::rules_off;
use raftglass_view::learn::course::Step;
use raftglass_view::learn::player::Player;
use raftglass_view::learn::script_start::Task;
use raftglass_view::panels::rules::diagnosis::Diagnosis;
use raftglass_view::panels::rules::figure::Figure;
use std::cell::RefCell;
use wasm_bindgen_futures::spawn_local;
use web_sys::window;
use yew::{Callback, Html, html};

/// The selector of the choices of the expanded rule.
const OPEN_CHOICES: &str = ".rules-list > .open > ul";
/// The selector of the search's primary button, or of the one that stops it.
const LAST_SEARCH_BUTTON: &str = ".rules-found ~ button:last-child";

pub struct RulesPanel {
    model: RulesView,
    search_workers: Workers,
    question_workers: Workers,
    /// The script of a run that the user has asked to watch, until `PanelTools` takes and opens it.
    pending_script: Option<Script>,
    /// Listens for the choices in other tabs, during the exercise.
    storage_listener: Option<EventListener>,
}

thread_local! {
    /// The search whose run was watched last, and its figure. Watching a run opens a new panel.
    static WATCHED_SEARCH: RefCell<Option<(Figure, Diagnosis)>> = const { RefCell::new(None) };
}

impl RulesPanel {
    /// Returns whether the run belongs to the exercise *Write the rules*.
    pub fn is_exercise(&self) -> bool {
        self.model.mode != Mode::Panel
    }

    /// Renders the exercise's card, or nothing outside of the exercise.
    pub fn card(&self, on: &Callback<Msg>) -> Html {
        if self.is_exercise() { self.part(on) } else { Html::default() }
    }

    fn part(&self, on: &Callback<Msg>) -> Html {
        part(RulesPart { model: self.model.clone(), on: on.clone() })
    }

    fn slot(&self) -> Slot {
        if self.is_exercise() { Slot::Exercise } else { Slot::Panel }
    }

    /// Shows the exercise with the stored lines.
    fn start_exercise(&mut self, on: &Callback<Msg>) {
        self.model.mode = Mode::Exercise;
        self.set_figure(Slot::Exercise.load().unwrap_or(Figure::EMPTY));
        let watched = WATCHED_SEARCH.with_borrow(Clone::clone);
        self.model.progress =
            watched.filter(|(figure, _)| *figure == self.model.figure).map(|(_, search)| search);
        let on = on.clone();
        let on_storage = move |event: &_| {
            if storage_change(event).is_some() {
                on.emit(RulesMsg::StorageChanged.into());
            }
        };
        self.storage_listener = window().map(|window| EventListener::new(&window, "storage", on_storage));
        self.go_to_next_rule(RULES.len());
    }

    /// Updates the card beside a run that the exercise has found, if `player` plays one. The card names the
    /// wrong lines only after the run has reached its failure.
    pub fn follow_player(&mut self, player: Option<&Player>, is_violated: bool) {
        let is_watched =
            |player: &&Player| matches!(player.start.task, Some(Task::RulesRun)) && !player.start.shows_panel;
        let Some(player) = player.filter(is_watched) else { return };
        if std::mem::replace(&mut self.model.mode, Mode::Watching) != Mode::Watching {
            move_focus(".lesson-says", ".stage");
        }
        let script = &player.start.script;
        let wrong_lines =
            if is_violated || player.is_paused() { rules_off(&script.setup()) } else { Vec::new() };
        self.model.watched = Some((Breach::expected_by(script), wrong_lines));
    }

    /// Takes the script that the user wants to watch instead of the open run, and the safety property that it
    /// violates, if any. Returns `None` if no script is waiting.
    pub fn take_script(&mut self) -> Option<(Script, Option<Invariant>)> {
        let script = self.pending_script.take()?;
        let violated = match Breach::expected_by(&script) {
            Breach::Violated(invariant) => Some(invariant),
            Breach::NoLeader => None,
        };
        Some((script, violated))
    }

    fn search(&mut self, on: &Callback<Msg>) {
        self.model.warns_of_gaps = self.model.figure.gaps() > 0;
        if self.model.warns_of_gaps {
            return self.go_to_next_rule(RULES.len());
        }
        // Three servers give the fastest search and the shortest runs. Without no-ops, a lost entry is a client's command.
        let Some(setup) = self.model.figure.setup("servers=3 noop=off") else { return };
        self.start_workers(setup.clone(), on);
        self.model.progress = Some(Diagnosis::new(setup, self.search_workers.count()));
        keep_focus();
    }

    fn start_workers(&mut self, setup: Setup, on: &Callback<Msg>) {
        let on = on.clone();
        let listener =
            move |generation, worker, report| on.emit(RulesMsg::Report(generation, worker, report).into());
        self.search_workers.start(&Goal::Breach(setup), Search::DEFAULT_RUNS, listener);
    }

    /// Applies a worker's report, and starts the next search or shows the result when that is due.
    fn update_search(&mut self, worker: usize, report: &SearchProgress, on: &Callback<Msg>) {
        let Some(diagnosis) = &mut self.model.progress else { return };
        match diagnosis.update(worker, report) {
            Some(next) => self.start_workers(next, on),
            None if diagnosis.is_finished() => self.finish_search(),
            None => {}
        }
    }

    /// Shows `figure`, and discards the search for a failing run.
    fn set_figure(&mut self, figure: Figure) {
        self.search_workers.stop();
        (self.model.figure, self.model.progress, self.model.warns_of_gaps) = (figure, None, false);
    }

    /// Shows and stores `figure`, and continues with the rule after the one at `index`.
    fn edit_figure(&mut self, figure: Figure, index: usize) {
        self.slot().save(&figure);
        if self.is_exercise() {
            record_work(Step::Rules);
        }
        self.set_figure(figure);
        self.go_to_next_rule(index);
    }

    /// Adopts the lines that another tab has chosen in the exercise.
    fn follow_other_tabs(&mut self) {
        let stored = Slot::Exercise.load().filter(|_| self.model.mode == Mode::Exercise);
        if let Some(figure) = stored.filter(|figure| *figure != self.model.figure) {
            self.set_figure(figure);
        }
    }

    /// Expands and focuses the next unfilled rule after the one at `index`, or else one that is known to cause
    /// a violation. Without either, focuses the search.
    fn go_to_next_rule(&mut self, index: usize) {
        let figure = &self.model.figure;
        self.model.expanded = figure.gap_after(index).or(figure.first_cause());
        match self.model.expanded {
            Some(_) => move_focus(OPEN_CHOICES, ".rules-list > .open"),
            None => move_focus(LAST_SEARCH_BUTTON, LAST_SEARCH_BUTTON),
        }
    }

    /// Marks the line that causes the failure, if the run has only one wrong line.
    fn mark_cause(&mut self) {
        if let Some(setup) = self.model.found().map(Script::setup) {
            self.model.figure.broken_by(&setup);
            self.slot().save(&self.model.figure);
        }
    }

    fn finish_search(&mut self) {
        self.search_workers.stop();
        if self.model.found().is_none() {
            self.model.figure.passed_search();
            self.slot().save(&self.model.figure);
        }
        if self.is_exercise() && self.model.figure.is_verified() {
            record_finished(FinishedTask::Rules);
        }
        keep_focus();
    }

    /// Requests the run that the search has found. Its wrong line is marked when the user returns.
    fn watch(&mut self) {
        self.mark_cause();
        WATCHED_SEARCH.set(self.model.progress.clone().map(|search| (self.model.figure.clone(), search)));
        let introduced = |script: &Script| text::introduced(script, &rules_off(&script.setup()));
        let found = self.model.found();
        self.pending_script = if self.is_exercise() { found.cloned() } else { found.map(introduced) };
    }

    fn handle_question_message(&mut self, context: &PanelContext, msg: &QuestionMsg) {
        let (question, on) = (&mut self.model.question, context.run.on);
        if !matches!(msg, QuestionMsg::Report(..) | QuestionMsg::Watch(_) | QuestionMsg::Save(_)) {
            self.question_workers.stop();
        }
        match msg {
            QuestionMsg::Typed(text) => {
                question.set_text(text, &CompletionContext::of(context.run.session.world()))
            }
            QuestionMsg::Timeouts(timeouts) => question.set_timeouts(*timeouts),
            QuestionMsg::Ask => {
                question.start(
                    context.run.session.world(),
                    &self.model.figure,
                    &mut self.question_workers,
                    on,
                );
            }
            QuestionMsg::Stop => question.stop(),
            QuestionMsg::Report(generation, report) => {
                if self.question_workers.is_running(*generation) && question.update(report) {
                    self.question_workers.stop();
                    // A later result replaces the one before, and nothing should move under the pointer.
                    if question.is_first_result() {
                        after_render(|| scroll_card_to(".rules-answers"));
                    }
                }
            }
            QuestionMsg::Watch(answer) => self.pending_script = question.example_script(*answer),
            QuestionMsg::Save(format) => {
                if let Some(file) = question.export_file(*format) {
                    download::save(file, on);
                }
            }
        }
    }

    pub fn react(&mut self, context: &mut PanelContext, msg: &RulesMsg) {
        match msg {
            RulesMsg::Toggle(index) => {
                self.model.expanded = Some(*index).filter(|index| self.model.expanded != Some(*index));
            }
            RulesMsg::Choose { index, choice } => {
                // A page in the background may have missed a `storage` event.
                self.follow_other_tabs();
                let mut figure = self.model.figure.clone();
                figure.choose(*index, *choice);
                self.edit_figure(figure, *index);
            }
            RulesMsg::Write => self.start_exercise(context.run.on),
            RulesMsg::Clear => self.edit_figure(Figure::EMPTY, RULES.len()),
            RulesMsg::Fill => self.edit_figure(Figure::PAPER, RULES.len()),
            RulesMsg::Search => self.search(context.run.on),
            RulesMsg::Stop => {
                self.search_workers.stop();
                self.model.progress = None;
                keep_focus();
            }
            RulesMsg::Report(generation, worker, report) if self.search_workers.is_running(*generation) => {
                self.update_search(*worker, report, context.run.on);
            }
            RulesMsg::Report(..) => {}
            RulesMsg::Watch => self.watch(),
            RulesMsg::Reveal => {
                self.mark_cause();
                self.go_to_next_rule(RULES.len());
            }
            RulesMsg::StorageChanged => self.follow_other_tabs(),
            RulesMsg::Question(msg) => self.handle_question_message(context, msg),
        }
    }
}

impl PanelState for RulesPanel {
    /// Restores the user's last Figure 2 if it matches the run, and otherwise shows the rules of the run's
    /// servers.
    fn new(world: &World) -> RulesPanel {
        let setup = world.setup();
        let model = RulesView {
            mode: Mode::Panel,
            figure: Slot::Panel
                .load()
                .filter(|figure| figure.fits(setup))
                .unwrap_or_else(|| Figure::of(setup)),
            running: Figure::of(setup),
            expanded: None,
            warns_of_gaps: false,
            progress: None,
            question: QuestionForm::restore(world),
            watched: None,
        };
        RulesPanel {
            model,
            search_workers: Workers::default(),
            question_workers: Workers::default(),
            pending_script: None,
            storage_listener: None,
        }
    }

    fn refresh(&mut self, context: &mut PanelContext, _: bool) {
        self.model.question.follow(context.run.session.world());
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        match self.model.mode {
            Mode::Panel => self.part(on),
            Mode::Exercise => Html::default(),
            // The card has the way back to the rules.
            Mode::Watching => html! { <p class="panel hint">{ text::YOUR_SERVERS }</p> },
        }
    }
}

/// Calls `action` once the pending changes are rendered.
fn after_render(action: impl FnOnce() + 'static) {
    spawn_local(async move {
        yield_now().await;
        action();
    });
}

/// Focuses the element that matches `focused` after rendering, and scrolls to the one that matches `shown`.
fn move_focus(focused: &'static str, shown: &'static str) {
    after_render(move || {
        scroll_card_to(shown);
        find(focused).as_ref().and_then(focus);
    });
}

/// Moves the focus to the search's last button after rendering, if one of the search's buttons has it now.
fn keep_focus() {
    if focused().is_some_and(|element| is_in(&element, ".rules-found ~ button")) {
        move_focus(LAST_SEARCH_BUTTON, LAST_SEARCH_BUTTON);
    }
}
