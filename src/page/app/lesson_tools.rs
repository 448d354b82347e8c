//! The tools of the stage, extended by scripts, the course and the host page.

mod remote_control;

use super::stage_tools::{StageTools, reload_with_link};
use super::tools::{self, RunEvent, Slot, Status, Tools, downcast};
use crate::page::common::browser::{self, task_runs::Browser};
use crate::page::common::dom::url;
use crate::page::common::message::{Dialog, LessonsMsg, Msg, Selection, StageMsg, ToolMsg};
use crate::page::common::message::{exits, learn::TaskMsg, learn::TimeViewLoaded};
use crate::page::common::tool_response::Response;
use crate::page::common::widgets::memoized_component::part;
use crate::page::embedding::host::{Host, Hosted};
use crate::page::learn::board::BoardState;
use crate::page::learn::learn_dialog::LearnDialog;
use crate::page::learn::platform::with_task_run;
use crate::page::learn::playable::{self, FigureBar, InertPicture};
use crate::page::learn::task_card::CardState;
use crate::page::learn::time_view::TimeView;
use crate::page::learn::{card_keys, reload_position};
use crate::page::panels::panel::PanelContext;
use crate::page::stage::ring::Overlay;
use raftglass_embed::Panel;
use raftglass_script::script::Script;
use raftglass_sim::{Origin, World};
use raftglass_view::common::keys::Command;
use raftglass_view::learn::learning::Learning;
use raftglass_view::learn::playable::pace;
use raftglass_view::learn::player::Player;
use raftglass_view::learn::script_start::{ScriptStart, Task};
use raftglass_view::learn::task::TaskKind;
use raftglass_view::stage::geometry::Ring;
use std::rc::Rc;
use yew::{Callback, Html};

pub struct LessonTools {
    pub stage: StageTools,
    pub learning: Learning,
    pub learn_dialog: LearnDialog,
    pub board: BoardState,
    time_view: TimeView,
    pub card: CardState,
    picture: InertPicture,
    host: Host,
}

/// Extends the tools of the stage. `script_start` is a script to play in the run, and `source_script` the script
/// that produced a shared run.
pub fn extend(
    stage: Box<dyn Tools>,
    PanelContext { run, timeline, .. }: &mut PanelContext,
    source_script: Option<Script>,
    script_start: Option<Rc<ScriptStart>>,
) -> Option<Box<dyn Tools>> {
    Some(Box::new(LessonTools {
        stage: downcast(stage)?,
        learning: with_task_run(run, timeline, |run| Learning::new(run, source_script, script_start)),
        board: BoardState::default(),
        time_view: TimeView::default(),
        card: CardState::default(),
        picture: InertPicture::default(),
        learn_dialog: LearnDialog::default(),
        // Must be created after `Learning`, whose script may have started playing.
        host: Host::new(run),
    }))
}

impl Tools for LessonTools {
    fn handle(&mut self, context: &mut PanelContext, event: RunEvent) -> Response {
        let PanelContext { run, timeline, .. } = context;
        let has_only_buttons = self.learning.playable().is_some() && !*run.panels_open;
        match event {
            RunEvent::Key(command) if has_only_buttons && command != Command::PlayPause => {
                return Response::Handled;
            }
            // The figure's sentence is a live region.
            RunEvent::Narrated(_) if has_only_buttons => return Response::Proceed,
            RunEvent::BeforeFrame(elapsed_ms) => {
                let moved = self.stage.handle(context, event) == Response::Handled;
                return self.drive(context, elapsed_ms, moved);
            }
            RunEvent::AfterFrame(_) => {
                self.stage.handle(context, event);
                self.notify_host(context);
                return Response::Proceed;
            }
            RunEvent::BeforeStep => {
                let has_stepped = !run.session.is_past()
                    && (with_task_run(run, timeline, |run| self.learning.step(run))
                        || self.stage.network.step(run));
                return Response::handled_if(has_stepped);
            }
            RunEvent::AfterStep if self.learning.awaits_reader(run.session) => return Response::AwaitsUser,
            RunEvent::BeforeActions(actions) => {
                let is_handled = with_task_run(run, timeline, |run| self.learning.intercept(run, actions));
                if is_handled {
                    // The selection's card closes, together with the focused button.
                    self.card.focus = Default::default();
                }
                return Response::handled_if(is_handled);
            }
            RunEvent::Key(command) if card_keys::handle_key(command, self.card.keys(&self.learning)) => {
                return Response::Handled;
            }
            RunEvent::Key(_) => self.notify_host(context),
            RunEvent::Message(ToolMsg::Stage(msg)) => return self.handle_stage_message(context, msg),
            RunEvent::Message(ToolMsg::Lessons(msg)) => return self.handle_message(context, msg),
            RunEvent::Changed => {
                self.refresh(context);
                self.refresh_stage(context);
                return Response::Proceed;
            }
            RunEvent::Paint => {
                self.board.after_render();
                self.time_view.paint(run.session.now());
                self.host.watch_height(&self.learning);
                self.picture.set(has_only_buttons);
                self.card.after_render(&self.learning, run.playback.playing);
                card_keys::after_render();
            }
            RunEvent::LanguageChanged => with_task_run(run, timeline, |run| self.learning.retranslate(run)),
            RunEvent::Dialog(dialog) => self.learn_dialog.set_open(dialog == Some(Dialog::Learn)),
            RunEvent::Reload if self.reload_at_position().is_some() => return Response::Handled,
            RunEvent::Reload => return reload_with_link(context, self.learning.script().as_ref()),
            RunEvent::AfterStep
            | RunEvent::Message(ToolMsg::Panels(_))
            | RunEvent::Typed(_)
            | RunEvent::Escape
            | RunEvent::Applied
            | RunEvent::Narrated(_)
            | RunEvent::IntroductionEnded => {}
        }
        self.stage.handle(context, event)
    }

