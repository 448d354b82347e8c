//! The viewer for a program's log output or the lab tester's annotations ("notes"): a paged table with a
//! column for each server.

use crate::page::common::message::imports::{AttachResult, ImportMsg, TraceMsg, TraceViewer, ViewerState};
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::on_close;
use raftglass_raft::ServerId;
use raftglass_text::{self as text, traces};
use raftglass_trace::{Note, Notes, Source};
use yew::{Callback, Html, html};

/// Number of notes (log lines or tester annotations) on one page of the table.
const PAGE_SIZE: usize = 200;
/// Number of rows shown above the first failed check when the viewer opens.
const ROWS_BEFORE_FAILURE: usize = 20;

/// A paged table of notes: a program's log lines or the lab tester's annotations.
pub struct NotesView {
    file: String,
    notes: Notes,
    /// The index of the first note (log line or annotation) on the current page.
    from: usize,
}

impl NotesView {
    /// Creates a viewer that starts at the page with the first failure.
    pub fn new(file: String, notes: Notes) -> NotesView {
        let from = first_failure(&notes).map_or(0, |failure| failure.saturating_sub(ROWS_BEFORE_FAILURE));
        NotesView { file, notes, from }
    }

    fn row(&self, note: &Note, start_time: u64) -> Html {
        let lanes = self.notes.servers.len();
        let class = (note.check == Some(false)).then_some("is-wrong");
        let time = note.time.filter(|_| !self.notes.ranked);
        let time = time.map(|(from, _)| text::seconds(from.saturating_sub(start_time))).unwrap_or_default();
        let text = note.text.clone();
        html! {
            <tr {class}>
                <th scope="row">{ time }</th>
                if let Some(server) = note.server {
                    { for self.notes.servers.iter().map(|lane| html! {
                        <td>{ if lane == server { text.clone() } else { String::new() } }</td>
                    }) }
                } else {
                    <td colspan={lanes.max(1).to_string()}>{ text }</td>
                }
            </tr>
        }
    }
}

impl TraceViewer for NotesView {
    fn handle_message(&mut self, msg: TraceMsg) -> bool {
        let TraceMsg::ShowNotes { from } = msg else { return false };
        self.from = from;
        true
    }

    fn view(&self, notices: Html, on: &Callback<Msg>) -> Html {
        let total = self.notes.notes.len();
        let end = (self.from + PAGE_SIZE).min(total);
        let page_button = |label, from: Option<usize>| Button {
            enabled: from.is_some(),
            ..Button::new(label, TraceMsg::ShowNotes { from: from.unwrap_or_default() }.into())
        };
        let previous_page = (self.from > 0).then(|| self.from.saturating_sub(PAGE_SIZE));
        let start_time =
            self.notes.notes.iter().filter_map(|note| note.time).map(|(from, _)| from).min().unwrap_or(0);
        html! {
            <dialog class="trace noted" aria-labelledby="trace-title"
                onclose={on_close(on, || ImportMsg::CloseTrace.into())}>
                <header>
                    <h2 id="trace-title">{ self.file.clone() }</h2>
                    <p>{ traces::found(&self.notes) }</p>
                    { Button::new(traces::BACK, ImportMsg::CloseTrace.into()).primary().view(on) }
                </header>
                <section class="finding">
                    { notices }
                    <p>{ traces::RECORD_MESSAGES }</p>
                    { Button::new(text::traces::debug_dialog::DEBUG, Msg::Dialog(Some(Dialog::Debug))).view(on) }
                    if self.notes.source == Source::TesterPage {
                        <p class="hint">{ traces::LAY_UNDER }</p>
                    }
                    <div class="around-steps">
                        { page_button(traces::EARLIER, previous_page).view(on) }
                        { page_button(traces::LATER, (end < total).then_some(end)).view(on) }
                        <span>{ traces::notes_in_sight(self.from + 1, end, total) }</span>
                    </div>
                    <table>
                        if !self.notes.servers.is_empty() {
                            <thead><tr><td></td>{ for self.notes.servers.iter().map(|lane| html! { <th scope="col">{ server_label(lane) }</th> }) }</tr></thead>
                        }
                        <tbody>{ for self.notes.notes.iter().take(end).skip(self.from).map(|note| self.row(note, start_time)) }</tbody>
                    </table>
                </section>
            </dialog>
        }
    }

    fn attach_notes(&mut self, _: &Notes) -> AttachResult {
        AttachResult::Unrelated
    }

    fn into_state(self: Box<Self>) -> ViewerState {
        ViewerState::Notes { first_failure: first_failure(&self.notes), from: self.from }
    }

    fn restore(&mut self, previous: ViewerState) {
        // A new first failure is shown instead of the old page.
        if let ViewerState::Notes { first_failure: known, from } = previous
            && known == first_failure(&self.notes)
        {
            self.from = from;
        }
    }

    fn covers_page(&self) -> bool {
        true
    }
}

/// Returns the index of the first failed check.
fn first_failure(notes: &Notes) -> Option<usize> {
    notes.notes.iter().position(|note| note.check == Some(false))
}

/// Returns a server's label. The traced programs number their servers from 0.
fn server_label(server: ServerId) -> String {
    format!("S{}", server.number() - 1)
}
