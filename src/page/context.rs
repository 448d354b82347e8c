//! The state of the open run that panels and tools may change.

use super::message::{Msg, Selection};
use crate::page::browser::PageSession;
use raftglass_embed::{Layout, Speed};
use yew::Callback;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Playback {
    pub playing: bool,
    pub speed: Speed,
}

pub struct RunState<'a> {
    pub session: &'a mut PageSession,
    pub playback: &'a mut Playback,
    pub selection: &'a mut Selection,
    pub layout: &'a mut Layout,
    /// Set it after a seek or an undo: the narration and the view models start afresh.
    pub jumped: bool,
    pub on: &'a Callback<Msg>,
}

impl RunState<'_> {
    pub fn notice(&self, sentence: String) {
        self.on.emit(Msg::Notice(sentence));
    }
}