    fn status(&self) -> Status<'_> {
        let (task_kind, player) = (self.learning.kind(), self.learning.player.as_ref());
        Status {
            task_kind,
            scene: self.time_view.scene().or(self.learning.scene()),
            is_loading: self.time_view.is_loading(),
            sets_pace: self.learning.sets_pace(),
            is_staged: self.learning.is_staged(),
            plays_to_next_text: player.is_some_and(Player::plays_to_next_text),
            needs_panels: task_kind == Some(TaskKind::Rules)
                || player.is_some_and(|player| matches!(player.start.task, Some(Task::RulesRun))),
            ..self.stage.status()
        }
    }

    fn view(&self, slot: Slot, on: &Callback<Msg>) -> Html {
        match slot {
            Slot::Dialog(Dialog::Learn) => {
                super::lazy::loaded().course.map(|draw| draw(&self.learn_dialog, on)).unwrap_or_default()
            }
            Slot::TaskCard => self.card.view(&self.learning, on),
            Slot::OnStage(ring, _) if ring.is_hidden() => Html::default(),
            Slot::Board(..) if self.time_view.scene().is_some() => self.time_view.view(),
            Slot::Board(logs, marks) => {
                self.board.view(logs, marks.and_then(|marks| marks.subjects.reason.clone()))
            }
            Slot::FigureBar => match self.learning.playable() {
                Some(view) => part(FigureBar { view: view.clone(), on: on.clone() }),
                None => Html::default(),
            },
            _ => self.stage.view_with_scene(slot, self.learning.scene(), self.learning.prompted(), on),
        }
    }

    fn overlay(&self, ring: &Rc<Ring>, selection: Selection, on: &Callback<Msg>) -> Overlay {
        self.stage.overlay(ring, selection, on)
    }

    fn repeats_status(&self, origin: Origin, world: &World, ring: &Ring) -> bool {
        self.stage.repeats_status(origin, world, ring)
    }

    fn lay_out_board(&mut self, width: f64, height: f64) -> Option<Ring> {
        self.time_view.lay_out(width, height).or_else(|| self.board.lay_out(width, height))
    }
}

impl Hosted for LessonTools {
    fn host(&mut self) -> &mut Host {
        &mut self.host
    }

    fn learning(&mut self) -> &mut Learning {
        &mut self.learning
    }

    fn advance(&mut self, context: &mut PanelContext, elapsed_ms: f64) {
        tools::advance(context, elapsed_ms, |context, event| self.handle(context, event));
    }

    fn step(&mut self, context: &mut PanelContext) {
        tools::step(context, |context, event| self.handle(context, event));
    }

    fn notify_host(&mut self, context: &mut PanelContext) {
        self.host.send_updates(context.run, context.timeline, &mut self.learning);
    }

    fn handle_slide_key(&mut self, context: &mut PanelContext, key: &'static str) {
        self.route_slide_key(context, key);
    }
}

