//! Detects a hidden page while the host's script lines run. It gets no animation frames, so the host would wait for its
//! answer until the page is visible again.

use crate::page::message::Msg;
use crate::page::message::tools::HostMsg;
use gloo_timers::callback::Timeout;
use yew::Callback;

/// The interval of the check, in milliseconds.
const EVERY: u32 = 200;

/// After so many checks without a frame the page counts as hidden. A slow machine draws one sooner.
const ENOUGH: u8 = 3;

#[derive(Default)]
pub struct HiddenPageCheck {
    /// Checks since the last frame.
    checks: u8,
    timer: Option<Timeout>,
}

impl HiddenPageCheck {
    /// Schedules the next check.
    pub fn watch(&mut self, on: &Callback<Msg>) {
        self.timer.get_or_insert_with(|| {
            let on = on.clone();
            Timeout::new(EVERY, move || on.emit(HostMsg::Look.into()))
        });
    }

    pub fn frame(&mut self) {
        self.checks = 0;
    }

    /// Returns whether the page is hidden. A paused page has no frames anyway.
    pub fn refresh(&mut self, playing: bool) -> bool {
        self.timer = None;
        self.checks = if playing { ENOUGH.min(self.checks + 1) } else { 0 };
        self.checks == ENOUGH
    }

    /// Takes back the frames that were only simulated.
    pub fn still(&mut self) {
        self.checks = ENOUGH;
    }
}
