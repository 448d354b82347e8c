//! The first tab of the Learn dialog: the *Continue* button, the learner's progress, and the course.

use crate::page::common::message::Msg;
use crate::page::common::message::learn::LearnMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::on_click;
use raftglass_text::learn::challenges::{self, START_AGAIN};
use raftglass_text::learn::course as course_text;
use raftglass_text::learn::lessons;
use raftglass_text::{self as text, Label, write_raft};
use raftglass_view::learn::course::{self, CHAPTERS, Chapter, CourseStatus, FINAL_STEPS, Step};
use raftglass_view::learn::progress::LabPart;
use yew::{Callback, Classes, Html, classes, html};

/// The inputs for rendering the course.
pub struct CourseList<'a> {
    pub status: &'a CourseStatus,
    /// The tasks that have a place to continue at.
    pub half_done: &'a [Step],
    /// The task that *Continue* opens.
    pub next: Option<Step>,
    /// The task whose script is being fetched.
    pub loading: Option<Step>,
    /// Whether *Continue* gets the focus when the dialog opens.
    pub takes_focus: bool,
    pub on: &'a Callback<Msg>,
}

impl CourseList<'_> {
    pub fn view(&self) -> Html {
        let steps = course::steps();
        let (done, minutes) = (self.status.count_finished(&steps), self.status.minutes_left(&steps));
        let progress = lessons::done_of(done, steps.len());
        html! {
            <>
                <div class="course-next">
                    { self.next.map_or_else(|| html! { <p><b>{ course_text::COMPLETE }</b></p> }, |next| self.continue_buttons(next)) }
                </div>
                <progress value={done.to_string()} max={steps.len().to_string()} aria-label={progress.clone()} />
                <p class="course-progress">
                    <span>{ progress }</span>
                    <span>{ if minutes > 0 { course_text::time_left(minutes) } else { String::new() } }</span>
                </p>
                <div class="course">
                    { for CHAPTERS.iter().map(|chapter| self.chapter(chapter)) }
                    { self.rows(&FINAL_STEPS) }
                </div>
            </>
        }
    }

    fn continue_buttons(&self, next: Step) -> Html {
        let action = match self.saved_step(next) {
            _ if self.loading == Some(next) => text::FETCHING.to_string(),
            Some(step) => lessons::continue_at(step),
            None if *self.status == CourseStatus::default() => course_text::START_COURSE.to_string(),
            None => course_text::CONTINUE.to_string(),
        };
        let skip = self
            .status
            .after(Some(next))
            .map(|after| Button::new(skip_label(next), LearnMsg::SkipTo(after).into()));
        html! {
            <>
                <button type="button" class="main" autofocus={self.takes_focus} aria-live="polite"
                    onclick={on_click(self.on, LearnMsg::ContinueWith(next).into())}>
                    <b>{ action }</b>
                    <span>{ format!("{} {}", next.number(), next.title()) }</span>
                </button>
                { skip.map(|skip| Button { class: "quiet", ..skip }.view(self.on)).unwrap_or_default() }
            </>
        }
    }

    /// Returns the step at which `task` was left, if it is the lesson in progress.
    fn saved_step(&self, task: Step) -> Option<usize> {
        let Step::Lesson(lesson) = task else { return None };
        Some(self.status.progress.left_at(lesson)?.step)
    }

    /// Renders a chapter, which is expanded if it contains the next task.
    fn chapter(&self, chapter: &'static Chapter) -> Html {
        let (steps, optional) = (chapter.steps(), chapter.optional());
        let (done, is_finished) =
            (self.status.count_finished(&steps), self.status.is_chapter_finished(chapter));
        let to_repeat: Vec<String> =
            self.status.steps_to_repeat(chapter).into_iter().map(Step::number).collect();
        let repeat = !to_repeat.is_empty();
        let about = if repeat { course_text::repeat_steps(&to_repeat) } else { String::new() };
        let status = match done {
            _ if repeat => course_text::ANOTHER_LOOK.to_string(),
            0 => course_text::minutes(self.status.minutes_left(&steps)),
            _ if is_finished => done_mark(),
            _ => lessons::done_of(done, steps.len()),
        };
        html! {
            <details class="course-chapter" open={self.has_next(&steps) || self.has_next(&optional)}>
                <summary class={row_classes(is_finished, repeat)}>
                    { row_content(chapter.number().to_string(), chapter.title.to_string(), &about, status) }
                </summary>
                { self.rows(&steps) }
                if !optional.is_empty() { { self.optional(&optional) } }
            </details>
        }
    }

    fn has_next(&self, tasks: &[Step]) -> bool {
        self.next.is_some_and(|next| tasks.contains(&next))
    }

    fn optional(&self, tasks: &[Step]) -> Html {
        html! {
            <details class="course-optional" open={self.has_next(tasks)}>
                <summary>{ course_text::optional(tasks.len()) }</summary>
                { self.rows(tasks) }
            </details>
        }
    }

    fn rows(&self, tasks: &[Step]) -> Html {
        html! { <ul>{ for tasks.iter().map(|task| self.row(*task)) }</ul> }
    }

    fn row(&self, task: Step) -> Html {
        let (done, is_next) = (self.status.is_finished(task), self.next == Some(task));
        let parts = self.status.progress.finished_parts();
        let repeat =
            task.place().is_some_and(|(chapter, _)| self.status.steps_to_repeat(chapter).contains(&task));
        let score = self.status.progress.score(task).unwrap_or_default();
        let is_half_done = self.half_done.contains(&task);
        let status = match task {
            _ if self.loading == Some(task) => text::FETCHING.to_string(),
            Step::WriteRaft if parts > 0 => {
                format!("✓ {}", write_raft::results::parts_finished(parts, LabPart::ALL.len()))
            }
            _ if is_half_done => course_text::HALF_DONE.to_string(),
            _ if repeat => course_text::repeat(score.right, score.of),
            _ if done => done_mark(),
            _ => task.duration(),
        };
        html! {
            <li>
                <button type="button" class={row_classes(done, repeat)}
                    aria-current={is_next.then_some("step")} onclick={on_click(self.on, LearnMsg::OpenStep(task).into())}>
                    { row_content(task.number(), task.title(), task.about(), status) }
                </button>
                if is_half_done { { start_again_button(task).view(self.on) } }
            </li>
        }
    }
}

/// Returns the button beside the row of a half-done task.
pub fn start_again_button(task: Step) -> Button {
    let button = Button::new(START_AGAIN, LearnMsg::StartAgain(task).into());
    Button { name: format!("{START_AGAIN}: {}", task.title()).into(), ..button }
}

fn skip_label(task: Step) -> Label {
    match task {
        Step::Lesson(_) => course_text::SKIP_LESSON,
        Step::Questions(_) => course_text::SKIP_QUESTIONS,
        Step::Challenge(_) => challenges::SKIP,
        Step::Rules | Step::WriteRaft => course_text::SKIP_EXERCISE,
    }
}

fn row_classes(done: bool, repeat: bool) -> Classes {
    classes!("course-row", if repeat { Some("to-repeat") } else { done.then_some("done") })
}

fn done_mark() -> String {
    format!("✓ {}", text::DONE)
}

fn row_content(number: String, title: String, about: &str, status: String) -> Html {
    html! {
        <>
            <span class="course-number" aria-hidden="true">{ number }</span>
            <span class="course-title"><b>{ title }</b>{" "}<span>{ about }</span></span>
            <small>{ status }</small>
        </>
    }
}
