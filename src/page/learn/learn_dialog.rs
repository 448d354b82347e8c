//! The Learn dialog: the course, and the lists of all challenges and kinds of exam questions, with the learner's progress.

mod course_list;
mod exam_printing;
mod progress_link;

use super::card::{lesson_button, practice_msg};
use super::practice::question_generation;
use super::{next_task, progress_storage, script_loading, task_resumption};
use crate::page::common::browser::task_runs::Browser;
use crate::page::common::dom::single_file;
use crate::page::common::message::learn::{LearnMsg, LearnTab};
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::{Button, close_button};
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::copy_field::CopyField;
use crate::page::common::widgets::memoized_component::on_click;
use course_list::{CourseList, start_again_button};
use exam_printing::PrintableExam;
use raftglass_practice::{Learner, QuestionFilter, QuestionKind, Series, Skill};
use raftglass_run::RunId;
use raftglass_text::learn::challenges::{self, CHALLENGES, ChallengeCard};
use raftglass_text::learn::lessons::{self, LESSONS, Lesson};
use raftglass_text::learn::practice::user_study_quiz;
use raftglass_text::learn::{practice, practice_ui};
use raftglass_text::search::faq::{QUESTIONS, Question, SHORT_ANSWERS};
use raftglass_text::traces::debug_dialog;
use raftglass_text::{self as text, Label};
use raftglass_view::learn::course::{self, CHAPTERS, Chapter, CourseStatus, Step};
use raftglass_view::learn::half_done::{self, HalfDone};
use raftglass_view::learn::lesson_bookmark::Bookmark;
use raftglass_view::learn::platform::RunNotes as _;
use std::mem;
use yew::{AttrValue, Callback, Html, html};

/// The state of the Learn dialog.
#[derive(Default)]
pub struct LearnDialog {
    is_open: bool,
    tab: LearnTab,
    status: CourseStatus,
    /// The tasks that have a place to continue at.
    half_done: Vec<Step>,
    /// The frequently asked question whose answer is shown first.
    answer: Option<&'static Question>,
    /// The reason why the progress in the URL's link was not imported completely.
    link_problem: Option<Label>,
    pub printable_exam: PrintableExam,
    /// The task whose script is being fetched.
    loading: Option<Step>,
}

impl LearnDialog {
    pub fn handle_message(&mut self, run: &RunState, msg: &LearnMsg) {
        let (on, previous_run) = (run.on.clone(), run.session.run().cloned());
        match *msg {
            LearnMsg::StartCourse => {
                if let Some(first) = course::steps().first() {
                    self.open_step(run, *first, false);
                }
            }
            LearnMsg::ContinueCourse => match progress_storage::status().next() {
                Some(step) => self.open_step(run, step, true),
                // Another tab has finished the course.
                None => on.emit(Msg::Dialog(Some(Dialog::Learn))),
            },
            LearnMsg::ContinueWith(step) => self.open_step(run, step, true),
            LearnMsg::OpenStep(step) => self.open_step(run, step, false),
            LearnMsg::StartAgain(step) => {
                half_done::discard(&Browser, step);
                self.open_step(run, step, false);
            }
            LearnMsg::SkipTo(step) => {
                next_task::move_to(step);
                // Not reloaded from storage, so that skipping also works if storage is denied.
                self.status.progress.move_to(step);
            }
            LearnMsg::ShowAnswer(question) => {
                (self.answer, self.tab) = (Some(question), LearnTab::Lessons);
                on.emit(Msg::Dialog(Some(Dialog::Learn)));
            }
            LearnMsg::Practise(filter) => on.emit(
                question_generation::next_question(filter, Series::default(), filter.length(), previous_run)
                    .into(),
            ),
            LearnMsg::Print(msg) => self.printable_exam.edit(msg),
            LearnMsg::ShowTab(tab) => {
                if mem::replace(&mut self.tab, tab) != tab {
                    self.printable_exam.cancel();
                }
                if !self.is_open {
                    on.emit(Msg::Dialog(Some(Dialog::Learn)));
                }
            }
        }
    }

    /// Opens a task of the course, at its place if it is half done. With `is_next`, the learner has chosen to continue the
    /// course there: it becomes the position unless it is finished, and a task that is already open stays as it is.
    fn open_step(&mut self, run: &RunState, step: Step, is_next: bool) {
        let (status, open_run) = (progress_storage::status(), run.session.run().cloned());
        let becomes_position = is_next && !status.is_finished(step);
        if becomes_position {
            next_task::move_to(step);
        }
        let is_continued = is_next || half_done::is_continued(&Browser);
        let place = if is_continued { HalfDone::of(&Browser, &status.progress, step) } else { None };
        let is_open = |run: &RunId| match &place {
            Some(place) => place.is_in(&Browser, run),
            None => {
                becomes_position && Browser.open_task(run).is_some_and(|note| step.is_attempted_in(&note))
            }
        };
        if open_run.as_ref().is_some_and(is_open) {
            return run.on.emit(Msg::Dialog(None));
        }
        let request = match (place, step) {
            (Some(HalfDone::Attempt(attempt)), _) => task_resumption::continue_attempt(attempt, true),
            (Some(HalfDone::Lesson(mark)), _) => script_loading::open_lesson(mark, open_run),
            (None, Step::Lesson(lesson)) => script_loading::open_lesson(Bookmark::at(lesson, 0), open_run),
            (None, Step::Challenge(card)) => script_loading::open_challenge(card, open_run),
            (None, Step::Questions(chapter)) => {
                return self.handle_message(run, &LearnMsg::Practise(chapter.questions()));
            }
            (None, Step::Rules) => script_loading::rules_start().into(),
            (None, Step::WriteRaft) => return run.on.emit(Msg::WriteRaft(true)),
        };
        self.loading = Some(step);
        run.on.emit(request.into());
    }

