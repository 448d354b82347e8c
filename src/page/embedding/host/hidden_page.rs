//! Detects a hidden page while the host's script lines run. It gets no animation frames, so the host would wait for its
//! answer until the page is visible again.

use crate::page::common::message::Msg;
use crate::page::common::message::tools::HostMsg;
use gloo_timers::callback::Timeout;
use yew::Callback;

/// The interval between two checks of whether the page is hidden, in milliseconds.
const CHECK_INTERVAL_MS: u32 = 200;

/// Number of consecutive checks without an animation frame after which the page counts as hidden. Even a slow
/// machine draws a frame sooner.
const CHECKS_UNTIL_HIDDEN: u8 = 3;

#[derive(Default)]
pub struct HiddenPageCheck {
    /// Number of checks since the last animation frame.
    checks: u8,
    timer: Option<Timeout>,
}

impl HiddenPageCheck {
    /// Schedules the next check.
    pub fn schedule(&mut self, on: &Callback<Msg>) {
        self.timer.get_or_insert_with(|| {
            let on = on.clone();
            Timeout::new(CHECK_INTERVAL_MS, move || on.emit(HostMsg::CheckVisibility.into()))
        });
    }

    /// Records that an animation frame has occurred.
    pub fn record_frame(&mut self) {
        self.checks = 0;
    }

    /// Performs a check and returns whether the page is hidden. A paused page has no frames anyway, and never
    /// counts as hidden.
    pub fn check(&mut self, playing: bool) -> bool {
        self.timer = None;
        self.checks = if playing { CHECKS_UNTIL_HIDDEN.min(self.checks + 1) } else { 0 };
        self.checks == CHECKS_UNTIL_HIDDEN
    }

    /// Marks the page as still hidden, undoing the resets caused by simulated frames.
    pub fn mark_hidden(&mut self) {
        self.checks = CHECKS_UNTIL_HIDDEN;
    }
}
