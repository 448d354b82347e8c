//! The toolbox: owns all panels and tools of a run, and dispatches events and messages to them.

mod calls;

use super::embedding::EmbeddingTool;
use super::first_things::FirstThings;
use super::host::Host;
use super::in_sight::InSight;
use super::menu::Menus;
use super::palette::PaletteTool;
use super::picture::PictureTool;
use super::presenter::Presenter;
use super::share::{self, Share};
use super::spoken::Spoken;
use super::{RunEvent, Slot, Tools};
use crate::browser;
use crate::embed::Panel;
use crate::script::Script;
use crate::ui::kit::elements::Msg;
use crate::ui::kit::elements::context::Reach;
use crate::ui::kit::elements::files::Files;
use crate::ui::kit::elements::message::panels::DiagramMsg;
use crate::ui::kit::elements::message::tools::{PresenterMsg, ShareMsg};
use crate::ui::kit::elements::message::{Dialog, Selection, ToolMsg};
use crate::ui::kit::elements::script_start::ScriptStart;
use crate::ui::kit::elements::why;
use crate::ui::kit::geometry::Ring;
use crate::ui::kit::keys::Command;
use crate::ui::learn::page::learn_dialog::LearnDialog;
use crate::ui::learn::page::learning::Learning;
use crate::ui::panels::clients::clients_panel::ClientsPanel;
use crate::ui::panels::details::details_panel::Details;
use crate::ui::panels::diagram::diagram_panel::Diagram;
use crate::ui::panels::events::events_panel::Events;
use crate::ui::panels::invariants::invariants_panel::{self, Promises};
use crate::ui::panels::network::network_panel::Network;
use crate::ui::panels::panel::{Context, PanelState};
use crate::ui::panels::rules::rules_panel::RulesPanel;
use crate::ui::panels::script::script_panel::ScriptPanel;
use crate::ui::shell::page::runs;
use crate::ui::stage::stage_view::ring::Overlay;
use std::rc::Rc;
use yew::{Callback, Html, html};

pub struct Toolbox {
    details: Details,
    diagram: Diagram,
    embedding: EmbeddingTool,
    network: Network,
    learning: Learning,
    script: ScriptPanel,
    promises: Promises,
    share: Share,
    files: Files,
    picture: PictureTool,
    palette: PaletteTool,
    menus: Menus,
    events: Events,
    clients: ClientsPanel,
    rules: RulesPanel,
    first_things: FirstThings,
    learn_dialog: LearnDialog,
    presenter: Presenter,
    host: Host,
    spoken: Spoken,
    in_sight: InSight,
}

/// The tools of a run that is open: perhaps `ordered` with a script, or made by one before it was shared.
pub fn tools(
    context: &mut Context,
    made_by: Option<Script>,
    ordered: Option<Rc<ScriptStart>>,
) -> Box<dyn Tools> {
    let reach = &mut *context.reach;
    reach.session.run().into_iter().for_each(runs::delete_leftovers);
    let learning = Learning::new(reach, made_by, ordered);
    let toolbox = Toolbox {
        details: Details::new(reach.session.world()),
        diagram: Diagram::default(),
        embedding: EmbeddingTool::default(),
        network: Network::new(reach.session.world()),
        script: ScriptPanel::new(learning.player.as_ref(), reach.session.now()),
        learning,
        promises: Promises::new(reach.session.world()),
        share: Share::new(reach),
        files: Files::default(),
        picture: PictureTool::default(),
        palette: PaletteTool::default(),
        menus: Menus::new(reach.on),
        events: Events::new(reach.session.world()),
        clients: ClientsPanel::default(),
        rules: RulesPanel::new(reach.session.world().setup()),
        first_things: FirstThings::new(reach.session.world()),
        learn_dialog: LearnDialog::new(reach),
        presenter: Presenter::new(reach),
        spoken: Spoken::default(),
        in_sight: InSight::default(),
        // After the script, which may have begun to play.
        host: Host::new(reach),
    };
    Box::new(toolbox)
}

/// Which field of the toolbox holds each panel.
macro_rules! panels {
    ($($panel:ident: $field:ident,)+) => {
        impl Toolbox {
            /// The state of a panel; `None` for the logs, which the run draws itself.
            fn panel_state(&self, panel: Panel) -> Option<&dyn PanelState> {
                match panel {
                    $(Panel::$panel => Some(&self.$field),)+
                    Panel::Logs => None,
                }
            }

            fn each_panel(
                &mut self,
                context: &mut Context,
                mut act: impl FnMut(Panel, &mut dyn PanelState, &mut Context),
            ) {
                $(act(Panel::$panel, &mut self.$field, context);)+
            }
        }
    };
}

