//! An attempt at a challenge: evaluates the run as it progresses, and renders the card with goals, hints and
//! result.

use super::card::{Card, checklist_item, shows_links};
use super::next_task::{FinishedTask, next_button};
use super::{Score, progress_storage, saved_page_attempt, script_loading};
use crate::page::common::message::exits;
use crate::page::common::message::learn::{LearnMsg, LearnTab, TaskMsg};
use crate::page::common::message::script_start::{LoadedChallenge, ScriptStart};
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::Button;
use crate::page::timeline::emit_deferred;
use raftglass_embed::SCRIPT_END;
use raftglass_raft::ServerId;
use raftglass_script::script::{self, Attempt, Blocker, Judgement, Script};
use raftglass_sim::{Action, Invariant, Micros, Record, ReplayEnd, Violation, World};
use raftglass_text::learn::challenges as text;
use raftglass_text::learn::course::CHALLENGE_CONTROLS;
use raftglass_text::stage::actions::{self, ActionText};
use raftglass_text::timeline;
use raftglass_view::common::views;
use raftglass_view::learn::replay;
use raftglass_view::learn::scene::Scene;
use std::rc::Rc;
use yew::{Callback, Html, html};

/// Number of events evaluated before yielding to the browser, so that the page stays responsive.
const EVENTS_PER_SLICE: u64 = 5_000;

/// The learner's attempt at a challenge in the open run.
pub struct ChallengeTask {
    attempt: Attempt,
    /// The run that solved the challenge. The shown run lacks its later actions while the past is viewed.
    solving_run: Option<Record>,
    /// The numbers of actions and of reached goals at the last evaluation.
    progress: Option<(usize, usize)>,
    /// The number of actions for which `hints_fit` was computed.
    hints_checked_at: Option<usize>,
    pub view: ChallengeView,
}

/// The view model of a challenge's card.
#[derive(Clone, PartialEq)]
pub struct ChallengeView {
    pub loaded: Rc<LoadedChallenge>,
    judgement: Judgement,
    /// The number of actions in the best known solution.
    best_actions: usize,
    /// The number of hints shown.
    hints_shown: usize,
    /// Whether the solution that the hints describe still works. Only puzzles check that.
    hints_fit: bool,
    pub score: Option<Score>,
    /// Whether any action or event has happened since the start.
    begun: bool,
    /// The obstacle that keeps the run from its next goal, and the last position before it arose.
    blocker: Option<(Blocker, ReplayEnd)>,
    idle: Option<IdlePeriod>,
    /// Whether the cluster has a wrong rule, which the learner is to exploit without being told how.
    has_wrong_rule: bool,
    /// The latest violation of a property of Figure 3.
    damage: Option<Violation>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
/// A period without events that is too long for the user to wait out.
enum IdlePeriod {
    /// The leader's next heartbeat is far away. Holds the leader and its heartbeat interval.
    Leader(ServerId, Micros),
    /// No leader reaches a majority. Holds the minimum election timeout.
    Timers(Micros),
}

/// Virtual time without events above which the cluster counts as idle. At the default speed it takes nearly a
/// minute.
const IDLE_THRESHOLD: Micros = Micros::from_millis(1_000);

impl IdlePeriod {
    fn detect(world: &World) -> Option<IdlePeriod> {
        let (next, dials) = (world.next_event_at()?, world.dials());
        let idle = match views::leader(world).filter(|(leader, _)| reaches_majority(*leader, world)) {
            Some((leader, _)) => IdlePeriod::Leader(leader, dials.heartbeat),
            None => IdlePeriod::Timers(dials.election_timeout.min),
        };
        let (IdlePeriod::Leader(_, length) | IdlePeriod::Timers(length)) = idle;
        (next.since(world.now()) > IDLE_THRESHOLD && length > IDLE_THRESHOLD).then_some(idle)
    }
}

/// Returns whether a heartbeat of this leader would reach a majority.
fn reaches_majority(leader: ServerId, world: &World) -> bool {
    let (members, disconnected) = (world.members(), world.disconnected());
    let is_reachable = |server: &ServerId| {
        *server == leader
            || !disconnected.contains(*server)
                && !disconnected.contains(leader)
                && !world.cut(leader, *server)
    };
    members.iter().filter(is_reachable).count() >= members.majority()
}

/// Returns the latest violation of a property of Figure 3. The others are means, or consequences.
fn latest_damage(world: &World) -> Option<Violation> {
    world.violations().iter().rfind(|violation| violation.invariant <= Invariant::StateMachineSafety).copied()
}

impl ChallengeTask {
    /// Starts an attempt. Returns `None` if the challenge's script fails, either in its setup or in its
    /// solution.
    pub fn new(loaded: Rc<LoadedChallenge>) -> Option<Box<ChallengeTask>> {
        let (attempt, best_actions) =
            (loaded.challenge.attempt().ok()?, loaded.challenge.solution_length().ok()?);
        let view = ChallengeView {
            has_wrong_rule: replay::has_wrong_rule(&loaded.challenge.script.setup()),
            damage: None,
            loaded,
            judgement: Judgement::default(),
            best_actions,
            hints_shown: 0,
            hints_fit: true,
            score: None,
            begun: false,
            blocker: None,
            idle: None,
        };
        Some(Box::new(ChallengeTask {
            attempt,
            solving_run: None,
            progress: None,
            hints_checked_at: None,
            view,
        }))
    }

