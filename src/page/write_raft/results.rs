//! Renders the tests of *Write Raft*: the buttons, the parts with their tests, and one test's result and run.

use super::tests_panel::{Recording, TestsMsg, TestsPanel};
use crate::page::traces::player::RunPlayer;
use raftglass_lab::schedules::SCHEDULES;
use raftglass_text::learn::lessons::Lesson;
use raftglass_text::write_raft::results;
use raftglass_text::{self as text, Label, lab, learn};
use raftglass_view::learn::progress::LabPart;
use raftglass_view::traces::rule_lesson;
use raftglass_view::write_raft::test_result::{Outcome, RemarkKind, TestResult};
use raftglass_view::write_raft::test_results::{SAFETY, name_of, part_of, tests_of};
use std::ops::Range;
use yew::html::Scope;
use yew::{Callback, Html, MouseEvent, classes, html};

type Link = Scope<TestsPanel>;

pub fn view(panel: &TestsPanel, link: &Link) -> Html {
    let part = part_of(panel.results.shown);
    html! {
        <div class="tests" ref={panel.root.clone()} data-ready={panel.pool.is_ready().to_string()}>
            { toolbar(panel, link) }
            if let Some(error) = panel.error {
                <p role="alert" class="tests-error">{ error }</p>
            }
            <div role="status" class="tests-news">{ for panel.finished.map(|part| finished(panel, part, link)) }</div>
            <div class="tests-parts">{ for LabPart::ALL.map(|part| part_button(panel, part, link)) }</div>
            if part != LabPart::Safety {
                <div class="tests-list">
                    { for tests_of(part).map(|test| test_button(panel, test, link)) }
                </div>
            }
            { shown_test(panel, link) }
            { recording(panel, link) }
        </div>
    }
}

fn on_run(link: &Link, tests: Range<usize>) -> Callback<MouseEvent> {
    link.callback(move |_| TestsMsg::Run(tests.clone()))
}

fn on_show(link: &Link, test: usize) -> Callback<MouseEvent> {
    link.callback(move |_| TestsMsg::Show(test))
}

fn run_button(label: Label, tests: Range<usize>, link: &Link) -> Html {
    html! { <button type="button" onclick={on_run(link, tests)}>{ label }</button> }
}

fn toolbar(panel: &TestsPanel, link: &Link) -> Html {
    let is_running = panel.batch.is_some();
    let label = match panel.results.goal(panel.program) {
        _ if is_running => results::STOP.to_string(),
        Some(0) => results::RUN_FIRST.to_string(),
        Some(test) => results::run_up_to(name_of(test)),
        None => results::RUN_AGAIN.to_string(),
    };
    let (progress, summary) = match (&panel.batch, panel.schedules) {
        (None, _) => (None, panel.results.summary(panel.program)),
        (_, Some(SCHEDULES)) => (Some(results::capitalized(&lab::SHRINKING)), None),
        (_, Some(done)) => (Some(results::running_schedule(done + 1, SCHEDULES)), None),
        (Some(batch), None) => {
            (Some(results::running(batch.tests.len() - batch.pending.len(), batch.tests.len())), None)
        }
    };
    let shown = panel.results.shown;
    let onclick = link.callback(move |_| if is_running { TestsMsg::Stop } else { TestsMsg::RunNext });
    html! {
        <div class="tests-bar">
            <button type="button" class="main" data-action={if is_running { "stop" } else { "run" }}
                title={(!is_running).then_some("Ctrl+Enter")} {onclick}>{ label }</button>
            { run_button(results::RUN_ALL, 0..SAFETY, link) }
            <p>
                { for progress }
                // Screen readers get the result of a run, but not each step of its progress.
                <span role="status">
                    if summary.is_some() {
                        <span class="unseen">{ format!("{}: {}. ", name_of(shown), state(panel, shown).1) }</span>
                    }
                    { for summary }
                </span>
            </p>
        </div>
    }
}

