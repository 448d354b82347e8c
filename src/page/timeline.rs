//! The timeline: the seek bar below the cluster, with time travel, undo and branches.
//!
//! Markers of notable events are collected as time passes and redrawn only when new ones appear. In each
//! frame only the playhead moves.

mod branching;
mod comparison;
mod controls;
mod dialog;
mod drawing;
pub mod labels;
mod navigation;
mod past;
mod playhead_updates;
mod strip;

use crate::page::common::message::Msg;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::memoized_component::part;
use comparison::BranchComparison;
use controls::{Controls, Notice};
use dialog::BranchesDialog;
use drawing::Drawing;
use gloo_timers::callback::Timeout;
pub use past::{Past, PastAccess};
use playhead_updates::Painter;
use raftglass_run::ImportMetadata;
use raftglass_run::travel::Stride;
use raftglass_sim::{BranchId, Journal, Micros, Place, ReplayEnd};
use raftglass_view::common::keys::Command;
use raftglass_view::timeline::{Track, Tracks, Window};
use strip::Strip;
use yew::{AttrValue, Callback, Html, html};

pub struct Timeline {
    access: PastAccess,
    journal: Journal,
    /// Whether a panel is loading past events and needs another slice of background work.
    work_requested: bool,
    tracks: Tracks,
    /// `None` until [`Timeline::start_tracks`] is called. `tracks` is empty until then.
    track_builder: Option<drawing::TrackBuilder>,
    /// For each other branch: its id, the position at which it first differs from the viewed branch, and its
    /// end time.
    other_branches: Vec<(BranchId, Place, Micros)>,
    /// The width of the seek bar, in CSS pixels.
    width: f64,
    /// The time range shown while zoomed in; `None` shows the whole run.
    zoom: Option<Window>,
    drawing: Drawing,
    /// Whether `drawing` has to be rebuilt.
    stale: bool,
    controls: Controls,
    painter: Painter,
    dialog: Option<BranchesDialog>,
    comparison: BranchComparison,
    notice: Option<Notice>,
    /// The text of the live region, for screen readers.
    announcement: AttrValue,
    /// The active branch as last read from the run's history, to detect changes.
    active: BranchId,
    /// The viewed branch as last read from the run's history, to detect changes.
    viewed: BranchId,
    /// Whether a jump has led to another branch since the last call of [`Timeline::take_branch_jump`].
    branch_jump: bool,
    /// The number of seeks and other discontinuities as last read from the run's history, to detect new ones.
    jumps: u64,
    /// Whether the run was playing before the user moved into the past.
    was_playing: bool,
    work_scheduled: bool,
    /// Branches and position of a shared run, held until the history is ready.
    pending_import: Option<Box<ImportMetadata>>,
    /// Whether the other branches fit into the storage when they were last saved.
    branches_fit: bool,
}

impl Timeline {
    pub fn new(run: &mut RunState, pending_import: Option<Box<ImportMetadata>>) -> Timeline {
        let mut timeline = Timeline {
            access: PastAccess::begin(run.session),
            journal: Journal::default(),
            work_requested: false,
            tracks: Tracks::default(),
            track_builder: None,
            other_branches: Vec::new(),
            width: 0.0,
            zoom: None,
            drawing: Drawing::default(),
            stale: true,
            controls: Controls::default(),
            painter: Painter::default(),
            dialog: None,
            comparison: BranchComparison::default(),
            notice: None,
            announcement: AttrValue::default(),
            active: BranchId(1),
            viewed: BranchId(1),
            branch_jump: false,
            jumps: 0,
            was_playing: false,
            work_scheduled: false,
            pending_import,
            branches_fit: true,
        };
        timeline.run_work_slice(run);
        timeline
    }

    /// Rebuilds all text after a change of language, and drops the notification.
    pub fn retranslate(&mut self) {
        self.stale = true;
        (self.notice, self.announcement) = (None, AttrValue::default());
        self.painter.aria_values = None;
        self.compare_after(self.comparison.offset);
    }

    /// Returns the summary of the viewed branch (its terms and notable events), or `None` if there is none
    /// yet.
    pub fn track(&self) -> Option<&Track> {
        self.tracks.of(self.access.viewed())
    }

    pub fn past_access(&self) -> &PastAccess {
        &self.access
    }

