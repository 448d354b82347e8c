//! The program in the editor: connects the editor's field and the user's commands to the stored [`Program`].

use super::source_events::SourceMsg;
use super::{editor, source_events};
use crate::page::common::browser::{self, WebStorage, backup};
use crate::page::common::dom::clock::unix_ms;
use crate::page::common::dom::files::bytes_of;
use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::widgets::download;
use gloo_events::EventListener;
use raftglass_node::store::{Storage, StorageError};
use raftglass_run::program::{
    FileError, MAX_PROGRAM_BYTES, Program, Reason, SaveError, WRITE_RAFT, decode_file, is_large_deletion,
};
use raftglass_text::write_raft::workbench;
use raftglass_text::{self as text, Label};
use std::sync::Arc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::{Callback, Event, NodeRef};

const FILE_NAME: &str = "my_raft.js";

/// The outcome of the last command.
pub enum Notice {
    /// A sentence, and the program that was replaced.
    Replaced(Label, Arc<str>),
    Problem(Label),
    /// The host page may have blocked the download.
    MaybeNotDownloaded,
}

impl Notice {
    pub fn sentence(&self) -> String {
        match self {
            Notice::Replaced(sentence, _) | Notice::Problem(sentence) => sentence.to_string(),
            Notice::MaybeNotDownloaded => text::text_not_saved(FILE_NAME),
        }
    }
}

pub struct Source {
    pub program: Program,
    pub field: NodeRef,
    /// The field's value when it was last read or set. Browsers normalize its line ends.
    field_text: String,
    /// The error of a storage that cannot be opened at all.
    unavailable: Option<SaveError>,
    pub notice: Option<Notice>,
    /// The text of the last *Start over* or *Open*.
    replacement: Arc<str>,
    /// The key of the version whose text is shown.
    pub previewed: Option<Arc<str>>,
    /// Present only while text would be lost, because it can keep a page out of the back/forward cache.
    leave_warning: Option<EventListener>,
}

impl Source {
    pub fn open(on: &Callback<SourceMsg>) -> Source {
        let (storage, unavailable): (Box<dyn Storage>, _) = match WebStorage::local() {
            Ok(storage) => (Box::new(storage), None),
            Err(error) => (Box::new(Unavailable(error.clone())), Some(SaveError::Storage(error))),
        };
        let program =
            Program::open(&WRITE_RAFT, storage, browser::random::seed().unwrap_or_default(), unix_ms());
        let on_backup = on.reform(SourceMsg::Backup);
        backup::read(&WRITE_RAFT, move |backup| on_backup.emit(backup));
        let mut notice = None;
        if program.text().trim().is_empty() {
            fetch_starter(on, false);
            notice = program
                .versions()
                .first()
                .map(|last| Notice::Replaced(workbench::WAS_EMPTY, last.text.clone()));
        }
        let (field, field_text, replacement) = Default::default();
        Source {
            program,
            field,
            field_text,
            unavailable,
            notice,
            replacement,
            previewed: None,
            leave_warning: None,
        }
    }

    /// Returns the reason why the program is not saved, or will not be once it is edited.
    pub fn error(&self) -> Option<&SaveError> {
        self.unavailable.as_ref().or(self.program.error())
    }

    pub fn update(&mut self, msg: SourceMsg, on: &Callback<SourceMsg>) {
        self.read_field();
        let before = self.program.text().clone();
        match msg {
            // The edit was read above.
            SourceMsg::Typed => {}
            SourceMsg::Stored(key, value) => {
                self.program.on_storage_event(&key, value.as_deref(), unix_ms());
                self.report_followed_deletion(&before);
            }
            SourceMsg::Sync => {
                self.program.sync(unix_ms());
                self.report_followed_deletion(&before);
            }
            SourceMsg::Backup(backup) => {
                self.program.recover(&backup, unix_ms());
                // A notice about the text that the crash had left is outdated.
                self.notice.take_if(|_| *self.program.text() != before);
            }
            SourceMsg::Passed(part, text) => self.program.keep_passed(part as u8, &text, unix_ms()),
            SourceMsg::StartOver => fetch_starter(on, true),
            SourceMsg::Starter(Some(text), true) => {
                self.replace(&text, Reason::StartOver, workbench::STARTED_OVER)
            }
            SourceMsg::Starter(Some(text), false) => self.program.set_placeholder(&text),
            SourceMsg::Starter(None, _) => self.notice = Some(Notice::Problem(workbench::NO_STARTER)),
            SourceMsg::Open(file) => {
                let on = on.clone();
                spawn_local(async move { on.emit(SourceMsg::Opened(read_file(file).await)) });
            }
            SourceMsg::Opened(Some(Ok(text))) => self.replace(&text, Reason::OpenFile, workbench::OPENED),
            SourceMsg::Opened(Some(Err(error))) => {
                self.notice = Some(Notice::Problem(workbench::file_error(error)))
            }
            SourceMsg::Opened(None) => self.notice = Some(Notice::Problem(workbench::FILE_NOT_READ)),
            SourceMsg::Restore(text) => {
                self.program.replace(&text, Reason::Restore, unix_ms());
                (self.notice, self.previewed) = (None, None);
            }
            SourceMsg::Download => self.download(),
            SourceMsg::Preview(key) => {
                self.previewed = Some(key).filter(|key| self.previewed.as_ref() != Some(key))
            }
            SourceMsg::DismissNotice => self.notice = None,
            SourceMsg::DismissConflict => self.program.dismiss_conflict(),
        }
        if *self.program.text() != before {
            self.update_field();
            backup::write(&WRITE_RAFT, &self.program);
        }
        self.notice
            .take_if(|notice| matches!(notice, Notice::Replaced(_, text) if text == self.program.text()));
        let at_risk = self.program.error().is_some() || self.program.has_unstored_versions();
        if at_risk != self.leave_warning.is_some() {
            self.leave_warning = at_risk.then(source_events::warn_before_leaving).flatten();
        }
    }

