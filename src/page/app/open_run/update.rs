//! The open run's message handler: actions, playback, selection and keyboard shortcuts.

use super::{BriefNotice, OpenRun, ShownReason};
use crate::page::app::tools::{self, RunEvent};
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::{LessonsMsg, Msg, Selection, ToolMsg};
use crate::page::common::tool_response::Response;
use crate::page::stage::action_bar::focus_command;
use crate::page::stage::last_command::refusal_message;
use crate::page::stage::narration::Request;
use raftglass_embed::{Dock, Layout, Panel};
use raftglass_raft::ServerId;
use raftglass_run::Refused;
use raftglass_sim::{Action, Micros, Outcome, Place};
use raftglass_view::common::keys::Command;
use raftglass_view::common::views;
use raftglass_view::stage::quick_actions::next_command;
use raftglass_view::stage::speed_slider;

/// Maximum virtual time that the step button advances if no notable event occurs. Equals the default maximum
/// election timeout.
const MAX_STEP_TIME: Micros = Micros::from_millis(300);

impl OpenRun {
    /// Handles a message. Returns whether the page has to be rendered again.
    pub fn handle_message(&mut self, msg: Msg) -> bool {
        if self.must_defer(&msg) {
            self.deferred.push(msg);
            return true;
        }
        self.age_notices(&msg);
        let actions = self.world().record().actions().len();
        match msg {
            Msg::Frame(elapsed_ms) => return self.frame(elapsed_ms),
            Msg::Unload => {
                self.session.save();
                self.save_introduction();
                self.timeline.retry_saving_branches(&mut self.session);
                return false;
            }
            Msg::Hover(hovered) => {
                return std::mem::replace(&mut self.hovered, hovered) != hovered;
            }
            Msg::PointAt(part) => return self.narrate(Request::PointAt(part)),
            Msg::StageSize(width, height) => return self.layout_ring(width, height),
            Msg::TimelineWork => {
                self.with_context(|context, _| context.timeline.run_scheduled_work(context.run))
            }
            Msg::Act(action) => self.act_for_user(&[action]),
            Msg::ActAll(actions) => self.act_for_user(&actions),
            Msg::Propose(command) => self.propose(&command),
            Msg::ProposeExample => self.propose(&next_command(self.world())),
            Msg::Read(server) => self.read(server),
            Msg::BriefNotice(text) => self.notice = Some(BriefNotice { text, age_ms: 0.0 }),
            Msg::SetTarget(target) => self.target = target,
            Msg::FocusCommandLine(server) => {
                self.target = Some(server);
                focus_command();
            }
            Msg::PlayPause => self.play_pause(),
            Msg::RetrySaving => self.retry_saving(),
            Msg::SaveAgain => self.save_again(),
            Msg::ContinueUnsaved => self.continue_unsaved(),
            Msg::Step => drop(self.step()),
            Msg::StepToNarration => self.step_to_narration(),
            Msg::ToggleWhy => self.toggle_why(),
            Msg::IntroductionNext => self.introduction_next(),
            Msg::IntroductionBack => self.introduction_back(),
            Msg::IntroductionAnswer(lost) => self.answer_introduction(lost),
            Msg::EndIntroduction => self.end_introduction(),
            Msg::Speed(speed) => self.playback.set_speed(speed),
            Msg::Select(selection) => self.select(selection),
            Msg::ShowPanel(panel) => {
                self.revealed_panel = Some(panel);
                self.set_panels(self.layout.with(panel), true);
            }
            Msg::ShowSection(panel, selector) => {
                self.revealed_section = Some(selector);
                return self.handle_message(Msg::ShowPanel(panel));
            }
            Msg::RaisePanel(panel) => self.set_panels(self.layout.with(panel), self.panels_open),
            Msg::TogglePanels => {
                self.revealed_panel = self.layout.front(Dock::Side).or(self.layout.front(Dock::Bottom));
                self.set_panels(self.layout, !self.panels_open);
            }
            Msg::SetLayout(layout) => self.set_panels(layout, true),
            Msg::Tool(msg) => return self.forward_to_tools(&msg),
            Msg::Key(command) | Msg::Command(command) => self.handle_key(command),
            // `App::handle_message` handles these.
            Msg::Open(_) | Msg::Url(_) | Msg::Progress(..) | Msg::StopOpening | Msg::LoadViews => {
                return false;
            }
            Msg::Import(_) | Msg::Trace(_) | Msg::Dialog(_) | Msg::DialogClosed | Msg::WriteRaft(_) => {
                return false;
            }
            Msg::Language(_) | Msg::Theme(_) | Msg::FollowHost(..) | Msg::EnableShortcuts(_) => return false,
            Msg::DeleteRuns(_) | Msg::RunsDeleted(_) | Msg::SavedRuns(_) | Msg::SavingResumed => {
                return false;
            }
            Msg::Outdated | Msg::Reload | Msg::Notice(_) | Msg::DismissNotice(_) => return false,
        }
        self.close_message_card(self.world().record().actions().len() != actions);
        self.session.flush();
        self.refresh_now();
        true
    }

    /// Refreshes all panels now, without the throttle.
    pub fn refresh_now(&mut self) {
        self.panels_age_ms = f64::INFINITY;
        self.refresh(0.0);
    }

    fn set_panels(&mut self, layout: Layout, open: bool) {
        (self.layout, self.panels_open) = (layout, open);
        self.docks_changed = true;
    }

    /// Closes a message's card once the user `has_acted`, and continues a run that the card has paused.
    fn close_message_card(&mut self, has_acted: bool) {
        self.resumes_after_card &= !self.panels_open && !self.playback.playing;
        if has_acted && !self.panels_open && matches!(self.selection, Selection::Message(_)) {
            self.selection = Selection::Nothing;
        }
        if !matches!(self.selection, Selection::Message(_)) {
            self.playback.playing |= std::mem::take(&mut self.resumes_after_card);
        }
    }

