//! The toolbox: owns all panels and tools of a run, and dispatches events and messages to them.

mod calls;

use super::embedding::EmbeddingTool;
use super::first_things::FirstThings;
use super::host::Host;
use super::in_sight::DetailsScroller;
use super::menu::Menus;
use super::palette::PaletteTool;
use super::picture::PictureTool;
use super::presenter::Presenter;
use super::share::{self, Share};
use super::spoken::LiveRegion;
use super::{RunEvent, Slot, Tools};
use crate::page::context::RunState;
use crate::page::learn::learn_dialog::LearnDialog;
use crate::page::learn::learning::Learning;
use crate::page::message::panels::DiagramMsg;
use crate::page::message::script_start::ScriptStart;
use crate::page::message::tools::{PresenterMsg, ShareMsg};
use crate::page::message::{Dialog, Msg, Selection, ToolMsg};
use crate::page::panels::all::Panels;
use crate::page::panels::invariants;
use crate::page::panels::panel::PanelContext;
use crate::page::stage::ring::Overlay;
use crate::page::widgets::download::DownloadFallback;
use crate::page::widgets::why;
use crate::page::{browser, runs};
use raftglass_embed::Panel;
use raftglass_script::script::Script;
use raftglass_view::kit::geometry::Ring;
use raftglass_view::kit::keys::Command;
use std::rc::Rc;
use yew::{Callback, Html, html};

pub struct Toolbox {
    panels: Panels,
    embedding: EmbeddingTool,
    learning: Learning,
    share: Share,
    files: DownloadFallback,
    picture: PictureTool,
    palette: PaletteTool,
    menus: Menus,
    first_things: FirstThings,
    learn_dialog: LearnDialog,
    presenter: Presenter,
    host: Host,
    spoken: LiveRegion,
    in_sight: DetailsScroller,
}

/// The tools of a run that is open: perhaps `ordered` with a script, or made by one before it was shared.
pub fn tools(
    context: &mut PanelContext,
    made_by: Option<Script>,
    ordered: Option<Rc<ScriptStart>>,
) -> Box<dyn Tools> {
    let run = &mut *context.run;
    run.session.run().into_iter().for_each(runs::delete_leftovers);
    let learning = Learning::new(run, made_by, ordered);
    let mut panels = Panels::new(run.session.world());
    if learning.player.is_some() {
        panels.script.show_script();
    }
    let toolbox = Toolbox {
        panels,
        embedding: EmbeddingTool::default(),
        learning,
        share: Share::new(run),
        files: DownloadFallback::default(),
        picture: PictureTool::default(),
        palette: PaletteTool::default(),
        menus: Menus::new(run.on),
        first_things: FirstThings::new(run.session.world()),
        learn_dialog: LearnDialog::new(run),
        presenter: Presenter::new(run),
        spoken: LiveRegion::default(),
        in_sight: DetailsScroller::default(),
        // After the script, which may have begun to play.
        host: Host::new(run),
    };
    Box::new(toolbox)
}

impl Toolbox {
    /// Sends the host page its events. Call it before a message can replace the run.
    fn notify_host(&mut self, context: &mut PanelContext) {
        self.host.listen(context.run, context.timeline, &mut self.learning);
    }

    /// Opens the counterexample that the Rules panel has found, if the user wants to watch it.
    fn watch_breach(&mut self, run: &RunState) {
        if let Some((script, breach)) = self.panels.rules.take_script() {
            // What else it breaks on the way does not stop it.
            let beginning = ScriptStart::watch(Rc::new(script), run.session.run().cloned());
            run.on.emit(ScriptStart { breach, ..beginning }.order().into());
        }
    }
}

