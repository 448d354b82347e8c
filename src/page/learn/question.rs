//! The state of the open exam question: the selection, the answer, and the question that comes next.

use super::card::{CardFocus, Scroll};
use super::question_orders::{self, QuestionGenerator};
use super::{Score, progress_storage};
use crate::page::context::RunState;
use crate::page::message::learning::TaskMsg;
use crate::page::message::script_start::PosedQuestion;
use crate::page::timeline::soon;
use raftglass_practice::{Answer, Answers, Question, Series, WeakKind};
use raftglass_script::script::{PlayerState, ScriptPlayer};
use raftglass_view::kit::keys::Command;
use raftglass_view::learn::progress::TaskNote;
use std::rc::Rc;

pub struct QuestionTask {
    pub view: QuestionView,
    series: Series,
    /// The question after this one, once this one is answered: it depends on the answer.
    next: Option<NextQuestion>,
    /// The lines at which the steps of the story begin.
    steps: Vec<usize>,
}

#[derive(Clone, PartialEq)]
pub struct QuestionView {
    pub posed: Rc<PosedQuestion>,
    /// The indexes of the selected options, ascending.
    pub chosen: Vec<usize>,
    pub typed: String,
    pub answer: Option<Answer>,
    /// The score of the series, after its last question.
    pub marks: Option<Score>,
    /// The kinds of question with wrong answers; `Some` once the result is shown.
    pub weak: Option<Vec<WeakKind>>,
    /// The step of the story, from 0, that the run has reached.
    pub step: Option<usize>,
    pub over: bool,
}

enum NextQuestion {
    Generating(Box<QuestionGenerator>),
    Ready(Box<Question>),
}

impl QuestionTask {
    pub fn new(posed: Rc<PosedQuestion>, run: &RunState, focus: &mut CardFocus) -> QuestionTask {
        let answer = posed.series.last().and_then(|(_, answer)| answer).cloned();
        let (chosen, typed) = match &answer {
            Some(Answer::Chosen(places)) => (places.clone(), String::new()),
            Some(Answer::Number(number)) => (Vec::new(), number.to_string()),
            None => Default::default(),
        };
        let series = posed.series.clone();
        let marks = Score::of_series(&series, posed.length);
        let steps = posed.question.steps();
        let view = QuestionView { posed, chosen, typed, answer, marks, weak: None, step: None, over: false };
        let mut task = QuestionTask { view, series, next: None, steps };
        task.focus_newest(focus);
        if task.view.answer.is_some() {
            task.start_generating(run);
        }
        task
    }

    /// Follows the progress of the run; `broken` if a violated safety property has stopped it.
    pub fn refresh(&mut self, run: Option<&ScriptPlayer>, broken: bool) {
        let line = run.map(ScriptPlayer::line);
        self.view.step =
            line.and_then(|line| self.steps.partition_point(|begins| *begins <= line).checked_sub(1));
        self.view.over = broken || run.is_none_or(|run| *run.state() != PlayerState::Going);
    }

    fn focus_newest(&self, focus: &mut CardFocus) {
        let QuestionView { answer, weak, posed, .. } = &self.view;
        let newest = match (answer, weak, &posed.question.answers) {
            (_, Some(_), _) => ".result",
            (Some(_), ..) => ".verdict",
            (.., Answers::Number { .. }) => ".number-answer input",
            _ => ".lesson-place",
        };
        let watches = posed.watched && weak.is_none();
        focus.request(newest, if watches { Scroll::ToCluster } else { Scroll::ToFocus });
    }

    fn start_generating(&mut self, run: &RunState) {
        let PosedQuestion { question, wanted, traced, .. } = &*self.view.posed;
        if !traced.is_empty() {
            return;
        }
        // After a question that was requested by name come others of its kind.
        let wanted = wanted.after(&self.series);
        self.next = Some(NextQuestion::Generating(Box::new(QuestionGenerator::new(
            wanted,
            Some(question.name.kind),
        ))));
        soon(run.on, TaskMsg::Work);
    }

