//! Makes the reader's moves, remembers what they have seen and answered, and checks the page after each.

use super::cases::{Case, Route, load};
use super::moves::Move;
use super::playable;
use super::tab::Tab;
use super::truth::FigureCheck;
use raftglass_practice::student_result::{Reached, check_named};
use raftglass_script::script::{self, Line, PlayerState};
use raftglass_sim::{Dials, Digest, Micros, ReplayEnd};
use raftglass_view::learn::host_events::HostEvent;
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::learn::player::Player;
use raftglass_view::learn::step::{StepContent, StepView};
use std::collections::BTreeMap;

/// The description of the first check that fails.
pub type Verdict = Result<(), &'static str>;

/// Maximum number of frames between two steps: four seconds of virtual time.
const PATIENCE: usize = 200;
const MAX_STEPS: usize = 100;

pub fn check(holds: bool, failure: &'static str) -> Verdict {
    if holds { Ok(()) } else { Err(failure) }
}

pub struct Reader {
    pub tab: Tab,
    /// The number of the chosen answer, by the question's line, in this attempt.
    answers: BTreeMap<usize, usize>,
    /// The cluster beside which each note first appeared, by its run and line.
    pictures: BTreeMap<(u64, usize), Digest>,
    figure: Option<FigureCheck>,
}

impl Reader {
    pub fn new(case: &Case) -> Reader {
        let tab = Tab::new(case, load(&case.file));
        Reader { figure: FigureCheck::of(&tab), tab, answers: BTreeMap::new(), pictures: BTreeMap::new() }
    }

    fn step(&self) -> StepView {
        self.tab.learning.shown_step().cloned().unwrap_or_default()
    }

    fn player(&self) -> Option<&Player> {
        self.tab.learning.player.as_ref()
    }

    fn is_running(&self) -> bool {
        self.player().is_some_and(|player| !player.is_over())
    }

    fn is_demonstration(&self) -> bool {
        self.player().is_some_and(|player| player.mistake_of().is_some() || player.solution_of().is_some())
    }

    pub fn make(&mut self, next: Move) -> Verdict {
        self.apply(next)?;
        self.check_script()?;
        self.check_card()?;
        self.check_figure()?;
        self.check_answers()
    }

    fn check_figure(&mut self) -> Verdict {
        let Some(figure) = &mut self.figure else { return Ok(()) };
        playable::check_figure(&self.tab)?;
        figure.check(&self.tab)
    }

    pub fn make_unchecked(&mut self, next: Move) {
        let _ = self.apply(next);
    }

    fn apply(&mut self, next: Move) -> Verdict {
        let step = self.step();
        let is_challenge = self.tab.learning.challenge().is_some();
        match next {
            // At a question, this is Page Down, which reveals the answer.
            Move::Next if step.can_continue() || matches!(step.content, StepContent::Question { .. }) => {
                self.tab.send(TaskMsg::Continue);
            }
            Move::NextAndWait if step.can_continue() => self.next_and_wait()?,
            Move::Finish(_) if is_challenge => self.repeat_solution(),
            Move::Finish(choice) => self.read_to_end(choice)?,
            Move::Back if step.has_previous => super::going_back::press_back(&mut self.tab)?,
            Move::Return if step.diverged => {
                self.tab.send(TaskMsg::ReturnToScript);
                check(
                    !self.step().diverged && self.step().line == step.line,
                    "one press does not return to the step",
                )?;
            }
            Move::Answer(choice) => self.answer(choice)?,
            Move::Obey => {
                if let Some(prompted) = self.tab.learning.prompted().cloned() {
                    self.tab.act(prompted.action);
                }
            }
            Move::Act(verb, number) => {
                let is_applied =
                    verb.action(number, self.tab.world()).is_some_and(|action| self.tab.act(action));
                if is_applied && step.content != StepContent::Empty {
                    check(self.step().diverged, "a caption stands unmarked beside the reader's own cluster")?;
                    let has_normal_timers =
                        self.tab.world().dials().election_timeout == Dials::default().election_timeout;
                    check(
                        step.diverged || self.tab.playing && has_normal_timers,
                        "an action has no consequences",
                    )?;
                }
            }
            Move::Press(number) => playable::press(&mut self.tab, number)?,
            Move::Frames(count) => {
                for _ in 0..count {
                    self.tab.frame();
                    self.check_figure()?;
                }
            }
            Move::PlayPause => {
                self.tab.playing = !self.tab.playing;
                self.tab.refresh();
            }
            Move::Step => self.tab.step(),
            Move::Undo => drop(self.tab.navigate(|travel, session| travel.undo(session))),
            Move::Redo => drop(self.tab.navigate(|travel, session| travel.redo(session))),
            Move::Seek(percent) => self.tab.navigate(|travel, session| {
                let Micros(end) = travel.head(session, travel.viewed()).unwrap().now();
                travel.seek(session, travel.viewed(), ReplayEnd::Time(Micros(end * percent as u64 / 100)));
            }),
            Move::Branch(number) => self.tab.navigate(|travel, session| {
                let branch = travel.history().branches().nth(number).map(|branch| branch.id());
                travel.activate(session, branch.unwrap_or(travel.active()));
            }),
            Move::Hint if is_challenge => self.tab.send(TaskMsg::Hint),
            Move::Demonstration => self.toggle_demonstration(),
            Move::Language => self.tab.change_language(),
            Move::Reload => self.reload()?,
            Move::Reset if self.tab.browser.options.embed && !self.is_demonstration() => {
                self.answers.clear();
                self.tab.events.clear();
                self.tab.reset();
                let learning = &self.tab.learning;
                let has_script =
                    learning.challenge().is_some() || learning.script().as_ref() == Some(&self.tab.script);
                check(has_script, "`reset` forgets the figure's script")?;
            }
            _ => {}
        }
        Ok(())
    }

