//! The dialog that grades a list of result codes for the open task.

use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::job::{Job, Progress, RunningJob};
use crate::page::common::message::Msg;
use crate::page::common::message::tools::GradesMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::on_event;
use raftglass_text::share::grading as text;
use raftglass_text::{Language, language};
use raftglass_view::share::grading::{Assignment, Table};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;
use yew::{Callback, Event, Html, html};

/// Maximum numbers of the students and of the list's own columns that are shown.
const MAX_ROWS: usize = 1_000;
const MAX_COLUMNS: usize = 12;
/// Maximum number of columns to choose from.
const MAX_OFFERED_COLUMNS: usize = 1_000;

#[wasm_bindgen]
extern "C" {
    type TextDecoder;
    #[wasm_bindgen(constructor)]
    fn new(encoding: &str) -> TextDecoder;
    #[wasm_bindgen(method)]
    fn decode(decoder: &TextDecoder, bytes: &[u8]) -> String;
}

pub struct GradesDialog {
    /// Shared with the job, because the dialog shows the columns and the progress while that runs.
    grades: Rc<RefCell<Grades>>,
    _job: Option<RunningJob<()>>,
}

struct Grades {
    table: Table,
    assignment: Assignment,
    /// The title of the task.
    title: Option<String>,
    /// Whether the list has a code of another key. It stays set, so that its checkbox keeps the focus.
    offers_current_key: bool,
}

impl GradesDialog {
    pub fn new(mut table: Table, assignment: Assignment, title: Option<String>) -> GradesDialog {
        table.find_code_columns(&assignment);
        let grades = Grades { table, assignment, title, offers_current_key: false };
        GradesDialog { grades: Rc::new(RefCell::new(grades)), _job: None }
    }

    pub fn handle_message(&mut self, msg: &GradesMsg, on: &Callback<Msg>) {
        match msg {
            GradesMsg::Progressed => return,
            GradesMsg::Save => return self.grades.borrow().save(on),
            GradesMsg::Open(_) => {}
            GradesMsg::ToggleColumn(column) => self.grades.borrow_mut().toggle_column(*column),
            GradesMsg::ToggleCurrentKey => self.grades.borrow_mut().toggle_current_key(),
        }
        let grades = self.grades.clone();
        let job = Job::new(async move |progress: Progress| {
            while grades.borrow_mut().grade_next() {
                progress.pause(0, 1).await;
            }
        });
        self._job = Some(job.start(on.reform(|()| GradesMsg::Progressed.into())));
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        self.grades.borrow().view(on)
    }
}

impl Grades {
    /// Grades one row. Returns `false` if none is left.
    fn grade_next(&mut self) -> bool {
        let has_graded = self.table.grade_next(&self.assignment);
        self.offers_current_key |= self.table.tally().other_key > 0;
        has_graded
    }

    fn toggle_column(&mut self, column: usize) {
        let mut columns = self.table.graded_columns().clone();
        if !columns.remove(&column) {
            columns.insert(column);
        }
        self.table.choose_columns(columns);
    }

    fn toggle_current_key(&mut self) {
        self.assignment.use_current_key(!self.assignment.uses_current_key());
        self.table.discard_grades();
    }

    fn save(&self, on: &Callback<Msg>) {
        let name = match &self.assignment {
            Assignment::Scripts(Some(name), ..) => format!("{name}-grades.csv"),
            _ => "grades.csv".to_owned(),
        };
        let content = Content::Table(self.table.bytes(), self.readable(&self.table.text()).into());
        download::save(File { name, content }, on);
    }

    /// Decodes a text of the table. For an unknown encoding, it takes the one that Excel uses in the page's language.
    fn readable(&self, text: &str) -> String {
        if !self.table.is_legacy() || text.is_ascii() {
            return text.to_owned();
        }
        let bytes: Vec<u8> = text.chars().map(|byte| u8::try_from(byte).unwrap_or(b'"')).collect();
        TextDecoder::new(if language() == Language::Chinese { "gbk" } else { "windows-1252" }).decode(&bytes)
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let ((done, total), tally) = (self.table.progress(), self.table.tally());
        let uses_current_key = self.assignment.uses_current_key();
        html! {
            <div class="share grades">
                { dialog_header(text::GRADES, on) }
                { for self.table.question().map(|question| self.column_choice(question, on)) }
                if self.offers_current_key {
                    { checkbox(text::USE_CURRENT_KEY.to_string(), uses_current_key, || GradesMsg::ToggleCurrentKey, on) }
                }
                if self.table.graded_columns().is_empty() {
                    <p role="status">{ text::CHOOSE_COLUMNS }</p>
                } else if done < total {
                    <progress max={total.to_string()} value={done.to_string()} aria-label={text::GRADES}></progress>
                } else {
                    <div class="grades-summary">
                        <p role="status"><b>{ self.title.clone() }</b>{ text::graded(tally.graded, tally.students) }</p>
                        { Button::new(text::DOWNLOAD, GradesMsg::Save.into()).primary().view(on) }
                    </div>
                    <p class="grades-note">{ self.table.summary().join(" ") }</p>
                    { self.grades() }
                }
            </div>
        }
    }

    fn grades(&self) -> Html {
        let mut rows = self.table.graded_rows();
        html! {
            <>
                <div class="grades-table" tabindex="0" role="group" aria-label={text::GRADES}>
                    <table>
                        <thead>{ for rows.next().map(|header| self.row("th", header)) }</thead>
                        <tbody>{ for rows.take(MAX_ROWS).map(|row| self.row("td", row)) }</tbody>
                    </table>
                </div>
                if self.table.tally().students > MAX_ROWS {
                    <p class="hint">{ text::first_rows(MAX_ROWS) }</p>
                }
            </>
        }
    }

    fn column_choice(&self, question: String, on: &Callback<Msg>) -> Html {
        let option = |&column: &usize| {
            let is_chosen = self.table.graded_columns().contains(&column);
            checkbox(self.table.column_name(column), is_chosen, move || GradesMsg::ToggleColumn(column), on)
        };
        html! {
            <div class="grades-columns" role="group" aria-label={text::STUDENTS_COLUMNS}>
                <p>{ question }</p>
                { for self.table.code_columns().iter().take(MAX_OFFERED_COLUMNS).map(option) }
            </div>
        }
    }

    fn row(&self, tag: &'static str, cells: &[String]) -> Html {
        let (own, added) = cells.split_at(self.table.input_width());
        let own_cell = |(column, cell): (usize, &String)| {
            html! { <@{tag} class={self.table.code_columns().contains(&column).then_some("code")}>{ self.readable(cell) }</@> }
        };
        html! {
            <tr>
                { for added.iter().map(|cell| html! { <@{tag}>{ cell }</@> }) }
                { for own.iter().take(MAX_COLUMNS).enumerate().map(own_cell) }
            </tr>
        }
    }
}

fn checkbox(label: String, checked: bool, msg: impl Fn() -> GradesMsg + 'static, on: &Callback<Msg>) -> Html {
    let onchange = on_event(on, move |_: Event| Some(msg()));
    html! { <label class="check"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}