impl LessonTools {
    /// Lets the host page, the script or random faults advance the run by one frame, unless another tool has
    /// `moved` it.
    pub fn drive(&mut self, context: &mut PanelContext, elapsed_ms: f64, moved: bool) -> Response {
        let PanelContext { run, timeline, .. } = context;
        if self.learning.playable().is_some() && run.playback.automatic {
            run.playback.frame_speed = Some(pace::speed(run.session.world(), elapsed_ms));
        }
        let is_setting_up = self.learning.is_staged() && self.learning.is_fast_forwarding();
        // Lessons and random faults drive only the latest state. The past is replayed as recorded.
        let moved = moved
            || self.host.advance(run, timeline, elapsed_ms)
            || with_task_run(run, timeline, |run| self.learning.advance(run, elapsed_ms))
            || !run.session.is_past() && self.stage.network.advance(run, elapsed_ms);
        // Nobody sees the setup, in which a script crashes and restarts servers to write their disks.
        if is_setting_up {
            self.stage.live_region.skip(run);
        }
        let (scripted, in_challenge) = (self.learning.stops_replay(), self.learning.challenge().is_some());
        if !moved && (scripted || in_challenge) {
            let past = run.session.is_past();
            timeline.advance(run, elapsed_ms, scripted);
            // Pause on returning to the head if a script is waiting for the user there.
            run.playback.playing &=
                !(past && !run.session.is_past() && self.learning.awaits_reader(run.session));
        }
        <dyn Hosted>::release_held_lines(self, context);
        Response::handled_if(moved || scripted || in_challenge)
    }

    /// Passes a message to the tools of the stage, taking account of a running script.
    pub fn handle_stage_message(&mut self, context: &mut PanelContext, msg: &StageMsg) -> Response {
        self.notify_host(context);
        if let StageMsg::Presenter(msg) = msg {
            self.handle_presenter_message(context, *msg);
            return Response::Changed;
        }
        let response = self.stage.handle_message(context, msg);
        let is_on_stage = self.learning.scene().is_some() && !*context.run.panels_open;
        if matches!(msg, StageMsg::Invariants(_)) && self.learning.running_player().is_some() && !is_on_stage
        {
            context.run.on.emit(Msg::RaisePanel(Panel::Script));
        }
        response
    }

    fn handle_message(&mut self, context: &mut PanelContext, msg: &LessonsMsg) -> Response {
        self.notify_host(context);
        if matches!(msg, LessonsMsg::Task(_)) {
            playable::remember_focus();
        }
        match msg {
            LessonsMsg::Host(msg) => <dyn Hosted>::handle_host_message(self, context, *msg),
            LessonsMsg::Learn(msg) => self.learn_dialog.handle_message(context.run, msg),
            LessonsMsg::TimeView(TimeViewLoaded) => {}
            LessonsMsg::Task(TaskMsg::StartAgain) => self.start_again(context.run.on),
            LessonsMsg::Task(msg) => {
                with_task_run(context.run, context.timeline, |run| self.learning.handle_message(run, msg));
                self.card.handle_message(context.run, msg);
                context.safety.after_change(context.run);
            }
        }
        Response::Changed
    }

    /// Opens the task of a figure or saved page at its start.
    fn start_again(&self, on: &Callback<Msg>) {
        if let (Some(result), Some(_)) = (self.learning.result(), url::saved_task()) {
            on.emit(Msg::Notice(raftglass_text::learn::lessons::previous_code(&result.marks.code).into()));
        }
        if let Some(request) = exits::figure_task() {
            on.emit(request.into());
        }
    }

    /// Reloads the page at the current step of the URL's lesson. Returns `None` if that lesson is not open.
    fn reload_at_position(&self) -> Option<()> {
        reload_position::save(&self.learning.position_in_url_lesson(&Browser)?)?;
        browser::reload(None);
        Some(())
    }

    pub fn refresh(&mut self, context: &mut PanelContext) {
        with_task_run(context.run, context.timeline, |run| self.learning.continue_branch_start(run));
        self.card.refresh(&mut self.learning, context.run);
        <dyn Hosted>::release_held_lines(self, context);
        self.notify_host(context);
        if let Some(position) = self.learning.save_position(&Browser, context.run.session.run()) {
            self.host.send_position(&position);
        }
        with_task_run(context.run, context.timeline, |run| self.learning.refresh(run));
        *context.run.forbidden =
            self.learning.scene().and_then(|scene| scene.forbidden.clone()).unwrap_or_default();
        self.board.refresh(&self.learning, context.run.session.world());
        self.time_view.refresh(&self.learning, context.run, super::lazy::fetch_time_view);
        self.update_page_keys();
    }

    pub fn refresh_stage(&mut self, context: &mut PanelContext) {
        self.stage.refresh(context, self.learning.scene(), self.learning.is_staged());
    }
}
