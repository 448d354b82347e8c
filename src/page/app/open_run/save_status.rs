//! Follows whether the run is saved. A run for which the storage has no space pauses, and shows a banner.

use super::OpenRun;
use crate::page::app::notices::delete_runs_button;
use crate::page::common::message::Msg;
use crate::page::common::message::tools::ShareMsg;
use crate::page::common::opening::{self, STORAGE_FULL};
use crate::page::common::widgets::buttons::{Button, button_row};
use raftglass_run::Persistence;
use raftglass_text as text;
use std::mem;
use yew::{Html, html};

impl OpenRun {
    pub fn is_saved(&self) -> bool {
        self.session.persistence() == Persistence::Saved
    }

    /// Reacts, once, when the run stops or resumes being saved.
    pub(super) fn check_save_status(&mut self) {
        let status = self.session.persistence();
        if self.save_status == status {
            return;
        }
        if status == STORAGE_FULL {
            self.playback.playing &= self.tools.as_ref().is_some_and(|tools| tools.plays_to_next_text());
            self.continues_unsaved = false;
        }
        opening::unsaved_notice(&status).into_iter().for_each(|notice| self.on.emit(Msg::Notice(notice)));
        if mem::replace(&mut self.save_status, status) == STORAGE_FULL && self.is_saved() {
            self.on.emit(Msg::SavingResumed);
        }
    }

    /// Saves the run and its branches if the storage has space for them by now.
    pub(super) fn retry_saving(&mut self) {
        if self.save_status == STORAGE_FULL {
            self.with_context(|context, _| {
                context.timeline.at_head(context.run, |run| run.session.resume_saving())
            });
        }
        self.timeline.retry_saving_branches(&mut self.session);
    }

    pub(super) fn continue_unsaved(&mut self) {
        self.continues_unsaved = true;
        // Playing would skip the text that a lesson shows.
        self.playback.playing |= !self.is_guided();
    }

    /// Renders the banner about a full storage, until the run is saved again or the user does without.
    pub(super) fn storage_banner(&self) -> Html {
        if self.save_status != STORAGE_FULL || self.continues_unsaved {
            return Html::default();
        }
        let buttons = vec![
            delete_runs_button(),
            Button::new(text::DOWNLOAD_RUN, ShareMsg::Download.into()),
            Button::new(text::CONTINUE_UNSAVED, Msg::ContinueUnsaved),
        ];
        html! {
            <div class="notice storage-full" role="alert">
                <span>{ text::STORAGE_FULL }</span>
                { button_row("", buttons, &self.on) }
            </div>
        }
    }
}
