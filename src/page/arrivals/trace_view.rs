//! The trace viewer: the list of tests, and the first fault of the selected one.

mod finding;
mod lanes;
mod moment_view;
mod questions;
mod side_by_side;

use crate::page::dom::key_press::KeyPress;
use crate::page::message::Msg;
use crate::page::message::arrivals::{ArrivalMsg, AttachResult, OpenTrace, TraceMode, TraceMsg, ViewerState};
use crate::page::widgets::buttons::Button;
use crate::page::widgets::dialog::on_close;
use crate::page::widgets::part::{on_click, on_event};
use moment_view::MomentView;
use raftglass_text::traces as words;
use raftglass_trace::{Judgement, Note, Notes, Source, Test, Trace};
use raftglass_view::kit::names::Names;
use raftglass_view::shell::trace::{ReplayScript, first_renamed, names_on_page};
use std::rc::Rc;
use web_sys::window;
use yew::{AttrValue, Callback, Html, KeyboardEvent, html};

pub struct TraceView {
    file: AttrValue,
    trace: Rc<Trace>,
    /// One for each test.
    judgements: Vec<Judgement>,
    /// The selected test.
    test: usize,
    moment: MomentView,
    mode: TraceMode,
    quiz_started: bool,
    /// The servers' names in the trace, for the ring and the logs.
    names: Names,
    /// Their names on the page's own cluster, for [`TraceMode::SideBySide`].
    page_names: (Rc<Trace>, Names),
    retry: Option<ReplayScript>,
    /// The tester's notes, by test.
    notes: Vec<(usize, Vec<Note>)>,
}

fn names_in(trace: Rc<Trace>) -> Names {
    Names::new(Rc::new(move |sentence| trace.rename(sentence)))
}

/// Scrolls the viewer to its top.
pub fn scroll_to_top() {
    let document = window().and_then(|window| window.document());
    if let Some(finding) = document.and_then(|document| document.query_selector(".finding").ok().flatten()) {
        finding.set_scroll_top(0);
    }
}

impl OpenTrace for TraceView {
    fn react(&mut self, msg: TraceMsg) -> bool {
        match msg {
            TraceMsg::SelectTest(test) => {
                self.select_test(test);
                scroll_to_top();
            }
            TraceMsg::SelectEvent(event) => self.select_event(Some(event)),
            TraceMsg::Seek(millis) => {
                self.select_event(
                    self.selected().and_then(|(test, _)| self.moment.timeline.nearest(test, millis)),
                );
            }
            TraceMsg::Step { later } => {
                self.select_event(self.selected().and_then(|(test, _)| self.moment.neighbour(test, later)));
            }
            TraceMsg::ToggleFilter(server) => {
                self.moment.filter = Some(server).filter(|_| self.moment.filter != Some(server))
            }
            TraceMsg::Mode(mode) => {
                self.mode = mode;
                self.quiz_started |= mode == TraceMode::Quiz;
                if mode == TraceMode::SideBySide {
                    self.select_event(self.selected().and_then(|(_, judgement)| judgement.first));
                }
            }
            TraceMsg::Place { test, event } => {
                self.mode = TraceMode::Dialog;
                self.select_test(test);
                self.select_event(Some(event));
            }
            TraceMsg::Notes { .. } => return false,
        }
        true
    }

    fn attach_notes(&mut self, notes: &Notes) -> AttachResult {
        let mut tests = self.trace.tests.iter().enumerate();
        let found = tests.find_map(|(test, events)| Some((test, notes.of_test(events)?)));
        let Some((test, notes)) = found else {
            return if notes.source == Source::TesterPage {
                AttachResult::OtherRun
            } else {
                AttachResult::Unrelated
            };
        };
        self.notes.retain(|(of, _)| *of != test);
        self.notes.push((test, notes));
        self.select_test(test);
        AttachResult::Attached
    }

