//! One animation frame: advances the simulation, refreshes panels and paints messages and timers.

use super::OpenRun;
use crate::page::app::lazy::{self, Level};
use crate::page::app::tools::{self, RunEvent};
use crate::page::common::dom::measure::SizeObserver;
use crate::page::common::dom::query::{find, scroll_to};
use crate::page::common::message::notice::Notice;
use crate::page::common::message::{Msg, Selection};
use crate::page::panels::dock::sizes::docks_are_beside_stage;
use crate::page::stage::motion::{PaintInput, Painter};
use crate::page::stage::narration::Input;
use raftglass_run::Pace;
use raftglass_script::script::Concept;
use raftglass_view::common::views::ServerView;
use raftglass_view::learn::scene::Phase;
use raftglass_view::stage::geometry::Ring;
use std::rc::Rc;
use web_sys::Element;
use yew::NodeRef;

/// Minimum interval between refreshes of the clock and the panels while the run plays, in milliseconds.
const PANEL_REFRESH_MS: f64 = 120.0;

/// Maximum virtual time simulated in one slice, in milliseconds. The simulated cluster keeps only recent
/// events, and a late frame at a high speed can cover a second of them.
const MAX_SLICE_MS: f64 = 100.0;

impl OpenRun {
    /// Advances the run by one animation frame. Returns whether the page has to be rendered again.
    pub(super) fn frame(&mut self, elapsed_ms: f64) -> bool {
        if !self.playback.playing {
            return false;
        }
        self.awaits_play = false;
        let moment = self.introduction_moment();
        let elapsed_ms = elapsed_ms.min(Pace::MAX_FRAME_MS);
        let played_ms = self.pace_introduction(elapsed_ms);
        self.playback.frame_speed = self.narration.as_mut().and_then(|narration| {
            let reduced_motion = self.painter.as_ref().is_some_and(Painter::reduces_motion);
            narration.speed(self.session.world(), &self.snapshot.servers, elapsed_ms, reduced_motion)
        });
        self.advance(played_ms);
        self.playback.frame_speed = None;
        self.check_introduction();
        self.session.flush();
        // A new step of the introduction speaks of the values and the client, so they must not lag.
        if self.introduction_moment() != moment {
            self.panels_age_ms = f64::INFINITY;
        }
        // If the run has stopped in this frame, the playback buttons have to be rendered again.
        let changed = self.refresh(elapsed_ms) || !self.playback.playing;
        if !changed {
            self.paint();
        }
        changed
    }

    /// Advances the simulation by `elapsed_ms` milliseconds of real time.
    pub(super) fn advance(&mut self, elapsed_ms: f64) {
        let speed = f64::from(self.playback.millionths()) / 1e6;
        let slices = (elapsed_ms * speed / MAX_SLICE_MS).ceil().max(1.0);
        for _ in 0..slices as u32 {
            self.with_context(|context, notify| tools::advance(context, elapsed_ms / slices, notify));
            // A violation or a script may have paused the run.
            if !self.playback.playing {
                break;
            }
        }
    }

    /// Refreshes the view models after `elapsed_ms` of real time. Returns `true` if the page has to be
    /// rendered again.
    pub(super) fn refresh(&mut self, elapsed_ms: f64) -> bool {
        self.check_save_status();
        let world = self.session.world();
        if let Some(notice) = self.disk_notice.take_if(|notice| !notice.holds(world)) {
            self.on.emit(Msg::DismissNotice(Notice::UnreadableDisks(notice.servers)));
        }
        let servers_before = self.snapshot.servers.clone();
        let has_new_snapshot = self.snapshot.refresh(world);

        self.panels_age_ms += elapsed_ms;
        let is_due = !self.playback.playing || self.panels_age_ms >= PANEL_REFRESH_MS;
        if is_due {
            self.refresh_panels();
        } else if has_new_commit_or_role(&servers_before, &self.snapshot.servers) {
            // The values in the servers must not lag behind the logs until the panels are due.
            self.notify(RunEvent::Applied);
        }

        let is_narrated = self.refresh_narration(elapsed_ms, is_due);
        if is_due || is_narrated {
            let sentence = self.readable_sentence();
            self.notify(RunEvent::Narrated(sentence.as_deref()));
        }
        has_new_snapshot || is_due || is_narrated
    }

    /// Refreshes the parts that are too slow for every frame: the command's status, the timeline and the tools.
    fn refresh_panels(&mut self) {
        self.panels_age_ms = 0.0;
        self.snapshot.command_status = self.last_command.status(self.session.world());
        self.with_context(|context, notify| {
            context.timeline.refresh(context.run);
            notify(context, RunEvent::Changed);
            context.timeline.schedule_work(context.run);
        });
        // The log view's layout also depends on the task. A width of 0 has not been measured yet.
        if (self.hides_ring() || self.ring.is_column()) && self.ring.width > 0.0 {
            self.place_servers(self.ring.width, self.ring.height);
        }
    }

