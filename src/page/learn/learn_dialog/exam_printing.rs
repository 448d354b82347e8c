//! The form that downloads a printable exam and its answer key.

use crate::page::common::browser;
use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::dom::query::{find, scroll_to};
use crate::page::common::job::{Job, Progress, RunningJob};
use crate::page::common::message::Msg;
use crate::page::common::message::learn::{ExamMsg, LearnMsg, PrintMsg};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::on_event;
use crate::zip::zip;
use js_sys::Date;
use raftglass_exam::{Exam, Selection, key, sheet, sheets};
use raftglass_practice::Seed;
use raftglass_text::learn::practice_ui as text;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, TargetCast as _, html};

/// The form for downloading a printable exam.
pub struct PrintableExam {
    /// The form's settings. Each download replaces the seed.
    exam: Exam,
    /// Whether the exam has been saved and has questions that are alike.
    repeats: bool,
    /// The exam that is being generated.
    job: Option<RunningJob<Selection>>,
}

impl Default for PrintableExam {
    fn default() -> PrintableExam {
        PrintableExam { exam: Exam::new(Seed::default()), repeats: false, job: None }
    }
}

impl PrintableExam {
    /// Handles the form's number fields, and *Cancel*.
    pub fn edit(&mut self, msg: PrintMsg) {
        match msg {
            PrintMsg::Questions(questions) => self.exam.questions = questions.clamp(1, Exam::MAX_QUESTIONS),
            PrintMsg::Versions(versions) => self.exam.versions = versions.clamp(1, Exam::MAX_VERSIONS),
            PrintMsg::Cancel => {}
        }
        self.repeats = false;
        self.cancel();
    }

    pub fn cancel(&mut self) {
        self.job = None;
    }

    /// Begins to generate a new exam.
    pub fn start(&mut self, on: &Callback<Msg>) {
        let Some(random) = browser::random::seed() else { return report_failure(on) };
        let exam = Exam { seed: Seed::newest(random), ..self.exam.clone() };
        self.repeats = false;
        let job = Job::new(async move |progress: Progress| {
            exam.select_in_pieces(&mut async |done, total| progress.pause(done, total).await).await
        });
        self.job = Some(job.spawn(on.reform(|()| ExamMsg::Progressed.into())));
        // The form is at the end of the dialog, so the progress appears below its edge.
        spawn_local(async {
            browser::yield_now().await;
            find(".practice-print progress").inspect(scroll_to);
        });
    }

    /// Downloads the exam, if it has been generated.
    pub fn save_if_ready(&mut self, on: &Callback<Msg>) {
        let Some(exam) = self.job.as_ref().and_then(RunningJob::take_result) else { return };
        self.job = None;
        self.repeats = exam.repeats_questions();
        if archive(&exam, &Date::new_0()).and_then(|file| download::save(file, on)).is_none() {
            report_failure(on);
        }
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let number_field = |label, value: usize, max: usize, msg: fn(usize) -> PrintMsg| {
            let on_input = on_event(on, move |event: InputEvent| {
                let typed = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
                Some(LearnMsg::Print(msg(typed)))
            });
            html! {
                <label>{ label }{" "}
                    <input type="number" min="1" max={max.to_string()} value={value.to_string()} oninput={on_input} />
                </label>
            }
        };
        // One button serves both, so that it keeps the focus.
        let button = match self.job {
            None => Button::new(text::SAVE_SHEET, ExamMsg::Save.into()),
            Some(_) => Button::new(raftglass_text::CANCEL, LearnMsg::Print(PrintMsg::Cancel).into()),
        };
        html! {
            <details class="learn-along practice-print">
                <summary>{ text::PRINT }</summary>
                <p>{ text::PRINT_ABOUT }</p>
                <p>
                    { number_field(text::QUESTIONS, self.exam.questions, Exam::MAX_QUESTIONS, PrintMsg::Questions) }
                    { number_field(text::VERSIONS, self.exam.versions, Exam::MAX_VERSIONS, PrintMsg::Versions) }
                    { button.view(on) }
                </p>
                if let Some(job) = &self.job {
                    { job.view(text::GENERATING) }
                }
                if self.repeats {
                    <p role="alert">{ text::REPEATS }</p>
                }
            </details>
        }
    }
}

/// Reports that the browser cannot provide a seed or create the file.
fn report_failure(on: &Callback<Msg>) {
    on.emit(Msg::Notice(text::NOT_SAVED.into()));
}

/// Packs an exam's key and sheets into one file, because a browser may allow only one download per click. The
/// key is the only record of the seed, so a sheet without it cannot be graded.
fn archive(exam: &Selection, now: &Date) -> Option<File> {
    let name = format!("exam-{}", local_timestamp(now));
    // The key comes first, so that a user who has to copy the texts cannot overlook it.
    let mut files = vec![(format!("{name}-key.html"), key(exam))];
    if exam.versions.len() == 1 {
        files.push((format!("{name}.html"), sheet(exam)));
    } else {
        // Each version has its own file, for double-sided printing.
        files.extend(sheets(exam).map(|(letter, sheet)| (format!("{name}-{letter}.html"), sheet)));
    }
    let bytes = zip(&files, (now.get_time() / 1_000.0) as i64).ok()?;
    let texts = files.into_iter().map(|(name, text)| (name, text.into())).collect();
    Some(File { name: format!("{name}.zip"), content: Content::Archive(bytes, texts) })
}

/// Formats a date and its time of day for a file name: `2027-01-04-093005`.
fn local_timestamp(date: &Date) -> String {
    let (year, month, day) = (date.get_full_year(), date.get_month() + 1, date.get_date());
    let (hours, minutes, seconds) = (date.get_hours(), date.get_minutes(), date.get_seconds());
    format!("{year}-{month:02}-{day:02}-{hours:02}{minutes:02}{seconds:02}")
}
