//! The messages of the timeline, and pointer gestures on the drawing of the cluster.

use raftglass_run::travel::Stride;
use raftglass_sim::{BranchId, Micros, ReplayEnd};
use raftglass_text::timeline::TimelineKind;
use raftglass_view::stage::geometry::{Point, Ring};
use std::rc::Rc;

/// A message for the timeline. Widths and `x` are in CSS pixels from the left edge of its strip (the seek
/// bar). Seeking stays in the viewed branch.
pub enum TimelineMsg {
    Resize(f64),
    /// The pointer was pressed on the seek bar or, if `pressed` is false, dragged along it.
    Pointer {
        x: f64,
        pressed: bool,
    },
    /// Seeks by this many notches of the mouse wheel, each a hundredth of the visible time span.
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
        forward: bool,
        stride: Stride,
    },
    /// Seeks by a tenth of the visible time span.
    Page {
        forward: bool,
    },
    /// Seeks to just after this many events, including all actions before the next event.
    SeekEvent(u64),
    /// Seeks to a position in the run.
    SeekPlace(ReplayEnd),
    /// Seeks to a virtual time, at most to the end of the viewed branch.
    SeekTime(Micros),
    /// Returns from the past to the latest state of the active branch.
    Now,
    /// Seeks to the next or previous marker of a kind. Without a kind, seeks to any marker except a commit.
    Jump {
        kind: Option<TimelineKind>,
        forward: bool,
    },
    Undo,
    Redo,
    /// Closes the notification.
    Dismiss,
    /// Opens or closes the branches dialog.
    BranchesDialog(bool),
    Activate(BranchId),
    /// Deletes the newly created branch `begun`, and returns to the previous branch `left`.
    DiscardBranch {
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
    /// Compares the two branches at this time after their first difference.
    CompareAfter(Micros),
}

/// A pointer drag on the drawing of the cluster, which draws a partition.
#[derive(Clone, PartialEq, Debug)]
pub enum Gesture {
    /// A drag has started at a point. The flag is set if it may move servers, rather than only draw lines.
    Begin(Rc<Ring>, Point, bool),
    Move(Point),
    End,
    Cancel,
}
