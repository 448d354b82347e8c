//! The trace viewer: the list of tests, and the first fault of the selected one.

mod event_view;
mod finding;
mod lanes;
mod quiz;
mod side_by_side;

use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::query::find;
use crate::page::common::message::Msg;
use crate::page::common::message::imports::{
    AttachResult, ImportMsg, TraceMode, TraceMsg, TraceViewer, ViewerState,
};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::on_close;
use crate::page::common::widgets::memoized_component::{on_click, on_event};
use event_view::EventView;
use raftglass_input::block_on;
use raftglass_text::{Label, Numbering, traces as text};
use raftglass_trace::{Judgement, Note, Notes, Source, Test, TestOutcome, Trace};
use raftglass_view::traces::{Playback, ReplayScript, first_renamed, names_on_page};
use std::mem;
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, KeyboardEvent, html};

/// The viewer for a trace of another Raft implementation, with the checker's verdict on each test.
pub struct TraceView {
    file: AttrValue,
    trace: Rc<Trace>,
    /// The checker's result for each test.
    judgements: Vec<Rc<Judgement>>,
    /// The overall outcome of each test.
    outcomes: Vec<TestOutcome>,
    /// The index of the selected test.
    test: usize,
    event_view: EventView,
    mode: TraceMode,
    quiz_started: bool,
    /// The server names of the page's own cluster, for [`TraceMode::SideBySide`].
    page_names: Rc<Trace>,
    /// The script that replays the selected test on the page's own cluster, if there is one.
    replay: Option<ReplayScript>,
    /// The animation of the selected test.
    playback: Option<Rc<Playback>>,
    /// The lab tester's annotations, each list with the index of its test.
    notes: Vec<(usize, Vec<Note>)>,
}

/// Scrolls the viewer to its top.
pub fn scroll_to_top() {
    find(".finding").inspect(|finding| finding.set_scroll_top(0));
}

