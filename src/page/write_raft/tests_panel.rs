//! The side of *Write Raft* that runs the tests, and shows their results and runs. `results.rs` renders it.

use super::editor::Mark;
use super::testing::{Job, Report};
use super::worker_pool::{WorkerId, WorkerPool};
use super::{result_storage, results};
use crate::page::common::dom::key_press::{KeyPress, is_in};
use crate::page::common::dom::{site_file, style_sheet};
use crate::page::common::job;
use crate::page::learn::{next_task, progress_storage};
use crate::page::traces::reader::{SLICE_MS, parse_and_judge};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use raftglass_text::{Label, Language, write_raft::results as text};
use raftglass_trace::{File, Judgement, Trace};
use raftglass_view::learn::course::Step;
use raftglass_view::learn::progress::LabPart;
use raftglass_view::write_raft::test_result::{Outcome, TestResult, fingerprint};
use raftglass_view::write_raft::test_results::{SAFETY, TestResults, take_longest};
use std::ops::Range;
use std::rc::Rc;
use web_sys::{Element, window};
use yew::{AttrValue, Callback, Component, Context, Html, NodeRef, Properties};

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The current text of the editor.
    pub program: AttrValue,
    pub language: Language,
    /// Receives the place to mark in the editor, or `None` to clear the mark.
    pub on_mark: Callback<Option<Mark>>,
    /// Called when tests start, which the keyboard can do while the panel is hidden.
    pub on_run: Callback<()>,
    /// Receives each program that has passed all tests of a part.
    pub on_passed: Callback<(LabPart, AttrValue)>,
}

pub enum TestsMsg {
    /// Runs the tests up to the next one that has not passed.
    RunNext,
    Run(Range<usize>),
    Stop,
    /// Shows the result and the run of a test.
    Show(usize),
    Report(WorkerId, Report),
    /// The trace with this serial number has been parsed.
    Parsed(u32, Recording),
    /// The player of the recording with this serial number has found the handler that took the wrong step.
    Handler(u32, &'static str),
}

/// The run of the shown test, on its way to the player.
pub enum Recording {
    /// The run was not requested, or cannot be repeated because its program is gone.
    Missing,
    Loading,
    Ready(Rc<Trace>, Rc<Judgement>),
    /// The run has no events that the player could show.
    Empty,
}

/// The tests that were started by one press of a button.
pub struct Batch {
    /// All tests, in ascending order.
    pub tests: Vec<usize>,
    /// The tests without a result.
    pub pending: Vec<usize>,
    /// The job of the first test, from which the others are derived.
    first: Job,
}

pub struct TestsPanel {
    pub results: TestResults,
    /// The fingerprint of the editor's text.
    pub program: u64,
    pub batch: Option<Batch>,
    /// The progress of the `safety` part while it runs, as in [`Report::Progress`].
    pub schedules: Option<u64>,
    pub recording: Recording,
    /// Serial number of `recording`, which changes whenever that is replaced.
    pub serial: u32,
    /// The part that the last batch finished for the first time.
    pub finished: Option<LabPart>,
    /// The reason why the tests cannot run.
    pub error: Option<Label>,
    pub root: NodeRef,
    /// The card with the shown test's name and result.
    pub card: NodeRef,
    /// The program of each result, if this visit has seen it, so that a run can be repeated after an edit.
    tested_programs: Vec<Option<AttrValue>>,
    mark: Option<Mark>,
    /// The handler that took the wrong step of `recording`, if it is known.
    handler: Option<&'static str>,
    pub pool: WorkerPool,
    _shortcut: Option<EventListener>,
}

impl Component for TestsPanel {
    type Message = TestsMsg;
    type Properties = Props;

    fn create(ctx: &Context<TestsPanel>) -> TestsPanel {
        let root = NodeRef::default();
        let mut panel = TestsPanel {
            results: result_storage::load(),
            program: fingerprint(&ctx.props().program),
            batch: None,
            schedules: None,
            recording: Recording::Missing,
            serial: 0,
            finished: None,
            error: None,
            tested_programs: vec![None; SAFETY + 1],
            mark: None,
            handler: None,
            pool: WorkerPool::new(ctx.link().callback(|(id, report)| TestsMsg::Report(id, report))),
            _shortcut: listen_for_shortcut(root.clone(), ctx.link().callback(|()| TestsMsg::RunNext)),
            root,
            card: NodeRef::default(),
        };
        panel.start_workers();
        panel.synchronize(ctx.props());
        panel
    }

