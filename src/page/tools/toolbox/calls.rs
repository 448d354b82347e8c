//! The methods of the embedding API: what each call of the host page does to the run.

use super::{Toolbox, Tools as _};
use crate::page::context::RunState;
use crate::page::dom::clock::clock;
use crate::page::learn::Player;
use crate::page::message::Msg;
use crate::page::message::order::{Order, OrderOptions, RunSource};
use crate::page::message::script_start::ScriptStart;
use crate::page::message::tools::HostMsg;
use crate::page::panels::panel::PanelContext;
use crate::page::timeline::soon;
use crate::page::tools;
use crate::page::tools::host::{self, Channel, Failure, MomentEvent, ReadyEvent, State};
use raftglass_embed::{self as embed, Call, CallError, Method, Problem, Speed};
use raftglass_text as text;
use std::mem;
use std::rc::Rc;

/// How long a hidden page runs lines at a time, in milliseconds: browsers wake it once a second.
const SLICE: f64 = 50.0;

/// How much real time passes at once for such lines, in milliseconds, at the greatest speed.
const STRIDE: f64 = 10.0;

impl Toolbox {
    pub(super) fn react_to_host(&mut self, context: &mut PanelContext, msg: HostMsg) {
        match msg {
            HostMsg::Called => {}
            HostMsg::Look => {
                if self.host.hidden_page.refresh(context.run.playback.playing) {
                    self.hurry(context);
                }
            }
            HostMsg::Work => self.seek_on(context),
        }
        // What was called is for the run at the place where it shall begin, seen by somebody or not.
        if self.learning.is_fast_forwarding() {
            self.advance(context, 0.0);
            soon(context.run.on, HostMsg::Called);
            return;
        }
        let Some(channel) = self.host.channel() else { return };
        while let Some(call) = channel.next_call() {
            self.call(context, &channel, call);
        }
    }

    fn advance(&mut self, context: &mut PanelContext, passed: f64) {
        tools::advance(context, passed, |context, event| self.handle(context, event));
    }

    /// A hidden page gets no animation frames: runs the host's lines at full speed instead.
    fn hurry(&mut self, context: &mut PanelContext) {
        let speed = mem::replace(&mut context.run.playback.speed, Speed::MAX);
        let end = clock() + SLICE;
        while self.host.pending_calls.has_lines() && context.run.playback.playing && clock() < end {
            self.advance(context, STRIDE);
        }
        context.run.playback.speed = speed;
        self.host.hidden_page.still();
    }

    fn call(&mut self, context: &mut PanelContext, channel: &Rc<Channel>, Call { number, method }: Call) {
        let PanelContext { run, timeline, safety } = context;
        match method {
            // The host page may have begun to listen only now.
            Method::Hello => {
                channel.answer(number, &ReadyEvent::of(run.session.world()));
                return host::send_height(channel);
            }
            Method::State => return channel.answer(number, &State::of(run)),
            Method::Play => run.playback.playing = true,
            Method::Pause => {
                run.playback.playing = false;
                run.session.save();
            }
            Method::Step => {
                run.playback.playing = false;
                tools::step(context, |context, event| self.handle(context, event));
            }
            Method::Seek { at } => {
                safety.before_time(run);
                self.host.pending_calls.seek(number, at);
                return self.seek_on(context);
            }
            Method::Run { lines } => {
                let held = run.playback.playing && self.script_plays(run);
                self.host.pending_calls.run(run, timeline, number, &lines, held);
                return safety.after_change(run);
            }
            Method::Cancel { which } => self.host.pending_calls.cancel(run, timeline, which),
            Method::Reset { script } => {
                return match self.reset(run, script.as_deref()) {
                    Ok(order) => run.on.emit(channel.answered_with(number, order).into()),
                    Err(failure) => channel.refuse(number, &failure),
                };
            }
            Method::Set { name, value } => {
                if let Err(why) = set(run, &name, &value) {
                    return channel.refuse(number, &Failure::plain(why));
                }
            }
        }
        // What has happened is told before the answer.
        self.notify_host(context);
        channel.answer(number, &MomentEvent::of(context.run));
    }

    /// Whether the run's own script is playing, and waits for nobody.
    fn script_plays(&mut self, run: &RunState) -> bool {
        !run.session.is_past()
            && self.learning.running_player().is_some_and(|play| !play.waits() && play.fits(run.session))
    }

    /// Lines of the host page that have waited for the script begin when it has ended, or waits for its reader.
    pub(super) fn begin_lines(&mut self, PanelContext { run, timeline, .. }: &mut PanelContext) {
        if !self.script_plays(run) {
            self.host.pending_calls.release(run, timeline);
        }
    }

    fn seek_on(&mut self, PanelContext { run, timeline, safety }: &mut PanelContext) {
        let bound = self.learning.running_player().is_some();
        self.host.pending_calls.go_on(run, timeline, bound);
        safety.after_change(run);
    }

    /// The order that restarts the run, or starts another script.
    fn reset(&self, run: &RunState, script: Option<&str>) -> Result<Order, Failure> {
        let script = script.map(host::parse_script).transpose()?;
        let watch = |script| ScriptStart::watch(Rc::new(script), run.session.run().cloned());
        let begun = script.map(watch).or_else(|| self.learning.player.as_ref().map(Player::beginning));
        let plays = !host::began_paused();
        Ok(match begun {
            Some(begun) => ScriptStart { plays: begun.plays && plays, ..begun }.order(),
            None => {
                let source = RunSource::New(Rc::new(run.session.world().setup().clone()));
                Order { source, options: OrderOptions { plays, ..OrderOptions::default() } }
            }
        })
    }
}

/// Changes one of the address parameters that may change during a run.
fn set(run: &mut RunState, name: &str, value: &str) -> Result<(), String> {
    let encoded = |text: &str| String::from(js_sys::encode_uri_component(text));
    let (options, problems) = embed::parse(&format!("{}={}", encoded(name), encoded(value)));
    match problems.first() {
        Some(Problem::Bad { because, .. }) => return Err(text::bad_value(name, value, &because.expected())),
        Some(other) => return Err(other.to_string()),
        None => {}
    }
    match name {
        "speed" => run.playback.speed = options.speed.unwrap_or(run.playback.speed),
        "paused" => run.playback.playing = !options.paused,
        "panels" => *run.layout = options.panels.unwrap_or(*run.layout),
        "theme" => run.on.emit(Msg::Theme(options.theme)),
        "lang" => options.language.into_iter().for_each(|language| run.on.emit(Msg::Language(language))),
        _ => {
            let wanted = "speed, paused, panels, theme or lang: the others apply only at the start of a run";
            return Err(CallError::Field { name: "name", wanted }.to_string());
        }
    }
    Ok(())
}
