//! The toolbar above the editor, and the notices about saving the program.

use super::source::{Notice, Source};
use super::source_events::SourceMsg;
use crate::page::common::widgets::icons::{self, icon};
use raftglass_text::write_raft::{self, workbench as labels};
use raftglass_text::{self as text, Label};
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, TargetCast as _, html};

pub fn toolbar(source: &Source, on: &Callback<SourceMsg>) -> Html {
    let on_file = on.reform(SourceMsg::Open);
    let open = Callback::from(move |event: Event| {
        let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
        // Reset the input, so that the same file can be chosen again after it has changed.
        field.set_value("");
        on_file.emit(file);
    });
    html! {
        <div class="workbench-toolbar">
            <label class="button">
                { write_raft::OPEN }<input type="file" accept=".js,.mjs,.cjs,.txt,text/javascript" onchange={open} />
            </label>
            { button(write_raft::SAVE, SourceMsg::Download, on) }
            <button type="button" title={write_raft::START_OVER_ABOUT} onclick={on.reform(|_| SourceMsg::StartOver)}>
                { write_raft::START_OVER }
            </button>
            if source.error().is_some() {
                <span class="save-status unsaved">{ labels::NOT_SAVED }</span>
            } else if source.program.is_saved() {
                <span class="save-status" title={write_raft::KEPT}>{ labels::SAVED }</span>
            }
        </div>
    }
}

pub fn notices(source: &Source, on: &Callback<SourceMsg>) -> Html {
    let program = &source.program;
    html! {
        <>
            if let Some(error) = source.error() {
                { notice("bad", &labels::save_error(error), Some((write_raft::SAVE, SourceMsg::Download)), None, on) }
            } else if program.has_unstored_versions() {
                { notice("", &labels::VERSIONS_NOT_SAVED, None, None, on) }
            }
            if let Some(other) = program.conflict().filter(|_| program.is_saved()) {
                { notice("", &labels::CONFLICT, Some((labels::USE_OTHER, SourceMsg::Restore(other.clone()))), Some(SourceMsg::DismissConflict), on) }
            }
            if let Some(outcome) = &source.notice {
                { outcome_notice(outcome, on) }
            }
        </>
    }
}

fn outcome_notice(outcome: &Notice, on: &Callback<SourceMsg>) -> Html {
    let (class, action) = match outcome {
        Notice::Replaced(_, before) => {
            ("replaced", Some((labels::BRING_BACK, SourceMsg::Restore(before.clone()))))
        }
        Notice::Problem(_) | Notice::MaybeNotDownloaded => ("", None),
    };
    notice(class, &outcome.sentence(), action, Some(SourceMsg::DismissNotice), on)
}

fn notice(
    class: &str,
    sentence: &str,
    action: Option<(Label, SourceMsg)>,
    dismiss: Option<SourceMsg>,
    on: &Callback<SourceMsg>,
) -> Html {
    html! {
        <p class={format!("notice {class}")} role="alert">
            <span>{ sentence }</span>
            if let Some((label, msg)) = action {
                { button(label, msg, on) }
            }
            if let Some(msg) = dismiss {
                <button type="button" class="quiet bare" aria-label={text::DISMISS} title={text::DISMISS} onclick={on_click(msg, on)}>
                    { icon(icons::CLOSE) }
                </button>
            }
        </p>
    }
}

pub fn button(label: Label, msg: SourceMsg, on: &Callback<SourceMsg>) -> Html {
    html! { <button type="button" onclick={on_click(msg, on)}>{ label }</button> }
}

pub fn on_click(msg: SourceMsg, on: &Callback<SourceMsg>) -> Callback<yew::MouseEvent> {
    on.reform(move |_| msg.clone())
}
