//! An attempt at a challenge: it is judged while the run continues, and its card shows the goals, hints and result.

use super::card::{Card, goal, next_challenge, shows_links};
use super::{Score, orders, progress_storage};
use crate::page::context::RunState;
use crate::page::message::Msg;
use crate::page::message::learning::{LearnMsg, LearnTab, TaskMsg};
use crate::page::message::script_start::{PosedChallenge, ScriptStart, Task};
use crate::page::message::timeline::TimelineMsg;
use crate::page::timeline::soon;
use crate::page::widgets::buttons::Button;
use raftglass_raft::ServerId;
use raftglass_script::script::{Attempt, Blocker, Judgement};
use raftglass_sim::{Action, Micros, ReplayEnd, World};
use raftglass_text::actions::{self, ActionText};
use raftglass_text::challenges::{self as words, ChallengeCard};
use raftglass_text::timeline;
use raftglass_view::kit::views;
use std::rc::Rc;
use yew::{Callback, Html, html};

/// How many events are judged in one slice, so that the page stays responsive.
const EVENTS_PER_SLICE: u64 = 5_000;

pub struct ChallengeTask {
    attempt: Attempt,
    pub view: ChallengeView,
}

#[derive(Clone, PartialEq)]
pub struct ChallengeView {
    pub posed: Rc<PosedChallenge>,
    judgement: Judgement,
    /// The number of actions in the solution.
    best: usize,
    /// How many hints are shown.
    hints: usize,
    pub marks: Option<Score>,
    /// Whether any action or event has happened since the start.
    begun: bool,
    /// What keeps the run from the next goal, and the last place before that.
    hindered: Option<(Blocker, ReplayEnd)>,
    quiet: Option<QuietTime>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
/// A stretch in which nothing happens by itself for so long that nobody should wait for it.
enum QuietTime {
    /// The leader's next heartbeat is far away; with the heartbeat interval.
    Leader(ServerId, Micros),
    /// There is no leader; with the shortest election timeout.
    Timers(Micros),
}

/// At the usual speed this is nearly a minute.
const LONG: Micros = Micros::from_millis(1_000);

impl QuietTime {
    fn of(run: &World) -> Option<QuietTime> {
        let (next, dials) = (run.next_event_at()?, run.dials());
        let quiet = match views::leader(run).filter(|(leader, _)| reaches_majority(*leader, run)) {
            Some((leader, _)) => QuietTime::Leader(leader, dials.heartbeat),
            None => QuietTime::Timers(dials.election_timeout.min),
        };
        let (QuietTime::Leader(_, length) | QuietTime::Timers(length)) = quiet;
        (next.since(run.now()) > LONG && length > LONG).then_some(quiet)
    }
}

/// Whether a heartbeat of this leader would reach a majority.
fn reaches_majority(leader: ServerId, run: &World) -> bool {
    let (members, apart) = (run.members(), run.disconnected());
    let hears = |server: &ServerId| {
        *server == leader || !apart.contains(*server) && !apart.contains(leader) && !run.cut(leader, *server)
    };
    members.iter().filter(hears).count() >= members.majority()
}

impl ChallengeTask {
    /// `None` for a challenge whose script fails before its start or its end.
    pub fn new(posed: Rc<PosedChallenge>) -> Option<Box<ChallengeTask>> {
        let (attempt, best) = (posed.challenge.attempt().ok()?, posed.challenge.solution_length().ok()?);
        let view = ChallengeView {
            posed,
            judgement: Judgement::default(),
            best,
            hints: 0,
            marks: None,
            begun: false,
            hindered: None,
            quiet: None,
        };
        Some(Box::new(ChallengeTask { attempt, view }))
    }

    pub fn react(&mut self, run: &RunState, msg: &TaskMsg) {
        let posed = || self.view.posed.clone();
        let before = || run.session.run().cloned();
        match msg {
            TaskMsg::Hint => self.view.hints += 1,
            TaskMsg::Solution => {
                let script = Rc::new(posed().challenge.script.clone());
                let task = Some(Task::Solution(posed()));
                let start = ScriptStart { task, shows_panel: false, ..ScriptStart::watch(script, before()) };
                run.on.emit(start.order().into());
            }
            TaskMsg::Again => run.on.emit(orders::challenge_start(posed(), before()).order().into()),
            _ => {}
        }
    }

    pub fn refresh(&mut self, run: &RunState) {
        if run.session.is_past() {
            // A later hindrance does not apply in the past.
            (self.view.hindered, self.view.quiet) = (None, None);
        } else if !self.judge(run.session.world()) {
            soon(run.on, TaskMsg::Work);
        }
    }

