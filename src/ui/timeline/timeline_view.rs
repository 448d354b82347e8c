//! The timeline component: the strip (a slider over the run), its buttons, and the branches dialog.
//!
//! Marks are collected as time passes, and redrawn only when there are more; in each frame only the playhead moves.

mod branches;
mod comparison;
mod controls;
mod dialog;
mod drawing;
pub mod labels;
mod navigation;
mod painting;
mod past;
mod strip;

use crate::run::Arrival;
use crate::run::travel::Stride;
use crate::sim::{BranchId, Journal, Micros, Place, ReplayEnd};
use crate::ui::kit::elements::Msg;
use crate::ui::kit::elements::context::Reach;
use crate::ui::kit::elements::message::timeline::TimelineMsg;
use crate::ui::kit::elements::part::part;
use crate::ui::kit::keys::Command;
use crate::ui::timeline::{Track, Tracks, Window};
use comparison::BranchComparison;
use controls::{Controls, Notice};
use dialog::BranchesDialog;
use drawing::Drawing;
use gloo_timers::callback::Timeout;
use painting::Painter;
pub use past::{Past, PastAccess};
use strip::Strip;
use yew::{AttrValue, Callback, Html, html};

pub struct Timeline {
    access: PastAccess,
    journal: Journal,
    /// Whether a panel reads the journal and needs another slice of background work.
    reading: bool,
    tracks: Tracks,
    /// Each other branch: where it first differs from the viewed one, and its end.
    others: Vec<(BranchId, Place, Micros)>,
    /// The width of the strip, in CSS pixels.
    width: f64,
    /// `None` shows the whole run.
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
    /// The active branch and the number of jumps, as last seen in the travel: to detect changes.
    active: BranchId,
    jumps: u64,
    /// Whether the run was playing before the user went into the past.
    was_playing: bool,
    work_scheduled: bool,
    /// The branches and place of a shared run, held until the past is open.
    arrival: Option<Box<Arrival>>,
    /// Whether the storage has room for the other branches.
    branches_fit: bool,
}

impl Timeline {
    pub fn new(reach: &mut Reach, arrival: Option<Box<Arrival>>) -> Timeline {
        let mut timeline = Timeline {
            access: PastAccess::begin(reach.session),
            journal: Journal::default(),
            reading: false,
            tracks: Tracks::default(),
            others: Vec::new(),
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
            jumps: 0,
            was_playing: false,
            work_scheduled: false,
            arrival,
            branches_fit: true,
        };
        timeline.work(reach);
        timeline
    }

    /// Rewords everything after a change of language; drops the notification.
    pub fn retell(&mut self) {
        self.stale = true;
        (self.notice, self.announcement) = (None, AttrValue::default());
        self.painter.aria_values = None;
        self.compare_after(self.comparison.later);
    }

    /// The track of the viewed branch.
    pub fn track(&self) -> Option<&Track> {
        self.tracks.of(self.access.viewed())
    }

    pub fn way(&self) -> &PastAccess {
        &self.access
    }

