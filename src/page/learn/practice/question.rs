//! The state of the open exam question: the selection, the answer, and the question that comes next.

use super::question_generation::{self, generation};
use crate::page::common::browser::task_runs::Browser;
use crate::page::common::job::RunningJob;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::run_state::RunState;
use crate::page::learn::card_focus::{CardFocus, Scroll};
use crate::page::learn::next_task::{record_answer, record_series};
use raftglass_input::half_width;
use raftglass_practice::{Answer, Answers, Question, Series};
use raftglass_script::script::{PlayerState, ScriptPlayer};
use raftglass_view::learn::half_done;
use raftglass_view::learn::platform::RunNotes as _;
use raftglass_view::learn::score::Score;
use raftglass_view::learn::script_start::PosedQuestion;
use raftglass_view::learn::task::TaskNote;
use std::rc::Rc;
use yew::Callback;

/// The state of the open exam question and its series.
pub struct QuestionTask {
    pub view: QuestionView,
    series: Series,
    /// The next question. It depends on the answer, so it is generated only after this one is answered.
    next: Option<RunningJob<Question>>,
    /// The script lines at which the steps of the question's story (the events leading up to it) begin.
    steps: Vec<usize>,
}

/// The view model of an exam question's card.
#[derive(Clone, PartialEq)]
pub struct QuestionView {
    pub posed: Rc<PosedQuestion>,
    /// The indexes of the selected options, ascending.
    pub chosen: Vec<usize>,
    /// The text in the number field.
    pub typed: String,
    pub answer: Option<Answer>,
    /// Whether `answer` is the right one, which a remote control has revealed. It is not part of the series.
    pub is_revealed: bool,
    /// The score of the series, after its last question.
    pub score: Option<Score>,
    /// The series with all answers graded; `Some` once its result is shown.
    pub result: Option<Series>,
    /// The index of the step that the run has reached in the question's story (the events leading up to it).
    pub step: Option<usize>,
    /// Whether the run's script has stopped advancing.
    pub playback_ended: bool,
}

impl QuestionTask {
    pub fn new(posed: Rc<PosedQuestion>, focus: &mut CardFocus) -> QuestionTask {
        let answer = posed.series.last().and_then(|(_, answer)| answer).cloned();
        let (chosen, typed) = fields(answer.as_ref());
        let series = posed.series.clone();
        let score = Score::of_series(&series, posed.length);
        let steps = posed.question.steps();
        let view = QuestionView {
            posed,
            chosen,
            typed,
            answer,
            is_revealed: false,
            score,
            result: None,
            step: None,
            playback_ended: false,
        };
        let mut task = QuestionTask { view, series, next: None, steps };
        task.focus_newest(focus);
        if task.view.answer.is_some() {
            task.start_generating();
        }
        task
    }

    /// Updates the view with the script's progress. `broken` is set if a safety violation has stopped the
    /// run.
    pub fn refresh(&mut self, script_player: Option<&ScriptPlayer>, broken: bool) {
        let line = script_player.map(ScriptPlayer::line);
        self.view.step =
            line.and_then(|line| self.steps.partition_point(|start| *start <= line).checked_sub(1));
        self.view.playback_ended = broken
            || script_player.is_none_or(|script_player| *script_player.state() != PlayerState::Running);
    }

    /// Requests the focus for the card's newest part: the result, the verdict, the number field or the
    /// heading.
    fn focus_newest(&self, focus: &mut CardFocus) {
        let QuestionView { answer, result, posed, .. } = &self.view;
        let newest = match (answer, result, &posed.question.answers) {
            (_, Some(_), _) => ".result",
            (Some(_), ..) => ".verdict",
            (.., Answers::Number { .. }) => ".number-answer input",
            _ => ".lesson-place",
        };
        let scroll = match (answer, result) {
            (Some(_), None) if posed.is_demonstration => Scroll::Start,
            (Some(_), None) => Scroll::RightAnswer,
            _ => Scroll::Start,
        };
        focus.request(newest, scroll);
    }

    fn start_generating(&mut self) {
        let PosedQuestion { question, filter, traced, .. } = &*self.view.posed;
        if !traced.is_empty() {
            return;
        }
        // A question that was requested by name is followed by others of its kind.
        let filter = filter.after(&self.series);
        self.next = Some(generation(filter, Some(question.name.kind)).spawn(Callback::noop()));
    }

