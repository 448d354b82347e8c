//! Follows whether the run is saved. A full or cleared storage has a banner, and a full one pauses the run.

use super::{BriefNotice, OpenRun};
use crate::page::app::notices::delete_runs_button;
use crate::page::common::message::Msg;
use crate::page::common::message::tools::ShareMsg;
use crate::page::common::opening::{self, STORAGE_CLEARED, STORAGE_FULL};
use crate::page::common::widgets::buttons::{Button, button_row};
use raftglass_run::Persistence;
use raftglass_text as text;
use std::mem;
use yew::{Html, html};

impl OpenRun {
    pub fn is_saved(&self) -> bool {
        self.session.persistence() == Persistence::Saved
    }

    /// Reacts, once, when the run loses keys, or stops or resumes being saved.
    pub(super) fn check_save_status(&mut self) {
        if let Some(loss) = self.session.take_storage_loss() {
            self.notice = Some(BriefNotice { text: text::storage_loss(loss).into(), age_ms: 0.0 });
            self.with_context(|context, _| context.safety.after_change(context.run));
        }
        let status = self.session.persistence();
        if self.save_status == status {
            return;
        }
        if status == STORAGE_FULL {
            self.playback.playing &= self.tools_status().plays_to_next_text;
        }
        self.continues_unsaved = false;
        opening::unsaved_notice(&status).into_iter().for_each(|notice| self.on.emit(Msg::Notice(notice)));
        let before = mem::replace(&mut self.save_status, status);
        if (before == STORAGE_FULL || before == STORAGE_CLEARED) && self.is_saved() {
            self.on.emit(Msg::SavingResumed);
        }
    }

    /// Saves the run and its branches if the storage has space for them by now.
    pub(super) fn retry_saving(&mut self) {
        if self.save_status == STORAGE_FULL {
            self.save_again();
        }
        self.timeline.retry_saving_branches(&mut self.session);
    }

    pub(super) fn save_again(&mut self) {
        self.with_context(|context, _| {
            context.timeline.at_head(context.run, |run| run.session.resume_saving())
        });
    }

    pub(super) fn continue_unsaved(&mut self) {
        self.continues_unsaved = true;
        // Playing would skip the text that a lesson shows.
        self.playback.playing |= self.save_status == STORAGE_FULL && !self.is_guided();
    }

    /// Renders the banner about a full or cleared storage, until the run is saved again or the user does without.
    pub(super) fn storage_banner(&self) -> Html {
        let (message, mut buttons) = if self.continues_unsaved {
            return Html::default();
        } else if self.save_status == STORAGE_FULL {
            let download = Button::new(text::DOWNLOAD_RUN, ShareMsg::Download.into());
            (text::STORAGE_FULL, vec![delete_runs_button(), download])
        } else if self.save_status == STORAGE_CLEARED {
            (text::STORAGE_CLEARED, vec![Button::new(text::SAVE_AGAIN, Msg::SaveAgain)])
        } else {
            return Html::default();
        };
        buttons.push(Button::new(text::CONTINUE_UNSAVED, Msg::ContinueUnsaved));
        html! {
            <div class="notice storage-full" role="alert">
                <span>{ message }</span>
                { button_row("", buttons, &self.on) }
            </div>
        }
    }
}
