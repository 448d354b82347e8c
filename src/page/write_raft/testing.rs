//! Runs the lab's tests on a student's program in web workers: both the page's side and the worker's.

use super::program::{InterpretedProgram, ProgramError};
use crate::page::browser::worker::{self, Worker};
use crate::page::languages;
use raftglass_lab::{ALL, Failure, ProgramFault, Programs};
use raftglass_text::{Language, Sentence, lab, seconds, traces, write_raft as words};
use raftglass_trace::Trace;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::rc::Rc;

/// The workers' script.
const WORKER_SCRIPT: &str = "write/worker.js";
/// Number of workers among which the tests are divided. One test takes almost as long as all others together.
const WORKER_COUNT: usize = 2;

/// The tests that one worker runs, with the program to test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TestJob {
    /// The language of the failure messages.
    pub language: Language,
    pub seed: u64,
    /// The tests to run, as indexes into the lab's list of tests, [`ALL`].
    pub tests: Vec<usize>,
    pub program: String,
}

/// A worker's message to the page. The numbers are indexes into the lab's list of tests, [`ALL`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TestProgress {
    Begun(usize),
    Passed(usize),
    Failed(usize, Box<TestFailure>),
    /// The worker has run all of its tests.
    Done,
    /// The program has crashed or hangs, so the other tests are skipped.
    Stopped,
    /// The worker or the interpreter could not be loaded.
    NotLoaded,
    /// The browser does not allow this page to create workers.
    NoWorker,
}

/// The details of a failed test.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct TestFailure {
    pub message: String,
    /// The description of the first reply that violates Figure 2.
    pub wrong: Option<String>,
    /// The line at which the program failed.
    pub line: Option<u32>,
    /// The virtual time, formatted in seconds, and the input line at which the program stopped.
    pub given: Option<(String, String)>,
    /// The program's output for that input, if the output is invalid.
    pub answer: Option<String>,
    /// The program's most recent log output.
    pub printed: String,
    /// The messages between the servers, as a trace.
    pub trace: String,
}

/// A test run in progress. Dropping it terminates its workers.
pub struct TestRun {
    _workers: Vec<Worker>,
    /// The number of workers that have not finished.
    busy: usize,
}

impl TestRun {
    /// Starts the workers for a job. Returns `None` if the browser does not allow workers.
    pub fn begin(job: &TestJob, on_progress: impl Fn(TestProgress) + Clone + 'static) -> Option<TestRun> {
        let begin = |worker_index: usize| {
            let tests = job.tests.iter().copied().skip(worker_index).step_by(WORKER_COUNT).collect();
            let job = TestJob { tests, ..job.clone() };
            let (notify, failed) = (on_progress.clone(), on_progress.clone());
            let on_message = move |message| {
                notify(serde_wasm_bindgen::from_value(message).unwrap_or(TestProgress::NotLoaded))
            };
            Worker::start(WORKER_SCRIPT, &job.to_string(), on_message, move || {
                failed(TestProgress::NotLoaded)
            })
        };
        let workers: Vec<Worker> =
            (0..WORKER_COUNT.min(job.tests.len())).map(begin).collect::<Option<_>>()?;
        Some(TestRun { busy: workers.len(), _workers: workers })
    }

    /// Counts the workers that are done. Returns `false` once all are done, or if `progress` aborts the
    /// tests.
    pub fn continues(&mut self, progress: &TestProgress) -> bool {
        match progress {
            TestProgress::Begun(_) | TestProgress::Passed(_) | TestProgress::Failed(..) => true,
            TestProgress::Done => {
                self.busy -= 1;
                self.busy > 0
            }
            TestProgress::Stopped | TestProgress::NotLoaded | TestProgress::NoWorker => false,
        }
    }
}

impl TestProgress {
    fn post(&self) {
        if let Ok(message) = serde_wasm_bindgen::to_value(self) {
            worker::tell_page(&message);
        }
    }
}

impl fmt::Display for TestJob {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tests = self.tests.iter().map(usize::to_string).collect::<Vec<_>>().join(",");
        write!(f, "{} {} {tests}\n{}", self.language.tag(), self.seed, self.program)
    }
}

impl TestJob {
    /// Parses a job from the format that [`Display`](fmt::Display) writes: a line `LANGUAGE SEED TESTS` with
    /// comma-separated test indexes, then the program.
    pub fn parse(text: &str) -> Option<TestJob> {
        let (head, program) = text.split_once('\n')?;
        let [language, seed, tests] = head.split(' ').collect::<Vec<_>>().try_into().ok()?;
        let program = program.to_owned();
        Some(TestJob {
            language: Language::of_tag(language)?,
            seed: seed.parse().ok()?,
            tests: tests.split(',').map(|index| index.parse().ok()).collect::<Option<_>>()?,
            program,
        })
    }
}

/// Runs the worker's tests and reports each result to the page. This is the worker's entry point.
pub async fn run() {
    let Some(job) = worker::job().and_then(|job| TestJob::parse(&job)) else {
        return TestProgress::NotLoaded.post();
    };
    // Falls back to English if the language cannot be loaded.
    languages::activate(languages::fetch(job.language).await.flatten());
    for index in job.tests {
        let Some(test) = ALL.get(index) else { continue };
        TestProgress::Begun(index).post();
        let error = Rc::default();
        let Ok(lines) = InterpretedProgram::new(&job.program, &error).await else {
            return TestProgress::NotLoaded.post();
        };
        let servers = Programs::new(lines, job.seed, test.servers);
        let (report, trace) = test.run_with_trace(job.seed, Box::new(servers), false);
        let Err(failure) = report.verdict else {
            TestProgress::Passed(index).post();
            continue;
        };
        let failed = TestFailure::new(&failure, error.take(), trace.unwrap_or_default());
        TestProgress::Failed(index, Box::new(failed)).post();
        if let Failure::Program(_) = failure {
            return TestProgress::Stopped.post();
        }
    }
    TestProgress::Done.post();
}

impl TestFailure {
    fn new(failure: &Failure, error: Option<ProgramError>, trace: String) -> TestFailure {
        let (line, message) = match error {
            Some(ProgramError { line: Some(line), message }) => (Some(line), words::in_line(line, &message)),
            Some(ProgramError { line: None, message }) => (None, message),
            None => (None, capitalized(&lab::failure(failure))),
        };
        let mut failed = TestFailure { message, line, ..TestFailure::default() };
        if trace.contains("\"rpc\":") {
            (failed.wrong, failed.trace) = (first_fault(&trace), trace);
        } else if line.is_none() {
            failed.message = format!("{}. {}.", failed.message, capitalized(&lab::NO_MESSAGES));
        }
        if let Failure::Program(program) = failure {
            failed.printed = program.printed.clone();
            // The first input is not worth showing.
            failed.given = (program.time.0 > 0).then(|| (seconds(program.time.0), program.given.clone()));
            if let ProgramFault::Mistake(answer, _) = &program.fault {
                failed.answer = Some(answer.trim().to_owned());
            }
        }
        failed
    }
}

/// Checks a trace and returns the description of the first step that violates Figure 2, if any.
fn first_fault(text: &str) -> Option<String> {
    let trace = Trace::read(text.as_bytes()).ok()?;
    let judgement = trace.tests.first()?.judge();
    let Sentence { sentence, section } = traces::fault(&trace, judgement.fault()?.1);
    Some(format!("{sentence} ({section})"))
}

/// Capitalizes the first letter of a sentence. The CLI's messages begin in lower case.
pub fn capitalized(sentence: &str) -> String {
    let mut letters = sentence.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}
