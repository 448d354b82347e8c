//! The introduction (onboarding) of a first visit: how it drives the open run, and its card.

use super::OpenRun;
use crate::page::message::order::{Order, OrderOptions, RunSource};
use crate::page::message::tools::FirstThingsMsg;
use crate::page::message::{Msg, Selection};
use crate::page::opening;
use crate::page::widgets::part::{Part, on_click};
use raftglass_embed::Layout;
use raftglass_raft::{Index, ServerId};
use raftglass_sim::{Action, Micros, RequestOutcome};
use raftglass_text::first_minute as text;
use raftglass_text::first_minute::Moment;
use raftglass_view::kit::keys::Command;
use raftglass_view::shell::first_minute::{FOLLOWED_BY_EYE, FirstMinute, LEAD, Pace};
use std::mem;
use std::rc::Rc;
use yew::{Callback, Html, html};

pub struct Introduction {
    minute: FirstMinute,
    /// The earlier moments with their times, for *Back*.
    before: Vec<(Moment, Micros)>,
    /// The time of the current moment.
    since: Micros,
    /// The reader's answer: whether the command is lost when the leader crashes.
    guess: Option<bool>,
    /// `prefers-reduced-motion`: nothing moves while a card is read.
    calm: bool,
    /// The layout to restore at its end.
    layout: Layout,
}

/// How long time passes at most until the next moment, in milliseconds of virtual time.
const LONGEST_WAIT: u32 = 3_000;

/// The message that restarts the introduction in a new run.
pub fn again() -> Msg {
    let setup = opening::usual(opening::another_seed());
    let options = OrderOptions { introduces: true, ..OrderOptions::default() };
    Order { source: RunSource::New(Rc::new(setup)), options }.into()
}

impl OpenRun {
    pub fn introduce(&mut self) {
        opening::skip_the_wait(&mut self.session, LEAD);
        self.playback.playing = true;
        let calm =
            web_sys::window().and_then(|it| it.match_media("(prefers-reduced-motion: reduce)").ok()?);
        self.introduction = Some(Introduction {
            minute: FirstMinute::default(),
            before: Vec::new(),
            since: self.session.now(),
            guess: None,
            calm: calm.is_some_and(|query| query.matches()),
            layout: mem::take(&mut self.layout),
        });
    }

    /// The user's layout, also while the introduction hides it.
    pub fn usual_layout(&self) -> Layout {
        self.introduction.as_ref().map_or(self.layout, |introduction| introduction.layout)
    }

    pub fn introduces(&self) -> bool {
        self.introduction.is_some()
    }

