//! Notices (the toasts above the cluster) and the modal dialog.

use super::App;
use crate::page::dialogs::DialogProps;
use crate::page::message::{Dialog, Msg};
use crate::page::open_run::OpenRun;
use crate::page::tools::{RunEvent, Slot};
use crate::page::widgets::dialog;
use crate::page::{lazy, opening};
use raftglass_text::{self as text, Label};
use std::rc::Rc;
use yew::{AttrValue, Context, Html, html};

impl App {
    pub(super) fn notice(&mut self, sentence: impl Into<AttrValue>) {
        let sentence = sentence.into();
        let others = self.notices.iter().filter(|notice| **notice != sentence).cloned();
        self.notices = others.chain([sentence.clone()]).collect();
    }

    /// Reports a failed fetch, or the newer version that caused it.
    pub(super) fn not_fetched(&mut self, sentence: Label) {
        self.notice(if self.outdated { text::OUTDATED } else { sentence }.say());
    }

    pub(super) fn page_notices(&self) -> Rc<[AttrValue]> {
        self.notices.iter().filter(|notice| !self.run_notices.contains(notice)).cloned().collect()
    }

    pub(super) fn dismiss(&mut self, sentence: &AttrValue) {
        self.notices = self.notices.iter().filter(|notice| *notice != sentence).cloned().collect();
    }

    pub(super) fn show_dialog(&mut self, ctx: &Context<App>, dialog: Option<Dialog>) {
        dialog::close();
        self.dialog = dialog;
        self.seed = opening::another_seed();
        if dialog.is_some() {
            self.load(ctx);
        }
        self.prepare_dialog();
    }

    /// A dialog's content is computed only when it opens.
    pub(super) fn prepare_dialog(&mut self) {
        if let Some(run) = &mut self.run {
            run.notify(RunEvent::Dialog(self.dialog));
        }
        self.list_runs();
    }

    pub(super) fn list_runs(&mut self) {
        if let (Some(views), Some(Dialog::NewRun)) = (lazy::views(), self.dialog) {
            self.stored = (views.stored)(self.run.as_ref().and_then(OpenRun::name));
        }
    }

    pub(super) fn dialogs(&self) -> Html {
        let Some(which) = self.dialog else { return Html::default() };
        let of_the_page = matches!(
            which,
            Dialog::Help | Dialog::NewRun | Dialog::Panels | Dialog::Debug | Dialog::WriteRaft
        );
        let inside = match lazy::views() {
            Some(views) if of_the_page || self.run.is_some() => (views.dialog)(which, &self.choices(which)),
            // Below it stands what can be done for the run that it belongs to.
            Some(_) if self.empty_state.asks() => return Html::default(),
            _ => self.loading.dialog(which, &self.on),
        };
        let class = match which {
            Dialog::Palette => "dialog palette",
            Dialog::Embed => "dialog wide",
            Dialog::Learn => "dialog learn",
            Dialog::WriteRaft => "dialog write",
            _ => "dialog",
        };
        html! {
            // Another dialog is another element: it opens anew.
            <dialog key={which as u64} {class} aria-labelledby="dialog-title" onclose={dialog::on_close(&self.on, || Msg::DialogClosed)}>
                { inside }
            </dialog>
        }
    }

    fn choices(&self, dialog: Dialog) -> DialogProps {
        DialogProps {
            keys_on: self.keys_on.get(),
            servers: self.run.as_ref().map_or(opening::SERVERS, OpenRun::servers),
            seed: self.seed,
            stored: self.stored.clone(),
            fields: self.fields.clone(),
            layout: self.run.as_ref().map_or(self.layout, |run| run.layout),
            of_the_run: self.run.as_ref().map(|run| run.slot(Slot::Dialog(dialog))).unwrap_or_default(),
            on: self.on.clone(),
        }
    }
}
