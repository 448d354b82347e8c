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
mod height;
mod hidden_page;
mod pending_calls;

use crate::page::common::browser::{course_scope, host_settings};
use crate::page::common::dom::url;
use crate::page::common::message::Msg;
use crate::page::common::message::tools::HostMsg;
use crate::page::common::run_state::RunState;
use crate::page::timeline::{Timeline, emit_deferred};
pub use calls::Hosted;
pub use calls_while_writing::handle_calls_while_writing;
pub use calls_without_open_run::handle_no_run;
pub use channel::{Channel, Failure};
use events::ReadyEvent;
use height::AutoHeight;
use hidden_page::HiddenPageCheck;
use pending_calls::PendingCalls;
use raftglass_run::OpenResult;
use raftglass_view::embedding::host_page_events::EventFollower;
use raftglass_view::learn::host_events::ExpectationReporter;
use raftglass_view::learn::learning::Learning;
use raftglass_view::learn::task::TaskNote;
use std::rc::Rc;
use yew::Callback;

/// The open run's connection to the host page. Inactive outside an iframe, or without `embed` in the URL.
pub struct Host {
    channel: Option<Rc<Channel>>,
    follower: EventFollower,
    /// The reporter for the lines that the host page sends.
    expectations: ExpectationReporter,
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
                EventFollower::default()
            } else {
                EventFollower::from_now_on(world).with_latest_violations(run.session.new_violations().len())
            },
            expectations: Default::default(),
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
        let mut emit = |event| events::emit_task_event(channel, event);
        learning.report_to_host(&mut emit);
        self.pending_calls
            .for_each_script(|script_player| self.expectations.report(script_player, &mut emit));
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
    pub fn watch_height(&mut self, learning: &Learning) {
        if let Some(channel) = &self.channel {
            self.height.watch(channel, learning.playable().map_or(0, |figure| figure.buttons.len()));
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
