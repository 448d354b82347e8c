//! The methods of the embedding API: applies each call of the host page to the run.

use super::events::{ReadyEvent, State, TimeResult};
use super::pending_calls::parse_script;
use super::{Channel, Failure, Host, height, starts_paused};
use crate::page::common::dom::clock::now_ms;
use crate::page::common::message::Msg;
use crate::page::common::message::open_request::{OpenOptions, OpenRequest, RunSource};
use crate::page::common::message::tools::HostMsg;
use crate::page::common::run_state::RunState;
use crate::page::learn::figure_task;
use crate::page::panels::panel::PanelContext;
use crate::page::timeline::emit_deferred;
use raftglass_embed::{self as embed, Call, CallError, Method, Problem, Speed};
use raftglass_text as text;
use raftglass_view::learn::learning::Learning;
use raftglass_view::learn::script_start::ScriptStart;
use std::mem;
use std::rc::Rc;

/// Time for which a hidden page runs script lines at once, in milliseconds. Browsers wake a hidden page once
/// a second.
const TIME_SLICE_MS: f64 = 50.0;

/// Length of each simulated frame on a hidden page, in milliseconds of real time at maximum speed.
const SIMULATED_FRAME_MS: f64 = 10.0;

/// The tools of a run that the host page controls.
pub trait Hosted {
    fn host(&mut self) -> &mut Host;
    fn learning(&mut self) -> &mut Learning;
    /// Plays one frame of `elapsed_ms` real time.
    fn advance(&mut self, context: &mut PanelContext, elapsed_ms: f64);
    /// Steps to the next event.
    fn step(&mut self, context: &mut PanelContext);
    /// Sends the host page its events. Call it before a message can replace the run.
    fn notify_host(&mut self, context: &mut PanelContext);
    fn handle_slide_key(&mut self, context: &mut PanelContext, key: &'static str);
}

impl dyn Hosted {
    pub fn handle_host_message(&mut self, context: &mut PanelContext, msg: HostMsg) {
        match msg {
            HostMsg::Called => {}
            HostMsg::CheckVisibility => {
                if self.host().hidden_page.check(context.run.playback.playing) {
                    self.run_while_hidden(context);
                }
            }
            HostMsg::SlideKey(key) => return self.handle_slide_key(context, key),
            HostMsg::ContinueCall => self.continue_seek(context),
        }
        // Calls apply to the run at its starting position, so finish fast-forwarding first, even if the page
        // is hidden.
        if self.learning().is_fast_forwarding() {
            self.advance(context, 0.0);
            emit_deferred(context.run.on, HostMsg::Called);
            return;
        }
        let Some(channel) = self.host().channel() else { return };
        while let Some(call) = channel.next_call() {
            self.handle_call(context, &channel, call);
            self.report_lines(context.run);
        }
    }

    /// Runs the host page's script lines at maximum speed for one time slice. Used on a hidden page, which
    /// gets no animation frames.
    fn run_while_hidden(&mut self, context: &mut PanelContext) {
        let speed = mem::replace(&mut context.run.playback.speed, Speed::MAX);
        let deadline = now_ms() + TIME_SLICE_MS;
        while self.host().pending_calls.has_lines() && context.run.playback.playing && now_ms() < deadline {
            self.advance(context, SIMULATED_FRAME_MS);
        }
        context.run.playback.speed = speed;
        self.host().hidden_page.mark_hidden();
    }