    /// Judges the next slice of the run; `false` if more remains.
    fn judge(&mut self, run: &World) -> bool {
        // An open run can always be replayed.
        if !self.attempt.follow(run.record(), run.events(), EVENTS_PER_SLICE).unwrap_or(true) {
            return false;
        }
        let view = &mut self.view;
        if view.judgement != *self.attempt.judgement() {
            view.judgement = self.attempt.judgement().clone();
            view.marks = Score::of_run(&view.judgement, view.posed.challenge.goals.len(), run);
            if let (Some(_), Some(card)) = (view.judgement.solved, view.posed.card) {
                progress_storage::update_progress(|progress| progress.solve(card, view.judgement.actions));
            }
        }
        view.begun = self.attempt.has_begun();
        view.hindered = self.attempt.blocker().cloned();
        let waits = view.begun && view.judgement.solved.is_none() && view.hindered.is_none();
        view.quiet = if waits { QuietTime::of(run) } else { None };
        true
    }
}

impl ChallengeView {
    pub fn card(&self, on: &Callback<Msg>) -> Card {
        let ChallengeView { posed, hints, judgement, marks, .. } = self;
        let (card, challenge) = (posed.card, &posed.challenge);
        let goals = challenge.goals.iter().enumerate();
        let body = html! {
            <>
                <p>{ &challenge.task }</p>
                <ul class="goals" aria-label={words::GOALS}>
                    { for goals.map(|(place, one)| goal((&one.text).into(), place < judgement.reached)) }
                </ul>
                <div>
                    { self.status() }
                    { marks.as_ref().map(Score::view).unwrap_or_default() }
                    { for challenge.hints.iter().take(*hints).map(|hint| html! { <p class="needed">{ hint }</p> }) }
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

    fn status(&self) -> Html {
        let ChallengeView { judgement, best, hindered, quiet, .. } = self;
        if judgement.begins_otherwise {
            return html! { <p class="bad">{ words::BEGINS_OTHERWISE }</p> };
        }
        if let Some(action) = &judgement.forbidden {
            return html! { <p class="bad">{ words::forbidden(action) }</p> };
        }
        let class = if judgement.solved.is_some() { "verdict good" } else { "verdict" };
        html! {
            <>
                <p {class}>{ words::standing(judgement, *best) }</p>
                if let Some((hindrance, _)) = hindered {
                    <p class={if hindrance.is_final() { "bad" } else { "" }}>{ words::hindrance(hindrance) }</p>
                }
                { match *quiet {
                    Some(QuietTime::Leader(leader, length)) => html! { <p>{ words::heartbeats_are_rare(leader, length) }</p> },
                    Some(QuietTime::Timers(length)) => html! { <p>{ words::timers_are_long(length) }</p> },
                    None => Html::default(),
                } }
            </>
        }
    }

    /// The button that gets past a hindrance or a quiet time.
    fn remedy_button(&self, on: &Callback<Msg>) -> Html {
        let button = |text: ActionText, server, action| {
            Button { name: text.name(server).into(), ..Button::new(text.label, Msg::Act(action)) }.view(on)
        };
        match (&self.hindered, self.quiet) {
            (Some((Blocker::ReadThroughLog { server, key }, _)), _) => {
                button(actions::READ, *server, Action::Read { server: *server, key: key.clone() })
            }
            (Some((_, before)), _) => {
                let back = TimelineMsg::Place(*before).into();
                Button::new(words::GO_BACK, back).main().view(on)
            }
            (None, Some(QuietTime::Leader(server, _))) => {
                button(actions::TIME_OUT, server, Action::Timeout { server })
            }
            (None, _) => Html::default(),
        }
    }

    fn buttons(&self, on: &Callback<Msg>) -> Html {
        let ChallengeView { posed, judgement, hints, .. } = self;
        let all = posed.challenge.hints.len();
        let solved = judgement.solved.is_some();
        let button = |word, msg: TaskMsg| Button::new(word, msg.into()).view(on);
        html! {
            <>
                if judgement.forbidden.is_some() {
                    { Button::new(timeline::UNDO, TimelineMsg::Undo.into()).main().view(on) }
                }
                { self.remedy_button(on) }
                if judgement.begins_otherwise || self.begun && !solved {
                    { button(words::START_AGAIN.to_string(), TaskMsg::Again) }
                }
                if !solved && *hints < all {
                    { button(words::hint(hints + 1, all), TaskMsg::Hint) }
                }
                if solved || *hints == all {
                    { button(words::WATCH_SOLUTION.to_string(), TaskMsg::Solution) }
                }
                if solved && shows_links() {
                    { Button::new(words::ALL_CHALLENGES, LearnMsg::Show(LearnTab::Challenges).into()).view(on) }
                    { for posed.card.and_then(ChallengeCard::next).map(|card| next_challenge(card).view(on)) }
                }
            </>
        }
    }
}
