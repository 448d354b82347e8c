//! The rules panel's state and view: Figure 2 with the chosen lines, the search, and the question form.

use super::multi_run_statistics::QuestionForm;
use super::worker::Workers;
use crate::page::browser::yield_now;
use crate::page::message::Msg;
use crate::page::message::panels::QuestionMsg;
pub use crate::page::message::panels::RulesMsg;
use crate::page::panels::panel::{PanelContext, PanelState};
use crate::page::widgets::buttons::Button;
use crate::page::widgets::citation::citation;
use crate::page::widgets::download;
use crate::page::widgets::memoized_component::{Part, on_click, part};
use raftglass_script::script::{CompletionContext, Script};
use raftglass_script::search::{Breach, Goal, Search};
use raftglass_sim::{Invariant, Setup, World};
use raftglass_text::rules::{self as words, RULES, Rule};
use raftglass_text::safety::rules_off;
use raftglass_view::panels::rules::figure::Figure;
use raftglass_view::panels::rules::search_progress::Progress;
use std::cell::RefCell;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Document, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition, window};
use yew::{Callback, Html, classes, html};

pub struct RulesPanel {
    model: RulesView,
    search_workers: Workers,
    question_workers: Workers,
    /// The script of a run that the user has asked to watch, until the toolbox takes and opens it.
    pending_script: Option<Script>,
}

/// The panel's view model.
#[derive(Clone, PartialEq)]
struct RulesView {
    figure: Figure,
    /// The rule whose choices are expanded.
    expanded: Option<usize>,
    /// Whether the user tried to search while some rules were not filled in.
    warns_of_gaps: bool,
    servers: u8,
    progress: Option<Progress>,
    question: QuestionForm,
}

impl RulesPanel {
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

    /// Returns a setup with the chosen lines of Figure 2 and `settings` in script syntax, such as
    /// `servers=3`. Returns `None` if they do not parse.
    fn setup_with(&self, settings: &str) -> Option<Setup> {
        let text = format!("raftglass {settings} {}", self.model.figure.settings().join(" "));
        Script::parse(&text).ok().map(|script| script.setup())
    }

    fn search(&mut self, on: &Callback<Msg>) {
        self.model.warns_of_gaps = self.model.figure.gaps() > 0;
        if self.model.warns_of_gaps {
            return self.go_to_unfilled_rule(RULES.len());
        }
        // Three servers give the fastest search and the shortest runs. Without no-ops, a lost entry is a client's command.
        let Some(setup) = self.setup_with("servers=3 noop=off") else { return };
        let on = on.clone();
        let listener =
            move |generation, worker, report| on.emit(RulesMsg::Report(generation, worker, report).into());
        self.search_workers.start(&Goal::Breach(setup), Search::DEFAULT_RUNS, listener);
        self.model.progress = Some(Progress::new(self.search_workers.count()));
    }

    /// Applies `change` to the user's Figure 2, and discards the search for a failing run.
    fn edit_figure(&mut self, change: impl FnOnce(&mut Figure)) {
        self.search_workers.stop();
        (self.model.progress, self.model.expanded, self.model.warns_of_gaps) = (None, None, false);
        change(&mut self.model.figure);
        SAVED_FIGURE.set(Some(self.model.figure.clone()));
    }

