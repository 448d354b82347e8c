//! The learning state of the open run: the script that plays, its task, and the task's card.

mod messages;
mod resume;

use super::card::CardFocus;
use super::challenge::{ChallengeTask, ChallengeView};
use super::lesson_card::StepView;
use super::question::{QuestionTask, QuestionView};
use super::{Player, Score, orders, progress_storage};
use crate::page::browser::PageSession;
use crate::page::context::RunState;
use crate::page::message::Msg;
use crate::page::message::learning::TaskMsg;
use crate::page::message::script_start::{ScriptStart, Task};
use crate::page::timeline::Timeline;
use crate::page::widgets::part::{Part, part};
use raftglass_embed::{Panel, ScriptSource};
use raftglass_run::RunId;
use raftglass_run::travel::Travel;
use raftglass_script::script::Script;
use raftglass_sim::Micros;
use raftglass_text::challenges::{self, ChallengeCard};
use raftglass_text::{lessons, practising, scripts};
use raftglass_view::kit::keys::Command;
use raftglass_view::learn::progress::TaskNote;
use resume::{reload_challenge, resume_task};
use std::borrow::Cow;
use std::rc::Rc;
use yew::{Callback, Html, html};

#[derive(Default)]
pub struct Learning {
    pub player: Option<Player>,
    task: Option<OpenTask>,
    /// The script that produced this run, if the run came from a shared link or file.
    made_by: Option<Script>,
    /// Whether the card offers to play that script from its beginning.
    offers_replay: bool,
    step: Option<StepView>,
    /// The lesson's last stored position: the step, and whether it is over.
    saved_step: Option<(usize, bool)>,
    focus: CardFocus,
    /// Whether a task has changed the cluster (slow timers, crashes), so that it has to be restored afterwards.
    needs_recovery: bool,
}

/// A task that has state beyond its script. A lesson's state is all in the [`Player`].
enum OpenTask {
    Challenge(Box<ChallengeTask>),
    Question(QuestionTask),
}

impl Learning {
    /// For a run that has just opened: resumes its shared script, starts the `ordered` one, or resumes its stored task.
    pub fn new(run: &mut RunState, made_by: Option<Script>, ordered: Option<Rc<ScriptStart>>) -> Learning {
        let resumed = made_by.as_ref().and_then(|script| Player::resume(script, run.session));
        let mut learning = Learning { offers_replay: made_by.is_some(), made_by, ..Learning::default() };
        if let Some(player) = resumed {
            run.playback.playing &= !player.waits();
            learning.start(player, run);
        } else if let Some(start) = ordered {
            run.playback.playing = start.plays || start.at > Micros::ZERO;
            learning.start(Player::begin(run.session, &start), run);
        } else if let Some(id) = run.session.run().cloned() {
            resume_task(&id, run);
        }
        learning
    }

    fn start(&mut self, player: Player, run: &RunState) {
        // In a lesson, the script panel would reveal the answers.
        if player.start.shows_panel && !player.is_lesson() {
            run.on.emit(Msg::Show(Panel::Script));
        }
        let task = player.start.task.as_ref();
        if let Some((id, note)) = run.session.run().zip(task.and_then(note_of)) {
            progress_storage::save_task(id, &note);
        }
        self.task = match task {
            Some(Task::Challenge(posed)) => ChallengeTask::new(posed.clone()).map(OpenTask::Challenge),
            Some(Task::Question(posed)) => {
                Some(OpenTask::Question(QuestionTask::new(posed.clone(), run, &mut self.focus)))
            }
            _ => None,
        };
        // A lesson that was shared at its end keeps its cluster as it is.
        self.needs_recovery = player.teaches() && !player.has_ended();
        self.player = Some(player);
    }

    /// The script that produced the run, if any.
    pub fn script(&self) -> Option<Script> {
        self.player.as_ref().map(Player::script).or_else(|| self.made_by.clone())
    }

    /// The script for an embed: a built-in one by its URL, any other as text.
    pub fn source(&self) -> Option<ScriptSource> {
        let lesson = self.player.as_ref().and_then(Player::lesson);
        let listed = lesson.map(|lesson| lessons::address_of(lesson.name));
        let listed = listed.or_else(|| Some(challenges::address_of(self.built_in_challenge()?.name)));
        listed.map(ScriptSource::Url).or_else(|| Some(ScriptSource::Text(self.script()?.to_string())))
    }