    /// Handles the opening or closing of the dialog. On opening, merges a progress link from the URL and
    /// reloads the stored progress.
    pub fn set_open(&mut self, is_open: bool) {
        self.is_open = is_open;
        self.loading = None;
        if is_open {
            self.link_problem = progress_link::import().or(self.link_problem);
            self.status = progress_storage::status();
            self.half_done =
                CHAPTERS.iter().flat_map(|chapter| [chapter.steps(), chapter.optional()].concat()).collect();
            self.half_done.retain(|task| HalfDone::of(&Browser, &self.status.progress, *task).is_some());
        } else {
            (self.answer, self.link_problem) = (None, None);
            self.printable_exam.cancel();
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        html! {
            <>
                <header>
                    <h2 id="dialog-title">{ lessons::LEARN }</h2>
                    <div class="views" role="group" aria-label={lessons::LEARN}>
                        { self.tab_button(text::learn::course::TITLE, LearnTab::Lessons, on) }
                        { self.tab_button(challenges::TITLE, LearnTab::Challenges, on) }
                        { self.tab_button(practice_ui::TITLE, LearnTab::Practice, on) }
                    </div>
                    { close_button(on, Msg::Dialog(None)) }
                </header>
                if let Some(problem) = self.link_problem {
                    <p role="alert"><strong>{ problem }</strong></p>
                }
                { match self.tab {
                    LearnTab::Lessons => self.view_course(on),
                    LearnTab::Challenges => self.view_challenges(on),
                    LearnTab::Practice => html! { <>{ practice_list(&self.status.learner, on) }{ self.printable_exam.view(on) }</> },
                } }
                if self.status != CourseStatus::default() {
                    <details class="learn-along">
                        <summary>{ lessons::TAKE_ALONG }</summary>
                        <p>{ lessons::TAKE_ALONG_ABOUT }</p>
                        <CopyField label={lessons::TAKE_ALONG} text={progress_link::create(&self.status)} rows=2 copy={text::COPY_LINK}
                            copied={text::LINK_IS_COPIED} />
                    </details>
                }
            </>
        }
    }

    fn tab_button(&self, label: Label, tab: LearnTab, on: &Callback<Msg>) -> Html {
        let pressed = if tab == self.tab { "true" } else { "false" };
        html! {
            <button type="button" aria-pressed={pressed} onclick={on_click(on, LearnMsg::ShowTab(tab).into())}>{ label }</button>
        }
    }

    /// Renders the course and the short answers. A requested answer comes first.
    fn view_course(&self, on: &Callback<Msg>) -> Html {
        let status = &self.status;
        let course = CourseList {
            status,
            half_done: &self.half_done,
            next: status.next(),
            loading: self.loading,
            takes_focus: self.answer.is_none(),
            on,
        };
        let has_article = !single_file::is_active();
        let is_newcomer = *status == CourseStatus::default();
        let debug = Button::new(debug_dialog::DEBUG, Msg::Dialog(Some(Dialog::Debug)));
        html! {
            <>
                if self.answer.is_some() { { short_answers(self.answer, on) } }
                if has_article && is_newcomer {
                    <a class="course-article" href={text::learn::course::article_path()} target="_blank">
                        <b>{ text::learn::course::ARTICLE }</b>{" "}<span>{ text::learn::course::START_HERE }</span>
                    </a>
                }
                { course.view() }
                <p class="course-more">
                    if has_article && !is_newcomer {
                        <a href={text::learn::course::article_path()} target="_blank">{ text::learn::course::ARTICLE }</a>
                    }
                    { Button { tooltip: debug_dialog::DEBUG_IN_SHORT.as_str(), ..debug }.view(on) }
                    <span class="hint">{ text::learn::course::lessons_done(status.progress.done(), LESSONS.len()) }</span>
                </p>
                if self.answer.is_none() { { short_answers(None, on) } }
            </>
        }
    }

    fn view_challenges(&self, on: &Callback<Msg>) -> Html {
        let section = |chapter: &'static Chapter| {
            let mut tasks = [chapter.steps(), chapter.optional()].concat();
            tasks.retain(|task| matches!(task, Step::Challenge(_)));
            if tasks.is_empty() {
                return Html::default();
            }
            let entry = |task: &Step| match *task {
                Step::Challenge(card) => self.challenge_entry(card).view(on),
                _ => Html::default(),
            };
            html! {
                <section>
                    <h3>{ chapter.title }</h3>
                    <ul class="lessons">{ for tasks.iter().map(entry) }</ul>
                </section>
            }
        };
        html! {
            <>
                <p>{ challenges::ABOUT }</p>
                <p class="hint">{ lessons::done_of(self.status.progress.solved(), CHALLENGES.len()) }</p>
                { for CHAPTERS.iter().map(section) }
            </>
        }
    }