    pub fn handle_message(&mut self, run: &mut RunState, msg: &TimelineMsg) {
        match msg {
            TimelineMsg::Resize(width) => {
                self.stale |= self.width != *width;
                self.width = *width;
            }
            TimelineMsg::Pointer { x, pressed } => self.seek_to_pointer(run, *x, *pressed),
            TimelineMsg::Wheel(notches) => self.seek_by_wheel(run, *notches),
            TimelineMsg::Zoom { percent, x } => self.zoom(run, *percent, *x),
            TimelineMsg::ZoomAll => {
                self.zoom = None;
                self.stale = true;
            }
            TimelineMsg::Step { forward, stride } => self.step_by(run, *forward, *stride),
            TimelineMsg::Page { forward } => self.seek_by_page(run, *forward),
            TimelineMsg::SeekEvent(events) => {
                self.seek(run, ReplayEnd::Steps { events: *events, actions: usize::MAX });
            }
            TimelineMsg::SeekPlace(until) => self.seek(run, *until),
            TimelineMsg::SeekTime(at) => self.seek(run, ReplayEnd::Time(*at)),
            TimelineMsg::Now => self.go_to_now(run),
            TimelineMsg::Jump { kind, forward } => self.jump_to_mark(run, *kind, *forward),
            TimelineMsg::Dismiss => self.notice = None,
            TimelineMsg::Undo => self.undo(run),
            TimelineMsg::Redo => self.redo(run),
            TimelineMsg::BranchesDialog(open) => self.set_dialog_open(run, *open),
            TimelineMsg::Activate(branch) => self.activate(run, *branch),
            TimelineMsg::DiscardBranch { begun: created, left: parent } => {
                self.discard_new_branch(run, *created, *parent)
            }
            TimelineMsg::Rename(branch) => self.edit_dialog(|dialog| dialog.renaming = *branch),
            TimelineMsg::SaveName(branch, name) => self.rename(*branch, name),
            TimelineMsg::Delete(branch) => self.edit_dialog(|dialog| dialog.deleting = *branch),
            TimelineMsg::ConfirmDelete(branch) => self.delete(run, *branch),
            TimelineMsg::CompareBranch(side, branch) => self.set_compared_branch(run, *side, *branch),
            TimelineMsg::CompareAfter(time) => self.compare_after(*time),
        }
        self.report_jumps(run);
    }

    /// Handles a keyboard shortcut. Ignores commands that are not the timeline's.
    pub fn handle_key(&mut self, run: &mut RunState, command: Command) {
        match command {
            Command::Undo => self.undo(run),
            Command::Redo => self.redo(run),
            Command::Back => self.step_back(run),
            Command::PreviousEvent => self.step_by(run, false, Stride::Event),
            Command::PreviousMark => self.jump_to_mark(run, None, false),
            Command::NextMark => self.jump_to_mark(run, None, true),
            _ => return,
        }
        self.report_jumps(run);
    }

    /// Synchronizes the timeline with the session, which may have been changed directly.
    pub fn refresh(&mut self, run: &mut RunState) {
        let switch = self.access.travel_mut().and_then(|travel| travel.follow(run.session));
        self.on_switch(run, switch);
        self.save_branches(run);
        self.update_tracks(run);
    }

    /// Updates the view models of the seek bar, its buttons and the branches dialog.
    pub fn update_view_models(&mut self, run: &mut RunState) {
        self.advance_comparison();
        if self.stale {
            self.rebuild_drawing(run);
        }
        self.controls = self.controls_state(run);
        self.update_dialog(run);
    }

    /// Seeks to the virtual time `moment`. Equivalent to [`TimelineMsg::SeekTime`], but keeps
    /// [`Timeline::handle_message`] out of the initial wasm module.
    pub fn seek_to_time(&mut self, run: &mut RunState, moment: Micros) {
        self.seek(run, ReplayEnd::Time(moment));
        self.report_jumps(run);
    }

    /// Returns from the past to the latest state of the active branch. Equivalent to [`TimelineMsg::Now`],
    /// but keeps [`Timeline::handle_message`] out of the initial wasm module.
    pub fn return_to_now(&mut self, run: &mut RunState) {
        self.go_to_now(run);
        self.report_jumps(run);
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        html! {
            <>
                { part(controls::BackButtons { controls: self.controls.clone(), on: on.clone() }) }
                { part(Strip { drawing: self.drawing.clone(), node: self.painter.strip.clone(), on: on.clone() }) }
                { part(controls::PositionControls { controls: self.controls.clone(), on: on.clone() }) }
                <p class="unseen" role="status">{ self.announcement.clone() }</p>
                if let Some(dialog) = &self.dialog {
                    { dialog::view(dialog, &self.comparison, self.painter.dialog.clone(), on) }
                }
            </>
        }
    }

    pub fn paint(&mut self, run: &mut RunState) {
        self.painter.paint(run, &self.access, &self.drawing);
    }
}

/// Sends `msg` after the browser's pending tasks (`setTimeout` with a delay of 0).
pub fn emit_deferred(on: &Callback<Msg>, msg: impl Into<Msg> + 'static) {
    let on = on.clone();
    Timeout::new(0, move || on.emit(msg.into())).forget();
}
