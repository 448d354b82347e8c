//! Notices (the toasts above the cluster) and the modal dialog.

use super::App;
use super::lazy_loading::level_of_dialog;
use crate::page::app::dialogs::DialogProps;
use crate::page::app::lazy;
use crate::page::app::open_run::OpenRun;
use crate::page::app::tools::{RunEvent, Slot};
use crate::page::common::message::notice::Notice;
use crate::page::common::message::{Dialog, Msg, SavedRunsStatus};
use crate::page::common::opening;
use crate::page::common::widgets::dialog;
use yew::{Context, Html, html};

impl App {
    /// Shows a notice at the end of the list, replacing an identical one.
    pub(super) fn show_notice(&mut self, notice: Notice) {
        self.dismiss_notice(&notice);
        self.notices.push(notice);
    }

    /// Shows a notice about a failed fetch. If the page is outdated, reports the newer version instead.
    pub(super) fn report_fetch_failure(&mut self, notice: Notice) {
        self.show_notice(if self.outdated { Notice::Outdated } else { notice });
    }

    /// Returns the notices that do not belong to the open run.
    pub(super) fn page_notices(&self) -> Vec<Notice> {
        let mut notices = self.notices.clone();
        self.run_notices.iter().for_each(|notice| remove(&mut notices, notice));
        notices
    }

    pub(super) fn dismiss_notice(&mut self, notice: &Notice) {
        remove(&mut self.notices, notice);
    }

    /// Opens a dialog, or closes the current one if `dialog` is `None`.
    pub(super) fn show_dialog(&mut self, ctx: &Context<App>, dialog: Option<Dialog>) {
        dialog::close();
        self.dialog = dialog;
        self.saved_runs_status = SavedRunsStatus::Idle;
        self.suggested_seed = opening::random_seed();
        if dialog.is_some() {
            self.load_views(ctx);
        }
        self.prepare_dialog();
    }

    /// Computes the content of the open dialog. This happens on opening, not on each render.
    pub(super) fn prepare_dialog(&mut self) {
        if let Some(run) = &mut self.run {
            run.notify(RunEvent::Dialog(self.dialog));
        }
        self.refresh_saved_runs();
    }

    /// Reloads the list of saved runs if the *New run* dialog is open.
    pub(super) fn refresh_saved_runs(&mut self) {
        if let (Some(views), Some(Dialog::NewRun)) = (lazy::loaded().panels, self.dialog) {
            self.saved_runs = (views.saved_runs)(self.run.as_ref().and_then(OpenRun::id));
        }
    }

    /// Renders the open dialog, if any.
    pub(super) fn view_dialog(&self) -> Html {
        let Some(kind) = self.dialog else { return Html::default() };
        let needs_no_run =
            matches!(kind, Dialog::Help | Dialog::Legend | Dialog::NewRun | Dialog::Panels | Dialog::Debug)
                || kind == Dialog::Palette && self.write_page.shown;
        let content = match (lazy::loaded().panels, &self.run) {
            (Some(panels), _) if needs_no_run => (panels.dialog)(kind, &self.dialog_props()),
            (_, Some(run)) if run.level >= level_of_dialog(kind) => run.slot(Slot::Dialog(kind)),
            // The dialog needs a run, and would cover the buttons that open one.
            (_, None) if !needs_no_run && self.empty_state.needs_user_choice() => return Html::default(),
            _ => self.loading.dialog(kind, &self.on),
        };
        let class = match kind {
            Dialog::Palette => "dialog palette",
            Dialog::Embed | Dialog::Picture | Dialog::Storyboard | Dialog::Grades => "dialog wide",
            Dialog::Learn => "dialog learn",
            _ => "dialog",
        };
        html! {
            // The key gives each dialog its own element, so that switching dialogs opens the new one.
            <dialog key={kind as u64} {class} aria-labelledby="dialog-title" onclose={dialog::on_close(&self.on, || Msg::DialogClosed)}>
                { content }
            </dialog>
        }
    }

    fn dialog_props(&self) -> DialogProps {
        DialogProps {
            shortcuts_enabled: self.shortcuts_enabled.get(),
            servers: self.run.as_ref().map_or(opening::DEFAULT_SERVERS, OpenRun::server_count),
            seed: self.suggested_seed,
            saved_runs: self.saved_runs.clone(),
            saved_runs_status: self.saved_runs_status,
            fields: self.new_run_fields.clone(),
            layout: self.run.as_ref().map_or(self.layout, |run| run.layout),
            on: self.on.clone(),
        }
    }
}

fn remove(notices: &mut Vec<Notice>, notice: &Notice) {
    if let Some(position) = notices.iter().position(|shown| shown == notice) {
        notices.remove(position);
    }
}