    /// Checks that the card's buttons lead to the end from here, and that the score is that of the result code.
    pub fn finish(&mut self) -> Verdict {
        self.read_to_end(0)?;
        self.check_answers()
    }

    fn next_and_wait(&mut self) -> Verdict {
        let is_live = self.player().is_some_and(Player::is_paused) && !self.step().revisited;
        self.tab.send(TaskMsg::Continue);
        let before = self.tab.world().digest();
        // The first frame may only check the expectations about the step.
        self.tab.play(2);
        let has_responded = !self.tab.playing || self.tab.world().digest() != before;
        check(has_responded || !is_live || self.tab.case.query == "panels=script", "Next responds late")?;
        self.wait()
    }

    fn wait(&mut self) -> Verdict {
        let mut frames = 0;
        while self.tab.playing && self.is_running() && !self.step().diverged {
            self.tab.frame();
            frames += 1;
            check(frames < PATIENCE, "the script hangs")?;
        }
        self.check_script()
    }

    fn read_to_end(&mut self, choice: usize) -> Verdict {
        for _ in 0..MAX_STEPS {
            let step = self.step();
            if step.can_continue() {
                self.next_and_wait()?;
            } else if matches!(step.content, StepContent::Question { .. }) {
                self.answer(choice)?;
            } else if step.diverged {
                self.tab.send(TaskMsg::ReturnToScript);
            } else if self.is_running() {
                self.tab.playing = true;
            } else {
                return self.check_score();
            }
            self.wait()?;
        }
        Err("the buttons do not lead to the end")
    }

    fn answer(&mut self, choice: usize) -> Verdict {
        let StepView { content: StepContent::Question { answers, .. }, revisited: false, .. } = self.step()
        else {
            return Ok(());
        };
        // An answer's index is the one-based number of the line before it.
        let Some((question, _)) = answers.first() else { return Ok(()) };
        let choice = choice % answers.len();
        self.tab.send(TaskMsg::Choose(answers[choice].0));
        if self.is_demonstration() {
            return Ok(());
        }
        check(self.answers.insert(*question, choice + 1).is_none(), "a question is asked twice")?;
        check(self.reports_of(*question) > 0, "an answer is not reported")
    }

    fn reports_of(&self, question: usize) -> usize {
        self.tab
            .events
            .iter()
            .filter(|event| matches!(event, HostEvent::Answer(answer) if answer.line == question))
            .count()
    }

    /// Plays the rest of the reference solution, if the reader has not left its path.
    fn repeat_solution(&mut self) {
        let solved = script::run(&self.tab.script).unwrap();
        let done = self.tab.world().record().actions().len();
        for placed in solved.record().actions().iter().skip(done) {
            self.tab.navigate(|travel, session| travel.pass(session, placed.at.since(session.now())));
            self.tab.session.ignore_past_violations();
            self.tab.act(placed.action.clone());
        }
        self.tab.navigate(|travel, session| travel.pass(session, solved.now().since(session.now())));
    }