    /// Puts the program into the field. The editor takes it from there, as a change that can be undone.
    pub fn update_field(&mut self) {
        let Some(field) = self.field.cast::<HtmlTextAreaElement>() else { return };
        field.set_value(self.program.text());
        self.field_text = field.value();
        Event::new("change").and_then(|event| field.dispatch_event(&event)).ok();
    }

    fn read_field(&mut self) {
        let Some(text) = self.field.cast::<HtmlTextAreaElement>().map(|field| field.value()) else { return };
        if text != self.field_text {
            self.program.edit(&text, unix_ms());
            backup::write(&WRITE_RAFT, &self.program);
            self.field_text = text;
        }
    }

    /// Replaces the program, and offers to bring it back unless it was blank or the starter program. After
    /// several replacements without an edit, such as two wrong files, the offer is for the first program.
    fn replace(&mut self, text: &str, reason: Reason, sentence: Label) {
        let before = self.program.text().clone();
        let is_work = !self.program.is_placeholder() && !before.trim().is_empty();
        let offered = match self.notice.take() {
            Some(Notice::Replaced(_, first)) if !is_work || self.replacement == before => Some(first),
            _ => is_work.then_some(before),
        };
        self.program.replace(text, reason, unix_ms());
        self.replacement = self.program.text().clone();
        self.notice = offered.map(|offered| Notice::Replaced(sentence, offered));
    }

    /// Offers to bring `before` back if following another tab has removed much of it.
    fn report_followed_deletion(&mut self, before: &Arc<str>) {
        let is_kept = || self.program.versions().iter().any(|version| version.text == *before);
        if is_large_deletion(before, self.program.text()) && is_kept() {
            self.notice = Some(Notice::Replaced(workbench::CHANGED_ELSEWHERE, before.clone()));
        }
    }

    fn download(&mut self) {
        let content = Content::Text(self.program.text().to_string().into(), "text/javascript");
        // The fallback dialog needs a run. The editor already shows the text to copy.
        let started = download::save(File { name: FILE_NAME.to_owned(), content }, &Callback::noop());
        if started.is_none() || !web_sys::window().is_some_and(download::downloads_allowed) {
            self.notice = Some(Notice::MaybeNotDownloaded);
        }
    }
}

fn fetch_starter(on: &Callback<SourceMsg>, start_over: bool) {
    let on = on.clone();
    spawn_local(async move { on.emit(SourceMsg::Starter(editor::fetch_template().await, start_over)) });
}

async fn read_file(file: web_sys::File) -> Option<Result<String, FileError>> {
    if file.size() > MAX_PROGRAM_BYTES as f64 {
        return Some(Err(FileError::TooLarge));
    }
    Some(decode_file(&bytes_of(&file).await?))
}

/// An empty storage that rejects all writes, for a browser that denies access to localStorage.
struct Unavailable(StorageError);

impl Storage for Unavailable {
    fn get(&self, _: &str) -> Option<Arc<str>> {
        None
    }

    fn set(&mut self, _: &str, _: &Arc<str>) -> Result<(), StorageError> {
        Err(self.0.clone())
    }

    fn remove(&mut self, _: &str) -> Result<(), StorageError> {
        Err(self.0.clone())
    }

    fn keys(&self) -> Vec<Arc<str>> {
        Vec::new()
    }
}
