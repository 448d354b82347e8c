//! The dialog that grades a list of result codes for the open task.

use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::message::Msg;
use crate::page::common::message::tools::GradesMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::download;
use crate::page::common::widgets::memoized_component::on_event;
use crate::page::timeline::emit_deferred;
use js_sys::Date;
use raftglass_text::share::grading as text;
use raftglass_text::{Language, language};
use raftglass_view::share::grading::{Assignment, Table};
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlSelectElement;
use yew::{Callback, Event, Html, TargetCast as _, html};

/// Time for which rows are graded before yielding to the browser, in milliseconds.
const SLICE_MS: f64 = 30.0;
/// Maximum numbers of the students and of the list's own columns that are shown.
const MAX_ROWS: usize = 1_000;
const MAX_COLUMNS: usize = 12;
/// Maximum number of columns in the menu.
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
    table: Table,
    assignment: Assignment,
    /// The title of the task.
    title: Option<String>,
    confirmation: Confirmation,
    /// Key of the menu, which differs for each list. A reused menu would keep the column of the previous list.
    list_number: usize,
}

/// The teacher's confirmation of the students' column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Confirmation {
    /// No row so far depends on the column.
    NotNeeded,
    /// The grades are hidden.
    Pending,
    Given,
}

impl GradesDialog {
    pub fn new(
        table: Table,
        assignment: Assignment,
        title: Option<String>,
        previous: Option<&Self>,
    ) -> GradesDialog {
        let list_number = previous.map_or(0, |dialog| dialog.list_number + 1);
        GradesDialog { table, assignment, title, confirmation: Confirmation::NotNeeded, list_number }
    }

    /// Grades some rows, and schedules the rest.
    pub fn grade_slice(&mut self, on: &Callback<Msg>) {
        let deadline = Date::now() + SLICE_MS;
        while self.table.grade_next(&self.assignment) {
            if self.confirmation == Confirmation::NotNeeded && self.table.depends_on_guess() {
                self.confirmation = Confirmation::Pending;
            }
            if Date::now() > deadline {
                return emit_deferred(on, GradesMsg::Continue);
            }
        }
    }

    pub fn choose_column(&mut self, column: Option<usize>, on: &Callback<Msg>) {
        self.table.choose_column(column);
        self.grade_slice(on);
    }

    pub fn confirm(&mut self) {
        self.confirmation = Confirmation::Given;
    }

    pub fn save(&self, on: &Callback<Msg>) {
        let name = match &self.assignment {
            Assignment::Scripts(Some(name), _) => format!("{name}-grades.csv"),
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

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let ((done, total), tally) = (self.table.progress(), self.table.tally());
        let is_pending = self.confirmation == Confirmation::Pending;
        // Both buttons are one element, which keeps the focus.
        let (status, button) = match is_pending {
            true => {
                (text::CONFIRM_COLUMN.to_string(), Button::new(text::SHOW_GRADES, GradesMsg::Confirm.into()))
            }
            false => (
                text::graded(tally.graded, tally.students),
                Button::new(text::DOWNLOAD, GradesMsg::Save.into()),
            ),
        };
        html! {
            <div class="share grades">
                { dialog_header(text::GRADES, on) }
                if self.table.chosen_column().is_some() || !self.table.notes().is_empty() {
                    { self.column_menu(on) }
                }
                if done < total && !is_pending {
                    <progress max={total.to_string()} value={done.to_string()} aria-label={text::GRADES}></progress>
                } else {
                    <div class="grades-summary">
                        <p role="status"><b>{ self.title.clone() }</b>{ status }</p>
                        { button.primary().view(on) }
                    </div>
                    { for self.table.notes().into_iter().map(|note| html! { <p class="grades-note">{ note }</p> }) }
                    if self.table.depends_on_guess() {
                        <p class="grades-note">{ text::CHOOSE_THE_COLUMN }</p>
                    }
                    if !is_pending {
                        { self.grades() }
                    }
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

    fn column_menu(&self, on: &Callback<Msg>) -> Html {
        let chosen = self.table.chosen_column();
        let onchange = on_event(on, |event: Event| {
            let column = event.target_dyn_into::<HtmlSelectElement>()?.value().parse().ok();
            Some(GradesMsg::Column(column))
        });
        let option = |column: usize| {
            html! { <option value={column.to_string()} selected={chosen == Some(column)}>{ self.table.column_name(column) }</option> }
        };
        html! {
            <label class="grades-column">
                { text::STUDENTS_COLUMN }
                <select key={self.list_number} {onchange}>
                    <option value="" selected={chosen.is_none()}>{ text::AUTOMATIC_COLUMN }</option>
                    { for (0..self.table.input_width().min(MAX_OFFERED_COLUMNS)).map(option) }
                </select>
            </label>
        }
    }

    fn row(&self, tag: &'static str, cells: &[String]) -> Html {
        let (own, added) = cells.split_at(self.table.input_width());
        let own_cell = |(column, cell): (usize, &String)| {
            html! { <@{tag} class={self.table.is_code_column(column).then_some("code")}>{ self.readable(cell) }</@> }
        };
        html! {
            <tr>
                { for added.iter().map(|cell| html! { <@{tag}>{ cell }</@> }) }
                { for own.iter().take(MAX_COLUMNS).enumerate().map(own_cell) }
            </tr>
        }
    }
}