    fn handle_call(
        &mut self,
        context: &mut PanelContext,
        channel: &Rc<Channel>,
        Call { number: call_id, method }: Call,
    ) {
        let PanelContext { run, timeline, safety } = context;
        let was_playing = run.playback.playing;
        match method {
            // The host page may have started listening only now.
            Method::Hello => {
                channel.send_result(call_id, &ReadyEvent::of(run.session.world()));
                return height::send_height(channel);
            }
            Method::State => {
                // A pending write may still fail, which changes `saved`.
                run.session.flush();
                return channel.send_result(call_id, &State::of(run));
            }
            Method::Play => run.playback.playing = true,
            Method::Pause => {
                run.playback.playing = false;
                run.session.save();
            }
            Method::Step => {
                run.playback.playing = false;
                self.learning().is_played_by_host = true;
                self.step(context);
            }
            Method::Seek { at } => {
                safety.before_advance(run);
                self.host().pending_calls.seek(call_id, at);
                return self.continue_seek(context);
            }
            Method::Run { lines } => {
                let held = run.playback.playing && self.script_is_playing(run);
                self.host().pending_calls.run(run, timeline, call_id, &lines, held);
                return safety.after_change(run);
            }
            Method::Cancel { which: cancelled_id } => {
                self.host().pending_calls.cancel(run, timeline, cancelled_id)
            }
            Method::Reset { script } => {
                return match self.reset_request(run, script.as_deref()) {
                    Ok(request) => run.on.emit(channel.with_reply(call_id, request).into()),
                    Err(failure) => channel.send_error(call_id, &failure),
                };
            }
            Method::Set { name, value } => {
                if let Err(message) = set_parameter(run, &name, &value) {
                    return channel.send_error(call_id, &Failure::new(message));
                }
                if name == "paused" {
                    self.learning().options.paused = !run.playback.playing;
                }
            }
        }
        let is_playing = context.run.playback.playing;
        if !was_playing || !is_playing {
            self.learning().is_played_by_host = is_playing;
        }
        // Send the resulting events before the reply.
        self.notify_host(context);
        channel.send_result(call_id, &TimeResult::of(context.run));
    }

    /// Returns whether the run's own script is playing and not waiting for the user.
    fn script_is_playing(&mut self, run: &RunState) -> bool {
        !run.session.is_past()
            && self
                .learning()
                .running_player()
                .is_some_and(|play| !play.is_paused() && play.is_in_sync(run.session))
    }

    /// Starts the host page's queued script lines if the run's own script has ended or is waiting for the
    /// user.
    pub fn release_held_lines(&mut self, PanelContext { run, timeline, .. }: &mut PanelContext) {
        if !self.script_is_playing(run) {
            self.host().pending_calls.release(run, timeline);
        }
        self.report_lines(run);
    }

    /// Informs the run's own script if the host's lines have run, so that they do not count as the reader's actions.
    fn report_lines(&mut self, run: &RunState) {
        if mem::take(&mut self.host().pending_calls.has_run_lines)
            && let Some(player) = &mut self.learning().player
        {
            player.after_host_lines(run.session);
        }
    }

    fn continue_seek(&mut self, PanelContext { run, timeline, safety }: &mut PanelContext) {
        let scripted = self.learning().running_player().is_some();
        self.host().pending_calls.continue_seek(run, timeline, scripted);
        safety.after_change(run);
    }

    /// Returns the request that restarts the run, or that starts `script` if one is given. Fails if the
    /// script is invalid.
    fn reset_request(&mut self, run: &RunState, script: Option<&str>) -> Result<OpenRequest, Failure> {
        let script = script.map(parse_script).transpose()?;
        let watch = |script| ScriptStart::new(Rc::new(script), run.session.run().cloned());
        let start = script.map(watch).inspect(figure_task::set).or_else(|| self.learning().reset_start());
        let plays = !starts_paused();
        Ok(match start {
            Some(start) => ScriptStart { autoplay: start.autoplay && plays, ..start }.into(),
            None => {
                let source = RunSource::New(Rc::new(run.session.world().setup().clone()));
                OpenRequest { source, options: OpenOptions { autoplay: plays, ..OpenOptions::default() } }
            }
        })
    }
}

/// Changes one of the URL parameters that may change during a run: `speed`, `paused`, `panels`, `theme` or
/// `lang`. Returns an error message for any other name or an invalid value.
fn set_parameter(run: &mut RunState, name: &str, value: &str) -> Result<(), String> {
    let encoded = |text: &str| String::from(js_sys::encode_uri_component(text));
    let (options, problems) = embed::parse(&format!("{}={}", encoded(name), encoded(value)));
    match problems.first() {
        Some(Problem::Bad { because, .. }) => return Err(text::bad_value(name, value, &because.expected())),
        Some(other) => return Err(other.to_string()),
        None => {}
    }
    match name {
        "speed" => run.playback.set_speed(options.speed.or(run.playback.fixed_speed())),
        "paused" => run.playback.playing = !options.paused,
        "panels" => run.open_panels(options.panels.unwrap_or(*run.layout)),
        "theme" => run.on.emit(Msg::Theme(options.theme)),
        "lang" => options.language.into_iter().for_each(|language| run.on.emit(Msg::Language(language))),
        _ => {
            let wanted = "speed, paused, panels, theme or lang: the others apply only at the start of a run";
            return Err(CallError::Field { name: "name", wanted }.to_string());
        }
    }
    Ok(())
}
