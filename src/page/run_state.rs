//! The state of the open run that panels and tools may change.

use super::message::{Msg, Selection};
use crate::page::browser::PageSession;
use raftglass_embed::{Layout, Speed};
use yew::Callback;

/// Whether the run is playing, and at what speed.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Playback {
    pub playing: bool,
    pub speed: Speed,
}

/// Mutable access to the parts of the open run that panels and tools may change.
pub struct RunState<'a> {
    pub session: &'a mut PageSession,
    pub playback: &'a mut Playback,
    pub selection: &'a mut Selection,
    pub layout: &'a mut Layout,
    /// Whether virtual time has jumped. Set it after a seek or an undo, to reset the narration and the view
    /// models.
    pub jumped: bool,
    pub on: &'a Callback<Msg>,
}

impl RunState<'_> {
    /// Shows a notice at the top of the page.
    pub fn notice(&self, message: String) {
        self.on.emit(Msg::Notice(message));
    }
}
