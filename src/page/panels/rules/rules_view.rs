//! Renders Figure 2 with the chosen lines and the search: as a panel, or as the card of *Write the rules*.

use super::multi_run_statistics::QuestionForm;
use crate::page::common::message::Msg;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::panels::RulesMsg;
use crate::page::common::widgets::buttons::{Button, button_row};
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use crate::page::learn::card::{self, Card, digit_key};
use crate::page::learn::next_task::{FinishedTask, next_button};
use raftglass_script::script::Script;
use raftglass_script::search::Breach;
use raftglass_text::learn::introduction::progress;
use raftglass_text::learn::lessons::Lesson;
use raftglass_text::panels::rules::{self as text, Mistake, RULES, Rule};
use raftglass_view::panels::rules::diagnosis::Diagnosis;
use raftglass_view::panels::rules::figure::{Figure, LineMark};
use yew::{Callback, Html, classes, html};

/// The place in which the rules are shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    Panel,
    /// The card of *Write the rules*, without a cluster.
    Exercise,
    /// The card beside a run that the exercise has found.
    Watching,
}

/// The view model of the rules.
#[derive(Clone, PartialEq)]
pub struct RulesView {
    pub mode: Mode,
    pub figure: Figure,
    /// The lines that the open cluster follows.
    pub running: Figure,
    /// The rule whose choices are expanded.
    pub expanded: Option<usize>,
    /// Whether the user tried to search while some rules were not filled in.
    pub warns_of_gaps: bool,
    pub progress: Option<Diagnosis>,
    pub question: QuestionForm,
    /// The failure of the run that is being watched and, once the run has reached it, the settings of its wrong
    /// lines.
    pub watched: Option<(Breach, Vec<String>)>,
}

impl RulesView {
    /// Returns the failing run that the search has found, if any.
    pub fn found(&self) -> Option<&Script> {
        self.progress.as_ref()?.found()
    }

    /// Returns whether the search has found a failing run, but none with a single wrong line.
    fn has_no_single_cause(&self) -> bool {
        self.found().is_some_and(|script| Figure::of(&script.setup()).settings().len() != 1)
    }
}

#[derive(PartialEq)]
pub struct RulesPart {
    pub model: RulesView,
    pub on: Callback<Msg>,
}

impl Part for RulesPart {
    fn view(&self) -> Html {
        let title = Some(text::WRITE.into());
        let card = match self.model.mode {
            Mode::Panel => return self.panel(),
            Mode::Exercise => Card {
                is_earlier: false,
                class: classes!("rules", "exercise"),
                title,
                subtitle: progress(RULES.len() - self.model.figure.gaps(), RULES.len()),
                body: self.figure(),
                buttons: self.search(),
                finished: self.model.figure.is_verified(),
            },
            Mode::Watching => Card {
                title,
                body: self.watched_run(),
                buttons: Button::new(text::BACK, TaskMsg::OpenPreviousRun.into()).primary().view(&self.on),
                ..Card::default()
            },
        };
        card::region(text::WRITE, self.model.mode != Mode::Exercise, Some(card), &self.on)
    }
}

impl RulesPart {
    fn panel(&self) -> Html {
        html! {
            <section class="panel rules" aria-label={text::TITLE}>
                <h2>{ text::TITLE }</h2>
                <div>
                    { self.figure() }
                    <div class="rules-search pinned">{ self.search() }</div>
                </div>
                { self.model.question.view(&self.on) }
            </section>
        }
    }

    /// Renders all rules, and the buttons that replace all lines.
    fn figure(&self) -> Html {
        let mut replace = vec![Button::new(text::CLEAR, RulesMsg::Clear.into())];
        // In the exercise, this button would be the solution.
        if self.model.mode == Mode::Panel {
            replace.push(Button::new(text::FILL, RulesMsg::Fill.into()));
        }
        html! {
            <>
                <p class="hint">{ text::ABOUT }</p>
                <ul class="rules-list">{ for RULES.iter().enumerate().map(|(index, rule)| self.rule(index, rule)) }</ul>
                { button_row("rules-search", replace, &self.on) }
            </>
        }
    }

