//! The open run's update function: actions, commands, playback, selection and keyboard shortcuts.

use super::last_command::{CommandError, LastCommand, refused};
use super::{OpenRun, Reason};
use crate::page::command_line;
use crate::page::message::{Msg, Selection, ToolMsg};
use crate::page::tools::{self, RunEvent};
use raftglass_embed::{Layout, Panel};
use raftglass_node::kv;
use raftglass_raft::ServerId;
use raftglass_run::Refused;
use raftglass_script::script;
use raftglass_sim::{Action, Micros, Outcome, Place};
use raftglass_view::kit::actions::{message_buttons, server_buttons};
use raftglass_view::kit::keys::Command;
use raftglass_view::kit::views;
use raftglass_view::shell::speed_slider;
use raftglass_view::stage::narration::is_worth_telling;

/// How far a step goes where nothing is worth telling: as long as an election timeout takes at most, unless it was changed.
const QUIET: Micros = Micros::from_millis(300);

impl OpenRun {
    /// Returns whether the page has to be rendered again.
    pub fn react(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Frame(passed) => return self.frame(passed),
            Msg::Unload => {
                self.session.save();
                return false;
            }
            Msg::Hover(hovered) => {
                return std::mem::replace(&mut self.hovered, hovered) != hovered;
            }
            Msg::StageSize(width, height) => return self.arrange(width, height),
            Msg::Replay => self.with(|context, _| context.timeline.run_scheduled_work(context.run)),
            Msg::Act(action) => self.act(action),
            Msg::ActAll(actions) => actions.iter().for_each(|action| self.act(action.clone())),
            Msg::Propose(command) => self.propose(&command),
            Msg::Target(target) => self.target = target,
            Msg::TypeFor(server) => {
                self.target = Some(server);
                command_line::focus();
            }
            Msg::PlayPause => self.play_pause(),
            Msg::Step => drop(self.step()),
            Msg::StepToNarration => self.step_on(),
            Msg::Why => self.ask_why(),
            Msg::IntroductionNext => self.go_on(),
            Msg::IntroductionBack => self.go_back(),
            Msg::IntroductionAnswer(lost) => self.guess(lost),
            Msg::EndIntroduction => self.end_introduction(),
            Msg::Speed(speed) => self.playback.speed = speed,
            Msg::Select(selection) => self.select(selection),
            Msg::Show(panel) => self.rearrange(self.layout.with(panel)),
            Msg::Arrange(layout) => self.rearrange(layout),
            Msg::Tool(msg) => return self.tool(&msg),
            Msg::Key(command) | Msg::Command(command) => self.key(command),
            _ => return false,
        }
        self.session.flush();
        self.refresh_now();
        true
    }

    /// Refreshes all panels now, without the throttle.
    pub fn refresh_now(&mut self) {
        self.panels_age = f64::INFINITY;
        self.refresh(0.0);
    }

    fn rearrange(&mut self, layout: Layout) {
        self.layout = layout;
        self.docks_changed = true;
    }

    fn tool(&mut self, msg: &ToolMsg) -> bool {
        let changed = self.notify(RunEvent::Message(msg));
        if changed {
            self.session.flush();
            self.refresh_now();
        }
        changed
    }

    /// Applies an action, or shows a notice why it was refused.
    pub(super) fn act(&mut self, action: Action) {
        if let Err(not_possible) = self.try_to(action) {
            self.on.emit(Msg::Notice(refused(&not_possible)));
        }
    }

    fn try_to(&mut self, action: Action) -> Result<Outcome, Refused> {
        self.with(|context, _| {
            let outcome = context.timeline.act(context.run, action);
            context.safety.after_change(context.run);
            outcome
        })
    }

    fn play_pause(&mut self) {
        self.playback.playing = !self.playback.playing;
        if !self.playback.playing {
            self.session.save();
        }
    }

    /// Toggles the answer to *Why?*. The run pauses while it is open.
    fn ask_why(&mut self) {
        if let Some(shown) = self.reason.take().filter(|shown| shown.is_about(self.narrator.current())) {
            self.playback.playing |= shown.played;
        } else if let Some(number) = self.narrator.current().map(|event| event.number) {
            let played = std::mem::take(&mut self.playback.playing);
            self.narrator.stay();
            self.reason = Some(Reason { number, played });
        }
    }

    /// Steps to the next event; `false` if the run stops there.
    fn step(&mut self) -> bool {
        self.playback.playing = false;
        self.with(|context, notify| tools::step(context, notify))
    }

    /// Steps to the next narrated event, or by one election timeout if there is none.
    fn step_on(&mut self) {
        let end = self.world().now().plus(QUIET);
        loop {
            let before = self.world();
            let (events_before, place) = (before.happening_count(), Place::of(before));
            let goes_on = self.step();
            let world = self.world();
            let event = world.since(events_before).any(|happening| is_worth_telling(&happening.what));
            if !goes_on || event || Place::of(world) == place {
                break;
            }
            if world.now() >= end {
                return self.narrator.forget();
            }
        }
    }

    fn select(&mut self, selection: Selection) {
        self.point(selection);
        if selection != Selection::Nothing {
            self.layout = self.layout.raising(Panel::Details);
        }
    }

    fn point(&mut self, selection: Selection) {
        // A message is gone before it could be read: time stops for it.
        if matches!(selection, Selection::Message(_)) {
            self.playback.playing = false;
        }
        self.selection = selection;
    }

    pub(super) fn propose(&mut self, typed: &str) {
        let command = &*script::command(typed);
        let leader = || views::leader(self.world()).map(|(leader, _)| leader);
        self.last_command = match (command.parse::<kv::Proposal>(), self.target.or_else(leader)) {
            // What does not begin as a command may be something else that the page knows.
            (Err(kv::ParseError::UnknownVerb { .. }), _) if self.notify(RunEvent::Typed(typed)) => {
                LastCommand::Nothing
            }
            (Err(error), _) => LastCommand::Not(CommandError::NoCommand(error)),
            (Ok(_), None) => LastCommand::Not(CommandError::NoLeader(command.to_string())),
            (Ok(_), Some(server)) => self.propose_to(server, command),
        };
    }

    fn propose_to(&mut self, server: ServerId, command: &str) -> LastCommand {
        match self.try_to(Action::Propose { server, command: command.to_owned() }) {
            Ok(Outcome::Proposed { request, .. }) => LastCommand::Request(request),
            Ok(_) => LastCommand::Nothing,
            Err(refused) => LastCommand::Not(CommandError::Refused(command.to_string(), refused)),
        }
    }

    fn key(&mut self, command: Command) {
        if self.notify(RunEvent::Key(command)) {
            return;
        }
        self.with(|context, _| context.timeline.key(context.run, command));
        match command {
            Command::PlayPause => self.play_pause(),
            Command::Step => self.step_on(),
            Command::NextEvent => drop(self.step()),
            Command::Faster => self.playback.speed = speed_slider::beside(self.playback.speed, true),
            Command::Slower => self.playback.speed = speed_slider::beside(self.playback.speed, false),
            Command::SelectServer(number) => self.select_server(ServerId::new(number)),
            Command::SelectLeader => {
                self.select_server(views::leader(self.world()).map(|(leader, _)| leader))
            }
            Command::NextMessage => self.select_next_message(),
            Command::CommandLine => command_line::focus(),
            Command::Deselect if self.reason().is_some() => self.ask_why(),
            Command::Deselect if !self.notify(RunEvent::Escape) => {
                self.selection = Selection::Nothing;
            }
            other => self.act_on_selection(other),
        }
    }

    fn select_server(&mut self, server: Option<ServerId>) {
        if let Some(server) = server.filter(|server| self.world().server(*server).is_some()) {
            self.select(Selection::Server(server));
        }
    }

    fn select_next_message(&mut self) {
        let ids = || self.world().in_flight().map(|flight| flight.id);
        let next = match self.selection {
            Selection::Message(current) => ids().find(|id| *id > current).or_else(|| ids().next()),
            _ => ids().next(),
        };
        if let Some(next) = next {
            self.select(Selection::Message(next));
        }
    }

    /// Does the action that has this key, if the selection has one.
    fn act_on_selection(&mut self, key: Command) {
        let world = self.world();
        let buttons = match (self.selection, self.selection.server().and_then(|id| world.server(id))) {
            (Selection::Message(id), _) => {
                message_buttons(id, world.in_flight().any(|flight| flight.id == id && flight.held.is_some()))
            }
            (_, Some(server)) => server_buttons(server, world),
            _ => return,
        };
        if let Some((action, _)) = buttons.into_iter().find(|(_, row)| row.key == Some(key)) {
            self.act(action);
        }
    }
}