panels! {
    Details: details,
    Events: events,
    Clients: clients,
    Network: network,
    Script: script,
    Promises: promises,
    Diagram: diagram,
    Rules: rules,
}

impl Toolbox {
    /// Sends the host page its events. Call it before a message can replace the run.
    fn notify_host(&mut self, context: &mut Context) {
        self.host.listen(context.reach, context.timeline, &mut self.learning);
    }

    /// Opens the counterexample that the Rules panel has found, if the user wants to watch it.
    fn watch_breach(&mut self, reach: &Reach) {
        if let Some((script, breach)) = self.rules.take_script() {
            // What else it breaks on the way does not stop it.
            let beginning = ScriptStart::watch(Rc::new(script), reach.session.run().cloned());
            reach.on.emit(ScriptStart { breach, ..beginning }.order().into());
        }
    }
}

impl Tools for Toolbox {
    fn handle(&mut self, context: &mut Context, event: RunEvent) -> bool {
        let Context { reach, timeline, safety } = context;
        match event {
            RunEvent::BeforeFrame(passed) => {
                let driven = self.drive(context, passed);
                self.begin_lines(context);
                return driven;
            }
            RunEvent::AfterFrame(passed) => {
                timeline.keep_journal(reach.session);
                self.notify_host(context);
                self.spoken.pass(passed);
            }
            RunEvent::BeforeStep => {
                return !reach.session.is_past() && (self.learning.step(reach) || self.network.step(reach));
            }
            RunEvent::AfterStep => return self.learning.waits(reach.session),
            RunEvent::Typed(typed) => {
                let found = self.palette.find(reach, timeline, typed);
                safety.after_change(reach);
                return found;
            }
            RunEvent::Key(command) => return self.key(context, command),
            RunEvent::Escape => return self.network.leave_mode() || self.presenter.leave(),
            RunEvent::Message(msg) => return self.react(context, msg),
            RunEvent::Changed => self.look(context),
            RunEvent::Paint => self.paint(context),
            RunEvent::LanguageChanged => self.retell(context),
            RunEvent::Dialog(dialog) => self.prepare_dialog(context, dialog),
            RunEvent::Reload => {
                let link = share::link(reach, &timeline.all(reach.session), self.learning.script().as_ref());
                browser::reload(link.as_deref());
                return true;
            }
        }
        false
    }