impl TraceViewer for TraceView {
    fn handle_message(&mut self, msg: TraceMsg) -> bool {
        match msg {
            TraceMsg::SelectTest(test) => {
                self.select_test(test);
                scroll_to_top();
            }
            TraceMsg::SelectEvent(event) => self.select_event(Some(event)),
            TraceMsg::PassEvent(event) => self.event_view.event = event,
            TraceMsg::Step { forward } => {
                self.select_event(
                    self.selected().and_then(|(test, _)| self.event_view.neighbour(test, forward)),
                );
            }
            TraceMsg::Filter(server) => self.event_view.filter = server,
            TraceMsg::SetMode(mode) => {
                self.mode = mode;
                self.quiz_started |= mode == TraceMode::Quiz;
                if mode == TraceMode::SideBySide {
                    self.select_event(self.selected().and_then(|(_, judgement)| judgement.first));
                }
            }
            TraceMsg::ShowEvent { test, event } => {
                self.mode = TraceMode::Dialog;
                self.select_test(test);
                self.select_event(Some(event));
            }
            TraceMsg::ShowNotes { .. } => return false,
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
        self.notes.retain(|(test_index, _)| *test_index != test);
        self.notes.push((test, notes));
        self.select_test(test);
        AttachResult::Attached
    }

    fn into_state(self: Box<Self>) -> ViewerState {
        let (event_count, has_fault) = (self.event_count(), self.faulty_test_count() > 0);
        let TraceView {
            test, event_view: EventView { event, filter, .. }, mode, quiz_started, notes, ..
        } = *self;
        ViewerState::Trace { event_count, has_fault, test, event, filter, mode, quiz_started, notes }
    }

    fn restore(&mut self, previous: ViewerState) {
        let ViewerState::Trace { event_count, has_fault, test, event, filter, mode, quiz_started, notes } =
            previous
        else {
            return;
        };
        // Discard the old state if the test was run again, or to show a new first fault unless that would end
        // side-by-side mode.
        let shows_new_fault = mode != TraceMode::SideBySide && !has_fault && self.faulty_test_count() > 0;
        if self.event_count() < event_count || shows_new_fault {
            return scroll_to_top();
        }
        (self.mode, self.quiz_started, self.notes) = (mode, quiz_started, notes);
        self.select_test(test);
        self.select_event(Some(event));
        self.event_view.filter = filter;
    }

    fn covers_page(&self) -> bool {
        self.mode == TraceMode::Dialog
    }

    fn view(&self, notices: Html, on: &Callback<Msg>) -> Html {
        if self.mode == TraceMode::Quiz {
            return quiz::bar(&self.file, on);
        }
        if let Some((test, judgement)) = self.selected().filter(|_| self.mode == TraceMode::SideBySide) {
            let renaming = &self.page_names;
            let moment = html! {
                <>
                    { self.event_view.view_player((&self.trace, self.test), renaming, judgement, self.playback.clone(), on) }
                    { self.event_view.view_events(renaming, test, judgement, on) }
                </>
            };
            let fault = judgement
                .fault()
                .map(|(_, fault)| text::fault(renaming, fault, text::Locator::Line).sentence);
            return side_by_side::view(
                self.test_name(self.test),
                fault,
                first_renamed(&self.trace, test),
                Numbering::of(&self.trace),
                moment,
                on,
            );
        }
        html! {
            <dialog class="trace" aria-labelledby="trace-title" onclose={on_close(on, || ImportMsg::CloseTrace.into())} onkeydown={arrow_keys(on)}>
                <header>
                    <h2 id="trace-title">{ self.file.clone() }</h2>
                    <p>{ text::overview(&self.outcomes) }</p>
                    { Button::new(text::BACK, ImportMsg::CloseTrace.into()).primary().view(on) }
                </header>
                if self.trace.tests.len() > 1 {
                    <nav class="trace-tests" aria-label={text::TESTS}>
                        <ol>{ for (0..self.trace.tests.len()).map(|index| self.test_row(index, on)) }</ol>
                    </nav>
                }
                { self.selected().map(|(test, judgement)| self.test_details(test, judgement, notices, on)).unwrap_or_default() }
            </dialog>
        }
    }
}

impl TraceView {
    /// Creates a viewer with the first test of the worst outcome selected. Awaits `pause` after each short piece of
    /// the work.
    pub async fn new(
        file: String,
        trace: Trace,
        judgements: Vec<Judgement>,
        pause: &mut impl AsyncFnMut(),
    ) -> TraceView {
        let outcomes: Vec<TestOutcome> =
            trace.tests.iter().zip(&judgements).map(|(test, judgement)| test.outcome(judgement)).collect();
        let test = (0..outcomes.len()).min_by_key(|test| outcomes[*test]).unwrap_or(0);
        let trace = Rc::new(trace);
        let mut view = TraceView {
            file: file.into(),
            trace,
            judgements: judgements.into_iter().map(Rc::new).collect(),
            outcomes,
            test,
            event_view: EventView::new(&Test::default(), &Judgement::default(), Vec::new()),
            mode: TraceMode::Dialog,
            quiz_started: false,
            page_names: Default::default(),
            replay: None,
            playback: None,
            notes: Vec::new(),
        };
        view.replay_test(pause).await;
        view.select_test(test);
        view
    }

    /// Computes the animation and the replay script of the selected test.
    async fn replay_test(&mut self, pause: &mut impl AsyncFnMut()) {
        if let Some((test, judgement)) = self.trace.tests.get(self.test).zip(self.judgements.get(self.test)) {
            self.playback = Some(Rc::new(Playback::in_pieces(test, judgement, pause).await));
            self.replay = side_by_side::replay_script(&self.trace, test, judgement, pause).await;
        }
    }

    fn event_count(&self) -> usize {
        self.trace.tests.iter().map(|test| test.events.len()).sum()
    }

    /// Returns the number of tests with a fault.
    fn faulty_test_count(&self) -> usize {
        self.judgements.iter().filter(|judgement| judgement.first.is_some()).count()
    }

    /// Selects the test with this index. The player then selects the event at which it opens.
    fn select_test(&mut self, test: usize) {
        if mem::replace(&mut self.test, test) != test {
            block_on(self.replay_test(&mut async || ()));
        }
        if let Some((test, judgement)) = self.trace.tests.get(test).zip(self.judgements.get(test)) {
            let notes = self.notes.iter().filter(|(test_index, _)| *test_index == self.test);
            let notes = notes.flat_map(|(_, notes)| notes.iter().cloned()).collect();
            self.event_view = EventView::new(test, judgement, notes);
            self.page_names = Rc::new(names_on_page(&self.trace, test));
        }
    }

    /// Selects an event of the selected test; `None` keeps the selection.
    fn select_event(&mut self, event: Option<usize>) {
        if let Some(event) = event {
            self.event_view.select(event);
        }
    }

    fn selected(&self) -> Option<(&Test, &Rc<Judgement>)> {
        self.trace.tests.get(self.test).zip(self.judgements.get(self.test))
    }