/// Returns the title of a part, and the sentence for finishing it.
fn part_texts(part: LabPart) -> (Label, Label) {
    match part {
        LabPart::Elections => (results::ELECTIONS, results::ELECTIONS_FINISHED),
        LabPart::Agreement => (results::AGREEMENT, results::AGREEMENT_FINISHED),
        LabPart::Persistence => (results::PERSISTENCE, results::PERSISTENCE_FINISHED),
        LabPart::Safety => (results::SAFETY, results::SAFETY_FINISHED),
    }
}

fn finished(panel: &TestsPanel, part: LabPart, link: &Link) -> Html {
    let (title, achievement) = part_texts(part);
    html! {
        <div class="tests-finished">
            <p><b>{ results::part_finished(title) }</b>{ " " }{ achievement }</p>
            if let Some(next) = panel.results.first_open(0..SAFETY + 1) {
                <button type="button" onclick={on_show(link, next)}>{ results::next_test(name_of(next)) }</button>
            }
        </div>
    }
}

/// Returns the CSS classes and the description of a test's state.
fn state(panel: &TestsPanel, test: usize) -> (String, String) {
    let (class, label) = match panel.results.outcome(test) {
        _ if panel.is_pending(test) => return ("running".to_owned(), results::RUNNING.to_string()),
        None => ("untested", results::NOT_RUN_YET),
        Some(Outcome::Passed) => ("passed", results::PASSED),
        Some(Outcome::Warning) => ("warned", results::WARNING),
        Some(Outcome::NotJudged) => ("warned", results::NOT_JUDGED),
        Some(Outcome::Skipped) => ("skipped", results::SKIPPED),
        Some(Outcome::Failed | Outcome::ProgramError) => ("failed", results::FAILED),
    };
    match panel.results.is_outdated(test, panel.program) {
        true => (format!("{class} outdated"), format!("{label} · {}", results::OUTDATED)),
        false => (class.to_owned(), label.to_string()),
    }
}

fn part_button(panel: &TestsPanel, part: LabPart, link: &Link) -> Html {
    let tests = tests_of(part);
    let passed = tests.clone().filter(|test| panel.results.has_passed(*test)).count();
    let count = match part {
        LabPart::Safety => results::EXTRA.to_string(),
        _ => format!("{passed}/{}", tests.len()),
    };
    let onclick = on_show(link, panel.results.first_open(tests.clone()).unwrap_or(tests.start));
    html! {
        <button type="button" aria-pressed={tests.contains(&panel.results.shown).to_string()} {onclick}>
            <span>{ part_texts(part).0 }{ " " }<small>{ count }</small></span>
            <span class="tests-meter">{ for tests.map(|test| html! { <i class={state(panel, test).0} /> }) }</span>
        </button>
    }
}

fn test_button(panel: &TestsPanel, test: usize, link: &Link) -> Html {
    let ((class, state), name) = (state(panel, test), name_of(test));
    html! {
        <button type="button" class={classes!("tests-sign", class)} title={name} aria-label={format!("{name}: {state}")}
            aria-pressed={(test == panel.results.shown).to_string()} onclick={on_show(link, test)}>
            <span>{ name }</span>
        </button>
    }
}

fn shown_test(panel: &TestsPanel, link: &Link) -> Html {
    let test = panel.results.shown;
    let ((class, state), name) = (state(panel, test), name_of(test));
    html! {
        <div class={classes!("tests-shown", class.clone())} ref={&panel.card}>
            <header>
                <h2 class={classes!("tests-sign", class)}>{ name }{ " " }<small>{ state }</small></h2>
                if test != SAFETY {
                    { run_button(results::RUN_TEST, test..test + 1, link) }
                }
                { run_button(results::RUN_PART, tests_of(part_of(test)), link) }
            </header>
            <div class="tests-details" tabindex="0" role="group" aria-label={name} key={test}>
                { for panel.results.get(test).map(findings) }
                { for requirement(panel) }
            </div>
            { for wrong_rule(panel) }
            { for panel.results.get(test).and_then(|result| prints(panel, result)) }
        </div>
    }
}