    /// Expands the next unfilled rule after the one at `index`, if there is one, and scrolls to it.
    fn go_to_unfilled_rule(&mut self, index: usize) {
        self.model.expanded = self.model.figure.gap_after(index);
        if self.model.expanded.is_some() {
            spawn_local(async {
                yield_now().await;
                scroll_to(".rules-list .open ul", true);
            });
        }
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
            QuestionMsg::Timeouts(from, to) => question.set_timeouts(*from, *to),
            QuestionMsg::Ask => {
                let Some(setup) = self.setup_with(&format!("servers={}", self.model.servers)) else { return };
                self.model.question.start(setup, &mut self.question_workers, on);
            }
            QuestionMsg::Stop => question.stop(),
            QuestionMsg::Report(generation, report) => {
                if self.question_workers.is_running(*generation) && question.update(report) {
                    self.question_workers.stop();
                    // A later result replaces the one before, and nothing should move under the pointer.
                    if question.is_first_result() {
                        reveal(".rules-answers", false);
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
                self.edit_figure(|figure| figure.choose(*index, *choice));
                self.go_to_unfilled_rule(*index);
            }
            RulesMsg::Write if self.model.figure != Figure::PAPER => self.go_to_unfilled_rule(RULES.len()),
            RulesMsg::Write | RulesMsg::Clear => {
                self.edit_figure(|figure| *figure = Figure::EMPTY);
                self.go_to_unfilled_rule(RULES.len());
            }
            RulesMsg::Fill => self.edit_figure(|figure| *figure = Figure::PAPER),
            RulesMsg::Search => self.search(context.run.on),
            RulesMsg::Stop => {
                self.search_workers.stop();
                self.model.progress = None;
            }
            RulesMsg::Report(generation, worker, report) if self.search_workers.is_running(*generation) => {
                let Some(progress) = &mut self.model.progress else { return };
                progress.update(*worker, report);
                if progress.is_finished() {
                    if let Some(found) = progress.found() {
                        self.model.figure.broken_by(&found.setup());
                        SAVED_FIGURE.set(Some(self.model.figure.clone()));
                    }
                    self.search_workers.stop();
                    reveal(".rules-found", true);
                }
            }
            RulesMsg::Report(..) => {}
            RulesMsg::Watch => {
                let found = self.model.progress.as_ref().and_then(Progress::found);
                self.pending_script =
                    found.map(|script| words::introduced(script, &rules_off(&script.setup())));
            }
            RulesMsg::Question(msg) => self.handle_question_message(context, msg),
        }
    }
}

impl PanelState for RulesPanel {
    /// Restores the user's last Figure 2 if it matches the run, and otherwise shows the rules of the run's
    /// servers.
    fn new(world: &World) -> RulesPanel {
        let setup = world.setup();
        let saved = SAVED_FIGURE.with_borrow(Clone::clone);
        let model = RulesView {
            figure: saved.filter(|figure| figure.fits(setup)).unwrap_or_else(|| Figure::of(setup)),
            expanded: None,
            warns_of_gaps: false,
            servers: setup.servers,
            progress: None,
            question: QuestionForm::restore(),
        };
        RulesPanel {
            model,
            search_workers: Workers::default(),
            question_workers: Workers::default(),
            pending_script: None,
        }
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        part(RulesPart { model: self.model.clone(), on: on.clone() })
    }
}

thread_local! {
    /// The user's last Figure 2, which outlives the run: watching a found run opens a new panel.
    static SAVED_FIGURE: RefCell<Option<Figure>> = const { RefCell::new(None) };
}

/// Scrolls a result into view after it is rendered. With `with_focus`, also focuses it, if the focus is on a
/// button of this panel.
fn reveal(selector: &'static str, with_focus: bool) {
    spawn_local(async move {
        yield_now().await;
        let focused = document().and_then(|document| document.active_element());
        let pressed = focused.is_some_and(|active| active.matches(".rules button") == Ok(true));
        scroll_to(selector, with_focus && pressed);
    });
}

/// Scrolls to the element that matches `selector` and, if `with_focus` is set, focuses its first button.
fn scroll_to(selector: &str, with_focus: bool) {
    let Some(found) = document().and_then(|document| document.query_selector(selector).ok()?) else { return };
    let nearest = ScrollIntoViewOptions::new();
    nearest.set_block(ScrollLogicalPosition::Nearest);
    found.scroll_into_view_with_scroll_into_view_options(&nearest);
    let button = found.query_selector("button").ok().flatten();
    if let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok())
        && with_focus
    {
        button.focus().ok();
    }
}

