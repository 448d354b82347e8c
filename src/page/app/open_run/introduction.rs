//! Drives the open run through the steps of the introduction.

use super::OpenRun;
use crate::page::app::lazy;
use crate::page::app::tools::RunEvent;
use crate::page::common::browser::PageSession;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::{browser, opening};
use crate::page::learn::introduction::IntroductionCard;
use crate::page::learn::next_task::{FinishedTask, next_button};
use crate::page::stage::narration::Request;
use raftglass_run::Persistence;
use raftglass_sim::Micros;
use raftglass_text::learn::introduction::Moment;
use raftglass_view::common::keys::Command;
use raftglass_view::learn::introduction::{Bookmark, FOLLOWED_BY_EYE, FirstMinute, LEAD, Pace, page_classes};
use raftglass_view::stage::narration::Beat;

/// The state of the introduction that a first visit shows.
pub struct Introduction {
    progress: FirstMinute,
    /// The earlier steps with the virtual times at which they began, for *Back*.
    history: Vec<(Moment, Micros)>,
    /// The virtual time at which the current step began.
    step_start: Micros,
    /// The reader's answer: whether the command is lost when the leader crashes.
    guess: Option<bool>,
    /// Whether `prefers-reduced-motion` is set, so that nothing moves while a card is read.
    reduced_motion: bool,
}

/// Maximum virtual time to fast-forward in search of the next step, in milliseconds.
const MAX_FAST_FORWARD_MS: u32 = 3_000;

/// The run note with the [`Bookmark`]. It is empty once the introduction has ended.
const BOOKMARK_NOTE: &str = "introduction-steps";

/// The run note that releases up to 0.9.1 have stored before the power cut: the number of actions after it.
const POWER_CUT_NOTE: &str = "introduction";

/// Returns the button that opens the first lesson, or `None` while no tools can be loaded.
fn lesson_button() -> Option<Button> {
    lazy::loaded().stage.and(next_button(FinishedTask::Introduction))
}

/// Returns the bookmark of a run that has just been reopened, unless it is outdated.
fn current_bookmark(session: &PageSession) -> Option<Bookmark> {
    let bookmark = Bookmark::read(&browser::run_note(session.run()?, BOOKMARK_NOTE)?)?;
    // Opening the run has added the restart.
    let actions = session.world().record().actions().len() as u64;
    (bookmark.actions.checked_add(1)? == actions).then_some(bookmark)
}

/// Returns whether the introduction was left before the power cut. Continuing it then needs the chunk `stage`.
pub fn was_left_before_power_cut(session: &PageSession) -> bool {
    current_bookmark(session).is_some_and(|bookmark| {
        !matches!(bookmark.steps.last(), Some((Moment::PowerCut | Moment::Restarted, _)))
    })
}

impl Introduction {
    /// Returns whether a click on the cluster counts as *Next*.
    pub fn continues_on_click(&self) -> bool {
        !self.progress.awaits_choice()
    }
}

impl OpenRun {
    pub fn start_introduction(&mut self) {
        opening::skip_idle_time(&mut self.session, LEAD);
        self.open_introduction(vec![(Moment::NoLeader, self.session.now())], None);
    }

    /// Continues the introduction if the page was left during it. Only the steps about the power cut keep the
    /// restart of the servers. The others continue only if `is_wanted`: after a reload, or on a visit whose URL asks
    /// for nothing else.
    pub fn resume_introduction(&mut self, is_wanted: bool) -> Option<()> {
        let (run, now) = (self.session.run()?, self.session.now());
        let actions = self.world().record().actions().len();
        if browser::run_note(run, POWER_CUT_NOTE) == Some(actions.to_string()) {
            return self.open_introduction(vec![(Moment::Restarted, now)], None);
        }
        let mut bookmark = current_bookmark(&self.session)?;
        match bookmark.steps.last()?.0 {
            Moment::PowerCut => bookmark.steps.push((Moment::Restarted, now)),
            Moment::Restarted => {}
            _ if is_wanted => {
                let discard_restart = lazy::loaded().stage?.discard_restart;
                self.with_context(|context, _| discard_restart(context, bookmark.past));
            }
            _ => return None,
        }
        self.open_introduction(bookmark.steps, bookmark.guess)
    }

    /// Stores the position in the introduction, for a reload.
    pub(super) fn save_introduction(&self) {
        let (Some(run), Some(introduction)) = (self.session.run(), &self.introduction) else { return };
        let mut steps = introduction.history.clone();
        steps.push((introduction.progress.moment(), introduction.step_start));
        let actions = self.timeline.past_access().head(&self.session).record().actions().len() as u64;
        let past = self.session.is_past().then(|| self.session.now());
        let bookmark = Bookmark { actions, past, guess: introduction.guess, steps };
        browser::set_run_note(run, BOOKMARK_NOTE, &bookmark.to_string());
    }