    /// The task's result for the host page, once there is one: the kind of task, its name, and the score.
    pub fn reached(&self) -> Option<(&'static str, Option<Cow<'static, str>>, Score)> {
        Some(match &self.task {
            Some(OpenTask::Challenge(challenge)) => {
                let name = challenge.view.posed.card.map(|card| card.name.into());
                ("challenge", name, challenge.view.marks.clone()?)
            }
            Some(OpenTask::Question(question)) => {
                let name = Some(question.view.posed.wanted.to_string()).filter(|name| !name.is_empty());
                ("practice", name.map(Cow::Owned), question.view.marks.clone()?)
            }
            None => {
                let player = self.player.as_ref()?;
                ("lesson", player.lesson().map(|lesson| lesson.name.into()), player.marks()?)
            }
        })
    }

    /// Whether the script is still fast-forwarding to its start position.
    pub fn is_fast_forwarding(&self) -> bool {
        self.player.as_ref().is_some_and(Player::is_fast_forwarding)
    }

    fn built_in_challenge(&self) -> Option<&'static ChallengeCard> {
        match &self.task {
            Some(OpenTask::Challenge(challenge)) => challenge.view.posed.card,
            _ => None,
        }
    }

    /// Whether a challenge is open.
    pub fn tries(&self) -> bool {
        matches!(self.task, Some(OpenTask::Challenge(_)))
    }

    pub fn running_player(&mut self) -> Option<&mut Player> {
        self.player.as_mut().filter(|player| !player.is_over())
    }

    /// Whether the script is paused for its reader, who has not changed the run.
    pub fn waits(&mut self, session: &PageSession) -> bool {
        self.running_player().is_some_and(|player| player.waits() && player.diverged_at(session).is_none())
    }

    /// The running script, if the run is where it left it. Otherwise the script is stopped, unless the reader can return.
    fn active_player(&mut self, run: &RunState) -> Option<&mut Player> {
        let player = self.running_player()?;
        if player.fits(run.session) {
            return Some(player);
        }
        if player.diverged_at(run.session).is_none() {
            player.stopped = true;
        }
        None
    }

    /// Plays the script for one frame; `false` if none is running.
    pub fn advance(&mut self, run: &mut RunState, passed: f64) -> bool {
        let played = self.active_player(run).map(|player| player.advance(run, passed)).is_some();
        self.recover(run);
        played
    }

    /// Steps to the script's next event, action or line; `false` if none is running.
    pub fn step(&mut self, run: &mut RunState) -> bool {
        let played = self.active_player(run).map(|player| player.one_step(run.session)).is_some();
        self.recover(run);
        played
    }

    /// The task's keyboard shortcuts.
    pub fn key(&self, command: Command) -> Option<TaskMsg> {
        match &self.task {
            Some(OpenTask::Question(question)) => question.key(command),
            Some(OpenTask::Challenge(_)) => None,
            None => {
                let can_continue = self.step.as_ref().is_some_and(StepView::can_continue);
                (command == Command::Continue && can_continue).then_some(TaskMsg::GoOn)
            }
        }
    }

    pub fn refresh(&mut self, run: &RunState, timeline: &Timeline) {
        self.save_progress(run.session.run());
        let step = self.player.as_mut().and_then(|player| {
            player.refresh(run.session, timeline.past_access().open().map(Travel::active));
            let step = player.history.view(player.step_view())?;
            Some(StepView { diverged: player.diverged_at(run.session).is_some(), ..step })
        });
        self.step = match step {
            None if !self.offers_replay => None,
            step => Some(StepView { offers_replay: self.offers_replay, ..step.unwrap_or_default() }),
        };
        let ahead = self.is_fast_forwarding();
        match &mut self.task {
            Some(OpenTask::Challenge(challenge)) if !ahead => challenge.refresh(run),
            Some(OpenTask::Question(question)) => {
                question.refresh(
                    self.player.as_ref().map(|player| &player.performance),
                    run.session.has_new_violations(),
                );
            }
            _ => {}
        }
    }

    pub fn has_card(&self) -> bool {
        self.task.is_some() || self.step.is_some()
    }

    /// Moves the keyboard focus after the card is rendered.
    pub fn paint(&mut self) {
        if self.has_card() {
            self.focus.apply();
        }
    }

    /// Reloads the lesson or challenge after the language has changed.
    pub fn retranslate(&mut self, run: &RunState) {
        if let Some(card) = self.built_in_challenge() {
            reload_challenge(card, run.on);
        }
        // The file in the other language has the same steps.
        if let Some(player) = self.running_player()
            && let Some(mark) = player.bookmark()
        {
            let order = orders::lesson(mark, player.start.before.clone(), run.session.run().cloned());
            run.on.emit(order.into());
        }
    }

    /// Stores the lesson's position, in the learner's progress and beside the run.
    fn save_progress(&mut self, run: Option<&RunId>) {
        let reads =
            |player: &&Player| matches!(player.start.task, Some(Task::Lesson(_) | Task::OwnLesson(_)));
        let Some(player) = self.player.as_ref().filter(reads) else { return };
        let (step, over) = (player.step().0, player.is_over());
        if !player.waits() && !over || self.saved_step == Some((step, over)) {
            return;
        }
        self.saved_step = Some((step, over));
        let mark = player.bookmark();
        let own = || TaskNote::OwnLesson(step, player.choices());
        match run {
            Some(run) if over => progress_storage::finish_task(run),
            Some(run) => progress_storage::save_task(run, &mark.clone().map_or_else(own, TaskNote::Lesson)),
            None => {}
        }
        if let Some(mark) = mark.filter(|_| player.waits()) {
            progress_storage::update_progress(|progress| progress.read_to(mark, player.is_done()));
        }
    }

    /// Whether the run belongs to a task, and not to the user's own script.
    fn teaches(&self) -> bool {
        self.task.is_some() || self.player.as_ref().is_some_and(Player::teaches)
    }

    /// Restores the cluster to normal operation once the task is over.
    fn recover(&mut self, run: &mut RunState) {
        let ended = |player: &Player| player.has_ended() && !player.is_fast_forwarding();
        let over = self.task.is_none() && self.player.as_ref().is_none_or(ended);
        if self.teaches() && !over {
            self.needs_recovery = true;
        } else if !run.session.is_past() && std::mem::take(&mut self.needs_recovery) {
            for action in run.session.world().recovery() {
                // A disk that cannot be read keeps its server from starting.
                let _ = run.session.act(action);
            }
        }
    }

    pub fn card(&self, on: &Callback<Msg>) -> Html {
        let view = match &self.task {
            Some(OpenTask::Challenge(challenge)) => TaskView::Challenge(challenge.view.clone()),
            Some(OpenTask::Question(question)) if !self.is_fast_forwarding() => {
                TaskView::Question(question.view.clone())
            }
            _ if self.player.is_none() && self.step.is_none() => return Html::default(),
            _ => TaskView::Lesson(self.step.clone()),
        };
        part(TaskCard { view, on: on.clone() })
    }
}