fn document() -> Option<Document> {
    window()?.document()
}

#[derive(PartialEq)]
struct RulesPart {
    model: RulesView,
    on: Callback<Msg>,
}

impl Part for RulesPart {
    fn view(&self) -> Html {
        html! {
            <section class="panel rules" aria-label={words::TITLE}>
                <h2>{ words::TITLE }</h2>
                <p class="hint">{ words::ABOUT }</p>
                <ul class="rules-list">{ for RULES.iter().enumerate().map(|(index, rule)| self.rule(index, rule)) }</ul>
                <div class="rules-search">
                    if self.model.progress.as_ref().is_some_and(|progress| !progress.is_finished()) {
                        { Button::new(words::STOP, RulesMsg::Stop.into()).view(&self.on) }
                    } else {
                        { Button::new(words::SEARCH, RulesMsg::Search.into()).primary().view(&self.on) }
                    }
                    { Button::new(words::CLEAR, RulesMsg::Clear.into()).view(&self.on) }
                    { Button::new(words::FILL, RulesMsg::Fill.into()).view(&self.on) }
                    <div role="status" class="rules-found">{ self.progress() }</div>
                </div>
                { self.model.question.view(&self.on) }
            </section>
        }
    }
}

impl RulesPart {
    /// Renders a rule with its chosen line, and its choices if it is expanded.
    fn rule(&self, index: usize, rule: &Rule) -> Html {
        let line = self.model.figure.line(index);
        let is_open = self.model.expanded == Some(index);
        let choose = |choice| {
            let msg = RulesMsg::Choose { index, choice };
            html! {
                <li>
                    <button type="button" aria-pressed={(line == Some(choice)).to_string()} onclick={on_click(&self.on, msg.into())}>
                        { rule.line(choice) }
                    </button>
                </li>
            }
        };
        // Rotate the choices so that the correct line is not always first.
        let choices = rule.wrong.len() + 1;
        let choices = (0..choices).map(|choice| (choice + index) % choices);
        html! {
            <li class={classes!(line.is_none().then_some("gap"), is_open.then_some("open"))}>
                <button type="button" class="rules-line" aria-expanded={is_open.to_string()} onclick={on_click(&self.on, RulesMsg::Toggle(index).into())}>
                    <b>{ rule.topic }</b>
                    <span>{ line.map_or(words::GAP, |line| rule.line(line)) }</span>
                </button>
                { citation(rule.section()) }
                if let Some(certain) = self.model.figure.breaks(index) {
                    <p class="rules-cause">{ if certain { words::CAUSE } else { words::POSSIBLE_CAUSE } }</p>
                }
                if is_open {
                    <ul aria-label={rule.topic}>{ for choices.map(choose) }</ul>
                }
            </li>
        }
    }

    /// Renders the search's progress or result.
    fn progress(&self) -> Html {
        if self.model.warns_of_gaps {
            return html! { <p>{ words::gaps_left(self.model.figure.gaps()) }</p> };
        }
        let Some(progress) = &self.model.progress else { return Html::default() };
        let runs = progress.runs();
        match progress.found() {
            Some(script) => html! {
                <>
                    <p>{ words::breach(Breach::expected_by(script)) }{" "}{ words::found_after(runs) }</p>
                    if !rules_off(&script.setup()).is_empty() {
                        <p>{ words::changed(&rules_off(&script.setup())) }</p>
                    }
                    { Button::new(words::WATCH, RulesMsg::Watch.into()).view(&self.on) }
                </>
            },
            None if progress.is_finished() && self.model.figure.settings().is_empty() => {
                html! { <p>{ words::in_vain(runs) }{" "}{ words::ALL_ON }</p> }
            }
            None if progress.is_finished() => html! { <p>{ words::in_vain(runs) }</p> },
            None => html! { <p>{ words::searched(runs) }</p> },
        }
    }
}
