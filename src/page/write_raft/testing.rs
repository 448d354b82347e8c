//! The worker that runs the lab's tests on a student's program, and its messages to and from the page.

use super::recorded_program::Interpreter;
use super::remarks;
use crate::page::common::browser::worker;
use crate::page::common::languages;
use gloo_events::EventListener;
use js_sys::{Array, Uint8Array, global};
use raftglass_lab::schedules::{self, NewServers, Recorded, Run, SCHEDULES, Search};
use raftglass_lab::{ALL, Policy, StepLog, Test};
use raftglass_text::lab::{self, Findings};
use raftglass_text::traces::Locator;
use raftglass_text::{Language, write_raft::results as text};
use raftglass_view::write_raft::test_result::{Outcome, RemarkKind, TestResult, fingerprint};
use std::fmt;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::MessageEvent;
use yew::AttrValue;

/// The verdicts are those of the CLI without `--strict`.
const POLICY: Policy = Policy { strict: false };

/// One test for a worker to run.
#[derive(Clone)]
pub struct Job {
    /// The language of the result's remarks.
    pub language: Language,
    pub seed: u64,
    /// The number of the test, as in [`test_results`](raftglass_view::write_raft::test_results).
    pub test: usize,
    /// Whether the page needs the run's trace.
    pub wants_trace: bool,
    /// Whether this repeats a run that passed. Of the `safety` part, only the shown schedule is then run.
    pub has_passed: bool,
    pub program: AttrValue,
}

/// A worker's message to the page.
pub enum Report {
    /// The worker has loaded, and accepts jobs.
    Ready,
    /// The `safety` part has finished this many schedules. [`SCHEDULES`] means that it is shrinking a failure.
    Progress(u64),
    /// The job's result, and its trace, which is empty if it was not requested.
    Done(TestResult, Vec<u8>),
    /// The worker or the interpreter could not be loaded.
    NotLoaded,
}

impl Report {
    fn post(&self) {
        worker::tell_page(&match self {
            Report::Ready => JsValue::TRUE,
            Report::Progress(schedules) => JsValue::from(*schedules as u32),
            Report::Done(result, trace) => {
                Array::of2(&result.to_string().into(), &Uint8Array::from(&trace[..])).into()
            }
            Report::NotLoaded => JsValue::NULL,
        });
    }

    /// Decodes a worker's message. An unknown one counts as [`Report::NotLoaded`].
    pub fn read(message: &JsValue) -> Report {
        let done = || {
            let parts = message.dyn_ref::<Array>()?;
            let result = TestResult::read(&parts.get(0).as_string()?)?;
            Some(Report::Done(result, parts.get(1).unchecked_into::<Uint8Array>().to_vec()))
        };
        match message.as_f64() {
            Some(schedules) => Report::Progress(schedules as u64),
            None if message.as_bool().is_some() => Report::Ready,
            None => done().unwrap_or(Report::NotLoaded),
        }
    }
}

impl fmt::Display for Job {
    /// Formats the job as `LANGUAGE SEED TEST WANTS_TRACE HAS_PASSED PROGRAM`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Job { language, seed, test, wants_trace, has_passed, program } = self;
        write!(f, "{} {seed} {test} {wants_trace} {has_passed} {program}", language.tag())
    }
}

impl Job {
    fn parse(text: &str) -> Option<Job> {
        let mut words = text.splitn(6, ' ');
        Some(Job {
            language: Language::of_tag(words.next()?)?,
            seed: words.next()?.parse().ok()?,
            test: words.next()?.parse().ok()?,
            wants_trace: words.next()? == "true",
            has_passed: words.next()? == "true",
            program: words.next()?.to_owned().into(),
        })
    }

    /// Runs the test. Returns `None` if the interpreter cannot be loaded.
    async fn run(&self) -> Option<Report> {
        // Falls back to English if the language cannot be loaded.
        languages::activate(languages::load(self.language).await.flatten());
        let test = ALL.get(self.test);
        let has_disk = match test {
            Some(Test { restarts: false, .. }) => true,
            // If the program fails here, the test itself reports the error.
            _ => self.interpreter().await?.servers(1, 3).probe().unwrap_or(true),
        };
        match test {
            Some(test) if has_disk => self.run_scenario(test).await,
            Some(_) => {
                let remarks = vec![(RemarkKind::Sentence, text::NO_DISK.to_string())];
                Some(Report::Done(TestResult { remarks, ..self.result(Outcome::Skipped) }, Vec::new()))
            }
            None => self.run_schedules(has_disk).await,
        }
    }

