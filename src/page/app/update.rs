//! The root component's message handler. Messages that are not for the page are forwarded to the open run.

use super::empty_state::EmptyState;
use super::{App, AppMsg, spawn};
use crate::page::app::tools::RunEvent;
use crate::page::common::dom::key_buffer;
use crate::page::common::message::{Dialog, Msg, SavedRunsStatus};
use crate::page::common::tool_response::Response;
use crate::page::common::widgets::dialog;
use crate::page::common::widgets::loading::Loading;
use crate::page::common::{browser, languages, opening, preferences};
use raftglass_embed as embed;
use raftglass_text::{self as text, Catalogue, Language};
use raftglass_view::common::keys::Command;
use yew::Context;

impl App {
    /// Handles a message. Returns whether the page has to be rendered again.
    pub(super) fn handle_message(&mut self, ctx: &Context<App>, msg: Msg) -> bool {
        let msg = match &mut self.run {
            Some(run) => run.map_introduction_msg(msg),
            None => msg,
        };
        match msg {
            _ if crate::page::common::message::exits::is_disabled(&msg) => return false,
            Msg::Outdated => {
                self.outdated = true;
                if matches!(&self.empty_state, EmptyState::Unreadable(run) if run.why().may_be_newer()) {
                    self.empty_state = EmptyState::Outdated;
                }
            }
            Msg::Reload => self.reload(),
            Msg::Open(request) => self.submit_request(ctx, *request),
            Msg::Url(change) => self.change_url(change),
            Msg::Progress(ticket, label, done) => return self.update_progress(&ticket, label, done),
            Msg::DeleteRuns(runs) => {
                spawn(ctx, Box::pin(async move { Msg::RunsDeleted(browser::delete_runs(&runs).await) }));
            }
            Msg::RunsDeleted(all_deleted) => {
                self.saved_runs_status =
                    if all_deleted { SavedRunsStatus::Idle } else { SavedRunsStatus::NotDeleted };
                browser::retry_preferences(|notice| self.dismiss_notice(&notice));
                self.handle_message(ctx, Msg::RetrySaving);
                self.refresh_saved_runs();
            }
            Msg::SavedRuns(status) => {
                self.saved_runs_status = status;
                self.refresh_saved_runs();
            }
            Msg::SavingResumed => self.register_run(),
            Msg::StopOpening => {
                self.stop_opening();
                self.load_views(ctx);
            }
            Msg::Import(msg) => return self.inbox.handle_message(&msg),
            Msg::Trace(msg) => return self.inbox.handle_trace_message(msg),
            Msg::LoadViews => self.load_views(ctx),
            // These dialogs belong to the cluster's page, which *Write Raft* covers.
            Msg::Dialog(dialog @ Some(Dialog::Learn | Dialog::NewRun)) if self.write_page.shown => {
                self.handle_message(ctx, Msg::WriteRaft(false));
                self.show_dialog(ctx, dialog);
            }
            Msg::Dialog(dialog) => self.show_dialog(ctx, dialog),
            Msg::WriteRaft(shown) if shown == self.write_page.shown => return false,
            Msg::WriteRaft(shown) => {
                self.set_write_url(shown, true);
                self.show_write_page(ctx, shown);
            }
            Msg::DialogClosed if dialog::is_dismissed() => self.show_dialog(ctx, None),
            Msg::DialogClosed => return false,
            Msg::Key(Command::Help) | Msg::Command(Command::Help) => {
                self.show_dialog(ctx, Some(Dialog::Help))
            }
            Msg::Key(Command::Palette) if self.run.is_some() || self.write_page.shown => {
                self.show_dialog(ctx, Some(Dialog::Palette))
            }
            Msg::Key(Command::Palette) => drop(key_buffer::take()),
            Msg::Key(Command::NewRun) => self.show_dialog(ctx, Some(Dialog::NewRun)),
            Msg::EnableShortcuts(on) => self.shortcuts_enabled.set(on),
            Msg::Language(language) => {
                self.host_language = None;
                self.fetch_language(ctx, language);
            }
            Msg::Theme(requested) => self.set_theme(requested),
            Msg::FollowHost(theme, language) => self.follow_host(ctx, theme, language),
            Msg::Notice(notice) => self.show_notice(notice),
            Msg::DismissNotice(notice) => self.dismiss_notice(&notice),
            run_msg => {
                // Without a run, a call from the host page still needs a render, after which it is answered.
                let Some(run) = &mut self.run else { return matches!(run_msg, Msg::Tool(_)) };
                let (panels, speed) = ((run.layout, run.panels_open), run.playback.fixed_speed());
                let needs_views = matches!(
                    run_msg,
                    Msg::Select(_) | Msg::ShowPanel(_) | Msg::ShowSection(..) | Msg::TogglePanels
                ) || run.must_defer(&run_msg);
                let changed = run.handle_message(run_msg);
                if (run.layout, run.panels_open) != panels {
                    preferences::save_panels(&run.layout, run.panels_open, &self.options);
                }
                if run.playback.fixed_speed() != speed {
                    preferences::save_speed(run.playback.fixed_speed(), &self.options);
                }
                // Retry a failed load when the user asks for a panel or a tool.
                if needs_views && matches!(self.loading, Loading::Failed { .. }) {
                    self.load_views(ctx);
                }
                return changed;
            }
        }
        true
    }