    /// Forwards a message to the tools. Returns whether anything has changed.
    fn forward_to_tools(&mut self, msg: &ToolMsg) -> bool {
        let changed = self.notify(RunEvent::Message(msg)) == Response::Changed;
        // After a button of its card, a task decides whether the run plays.
        self.resumes_after_card &= !matches!(
            msg,
            ToolMsg::Lessons(LessonsMsg::Task(
                TaskMsg::Continue | TaskMsg::Back | TaskMsg::ReturnToScript | TaskMsg::Choose(_)
            ))
        );
        if changed {
            self.session.flush();
            self.refresh_now();
        }
        changed
    }

    /// Applies the user's actions, unless a lesson is waiting for one.
    fn act_for_user(&mut self, actions: &[Action]) {
        if self.notify(RunEvent::BeforeActions(actions)) != Response::Handled {
            actions.iter().for_each(|action| self.act(action.clone()));
        }
    }

    /// Applies an action, or shows a notice with the reason why it was rejected.
    pub(super) fn act(&mut self, action: Action) {
        match (self.try_act(action.clone()), action) {
            (Err(error), _) => self.on.emit(Msg::BriefNotice(refusal_message(&error).into())),
            // The disk's card says why, and offers a repair.
            (Ok(Outcome::RefusedToStart), Action::Restart { server } | Action::Reload { server }) => {
                self.select(Selection::Disk(server))
            }
            _ => {}
        }
    }

    pub(super) fn try_act(&mut self, action: Action) -> Result<Outcome, Refused> {
        self.awaits_play |=
            self.session.is_past() || self.scene().is_some_and(|scene| scene.forbidden.is_some());
        self.with_context(|context, _| {
            let outcome = context.timeline.act(context.run, action);
            context.safety.after_change(context.run);
            outcome
        })
    }

    fn play_pause(&mut self) {
        self.playback.playing = !self.playback.playing;
        if self.playback.playing {
            // Another tab may have made space.
            self.retry_saving();
        } else {
            self.session.save();
        }
    }

    /// Shows or hides the reason behind the sentence (*Why?*). The run pauses while it is shown.
    fn toggle_why(&mut self) {
        if let Some(shown) = self.reason.take().filter(|shown| Some(shown.number) == self.narrated_number()) {
            self.playback.playing |= shown.was_playing;
        } else if let Some(number) = self.narrated_number() {
            let was_playing = std::mem::take(&mut self.playback.playing);
            self.narrate(Request::Stay);
            self.reason = Some(ShownReason { number, was_playing });
        }
    }

    /// Pauses and steps to the next event. Returns `false` if the run stops there, at a safety violation or
    /// because a script waits for the user.
    fn step(&mut self) -> bool {
        self.playback.playing = false;
        self.with_context(|context, notify| tools::step(context, notify))
    }

    /// Steps to the next sentence, or by one election timeout if there is none.
    fn step_to_narration(&mut self) {
        self.playback.playing = false;
        if self.narrate(Request::TellNext) {
            return;
        }
        let end = self.world().now().plus(MAX_STEP_TIME);
        loop {
            let before = self.world();
            let (events_before, place) = (before.notification_count(), Place::of(before));
            let can_continue = self.step();
            let world = self.session.world();
            let has_stop = Request::HasStop(world, events_before);
            let is_narrated = self.narration.as_mut().is_some_and(|narration| narration.handle(has_stop));
            if !can_continue || is_narrated || Place::of(world) == place {
                break;
            }
            if world.now() >= end {
                self.narrate(Request::Forget);
                break;
            }
        }
    }

    fn select(&mut self, selection: Selection) {
        // The selection takes the place of *Why?*.
        if self.reason().is_some() {
            self.toggle_why();
        }
        self.set_selection(selection);
        if selection != Selection::Nothing {
            self.layout = self.layout.raising(Panel::Details);
        }
    }

    fn set_selection(&mut self, selection: Selection) {
        // Pause, or the message would be delivered before it could be read.
        if matches!(selection, Selection::Message(_)) {
            self.resumes_after_card |= std::mem::take(&mut self.playback.playing);
        }
        // The lines of a disk get no event for the pointer when they disappear.
        self.hovered.take_if(|_| matches!(self.selection, Selection::Disk(_)));
        self.selection = selection;
    }

    fn handle_key(&mut self, command: Command) {
        if self.notify(RunEvent::Key(command)) == Response::Handled {
            return;
        }
        match command {
            Command::PlayPause => self.play_pause(),
            Command::Step => self.step_to_narration(),
            Command::NextEvent => drop(self.step()),
            Command::Faster | Command::Slower => {
                let speed = speed_slider::beside(self.playback.speed, command == Command::Faster);
                self.playback.set_speed(Some(speed));
            }
            Command::SelectServer(number) => self.select_server(ServerId::new(number)),
            Command::SelectLeader => {
                self.select_server(views::newest_leader(self.world()).map(|(leader, _)| leader))
            }
            Command::NextMessage => self.select_next_message(),
            Command::CommandLine => focus_command(),
            Command::Deselect if self.reason().is_some() => self.toggle_why(),
            Command::Deselect if self.notify(RunEvent::Escape) != Response::Handled => {
                self.selection = Selection::Nothing;
            }
            key => {
                let action =
                    self.tools.as_ref().zip(self.selection.subject()).and_then(|(tools, subject)| {
                        tools.action_for_key(subject, self.world(), &self.forbidden, key)
                    });
                action.map(|msg| self.handle_message(msg));
            }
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
}