    async fn interpreter(&self) -> Option<Interpreter> {
        Interpreter::new(&self.program).await
    }

    fn result(&self, outcome: Outcome) -> TestResult {
        let program = fingerprint(&self.program);
        TestResult { outcome, seed: self.seed, program, line: None, remarks: Vec::new() }
    }

    async fn run_scenario(&self, test: &Test) -> Option<Report> {
        let interpreter = self.interpreter().await?;
        let run = test.run_and_judge(self.seed, Box::new(interpreter.servers(self.seed, test.servers)));
        let assessment = run.assess(false);
        let findings = |locator: Locator| Findings::of_scenario(&run, &assessment, POLICY, locator);
        let trace = self.wants_trace.then(|| findings(Locator::Line).added_to(&run.trace));
        let mut result = self.result(Outcome::Passed);
        remarks::describe(&mut result, findings, &assessment, &interpreter);
        Some(done(result, trace, &run.steps))
    }

    /// Runs the `safety` part. Its trace is that of the finding, or else of the first schedule.
    async fn run_schedules(&self, has_disk: bool) -> Option<Report> {
        let (mut search, mut note) = (Search::default(), (!has_disk).then_some(lab::NO_RESTARTS));
        for index in 0..if self.has_passed { 1 } else { SCHEDULES } {
            Report::Progress(index).post();
            let explore = &|new_servers: NewServers<'_>| {
                Some(schedules::explore(self.seed, index, has_disk, new_servers))
            };
            let recorded = record(self.interpreter().await?, explore)?;
            search.add(index, recorded);
            if search.failed().is_some() {
                break;
            }
        }
        if let Some(run) = search.finding() {
            Report::Progress(SCHEDULES).post();
            let short = record(self.interpreter().await?, &|new_servers| schedules::shrink(run, new_servers));
            note = short.is_none().then_some(lab::NOT_SHRUNK);
            search.reported = short.or(search.reported);
        }
        let (Recorded { run, recording, .. }, assessment) = (search.reported.as_ref()?, search.assess());
        let findings = |locator: Locator| {
            let mut findings = Findings::of_schedule(run, &assessment, POLICY, locator);
            findings.add_note(note.map(|note| note.to_string()));
            findings.add_note(lab::straggler_note(search.straggler.map(|(_, straggler)| straggler)));
            findings
        };
        let trace = self.wants_trace.then(|| findings(Locator::Line).added_to(&run.trace));
        let mut result = self.result(Outcome::Passed);
        remarks::describe(&mut result, findings, &assessment, recording);
        if assessment.needs_duplicate {
            result.remarks.push((RemarkKind::Sentence, text::NEEDS_DUPLICATE.to_string()));
        } else if assessment.failure.is_none() && assessment.steps.is_empty() {
            result.remarks.push((RemarkKind::Sentence, text::first_schedule(SCHEDULES)));
        }
        Some(done(result, trace, &run.steps))
    }
}

fn done(result: TestResult, trace: Option<String>, steps: &StepLog) -> Report {
    Report::Done(result, trace.map(|trace| steps.appended_to(&trace).into_bytes()).unwrap_or_default())
}

/// Calls `work` with a function that starts new servers in `interpreter`, and returns its run.
fn record(
    interpreter: Interpreter,
    work: &dyn Fn(NewServers<'_>) -> Option<Run>,
) -> Option<Recorded<Interpreter>> {
    let run = work(&mut |seed, servers| Box::new(interpreter.servers(seed, servers)))?;
    Some(Recorded { run, has_encoded_commands: false, recording: interpreter })
}

/// Runs each job that the page sends, and reports its result. This is the worker's entry point.
pub async fn run() {
    let listener = EventListener::new(global().unchecked_ref(), "message", |event| {
        let text = event.unchecked_ref::<MessageEvent>().data().as_string();
        spawn_local(async move {
            let report = async { Job::parse(&text?)?.run().await };
            report.await.unwrap_or(Report::NotLoaded).post();
        });
    });
    listener.forget();
    // Browsers compile WebAssembly on first use, so starting an empty program makes the first test faster.
    if let Some(interpreter) = Interpreter::new("").await {
        _ = interpreter.servers(1, 3).probe();
    }
    Report::Ready.post();
}