/// Renders the general requirement of the shown test, unless its result has or may have a specific cause.
fn requirement(panel: &TestsPanel) -> Option<Html> {
    let test = panel.results.shown;
    let applies = match (panel.results.outcome(test), &panel.recording) {
        (Some(Outcome::ProgramError), _) => false,
        (Some(Outcome::Failed), _) if test == SAFETY => false,
        (_, Recording::Ready(trace, judgement)) => {
            judgement.first.is_none()
                && trace.tests.first().and_then(|test| rule_lesson(test, judgement)).is_none()
        }
        (Some(Outcome::Failed | Outcome::Warning), Recording::Loading | Recording::Missing) => false,
        _ => true,
    };
    let (requirement, lesson) = results::requirement(name_of(test)).filter(|_| applies)?;
    Some(
        html! { <p class="tests-needs">{ requirement }{ " " }{ for Lesson::named(lesson).map(lesson_link) }</p> },
    )
}

/// Renders the link to the lesson on the rule that the shown run violates.
fn wrong_rule(panel: &TestsPanel) -> Option<Html> {
    let Recording::Ready(trace, judgement) = &panel.recording else { return None };
    let lesson = rule_lesson(trace.tests.first()?, judgement)?;
    Some(html! { <p class="tests-needs">{ lesson_link(lesson) }</p> })
}

/// Renders a link that opens a lesson in a new tab, which leaves the editor and the results as they are.
fn lesson_link(lesson: &Lesson) -> Html {
    let href = format!("?lesson={}&lang={}", lesson.name, text::language().tag());
    html! {
        <a {href} target="_blank" rel="noopener" title={results::OPENS_TAB}>
            { learn::lesson_title(&lesson.title) }
        </a>
    }
}

fn findings(result: &TestResult) -> Html {
    let remark = |(kind, text): &(RemarkKind, String)| match kind {
        RemarkKind::Failure => html! { <p class="tests-failure">{ text }</p> },
        RemarkKind::Sentence => html! { <p>{ text }</p> },
        RemarkKind::StoryStep => html! { <p class="tests-step">{ text.trim_start() }</p> },
        RemarkKind::Code => html! { <pre>{ text }</pre> },
        RemarkKind::Printed => Html::default(),
    };
    result.remarks.iter().map(remark).collect()
}

/// Renders the servers' prints. They are open if the program failed, or if there is no player to show them.
fn prints(panel: &TestsPanel, result: &TestResult) -> Option<Html> {
    let (_, printed) = result.remarks.iter().find(|(kind, _)| *kind == RemarkKind::Printed)?;
    let open = result.outcome == Outcome::ProgramError || matches!(panel.recording, Recording::Empty);
    Some(html! {
        <details {open}>
            <summary>{ results::PRINTED }</summary>
            <pre tabindex="0" role="group" aria-label={results::PRINTED}>{ printed }</pre>
        </details>
    })
}

fn recording(panel: &TestsPanel, link: &Link) -> Html {
    let (shown, serial) = (panel.results.shown, panel.serial);
    let placeholder = match &panel.recording {
        Recording::Ready(trace, judgement) => {
            return html! {
                <div class="tests-run">
                    <RunPlayer key={serial} trace={trace.clone()} test=0 judgement={judgement.clone()} is_of_program=true
                        explanation={&panel.card} on_handler={link.callback(move |handler| TestsMsg::Handler(serial, handler))} />
                </div>
            };
        }
        Recording::Loading => results::LOADING_RUN,
        _ if panel.is_pending(shown) => results::LOADING_RUN,
        Recording::Empty => results::NOTHING_TO_WATCH,
        Recording::Missing if panel.results.get(0).is_none() => results::ABOUT,
        Recording::Missing => results::RUN_TO_WATCH,
    };
    html! { <div class="tests-run tests-empty"><p>{ placeholder }</p></div> }
}