    /// The page's CSS class.
    pub fn introduction_class(&self) -> Option<&'static str> {
        if self.introduces() { Some("introducing") } else { self.introduced.then_some("introduced") }
    }

    /// What a message means during the introduction.
    pub fn in_introduction(&mut self, msg: Msg) -> Msg {
        if !self.introduces() {
            return msg;
        }
        match msg {
            Msg::Key(Command::Continue | Command::PlayPause | Command::Step) => Msg::IntroductionNext,
            Msg::Key(Command::Back) => Msg::IntroductionBack,
            Msg::Key(Command::Deselect) => Msg::EndIntroduction,
            // Nothing can be looked into yet; the click goes on.
            Msg::Select(_) => Msg::Select(Selection::Nothing),
            Msg::Key(_) => {
                self.end_introduction();
                msg
            }
            _ => msg,
        }
    }

    pub(super) fn end_introduction(&mut self) {
        if let Some(introduction) = self.introduction.take() {
            (self.layout, self.introduced) = (introduction.layout, true);
            if self.session.is_past() {
                self.with(|context, _| context.timeline.return_to_now(context.run));
            }
            self.playback.playing = true;
            self.on.emit(FirstThingsMsg::Show.into());
        }
    }

    /// *Next*: shows the next moment, and fast-forwards to it if needed.
    pub(super) fn go_on(&mut self) {
        let Some(Introduction { minute, .. }) = &mut self.introduction else { return };
        self.playback.playing = true;
        if minute.is_unseen() {
            return;
        }
        let known = !minute.hurry();
        if !self.next_moment(false) && known {
            self.hurry();
        }
    }

    pub(super) fn guess(&mut self, lost: bool) {
        if let Some(introduction) = self.introduction.as_mut().filter(|it| !it.minute.is_unseen()) {
            introduction.guess = Some(lost);
            self.go_on();
        }
    }

    /// Shows the next moment, or does the action that leads to it; `false` if time has to pass first.
    fn next_moment(&mut self, by_itself: bool) -> bool {
        let (world, past) = (self.session.world(), self.session.is_past());
        let Some(introduction) = &mut self.introduction else { return false };
        let from = introduction.minute.moment();
        if introduction.minute.advance(by_itself) {
            introduction.before.push((from, introduction.since));
            introduction.since = world.now();
            return true;
        }
        // In the past it is done as it was.
        match introduction.minute.action(world).filter(|_| !past) {
            Some(Action::Propose { command, .. }) => self.propose(&command),
            Some(action) => self.act(action),
            None if matches!(from, Moment::Kept(_)) => self.end_introduction(),
            None => return false,
        }
        true
    }

    fn hurry(&mut self) {
        let millisecond = 1e6 / f64::from(self.playback.speed.millionths());
        for _ in 0..LONGEST_WAIT {
            self.advance(millisecond);
            self.check_introduction();
            if self.next_moment(false) {
                return;
            }
        }
    }

    pub(super) fn go_back(&mut self) {
        let Some(introduction) = &mut self.introduction else { return };
        let Some((moment, at)) = introduction.before.pop() else { return };
        (introduction.minute, introduction.since) = (FirstMinute::at(moment, false), at);
        self.with(|context, _| context.timeline.visit(context.run, at));
        self.playback.playing = true;
    }

    /// Checks whether the next moment has come.
    pub(super) fn check_introduction(&mut self) {
        if let Some(introduction) = &mut self.introduction {
            introduction.minute.refresh(self.session.world());
        }
    }

    /// How much of a frame's time passes for the run.
    pub(super) fn paced(&mut self, passed: f64) -> f64 {
        let Some(Introduction { minute, calm, .. }) = &mut self.introduction else { return passed };
        let speed = match minute.pass(passed, self.session.world(), *calm) {
            Pace::GoOn if self.next_moment(true) => 0,
            Pace::GoOn => FOLLOWED_BY_EYE,
            Pace::Pass(speed) => speed,
        };
        passed * f64::from(speed) / f64::from(self.playback.speed.millionths())
    }

    /// The entry whose copies are shown: that of the command.
    pub(super) fn introduced_entry(&self) -> Option<(ServerId, Index)> {
        let request = self.world().requests().last().filter(|_| self.introduces())?;
        Some((request.server, request.entry.index))
    }

    pub(super) fn sentence(&self) -> Option<IntroductionCard> {
        let Introduction { minute, before, guess, .. } = self.introduction.as_ref()?;
        let on = self.on.clone();
        Some(IntroductionCard { moment: minute.moment(), goes_back: !before.is_empty(), guess: *guess, on })
    }

    /// The client whose command the introduction follows.
    pub(super) fn client(&self) -> Html {
        let Some(_) = self.introduction else { return Html::default() };
        let request = self.world().requests().last();
        let answered = request.is_some_and(|it| matches!(it.outcome, RequestOutcome::Answered { .. }));
        html! {
            <p class="client">
                <b>{ text::CLIENT }</b>
                <code>{ raftglass_text::COMMAND_HINT }</code>
                <span>{ text::client(request.map(|request| request.server), answered) }</span>
            </p>
        }
    }
}

#[derive(PartialEq)]
pub struct IntroductionCard {
    moment: Moment,
    goes_back: bool,
    guess: Option<bool>,
    on: Callback<Msg>,
}

impl Part for IntroductionCard {
    fn view(&self) -> Html {
        let IntroductionCard { moment, goes_back, guess, on } = self;
        let verdict = guess.filter(|_| matches!(moment, Moment::Kept(_)));
        let button = |word: raftglass_text::Label, msg: Msg| {
            html! { <button type="button" class="main" onclick={on_click(on, msg)}>{ word }</button> }
        };
        html! {
            <section class="introduction" aria-label={text::INTRODUCTION}>
                <p class="hint">{ text::progress(moment.step(), Moment::STEPS) }</p>
                <p class="says" aria-live="polite">
                    if let Some(lost) = verdict {
                        { if lost { text::WRONG } else { text::RIGHT } }{ " " }
                    }
                    { moment.says() }
                </p>
                <footer>
                    <button type="button" disabled={!goes_back} onclick={on_click(on, Msg::IntroductionBack)}>{ text::BACK }</button>
                    if matches!(moment, Moment::Committed(..)) {
                        { button(text::LOST, Msg::IntroductionAnswer(true)) }
                        { button(text::NOT_LOST, Msg::IntroductionAnswer(false)) }
                    } else {
                        { button(moment.next(), Msg::IntroductionNext) }
                    }
                </footer>
            </section>
        }
    }
}
