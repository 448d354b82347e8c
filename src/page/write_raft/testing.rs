//! Runs the lab's tests on a student's program in web workers: both the page's side and the worker's.

use super::program::{Interpreted, Stopped};
use crate::page::browser::worker::{self, Worker};
use crate::page::languages;
use raftglass_lab::{ALL, Failure, ProgramFault, Programs};
use raftglass_text::{Language, Sentence, lab, seconds, traces, write_raft as words};
use raftglass_trace::Trace;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::rc::Rc;

/// The workers' script.
const SCRIPT: &str = "write/worker.js";
/// How many workers share all tests. One test takes almost as long as the others together.
const WORKERS: usize = 2;

/// A worker's job.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TestJob {
    /// The language of the failure messages.
    pub language: Language,
    pub seed: u64,
    /// Indexes into [`ALL`].
    pub tests: Vec<usize>,
    pub program: String,
}

/// A worker's message to the page. The numbers are indexes into [`ALL`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TestProgress {
    Begun(usize),
    Passed(usize),
    Failed(usize, Box<Failed>),
    /// The worker has run all of its tests.
    Done,
    /// The program has crashed or hangs, so the other tests are skipped.
    Stopped,
    /// The worker or the interpreter could not be loaded.
    NotLoaded,
    /// The browser has no workers for this page.
    NoWorker,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Failed {
    pub message: String,
    /// The first answer that Figure 2 would not have given.
    pub wrong: Option<String>,
    /// The line of the program in which it has stopped.
    pub line: Option<u32>,
    /// The time and the input at which the program stopped.
    pub given: Option<(String, String)>,
    /// The program's output for it, if that is invalid.
    pub answer: Option<String>,
    /// The program's last prints.
    pub printed: String,
    /// The messages between the servers, as a trace.
    pub trace: String,
}

/// Running tests. Dropping this terminates their workers.
pub struct Testing {
    _workers: Vec<Worker>,
    /// How many of them are not done.
    busy: usize,
}

impl Testing {
    /// `None` where the browser has no workers for this page.
    pub fn begin(job: &TestJob, on_progress: impl Fn(TestProgress) + Clone + 'static) -> Option<Testing> {
        let begin = |share: usize| {
            let tests = job.tests.iter().copied().skip(share).step_by(WORKERS).collect();
            let job = TestJob { tests, ..job.clone() };
            let (notify, failed) = (on_progress.clone(), on_progress.clone());
            let on_message = move |message| {
                notify(serde_wasm_bindgen::from_value(message).unwrap_or(TestProgress::NotLoaded))
            };
            Worker::start(SCRIPT, &job.to_string(), on_message, move || failed(TestProgress::NotLoaded))
        };
        let workers: Vec<Worker> = (0..WORKERS.min(job.tests.len())).map(begin).collect::<Option<_>>()?;
        Some(Testing { busy: workers.len(), _workers: workers })
    }

    /// Counts the workers that are done. Returns whether the tests continue after this message.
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
    /// The inverse of [`Display`](fmt::Display).
    pub fn parse(text: &str) -> Option<TestJob> {
        let (head, program) = text.split_once('\n')?;
        let [language, seed, tests] = head.split(' ').collect::<Vec<_>>().try_into().ok()?;
        let program = program.to_owned();
        Some(TestJob {
            language: Language::of_tag(language)?,
            seed: seed.parse().ok()?,
            tests: tests.split(',').map(|place| place.parse().ok()).collect::<Option<_>>()?,
            program,
        })
    }
}

/// The worker's entry point: runs the tests and reports each to the page.
pub async fn run() {
    let Some(job) = worker::order().and_then(|job| TestJob::parse(&job)) else {
        return TestProgress::NotLoaded.post();
    };
    // Falls back to English if the language cannot be loaded.
    languages::say(languages::fetch(job.language).await.flatten());
    for place in job.tests {
        let Some(test) = ALL.get(place) else { continue };
        TestProgress::Begun(place).post();
        let stopped = Rc::default();
        let Ok(lines) = Interpreted::new(&job.program, &stopped).await else {
            return TestProgress::NotLoaded.post();
        };
        let servers = Programs::new(lines, job.seed, test.servers);
        let (report, trace) = test.run_with_trace(job.seed, Box::new(servers), false);
        let Err(failure) = report.verdict else {
            TestProgress::Passed(place).post();
            continue;
        };
        let failed = Failed::new(&failure, stopped.take(), trace.unwrap_or_default());
        TestProgress::Failed(place, Box::new(failed)).post();
        if let Failure::Program(_) = failure {
            return TestProgress::Stopped.post();
        }
    }
    TestProgress::Done.post();
}

impl Failed {
    fn new(failure: &Failure, stopped: Option<Stopped>, trace: String) -> Failed {
        let (line, message) = match stopped {
            Some(Stopped { line: Some(line), why }) => (Some(line), words::in_line(line, &why)),
            Some(Stopped { line: None, why }) => (None, why),
            None => (None, capitalized(&lab::failure(failure))),
        };
        let mut failed = Failed { message, line, ..Failed::default() };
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

/// The first step that breaks Figure 2, if the judge of traces finds one.
fn first_fault(text: &str) -> Option<String> {
    let trace = Trace::read(text.as_bytes()).ok()?;
    let judgement = trace.tests.first()?.judge();
    let Sentence { sentence, section } = traces::fault(&trace, judgement.fault()?.1);
    Some(format!("{sentence} ({section})"))
}

/// The command line's messages begin in lower case.
pub fn capitalized(sentence: &str) -> String {
    let mut letters = sentence.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}
