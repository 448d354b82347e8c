//! The messages of the timeline, and pointer gestures on the stage.

use raftglass_run::travel::Stride;
use raftglass_sim::{BranchId, Micros, ReplayEnd};
use raftglass_text::timeline::Kind;
use raftglass_view::kit::geometry::{Point, Ring};
use std::rc::Rc;

/// Widths and `x` are CSS pixels from the strip's left edge; `onward` is forwards in time. Seeking stays in the viewed branch.
#[derive(Debug)]
pub enum TimelineMsg {
    Resize(f64),
    /// A press on the strip, or else a drag.
    Pointer {
        x: f64,
        pressed: bool,
    },
    /// Seeks by this many notches of the wheel.
    Wheel(f64),
    /// Scales the visible window to `percent` of its length, around `x` or else the playhead.
    Zoom {
        percent: u64,
        x: Option<f64>,
    },
    /// Shows the whole run.
    ZoomAll,
    /// Steps by one event or one action.
    Step {
        onward: bool,
        stride: Stride,
    },
    /// Seeks by a tenth of the strip.
    Page {
        onward: bool,
    },
    /// Seeks to right after this many events, and all actions before the next one.
    Event(u64),
    /// Seeks to a place.
    Place(ReplayEnd),
    /// Seeks to a time, at most to the branch's head.
    Moment(Micros),
    /// Returns to the head of the active branch.
    Now,
    /// Seeks to the next or previous mark; without a kind, to any but a commit.
    Jump {
        kind: Option<Kind>,
        onward: bool,
    },
    Undo,
    Redo,
    /// Closes the notification.
    Dismiss,
    /// Opens or closes the branches dialog.
    Menu(bool),
    Activate(BranchId),
    /// Deletes the branch that has just `begun`, and returns to the one that it `left`.
    Withdraw {
        begun: BranchId,
        left: BranchId,
    },
    /// Shows the name field of a branch; `None` cancels.
    Rename(Option<BranchId>),
    SaveName(BranchId, String),
    /// Asks whether to delete a branch; `None` cancels.
    Delete(Option<BranchId>),
    ConfirmDelete(BranchId),
    /// Puts a branch on side 0 or 1 of the comparison.
    CompareBranch(usize, BranchId),
    /// Compares the two branches this long after their first difference.
    CompareAfter(Micros),
}

/// A drag on the stage.
#[derive(Clone, PartialEq, Debug)]
pub enum Gesture {
    /// The flag says whether it may drag servers, or only draw lines.
    Begin(Rc<Ring>, Point, bool),
    Go(Point),
    End,
    Cancel,
}
