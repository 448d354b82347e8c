//! A playable figure: a challenge that runs by itself, and whose script names the buttons of its bar.

mod events;
mod outcome;
pub mod pace;
mod press;
mod repair;

pub(super) use outcome::Commentary;

use super::scene::Scene;
use super::score::Score;
use crate::common::views;
use crate::stage::quick_actions::next_command;
use crate::stage::service::ServiceView;
use raftglass_raft::{Entry, Index};
use raftglass_script::script::{
    BarAction, Button, Challenge, Concept, Line, ScriptPlayer, ServerRole, Step, WhyFailed,
};
use raftglass_sim::{Action, ActionError, Server, World};
use raftglass_text::learn::playable as text;
use raftglass_text::panels::scripts::describe_failure;
use raftglass_text::stage::{actions, disk, service};
use raftglass_text::{Sentence, term_badge};

/// The number of each log's newest entries that a screen reader gets.
const DESCRIBED_ENTRIES: u64 = 4;

/// The view model of everything but the figure's picture.
#[derive(Clone, PartialEq, Debug)]
pub struct PlayableView {
    pub sentence: Sentence,
    pub buttons: Vec<ButtonView>,
    pub goals: Vec<GoalView>,
    pub is_any_order: bool,
    /// The number of goals that the reader has reached.
    pub reached: usize,
    /// The number of goals that the solution has reached, while *Show me* has replaced the reader's cluster.
    pub shown: Option<usize>,
    pub hints: Vec<String>,
    pub hint_count: usize,
    pub is_dead_end: bool,
    /// Whether no majority runs, and no button can restart a server now.
    pub is_down: bool,
    pub score: Option<Score>,
    /// The picture in words, for screen readers.
    pub description: Vec<String>,
    pub is_playing: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GoalView {
    pub text: String,
    pub is_reached: bool,
    /// Whether the solution has reached the goal during *Show me*.
    pub is_shown: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ButtonView {
    pub label: String,
    /// The reason why the button cannot act now.
    pub refusal: Option<String>,
    /// Whether the solution is pressing the button.
    pub is_acting: bool,
    /// Whether the button invites the first press. After that, emphasis would be read as the way to the goal.
    pub is_primary: bool,
}

impl ButtonView {
    #[must_use]
    pub fn of(button: &Button, world: &World) -> ButtonView {
        let actions = button.actions(world);
        let label = match button.unlabelled() {
            None => button.name().to_owned(),
            Some(BarAction::Write) => text::write(next_command(world).trim_start_matches("set x ")),
            Some(BarAction::Read) => text::READ.to_string(),
            Some(BarAction::Crash) => actions::CRASH_LEADER.label.to_string(),
            Some(BarAction::Restart) => text::RESTART.to_string(),
            Some(BarAction::Partition) if matches!(actions.as_deref(), Ok([Action::HealAll])) => {
                text::HEAL.to_string()
            }
            Some(BarAction::Partition) => text::SPLIT.to_string(),
        };
        ButtonView {
            label,
            refusal: actions.err().map(|why| match why {
                // The list of the other messages is for the script's author.
                WhyFailed::NoSuchMessage { .. } => text::NO_MESSAGE.to_string(),
                // The picture shows a server in this role, so the button's own actions have used it up.
                WhyFailed::NoServer(role) if role.holder(world).is_some() => {
                    text::TOO_FEW_SERVERS.to_string()
                }
                WhyFailed::Action(ActionError::NotAPeer { server })
                    if ServerRole::Leader.holder(world) == Some(server) =>
                {
                    text::already_leads(server)
                }
                _ => describe_failure(&why),
            }),
            is_acting: false,
            is_primary: false,
        }
    }
}

/// Returns the index of the first goal without a tick, or the number of goals.
pub(super) fn first_open(ticks: &[bool]) -> usize {
    ticks.iter().take_while(|is_reached| **is_reached).count()
}

/// Returns the index of the line at which the solution sets out for a goal: its first press after it has reached
/// another goal, or else its first press.
pub(super) fn solution_start(challenge: &Challenge, goal: usize) -> Option<usize> {
    let mut world = challenge.script.world().ok()?;
    let mut player = ScriptPlayer::new(&challenge.script);
    let mut start = None;
    let mut reached_at_start = None;
    let mut previous_line = None;
    while player.run(1, &mut world) && player.ticks().get(goal) != Some(&true) {
        let line = player.line();
        let is_press = matches!(challenge.script.lines[line], Line::Step { step: Step::Press(_), .. });
        if is_press && previous_line != Some(line) && reached_at_start != Some(player.goals_reached()) {
            start = Some(line);
            reached_at_start = Some(player.goals_reached());
        }
        previous_line = Some(line);
    }
    start
}

pub(super) fn is_down(challenge: &Challenge, world: &World) -> bool {
    let running = world.servers().filter(|server| server.running().is_some()).count();
    let mut actions = challenge.buttons.iter().flat_map(|button| button.actions(world).unwrap_or_default());
    running < world.members().majority() && !actions.any(|action| matches!(action, Action::Restart { .. }))
}

/// Describes each server and client of the picture.
pub(super) fn description(world: &World, scene: &Scene) -> Vec<String> {
    let service = ServiceView::of(world, scene.service.clone());
    let mut lines = Vec::new();
    for view in views::on_the_ring(world) {
        let term = term_badge(view.term);
        let mut facts = vec![view.role().as_str()];
        if !scene.hides(Concept::Terms) {
            facts.push(&term);
        }
        let value = service.values.iter().find(|value| value.server == view.id);
        facts.extend(value.map(|value| value.label.as_str()).filter(|label| !label.is_empty()));
        let vote = view.vote.filter(|_| !scene.hides(Concept::Votes)).map(text::voted_for);
        facts.extend(vote.as_deref());
        lines.push(service::with_colon(&view.id.to_string(), &disk::list(&facts)));
    }
    if !scene.hides(Concept::Logs) {
        lines.extend(world.servers().map(|server| log_description(server, scene)));
    }
    let clients = service.clients.iter();
    lines.extend(
        clients.map(|client| service::client_description(&client.request(), client.server, &client.outcome)),
    );
    let sides = service.sides.iter();
    lines.extend(sides.map(|side| service::side_description(side.servers, &side.count, side.is_majority)));
    lines
}

/// Describes the newest entries of a server's log.
fn log_description(server: &Server, scene: &Scene) -> String {
    let log = server.log();
    let commit_index = server.raft().map_or(Index::ZERO, |raft| raft.commit_index());
    let first = Index(log.last_index().0.saturating_sub(DESCRIBED_ENTRIES)).next();
    let describe = |(index, entry): (Index, &Entry)| {
        let term = (!scene.hides(Concept::Terms)).then_some(entry.term);
        text::log_entry(index, &raftglass_text::command(&entry.payload), term, index <= commit_index)
    };
    text::log(server.id(), &log.iter_from(first).map(describe).collect::<Vec<_>>())
}