    pub fn handle_message(&mut self, run: &RunState, msg: &TaskMsg) {
        let loaded = || self.view.loaded.clone();
        let previous_run = || run.session.run().cloned();
        match msg {
            TaskMsg::Hint => self.view.hints_shown += 1,
            TaskMsg::Solution => {
                let script = loaded().challenge.script.clone();
                run.on.emit(
                    script_loading::solution_start(loaded(), script, previous_run()).into_request().into(),
                );
            }
            TaskMsg::ReplayCorrectly => match self.replay() {
                Some(script) => {
                    let until = replay::first_own_line(&script.lines);
                    let start = script_loading::solution_start(loaded(), script, previous_run());
                    run.on.emit(ScriptStart { at: SCRIPT_END, until, ..start }.into_request().into());
                }
                None => run.brief_notice(text::NO_DIFFERENCE),
            },
            TaskMsg::Restart => {
                run.on.emit(script_loading::challenge_start(loaded(), previous_run()).into_request().into())
            }
            _ => {}
        }
    }

    /// Returns the script that repeats the solved attempt on a correct cluster.
    fn replay(&self) -> Option<Script> {
        let start = script::run(&self.view.loaded.challenge.start()).ok()?;
        replay::with_rules_restored(self.solving_run.as_ref()?, &start, self.view.judgement.solved?)
    }

    pub fn refresh(&mut self, run: &mut RunState) {
        let was_solved = self.view.score.is_some();
        self.view.damage = latest_damage(run.session.world());
        if run.session.is_past() {
            // A blocker that arose later does not apply in the past.
            (self.view.blocker, self.view.idle, self.view.hints_fit) = (None, None, true);
            self.hints_checked_at = None;
        } else if self.judge(run.session.world()) {
            self.remember_work(run);
        } else {
            emit_deferred(run.on, TaskMsg::RunSlice);
        }
        if self.view.score.is_some() && !was_solved && !*run.panels_open {
            // The selection's card could hide the result.
            *run.selection = Selection::Nothing;
        }
    }

    fn remember_work(&mut self, run: &RunState) {
        let progress = (self.view.judgement.actions, self.view.judgement.reached);
        let is_reload = run
            .session
            .world()
            .record()
            .actions()
            .last()
            .is_some_and(|last| last.action == Action::ReloadAll);
        if !is_reload && self.progress.replace(progress).is_some_and(|before| before != progress) {
            saved_page_attempt::remember(run.session.run());
        }
    }

