//! The form that downloads a printable exam and its answer key.

use crate::page::common::browser;
use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::message::Msg;
use crate::page::common::message::learn::{LearnMsg, PrintMsg};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::on_event;
use raftglass_exam::{Exam, key, sheet, sheets};
use raftglass_practice::Seed;
use raftglass_text::learn::practice_ui as text;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, TargetCast as _, html};

/// The form for downloading a printable exam. The exam sheet and its answer key share one random seed.
pub struct PrintableExam {
    exam: Exam,
    /// Whether the exam has been saved and has questions that are alike.
    repeats: bool,
}

impl Default for PrintableExam {
    fn default() -> PrintableExam {
        let seed = Seed::newest(browser::random::seed().unwrap_or_default());
        PrintableExam { exam: Exam::new(seed), repeats: false }
    }
}

impl PrintableExam {
    /// Handles the form's number fields.
    pub fn edit(&mut self, msg: PrintMsg) {
        self.repeats = false;
        match msg {
            PrintMsg::Questions(questions) => self.exam.questions = questions.clamp(1, Exam::MAX_QUESTIONS),
            PrintMsg::Versions(versions) => self.exam.versions = versions.clamp(1, Exam::MAX_VERSIONS),
            PrintMsg::SaveSheet | PrintMsg::SaveKey => {}
        }
    }

    /// Handles the form's buttons. This code is loaded with the panels, because lessons do not need it.
    pub fn save(&mut self, msg: PrintMsg, on: &Callback<Msg>) {
        let save = |name: &str, text: String| {
            let content = Content::Text(text.into(), "text/html");
            if download::save(File { name: name.to_owned(), content }, on).is_none() {
                on.emit(Msg::Notice(text::NOT_SAVED.to_string()));
            }
        };
        // This generates all questions, which is too slow for every change of a number.
        self.repeats = self.exam.repeats_questions();
        match msg {
            PrintMsg::Questions(_) | PrintMsg::Versions(_) => {}
            PrintMsg::SaveSheet if self.exam.versions == 1 => save("exam.html", sheet(&self.exam)),
            PrintMsg::SaveSheet => {
                sheets(&self.exam).for_each(|(letter, sheet)| save(&format!("exam-{letter}.html"), sheet));
            }
            PrintMsg::SaveKey => save("exam-key.html", key(&self.exam)),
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
        html! {
            <details class="learn-along practice-print">
                <summary>{ text::PRINT }</summary>
                <p>{ text::PRINT_ABOUT }</p>
                <p>
                    { number_field(text::QUESTIONS, self.exam.questions, Exam::MAX_QUESTIONS, PrintMsg::Questions) }
                    { number_field(text::VERSIONS, self.exam.versions, Exam::MAX_VERSIONS, PrintMsg::Versions) }
                    { Button::new(text::SAVE_SHEET, LearnMsg::Print(PrintMsg::SaveSheet).into()).view(on) }
                    { Button::new(text::SAVE_KEY, LearnMsg::Print(PrintMsg::SaveKey).into()).view(on) }
                </p>
                if self.repeats {
                    <p role="alert">{ text::REPEATS }</p>
                }
            </details>
        }
    }
}
