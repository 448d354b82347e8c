//! The toolbox: owns all panels and tools of a run, and dispatches events and messages to them.

mod host_calls;
mod remote_control;

use super::details_scroller::DetailsScroller;
use super::embedding::EmbeddingTool;
use super::host::Host;
use super::live_region::LiveRegion;
use super::menu::Menus;
use super::palette::PaletteTool;
use super::presenter::Presenter;
use super::share::{self, Share};
use super::svg_export::SvgExportTool;
use super::{RunEvent, Slot, Tools};
use crate::page::learn::card_keys;
use crate::page::learn::learn_dialog::LearnDialog;
use crate::page::learn::learning::Learning;
use crate::page::learn::script_loading;
use crate::page::message::panels::DiagramMsg;
use crate::page::message::script_start::ScriptStart;
use crate::page::message::tools::{PresenterMsg, ShareMsg};
use crate::page::message::{Dialog, Msg, Selection, ToolMsg};
use crate::page::panels::all::Panels;
use crate::page::panels::invariants;
use crate::page::panels::panel::PanelContext;
use crate::page::run_state::RunState;
use crate::page::stage::annotations::Annotations;
use crate::page::stage::card::SelectionCard;
use crate::page::stage::effects::Effects;
use crate::page::stage::ring::Overlay;
use crate::page::widgets::download::DownloadFallback;
use crate::page::widgets::why;
use crate::page::{browser, saved_runs};
use raftglass_embed::Panel;
use raftglass_script::script::Script;
use raftglass_view::learn::scene::Scene;
use raftglass_view::learn::task::TaskKind;
use raftglass_view::shared_models::geometry::Ring;
use raftglass_view::shared_models::keys::Command;
use std::rc::Rc;
use yew::{Callback, Html, html};

pub struct Toolbox {
    panels: Panels,
    embedding: EmbeddingTool,
    learning: Learning,
    share: Share,
    files: DownloadFallback,
    picture: SvgExportTool,
    palette: PaletteTool,
    menus: Menus,
    card: SelectionCard,
    annotations: Annotations,
    effects: Effects,
    learn_dialog: LearnDialog,
    presenter: Presenter,
    host: Host,
    live_region: LiveRegion,
    details_scroller: DetailsScroller,
}

/// Creates the tools of an open run. `script_start` is a script to play in it, and `source_script` the script
/// that produced a shared run.
pub fn create_tools(
    context: &mut PanelContext,
    source_script: Option<Script>,
    script_start: Option<Rc<ScriptStart>>,
) -> Box<dyn Tools> {
    let run = &mut *context.run;
    run.session.run().into_iter().for_each(saved_runs::delete_disposable);
    let learning = Learning::new(run, source_script, script_start);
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
        picture: SvgExportTool::default(),
        palette: PaletteTool::default(),
        menus: Menus::new(run.on),
        card: SelectionCard::default(),
        annotations: Annotations::default(),
        effects: Effects::default(),
        learn_dialog: LearnDialog::default(),
        presenter: Presenter::new(run),
        live_region: LiveRegion::default(),
        details_scroller: DetailsScroller::default(),
        // Must be created after `Learning`, whose script may have started playing.
        host: Host::new(run),
    };
    Box::new(toolbox)
}

impl Toolbox {
    fn shows_panels(&self, run: &RunState) -> bool {
        *run.panels_open || self.has_text() && self.scene().is_none()
    }

    /// Sends the host page its events. Call it before a message can replace the run.
    fn notify_host(&mut self, context: &mut PanelContext) {
        self.host.send_updates(context.run, context.timeline, &mut self.learning);
    }

    /// Opens the counterexample that the Rules panel has found, if the user wants to watch it.
    fn watch_counterexample(&mut self, run: &RunState) {
        if let Some((script, breach)) = self.panels.rules.take_script() {
            let start = script_loading::rules_run_start(script, breach, run.session.run().cloned());
            let shows_panel = !self.panels.rules.is_exercise();
            run.on.emit(ScriptStart { shows_panel, ..start }.into_request().into());
        }
    }
}