    /// Returns the sentence for screen readers, unless it changes too fast to be read aloud.
    fn readable_sentence(&self) -> Option<String> {
        // A wrong answer to a client matters at any speed.
        if let Some(wrong) = self.wrong_answer() {
            return Some(wrong.sentence.clone());
        }
        let waits_for_reader = self.playback.automatic && !self.is_guided();
        if self.playback.playing && !waits_for_reader {
            return None;
        }
        self.narration.as_ref()?.sentence()
    }

    /// Returns whether the sentence or its marks have changed.
    fn refresh_narration(&mut self, elapsed_ms: f64, is_due: bool) -> bool {
        let input = Input {
            world: self.session.world(),
            playback: self.playback,
            elapsed_ms,
            is_guided: self.is_guided(),
            omits_staging: self.tools_status().is_staged,
            scene: self
                .tools
                .as_ref()
                .and_then(|tools| tools.status().scene)
                .filter(|scene| !self.panels_open && scene.phase != Phase::Detour),
            is_explained: self.reason().is_some(),
            is_replaced: self.wrong_answer().is_some(),
            introduction: self.introduction_moment(),
            is_due,
        };
        self.narration.as_mut().is_some_and(|narration| narration.refresh(&input))
    }

    /// Moves messages, timers and the clock without a render.
    pub(super) fn paint(&mut self) {
        self.notify(RunEvent::Paint);
        let selected = match self.selection {
            Selection::Message(id) => Some(id),
            _ => None,
        };
        if let Some(painter) = &mut self.painter {
            let scene = self.tools.as_ref().and_then(|tools| tools.status().scene);
            painter.paint(&PaintInput {
                motion: self.session.world(),
                ring: &self.ring,
                selected,
                marked: scene.map_or(&[], |scene| &scene.messages),
                hides_commands: scene.is_some_and(|scene| scene.hides(Concept::Commands)),
                update_clock: !self.playback.playing || self.panels_age_ms == 0.0,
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
            let on_resize = self.on.reform(|(width, height)| Msg::StageSize(width, height));
            self.size_observer = SizeObserver::new(&stage, on_resize);
        }
    }

    /// Applies the layout's dock sizes, and updates the resize handles if the docks have changed.
    pub(super) fn size_docks(&mut self, root: &NodeRef) {
        let Some(page) = root.cast::<Element>() else { return };
        self.dock_sizes.apply(&page, &self.layout);
        if std::mem::take(&mut self.docks_changed)
            && let Some(panels) = lazy::loaded().panels
        {
            (panels.update_resize_handles)(&page);
        }
        // A panel has its height only once it is loaded.
        let Some(panel) = self.revealed_panel.take_if(|_| self.level >= Level::Panels) else { return };
        if !self.is_embedded && !docks_are_beside_stage() {
            find(&format!(".page .shows-{}", panel.name())).inspect(scroll_to);
        }
        self.revealed_section.take().and_then(find).inspect(scroll_to);
    }

    /// Lays out the ring of servers for an area of this size in CSS pixels. Returns `true` if the layout has
    /// changed.
    pub(super) fn layout_ring(&mut self, width: f64, height: f64) -> bool {
        self.docks_changed = true;
        let changed = self.place_servers(width, height);
        // The place of the selection's card depends on the window.
        if changed && self.panels_open && self.selection != Selection::Nothing {
            self.refresh_now();
        }
        changed
    }

    /// Places the servers in a ring, or in the column of the log view. Returns `true` if they have moved.
    fn place_servers(&mut self, width: f64, height: f64) -> bool {
        let hides_ring = self.hides_ring();
        let column = match &mut self.tools {
            Some(tools) if hides_ring => tools.lay_out_board(width, height),
            _ => None,
        };
        let ring = column.unwrap_or_else(|| Ring::round(self.world().members().len(), width, height));
        let changed = *self.ring != ring;
        if changed {
            self.ring = Rc::new(ring);
        }
        changed
    }

    /// Returns whether the task asks for the log view. The panels need the ring.
    pub(super) fn hides_ring(&self) -> bool {
        !self.panels_open && self.scene().is_some_and(|scene| scene.hides(Concept::Ring))
    }
}

fn has_new_commit_or_role(before: &[ServerView], now: &[ServerView]) -> bool {
    let mut servers = before.iter().zip(now);
    servers.any(|(before, now)| before.commit_index != now.commit_index || before.standing != now.standing)
}