    fn into_state(self: Box<Self>) -> ViewerState {
        let (event_count, has_fault) = (self.event_count(), self.faulty_tests() > 0);
        let TraceView { test, moment: MomentView { event, filter, .. }, mode, quiz_started, notes, .. } =
            *self;
        ViewerState::Trace { event_count, has_fault, test, event, filter, mode, quiz_started, notes }
    }

    fn restore(&mut self, before: ViewerState) {
        let ViewerState::Trace { event_count, has_fault, test, event, filter, mode, quiz_started, notes } =
            before
        else {
            return;
        };
        // Start afresh if the test was run again, or to show the first fault, unless that would end a side-by-side run.
        let shows_new_fault = mode != TraceMode::SideBySide && !has_fault && self.faulty_tests() > 0;
        if self.event_count() < event_count || shows_new_fault {
            return scroll_to_top();
        }
        (self.mode, self.quiz_started, self.notes) = (mode, quiz_started, notes);
        self.select_test(test);
        self.select_event(Some(event));
        self.moment.filter = filter;
    }

    fn covers(&self) -> bool {
        self.mode == TraceMode::Dialog
    }

    fn view(&self, notices: Html, on: &Callback<Msg>) -> Html {
        if self.mode == TraceMode::Quiz {
            return questions::bar(&self.file, on);
        }
        if let Some((test, judgement)) = self.selected().filter(|_| self.mode == TraceMode::SideBySide) {
            let (renaming, names) = &self.page_names;
            let moment = self.moment.view(renaming, names, test, judgement, on);
            let fault = judgement.fault().map(|(_, fault)| words::fault(renaming, fault).sentence);
            return side_by_side::view(
                self.name(self.test),
                fault,
                first_renamed(&self.trace, test),
                moment,
                on,
            );
        }
        let not_judged = (0..self.judgements.len()).filter(|test| self.not_judged(*test).is_some()).count();
        html! {
            <dialog class="trace" aria-labelledby="trace-title" onclose={on_close(on, || ArrivalMsg::CloseTrace.into())} onkeydown={arrow_keys(on)}>
                <header>
                    <h2 id="trace-title">{ self.file.clone() }</h2>
                    <p>{ words::summary(self.trace.tests.len(), self.faulty_tests(), not_judged) }</p>
                    { Button::new(words::BACK, ArrivalMsg::CloseTrace.into()).main().view(on) }
                </header>
                <nav class="trace-tests" aria-label={words::TESTS}>
                    <ol>{ for (0..self.trace.tests.len()).map(|number| self.test_row(number, on)) }</ol>
                </nav>
                { self.selected().map(|(test, judgement)| self.test_details(test, judgement, notices, on)).unwrap_or_default() }
            </dialog>
        }
    }
}

impl TraceView {
    /// Selects the first test with a fault.
    pub fn new(file: String, trace: Trace, judgements: Vec<Judgement>) -> TraceView {
        let test = judgements.iter().position(|judgement| judgement.first.is_some()).unwrap_or(0);
        let trace = Rc::new(trace);
        let mut view = TraceView {
            file: file.into(),
            names: names_in(trace.clone()),
            trace,
            judgements,
            test,
            moment: MomentView::new(&Test::default(), &Judgement::default(), Vec::new(), 0),
            mode: TraceMode::Dialog,
            quiz_started: false,
            page_names: Default::default(),
            retry: None,
            notes: Vec::new(),
        };
        view.select_test(test);
        view
    }

    fn event_count(&self) -> usize {
        self.trace.tests.iter().map(|test| test.events.len()).sum()
    }

    fn faulty_tests(&self) -> usize {
        self.judgements.iter().filter(|judgement| judgement.first.is_some()).count()
    }

