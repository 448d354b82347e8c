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
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlSelectElement;
use yew::{Callback, Event, Html, TargetCast as _, html};

/// Maximum numbers of the students and of the list's own columns that are shown.
const MAX_ROWS: usize = 1_000;
const MAX_COLUMNS: usize = 12;
/// Maximum number of rows or columns to choose from.
const MAX_OPTIONS: usize = 1_000;

thread_local! {
    static OPENED_LISTS: Cell<u32> = const { Cell::new(0) };
}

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
    /// The key of the header's menu. A reused `<select>` would keep the choice that was made for the previous list.
    list_number: u32,
}

impl GradesDialog {
    pub fn new(mut table: Table, assignment: Assignment, title: Option<String>) -> GradesDialog {
        table.find_code_columns(&assignment);
        let list_number = OPENED_LISTS.replace(OPENED_LISTS.get() + 1);
        let grades = Grades { table, assignment, title, offers_current_key: false, list_number };
        GradesDialog { grades: Rc::new(RefCell::new(grades)), _job: None }
    }

    pub fn handle_message(&mut self, msg: &GradesMsg, on: &Callback<Msg>) {
        match msg {
            GradesMsg::Progressed => return,
            GradesMsg::Save => return self.grades.borrow().save(on),
            GradesMsg::Open(_) => {}
            GradesMsg::ChooseHeader(number) => self.grades.borrow_mut().choose_header(*number),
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

    fn choose_header(&mut self, number: usize) {
        if self.table.choose_header(number).is_ok() {
            self.table.find_code_columns(&self.assignment);
        }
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
            Assignment::Scripts { name: Some(name), .. } => format!("{name}-grades.csv"),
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
                { self.header_choice(on) }
                if let Some(question) = self.table.column_question() {
                    { self.column_choice(question, on) }
                }
                if self.offers_current_key {
                    { checkbox(text::USE_CURRENT_KEY.to_string(), uses_current_key, || GradesMsg::ToggleCurrentKey, on) }
                }
                if let Some(request) = self.missing_choice() {
                    <p role="status">{ request }</p>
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

    /// Returns the request for a choice without which nobody is graded, if any.
    fn missing_choice(&self) -> Option<String> {
        if let Some(row) = self.table.unclear_row() {
            return Some(format!("{} {}", text::unclear_row(row), text::CHOOSE_HEADER));
        }
        if self.table.code_columns().is_empty() {
            return Some(text::NO_CODES_BELOW_HEADER.to_string());
        }
        self.table.graded_columns().is_empty().then(|| text::CHOOSE_COLUMNS.to_string())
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

    fn header_choice(&self, on: &Callback<Msg>) -> Html {
        let is_chosen = self.table.unclear_row().is_none();
        let option = |number: usize, label: String| {
            let selected = is_chosen && number == self.table.header_row();
            html! { <option value={number.to_string()} {selected}>{ label }</option> }
        };
        let row_option = |(number, cells): (usize, &[String])| {
            let filled = cells.iter().map(|cell| cell.trim_ascii()).filter(|cell| !cell.is_empty());
            option(number, text::row(number, &self.readable(&filled.collect::<Vec<_>>().join(", "))))
        };
        let onchange = on_event(on, |event: Event| {
            let number = event.target_dyn_into::<HtmlSelectElement>()?.value().parse().ok()?;
            Some(GradesMsg::ChooseHeader(number))
        });
        html! {
            <label class="grades-header" key={self.list_number}>
                { text::HEADER }
                <select {onchange}>
                    <option value="" disabled=true hidden={is_chosen} selected={!is_chosen}>{ text::HEADER_NOT_CHOSEN }</option>
                    { option(0, text::WITHOUT_HEADER.to_string()) }
                    { for self.table.possible_headers().take(MAX_OPTIONS).map(row_option) }
                </select>
            </label>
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
                { for self.table.code_columns().iter().take(MAX_OPTIONS).map(option) }
            </div>
        }
    }

    fn row(&self, tag: &'static str, (own, added): (&[String], &[String; 3])) -> Html {
        let own_cell = |column: usize| {
            let cell = own.get(column).map_or("", String::as_str);
            html! { <@{tag} class={self.table.code_columns().contains(&column).then_some("code")}>{ self.readable(cell) }</@> }
        };
        html! {
            <tr>
                { for added.iter().map(|cell| html! { <@{tag}>{ cell }</@> }) }
                { for (0..self.table.input_width().min(MAX_COLUMNS)).map(own_cell) }
            </tr>
        }
    }
}

fn checkbox(label: String, checked: bool, msg: impl Fn() -> GradesMsg + 'static, on: &Callback<Msg>) -> Html {
    let onchange = on_event(on, move |_: Event| Some(msg()));
    html! { <label class="check"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}