    /// Records the open run as the one that a reload opens, in case it has been stored for the first time.
    fn register_run(&mut self) {
        let Some(run) = &self.run else { return };
        if let Some(id) = run.id() {
            if opening::embed_run(&self.options).is_none() {
                browser::remember_as_last(id);
            }
            browser::record_use(id);
            self.navigation.on_opened(Some(id), run.task_kind().is_some());
        }
    }

    fn follow_host(&mut self, ctx: &Context<App>, host_theme: embed::Theme, language: Option<Language>) {
        if let Some(theme) = self.theme.as_mut().filter(|_| self.follows_host_theme) {
            theme.choose(host_theme);
        }
        if let Some(language) = language
            && self.host_language.is_some_and(|last| last != language)
        {
            self.host_language = Some(language);
            self.fetch_language(ctx, language);
        }
    }

    fn fetch_language(&mut self, ctx: &Context<App>, language: Language) {
        let (ticket, on) = (self.language_ticket.next(), self.on.clone());
        let fetch = async move {
            let catalogue = languages::load(language).await;
            if catalogue.is_none() {
                opening::check_outdated(&on).await;
            }
            AppMsg::Language(ticket, language, catalogue)
        };
        spawn(ctx, Box::pin(fetch));
    }

    /// Switches to a language and stores the choice. `catalogue` has its translated texts: `Some(None)` for
    /// English, and `None` after a failed fetch, which only shows a notice.
    pub(super) fn set_language(&mut self, language: Language, catalogue: Option<Option<Catalogue>>) {
        let Some(catalogue) = catalogue else {
            return self.report_fetch_failure(text::LANGUAGE_NOT_FETCHED.into());
        };
        languages::activate(catalogue);
        if !self.options.embed {
            languages::save_preference(language);
        }
        if let Some(run) = &mut self.run {
            run.retranslate();
        }
        self.refresh_saved_runs();
    }

    /// Reloads the page. A saved run reopens by itself; an unsaved one is put into the URL as a link.
    fn reload(&mut self) {
        let with_link = self.run.as_mut().is_some_and(|run| {
            run.handle_message(Msg::Unload);
            !run.is_saved() && run.notify(RunEvent::Reload) == Response::Handled
        });
        if !with_link {
            browser::reload(None);
        }
    }

    /// Sets and stores the theme; `None` toggles between light and dark.
    fn set_theme(&mut self, requested: Option<embed::Theme>) {
        let Some(theme) = &mut self.theme else { return };
        let chosen = requested.unwrap_or_else(|| theme.opposite());
        theme.choose(chosen);
        self.follows_host_theme = false;
        preferences::save_theme(chosen, &self.options);
    }
}