    /// Also selects the test's first wrong event, or else its first call.
    fn select_test(&mut self, test: usize) {
        self.test = test;
        if let Some((test, judgement)) = self.trace.tests.get(test).zip(self.judgements.get(test)) {
            let first_call = || test.events.iter().position(|event| event.call().is_some());
            let notes = self.notes.iter().filter(|(of, _)| *of == self.test);
            let notes = notes.flat_map(|(_, notes)| notes.iter().cloned()).collect();
            self.moment =
                MomentView::new(test, judgement, notes, judgement.first.or_else(first_call).unwrap_or(0));
            let renaming = Rc::new(names_on_page(&self.trace, test));
            self.page_names = (renaming.clone(), names_in(renaming));
            self.retry = side_by_side::retry(&self.trace, test, judgement);
        }
    }

    /// `None` keeps the selection.
    fn select_event(&mut self, event: Option<usize>) {
        if let Some((test, event)) = self.trace.tests.get(self.test).zip(event) {
            self.moment.select(test, event);
        }
    }

    fn selected(&self) -> Option<(&Test, &Judgement)> {
        self.trace.tests.get(self.test).zip(self.judgements.get(self.test))
    }

    /// Why a test could not be judged.
    fn not_judged(&self, number: usize) -> Option<String> {
        words::not_judged(&self.trace, self.trace.tests.get(number)?, self.judgements.get(number)?)
    }

    fn name(&self, number: usize) -> AttrValue {
        match self.trace.tests.get(number) {
            Some(test) if !test.name.is_empty() => test.name.clone().into(),
            _ => words::unnamed(number + 1).into(),
        }
    }

    fn test_row(&self, number: usize, on: &Callback<Msg>) -> Html {
        let test = self.trace.tests.get(number);
        let result = test.filter(|test| !test.name.is_empty()).map(|test| words::result(test.failed));
        let wrong = self.judgements.get(number).is_some_and(|judgement| judgement.first.is_some());
        let (class, verdict) = match self.not_judged(number) {
            _ if wrong => ("has-wrong", words::WRONG),
            Some(_) => ("is-open", words::NOT_JUDGED),
            None => ("", words::NOT_WRONG),
        };
        html! {
            <li>
                <button type="button" class={class} aria-current={(number == self.test).then_some("true")}
                    onclick={on_click(on, TraceMsg::SelectTest(number).into())}>
                    <span>{ self.name(number) }</span>
                    <small><b>{ verdict }</b>if let Some(result) = result { { " · " }{ result } }</small>
                </button>
            </li>
        }
    }

    fn test_details(&self, test: &Test, judgement: &Judgement, notices: Html, on: &Callback<Msg>) -> Html {
        html! {
            <section class="finding" aria-live="polite">
                { notices }
                <h3>{ self.name(self.test) }</h3>
                { finding::finding(&self.trace, &self.file, test, judgement, on) }
                <p class="try-right">
                    { side_by_side::start_button(self.retry.as_ref(), on) }
                    { questions::buttons(&self.trace, self.quiz_started, on) }
                </p>
                if judgement.first.is_some() && judgement.unsure > 0 {
                    <p class="hint">{ words::unsure(judgement.unsure) }</p>
                }
                if self.trace.torn > 0 {
                    <p class="hint">{ words::torn(self.trace.torn) }</p>
                }
                if test.missing > 0 {
                    <p class="hint">{ words::missing(test.missing) }</p>
                }
                if self.trace.lacks_commands {
                    <p class="hint">{ words::LACKS_COMMANDS }</p>
                }
                { self.moment.view(&self.trace, &self.names, test, judgement, on) }
            </section>
        }
    }
}

/// Left and right step through the events, unless a control has used the key.
fn arrow_keys(on: &Callback<Msg>) -> Callback<KeyboardEvent> {
    on_event(on, |event: KeyboardEvent| {
        let press = KeyPress::plain(&event).filter(|_| !event.default_prevented())?;
        let later = match press.key.as_str() {
            "ArrowLeft" => false,
            "ArrowRight" => true,
            _ => return None,
        };
        event.prevent_default();
        Some(TraceMsg::Step { later })
    })
}