    /// Evaluates the run's next batch of events against the challenge's goals. Returns `false` if more
    /// remain.
    fn judge(&mut self, world: &World) -> bool {
        // An open run can always be replayed.
        if !self.attempt.follow(world.record(), world.events(), EVENTS_PER_SLICE).unwrap_or(true) {
            return false;
        }
        let view = &mut self.view;
        if view.judgement != *self.attempt.judgement() {
            view.judgement = self.attempt.judgement().clone();
            self.solving_run = view.judgement.solved.map(|_| world.record().clone());
            view.score = Score::of_challenge(&view.judgement, view.loaded.challenge.goals.len(), world);
            if let (Some(_), Some(card)) = (view.judgement.solved, view.loaded.card) {
                progress_storage::update_progress(|progress| progress.solve(card, view.judgement.actions));
            }
        }
        let actions = view.judgement.actions;
        if view.has_wrong_rule
            && view.hints_shown > 0
            && self.hints_checked_at.replace(actions) != Some(actions)
        {
            view.hints_fit = actions == 0 || self.attempt.fits_solution(&view.loaded.challenge);
        }
        view.begun = self.attempt.has_begun();
        view.blocker = self.attempt.blocker().cloned();
        let in_progress = view.begun && view.judgement.solved.is_none() && view.blocker.is_none();
        view.idle = if in_progress { IdlePeriod::detect(world) } else { None };
        true
    }
}

impl ChallengeView {
    pub fn scene(&self) -> Scene {
        Scene::of_challenge(&self.loaded.challenge, self.judgement.reached).with_damage(self.damage)
    }

    pub fn card(&self, on: &Callback<Msg>) -> Card {
        let ChallengeView { loaded, hints_shown, judgement, score, .. } = self;
        let (card, challenge) = (loaded.card, &loaded.challenge);
        let goals = challenge.goals.iter().enumerate();
        let is_lost =
            self.has_wrong_rule && self.blocker.as_ref().is_some_and(|(blocker, _)| blocker.is_final());
        let body = html! {
            <>
                <p>{ &challenge.task }</p>
                <ul class="goals" aria-label={text::GOALS}>
                    { for goals.map(|(index, item)| checklist_item((&item.text).into(), index < judgement.reached && !is_lost)) }
                </ul>
                <div>
                    { self.status() }
                    if let Some(score) = score {
                        { score.view() }
                    } else if !self.has_wrong_rule || self.blocker.is_none() {
                        <p class="hint">{ if self.has_wrong_rule && self.idle.is_some() { text::NO_TIMERS } else { CHALLENGE_CONTROLS } }</p>
                        if self.hints_fit {
                            { for challenge.hints.iter().take(*hints_shown).map(|hint| html! { <p class="needed">{ hint }</p> }) }
                        } else {
                            <p>{ text::HINTS_NEED_START }</p>
                        }
                    }
                </div>
            </>
        };
        let title = card.map(|card| card.title.into());
        Card {
            title: title.or_else(|| Some(challenge.script.title()?.to_owned().into())),
            subtitle: card.map(|card| card.difficulty().to_string()).unwrap_or_default(),
            body,
            buttons: self.buttons(on),
            ..Card::default()
        }
    }

    /// Returns `false` in a puzzle whose hints describe a state that is gone.
    fn shows_hints(&self) -> bool {
        self.hints_fit && !(self.has_wrong_rule && self.blocker.is_some())
    }

