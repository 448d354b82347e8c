//! The host page, when this one is embedded in its iframe: it gets events, and calls the methods of
//! [`embed::Method`](raftglass_embed::Method).
//!
//! `channel` receives its messages, and [`embed`](raftglass_embed) validates them. Calls that take several frames wait in `pending_calls`.

mod channel;
mod closed;
mod events;
mod expectations;
mod height;
mod hidden_page;
mod pending_calls;

use crate::page::context::RunState;
use crate::page::dom::address;
use crate::page::learn::learning::Learning;
use crate::page::message::Msg;
use crate::page::message::tools::HostMsg;
use crate::page::timeline::{Timeline, soon};
pub use channel::{Channel, Failure};
pub use closed::closed;
pub use events::{MomentEvent, ReadyEvent, State};
use expectations::Expectations;
use height::Height;
pub use height::send_height;
use hidden_page::HiddenPageCheck;
use pending_calls::PendingCalls;
pub use pending_calls::parse_script;
use raftglass_run::OpenResult;
use raftglass_view::shell::event_follower::EventFollower;
use std::rc::Rc;
use yew::Callback;

/// Does nothing outside of a frame, or without `embed` in the address.
pub struct Host {
    channel: Option<Rc<Channel>>,
    follower: EventFollower,
    /// Of the run's script, and of the lines that the host page sends.
    expectations: [Expectations; 2],
    /// The result code that was sent last.
    reached: Option<String>,
    pub pending_calls: PendingCalls,
    pub hidden_page: HiddenPageCheck,
    height: Height,
}

/// Reports an error in the address to the host page, once the run is open.
pub fn complain(on: &Callback<Msg>, sentence: &str) {
    if let Some(channel) = channel::to_host(on) {
        channel.unsent_errors.borrow_mut().push(Failure::plain(sentence));
        on.emit(HostMsg::Called.into());
    }
}

impl Host {
    pub fn new(run: &mut RunState) -> Host {
        let channel = channel::to_host(run.on);
        let world = run.session.world();
        let new = matches!(run.session.open_result(), OpenResult::New);
        let host = Host {
            follower: if new {
                EventFollower::from_the_beginning()
            } else {
                EventFollower::from_now_on(world)
            },
            expectations: Default::default(),
            reached: None,
            pending_calls: PendingCalls::default(),
            hidden_page: HiddenPageCheck::default(),
            height: Height::default(),
            channel,
        };
        if let Some(channel) = &host.channel {
            channel.closed.take();
            channel.emit("ready", &ReadyEvent::of(run.session.world()));
            // What was called while no run was open.
            run.on.emit(HostMsg::Called.into());
        }
        host
    }

    pub fn channel(&self) -> Option<Rc<Channel>> {
        self.channel.clone()
    }

    /// Advances the run by the host's script lines; `false` if there are none.
    pub fn advance(&mut self, run: &mut RunState, timeline: &mut Timeline, passed: f64) -> bool {
        self.hidden_page.frame();
        self.pending_calls.advance(run, timeline, passed)
    }

    /// Sends new events, then the results of finished calls. Cheap if there are none.
    pub fn listen(&mut self, run: &RunState, timeline: &mut Timeline, learning: &mut Learning) {
        let Some(channel) = &self.channel else { return };
        channel.unsent_errors.take().iter().for_each(|failure| channel.emit("error", failure));
        if !run.session.is_past() {
            timeline.with_journal(run.session, |journal, source| {
                self.follower.listen(journal, source, &mut |event| events::emit(channel, event));
            });
        }
        let [of_the_script, of_the_host] = &mut self.expectations;
        if let Some(player) = &mut learning.player {
            of_the_script.see(&player.performance, channel);
            player.conversation.answer.take().iter().for_each(|answer| channel.emit("answer", answer));
        }
        if let Some((kind, name, marks)) = learning.reached()
            && self.reached.as_deref() != Some(marks.code())
        {
            self.reached = Some(marks.code().to_owned());
            channel.emit("result", &events::ProgressEvent { kind, name, marks });
        }
        self.pending_calls.performances(|performance| of_the_host.see(performance, channel));
        self.report();
        if self.pending_calls.wants_time() {
            soon(run.on, HostMsg::Work);
        }
        if self.pending_calls.has_lines() && run.playback.playing {
            self.hidden_page.watch(run.on);
        }
    }

    fn report(&mut self) {
        let Some(channel) = &self.channel else { return };
        for (number, result) in self.pending_calls.done() {
            match result {
                Ok(there) => channel.answer(number, &there),
                Err(failure) => channel.refuse(number, &failure),
            }
        }
    }

    /// Starts the automatic height, once the stage is rendered.
    pub fn measure(&mut self) {
        if let Some(channel) = &self.channel {
            self.height.watch(channel);
        }
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        self.pending_calls.fail_all("the run was closed");
        self.report();
    }
}

/// Whether the address asks for a pause at the beginning; a run that is begun again has it, too.
pub fn began_paused() -> bool {
    address::options().paused
}
