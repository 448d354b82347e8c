//! The embedding API: sends events to the host page that embeds this page in an iframe, and handles its calls
//! of [`embed::Method`](raftglass_embed::Method).
//!
//! `channel` receives the host's messages, and [`embed`](raftglass_embed) validates them. Calls that take
//! several frames wait in `pending_calls`.

mod calls;
mod calls_while_writing;
mod calls_without_open_run;
mod channel;
mod events;
mod expectations;
mod height;
mod hidden_page;
mod pending_calls;

use crate::page::common::browser::{course_scope, host_settings};
use crate::page::common::dom::url;
use crate::page::common::message::Msg;
use crate::page::common::message::tools::HostMsg;
use crate::page::common::run_state::RunState;
use crate::page::learn::Score;
use crate::page::learn::learning::Learning;
use crate::page::timeline::{Timeline, emit_deferred};
pub use calls::Hosted;
pub use calls_while_writing::handle_calls_while_writing;
pub use calls_without_open_run::handle_no_run;
pub use channel::{Channel, Failure};
use events::ReadyEvent;
use expectations::ExpectationReporter;
use height::AutoHeight;
use hidden_page::HiddenPageCheck;
use pending_calls::PendingCalls;
use raftglass_run::OpenResult;
use raftglass_view::embedding::host_page_events::EventFollower;
use raftglass_view::learn::task::TaskNote;
use std::rc::Rc;
use yew::Callback;

/// The open run's connection to the host page. Inactive outside an iframe, or without `embed` in the URL.
pub struct Host {
    channel: Option<Rc<Channel>>,
    follower: EventFollower,
    /// Expectation reporters for the run's own script and for the lines that the host page sends, in this
    /// order.
    expectations: [ExpectationReporter; 2],
    /// The last score that was sent to the host page, so that each score is sent once.
    last_score: Option<Score>,
    pending_calls: PendingCalls,
    hidden_page: HiddenPageCheck,
    height: AutoHeight,
}

/// Queues an error in the URL, to be sent to the host page once the run is open.
pub fn report_url_error(on: &Callback<Msg>, message: &str) {
    if let Some(channel) = channel::to_host(on) {
        channel.unsent_errors.borrow_mut().push(Failure::new(message));
        on.emit(HostMsg::Called.into());
    }
}

impl Host {
    pub fn new(run: &mut RunState) -> Host {
        let channel = channel::to_host(run.on);
        let world = run.session.world();
        let is_new = matches!(run.session.open_result(), OpenResult::New);
        let host = Host {
            follower: if is_new {
                EventFollower::from_the_beginning()
            } else {
                EventFollower::from_now_on(world).with_latest_violations(run.session.new_violations().len())
            },
            expectations: Default::default(),
            last_score: None,
            pending_calls: PendingCalls::default(),
            hidden_page: HiddenPageCheck::default(),
            height: AutoHeight::default(),
            channel,
        };
        if let Some(channel) = &host.channel {
            run.session.run().into_iter().for_each(course_scope::claim);
            channel.open_error.take();
            channel.emit("ready", &ReadyEvent::of(run.session.world()));
            // Handle the calls that were queued while no run was open.
            run.on.emit(HostMsg::Called.into());
        }
        host
    }

    pub fn channel(&self) -> Option<Rc<Channel>> {
        self.channel.clone()
    }

    /// Advances the run by one frame of the host's script lines. Returns `false` if none are running.
    pub fn advance(&mut self, run: &mut RunState, timeline: &mut Timeline, elapsed_ms: f64) -> bool {
        self.hidden_page.record_frame();
        self.pending_calls.advance(run, timeline, elapsed_ms)
    }

    /// Sends the host page new events, then the results of its finished calls. Cheap if there are none.
    pub fn send_updates(&mut self, run: &RunState, timeline: &mut Timeline, learning: &mut Learning) {
        let Some(channel) = &self.channel else { return };
        channel.unsent_errors.take().iter().for_each(|failure| channel.emit("error", failure));
        if !run.session.is_past() {
            timeline.with_journal(run.session, |journal, source| {
                self.follower.listen(journal, source, &mut |event| events::emit(channel, event));
            });
        }
        let [script_reporter, host_reporter] = &mut self.expectations;
        if let Some(player) = &mut learning.player {
            script_reporter.report(&player.script_player, channel);
            player
                .lesson_state
                .unreported_answer
                .take()
                .iter()
                .for_each(|answer| channel.emit("answer", answer));
        }
        if let Some((kind, name, score)) = learning.result()
            && self.last_score.as_ref() != Some(&score)
        {
            self.last_score = Some(score.clone());
            channel.emit("result", &events::ResultEvent { kind, name, marks: score });
        }
        self.pending_calls.for_each_script(|script_player| host_reporter.report(script_player, channel));
        self.send_results();
        if self.pending_calls.needs_seek_slice() {
            emit_deferred(run.on, HostMsg::ContinueCall);
        }
        if self.pending_calls.has_lines() && run.playback.playing {
            self.hidden_page.schedule(run.on);
        }
    }

    /// Tells the element the reader's new position in a lesson, which it restores after *Back* in the browser.
    pub fn send_position(&self, position: &TaskNote) {
        if let Some(channel) = self.channel.as_ref().filter(|_| host_settings::is_in_element()) {
            channel.notify_element("position", &position.to_string());
        }
    }

    /// Sends the results of finished calls.
    fn send_results(&mut self) {
        let Some(channel) = &self.channel else { return };
        for (call_id, result) in self.pending_calls.take_results() {
            match result {
                Ok(moment) => channel.send_result(call_id, &moment),
                Err(failure) => channel.send_error(call_id, &failure),
            }
        }
    }

    /// Starts automatic resizing of the iframe, once the cluster is rendered.
    pub fn watch_height(&mut self) {
        if let Some(channel) = &self.channel {
            self.height.watch(channel);
        }
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        self.pending_calls.fail_all("the run was closed");
        self.send_results();
    }
}

/// Returns whether the URL asks for the run to start paused. This also applies after a reset.
pub fn starts_paused() -> bool {
    url::options().paused
}