impl Tools for Toolbox {
    fn handle(&mut self, context: &mut PanelContext, event: RunEvent) -> bool {
        let PanelContext { run, timeline, safety } = context;
        match event {
            RunEvent::BeforeFrame(elapsed_ms) => {
                let driven = self.drive(context, elapsed_ms);
                self.release_held_lines(context);
                return driven;
            }
            RunEvent::AfterFrame(elapsed_ms) => {
                timeline.update_journal(run.session);
                self.notify_host(context);
                self.live_region.advance(elapsed_ms);
            }
            RunEvent::BeforeStep => {
                return !run.session.is_past() && (self.learning.step(run) || self.panels.network.step(run));
            }
            RunEvent::AfterStep => return self.learning.awaits_reader(run.session),
            RunEvent::BeforeActions(actions) => return self.learning.intercept(run, timeline, actions),
            RunEvent::Typed(typed) => {
                let found = self.palette.run_typed(run, timeline, typed);
                safety.after_change(run);
                return found;
            }
            RunEvent::Key(command) => return self.handle_key(context, command),
            RunEvent::Escape => return self.panels.network.cancel_drawing() || self.presenter.leave(),
            RunEvent::Message(msg) => return self.handle_message(context, msg),
            RunEvent::Changed => self.refresh(context),
            RunEvent::Paint => self.paint(context),
            RunEvent::LanguageChanged => self.retranslate(context),
            RunEvent::Dialog(dialog) => self.prepare_dialog(context, dialog),
            RunEvent::Reload => {
                let link = share::link_fragment(
                    run,
                    &timeline.branch_heads(run.session),
                    self.learning.script().as_ref(),
                );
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
                    { self.panels.rules.card(on) }
                </>
            },
            Slot::Reason(decision) => why::reason_of(decision),
            Slot::OnStage(ring) => self.annotations.view(ring, self.scene(), self.learning.prompted()),
            Slot::TopLayer => {
                html! { <>{ self.card.view(self.scene(), self.learning.prompted(), on) }{ self.presenter.view(on) }{ self.menus.view(on) }{ self.live_region.view() }</> }
            }
        }
    }

    fn overlay(&self, ring: &Rc<Ring>, selection: Selection, on: &Callback<Msg>) -> Overlay {
        self.panels.network.overlay(ring, selection, on)
    }

    fn task_kind(&self) -> Option<TaskKind> {
        self.learning.kind()
    }

    fn has_text(&self) -> bool {
        self.learning.has_text() || self.panels.rules.is_exercise()
    }

    fn scene(&self) -> Option<&Scene> {
        self.learning.scene()
    }
}

impl Toolbox {
    /// Lets the first tool that controls playback (presenter, palette, host page, script or random faults)
    /// advance the run by one frame. Returns `false` if none does.
    fn drive(&mut self, PanelContext { run, timeline, .. }: &mut PanelContext, elapsed_ms: f64) -> bool {
        // Lessons and random faults drive only the latest state. The past is replayed as recorded.
        let moved = self.presenter.advance(run, timeline, elapsed_ms)
            || self.palette.advance(run, timeline, elapsed_ms)
            || self.host.advance(run, timeline, elapsed_ms)
            || self.learning.history_forward(run, timeline)
            || !run.session.is_past()
                && (self.learning.advance(run, elapsed_ms) || self.panels.network.advance(run, elapsed_ms));
        let (scripted, in_challenge) =
            (self.learning.running_player().is_some(), self.learning.has_challenge());
        if !moved && (scripted || in_challenge) {
            let past = run.session.is_past();
            timeline.advance(run, elapsed_ms, scripted);
            // Pause on returning to the head if a script is waiting for the user there.
            run.playback.playing &=
                !(past && !run.session.is_past() && self.learning.awaits_reader(run.session));
        }
        if in_challenge {
            // A challenge may violate safety properties on the way.
            run.session.ignore_past_violations();
        }
        moved || scripted || in_challenge
    }

    fn handle_key(&mut self, context: &mut PanelContext, command: Command) -> bool {
        if card_keys::handle_key(command) {
            return true;
        }
        if command == Command::Present {
            return self.handle_message(context, &ToolMsg::Presenter(PresenterMsg::Toggle));
        }
        if let Some(seek) = self.panels.events.handle_key(context.run, command, context.timeline) {
            return self.handle_message(context, &ToolMsg::Timeline(seek));
        }
        self.notify_host(context);
        false
    }