    fn update(&mut self, ctx: &Context<TestsPanel>, msg: TestsMsg) -> bool {
        let props = ctx.props();
        match msg {
            TestsMsg::RunNext => {
                let tests = self.results.plan_next(self.program);
                self.start_batch(props, tests);
            }
            TestsMsg::Run(tests) => self.start_batch(props, tests.collect()),
            TestsMsg::Stop => {
                self.cancel();
                self.start_workers();
                self.end_batch(ctx.props());
            }
            TestsMsg::Show(test) => {
                self.finished = None;
                self.show(test);
                result_storage::store(&self.results);
            }
            TestsMsg::Report(id, report) => match (self.pool.receive(id, &report), report) {
                (Some(_), Report::Progress(schedules)) => self.schedules = Some(schedules),
                (Some(job), Report::Done(result, trace)) => self.add_result(ctx, job, result, trace),
                (Some(_), Report::NotLoaded) => {
                    self.cancel();
                    self.end_batch(ctx.props());
                    self.error = Some(text::NOT_LOADED);
                    site_file::report_failure();
                }
                _ => {}
            },
            TestsMsg::Parsed(serial, recording) if serial == self.serial => self.recording = recording,
            TestsMsg::Handler(serial, handler) if serial == self.serial => self.handler = Some(handler),
            TestsMsg::Parsed(..) | TestsMsg::Handler(..) => return false,
        }
        self.synchronize(props);
        true
    }

    fn changed(&mut self, ctx: &Context<TestsPanel>, old: &Props) -> bool {
        let props = ctx.props();
        let before = std::mem::replace(&mut self.program, fingerprint(&props.program));
        for (test, tested) in self.tested_programs.iter_mut().enumerate() {
            if self.results.get(test).is_some_and(|result| result.program == before) {
                *tested = Some(old.program.clone());
            }
        }
        if props.language != old.language {
            // Repeating the run translates its findings.
            self.set_recording(Recording::Missing);
        }
        self.synchronize(props);
        let mut results = (0..=SAFETY).filter_map(|test| self.results.get(test));
        let is_outdated_changed = results.any(|result| [before, self.program].contains(&result.program));
        // Most keystrokes change nothing here.
        is_outdated_changed || props.language != old.language
    }

    fn view(&self, ctx: &Context<TestsPanel>) -> Html {
        results::view(self, ctx.link())
    }
}

impl TestsPanel {
    /// Returns whether a test belongs to the running batch, and has no new result yet.
    pub fn is_pending(&self, test: usize) -> bool {
        self.batch.as_ref().is_some_and(|batch| batch.pending.contains(&test))
    }

    fn start_workers(&mut self) {
        self.error = (!self.pool.start_workers()).then_some(text::NO_WORKER);
    }

    fn cancel(&mut self) {
        self.pool.cancel();
        self.schedules = None;
        if let Recording::Loading = self.recording {
            self.set_recording(Recording::Missing);
        }
    }

    fn set_recording(&mut self, recording: Recording) {
        (self.recording, self.handler) = (recording, None);
        self.serial += 1;
    }

    fn show(&mut self, test: usize) {
        if self.results.shown != test {
            self.results.shown = test;
            self.set_recording(Recording::Missing);
        }
    }

    /// Starts the first of `tests`. The others wait for it, because a program that does not even start would
    /// fail them all in the same way.
    fn start_batch(&mut self, props: &Props, tests: Vec<usize>) {
        props.on_run.emit(());
        next_task::record_work(Step::WriteRaft);
        self.cancel();
        self.start_workers();
        (self.batch, self.finished) = (None, None);
        let (Some(&test), Some(&last), None) = (tests.first(), tests.last(), self.error) else { return };
        self.show(last);
        let (language, seed, program) = (props.language, self.results.seed, props.program.clone());
        let first = Job { language, seed, test, wants_trace: test == last, has_passed: false, program };
        self.pool.queue.push(first.clone());
        self.batch = Some(Batch { pending: tests.clone(), tests, first });
    }