    fn status(&self) -> Html {
        let ChallengeView { judgement, best_actions, blocker, idle, .. } = self;
        if judgement.begins_otherwise {
            return html! { <p class="bad">{ text::BEGINS_OTHERWISE }</p> };
        }
        if let Some(action) = &judgement.forbidden {
            return html! { <p class="bad">{ text::forbidden(action) }</p> };
        }
        let class = if judgement.solved.is_some() { "verdict good" } else { "verdict" };
        html! {
            <>
                if let Some(violation) = &self.damage {
                    <p>{ raftglass_text::violation(violation).sentence }</p>
                }
                <p {class}>{ text::standing(judgement, *best_actions) }</p>
                if let Some((blocker, _)) = blocker {
                    <p class={if blocker.is_final() { "bad" } else { "" }}>{ text::hindrance(blocker) }</p>
                }
                { match idle.filter(|_| !self.has_wrong_rule) {
                    Some(IdlePeriod::Leader(leader, length)) => html! { <p>{ text::heartbeats_are_rare(leader, length) }</p> },
                    Some(IdlePeriod::Timers(length)) => html! { <p>{ text::timers_are_long(length) }</p> },
                    None => Html::default(),
                } }
            </>
        }
    }

    /// Renders the button that removes the obstacle to the next goal or ends an idle period, if there is one.
    fn remedy_button(&self, on: &Callback<Msg>) -> Html {
        let button = |text: ActionText, server, action| {
            Button { name: text.name(server).into(), ..Button::new(text.label, Msg::Act(action)) }.view(on)
        };
        match (&self.blocker, self.idle) {
            (Some((Blocker::ReadThroughLog { server, key }, _)), _) => {
                button(actions::READ, *server, Action::Read { server: *server, key: key.clone() })
            }
            (Some((_, before)), _) => {
                let back = TimelineMsg::SeekPlace(*before).into();
                Button::new(text::GO_BACK, back).primary().view(on)
            }
            (None, Some(IdlePeriod::Leader(server, _))) if !self.has_wrong_rule => {
                button(actions::TIME_OUT, server, Action::Timeout { server })
            }
            (None, _) => Html::default(),
        }
    }

    /// Returns the button that opens the next task. Until the challenge is solved, it offers to skip it, unless
    /// another button offers a way out.
    fn next_button(&self) -> Option<Button> {
        let next = next_button(FinishedTask::Challenge(self.loaded.card?))?;
        let is_solved = self.judgement.solved.is_some();
        let has_remedy = self.blocker.is_some() || self.judgement.forbidden.is_some();
        match is_solved {
            // The replay comes first, and ends with the same button.
            true if self.has_wrong_rule => Some(Button::new(next.label, next.msg)),
            true => Some(next),
            false => (!has_remedy).then(|| Button::new(text::SKIP, next.msg)),
        }
    }

    fn buttons(&self, on: &Callback<Msg>) -> Html {
        let ChallengeView { loaded, judgement, hints_shown, .. } = self;
        let hint_count = loaded.challenge.hints.len();
        let solved = judgement.solved.is_some();
        let button = |label, msg: TaskMsg| Button::new(label, msg.into()).view(on);
        html! {
            <>
                if judgement.forbidden.is_some() {
                    { Button::new(timeline::UNDO, TimelineMsg::Undo.into()).primary().view(on) }
                }
                { self.remedy_button(on) }
                if (judgement.begins_otherwise || self.begun && !solved) && !exits::can_start_again() {
                    { button(text::START_AGAIN.to_string(), TaskMsg::Restart) }
                }
                if !solved && *hints_shown < hint_count && self.shows_hints() {
                    { button(text::hint(hints_shown + 1, hint_count), TaskMsg::Hint) }
                }
                if solved && self.has_wrong_rule {
                    { Button::new(text::REPLAY, TaskMsg::ReplayCorrectly.into()).primary().view(on) }
                } else if solved || *hints_shown == hint_count {
                    { button(text::WATCH_SOLUTION.to_string(), TaskMsg::Solution) }
                }
                if solved && !self.has_wrong_rule && shows_links() {
                    { Button::new(text::ALL_CHALLENGES, LearnMsg::ShowTab(LearnTab::Challenges).into()).view(on) }
                }
                { for self.next_button().map(|next| next.view(on)) }
            </>
        }
    }
}