    fn test_name(&self, index: usize) -> AttrValue {
        match self.trace.tests.get(index) {
            Some(test) if !test.name.is_empty() => test.name.clone().into(),
            _ => text::unnamed(index + 1).into(),
        }
    }

    fn test_row(&self, index: usize, on: &Callback<Msg>) -> Html {
        let test = self.trace.tests.get(index);
        let outcome = self.outcomes.get(index).copied().unwrap_or(TestOutcome::NotJudged);
        let class = match outcome {
            TestOutcome::Wrong | TestOutcome::Hangs => "has-wrong",
            TestOutcome::Ok => "",
            _ => "is-open",
        };
        let verdict = text::outcome_label(outcome);
        let is_result = matches!(outcome, TestOutcome::Failed | TestOutcome::Unfinished);
        let result = test.filter(|test| !is_result && (test.failed.is_some() || test.unfinished));
        let result = result.map(result_label);
        html! {
            <li>
                <button type="button" class={class} aria-current={(index == self.test).then_some("true")}
                    onclick={on_click(on, TraceMsg::SelectTest(index).into())}>
                    <span>{ self.test_name(index) }</span>
                    <small><b>{ verdict }</b>if let Some(result) = result { { " · " }{ result } }</small>
                </button>
            </li>
        }
    }

    fn test_details(
        &self,
        test: &Test,
        judgement: &Rc<Judgement>,
        notices: Html,
        on: &Callback<Msg>,
    ) -> Html {
        html! {
            <section class="finding" aria-live="polite">
                <div class="with-player">
                    <div class="finding-text">
                        { notices }
                        <h3>
                            { self.test_name(self.test) }
                            // Otherwise the list of tests shows the result.
                            if self.trace.tests.len() == 1 && (test.failed.is_some() || test.unfinished) {
                                { " · " }{ result_label(test) }
                            }
                        </h3>
                        { finding::verdict(&self.trace, test, judgement) }
                    </div>
                    { self.event_view.view_player((&self.trace, self.test), &self.trace, judgement, self.playback.clone(), on) }
                    { self.view_explanation(test, judgement, on) }
                    { self.event_view.view_events(&self.trace, test, judgement, on) }
                </div>
            </section>
        }
    }

    /// Renders the details of the verdict, the buttons that lead on from it, and notes on the trace.
    fn view_explanation(&self, test: &Test, judgement: &Judgement, on: &Callback<Msg>) -> Html {
        html! {
            <div class="finding-text">
                { finding::details(&self.trace, &self.file, test, judgement, on) }
                <p class="try-right">
                    { side_by_side::start_button(self.replay.as_ref(), on) }
                    { quiz::buttons(&self.trace, self.quiz_started, on) }
                </p>
                if judgement.first.is_some() && judgement.unsure > 0 {
                    <p class="hint">{ text::unsure(judgement.unsure) }</p>
                }
                if let Some(note) = text::read_up_to(&self.trace) {
                    <p class="hint">{ note }</p>
                }
                // An inconclusive verdict already gives this reason.
                if test.has_too_many_servers && !test.is_inconclusive(judgement) {
                    <p class="hint">{ text::too_many_servers() }</p>
                }
                { for text::skipped(&self.trace).into_iter().map(|note| html! { <p class="hint">{ note }</p> }) }
                if test.missing > 0 {
                    <p class="hint">{ text::missing(test.missing) }</p>
                }
                if self.trace.lacks_commands {
                    <p class="hint">{ text::LACKS_COMMANDS }</p>
                }
            </div>
        }
    }
}

/// Returns the handler that steps through the events with the left and right arrow keys, unless a control has
/// handled the key.
fn arrow_keys(on: &Callback<Msg>) -> Callback<KeyboardEvent> {
    on_event(on, |event: KeyboardEvent| {
        let press = KeyPress::without_control(&event).filter(|_| !event.default_prevented())?;
        let forward = match press.key.as_str() {
            "ArrowLeft" => false,
            "ArrowRight" => true,
            _ => return None,
        };
        event.prevent_default();
        Some(TraceMsg::Step { forward })
    })
}

/// Returns the tester's result. The lab also fails a run for a wrong step, even if its scenario passed.
fn result_label(test: &Test) -> Label {
    let has_lab_failure = test.report.as_ref().is_some_and(|report| report.failure.is_some());
    text::result(if has_lab_failure { Some(true) } else { test.failed })
}