    fn add_result(&mut self, ctx: &Context<TestsPanel>, job: Job, result: TestResult, trace: Vec<u8>) {
        let (test, is_program_error) = (job.test, result.outcome == Outcome::ProgramError);
        self.results.set(test, result);
        self.tested_programs[test] = Some(job.program);
        if test == SAFETY {
            self.schedules = None;
        }
        if test == self.results.shown {
            self.set_recording(if job.wants_trace { Recording::Loading } else { Recording::Missing });
            if job.wants_trace {
                let serial = self.serial;
                ctx.link().send_future(async move { TestsMsg::Parsed(serial, parse(trace).await) });
            }
        }
        let Some(batch) = &mut self.batch else { return };
        let was_pending = batch.pending.contains(&test);
        batch.pending.retain(|other| *other != test);
        if was_pending && test == batch.first.test {
            if is_program_error {
                batch.pending.clear();
            }
            let mut waiting = batch.pending.clone();
            while let Some(test) = take_longest(&mut waiting) {
                // A trace of `safety` is small, and takes long to produce again.
                self.pool.queue.push(Job { test, wants_trace: test == SAFETY, ..batch.first.clone() });
            }
        }
        if batch.pending.is_empty() {
            let shown = self.results.test_to_show(&batch.tests);
            self.show(shown);
            self.end_batch(ctx.props());
        }
    }

    /// Ends the running batch, records the finished parts, and stores the results.
    fn end_batch(&mut self, props: &Props) {
        let Some(batch) = self.batch.take() else { return };
        let program = fingerprint(&batch.first.program);
        for part in LabPart::ALL {
            if self.results.is_finished(part, program) {
                progress_storage::update_progress(|progress| progress.finish(part));
                props.on_passed.emit((part, batch.first.program.clone()));
                if self.results.finish(part) {
                    self.finished = Some(part);
                }
            }
        }
        // A failure needs the space, and the reader's attention.
        self.finished.take_if(|_| self.results.outcome(self.results.shown).is_some_and(Outcome::is_failure));
        result_storage::store(&self.results);
    }

    /// Brings the workers and the editor's mark up to date with the panel's state.
    fn synchronize(&mut self, props: &Props) {
        let test = self.results.shown;
        let result = self.results.get(test).filter(|_| !self.is_pending(test));
        let is_current = !self.results.is_outdated(test, self.program);

        let mark = result.filter(|_| is_current).and_then(|result| match result.line {
            Some(line) => Some(Mark::Error(line, result.remarks.first()?.1.clone())),
            None => self.handler.map(Mark::Handler),
        });
        if mark != self.mark {
            props.on_mark.emit(mark.clone());
            self.mark = mark;
        }

        // Runs are deterministic, so a worker repeats the one to watch.
        let program = if is_current { Some(&props.program) } else { self.tested_programs[test].as_ref() };
        if let (Recording::Missing, Some(result), Some(program), None) =
            (&self.recording, result, program, self.error)
        {
            let (language, seed, program) = (props.language, result.seed, program.clone());
            let has_passed = result.outcome == Outcome::Passed;
            let pending = self.batch.as_ref().map_or(&[][..], |batch| &batch.pending);
            self.pool.queue.retain(|job| pending.contains(&job.test));
            self.pool.queue.insert(0, Job { language, seed, test, wants_trace: true, has_passed, program });
            self.recording = Recording::Loading;
            self.start_workers();
        }
        self.pool.dispatch();
    }
}

/// Parses and checks a trace without blocking the page, and loads the player's style sheet.
async fn parse(trace: Vec<u8>) -> Recording {
    if style_sheet::fetch(&["trace.css"]).await.is_none() {
        site_file::report_failure();
    }
    let parsing =
        job::Job::new(async move |progress: job::Progress| parse_and_judge(&trace, &progress).await);
    let Ok((File::Trace(trace), judgements)) = parsing.with_slice_ms(SLICE_MS).finish().await else {
        return Recording::Empty;
    };
    let Some(judgement) = judgements.into_iter().next() else { return Recording::Empty };
    Recording::Ready(Rc::new(trace), Rc::new(judgement))
}

/// Calls `run` on Control or Command with Enter, while the page with the panel `root` is shown.
fn listen_for_shortcut(root: NodeRef, run: Callback<()>) -> Option<EventListener> {
    // The editor would insert a line, so it must not get the key.
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    Some(EventListener::new_with_options(&window()?.into(), "keydown", options, move |event| {
        let Some(press) = KeyPress::from_event(event).filter(|press| press.control && press.key == "Enter")
        else {
            return;
        };
        if root.cast::<Element>().is_some_and(|root| is_in(&root, ".workbench:not([hidden])")) {
            event.prevent_default();
            event.stop_propagation();
            if !press.repeat {
                run.emit(());
            }
        }
    }))
}
