//! The app's update function: messages for the page. All others go to the open run.

use super::{App, AppMsg, spawn};
use crate::page::dom::typed_ahead;
use crate::page::loading::Loading;
use crate::page::message::{Dialog, Msg};
use crate::page::tools::RunEvent;
use crate::page::widgets::dialog;
use crate::page::{browser, languages, opening, remembered};
use raftglass_embed as embed;
use raftglass_text::{self as text, Catalogue, Language};
use raftglass_view::kit::keys::Command;
use yew::Context;

impl App {
    /// Returns whether the page has to be rendered again.
    pub(super) fn react(&mut self, ctx: &Context<App>, msg: Msg) -> bool {
        let msg = match &mut self.run {
            Some(run) => run.in_introduction(msg),
            None => msg,
        };
        match msg {
            Msg::Outdated => self.outdated = true,
            Msg::Reload => self.reload(),
            Msg::Open(order) => self.order(ctx, *order),
            Msg::Progress(ticket, doing, done) => return self.progress(&ticket, doing, done),
            Msg::DeleteRuns(runs) => {
                let delete = async move {
                    let mut all = true;
                    for run in runs {
                        all &= browser::delete_run(&run).await == Ok(true);
                    }
                    Msg::Deleted(all)
                };
                spawn(ctx, Box::pin(delete));
            }
            Msg::Deleted(done) => {
                if !done {
                    self.notice(text::NOT_DELETED.say());
                }
                self.list_runs();
            }
            Msg::Arrival(msg) => return self.arrivals.react(&msg),
            Msg::Trace(msg) => return self.arrivals.react_to_trace(msg),
            Msg::LoadViews => self.load(ctx),
            Msg::Dialog(dialog) => self.show_dialog(ctx, dialog),
            Msg::DialogClosed if dialog::is_dismissed() => self.show_dialog(ctx, None),
            Msg::DialogClosed => return false,
            Msg::Key(Command::Help) | Msg::Command(Command::Help) => {
                self.show_dialog(ctx, Some(Dialog::Help))
            }
            Msg::Key(Command::Palette) if self.run.is_some() => self.show_dialog(ctx, Some(Dialog::Palette)),
            Msg::Key(Command::Palette) => drop(typed_ahead::take()),
            Msg::Key(Command::NewRun) => self.show_dialog(ctx, Some(Dialog::NewRun)),
            Msg::KeysOn(on) => self.keys_on.set(on),
            Msg::Language(language) => {
                let (ticket, on) = (self.language.next(), self.on.clone());
                let fetch = async move {
                    let catalogue = languages::fetch(language).await;
                    if catalogue.is_none() {
                        opening::find_out_why(&on).await;
                    }
                    AppMsg::Language(ticket, language, catalogue)
                };
                spawn(ctx, Box::pin(fetch));
            }
            Msg::Theme(wanted) => self.set_theme(wanted),
            Msg::Notice(sentence) => self.notice(sentence),
            Msg::Dismiss(sentence) => self.dismiss(&sentence),
            for_the_run => {
                // The page around this one has called: it is answered once this is drawn.
                let Some(run) = &mut self.run else { return matches!(for_the_run, Msg::Tool(_)) };
                let (layout, speed) = (run.layout, run.playback.speed);
                let looks = matches!(for_the_run, Msg::Select(_) | Msg::Show(_) | Msg::Tool(_));
                let changed = run.react(for_the_run);
                if run.layout != layout {
                    remembered::remember_layout(&run.layout, &self.options);
                }
                if run.playback.speed != speed {
                    remembered::remember_speed(run.playback.speed, &self.options);
                }
                // What could not be fetched is tried again when somebody wants to see it.
                if looks && matches!(self.loading, Loading::Missing { .. }) {
                    self.load(ctx);
                }
                return changed;
            }
        }
        true
    }

    pub(super) fn set_language(&mut self, language: Language, catalogue: Option<Option<Catalogue>>) {
        let Some(catalogue) = catalogue else { return self.not_fetched(text::LANGUAGE_NOT_FETCHED) };
        languages::say(catalogue);
        if !self.options.embed {
            languages::remember(language);
        }
        if let Some(run) = &mut self.run {
            run.retranslate();
        }
        self.list_runs();
    }

    /// Reloads the page. A saved run reopens by itself; any other is put into the address as a link.
    fn reload(&mut self) {
        let with_link = self.run.as_mut().is_some_and(|run| {
            run.react(Msg::Unload);
            run.name().is_none() && run.notify(RunEvent::Reload)
        });
        if !with_link {
            browser::reload(None);
        }
    }

    /// Sets and stores the theme; `None` toggles between light and dark.
    fn set_theme(&mut self, wanted: Option<embed::Theme>) {
        let Some(theme) = &mut self.theme else { return };
        let chosen = wanted.unwrap_or_else(|| theme.switch());
        theme.choose(chosen);
        remembered::remember_theme(chosen, &self.options);
    }
}