#[derive(PartialEq)]
struct TaskCard {
    view: TaskView,
    on: Callback<Msg>,
}

#[derive(PartialEq)]
enum TaskView {
    /// `None` renders an empty live region: it has to exist before the first text for screen readers to announce that.
    Lesson(Option<StepView>),
    Challenge(ChallengeView),
    Question(QuestionView),
}

impl Part for TaskCard {
    fn view(&self) -> Html {
        let on = &self.on;
        let (name, live, card) = match &self.view {
            TaskView::Lesson(step) => (scripts::LESSON, true, step.as_ref().map(|step| step.card(on))),
            TaskView::Challenge(view) => (challenges::TITLE, true, Some(view.card(on))),
            // No live region: the focus moves to what is new.
            TaskView::Question(view) => (practising::TITLE, false, Some(view.card(on))),
        };
        html! {
            <section class="lesson" aria-label={name} aria-live={live.then_some("polite")}>
                { for card.map(|card| card.view(on)) }
            </section>
        }
    }
}

fn note_of(task: &Task) -> Option<TaskNote> {
    match task {
        Task::Lesson(mark) => Some(TaskNote::Lesson(mark.clone())),
        Task::OwnLesson(own) => own.read.clone().map(|(step, answers)| TaskNote::OwnLesson(step, answers)),
        Task::Challenge(posed) => posed.card.map(TaskNote::Challenge),
        Task::Question(posed) if posed.traced.is_empty() => {
            Some(TaskNote::Questions(posed.series.clone(), posed.length))
        }
        Task::Question(_) | Task::Solution(_) => None,
    }
}
