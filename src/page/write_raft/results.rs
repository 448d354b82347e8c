//! The test results of *Write Raft*: the list of tests, and the details of a failure.

use super::testing::{Failed, TestProgress, capitalized};
use super::write_dialog::{WriteDialog, WriteMsg};
use js_sys::Array;
use raftglass_lab::{ALL, Part};
use raftglass_text::{Label, lab, traces, write_raft as words};
use web_sys::File;
use yew::html::Scope;
use yew::{Html, html};

#[derive(Clone, PartialEq, Default)]
enum State {
    #[default]
    NotRun,
    Running,
    Passed,
    Failed(Box<Failed>),
}

pub struct Results {
    /// In the order of [`ALL`].
    tests: Vec<State>,
    /// The test that is run alone.
    only: Option<usize>,
    /// How often all tests have passed: each time, the next run gets another random seed.
    rounds: u64,
    /// Whether the workers are still loading.
    loading: bool,
    /// Why the tests cannot run.
    error: Option<Label>,
}

impl Default for Results {
    fn default() -> Results {
        Results { tests: vec![State::NotRun; ALL.len()], only: None, rounds: 0, loading: false, error: None }
    }
}

impl Results {
    pub fn seed(&self) -> u64 {
        self.rounds + 1
    }

    /// Resets all tests, or one, for a new run.
    pub fn begin(&mut self, only: Option<usize>) {
        match only {
            Some(test) => self.tests[test] = State::NotRun,
            None => self.tests.fill(State::NotRun),
        }
        (self.only, self.loading, self.error) = (only, true, None);
    }

    pub fn end(&mut self) {
        self.loading = false;
        self.tests.iter_mut().filter(|test| **test == State::Running).for_each(|test| *test = State::NotRun);
        if self.passed().0 == ALL.len() {
            self.rounds += 1;
        }
    }

    pub fn update(&mut self, progress: TestProgress) {
        self.loading = false;
        match progress {
            TestProgress::Begun(test) => self.tests[test] = State::Running,
            TestProgress::Passed(test) => self.tests[test] = State::Passed,
            TestProgress::Failed(test, failed) => self.tests[test] = State::Failed(failed),
            TestProgress::Done | TestProgress::Stopped => {}
            TestProgress::NotLoaded => self.error = Some(words::NOT_RUN),
            TestProgress::NoWorker => self.error = Some(words::NO_WORKER),
        }
    }

    /// How many tests of this run have passed, and how many it has.
    fn passed(&self) -> (usize, usize) {
        let run =
            || self.tests.iter().enumerate().filter(|(place, _)| self.only.is_none_or(|only| only == *place));
        (run().filter(|(_, test)| **test == State::Passed).count(), run().count())
    }

    /// The failure to show: that of the test that was run alone, or the first.
    fn failed(&self) -> Option<(usize, &Failed)> {
        let mut tests = self.tests.iter().enumerate();
        tests.find_map(|(place, test)| match test {
            State::Failed(failed) if self.only.is_none_or(|only| only == place) => Some((place, &**failed)),
            _ => None,
        })
    }

    /// The line at which the program has stopped, and the error message.
    pub fn line(&self) -> Option<(u32, &str)> {
        let (_, failed) = self.failed()?;
        Some((failed.line?, &failed.message))
    }

    /// Unmarks that line after an edit. Returns whether one was marked.
    pub fn forget_line(&mut self) -> bool {
        let lines = self.tests.iter_mut().filter_map(|test| match test {
            State::Failed(failed) => failed.line.take(),
            _ => None,
        });
        lines.count() > 0
    }

    /// The trace of a failed test, as a file.
    pub fn trace(&self, test: usize) -> Option<File> {
        let State::Failed(failed) = self.tests.get(test)? else { return None };
        let name = format!("{}.trace", ALL[test].name);
        File::new_with_str_sequence(&Array::of1(&failed.trace.as_str().into()), &name).ok()
    }

    pub fn view(&self, link: &Scope<WriteDialog>) -> Html {
        let (passed, run) = self.passed();
        let is_new = self.tests.iter().all(|test| *test == State::NotRun);
        html! {
            <div class="writing-results">
                if let Some(error) = self.error {
                    <p role="alert" class="writing-wrong">{ error }</p>
                } else if self.loading {
                    <p role="status">{ words::PREPARING }</p>
                } else if is_new {
                    <p>{ words::ABOUT }</p>
                    <p>{ words::BEGIN }</p>
                    <p class="hint">{ words::KEPT }</p>
                } else {
                    <p role="status">{ lab::passed(passed, run) }</p>
                    if passed == ALL.len() {
                        <p class="hint">{ words::AGAIN }</p>
                    }
                }
                if let Some((test, failed)) = self.failed() {
                    { failure(test, failed, link) }
                }
                { for Part::ALL.map(|part| self.part(part, link)) }
            </div>
        }
    }

    fn part(&self, part: Part, link: &Scope<WriteDialog>) -> Html {
        let tests = ALL.iter().zip(&self.tests).enumerate().filter(|(_, (test, _))| test.part == part);
        html! {
            <>
                <h3>{ part_title(part) }</h3>
                <ul class="writing-tests">
                    { for tests.map(|(place, (test, state))| {
                        let (class, status) = match state {
                            State::NotRun => ("", words::NOT_RUN_YET),
                            State::Running => ("running", words::RUNNING),
                            State::Passed => ("passed", words::PASSED),
                            State::Failed(_) => ("failed", words::FAILED),
                        };
                        html! {
                            <li key={place}>
                                <button type="button" {class} title={lab::about(test.name)} aria-pressed={(self.failed().is_some_and(|(shown, _)| shown == place)).to_string()}
                                    onclick={link.callback(move |_| WriteMsg::Run(Some(place)))}>
                                    { test.name }<span class="unseen">{ format!(": {status}") }</span>
                                </button>
                            </li>
                        }
                    }) }
                </ul>
            </>
        }
    }
}

fn failure(test: usize, failed: &Failed, link: &Scope<WriteDialog>) -> Html {
    html! {
        <div class="writing-wrong" role="alert">
            <h3>{ ALL[test].name }</h3>
            <p>{ &failed.message }</p>
            if let Some(wrong) = &failed.wrong {
                <h4>{ traces::FIRST_WRONG }</h4>
                <p>{ wrong }</p>
            }
            if let Some((time, given)) = &failed.given {
                <pre>{ capitalized(&lab::given(time, given)) }</pre>
            }
            if let Some(answer) = &failed.answer {
                <pre>{ capitalized(&lab::answer(answer)) }</pre>
            }
            if !failed.trace.is_empty() {
                <button type="button" onclick={link.callback(move |_| WriteMsg::Show(test))}>{ words::SHOW }</button>
            }
            if !failed.printed.is_empty() {
                <details>
                    <summary>{ words::PRINTED }</summary>
                    <pre>{ &failed.printed }</pre>
                </details>
            }
        </div>
    }
}

fn part_title(part: Part) -> Label {
    match part {
        Part::Elections => words::ELECTIONS,
        Part::Agreement => words::AGREEMENT,
        Part::Persistence => words::PERSISTENCE,
    }
}