    fn toggle_demonstration(&mut self) {
        let step = self.step();
        let has_mistake =
            step.content.is_final() && step.lesson.is_some_and(|lesson| lesson.mistake_path().is_some());
        if self.is_demonstration() {
            // A figure has only one run, so a solution has replaced the attempt.
            if self.tab.browser.options.embed && self.player().unwrap().solution_of().is_some() {
                self.tab.events.clear();
            }
            self.tab.send(TaskMsg::OpenPreviousRun);
        } else if has_mistake || self.tab.learning.challenge().is_some() {
            self.tab.send(TaskMsg::Solution);
        }
    }

    fn reload(&mut self) -> Verdict {
        let options = &self.tab.browser.options;
        let lines = &self.tab.script.lines;
        let has_questions = lines.iter().any(|line| matches!(line, Line::Question(_)));
        let has_prompts = lines.iter().any(|line| matches!(line, Line::Prompt(_)));
        let is_stored = self.tab.session.run().is_some() && options.at.is_none();
        let is_task = has_questions || has_prompts && !options.embed;
        let was_running = self.is_running() && !self.is_demonstration();
        let is_interrupted_figure = is_stored && was_running && options.embed;
        let position = self.player().filter(|player| player.is_paused()).map(Player::step);
        if !is_stored {
            self.answers.clear();
        }
        self.tab.reload();
        if is_stored && was_running && is_task {
            let is_resumed =
                self.player().is_some_and(|player| position.is_none_or(|step| step == player.step()));
            check(is_resumed, "a lesson loses its position")?;
        }
        check(
            !is_interrupted_figure || self.is_running() || self.tab.learning.has_card(),
            "a half-played figure cannot continue",
        )
    }

    fn check_script(&self) -> Verdict {
        let has_failed = |player: &Player| {
            player.stopped || matches!(player.script_player.state(), PlayerState::Failed(_))
        };
        check(!self.player().is_some_and(has_failed), "a correct script fails or stops")
    }

    fn check_card(&mut self) -> Verdict {
        let step = self.step();
        let world = self.tab.world();
        if let Some(view) = self.tab.learning.challenge() {
            let challenge = &view.loaded.challenge;
            let reached = challenge.judge(world.record(), world.events()).unwrap().reached;
            check(
                view.ticks() == reached || view.ticks() == 0 && view.blocker.is_some(),
                "the goals' ticks are of another moment",
            )?;
            let general_hints = view.hints_shown.min(challenge.hints.len().saturating_sub(1));
            return check(view.hints().len() >= general_hints, "a true hint is withdrawn");
        }
        if let Some((actions, loaded)) =
            step.solution.as_ref().zip(self.player().and_then(Player::solution_of))
        {
            let before = script::run(&loaded.challenge.start()).unwrap().record().actions().len();
            let ticks = actions.iter().filter(|(_, is_done)| *is_done).count();
            check(
                ticks <= world.record().actions().len().saturating_sub(before),
                "the solution's ticks are of another moment",
            )?;
        }
        if matches!(step.content, StepContent::Note(_)) && !step.is_earlier {
            let first = self.pictures.entry((self.tab.runs_opened, step.line)).or_insert(world.digest());
            check(*first == world.digest(), "a note stands unmarked beside another moment")?;
        }
        let has_button =
            step.can_continue() || step.diverged || matches!(step.content, StepContent::Question { .. });
        let waits_at_text = self.is_running()
            && self.player().is_some_and(|player| {
                player.is_paused() && *player.script_player.state() != PlayerState::AtViolation
            });
        check(has_button || !waits_at_text, "there is no way forward")
    }

    fn check_answers(&self) -> Verdict {
        check(
            self.answers.keys().all(|question| self.reports_of(*question) <= 1),
            "an answer is reported twice",
        )?;
        let codes: Vec<_> = self
            .tab
            .events
            .iter()
            .filter_map(|event| match event {
                HostEvent::Result(result) => Some(&result.marks.code),
                _ => None,
            })
            .collect();
        check(codes.windows(2).all(|pair| pair[0] != pair[1]), "a result is reported twice")?;
        if self.answers.is_empty() || self.is_demonstration() {
            return Ok(());
        }
        let choices = self.player().map(Player::choices).unwrap_or_default();
        check(choices.iter().filter(|choice| **choice > 0).eq(self.answers.values()), "an answer is lost")
    }

    fn check_score(&self) -> Verdict {
        let Some(score) = self.step().score else { return Ok(()) };
        let name = match self.tab.case.route {
            Route::Linked | Route::Dropped => Some("custom"),
            _ => self.step().lesson.map(|lesson| lesson.name),
        };
        let verified = check_named(name, &self.tab.script, &score.code);
        check(
            verified == Ok(Reached::Answers(score.points, score.of)),
            "the score differs from that of its code",
        )
    }
}