    fn view(&self, slot: Slot, on: &Callback<Msg>) -> Html {
        match slot {
            Slot::Panel(panel) => match self.panel_state(panel) {
                Some(state) => {
                    html! { <div key={panel as u64} class={state.class()} tabindex="0">{ state.view(on) }</div> }
                }
                None => Html::default(),
            },
            Slot::Dialog(dialog) => self.dialog(dialog, on),
            Slot::Timeline(timeline) => timeline.view(on),
            Slot::Banner(timeline, safety) => html! {
                <>
                    { invariants_panel::banner(safety, on) }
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
        self.network.overlay(ring, selection, on)
    }
}

impl Toolbox {
    /// Lets the first tool that drives the run advance it; `false` if none does.
    fn drive(&mut self, Context { reach, timeline, .. }: &mut Context, passed: f64) -> bool {
        // The past goes on as it went.
        let moved = self.presenter.advance(reach, timeline, passed)
            || self.palette.advance(reach, timeline, passed)
            || self.host.advance(reach, timeline, passed)
            || self.learning.go_on_again(reach, timeline)
            || !reach.session.is_past()
                && (self.learning.advance(reach, passed) || self.network.advance(reach, passed));
        let (scripted, tries) = (self.learning.under_way().is_some(), self.learning.tries());
        if !moved && (scripted || tries) {
            let past = reach.session.is_past();
            timeline.advance(reach, passed, scripted);
            // A script that waits for its reader still does.
            reach.playback.playing &=
                !(past && !reach.session.is_past() && self.learning.waits(reach.session));
        }
        if tries {
            // A challenge may violate safety properties on the way.
            reach.session.condone();
        }
        moved || scripted || tries
    }

    fn key(&mut self, context: &mut Context, command: Command) -> bool {
        if let Some(msg) = self.learning.key(command) {
            return self.react(context, &ToolMsg::Task(msg));
        }
        if command == Command::Present {
            return self.react(context, &ToolMsg::Presenter(PresenterMsg::Toggle));
        }
        if let Some(there) = self.events.key(context.reach, command, context.timeline) {
            return self.react(context, &ToolMsg::Timeline(there));
        }
        self.notify_host(context);
        false
    }

    fn react(&mut self, context: &mut Context, msg: &ToolMsg) -> bool {
        if let ToolMsg::Diagram(DiagramMsg::Point(point)) = msg {
            self.diagram.point(context.reach, context.timeline, *point);
            return false;
        }
        self.notify_host(context);
        match msg {
            ToolMsg::Diagram(msg) => self.diagram.react(context, msg),
            ToolMsg::Events(msg) => self.events.react(context, msg),
            ToolMsg::Invariants(msg) => {
                self.promises.react(context, msg);
                if self.learning.under_way().is_some() {
                    context.reach.on.emit(Msg::Show(Panel::Script));
                }
            }
            ToolMsg::Network(msg) => self.network.react(context, msg),
            ToolMsg::Rules(msg) => {
                self.rules.react(context, msg);
                self.watch_breach(context.reach);
            }
            ToolMsg::Script(msg) => self.script.react(context, msg),
            ToolMsg::Host(msg) => self.react_to_host(context, *msg),
            ToolMsg::Timeline(msg) => context.timeline.react(context.reach, msg),
            ToolMsg::Gesture(gesture) => self.network.draw(context.reach, gesture),
            // A run is kept as far as it has come, wherever it is looked at.
            ToolMsg::Share(msg @ ShareMsg::Shelf(_)) => {
                context.timeline.at_head(context.reach, |reach| self.share.react(reach, msg));
            }
            ToolMsg::Share(msg) => self.share.react(context.reach, msg),
            ToolMsg::File(msg) => self.files.doubt(msg),
            ToolMsg::Picture(msg) => self.picture.react(context.reach, context.timeline, msg),
            ToolMsg::Embedding(msg) => self.embedding.react(msg),
            ToolMsg::FirstThings(msg) => self.first_things.react(context.reach, *msg),
            ToolMsg::Learn(msg) => self.learn_dialog.react(context.reach, msg),
            ToolMsg::Task(msg) => {
                self.learning.react(context.reach, context.timeline, msg);
                context.safety.after_change(context.reach);
            }
            ToolMsg::Presenter(msg) => {
                let scripted = !context.reach.session.is_past() && self.learning.under_way().is_some();
                self.presenter.react(context.reach, context.timeline, scripted, *msg);
            }
            ToolMsg::Menu(msg) => self.menus.react(context.reach, msg),
            ToolMsg::Palette(msg) => {
                self.palette.react(context.reach, context.timeline, msg);
                context.safety.after_change(context.reach);
            }
        }
        true
    }

    fn look(&mut self, context: &mut Context) {
        self.begin_lines(context);
        self.notify_host(context);
        // What is out of sight costs nothing.
        let layout = *context.reach.layout;
        context.timeline.look_at_strip(context.reach);
        self.learning.look(context.reach, context.timeline);
        self.script.follow(self.learning.player.as_ref(), context.reach.session.now());
        self.each_panel(context, |panel, state, context| state.look(context, layout.in_sight(panel)));
        let Context { reach, timeline, .. } = context;
        self.share.look(reach);
        self.palette.look(reach);
        self.menus.look(reach);
        self.first_things.look(reach);
        self.in_sight.look(reach);
        self.spoken.look(reach, timeline.past(reach.session).journal);
    }

    fn paint(&mut self, context: &mut Context) {
        self.host.measure();
        context.timeline.paint(context.reach);
        self.learning.paint();
        self.each_panel(context, |_, state, context| state.paint(context));
    }

    fn retell(&mut self, context: &mut Context) {
        context.timeline.retell();
        self.learning.retell(context.reach);
        self.each_panel(context, |_, state, context| state.retell(context));
        self.share.retell(context.reach);
    }

    fn prepare_dialog(&mut self, Context { reach, timeline, .. }: &mut Context, dialog: Option<Dialog>) {
        if dialog == Some(Dialog::Share) {
            self.share.begin(reach, &timeline.all(reach.session), self.learning.script());
        }
        self.embedding.open(reach, self.learning.source(), dialog == Some(Dialog::Embed));
        self.picture.open(reach, timeline, dialog == Some(Dialog::Picture));
        self.palette.open(reach, dialog == Some(Dialog::Palette));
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
