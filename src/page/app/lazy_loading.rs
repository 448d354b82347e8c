//! Lazy loading of the tools (the "views"): which level is needed, when loading starts, and how failures are
//! handled.

use super::course_offer::CourseOffer;
use super::{App, AppMsg, spawn};
use crate::page::app::lazy::{self, Level};
use crate::page::app::open_run::OpenRun;
use crate::page::common::browser;
use crate::page::common::dom::key_buffer;
use crate::page::common::message::notice::Notice;
use crate::page::common::message::{Dialog, Msg};
use crate::page::common::screen::Screen;
use crate::page::common::widgets::loading::{Loading, failure_text};
use gloo_events::EventListener;
use yew::Context;

/// Maximum number of animation frames to wait for the ring of servers to appear before the panels' code is
/// loaded. The ring is rendered once its container has been measured, which can take several frames on a busy
/// machine.
const MAX_WAIT_FRAMES: usize = 30;

pub(super) fn level_of_dialog(dialog: Dialog) -> Level {
    if dialog == Dialog::Learn { Level::Course } else { Level::Panels }
}

impl App {
    pub(super) fn needed_level(&self) -> Level {
        let of_page = match self.dialog {
            _ if self.write_page.shown => Level::Panels,
            Some(dialog) => level_of_dialog(dialog),
            None if self.options.embed || self.course_offer == CourseOffer::Undecided => Level::Lessons,
            None => Level::Stage,
        };
        self.run.as_ref().map_or(of_page, |run| run.needed_level().max(of_page))
    }

    /// Starts loading the tools that the screen needs, and *Write Raft* if it is shown, unless they are loaded or
    /// being fetched.
    pub(super) fn load_views(&mut self, ctx: &Context<App>) {
        self.load_write_page(ctx);
        let level = self.needed_level();
        if level > self.requested_level {
            (self.loading, self.requested_level) = (Loading::Fetching, level);
            let on = self.on.clone();
            spawn(ctx, Box::pin(async move { AppMsg::ViewsLoaded(lazy::load(level, &on).await) }));
        }
    }

    /// Loads a higher level if the screen has come to need one. After a failure, only the user retries.
    pub(super) fn load_more_views(&mut self, ctx: &Context<App>) {
        if self.loading == Loading::Fetching && self.needed_level() > self.requested_level {
            self.load_views(ctx);
        }
    }

    /// Loads the tools after the cluster's first paint. Loads them at once if a dialog
    /// is open, or in an iframe, which may be off screen.
    pub(super) fn load_views_after_paint(&mut self, ctx: &Context<App>) {
        if self.options.embed || self.dialog.is_some() {
            return self.load_views(ctx);
        }
        let frames = if self.run.is_some() { MAX_WAIT_FRAMES } else { 1 };
        spawn(
            ctx,
            Box::pin(async move {
                for _ in 0..frames {
                    browser::wait_for_paint().await;
                    if Screen::current().has_servers {
                        break;
                    }
                }
                Msg::LoadViews
            }),
        );
    }

    /// Extends the run's tools once they have loaded, or reports the failed fetch.
    pub(super) fn on_views_loaded(&mut self, succeeded: bool) {
        if !succeeded {
            self.requested_level = Level::Nothing;
            self.loading = Loading::Failed { outdated: self.outdated };
            key_buffer::take();
            if self.options.embed && lazy::loaded().level < Level::Lessons {
                self.reject_host_calls();
            }
            return self.report_fetch_failure(Notice::NotFetched);
        }
        self.retry_listener = None;
        self.course_offer.decide();
        self.dismiss_notice(&Notice::NotFetched);
        let before = self.run.as_ref().map_or(Level::Nothing, |run| run.level);
        if let Some(run) = &mut self.run {
            run.extend_tools(None);
        }
        // A dialog that is already filled keeps its focus.
        if self
            .dialog
            .map(level_of_dialog)
            .is_some_and(|needed| before < needed && needed <= lazy::loaded().level)
        {
            self.fill_dialog();
        }
    }

    /// Rejects the host page's queued calls, and retries loading on its next call.
    fn reject_host_calls(&mut self) {
        browser::reject_host_call(&failure_text(self.outdated));
        let on = self.on.clone();
        let retry = match (&self.run, &self.pending) {
            (None, Some(pending)) => pending.request.retry().into(),
            _ => Msg::LoadViews,
        };
        let Some(window) = web_sys::window() else { return };
        self.retry_listener = Some(EventListener::once(&window, "message", move |_| on.emit(retry)));
    }

    /// Records the run's last-used time and, if the views are loaded, prepares the open dialog's content.
    pub(super) fn fill_dialog(&mut self) {
        // Record this at once: a run without a last-used time counts as saved by an earlier version.
        self.run.as_ref().and_then(OpenRun::id).into_iter().for_each(browser::record_use);
        if lazy::loaded().level > Level::Nothing {
            self.dialog_needs_reopen = self.dialog.is_some();
            self.prepare_dialog();
        }
    }
}
