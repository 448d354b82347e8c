//! One animation frame: advances the simulation, refreshes panels and paints messages and timers.

use super::OpenRun;
use crate::page::dom::measure::SizeObserver;
use crate::page::message::{Msg, Selection};
use crate::page::stage::motion::{Painter, Scene};
use crate::page::tools::{self, RunEvent};
use crate::page::{opening, resize_handle};
use raftglass_run::Pace;
use raftglass_view::kit::geometry::Ring;
use std::rc::Rc;
use web_sys::Element;
use yew::NodeRef;

/// Throttles the clock and the panels while the run plays, in milliseconds: nobody reads faster.
const PANELS_EVERY: f64 = 120.0;

/// The longest slice of virtual time, in milliseconds. The world keeps only recent events, and a late frame at a high
/// speed has a second of them.
const HEAR_EVERY: f64 = 100.0;

impl OpenRun {
    /// Returns whether more than the animation has changed.
    pub(super) fn frame(&mut self, passed: f64) -> bool {
        if !self.playback.playing {
            return false;
        }
        let card = self.sentence();
        let passed = self.paced(passed.min(Pace::MAX_FRAME_MS));
        self.advance(passed);
        self.check_introduction();
        self.session.flush();
        // The buttons show it, too, when the run has stopped in this frame.
        let changed = self.refresh(passed) || self.sentence() != card || !self.playback.playing;
        if !changed {
            self.paint();
        }
        changed
    }

    /// Advances by `passed` milliseconds of real time.
    pub(super) fn advance(&mut self, passed: f64) {
        let fast = f64::from(self.playback.speed.millionths()) / 1e6;
        let slices = (passed * fast / HEAR_EVERY).ceil().max(1.0);
        for _ in 0..slices as u32 {
            self.with(|context, notify| tools::advance(context, passed / slices, notify));
            // Something may have stopped the run.
            if !self.playback.playing {
                break;
            }
        }
    }

    /// Refreshes the view models; `true` if one has changed.
    pub(super) fn refresh(&mut self, passed: f64) -> bool {
        let world = self.session.world();
        self.narrator.listen(passed, self.playback.playing, world.notable());
        let mut changed = self.snapshot.refresh(world, self.narrator.current());
        self.panels_age += passed;
        if !self.playback.playing || self.panels_age >= PANELS_EVERY {
            self.panels_age = 0.0;
            self.snapshot.answer = self.last_command.answer(world);
            self.check_keeping();
            self.with(|context, notify| {
                context.timeline.refresh(context.run);
                notify(context, RunEvent::Changed);
                context.timeline.schedule_work(context.run);
            });
            changed = true;
        }
        changed
    }

    /// Shows a notice, once, when the run is no longer saved.
    fn check_keeping(&mut self) {
        let keeping = self.session.persistence();
        if self.keeping != keeping {
            if let Some(notice) = opening::keeping_notice(&keeping) {
                self.on.emit(Msg::Notice(notice));
            }
            self.keeping = keeping;
        }
    }

    /// Moves messages, timers and the clock without a render.
    pub(super) fn paint(&mut self) {
        self.notify(RunEvent::Paint);
        let selected = match self.selection {
            Selection::Message(id) => Some(id),
            _ => None,
        };
        if let Some(painter) = &mut self.painter {
            painter.paint(&Scene {
                world: self.session.world(),
                ring: &self.ring,
                scale: &self.scale,
                selected,
                clock: !self.playback.playing || self.panels_age == 0.0,
            });
        }
    }

    /// Finds the animated elements after the first render.
    pub(super) fn prepare_painter(&mut self, root: &NodeRef) {
        if self.painter.is_some() {
            return;
        }
        if let (Some(window), Some(root)) = (web_sys::window(), root.cast::<Element>()) {
            self.painter = Painter::new(&window, &root, self.world().members().iter());
        }
        if let Some(stage) = self.stage.cast::<Element>() {
            let tell = self.on.reform(|(width, height)| Msg::StageSize(width, height));
            self.size_observer = SizeObserver::new(&stage, tell);
        }
    }

    pub(super) fn size_docks(&mut self, root: &NodeRef) {
        let Some(page) = root.cast::<Element>() else { return };
        self.sizes.apply(&page, &self.layout);
        if std::mem::take(&mut self.docks_changed) {
            resize_handle::measure(&page);
        }
    }

    /// Lays out the ring; `true` if it has changed.
    pub(super) fn arrange(&mut self, width: f64, height: f64) -> bool {
        self.docks_changed = true;
        let ring = Ring::new(self.world().members().len(), width, height);
        let changed = *self.ring != ring;
        if changed {
            let hundredths = (ring.scale() * 100.0) as u32;
            self.scale =
                if hundredths > 100 { format!("scale(1.{:02})", hundredths - 100) } else { String::new() };
            self.ring = Rc::new(ring);
        }
        changed
    }
}