    fn challenge_entry(&self, card: &'static ChallengeCard) -> Entry {
        let (task, solved) = (Step::Challenge(card), self.status.progress.solved_with(card));
        let is_half_done = self.half_done.contains(&task);
        let mut status = card.difficulty().to_string();
        status.extend(solved.map(|actions| format!(" · ✓ {}", challenges::solved_with(actions))));
        if is_half_done {
            status = format!("{status} · {}", text::learn::course::HALF_DONE);
        }
        Entry {
            status,
            done: solved.is_some(),
            loading: self.loading == Some(task),
            extra_button: is_half_done.then(|| start_again_button(task)),
            ..Entry::new(card.title, "", LearnMsg::OpenStep(task).into())
        }
    }
}

/// A list item: a challenge or a kind of exam question.
struct Entry {
    title: AttrValue,
    about: &'static str,
    /// The difficulty, and the learner's result.
    status: String,
    done: bool,
    /// Whether the item was clicked and its script is still being fetched.
    loading: bool,
    /// The message that a click sends.
    msg: Msg,
    /// An optional second button beside the item.
    extra_button: Option<Button>,
}

impl Entry {
    fn new(title: impl Into<AttrValue>, about: &'static str, msg: Msg) -> Entry {
        let (title, status) = (title.into(), String::new());
        Entry { title, about, status, done: false, loading: false, msg, extra_button: None }
    }

    fn view(self, on: &Callback<Msg>) -> Html {
        let Entry { title, about, status, done, loading, msg, extra_button } = self;
        html! {
            <li class={if done { "done" } else { "" }}>
                <button type="button" class="lesson-open" onclick={on_click(on, msg)}>
                    <b>{ title }</b>
                    if !about.is_empty() { <span>{ about }</span> }
                    if loading {
                        <small><span role="status">{ text::FETCHING }</span></small>
                    } else if !status.is_empty() {
                        <small>{ status }</small>
                    }
                </button>
                { for extra_button.map(|button| button.view(on)) }
            </li>
        }
    }
}

/// Renders the answers to frequently asked questions. The list is collapsed unless `asked` is given, which
/// then comes first.
fn short_answers(opened: Option<&Question>, on: &Callback<Msg>) -> Html {
    let others = QUESTIONS.iter().filter(|question| Some(*question) != opened);
    html! {
        <details class="answers" open={opened.is_some()}>
            <summary>{ SHORT_ANSWERS }</summary>
            <dl>{ for opened.into_iter().chain(others).map(|question| short_answer(question, true, on)) }</dl>
        </details>
    }
}

/// Renders a question and its answer as items of a `<dl>`, with the button to its lesson if `has_link` is set.
pub fn short_answer(question: &Question, has_link: bool, on: &Callback<Msg>) -> Html {
    let lesson = Lesson::named(question.lesson)
        .filter(|_| has_link)
        .map(|lesson| Button::new(lesson.title, LearnMsg::OpenStep(Step::Lesson(lesson)).into()).view(on));
    html! {
        <>
            <dt>{ question.asked }</dt>
            <dd>{ question.answer }</dd>
            <dd class="more-about">{ citation(question.section) }{ for lesson }</dd>
        </>
    }
}

fn practice_list(learner: &Learner, on: &Callback<Msg>) -> Html {
    let any = Button::new(practice_ui::START, LearnMsg::Practise(QuestionFilter::default()).into());
    html! {
        <>
            <p>{ practice_ui::ABOUT }</p>
            <p class="practice-start">{ any.primary().view(on) }</p>
            <ul class="lessons">
                { for QuestionKind::ALL.iter().map(|kind| practice_entry(*kind, learner).view(on)) }
                { Entry::new(user_study_quiz::TITLE, user_study_quiz::ABOUT.as_str(), practice_msg(QuestionKind::Study)).view(on) }
            </ul>
        </>
    }
}

fn practice_entry(kind: QuestionKind, learner: &Learner) -> Entry {
    let skill = learner.skill(kind);
    let so_far =
        |skill: &Skill| practice_ui::so_far(practice::level(skill.level), skill.right(), skill.last.len());
    let lesson = skill
        .filter(|_| learner.weakest() == Some(kind))
        .and_then(|skill| practice_ui::lesson(kind, skill.level));
    Entry {
        status: skill.map_or_else(|| practice_ui::NOT_YET.to_string(), so_far),
        done: skill.is_some_and(|skill| skill.right() == Skill::MAX_ANSWERS),
        extra_button: lesson.map(|lesson| lesson_button(lesson).primary()),
        ..Entry::new(practice::kind(kind), "", practice_msg(kind))
    }
}