    /// Renders a rule with its chosen line, and its choices if it is expanded.
    fn rule(&self, index: usize, rule: &Rule) -> Html {
        let line = self.model.figure.line(index);
        let cause =
            self.model.figure.setting(index).filter(|_| self.model.figure.first_cause() == Some(index));
        let is_open = self.model.expanded == Some(index);
        // Beside a cluster, digits select servers.
        let has_keys = self.model.mode == Mode::Exercise;
        let count = rule.wrong.len() + 1;
        let choose = |position| {
            // Rotate the choices so that the correct line is not always first.
            let choice = (position + index) % count;
            let msg = RulesMsg::Choose { index, choice };
            html! {
                <li>
                    <button type="button" aria-pressed={(line == Some(choice)).to_string()} onclick={on_click(&self.on, msg.into())}>
                        if has_keys { { digit_key(position) } }
                        { rule.line(choice) }
                    </button>
                </li>
            }
        };
        html! {
            <li class={classes!(line.is_none().then_some("gap"), is_open.then_some("open"))}>
                <button type="button" class="rules-line" aria-expanded={is_open.to_string()} onclick={on_click(&self.on, RulesMsg::Toggle(index).into())}>
                    <b>{ rule.topic }</b>
                    <span>{ line.map_or(text::GAP, |line| rule.line(line)) }</span>
                </button>
                { citation(rule.section()) }
                // In the exercise, a mark would be the solution.
                if self.model.mode == Mode::Panel {
                    { for self.model.figure.mark(index, &self.model.running).map(line_mark) }
                }
                if let Some(setting) = cause {
                    <p class="rules-cause"><b>{ text::CAUSE }</b>{" "}{ self.reason(&setting) }</p>
                }
                if is_open {
                    <ul class={has_keys.then_some("choices")} tabindex="-1" aria-label={rule.topic}>{ for (0..count).map(choose) }</ul>
                }
            </li>
        }
    }

    /// Renders the consequence of the wrong line with this setting, and the link to its lesson.
    fn reason(&self, setting: &str) -> Html {
        let Some(mistake) = Mistake::of(setting) else { return Html::default() };
        let lesson = Lesson::named(mistake.lesson).filter(|_| card::shows_links()).map(card::lesson_button);
        html! { <>{ mistake.reason }{ for lesson.map(|button| Button { class: "rules-lesson", ..button }.view(&self.on)) }</> }
    }

    /// Renders the search's progress or result, and its buttons. The last button is the primary one.
    fn search(&self) -> Html {
        let RulesView { mode, figure, progress, .. } = &self.model;
        let button = |label, msg: RulesMsg| Button::new(label, msg.into());
        let (search, watch) = (button(text::SEARCH, RulesMsg::Search), button(text::WATCH, RulesMsg::Watch));
        let is_finished = *mode == Mode::Exercise && figure.is_verified();
        let buttons = match progress {
            Some(progress) if !progress.is_finished() => vec![button(text::STOP, RulesMsg::Stop)],
            Some(progress) if progress.found().is_some() => match figure.first_cause() {
                None if self.model.has_no_single_cause() => vec![search, watch.primary()],
                None => vec![search, button(text::REVEAL, RulesMsg::Reveal), watch.primary()],
                Some(_) => vec![watch, search.primary()],
            },
            _ => match is_finished.then(|| next_button(FinishedTask::Rules)).flatten() {
                Some(next) => vec![search, next],
                None => vec![search.primary()],
            },
        };
        html! {
            <>
                <div role="status" class="rules-found">{ self.status() }</div>
                { for buttons.into_iter().map(|button| button.view(&self.on)) }
            </>
        }
    }

    fn status(&self) -> Html {
        let RulesView { figure, progress, warns_of_gaps, .. } = &self.model;
        let runs = progress.as_ref().map_or(0, Diagnosis::runs);
        let status = match (progress, self.model.found()) {
            _ if *warns_of_gaps => text::gaps_left(figure.gaps()),
            (_, Some(script)) => {
                format!("{} {}", text::breach(Breach::expected_by(script)), text::found_after(runs))
            }
            (Some(progress), _) if !progress.is_finished() => text::searched(runs),
            (Some(_), _) => text::in_vain(runs),
            (None, _) => String::new(),
        };
        html! {
            if !status.is_empty() || figure.is_verified() {
                <p>
                    { status }{" "}
                    if figure.is_verified() { <b class="good">{ text::ALL_ON }</b> }
                    if self.model.has_no_single_cause() { { text::NO_SINGLE_CAUSE } }
                </p>
            }
        }
    }

    /// Describes the run that is being watched.
    fn watched_run(&self) -> Html {
        let Some((breach, wrong_lines)) = &self.model.watched else { return Html::default() };
        html! {
            <>
                if wrong_lines.is_empty() {
                    <p>{ text::YOUR_SERVERS }{" "}{ text::breach(*breach) }</p>
                } else {
                    // A violation has its own banner.
                    if *breach == Breach::NoLeader { <p>{ text::breach(*breach) }</p> }
                    <p class="take-home">{ text::changed(wrong_lines) }</p>
                    <p>{ match &wrong_lines[..] {
                        [setting] => self.reason(setting),
                        _ => html! { text::NO_SINGLE_CAUSE },
                    } }</p>
                }
            </>
        }
    }
}

fn line_mark(mark: LineMark) -> Html {
    html! {
        <p class="rules-mark">
            if mark != LineMark::Unused { <b>{ text::LINE_CHANGED }</b>{" "} }
            { if mark == LineMark::ChangedAndUsed { text::LINE_USED } else { text::LINE_UNUSED } }
        </p>
    }
}