impl Tools for Toolbox {
    fn handle(&mut self, context: &mut PanelContext, event: RunEvent) -> bool {
        let PanelContext { run, timeline, safety } = context;
        match event {
            RunEvent::BeforeFrame(passed) => {
                let driven = self.drive(context, passed);
                self.begin_lines(context);
                return driven;
            }
            RunEvent::AfterFrame(passed) => {
                timeline.keep_journal(run.session);
                self.notify_host(context);
                self.spoken.pass(passed);
            }
            RunEvent::BeforeStep => {
                return !run.session.is_past() && (self.learning.step(run) || self.panels.network.step(run));
            }
            RunEvent::AfterStep => return self.learning.waits(run.session),
            RunEvent::Typed(typed) => {
                let found = self.palette.find(run, timeline, typed);
                safety.after_change(run);
                return found;
            }
            RunEvent::Key(command) => return self.key(context, command),
            RunEvent::Escape => return self.panels.network.leave_mode() || self.presenter.leave(),
            RunEvent::Message(msg) => return self.react(context, msg),
            RunEvent::Changed => self.refresh(context),
            RunEvent::Paint => self.paint(context),
            RunEvent::LanguageChanged => self.retranslate(context),
            RunEvent::Dialog(dialog) => self.prepare_dialog(context, dialog),
            RunEvent::Reload => {
                let link = share::link(run, &timeline.all(run.session), self.learning.script().as_ref());
                browser::reload(link.as_deref());
                return true;
            }
        }
        false
    }

    fn view(&self, slot: Slot, on: &Callback<Msg>) -> Html {
        match slot {
            Slot::Panel(panel) => match self.panels.get(panel) {
                Some(state) => {
                    html! { <div key={panel as u64} class={state.class()} tabindex="0">{ state.view(on) }</div> }
                }
                None => Html::default(),
            },
            Slot::Dialog(dialog) => self.dialog(dialog, on),
            Slot::Timeline(timeline) => timeline.view(on),
            Slot::Banner(timeline, safety) => html! {
                <>
                    { invariants::banner(safety, on) }
                    { self.share.banner(on) }
                    { timeline.banner(on) }
                    { self.learning.card(on) }
                </>
            },
            Slot::Reason(decision) => why::reason_of(decision),
            // One invitation at a time.
            Slot::Invitation if self.presenter.is_on() || self.learning.has_card() => Html::default(),
            Slot::Invitation => self.first_things.view(on),
            Slot::Layer => {
                html! { <>{ self.presenter.view(on) }{ self.menus.view(on) }{ self.spoken.view() }</> }
            }
        }
    }

    fn overlay(&self, ring: &Rc<Ring>, selection: Selection, on: &Callback<Msg>) -> Overlay {
        self.panels.network.overlay(ring, selection, on)
    }
}

impl Toolbox {
    /// Lets the first tool that drives the run advance it; `false` if none does.
    fn drive(&mut self, PanelContext { run, timeline, .. }: &mut PanelContext, passed: f64) -> bool {
        // The past goes on as it went.
        let moved = self.presenter.advance(run, timeline, passed)
            || self.palette.advance(run, timeline, passed)
            || self.host.advance(run, timeline, passed)
            || self.learning.history_forward(run, timeline)
            || !run.session.is_past()
                && (self.learning.advance(run, passed) || self.panels.network.advance(run, passed));
        let (scripted, tries) = (self.learning.running_player().is_some(), self.learning.tries());
        if !moved && (scripted || tries) {
            let past = run.session.is_past();
            timeline.advance(run, passed, scripted);
            // A script that waits for its reader still does.
            run.playback.playing &= !(past && !run.session.is_past() && self.learning.waits(run.session));
        }
        if tries {
            // A challenge may violate safety properties on the way.
            run.session.ignore_past_violations();
        }
        moved || scripted || tries
    }

    fn key(&mut self, context: &mut PanelContext, command: Command) -> bool {
        if let Some(msg) = self.learning.key(command) {
            return self.react(context, &ToolMsg::Task(msg));
        }
        if command == Command::Present {
            return self.react(context, &ToolMsg::Presenter(PresenterMsg::Toggle));
        }
        if let Some(there) = self.panels.events.key(context.run, command, context.timeline) {
            return self.react(context, &ToolMsg::Timeline(there));
        }
        self.notify_host(context);
        false
    }