    /// Shows the last of the steps in `history`. Returns `None` if there is none.
    fn open_introduction(&mut self, mut history: Vec<(Moment, Micros)>, guess: Option<bool>) -> Option<()> {
        let (moment, step_start) = history.pop()?;
        self.playback.playing = true;
        let reduced_motion = web_sys::window()
            .and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok()?);
        self.introduction = Some(Introduction {
            progress: FirstMinute::at(moment, true),
            history,
            step_start,
            guess,
            reduced_motion: reduced_motion.is_some_and(|query| query.matches()),
        });
        self.save_introduction();
        Some(())
    }

    pub fn is_introducing(&self) -> bool {
        self.introduction.is_some()
    }

    pub(super) fn introduction_moment(&self) -> Option<Moment> {
        self.introduction.as_ref().map(|introduction| introduction.progress.moment())
    }

    /// Returns the last step. Only a saved run survives a reload.
    fn last_moment(&self) -> Moment {
        let has_invited = matches!(
            self.introduction_moment(),
            Some(Moment::PowerCut | Moment::Restarted | Moment::Rebuilt)
        );
        if has_invited || self.save_status == Persistence::Saved { Moment::Rebuilt } else { Moment::Read }
    }

    /// Returns the sentence of the reload's current beat, unless that is the result.
    fn beat_sentence(&self) -> Option<String> {
        let narration = self.narration.as_ref()?;
        narration.marks().subjects.beat.as_ref().filter(|view| view.beat != Beat::Result)?;
        narration.sentence()
    }

    fn is_asking(&self) -> bool {
        matches!(self.introduction_moment(), Some(Moment::Committed(..)))
    }

    /// Returns the page's CSS classes: `None` outside the introduction.
    pub fn introduction_class(&self) -> Option<&'static str> {
        self.introduction_moment().map(page_classes)
    }

    /// Maps shortcuts and selections to their meaning during the introduction. Other shortcuts end the
    /// introduction.
    pub fn map_introduction_msg(&mut self, msg: Msg) -> Msg {
        if !self.is_introducing() {
            return msg;
        }
        match msg {
            Msg::Key(Command::Continue | Command::PlayPause | Command::Step) => Msg::IntroductionNext,
            Msg::Key(Command::SelectServer(number @ (1 | 2))) if self.is_asking() => {
                Msg::IntroductionAnswer(number == 1)
            }
            // A wrong digit must not end the introduction.
            Msg::Key(Command::SelectServer(_)) if self.is_asking() => Msg::IntroductionNext,
            Msg::Key(Command::Back) => Msg::IntroductionBack,
            Msg::Key(Command::Deselect) => Msg::EndIntroduction,
            // There is no card during the introduction, so a click only advances it.
            Msg::Select(_) => Msg::Select(Selection::Nothing),
            Msg::Key(_) => {
                self.end_introduction();
                msg
            }
            _ => msg,
        }
    }

    pub fn end_introduction(&mut self) {
        if self.introduction.take().is_some() {
            if self.session.is_past() {
                self.with_context(|context, _| context.timeline.return_to_now(context.run));
            }
            if let Some(run) = self.session.run()
                && browser::run_note(run, BOOKMARK_NOTE).is_some()
            {
                browser::set_run_note(run, BOOKMARK_NOTE, "");
            }
            self.notify(RunEvent::IntroductionEnded);
            self.playback.playing = true;
        }
    }

    /// Handles *Next*, which does not pass the question, and opens the first lesson at the last step.
    pub(super) fn introduction_next(&mut self) {
        let Some(Introduction { progress, .. }) = &self.introduction else { return };
        self.playback.playing = true;
        match progress.moment() {
            _ if progress.is_unseen() => {}
            Moment::Committed(..) => {}
            Moment::Restarted if self.beat_sentence().is_some() => drop(self.narrate(Request::Hurry)),
            moment if moment == self.last_moment() => {
                self.on.emit(lesson_button().map_or(Msg::EndIntroduction, |button| button.msg))
            }
            // The reader watches what a choice causes, but does not wait for a step that would come anyway.
            _ => self.hurry_introduction(!progress.awaits_choice()),
        }
    }

    /// Records the reader's answer to the introduction's question, whether a command is `lost` when the
    /// leader crashes, and continues.
    pub(super) fn answer_introduction(&mut self, lost: bool) {
        if let Some(introduction) =
            self.introduction.as_mut().filter(|introduction| !introduction.progress.is_unseen())
        {
            introduction.guess = Some(lost);
            self.playback.playing = true;
            self.hurry_introduction(true);
        }
    }

    /// Shows the next step. If the run has not reached it, fast-forwards to it on a repeated press, or on the
    /// first one with `at_once`.
    fn hurry_introduction(&mut self, at_once: bool) {
        let Some(Introduction { progress, .. }) = &mut self.introduction else { return };
        let is_repeated = !progress.hurry();
        if !self.next_introduction_step(false) && (is_repeated || at_once) {
            self.skip_to_next_step();
        }
    }

    /// Shows the next step, or applies the action that leads to it. `automatic` is set unless the reader
    /// asked for it. Returns `false` if time has to pass first.
    fn next_introduction_step(&mut self, automatic: bool) -> bool {
        let (world, past) = (self.session.world(), self.session.is_past());
        let Some(introduction) = &mut self.introduction else { return false };
        let from = introduction.progress.moment();
        if introduction.progress.advance(automatic) {
            introduction.history.push((from, introduction.step_start));
            introduction.step_start = world.now();
            self.save_introduction();
            if from == Moment::PowerCut {
                // The beats begin with this step.
                self.narrate(Request::Reset);
            }
            return true;
        }
        // In the past, the recorded action is replayed instead.
        match introduction.progress.action(world).filter(|_| !past) {
            Some(action) => self.act(action),
            None => return false,
        }
        self.save_introduction();
        // A restart takes no time.
        if matches!(from, Moment::Read | Moment::PowerCut) {
            self.check_introduction();
            self.next_introduction_step(automatic);
        }
        true
    }

    /// Fast-forwards until the next step is reached, by at most `MAX_FAST_FORWARD_MS`.
    fn skip_to_next_step(&mut self) {
        let millisecond = 1e6 / f64::from(self.playback.speed.millionths());
        for _ in 0..MAX_FAST_FORWARD_MS {
            self.advance(millisecond);
            self.check_introduction();
            if self.next_introduction_step(false) {
                return;
            }
        }
    }

    pub(super) fn introduction_back(&mut self) {
        let Some(introduction) = &mut self.introduction else { return };
        let Some((moment, at)) = introduction.history.pop() else { return };
        (introduction.progress, introduction.step_start) = (FirstMinute::at(moment, false), at);
        self.with_context(|context, _| context.timeline.seek_to_time(context.run, at));
        self.save_introduction();
        self.playback.playing = true;
    }

    /// Checks whether the run has reached the introduction's next step.
    pub(super) fn check_introduction(&mut self) {
        if let Some(introduction) = &mut self.introduction {
            introduction.progress.refresh(self.session.world());
        }
    }

    /// Returns a frame's elapsed time scaled to the introduction's pace, and advances to the next step when
    /// that is due. Outside the introduction, returns `elapsed_ms` unchanged.
    pub(super) fn pace_introduction(&mut self, elapsed_ms: f64) -> f64 {
        let has_beat = self.beat_sentence().is_some();
        let recorded = self.timeline.past_access().head(&self.session).record().actions();
        let next_action = recorded.get(self.world().record().actions().len()).map(|next| next.at);
        let Some(Introduction { progress, reduced_motion, .. }) = &mut self.introduction else {
            return elapsed_ms;
        };
        let pace = progress.pass(elapsed_ms, self.session.world(), next_action, *reduced_motion);
        // The beats have their own pace.
        if progress.moment() == Moment::Restarted {
            return if !has_beat && self.next_introduction_step(true) { 0.0 } else { elapsed_ms };
        }
        let speed = match pace {
            Pace::GoOn if self.next_introduction_step(true) => 0,
            Pace::GoOn => FOLLOWED_BY_EYE,
            Pace::Pass(speed) => speed,
        };
        elapsed_ms * f64::from(speed) / f64::from(self.playback.speed.millionths())
    }

    pub(super) fn introduction_card(&self) -> Option<IntroductionCard> {
        let Introduction { progress, history, guess, .. } = self.introduction.as_ref()?;
        let is_last = progress.moment() == self.last_moment();
        let on = self.on.clone();
        Some(IntroductionCard {
            moment: progress.moment(),
            can_go_back: !history.is_empty(),
            guess: guess.filter(|_| matches!(progress.moment(), Moment::Crashed(_))),
            last: self.last_moment(),
            beat: self.beat_sentence(),
            lesson: is_last.then(lesson_button).flatten().map(|button| button.label),
            on,
        })
    }
}