    pub fn react(&mut self, run: &RunState, focus: &mut CardFocus, msg: &TaskMsg) {
        let (id, speed) = (run.session.run(), run.playback.speed);
        let open = |posed| run.on.emit(question_orders::order(posed, id, speed).into());
        match msg {
            TaskMsg::Choose(place) => self.view.choose(*place),
            TaskMsg::Type(typed) => self.view.typed.clone_from(typed),
            TaskMsg::Answer => {
                if let (None, Some(answer)) = (&self.view.answer, self.view.draft()) {
                    self.answer(answer, run);
                    self.focus_newest(focus);
                }
            }
            TaskMsg::Solution => {
                let (posed, series) = ((*self.view.posed).clone(), self.series.clone());
                open(PosedQuestion { series, watched: true, instead: None, ..posed });
            }
            TaskMsg::GoOn if self.view.result_is_next() => {
                self.view.weak = Some(self.series.clone().mark_remaining().weak());
                self.focus_newest(focus);
            }
            TaskMsg::GoOn if !self.view.posed.traced.is_empty() => {
                let (traced, series) = (self.view.posed.traced.clone(), self.series.clone());
                let next = question_orders::about_trace(traced, series, id, speed);
                next.into_iter().for_each(|next| run.on.emit(next.into()));
            }
            TaskMsg::GoOn => {
                let (series, length) = (self.series.clone(), self.view.posed.length);
                let wanted = self.view.posed.wanted.after(&series);
                match &self.next {
                    Some(NextQuestion::Ready(question)) => {
                        open(PosedQuestion::after(series, length, (**question).clone(), wanted));
                    }
                    _ => run.on.emit(question_orders::ask(wanted, series, length, id.cloned()).into()),
                }
            }
            TaskMsg::Work => self.generate(run),
            _ => {}
        }
    }

    fn answer(&mut self, answer: Answer, run: &RunState) {
        let PosedQuestion { question, length, traced, .. } = &*self.view.posed;
        progress_storage::update_learner(|learner| learner.answer(question, &answer));
        self.series.answer(question, answer.clone());
        // A question about a trace cannot be generated again from its name.
        if let Some(id) = run.session.run().filter(|_| traced.is_empty()) {
            progress_storage::save_task(id, &TaskNote::Questions(self.series.clone(), *length));
        }
        self.view.marks = Score::of_series(&self.series, *length);
        self.view.answer = Some(answer);
        self.start_generating(run);
    }

    /// Does one slice of generating the next question.
    fn generate(&mut self, run: &RunState) {
        let Some(NextQuestion::Generating(generator)) = &mut self.next else { return };
        match generator.run_slice() {
            None => soon(run.on, TaskMsg::Work),
            Some(question) => self.next = Some(NextQuestion::Ready(Box::new(question))),
        }
    }

    /// Keyboard shortcuts: digits select, Enter submits and continues.
    pub fn key(&self, command: Command) -> Option<TaskMsg> {
        let unanswered = self.view.answer.is_none();
        match command {
            Command::SelectServer(number) if unanswered && !self.view.posed.question.options().is_empty() => {
                Some(TaskMsg::Choose(usize::from(number).checked_sub(1)?))
            }
            Command::Continue => Some(if unanswered { TaskMsg::Answer } else { TaskMsg::GoOn }),
            _ => None,
        }
    }
}

impl QuestionView {
    /// The answer that is selected or typed, if it can be submitted.
    pub fn draft(&self) -> Option<Answer> {
        match self.posed.question.answers {
            Answers::Number { .. } => self.typed.trim().parse().ok().map(Answer::Number),
            _ if self.chosen.is_empty() => None,
            _ => Some(Answer::Chosen(self.chosen.clone())),
        }
    }

    /// Whether the series' result comes next. A single question has none.
    pub fn result_is_next(&self) -> bool {
        self.marks.is_some() && self.weak.is_none() && self.posed.length > 1
    }

    fn choose(&mut self, place: usize) {
        if place >= self.posed.question.options().len() || self.answer.is_some() {
            return;
        }
        match self.posed.question.answers {
            Answers::All(_) => match self.chosen.binary_search(&place) {
                Ok(at) => drop(self.chosen.remove(at)),
                Err(at) => self.chosen.insert(at, place),
            },
            _ => self.chosen = vec![place],
        }
    }
}