    fn handle_message(&mut self, context: &mut PanelContext, msg: &ToolMsg) -> bool {
        if let ToolMsg::Diagram(DiagramMsg::Hover(point)) = msg {
            self.panels.diagram.point(context.run, context.timeline, *point);
            return false;
        }
        self.notify_host(context);
        match msg {
            ToolMsg::Diagram(msg) => self.panels.diagram.handle_message(context, msg),
            ToolMsg::Events(msg) => self.panels.events.handle_message(context, msg),
            ToolMsg::Invariants(msg) => {
                self.panels.safety.handle_message(context, msg);
                let is_on_stage = self.scene().is_some() && !*context.run.panels_open;
                if self.learning.running_player().is_some() && !is_on_stage {
                    context.run.on.emit(Msg::ShowPanel(Panel::Script));
                }
            }
            ToolMsg::Network(msg) => self.panels.network.handle_message(context, msg),
            ToolMsg::Rules(msg) => {
                self.panels.rules.react(context, msg);
                self.watch_counterexample(context.run);
            }
            ToolMsg::Script(msg) => self.panels.script.handle_message(context, msg),
            ToolMsg::Host(msg) => self.handle_host_message(context, *msg),
            ToolMsg::Timeline(msg) => context.timeline.handle_message(context.run, msg),
            ToolMsg::Gesture(gesture) => self.panels.network.handle_gesture(context.run, gesture),
            // Save the run up to its head, whichever moment is shown.
            ToolMsg::Share(msg @ ShareMsg::RunSlot(_)) => {
                context.timeline.at_head(context.run, |run| self.share.handle_message(run, msg));
            }
            ToolMsg::Share(msg) => self.share.handle_message(context.run, msg),
            ToolMsg::File(msg) => self.files.set_file(msg),
            ToolMsg::Picture(msg) => self.picture.handle_message(context.run, context.timeline, msg),
            ToolMsg::Embedding(msg) => self.embedding.handle_message(msg),
            ToolMsg::Learn(msg) => self.learn_dialog.handle_message(context.run, msg),
            ToolMsg::Task(msg) => {
                self.learning.handle_message(context.run, context.timeline, msg);
                context.safety.after_change(context.run);
            }
            ToolMsg::Presenter(msg) => self.handle_presenter_message(context, *msg),
            ToolMsg::Menu(msg) => self.menus.handle_message(context.run, msg),
            ToolMsg::Palette(msg) => {
                self.palette.handle_message(context.run, context.timeline, msg);
                context.safety.after_change(context.run);
            }
        }
        true
    }

    fn refresh(&mut self, context: &mut PanelContext) {
        self.release_held_lines(context);
        self.notify_host(context);
        context.timeline.update_view_models(context.run);
        if let Some(position) = self.learning.save_position(context.run.session.run()) {
            self.host.send_position(&position);
        }
        self.learning.refresh(context.run, context.timeline);
        self.update_page_keys();
        self.panels.script.update_progress(self.learning.player.as_ref(), context.run.session.now());
        self.panels
            .rules
            .follow_player(self.learning.player.as_ref(), context.run.session.has_new_violations());
        let omits_staging = self.learning.kind().is_some_and(TaskKind::is_staged);
        // Hidden panels skip their work.
        let (layout, shows_panels) = (*context.run.layout, self.shows_panels(context.run));
        self.panels.each(|panel, state| state.refresh(context, shows_panels && layout.in_sight(panel)));
        let PanelContext { run, timeline, .. } = context;
        self.share.refresh(run);
        self.palette.refresh(run);
        self.menus.refresh(run);
        self.card
            .refresh(run.session.world(), if shows_panels { Selection::Nothing } else { *run.selection });
        self.annotations.refresh(run);
        self.details_scroller.refresh(run);
        self.live_region.refresh(run, timeline.past(run.session).journal, omits_staging);
    }

    fn paint(&mut self, context: &mut PanelContext) {
        self.host.watch_height();
        context.timeline.paint(context.run);
        self.learning.apply_focus();
        card_keys::after_render();
        self.card.place();
        self.effects.show(context.run, !self.shows_panels(context.run));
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
            self.share.begin(run, &timeline.branch_heads(run.session), self.learning.script());
        }
        self.embedding.open(run, self.learning.script_source(), dialog == Some(Dialog::Embed));
        self.picture.open(run, timeline, dialog == Some(Dialog::Picture));
        self.palette.open(run, dialog == Some(Dialog::Palette));
        self.learn_dialog.set_open(dialog == Some(Dialog::Learn));
    }

    fn dialog(&self, dialog: Dialog, on: &Callback<Msg>) -> Html {
        match dialog {
            Dialog::Share => self.share.view(on),
            Dialog::Picture => self.picture.view(on),
            Dialog::File => self.files.view(on),
            Dialog::Embed => self.embedding.view(on),
            Dialog::Palette => self.palette.view(on),
            Dialog::Learn => self.learn_dialog.view(on),
            Dialog::Help | Dialog::NewRun | Dialog::Panels | Dialog::Debug => Html::default(),
        }
    }
}