    pub fn react(&mut self, reach: &mut Reach, msg: &TimelineMsg) {
        match msg {
            TimelineMsg::Resize(width) => {
                self.stale |= self.width != *width;
                self.width = *width;
            }
            TimelineMsg::Pointer { x, pressed } => self.point(reach, *x, *pressed),
            TimelineMsg::Wheel(notches) => self.wheel(reach, *notches),
            TimelineMsg::Zoom { percent, x } => self.zoom(reach, *percent, *x),
            TimelineMsg::ZoomAll => {
                self.zoom = None;
                self.stale = true;
            }
            TimelineMsg::Step { onward, stride } => self.stride(reach, *onward, *stride),
            TimelineMsg::Page { onward } => self.page(reach, *onward),
            TimelineMsg::Event(events) => {
                self.seek(reach, ReplayEnd::Steps { events: *events, actions: usize::MAX });
            }
            TimelineMsg::Place(until) => self.seek(reach, *until),
            TimelineMsg::Moment(at) => self.seek(reach, ReplayEnd::Time(*at)),
            TimelineMsg::Now => self.go_to_now(reach),
            TimelineMsg::Jump { kind, onward } => self.jump(reach, *kind, *onward),
            TimelineMsg::Dismiss => self.notice = None,
            TimelineMsg::Undo => self.undo(reach),
            TimelineMsg::Redo => self.redo(reach),
            TimelineMsg::Menu(open) => self.set_dialog_open(reach, *open),
            TimelineMsg::Activate(branch) => self.activate(reach, *branch),
            TimelineMsg::Withdraw { begun, left } => self.withdraw(reach, *begun, *left),
            TimelineMsg::Rename(branch) => self.edit_dialog(|dialog| dialog.renaming = *branch),
            TimelineMsg::SaveName(branch, name) => self.rename(*branch, name),
            TimelineMsg::Delete(branch) => self.edit_dialog(|dialog| dialog.deleting = *branch),
            TimelineMsg::ConfirmDelete(branch) => self.delete(reach, *branch),
            TimelineMsg::CompareBranch(side, branch) => self.set_compared_branch(reach, *side, *branch),
            TimelineMsg::CompareAfter(time) => self.compare_after(*time),
        }
        self.report_jumps(reach);
    }

    pub fn key(&mut self, reach: &mut Reach, command: Command) {
        match command {
            Command::Undo => self.undo(reach),
            Command::Redo => self.redo(reach),
            Command::Back => self.step_back(reach),
            Command::EventBefore => self.stride(reach, false, Stride::Event),
            Command::MarkBefore => self.jump(reach, None, false),
            Command::NextMark => self.jump(reach, None, true),
            _ => return,
        }
        self.report_jumps(reach);
    }

    /// Catches up with the session, which may have changed without the timeline.
    pub fn look(&mut self, reach: &mut Reach) {
        let turn = self.access.open_mut().and_then(|travel| travel.follow(reach.session));
        self.on_switch(reach, turn);
        self.save_branches(reach);
        self.update_tracks(reach);
    }

    /// Updates the view models of the strip, its buttons and the dialog.
    pub fn look_at_strip(&mut self, reach: &mut Reach) {
        self.advance_comparison();
        if self.stale {
            self.draw(reach);
        }
        self.controls = self.controls_state(reach);
        self.update_dialog(reach);
    }

    /// Like [`TimelineMsg::Moment`], but keeps [`Timeline::react`] out of the first wasm program.
    pub fn visit(&mut self, reach: &mut Reach, moment: Micros) {
        self.seek(reach, ReplayEnd::Time(moment));
        self.report_jumps(reach);
    }

    /// Like [`TimelineMsg::Now`], for the same reason.
    pub fn return_to_now(&mut self, reach: &mut Reach) {
        self.go_to_now(reach);
        self.report_jumps(reach);
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        html! {
            <>
                { part(controls::BackButtons { controls: self.controls.clone(), on: on.clone() }) }
                { part(Strip { drawing: self.drawing.clone(), node: self.painter.strip.clone(), on: on.clone() }) }
                { part(controls::PlaceControls { controls: self.controls.clone(), on: on.clone() }) }
                <p class="unseen" role="status">{ self.announcement.clone() }</p>
                if let Some(dialog) = &self.dialog {
                    { dialog::view(dialog, &self.comparison, self.painter.dialog.clone(), on) }
                }
            </>
        }
    }

    pub fn paint(&mut self, reach: &mut Reach) {
        self.painter.paint(reach, &self.access, &self.drawing);
    }
}

/// Sends a message after the browser's pending work (`setTimeout` 0).
pub fn soon(on: &Callback<Msg>, msg: impl Into<Msg> + 'static) {
    let on = on.clone();
    Timeout::new(0, move || on.emit(msg.into())).forget();
}
