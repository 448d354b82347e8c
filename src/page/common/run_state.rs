//! The state of the open run that panels and tools may change.

use super::layout_repair::repaired;
use super::message::{Msg, Selection};
use crate::page::common::browser::PageSession;
use crate::page::common::message::notice::Notice;
use raftglass_embed::{Layout, Speed};
use raftglass_view::learn::task::TaskKind;
use raftglass_view::stage::actions::{self, Offer};
use yew::{AttrValue, Callback};

/// Whether the run is playing, and at what speed.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Playback {
    pub playing: bool,
    /// The nominal speed. It is the actual one unless the pace is automatic.
    pub speed: Speed,
    /// Whether the pace is automatic: quick through waiting, slow at decisions.
    pub automatic: bool,
    /// The speed that the automatic pace has chosen in millionths of real time, while a frame is played.
    pub frame_speed: Option<u32>,
}

impl Playback {
    /// Creates a playback at a fixed speed, or for `None` at the automatic pace.
    pub fn new(playing: bool, speed: Option<Speed>) -> Playback {
        Playback {
            playing,
            speed: speed.unwrap_or(Speed::START),
            automatic: speed.is_none(),
            frame_speed: None,
        }
    }

    /// Sets a fixed speed, or for `None` the automatic pace.
    pub fn set_speed(&mut self, speed: Option<Speed>) {
        *self = Playback::new(self.playing, speed);
    }

    /// Returns the speed, or `None` if the pace is automatic.
    pub fn fixed_speed(self) -> Option<Speed> {
        (!self.automatic).then_some(self.speed)
    }

    /// Returns the speed of the frame that is being played, in millionths of real time.
    pub fn millionths(self) -> u32 {
        self.frame_speed.unwrap_or(self.speed.millionths())
    }
}

/// Mutable access to the parts of the open run that panels and tools may change.
pub struct RunState<'a> {
    pub session: &'a mut PageSession,
    pub playback: &'a mut Playback,
    pub selection: &'a mut Selection,
    pub layout: &'a mut Layout,
    /// Whether the panels are open (*Inspect*).
    pub panels_open: &'a mut bool,
    /// The first words of the actions that the open challenge forbids.
    pub forbidden: &'a mut Vec<&'static str>,
    /// The kind of the open task.
    pub task: Option<TaskKind>,
    /// Whether virtual time has jumped. Set it after a seek or an undo, to reset the narration and the view
    /// models.
    pub jumped: bool,
    pub on: &'a Callback<Msg>,
}

impl RunState<'_> {
    pub fn open_panels(&mut self, layout: Layout) {
        (*self.layout, *self.panels_open) = (repaired(layout), true);
    }

    /// Returns the actions on the selection.
    pub fn actions_on(&self, selection: Selection) -> Vec<Offer> {
        let on = |subject| actions::on(subject, self.session.world(), self.forbidden);
        selection.subject().map(on).unwrap_or_default()
    }

    /// Shows a notice that goes away by itself.
    pub fn brief_notice(&self, message: impl Into<AttrValue>) {
        self.on.emit(Msg::BriefNotice(message.into()));
    }

    /// Shows a warning at the top of the page.
    pub fn notice(&self, notice: impl Into<Notice>) {
        self.on.emit(Msg::Notice(notice.into()));
    }
}