    pub fn handle_message(&mut self, run: &RunState, focus: &mut CardFocus, msg: &TaskMsg) {
        let (id, speed) = (run.session.run(), run.playback.speed);
        let open = |posed| run.on.emit(question_generation::open_question(posed, id, speed).into());
        match msg {
            TaskMsg::Choose(index) => self.view.choose(*index),
            TaskMsg::Type(typed) => self.view.typed.clone_from(typed),
            TaskMsg::Submit => {
                if let (None, Some(answer)) = (&self.view.answer, self.view.draft()) {
                    self.submit(answer, run);
                    self.focus_newest(focus);
                }
            }
            TaskMsg::Reveal(is_revealed) => {
                self.view.reveal(*is_revealed);
                self.focus_newest(focus);
            }
            TaskMsg::Solution => {
                let (posed, series) = ((*self.view.posed).clone(), self.series.clone());
                open(PosedQuestion { series, is_demonstration: true, fallback_notice: None, ..posed });
            }
            TaskMsg::Continue if self.view.result_is_next() => {
                self.view.result = Some(self.series.clone().mark_remaining());
                self.focus_newest(focus);
            }
            TaskMsg::Continue if !self.view.posed.traced.is_empty() => {
                let (traced, series) = (self.view.posed.traced.clone(), self.series.clone());
                let next = question_generation::next_trace_question(traced, series, id, speed);
                next.into_iter().for_each(|next| run.on.emit(next.into()));
            }
            TaskMsg::Continue => {
                let (series, length) = (self.series.clone(), self.view.posed.length);
                let filter = self.view.posed.filter.after(&series);
                match self.next.as_ref().and_then(RunningJob::cloned_result) {
                    Some(question) => open(PosedQuestion::next_in_series(series, length, question, filter)),
                    None => run
                        .on
                        .emit(question_generation::next_question(filter, series, length, id.cloned()).into()),
                }
            }
            // `Learning` handles these, or a question has no such button.
            TaskMsg::Back
            | TaskMsg::ReturnToScript
            | TaskMsg::Hint
            | TaskMsg::Press(_)
            | TaskMsg::ReplayCorrectly
            | TaskMsg::Resume
            | TaskMsg::Restart
            | TaskMsg::StartAgain
            | TaskMsg::OpenPreviousRun
            | TaskMsg::Close
            | TaskMsg::Stop
            | TaskMsg::NextLine
            | TaskMsg::ChallengeFetched(_)
            | TaskMsg::Recover(_)
            | TaskMsg::RunSlice => {}
        }
    }

    fn submit(&mut self, answer: Answer, run: &RunState) {
        let PosedQuestion { question, length, traced, filter, .. } = &*self.view.posed;
        record_answer(question, &answer, *filter);
        self.series.answer(question, answer.clone());
        // A question about a trace cannot be generated again from its name.
        if let Some(id) = run.session.run().filter(|_| traced.is_empty()) {
            Browser.save_task(id, &TaskNote::Questions(self.series.clone(), *length));
            half_done::record_work(&Browser, id);
        }
        self.view.score = Score::of_series(&self.series, *length);
        if let Some(score) = &self.view.score
            && self.view.result_is_next()
            && traced.is_empty()
        {
            record_series(*filter, score);
        }
        self.view.answer = Some(answer);
        self.start_generating();
    }
}

/// Returns the selected options and the text of the number field that show an answer.
fn fields(answer: Option<&Answer>) -> (Vec<usize>, String) {
    match answer {
        Some(Answer::Chosen(indexes)) => (indexes.clone(), String::new()),
        Some(Answer::Number(number)) => (Vec::new(), number.to_string()),
        None => Default::default(),
    }
}

/// Parses a whole number, which may have full-width digits or a fraction of zero, as in `2.0`.
fn whole_number(typed: &str) -> Option<u64> {
    let typed: String = typed.trim().chars().map(half_width).collect();
    let (whole, fraction) = typed.split_once(['.', ',']).unwrap_or((&typed, ""));
    if fraction.bytes().all(|digit| digit == b'0') { whole.parse().ok() } else { None }
}

impl QuestionView {
    /// Returns the selected or typed answer, if it can be submitted.
    pub fn draft(&self) -> Option<Answer> {
        match self.posed.question.answers {
            Answers::Number { .. } => whole_number(&self.typed).map(Answer::Number),
            _ if self.chosen.is_empty() => None,
            _ => Some(Answer::Chosen(self.chosen.clone())),
        }
    }

    /// Returns whether the result of the series is shown next. A single question has no result.
    pub fn result_is_next(&self) -> bool {
        self.score.is_some() && self.result.is_none() && self.posed.length > 1
    }

    fn reveal(&mut self, is_revealed: bool) {
        (self.answer, self.is_revealed) = (is_revealed.then(|| self.posed.question.right()), is_revealed);
        (self.chosen, self.typed) = fields(self.answer.as_ref());
    }

    fn choose(&mut self, index: usize) {
        if index >= self.posed.question.options().len() || self.answer.is_some() {
            return;
        }
        match self.posed.question.answers {
            Answers::All(_) => match self.chosen.binary_search(&index) {
                Ok(at) => drop(self.chosen.remove(at)),
                Err(at) => self.chosen.insert(at, index),
            },
            _ => self.chosen = vec![index],
        }
    }
}