    fn react(&mut self, context: &mut PanelContext, msg: &ToolMsg) -> bool {
        if let ToolMsg::Diagram(DiagramMsg::Point(point)) = msg {
            self.panels.diagram.point(context.run, context.timeline, *point);
            return false;
        }
        self.notify_host(context);
        match msg {
            ToolMsg::Diagram(msg) => self.panels.diagram.react(context, msg),
            ToolMsg::Events(msg) => self.panels.events.react(context, msg),
            ToolMsg::Invariants(msg) => {
                self.panels.safety.react(context, msg);
                if self.learning.running_player().is_some() {
                    context.run.on.emit(Msg::Show(Panel::Script));
                }
            }
            ToolMsg::Network(msg) => self.panels.network.react(context, msg),
            ToolMsg::Rules(msg) => {
                self.panels.rules.react(context, msg);
                self.watch_breach(context.run);
            }
            ToolMsg::Script(msg) => self.panels.script.react(context, msg),
            ToolMsg::Host(msg) => self.react_to_host(context, *msg),
            ToolMsg::Timeline(msg) => context.timeline.react(context.run, msg),
            ToolMsg::Gesture(gesture) => self.panels.network.draw(context.run, gesture),
            // A run is kept as far as it has come, wherever it is looked at.
            ToolMsg::Share(msg @ ShareMsg::RunSlot(_)) => {
                context.timeline.at_head(context.run, |run| self.share.react(run, msg));
            }
            ToolMsg::Share(msg) => self.share.react(context.run, msg),
            ToolMsg::File(msg) => self.files.set_file(msg),
            ToolMsg::Picture(msg) => self.picture.react(context.run, context.timeline, msg),
            ToolMsg::Embedding(msg) => self.embedding.react(msg),
            ToolMsg::FirstThings(msg) => self.first_things.react(context.run, *msg),
            ToolMsg::Learn(msg) => self.learn_dialog.react(context.run, msg),
            ToolMsg::Task(msg) => {
                self.learning.react(context.run, context.timeline, msg);
                context.safety.after_change(context.run);
            }
            ToolMsg::Presenter(msg) => {
                let scripted = !context.run.session.is_past() && self.learning.running_player().is_some();
                self.presenter.react(context.run, context.timeline, scripted, *msg);
            }
            ToolMsg::Menu(msg) => self.menus.react(context.run, msg),
            ToolMsg::Palette(msg) => {
                self.palette.react(context.run, context.timeline, msg);
                context.safety.after_change(context.run);
            }
        }
        true
    }

    fn refresh(&mut self, context: &mut PanelContext) {
        self.begin_lines(context);
        self.notify_host(context);
        // What is out of sight costs nothing.
        let layout = *context.run.layout;
        context.timeline.update_view_models(context.run);
        self.learning.refresh(context.run, context.timeline);
        self.panels.script.follow(self.learning.player.as_ref(), context.run.session.now());
        self.panels.each(|panel, state| state.refresh(context, layout.in_sight(panel)));
        let PanelContext { run, timeline, .. } = context;
        self.share.refresh(run);
        self.palette.refresh(run);
        self.menus.refresh(run);
        self.first_things.refresh(run);
        self.in_sight.refresh(run);
        self.spoken.refresh(run, timeline.past(run.session).journal);
    }

    fn paint(&mut self, context: &mut PanelContext) {
        self.host.measure();
        context.timeline.paint(context.run);
        self.learning.paint();
        self.panels.each(|_, state| state.paint(context));
    }

    fn retranslate(&mut self, context: &mut PanelContext) {
        context.timeline.retranslate();
        self.learning.retranslate(context.run);
        self.panels.each(|_, state| state.retranslate(context));
        self.share.retranslate(context.run);
    }

    fn prepare_dialog(
        &mut self,
        PanelContext { run, timeline, .. }: &mut PanelContext,
        dialog: Option<Dialog>,
    ) {
        if dialog == Some(Dialog::Share) {
            self.share.begin(run, &timeline.all(run.session), self.learning.script());
        }
        self.embedding.open(run, self.learning.source(), dialog == Some(Dialog::Embed));
        self.picture.open(run, timeline, dialog == Some(Dialog::Picture));
        self.palette.open(run, dialog == Some(Dialog::Palette));
        self.learn_dialog.open(dialog == Some(Dialog::Learn));
    }

    fn dialog(&self, dialog: Dialog, on: &Callback<Msg>) -> Html {
        match dialog {
            Dialog::Share => self.share.view(on),
            Dialog::Picture => self.picture.view(on),
            Dialog::File => self.files.view(on),
            Dialog::Embed => self.embedding.view(on),
            Dialog::Palette => self.palette.view(on),
            Dialog::Learn => self.learn_dialog.view(on),
            Dialog::Help | Dialog::NewRun | Dialog::Panels | Dialog::Debug | Dialog::WriteRaft => {
                Html::default()
            }
        }
    }
}
