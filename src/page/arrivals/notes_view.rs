//! The viewer for a program's prints or a tester's notes: a paged table with a column for each server.

use crate::page::message::arrivals::{ArrivalMsg, AttachResult, OpenTrace, TraceMsg, ViewerState};
use crate::page::message::{Dialog, Msg};
use crate::page::widgets::buttons::Button;
use crate::page::widgets::dialog::on_close;
use raftglass_raft::ServerId;
use raftglass_text::{self as text, traces as words};
use raftglass_trace::{Note, Notes, Source};
use yew::{Callback, Html, html};

/// Notes on one page.
const ROWS: usize = 200;
/// How many notes are shown above the first failure.
const BEFORE: usize = 20;

pub struct NotesView {
    file: String,
    notes: Notes,
    from: usize,
}

impl NotesView {
    /// Opens the page with the first failure.
    pub fn new(file: String, notes: Notes) -> NotesView {
        let from = first_failure(&notes).map_or(0, |failure| failure.saturating_sub(BEFORE));
        NotesView { file, notes, from }
    }

    fn row(&self, note: &Note, since: u64) -> Html {
        let lanes = self.notes.servers.len();
        let class = (note.check == Some(false)).then_some("is-wrong");
        let time = note.time.filter(|_| !self.notes.ranked);
        let time = time.map(|(from, _)| text::seconds(from.saturating_sub(since))).unwrap_or_default();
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

impl OpenTrace for NotesView {
    fn react(&mut self, msg: TraceMsg) -> bool {
        let TraceMsg::Notes { from } = msg else { return false };
        self.from = from;
        true
    }

    fn view(&self, notices: Html, on: &Callback<Msg>) -> Html {
        let all = self.notes.notes.len();
        let end = (self.from + ROWS).min(all);
        let step = |word, from: Option<usize>| Button {
            enabled: from.is_some(),
            ..Button::new(word, TraceMsg::Notes { from: from.unwrap_or_default() }.into())
        };
        let before = (self.from > 0).then(|| self.from.saturating_sub(ROWS));
        let since =
            self.notes.notes.iter().filter_map(|note| note.time).map(|(from, _)| from).min().unwrap_or(0);
        html! {
            <dialog class="trace noted" aria-labelledby="trace-title"
                onclose={on_close(on, || ArrivalMsg::CloseTrace.into())}>
                <header>
                    <h2 id="trace-title">{ self.file.clone() }</h2>
                    <p>{ words::found(&self.notes) }</p>
                    { Button::new(words::BACK, ArrivalMsg::CloseTrace.into()).main().view(on) }
                </header>
                <section class="finding">
                    { notices }
                    <p>{ words::RECORD_MESSAGES }</p>
                    { Button::new(text::debugging::DEBUG, Msg::Dialog(Some(Dialog::Debug))).view(on) }
                    if self.notes.source == Source::TesterPage {
                        <p class="hint">{ words::LAY_UNDER }</p>
                    }
                    <div class="around-steps">
                        { step(words::EARLIER, before).view(on) }
                        { step(words::LATER, (end < all).then_some(end)).view(on) }
                        <span>{ words::notes_in_sight(self.from + 1, end, all) }</span>
                    </div>
                    <table>
                        if !self.notes.servers.is_empty() {
                            <thead><tr><td></td>{ for self.notes.servers.iter().map(|lane| html! { <th scope="col">{ name(lane) }</th> }) }</tr></thead>
                        }
                        <tbody>{ for self.notes.notes.iter().take(end).skip(self.from).map(|note| self.row(note, since)) }</tbody>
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

    fn restore(&mut self, before: ViewerState) {
        // A new first failure is shown instead of the old page.
        if let ViewerState::Notes { first_failure: known, from } = before
            && known == first_failure(&self.notes)
        {
            self.from = from;
        }
    }

    fn covers(&self) -> bool {
        true
    }
}

fn first_failure(notes: &Notes) -> Option<usize> {
    notes.notes.iter().position(|note| note.check == Some(false))
}

/// The programs count their servers from 0.
fn name(server: ServerId) -> String {
    format!("S{}", server.number() - 1)
}
